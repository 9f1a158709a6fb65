//! Compares the tables with ZooKeeper's C and Java clients, kazoo, go-zookeeper and
//! node-zookeeper-client.

use derrno::Domain;
use derrno_codes::Client;
use derrno_tests::workspace::read;

use crate::check::check;
use crate::clients::{ask, code_list, node, python_client, read_facts};
use crate::fact::Compared;
use crate::headers::{header, members, named, version};
use crate::texts::{texts_in, texts_of};

#[test]
fn matches_upstream() {
    let library = read_facts(
        &mut ask("zookeeper", "library"),
        &code_list(Domain::ZOOKEEPER),
    );
    let mut compared = Vec::from([
        Compared::new(
            Domain::ZOOKEEPER,
            "zookeeper.h",
            &version("libzookeeper-mt-dev"),
            &named(
                Domain::ZOOKEEPER,
                members(
                    &header("zookeeper/zookeeper.h", "libzookeeper-mt-dev"),
                    "ZOK ",
                ),
            ),
        ),
        Compared::new(
            Domain::ZOOKEEPER,
            "zerror",
            &version("libzookeeper-mt-dev"),
            &library,
        ),
        Compared::new(
            Domain::ZOOKEEPER,
            "KeeperException",
            &jar_version(),
            &read_facts(&mut ask("zookeeper", "java"), ""),
        ),
    ]);
    compared.extend(python_client(
        "zookeeper",
        "kazoo",
        "kazoo",
        Domain::ZOOKEEPER,
        [Domain::ZOOKEEPER, Domain::KAZOO],
    ));
    let texts = [
        texts_in(Client::ZERROR, &library),
        texts_of(&mut ask("zookeeper", "keeper_exception_texts")),
        texts_of(&mut ask("zookeeper", "go_zookeeper_texts")),
        texts_of(&mut node("zookeeper", "texts.js")),
    ]
    .concat();
    check("zookeeper", &compared, &texts);
}

fn jar_version() -> String {
    let pins = read("tests/setup/java/jars.sha256");
    let version = pins.lines().find_map(|line| {
        line.split_once(" zookeeper/zookeeper-")?
            .1
            .strip_suffix(".jar")
    });
    version.expect("a pinned jar").to_owned()
}
