//! The Java library. Its tests against real servers are in the live suite and the fault matrix.

use std::process::Command;

use derrno_tests::workspace::{prepared, python, read, root, run, scratch, stdout, tool};

fn check(name: &str) -> Command {
    let mut check = Command::new(python());
    check.arg(root("tests/programs/java/check.py")).arg(name);
    check.env("PYTHONPATH", root("tests/programs/python"));
    check
}

#[test]
fn mvn_verify_builds_a_module_without_dependencies() {
    let out = scratch("java-maven");
    run(Command::new("cp")
        .arg("-r")
        .args(["bindings/java/pom.xml", "bindings/java/src"].map(root))
        .arg(&out));
    let repository = prepared("jars/.repository", "setup-verify");
    let mut maven = Command::new("mvn");
    maven.arg(format!("-Dmaven.repo.local={}", repository.display()));
    run(maven
        .args(["-B", "--offline", "-DfailIfNoTests", "verify"])
        .current_dir(&out));

    let version = env!("CARGO_PKG_VERSION");
    let jar = out.join(format!("target/derrno-{version}.jar"));
    assert!(
        jar.exists() && read("docs/JAVA.md").contains(&format!("<version>{version}<")),
        "set the version in bindings/java/pom.xml and docs/JAVA.md"
    );
    let module = stdout(
        Command::new("jar")
            .args(["--describe-module", "--file"])
            .arg(jar),
    );
    assert!(
        module
            .trim()
            .ends_with("\nexports derrno\nrequires java.base mandated"),
        "{module}"
    );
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
