// A record of an error that happened once; set the other fields as you need them.
static inline struct derrno_record derrno_record_of(uint16_t domain, int32_t native) {
    struct derrno_record record = {{domain, 0, native}, 1, 0, 0, 0, {0, 0, 0, 0}};
    return record;
}

#ifdef __cplusplus
}
#endif

// @CODES@

#endif
