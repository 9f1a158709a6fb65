//! AMQP 0-9-1: RabbitMQ's log, librabbitmq, pika, amqplib of node, py-amqp with Celery, and the clients of Java, .NET, Go and PHP.

use derrno::{Domain, amqp, errno};

use super::general::{self, *};
use super::uninformative::{doubt, harmless, notice};
use crate::codes::{Client, Row};
use crate::finding::{Evidence, UninformativeText};
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::AMQP],
    words: &[
        "amqp*",
        "rabbit*",
        "pika*",
        "kombu*",
        "celery*",
        "bunny",
        "spring-rabbit",
        "masstransit*",
        "easynetq*",
    ],
    codes: &[
        // amqp091-go, and the log of RabbitMQ: `operation queue.declare caused a channel exception not_found: no queue 'x'`
        CodeForm::new(
            Domain::AMQP,
            &[
                "exception ({number}) reason: ",
                "caused a channel exception={name}",
                "caused a connection exception={name}",
                "amqp_error,{name}",
                "server connection error: {number}, message", // PHP
                "server channel error: {number}, message",
            ],
            OWN_MESSAGE,
        ),
    ],
    texts: &[
        TextForm::new(&[], &[Client::LIBRABBITMQ], "{text}", &[MESSAGE_IF_NAMED]),
        TextForm::new(&[], &[], "{text}", &[OWN_MESSAGE]),
    ],
    names: &[
        NameForm::new(&[], Names::Prefixed(&["AMQP_"]), Evidence::Name, &[OWN_NAME]),
        NameForm::new(&[], Names::Others, Evidence::Name, &[BEFORE_ITS_TEXT]),
    ],
    derived,
    messages: &[
        // Erlang and Elixir: `{error,eacces}`, `reason: econnrefused`, `{:error, :etimedout}`
        posix(errno::ECONNREFUSED, &["error,econnrefused", "reason: econnrefused", "error, :econnrefused"]),
        posix(
            errno::ETIMEDOUT,
            &["error,etimedout", "inet_error,etimedout", "reason: etimedout", "error, :etimedout"],
        ),
        posix(errno::EHOSTUNREACH, &["error,ehostunreach", "reason: ehostunreach", "error, :ehostunreach"]),
        posix(errno::EACCES, &["error,eacces", "reason: eacces", "error, :eacces"]),
        posix(errno::ENOENT, &["error,enoent", "reason: enoent", "error, :enoent"]),
        posix(errno::EADDRINUSE, &["error,eaddrinuse", "reason: eaddrinuse", "error, :eaddrinuse"]),
        posix(errno::ENOSPC, &["error,enospc", "reason: enospc", "error, :enospc"]),
        posix(errno::EMFILE, &["error,emfile", "reason: emfile", "error, :emfile"]),
        said(
            amqp::STATUS_HEARTBEAT_TIMEOUT,
            &[
                "missed heartbeats from client, timeout: ",
                "pika.exceptions.AMQPHeartbeatTimeout",
                "Heartbeat missing with heartbeat", // Java, .NET
                "Missed server heartbeat",          // PHP
            ],
        ),
        said(
            amqp::STATUS_CONNECTION_CLOSED,
            &[
                "pika.exceptions.StreamLostError",
                "pika.exceptions.ConnectionClosed: (-1,",
                "amqp.exceptions.RecoverableConnectionError",
                "RecoverableConnectionError: connection already closed",
                "AMQPConnectionClosedException",                     // PHP
                "AMQP close-reason, initiated by Library, code=541", // .NET
                "{path}AlreadyClosedException: connection is already closed",
                "Attempt to use closed connection",
                "RabbitMQ.Client.Exceptions.AlreadyClosedException",
                "com.rabbitmq.client.ShutdownSignalException: connection error",
            ],
        ),
        // Celery says the same of Redis.
        Messages::new(
            Domain::AMQP,
            amqp::STATUS_CONNECTION_CLOSED,
            &[&[(&[Not(&Mentions(&["redis"]))], SURE)]],
            &["Connection to broker lost"],
        ),
        said(amqp::PRECONDITION_FAILED, &["has timed out waiting for a consumer acknowledgement"])
            .in_context(18),
        // What other programs say, too
        Messages::new(
            Domain::AMQP,
            amqp::STATUS_CONNECTION_CLOSED,
            &[EVERYDAY_RULES],
            &[
                "Server unexpectedly closed connection",
                "Error: Unexpected close",
                "Channel connection is closed.",
            ],
        ),
        Messages::new(
            Domain::AMQP,
            amqp::STATUS_HEARTBEAT_TIMEOUT,
            &[EVERYDAY_RULES],
            &["Error: Heartbeat timeout", "Too many heartbeats missed"],
        ),
        said(amqp::STATUS_INCOMPATIBLE_AMQP_VERSION, &["pika.exceptions.IncompatibleProtocolError"]),
        said(amqp::NO_ROUTE, &["pika.exceptions.UnroutableError"]),
        said(amqp::NOT_ALLOWED, &["negotiated frame_max = {n} is lower than"]),
        said(amqp::STATUS_BAD_AMQP_DATA, &["Frame size exceeds frame max", "AMQPInvalidFrameException"]),
        said(amqp::STATUS_SOCKET_ERROR, &["Socket error: could not connect to host"]).in_context(amqp::LOGIN),
        // librabbitmq in PHP
        said(
            amqp::STATUS_SOCKET_ERROR,
            &["Library error: a socket error occurred", "a socket error occurred"],
        ),
        said(amqp::STATUS_SSL_ERROR, &["Library error: a SSL error occurred", "a SSL error occurred"]),
        said(
            amqp::ACCESS_REFUSED,
            &[
                "pika.exceptions.ProbableAuthenticationError",
                ".PossibleAuthenticationFailureException",
                ".AmqpAuthenticationException",
                "can only connect via localhost",
                "login refused: user '",
                "no access to this vhost", // Go, of a limit, too
            ],
        )
        .in_context(amqp::LOGIN),
        said(
            amqp::NOT_ALLOWED,
            &["pika.exceptions.ProbableAccessDeniedError", "Expected ConnectionOpenOk; got"],
        )
        .in_context(amqp::LOGIN),
    ],
    variants: &[
        variant(
            16,
            &[Mentions(&[
                "inequivalent arg ",
                " in exclusive use",
                "home node ",
                "command_invalid - unknown exchange type ",
                "' is down",
            ])],
        ),
        variant(17, &[Mentions(&["unknown delivery tag ", " due to timeout", "connection limit ("])]),
        variant(
            18,
            &[Mentions(&["delivery acknowledgement on channel ", "consumer ack timed out on channel "])],
        ),
        variant(19, &[Mentions(&["message size "])]),
        variant(
            amqp::LOGIN,
            &[Mentions(&[
                "login was refused",
                "handshake terminated by server",
                "username or password not allowed",
                "access to vhost ",
                "not_allowed - vhost ",
            ])],
        ),
    ],
    ..general::SYSTEM
}];

/// amqplib: `Channel closed by server: 404 (NOT-FOUND)`
fn derived(row: &Row) -> Vec<(Client, String)> {
    let name = row.name().strip_prefix("AMQP_").filter(|_| row.native() > 300 && row.context() == 0);
    name.map(|name| (Client::LOG, format!("{} ({})", row.native(), name.replace('_', "-"))))
        .into_iter()
        .collect()
}

/// Each client prints what the server sent: `NOT_FOUND - no queue 'jobs' in vhost '/'`.
const BEFORE_ITS_TEXT: &[Rule] = &[
    (&[Not(&Exact)], NO),
    (&[Before(&[" - "]), Named], SURE),
    (
        &[
            Before(&[" - "]),
            Mentions(&["vhost", "delivery tag", "channel", "broker", "queue", "exchange", "consumer"]),
        ],
        SURE,
    ),
    (&[Before(&[" - "])], POSSIBLE),
];

/// A program speaks of RabbitMQ and of a connection in words of its own: a guess.
pub(super) const ANY: &[Rule] = &[(&[Mentions(&["amqp", "rabbit", "pika", "celery", "kombu"])], POSSIBLE)];

const UNREACHED: &str = "the program has no connection to RabbitMQ; look whether that runs, then at address, port 5672, user, password and virtual host";
const LOST: &str = "the connection to RabbitMQ is gone; its log says why: often a heartbeat that was missed while the program worked";

/// What programs write of their own.
#[rustfmt::skip]
pub(super) const GUESSES: &[UninformativeText] = &[
    notice("failed to connect", UNREACHED),
    notice("connect failed", UNREACHED),
    notice("connection failed", UNREACHED),
    notice("connection error", UNREACHED),
    notice("error connecting", UNREACHED),
    notice("unable to connect", UNREACHED),
    notice("could not connect", UNREACHED),
    notice("cannot connect", UNREACHED),
    notice("can't connect", UNREACHED),
    notice("not connected", UNREACHED),
    notice("handshake timed out", UNREACHED),
    doubt("connection lost", LOST),
    doubt("lost connection", LOST),
    doubt("connection closed", LOST),
    doubt("channel closed", LOST),
    doubt("connection shutdown", LOST),
    doubt("disconnected", LOST),
    doubt("timed out", "RabbitMQ did not answer in time; look whether it runs, and in its log for an alarm of memory or disk"),
    doubt("timeout", "RabbitMQ did not answer in time; look whether it runs, and in its log for an alarm of memory or disk"),
];

const NO_SPEECH: &str = "a client opened the port and did not speak AMQP in time; harmless, if it is a probe; else it uses TLS on one side alone, or its machine is overloaded";

const NACK: &str = "the server could not store a message, as of a full queue; look at its length and limits, then publish it again";

const NOT_WRITABLE: &str = "RabbitMQ may not write into its directory, and does not start; chown -R rabbitmq (999 in Docker) /var/lib/rabbitmq /var/log/rabbitmq, volumes too";

/// RabbitMQ's own log, and clients that name no code.
#[rustfmt::skip]
pub(super) const TEXTS: &[UninformativeText] = &[
    doubt("writer,send_failed,timeout",
        "the client takes nothing more from the server; look whether it hangs; lower its prefetch, and let it connect again"),
    notice("handshake_timeout,", NO_SPEECH),
    notice("'EXIT',nodistribution", "the node could not take its name; give the machine a name that it finds (--hostname, /etc/hosts), and end an older RabbitMQ"),
    notice("could_not_write_file,", NOT_WRITABLE),
    notice("cannot_log_to_file,", NOT_WRITABLE),
    notice("bad_header,", "a client spoke no AMQP at this port, as HTTP or TLS; give it the right port: 5672, with TLS 5671, in a browser 15672"),
    harmless("client unexpectedly closed TCP connection", "a client has gone without closing; nothing to do; let the program call close() before it ends"),
    harmless("connection_closed_abruptly", "a client has gone without closing; nothing to do; let the program call close() before it ends"),
    harmless("connection_closed_with_no_data_received", "a probe opened the port and closed it; nothing to do"),
    notice("file descriptor limit alarm set", "RabbitMQ may open no more files, and takes no new connections; raise LimitNOFILE= of its service, and close idle connections"),
    notice("New connections will not be accepted until this alarm clears", "RabbitMQ may open no more files, and takes no new connections; raise LimitNOFILE= of its service, and close idle connections"),
    notice("memory resource limit alarm set", "RabbitMQ is above its memory limit, and blocks who publishes; consume what waits, or raise vm_memory_high_watermark"),
    notice("vm_memory_high_watermark set", "RabbitMQ is above its memory limit, and blocks who publishes; consume what waits, or raise vm_memory_high_watermark"),
    notice("disk resource limit alarm set", "RabbitMQ's disk is nearly full, and it blocks who publishes; free room, or lower disk_free_limit"),
    notice("Free disk space is insufficient", "RabbitMQ's disk is nearly full, and it blocks who publishes; free room, or lower disk_free_limit"),
    notice("Publishers will be blocked until this alarm clears", "RabbitMQ lacks memory or disk, and blocks who publishes; consume what waits, and free room"),
    notice("pika.exceptions.ConnectionBlockedTimeout", "RabbitMQ lacks memory or disk, and blocks who publishes; consume what waits, and free room"),
    notice("running_partitioned_network", "nodes of the cluster lost each other, and each went on alone; restart the side whose changes may go; set cluster_partition_handling"),
    notice("Error while waiting for Mnesia tables", "this node waits for the one that was stopped last; start that, too (Kubernetes: podManagementPolicy: Parallel); only if it is gone for good: rabbitmqctl force_boot, which loses its last changes"),
    notice("timeout_waiting_for_tables", "this node waits for the one that was stopped last; start that, too (Kubernetes: podManagementPolicy: Parallel); only if it is gone for good: rabbitmqctl force_boot, which loses its last changes"),
    notice("unable to perform an operation on node", "rabbitmqctl does not reach the node; start it, and run the command as its user: both need the same .erlang.cookie"),
    notice("HTTP access denied: user '", "the management page refuses this user; rabbitmqctl set_user_tags USER management; guest works on the server's machine alone"),
    notice("inconsistent_cluster,", "this node was reset, or the others forgot it; on this node: rabbitmqctl stop_app, reset, join_cluster rabbit@OTHER, start_app; reset deletes the messages that only this node has"),
    notice("** Node {node} not responding **", "the other node was not heard for a minute; look whether it runs, at its memory and at the network; then cluster_partition_handling"),
    notice("Partial partition disconnect from", "two nodes lost each other while both reach a third; check the network between them; if clients miss queues, restart one of them"),
    // pika
    notice("{path}AMQPConnectorStackTimeout", "RabbitMQ took the connection and did not answer; look in its log for an alarm of memory, disk or files, and at its load"),
    notice("{path}AMQPConnectorSocketConnectError", "no connection to RabbitMQ was made; start it, or correct host and port"),
    notice("pika.exceptions.AMQPConnectionError", UNREACHED),
    notice("pika.exceptions.ConnectionWrongStateError", "the connection was closed before; connect anew, and use each connection in one thread alone"),
    notice("pika.exceptions.ChannelWrongStateError", "the channel was closed before, and the first error says why; open a new one, and use it in one thread alone"),
    notice("pika.exceptions.ConsumerCancelled", "the queue was deleted, or its node went down; declare it, and consume again"),
    doubt("pika.exceptions.NackError", NACK),
    doubt("amqp.exceptions.MessageNacked", NACK),
    doubt("aiormq.exceptions.DeliveryError{more}Nack", NACK),
    // amqplib
    notice("No channels left to allocate",
        "the program opens channels and never closes them; close each after use, or keep one"),
    notice("Socket closed abruptly during opening handshake",
        "RabbitMQ closed before the login was done; correct user, password and virtual host, and write amqps:// for port 5671"),
    doubt("Channel ended, no reply will be forthcoming", "the channel was closed under this call; await each call before close(); else an earlier error says why: open a new channel"),
    doubt("IllegalOperationError: Channel closed", "the channel was closed before; the first error says why; listen for its event error, and open a new one"),
    doubt("IllegalOperationError: Connection closed", "the connection was closed before; the first error says why; connect anew"),
    // .NET: RabbitMQ.Client, MassTransit, EasyNetQ
    notice("Pipelining of requests forbidden",
        "several threads use one channel, or a call before timed out; give each thread its own channel"),
    notice("None of the specified endpoints were reachable{reason}connection.start was never received",
        "RabbitMQ took the connection and said nothing; switch TLS on for port 5671 and off for 5672; else it is overloaded")
        .or(&["connection.start was never received"]),
    notice("None of the specified endpoints were reachable{reason}Connection refused",
        "nothing listens there; start RabbitMQ, or wait until it has; in a container write its service's name, not localhost")
        .or(&["None of the specified endpoints were reachable{reason}actively refused it"]),
    notice("None of the specified endpoints were reachable{reason}has timed out",
        "the address does not answer; correct it, or open port 5672 in the firewall; from a container the host is host.docker.internal"),
    notice("None of the specified endpoints were reachable{reason}ACCESS_REFUSED",
        "RabbitMQ refuses user or password; correct them; guest works on the server's own machine alone")
        .or(&["Bunny::AuthenticationFailure{more}", "Bunny::PossibleAuthenticationFailure{more}"]),
    notice("None of the specified endpoints were reachable{reason}RemoteCertificate",
        "the server's certificate is not trusted, or has another name; set Ssl.ServerName to the name in it, and install its CA"),
    notice("None of the specified endpoints were reachable{reason}not known",
        "the name of the server has no address; correct it; between containers write the service's name, and put both into one network"),
    notice("None of the specified endpoints were reachable",
        "no connection to RabbitMQ was made; the inner exception says why: address, port 5672, user or virtual host; in a container write its service's name, not localhost"),
    notice(".RabbitMqConnectionException: Connect failed",
        "MassTransit has no connection to RabbitMQ; look whether it runs, then at host, virtual host, user and password; in a container write its service's name, not localhost")
        .or(&["Connection Failed: rabbitmq://", "Connect failed: {user}@{host}:5672"]),
    notice("Failed to connect to any Broker", "EasyNetQ has no connection to RabbitMQ, and tries on; look whether it runs, then at host, virtual host, user and password"),
    notice("Failed to connect to Broker: '", "EasyNetQ has no connection to RabbitMQ, and tries on; look whether it runs, then at host, virtual host, user and password"),
    // Spring
    notice(".AmqpIOException: java.io.IOException",
        "the server refused a call; the last Caused by says why: mostly a queue that is missing, exclusive, or there with other arguments"),
    doubt("An unexpected connection driver error occured",
        "the connection to RabbitMQ broke; Spring connects again by itself; look in the server's log why it closed"),
    notice("Failed to declare queue", "the queue is missing, or is there with other arguments; declare it as a @Bean Queue, as it is on the server"),
    notice("Queue declaration failed; retries left", "the queue is missing, or is there with other arguments; declare it as a @Bean Queue, as it is on the server"),
    notice("Consumer received fatal exception on startup", "this listener has stopped for good; the last Caused by says why: a missing queue or the login"),
    notice("Broker not available; cannot force queue declarations", "RabbitMQ is not reached yet, and Spring tries on; start it, or correct spring.rabbitmq.host"),
    // Celery, kombu
    notice("amqp.exceptions.FrameSyntaxError", "the library does not understand the server's answer; upgrade amqp and kombu, and pip uninstall librabbitmq"),
    notice("Restarting crashed queue",
        "the process of this queue failed, and starts again; the error before says why; if it stays, upgrade RabbitMQ and Erlang; consumers that hang need a restart"),
    notice("acceptor reducing accept rate: out of file descriptors",
        "RabbitMQ may open no more files, and takes no new connections; raise LimitNOFILE= of its service, and close idle connections"),
    notice("persistent messages and {n} transient messages after unclean shutdown",
        "the server was killed, and messages that were not yet on the disk are lost; use publisher confirms, and quorum queues"),
    harmless("Closing all channels from connection",
        "a client has closed its connection, or a probe looked at the port; nothing to do"),
    harmless("rebuilding indices from scratch",
        "the server was killed, and makes its index anew; wait"),
    notice("Cannot forward any dead-letter messages from source",
        "the place for dead letters does not exist; declare the exchange of x-dead-letter-exchange, and bind a queue to it"),
    notice("auth backends are usable because",
        "the plugin that checks logins is off; rabbitmq-plugins enable it, as rabbitmq_auth_backend_ldap"),
    notice("required feature flag not enabled!",
        "this release needs what the old one had not switched on; start the old release, rabbitmqctl enable_feature_flag all, then upgrade")
        .or(&["Failed to initialize feature flags registry"]),
    notice("Feature flags: nodes `{node}` and `{node}` are incompatible",
        "the nodes have releases that do not go together; upgrade one minor release at a time, and enable all feature flags in between"),
    notice("refuse to enable feature flags while clustered nodes",
        "a node of the cluster is down; start it, then repeat it; if it is gone for good: rabbitmqctl forget_cluster_node"),
    notice("Deprecated features: `",
        "a feature is on its way out; nothing to do while the text says that it can still be used; else do without it, or set the deprecated_features.permit that it names"),
    notice("Encountered an error when importing definitions",
        "the file of definitions does not fit; the text behind it says why; rabbitmqctl import_definitions FILE tries it"),
    notice("could_not_start_listener,{where}eaddrinuse",
        "another program has this port, mostly an older RabbitMQ; ss -ltnp shows it; end that"),
    notice("could_not_start_listener,{where}eacces",
        "RabbitMQ may not use this port or certificate; take a port over 1024, and let its user read the files"),
    notice("ERROR: distribution port",
        "another RabbitMQ, or a container of it, has port 25672; end that"),
    notice("ERROR: epmd error for host",
        "the node does not find its own name; put the host name into /etc/hosts or DNS; in Docker set --hostname"),
    notice("schema_integrity_check_failed",
        "the node's data are of another release; start the release that wrote them, and upgrade step by step")
        .or(&["nodes_running_for_upgrade"]),
    notice("application_start_failure,rabbit,",
        "RabbitMQ does not start; the text behind it says why; its log has more"),
    notice("failed_to_cluster_with",
        "the node could not join; all need the same cookie, names that resolve, and port 25672"),
    notice("writer,send_failed,",
        "the client has gone, or takes nothing more; harmless once; else look whether it hangs, and lower its prefetch"),
    notice("failed_to_start_child,auth,",
        "Erlang cannot use its cookie; .erlang.cookie must be a file of its own user with chmod 400, and no directory"),
    notice("Failed to check/redeclare auto-delete queue",
        "the connection or the right to declare is missing; the Caused by says why; Spring tries on"),
    notice("badrpc,nodedown",
        "rabbitmqctl does not reach the node; start it; run the command as its user, with the same .erlang.cookie")
        .or(&["unable to connect to node rabbit@"]),
    notice("TCP connection succeeded but Erlang distribution failed",
        "the cookies differ; copy the node's .erlang.cookie to who runs the command, and chmod 400 it"),
    notice("plugins_not_found",
        "the plugin is not installed; put its .ez of your RabbitMQ's version into the directory plugins, then enable it"),
    notice("*** Access refused: /api/",
        "the user may not use the management page; rabbitmqctl set_user_tags USER management, and correct the password"),
    notice("and may be inaccessible",
        "a virtual host did not start on this node; its log says why; rabbitmqctl restart_vhost -p VHOST"),
    // pika
    notice("Connection closed while authenticating indicating a probable authentication error",
        "RabbitMQ refuses the user or password; correct them; guest can log in only from the server itself: rabbitmqctl add_user"),
    notice("Connection closed while tuning the connection indicating a probable permission error",
        "the user lacks rights in this virtual host, or there is none; rabbitmqctl add_vhost, then set_permissions"),
    notice("Probably incompatible Protocol Versions",
        "the port is not RabbitMQ's plain port; use 5672 without TLS, 5671 with it"),
    doubt("Transport indicated EOF",
        "RabbitMQ or a proxy ended the connection; its log says why: often a heartbeat that was missed while the program worked"),
    doubt("_AsyncBaseTransport._produce() failed",
        "RabbitMQ or a proxy ended the connection while the program worked; call process_data_events() at least once per heartbeat, or raise heartbeat")
        .or(&["_AsyncBaseTransport._consume() failed", "Socket Error: 104{more}Disconnected from RabbitMQ"]),
    notice("start_consuming may not be called from the scope of another",
        "a callback calls start_consuming; publish in it, but consume in one place only"),
    notice("Attempted to send frame when closed",
        "the program publishes on a closed connection; connect again first")
        .or(&[".add_callback_threadsafe() called on closed"]),
    notice("IndexError: pop from an empty deque{more}pika{file}",
        "several threads use one connection of pika; give each its own, or hand over with add_callback_threadsafe"),
    notice("Published message was returned: _delivery_confirmation",
        "no queue is bound for this exchange and routing key, so the message was not stored; bind a queue"),
    notice("Pika requires an asyncio.SelectorEventLoop",
        "Windows has another event loop; call asyncio.set_event_loop_policy(asyncio.WindowsSelectorEventLoopPolicy()) first"),
    // py-amqp, Kombu, Celery
    notice("while expecting 0xce",
        "two threads or processes use one connection; open it after the fork, one for each"),
    notice("Bad frame read",
        "two threads or processes use one connection; open it after the fork, one for each; behind a proxy check the port"),
    notice("No free channel ids, current=",
        "the program opens channels and never closes them; close each after use, or use one for each thread"),
    harmless("RPC result consumer: connection lost, attempting to reconnect",
        "Celery connects again by itself; if it comes often, look at the broker's log and the network"),
    notice("Timed out waiting for a broker connection after",
        "all connections of the pool are in use; raise broker_pool_limit")
        .or(&["Timed out waiting for a broker producer after"]),
    notice("kombu.exceptions.OperationalError",
        "the broker cannot be reached; start it, and correct broker_url"),
    notice("Cannot connect to amqp://guest:**@127.0.0.1:5672//",
        "Celery looks for RabbitMQ at its default address; start it, or set broker_url"),
    // RabbitMQ's Java client, Spring AMQP
    notice("reply-text=Closed due to exception from",
        "your own consumer or listener threw, and the client closed its channel: unacked messages come again; catch it there, and nack the message"),
    notice("channel is already closed due to clean channel shutdown",
        "the program has closed this channel itself, and uses it again; keep it open while it consumes; do not ack by hand where Spring acks"),
    doubt(".ChannelContinuationTimeoutException",
        "RabbitMQ did not answer this call in time; look in its log for an alarm of memory or disk, which blocks the whole connection"),
    doubt(".MissedHeartbeatException",
        "the connection was silent for two heartbeats; look for long pauses, a busy machine or a proxy; then connect again")
        .or(&["Detected missed server heartbeats"]),
    notice("Message body is too large ({n}), maximum configured size",
        "the client refuses messages of this size; raise ConnectionFactory.setMaxInboundMessageBodySize"),
    notice("Frame size is invalid ({n}), maximum configured size",
        "the client refuses a frame of this size; look whether port and TLS are right; only for large messages raise ConnectionFactory.setMaxInboundMessageBodySize"),
    notice("Could not enqueue in work pool after",
        "the consumer works slower than messages come; lower basicQos, or make it faster"),
    notice("Wrong scheme in AMQP URI",
        "the address must begin with amqp:// or amqps://; correct it"),
    notice("Bad user info in AMQP URI",
        "the password has a sign with a meaning in addresses; write it percent-encoded"),
    notice("Multiple segments in path of AMQP URI",
        "the virtual host has a slash; write %2F for it"),
    notice("No compatible authentication mechanism found - server offered",
        "the server does not offer this way to log in; enable it: auth_mechanisms in rabbitmq.conf")
        .or(&["SASL mechanism {name} is not provided by the server"]),
    notice("AMQP protocol version mismatch",
        "the server does not speak AMQP 0-9-1 on this port; use RabbitMQ's 5672")
        .or(&["Invalid AMQP protocol header from server"]),
    notice("Caught an exception during connection recovery",
        "RabbitMQ is still away, and the client tries again by itself; if it stays, start RabbitMQ"),
    notice("Caught an exception when recovering topology",
        "a queue or exchange could not be made again after the connection came back; the exception below says why"),
    notice("Rabbit health check failed",
        "RabbitMQ is not reached; correct spring.rabbitmq.host, or without RabbitMQ set management.health.rabbit.enabled=false"),
    notice("The channelMax limit is reached",
        "too many channels in one connection; close each after use, or let fewer threads publish"),
    notice("Not all queues are available; only listening on those",
        "some queues do not exist; declare them as beans, or create them first")
        .or(&["At least one of the configured queues is missing"]),
    notice("Either the queue doesn't exist or the broker will not allow us to use it",
        "the queue is missing, or another consumer has it alone; declare it as a bean, or create it first"),
    notice("stopping container - restart recovery attempts exhausted",
        "the listener has given up; mend what the lines before say, and restart the program"),
    harmless("Rejecting received message(s) because the listener container has been stopped",
        "the program stops, and these messages are delivered again; nothing to do"),
    notice("Returned message but no callback available",
        "no queue is bound for this exchange and routing key, and the message is lost; bind a queue"),
    notice("Reply received after timeout",
        "the answer came too late; raise the reply timeout, or make the other side faster"),
    // MassTransit, .NET, Bunny
    doubt("S-FAULT rabbitmq://",
        "a message could not be sent; the exception beside it says why"),
    notice(".RabbitMqAddressException",
        "the address is not one of RabbitMQ; write rabbitmq://host/virtualhost"),
    notice("Bunny::ConnectionTimeout",
        "RabbitMQ does not answer; start it, and check host, port 5672 and the firewall"),
    notice("Bunny::ChannelError",
        "the server closed the channel; the text behind it says why; open a new channel"),
    // RabbitMQ's own log
    notice("is set but deprecated{more}deprecated environment variables",
        "the image takes these variables no longer, and does not start; write the settings into rabbitmq.conf"),
    notice("requires the 'rabbit' app to be running",
        "the node still starts, or was stopped with stop_app; wait, or run rabbitmqctl start_app; its log says why"),
    notice("Waiting for Khepri leader",
        "this node waits for a majority of the cluster; harmless once at a start; else start the others; in Kubernetes set podManagementPolicy: Parallel"),
    notice("not_a_dets_file",
        "a crash or a full disk has damaged this file, and RabbitMQ does not start; copy the data directory, then move the file away; recovery.dets is made anew"),
    notice("Bad cookie in table definition",
        "this node and the cluster were set up apart; on this node: rabbitmqctl stop_app, reset, join_cluster; its own data are lost")
        .or(&["Failed to merge schema"]),
    notice("{bad_config,dir",
        "the directory of the database is away or not RabbitMQ's; mount it, and give it to the user rabbitmq"),
    notice("eheap_alloc: Cannot allocate",
        "Erlang got no more memory, and RabbitMQ ended; give it more, and lower vm_memory_high_watermark"),
    notice("Crash dump is being written to: erl_crash.dump",
        "Erlang ended; the line before says why"),
    notice("Kernel pid terminated (application_controller)",
        "RabbitMQ did not start; the lines before say why")
        .or(&["init terminating in do_boot"]),
    notice("BOOT FAILED",
        "RabbitMQ did not start; the lines below say why"),
    notice("Error during startup: {error",
        "RabbitMQ did not start; the reason stands in the braces"),
    notice("Failed to get nodes from k8s",
        "the pod may not ask Kubernetes for its peers; give its service account the right to get endpoints"),
    notice("Peer discovery: failed to",
        "the node did not find its peers; check names and DNS; it may start alone: look at cluster_status"),
    notice("ra: failed to form new cluster",
        "not enough members of the quorum queue are up; start them, then declare the queue again"),
    notice("cannot complete as wal",
        "the log of the quorum queues is down; the disk is full or fails: free it, and restart the node")
        .or(&["commands NOT appended to Raft log"]),
    notice("record failed CRC check during recovery",
        "the end of the quorum queues' log is damaged by a crash or the disk; check the disk; other nodes have the messages"),
    notice("Node {node} is not running or has not fully booted yet",
        "RabbitMQ is still starting or has failed; wait: rabbitmqctl await_startup; its log says more"),
    notice("Discarding message {message} in an old incarnation",
        "the node restarted, and old messages within the cluster are dropped; nothing to do"),
    notice("exceeds the max configured size",
        "a message or queue is over the limit; raise max_message_size, or send it in parts"),
    notice("precondition_failed,\"unknown delivery tag",
        "a message was confirmed twice, or on another channel; confirm it once, on the channel it came by"),
    notice("threw an exception for channel AMQChannel(",
        "the program's own code for this event failed; the exception below says why"),
    notice("Broker unreachable: ",
        "the program does not reach RabbitMQ, and tries again by itself; start it, or correct host, port, user and virtual host"),
    notice("SharedQueue closed",
        "the connection to RabbitMQ has ended under the consumer; connect again, and upgrade RabbitMQ.Client"),
    notice("Frame on unknown channel",
        "the client answers on a channel that is closed; upgrade it, and open a new connection"),
    doubt("Error: message nacked",
        "RabbitMQ did not confirm the message: the queue is full, or its leader is away; look at the queue, then send it again; another queue may have it twice then"),
    // Other clients
    doubt("pika.exceptions.ConnectionClosed",
        "the connection to RabbitMQ is gone; its log says why: often a heartbeat that was missed while the program worked"),
    doubt("RuntimeError: <Channel: {n}> closed",
        "the channel was closed before, and the first error says why; use connect_robust, and do not block the event loop"),
    doubt("OperationInterruptedException: The AMQP operation was interrupted",
        "the channel or connection was closed under this call; its ShutdownReason, or the server's log, says why"),
    notice("AMQP close-reason, initiated by Application",
        "the program has closed this channel or connection itself, and uses it again; look for a using or Dispose() that comes too early"),
    notice("ShutdownSignalException: clean {what} shutdown{more}reply-text=OK",
        "the program has closed it itself; nothing to do while it stops; else keep it open while it is used"),
    notice("register/listen error: econnrefused",
        "Erlang does not reach epmd on this machine; allow port 4369 on localhost; in a container set --ulimit nofile=65536:65536"),
    doubt("{path}ChannelInvalidStateError",
        "the channel or its connection was closed before, and the first error says why; use connect_robust, and do not block the event loop"),
    notice("{path}MessageProcessError: Message already processed",
        "the message is acked twice; inside of message.process() leave ack() out, or pass ignore_processed=True"),
    notice("Cannot connect to amqp://{address}:15672{path}",
        "15672 is the port of the management page; take 5672 in the broker's URL"),
    notice("consumer: Cannot connect to",
        "the worker does not reach its broker, and tries on; the text behind the address says why; in a container write the broker's service name, not localhost"),
    notice("Consumer raised exception, processing can restart",
        "the connection to RabbitMQ broke, and Spring consumes again by itself; the last Caused by says why"),
    notice("Bunny::TCPConnectionFailed{more}",
        "no connection to RabbitMQ was made; start it, or correct host and port"),
    doubt("Bunny::NetworkFailure",
        "the connection to RabbitMQ broke; Bunny connects again by itself; publish again what has no confirm")
        .or(&["Bunny::ConnectionClosedError"]),
    doubt("Bunny::ChannelAlreadyClosed",
        "the channel was closed before, and the first error says why; open a new one; use each in one thread alone"),
    // PHP
    notice("Failed to parse address \":\"", "host and port of RabbitMQ are empty in the settings; set RABBITMQ_HOST and RABBITMQ_PORT=5672, and clear the framework's cache"),
    notice("Error Connecting to server(13): Permission denied", "SELinux does not let the web server connect; setsebool -P httpd_can_network_connect 1; the port is 5672, not 15672"),
    notice("Allowed memory size of {n} bytes exhausted{line}PhpAmqpLib{file}", "what answers at this port speaks no AMQP, and was read as a huge length; take port 5672, not 15672, and 5671 only with TLS"),
    doubt("AMQPIOException", "no connection to RabbitMQ, or it broke; correct host and port; of a long-running worker set heartbeat and read_write_timeout"),
    // Erlang's cookie
    notice(".erlang.cookie': enospc", "the disk is full, and RabbitMQ does not start; free room, as old images of Docker: docker image prune"),
    notice(".erlang.cookie': eacces", "RabbitMQ may not read or make its cookie; chown -R rabbitmq (999 in Docker) /var/lib/rabbitmq, and chmod 400 the file"),
    notice(".erlang.cookie: eacces", "RabbitMQ may not read or make its cookie; chown -R rabbitmq (999 in Docker) /var/lib/rabbitmq, and chmod 400 the file"),
    notice("node with name \"rabbit\" already running", "another RabbitMQ runs on this machine; stop that, or set RABBITMQ_NODENAME"),
];

const fn said(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::AMQP, native, &[OWN_MESSAGE], texts)
}

const fn posix(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::ERRNO, native, &[MESSAGE], texts)
}

const fn variant(context: u16, signs: &'static [Sign]) -> Variant {
    Variant { domain: Domain::AMQP, context, signs }
}

/// What other programs could print, too: sure enough only where the line speaks of RabbitMQ, Celery or Erlang.
pub(super) const EVERYDAY_RULES: &[Rule] = &[
    (
        &[Mentions(&[
            "amq",
            "rabbit",
            "celery",
            "kombu",
            "pika",
            "erlang",
            "erl_",
            "epmd",
            "forkpoolworker",
        ])],
        LIKELY,
    ),
    (&[AnyNamed], NO),
    (&[OtherNamed], NO),
    (&[Part], POSSIBLE),
    (&[Whole], POSSIBLE),
];

#[rustfmt::skip]
pub(super) const EVERYDAY: &[UninformativeText] = &[
    notice("Invalid challenge reply", "the nodes have different cookies; copy .erlang.cookie of one to all, and restart them"),
    notice("must be accessible by owner only", "others may read the cookie; chmod 400 .erlang.cookie, and chown it to rabbitmq"),
    notice("failed to open log file at", NOT_WRITABLE),
    notice("failed to create parent directory for log file", NOT_WRITABLE),
    notice("Failed to write to cookie file", NOT_WRITABLE),
    notice("could not bind to distribution port", "another program or RabbitMQ has port 25672; end that"),
    notice("[{file,\"gen_server.erl\"}", "a process of RabbitMQ waited in vain for another; the machine is overloaded, or short of memory; look at the first error in the log"),
    doubt("canceled due to channel closed",
        "the channel of this consumer is gone, and its open messages come again; an earlier error says why; consume again on a new one"),
    notice("channel/connection is not open", "the connection was closed before; watch NotifyClose, then make a new connection and channel"),
    doubt("Broken pipe or closed connection", "RabbitMQ has closed the connection; while it connects: user, password or virtual host; later: set heartbeat, and connect anew"),
    doubt("while awaiting incoming data",
        "RabbitMQ sent nothing in this time; a consumer just waits again; of a publish or connect look at its alarms, and raise connection_timeout and read_write_timeout"),
    doubt("Error sending data", "the connection broke while it sent; connect anew; of a long-running worker set heartbeat, and publish again what has no confirm"),
    notice("Too short cookie string", "the cookie file is empty, mostly since the disk was full; free room, then delete .erlang.cookie, and start RabbitMQ again"),
    notice("is not running or has not fully booted yet", "RabbitMQ still starts, or has failed to; wait a minute, then read its log"),
    notice("epmd error for host", "the node does not find its own name; put the host name into /etc/hosts or DNS; in Docker set --hostname"),
    notice("no such node as", "rabbitmqctl asks for another node; give its name: rabbitmqctl -n rabbit@HOST"),
];
