
// The verdict of a number, in a context such as an HTTP status. One that is not in the table never says to send again.
static inline derrno_verdict derrno_classify_in(uint16_t domain, int32_t native, uint16_t context) {
    switch (domain) {
@CASES@
    }
    return @UNKNOWN@;
}
static inline derrno_verdict derrno_classify(uint16_t domain, int32_t native) { return derrno_classify_in(domain, native, 0); }
static inline derrno_verdict derrno_code_verdict(struct derrno_code code) {
    return derrno_classify_in(code.domain, code.native, code.context);
}
