//! Causes of the error codes of HTTP/2.

use super::{Known, cause, known};

const RFC: &str = "https://www.rfc-editor.org/rfc/rfc9113.html";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["NO_ERROR"], "", &[
        cause("the server closes after some requests, or restarts", "",
            "use a new connection, and read back a write that got no answer; nginx's limit is keepalive_requests",
            "https://nginx.org/en/docs/http/ngx_http_core_module.html").seen_in(&["ConnectionTerminated", "after receiving a GOAWAY", "server sent goaway and closed the connection", "graceful shutdown goaway", "graceful_shutdown", "errcode=no_error", "goaway received", "not a result of an error"]).perhaps(),
    ]),
    known(&["ENHANCE_YOUR_CALM"], "the connection ends again and again", &[
        cause("\"too_many_pings\"", "",
            "raise the client's keepalive time to 5 minutes, or allow more in the server's enforcement policy",
            "https://github.com/grpc/grpc/blob/master/doc/keepalive.md"),
        cause("many requests are cancelled at once", "",
            "cancel fewer: servers count resets since the attack of 2023", "https://www.cve.org/CVERecord?id=CVE-2023-44487"),
    ]),
    known(&["FRAME_SIZE_ERROR"], "", &[
        cause("a proxy or server speaks HTTP/1 only", "curl -v --http2-prior-knowledge http://HOST:PORT",
            "this end reads its answer as a frame: speak HTTP/1.1 to it, or replace it", RFC).seen_in(&["frame with invalid size", "frame too large"]).perhaps(),
    ]),
    known(&["STREAM_CLOSED"], "", &[
        cause("Go: \"http2: stream closed\"", "the server's log", "the server answered before it had read the whole body: read its answer; often a limit of size",
            "https://github.com/golang/go/issues/20521"),
        cause("Netty: \"Stream closed before write\"", "", "the other end cancelled the call, or its deadline passed: harmless, if it is seldom", "https://github.com/grpc/grpc/issues/28762"),
    ]),
    known(&["PROTOCOL_ERROR"], "", &[
        cause("a browser: \"ERR_HTTP2_PROTOCOL_ERROR\"", "the server's log, at the same second",
            "the server breaks its answer off: a full disk or proxy_temp of nginx, a crash, or a forbidden header", "https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_temp_path").perhaps(),
        cause("gRPC: \"invalid settings id\"", "curl -v --http2-prior-knowledge http://HOST:PORT", "the other end speaks no HTTP/2, or a proxy between: correct the port, and TLS on both sides", "https://grpc.io/docs/guides/auth/"),
        cause("a header that HTTP/2 forbids: Connection, Upgrade", "curl -v --http2",
            "take them out, in the service or in the proxy", RFC),
        cause("one side has a fault in its HTTP/2", "curl --http1.1", "switch HTTP/2 off in the client, until the server or its proxy is mended", RFC).seen_in(&["curl: (92)", "curl error 92", "stream was reset"]).perhaps(),
    ]),
    known(&["REFUSED_STREAM"], "more requests run at once than the server allows", &[
        cause("the client opens too many streams", "", "send fewer at once; nginx's limit is http2_max_concurrent_streams",
            "https://nginx.org/en/docs/http/ngx_http_v2_module.html"),
    ]),
    known(&["INTERNAL_ERROR"], "", &[
        cause("after a long time without data", "", "a proxy has a time limit for the stream: raise it",
            "https://nginx.org/en/docs/http/ngx_http_proxy_module.html"),
        cause("the server or a proxy broke off in the midst", "the server's log",
            "try it with curl --http1.1; go on with a download by -C -", RFC).seen_in(&["curl: (92)", "curl error 92"]).perhaps(),
        cause("the server or a proxy broke off in the midst of the answer", "the server's log", "mostly a write timeout or a crash there; in Go GODEBUG=http2client=0 tries it by HTTP/1.1", "https://pkg.go.dev/net/http").seen_in(&["received from peer"]).perhaps(),
    ]),
    known(&["CANCEL"], "", &[
        cause("the other end no longer wants the answer", "",
            "harmless, if your own program gave up; else raise the time limit of the server or a proxy", RFC).seen_in(&["not closed cleanly", "stream was reset", "stream error received"]).perhaps(),
    ]),
    known(&["HTTP_1_1_REQUIRED"], "", &[
        cause("the server wants HTTP/1.1 for this, as for NTLM", "curl --http1.1", "switch HTTP/2 off in the client for this server", RFC),
    ]),
    known(&["INADEQUATE_SECURITY"], "", &[
        cause("an old cipher was agreed on", "openssl s_client -connect HOST:443 -alpn h2", "allow ECDHE with AES-GCM on the server, before old ciphers", RFC),
    ]),
    known(&["FLOW_CONTROL_ERROR", "COMPRESSION_ERROR", "SETTINGS_TIMEOUT"], "", &[
        cause("one library has a fault, or a box between changes bytes", "curl --http1.1", "upgrade both ends; until then HTTP/1.1", RFC),
    ]),
    // One stream alone ends, or the whole connection: the causes of their codes are of the other case.
    known(&["NO_ERROR@2", "FRAME_SIZE_ERROR@2", "ENHANCE_YOUR_CALM@2", "REFUSED_STREAM@3"], "", &[]),
];
