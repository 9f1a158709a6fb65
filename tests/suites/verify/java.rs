//! The Java library. Its tests against real servers are in the live suite and the fault matrix.

use std::process::Command;

use derrno_tests::logged::assert_in_doubt;
use derrno_tests::workspace::{prepared, python, read, root, run, scratch, stdout, tool};

fn check(name: &str) -> Command {
    let mut check = Command::new(python());
    check.arg(root("tests/programs/java/check.py")).arg(name);
    check.env("PYTHONPATH", root("tests/programs/python"));
    check
}

#[test]
fn mvn_verify_builds_the_release_jars_which_run_alone_on_java_11() {
    let out = scratch("java-maven");
    run(Command::new("cp")
        .args(["-r", "--parents", "tests/data/cases"])
        .args(["pom.xml", "LICENSE", "src"].map(|name| format!("bindings/java/{name}")))
        .arg(&out)
        .current_dir(root("")));
    let project = out.join("bindings/java");
    let repository = prepared("jars/.repository", "setup-verify");
    let java_11 = prepared("java-11/lib/jvm/bin/java", "setup-verify");
    let mut maven = Command::new("mvn");
    maven.arg(format!("-Dmaven.repo.local={}", repository.display()));
    maven.arg(format!("-Djvm={}", java_11.display())); // for the unit tests
    run(maven
        .args(["-B", "--offline", "-DfailIfNoTests", "verify"])
        .current_dir(&project));

    let version = env!("CARGO_PKG_VERSION");
    let jar = |suffix| project.join(format!("target/derrno-{version}{suffix}.jar"));
    assert!(
        jar("").exists() && read("docs/JAVA.md").contains(&format!("<version>{version}<")),
        "set the version in bindings/java/pom.xml and docs/JAVA.md"
    );
    for (suffix, file) in [
        ("", "META-INF/LICENSE"),
        ("-sources", "derrno/Retry.java"),
        ("-javadoc", "derrno/Retry.html"),
    ] {
        let files = stdout(Command::new("jar").arg("-tf").arg(jar(suffix)));
        assert!(files.lines().any(|line| line == file), "{files}");
    }
    for options in [&["-cp"][..], &["--add-modules", "derrno", "-p"]] {
        let mut java = Command::new(&java_11);
        java.args(options).arg(jar(""));
        let output = stdout(java.arg(root("tests/programs/java/WithoutClients.java")));
        assert_eq!(output.lines().next(), Some("11 NOT_IDEMPOTENT"));
        assert_in_doubt(&output);
    }
}

#[test]
fn the_library_agrees_with_rust() {
    print!("{}", stdout(check("vectors").arg(tool())));
}

#[test]
fn the_clients_contain_the_recognized_classes_and_messages() {
    run(&mut check("rules"));
}

#[test]
fn the_guide_shows_code_that_the_live_tests_run() {
    run(&mut check("guide"));
}

#[test]
fn the_benchmark_runs() {
    let mut make = Command::new("make");
    make.args(["bench-java", "JMH_OPTIONS=-f 0 -wi 0 -i 1 -r 10ms"]);
    assert!(stdout(make.current_dir(root(""))).contains("\nLookup.numberBySwitch "));
}
