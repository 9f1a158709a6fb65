// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for quic. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_QUIC_H
#define DERRNO_SYSTEM_QUIC_H

#include <derrno.h>
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_QUIC)
#error "quic is not vendored; add it to `derrno vendor`"
#endif
#include <derrno/tls.h>

#define DERRNO_DOMAIN_HTTP3 25
#define DERRNO_DOMAIN_QUIC 26

// Contexts in the http3 domain, for use with derrno_with_context().
// not sent, or not below the identifier of a GOAWAY
#define DERRNO_HTTP3_CONTEXT_NOT_SENT DERRNO_CONTEXT_(DERRNO_DOMAIN_HTTP3, 1)
// in RESET_STREAM or STOP_SENDING
#define DERRNO_HTTP3_CONTEXT_RESET DERRNO_CONTEXT_(DERRNO_DOMAIN_HTTP3, 2)
// in CONNECTION_CLOSE
#define DERRNO_HTTP3_CONTEXT_CLOSE DERRNO_CONTEXT_(DERRNO_DOMAIN_HTTP3, 3)

// Codes of http3: RFC 9114, 8.1; RFC 9204, 6; RFC 9297, 5.2; nghttp3.h 0.8.0, aioquic 1.7.2.
#define DERRNO_HTTP3_H3_DATAGRAM_ERROR 51
#define DERRNO_HTTP3_H3_NO_ERROR 256
#define DERRNO_HTTP3_H3_GENERAL_PROTOCOL_ERROR 257
#define DERRNO_HTTP3_H3_INTERNAL_ERROR 258
#define DERRNO_HTTP3_H3_STREAM_CREATION_ERROR 259
#define DERRNO_HTTP3_H3_CLOSED_CRITICAL_STREAM 260
#define DERRNO_HTTP3_H3_FRAME_UNEXPECTED 261
#define DERRNO_HTTP3_H3_FRAME_ERROR 262
#define DERRNO_HTTP3_H3_EXCESSIVE_LOAD 263
#define DERRNO_HTTP3_H3_ID_ERROR 264
#define DERRNO_HTTP3_H3_SETTINGS_ERROR 265
#define DERRNO_HTTP3_H3_MISSING_SETTINGS 266
#define DERRNO_HTTP3_H3_REQUEST_REJECTED 267
#define DERRNO_HTTP3_H3_REQUEST_CANCELLED 268
#define DERRNO_HTTP3_H3_REQUEST_INCOMPLETE 269
#define DERRNO_HTTP3_H3_MESSAGE_ERROR 270
#define DERRNO_HTTP3_H3_CONNECT_ERROR 271
#define DERRNO_HTTP3_H3_VERSION_FALLBACK 272
#define DERRNO_HTTP3_QPACK_DECOMPRESSION_FAILED 512
#define DERRNO_HTTP3_QPACK_ENCODER_STREAM_ERROR 513
#define DERRNO_HTTP3_QPACK_DECODER_STREAM_ERROR 514

// Codes of quic: RFC 9000, 20.1; RFC 9368, 10.2; ngtcp2.h 0.12.1, quinn-proto 0.11.19, aioquic 1.7.2.
#define DERRNO_QUIC_NO_ERROR 0
#define DERRNO_QUIC_INTERNAL_ERROR 1
#define DERRNO_QUIC_CONNECTION_REFUSED 2
#define DERRNO_QUIC_FLOW_CONTROL_ERROR 3
#define DERRNO_QUIC_STREAM_LIMIT_ERROR 4
#define DERRNO_QUIC_STREAM_STATE_ERROR 5
#define DERRNO_QUIC_FINAL_SIZE_ERROR 6
#define DERRNO_QUIC_FRAME_ENCODING_ERROR 7
#define DERRNO_QUIC_TRANSPORT_PARAMETER_ERROR 8
#define DERRNO_QUIC_CONNECTION_ID_LIMIT_ERROR 9
#define DERRNO_QUIC_PROTOCOL_VIOLATION 10
#define DERRNO_QUIC_INVALID_TOKEN 11
#define DERRNO_QUIC_APPLICATION_ERROR 12
#define DERRNO_QUIC_CRYPTO_BUFFER_EXCEEDED 13
#define DERRNO_QUIC_KEY_UPDATE_ERROR 14
#define DERRNO_QUIC_AEAD_LIMIT_REACHED 15
#define DERRNO_QUIC_NO_VIABLE_PATH 16
#define DERRNO_QUIC_VERSION_NEGOTIATION_ERROR 17
#define DERRNO_QUIC_CRYPTO_ERROR 256

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the http3 domain, using an inline lookup.
static inline derrno_verdict derrno_http3_classify(int32_t native) {
    static const derrno_verdict dense[18] = {
        0x0032241bu, 0x0032a824u, 0x0032a825u, 0x0032a824u, 0x0032a824u, 0x0032a824u, 0x0032a824u,
        0x0032621fu, 0x0032a824u, 0x0032a824u, 0x0032a824u, 0x0032641au, 0x0002281eu, 0x0002a824u,
        0x0002a824u, 0x0032641bu, 0x0002a707u, 0x8032241bu,
    };
    static const uint64_t sparse[4] = {
        0x000004040032a824u, 0x000004020032a824u, 0x000004000032a824u, 0x000000660032a824u,
    };
    static const struct derrno_index_ table = {
        dense, sparse, 256, -1, 0xbe465733u, 17, 30, 0};
    return derrno_sparse_(&table, native);
}

// Returns the verdict for a number in the quic domain, using an inline lookup.
static inline derrno_verdict derrno_quic_classify(int32_t native) {
    static const derrno_verdict dense[19] = {
        0x0032241bu, 0x0032a825u, 0x0032521au, 0x0032a824u, 0x0032a824u, 0x0032a824u, 0x0032a824u,
        0x0032a824u, 0x0032a824u, 0x0032a824u, 0x0032a824u, 0x00325415u, 0x0032681bu, 0x0032a704u,
        0x0032a824u, 0x0032641bu, 0x0032641bu, 0x0032a707u, 0x8032a801u,
    };
    static const uint64_t sparse[2] = {
        0x000002000032a70au, 0xffffffffffffffffu,
    };
    static const struct derrno_index_ table = {
        dense, sparse, 0, -1, 0xa35d2623u, 18, 31, 0};
    return derrno_sparse_(&table, native);
}
// END lookup

#ifdef __cplusplus
extern "C" {
#endif // __cplusplus

// Decodes a decrypted QUIC frame. CONNECTION_CLOSE, RESET_STREAM and STOP_SENDING frames are
// treated as errors. Their codes belong to the QUIC, TLS alert or HTTP/3 domain. Library only.
//
// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
int derrno_decode_quic(const uint8_t *data,
                       size_t len,
                       struct derrno_decoded *out,
                       size_t out_size);

#ifdef __cplusplus
}  // extern "C"
#endif  // __cplusplus

#endif
