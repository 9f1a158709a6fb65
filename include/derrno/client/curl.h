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

// Returns the code for a transfer: the HTTP status if a complete response arrived, and otherwise
// libcurl's code. Call this function before you reset or reuse the handle. If the handle is NULL,
// the code never indicates that the request was not sent.
//
// After a redirect, an earlier request may have been applied, so every failure is in doubt. libcurl
// also resends a request if a reused connection closes without a response. The HTTP status does not
// reveal such a resend; set CURLOPT_FRESH_CONNECT to prevent it.
static inline struct derrno_code derrno_from_curl(CURL *curl, CURLcode rc) {
    const struct derrno_code code =
        derrno_from_native(DERRNO_DOMAIN_CURL, DERRNO_CAST(int32_t, rc));
    long status = 0, request_bytes = 0, redirects = 0;
    double started = 0; // the time at which libcurl started sending, or 0
    const bool known = curl != DERRNO_NULL_ &&
                       curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status) == CURLE_OK &&
                       curl_easy_getinfo(curl, CURLINFO_REQUEST_SIZE, &request_bytes) == CURLE_OK &&
                       curl_easy_getinfo(curl, CURLINFO_REDIRECT_COUNT, &redirects) == CURLE_OK &&
                       curl_easy_getinfo(curl, CURLINFO_PRETRANSFER_TIME, &started) == CURLE_OK;
    // Without the handle, an HTTP error status would be mistaken for success.
    if (rc == CURLE_OK && !known) return derrno_failure_(code);
    const bool responded =
        rc == CURLE_OK ? status >= 100 : rc == CURLE_HTTP_RETURNED_ERROR && status >= 400;
    const struct derrno_code last =
        responded ? derrno_from_native(DERRNO_DOMAIN_HTTP, DERRNO_CAST(int32_t, status)) : code;
    if (known && rc != CURLE_OK && !responded && redirects == 0) {
        // For these codes, the byte count shows whether the request was sent. For other codes, it
        // may include a CONNECT request to a proxy.
        const bool unreachable = rc == CURLE_COULDNT_CONNECT || rc == CURLE_COULDNT_RESOLVE_HOST ||
                                 rc == CURLE_COULDNT_RESOLVE_PROXY;
        if (unreachable ? request_bytes == 0 : !(started > 0))
            return derrno_with_context(code, DERRNO_CURL_CONTEXT_NOT_SENT);
    }
    // "Not applied" holds only for the last request or connection, not for earlier ones.
    const bool sent_earlier = redirects > 0 || (request_bytes > 0 && !responded);
    if (sent_earlier && derrno_effect(derrno_classify(last)) == DERRNO_EFFECT_NOT_APPLIED) {
        return derrno_from_native(0, last.native);
    }
    return last;
}

#endif
