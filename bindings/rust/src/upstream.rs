//! Compares the mapped types and variants with the source of the clients in `Cargo.lock`.
//!
//! The compiler notices neither a new type nor a new variant of a `#[non_exhaustive]` enum.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use regex::Regex;

/// A type's full name, and the source of its mapping.
pub(crate) type Mapped = (&'static str, &'static str);

/// Types that need no mapping of their own.
const EXEMPT: &[&str] = &[
    // Not errors, or mapped as part of another type.
    "async_nats::error::Error",
    "async_nats::jetstream::errors::ErrorCode",
    "zookeeper_client::error::CustomError",
    // Declared `pub`, but not exported.
    "fluss::client::write::broadcast::Error",
    "fluss::proto::fluss::ErrorResponse",
    "fluss::record::error::Error",
    "fluss::rpc::frame::ReadError",
    "fluss::rpc::frame::WriteError",
    "zookeeper_client::proto::error_code::ErrorCode",
    "zookeeper_client::record::DeserializeError",
    "zookeeper_client::record::InsufficientBuf",
    "zookeeper_client::record::InvalidData",
];

/// The Fluss upstream check compares this enum's numbers with the table.
const MAPPED_BY_NUMBER: &str = "fluss::rpc::fluss_api_error::FlussError";

#[test]
fn every_variant_of_every_error_type_is_mapped() {
    let mut upstream = BTreeMap::new();
    for (name, directory) in sources(&["async_nats", "fluss", "zookeeper_client"]) {
        scan(&directory, &name, &mut upstream);
    }
    for name in EXEMPT {
        assert!(upstream.remove(*name).is_some(), "{name} no longer exists");
    }
    let mapped = [
        crate::nats::mapped(),
        crate::fluss::mapped(),
        crate::zookeeper::mapped(),
    ]
    .concat();
    let variants: usize = upstream.values().map(Vec::len).sum();
    println!("{} types, {variants} variants", upstream.len());
    for (name, arms) in mapped {
        let name = name
            .trim_start_matches("async_nats::error::Error<")
            .trim_end_matches('>');
        let mut variants = upstream
            .remove(name)
            .unwrap_or_else(|| panic!("the scan missed {name}"));
        let words: Vec<_> = arms.split(|c: char| !c.is_alphanumeric()).collect();
        assert!(
            !variants.is_empty() || !words.contains(&"match"),
            "the scan missed the variants of {name}"
        );
        variants.retain(|variant| !words.contains(&variant.as_str()));
        assert!(
            variants.is_empty() || name == MAPPED_BY_NUMBER,
            "map {variants:?} of {name}"
        );
    }
    assert!(upstream.is_empty(), "map these types: {upstream:#?}");
}

/// Returns the source directory of each of these libraries.
fn sources(names: &[&str]) -> Vec<(String, PathBuf)> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args([
        "metadata",
        "--format-version=1",
        "--locked",
        "--all-features",
        "--filter-platform=host-tuple",
    ]);
    let output = cargo.output().unwrap();
    assert!(output.status.success(), "{output:?}");
    let metadata: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let packages = metadata["packages"].as_array().unwrap();
    let libraries = packages.iter().filter_map(|package| {
        let library = &package["targets"][0];
        let name = library["name"]
            .as_str()
            .filter(|name| names.contains(name))?;
        Some((
            name.into(),
            Path::new(library["src_path"].as_str()?).parent()?.into(),
        ))
    });
    libraries.collect()
}

/// Collects each `pub` type that implements `Error` or is named like an error, with its variants.
fn scan(path: &Path, module: &str, found: &mut BTreeMap<String, Vec<String>>) {
    static TYPE: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r"(?m-u)((?:^ *#\[(?u:.)*\n)*)^( *)pub (?:enum|struct) (\w+)").unwrap()
    });
    if path.is_dir() {
        for entry in path.read_dir().unwrap() {
            let path = entry.unwrap().path();
            match path.file_stem().unwrap().to_str().unwrap() {
                "lib" | "mod" => scan(&path, module, found),
                name => scan(&path, &format!("{module}::{name}"), found),
            }
        }
        return;
    }
    let source = std::fs::read_to_string(path).unwrap();
    for item in TYPE.captures_iter(&source) {
        let (head, [_attributes, indent, name]) = item.extract();
        if head.contains("Error")
            || head.contains("Snafu")
            || source.contains(&format!("Error for {name} "))
        {
            let is_enum = head.contains("pub enum ");
            let body = if is_enum {
                &source[item.get_match().end()..]
            } else {
                ""
            };
            found.insert(format!("{module}::{name}"), variants(body, indent));
        }
    }
}

/// Returns the variants of an enum that is formatted with rustfmt.
fn variants(body: &str, indent: &str) -> Vec<String> {
    let lines = body
        .lines()
        .skip(1)
        .filter_map(|line| line.strip_prefix(indent));
    lines
        .take_while(|line| *line != "}")
        .filter_map(|line| line.strip_prefix("    "))
        .filter(|line| line.starts_with(char::is_uppercase))
        .map(|line| {
            line.chars()
                .take_while(char::is_ascii_alphanumeric)
                .collect()
        })
        .collect()
}
