
// The number that the rows have, those of Linux, for a number of this compiler's <errno.h>; -1, which has no row, for one
// without a symbol. What derrno_inline_name() and a record take.
static inline int32_t derrno_inline_errno_native(int32_t number) {
#if !defined(ENOTCONN) || (ENOTCONN == 107 && ETIMEDOUT == 110 && EAGAIN == 11)
    return number;
#else
    static const uint16_t symbols[][2] = {
@SYMBOLS@
        {0, 0},
    };
    size_t i;
    for (i = 0; i < sizeof symbols / sizeof *symbols; i++) {
        if (symbols[i][0] == number) return symbols[i][1];
    }
    return -1;
#endif
}
static inline derrno_verdict derrno_inline_classify_errno(int32_t number) {
    return derrno_inline_errno_row_verdict(derrno_inline_errno_native(number));
}
