// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for grpc. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_GRPC_H
#define DERRNO_SYSTEM_GRPC_H

#include <derrno.h>
// vendor: if split
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_GRPC)
#error "grpc is not vendored; add it to `derrno vendor`"
#endif
// vendor: end

#define DERRNO_DOMAIN_GRPC 19

// Codes of grpc: googleapis google/rpc/code.proto 16b971c46; grpc doc/statuscodes.md 02760600f; grpcio 1.85.3, tonic 0.14.9.
#define DERRNO_GRPC_OK 0
#define DERRNO_GRPC_CANCELLED 1
#define DERRNO_GRPC_UNKNOWN 2
#define DERRNO_GRPC_INVALID_ARGUMENT 3
#define DERRNO_GRPC_DEADLINE_EXCEEDED 4
#define DERRNO_GRPC_NOT_FOUND 5
#define DERRNO_GRPC_ALREADY_EXISTS 6
#define DERRNO_GRPC_PERMISSION_DENIED 7
#define DERRNO_GRPC_RESOURCE_EXHAUSTED 8
#define DERRNO_GRPC_FAILED_PRECONDITION 9
#define DERRNO_GRPC_ABORTED 10
#define DERRNO_GRPC_OUT_OF_RANGE 11
#define DERRNO_GRPC_UNIMPLEMENTED 12
#define DERRNO_GRPC_INTERNAL 13
#define DERRNO_GRPC_UNAVAILABLE 14
#define DERRNO_GRPC_DATA_LOSS 15
#define DERRNO_GRPC_UNAUTHENTICATED 16

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the grpc domain, using an inline lookup.
static inline derrno_verdict derrno_grpc_classify(int32_t native) {
    static const uint32_t dense[18] = {
        0x00000000u, 0x0003281eu, 0x0003a801u, 0x00039602u, 0x0003621du, 0x0103660bu, 0x0103660cu,
        0x00039709u, 0x0003a221u, 0x0103a60du, 0x0123650fu, 0x0003a603u, 0x0003a707u, 0x0003a825u,
        0x0032621au, 0x0003e823u, 0x00039708u, 0x8000a801u,
    };
    static const struct derrno_index_ table = {
        dense, DERRNO_NULL_, 0, -1, 0x00000000u, 17, 0, 0};
    return derrno_dense_(&table, native);
}
// END lookup

#endif
