
// The number of an `-ERR` line of the server, or of the text alone, for derrno_inline_classify_nats_err(); 0 for a text that
// nobody knows, and for NULL. As derrno_decode_nats() finds it, for a machine where a table is dear.
static inline int32_t derrno_inline_nats_err(const char *line, size_t len) {
    static const char *const texts[] = {
@TEXTS@
    };
    size_t longest = 0, i;
    int32_t best = 0;
    if (!line) return 0;
    while (len > 0 && DERRNO_CAST(unsigned char, line[len - 1]) <= ' ') len--;
    while (len > 0 && DERRNO_CAST(unsigned char, *line) <= ' ') {
        line++;
        len--;
    }
    if (len >= 4 && derrno_inline_alike(line, "-ERR", 4)) {
        line += 4;
        len -= 4;
        while (len > 0 && *line == ' ') {
            line++;
            len--;
        }
        if (len > 0 && *line == '\'') {
            line++;
            len--;
            for (i = len; i > 0 && line[i - 1] != '\'';) i--;
            if (i > 0) len = i - 1;
        }
    }
    for (i = 0; i < sizeof texts / sizeof *texts; i++) {
        const size_t literal = derrno_inline_fits(texts[i], line, len);
        if (literal > longest) {
            longest = literal;
            best = DERRNO_CAST(int32_t, i + 1);
        }
    }
    return best;
}
