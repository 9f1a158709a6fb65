//! Copies the repository's URL from the root Cargo.toml to the packages that cannot inherit it.

use crate::source::{Problems, read, root};

const PLACEHOLDER_NOTE: &str = "# A placeholder; see `cargo xtask relocate` in CONTRIBUTING.md.\n";
const POM: &str = "bindings/java/pom.xml";
const JAVA_GUIDE: &str = "docs/JAVA.md";
const SCHEME: &str = "https://";
const GO_DIRECTORY: &str = "/bindings/go";
/// The files and directories that name the URL or the Go module.
const PLACES: [&str; 7] = [
    "benches",
    "bindings/go",
    POM,
    "bindings/python/pyproject.toml",
    "bindings/rust/Cargo.toml",
    "docs/GO.md",
    "tests/programs/go",
];

/// Returns the URL in the root manifest. Records a problem unless it can be a Go module's path.
pub fn url(manifest: &str, problems: &mut Problems) -> String {
    let (line, url) = (manifest.lines().zip(1..))
        .find_map(|(text, line)| Some((line, text.strip_prefix("repository")?.split('"').nth(1)?)))
        .unwrap_or((1, ""));
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-._~".contains(c);
    let parts: Vec<_> = url.strip_prefix(SCHEME).unwrap_or("").split('/').collect();
    let is_path = (parts.iter()).all(|part| !part.is_empty() && part.chars().all(is_allowed));
    if !is_path || !parts[0].contains('.') || url.rsplit('.').next() == Some("git") {
        let message = "write `repository` as \"https://example.com/owner/name\", without a port, \
                       `.git` or a final slash";
        problems.add("Cargo.toml", line, message);
    }
    url.to_owned()
}

/// Returns the files that state the repository's URL and the Maven group, with these values. The
/// generator then copies the URL to the other packages.
///
/// # Errors
///
/// If the URL cannot be a Go module's path, or the group is not a reversed domain name.
pub fn relocated(new_url: &str, group: &str) -> Result<Vec<(&'static str, String)>, String> {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_".contains(c);
    let is_label = |label: &str| !label.is_empty() && label.chars().all(is_allowed);
    if !group.contains('.') || !group.split('.').all(is_label) {
        return Err("write the Maven group as a reversed domain name, such as org.example".into());
    }
    let (manifest, mut problems) = (read("Cargo.toml"), Problems::default());
    let old_url = url(&manifest, &mut Problems::default());
    let manifest = manifest.replace(PLACEHOLDER_NOTE, "");
    let manifest = manifest.replacen(&format!("{old_url:?}"), &format!("{new_url:?}"), 1);
    url(&manifest, &mut problems);
    if !problems.is_empty() {
        return Err(problems.to_string());
    }
    let pom = read(POM);
    let old_group = pom.split("groupId>").nth(1).unwrap_or_default(); // the first is the project's
    let regroup = |text: &str| {
        text.replace(
            &format!("<groupId>{old_group}"),
            &format!("<groupId>{group}</"),
        )
    };
    let guide = regroup(&read(JAVA_GUIDE));
    Ok(vec![
        ("Cargo.toml", manifest),
        (POM, regroup(&pom)),
        (JAVA_GUIDE, guide),
    ])
}

/// Returns the path under which `go get` finds the module.
pub(crate) fn go_module(url: &str) -> String {
    url.trim_start_matches(SCHEME).to_owned() + GO_DIRECTORY
}

/// Returns the paths and contents of the files that change if the repository moves to `url`.
///
/// # Panics
///
/// If the Go module's go.mod, which records the previous URL, is missing or malformed.
#[must_use]
pub fn moved_to(url: &str) -> Vec<(String, String)> {
    let manifest = read("bindings/go/go.mod");
    let old = (manifest.lines())
        .find_map(|line| line.strip_prefix("module ")?.strip_suffix(GO_DIRECTORY))
        .expect("the module path in bindings/go/go.mod ends with its directory");
    let (mut files, mut pending) = (Vec::new(), PLACES.map(String::from).to_vec());
    while let Some(path) = pending.pop() {
        let entries = root(&path).read_dir().into_iter().flatten().flatten();
        pending.extend(entries.map(|entry| format!("{path}/{}", entry.file_name().display())));
        let before = read(&path);
        let after = before.replace(old, url.trim_start_matches(SCHEME));
        if after != before {
            files.push((path, after));
        }
    }
    files
}
