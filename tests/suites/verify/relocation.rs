//! Moves a copy of the repository to another URL and Maven group, and builds its packages.

use std::process::Command;

use derrno_tests::cargo;
use derrno_tests::go::go;
use derrno_tests::workspace::{prepared, read, root, run, scratch, stdout};

const LOCATION: &str = "example.net/owner/name";
const GROUP: &str = "net.example.owner";

#[test]
fn every_package_builds_after_one_command_moves_the_repository() {
    let copy = scratch("relocation");
    let script = r#"git ls-files -z | tar -c --null -T - | tar -x -C "$0""#;
    run(Command::new("sh")
        .args(["-c", script])
        .arg(&copy)
        .current_dir(root("")));
    let in_copy = |program: &str| {
        let mut command = Command::new(program);
        command.current_dir(&copy);
        command
    };
    run(Command::new(cargo::build().join("xtask"))
        .args(["relocate", &format!("https://{LOCATION}"), GROUP])
        .env("CARGO_MANIFEST_DIR", copy.join("tools/xtask")));

    let manifest = read("Cargo.toml");
    let old = (manifest.lines())
        .find_map(|line| {
            line.strip_prefix("repository = \"https://")?
                .strip_suffix('"')
        })
        .expect("the manifest names the repository");
    let left = in_copy("grep").args(["-rlF", old, "."]).output();
    assert_eq!(
        String::from_utf8_lossy(&left.expect("grep runs").stdout),
        ""
    );

    for manifest in ["Cargo.toml", "bindings/rust/Cargo.toml"] {
        let arguments = [
            "metadata",
            "--no-deps",
            "--format-version=1",
            "--manifest-path",
        ];
        let metadata = stdout(in_copy(env!("CARGO")).args(arguments).arg(manifest));
        assert!(metadata.contains(LOCATION), "{manifest}");
    }

    let modules = stdout(in_copy("find").args(["bindings", "-name", "go.mod", "-printf", "%h\n"]));
    for module in modules.lines().chain(["benches/go"]) {
        run(go("", "build ./...").current_dir(copy.join(module)));
    }

    let repository = prepared("jars/.repository", "setup-verify");
    let built = stdout(
        in_copy("mvn")
            .arg(format!("-Dmaven.repo.local={}", repository.display()))
            .args(["-B", "--offline", "-f", "bindings/java", "compile"]),
    );
    assert!(built.contains(&format!("{GROUP}:derrno")), "{built}");
    let guide = std::fs::read_to_string(copy.join("docs/JAVA.md")).expect("it was copied");
    assert!(guide.contains(&format!("<groupId>{GROUP}</groupId>")));
}
