//! Compares the table with librabbitmq's headers and error messages.

use derrno::Domain;

use crate::check::check;
use crate::clients::ask;
use crate::fact::{Compared, Fact};
use crate::headers::{header, symbols, version};
use crate::texts::texts_of;

#[test]
fn matches_upstream() {
    let compared = [amqp()];
    let texts = texts_of(&mut ask("amqp", "librabbitmq_texts"));
    check("amqp", &compared, &texts);
}

/// Compares the reply codes (`#define`s) and librabbitmq's statuses (an enum).
fn amqp() -> Compared {
    let statuses = header("amqp.h", "librabbitmq-dev");
    let statuses = statuses
        .lines()
        .map(str::trim)
        .filter(|line| line.starts_with("AMQP_STATUS_"));
    let statuses: String = statuses
        .map(|line| {
            format!(
                "#define {}\n",
                line.replace(['=', ','], " ").replace(" 0x", " ")
            )
        })
        .collect();
    let codes = symbols(
        &(statuses + &header("amqp_framing.h", "librabbitmq-dev")),
        &["AMQP_"],
    );
    let is_code =
        |name: &str, number| name.starts_with("AMQP_STATUS_") || (200..600).contains(&number);
    let codes = codes
        .into_iter()
        .filter(|(name, number)| is_code(name, *number) && name != "AMQP_FRAME_END");
    let facts = codes.map(|(name, number)| Fact::name(Domain::AMQP, number, &name));
    Compared::new(
        Domain::AMQP,
        "amqp.h and amqp_framing.h",
        &version("librabbitmq-dev"),
        &facts.collect::<Vec<_>>(),
    )
}
