//! memcached: its server, its clients, and programs that cache in it.

use crate::clients::uninformative::{doubt, harmless, notice};
use crate::finding::UninformativeText;

#[rustfmt::skip]
pub(in crate::clients) const TEXTS: &[UninformativeText] = &[
    notice("can't run as root without the -u switch",
        "memcached does not run as root; start it with -u memcache"),
    notice("failed to listen on TCP port",
        "another memcached has this port; set another one with -p; or stop that server, if nobody needs it"),
    notice("failed to set rlimit for open files",
        "memcached may open too few files for its connections; raise the limit: LimitNOFILE; or lower -c"),
    notice("All servers seem to be down right now",
        "no memcached answers, and nothing was stored; start them, or correct their addresses; let the program go on without its cache"),
    notice("Marking dead",
        "python-memcached does not reach this server, and goes on without it for 30 s; start it, or correct its address"),
    notice("Unable to unmarshal value",
        "the cache has a value of an older release of the program; delete that key, or give each release a prefix of its own; flush_all empties what others keep there too, as sessions"),
    notice("Could not redistribute to another node, retrying primary node for",
        "spymemcached does not reach this server; start it, or correct its address")
        .or(&["Reconnecting due to failure to connect to"]),
    harmless("Closing, and reopening {QA sa=",
        "spymemcached has lost a server, and connects again by itself; nothing to do once; if it stays, look whether it runs")
        .or(&["Reconnecting due to exception on"]),
    harmless("Connection state changed for sun.nio.ch",
        "spymemcached has connected; nothing to do"),
    notice("There is no available connection at this moment",
        "xmemcached reaches no server, and nothing was stored; start them, or correct their addresses"),
    doubt("milliseconds) waiting for operation while connected to",
        "memcached did not answer in time; look at its machine and the network; raise setOpTimeout; let the program go on without its cache"),
    notice("Unable to clear session lock record",
        "PHP cannot free a session in memcached; look whether it runs; memcached.sess_locking = Off goes without locks: two requests of one user may then undo each other's changes"),
    notice("Class \"Memcached\" not found",
        "PHP has no extension for memcached; install php-memcached")
        .or(&["Class 'Memcached' not found"]),
    notice("memcache: connect timeout to",
        "the server did not take the connection in time, and nothing was stored; look at its address and the firewall; raise Timeout, 500 ms by default"),
    notice("Failed to read session data: memcache{d}",
        "PHP does not reach its sessions, or waits for their lock; start memcached, or correct session.save_path: HOST:11211, with tcp:// only for the extension memcache"),
    notice("CLIENT_ERROR bad data chunk",
        "the value has another length than its command says; count bytes, not letters"),
    notice("Item max size cannot be higher than",
        "memcached does not start with so large an -I; raise -m to twice as much, or lower -I"),
    // Dalli
    notice(":11211 failed (count:",
        "Dalli has lost this memcached, and goes on without it; look whether it runs, and at its network; a web host ends idle connections too"),
    harmless("is back (downtime was",
        "the cache answers again; nothing to do")
        .or(&["bringing server back into rotation"]),
    notice("down_retry_delay not reached for",
        "this memcached does not answer, and is left alone for a while; look whether it runs"),
    doubt("Unexpected exception in Dalli:",
        "memcached did not answer before the program's own limit; it is overloaded or far away; lower socket_timeout below that limit"),
    // spymemcached
    notice("exceeded continuous timeout threshold",
        "this memcached has not answered for a long time; look whether it is overloaded, or the program pauses for garbage collection"),
    notice("Cannot cache data larger than",
        "the value is over 1 MB, and was not stored; split or compress it, or raise -I of the server"),
    // pymemcache
    notice("marking server as dead",
        "pymemcache does not reach this server, and goes on without it; start it, or correct its address"),
];
