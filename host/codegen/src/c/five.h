
// The five characters of a number, as PostgreSQL packs them; false for a number that has none.
static inline bool derrno_five_(int32_t native, char five[6]) {
    int i;
    for (i = 0; i < 5; i++) {
        five[i] = DERRNO_CAST(char, '0' + (native >> 6 * i & 0x3f));
        if (five[i] > 'Z' || (five[i] > '9' && five[i] < 'A')) return false;
    }
    five[5] = 0;
    return native >> 30 == 0;
}
