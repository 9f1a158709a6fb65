//! Compares the tables with nats-server's source, nats.c, nats-py, nats.rs, nats.js, nats.go and
//! nats.java.

use derrno::Domain;
use derrno_codes::Client;

use crate::check::check;
use crate::clients::{ask, code_list, crate_source, go_module, node, python_client, read_facts};
use crate::fact::Compared;
use crate::headers::{header, members, named, version};
use crate::source;
use crate::texts::{texts_in, texts_of};

#[test]
fn matches_upstream() {
    let status = header("nats/status.h", "libnats-dev");
    let statuses = members(&status, "NATS_OK ");
    let last = statuses
        .get("NATS_MAX_STATUS_VALUE")
        .map(|end| end - 1)
        .or_else(|| statuses.values().max().copied());
    let library = read_facts(
        ask("nats", "library").arg(last.expect("a status").to_string()),
        &code_list(Domain::NATS),
    );
    let mut compared = Vec::from([
        Compared::new(
            Domain::NATS,
            "nats/status.h",
            &version("libnats-dev"),
            &named(Domain::NATS, statuses),
        ),
        Compared::new(
            Domain::JETSTREAM,
            "nats/status.h",
            &version("libnats-dev"),
            &named(
                Domain::JETSTREAM,
                members(&status, "JSAccountResourcesExceededErr"),
            ),
        ),
        Compared::new(
            Domain::NATS,
            "natsStatus_GetText",
            &version("libnats-dev"),
            &library,
        ),
    ]);
    compared.extend(python_client(
        "nats",
        "nats-py",
        "nats-py",
        Domain::JETSTREAM,
        [Domain::JETSTREAM, Domain::NATS_CLIENT],
    ));
    compared.extend(source::compare(
        "nats",
        &go_module("github.com/nats-io/nats-server/v2"),
    ));
    let texts = [
        texts_of(&mut ask("nats", "nats_go_texts")),
        texts_of(&mut ask("nats", "nats_java_texts")),
        texts_in(Client::NATS_C, &library),
        texts_of(&mut ask("nats", "nats_client_texts")),
        texts_of(ask("nats", "nats_rs_texts").arg(crate_source("async-nats", "0.51.0"))),
        texts_of(&mut node("nats", "texts.js")),
    ]
    .concat();
    check("nats", &compared, &texts);
}
