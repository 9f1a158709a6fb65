//! Proxies in front of a service: nginx, Envoy, HAProxy. Their logs and pages say what became of a request in words;
//! the status is what the client got.

use derrno::{Domain, http};

use super::general::{self, *};
use crate::finding::Layer;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[
    // They name the errno of the call behind the proxy as well; what the client got comes first.
    System {
        messages: &[
            own(
                http::BAD_GATEWAY,
                &[
                    "failed (111: Connection refused) while connecting to upstream",
                    "failed (113: {reason}) while connecting to upstream",
                    "failed (10061: {reason}) while connecting to upstream",
                    "failed (32: Broken pipe) while sending request to upstream",
                    "failed (61: Connection refused) while connecting to upstream",
                    "handshake (104: Connection reset by peer) while SSL handshaking to upstream",
                    "failed (104: Connection reset by peer) while reading response header from upstream",
                    "failed (13: Permission denied) while connecting to upstream",
                    "failed (2: No such file or directory) while connecting to upstream",
                    "failed (11: Resource temporarily unavailable) while connecting to upstream",
                ],
            ),
            file(
                http::NOT_FOUND,
                &[
                    "open() \"{path}\" failed (2: No such file or directory), client: ",
                    "is not found (2: No such file or directory), client: ",
                ],
            )
            .in_context(http::FROM_ORIGIN),
            file(http::FORBIDDEN, &["\" failed (13: Permission denied), client: "]),
            own(http::REQUEST_TIMEOUT, &["client timed out (110: Connection timed out)"]),
            own(
                http::GATEWAY_TIMEOUT,
                &[
                    "upstream timed out (110: Connection timed out) while connecting to upstream",
                    "failed (110: Connection timed out) while connecting to upstream",
                    "upstream timed out (110: Connection timed out) while reading response header from upstream",
                    "upstream timed out (110: Connection timed out) while reading upstream",
                    "upstream timed out (110: Operation timed out)",
                ],
            ),
        ],
        ..general::SYSTEM
    },
    System {
        layer: Layer::Protocol,
        messages: &[
            // nginx, ngx_http_upstream.c
            said(
                http::BAD_GATEWAY,
                &[
                    "upstream prematurely closed connection while",
                    "no live upstreams while connecting to upstream",
                    "upstream sent too big header while",
                    "upstream sent no valid HTTP/1.0 header while",
                    "upstream sent invalid header",
                    "upstream sent invalid chunked response",
                    "upstream sent too large http2 frame",
                    "upstream sent unsupported FastCGI protocol version",
                    "peer closed connection in SSL handshake while SSL handshaking to upstream",
                    "upstream server temporarily disabled while",
                    "upstream SSL certificate verify error:",
                    "upstream SSL certificate does not match",
                ],
            ),
            said(http::GATEWAY_TIMEOUT, &["upstream timed out"]),
            said(http::CLIENT_CLOSED_REQUEST, &["client prematurely closed connection"]),
            // ngx_http_request.c, ngx_http_core_module.c and the modules
            said(
                http::CONTENT_TOO_LARGE,
                &["client intended to send too large body", "client intended to send too large chunked body"],
            ),
            said(http::URI_TOO_LONG, &["client sent too long URI"]),
            said(
                http::BAD_REQUEST,
                &[
                    "client sent plain HTTP request to HTTPS port",
                    "The plain HTTP request was sent to HTTPS port",
                    "client sent too large request",
                    "Size of a request header field exceeds server limit", // Apache
                    "client sent invalid header line",
                    "client sent invalid host header",
                ],
            ),
            said(http::REQUEST_HEADER_TOO_LARGE, &["client sent too long header line"]),
            // Jetty, Tomcat
            said(
                http::REQUEST_HEADER_FIELDS_TOO_LARGE,
                &["Header is too large {n}>{n}", "Request header is too large"],
            ),
            said(http::SSL_CERTIFICATE_REQUIRED, &["client sent no required SSL certificate"]),
            said(
                http::FORBIDDEN,
                &["access forbidden by rule", "directory index of \"{path}\" is forbidden"],
            ),
            said(
                http::UNAUTHORIZED,
                &["no user/password was provided for basic authentication", ": password mismatch, client: "],
            ),
            said(
                http::SERVICE_UNAVAILABLE,
                &["limiting requests, excess: {n}", "limiting connections by zone"],
            ),
            said(
                http::INTERNAL_SERVER_ERROR,
                &["rewrite or internal redirection cycle while", "worker_connections are not enough"],
            ),
            // PHP-FPM behind it
            said(http::NOT_FOUND, &["Primary script unknown"]),
            said(http::BAD_GATEWAY, &["server reached pm.max_children setting"]),
            // Envoy, router.cc
            said(
                http::SERVICE_UNAVAILABLE,
                &[
                    "upstream connect error or disconnect/reset before headers",
                    "no healthy upstream",
                    "no_healthy_upstream",
                ],
            ),
            said(
                http::GATEWAY_TIMEOUT,
                &["upstream request timeout", "upstream max stream duration reached"],
            ),
            said(
                http::FORBIDDEN,
                &["RBAC: access denied", "rbac_access_denied_matched_policy", "ext_authz_denied"],
            ),
            said(http::TOO_MANY_REQUESTS, &["local_rate_limited"]),
            // Its response code details, in access logs
            said(http::SERVICE_UNAVAILABLE, &["cluster_not_found"]),
            said(http::GATEWAY_TIMEOUT, &["upstream_response_timeout", "upstream_per_try_timeout"]),
            said(http::UNAUTHORIZED, &["jwt_authn_access_denied"]),
            said(http::CONTENT_TOO_LARGE, &["request_payload_too_large"]),
            said(http::CLIENT_CLOSED_REQUEST, &["downstream_remote_disconnect"]),
            said(520, &["Web server is returning an unknown error"]), // Cloudflare
            said(http::TOO_MANY_REQUESTS, &["You are being rate limited"]),
            // API Gateway of AWS
            said(http::GATEWAY_TIMEOUT, &["Endpoint request timed out"]),
            // Balancers and gateways of clouds, Kong, ingress-nginx
            said(
                http::BAD_GATEWAY,
                &[
                    "Malformed Lambda proxy response",
                    "CloudFront wasn't able to connect to the origin",
                    "failed_to_pick_backend",
                    "failed_to_connect_to_backend",
                    "backend_connection_closed_before_data_sent_to_client",
                    "An invalid response was received from the upstream server",
                ],
            ),
            said(http::NOT_FOUND, &["default backend - 404", "no Route matched with those values"]),
            // Apache httpd, mod_proxy.c and mod_proxy_http.c
            said(
                http::BAD_GATEWAY,
                &[
                    "AH01102: error reading status line from remote server",
                    "Error reading from remote server",
                    "Error during SSL Handshake with remote server",
                ],
            ),
            said(
                http::SERVICE_UNAVAILABLE,
                &[
                    "AH01114: HTTP: failed to make connection to backend",
                    "AH00957: HTTP: attempt to connect to",
                ],
            ),
            said(
                http::BAD_GATEWAY,
                &[
                    "AH01030: ajp_ilink_receive() can't receive header",
                    "AH00992: ajp_read_header: ajp_ilink_receive failed",
                    "AH00878: read response failed from",
                    "AH00893: dialog to {host} failed",
                    "AH01067: Failed to read FastCGI header",
                    "AH01075: Error dispatching request to",
                    ": pass request body failed to",
                    "ERR_NGROK_8012",
                    "Unable to reach the origin service", // cloudflared
                ],
            ),
            said(
                http::SERVICE_UNAVAILABLE,
                &[
                    "AH00959: ap_proxy_connect_backend disabling worker for",
                    "AH00940: HTTP: disabled connection for",
                    "AH00896: failed to make connection to backend",
                    "AH01079: failed to make connection to backend",
                    "AH02454: FCGI: attempt to connect to",
                    "reached MaxRequestWorkers setting",
                ],
            ),
            said(
                http::FORBIDDEN,
                &[
                    "AH01630: client denied by server configuration",
                    "AH01797: client denied by server configuration",
                    "AH00035: access to {path} denied",
                    "AH00132: file permissions deny server access",
                    "AH01276: Cannot serve directory",
                ],
            ),
            // Varnish
            said(http::SERVICE_UNAVAILABLE, &["503 Backend fetch failed"]),
            // HAProxy: how the session ended, then five counts of connections
            ended(
                http::SERVICE_UNAVAILABLE,
                &["SC--", "SCDN", "SCVN", "SCNI", "sC--", "sQ--", "sCDN", "sCVN"],
            ),
            ended(http::BAD_GATEWAY, &["SH--", "SHDN", "SHVN", "SHNI", "PH--", "PHDN", "PHVN"]),
            ended(http::GATEWAY_TIMEOUT, &["sH--", "sHDN", "sHVN", "sHNI"]),
            ended(http::CLIENT_CLOSED_REQUEST, &["CH--", "CD--", "CC--"]),
            ended(http::BAD_GATEWAY, &["SD--"]),
            said(http::BAD_REQUEST, &["PR-- {counts} \"<BADREQ>\""]),
            said(http::SERVICE_UNAVAILABLE, &["failure to get a peer from the ring-balancer"]),
            ended(http::REQUEST_TIMEOUT, &["cR--"]),
            said(http::SERVICE_UNAVAILABLE, &["is DOWN, reason: Layer{n}"]),
            said(
                http::SERVICE_UNAVAILABLE,
                &["has no server available!", "Health check for server {name} failed, reason:"],
            ),
        ],
        ..general::SYSTEM
    },
];

const fn own(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::HTTP, native, &[OWN_MESSAGE], texts)
}

/// Of a file that nginx serves, and not of one in which it keeps a body.
const fn file(native: i32, texts: &'static [&'static str]) -> Messages {
    const RULES: &[Rule] = &[(&[Mentions(&["_temp/", "/tmp/", "/var/lib/nginx/"])], NO), (&[], SURE)];
    Messages::new(Domain::HTTP, native, &[RULES], texts)
}

pub(super) const fn said(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::HTTP, native, &[MESSAGE], texts)
}

const fn ended(native: i32, states: &'static [&'static str]) -> Messages {
    Messages::new(Domain::HTTP, native, &[&[(&[Exact, After(&["- "]), Before(&[" "])], LIKELY)]], states)
}
