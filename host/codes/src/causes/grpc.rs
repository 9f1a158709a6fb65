//! Causes of the status codes of gRPC, most of them made by the client's own library.

use super::{Cause, Known, cause, known};

const CODES: &str = "https://grpc.io/docs/guides/status-codes/";
const KEEPALIVE: &str = "https://github.com/grpc/grpc/blob/master/doc/keepalive.md";
const DEADLINES: &str = "https://grpc.io/docs/guides/deadlines/";
const DOTNET: &str = "https://learn.microsoft.com/en-us/aspnet/core/grpc/troubleshoot";
const ENVOY: &str = "https://istio.io/latest/docs/ops/common-problems/network-issues/";
const STATUS_OF_HTTP: &str = "https://github.com/grpc/grpc/blob/master/doc/http-grpc-status-mapping.md";

const NOT_GRPC: Cause = cause(
    "\"received...unexpected content-type\", \"Bad gRPC response\"",
    "curl -v --http2-prior-knowledge http://HOST:PORT",
    "a proxy answered, not the service: correct its route, and let it speak HTTP/2 to the service",
    STATUS_OF_HTTP,
)
.seen_in(&[
    "invalid content-type",
    "missing HTTP content-type",
    "missing content-type field",
    "status code received from server",
    "header with status",
]);
const CLOSED: Cause = cause(
    "\"Channel closed!\"",
    "",
    "the program closed its own channel: shut it down after its calls have ended; one serves for all",
    "https://grpc.io/docs/guides/performance/",
)
.seen_in(&["Channel shutdown", "client connection is closing", "on closed channel", "call disposed"]);
const PLAIN: Cause = cause(
    "\"frame too large\": no HTTP/2",
    "curl -v --http2-prior-knowledge http://HOST:PORT",
    "take the port of gRPC, with TLS on both sides or on none; a proxy must pass HTTP/2 on",
    DOTNET,
)
.seen_in(&["http1.x server", "downgraded to HTTP/1", "complete the HTTP/2 handshake", "HTTP_1_1_REQUIRED"]);
const LOGIN: Cause = cause(
    "\"Getting metadata from plugin failed\"",
    "",
    "the client got no token: renew its key or login (gcloud auth application-default login)",
    "https://grpc.io/docs/guides/auth/",
)
.seen_in(&["Credentials failed to obtain metadata", "per-RPC creds failed"]);
const NOT_REACHED: Cause = cause(
    "\"waiting for new LB policy update\", \"not connected\"",
    "nc -vz HOST PORT",
    "the server is not reached: correct address, DNS or TLS",
    "https://github.com/grpc/grpc-go/issues/7983",
)
.seen_in(&[
    "waiting_for_connection",
    "Waiting for LB pick",
    "waiting for name resolution",
    "connect before the deadline",
]);
#[rustfmt::skip]
const PAST: Cause = cause("Java: \"ClientCall started after\"", "",
    "the deadline was set once on a stub that is kept: call withDeadlineAfter for each call", DEADLINES).perhaps();

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["UNAVAILABLE"], "the server is not there, or a proxy between gives up", &[
        cause("no connection can be made", "nc -vz HOST PORT", "start the server, correct address and port, and let the firewall pass it", CODES).seen_in(&["Connect Failed", "connection is unavailable", "Error connecting: ", "requested address (localhost", "connection refused", "all addresses", "TRANSIENT_FAILURE", "TransientFailure", "io exception", "Terminated fail fast", "Failed to connect to remote host", "No connection established", "connecting to subchannel", "actively refused", "dial tcp...i/o timeout", "tcp connect error"]).perhaps(),
        cause("\"x509:\", \"certificate verify failed\"", "openssl s_client -connect HOST:PORT -alpn h2", "the client refuses the server's certificate: give it the CA, and the name that is in it", "https://grpc.io/docs/guides/auth/").seen_in(&["No connection established...certificate", "remote certificate is invalid...validation", "SSL connection could not be...remote certificate", "CERTIFICATE_VERIFY_FAILED", "not in peer certificate", "unknown authority", "certificate is valid for"]),
        cause("\"certificate has expired\"", "date -u", "renew the server's certificate, or set the clock here", "https://grpc.io/docs/guides/auth/"),
        cause("\"HTTP proxy returned\"", "env | grep -i proxy", "gRPC goes by http_proxy, and that refuses: put the host into no_proxy", "https://github.com/grpc/grpc/blob/master/doc/environment_variables.md"),
        cause("one side speaks TLS, the other does not", "openssl s_client -connect HOST:PORT -alpn h2",
            "give both the same: credentials in the client, certificates in the server", "https://grpc.io/docs/guides/auth/").seen_in(&["Transport closed for unknown reason", "handshake failed: context deadline", "Pipeline: [SslHandler", "Ssl handshake failed", "desc = connection closed", "authentication handshake failed: EOF", "SSL connection could not be established", "reading server preface", "before server preface received", "connection closed before", "tls handshake", "network closed for unknown reason"]).perhaps(),
        cause("\"no such host\", \"DNS resolution failed\"", "getent ahosts HOST", "correct the name (no http://) or the name server; in Python or C++ try GRPC_DNS_RESOLVER=native", "https://github.com/grpc/grpc/blob/master/doc/environment_variables.md").seen_in(&["produced zero addresses", "name resolution failed", "name resolution failure", "Domain name not found", "Unable to resolve host", "contact DNS servers", "too many colons in address", "lookup tcp///{}: unknown port"]),
        cause("Node: \"Stream refused by server\"", "",
            "send the call again; the server is stopping, or has too many at once: more servers, a newer grpc-js", "https://github.com/grpc/grpc-node/issues/1808"),
        cause("the connection was idle for minutes", "",
            "the server restarted, or a balancer closed the idle connection: set keepalive below its timeout", KEEPALIVE).seen_in(&["\"OS Error\"", "response ended prematurely", "The request was aborted", "read: connection timed out", "connection dropped", "read ECONNRESET", "reset reason: connection termination", "transport closed", "error reading from server: eof", "connection reset by peer", "transport is closing", "socket closed", "broken pipe", "TCP Read failed"]).perhaps(),
        cause("\"too_many_pings\"", "",
            "raise the client's keepalive time to 5 minutes, or allow more in the server's enforcement policy", KEEPALIVE).seen_in(&["too many pings"]),
        cause("\"GOAWAY\"", "",
            "the server stops, or closes old connections: set a retry policy for calls that may run twice", KEEPALIVE).seen_in(&["connection is draining", "Cancelling all calls", "received prior goaway: code: NO_ERROR", "closed after goaway", "goaway received", "max_age"]),
        CLOSED,
        PLAIN,
        cause("\"Could not find server\"", "the registry: Consul, Nacos, Eureka",
            "no server of that name is registered: start it, or give the client a fixed address", "https://github.com/grpc-ecosystem/grpc-spring"),
        cause("\"Keepalive failed\", \"keepalive watchdog\"", "", "the other end is gone or hangs: look at it; a firewall may drop the pings", KEEPALIVE).seen_in(&["keepalive ping failed", "keep-alive timed out", "ping timeout"]),
        cause("\"ALPN\"", "openssl s_client -connect HOST:PORT -alpn h2", "the server or a proxy offers no HTTP/2: switch it on there", "https://github.com/grpc/grpc-go/issues/434"),
        cause("\"remote error: tls: internal error\"", "the server's log",
            "the server has no certificate for that name or port: correct them; of Vault the port is 8201", "https://developer.hashicorp.com/vault/docs/concepts/ha"),
        cause("a proxy answered: \"HTTP status code\"", "the proxy's log", "the service behind it is down or too slow, or is not asked by HTTP/2: grpc_pass of nginx, h2c", STATUS_OF_HTTP).seen_in(&["header with status", "unexpected content-type", "502:Bad Gateway", "502 Bad Gateway"]),
        cause("Envoy: \"no healthy upstream\"", "kubectl get endpoints NAME", "no server behind the proxy is reached: start one, or correct its port or health check", ENVOY).seen_in(&["reset reason: connection failure", "remote connection failure", "delayed connect error: 111"]),
        cause("Envoy: \"reset reason: protocol error\"", "", "the proxy speaks HTTP/1 to the service: name the port grpc, or set http2_protocol_options", "https://istio.io/latest/docs/ops/configuration/traffic-management/protocol-selection/"),
        LOGIN,
        cause("\"tls: bad certificate\", \"certificate required\"", "", "the server wants a client certificate of its own CA: give the channel one, with its key", "https://grpc.io/docs/guides/auth/"),
        cause("Envoy: \"upstream request timeout\", \"stream timeout\"", "", "raise timeout of the route (15 s by default; 0s for streams), or stream_idle_timeout (5 minutes)", "https://www.envoyproxy.io/docs/envoy/latest/faq/configuration/timeouts"),
        cause("\"429 (Too Many Requests)\"", "", "a proxy limits the rate: send less, and wait longer after each try", STATUS_OF_HTTP).seen_in(&["HTTP status code 429", "HTTP status code: 429"]),
    ]),
    known(&["DEADLINE_EXCEEDED"], "the service is too slow, or was never reached", &[
        NOT_REACHED,
        cause("the server is too slow, or is not reached", "the server's log shows whether the call came",
            "if every call fails, correct address, port and TLS; else raise the deadline, or make it faster", DEADLINES).seen_in(&["deadline exceeded after", "deadlineexceeded"]).perhaps(),
        cause("the deadline came from a caller further up", "", "raise it there: it is passed on", DEADLINES),
    ]),
    known(&["DEADLINE_EXCEEDED@1"], "the server is not reached", &[NOT_REACHED, PAST]),
    known(&["RESOURCE_EXHAUSTED"], "a limit has to be raised: waiting helps only for a quota", &[
        cause("the text names a quota, a rate, or what is used up", "", "of a rate send less, and wait longer after each try; else free some, or ask its owner for more", CODES).seen_in(&["quota", "rate limit"]).perhaps(),
        cause("\"exceeds the maximum configured message size\"", "", "raise MaxReceiveMessageSize (4 MB by default) or MaxSendMessageSize of the side that says it", "https://learn.microsoft.com/en-us/aspnet/core/grpc/configuration"),
        cause("\"larger than max\", \"exceeds maximum size\"", "", "raise the limit of the side that says it: max_receive_message_length, in Java maxInboundMessageSize", "https://grpc.github.io/grpc/core/group__grpc__arg__keys.html").seen_in(&["a size larger than"]),
        cause("\"metadata size exceeds\"", "", "headers or the text of an error are over 8 KB: shorten them, or raise grpc.max_metadata_size", "https://grpc.github.io/grpc/core/group__grpc__arg__keys.html"),
        cause("\"Bandwidth exhausted\"", "", "too many pings or calls on one connection: ping less; in Node raise grpc-node.max_session_memory", "grpc/grpc-node: packages/grpc-js/src/subchannel-call.ts"),
        cause("\"debug data: too_many_pings\"", "", "raise the client's keepalive time to 5 minutes, or allow more in the server's enforcement policy", KEEPALIVE).seen_in(&["Bandwidth exhausted...too_many_pings"]),
    ]),
    known(&["RESOURCE_EXHAUSTED@17"], "the same message fails for ever", &[
        cause("\"exceeds maximum size\"", "",
            "raise maxInboundMessageSize of the side that says it (4 MB by default), or split the message", "grpc/grpc-java: api/src/main/java/io/grpc/ManagedChannelBuilder.java"),
    ]),
    known(&["RESOURCE_EXHAUSTED@1"], "the same message fails for ever", &[
        cause("\"larger than max\"", "",
            "raise the sender's limit (grpc.max_send_message_length, Go: MaxCallSendMsgSize), or split it", "grpc/grpc-go: rpc_util.go"),
    ]),
    known(&["RESOURCE_EXHAUSTED@16", "OUT_OF_RANGE@16"], "the same message fails for ever", &[
        cause("\"larger than max\"", "", "raise the limit there: grpc.max_receive_message_length; in Go MaxCallRecvMsgSize or MaxRecvMsgSize", "https://grpc.github.io/grpc/core/group__grpc__arg__keys.html"),
        cause("tonic: \"length too large\"", "", "raise max_decoding_message_size of the side that says it (4 MB by default), or split the message", "https://docs.rs/tonic/latest/tonic/"),
    ]),
    known(&["INTERNAL"], "", &[
        cause("the text is the service's own", "the server's log", "the handler failed, and the text says at what: mend that, or tell its owner", CODES),
        NOT_GRPC,
        PLAIN,
        cause("\"without sending trailers\", \"unexpected EOS\"", "curl -v --http2-prior-knowledge http://HOST:PORT",
            "a proxy cut the end of the answer: let it speak HTTP/2 to the service, and pass trailers", STATUS_OF_HTTP).seen_in(&["end-of-stream mid-frame"]),
        cause("\"Header size exceeded\"", "", "the metadata are too large: send less, or raise maxInboundMetadataSize",
            "https://grpc.github.io/grpc-java/javadoc/io/grpc/ManagedChannelBuilder.html"),
        cause("\"unmarshal\", \"parsing error\", \"deserialize\"", "", "both sides have other versions of the .proto: build both from one", CODES).seen_in(&["deserializing", "invalid UTF-8", "invalid protobuf", "failed to decode protobuf"]).perhaps(),
        cause("\"error while marshaling ... invalid UTF-8\"", "", "a string of the sender is no UTF-8: clean it, or make the field bytes",
            "https://github.com/uptrace/uptrace-go/issues/108"),
        cause("a long call was cut off: RST_STREAM", "",
            "a proxy has a time limit: raise grpc_read_timeout of nginx, or the route's timeout of Envoy",
            "https://nginx.org/en/docs/http/ngx_http_grpc_module.html").seen_in(&["rst_stream with code 2", "rst_stream with code 0", "rst_stream with error code", "Received Rst Stream"]).perhaps(),
        cause("\"error code: PROTOCOL_ERROR\"", "the proxy's log", "a proxy speaks HTTP/1 on the way, or the metadata have a forbidden header or a line break", STATUS_OF_HTTP).seen_in(&["rst_stream with error code: PROTOCOL_ERROR", "rst_stream with error code 1", "client error: protocol error"]).perhaps(),
        cause("Java: \"http2 exception\"", "the last Caused by", "one side speaks TLS or HTTP/1 and the other not: correct the port, or usePlaintext()", "https://grpc.io/docs/guides/auth/").perhaps(),
        cause("\"serialization failure\", \"error while marshaling\"", "", "the program passes nil, or a message of another type: correct the call or the return of the handler", CODES).seen_in(&["Exception serializing", "Failed to serialize"]).perhaps(),
        cause("Java: \"Panic! This is a bug!\"", "the last Caused by", "mostly the jars of io.grpc are of several versions: take one for all (grpc-bom)", "https://github.com/grpc/grpc-java/blob/master/README.md").perhaps(),
        cause("Go: \"the stream is done\"", "", "the handler sends after its client has gone: let it end when the context is done", "https://grpc.io/docs/guides/cancellation/").perhaps(),
        cause("Java: \"Completed without a response\"", "", "the handler calls onCompleted() without onNext(): let it answer once, or call onError()", "https://grpc.io/docs/languages/java/basics/"),
    ]),
    known(&["UNKNOWN"], "", &[
        cause("the text is the handler's own error, or there is none", "the server's log", "mend what it names; without a text the server's log has the exception", CODES).seen_in(&["exception calling application", "exception was thrown by handler", "application error processing rpc"]),
        NOT_GRPC,
        cause("\"Stream removed\" or \"channel closed\"", "",
            "the connection broke: treat it as UNAVAILABLE, and read back a write", "https://github.com/grpc/grpc-java/issues/7376"),
        cause("tonic: \"transport error\", \"h2 protocol error\"", "source() of the error", "the connection broke, or one side alone speaks TLS: treat it as UNAVAILABLE, and read back a write", "https://github.com/grpc/grpc-rust/issues/394").perhaps(),
        LOGIN,
        cause("Python: \"Exception iterating requests\"", "", "the client's own generator of requests threw: catch and print the exception within it", "https://grpc.io/docs/languages/python/basics/"),
        cause("Java: \"Caused by ... io.netty.\"", "the last Caused by", "the client's Netty failed, mostly of another version than gRPC wants: take grpc-netty-shaded", "https://github.com/grpc/grpc-java/issues/4025").perhaps(),
    ]),
    known(&["UNIMPLEMENTED"], "", &[
        cause("\"Decompressor is not installed\"", "", "register the compression in the server; in Go import google.golang.org/grpc/encoding/gzip", "https://grpc.io/docs/guides/compression/"),
        cause("the server has no such service or method", "grpcurl -plaintext HOST:PORT list",
            "register the service, or upgrade the older side; package and name must be equal", CODES).seen_in(&["is unimplemented", "does not implement the method", "method {} not implemented", "unknown service", "unknown method", "method not found"]),
        cause("\"HTTP status code 404\", \"status: 404\"", "", "a proxy or a web server answered, and has no route for it: correct the port, or the route", STATUS_OF_HTTP).seen_in(&["status code: 404", "server: 404"]),
    ]),
    known(&["OUT_OF_RANGE"], "", &[
        cause("tonic: \"length too large\"", "", "raise max_decoding_message_size of the side that says it (4 MB by default), or split the message", "https://docs.rs/tonic/latest/tonic/"),
    ]),
    known(&["FAILED_PRECONDITION"], "", &[
        cause("the text names what has to be so first", "", "bring that about, then call again", CODES),
        NOT_GRPC,
    ]),
    known(&["CANCELLED"], "", &[
        cause("\"No grpc-status found\", \"http2 header with status\"", "",
            "a proxy answered, or cut the trailers: correct the path, and let HTTP/2 through",
            "https://github.com/grpc/grpc-node/issues/687").seen_in(&["Bad gRPC response"]),
        CLOSED,
        cause("an image: \"failed to pull and unpack\"", "docker manifest inspect IMAGE", "it takes too long: raise image_pull_progress_timeout of containerd, or make the image smaller",
            "https://github.com/containerd/containerd/blob/main/docs/cri/config.md"),
        cause("\"by the client\"", "", "the program ended it: harmless if meant; else find the token, timeout or Dispose that ends it", "https://github.com/grpc/grpc-dotnet/issues/767").seen_in(&["Locally cancelled"]),
        cause("the caller went away, or gave up", "", "normal for a server; if unwanted, find what cancels: a closed page, a deadline", CODES).seen_in(&["context canceled", "call already cancelled", "before receiving half close", "client cancelled", "cancelled on client"]),
        cause("Java: \"Context was cancelled without error\"", "", "the call began in a handler that has answered meanwhile: start it within Context.current().fork()", "https://grpc.github.io/grpc-java/javadoc/io/grpc/Context.html"),
        cause("Java: \"Thread interrupted\"", "", "the program interrupted the waiting thread: find its time limit, or the executor that stops", "https://github.com/grpc/grpc-java/pull/1418"),
        cause("Java: \"Failed to read message\"", "the last Caused by", "the answer cannot be parsed, or the program's onNext() threw: mend that", "https://grpc.io/docs/languages/java/basics/").perhaps(),
        cause("tonic: \"h2 protocol error\"", "source() of the error", "the server or a proxy reset the stream: look at its log, its timeout and its limit of size", "https://github.com/grpc/grpc-rust/issues/2081").perhaps(),
    ]),
    known(&["UNAUTHENTICATED"], "the credentials are wrong: no repeat helps", &[
        cause("the token is missing or has run out", "", "send authorization in the metadata; renew the token", "https://grpc.io/docs/guides/auth/").seen_in(&["token is expired", "token has expired"]),
        cause("a proxy takes the header away", "", "let it pass authorization on", STATUS_OF_HTTP),
        cause("\"secure credentials on an insecure\"", "", "the library sends a token only over TLS: give the channel TLS credentials", "https://grpc.io/docs/guides/auth/"),
        LOGIN,
    ]),
    known(&["PERMISSION_DENIED"], "", &[
        cause("the user lacks the right", "", "grant it in the service", CODES),
        cause("\"HTTP status code 403\"", "", "a proxy or firewall answered: ask who runs it", STATUS_OF_HTTP).seen_in(&["status code: 403", "server: 403", "header with status: 403"]),
        cause("Istio: \"RBAC: access denied\"", "kubectl get authorizationpolicy -A", "no AuthorizationPolicy allows this caller, port and path: add a rule for it", "https://istio.io/latest/docs/ops/common-problems/security-issues/"),
    ]),
    known(&["INVALID_ARGUMENT"], "the same call fails for ever", &[
        cause("the text names the field and what is wrong", "", "correct that value", CODES),
    ]),
    known(&["NOT_FOUND"], "", &[
        cause("the text names what is missing", "", "make it first, or correct its name, project or region", CODES),
    ]),
    known(&["ALREADY_EXISTS"], "", &[
        cause("it was made before, perhaps by your own first try", "", "read it, and go on with it", CODES),
    ]),
    known(&["ABORTED"], "", &[
        cause("somebody else changed the same data at that time", "", "run the whole transaction again after a wait; let fewer change one thing", CODES).seen_in(&["too much contention"]),
    ]),
    // No proxy and no handler has seen the request.
    known(&["INTERNAL@1"], "", &[PLAIN]),
];
