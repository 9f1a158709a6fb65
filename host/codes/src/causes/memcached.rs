//! Causes of the errors of memcached and its clients.

use super::{Cause, Known, cause, known};

const BALANCE: Cause = cause(
    "only large values fail, on a server with little memory",
    "stats items: outofmemory rises in the last class",
    "raise -m of the server, or start it with -o slab_chunk_max=8192",
    "https://github.com/memcached/memcached/issues/793",
);
const SIZE: Cause = cause(
    "the value is over 1 MB",
    "stats settings: item_size_max",
    "split or compress the value, or raise -I of the server, as in -I 4m",
    "https://github.com/memcached/memcached/issues/831",
);

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["MEMCACHED_CONNECTION_FAILURE"], "", &[
        cause("\"server has disconnected\"", "uptime in the answer to stats", "harmless once after a restart of the server: the next request connects again; repeat a read",
            "https://github.com/Weasyl/weasyl/issues/1569"),
        cause("an error in each request", "stats: listen_disabled_num, or rejected_connections", "use fewer connections, or raise -c of the server, 1024 by default",
            "https://github.com/docker-library/memcached/issues/18"),
    ]),
    known(&["MEMCACHED_CONNECTION_FAILURE@2"], "the server does not run, or the program has a wrong address", &[
        cause("the address is 127.0.0.1, and the server is elsewhere", "", "the servers in the settings of the program: in a container localhost is the container",
            "https://github.com/petergoldstein/dalli/issues/533").seen_in(&["127.0.0.1:11211", "localhost:11211"]),
    ]),
    known(&["MEMCACHED_SERVER_TEMPORARILY_DISABLED", "MEMCACHED_SERVER_MARKED_DEAD"], "the server does not run, or its name has no address", &[
        cause("it follows another error: of the first try", "the first error in the log, 2 s earlier or more", "what that one says; until then let the program go on without its cache",
            "https://github.com/haiwen/seafile-docker/issues/222"),
        cause("only with pylibmc 1.6.1 and a login", "", "pylibmc 1.5.2, or a later one: its library was built without SASL",
            "https://github.com/lericson/pylibmc/issues/260"),
    ]),
    known(&["MEMCACHED_TIMEOUT"], "", &[
        cause("the limits are in different units", "OPT_SEND_TIMEOUT and OPT_RECV_TIMEOUT are in microseconds", "50000 for 50 ms there; OPT_POLL_TIMEOUT is in milliseconds, OPT_RETRY_TIMEOUT in seconds",
            "https://github.com/nextcloud/server/issues/14995"),
        cause("a get gives the value of another key afterwards", "", "libmemcached 1.1.4 or later; before it, quit() of the client after each time-out",
            "https://github.com/php-memcached-dev/php-memcached/issues/531"),
    ]),
    known(&["MEMCACHED_E2BIG", "PROTOCOL_BINARY_RESPONSE_E2BIG@1"], "", &[SIZE]),
    known(&["MEMCACHED_SERVER_MEMORY_ALLOCATION_FAILURE", "PROTOCOL_BINARY_RESPONSE_ENOMEM@1"], "", &[BALANCE]),
    known(&["MEMCACHED_BAD_KEY_PROVIDED", "MEMCACHED_CLIENT_ERROR"], "", &[
        cause("the key has a URL, a date or a name in it", "", "hash it, as with sha1: a key has 250 bytes at most, and no spaces",
            "https://github.com/friendica/friendica/issues/11343"),
    ]),
    known(&["MEMCACHED_CLIENT_ERROR@16", "PROTOCOL_BINARY_RESPONSE_DELTA_BADVAL@1"], "", &[
        cause("the program stored the number itself, with set", "get of that key by hand: no plain digits", "store it raw, without a serializer: raw: true in Dalli, a string elsewhere",
            "https://github.com/petergoldstein/dalli/issues/61"),
    ]),
    known(&["MEMCACHED_CLIENT_ERROR@17"], "", &[
        cause("the login is that of SASL", "the server runs with -Y and not with -S", "-Y is the text protocol's: set KEY 0 0 LENGTH, and as its value: USER PASSWORD",
            "https://github.com/memcached/memcached/issues/1170"),
    ]),
    known(&["MEMCACHED_AUTH_PROBLEM"], "", &[
        cause("\"no mechanism available\"", "", "install the modules of SASL, libsasl2-modules in Debian",
            "https://github.com/heroku/heroku-buildpack-python/issues/201"),
    ]),
    known(&["MEMCACHED_ERROR@16"], "", &[
        cause("each worker has connections of its own", "stats conns", "share them in a pool, or raise -c of the server, 1024 by default",
            "https://github.com/crowbar/crowbar-openstack/pull/1372"),
    ]),
];
