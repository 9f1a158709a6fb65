
// Where five characters stand in a dictionary, -1 for a number that has none.
static inline int32_t derrno_place_(int32_t native) {
    int32_t place = 0, i;
    for (i = 0; i < 5; i++) place = place << 6 | (native >> 6 * i & 63);
    return native >> 30 ? -1 : place;
}
