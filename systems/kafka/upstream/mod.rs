//! Compares the table with the Java client, librdkafka, kafka-python and confluent-kafka.

use derrno::Domain;
use derrno_codes::Client;
use derrno_tests::workspace::stdout;

use crate::check::check;
use crate::clients::{ask, code_list, python_client, read_facts};
use crate::fact::{Compared, Fact};
use crate::headers::{Codes, header, members, named, version};
use crate::texts::{texts_in, texts_of};

#[test]
fn matches_upstream() {
    let library = read_facts(&mut ask("kafka", "librdkafka"), &code_list(Domain::KAFKA));
    let java = read_facts(&mut ask("kafka", "java_client"), "");
    let java_version = stdout(&mut ask("kafka", "java_version"));
    let mut compared = Vec::from([
        java_comparison(java_version.trim(), &java),
        Compared::new(
            Domain::KAFKA,
            "rdkafka.h",
            &version("librdkafka-dev"),
            &named(
                Domain::KAFKA,
                kafka(&header("librdkafka/rdkafka.h", "librdkafka-dev")),
            ),
        ),
        Compared::new(
            Domain::KAFKA,
            "rd_kafka_get_err_descs",
            &version("librdkafka-dev"),
            &library,
        ),
    ]);
    compared.extend(python_client(
        "kafka",
        "kafka-python",
        "kafka-python",
        Domain::KAFKA,
        [Domain::KAFKA],
    ));
    compared.extend(python_client(
        "kafka",
        "confluent-kafka",
        "confluent-kafka",
        Domain::KAFKA,
        [Domain::KAFKA],
    ));
    let texts = [
        texts_in(Client::RDKAFKA, &library),
        texts_of(&mut ask("kafka", "kafka_texts")),
    ]
    .concat();
    check("kafka", &compared, &texts);
}

/// Compares the broker's codes with those of the Java client. Client-side codes are ignored,
/// because they exist only in librdkafka.
fn java_comparison(version: &str, facts: &[Fact]) -> Compared {
    let mut compared = Compared::new(Domain::KAFKA, "kafka-clients", version, facts);
    compared
        .differences
        .retain(|[name, how]| !(name.starts_with('_') && how == "derrno only"));
    compared
}

/// Returns librdkafka's codes without their prefix, including the legacy names that are defined as
/// macros.
fn kafka(header: &str) -> Codes {
    let header = header
        .replace("\\\n", " ")
        .replace("RD_KAFKA_RESP_ERR_", "");
    let (older, plain): (Vec<_>, Vec<_>) = header
        .lines()
        .partition(|line| line.trim_start().starts_with("#define"));
    let mut codes = members(&plain.join("\n"), "_BEGIN ");
    codes.remove("END_ALL");
    for line in older {
        let words: Vec<_> = line.split_whitespace().collect();
        if let [_, name, code] = words[..]
            && let Some(number) = codes.get(code).copied()
        {
            codes.insert(name.into(), number);
        }
    }
    codes
}
