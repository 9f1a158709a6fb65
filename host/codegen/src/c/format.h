
static inline size_t derrno_put_(char *buf, size_t len, size_t at, const char *text) {
    for (; *text; text++, at++) {
        if (at + 1 < len) buf[at] = *text;
    }
    return at;
}

static inline size_t derrno_digits_(char *buf, size_t len, size_t at, const char *mark, int32_t number) {
    char digits[12];
    size_t first = sizeof digits - 1;
    uint32_t rest = number < 0 ? 0u - DERRNO_CAST(uint32_t, number) : DERRNO_CAST(uint32_t, number);
    digits[first] = 0;
    do {
        digits[--first] = DERRNO_CAST(char, '0' + DERRNO_CAST(char, rest % 10));
        rest /= 10;
    } while (rest);
    if (number < 0) digits[--first] = '-';
    return derrno_put_(buf, len, derrno_put_(buf, len, at, mark), digits + first);
}

// Writes a code as text: @EXAMPLE@. As snprintf(): at most `len` bytes with the NUL; returns the length of
// the whole text. `buf` may be NULL, which only measures.
static inline size_t derrno_format(char *buf, size_t len, uint16_t domain, int32_t native, uint16_t context) {
    const char *const of = derrno_domain_name(domain), *const name = @NAME@;
    const int named = *name && (@NAMED@);
    size_t at = 0;
@FIVE@
    if (!buf) len = 0;
    if (*of) {
        at = derrno_put_(buf, len, at, of);
    } else {
        char hex[] = "0x0000";
        int i;
        for (i = 0; i < 4; i++) hex[2 + i] = "0123456789abcdef"[domain >> (12 - 4 * i) & 15];
        at = derrno_put_(buf, len, at, hex);
    }
    if (named) {
        at = derrno_put_(buf, len, derrno_put_(buf, len, at, ":"), name);
@CHARACTERS@
    } else {
        at = derrno_digits_(buf, len, at, ":", native);
    }
    if (context) at = derrno_digits_(buf, len, at, "@", context);
    if (*name && !named) at = derrno_put_(buf, len, derrno_put_(buf, len, at, " "), name);
    if (len) buf[at < len ? at : len - 1] = 0;
    return at;
}

// derrno_format() of a code in one struct.
static inline size_t derrno_code_format(char *buf, size_t len, struct derrno_code code) {
    return derrno_format(buf, len, code.domain, code.native, code.context);
}
