#define DERRNO_VERSION "@VERSION@"
#define DERRNO_VERSION_MAJOR @MAJOR@
#define DERRNO_VERSION_MINOR @MINOR@
#define DERRNO_VERSION_PATCH @PATCH@

// vendor: if library
// Internal: the symbol of a function that only derrno's own headers call. If any of them changes,
// the soname changes, and so does this number, which keeps mismatched objects from linking.
#define DERRNO_INTERNAL_(name) name##_internal1
// vendor: end

// Domain numbers from this value up are for custom tables.
#define DERRNO_DOMAIN_FIRST_CUSTOM @FIRST_CUSTOM@

// Internal: DERRNO_DOMAIN_ERRNO and DERRNO_ERRNO_NO_RESPONSE, for use without the errno system.
#define DERRNO_DOMAIN_ERRNO_ @DOMAIN@
#define DERRNO_NO_RESPONSE_ @NO_RESPONSE@

// JetStream and Fauna store an HTTP error status as the context, with an offset so that it fits in
// one byte. Their other contexts end at 55. In any other domain, a context is stored unchanged.
#define DERRNO_HAS_HTTP_CONTEXTS_(domain) (@IS_HTTP_DOMAIN@)
#define DERRNO_HTTP_STATUS_OFFSET @OFFSET@
#define DERRNO_FIRST_HTTP_STATUS_ @FIRST_STATUS@

// Each field of a verdict has its own enum, so that compilers warn about a comparison with a
// constant of another field, or with an outcome. A later version may add values.
#ifdef __cplusplus
#define DERRNO_OPEN_ENUM_ : unsigned
#else
#define DERRNO_OPEN_ENUM_
#endif
