//! Checks that the committed files are up to date and that every error in invalid data is reported.

use std::fs;
use std::path::{Path, PathBuf};

use xtask::repository::PAGES;
use xtask::source::root;

#[test]
fn no_committed_file_is_stale() {
    let files = xtask::generate(&root("")).unwrap_or_else(|problems| panic!("\n{problems}"));
    let stale = files.stale(&root(""));
    assert!(
        stale.is_empty(),
        "{stale:#?} are stale; run `cargo xtask generate`"
    );
}

/// Makes a copy of the data files in `systems/`.
fn copy_of_data(name: &str) -> PathBuf {
    fn copy(from: &Path, to: &Path) {
        fs::create_dir_all(to).unwrap();
        for entry in fs::read_dir(from).unwrap().map(Result::unwrap) {
            if entry.path().is_dir() {
                copy(&entry.path(), &to.join(entry.file_name()));
            } else {
                fs::copy(entry.path(), to.join(entry.file_name())).unwrap();
            }
        }
    }
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&directory);
    copy(&root("systems"), &directory.join("systems"));
    // The patterns refer to functions in these source files.
    copy(&root("tools/text/src"), &directory.join("tools/text/src"));
    directory
}

fn add_valve(directory: &Path, files: &[(&str, &str)]) {
    fs::create_dir_all(directory.join("systems/valve")).unwrap();
    for (name, text) in files {
        fs::write(directory.join("systems/valve").join(name), text).unwrap();
    }
}

/// Returns the first fenced code block for the given language in `systems/README.md`.
fn documented(language: &str) -> String {
    let page = fs::read_to_string(root("systems/README.md")).unwrap();
    let (_, rest) = page.split_once(&format!("```{language}\n")).unwrap();
    rest.split_once("```").unwrap().0.to_owned()
}

#[test]
fn the_two_documented_files_add_a_system() {
    let directory = copy_of_data("new-system");
    add_valve(
        &directory,
        &[
            ("codes.csv", &documented("csv")),
            ("system.toml", &documented("toml")),
        ],
    );
    let orphan = directory.join("core/src/generated/removed_domain.rs");
    fs::create_dir_all(orphan.parent().unwrap()).unwrap();
    fs::write(&orphan, "").unwrap();

    let files = xtask::generate(&directory).unwrap_or_else(|problems| panic!("\n{problems}"));
    assert!(
        files
            .stale(&directory)
            .contains("core/src/generated/valve.rs")
    );
    files.write(&directory).unwrap();
    assert!(files.stale(&directory).is_empty() && !orphan.exists());
    for (path, text) in [
        (
            "core/src/generated/valve.rs",
            "pub const STUCK: Code = Code::new(DOMAIN, 1);",
        ),
        ("core/Cargo.toml", "\nvalve = []\n"),
        ("include/derrno/valve.h", "#define DERRNO_VALVE_STUCK 1"),
    ] {
        assert!(
            fs::read_to_string(directory.join(path))
                .unwrap()
                .contains(text),
            "{path} lacks {text}"
        );
    }
}

#[test]
fn every_problem_is_reported_with_its_file_and_line() {
    let directory = copy_of_data("bad-data");
    let codes = "domain,domain_number,native,name,kind,message,parent\n\
                 valve,1,0,OK,ok,it worked; nothing to do,\n\
                 ,,1,STUCK,stuck,it is stuck; free it,\n\
                 ,,1,JAMMED,io,it is jammed; free it,\n\
                 ,,2,DIRTY,io,it is dirty; delete the data,\n\
                 ,,3,ORPHAN,io,it failed; retry,NoSuchClass\n";
    let system = documented("toml") + "[[domain.valve.unlisted]]\nnative = [5, 9]\nkind = \"io\"\n";
    let causes = "[[group]]\ndomain = \"valve\"\ncodes = [\"STUCK\", \"MISSING\"]\n\
                  [[group.cause]]\nsummary = \"rust\"\nfix = \"oil it\"\nsource = \"manual\"\n\
                  match = [{ pattern = \"rusty\", example = \"the valve is frozen\" }]\n\
                  [[group.cause]]\nsummary = \"age\"\nfix = \"replace it\"\nsource = \"manual\"\n\
                  match = [{ pattern = \"old\", example = \"the valve is old and rusty\", fragments = [\"new\"] }]\n\
                  printed_by = [\"glibc\", \"no-such-package\"]\n";
    let texts = "domain,code,client,text\nvalve,STUCK@4,libvalve,stuck\n";
    let files = [
        ("codes.csv", codes),
        ("system.toml", &system),
        ("causes.toml", causes),
        ("texts.csv", texts),
    ];
    add_valve(&directory, &files);

    let report = xtask::generate(&directory)
        .err()
        .expect("the data is invalid")
        .to_string();
    let places: Vec<_> = report
        .lines()
        .filter_map(|line| line.strip_prefix("systems/valve/")?.split(": ").next())
        .collect();
    let rule = format!("system.toml:{}", documented("toml").lines().count() + 1);
    #[rustfmt::skip]
    let expected = [
        "causes.toml:1", "causes.toml:4", "causes.toml:8", "causes.toml:9", "causes.toml:13", "causes.toml:13",
        "codes.csv:2", "codes.csv:3", "codes.csv:4", "codes.csv:5", "codes.csv:6",
        &rule, "texts.csv:2",
    ];
    assert_eq!(places, expected, "{report}");
}

#[test]
fn a_caveat_that_contradicts_not_applied_is_rejected() {
    // The effect, the reasons for doubt, the caveat's type, and whether the row is valid.
    let cases = [
        ("not_applied", "", "stored", false),
        ("maybe_applied", "earlier_copy", "stored", false),
        ("maybe_applied", "", "stored", true),
        ("not_applied", "", "assumption", true),
        ("not_applied", "", "meaning", true),
        ("not_applied", "", "bug in acme/valve@3.2", true),
        ("not_applied", "", "bug in acme/valve@3.1", false),
        ("not_applied", "", "note", false),
    ];
    let mut codes =
        "domain,domain_number,native,name,kind,effect,doubt,message,evidence,review,caveat\n"
            .to_owned();
    let mut expected = Vec::new();
    for (line, (effect, doubt, kind, is_valid)) in (2..).zip(cases) {
        codes += &format!(
            "valve,60,{line},E{line},io,{effect},{doubt},it failed; retry,reviewed,all,{kind}: x\n"
        );
        expected.extend((!is_valid).then(|| format!("systems/valve/codes.csv:{line}")));
    }
    let reviews = "[all]\nupstream = \"acme/valve@3.2\"\nsites = [\"a.c: f\"]\nfinding = \"x\"\n";
    let directory = copy_of_data("caveats");
    add_valve(
        &directory,
        &[
            ("codes.csv", &codes),
            ("system.toml", &documented("toml")),
            ("reviews.toml", reviews),
        ],
    );
    let report = xtask::generate(&directory).err().unwrap().to_string();
    let places = report.lines().filter_map(|line| line.split(": ").next());
    assert_eq!(places.collect::<Vec<_>>(), expected, "{report}");
}

#[test]
fn a_new_row_changes_few_lines_of_the_combined_table() {
    const MAX_NEW_LINES: usize = 80;
    let codes = |rows: &str| format!("domain,domain_number,native,name,kind,message\n{rows}");
    let generate = |name: &str, rows: &str| {
        let directory = copy_of_data(name);
        let (codes, settings) = (codes(rows), documented("toml"));
        add_valve(
            &directory,
            &[("codes.csv", &codes), ("system.toml", &settings)],
        );
        xtask::generate(&directory)
            .ok()
            .unwrap()
            .write(&directory)
            .unwrap();
        fs::read_to_string(directory.join("core/src/generated/all.rs")).unwrap()
    };
    // The last row doubles the region of a large domain, which moves the smaller ones.
    let row = |native| format!("valve,60,{native},E{native},corrupt,it is broken; replace it\n");
    let rows: String = (0..256).map(row).collect();
    let before = generate("rows-before", &rows);
    let after = generate("rows-after", &(rows + &row(256)));
    let old: std::collections::HashSet<_> = before.lines().collect();
    let new = after.lines().filter(|line| !old.contains(line)).count();
    assert!((1..=MAX_NEW_LINES).contains(&new), "{new} lines changed");
}

#[test]
fn every_package_follows_the_repository_url() {
    use xtask::repository::{moved_to, relocated, url};

    const URL: &str = "https://example.net/a";
    const GROUP: &str = "net.example";
    const MAINTAINER: &str = "Ann Lee <ann@example.net>";
    assert!(relocated(URL, GROUP, MAINTAINER).is_ok());

    let files = moved_to("https://example.net/owner/name");
    for path in [
        "bindings/go/go.mod",
        "bindings/go/nats/nats.go",
        "bindings/java/pom.xml",
        "bindings/python/pyproject.toml",
        "bindings/rust/Cargo.toml",
        "docs/GO.md",
        "ffi/pkg/debian/control",
        "ffi/pkg/embedded/idf_component.yml",
        "ffi/pkg/embedded/library.json",
    ]
    .into_iter()
    .chain(PAGES)
    {
        let has_moved = |file: &(String, String)| file.0 == path && file.1.contains("/owner/name");
        assert!(
            files.iter().any(has_moved),
            "{path} has another URL than Cargo.toml"
        );
    }
    for bad in [
        "",
        "example.net/a",
        "https://example.net/a/",
        "https://example.net/a.git",
        "https://example.net:1/a",
    ] {
        let mut problems = xtask::source::Problems::default();
        url(&format!("\nrepository = {bad:?}"), &mut problems);
        assert!(problems.to_string().starts_with("Cargo.toml:2: "), "{bad}");
        assert!(relocated(bad, GROUP, MAINTAINER).is_err(), "{bad}");
    }
    for bad in ["", "example", "net..example", "net.example</"] {
        assert!(relocated(URL, bad, MAINTAINER).is_err(), "{bad}");
    }
    for bad in [
        "",
        "Ann",
        "ann@example.net",
        " <a@b>",
        "A <a>",
        "A\nB <a@b>",
    ] {
        assert!(relocated(URL, GROUP, bad).is_err(), "{bad}");
    }
}

fn read(path: &str) -> String {
    fs::read_to_string(root(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// The link checker skips these links, because they are absolute.
#[test]
fn every_link_on_a_registry_page_leads_to_a_file_in_the_repository() {
    let url = xtask::repository::url(&read("Cargo.toml"), &mut Default::default());
    for page in PAGES {
        for rest in read(page).split("](").skip(1) {
            let link = rest.split(')').next().unwrap();
            let tag_and_file = link.strip_prefix(&format!("{url}/blob/v"));
            let file = tag_and_file.and_then(|rest| Some(root(rest.split_once('/')?.1)));
            assert!(file.is_some_and(|file| file.is_file()), "{page}: {link}");
        }
    }
}

#[test]
fn the_examples_on_the_registry_pages_are_from_tested_guides() {
    let unindented = |text: &str| Vec::from_iter(text.lines().map(str::trim_start)).join("\n");
    let guides = ["README.md", "docs/PYTHON.md", "docs/RUST.md"];
    let guides = unindented(&guides.map(read).concat());
    for page in PAGES {
        for block in read(page).split("```").skip(1).step_by(2) {
            let (language, code) = block.split_once('\n').unwrap();
            assert!(
                language == "sh" || guides.contains(&unindented(code)),
                "no guide has this example from {page}:\n{code}"
            );
        }
    }
}

/// The other packages have symbolic links to it.
#[test]
fn every_copy_of_the_license_is_current() {
    for package in ["go", "go/derrnonats", "go/derrnozk", "java"] {
        let copy = format!("bindings/{package}/LICENSE");
        assert!(read(&copy) == read("LICENSE"), "copy LICENSE to {copy}");
    }
}

#[test]
fn no_guide_installs_from_a_checkout_after_a_release() {
    for (path, text) in xtask::release::published_guides() {
        for line in text.lines() {
            let is_command = ["cargo add", "cargo install", "pip install"]
                .iter()
                .any(|command| line.contains(command));
            let names_path = line.contains("--path") || line.contains("bindings/");
            let is_marker = line.contains("released -->") || line.contains("<!-- released");
            assert!(
                !(is_command && names_path || is_marker),
                "`cargo xtask release` would leave this line in {path}: {line}"
            );
        }
    }
}

/// Without `--locked`, `cargo install` ignores Cargo.lock and builds with untested dependencies.
#[test]
fn the_tool_is_installed_with_its_lock_file_before_and_after_a_release() {
    let pages = PAGES.map(|page| (page.to_owned(), read(page)));
    let mut count = 0;
    for (path, released) in xtask::release::published_guides().into_iter().chain(pages) {
        for command in (read(&path) + &released).split(['`', '\n']) {
            let names_tool = command.contains("derrno-cli") || command.contains("tools/cli");
            if command.contains("cargo install") && names_tool {
                assert!(command.contains(" --locked"), "{path}: {command}");
                count += 1;
            }
        }
    }
    assert_ne!(count, 0, "no page installs the tool");
}
