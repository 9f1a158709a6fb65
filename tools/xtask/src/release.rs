//! Turns the unreleased version into a release.
//!
//! Before the first release, the guides install derrno from a checkout. The release replaces the
//! commands that do so, and the sentences that are marked like this:
//!
//! ```text
//! <!-- unreleased -->
//! The lines to delete.
//! <!-- released
//! The lines to show instead, if any.
//! -->
//! ```

use crate::repository::{
    self, DEBIAN_CHANGELOG, PAGES, PLACEHOLDER_NOTE, POM, SECURITY_POLICY, edited,
};
use crate::source::{Problems, read};

const CHANGELOG: &str = "CHANGELOG.md";
/// The files and directories that have installation texts.
const GUIDES: [&str; 4] = ["README.md", "docs", "examples", SECURITY_POLICY];

/// Each command that installs from a checkout, with the one that installs from a registry.
#[rustfmt::skip]
const COMMANDS: [(&str, &str); 8] = [
    (r#"cargo add derrno --path "$DERRNO/core""#, "cargo add derrno"),
    (r#"cargo add --path "$DERRNO/core""#, "cargo add derrno"),
    (r#"cargo add --path "$DERRNO/bindings/rust""#, "cargo add derrno-clients"),
    (r#"cargo install --locked --path "$DERRNO/tools/cli""#, "cargo install --locked derrno-cli"),
    ("cargo install --locked --path tools/cli", "cargo install --locked derrno-cli"),
    ("       # in derrno's source directory", ""),
    (r#"pip install "$DERRNO/bindings/python""#, "pip install derrno"),
    ("pip install ./bindings/python      # requires Rust", "pip install derrno"),
];

/// Returns the paths and contents of the files that change when the version in the root Cargo.toml
/// is released. `day` is an ISO 8601 date, and `time` is an RFC 5322 date and time, for Debian.
///
/// # Errors
///
/// If the repository's URL is a placeholder, or the changelog does not list the version as
/// unreleased.
pub fn released(day: &str, time: &str) -> Result<Vec<(String, String)>, String> {
    let manifest = read("Cargo.toml");
    if manifest.contains(PLACEHOLDER_NOTE) {
        return Err("the repository's URL is a placeholder; run `cargo xtask relocate`".into());
    }
    let version = (manifest.lines())
        .find_map(|line| line.strip_prefix("version = \"")?.split('"').next())
        .ok_or("Cargo.toml has no version")?;
    let heading = format!("## {version} (unreleased)");
    if !read(CHANGELOG).contains(&heading) {
        return Err(format!("{CHANGELOG} has no heading `{heading}`"));
    }
    let url = repository::url(&manifest, &mut Problems::default());
    let module = repository::go_module(&url);

    // The text that comes before and after the version, wherever it is repeated.
    let link = format!("{url}/blob/v");
    let nested = ["derrnonats", "derrnozk"].map(|name| format!("{module}/{name}@v"));
    let mentions = [
        (link.as_str(), "/"),
        (&format!("{module} v"), "\n"),
        (&format!("{module}@v"), "\n"),
        (&nested[0], "\n"),
        (&nested[1], "\n"),
        ("<artifactId>derrno</artifactId><version>", "<"),
        ("<artifactId>derrno</artifactId>\n  <version>", "<"),
    ];
    let others = [CHANGELOG, DEBIAN_CHANGELOG, POM, "bindings/go"];
    Ok(edited(
        &[&GUIDES[..], &PAGES, &others].concat(),
        |path, text| match path {
            CHANGELOG => text.replace(&heading, &format!("## {version} ({day})")),
            DEBIAN_CHANGELOG => fill(&fill(text, "derrno (", ")", version), ">  ", "\n", time),
            _ => (mentions.iter()).fold(installing(path, text), |text, (before, after)| {
                fill(&text, before, after, version)
            }),
        },
    ))
}

/// Returns the path of every guide, with the text that it has once derrno is in the registries.
#[must_use]
pub fn published_guides() -> Vec<(String, String)> {
    (repository::paths(&GUIDES).into_iter())
        .filter(|path| path.ends_with(".md"))
        .map(|path| (path.clone(), installing(&path, &read(&path))))
        .collect()
}

/// Makes a Markdown file install from the registries. Returns any other file unchanged.
fn installing(path: &str, text: &str) -> String {
    if !path.ends_with(".md") {
        return text.to_owned();
    }
    let (mut result, mut rest) = (String::new(), text);
    while let Some((before, marked)) = rest.split_once("<!-- unreleased -->\n")
        && let Some((_, marked)) = marked.split_once("<!-- released\n")
        && let Some((released, after)) = marked.split_once("-->\n")
    {
        result.extend([before, released]);
        rest = after;
    }
    (COMMANDS.iter()).fold(result + rest, |text, (old, new)| text.replace(old, new))
}

/// Replaces the text between each `before` and the next `after` with `value`.
fn fill(text: &str, before: &str, after: &str, value: &str) -> String {
    let (mut result, mut rest) = (String::new(), text);
    while let Some((start, old)) = rest.split_once(before)
        && let Some(end) = old.find(after)
    {
        result.extend([start, before, value]);
        rest = &old[end..];
    }
    result + rest
}
