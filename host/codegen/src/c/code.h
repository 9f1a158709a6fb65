// The code of a number that a client gave. In the struct the context stands before the number: `{domain, number}` is another code.
//
//     derrno_got(&t, derrno_of(DERRNO_DOMAIN_MOSQUITTO, mosquitto_publish(...)));
static inline struct derrno_code derrno_of(uint16_t domain, int32_t native) {
    const struct derrno_code code = {domain, 0, native};
    return code;
}
