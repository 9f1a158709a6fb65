// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for fauna. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_FAUNA_H
#define DERRNO_SYSTEM_FAUNA_H

#include <derrno.h>
// vendor: if split
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_FAUNA)
#error "fauna is not vendored; add it to `derrno vendor`"
#endif
// vendor: end

#define DERRNO_DOMAIN_FAUNA 10
#define DERRNO_DOMAIN_FAUNA_DRIVER 15

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the fauna domain, using an inline lookup.
static inline derrno_verdict derrno_fauna_classify(int32_t native) {
    static const uint32_t dense[70] = {
        0x00065811u, 0x0002621au, 0x0003550fu, 0x00035606u, 0x00035606u, 0x0003650fu, 0x00039707u,
        0x00039602u, 0x0003560cu, 0x0003560bu, 0x0003560cu, 0x0003560bu, 0x00039602u, 0x00039709u,
        0x0002621du, 0x00039603u, 0x0003a825u, 0x00039825u, 0x00039602u, 0x00039603u, 0x00039602u,
        0x00139514u, 0x00039602u, 0x00039602u, 0x00039602u, 0x00039602u, 0x00039602u, 0x00035210u,
        0x00039602u, 0x00039602u, 0x00039602u, 0x00039602u, 0x00039602u, 0x00039602u, 0x00039608u,
        0x0013d503u, 0x00039602u, 0x00039602u, 0x00039602u, 0x00039602u, 0x00039602u, 0x0003521fu,
        0x00039602u, 0x0003560bu, 0x00039602u, 0x00039709u, 0x0013d708u, 0x00039604u, 0x00039604u,
        0x0013d421u, 0x0013d504u, 0x0003621du, 0x00039621u, 0x00039602u, 0x00039708u, 0x00039602u,
        0x00039604u, 0x00039608u, 0x00039708u, 0x00039602u, 0x00039602u, 0x0003960du, 0x00039602u,
        0x0003621fu, 0x0003a602u, 0x0003621du, 0x0003960du, 0x0003621du, 0x0003650fu, 0x8000a801u,
    };
    static const struct derrno_index_ table = {
        dense, DERRNO_NULL_, 1, -1, 0x00000000u, 69, 0, 0};
    return derrno_dense_(&table, native);
}

// Returns the verdict for a number in the fauna_driver domain, using an inline lookup.
static inline derrno_verdict derrno_fauna_driver_classify(int32_t native) {
    static const uint32_t dense[26] = {
        0x0001a801u, 0x0003a801u, 0x00065811u, 0x00039708u, 0x00039709u, 0x00035606u, 0x0003650fu,
        0x00039602u, 0x00039602u, 0x0003a802u, 0x0003621du, 0x0003a825u, 0x0003521fu, 0x0001a602u,
        0x0051541cu, 0x0032641bu, 0x0001a824u, 0x00019602u, 0x0001a824u, 0x0001a602u, 0x00139801u,
        0x0001660bu, 0x0003621au, 0x0003621du, 0x0003621du, 0x8000a801u,
    };
    static const struct derrno_index_ table = {
        dense, DERRNO_NULL_, 1, -1, 0x00000000u, 25, 0, 0};
    return derrno_dense_(&table, native);
}
// END lookup

#ifdef __cplusplus
extern "C" {
#endif // __cplusplus

// Returns the status for the `code` string of an error response, such as "time_out", and the
// response's HTTP status. An unknown string results in an unlisted code, whose kind is derived
// from the status. Pass 0 if the status is unknown; only one from 400 to 599 is kept.
//
// `code` is NULL or a NUL-terminated string.
struct derrno_status derrno_from_fauna(const char *code, int http_status);

// Decodes the HTTP status and the complete body of a Fauna response. If `status` is 0, the input
// is decoded as one line of an event stream or feed. Library only.
//
// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
int derrno_decode_fauna(uint16_t status,
                        const uint8_t *data,
                        size_t len,
                        struct derrno_decoded *out,
                        size_t out_size);

#ifdef __cplusplus
}  // extern "C"
#endif  // __cplusplus

#endif
