//! HTTP, gRPC and QUIC implementations, and proxies that report their errors.

use crate::clients::uninformative::{doubt, harmless, notice};
use crate::finding::UninformativeText;

const REDIRECTS: &str = "the site sends the client back and forth, to a login or between http and https; keep its cookies; behind Cloudflare take the mode Full (strict), not Flexible; behind a proxy pass X-Forwarded-Proto";
const BACKEND: &str = "the development server gets no answer from its backend; start the backend, or correct the target of the proxy: its port, and 127.0.0.1 for localhost";
const NO_UPGRADE: &str = "a page came in place of a WebSocket; correct the path, and let the proxy pass the headers Upgrade and Connection, by HTTP/1.1";
const GRPC_WEB: &str = "no whole answer of gRPC-Web came; a proxy must translate it (grpc_web of Envoy), allow the page by CORS, expose grpc-status, and not cut long streams";
const NO_SERVICE: &str =
    "Envoy got no connection to the service; start it, correct its port, and give both sides the same TLS";
const TOKEN_OF_FORM: &str = "Laravel misses the token of the form, or the session has ended; send it by @csrf or X-CSRF-TOKEN, with the cookie of the session";

#[rustfmt::skip]
pub(in crate::clients) const TEXTS: &[UninformativeText] = &[
    // What browsers say of a page
    notice("ERR_TOO_MANY_REDIRECTS", REDIRECTS),
    notice("Exceeded {n} redirects", REDIRECTS),
    notice("stopped after {n} redirects", REDIRECTS),
    notice("Too many follow-up requests", REDIRECTS),
    notice("maximum redirect reached at", REDIRECTS),
    doubt("ERR_CONTENT_LENGTH_MISMATCH",
        "the answer was cut short; look whether the disk or proxy_temp of the proxy is full or closed to it; read back before repeating a write"),
    // nginx
    notice("auth request unexpected status",
        "the login service behind auth_request does not answer as it should; look at it; it must say 2xx, 401 or 403"),
    // .NET, PHP, Go
    doubt("TaskCanceledException: A task was canceled",
        "HttpClient gave up after its Timeout, 100 s by default, or the program cancelled the call; read back before repeating a write")
        .or(&["TaskCanceledException: The operation was canceled"]),
    doubt("http: proxy error: context canceled",
        "the client went away before the answer; harmless for the proxy; read back before repeating a write"),
    notice("http: superfluous response.WriteHeader call",
        "the handler sends a status twice; let it return after the first answer"),
    notice("ERR_OSSL_EVP_UNSUPPORTED",
        "the program wants an algorithm that OpenSSL 3 has switched off; upgrade the program (webpack 5 in place of 4); NODE_OPTIONS=--openssl-legacy-provider until then"),
    // HAProxy
    notice(": SSL handshake failure",
        "a client and this server found no common TLS, or it refused the certificate: mostly a scanner or an old client; harmless, if your own clients work"),
    // Caddy
    notice("no upstreams available",
        "every service behind the proxy fails its health check; start them, or correct health_uri"),
    // PHP, Python and Ruby behind a web server
    notice("Invalid HTTP request received",
        "something else than HTTP came to this port: mostly https:// to a server without TLS, or a scanner; write http://, else harmless"),
    // Squid, Varnish
    notice("TCP_DENIED/403",
        "the proxy Squid refuses this address or client; allow it by http_access in squid.conf"),
    notice("TCP_DENIED/407",
        "the proxy Squid wants a login; give user and password with the proxy's address"),
    // Servers for development, and their frameworks
    doubt("[HPM] Error occurred while", BACKEND),
    doubt("[vite] http proxy error", BACKEND),
    doubt("Proxy error: Could not proxy request", BACKEND),
    notice("419 | Page Expired", TOKEN_OF_FORM),
    notice("419 (unknown status)", TOKEN_OF_FORM),
    notice("status code 419", TOKEN_OF_FORM),
    // Clients of HTTP
    doubt("HPE_HEADER_OVERFLOW",
        "the headers that came are over the limit of Node, mostly by cookies; raise it: NODE_OPTIONS=--max-http-header-size=65536"),
    doubt("Attempt to decode JSON with unexpected mimetype",
        "the answer is not marked as JSON, mostly a page of an error; look at its status and body; if it is JSON, call json(content_type=None)"),
    doubt("Unexpected status line: ",
        "the answer does not begin as HTTP does; correct the port, or the server, which sent more than its Content-Length, or a body with 204 or 304; until then send Connection: close"),
    doubt("http: ContentLength={n} with Body length",
        "Go sent a request whose body was read before, mostly in a retry; give each try a new body"),
    notice("Cleartext HTTP traffic to",
        "Android allows no plain HTTP; take https://, or allow this one host, unencrypted, in network_security_config.xml"),
    notice("handshake: Unexpected response code: 200", NO_UPGRADE),
    notice("Expected HTTP 101 response but was '200", NO_UPGRADE),
    notice("The status line is: HTTP/1.1 200", NO_UPGRADE),
    // gRPC, before any call
    notice("no transport security set",
        "the Go client was told neither TLS nor plain; give it grpc.WithTransportCredentials: credentials.NewTLS, or insecure.NewCredentials() within a trusted network"),
    notice("was not shutdown properly!!!",
        "the program makes channels of gRPC and drops them open; keep one for the whole run, and call shutdown() at its end"),
    notice("server does not support the reflection API",
        "the server does not list its services; give grpcurl the file by -proto, or register reflection in the server"),
    notice("Server.Serve failed to create ServerTransport",
        "a client left, or failed in TLS, before its first call; harmless of a probe; else give both sides the same TLS"),
    doubt("grpc.FutureTimeoutError",
        "the wait for the channel, or for a call, ran out; if the channel never gets ready, correct address, port and TLS, and look at http_proxy"),
    notice("Failed to dial target host",
        "grpcurl got no connection; give -plaintext if the server has no TLS; else correct address and port"),
    notice("Other threads are currently calling into gRPC",
        "the program forks while gRPC works; harmless if the child runs another program; else make channels after the fork, or start processes by spawn"),
    notice("set GRPC_VERBOSITY=debug environment variable to see",
        "the server of gRPC cannot listen there; the port is taken (ss -ltnp), the address is not this machine's, or its key and certificate are wrong"),
    notice("Address types of NameResolver",
        "the jar has lost the DNS resolver of gRPC; merge META-INF/services when it is packed: mergeServiceFiles(), ServicesResourceTransformer"),
    doubt("Http response at 400 or 500 level",
        "the browser got no answer of gRPC-Web; look at its console: CORS, or no proxy that translates gRPC-Web stands before the server"),
    doubt("Response closed without headers", GRPC_WEB),
    doubt("Response closed without grpc-status", GRPC_WEB),
    doubt("] missing trailer", GRPC_WEB),
    // QUIC
    doubt("Application error 0x0 (remote)",
        "the other end closed its QUIC connection on purpose, as when it stops; connect again; if it stays, look at its log, or use HTTP/2"),
    doubt("received a stateless reset",
        "the other end no longer knows this QUIC connection: it has restarted, or a balancer took another server; connect again, and read back before repeating a write"),
    doubt("canceled by remote with error code",
        "the other end no longer wants this stream of QUIC; with code 0 mostly a client that left; read back before repeating a write"),
    harmless("Application error 0x0 (local)",
        "this program closed its QUIC connection itself; nothing to do; if that is unwanted, the lines before it have the cause"),
    // Envoy, Istio
    notice("0 UF,URX", NO_SERVICE),
    notice("\"response_flags\":\"UF", NO_SERVICE),
    notice("\"response_flags\":\"UO\"",
        "more connections or requests came than Envoy's circuit breaker allows; raise its limits (connectionPool of Istio), or add servers"),
    // Java: Spring, Tomcat, Netty
    notice("IOException: too many concurrent streams",
        "more requests run at once than the server allows on one connection of HTTP/2; send fewer at once, or take HTTP_1_1"),
    doubt("Exceeded limit on max bytes to buffer",
        "the answer is larger than WebClient keeps in memory, 256 KB; raise codecs().defaultCodecs().maxInMemorySize"),
    doubt("no suitable HttpMessageConverter found for response type",
        "the answer is of another type than expected, mostly a page of HTML; the address is wrong, or a login or proxy answered; look at its status and body"),
    notice("Pending acquire queue has reached its maximum size",
        "more calls wait for a connection than the pool allows, and this one was not sent; raise maxConnections, or find what is slow"),
    notice("PoolAcquireTimeoutException",
        "no connection of the pool came free in time, and nothing was sent; raise maxConnections, or find what is slow"),
    notice("Timeout waiting for connection from pool",
        "all connections of the pool are in use, and nothing was sent; close every response, and raise the pool's maximum"),
    notice("Connection pool shut down",
        "the program closed its HTTP client and goes on using it; keep one client for the whole run"),
    notice("I/O reactor has been shut down",
        "the HTTP client has ended after an earlier error; the first trace says which; make a new client")
        .or(&["I/O reactor status: STOPPED"]),
    harmless("ClientAbortException",
        "the client went away before the answer was whole; nothing to do")
        .or(&["AsyncRequestNotUsableException"]),
    notice("Invalid character found in method name",
        "the request is no plain HTTP: [0x16 0x03 is TLS; write http:// in the address, or give the server TLS; from strangers it is harmless"),
    notice("Invalid character found in the request target",
        "the address has signs that must be encoded, as [ ] { } |; encode them, or allow them by relaxed-query-chars of Tomcat"),
    harmless("Error parsing HTTP request header",
        "something that is no HTTP came to this port: a scanner, or https:// without TLS; nothing to do, if your own clients work"),
    // .NET
    doubt("The server returned an invalid or unrecognized response",
        "the other end speaks no HTTP, or HTTP/2 where HTTP/1 was expected; correct the port, https://, or the version"),
    // Browsers, and programs in them
    notice("Cannot set headers after they are sent to the client",
        "the handler answers twice; return after the first answer"),
    notice("digital envelope routines::initialization error",
        "the program wants an algorithm that OpenSSL 3 has switched off; upgrade the program; NODE_OPTIONS=--openssl-legacy-provider until then"),
    // Servers of Python and others, asked by https:// or by strangers
    notice("Invalid request from ip=",
        "something that is no HTTP came to this port: https:// without TLS, or a scanner; harmless, if your own clients work"),
    harmless("code 400, message Bad request syntax",
        "something that is no HTTP came to this port: https:// without TLS, or a scanner; nothing to do, if your own clients work")
        .or(&["code 400, message Bad request version", "code 400, message Bad HTTP/0.9 request type"]),
    // undici, which is fetch in Node
    notice("UND_ERR_REQ_CONTENT_LENGTH_MISMATCH",
        "the request says another length than its body has; leave the header Content-Length out: fetch sets it; when headers are passed on, delete it first"),
    doubt("UND_ERR_RES_CONTENT_LENGTH_MISMATCH",
        "the answer was cut short; look into the log of the server or proxy; read back before repeating a write"),
    doubt("UND_ERR_HEADERS_OVERFLOW",
        "the answer has larger headers than Node takes; raise maxHeaderSize of the Agent, or let the server send fewer cookies"),
    notice("UND_ERR_INVALID_ARG",
        "the program gives fetch a value that it does not take; the text names it"),
    notice("UND_ERR_DESTROYED",
        "the program closed its client and goes on using it; keep one for the whole run")
        .or(&["UND_ERR_CLOSED"]),
    doubt("UND_ERR_RES_EXCEEDED_MAX_SIZE",
        "the answer is larger than the program allows; raise maxResponseSize"),
    // Kestrel
    harmless("Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets[14]",
        "a client went away; nothing to do")
        .or(&["Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets[19]"]),
    // WebSockets
    notice("failed: Unexpected response code",
        "the server answered the WebSocket with a page; see that status; behind a proxy pass Upgrade and Connection on"),
];

/// What ends a report whose reason stands in another line.
#[rustfmt::skip]
pub(in crate::clients) const SUMMARIES: &[UninformativeText] = &[
    doubt("I/O error on {method} request for",
        "the request failed below HTTP; the text after the address says why: a name alone means that DNS does not know it; read back before repeating a write"),
    doubt("giving up after {n} attempt",
        "every try failed, and the reason is not told; try it with curl -v; read back before repeating a write"),
    doubt("TypeError: fetch failed",
        "Node hides the reason in error.cause; print that: a name, a certificate, a refused connection; of a timeout or a closed socket read back before repeating a write"),
];
