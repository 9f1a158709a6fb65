//! The operating system: what calls return, `strerror`, `getaddrinfo`; and how programs print them.

use derrno::errno::Platform;
use derrno::{Code, Domain, errno, gai};

use super::general::{self, *};
use crate::codes::{self, Client};
use crate::finding::{Evidence, Layer};
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::ERRNO, Domain::GAI],
    words: &["errno", "os error", "gaierror", "getaddrinfo", "strerror"],
    prefixes: &["java.net."],
    layer: Layer::Kernel,
    codes: &[
        // ESP-IDF, Arduino and FreeRTOS have the numbers of newlib.
        CodeForm::new(
            Domain::ERRNO,
            &["errno={number}", "socket status={number}", "error in send={number}", "error in recv={number}"],
            &[(
                &[Mentions(&[
                    "esp-tls",
                    "esp_",
                    "[e][",
                    "<err> ", // Zephyr
                    "mqtt_client",
                    "transport_base",
                    "lwip",
                    "freertos",
                    "iot_thread",
                    "httpd_",
                ])],
                LIKELY,
            )],
        )
        .read_by(of_newlib),
        // Zephyr returns them below 0: `<err> net_lwm2m_engine: Cannot connect UDP (-116)`
        CodeForm::new(Domain::ERRNO, CODE, OF_ZEPHYR).read_by(of_newlib),
        CodeForm::new(Domain::ERRNO, &["(-{number}", "failed={number}", "connect={number}"], OF_ZEPHYR)
            .read_by(of_newlib),
        // mount.cifs
        CodeForm::new(Domain::ERRNO, &["mount error({number}"], &[(&[], SURE)]),
        // aiocoap: `Incoming error 111 from <UDP6EndpointAddress [::1]:46549>`
        CodeForm::new(Domain::ERRNO, &["incoming error {number}"], &[(&[], LIKELY)]),
        // redis-py: `Error 111 connecting to localhost:6379. Connection refused.`
        CodeForm::new(
            Domain::GAI,
            &["connectionerror: error {number}"],
            &[(&[Between(i32::MIN, -1)], LIKELY)],
        ),
        CodeForm::new(
            Domain::ERRNO,
            &["connectionerror: error {number} connecting"],
            &[(&[Not(&Later("[SSL"))], LIKELY)],
        )
        .in_context(errno::CONNECT),
        CodeForm::new(
            Domain::ERRNO,
            &["connectionerror: error {number}"],
            &[(&[Not(&Later("[SSL"))], LIKELY)],
        ),
        // A Mac's own library of TLS: `curl 56 LibreSSL SSL_read: SSL_ERROR_SYSCALL, errno 54`
        CodeForm::new(
            Domain::ERRNO,
            NUMBERS,
            &[(&[Mentions(&["libressl", "securetransport", "darwin", "macos"])], LIKELY)],
        )
        .read_by(of_mac),
        // Windows, in any language: Python, Java, .NET. In Rust only its sentences end in a full stop.
        CodeForm::new(Domain::ERRNO, OF_WINDOWS, &[(&[Between(1, i32::MAX)], SURE)]).read_by(of_windows),
        CodeForm::new(
            Domain::ERRNO,
            WINSOCK,
            &[(&[Between(10_001, i32::MAX), Not(&Before(&[" WSA"]))], SURE)],
        )
        .read_by(of_windows),
        CodeForm::new(Domain::ERRNO, &["os error={number}"], &[(&[SENTENCE], LIKELY)]).read_by(of_windows),
        // The number of another platform may be meant; a text beside it would tell.
        // -1 is what any call returns: `errno: -1` of node-rdkafka.
        CodeForm::new(Domain::GAI, NUMBERS, &[(&[Between(i32::MIN, -2)], LIKELY)]),
        CodeForm::new(
            Domain::ERRNO,
            NUMBERS,
            &[
                // Python's ssl prints a number of OpenSSL there, a Mac one of its own.
                (&[Before(&["] _ssl.c", "] Bad CPU type"])], NO),
                (&[SENTENCE, Mentions(&["(os error "])], NO),
                (&[Earlier("Failed host lookup")], NO), // Dart, a number of getaddrinfo
                (&[Mentions(&["'sqlite_", "\"sqlite_"])], NO), // Node and Bun put SQLite's own number there
                (&[Before(&["] E"]), Between(35, 200)], NO), // MicroPython: the name behind it tells
                (&[], LIKELY),
            ],
        ),
    ],
    texts: &[
        TextForm::new(&[], &[Client::STRERROR, Client::BSD], "{text}", &[NUMBERED, PREFIXED, STRERROR])
            .numbered_by(any_platform),
        TextForm::new(&[], &[Client::GAI_STRERROR], "{text}", &[NUMBERED, NO_ADDRESS, MESSAGE])
            .numbered_by(any_platform),
        TextForm::new(&[], &[], "{text}", &[NUMBERED, PREFIXED, MESSAGE]).numbered_by(any_platform),
    ],
    derived: |row| {
        codes::translations(row).iter().map(|text| (Client::STRERROR, (*text).to_owned())).collect()
    },
    messages: MESSAGES,
    // The call as node, nginx and Python name it.
    variants: &[
        Variant {
            domain: Domain::ERRNO,
            context: errno::CONNECT,
            // Of Python the last frame alone: a trace may have a write, and then a new attempt to connect.
            signs: &[
                After(&["connect ", "connect() failed ("]),
                Near(&["connect(sa)", "create_connection", "do_handshake"]),
            ],
        },
        Variant { domain: Domain::ERRNO, context: errno::BIND, signs: &[After(&["bind ", "listen "])] },
        Variant { domain: Domain::ERRNO, context: errno::CLOSE, signs: &[After(&["close() failed ("])] },
        Variant { domain: Domain::ERRNO, context: errno::FSYNC, signs: &[After(&["fsync() failed ("])] },
    ],
    names: &[
        NameForm::new(&[Domain::ERRNO], Names::All, Evidence::Name, &[SYMBOL]).numbered_by(any_platform),
        NameForm::new(&[Domain::GAI], Names::All, Evidence::Name, &[SYMBOL]).numbered_by(any_platform),
    ],
    ..general::SYSTEM
}];

const MESSAGES: &[Messages] = &[
    // A program that is not on the PATH: node, runc, Go
    own(errno::ENOENT, &["spawn {program} ENOENT", "executable file not found in $PATH"]),
    own(errno::ENOENT, &["cannot execute: required file not found", "java.nio.file.NoSuchFileException"]),
    own(errno::EACCES, &["java.nio.file.AccessDeniedException", "Access to the path '{path}' is denied"]),
    own(errno::ENOTEMPTY, &["java.nio.file.DirectoryNotEmptyException"]),
    own(errno::ENOENT, &["Could not find a part of the path"]),
    own(errno::ENOEXEC, &["Bad CPU type in executable", "is not a valid Win32 application"]),
    own(errno::EBUSY, &["because it is being used by another process"]),
    own(errno::ENOMEM, &["The paging file is too small for this operation", "._ArrayMemoryError"]),
    // ESP-IDF, whose limit is that of lwIP's sockets
    own(errno::ENFILE, &["httpd_accept_conn: error in accept (23)", "TRANS_TCP: Error create socket"]),
    own(errno::ENOSPC, &["workers are out of shared memory"]), // PyTorch
    own(errno::EBUSY, &["umount: {path}: target is busy", "Error unmounting {path}: target is busy"]),
    own(errno::EACCES, &["mount.nfs: access denied by server while mounting"]),
    own(
        errno::ENOMEM,
        &[
            "Out of memory: Killed process",
            "Memory cgroup out of memory",
            "OOMKilled",
            "Failed with result 'oom-kill'", // systemd
            "java.lang.OutOfMemoryError",
            "JavaScript heap out of memory",
            "Allowed memory size of {n} bytes exhausted", // PHP
            "CUDA out of memory",
            "std::bad_alloc",
            "insufficient memory for the Java Runtime Environment",
            "System.OutOfMemoryException",
            "fatal error: runtime: out of memory",   // Go
            "memory allocation of {n} bytes failed", // Rust
        ],
    ),
    own(
        errno::EMFILE,
        &[
            "User limit of inotify instances reached",
            "failed to create fsnotify watcher: too many open files",
            "The configured user limit ({n}) on the number of inotify instances has been reached",
        ],
    )
    .in_context(errno::WATCH),
    own(errno::ENOSPC, &["User limit of inotify watches reached", "inotify watch limit reached"])
        .in_context(errno::WATCH),
    own(errno::EACCES, &["unexpected error Permission denied"]).in_context(errno::BIND), // Docker's proxy
    // The JVM, for pthread_create
    own(
        errno::EAGAIN,
        &[
            "getaddrinfo() thread failed to start",
            "unable to create new native thread",
            "unable to create native thread",
            "RuntimeError: can't start new thread",
        ],
    ),
    Messages::new(
        Domain::GAI,
        gai::EAI_NONAME,
        &[&[(&[After(&["] "])], SURE), (&[], LIKELY)]],
        &["nodename nor servname provided, or not known"], // macOS, whose numbers are others
    ),
    // The name server gave no answer.
    Messages::new(
        Domain::GAI,
        gai::EAI_AGAIN,
        &[OWN_MESSAGE],
        &[
            "lookup {host} on {server}: read udp {addresses}: i/o timeout",
            "lookup {host}: i/o timeout",
            "failed to lookup address information: Try again", // Rust with musl
            // .NET has the words of EAGAIN for it.
            ".HttpRequestException: Resource temporarily unavailable",
            ".SocketException (11): Resource temporarily unavailable",
            "(00000001, 11): Resource temporarily unavailable",
            "+ExtendedSocketException: Resource temporarily unavailable",
        ],
    ),
    own(errno::EINVAL, &["wrong fs type, bad option, bad superblock on"]),
    // What Windows says for a number, which many programs leave out: FormatMessage of winerror.h.
    socket(
        errno::ECONNREFUSED,
        &["No connection could be made because the target machine actively refused it"],
    ),
    socket(
        errno::ETIMEDOUT,
        &[
            "A connection attempt failed because the connected party did not properly respond after a period of time",
        ],
    ),
    socket(errno::ECONNRESET, &["An existing connection was forcibly closed by the remote host"]),
    socket(
        errno::ECONNABORTED,
        &["An established connection was aborted by the software in your host machine"],
    ),
    socket(
        errno::EADDRINUSE,
        &["Only one usage of each socket address (protocol/network address/port) is normally permitted"],
    ),
    socket(errno::EADDRNOTAVAIL, &["The requested address is not valid in its context"]),
    socket(
        errno::EACCES,
        &["An attempt was made to access a socket in a way forbidden by its access permissions"],
    ),
    socket(errno::ENETUNREACH, &["A socket operation was attempted to an unreachable network"]),
    socket(errno::EHOSTUNREACH, &["A socket operation was attempted to an unreachable host"]),
    socket(errno::ENETDOWN, &["A socket operation encountered a dead network"]),
    socket(
        errno::ENETRESET,
        &["The connection has been broken due to keep-alive activity detecting a failure"],
    ),
    socket(
        errno::ENOBUFS,
        &[
            "An operation on a socket could not be performed because the system lacked sufficient buffer space",
        ],
    ),
    socket(
        errno::ENOTCONN,
        &["A request to send or receive data was disallowed because the socket is not connected"],
    ),
    socket(
        errno::ESHUTDOWN,
        &["the socket had already been shut down in that direction with a previous shutdown call"],
    ),
    socket(errno::EISCONN, &["A connect request was made on an already connected socket"]),
    socket(errno::EAGAIN, &["A non-blocking socket operation could not be completed immediately"]),
    socket(errno::ENOTSOCK, &["An operation was attempted on something that is not a socket"]),
    file(
        errno::ENOENT,
        &["The system cannot find the file specified", "The system cannot find the path specified"],
    ),
    file(errno::EACCES, &["Access is denied"]),
    file(errno::ENOSPC, &["There is not enough space on the disk"]),
    file(errno::EEXIST, &["Cannot create a file when that file already exists"]),
    file(errno::EPIPE, &["The pipe has been ended", "The pipe is being closed"]),
    Messages::new(Domain::GAI, gai::EAI_NONAME, &[&[(&[Part], LIKELY)]], &["No such host is known"]),
    // Python, which says no more
    Messages::new(
        Domain::ERRNO,
        errno::ENOMEM,
        &[&[(&[Exact, Alone], POSSIBLE), (&[Exact, Earlier("Traceback"), PartEnds], LIKELY)]],
        &["MemoryError"],
    ),
];

const fn own(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::ERRNO, native, &[general::MESSAGE], texts)
}

/// Nobody else writes these.
const fn socket(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::ERRNO, native, &[OWN_MESSAGE], texts)
}

const fn file(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::ERRNO, native, &[STRERROR], texts)
}

/// A line of Zephyr's log.
const OF_ZEPHYR: &[Rule] = &[(&[Not(&Between(0, 0)), Mentions(&["<err> ", "<wrn> "])], LIKELY)];

/// `errno 28`, `(os error 28)`: a number of Linux.
const NUMBERS: &[&str] = &["errno={number}", "os error={number}"];

const OF_WINDOWS: &[&str] = &["winerror={number}", "createprocess error={number}"];
const WINSOCK: &[&str] = &["socketexception ({number}", "errno={number}", "code={number}, kind:"];
const SENTENCE: Sign = After(&[". (", "\u{3002} ("]);

/// `[Errno 2] No such file or directory`, `Connection refused (os error 61)`
const NUMBERED: &[Rule] = &[(&[Numbered, Part, Not(&OneWord)], SURE), (&[Numbered, Part, Prefixed], SURE)];

/// Any program prints what strerror says: after `: ` at the end of a line, as perror and many languages write it.
const STRERROR: &[Rule] = &[
    (&[GoesOn, PartBegins, AfterCall, Explained], LIKELY),
    (&[GoesOn, First, Explained, Not(&OneWord)], POSSIBLE), // `device or resource busy: unlinkat /x`
    (&[After(&[": "]), Before(&[": unknown"])], LIKELY),    // runc
    (&[After(&["to open stream: ", "during system call, "])], LIKELY), // PHP, Android
    (&[After(&["caused \""]), Before(&["\""])], LIKELY),    // runc of old
    (&[After(&[":", ": "]), Before(&[" at /"])], LIKELY),   // Perl
    (&[Is(ONE_MEANING), After(&[": "]), Before(&[" - ", " [", "|", ". "])], LIKELY), // Ruby, C++
    (&[GoesOn], NO),
    (&[Part, AfterCall], LIKELY),
    (&[Part, After(&[": "]), Near(&["/"]), Not(&OneWord)], LIKELY), // behind a path
    (&[Part, Is(ONE_MEANING), After(&[": "])], LIKELY),
    (&[Part], POSSIBLE),
];

/// Texts that no program has for anything else.
const ONE_MEANING: &[&str] = &[
    "no space left on device",
    "too many open files",
    "read-only file system",
    "exec format error",
    "connection reset by peer",
    "no route to host",
    "address already in use",
    "cannot assign requested address",
    "device or resource busy",
    "invalid cross-device link",
];

/// `could not translate host name "db" to address: Name or service not known`
const NO_ADDRESS: &[Rule] = &[(
    &[
        Part,
        AfterCall,
        Is(&[
            "name or service not known",
            "no address associated with hostname",
            "non-recoverable failure in name resolution",
            "temporary failure in name resolution",
        ]),
    ],
    LIKELY,
)];

/// What musl says are words of everybody's: `please try again`.
const MESSAGE: &[Rule] = &[
    (&[GoesOn], NO),
    (&[Part, First], POSSIBLE),
    (&[Part, After(&[": "])], POSSIBLE),
    (&[Part, Before(&["'"])], POSSIBLE),
];

/// `ENOENT: no such file or directory`, `code: 'ENOENT'`, `connect ECONNREFUSED 127.0.0.1:1`. Alone it is a word of
/// a manual or a source.
/// Names that nothing else has: `Error connecting to Redis (ECONNREFUSED)`, `watch ./log EMFILE`.
const ANYWHERE: &[&str] = &[
    "eaddrinuse",
    "eaddrnotavail",
    "econnrefused",
    "econnreset",
    "ehostunreach",
    "emfile",
    "enetunreach",
    "enospc",
    "etimedout",
    "eai_again",
    "eai_noname",
];

const SYMBOL: &[Rule] = &[
    (&[Not(&Exact)], NO),
    (&[Is(&["econnaborted"]), Mentions(&["timeout of "])], NO), // axios, of its own time-out
    (&[After(&["querySrv ", "queryA ", "queryTxt "])], NO),     // of the name server
    (&[WithText], SURE),
    (&[AfterCode], SURE),
    (&[AfterCallName], LIKELY),
    (&[Earlier("Error: spawn"), PartEnds], LIKELY), // `spawn /bin/sh EAGAIN`
    (&[After(&["err! code "])], LIKELY),            // npm
    (&[After(&["(unix."])], LIKELY),                // OCaml
    (&[Is(ANYWHERE), Earlier("rror")], LIKELY),
    (&[Numbered], LIKELY),
    (&[Named], LIKELY),
    (&[Alone], POSSIBLE),
];

pub(super) fn of_newlib(_: Domain, number: i32) -> Option<(Code, Evidence)> {
    let code = Platform::NEWLIB.code(number.checked_abs()?).filter(|code| !code.verdict().is_ok())?;
    Some((code, Evidence::Number))
}

fn of_mac(_: Domain, number: i32) -> Option<(Code, Evidence)> {
    let code = Platform::DARWIN.code(number).filter(|code| !code.verdict().is_ok())?;
    Some((code, Evidence::Number))
}

/// What `GetLastError` returns, by the nearest code.
fn of_windows(_: Domain, number: i32) -> Option<(Code, Evidence)> {
    let native = match number {
        2 | 3 | 126 => errno::ENOENT,
        5 => errno::EACCES,
        8 | 14 | 1455 => errno::ENOMEM,
        17 => errno::EXDEV,
        32 | 33 | 1224 => errno::EBUSY,
        39 | 112 => errno::ENOSPC,
        64 => errno::ECONNRESET,
        80 | 183 => errno::EEXIST,
        109 | 232 | 233 => errno::EPIPE,
        121 => errno::ETIMEDOUT,
        123 => errno::EINVAL,
        145 => errno::ENOTEMPTY,
        193 | 216 => errno::ENOEXEC,
        206 => errno::ENAMETOOLONG,
        267 => errno::ENOTDIR,
        740 | 1314 => errno::EPERM,
        1225 => errno::ECONNREFUSED,
        11_001..=11_004 => return Some((gai::code(Platform::WINSOCK, number)?, Evidence::Number)),
        _ => Platform::WINSOCK.code(number)?.native(),
    };
    Some((Code::new(Domain::ERRNO, native), Evidence::Number))
}

/// The number of the code on Linux or elsewhere.
fn any_platform(code: Code, number: i32) -> Option<(Code, Evidence)> {
    let agrees = match code.domain() {
        Domain::GAI => derrno::gai::code(Platform::LINUX, number) == Some(code),
        _ => {
            let number = number.checked_abs().unwrap_or(number);
            Platform::ALL.iter().any(|platform| platform.code(number) == Some(code))
        }
    };
    agrees.then_some((code, Evidence::Number))
}
