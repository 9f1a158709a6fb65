//! Tests `derrno mcp` using JSON-RPC on standard input and output.

use std::fs::{self, File};
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use crate::tool::{Running, derrno, directory, prints, wait_until};

const LINE: &str = "KeeperErrorCode = ConnectionLoss for /a\n";

struct Client {
    server: Running,
    id: u64,
}

impl Client {
    fn start(root: Option<&Path>) -> Client {
        let mut command = derrno(&["mcp"]);
        command.args(root.iter().flat_map(|root| [Path::new("--root"), root]));
        let mut client = Client {
            server: Running::start(&mut command),
            id: 0,
        };
        let info = json!({ "name": "test", "version": "1" });
        client.request(
            "initialize",
            json!({ "protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": info }),
        );
        client.send(json!({ "method": "notifications/initialized" }));
        client
    }

    fn send(&mut self, mut message: Value) {
        message["jsonrpc"] = "2.0".into();
        self.server.write(format!("{message}\n"));
    }

    fn request(&mut self, method: &str, params: Value) -> Value {
        self.id += 1;
        self.send(json!({ "id": self.id, "method": method, "params": params }));
        let mut responses =
            std::iter::repeat_with(|| serde_json::from_str::<Value>(&self.server.line()).unwrap());
        responses
            .find(|response| response["id"] == self.id)
            .unwrap()["result"]
            .take()
    }

    fn call(&mut self, tool: &str, arguments: Value) -> Result<String, String> {
        let result = self.request(
            "tools/call",
            json!({ "name": tool, "arguments": arguments }),
        );
        let text = result["content"][0]["text"]
            .as_str()
            .expect("text")
            .to_owned();
        if result["isError"] == true {
            Err(text)
        } else {
            Ok(text)
        }
    }
}

#[test]
fn the_tools_return_what_the_subcommands_print() {
    let mut client = Client::start(None);
    let tools = client.request("tools/list", json!({}));
    let names: Vec<_> = tools["tools"]
        .as_array()
        .expect("tools")
        .iter()
        .map(|tool| &tool["name"])
        .collect();
    assert_eq!(names, ["explain", "list", "scan"]);
    assert_eq!(
        client.call("explain", json!({ "text": "-112" })),
        Ok(prints(&["explain", "-112"]))
    );
    assert_eq!(client.call("list", json!({})), Ok(prints(&["list"])));
    let timeouts = prints(&["list", "kazoo", "--kind", "timeout"]);
    assert_eq!(
        client.call("list", json!({ "domain": "kazoo", "kind": "timeout" })),
        Ok(timeouts)
    );
    for (tool, arguments) in [
        ("explain", json!({ "text": "-" })),
        ("explain", json!({ "text": "--all" })),
        ("explain", json!({ "text": LINE.repeat(10_000) })),
        ("list", json!({ "kind": "none" })),
        ("list", json!({ "domain": "--table=/dev/stdin" })),
        (
            "scan",
            json!({ "files": [concat!(env!("CARGO_MANIFEST_DIR"), "/Cargo.toml")] }),
        ),
    ] {
        assert!(
            client.call(tool, arguments).is_err(),
            "request {}",
            client.id
        );
    }
    client.server.child.stdin.take();
    assert_eq!(client.server.exit_code(), Some(0));
}

#[test]
fn scan_reads_only_regular_files_below_the_roots() {
    let directory = directory("mcp-roots");
    let (root, outside) = (directory.join("logs"), directory.join("logs-private"));
    fs::create_dir(&root).unwrap();
    fs::write(&outside, "zk: node already exists\n").unwrap();
    fs::write(
        root.join("app.log"),
        format!("{} password=hunter2 {LINE}", "x".repeat(1 << 20)),
    )
    .unwrap();
    std::os::unix::fs::symlink(&outside, root.join("link")).unwrap();
    assert!(
        Command::new("mkfifo")
            .arg(root.join("pipe"))
            .status()
            .unwrap()
            .success()
    );
    let mut client = Client::start(Some(&root));

    let text = client
        .call(
            "scan",
            json!({ "files": ["app.log", root.join("app.log")] }),
        )
        .unwrap();
    assert!(
        text.contains("CONNECTIONLOSS") && !text.contains("hunter2"),
        "{text}"
    );
    assert!(text.lines().next().unwrap().contains("untrusted"), "{text}");
    for file in [
        "../logs-private",
        outside.to_str().unwrap(),
        "link",
        "pipe",
        ".",
        "-",
        "/dev/stdin",
    ] {
        let text = client
            .call("scan", json!({ "files": [file, "app.log"] }))
            .expect_err(file);
        assert!(
            text.contains("CONNECTIONLOSS") && !text.contains("NODEEXISTS"),
            "{file}: {text}"
        );
    }
}

#[test]
fn results_are_bounded() {
    let mut client = Client::start(Some(&directory("mcp-bounds")));
    let list = client
        .call("list", json!({ "effect": "not_applied" }))
        .unwrap();
    let scan = client
        .call("scan", json!({ "files": vec!["missing"; 2000] }))
        .unwrap_err();
    for text in [list, scan] {
        assert!(
            (30_000..34_000).contains(&text.len()),
            "{} bytes",
            text.len()
        );
    }
}

#[test]
fn a_cancelled_scan_stops() {
    let root = directory("mcp-cancel").canonicalize().unwrap();
    let log = root.join("sparse.log");
    File::create(&log).unwrap().set_len(1 << 40).unwrap();
    let mut client = Client::start(Some(&root));
    let descriptors = format!("/proc/{}/fd", client.server.child.id());
    let is_open = || {
        fs::read_dir(&descriptors)
            .unwrap()
            .flatten()
            .any(|fd| fs::read_link(fd.path()).is_ok_and(|to| to == log))
    };
    let params = json!({ "name": "scan", "arguments": { "files": [&log] } });
    client.send(json!({ "id": 100, "method": "tools/call", "params": params }));
    wait_until("the scan starts", is_open);
    client.send(json!({ "method": "notifications/cancelled", "params": { "requestId": 100 } }));
    wait_until("the scan stops", || !is_open());
    assert!(client.call("list", json!({})).is_ok());
    fs::remove_file(&log).unwrap();
}
