
#ifdef __has_include // a freestanding build may have no <errno.h>
#if __has_include(<errno.h>)
#include <errno.h>
#endif
#else
#include <errno.h>
#endif

// Internal: converts a positive errno value on the target platform to the Linux value, which
// derrno's table uses. Returns 0 if there is none.
static inline int32_t derrno_errno_translate_(uint32_t error) {
#if !defined(ENOTCONN) || \
    (ENOTCONN == DERRNO_ERRNO_ENOTCONN && ETIMEDOUT == DERRNO_ERRNO_ETIMEDOUT && \
     EAGAIN == DERRNO_ERRNO_EAGAIN && !defined(__NuttX__))
    const uint32_t linux_limit = @LINUX_LIMIT@; // the table's higher numbers are not Linux's
#if defined(EDEADLOCK) && EDEADLOCK != DERRNO_ERRNO_EDEADLK // PowerPC
    if (error == EDEADLOCK) return DERRNO_ERRNO_EDEADLK;
#endif
    return error < linux_limit ? DERRNO_CAST(int32_t, error) : 0;
#else
    // Compilers turn each of these dense switch statements into a table.
#ifdef _WIN32
// vendor: if winsock
    switch (error) { // WSAGetLastError()
@WINSOCK@
    default: break;
    }
// vendor: else
// vendor: add #error "Winsock's codes are not vendored; add --port=windows"
// vendor: end
#endif
    switch (error) {
@SYMBOLS@
    default: return 0;
    }
#endif
}

// Internal: returns the native number for derrno_from_errno(). Without the attribute, -Os adds a
// call to each of its two users.
#ifdef __GNUC__
__attribute__((always_inline))
#endif
static inline int32_t derrno_errno_native_(int32_t error) {
    const uint32_t bits = DERRNO_CAST(uint32_t, error);
    const int32_t known = derrno_errno_translate_(error < 0 ? 0u - bits : bits);
    if (known != 0 && error != -1) return known;
    if (error == 0) return DERRNO_ERRNO_NO_RESPONSE;
    return error < 0 ? error : -error;
}

// Returns the code for a call that failed with this errno value, which may be negated. On Windows,
// the result of WSAGetLastError() is also accepted. A value that <errno.h> does not define becomes
// an unlisted code with a negative number.
//
//     struct derrno_status status = fsync(fd) == 0 ? derrno_ok() : derrno_from_errno(errno);
//
// The result is never a success: 0 maps to derrno_no_response(). The value -1 maps to an unlisted
// code rather than EPERM, because it is usually the call's return value passed by mistake. The code
// describes only the call that failed, not the whole request. Once a request has been sent, report
// a failure to receive its response as derrno_no_response().
static inline struct derrno_status derrno_from_errno(int error) {
    const struct derrno_status status = {DERRNO_DOMAIN_ERRNO, 0, 0, derrno_errno_native_(error)};
    return status;
}

// Like derrno_from_errno(), but for a failed connect(), after which nothing was sent. An
// established connection can report the same errors after it has delivered a request, so they are
// in doubt unless they come from this function.
static inline struct derrno_status derrno_from_connect(int error) {
    const struct derrno_status status = derrno_from_errno(error);
    return derrno_with_facts(derrno_with_context(status, DERRNO_ERRNO_CONTEXT_CONNECT),
                             DERRNO_FACT_NOT_SENT);
}

// Returns the verdict for derrno_from_errno(error), using an inline lookup.
static inline derrno_verdict derrno_errno_classify(int error) {
    return derrno_errno_lookup_(derrno_errno_native_(error));
}
