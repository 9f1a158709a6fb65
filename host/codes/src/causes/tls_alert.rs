//! Causes of the alerts of TLS.

use super::{Cause, Known, cause, known};

const RFC: &str = "https://www.rfc-editor.org/rfc/rfc8446.html";
const CLIENT: &str = "https://docs.openssl.org/master/man1/openssl-s_client/";
const VERIFY: &str = "https://docs.openssl.org/master/man1/openssl-verification-options/";
const LEVELS: &str = "https://github.com/openssl/openssl/issues/17476";

const REFUSED: &str =
    "this alert comes from the side that refused: the certificate of the other one is not trusted";

#[rustfmt::skip]
const BROKER: Cause = cause("mosquitto's log: \"OpenSSL Error\"", "mosquitto_sub -h NAME -p 8883 --cafile CA.crt -t x",
    "a client does not trust this broker: give it the CA, and put the whole chain into certfile",
    "https://mosquitto.org/man/mosquitto-tls-7.html");
#[rustfmt::skip]
const SERVER: Cause = cause("a server of Go: \"TLS handshake error from\"", "",
    "a client refuses this server: give it the CA; of a webhook in Kubernetes renew its caBundle", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/");
#[rustfmt::skip]
const JAVA: Cause = cause("Java: \"PKIX path building failed\"", "keytool -list -cacerts -storepass changeit",
    "put the server's CA into the truststore: keytool -importcert", "https://docs.oracle.com/en/java/javase/21/docs/specs/man/keytool.html");
#[rustfmt::skip]
const CHAIN: Cause = cause("the server sends its certificate without the chain", "openssl s_client -connect HOST:443 -showcerts",
    "give the server the whole chain (fullchain.pem)", "https://nginx.org/en/docs/http/configuring_https_servers.html");
#[rustfmt::skip]
const SELF_SIGNED: Cause = cause("the certificate is self-signed, or of a company's own CA", "openssl verify -CAfile CA.pem CERT.pem",
    "add that CA to the trusted ones of the side that refuses, or send it the whole chain", VERIFY)
    .seen_in(&["certificate_unknown", "certificate unknown"]).perhaps();
#[rustfmt::skip]
const FILTER: Cause = cause("a filter of the network puts its own certificate in", "openssl s_client -connect HOST:443 shows another issuer",
    "trust the filter's CA, or leave it out for this host", VERIFY);

#[rustfmt::skip]
const NAMELESS: Cause = cause("nginx: \"handshaking to upstream\"", "openssl s_client -connect HOST:443 -servername NAME",
    "nginx sends no server name: proxy_ssl_server_name on; proxy_ssl_name sets another one", "https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_ssl_server_name").seen_in(&["alert...while ssl handshaking to upstream"]);
#[rustfmt::skip]
const SCANNER: Cause = cause("nginx: \"while SSL handshaking, client\"", "",
    "an old client or a scanner called: harmless, if your own clients work; else upgrade them", "https://nginx.org/en/docs/http/ngx_http_ssl_module.html#ssl_protocols").seen_in(&["alert...while ssl handshaking, client"]);

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["handshake_failure"], "both sides have nothing in common: no repeat helps", &[
        NAMELESS, SCANNER,
        cause("OpenSSL 3: \"legacy renegotiation disabled\"", "",
            "upgrade the server; Options = UnsafeLegacyServerConnect weakens TLS: only for this one program",
            "https://docs.openssl.org/master/man3/SSL_CTX_set_options/"),
        cause("OpenSSL: \"wrong signature type\"", "", "the server signs with SHA-1: upgrade it; @SECLEVEL=0 weakens TLS: only for this one program", LEVELS).seen_in(&["wrong_signature_type", "legacy sigalg"]),
        cause("no server name, or no common cipher; SSLv3 is not meant", "openssl s_client -connect HOST:443 -servername HOST",
            "send the name (SNI: SSL_set_tlsext_host_name); upgrade the older side; or give a client certificate", "https://github.com/openssl/openssl/issues/17039").seen_in(&["sslv3 alert handshake failure"]).perhaps(),
        cause("the server wants a client certificate", "openssl s_client shows \"Acceptable client certificate\"",
            "give the client certificate and key", "https://github.com/google/conscrypt/issues/777").seen_in(&["no_client_certificate_provided"]),
        cause("a server's log: \"no shared cipher\"", "openssl s_client -connect HOST:PORT",
            "an old client or a scanner: harmless; if all clients fail, the server has not loaded its certificate", LEVELS)
            .seen_in(&["no cipher suites in common", "no available authentication scheme"]),
        cause("Go: \"tls: handshake failure\"", "openssl s_client -connect HOST:443 -tls1_2", "the server wants a client certificate, or has old ciphers only: upgrade it", "https://go.dev/doc/godebug").perhaps(),
        cause("one side is old", "openssl s_client -connect HOST:443 -tls1_2",
            "upgrade it; Java 8: to its newest update, or -Dhttps.protocols=TLSv1.2", LEVELS).seen_in(&["sslv3_alert_handshake_failure", "handshake_failure", "handshakefailure"]).perhaps(),
    ]),
    known(&["unsupported_extension"], "", &[
        cause("Java 11 and 12: \"extension (5) should not be presented\"", "java -version",
            "a fault of that Java with TLS 1.3: upgrade it, or start with -Djdk.tls.client.protocols=TLSv1.2",
            "https://github.com/kubernetes-client/java/issues/854"),
    ]),
    known(&["insufficient_security"], "", &[
        cause("\"dh key too small\"", "openssl s_client -connect HOST:443",
            "the server's parameters are old: renew them there; @SECLEVEL=1 weakens TLS: only for this client", LEVELS),
    ]),
    known(&["unrecognized_name"], "", &[
        NAMELESS,
        cause("the client sends no server name, or another one", "openssl s_client -connect HOST:443 -servername NAME",
            "send the certificate's name (SNI: SSL_set_tlsext_host_name); or add the name to the server", CLIENT).seen_in(&["unrecognized"]).perhaps(),
        cause("cloudflared: \"reach the origin service\"", "",
            "set originServerName to the name of the origin's certificate", "https://developers.cloudflare.com/cloudflare-one/connections/connect-networks/configure-tunnels/origin-configuration/"),
    ]),
    known(&["certificate_required"], "", &[
        cause("the server wants a client certificate", "", "give the client certificate and key", RFC),
    ]),
    known(&["unknown_ca"], REFUSED, &[
        SERVER, BROKER, JAVA, CHAIN, SELF_SIGNED, FILTER,
        cause("Erlang, Elixir: \"generated CLIENT ALERT\"", "openssl s_client -connect HOST:443 -showcerts",
            "this side does not trust the server: set cacerts or cacertfile; let the server send its whole chain", "https://github.com/elixir-mint/mint/issues/337"),
        cause("curl, as a client: \"OpenSSL SSL_read\"", "", "the server does not trust your client certificate: give it that CA, or take one of its CA", "https://github.com/openssl/openssl/issues/17519"),
    ]),
    known(&["bad_certificate", "certificate_unknown"], REFUSED, &[
        SERVER,
        cause("it is for another name", "the log says \"valid for\", \"match\", \"alternative name\"",
            "connect by a name that it has, or make one that has this name too", "https://www.rfc-editor.org/rfc/rfc9525.html"),
        cause("this side is a client", "the server's log", "the server wants a client certificate, of a CA that it trusts: give certificate and key", RFC)
            .seen_in(&["\": remote error", "authentication handshake failed", "i/o error on", "ssl: sslv3_alert_bad_certificate"]).perhaps(),
        BROKER, JAVA, CHAIN, SELF_SIGNED, FILTER,
    ]),
    known(&["certificate_expired"], "the certificate has to be renewed", &[
        cause("its time has run out", "openssl x509 -noout -enddate -in CERT.pem",
            "renew it, then reload the server: it keeps the old one in memory", "https://eff-certbot.readthedocs.io/en/stable/using.html"),
        cause("the certificate is good", "date", "the clock of the side that refuses is wrong: set it", VERIFY),
    ]),
    known(&["protocol_version"], "", &[
        cause("one side knows only TLS 1.0 or 1.1", "openssl s_client -connect HOST:443 -tls1_2",
            "upgrade it; MinProtocol and @SECLEVEL=0 on the newer side weaken TLS: only for this one program", LEVELS)
            .seen_in(&["protocol", "versions"]).perhaps(),
        cause("Java: \"No appropriate protocol\"", "java -version", "the program asks for TLS 1.0 or 1.1, which Java has off: set TLSv1.2 there, or upgrade its driver",
            "https://www.java.com/en/configure_crypto.html").perhaps(),
        cause(".NET: \"SSL/TLS secure channel\"", "", "set ServicePointManager.SecurityProtocol to Tls12, or build for .NET 4.7 or newer",
            "https://learn.microsoft.com/en-us/dotnet/framework/network-programming/tls").perhaps(),
        cause("the port speaks something else", "curl -v http://HOST:PORT", "correct the port, or leave TLS out", CLIENT),
        SCANNER, NAMELESS,
    ]),
    known(&["no_application_protocol"], "", &[
        cause("the client wants HTTP/2 or gRPC, the server has HTTP/1 only", "openssl s_client -connect HOST:443 -alpn h2",
            "switch HTTP/2 on in the server or in the proxy before it", "https://www.rfc-editor.org/rfc/rfc7301.html"),
    ]),
    known(&["bad_record_mac"], "", &[
        cause("processes or threads share one connection", "",
            "open one in each, after fork", "https://github.com/celery/celery/issues/2760").seen_in(&["psycopg", "celery", "multiprocessing", "gunicorn", "uwsgi"]).perhaps(),
        cause("large transfers fail, others do not", "", "a network card or filter changes bytes: switch offloading off, to see", RFC),
    ]),
    known(&["unsupported_certificate"], "", &[
        cause("the certificate is not for this use", "openssl x509 -noout -ext extendedKeyUsage -in CERT.pem",
            "issue it with extendedKeyUsage = clientAuth for a client, serverAuth for a server", "https://www.rfc-editor.org/rfc/rfc5280#section-4.2.1.12"),
    ]),
    known(&["decrypt_error"], "", &[
        cause("the key does not belong to the certificate", "openssl x509 -noout -pubkey -in CERT.pem",
            "compare with openssl pkey -pubout -in KEY.pem; install the pair that belongs together", RFC),
    ]),
    known(&["internal_error"], "", &[
        NAMELESS,
        cause("the server has no certificate for this name", "the server's log",
            "connect by a name that it has, not by address; or make the certificate",
            "https://github.com/caddyserver/caddy/issues/7417").seen_in(&["tlsv1", "tls: internal error"]).perhaps(),
    ]),
    known(&["close_notify"], "", &[
        cause("the other end has finished", "", "harmless: connect again when you need it", RFC),
    ]),
    known(&["decode_error", "illegal_parameter", "unexpected_message"], "", &[
        cause("one side has a fault in its TLS, or a box between", "openssl s_client -connect HOST:443 -tls1_2",
            "upgrade the older side; a filter or balancer between may choke on large hellos: leave it out", RFC),
        SCANNER,
    ]),
    known(&["access_denied"], "", &[
        cause("the server knows the certificate, and refuses it", "the server's log", "allow this client there, or a filter blocks the site: ask who runs the network", RFC),
    ]),
    known(&["certificate_revoked"], REFUSED, &[
        cause("its CA has taken the certificate back", "openssl x509 -noout -serial -in CERT.pem", "get a new certificate, with a new key", RFC),
    ]),
    known(&["inappropriate_fallback"], "", &[
        cause("the client tried again with an older TLS", "", "the first try failed for another reason: look for that; upgrade the client", "https://www.rfc-editor.org/rfc/rfc7507.html"),
    ]),
    known(&["unknown_psk_identity"], "", &[
        cause("the server has no key of this name", "the server's log", "correct identity and key on both sides", "https://www.rfc-editor.org/rfc/rfc4279.html"),
    ]),
    known(&["user_canceled"], "", &[
        cause("the other end gave up the handshake", "", "harmless: try again; some clients send it at every end", RFC),
    ]),
    known(&["no_renegotiation"], "", &[
        cause("one side wanted new keys in the midst", "", "a server that asks for a certificate late: ask at once, or take TLS 1.3", RFC),
        cause("Go: \"local error\"", "", "set Renegotiation: tls.RenegotiateOnceAsClient in the client's tls.Config", "https://pkg.go.dev/crypto/tls#RenegotiationSupport"),
    ]),
    // Within the handshake nobody has finished, and nothing is shared or large.
    known(&["close_notify@1", "bad_record_mac@1"], "", &[]),
];
