//! Tests the Python package together with other packages: clients and retry libraries.

use std::process::Command;

use derrno_tests::workspace::{python, read, root, run, scratch, stdout};

#[test]
fn exceptions_of_each_client_are_classified() {
    let output = stdout(Command::new(python()).arg(root("tests/programs/python/exceptions.py")));
    assert!(output.ends_with(" classes are known\n"), "{output}");
}

#[test]
fn facts_come_from_tracebacks_and_never_from_quoted_text() {
    run(Command::new(python()).arg(root("tests/programs/python/facts.py")));
}

#[test]
fn each_exception_of_a_chain_keeps_its_doubt() {
    run(Command::new(python()).arg(root("tests/programs/python/chains.py")));
}

#[test]
fn retry_follows_the_engines_decisions() {
    run(Command::new(python()).arg(root("tests/programs/python/retries.py")));
}

/// The explorer imitates this acknowledgment for every language. Here a real server sends it.
/// The script first checks that a stream can be created while the cluster forms.
#[test]
fn a_duplicate_that_nats_2_10_has_not_stored_is_not_done() {
    let mut check = Command::new(python());
    check.arg(root("systems/nats/live/releases.py"));
    run(check
        .args(["rejected", "Python"])
        .env("DERRNO_NATS", "2.10"));
}

#[test]
fn system_pages_print_the_documented_output() {
    for page in std::fs::read_dir(root("docs/systems")).expect("the directory exists") {
        let page = page.expect("the directory is readable").path();
        let system = page.file_stem().expect("a file name").display().to_string();
        let out = scratch(&format!("page-{system}"));
        run(Command::new(python())
            .arg(root("tests/programs/python/system_pages.py"))
            .arg(&system)
            .arg(out));
    }
}

/// Applies the third-party decorators from the language reference to a function that fails on
/// every other call.
#[test]
fn other_retry_libraries_can_use_derrno_as_a_predicate() {
    let page = read("docs/LANGUAGE-REFERENCE.md");
    let example = page
        .split_once("```py\n")
        .and_then(|(_, rest)| rest.split_once("```"))
        .expect("the example")
        .0;
    let calls = "class Client:\n    calls = 0\n    def get(self, path):\n        self.calls += 1\n        if self.calls % 2:\n            \
                 raise ConnectionLoss\n        return path\n\nclient = Client()\n";
    let assertions = "for function in with_tenacity, with_stamina, with_backoff:\n    assert function() == '/app'\nassert client.calls == 6\n\
                def never():\n    raise KeyError\nassert not again(KeyError())\n";
    let file = scratch("python-others").join("example.py");
    std::fs::write(
        &file,
        read("tests/programs/python/guide_client.py") + calls + example + assertions,
    )
    .expect("the file can be written");
    run(Command::new(python()).arg(&file));
}
