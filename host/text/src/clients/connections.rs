//! What libraries say of a connection that failed, in words of their own: Java, Go, Python, node, curl.

use derrno::{Domain, errno, gai};

use super::general::{self, *};
use crate::finding::Layer;
use crate::form::*;

pub(super) const SYSTEMS: &[System] = &[System {
    layer: Layer::Kernel,
    messages: &[
        // Nothing was sent.
        said(
            errno::ETIMEDOUT,
            &[
                // Java: the JDK, Apache's client 4 and 5, Netty, Feign
                "java.net.SocketTimeoutException: connect timed out",
                "java.net.SocketTimeoutException: failed to connect",
                // DTLS: node-coap-client, Californium
                "The DTLS handshake timed out",
                "Handshake flight {n} failed! Stopped by timeout",
                "java.net.http.HttpConnectTimeoutException",
                ".ConnectTimeoutException",
                ".ConnectionPoolTimeoutException",
                "httpx.PoolTimeout",
                "httpcore.PoolTimeout",
                "feign.RetryableException: connect timed out",
                // node: undici, kafkajs
                "UND_ERR_CONNECT_TIMEOUT",
                "ConnectTimeoutError: Connect Timeout Error",
                "KafkaJSConnectionError: Connection timeout",
                // curl
                "Failed to connect to {host} port {n}: Connection timed out",
                "Failed to connect to {host} port {n} after {ms} ms: Connection timed out",
                // Go
                "net/http: TLS handshake timeout",
                "net/http: request canceled while waiting for connection",
                // Python: urllib3, requests, httpx
                "Connection to {host} timed out. (connect timeout={s})",
                "exceptions.ConnectTimeout",
                "httpx.ConnectTimeout",
                "httpcore.ConnectTimeout",
                // Go, of `dial`
                "dial tcp {address}: i/o timeout",
                "dial tcp: i/o timeout",
                // quic-go
                "timeout: handshake did not complete in time",
                // Python, Ruby, Apache's client, SSH, wget
                "The handshake operation timed out",
                "Net::OpenTimeout",
                "failed: connect timed out",
                "SSL: Handshake timed out",      // PHP
                ".SslHandshakeTimeoutException", // Netty
                "Connection timed out during banner exchange",
                "Connecting to {host}... failed: Connection timed out",
                // ESP-IDF
                "esp-tls: [sock={n}] select() timeout",
                "ESP_ERR_ESP_TLS_CONNECTION_TIMEOUT",
                "Failed to open a new connection: 32774",
            ],
        )
        .in_context(errno::CONNECT),
        // The answer did not come: the request may have been handled.
        said(
            errno::ETIMEDOUT,
            &[
                "java.net.SocketTimeoutException: Read timed out",
                "java.net.SocketTimeoutException: timeout",
                "java.net.http.HttpTimeoutException: request timed out",
                "aiocoap.error.RequestTimedOut",
                "[coap] Exchange timed out",
                "coap response message: Error 28: ResponseTimeout", // OpenThread
                "aiocoap.error.ConRetransmitsExceeded",
                "pytradfri.error.RequestTimeout",
                ".ReadTimeoutException",
                ".RetryableException: Read timed out",
                "Read timed out. (read timeout={s})",
                "exceptions.ReadTimeout",
                "httpx.ReadTimeout",
                "httpcore.ReadTimeout",
                "UND_ERR_HEADERS_TIMEOUT",
                "UND_ERR_BODY_TIMEOUT",
                "ESOCKETTIMEDOUT",
                "HTTPSConnectionPool(host='{host}', port={port}): Read timed out",
                "HTTPConnectionPool(host='{host}', port={port}): Read timed out",
                "timeout of {ms}ms exceeded", // axios
                "source: TimedOut",
                "socket.timeout: timed out",
                "read tcp {addresses}: i/o timeout", // Go
                "write tcp {addresses}: i/o timeout",
                "NSURLErrorDomain Code=-1001", // Apple
                "timeout: no recent network activity",
                "Client.Timeout exceeded while awaiting headers",
                "Client.Timeout or context cancellation while reading body",
                "net/http: timeout awaiting response headers",
                "http2: timeout awaiting response headers",
                "due to the configured HttpClient.Timeout of {s} seconds elapsing", // .NET
                "Net::ReadTimeout",                                                 // Ruby
                "The read operation timed out",                                     // Python
                "The write operation timed out",
                "QUIC_STATUS_CONNECTION_TIMEOUT", // MsQuic
                "QUIC_STATUS_CONNECTION_IDLE",
                "System.TimeoutException: The operation has timed out",
                "The request was aborted: The operation has timed out",
            ],
        ),
        // The other end closed the connection without an answer, often one that was idle.
        said(
            errno::ECONNRESET,
            &[
                "socket hang up",
                "UND_ERR_SOCKET",
                "SocketError: other side closed",
                ".TransportError{s}reason: :closed", // Elixir
                "Client network socket disconnected before secure TLS connection was established",
                "Remote end closed connection without response",
                "IncompleteRead({n} bytes read",
                "Response payload is not completed",
                "Server disconnected without sending a response",
                "aiohttp.client_exceptions.ServerDisconnectedError",
                ".NoHttpResponseException",
                ".ConnectionClosedException: Premature end of",
                "Connection prematurely closed BEFORE response",
                "Connection prematurely closed DURING response",
                "java.io.IOException: unexpected end of stream",
                "not found: limit=0 content=", // okio, of a connection that was kept
                "java.io.IOException: Connection was closed",
                "Remote host closed connection during handshake",
                "gnutls_handshake() failed: Error in the pull function",
                "gnutls_handshake() failed: The TLS connection was non-properly terminated",
                "Remote host terminated the handshake",
                "SSL peer shut down incorrectly",
                "Recv failure: Connection was reset", // curl on Windows
                "Unexpected end of file from server",
                "http: server closed idle connection",
                "http2: client connection lost",
                "Get \"http{url}\": EOF",
                "Post \"http{url}\": EOF",
                "Put \"http{url}\": EOF",
                "Get \"http{url}\": unexpected EOF",
                "Get http{url}: unexpected EOF", // Go before 1.14
                "Get http{url}: EOF",
                // hyper and reqwest
                "connection closed before message completed",
                "hyper::Error(IncompleteMessage)",
                "hyper::Error(ChannelClosed)",
                // .NET
                "The response ended prematurely",
                "Received an unexpected EOF or 0 bytes from the transport stream",
                "Unable to read data from the transport connection",
                "A connection that was expected to be kept alive was closed by the server",
                "Authentication failed because the remote party has closed the transport stream",
                // mbedtls
                "mbedtls_ssl_handshake returned -0x7280",
                "mbedtls_ssl_handshake returned -0x50",
                "mbedtls_ssl_handshake returned -0x4e",
                "mbedtls_ssl_handshake returned -0x4c",
                // OpenSSL, GnuTLS, git, curl
                "EOF occurred in violation of protocol",
                "SSL routines::unexpected eof while reading",
                "SSL_ERROR_SYSCALL in connection to",
                "SSLRead() return error", // a Mac's own library
                "SSL_connect: Connection reset by peer in connection to",
                "The TLS connection was non-properly terminated",
                "peer closed connection without sending TLS close_notify", // rustls
                "the remote end hung up unexpectedly",
                "unexpected disconnect while reading sideband packet",
                "transfer closed with outstanding read data remaining",
                "peer closed connection without sending complete message body", // httpx
                "ERR_STREAM_PREMATURE_CLOSE",
                "httpx.ReadError",
                "NSURLErrorDomain Code=-1005",
                "Connection closed before full header was received", // Dart
                "Connection closed while receiving data",
                "Connection terminated during handshake",
                "The socket connection was closed unexpectedly", // Bun
                "tls handshake eof",                             // rustls
                "SysCallError(-1, 'Unexpected EOF')",            // pyOpenSSL
                "SysCallError: (-1, 'Unexpected EOF')",
                "SSL_connect SYSCALL returned=5", // Ruby
                "EOFError: end of file reached",
                "The underlying connection was closed: ", // .NET Framework
                // SSH
                "ssh_exchange_identification: Connection closed by remote host",
                "kex_exchange_identification: Connection closed by remote host",
                "kex_exchange_identification: read: Connection reset by peer",
                "kex_exchange_identification: banner line contains invalid characters",
                "client_loop: send disconnect: ",
                "packet_write_wait: Connection to {host} port {n}: ",
                "Connection closed by {host} port {n}",
                "Connection to {host} closed by remote host",
                "Connection reset by {host} port {n}",
            ],
        ),
        // The program itself, or its pool, had closed it.
        said(
            errno::EPIPE,
            &[
                "java.net.SocketException: Socket closed",
                "java.net.SocketException: Socket is closed",
                "java.nio.channels.ClosedChannelException",
                "io.netty.channel.StacklessClosedChannelException",
                "use of closed network connection",
            ],
        ),
        // No connection, and the reason is not told.
        said(
            errno::ECONNREFUSED,
            &[
                "Cannot connect to host {host} ssl:{how} [Connect", // aiohttp
                "ssl:{how} [Connection refused]",
                "All connection attempts failed",
                ".NoValidConnectionsError",                        // paramiko
                "java.net.ConnectException: Failed to connect to", // OkHttp
                "NSURLErrorDomain Code=-1004",
                "Unable to connect to the remote server", // .NET
                "Could not connect to the endpoint URL",  // AWS
                "Couldn't connect to Docker daemon",
                "Failed to connect to {host} port {port}: Connection refused",
                "ESP_ERR_ESP_TLS_FAILED_CONNECT_TO_HOST",
                "Failed to open a new connection: 32772",
            ],
        ),
        // A port that is taken, by Docker, Spring, create-react-app
        said(
            errno::EADDRINUSE,
            &[
                "failed: port is already allocated",
                "Port {port} was already in use",
                "Something is already running on port",
                ":eaddrinuse", // Elixir
            ],
        )
        .in_context(errno::BIND),
        // kubectl
        said(
            errno::ECONNREFUSED,
            &[
                ":econnrefused",
                "The connection to the server {host} was refused",
                "Cannot connect to the Docker daemon",
            ],
        ),
        said(
            errno::EACCES,
            &[
                "permission denied while trying to connect to the Docker daemon socket",
                "Permission denied (publickey", // SSH
                "Permission denied (password",
                "Permission denied (keyboard-interactive",
                "Permission denied (gssapi",
            ],
        ),
        said(errno::ENETDOWN, &["NSURLErrorDomain Code=-1009"]),
        said(errno::EPROTO, &["hyper::Error(Parse("]),
        // No address for the name.
        Messages::new(
            Domain::GAI,
            gai::EAI_NONAME,
            &[MESSAGE],
            &[
                "getaddrinfo ENOTFOUND",
                "java.net.UnknownHostException",
                "java.nio.channels.UnresolvedAddressException",
                "Unable to resolve host \"{host}\": No address associated with hostname", // Android
                "Failed host lookup: '{host}' (OS Error: No address associated with hostname", // Dart
                "NSURLErrorDomain Code=-1003",
                "ssl:{how} [Name or service not known]", // aiohttp
                "ssl:{how} [getaddrinfo failed]",
                "DNS server returned answer with no data", // c-ares
                "failed to lookup address information: Name does not resolve", // Rust with musl
                "lookup {host} on {server}: no such host",
                "lookup {host}: no such host",
                "DNS resolution failed for {address}", // gRPC
                "hostname resolving error (lookup {host}: no such host", // pgx
                "Could not resolve host: {host}",
                "host not found in upstream", // nginx
                "could not be resolved (3: Host not found)",
                "Domain name not found",     // gRPC
                "NameResolutionError",       // urllib3
                "couldn't get hostname for", // ESP-IDF
                "ESP_ERR_ESP_TLS_CANNOT_RESOLVE_HOSTNAME",
                "php_network_getaddresses: getaddrinfo failed",
                "wget: unable to resolve host address",
                "wget: bad address '{host}'",
                "nc: bad address '{host}'",
                "nslookup: can't resolve '{host}'",
                "Host not found (authoritative)", // Asio
                "ping: bad address '{host}'",
                "can't find {host}: NXDOMAIN",
                "The remote name could not be resolved", // .NET
                "querySrv ENOTFOUND",
                ":nxdomain", // Erlang
                "C-ares status is not ARES_SUCCESS",
            ],
        ),
        // The name server does not answer, or fails itself.
        Messages::new(
            Domain::GAI,
            gai::EAI_AGAIN,
            &[MESSAGE],
            &[
                "Temporary failure resolving '{host}'", // apt
                "lookup {host} on {server}: server misbehaving",
                "lookup {host} on {server}: no answer from server",
                "lookup {host} on {server}: dial udp",
                "lookup {host} on {server}: cannot unmarshal DNS message",
                "lookup {host} on {server}: read udp {addresses}: read: connection refused",
                "no servers could be reached",
                "Host not found (non-authoritative)",
                ".DnsNameResolverTimeoutException", // Netty
                "ssl:{how} [Temporary failure in name resolution]",
                "Timeout while contacting DNS servers",
                "could not be resolved (2: Server failure)", // nginx
                "could not be resolved (110: Operation timed out)",
                "Could not contact DNS servers", // c-ares
                "can't find {host}: SERVFAIL",
                "read udp {address}:53: i/o timeout", // Go, CoreDNS
                "querySrv ETIMEOUT",
                "querySrv ECONNREFUSED",
                "queryA ETIMEOUT",
                "queryTxt ETIMEOUT",
                "querySrv ESERVFAIL",
                "php_network_getaddresses: getaddrinfo failed: Temporary failure in name resolution",
            ],
        ),
    ],
    ..general::SYSTEM
}];

const fn said(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::ERRNO, native, &[MESSAGE], texts)
}
