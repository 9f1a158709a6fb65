//! Causes of what RabbitMQ refuses.

use super::{Known, cause, known};

const CONSUMERS: &str = "https://www.rabbitmq.com/docs/consumers";
const QUEUES: &str = "https://www.rabbitmq.com/docs/queues";
const QUORUM: &str = "https://www.rabbitmq.com/docs/quorum-queues";
const CONFIRMS: &str = "https://www.rabbitmq.com/docs/confirms";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["AMQP_PRECONDITION_FAILED@16"], "", &[
        cause("another version of the program declares it otherwise", "rabbitmqctl list_queues name durable arguments",
            "declare it as it is, or under a new name; to delete it loses its messages", "https://github.com/amqp-node/amqplib/issues/578"),
        cause("\"x-message-ttl\", \"x-max-length\" or \"x-expires\" differs", "", "leave that argument out of the program, and set it with rabbitmqctl set_policy",
            "https://github.com/onetimesecret/onetimesecret/issues/2529"),
    ]),
    known(&["AMQP_PRECONDITION_FAILED"], "", &[
        cause("\"invalid arg\", \"invalid property\"", "", "this type of queue lacks it: leave it out, or take x-queue-type classic, which has no replicas", QUORUM).perhaps(),
        cause("\"reply consumer\"", "", "consume from amq.rabbitmq.reply-to first, without acks, on the channel that publishes", "https://www.rabbitmq.com/docs/direct-reply-to"),
        cause("\"unknown exchange type\"", "rabbitmq-plugins list", "correct the type, or enable its plugin on each node, as rabbitmq_delayed_message_exchange",
            "https://github.com/rabbitmq/rabbitmq-delayed-message-exchange"),
    ]),
    known(&["AMQP_ACCESS_REFUSED"], "", &[
        cause("\"on the default exchange\"", "", "no right helps: give the exchange a name, or leave declare and bind out", "https://www.rabbitmq.com/docs/exchanges"),
        cause("\"reserved prefix\"", "", "no right helps: take a name without amq., or an empty one to get a new queue", QUEUES),
    ]),
    known(&["AMQP_INTERNAL_ERROR", "AMQP_NOT_IMPLEMENTED"], "", &[
        cause("\"transient_nonexcl_queues\"", "", "declare it durable or exclusive, or set deprecated_features.permit.transient_nonexcl_queues = true",
            "https://github.com/runtipi/runtipi/issues/2592"),
        cause("\"global qos\"", "", "quorum queues want a prefetch for each consumer: set global to false; Celery does from 5.5", QUORUM),
    ]),
    known(&["AMQP_NOT_ALLOWED"], "", &[
        cause("\"frame_max...is lower than\"", "", "RabbitMQ 4.1 wants 8192: upgrade amqplib to 0.10.7, or raise frameMax of the client", "https://github.com/amqp-node/amqplib/issues/791"),
        cause("\"reuse consumer tag\"", "", "give each consumer its own tag, or none", CONSUMERS),
        cause("\"channel_max\"", "", "the program opens channels and never closes them: close each, or keep one", "https://www.rabbitmq.com/docs/channels"),
    ]),
    known(&["AMQP_STATUS_BAD_AMQP_DATA"], "", &[
        cause("the other end speaks no AMQP 0-9-1", "", "take port 5672, not 15672, and amqps:// for 5671", "https://www.rabbitmq.com/docs/networking").seen_in(&["frame"]).perhaps(),
    ]),
    known(&["AMQP_PRECONDITION_FAILED@17"], "", &[
        cause("the consumer was opened without acks", "auto_ack, no_ack or noAck is true", "set it to false, or leave out the ack",
            "https://github.com/php-amqplib/php-amqplib/issues/147"),
        cause("a message is acked twice, as after an error", "", "ack in one place, after the work", CONFIRMS),
        cause("the ack comes after a reconnect, or on another channel", "", "drop it: the message comes again, with a new tag", CONFIRMS),
    ]),
    known(&["AMQP_PRECONDITION_FAILED@18"], "", &[
        cause("the work takes longer than 30 minutes", "consumer_timeout in rabbitmq.conf",
            "raise consumer_timeout of the server, or split the work", CONSUMERS),
        cause("many messages wait in the consumer", "prefetch_count", "set prefetch_count to 1, so that no message waits for the others", CONSUMERS),
    ]),
    known(&["AMQP_NOT_FOUND"], "", &[
        cause("\"has crashed and failed to restart\"", "the server's log at that time",
            "restart the queue's node, and upgrade RabbitMQ; the queue is there, so declare no other", "https://github.com/rabbitmq/rabbitmq-server/issues/14226").seen_in(&["stopped by supervisor"]),
        cause("it was not durable, and the server has restarted", "", "declare it at each start of the program, and durable", QUEUES),
        cause("it is there in another virtual host", "rabbitmqctl list_queues -p VHOST", "correct the end of the URL: / is written %2f",
            "https://www.rabbitmq.com/docs/uri-spec"),
    ]),
    known(&["AMQP_ACCESS_REFUSED@2"], "", &[
        cause("the user is guest, from another machine", "the log says \"can only connect via localhost\"", "make a user: rabbitmqctl add_user, set_permissions",
            "https://www.rabbitmq.com/docs/access-control"),
        cause("Go: \"no access to this vhost\"", "rabbitmqctl list_permissions -p VHOST",
            "the login is right: correct the virtual host at the end of the URL, or set_permissions there", "https://www.rabbitmq.com/docs/vhosts").perhaps(),
        cause("the password has a sign that a URL needs written otherwise", "@ : / # %", "write it as %40, %3a, %2f, %23, %25", "https://www.rabbitmq.com/docs/uri-spec"),
    ]),
    known(&["AMQP_CONNECTION_FORCED"], "", &[
        cause("\"reason 'shutdown'\"", "", "harmless: the server restarts; connect again, to another node if there is one",
            "https://github.com/onebeyond/rascal/issues/156").seen_in(&["maintenance mode"]),
        cause("\"Closed via management plugin\"", "", "somebody closed it by hand: ask who, then connect again", "https://www.rabbitmq.com/docs/connections"),
    ]),
    known(&["AMQP_STATUS_INCOMPATIBLE_AMQP_VERSION"], "", &[
        cause("the port is 5671, and the client speaks no TLS", "the URL", "write amqps://, or take port 5672", "https://github.com/pika/pika/issues/1247"),
        cause("the server still starts, or wants TLS", "the server's log at that time", "wait until it is up; take 5672 without TLS, 5671 with it, never 15672", "https://www.rabbitmq.com/docs/networking").seen_in(&["indicated eof"]).perhaps(),
    ]),
    known(&["AMQP_STATUS_CONNECTION_CLOSED", "AMQP_STATUS_SOCKET_ERROR", "AMQP_STATUS_SSL_ERROR"], "the server's log says why it closes", &[
        cause("the program works while nobody reads the connection", "the server's log: \"missed heartbeats\"",
            "work in another thread, or call process_data_events() in between; or ?heartbeat=600 in the URL",
            "https://www.rabbitmq.com/docs/heartbeats").seen_in(&["connectionreseterror", "streamlost", "transport indicated eof"]).perhaps(),
        cause("heartbeats were missed, or the server restarted", "the server's log at that time", "keep long work off the thread of the connection, or raise the heartbeat",
            "https://www.rabbitmq.com/docs/heartbeats").seen_in(&["broken pipe", "error occurred", "code=541", "already closed"]).perhaps(),
        cause("pika: \"pop from an empty deque\"", "", "threads share one connection: give each its own, or use add_callback_threadsafe", "https://pika.readthedocs.io/en/stable/faq.html"),
        cause("Celery: \"Connection to broker lost\"", "the server's log at that time",
            "Celery connects again, and unfinished tasks come again; if it stays, raise broker_heartbeat",
            "https://github.com/celery/celery/issues/3932").perhaps(),
        cause("a firewall or balancer drops idle connections", "it comes after the same time of silence", "set the heartbeat to half of that time", "https://www.rabbitmq.com/docs/heartbeats"),
    ]),
    known(&["AMQP_NOT_ALLOWED@2"], "", &[
        cause("the virtual host is missing, or not this user's", "rabbitmqctl list_permissions -p VHOST",
            "rabbitmqctl add_vhost, set_permissions; in a URL the host / is written %2f", "https://www.rabbitmq.com/docs/vhosts").seen_in(&["connectionopenok", "vhost", "accessdenied"]),
    ]),
    known(&["AMQP_FRAME_ERROR"], "", &[
        cause("Go: the server closed without a word", "the server's log at that time",
            "while it connects: user, password or TLS; later a heartbeat or restart: connect anew on NotifyClose",
            "https://github.com/streadway/amqp/issues/268").seen_in(&["(501) reason: \"eof"]),
        cause("Go: \"Reason: ... tcp \"", "the server's log at that time",
            "no frame is wrong: the connection broke or was silent; connect anew on NotifyClose", "https://www.rabbitmq.com/docs/heartbeats"),
        cause("several threads write to one connection or channel", "", "give each thread its own channel", "https://github.com/rabbitmq/amqp091-go/issues/160").seen_in(&["short write", "frame_error", "frame_too_large", "invalid_frame_end_marker"]).perhaps(),
    ]),
    known(&["AMQP_CHANNEL_ERROR"], "", &[
        cause("Go: \"channel/connection is not open\"", "", "the connection was closed before: watch NotifyClose, then make a new connection and channel",
            "https://github.com/rabbitmq/amqp091-go/blob/main/example_client_test.go"),
        cause("\"channel id space exhausted\"", "", "the program opens channels and never closes them: close each, or keep one", "https://www.rabbitmq.com/docs/channels"),
        cause("\"expected 'channel.open'\"", "the server's log at that time", "an earlier error closed the channel: mend that, and open a new one", "https://www.rabbitmq.com/docs/channels"),
    ]),
    known(&["AMQP_STATUS_HEARTBEAT_TIMEOUT"], "", &[
        cause("the program works while nobody reads the connection", "", "work in another thread, or call process_data_events() in between",
            "https://www.rabbitmq.com/docs/heartbeats"),
    ]),
    known(&["AMQP_COMMAND_INVALID@16"], "", &[
        cause("\"x-delayed-message\"", "rabbitmq-plugins list", "install rabbitmq_delayed_message_exchange, then enable it on each node",
            "https://github.com/rabbitmq/rabbitmq-delayed-message-exchange"),
    ]),
    // No connection was made, so none was idle.
    known(&["AMQP_STATUS_SOCKET_ERROR@2"], "", &[]),
];
