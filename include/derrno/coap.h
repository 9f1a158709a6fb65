// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for coap. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_COAP_H
#define DERRNO_SYSTEM_COAP_H

#include <derrno.h>
// vendor: if split
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_COAP)
#error "coap is not vendored; add it to `derrno vendor`"
#endif
// vendor: end

#define DERRNO_DOMAIN_COAP 36

// Codes of coap: RFC 7252, 7959, 8132, 8323, 8768, 9177; coap3/pdu.h 4.3.1.
#define DERRNO_COAP_RESPONSE_CODE_CREATED 201
#define DERRNO_COAP_RESPONSE_CODE_DELETED 202
#define DERRNO_COAP_RESPONSE_CODE_VALID 203
#define DERRNO_COAP_RESPONSE_CODE_CHANGED 204
#define DERRNO_COAP_RESPONSE_CODE_CONTENT 205
#define DERRNO_COAP_RESPONSE_CODE_CONTINUE 231
#define DERRNO_COAP_RESPONSE_CODE_BAD_REQUEST 400
#define DERRNO_COAP_RESPONSE_CODE_UNAUTHORIZED 401
#define DERRNO_COAP_RESPONSE_CODE_BAD_OPTION 402
#define DERRNO_COAP_RESPONSE_CODE_FORBIDDEN 403
#define DERRNO_COAP_RESPONSE_CODE_NOT_FOUND 404
#define DERRNO_COAP_RESPONSE_CODE_NOT_ALLOWED 405
#define DERRNO_COAP_RESPONSE_CODE_NOT_ACCEPTABLE 406
#define DERRNO_COAP_RESPONSE_CODE_INCOMPLETE 408
#define DERRNO_COAP_RESPONSE_CODE_CONFLICT 409
#define DERRNO_COAP_RESPONSE_CODE_PRECONDITION_FAILED 412
#define DERRNO_COAP_RESPONSE_CODE_REQUEST_TOO_LARGE 413
#define DERRNO_COAP_RESPONSE_CODE_UNSUPPORTED_CONTENT_FORMAT 415
#define DERRNO_COAP_RESPONSE_CODE_UNPROCESSABLE 422
#define DERRNO_COAP_RESPONSE_CODE_TOO_MANY_REQUESTS 429
#define DERRNO_COAP_RESPONSE_CODE_INTERNAL_ERROR 500
#define DERRNO_COAP_RESPONSE_CODE_NOT_IMPLEMENTED 501
#define DERRNO_COAP_RESPONSE_CODE_BAD_GATEWAY 502
#define DERRNO_COAP_RESPONSE_CODE_SERVICE_UNAVAILABLE 503
#define DERRNO_COAP_RESPONSE_CODE_GATEWAY_TIMEOUT 504
#define DERRNO_COAP_RESPONSE_CODE_PROXYING_NOT_SUPPORTED 505
#define DERRNO_COAP_RESPONSE_CODE_HOP_LIMIT_REACHED 508
#define DERRNO_COAP_SIGNALING_CODE_CSM 701
#define DERRNO_COAP_SIGNALING_CODE_PING 702
#define DERRNO_COAP_SIGNALING_CODE_PONG 703
#define DERRNO_COAP_SIGNALING_CODE_RELEASE 704
#define DERRNO_COAP_SIGNALING_CODE_ABORT 705

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the coap domain, using an inline lookup.
static inline derrno_verdict derrno_coap_classify(int32_t native) {
    static const uint32_t dense[63] = {
        0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u,
        0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u,
        0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u,
        0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u,
        0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u,
        0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a802u, 0x8000a802u, 0x8000a802u, 0x8000a802u,
        0x8000a802u, 0x8000a802u, 0x8000a802u, 0x8000a802u, 0x8000a802u, 0x8000a802u, 0x8000a802u,
        0x8000a802u, 0x8000a825u, 0x8000a825u, 0x8000a825u, 0x8000a825u, 0x8000a825u, 0x8000a825u,
        0x8000a825u, 0x8000a825u, 0x8000a825u, 0x8000a825u, 0x8000a825u, 0x8000a825u, 0x8000a801u,
    };
    static const uint64_t sparse[64] = {
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000019800000000u,
        0x000003ea00039707u, 0xffffffffffffffffu, 0x000003300003a513u, 0x000005820032641bu,
        0xffffffffffffffffu, 0x0000019400000000u, 0x000003e68000681du, 0xffffffffffffffffu,
        0x0000032c00039607u, 0x0000057e00000000u, 0x000003f80003970du, 0x000001ce00000000u,
        0x0000033e00039607u, 0xffffffffffffffffu, 0x000004ae8000a825u, 0x000003280103660bu,
        0x0000057a00000000u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000033a00039604u,
        0x000004aa8000a825u, 0x0000032400039607u, 0x0000034c00039602u, 0x000003f00003621du,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000032000039602u,
        0x0000019a00000000u, 0x000003ec0003a824u, 0x000003708000681du, 0x000003320103650fu,
        0xffffffffffffffffu, 0x0000035a0103621fu, 0x0000019600000000u, 0x000003e80003a825u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x000005800032241bu, 0xffffffffffffffffu,
        0x0000019200000000u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000032a00039607u,
        0xffffffffffffffffu, 0x0000057c00000000u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0x000004ac8000a825u, 0x0000032600039709u, 0x000003f200039707u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x000003380103650fu, 0x000004a88000a825u,
        0x0000032200039708u, 0xffffffffffffffffu, 0x000003ee0103621au, 0xffffffffffffffffu,
    };
    static const struct derrno_index_ table = {
        dense, sparse, 100, -1, 0x738411edu, 62, 26, 3};
    return derrno_sparse_(&table, native);
}
// END lookup

#endif
