// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for http2. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_HTTP2_H
#define DERRNO_SYSTEM_HTTP2_H

#include <derrno.h>
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_HTTP2)
#error "http2 is not vendored; add it to `derrno vendor`"
#endif

#define DERRNO_DOMAIN_HTTP2 24

// Contexts in the http2 domain, for use with derrno_with_context().
// not sent, or above the last stream of a GOAWAY
#define DERRNO_HTTP2_CONTEXT_NOT_SENT DERRNO_CONTEXT_(DERRNO_DOMAIN_HTTP2, 1)
// in RST_STREAM
#define DERRNO_HTTP2_CONTEXT_RESET DERRNO_CONTEXT_(DERRNO_DOMAIN_HTTP2, 2)
// in GOAWAY
#define DERRNO_HTTP2_CONTEXT_GOAWAY DERRNO_CONTEXT_(DERRNO_DOMAIN_HTTP2, 3)

// Codes of http2: RFC 9113, 7; nghttp2.h 1.52.0; h2 (crates.io) 0.4.20, h2 (PyPI) 4.4.1.
#define DERRNO_HTTP2_NO_ERROR 0
#define DERRNO_HTTP2_PROTOCOL_ERROR 1
#define DERRNO_HTTP2_INTERNAL_ERROR 2
#define DERRNO_HTTP2_FLOW_CONTROL_ERROR 3
#define DERRNO_HTTP2_SETTINGS_TIMEOUT 4
#define DERRNO_HTTP2_STREAM_CLOSED 5
#define DERRNO_HTTP2_FRAME_SIZE_ERROR 6
#define DERRNO_HTTP2_REFUSED_STREAM 7
#define DERRNO_HTTP2_CANCEL 8
#define DERRNO_HTTP2_COMPRESSION_ERROR 9
#define DERRNO_HTTP2_CONNECT_ERROR 10
#define DERRNO_HTTP2_ENHANCE_YOUR_CALM 11
#define DERRNO_HTTP2_INADEQUATE_SECURITY 12
#define DERRNO_HTTP2_HTTP_1_1_REQUIRED 13

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the http2 domain, using an inline lookup.
static inline derrno_verdict derrno_http2_classify(int32_t native) {
    static const derrno_verdict dense[15] = {
        0x0032241bu, 0x0032a824u, 0x0032a825u, 0x0032a824u, 0x0032641du, 0x0032a824u, 0x0032a824u,
        0x0032641au, 0x0002281eu, 0x0032a824u, 0x0032641bu, 0x0032621fu, 0x0032a70au, 0x0032a707u,
        0x8032a825u,
    };
    static const struct derrno_index_ table = {
        dense, DERRNO_NULL_, 0, -1, 0x00000000u, 14, 0, 0};
    return derrno_dense_(&table, native);
}
// END lookup

#ifdef __cplusplus
extern "C" {
#endif // __cplusplus

// Decodes an HTTP/2 frame for the request on `stream`, or for the connection if `stream` is 0.
// GOAWAY frames, and RST_STREAM frames on this stream, are treated as errors, except for a
// graceful GOAWAY that still covers the stream. If `stream` is greater than the GOAWAY's last
// stream ID, the code has the fact DERRNO_FACT_NOT_SENT. Library only.
//
// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
int derrno_decode_http2(uint32_t stream,
                        const uint8_t *data,
                        size_t len,
                        struct derrno_decoded *out,
                        size_t out_size);

#ifdef __cplusplus
}  // extern "C"
#endif  // __cplusplus

#endif
