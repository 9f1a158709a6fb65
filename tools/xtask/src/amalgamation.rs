//! The vendored copy that is committed, so that trying derrno from C needs no Rust.

use std::collections::BTreeMap;

use derrno_codes::Definition;
use derrno_codes::codegen::vendor::{self, Options, Sources};

use crate::source::root;

/// Returns the path and the contents of both files. `generated` has the new headers, which may not
/// have been written yet.
pub(crate) fn files(
    domains: &[Definition],
    generated: &BTreeMap<String, String>,
) -> Vec<(String, String)> {
    let mut sources = Sources::read(&root("")).expect("include/ and ffi/vendor/ can be read");
    let headers = generated.iter().filter(|it| it.0.starts_with("include/"));
    sources.extend(headers.map(|(path, text)| (path.as_str(), text.as_str())));
    let options = Options {
        systems: vec!["dqlite".to_owned()],
        ports: vec!["posix".to_owned(), "windows".to_owned()],
        names: true,
        retry: true,
        ..Options::default()
    };
    let copy = vendor::generate(&options, &sources, domains, &[]).expect("dqlite can be vendored");
    let place = |(path, text): (&str, &str)| (format!("ffi/amalgamation/{path}"), text.to_owned());
    copy.iter().map(place).collect()
}
