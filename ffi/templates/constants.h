#define DERRNO_VERSION "@VERSION@"

// Domain numbers from this value up are for custom tables.
#define DERRNO_DOMAIN_FIRST_CUSTOM @FIRST_CUSTOM@

// Internal: DERRNO_DOMAIN_ERRNO and DERRNO_ERRNO_NO_RESPONSE, for use without the errno system.
#define DERRNO_DOMAIN_ERRNO_ @DOMAIN@
#define DERRNO_NO_RESPONSE_ @NO_RESPONSE@

// A context is one byte, so an HTTP error status is stored with an offset.
#define DERRNO_HTTP_STATUS_OFFSET @OFFSET@
#define DERRNO_FIRST_HTTP_STATUS_ @FIRST_STATUS@
