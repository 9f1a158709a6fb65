//! Generates two of the alternatives that derrno is compared with: a `match` and a phf map. Each
//! has the same rows as derrno's tables.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::Hash;

use derrno::{Domain, Row, Status};

fn main() {
    let mut code = String::new();
    for domain in [
        Domain::HIREDIS,
        Domain::DQLITE,
        Domain::ZOOKEEPER,
        Domain::FLUSS,
        Domain::SQLITE,
        Domain::JETSTREAM,
        Domain::SQLSTATE,
    ] {
        let verdicts = rows(domain).map(|row| (row.native(), row.verdict().bits()));
        let unlisted = Status::new(domain, i32::MAX).verdict().bits();
        code += &module(domain.name(), "i32", &verdicts.collect(), unlisted);
    }
    for domain in [Domain::ZOOKEEPER, Domain::FAUNA, Domain::JETSTREAM] {
        let numbers = rows(domain).flat_map(|row| {
            let names = row.aliases().chain([row.name()]);
            Vec::from_iter(names.map(|name| (name, row.native() as u32)))
        });
        let name = format!("{domain}_names");
        code += &module(&name, "&str", &numbers.collect(), i32::MAX as u32);
    }
    let out = std::env::var("OUT_DIR").expect("cargo sets OUT_DIR");
    std::fs::write(format!("{out}/generated.rs"), code).expect("OUT_DIR is writable");
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-env=RUSTC_VERSION={}", rustc_version());
}

fn rustc_version() -> String {
    let rustc = std::env::var("RUSTC").expect("cargo sets RUSTC");
    let output = std::process::Command::new(rustc).arg("--version").output();
    let line = String::from_utf8(output.expect("rustc runs").stdout).expect("it prints UTF-8");
    line.split(' ').nth(1).unwrap_or_default().to_owned()
}

fn rows(domain: Domain) -> impl Iterator<Item = Row> {
    domain
        .table()
        .expect("its feature is enabled")
        .rows()
        .filter(|row| row.context_number() == 0)
}

fn module<K>(name: &str, key_type: &str, entries: &BTreeMap<K, u32>, missing: u32) -> String
where
    K: Copy + Debug + Eq + Hash + phf_shared::PhfHash + phf_shared::FmtConst,
{
    let (mut phf, mut arms) = (phf_codegen::Map::new(), String::new());
    for (key, value) in entries {
        phf.entry(*key, value.to_string());
        arms += &format!("{key:?} => {value},\n");
    }
    format!(
        "pub(crate) mod {name} {{
            pub(crate) const MISSING: u32 = {missing};
            pub(crate) static PHF: phf::Map<{key_type}, u32> = {};
            #[inline(always)]
            pub(crate) fn by_match(key: {key_type}) -> u32 {{ match key {{ {arms} _ => MISSING }} }}
        }}\n",
        phf.build()
    )
}
