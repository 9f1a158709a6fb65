
// Verdicts of neighbouring numbers from `first` up: a letter is that of one, 7A that of seven, a dot none; ~ adds 61 to a
// letter. They hold in a context, 0 is any. Below 0 the numbers are contexts themselves.
struct derrno_run_ {
    int32_t context, first;
    const char *letters;
};
static inline derrno_verdict derrno_find_(const struct derrno_run_ *run, const derrno_verdict *verdicts, int32_t native, uint16_t context) {
    for (; run->letters; run++) {
        const int32_t number = run->context < 0 ? context : native;
        uint32_t left = DERRNO_CAST(uint32_t, number) - DERRNO_CAST(uint32_t, run->first), count = 0, letter = 1;
        const char *at = run->letters;
        if (number < run->first || (run->context > 0 && run->context != context)) continue;
        for (; *at; at++) {
            const uint32_t c = DERRNO_CAST(unsigned char, *at);
            if (c - '0' < 10) {
                count = 10 * count + c - '0';
            } else if (c == '~') {
                letter += 61;
            } else if (left > 0 && left >= count) {
                left -= count ? count : 1;
                count = 0;
                letter = 1;
            } else if (c == '.') {
                break;
            } else {
                return verdicts[letter + c - 'A'];
            }
        }
    }
    return *verdicts;
}
