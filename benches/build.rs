//! Generates two of the alternatives that derrno is compared with: a `match` and a phf map. Each
//! has the same rows as derrno's tables.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::Hash;

use derrno::{Domain, Row};

fn main() {
    let mut code = String::new();
    for domain in [
        Domain::DQLITE,
        Domain::FLUSS,
        Domain::JETSTREAM,
        Domain::NATS,
        Domain::ZOOKEEPER,
    ] {
        let verdicts = rows(domain).map(|row| (row.native(), row.verdict().bits()));
        code += &module(domain.name(), "i32", &verdicts.collect());
    }
    let mut numbers = BTreeMap::new();
    for row in rows(Domain::JETSTREAM) {
        numbers.extend(
            row.aliases()
                .chain([row.name()])
                .map(|name| (name, row.native() as u32)),
        );
    }
    code += &module("jetstream_names", "&str", &numbers);
    let out = std::env::var("OUT_DIR").expect("cargo sets OUT_DIR");
    std::fs::write(format!("{out}/rivals.rs"), code).expect("OUT_DIR is writable");
    println!("cargo::rerun-if-changed=build.rs");
}

fn rows(domain: Domain) -> impl Iterator<Item = Row> {
    domain
        .table()
        .expect("its feature is enabled")
        .rows()
        .filter(|row| row.context_number() == 0)
}

fn module<K>(name: &str, key_type: &str, entries: &BTreeMap<K, u32>) -> String
where
    K: Copy + Debug + Eq + Hash + phf_shared::PhfHash + phf_shared::FmtConst,
{
    let (mut phf, mut arms) = (phf_codegen::Map::new(), String::new());
    for (key, value) in entries {
        phf.entry(*key, value.to_string());
        arms += &format!("{key:?} => {value},");
    }
    format!(
        "pub(crate) mod {name} {{
            pub(crate) static PHF: phf::Map<{key_type}, u32> = {};
            #[inline]
            pub(crate) fn by_match(key: {key_type}) -> u32 {{ match key {{ {arms} _ => crate::MISSING }} }}
        }}\n",
        phf.build()
    )
}
