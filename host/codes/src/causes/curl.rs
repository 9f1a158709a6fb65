//! Causes of the errors of libcurl.

use super::{Cause, Known, cause, known};

const EVERYTHING: &str = "https://everything.curl.dev/cmdline/exitcode.html";
const CERTS: &str = "https://curl.se/docs/sslcerts.html";
const DROPPED: Cause = cause(
    "no connection is made: a firewall drops it",
    "nc -vz HOST PORT",
    "open the port, or correct the address; in a company give the proxy",
    EVERYTHING,
)
.seen_in(&["connection timed out after", "ssl connection timeout", "with 0 out of 0 bytes received"])
.perhaps();

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["CURLE_URL_MALFORMAT"], "", &[
        cause("a shell has cut the address at & or ?", "echo what curl was given", "put the address into single quotes", EVERYTHING),
        cause("a variable in it is empty", "the same with -v", "set it", EVERYTHING),
        cause("\"brace\", \"bad range\", \"bracket\"", "", "curl takes [ ] { } for a list: give -g; cmd of Windows knows no single quotes around JSON", EVERYTHING),
    ]),
    known(&["CURLE_COULDNT_RESOLVE_HOST"], "", &[
        cause("within a container the name of the machine is unknown", "getent hosts NAME, in the container", "use the name of the service, and one network for both",
            "https://docs.docker.com/compose/how-tos/networking/"),
        cause("the name is misspelt, or DNS is away", "getent hosts NAME", "correct the name, or /etc/resolv.conf", EVERYTHING),
    ]),
    known(&["CURLE_COULDNT_CONNECT"], "", &[
        cause("nothing listens there", "ss -ltn, on the server", "start the server; within a container let it listen on 0.0.0.0", EVERYTHING).seen_in(&["couldn't connect to server", "connection refused"]).perhaps(),
        cause("localhost within a container is the container", "", "use the name of the other container, or host.docker.internal",
            "https://docs.docker.com/desktop/features/networking/"),
        cause("a proxy: \"https://...connect to 127.0.0.1 port\"", "env | grep -i proxy; git config --get http.proxy", "a proxy is set that does not run: start it, or unset https_proxy and http.proxy of git", EVERYTHING).seen_in(&["127.0.0.1 port 7890...connect to server", "127.0.0.1 port 1080...connect to server"]).perhaps(),
    ]),
    known(&["CURLE_WRITE_ERROR"], "", &[
        cause("the reader of a pipe has ended, as head does", "curl ... | head", "harmless: write to a file first, or use -s", EVERYTHING),
        cause("the disk is full, or the folder not writable", "df -h .; ls -ld .", "free space, or take another folder with -o", EVERYTHING),
    ]),
    known(&["CURLE_SSL_CONNECT_ERROR"], "", &[
        cause("a firewall or proxy between cuts the handshake", "openssl s_client -connect HOST:443", "try another network; correct or unset https_proxy; in a VPN lower the MTU", EVERYTHING).seen_in(&["SSL_ERROR_SYSCALL", "reset by peer", "unexpected eof"]).perhaps(),
        cause("the port speaks no TLS: \"wrong version number\"", "curl -I http://HOST:PORT", "take the right port, or http://", EVERYTHING),
        cause("one side has only old TLS: \"unsupported protocol\"", "openssl s_client -connect HOST:443", "update the older side", EVERYTHING),
    ]),
    known(&["CURLE_GOT_NOTHING"], "", &[
        cause("the program behind the port is not ready or crashed", "its log, at the same second", "wait until it is up, or mend it", EVERYTHING),
        cause("http:// to a port that wants TLS", "curl -kI https://HOST:PORT", "use https://", EVERYTHING),
    ]),
    known(&["CURLE_PEER_FAILED_VERIFICATION"], "", &[
        cause("no CA certificates: \"unable to get local issuer\"", "ls /etc/ssl/certs", "install ca-certificates", CERTS).perhaps(),
        cause("a company's proxy signs by itself", "curl -kvI https://HOST: issuer", "add its certificate to those of the system", CERTS),
    ]),
    known(&["CURLE_RECV_ERROR"], "", &[
        cause("the proxy refuses: \"from proxy after CONNECT\"", "the status in the text", "407: give --proxy-user; 403: ask who runs the proxy", EVERYTHING),
        cause("HTTP/3: \"ngtcp2\"", "curl --http2 -v URL", "the server ended the connection of HTTP/3: use HTTP/2; upgrade curl", "https://curl.se/docs/http3.html"),
        cause("the server or a firewall cut the connection", "its log, at the same second", "a size or time limit is the usual cause", EVERYTHING).seen_in(&["recv failure"]).perhaps(),
    ]),
    known(&["CURLE_HTTP2_STREAM"], "", &[
        cause("a proxy or the server ends long or large transfers", "the same with --http1.1, if it only reads", "raise its limit: keepalive_requests, proxy_read_timeout of nginx", EVERYTHING),
    ]),
    known(&["CURLE_OPERATION_TIMEDOUT"], "", &[
        cause("the answer takes longer than curl waits", "curl -w '%{time_connect} %{time_total}'",
            "raise --max-time (CURLOPT_TIMEOUT, timeout of Guzzle), or let the server answer faster", EVERYTHING).seen_in(&["with 0 bytes received", "bytes received"]).perhaps(),
        DROPPED,
        cause("\"Operation too slow\"", "", "the transfer stalls: take another mirror or network; --speed-time says how long curl waits", EVERYTHING),
    ]),
    known(&["CURLE_OPERATION_TIMEDOUT@1"], "", &[
        DROPPED,
        cause("\"Resolving timed out\"", "getent hosts NAME", "the name server does not answer: correct /etc/resolv.conf, or the DNS of the container", EVERYTHING),
    ]),
    known(&["CURLE_PARTIAL_FILE"], "", &[
        cause("the connection broke in a long download", "the same with --http1.1, if it only reads",
            "go on with -C -; a proxy between may have a time limit", EVERYTHING),
    ]),
    known(&["CURLE_SEND_ERROR"], "", &[
        cause("HTTP/3: \"ngtcp2\"", "curl --http2 -v URL",
            "UDP is blocked, or the server has no HTTP/3: use --http2, or let UDP 443 pass", "https://curl.se/docs/http3.html"),
    ]),
    known(&["CURLE_UNSUPPORTED_PROTOCOL"], "", &[
        cause("quotes or a space stand before http", "echo what curl was given", "take them out of the address; a variable may hold them", EVERYTHING).seen_in(&["'http...not supported", "protocol \" http"]),
        cause("this curl was built without it", "curl -V lists the protocols", "install a whole curl", EVERYTHING).seen_in(&["libcurl"]).perhaps(),
        cause("\"Received HTTP/0.9\"", "", "the port speaks no HTTP/1: for gRPC give --http2-prior-knowledge; else correct the port", EVERYTHING),
    ]),
    known(&["CURLE_COULDNT_RESOLVE_PROXY"], "", &[
        cause("the proxy's name is unknown here", "env | grep -i proxy", "correct or unset http_proxy and https_proxy", EVERYTHING),
    ]),
    known(&["CURLE_WEIRD_SERVER_REPLY"], "", &[
        cause("the port speaks no HTTP, or an old form of it", "nc HOST PORT", "take the right port; --http0.9 allows a bare answer", EVERYTHING).seen_in(&["http/0.9"]),
    ]),
    known(&["CURLE_HTTP_RETURNED_ERROR"], "", &[
        cause("-f was given, and the server answered with an error", "the same with -v and without -f, if it only reads", "do what the status says: 401 a login, 404 another address", EVERYTHING),
    ]),
    known(&["CURLE_READ_ERROR"], "", &[
        cause("the file to send cannot be read", "ls -l FILE", "correct the name after @ or -T; the user of a service may not read it", EVERYTHING),
    ]),
    known(&["CURLE_TOO_MANY_REDIRECTS"], "", &[
        cause("the site sends back and forth", "curl -sIL URL | grep -i location", "a login or cookie is missing: -c FILE -b FILE; or http and https send to each other", EVERYTHING),
    ]),
    known(&["CURLE_SSL_CERTPROBLEM"], "", &[
        cause("the client certificate cannot be used", "openssl x509 -in CERT.pem; openssl pkey -noout -in KEY.pem", "give --cert and --key as PEM, both of one pair, with the right passphrase", EVERYTHING),
    ]),
    known(&["CURLE_SSL_CIPHER"], "", &[
        cause("a name in --ciphers is unknown here", "openssl ciphers -v", "correct it: OpenSSL, GnuTLS and NSS have names of their own", EVERYTHING),
    ]),
    known(&["CURLE_BAD_CONTENT_ENCODING"], "", &[
        cause("the answer is packed in another way than it says", "curl -v: content-encoding", "leave --compressed out; the server packs twice or wrongly", EVERYTHING),
    ]),
    known(&["CURLE_LOGIN_DENIED"], "", &[
        cause("user or password is wrong", "the same with -v", "correct them; mail of Google wants an app password", EVERYTHING),
    ]),
    known(&["CURLE_SSL_CACERT_BADFILE"], "", &[
        cause("the file of CAs is missing or cannot be read", "curl-config --ca; ls -l FILE", "install ca-certificates; correct --cacert, CURL_CA_BUNDLE or curl.cainfo of PHP", CERTS).seen_in(&["error setting certificate"]),
    ]),
    known(&["CURLE_SSL_PINNEDPUBKEYNOTMATCH"], "", &[
        cause("the server has another key than the one noted", "openssl s_client -connect HOST:443", "note the new one, if the change is right; else somebody is between", EVERYTHING),
    ]),
    known(&["CURLE_PROXY"], "", &[
        cause("the proxy refused or broke off", "curl -v: CONNECT", "correct the kind (http://, socks5h://), user and password of the proxy", EVERYTHING),
    ]),
    known(&["CURLE_HTTP3", "CURLE_QUIC_CONNECT_ERROR"], "", &[
        cause("UDP 443 is blocked, or the server has no HTTP/3", "curl --http2 URL", "use --http2, or let UDP 443 pass", "https://curl.se/docs/http3.html"),
    ]),
];
