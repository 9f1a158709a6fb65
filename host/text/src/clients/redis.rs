//! Redis and Valkey: what servers answer, and hiredis, redis-py, ioredis, Jedis, Lettuce and go-redis print.

use derrno::{Domain, errno, hiredis, redis};

use super::general::{self, *};
use crate::codes::{self, Client, Row};
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::REDIS, Domain::HIREDIS],
    words: &[
        "redis*", "hiredis*", "ioredis*", "jedis*", "lettuce*", "valkey*", "sentinel", "sidekiq", "celery",
    ],
    texts: &[
        TextForm::new(&[], &[Client::HIREDIS], "{text}", &[MESSAGE_IF_NAMED]),
        TextForm::new(&[], &[], "{text}", &[NUMBERED_TEXT, PREFIXED, TEXT]),
    ],
    names: &[
        // `(error) READONLY You can't write against a read only replica.`, `ReplyError: MOVED 1234 10.0.0.1:6379`
        NameForm::new(&[Domain::REDIS], Names::First, Evidence::Name, &[WORD]),
        NameForm::new(&[Domain::REDIS], Names::Others, Evidence::Class, &[CLASS]),
        NameForm::new(&[Domain::HIREDIS], Names::All, Evidence::Name, &[OWN_NAME]),
    ],
    derived,
    messages: &[
        found(
            hiredis::REDIS_ERR_EOF,
            &[
                "redis.exceptions.ConnectionError: Connection closed by server",
                "while reading from socket: ('Connection closed by server",
                "{path}JedisConnectionException: Unexpected end of stream",
                "Unexpected end of stream.; nested exception is",
                "It seems like server has closed the connection",
                "io.lettuce.core.Redis{kind}Exception: Connection closed",
                "io.lettuce.core.RedisException: Connection closed",
                "redis: discarding bad PubSub connection",
                "RedisClient::ConnectionError: EOFError",
                "RedisException: Connection lost",
                "Error while writing bytes to the server",
                "Error UNKNOWN while writing to socket",
            ],
        ),
        // Also of a link that was not made in time: redis-py has tried before, and an earlier try may have been read.
        found(hiredis::REDIS_ERR_TIMEOUT, &["redis.exceptions.TimeoutError: Timeout "]),
        said(
            redis::NOAUTH,
            &[
                "NOAUTH Authentication required",
                "redis.exceptions.AuthenticationError: Authentication required",
            ],
        ),
        said(redis::WRONGPASS, &["redis.exceptions.AuthenticationError: Invalid Username or Password"]),
        // No connection was made: Jedis, Lettuce, StackExchange.Redis
        found(
            hiredis::REDIS_ERR_IO,
            &[
                "{path}JedisConnectionException: Failed connecting to",
                "{path}JedisConnectionException: Failed to connect to",
                "{path}JedisConnectionException: Failed to create socket",
                "{path}RedisConnectionException: Unable to connect to",
                "{path}RedisConnectionException: No connection is",
                "redis.exceptions.ConnectionError: Timeout connecting to server",
                "redis.exceptions.TimeoutError: Timeout connecting to server",
                "Timed out connecting to Redis on",
                "consumer: Cannot connect to redis{url}: Error {n} connecting to",
            ],
        )
        .in_context(1),
        Messages::new(Domain::ERRNO, errno::ECONNRESET, &[MESSAGE], &["Error 104 while writing to socket"]),
        Messages::new(Domain::ERRNO, errno::ETIMEDOUT, &[MESSAGE], &["Error 110 while writing to socket"]),
        // Celery says the same of RabbitMQ.
        Messages::new(
            Domain::HIREDIS,
            hiredis::REDIS_ERR_EOF,
            &[&[(&[Mentions(&["redis"])], SURE)]],
            &["Connection to broker lost"],
        ),
        Messages::new(Domain::ERRNO, errno::EPIPE, &[MESSAGE], &["Error 32 while writing to socket"]),
        // What wraps it leaves the number or the call out: kombu, redis-client, Predis.
        Messages::new(
            Domain::ERRNO,
            errno::ECONNREFUSED,
            &[OWN_MESSAGE],
            &[
                "kombu.exceptions.OperationalError: Error 111 connecting to",
                "RedisClient::CannotConnectError: Connection refused",
                "RedisException: Connection refused",
                "RedisException(code: 0): Connection refused",
                "Predis\\Connection\\ConnectionException: Connection refused",
            ],
        )
        .in_context(1),
        found(
            hiredis::REDIS_ERR_EOF,
            &["RedisException: read error on connection", "read error on connection to {address}:"],
        ),
        said(redis::ERR, &["wrong number of arguments for '{name}' command"]).in_context(20),
        // redis-py leaves `ERR` out.
        said(
            redis::ERR,
            &[
                "with args beginning with: ",
                "ERR unknown command '",
                "{path}ResponseError: unknown command",
                "Unable to configure Redis to keyspace notifications",
                "requires Redis 6+ with HELLO command",
            ],
        )
        .in_context(18),
        Messages::new(
            Domain::REDIS,
            redis::ERR,
            &[MESSAGE_IF_NAMED],
            &["unknown command `{name}`", "unknown command '{name}'"],
        )
        .in_context(18),
        Messages::new(Domain::REDIS, redis::ERR, &[MESSAGE], &["value is not an integer or out of range"])
            .in_context(22),
        said(redis::WRONGTYPE, &["Operation against a key holding the wrong kind of value"]),
        said(redis::NOSCRIPT, &["NOSCRIPT No matching script"]),
        said(redis::NOPROTO, &["NOPROTO unsupported protocol version", "NOPROTO sorry"]),
        said(redis::CROSSSLOT, &["Keys in request don't hash to the same slot"]),
        said(redis::BUSY, &["BUSY Redis is busy running a script"]),
        said(redis::UNBLOCKED, &["UNBLOCKED force unblock from blocking operation"]),
        said(redis::NOGROUP, &["NOGROUP No such key", "NOGROUP No such consumer group"]),
        said(redis::NOPERM, &["NOPERM this user has no permissions", "NOPERM No permissions to access"]),
        said(redis::WRONGPASS, &["WRONGPASS invalid username-password pair"]),
        said(redis::BUSYGROUP, &["BUSYGROUP Consumer Group name already exists"]),
        said(redis::READONLY, &["READONLY You can't write against a read only"]),
        said(redis::OOM, &["OOM command not allowed when used memory"]),
        said(redis::CLUSTERDOWN, &["CLUSTERDOWN Hash slot not served", "CLUSTERDOWN The cluster is down"]),
        said(redis::MASTERDOWN, &["MASTERDOWN Link with MASTER is down"]),
        said(redis::EXECABORT, &["EXECABORT Transaction discarded because of previous errors"]),
        // StackExchange.Redis, Lettuce, ioredis
        found(
            hiredis::REDIS_ERR_TIMEOUT,
            &[
                "StackExchange.Redis.RedisTimeoutException",
                "Timeout awaiting response (outbound=",
                "Timeout performing {command} (",
                "{path}RedisCommandTimeoutException",
                "Command timed out after {n} second(s)",
                "Command timed out after {n} minute(s)",
                "Redis server response timeout (",
                "RedisClient::ReadTimeoutError",
                "Redis::TimeoutError",
                "TimeoutError('Timeout reading from",
                "Redis command timed out",
                "Command execution timeout for command",
                "{path}JedisConnectionException: java.net.SocketTimeoutException: Read timed out",
            ],
        ),
        // StackExchange.Redis: `SocketFailure on redis:6379/Interactive, Idle/Faulted, last: GET`
        Messages::new(
            Domain::HIREDIS,
            hiredis::REDIS_ERR_EOF,
            &[LOST],
            &["SocketFailure on ", "SocketFailure (", "SocketClosed on ", "SocketClosed ("],
        ),
        found(hiredis::REDIS_ERR_IO, &["UnableToConnect on {address}/Interactive"]).in_context(1),
        said(redis::LOADING, &["redis.exceptions.BusyLoadingError"]),
        said(redis::ERR, &["{path}ConnectionError: max number of clients reached"]).in_context(16),
        said(redis::ERR, &["called without any password configured for the default user"]).in_context(41),
        said(
            redis::ERR,
            &[
                "on @user_script:",
                "command arguments must be strings or integers",
                "script tried accessing undeclared key",
            ],
        )
        .in_context(36),
        said(redis::ERR, REFUSALS),
        found(
            hiredis::REDIS_ERR_PROTOCOL,
            &[
                "\" as reply type byte",
                "{path}InvalidResponse: Protocol Error",
                "{path}JedisConnectionException: Unknown reply",
                "JedisException: Unknown reply",
                "io.lettuce.core.output.{kind} does not support set(",
                "redis: can't parse reply",
            ],
        ),
        Messages::new(
            Domain::HIREDIS,
            hiredis::REDIS_ERR_TIMEOUT,
            &[&[(&[Mentions(&["redis", "valkey", "lettuce"])], LIKELY)]],
            &["Command timed out"],
        ),
    ],
    variants: &[Variant {
        domain: Domain::REDIS,
        context: 36,
        signs: &[Mentions(&["user_script:", "undeclared key", "must be strings or integers"])],
    }],
    ..general::SYSTEM
}];

/// Texts after `ERR` that have no row.
const REFUSALS: &[&str] = &[
    "QUIT / RESET are allowed in this context",
    "QUIT allowed in this context",
    "ID specified in XADD is equal or smaller",
    "Invalid stream ID specified as stream command argument",
    "ERR timeout is not {kind} or out of range",
    "XGROUP subcommand requires the key to exist",
    "CONFIG SET failed (possibly related to argument",
    "ERR Slot {n} is already busy",
    "ERR max request{what} exceeded",
    "{path}ResponseError: Unknown Index name",
];

/// redis-py leaves `ERR` out; a bare answer is the name and its text.
fn derived(row: &Row) -> Vec<(Client, String)> {
    let text = row.text().strip_prefix("ERR ").filter(|_| row.context() != 0);
    let prints = |text| {
        ["{path}ResponseError", "of pipeline caused error"].map(|by| (Client::LOG, format!("{by}: {text}")))
    };
    let bare = codes::prints(row).iter().filter(|(client, _)| *client == Client::REDIS);
    let bare = bare.map(|(client, text)| (*client, format!("{} {text}", row.name())));
    text.into_iter().flat_map(prints).chain(bare).collect()
}

/// An answer of the server, where nobody names it.
const fn said(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::REDIS, native, &[OWN_MESSAGE], texts)
}

/// What a client finds itself.
const fn found(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::HIREDIS, native, &[OWN_MESSAGE], texts)
}

/// A connection that had worked: of the first one another text stands before it, or its state behind it.
const LOST: &[Rule] = &[
    (&[Mentions(&["not possible to connect", "no connection is", "initializing"])], NO),
    (&[Mentions(&["/interactive", "/subscription"])], SURE),
    (&[Named], SURE),
];

const NUMBERED_TEXT: &[Rule] = &[(&[Numbered, Named, Not(&OneWord)], SURE)];

/// `BUSY` and `ASK` are words of anybody's: a code of Redis stands in front of its text.
const WORD: &[Rule] = &[
    (&[Not(&Exact)], NO),
    (
        &[After(&["(error) ", "ReplyError: ", "JedisDataException: ", "RedisCommandExecutionException: "])],
        SURE,
    ),
    (&[Named, LongConstant], LIKELY),
];
