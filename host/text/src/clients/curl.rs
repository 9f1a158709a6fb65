//! libcurl: the tool, PHP, R, git and all that print its numbers or texts.

use derrno::{Domain, curl};

use super::general::{self, *};
use crate::finding::{Evidence, Layer};
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::CURL],
    words: &["curl*", "libcurl*", "curlcode*", "guzzle*"],
    // What the text beside the number says is more exact: a certificate, a status, an address.
    layer: Layer::Kernel,
    codes: &[
        // `curl: (7) Failed to connect to ...`, `cURL error 60: SSL certificate problem ...`
        CodeForm::new(
            Domain::CURL,
            &[
                "curl: ({number}",
                "curl error {number}",
                "curl error: {number}",
                "libcurl error={number}",
                "curlcode={number}",
                "curl error ({number}", // dnf
                "pycurl.error: ({number}",
                "curl failed with exit code={number}",
                "curl exit code={number}",
                "curl returned code={number}",
                "rpc failed; curl {number}", // git
                "rpc failed; result={number}",
            ],
            &[(&[Mentions(MORE_EXACT), Not(&Mentions(&["timed out after"]))], POSSIBLE), (&[], LIKELY)],
        ),
    ],
    // git prints the text without its number.
    messages: &[
        Messages::new(
            Domain::CURL,
            curl::CURLE_SSL_CACERT_BADFILE,
            &[MESSAGE],
            &["error setting certificate verify locations"],
        ),
        Messages::new(Domain::CURL, curl::CURLE_HTTP2, &[MESSAGE], &["Error in the HTTP2 framing layer"]),
        Messages::new(Domain::CURL, curl::CURLE_GOT_NOTHING, &[MESSAGE], &["Empty reply from server"]),
        Messages::new(
            Domain::CURL,
            curl::CURLE_COULDNT_CONNECT,
            &[MESSAGE],
            &["ms: Couldn't connect to server", "ms: Could not connect to server"],
        ),
    ],
    texts: &[TextForm::new(&[], &[], "{text}", &[MESSAGE_IF_NAMED])],
    names: &[NameForm::new(&[], Names::Prefixed(&["CURLE_"]), Evidence::Name, &[OWN_NAME])],
    ..general::SYSTEM
}];

/// What stands beside the number, and has a code that says more: an address, a certificate, a status, a time-out of the system.
const MORE_EXACT: &[&str] = &[
    "could not resolve host",
    "http/2 stream",
    "ssl certificate problem",
    "no alternative certificate",
    "wrong version number",
    "connection timed out",
    "connection refused",
    "connection reset",
    "returned error: ",
];
