
// Internal: converts a positive errno value on the target platform to the Linux value, which
// derrno's table uses.
static inline int32_t derrno_errno_native_(int32_t error) {
#if !defined(ENOTCONN) || (ENOTCONN == 107 && ETIMEDOUT == 110 && EAGAIN == 11 && !defined(__NuttX__))
#if defined(EDEADLOCK) && EDEADLOCK == 58 // PowerPC
    if (error == EDEADLOCK) return DERRNO_ERRNO_EDEADLK;
#endif
    return error < 600 ? error : -error;
#else
    static const uint16_t numbers[][2] = {
@SYMBOLS@
#ifdef _WIN32 // WSAGetLastError()
@WINSOCK@
#endif
    };
    size_t i;
    for (i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        if (numbers[i][0] == error) return numbers[i][1];
    }
    return -error;
#endif
}

// Returns the code for a call that failed with this errno value, which may be negated. On Windows,
// the result of WSAGetLastError() is also accepted. A value that <errno.h> does not define becomes
// an unlisted code with a negative number.
//
//     struct derrno_code code = fsync(fd) == 0 ? derrno_ok() : derrno_from_errno(errno);
//
// The result is never a success: 0 maps to derrno_no_response(). The value -1 maps to an unlisted
// code rather than EPERM, because it is usually the call's return value passed by mistake. The code
// describes only the call that failed, not the whole request. Once a request has been sent, report
// a failure to receive its response as derrno_no_response().
static inline struct derrno_code derrno_from_errno(int error) {
    const bool keep = error == 0 || error == -1 || error == INT32_MIN;
    return derrno_from_native(DERRNO_DOMAIN_ERRNO, keep ? error : derrno_errno_native_(error < 0 ? -error : error));
}

// Returns the verdict for derrno_from_errno(error), using an inline lookup.
static inline derrno_verdict derrno_errno_classify(int error) { return derrno_errno_lookup_(derrno_from_errno(error).native); }
