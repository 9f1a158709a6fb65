//! libcurl: what a transfer returns, a `CURLcode`, and with what number the tool `curl` ends.
//!
//! `CURLE_OK` says that an answer came, of whatever status: a 500 is `CURLE_OK`, unless `--fail` makes 22 of it.
//! `derrno_of_curl()` of `derrno/curl.h` takes both together.
//!
//! The number alone does not tell whether the request was sent. `CURLINFO_PRETRANSFER_TIME` does: as long as it is 0 nothing was
//! ([`NOT_SENT`]).
//!
//! Worked example: a POST ends with 28 after 30 seconds. The server may have stored it: `curl:28`, maybe applied. The same with
//! `Failed to connect to db port 80 after 30000 ms: Timeout was reached` is `curl:28@1`, not applied: it can be sent again.

use crate::rows::*;

contexts! {
    /// Context: before the request was sent, while `CURLINFO_PRETRANSFER_TIME` is 0.
    NOT_SENT = 1, "before the request was sent", signs [
        "connection timed out after", "failed to connect to", "connection timeout after", "resolving timed out",
        "from proxy after connect", "connect tunnel failed", "ssl connection timeout",
    ];
}

const STRERROR: Client = Client::CURL;

/// The connection broke or was of no use, after the request was sent at least in part.
#[track_caller]
const fn link(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message)
        .advice(Advice::RECONNECT)
        .effect(Effect::MAYBE_APPLIED)
        .lost(Lost::LINK)
        .origin(Origin::TRANSPORT)
}

/// No connection was made, and nothing was sent.
#[track_caller]
const fn dial(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::NOT_APPLIED).origin(Origin::TRANSPORT)
}

/// The server has handled the request, and its answer was not taken.
#[track_caller]
const fn handled(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::MAYBE_APPLIED)
}

/// What the server says by FTP, TFTP, LDAP or RTSP.
#[track_caller]
const fn server(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::NOT_APPLIED).origin(Origin::SERVER)
}

/// A number that libcurl does not use.
#[track_caller]
const fn unused(native: i32, name: &'static str, message: &'static str) -> RowDecl {
    row(native, name, Kind::UNKNOWN, message).effect(Effect::NOT_APPLIED).retired()
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    row(0, "CURLE_OK", Kind::OK, "an answer came; its status says whether the request succeeded"),
    row(1, "CURLE_UNSUPPORTED_PROTOCOL", Kind::UNSUPPORTED, "libcurl does not speak what stands before the ://; correct the address, or build it in")
        .prints(&[(STRERROR, "Unsupported protocol")]),
    row(2, "CURLE_FAILED_INIT", Kind::EXHAUSTED, "the transfer could not begin, mostly for want of memory; free some, or check the library")
        .prints(&[(STRERROR, "Failed initialization")]),
    row(3, "CURLE_URL_MALFORMAT", Kind::INVALID_ARGUMENT, "the address is not valid; correct it, and quote it in a shell")
        .prints(&[(STRERROR, "URL using bad/illegal format or missing URL")]),
    row(4, "CURLE_NOT_BUILT_IN", Kind::UNSUPPORTED, "this build of libcurl lacks the feature; take another build, or do without")
        .aliases(&["CURLE_URL_MALFORMAT_USER"])
        .prints(&[(STRERROR, "A requested feature, protocol or option was not found built-in in this libcurl due to a build-time decision.")]),
    dial(5, "CURLE_COULDNT_RESOLVE_PROXY", Kind::UNAVAILABLE, "the name of the proxy has no address; check http_proxy and https_proxy, and DNS")
        .prints(&[(STRERROR, "Couldn't resolve proxy name")]),
    dial(6, "CURLE_COULDNT_RESOLVE_HOST", Kind::UNAVAILABLE, "the name of the server has no address now; check the name and DNS, then try again")
        .prints(&[(STRERROR, "Couldn't resolve host name")]),
    dial(7, "CURLE_COULDNT_CONNECT", Kind::UNAVAILABLE, "no connection to server or proxy could be made; check that it runs, the port and the firewall")
        .errno(Errno::ECONNREFUSED).prints(&[(STRERROR, "Couldn't connect to server")]),
    link(8, "CURLE_WEIRD_SERVER_REPLY", Kind::PROTOCOL, "what the server answers cannot be read; check the port, and read back")
        .advice(Advice::STOP).aliases(&["CURLE_FTP_WEIRD_SERVER_REPLY"]).prints(&[(STRERROR, "Weird server reply")]),
    server(9, "CURLE_REMOTE_ACCESS_DENIED", Kind::PERMISSION_DENIED, "the server does not allow it; change the rights there, or the path")
        .aliases(&["CURLE_FTP_ACCESS_DENIED"]).prints(&[(STRERROR, "Access denied to remote resource")]),
    dial(10, "CURLE_FTP_ACCEPT_FAILED", Kind::UNAVAILABLE, "the FTP server could not connect back; use passive mode")
        .aliases(&["CURLE_OBSOLETE10", "CURLE_FTP_USER_PASSWORD_INCORRECT"])
        .prints(&[(STRERROR, "FTP: The server failed to connect to data port")]),
    server(11, "CURLE_FTP_WEIRD_PASS_REPLY", Kind::PROTOCOL, "the FTP server answers the password in no known way; check that it is one")
        .prints(&[(STRERROR, "FTP: unknown PASS reply")]),
    dial(12, "CURLE_FTP_ACCEPT_TIMEOUT", Kind::TIMEOUT, "the FTP server did not connect back in time; use passive mode")
        .aliases(&["CURLE_OBSOLETE12", "CURLE_FTP_WEIRD_USER_REPLY"])
        .prints(&[(STRERROR, "FTP: Accepting server connect has timed out")]),
    server(13, "CURLE_FTP_WEIRD_PASV_REPLY", Kind::PROTOCOL, "the FTP server answers PASV in no known way; try active mode")
        .prints(&[(STRERROR, "FTP: unknown PASV reply")]),
    server(14, "CURLE_FTP_WEIRD_227_FORMAT", Kind::PROTOCOL, "the FTP server's 227 line cannot be read; try EPSV")
        .prints(&[(STRERROR, "FTP: unknown 227 response format")]),
    dial(15, "CURLE_FTP_CANT_GET_HOST", Kind::UNAVAILABLE, "the address in the FTP server's 227 line is not found; use --ftp-skip-pasv-ip")
        .prints(&[(STRERROR, "FTP: can't figure out the host in the PASV response")]),
    link(16, "CURLE_HTTP2", Kind::PROTOCOL, "the two sides no longer agree on HTTP/2, and the request is in doubt; read back, and try --http1.1")
        .aliases(&["CURLE_OBSOLETE16", "CURLE_FTP_CANT_RECONNECT"]).prints(&[(STRERROR, "Error in the HTTP2 framing layer")]),
    row(16, "CURLE_HTTP2", Kind::PROTOCOL, "HTTP/2 could not begin; try --http1.1").context(NOT_SENT).effect(Effect::NOT_APPLIED),
    server(17, "CURLE_FTP_COULDNT_SET_TYPE", Kind::UNSUPPORTED, "the FTP server does not take the mode of transfer; use the other one")
        .aliases(&["CURLE_FTP_COULDNT_SET_BINARY"]).prints(&[(STRERROR, "FTP: couldn't set file type")]),
    link(18, "CURLE_PARTIAL_FILE", Kind::CONNECTION_LOST, "the answer ended before its length was reached; the request was handled: read back, or go on with -C -")
        .aliases(&["CURLE_FTP_PARTIAL_FILE"]).prints(&[(STRERROR, "Transferred a partial file")]),
    server(19, "CURLE_FTP_COULDNT_RETR_FILE", Kind::NOT_FOUND, "the FTP server does not give the file; check path and rights")
        .prints(&[(STRERROR, "FTP: couldn't retrieve (RETR failed) the specified file")]),
    unused(20, "CURLE_OBSOLETE20", "libcurl has not used 20 since 7.19; check which program said it").aliases(&["CURLE_FTP_WRITE_ERROR"]),
    // The commands before it are done.
    server(21, "CURLE_QUOTE_ERROR", Kind::ABORTED, "the server refused one of the commands of -Q, and earlier ones are done; see which with -v")
        .effect(Effect::MAYBE_APPLIED).advice(Advice::STOP).aliases(&["CURLE_FTP_QUOTE_ERROR"])
        .prints(&[(STRERROR, "Quote command returned error")]),
    // --fail: the status is what counts, and it is not here.
    handled(22, "CURLE_HTTP_RETURNED_ERROR", Kind::UNKNOWN, "the server answered with a status of 400 or more; read the status, it says what to do")
        .origin(Origin::SERVER).aliases(&["CURLE_HTTP_NOT_FOUND"]).prints(&[(STRERROR, "HTTP response code said error")]),
    handled(23, "CURLE_WRITE_ERROR", Kind::IO, "the answer could not be stored here, though the server has handled the request; check disk, path and the reader of the pipe")
        .origin(Origin::HOST).prints(&[(STRERROR, "Failed writing received data to disk/application")]),
    unused(24, "CURLE_OBSOLETE24", "libcurl does not use 24; check which program said it").aliases(&["CURLE_MALFORMAT_USER"]),
    server(25, "CURLE_UPLOAD_FAILED", Kind::PERMISSION_DENIED, "the server did not take the upload; check path and rights there")
        .effect(Effect::MAYBE_APPLIED).aliases(&["CURLE_FTP_COULDNT_STOR_FILE"])
        .prints(&[(STRERROR, "Upload failed (at start/before it took off)")]),
    row(26, "CURLE_READ_ERROR", Kind::IO, "the data to send could not be read here, and part of it may be out; check the file")
        .origin(Origin::HOST).prints(&[(STRERROR, "Failed to open/read local data from file/application")]),
    row(27, "CURLE_OUT_OF_MEMORY", Kind::EXHAUSTED, "libcurl has no memory left, perhaps after the request was sent; free some, and read back")
        .effect(Effect::MAYBE_APPLIED).errno(Errno::ENOMEM).prints(&[(STRERROR, "Out of memory")]),
    link(28, "CURLE_OPERATION_TIMEDOUT", Kind::TIMEOUT, "the answer did not come within the limit; raise --max-time, and read back before repeating")
        .aliases(&["CURLE_OPERATION_TIMEOUTED"]).prints(&[(STRERROR, "Timeout was reached")]),
    dial(28, "CURLE_OPERATION_TIMEDOUT", Kind::TIMEOUT, "no connection was made within the limit; check address and firewall, then connect again")
        .context(NOT_SENT),
    unused(29, "CURLE_OBSOLETE29", "libcurl does not use 29; check which program said it").aliases(&["CURLE_FTP_COULDNT_SET_ASCII"]),
    server(30, "CURLE_FTP_PORT_FAILED", Kind::UNSUPPORTED, "the FTP server refuses PORT; use passive mode").prints(&[(STRERROR, "FTP: command PORT failed")]),
    server(31, "CURLE_FTP_COULDNT_USE_REST", Kind::UNSUPPORTED, "the FTP server cannot go on in the middle of a file; fetch it whole")
        .prints(&[(STRERROR, "FTP: command REST failed")]),
    unused(32, "CURLE_OBSOLETE32", "libcurl does not use 32; check which program said it").aliases(&["CURLE_FTP_COULDNT_GET_SIZE"]),
    server(33, "CURLE_RANGE_ERROR", Kind::UNSUPPORTED, "the server does not give parts of a file; fetch it whole")
        .aliases(&["CURLE_HTTP_RANGE_ERROR"]).prints(&[(STRERROR, "Requested range was not delivered by the server")]),
    unused(34, "CURLE_HTTP_POST_ERROR", "the POST could not be put together, says an old libcurl; check its options")
        .aliases(&["CURLE_OBSOLETE34"]).prints(&[(STRERROR, "Internal problem setting up the POST")]),
    dial(35, "CURLE_SSL_CONNECT_ERROR", Kind::TLS, "the TLS handshake failed; the text beside the number says why: a port without TLS, an old version, a proxy between")
        .prints(&[(STRERROR, "SSL connect error")]),
    row(36, "CURLE_BAD_DOWNLOAD_RESUME", Kind::OUT_OF_RANGE, "the download cannot go on there, since the file is shorter; fetch it again")
        .aliases(&["CURLE_FTP_BAD_DOWNLOAD_RESUME"]).prints(&[(STRERROR, "Couldn't resume download")]),
    row(37, "CURLE_FILE_COULDNT_READ_FILE", Kind::NOT_FOUND, "the file after file:// cannot be opened; check path and rights")
        .prints(&[(STRERROR, "Couldn't read a file:// file")]),
    server(38, "CURLE_LDAP_CANNOT_BIND", Kind::UNAUTHENTICATED, "the LDAP server refuses the login; correct user and password").prints(&[(STRERROR, "LDAP: cannot bind")]),
    server(39, "CURLE_LDAP_SEARCH_FAILED", Kind::UNKNOWN, "the LDAP search failed; check base and filter").prints(&[(STRERROR, "LDAP: search failed")]),
    unused(40, "CURLE_OBSOLETE40", "libcurl does not use 40; check which program said it").aliases(&["CURLE_LIBRARY_NOT_FOUND"]),
    unused(41, "CURLE_FUNCTION_NOT_FOUND", "a function of another library is missing, says an old libcurl; install it")
        .aliases(&["CURLE_OBSOLETE41"]).prints(&[(STRERROR, "A required function in the library was not found")]),
    handled(42, "CURLE_ABORTED_BY_CALLBACK", Kind::CANCELLED, "a callback of the program stopped the transfer, and the request may be handled; read back")
        .prints(&[(STRERROR, "Operation was aborted by an application callback")]),
    row(43, "CURLE_BAD_FUNCTION_ARGUMENT", Kind::MISUSE, "libcurl was called with a bad argument; correct the program")
        .prints(&[(STRERROR, "A libcurl function was given a bad argument")]),
    unused(44, "CURLE_OBSOLETE44", "libcurl does not use 44; check which program said it").aliases(&["CURLE_BAD_CALLING_ORDER"]),
    row(45, "CURLE_INTERFACE_FAILED", Kind::FAILED_PRECONDITION, "the interface or address to send from is not there; correct --interface")
        .advice(Advice::FIX_CONFIG).aliases(&["CURLE_HTTP_PORT_FAILED"]).prints(&[(STRERROR, "Failed binding local connection end")]),
    unused(46, "CURLE_OBSOLETE46", "libcurl does not use 46; check which program said it").aliases(&["CURLE_BAD_PASSWORD_ENTERED"]),
    handled(47, "CURLE_TOO_MANY_REDIRECTS", Kind::QUOTA_EXCEEDED, "the server sends from page to page without end; follow with -v, or raise --max-redirs")
        .origin(Origin::SERVER).prints(&[(STRERROR, "Number of redirects hit maximum amount")]),
    row(48, "CURLE_UNKNOWN_OPTION", Kind::UNSUPPORTED, "this libcurl does not know an option; take a newer one, or leave it out")
        .aliases(&["CURLE_UNKNOWN_TELNET_OPTION"]).prints(&[(STRERROR, "An unknown option was passed in to libcurl")]),
    row(49, "CURLE_SETOPT_OPTION_SYNTAX", Kind::INVALID_ARGUMENT, "the value of an option is malformed; correct it")
        .aliases(&["CURLE_TELNET_OPTION_SYNTAX"]).prints(&[(STRERROR, "Malformed option provided in a setopt")]),
    unused(50, "CURLE_OBSOLETE50", "libcurl does not use 50; check which program said it").aliases(&["CURLE_OBSOLETE"]),
    dial(51, "CURLE_OBSOLETE51", Kind::TLS, "the server's certificate is for another name, says a curl before 7.62; use a name that it has").retired(),
    link(52, "CURLE_GOT_NOTHING", Kind::CONNECTION_LOST, "the server closed the connection without an answer; read its log, and read back before repeating")
        .prints(&[(STRERROR, "Server returned nothing (no headers, no data)")]),
    row(53, "CURLE_SSL_ENGINE_NOTFOUND", Kind::NOT_FOUND, "there is no such engine of OpenSSL; install it, or correct --engine")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "SSL crypto engine not found")]),
    row(54, "CURLE_SSL_ENGINE_SETFAILED", Kind::TLS, "the engine of OpenSSL cannot be the default; check its configuration")
        .prints(&[(STRERROR, "Can not set SSL crypto engine as default")]),
    link(55, "CURLE_SEND_ERROR", Kind::CONNECTION_LOST, "the connection broke while the request was sent; read back before repeating")
        .prints(&[(STRERROR, "Failed sending data to the peer")]),
    link(56, "CURLE_RECV_ERROR", Kind::CONNECTION_LOST, "the connection broke while the answer was awaited or read; read back before repeating")
        .prints(&[(STRERROR, "Failure when receiving data from the peer")]),
    dial(56, "CURLE_RECV_ERROR", Kind::UNAVAILABLE, "the proxy refused to connect, or the link broke before the request; the text has the proxy's status")
        .context(NOT_SENT),
    unused(57, "CURLE_OBSOLETE57", "libcurl does not use 57; check which program said it").aliases(&["CURLE_SHARE_IN_USE"]),
    dial(58, "CURLE_SSL_CERTPROBLEM", Kind::TLS, "your own certificate or key cannot be used; check --cert and --key, and that they belong together")
        .origin(Origin::CLIENT).prints(&[(STRERROR, "Problem with the local SSL certificate")]),
    dial(59, "CURLE_SSL_CIPHER", Kind::TLS, "none of the ciphers that were named can be used; correct --ciphers")
        .origin(Origin::CLIENT).prints(&[(STRERROR, "Couldn't use specified SSL cipher")]),
    dial(60, "CURLE_PEER_FAILED_VERIFICATION", Kind::TLS, "the server's certificate or SSH key is not trusted; the text beside the number says why: issuer, name or date")
        .aliases(&["CURLE_SSL_CACERT", "CURLE_SSL_PEER_CERTIFICATE"])
        .prints(&[(STRERROR, "SSL peer certificate or SSH remote key was not OK")]),
    handled(61, "CURLE_BAD_CONTENT_ENCODING", Kind::PROTOCOL, "the answer is packed in a way that this libcurl cannot read; leave --compressed out")
        .prints(&[(STRERROR, "Unrecognized or bad HTTP Content or Transfer-Encoding")]),
    unused(62, "CURLE_OBSOLETE62", "the LDAP address is not valid, says a libcurl before 7.82; correct it").aliases(&["CURLE_LDAP_INVALID_URL"]),
    handled(63, "CURLE_FILESIZE_EXCEEDED", Kind::TOO_LARGE, "the answer is larger than --max-filesize; raise that")
        .prints(&[(STRERROR, "Maximum file size exceeded")]),
    dial(64, "CURLE_USE_SSL_FAILED", Kind::TLS, "TLS was demanded, and the server of FTP or mail offers none; switch it on there, or take the port for it")
        .aliases(&["CURLE_FTP_SSL_FAILED"]).prints(&[(STRERROR, "Requested SSL level failed")]),
    row(65, "CURLE_SEND_FAIL_REWIND", Kind::IO, "the data had to be sent once more, and its source cannot go back; send from a file, and read back")
        .origin(Origin::CLIENT).prints(&[(STRERROR, "Send failed since rewinding of the data stream failed")]),
    row(66, "CURLE_SSL_ENGINE_INITFAILED", Kind::TLS, "the engine of OpenSSL did not start; check its configuration and its device")
        .prints(&[(STRERROR, "Failed to initialise SSL crypto engine")]),
    server(67, "CURLE_LOGIN_DENIED", Kind::UNAUTHENTICATED, "the server refuses user or password; correct them").prints(&[(STRERROR, "Login denied")]),
    server(68, "CURLE_TFTP_NOTFOUND", Kind::NOT_FOUND, "the TFTP server has no such file; check its name and the server's folder").prints(&[(STRERROR, "TFTP: File Not Found")]),
    server(69, "CURLE_TFTP_PERM", Kind::PERMISSION_DENIED, "the TFTP server does not allow it; make the file readable for all there, or writable")
        .prints(&[(STRERROR, "TFTP: Access Violation")]),
    server(70, "CURLE_REMOTE_DISK_FULL", Kind::EXHAUSTED, "the disk of the server is full, and part of the file may be there; free some, and send it again")
        .effect(Effect::MAYBE_APPLIED).errno(Errno::ENOSPC).aliases(&["CURLE_TFTP_DISKFULL"]).prints(&[(STRERROR, "Disk full or allocation exceeded")]),
    server(71, "CURLE_TFTP_ILLEGAL", Kind::PROTOCOL, "the TFTP server does not know the operation; check its version").prints(&[(STRERROR, "TFTP: Illegal operation")]),
    server(72, "CURLE_TFTP_UNKNOWNID", Kind::SESSION_EXPIRED, "the TFTP server has forgotten the transfer; begin again").lost(Lost::NOTHING)
        .effect(Effect::MAYBE_APPLIED).prints(&[(STRERROR, "TFTP: Unknown transfer ID")]),
    server(73, "CURLE_REMOTE_FILE_EXISTS", Kind::ALREADY_EXISTS, "the file is on the server already, after a repeat perhaps by your first try; look, or take another name")
        .aliases(&["CURLE_TFTP_EXISTS"]).prints(&[(STRERROR, "Remote file already exists")]),
    server(74, "CURLE_TFTP_NOSUCHUSER", Kind::NOT_FOUND, "the TFTP server knows no such user; correct it").prints(&[(STRERROR, "TFTP: No such user")]),
    unused(75, "CURLE_OBSOLETE75", "libcurl does not use 75; check which program said it").aliases(&["CURLE_CONV_FAILED"]),
    unused(76, "CURLE_OBSOLETE76", "libcurl does not use 76; check which program said it").aliases(&["CURLE_CONV_REQD"]),
    dial(77, "CURLE_SSL_CACERT_BADFILE", Kind::TLS, "the file of CA certificates cannot be read; install ca-certificates, or correct --cacert")
        .origin(Origin::CLIENT).prints(&[(STRERROR, "Problem with the SSL CA cert (path? access rights?)")]),
    server(78, "CURLE_REMOTE_FILE_NOT_FOUND", Kind::NOT_FOUND, "the server has no such file; check the path").prints(&[(STRERROR, "Remote file not found")]),
    link(79, "CURLE_SSH", Kind::UNKNOWN, "SSH failed, and a file may be there in part; the text beside the number says more")
        .prints(&[(STRERROR, "Error in the SSH layer")]),
    // The transfer before it went well.
    row(80, "CURLE_SSL_SHUTDOWN_FAILED", Kind::CONNECTION_LOST, "the answer came whole, and only the end of TLS failed; harmless")
        .advice(Advice::NONE).effect(Effect::APPLIED).severity(Severity::INFO).prints(&[(STRERROR, "Failed to shut down the SSL connection")]),
    row(81, "CURLE_AGAIN", Kind::THROTTLED, "the raw socket has nothing yet; wait for it with poll(), then call again").errno(Errno::EAGAIN)
        .prints(&[(STRERROR, "Socket not ready for send/recv")]),
    dial(82, "CURLE_SSL_CRL_BADFILE", Kind::TLS, "the list of revoked certificates cannot be read; correct --crlfile")
        .origin(Origin::CLIENT).prints(&[(STRERROR, "Failed to load CRL file (path? access rights?, format?)")]),
    dial(83, "CURLE_SSL_ISSUER_ERROR", Kind::TLS, "the server's certificate is not from the issuer that was demanded; correct CURLOPT_ISSUERCERT, or find out who answers")
        .prints(&[(STRERROR, "Issuer check against peer certificate failed")]),
    server(84, "CURLE_FTP_PRET_FAILED", Kind::UNSUPPORTED, "the FTP server refuses PRET; leave --ftp-pret out").prints(&[(STRERROR, "FTP: The server did not accept the PRET command.")]),
    server(85, "CURLE_RTSP_CSEQ_ERROR", Kind::OUT_OF_SEQUENCE, "answers of RTSP come in another order; connect again")
        .effect(Effect::MAYBE_APPLIED).prints(&[(STRERROR, "RTSP CSeq mismatch or invalid CSeq")]),
    server(86, "CURLE_RTSP_SESSION_ERROR", Kind::SESSION_EXPIRED, "the RTSP server names another session; begin a new one")
        .effect(Effect::MAYBE_APPLIED).lost(Lost::SESSION).prints(&[(STRERROR, "RTSP session error")]),
    server(87, "CURLE_FTP_BAD_FILE_LIST", Kind::PROTOCOL, "the listing of the FTP server cannot be read; name the files yourself").prints(&[(STRERROR, "Unable to parse FTP file list")]),
    handled(88, "CURLE_CHUNK_FAILED", Kind::ABORTED, "a callback between two files reported a failure, and earlier files are done; see there")
        .advice(Advice::STOP).prints(&[(STRERROR, "Chunk callback failed")]),
    row(89, "CURLE_NO_CONNECTION_AVAILABLE", Kind::THROTTLED, "all connections that the program allows itself are in use; wait for one")
        .prints(&[(STRERROR, "The max connection limit is reached")]),
    dial(90, "CURLE_SSL_PINNEDPUBKEYNOTMATCH", Kind::TLS, "the server's key is not the pinned one; if it was changed there on purpose, pin the new one")
        .prints(&[(STRERROR, "SSL public key does not match pinned public key")]),
    dial(91, "CURLE_SSL_INVALIDCERTSTATUS", Kind::TLS, "the server gave no valid proof (OCSP) that its certificate is not revoked; switch stapling on there")
        .prints(&[(STRERROR, "SSL server certificate status verification FAILED")]),
    link(92, "CURLE_HTTP2_STREAM", Kind::CONNECTION_LOST, "the server ended this request of HTTP/2, and the number in brackets says why; read back before repeating")
        .lost(Lost::NOTHING).prints(&[(STRERROR, "Stream error in the HTTP/2 framing layer")]),
    row(93, "CURLE_RECURSIVE_API_CALL", Kind::MISUSE, "libcurl was called from its own callback; call it afterwards")
        .prints(&[(STRERROR, "API function called from within callback")]),
    row(94, "CURLE_AUTH_ERROR", Kind::UNAUTHENTICATED, "a function for the login failed, as of Kerberos; check its ticket")
        .prints(&[(STRERROR, "An authentication function returned an error")]),
    link(95, "CURLE_HTTP3", Kind::PROTOCOL, "the two sides no longer agree on HTTP/3; read back, and try --http2").prints(&[(STRERROR, "HTTP/3 error")]),
    dial(96, "CURLE_QUIC_CONNECT_ERROR", Kind::UNAVAILABLE, "no connection of QUIC could be made; the firewall may stop UDP: try --http2")
        .prints(&[(STRERROR, "QUIC connection error")]),
    dial(97, "CURLE_PROXY", Kind::UNAVAILABLE, "the SOCKS proxy did not connect; CURLINFO_PROXY_ERROR says why: login, address or its own network")
        .prints(&[(STRERROR, "proxy handshake error")]),
    dial(98, "CURLE_SSL_CLIENTCERT", Kind::UNAUTHENTICATED, "the server wants a certificate of yours; give --cert and --key").prints(&[(STRERROR, "SSL Client Certificate required")]),
    link(99, "CURLE_UNRECOVERABLE_POLL", Kind::INTERNAL, "poll() of the system failed, and the request is in doubt; look at errno").origin(Origin::HOST)
        .prints(&[(STRERROR, "Unrecoverable error in select/poll")]),
    row(100, "CURLE_TOO_LARGE", Kind::TOO_LARGE, "a value or a text is larger than libcurl takes; shorten it"),
    dial(101, "CURLE_ECH_REQUIRED", Kind::TLS, "an encrypted hello (ECH) was demanded, and the server offers none; allow it without"),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 35,
    name: "curl",
    system: "curl",
    space: "numbers",
    doc: "What a transfer of libcurl returns, a `CURLcode`.",
    decl: DomainDecl {
        source: "curl/curl.h 7.88.1, and of 8.22-rc",
        origin: Origin::CLIENT,
        rows: ROWS,
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
