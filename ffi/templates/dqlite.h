
// C evaluates arguments in an unspecified order. This macro ensures that a call passed as the first
// argument finishes before the client's error code and message are read. It also rejects a 64-bit
// `rv`, which usually means that the arguments were swapped.
#ifdef __GNUC__
#define derrno_from_dqlite_client(rv, failure_code, message) \
    __extension__({ \
        (void)sizeof(char[sizeof(rv) <= sizeof(int) ? 1 : -1]); \
        const int derrno_rv_ = (rv); \
        (derrno_from_dqlite_client)(derrno_rv_, failure_code, message); \
    })
#endif
