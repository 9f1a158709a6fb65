//! Causes of what clients of Redis find themselves.

use super::{Known, cause, known};

const PROTOCOL: &str = "https://redis.io/docs/latest/develop/reference/protocol-spec/";
const LATENCY: &str = "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["REDIS_ERR_EOF"], "", &[
        cause("only after the program was idle", "redis-cli CONFIG GET timeout",
            "the server or a balancer closes idle connections: timeout 0 there, and keepalive in the client", "https://redis.io/docs/latest/develop/reference/clients/")
            .seen_in(&["closed by server", "end of stream", "bad pubsub", "broker lost"]).perhaps(),
        cause("\"closed prematurely\"", "", "the server wants TLS, or is in protected mode: write rediss://, or set a password", "https://redis.io/docs/latest/operate/oss_and_stack/management/security/").perhaps(),
        cause(".NET: \"SocketFailure\", \"SocketClosed\"", "",
            "it connects again by itself; hosted servers end connections at each maintenance", "https://github.com/StackExchange/StackExchange.Redis/issues/2703"),
        cause("PHP: \"read error on connection\"", "",
            "raise read_timeout of the connection (-1 for workers), and look for slow commands", "https://github.com/laravel/horizon/issues/934").perhaps(),
        cause("a client read too slowly, or sent too much", "the server's log says \"output buffer limits\"",
            "raise client-output-buffer-limit, or read faster", "https://redis.io/docs/latest/develop/reference/clients/"),
    ]),
    known(&["REDIS_ERR_TIMEOUT"], "the server is busy with slow commands, or the client itself is", &[
        cause("a slow command holds up all others, as KEYS or a script", "redis-cli SLOWLOG GET",
            "use SCAN, or smaller values; run long scripts in parts", LATENCY),
        cause(".NET: \"Timeout performing\"", "\"qs\" and \"WORKER: Busy\" in the same text",
            "with Busy over Min raise ThreadPool.SetMinThreads; else look for slow commands or large values", "https://stackexchange.github.io/StackExchange.Redis/Timeouts")
            .seen_in(&["Timeout awaiting response (outbound", "StackExchange.Redis"]),
        cause("only after the program was idle", "",
            "a balancer dropped the connection: turn keepalive on, below its timeout", LATENCY),
    ]),
    known(&["REDIS_ERR_PROTOCOL"], "", &[
        cause("\"HTTP/1\": a web server answers", "", "correct host and port; a proxy between has to pass plain TCP", PROTOCOL).seen_in(&["got \"h\" as reply type", "got 'h' as reply type", "unknown reply: h", "invalidresponse...http/1"]),
        cause("\"x15\": the server speaks TLS", "", "write rediss://, or redis-cli --tls", PROTOCOL).seen_in(&["x15...reply type"]),
        cause("processes or threads share one connection", "", "let each have its own, opened after the fork", PROTOCOL).seen_in(&["type byte", "unknown reply", "invalidresponse"]).perhaps(),
        cause("Lettuce: \"does not support set(\"", "", "a script's result has another type than you asked for; else answers are mixed: upgrade Lettuce", "https://github.com/redis/lettuce/issues/3117"),
    ]),
    // No connection was made, so no command was slow.
    known(&["REDIS_ERR_TIMEOUT@1"], "", &[]),
];
