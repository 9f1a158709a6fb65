
// C evaluates arguments in an unspecified order. This macro ensures that a call passed as the first
// argument finishes before its error code and text are read.
#ifdef __GNUC__
#define derrno_from_nats_client(status, js_err_code, text) \
    __extension__({ \
        const int32_t derrno_first_ = (status); \
        (derrno_from_nats_client)(derrno_first_, js_err_code, text); \
    })
#endif
