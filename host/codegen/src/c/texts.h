
// What is said of a code in a context, or in any; the last text is NULL.
struct derrno_text_ {
    int32_t native;
    uint16_t context;
    const char *text;
};
static inline const char *derrno_say_(const struct derrno_text_ *at, int32_t native, uint16_t context, const char *otherwise) {
    while (at->text && (at->native != native || (at->context && at->context != context))) at++;
    return at->text ? at->text : otherwise;
}
