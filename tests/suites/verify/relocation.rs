//! Moves a copy of the repository to another URL, Maven group and maintainer, and builds its
//! packages.

use std::path::{Path, PathBuf};
use std::process::Command;

use derrno_tests::cargo;
use derrno_tests::go::go;
use derrno_tests::workspace::{prepared, read, root, run, scratch, stdout};

const LOCATION: &str = "example.net/owner/name";
const MAINTAINER: &str = "Ann Lee <ann@example.net>";
const GROUP: &str = "net.example.owner";

/// Copies the repository to the scratch directory `name`, and moves the copy to `location`.
pub(crate) fn relocated_copy(name: &str, location: &str) -> PathBuf {
    let copy = scratch(name);
    let script = r#"git ls-files -z | tar -c --null -T - | tar -x -C "$0""#;
    run(Command::new("sh")
        .args(["-c", script])
        .arg(&copy)
        .current_dir(root("")));
    run(xtask(&copy).args([
        "relocate",
        &format!("https://{location}"),
        GROUP,
        MAINTAINER,
    ]));
    copy
}

/// Returns a command that runs `cargo xtask` on a copy of the repository.
pub(crate) fn xtask(copy: &Path) -> Command {
    let mut xtask = Command::new(cargo::build().join("xtask"));
    xtask.env("CARGO_MANIFEST_DIR", copy.join("tools/xtask"));
    xtask
}

#[test]
fn every_package_builds_after_one_command_moves_the_repository() {
    let copy = relocated_copy("relocation", LOCATION);
    let in_copy = |program: &str| {
        let mut command = Command::new(program);
        command.current_dir(&copy);
        command
    };

    let manifest = read("Cargo.toml");
    let old = (manifest.lines())
        .find_map(|line| {
            line.strip_prefix("repository = \"https://")?
                .strip_suffix('"')
        })
        .expect("the manifest names the repository");
    let control = read("ffi/pkg/debian/control");
    let old_address = control.split(['<', '>']).nth(1).expect("an address");
    let left = in_copy("grep")
        .args(["-rlF", "-e", old, "-e", old_address, "."])
        .output();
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

    // The module that pins the clients adds derrno's modules as the guide says.
    let guide = |name| std::fs::read_to_string(copy.join("docs").join(name)).expect("it exists");
    let (go_guide, user) = (guide("GO.md"), copy.join("tests/setup/go"));
    let install = go_guide
        .lines()
        .filter(|line| line.starts_with("go mod edit"));
    run(in_copy("sh")
        .args(["-ec", &Vec::from_iter(install).join("\n")])
        .env("DERRNO", &copy)
        .current_dir(&user));
    let packages = ["", "/dqlite", "/derrnonats", "/derrnozk"];
    let packages = packages.map(|package| format!("{LOCATION}/bindings/go{package}"));
    run(go("", "build").args(packages).current_dir(&user));

    let repository = prepared("jars/.repository", "setup-verify");
    let built = stdout(
        in_copy("mvn")
            .arg(format!("-Dmaven.repo.local={}", repository.display()))
            .args(["-B", "--offline", "-f", "bindings/java", "compile"]),
    );
    assert!(built.contains(&format!("{GROUP}:derrno")), "{built}");
    assert!(guide("JAVA.md").contains(&format!("<groupId>{GROUP}</groupId>")));
}
