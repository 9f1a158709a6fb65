//! Causes of the errors of QUIC's transport.

use super::{Known, cause, known};

const RFC: &str = "https://www.rfc-editor.org/rfc/rfc9000#section-20.1";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["CONNECTION_REFUSED"], "", &[
        cause("the server takes no more connections, or stops", "the server's log", "wait, then connect again; until then HTTP/2", RFC),
    ]),
    known(&["PROTOCOL_VIOLATION", "INTERNAL_ERROR", "FRAME_ENCODING_ERROR", "TRANSPORT_PARAMETER_ERROR"], "", &[
        cause("a browser: \"ERR_QUIC_PROTOCOL_ERROR\"", "the site with chrome://flags/#enable-quic off",
            "a firewall spoils UDP 443: block it whole, and HTTP/2 is taken; the site can switch HTTP/3 off", RFC),
        cause("one library has a fault", "curl --http2", "upgrade both ends; until then HTTP/2", RFC),
    ]),
    known(&["NO_VIABLE_PATH"], "", &[
        cause("the network changed, and packets no longer get through", "", "connect again", RFC),
    ]),
    known(&["APPLICATION_ERROR"], "", &[
        cause("the program at the other end closed the connection", "its log", "harmless, if it was done; else its log says why", RFC),
    ]),
    // Before any request nobody was done.
    known(&["APPLICATION_ERROR@1"], "", &[]),
];
