//! Reads constants from C headers and Rust sources.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use derrno::Domain;
use derrno_tests::workspace::{stdout, target_path};

use crate::fact::{Compared, Fact};

/// The constants in a header, keyed by name.
pub(crate) type Codes = BTreeMap<String, i64>;

/// Returns a header without its comments. A relative path is resolved against `/usr/include`. A
/// copy under `target/servers` takes precedence over the installed header.
pub(crate) fn header(path: &str, package: &str) -> String {
    let installed = Path::new("/usr/include").join(path);
    let copy = target_path("servers").join(installed.strip_prefix("/").expect("an absolute path"));
    let text = std::fs::read_to_string(copy).or_else(|_| std::fs::read_to_string(&installed));
    let text = text
        .unwrap_or_else(|error| panic!("{path} of {package}: {error}; run `make setup-verify`"));
    let mut plain = String::new();
    let mut rest = text.as_str();
    while let Some(start) = rest.find("/*") {
        plain.push_str(&rest[..start]);
        rest = rest[start..]
            .split_once("*/")
            .map_or("", |(_, after)| after);
    }
    plain.push_str(rest);
    plain
        .lines()
        .map(|line| line.split("//").next().unwrap_or(""))
        .collect::<Vec<_>>()
        .join("\n")
}

/// Returns the members of the C enum that contains `first`, with their values.
pub(crate) fn members(header: &str, first: &str) -> Codes {
    let at = header
        .find(first)
        .unwrap_or_else(|| panic!("no {first} in the header"));
    let body = &header[header[..at].rfind('{').expect("an enum") + 1..];
    let body = &body[..body.find('}').expect("the end of the enum")];
    let mut codes = Codes::new();
    let mut next = 0;
    for member in body
        .split(',')
        .map(str::trim)
        .filter(|member| !member.is_empty())
    {
        let (name, value) = member
            .split_once('=')
            .map_or((member, None), |(name, value)| (name, Some(value)));
        let number = |value: &str| match (value.strip_prefix("0x"), codes.get(value)) {
            (Some(digits), _) => i64::from_str_radix(digits, 16).expect("a number"),
            (None, Some(earlier)) => *earlier,
            (None, None) => value.parse().expect("a number"),
        };
        let value = value.map_or(next, |value| number(value.trim()));
        codes.insert(name.trim().into(), value);
        next = value + 1;
    }
    codes
}

/// Returns the macros whose names start with `prefix` and whose values are a number or
/// `(NAME | (n<<8))`, in header order.
pub(crate) fn defines(header: &str, prefix: &str) -> Vec<(String, i64)> {
    let mut codes: Vec<(String, i64)> = Vec::new();
    for line in header.lines() {
        let mut words = line
            .trim()
            .strip_prefix("#define")
            .unwrap_or("")
            .split_whitespace();
        let Some(name) = words.next().filter(|name| name.starts_with(prefix)) else {
            continue;
        };
        let value: String = words.collect();
        let extended = value
            .strip_prefix('(')
            .and_then(|v| v.strip_suffix("<<8))"))
            .and_then(|v| v.split_once("|("));
        let number = match extended {
            Some((primary, upper)) => {
                let primary = codes
                    .iter()
                    .find(|(name, _)| name == primary)
                    .map(|(_, number)| *number);
                primary
                    .zip(upper.parse::<i64>().ok())
                    .map(|(p, u)| p | u << 8)
            }
            None => value.parse().ok(),
        };
        codes.extend(number.map(|number| (name.to_owned(), number)));
    }
    codes
}

/// Returns the C or Rust constants whose names start with one of the prefixes. A value may be a
/// number, a sum or another constant, optionally wrapped in a cast or a macro.
pub(crate) fn symbols(text: &str, prefixes: &[&str]) -> BTreeMap<String, i64> {
    let mut values: BTreeMap<String, String> = BTreeMap::new();
    for line in text.lines() {
        let words: Vec<&str> = line.split_whitespace().collect();
        let (name, value) = match words.as_slice() {
            ["#define", name, value @ ..] | ["#", "define", name, value @ ..] => {
                (*name, value.concat())
            }
            ["pub", "const", name, "c_int" | "i32", "=", value] => (
                name.trim_end_matches(':'),
                value.trim_end_matches(';').to_owned(),
            ),
            _ => continue,
        };
        let value = value
            .trim_start_matches("__MSABI_LONG")
            .trim_matches(['(', ')']);
        let value = value.rsplit(['(', ')']).next().unwrap_or(value);
        values.insert(name.to_owned(), value.to_owned());
    }
    let named = values
        .iter()
        .filter(|(name, _)| prefixes.iter().any(|prefix| name.starts_with(prefix)));
    let resolved = named.filter_map(|(name, value)| Some((name.clone(), resolve(&values, value)?)));
    resolved.collect()
}

/// Evaluates a number, a sum, or the name of a constant.
fn resolve(values: &BTreeMap<String, String>, value: &str) -> Option<i64> {
    let mut value = value;
    for _ in 0..8 {
        let hexadecimal = value
            .strip_prefix("-0x")
            .map(|digits| i64::from_str_radix(digits, 16));
        if let Some(Ok(number)) = hexadecimal {
            return Some(-number);
        }
        if let Ok(number) = value.parse() {
            return Some(number);
        }
        if let Some((base, more)) = value.split_once('+') {
            return Some(values.get(base)?.parse::<i64>().ok()? + more.parse::<i64>().ok()?);
        }
        value = values.get(value.trim_start_matches("crate::"))?;
    }
    None
}

/// Returns the upstream version of a Debian package.
pub(crate) fn version(package: &str) -> String {
    let version = std::fs::read_to_string(target_path("servers/.versions").join(package));
    let version = version.unwrap_or_else(|_| {
        stdout(Command::new("dpkg-query").args(["-W", "-f", "${Version}", package]))
    });
    let version = version.trim();
    let version = version
        .rsplit_once('-')
        .map_or(version, |(upstream, _)| upstream);
    version
        .split_once(':')
        .map_or(version, |(_, version)| version)
        .to_owned()
}

/// Converts (name, number) pairs to `name` facts.
pub(crate) fn named(domain: Domain, codes: impl IntoIterator<Item = (String, i64)>) -> Vec<Fact> {
    codes
        .into_iter()
        .map(|(name, number)| Fact::name(domain, number, &name))
        .collect()
}

/// Compares a domain with the enums or constants in a Debian package's headers.
pub(crate) fn members_of(
    domain: Domain,
    upstream: &'static str,
    package: &str,
    files: &[(&str, &str)],
) -> Compared {
    let facts = files.iter().flat_map(|(file, first)| {
        let text = header(file, package);
        let codes = match first.strip_suffix('_') {
            Some(_) => symbols(&text, &[first])
                .into_iter()
                .filter(|(_, number)| *number < 0)
                .collect(),
            None => members(&text, first),
        };
        codes
            .into_iter()
            .map(|(name, number)| Fact::name(domain, number, &name))
            .collect::<Vec<_>>()
    });
    Compared::new(
        domain,
        upstream,
        &version(package),
        &facts.collect::<Vec<_>>(),
    )
}
