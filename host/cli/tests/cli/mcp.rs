//! `derrno mcp`, over JSON-RPC on standard input and output.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use serde_json::{Value, json};

use crate::tool::{derrno, prints};

#[test]
fn assistants_get_what_the_command_line_prints() {
    let mut server =
        derrno(&["mcp"]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("derrno starts");
    let mut stdin = server.stdin.take().expect("a pipe");
    let mut responses = BufReader::new(server.stdout.take().expect("a pipe")).lines();
    let mut id = 0;
    let mut request = |method: &str, params: Value| {
        id += 1;
        writeln!(stdin, "{}", json!({ "jsonrpc": "2.0", "id": id, "method": method, "params": params }))
            .expect("sent");
        let line = responses.next().expect("a response").expect("text");
        if method == "initialize" {
            writeln!(stdin, "{}", json!({ "jsonrpc": "2.0", "method": "notifications/initialized" }))
                .expect("sent");
        }
        serde_json::from_str::<Value>(&line).expect("JSON")["result"].take()
    };
    let client = json!({ "name": "test", "version": "1" });
    request(
        "initialize",
        json!({ "protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": client }),
    );
    let tools = request("tools/list", json!({}));
    let names: Vec<_> = tools["tools"].as_array().expect("tools").iter().map(|tool| &tool["name"]).collect();
    assert_eq!(names, ["explain", "list", "scan"]);

    let log = std::env::temp_dir().join(format!("derrno-mcp-{}", std::process::id()));
    // A line over 1 MiB once aborted the server.
    let text = "x".repeat(1 << 20) + " KeeperErrorCode = ConnectionLoss for /x\nall is well\n";
    std::fs::write(&log, text).expect("a log is written");
    let log = log.to_str().expect("a path");
    let scanned = derrno(&["scan", log]).output().expect("derrno starts").stdout;
    let scanned = String::from_utf8(scanned).expect("text");
    assert!(scanned.contains("zookeeper:-4"), "{scanned}");
    for (tool, arguments, fails, says) in [
        ("explain", json!({ "text": "-112" }), false, prints(&["explain", "-112"])),
        ("explain", json!({ "text": "-" }), true, "no domain has a code `-`".to_owned()),
        ("explain", json!({ "text": "--all" }), true, "no domain has a code `--all`".to_owned()),
        ("scan", json!({ "files": [log] }), false, scanned),
        ("scan", json!({ "files": ["-"] }), true, "scan what? give paths of files".to_owned()),
        ("list", json!({}), false, prints(&["list"])),
        (
            "list",
            json!({ "domain": "kazoo", "kind": "timeout" }),
            false,
            prints(&["list", "kazoo", "--kind", "timeout"]),
        ),
        (
            "list",
            json!({ "kind": "none" }),
            true,
            "error: invalid value 'none' for '--kind <KIND>'".to_owned(),
        ),
    ] {
        let answer = request("tools/call", json!({ "name": tool, "arguments": arguments }));
        let text = answer["content"][0]["text"].as_str().expect("text");
        assert_eq!(answer["isError"] == true, fails, "{tool} {arguments}: {text}");
        assert!(if fails { text.starts_with(&says) } else { text == says }, "{tool} {arguments}: {text}");
    }
    std::fs::remove_file(log).expect("the log goes");
    drop(stdin);
    assert!(server.wait().expect("derrno ends").success());
}
