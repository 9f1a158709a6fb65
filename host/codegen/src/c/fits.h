
#ifndef DERRNO_INLINE_FITS
#define DERRNO_INLINE_FITS
// Whether two texts are the same, whatever their case.
static inline bool derrno_inline_alike(const char *a, const char *b, size_t len) {
    size_t i;
    for (i = 0; i < len; i++) {
        const unsigned differ = DERRNO_CAST(unsigned char, a[i] ^ b[i]), lower = DERRNO_CAST(unsigned char, a[i] | 0x20);
        if (differ && (differ != 0x20 || lower < 'a' || lower > 'z')) return false;
    }
    return true;
}

// How many characters of a pattern stand outside of {x}, and 1, if the text fits it, where {x} is any text; otherwise 0. Each
// part is taken where it comes first, the last one at the end.
static inline size_t derrno_inline_fits(const char *pattern, const char *text, size_t len) {
    size_t literal = 1;
    bool open = false;
    for (;;) {
        size_t part = 0, at = 0;
        while (pattern[part] && pattern[part] != '{') part++;
        if (part > len) return 0;
        if (open && !pattern[part]) at = len - part;
        while (!derrno_inline_alike(pattern, text + at, part)) {
            if (!open || ++at > len - part) return 0;
        }
        literal += part;
        text += at + part;
        len -= at + part;
        if (!pattern[part]) return len == 0 ? literal : 0;
        pattern += part;
        while (*pattern && *pattern++ != '}') continue;
        open = true;
    }
}
#endif
