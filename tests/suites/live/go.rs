//! Starts the servers for the Go module's live tests, which are in tests/programs/go.

use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use derrno_tests::block;
use derrno_tests::go::go;
use derrno_tests::workspace::{go_program, read, root, scratch, unpacked};

use crate::harness::{REMOTE, Server, free_port, is_listening, stdout};
use crate::systems::{dqlite, zookeeper};

const PROGRAMS: &str = "tests/programs/go";
/// Vetting these programs would analyze all of the clients' source.
const TEST: &str = "test -v -count=1 -vet=off";

/// Writes a go.mod with the pinned clients, adds derrno as the guide says, and returns a flag that
/// selects the file.
fn module_file(directory: &Path) -> String {
    for name in ["go.mod", "go.sum"] {
        let pins = read(&format!("tests/setup/go/{name}")).replace("derrno/tests", "live");
        std::fs::write(directory.join(name), pins).expect("the directory is writable");
    }
    let guide = read("docs/GO.md");
    let install = guide.lines().filter(|line| line.starts_with("go mod edit"));
    let mut shell = Command::new("sh");
    shell.args(["-ec", &install.collect::<Vec<_>>().join("\n")]);
    stdout(shell.current_dir(directory).env("DERRNO", root("")));
    format!("-modfile={}/go.mod", directory.display())
}

#[test]
fn nats_and_zookeeper_clients() {
    let home = scratch("live-go");
    let nats_port = free_port();

    let mut nats = Command::new(go_program("nats-server"));
    nats.arg("-c").arg(root(PROGRAMS).join("nats.conf"));
    nats.args(["-p", &nats_port.to_string(), "-sd"]).arg(&home);
    let _nats = Server::start(&mut nats, &home.join("nats.log"), || {
        is_listening(nats_port)
    });

    let (_zookeeper, zookeeper_port) = zookeeper::server("go", "");

    let addresses = [
        ("DERRNO_REMOTE", root(REMOTE).display().to_string()),
        ("NATS_URL", format!("127.0.0.1:{nats_port}")),
        ("ZOOKEEPER", format!("127.0.0.1:{zookeeper_port}")),
    ];
    let module = module_file(&home);
    println!(
        "{}",
        stdout(go(PROGRAMS, TEST).arg(&module).envs(addresses.clone()))
    );
    for program in ["first", "orders"] {
        let mut run = go(PROGRAMS, "run");
        run.args([&module, &format!("./{program}")]);
        let output = stdout(run.envs(addresses.clone()));
        let block = format!("```text\n{output}```\n");
        block::check("docs/GO.md", program, &block, str::eq);
    }
}

/// go-dqlite comes from Debian, whose Go packages form a GOPATH instead of modules.
#[test]
fn dqlite_client() {
    let (_node, port) = dqlite::node("live-go-dqlite");
    let own = scratch("live-go-path");
    let module = stdout(&mut go("bindings/go", "list -m"));
    for (target, import) in [("bindings/go", module.trim()), (PROGRAMS, "live")] {
        let link = own.join("src").join(import);
        std::fs::create_dir_all(link.parent().expect("it is below src"))
            .and_then(|()| symlink(root(target), &link))
            .expect("the directory is writable");
    }
    let path = std::env::join_paths([own, unpacked("usr/share/gocode")]).expect("valid paths");
    let mut test = go(PROGRAMS, TEST);
    test.arg("live/dqlite")
        .env("DERRNO_REMOTE", root(REMOTE))
        .env("GO111MODULE", "off")
        .env("GOPATH", path);
    println!(
        "{}",
        stdout(test.env("DQLITE", format!("127.0.0.1:{port}")))
    );
}
