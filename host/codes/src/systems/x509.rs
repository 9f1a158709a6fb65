//! Why a certificate was refused: the reasons of OpenSSL, and what other libraries print for each.
//!
//! Whoever refuses says it in its own log, with one of these codes. The other end gets an alert of TLS, which says less:
//! [`tls_alert`](crate::tls_alert). Go, rustls, GnuTLS and mbedTLS have fewer reasons, and each stands with the nearest of
//! OpenSSL's. Go has one text for a certificate that has expired and for one that is not valid yet: that of 10.
//!
//! Nothing of a request was sent: the certificate comes first. With TLS 1.3 a client may have sent its request before the
//! server refuses the client's certificate; the server does not read it.
//!
//! A clock that was never set, as on a device after its start, makes every certificate one of 1970's future: 9.

use crate::rows::*;

const OPENSSL: Client = Client::OPENSSL_VERIFY;
const GO: Client = Client::GO_X509;
const RUSTLS: Client = Client::RUSTLS;
const GNUTLS: Client = Client::GNUTLS;
const MBEDTLS: Client = Client::MBEDTLS_VERIFY;

/// The certificate is refused, and the connection with it.
#[track_caller]
const fn refused(native: i32, name: &'static str, message: &'static str) -> RowDecl {
    row(native, name, Kind::TLS, message).lost(Lost::LINK)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    row(0, "X509_V_OK", Kind::OK, "nothing failed; nothing to do"),
    refused(1, "X509_V_ERR_UNSPECIFIED",
        "the certificate was refused, and the check does not say why; run openssl verify on it")
        .prints(&[
            (OPENSSL, "unspecified certificate verification error"),
            (MBEDTLS, "Other reason (can be used by verify callback)"),
        ]),
    refused(2, "X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT",
        "an issuer further up the chain is missing; add its certificate to the trusted ones, or send the whole chain")
        .aliases(&["UNABLE_TO_GET_ISSUER_CERT"]).prints(&[(OPENSSL, "unable to get issuer certificate")]),
    refused(3, "X509_V_ERR_UNABLE_TO_GET_CRL",
        "there is no revocation list of the issuer; load its current one, or do without the check")
        .aliases(&["UNABLE_TO_GET_CRL"])
        .prints(&[
            (OPENSSL, "unable to get certificate CRL"),
            (RUSTLS, "invalid peer certificate: UnknownRevocationStatus"),
        ]),
    refused(4, "X509_V_ERR_UNABLE_TO_DECRYPT_CERT_SIGNATURE",
        "the signature of the certificate cannot be decrypted; have it issued again")
        .aliases(&["UNABLE_TO_DECRYPT_CERT_SIGNATURE"])
        .prints(&[(OPENSSL, "unable to decrypt certificate's signature")]),
    refused(5, "X509_V_ERR_UNABLE_TO_DECRYPT_CRL_SIGNATURE",
        "the signature of the revocation list cannot be decrypted; get the list again")
        .aliases(&["UNABLE_TO_DECRYPT_CRL_SIGNATURE"]).prints(&[(OPENSSL, "unable to decrypt CRL's signature")]),
    refused(6, "X509_V_ERR_UNABLE_TO_DECODE_ISSUER_PUBLIC_KEY",
        "the key of the issuer cannot be read; add its certificate again")
        .aliases(&["UNABLE_TO_DECODE_ISSUER_PUBLIC_KEY"]).prints(&[(OPENSSL, "unable to decode issuer public key")]),
    refused(7, "X509_V_ERR_CERT_SIGNATURE_FAILURE",
        "the signature of the certificate is not its issuer's; look who answers there, and which issuer's certificate is trusted")
        .aliases(&["CERT_SIGNATURE_FAILURE"])
        .prints(&[
            (OPENSSL, "certificate signature failure"), (RUSTLS, "invalid peer certificate: BadSignature"),
            (GNUTLS, "The signature in the certificate is invalid."),
        ]),
    refused(8, "X509_V_ERR_CRL_SIGNATURE_FAILURE",
        "the signature of the revocation list is wrong; get the list again from its issuer")
        .aliases(&["CRL_SIGNATURE_FAILURE"])
        .prints(&[
            (OPENSSL, "CRL signature failure"), (MBEDTLS, "The CRL is not correctly signed by the trusted CA"),
        ]),
    refused(9, "X509_V_ERR_CERT_NOT_YET_VALID",
        "the certificate is not valid yet, or the clock here is slow; set the clock, as a device must before its first TLS")
        .aliases(&["CERT_NOT_YET_VALID"])
        .prints(&[
            (OPENSSL, "certificate is not yet valid or the system clock is incorrect"),
            (RUSTLS, "invalid peer certificate: NotValidYet"),
            (RUSTLS, "invalid peer certificate: certificate not valid yet: verification time {time} (UNIX), but certificate is not valid before {time} ({n} seconds in future)"),
            (MBEDTLS, "The certificate validity starts in the future"),
            (GNUTLS, "The certificate chain uses not yet valid certificate."),
        ]),
    refused(10, "X509_V_ERR_CERT_HAS_EXPIRED",
        "the certificate has expired, or the clock here is ahead; renew it and reload the server, or set the clock")
        .aliases(&["CERT_HAS_EXPIRED"])
        .prints(&[
            (OPENSSL, "certificate has expired"),
            (GO, "x509: certificate has expired or is not yet valid: {detail}"),
            (RUSTLS, "invalid peer certificate: Expired"),
            (RUSTLS, "invalid peer certificate: certificate expired: verification time {time} (UNIX), but certificate is not valid after {time} ({n} seconds ago)"),
            (MBEDTLS, "The certificate validity has expired"),
            (GNUTLS, "The certificate chain uses expired certificate."),
        ]),
    refused(11, "X509_V_ERR_CRL_NOT_YET_VALID",
        "the revocation list is not valid yet; set the clock").aliases(&["CRL_NOT_YET_VALID"])
        .prints(&[
            (OPENSSL, "CRL is not yet valid"), (MBEDTLS, "The CRL is from the future"),
            (GNUTLS, "The revocation or OCSP data are issued with a future date."),
        ]),
    refused(12, "X509_V_ERR_CRL_HAS_EXPIRED",
        "the revocation list is out of date; load a current one").aliases(&["CRL_HAS_EXPIRED"])
        .prints(&[
            (OPENSSL, "CRL has expired"), (RUSTLS, "invalid peer certificate: ExpiredRevocationList"),
            (RUSTLS, "invalid peer certificate: certificate revocation list expired: verification time {time} (UNIX), but CRL is not valid after {time} ({n} seconds ago)"),
            (MBEDTLS, "The CRL is expired"),
            (GNUTLS, "The revocation or OCSP data are old and have been superseded."),
        ]),
    refused(13, "X509_V_ERR_ERROR_IN_CERT_NOT_BEFORE_FIELD",
        "the first day of the certificate cannot be read; have it issued again")
        .aliases(&["ERROR_IN_CERT_NOT_BEFORE_FIELD"])
        .prints(&[(OPENSSL, "format error in certificate's notBefore field")]),
    refused(14, "X509_V_ERR_ERROR_IN_CERT_NOT_AFTER_FIELD",
        "the last day of the certificate cannot be read; have it issued again with a valid one")
        .aliases(&["ERROR_IN_CERT_NOT_AFTER_FIELD"])
        .prints(&[(OPENSSL, "format error in certificate's notAfter field")]),
    refused(15, "X509_V_ERR_ERROR_IN_CRL_LAST_UPDATE_FIELD",
        "the date of the revocation list cannot be read; get it again")
        .aliases(&["ERROR_IN_CRL_LAST_UPDATE_FIELD"]).prints(&[(OPENSSL, "format error in CRL's lastUpdate field")]),
    refused(16, "X509_V_ERR_ERROR_IN_CRL_NEXT_UPDATE_FIELD",
        "the date of the next revocation list cannot be read; get this one again")
        .aliases(&["ERROR_IN_CRL_NEXT_UPDATE_FIELD"]).prints(&[(OPENSSL, "format error in CRL's nextUpdate field")]),
    row(17, "X509_V_ERR_OUT_OF_MEM", Kind::EXHAUSTED,
        "memory ran out while the certificate was checked; free some, then connect again")
        .lost(Lost::LINK).errno(Errno::ENOMEM).aliases(&["OUT_OF_MEM"]).prints(&[(OPENSSL, "out of memory")]),
    refused(18, "X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT",
        "the certificate is signed by itself; add it to the trusted ones, or have it issued by a CA that is trusted")
        .aliases(&["DEPTH_ZERO_SELF_SIGNED_CERT"]).prints(&[(OPENSSL, "self-signed certificate")]),
    refused(19, "X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN",
        "the chain ends in a root that is not trusted here, as a company's or a filter's; add that root to the trusted ones")
        .aliases(&["SELF_SIGNED_CERT_IN_CHAIN"])
        .prints(&[(OPENSSL, "self-signed certificate in certificate chain")]),
    refused(20, "X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
        "the issuer of the certificate is not known here; add its CA to the trusted ones, or let the server send the whole chain")
        .aliases(&["UNABLE_TO_GET_ISSUER_CERT_LOCALLY"])
        .prints(&[
            (OPENSSL, "unable to get local issuer certificate"),
            (GO, "x509: certificate signed by unknown authority"),
            (RUSTLS, "invalid peer certificate: UnknownIssuer"),
            (MBEDTLS, "The certificate is not correctly signed by the trusted CA"),
            (GNUTLS, "The certificate issuer is unknown."),
        ]),
    refused(21, "X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE",
        "the chain is one certificate long and cannot be checked; let the server send the whole chain")
        .aliases(&["UNABLE_TO_VERIFY_LEAF_SIGNATURE"])
        .prints(&[(OPENSSL, "unable to verify the first certificate")]),
    refused(22, "X509_V_ERR_CERT_CHAIN_TOO_LONG",
        "the chain is longer than allowed; shorten it, or raise the depth").aliases(&["CERT_CHAIN_TOO_LONG"])
        .prints(&[(OPENSSL, "certificate chain too long")]),
    refused(23, "X509_V_ERR_CERT_REVOKED",
        "the certificate was revoked; get another, and do not go on with this one").aliases(&["CERT_REVOKED"])
        .prints(&[
            (OPENSSL, "certificate revoked"), (RUSTLS, "invalid peer certificate: Revoked"),
            (MBEDTLS, "The certificate has been revoked (is on a CRL)"),
            (GNUTLS, "The certificate chain is revoked."),
        ]),
    refused(24, "X509_V_ERR_NO_ISSUER_PUBLIC_KEY", "the issuer's certificate has no key; have it issued again")
        .prints(&[(OPENSSL, "issuer certificate doesn't have a public key")]),
    refused(25, "X509_V_ERR_PATH_LENGTH_EXCEEDED",
        "a CA in the chain may not have so many below it; have the certificate issued by a CA nearer to its root")
        .aliases(&["PATH_LENGTH_EXCEEDED"])
        .prints(&[
            (OPENSSL, "path length constraint exceeded"),
            (GO, "x509: too many intermediates for path length constraint"),
        ]),
    refused(26, "X509_V_ERR_INVALID_PURPOSE",
        "the certificate is not meant for this use, as one of a server for a client; issue it with the right extended key usage")
        .aliases(&["INVALID_PURPOSE"])
        .prints(&[
            (OPENSSL, "unsuitable certificate purpose"),
            (GO, "x509: certificate specifies an incompatible key usage"),
            (GO, "x509: a root or intermediate certificate is not authorized for an extended key usage: {detail}"),
            (RUSTLS, "invalid peer certificate: InvalidPurpose"),
            (RUSTLS, "invalid peer certificate: certificate does not allow extended key usage for {use}, allows {uses}"),
            (MBEDTLS, "Usage does not match the keyUsage extension"),
            (MBEDTLS, "Usage does not match the extendedKeyUsage extension"),
            (MBEDTLS, "Usage does not match the nsCertType extension"),
            (GNUTLS, "The certificate chain does not match the intended purpose."),
        ]),
    refused(27, "X509_V_ERR_CERT_UNTRUSTED",
        "the root is known, and not trusted for this use; trust it for that").aliases(&["CERT_UNTRUSTED"])
        .prints(&[(OPENSSL, "certificate not trusted")]),
    refused(28, "X509_V_ERR_CERT_REJECTED",
        "the root is marked as rejected for this use; take a certificate of another one")
        .aliases(&["CERT_REJECTED"]).prints(&[(OPENSSL, "certificate rejected")]),
    refused(29, "X509_V_ERR_SUBJECT_ISSUER_MISMATCH",
        "the issuer's certificate bears another name than the one asked for; add the right one")
        .prints(&[
            (OPENSSL, "subject issuer mismatch"),
            (GO, "x509: issuer name does not match subject from issuing certificate"),
        ]),
    refused(30, "X509_V_ERR_AKID_SKID_MISMATCH",
        "the key of the issuer is another than the certificate names; add the issuer's current certificate")
        .prints(&[(OPENSSL, "authority and subject key identifier mismatch")]),
    refused(31, "X509_V_ERR_AKID_ISSUER_SERIAL_MISMATCH",
        "the serial number of the issuer is another than the certificate names; add the one it names")
        .prints(&[(OPENSSL, "authority and issuer serial number mismatch")]),
    refused(32, "X509_V_ERR_KEYUSAGE_NO_CERTSIGN",
        "the issuer's certificate may not sign others; have it issued with the key usage for that")
        .prints(&[(OPENSSL, "key usage does not include certificate signing")]),
    refused(33, "X509_V_ERR_UNABLE_TO_GET_CRL_ISSUER",
        "the issuer of the revocation list is missing; add its certificate")
        .prints(&[(OPENSSL, "unable to get CRL issuer certificate")]),
    refused(34, "X509_V_ERR_UNHANDLED_CRITICAL_EXTENSION",
        "the certificate has a critical extension that this library does not know; upgrade the library, or issue without it")
        .prints(&[
            (OPENSSL, "unhandled critical extension"), (GO, "x509: unhandled critical extension"),
            (RUSTLS, "invalid peer certificate: UnhandledCriticalExtension"),
            (GNUTLS, "The certificate contains an unknown critical extension."),
        ]),
    refused(35, "X509_V_ERR_KEYUSAGE_NO_CRL_SIGN",
        "the issuer may not sign revocation lists; issue its certificate with the key usage for that")
        .prints(&[(OPENSSL, "key usage does not include CRL signing")]),
    refused(36, "X509_V_ERR_UNHANDLED_CRITICAL_CRL_EXTENSION",
        "the revocation list has a critical extension that is not known; upgrade the library")
        .prints(&[(OPENSSL, "unhandled critical CRL extension")]),
    refused(37, "X509_V_ERR_INVALID_NON_CA",
        "a certificate that is no CA bears the marks of one; have it issued again")
        .prints(&[(OPENSSL, "invalid non-CA certificate (has CA markings)")]),
    refused(38, "X509_V_ERR_PROXY_PATH_LENGTH_EXCEEDED",
        "a proxy certificate may not have so many below it; make it from one nearer to the user")
        .prints(&[(OPENSSL, "proxy path length constraint exceeded")]),
    refused(39, "X509_V_ERR_KEYUSAGE_NO_DIGITAL_SIGNATURE",
        "the certificate may not sign, and a proxy certificate needs that; issue it with that key usage")
        .prints(&[(OPENSSL, "key usage does not include digital signature")]),
    refused(40, "X509_V_ERR_PROXY_CERTIFICATES_NOT_ALLOWED",
        "proxy certificates are not allowed here; allow them, or use a plain certificate")
        .prints(&[(OPENSSL, "proxy certificates not allowed, please set the appropriate flag")]),
    refused(41, "X509_V_ERR_INVALID_EXTENSION",
        "an extension of the certificate is not valid or contradicts another; have the certificate issued again")
        .prints(&[
            (OPENSSL, "invalid or inconsistent certificate extension"),
            (RUSTLS, "invalid peer certificate: BadEncoding"),
        ]),
    refused(42, "X509_V_ERR_INVALID_POLICY_EXTENSION",
        "the policy extension is not valid; have the certificate issued with a good one")
        .prints(&[(OPENSSL, "invalid or inconsistent certificate policy extension")]),
    refused(43, "X509_V_ERR_NO_EXPLICIT_POLICY",
        "no policy that is asked for covers the chain; drop that demand, or take a certificate with the policy")
        .prints(&[(OPENSSL, "no explicit policy")]),
    refused(44, "X509_V_ERR_DIFFERENT_CRL_SCOPE",
        "the revocation list is about other certificates; load the one for this kind")
        .prints(&[(OPENSSL, "different CRL scope")]),
    refused(45, "X509_V_ERR_UNSUPPORTED_EXTENSION_FEATURE",
        "an extension uses what this library cannot do; upgrade it, or issue without that")
        .prints(&[(OPENSSL, "unsupported extension feature")]),
    refused(46, "X509_V_ERR_UNNESTED_RESOURCE",
        "the addresses in the certificate are not within its issuer's; have it issued with fewer")
        .prints(&[(OPENSSL, "RFC 3779 resource not subset of parent's resources")]),
    refused(47, "X509_V_ERR_PERMITTED_VIOLATION",
        "the CA may not issue for this name; take a certificate of one that may")
        .prints(&[
            (OPENSSL, "permitted subtree violation"),
            (GO, "x509: a root or intermediate certificate is not authorized to sign for this name: {detail}"),
            (GNUTLS, "The certificate chain violates the signer's constraints."),
        ]),
    refused(48, "X509_V_ERR_EXCLUDED_VIOLATION",
        "the name is one that the CA is forbidden to issue for; take another CA")
        .prints(&[(OPENSSL, "excluded subtree violation")]),
    refused(49, "X509_V_ERR_SUBTREE_MINMAX",
        "the CA limits names in a way that is not supported; have it issued without a minimum or maximum")
        .prints(&[(OPENSSL, "name constraints minimum and maximum not supported")]),
    refused(50, "X509_V_ERR_APPLICATION_VERIFICATION",
        "the program's own check refused the certificate; read what that wants")
        .prints(&[
            (OPENSSL, "application verification failure"),
            (RUSTLS, "invalid peer certificate: ApplicationVerificationFailure"),
            (GNUTLS, "The certificate doesn't match the local copy (TOFU)."),
        ]),
    refused(51, "X509_V_ERR_UNSUPPORTED_CONSTRAINT_TYPE",
        "the CA limits a kind of name that this library does not know; upgrade it, or take another CA")
        .prints(&[(OPENSSL, "unsupported name constraint type")]),
    refused(52, "X509_V_ERR_UNSUPPORTED_CONSTRAINT_SYNTAX",
        "the CA's limit of names cannot be read; have the CA's certificate issued again")
        .prints(&[(OPENSSL, "unsupported or invalid name constraint syntax")]),
    refused(53, "X509_V_ERR_UNSUPPORTED_NAME_SYNTAX",
        "a name in the certificate cannot be read; have it issued with plain names")
        .prints(&[(OPENSSL, "unsupported or invalid name syntax")]),
    refused(54, "X509_V_ERR_CRL_PATH_VALIDATION_ERROR",
        "the chain of the revocation list is not valid; add what is missing in it")
        .prints(&[(OPENSSL, "CRL path validation error")]),
    refused(55, "X509_V_ERR_PATH_LOOP",
        "the certificates issue each other in a ring; remove one of them from the trusted ones")
        .prints(&[(OPENSSL, "path loop")]),
    refused(56, "X509_V_ERR_SUITE_B_INVALID_VERSION", "Suite B wants a certificate of version 3; have it issued so")
        .prints(&[(OPENSSL, "Suite B: certificate version invalid")]),
    refused(57, "X509_V_ERR_SUITE_B_INVALID_ALGORITHM",
        "Suite B does not allow this kind of key; take one of a curve")
        .prints(&[(OPENSSL, "Suite B: invalid public key algorithm")]),
    refused(58, "X509_V_ERR_SUITE_B_INVALID_CURVE", "Suite B does not allow this curve; take P-256 or P-384")
        .prints(&[(OPENSSL, "Suite B: invalid ECC curve")]),
    refused(59, "X509_V_ERR_SUITE_B_INVALID_SIGNATURE_ALGORITHM",
        "Suite B does not allow this signature; sign with ECDSA and SHA-2")
        .prints(&[(OPENSSL, "Suite B: invalid signature algorithm")]),
    refused(60, "X509_V_ERR_SUITE_B_LOS_NOT_ALLOWED",
        "Suite B does not allow this curve at the level asked for; take P-384, or lower the level")
        .prints(&[(OPENSSL, "Suite B: curve not allowed for this LOS")]),
    refused(61, "X509_V_ERR_SUITE_B_CANNOT_SIGN_P_384_WITH_P_256",
        "Suite B does not let a key of P-256 sign one of P-384; sign with P-384")
        .prints(&[(OPENSSL, "Suite B: cannot sign P-384 with P-256")]),
    refused(62, "X509_V_ERR_HOSTNAME_MISMATCH",
        "the certificate is for another name; connect by a name that it has, or issue it with this one")
        .aliases(&["HOSTNAME_MISMATCH"])
        .prints(&[
            (OPENSSL, "hostname mismatch"), (GO, "x509: certificate is valid for {names}, not {name}"),
            (GO, "x509: certificate is not valid for any names, but wanted to match {name}"),
            (GO, "x509: certificate relies on legacy Common Name field, use SANs instead"),
            (RUSTLS, "invalid peer certificate: NotValidForName"),
            (RUSTLS, "invalid peer certificate: certificate not valid for name {name}; certificate {names}"),
            (MBEDTLS, "The certificate Common Name (CN) does not match with the expected CN"),
            (GNUTLS, "The name in the certificate does not match the expected."),
        ]),
    refused(63, "X509_V_ERR_EMAIL_MISMATCH", "the certificate is for another mail address; issue it with this one")
        .prints(&[(OPENSSL, "email address mismatch")]),
    refused(64, "X509_V_ERR_IP_ADDRESS_MISMATCH",
        "the certificate does not have this address; connect by its name, or issue it with the address as an IP SAN")
        .prints(&[
            (OPENSSL, "IP address mismatch"),
            (GO, "x509: cannot validate certificate for {address} because it doesn't contain any IP SANs"),
        ]),
    refused(65, "X509_V_ERR_DANE_NO_MATCH",
        "no TLSA record of DNS fits the certificate; renew the record along with the certificate")
        .prints(&[(OPENSSL, "no matching DANE TLSA records")]),
    refused(66, "X509_V_ERR_EE_KEY_TOO_SMALL",
        "the key of the certificate is too short for the security level; take RSA of 2048 bits or a curve")
        .prints(&[
            (OPENSSL, "EE certificate key too weak"),
            (MBEDTLS, "The certificate is signed with an unacceptable key (eg bad curve, RSA too short)."),
            (MBEDTLS, "The CRL is signed with an unacceptable key (eg bad curve, RSA too short)."),
        ]),
    refused(67, "X509_V_ERR_CA_KEY_TOO_SMALL",
        "the key of a CA in the chain is too short for the security level; take a certificate of another CA")
        .prints(&[(OPENSSL, "CA certificate key too weak")]),
    refused(68, "X509_V_ERR_CA_MD_TOO_WEAK",
        "the chain is signed with a hash that is too weak, such as SHA-1; have it issued with SHA-256")
        .prints(&[
            (OPENSSL, "CA signature digest algorithm too weak"),
            (MBEDTLS, "The certificate is signed with an unacceptable hash."),
            (MBEDTLS, "The CRL is signed with an unacceptable hash."),
            (GNUTLS, "The certificate chain uses insecure algorithm."),
        ]),
    row(69, "X509_V_ERR_INVALID_CALL", Kind::MISUSE,
        "the check was called with nothing to check; correct the program").lost(Lost::LINK)
        .prints(&[(OPENSSL, "invalid certificate verification context")]),
    row(70, "X509_V_ERR_STORE_LOOKUP", Kind::IO,
        "the trusted certificates could not be looked up; check their files and rights")
        .lost(Lost::LINK).effect(Effect::NOT_APPLIED).advice(Advice::FIX_CONFIG)
        .prints(&[
            (OPENSSL, "issuer certificate lookup error"),
            (GO, "x509: failed to load system roots and no roots provided"),
        ]),
    refused(71, "X509_V_ERR_NO_VALID_SCTS",
        "the certificate does not show that it was logged, which is wanted here; have it issued by a CA that logs it")
        .prints(&[(OPENSSL, "Certificate Transparency required, but no valid SCTs found")]),
    refused(72, "X509_V_ERR_PROXY_SUBJECT_NAME_VIOLATION",
        "a proxy certificate does not bear the name of its user; make it again")
        .prints(&[(OPENSSL, "proxy subject name violation")]),
    refused(73, "X509_V_ERR_OCSP_VERIFY_NEEDED",
        "nobody asked by OCSP yet whether the certificate was revoked; let the program ask")
        .prints(&[(OPENSSL, "OCSP verification needed")]),
    refused(74, "X509_V_ERR_OCSP_VERIFY_FAILED",
        "asking by OCSP whether the certificate was revoked failed; check whether its responder can be reached")
        .prints(&[(OPENSSL, "OCSP verification failed")]),
    refused(75, "X509_V_ERR_OCSP_CERT_UNKNOWN", "the OCSP responder does not know the certificate; ask the CA")
        .prints(&[(OPENSSL, "OCSP unknown cert")]),
    refused(76, "X509_V_ERR_UNSUPPORTED_SIGNATURE_ALGORITHM",
        "the signature is of a kind that this library does not know; upgrade it, or have the certificate signed in another way")
        .prints(&[
            (OPENSSL, "Cannot find certificate signature algorithm"),
            (RUSTLS, "invalid peer certificate: UnsupportedSignatureAlgorithm"),
            (MBEDTLS, "The certificate is signed with an unacceptable PK alg (eg RSA vs ECDSA)."),
            (MBEDTLS, "The CRL is signed with an unacceptable PK alg (eg RSA vs ECDSA)."),
        ]),
    refused(77, "X509_V_ERR_SIGNATURE_ALGORITHM_MISMATCH",
        "the issuer's key is of another kind than the signature; add the right issuer")
        .prints(&[(OPENSSL, "subject signature algorithm and issuer public key algorithm mismatch")]),
    refused(78, "X509_V_ERR_SIGNATURE_ALGORITHM_INCONSISTENCY",
        "the certificate names two kinds of signature; have it issued again")
        .prints(&[(OPENSSL, "cert info signature and signature algorithm mismatch")]),
    refused(79, "X509_V_ERR_INVALID_CA",
        "a certificate in the chain is no CA, and signed another; have the chain issued by a real CA, with CA:TRUE")
        .aliases(&["INVALID_CA"])
        .prints(&[
            (OPENSSL, "invalid CA certificate"),
            (GO, "x509: certificate is not authorized to sign other certificates"),
            (GNUTLS, "The certificate issuer is not a CA."),
        ]),
    refused(80, "X509_V_ERR_PATHLEN_INVALID_FOR_NON_CA",
        "a path length stands in a certificate that is no CA; have it issued without")
        .prints(&[(OPENSSL, "Path length invalid for non-CA cert")]),
    refused(81, "X509_V_ERR_PATHLEN_WITHOUT_KU_KEY_CERT_SIGN",
        "a CA with a path length lacks the key usage to sign; issue it with keyCertSign")
        .prints(&[(OPENSSL, "Path length given without key usage keyCertSign")]),
    refused(82, "X509_V_ERR_KU_KEY_CERT_SIGN_INVALID_FOR_NON_CA",
        "a certificate that is no CA has the key usage of one; issue it without keyCertSign")
        .prints(&[(OPENSSL, "Key usage keyCertSign invalid for non-CA cert")]),
    refused(83, "X509_V_ERR_ISSUER_NAME_EMPTY", "the issuer's name is empty; have the certificate issued with one")
        .prints(&[(OPENSSL, "Issuer name empty")]),
    refused(84, "X509_V_ERR_SUBJECT_NAME_EMPTY", "the name of a CA is empty; have it issued with a name")
        .prints(&[(OPENSSL, "Subject name empty")]),
    refused(85, "X509_V_ERR_MISSING_AUTHORITY_KEY_IDENTIFIER",
        "the certificate does not say which key signed it; issue it with an authority key identifier")
        .prints(&[(OPENSSL, "Missing Authority Key Identifier")]),
    refused(86, "X509_V_ERR_MISSING_SUBJECT_KEY_IDENTIFIER",
        "the CA does not name its key; issue it with a subject key identifier")
        .prints(&[(OPENSSL, "Missing Subject Key Identifier")]),
    refused(87, "X509_V_ERR_EMPTY_SUBJECT_ALT_NAME",
        "the list of names is there and empty; issue the certificate with a name in it")
        .prints(&[(OPENSSL, "Empty Subject Alternative Name extension")]),
    refused(88, "X509_V_ERR_EMPTY_SUBJECT_SAN_NOT_CRITICAL",
        "the certificate has no name but in a list that is not critical; mark that list as critical")
        .prints(&[(OPENSSL, "Subject empty and Subject Alt Name extension not critical")]),
    refused(89, "X509_V_ERR_CA_BCONS_NOT_CRITICAL",
        "the mark of the CA is not critical; issue it with critical basic constraints")
        .prints(&[(OPENSSL, "Basic Constraints of CA cert not marked critical")]),
    refused(90, "X509_V_ERR_AUTHORITY_KEY_IDENTIFIER_CRITICAL",
        "the authority key identifier is marked as critical and must not be; issue the certificate without that mark")
        .prints(&[(OPENSSL, "Authority Key Identifier marked critical")]),
    refused(91, "X509_V_ERR_SUBJECT_KEY_IDENTIFIER_CRITICAL",
        "the subject key identifier is marked as critical and must not be; have that mark left out")
        .prints(&[(OPENSSL, "Subject Key Identifier marked critical")]),
    refused(92, "X509_V_ERR_CA_CERT_MISSING_KEY_USAGE",
        "the CA has no key usage, which strict checks want, as of Python 3.13; issue the CA with keyCertSign and cRLSign")
        .prints(&[(OPENSSL, "CA cert does not include key usage extension")]),
    refused(93, "X509_V_ERR_EXTENSIONS_REQUIRE_VERSION_3",
        "a certificate with extensions is not of version 3; have it issued as version 3")
        .prints(&[(OPENSSL, "Using cert extension requires at least X509v3")]),
    refused(94, "X509_V_ERR_EC_KEY_EXPLICIT_PARAMS",
        "the curve is written out instead of named; make the key with a named curve")
        .prints(&[(OPENSSL, "Certificate public key has explicit ECC parameters")]),
    refused(95, "X509_V_ERR_RPK_UNTRUSTED",
        "the other end shows a bare key that is not trusted here; add that key, or use certificates")
        .prints(&[(OPENSSL, "Raw public key untrusted, no trusted keys configured")]),
    refused(96, "X509_V_ERR_OCSP_RESP_INVALID", "an OCSP answer cannot be used; get a new one from the responder")
        .prints(&[
            (OPENSSL, "OCSP response(s) invalid"), (RUSTLS, "invalid peer certificate: InvalidOcspResponse"),
            (GNUTLS, "The received OCSP status response is invalid."),
        ]),
    refused(97, "X509_V_ERR_OCSP_SIGNATURE_FAILURE",
        "the signature of an OCSP answer is wrong; look who answers for the CA")
        .prints(&[(OPENSSL, "OCSP response signature verification failure")]),
    refused(98, "X509_V_ERR_OCSP_NOT_YET_VALID",
        "an OCSP answer is from the future; set the clock to the right time")
        .prints(&[(OPENSSL, "OCSP response not yet valid (contains a date in the future)")]),
    refused(99, "X509_V_ERR_OCSP_HAS_EXPIRED", "an OCSP answer is out of date; let the server fetch a new one")
        .prints(&[(OPENSSL, "OCSP response has expired")]),
    refused(100, "X509_V_ERR_OCSP_NO_RESPONSE",
        "there is no OCSP answer for the certificate; switch OCSP stapling on at the server")
        .prints(&[
            (OPENSSL, "no OCSP response available for certificate"),
            (GNUTLS, "The certificate requires the server to include an OCSP status in its response, but the OCSP status is missing."),
        ]),
    refused(101, "X509_V_ERR_CRL_VERIFY_FAILED",
        "the revocation list did not pass its own check; get a current one from the CA"),
    refused(102, "X509_V_ERR_EMPTY_AUTHORITY_KEY_IDENTIFIER",
        "the authority key identifier is there and empty; issue the certificate with a key in it")
        .prints(&[(OPENSSL, "Empty Authority Key Identifier")]),
    refused(103, "X509_V_ERR_AKID_ISSUER_SERIAL_NOT_PAIRED",
        "the authority key identifier has a name without a number, or the reverse; issue it with both")
        .prints(&[(OPENSSL, "Authority Key Identifier issuer and serial number must be paired")]),
    refused(104, "X509_V_ERR_DUPLICATE_EXTENSION",
        "an extension stands twice in the certificate; have it issued with one")
        .prints(&[(OPENSSL, "Certificate includes more than one instance of a particular extension")]),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 28,
    name: "x509",
    system: "tls",
    space: "numbers",
    doc: "Why a certificate was refused, by the numbers of OpenSSL.",
    decl: DomainDecl {
        source: "OpenSSL 4.1.0 x509_vfy.h; Go crypto/x509 0184fe5ec; rustls 0.23.46; GnuTLS 3.7.9; mbedTLS 3.5.1",
        origin: Origin::TRANSPORT,
        rows: ROWS,
        ..DomainDecl::EMPTY
    },
};
