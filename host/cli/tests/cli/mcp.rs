//! `derrno mcp`, asked by the client of the official SDK.

use rmcp::ServiceExt;
use rmcp::model::CallToolRequestParams;
use serde_json::{Value, json};

use crate::tool::{derrno, prints};

#[tokio::test(flavor = "current_thread")]
async fn assistants_get_what_the_command_line_prints() {
    let mut server = tokio::process::Command::from(derrno(&["mcp"]));
    server.stdin(std::process::Stdio::piped()).stdout(std::process::Stdio::piped());
    let mut server = server.spawn().expect("derrno starts");
    let pipes = (server.stdout.take().expect("a pipe"), server.stdin.take().expect("a pipe"));
    let client = ().serve(pipes).await.expect("the server greets");
    let names: Vec<_> =
        client.list_all_tools().await.expect("tools").into_iter().map(|tool| tool.name).collect();
    assert_eq!(names, ["explain", "list", "scan"]);

    let log = std::env::temp_dir().join(format!("derrno-mcp-{}", std::process::id()));
    std::fs::write(&log, "KeeperErrorCode = ConnectionLoss for /x\nall is well\n").expect("a log is written");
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
        let Value::Object(given) = arguments.clone() else { unreachable!("an object") };
        let answer = client
            .call_tool(CallToolRequestParams::new(tool).with_arguments(given))
            .await
            .expect("an answer");
        let text = &answer.content[0].as_text().expect("text").text;
        assert_eq!(answer.is_error.unwrap_or(false), fails, "{tool} {arguments}: {text}");
        assert!(if fails { text.starts_with(&says) } else { *text == says }, "{tool} {arguments}: {text}");
    }
    std::fs::remove_file(log).expect("the log goes");
    client.cancel().await.expect("the client goes");
    assert!(server.wait().await.expect("derrno ends").success());
}
