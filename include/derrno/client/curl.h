// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for libcurl.
//
//     struct derrno_status code = derrno_from_curl(curl, curl_easy_perform(curl));
#ifndef DERRNO_CLIENT_CURL_H
#define DERRNO_CLIENT_CURL_H

#include <derrno/curl.h>

#ifndef CURLINC_CURL_H
#include <curl/curl.h>
#endif

// Returns true if the code proves that the last connection of a transfer applied nothing.
static inline bool derrno_curl_is_rejection_(struct derrno_status code) {
    return derrno_doubt(derrno_classify(code)) != DERRNO_DOUBT_UNKNOWN;
}

// Returns true if a transfer that failed with `code` did not send its request.
static inline bool derrno_curl_not_sent_(struct derrno_status code, long request_bytes,
                                         bool started) {
    switch (code.native) {
    case CURLE_COULDNT_CONNECT:
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_COULDNT_RESOLVE_PROXY: return request_bytes == 0;
    // For the other codes, the byte count may include a CONNECT request to a proxy.
    case CURLE_OPERATION_TIMEDOUT:
    case CURLE_RECV_ERROR:
    case CURLE_HTTP2: return !started;
    // A transfer counts as started only after libcurl has begun to send the request, so this proves
    // nothing about an error such as CURLE_SEND_ERROR.
    default: return !started && derrno_curl_is_rejection_(code);
    }
}

// Returns the status for a transfer: the HTTP status if a complete response arrived, and otherwise
// libcurl's code. Call this function before you reset or reuse the handle.
//
// The code has the fact `not_sent` if the first connection could not be established, and `resent`
// if an earlier request may have been applied, as after a redirect. If the handle is NULL, it has
// neither. libcurl also resends a request if a reused connection closes without a response. An HTTP
// status does not reveal such a resend; set CURLOPT_FRESH_CONNECT to prevent it, or add
// DERRNO_FACT_RESENT.
static inline struct derrno_status derrno_from_curl(CURL *curl, CURLcode rc) {
    const struct derrno_status code =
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
    const struct derrno_status last =
        responded ? derrno_from_native(DERRNO_DOMAIN_HTTP, DERRNO_CAST(int32_t, status)) : code;
    if (redirects > 0) return derrno_with_facts(last, DERRNO_FACT_RESENT);
    if (!known || responded || rc == CURLE_OK) return last;
    // An FTP server's greeting sets the status, and commands may have run since then.
    if (status == 0 && derrno_curl_not_sent_(code, request_bytes, started > 0)) {
        return derrno_with_facts(derrno_with_context(code, DERRNO_CURL_CONTEXT_NOT_SENT),
                                 DERRNO_FACT_NOT_SENT);
    }
    // A rejection describes only the last connection, and a request was sent before it.
    if (request_bytes > 0 && derrno_curl_is_rejection_(code)) {
        return derrno_with_facts(code, DERRNO_FACT_RESENT);
    }
    return code;
}

#endif
