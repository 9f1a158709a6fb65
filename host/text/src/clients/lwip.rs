//! lwIP, and who prints its numbers: ESP8266 and ESP32, Pico W, STM32.

use derrno::{Domain, lwip};

use super::general::{self, *};
use crate::finding::{Evidence, Layer};
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::LWIP],
    words: &[
        "lwip*",
        "tcp_write",
        "tcp_connect",
        "tcp_new",
        "tcp_err",
        "tcp_output",
        "netconn*",
        "udp_send*",
        "err_t",
    ],
    layer: Layer::Kernel,
    codes: &[
        // `lwip_connect(54) failed, err=-9`, `tcp_write returned -1`, `tcp_connect failed: -4`
        CodeForm::new(Domain::LWIP, CODE, OF_LWIP),
        CodeForm::new(Domain::LWIP, &["failed={number}"], OF_LWIP),
        // `[E][AsyncTCP.cpp:729] connect(): error: -16`
        CodeForm::new(
            Domain::LWIP,
            &["(): error={number}", "bind error={number}"],
            &[(&[Between(-16, -1), Mentions(&["asynctcp"])], SURE)],
        ),
    ],
    texts: &[TextForm::new(&[], &[], "{text}", &[MESSAGE_IF_NAMED])],
    names: &[NameForm::new(&[], Names::All, Evidence::Name, &[NAME])],
    messages: &[Messages::new(
        Domain::LWIP,
        lwip::ERR_MEM,
        &[OWN_MESSAGE],
        &[
            "memp_malloc: out of memory in pool",
            "could not allocate memory for pbuf",
            "could not allocate new pbuf",
            "mem_malloc: could not allocate",
            "tcp_write: 0 (with mem err)",
            "pool MEMP_SYS_TIMEOUT is empty",
        ],
    )],
    ..general::SYSTEM
}];

const OF_LWIP: &[Rule] = &[(&[Itself, Between(-16, -1)], SURE)];
