//! Causes of refused certificates.

use super::{Cause, Known, cause, known};

const VERIFY: &str = "https://docs.openssl.org/master/man1/openssl-verification-options/";
const CLIENT: &str = "https://docs.openssl.org/master/man1/openssl-s_client/";
const CHAIN: &str = "https://nginx.org/en/docs/http/configuring_https_servers.html";

#[rustfmt::skip]
const DATABASE: Cause = cause("a hosted database has a CA of its own", "", "download the provider's CA, and give it to the driver: sslrootcert, ssl.ca", "https://node-postgres.com/features/ssl")
    .seen_in(&["node_modules/pg", "postgres", "sequelize", "mysql", "rds.amazonaws", "supabase", "typeorm", "prisma"]).perhaps();

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY", "X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE",
        "X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT"], "no repeat helps: one side's certificates have to change", &[
        cause("the server sends its certificate without the chain", "openssl s_client -connect HOST:443 -showcerts",
            "give the server the whole chain (fullchain.pem); a CA of your own: NODE_EXTRA_CA_CERTS", CHAIN).seen_in(&["unable to verify the first certificate", "unable_to_verify_leaf"]).perhaps(),
        cause("a company's own CA, or a filter that opens TLS", "openssl s_client -connect HOST:443 shows its issuer",
            "add that CA: update-ca-certificates, SSL_CERT_FILE, NODE_EXTRA_CA_CERTS, REQUESTS_CA_BUNDLE", VERIFY).seen_in(&["issuer"]).perhaps(),
        cause("Java: \"PKIX path building failed\"", "keytool -list -cacerts -storepass changeit",
            "put the CA into the truststore: keytool -importcert -cacerts",
            "https://docs.oracle.com/en/java/javase/21/docs/specs/man/keytool.html").perhaps(),
        cause("no list of CAs, as in a small container, or a private CA", "ls /etc/ssl/certs",
            "install ca-certificates in the image; add a CA of your own there, or by SSL_CERT_FILE", "https://github.com/google/go-github/issues/1049").seen_in(&["x509:", "\": x509", "\": tls:", "verification failed. CAfile: none"]).perhaps(),
        cause("PHP: \"cURL error 60\"", "php -i | grep cafile", "set curl.cainfo and openssl.cafile in php.ini to a current cacert.pem", "https://www.php.net/manual/en/curl.configuration.php").perhaps(),
        cause("Python: \"urlopen error\"", "", "on a Mac run Install Certificates.command; else install ca-certificates, or set SSL_CERT_FILE", "https://docs.python.org/3/using/mac.html").seen_in(&["(_ssl.c"]).perhaps(),
        cause("rustls: \"UnknownIssuer\"", "", "the program has its own list of CAs: let it take the system's (uv: --native-tls), or SSL_CERT_FILE", "https://docs.astral.sh/uv/reference/environment/").perhaps(),
        cause("nginx: \"handshaking to upstream\"", "", "name the upstream's CA in proxy_ssl_trusted_certificate, and raise proxy_ssl_verify_depth", "https://nginx.org/en/docs/http/ngx_http_proxy_module.html"),
        cause("nginx: \"client SSL certificate verify\"", "", "put the client's CA with its chain into ssl_client_certificate, and raise ssl_verify_depth", "https://nginx.org/en/docs/http/ngx_http_ssl_module.html")
            .seen_in(&["client SSL certificate verify error: ({}:unable to"]),
        DATABASE,
        cause("Android: \"Trust anchor\"", "openssl s_client -connect HOST:443 -showcerts",
            "let the server send its whole chain; a CA of your own belongs into network_security_config.xml", "https://developer.android.com/privacy-and-security/security-ssl"),
        cause("Traefik: \"traefik\", \"httputil/proxy\"", "", "give it the service's CA: serversTransport.rootCAs; insecureSkipVerify leaves the check out",
            "https://doc.traefik.io/traefik/routing/services/#serverstransport").perhaps(),
        cause("Python's requests: \"HTTPSConnectionPool\"", "python3 -m certifi",
            "REQUESTS_CA_BUNDLE=CA.pem for a company's filter; pip install -U certifi for an old list", "https://requests.readthedocs.io/en/latest/user/advanced/#ssl-cert-verification").seen_in(&["requests.exceptions"]).perhaps(),
        cause("the CA was made anew: \"possibly because of\"", "openssl verify -CAfile CA.pem CERT.pem",
            "this side still trusts the old CA of the same name: copy the new one, or the new kubeconfig", "https://github.com/golang/go/issues/16763"),
    ]),
    known(&["X509_V_ERR_UNSPECIFIED"], "no repeat helps: one side's certificates have to change", &[
        cause("Android: \"Chain validation failed\"", "", "the clock of the device is wrong, or the certificate has run out", "https://developer.android.com/privacy-and-security/security-ssl").seen_in(&["Could not validate certificate"]),
        cause("PHP: \"file_get_contents\", \"fopen(\"", "php -i | grep cafile",
            "install ca-certificates, or set openssl.cafile in php.ini to a current cacert.pem", "https://www.php.net/manual/en/openssl.configuration.php").perhaps(),
        cause("Ruby: \"SSL_connect returned\"", "ruby -ropenssl -e 'p OpenSSL::X509::DEFAULT_CERT_FILE'",
            "Ruby finds no CAs: install ca-certificates, set SSL_CERT_FILE, or upgrade Ruby", "https://docs.ruby-lang.org/en/master/OpenSSL/SSL/SSLContext.html").perhaps(),
        cause("rustls: \"UnsupportedCertVersion\"", "openssl x509 -noout -text -in CERT.pem", "the certificate is of version 1: issue it anew, with a subjectAltName", "https://github.com/stalwartlabs/stalwart/issues/1326"),
        cause("Go: \"negative serial number\"", "", "issue the certificate anew; until then GODEBUG=x509negativeserial=1", "https://go.dev/doc/godebug"),
        cause("Python: \"_ssl.c\"", "ls /etc/ssl/certs; python3 -m certifi",
            "Python finds no CAs: install ca-certificates; on a Mac run Install Certificates.command", "https://docs.python.org/3/library/ssl.html").perhaps(),
        cause("rustls: \"BadDER\"", "openssl x509 -noout -text -in CERT.pem", "rustls cannot read it, mostly one of version 1: issue it anew, with a subjectAltName", "https://github.com/seanmonstar/reqwest/issues/1210").perhaps(),
        cause("the CA is not known here, or the chain is not whole", "openssl s_client -connect HOST:443 -showcerts",
            "install ca-certificates; add a company's CA; let the server send its whole chain", VERIFY).seen_in(&["verify", "peer not authenticated", "condasslerror", "remote certificate is invalid"]).perhaps(),
        cause("OkHttp: \"pinning failure\"", "", "the server has a new key, or a proxy is between: if the key is right, add its hash to the app", "https://square.github.io/okhttp/features/https/"),
        cause("a Mac: \"not standards compliant\"", "", "issue it for at most 825 days, with subjectAltName and extendedKeyUsage = serverAuth", "https://support.apple.com/en-us/103769"),
    ]),
    known(&["X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT", "X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN"], "", &[
        cause("the server has a certificate made for tests", "openssl s_client -connect HOST:443",
            "trust this very certificate, or get one of a CA: Let's Encrypt, your company's", VERIFY),
        cause("a company's own CA, or a filter that opens TLS", "openssl s_client -connect HOST:443 shows its issuer",
            "trust that CA: NODE_EXTRA_CA_CERTS, REQUESTS_CA_BUNDLE, git's http.sslCAInfo, SSL_CERT_FILE", VERIFY).seen_in(&["chain"]).perhaps(),
        cause("rustls: \"CaUsedAsEndEntity\"", "openssl x509 -noout -text -in CERT.pem", "to trust it is not enough: issue the server a certificate with CA:FALSE, signed by your CA",
            "https://github.com/chirpstack/chirpstack/issues/569"),
        DATABASE,
    ]),
    known(&["X509_V_ERR_CERT_HAS_EXPIRED"], "the certificate has to be renewed", &[
        cause("its time has run out", "openssl s_client -connect HOST:443 shows NotAfter",
            "renew it, then reload the server: it keeps the old one in memory",
            "https://eff-certbot.readthedocs.io/en/stable/using.html"),
        cause("another one of the chain has expired, or an old root", "openssl s_client -connect HOST:443 -showcerts",
            "send the CA's current chain; update ca-certificates on the old machine",
            "https://letsencrypt.org/docs/dst-root-ca-x3-expiration-september-2021/"),
        cause("the certificate is good", "date", "the clock here is wrong: set it", VERIFY),
    ]),
    known(&["X509_V_ERR_CERT_NOT_YET_VALID"], "", &[
        cause("the clock here is behind, as on a device after its start", "date", "set it by NTP before the first connection", VERIFY),
        cause("the certificate was made a minute ago", "openssl x509 -noout -startdate -in CERT.pem",
            "align the clocks of both machines, or issue it from an hour before", VERIFY),
    ]),
    known(&["X509_V_ERR_HOSTNAME_MISMATCH", "X509_V_ERR_IP_ADDRESS_MISMATCH"], "", &[
        cause("you connect by address, or by a short name", "openssl x509 -noout -ext subjectAltName -in CERT.pem",
            "connect by a name under Subject Alternative Name, or issue it with subjectAltName = IP:ADDRESS", CLIENT).seen_in(&["ip sans", "matching ip address", "ip address mismatch", "altnames: ip:", "target ipv"]),
        cause("the certificate has its name in CN alone", "no line Subject Alternative Name in it",
            "issue it with subjectAltName = DNS:NAME (IP:ADDRESS for an address)", "https://github.com/golang/go/issues/39568").seen_in(&["no subject alternative names present", "legacy common name", "subjectaltname is missing", "not valid for any names"]),
        cause("Traefik: \"httputil/proxy\"", "", "set serverName in the serversTransport to a name in the certificate",
            "https://doc.traefik.io/traefik/routing/services/#serverstransport"),
        cause("ingress-nginx: \"valid for ingress.local\"", "", "it has no certificate for this host: name the host and a Secret under tls in the Ingress", "https://kubernetes.github.io/ingress-nginx/user-guide/tls/"),
        cause("another site answers", "openssl s_client -connect HOST:443 -servername HOST",
            "let the client send the server name; add the site to the server", CLIENT),
    ]),
    known(&["X509_V_ERR_CA_CERT_MISSING_KEY_USAGE", "X509_V_ERR_MISSING_AUTHORITY_KEY_IDENTIFIER", "X509_V_ERR_CA_BCONS_NOT_CRITICAL",
        "X509_V_ERR_MISSING_SUBJECT_KEY_IDENTIFIER", "X509_V_ERR_EMPTY_SUBJECT_ALT_NAME", "X509_V_ERR_AUTHORITY_KEY_IDENTIFIER_CRITICAL"], "", &[
        cause("it came with Python 3.13", "python3 -VV",
            "issue the CA anew: critical,CA:TRUE; critical,keyCertSign,cRLSign; or clear VERIFY_X509_STRICT",
            "https://docs.python.org/3/library/ssl.html").seen_in(&["_ssl.c"]).perhaps(),
    ]),
    known(&["X509_V_ERR_EE_KEY_TOO_SMALL", "X509_V_ERR_CA_KEY_TOO_SMALL", "X509_V_ERR_CA_MD_TOO_WEAK"], "", &[
        cause("an old CA, on a new machine", "openssl x509 -noout -text -in CERT.pem",
            "issue with RSA 2048 and SHA-256; @SECLEVEL=0 weakens TLS: only for this one program",
            "https://github.com/openssl/openssl/issues/17476"),
    ]),
    known(&["X509_V_ERR_UNABLE_TO_GET_CRL"], "", &[
        cause("Ruby: \"SSL_connect returned\"", "ruby -ropenssl -e 'p OpenSSL::VERSION'", "a fault beside OpenSSL 3.6: upgrade the gem openssl, to 3.3.1 or newer",
            "https://github.com/ruby/openssl/issues/949"),
        cause("Windows: \"revocation\"", "",
            "open the way to the CA's list; unchecked: --ssl-revoke-best-effort, http.schannelCheckRevoke false", "https://curl.se/docs/manpage.html").seen_in(&["crypt_e_no_revocation_check", "crypt_e_revocation_offline", "0x80092012", "0x80092013", "schannel"]),
        cause("the list of the CA was never loaded", "openssl x509 -noout -text: CRL Distribution Points",
            "load the current list of the issuer, or leave crl_check out", VERIFY),
    ]),
    known(&["X509_V_ERR_APPLICATION_VERIFICATION"], "", &[
        cause("Dart, Flutter: \"handshake.cc\"", "openssl s_client -connect HOST:443 -showcerts",
            "the system does not trust it: let the server send its whole chain, or install its CA on the device", "https://api.dart.dev/dart-io/SecurityContext-class.html").perhaps(),
    ]),
    known(&["X509_V_ERR_STORE_LOOKUP"], "", &[
        cause("a small container has no certificates at all", "ls /etc/ssl/certs",
            "install ca-certificates in the image", "https://pkg.go.dev/crypto/x509#SystemCertPool").seen_in(&["no roots provided"]),
    ]),
    known(&["X509_V_ERR_INVALID_PURPOSE"], "", &[
        cause("the certificate is for servers, and a client shows it", "openssl x509 -noout -ext extendedKeyUsage -in CERT.pem",
            "issue it with extendedKeyUsage = clientAuth, for a server with serverAuth", "https://www.rfc-editor.org/rfc/rfc5280#section-4.2.1.12"),
    ]),
    known(&["X509_V_ERR_CERT_REVOKED"], "no repeat helps: the certificate has to be replaced", &[
        cause("its CA has taken it back", "openssl s_client -connect HOST:443 -status", "get a new certificate, with a new key", VERIFY),
    ]),
    known(&["X509_V_ERR_CRL_HAS_EXPIRED"], "", &[
        cause("the list of revoked certificates was not renewed", "openssl crl -noout -nextupdate -in CRL.pem",
            "make and copy a new list: openssl ca -gencrl, easyrsa gen-crl; OpenVPN: crl-verify FILE", VERIFY),
    ]),
    known(&["X509_V_ERR_INVALID_CA", "X509_V_ERR_INVALID_NON_CA", "X509_V_ERR_KEYUSAGE_NO_CERTSIGN"], "", &[
        cause("the certificate that signed is no CA", "openssl x509 -noout -text -in CA.pem",
            "issue the CA anew with basicConstraints = critical,CA:TRUE and keyUsage = keyCertSign", "https://www.rfc-editor.org/rfc/rfc5280#section-4.2.1.9"),
    ]),
    known(&["X509_V_ERR_CERT_SIGNATURE_FAILURE"], "", &[
        cause("another CA of the same name signed it", "openssl verify -CAfile CA.pem CERT.pem",
            "the CA was made anew: copy the new one to the side that refuses", VERIFY),
    ]),
    known(&["X509_V_ERR_CERT_UNTRUSTED", "X509_V_ERR_CERT_REJECTED"], "", &[
        cause("the CA is known here, and not for this use", "openssl x509 -noout -purpose -in CA.pem", "if it is your own, trust it for this use as well: openssl x509 -addtrust serverAuth", VERIFY),
    ]),
    known(&["X509_V_ERR_OCSP_NO_RESPONSE", "X509_V_ERR_OCSP_HAS_EXPIRED"], "", &[
        cause("the server sends no fresh word of its CA", "openssl s_client -connect HOST:443 -status",
            "switch stapling on there, or issue without must-staple; Let's Encrypt has no OCSP since 2025", "https://letsencrypt.org/2024/12/05/ending-ocsp/"),
    ]),
];
