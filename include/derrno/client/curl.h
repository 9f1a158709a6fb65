// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for libcurl.
//
//     struct derrno_code code = derrno_from_curl(curl, curl_easy_perform(curl));
#ifndef DERRNO_CLIENT_CURL_H
#define DERRNO_CLIENT_CURL_H

#include <derrno/curl.h>

#ifndef CURLINC_CURL_H
#include <curl/curl.h>
#endif

// Returns the code for a transfer: the HTTP status if a complete response arrived, and otherwise libcurl's code. Call it
// before you reset or reuse the handle. With a NULL handle, it never reports that a request was not sent.
//
// With CURLOPT_FOLLOWLOCATION, a status describes only the last request. An earlier one may have been applied.
static inline struct derrno_code derrno_from_curl(CURL *curl, CURLcode rc) {
    const struct derrno_code code = derrno_from_native(DERRNO_DOMAIN_CURL, DERRNO_CAST(int32_t, rc));
    long status = 0, request_bytes = 0, redirects = 0;
    double started = 0; // when libcurl began to send, or 0
    const bool known = curl != DERRNO_NULL_ && curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status) == CURLE_OK &&
                       curl_easy_getinfo(curl, CURLINFO_REQUEST_SIZE, &request_bytes) == CURLE_OK &&
                       curl_easy_getinfo(curl, CURLINFO_REDIRECT_COUNT, &redirects) == CURLE_OK &&
                       curl_easy_getinfo(curl, CURLINFO_PRETRANSFER_TIME, &started) == CURLE_OK;
    if (rc == CURLE_OK) {
        // Without the handle, an error status would pass for a success.
        if (!known) return derrno_failure_(code);
        return status >= 100 ? derrno_from_native(DERRNO_DOMAIN_HTTP, DERRNO_CAST(int32_t, status)) : code;
    }
    if (status >= 400 && rc == CURLE_HTTP_RETURNED_ERROR) {
        return derrno_from_native(DERRNO_DOMAIN_HTTP, DERRNO_CAST(int32_t, status));
    }
    if (known && !(started > 0) && redirects == 0 && (request_bytes == 0 || rc != CURLE_COULDNT_CONNECT)) {
        return derrno_with_context(code, DERRNO_CURL_CONTEXT_NOT_SENT);
    }
    // libcurl connects again after a redirect, and after a reused connection broke. If that fails, its code says "could not
    // connect", although the first request was sent.
    if ((request_bytes > 0 || redirects > 0) && derrno_effect(derrno_classify(code)) == DERRNO_EFFECT_NOT_APPLIED) {
        return rc == CURLE_COULDNT_CONNECT ? derrno_no_response() : derrno_from_native(0, code.native);
    }
    return code;
}

#endif
