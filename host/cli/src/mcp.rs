//! `derrno mcp`: explain, scan and list for assistants, by the Model Context Protocol over standard input and output.
//!
//! A tool is a subcommand, run as the command line would run it: it answers in the same words.

use clap::Parser;
use rmcp::handler::server::wrapper::Parameters;
use rmcp::schemars::{self, JsonSchema};
use rmcp::{ServerHandler, ServiceExt, tool, tool_handler, tool_router};

use crate::Cli;
use crate::show::{Failure, Outcome};

/// What `explain` is told.
#[derive(serde::Deserialize, JsonSchema)]
struct Explain {
    /// The line of the log, the text of the exception, or a code such as `zookeeper:-4`, `SQLITE_BUSY` or `57P01`
    text: String,
}

/// What `scan` is told.
#[derive(serde::Deserialize, JsonSchema)]
struct Scan {
    /// Paths of logs: text or JSON lines, plain, gzip or zstd
    files: Vec<String>,
}

/// What `list` is told.
#[derive(serde::Deserialize, JsonSchema)]
struct List {
    /// Only this domain, such as `zookeeper`; without any choice, the domains themselves are listed
    domain: Option<String>,
    /// Only this kind: what happened, such as `connection_lost`
    kind: Option<String>,
    /// Only this advice: what to do, such as `redo`
    advice: Option<String>,
    /// Only this effect: whether a write was applied, such as `maybe_applied`
    effect: Option<String>,
    /// Only this severity: `info`, `warning`, `error` or `fatal`
    severity: Option<String>,
}

struct Server;

#[tool_router]
impl Server {
    /// Says what an error of a database, queue, lock service, gRPC, HTTP, TLS or the system means: whether to send the
    /// request again, whether a write may have been applied, what is lost, and what causes it.
    #[tool(annotations(read_only_hint = true, open_world_hint = false))]
    async fn explain(&self, Parameters(Explain { text }): Parameters<Explain>) -> Result<String, String> {
        // The space keeps `-`, which is standard input, and `--all` from being more than text.
        answer(vec!["explain".to_owned(), format!(" {text}")]).await
    }

    /// Reads whole logs, of any size, and says which errors are in them, how often, since when, and what to do, worst first.
    #[tool(annotations(read_only_hint = true, open_world_hint = false))]
    async fn scan(&self, Parameters(Scan { files }): Parameters<Scan>) -> Result<String, String> {
        if files.is_empty() || files.iter().any(|file| file == "-") {
            return Err("scan what? give paths of files".to_owned());
        }
        answer(["scan".to_owned(), "--".to_owned()].into_iter().chain(files).collect()).await
    }

    /// Lists error codes, one a line: code, kind, advice, effect, severity, message.
    #[tool(annotations(read_only_hint = true, open_world_hint = false))]
    async fn list(&self, Parameters(list): Parameters<List>) -> Result<String, String> {
        let List { domain, kind, advice, effect, severity } = list;
        let choices = [
            ("domain", domain),
            ("kind", kind),
            ("advice", advice),
            ("effect", effect),
            ("severity", severity),
        ];
        let mut args = vec!["list".to_owned()];
        for (name, value) in choices {
            match value {
                Some(value) if name == "domain" => args.push(value),
                Some(value) => args.push(format!("--{name}={value}")),
                None => {}
            }
        }
        answer(args).await
    }
}

#[tool_handler(
    name = "derrno",
    instructions = "Ask `explain` before you say what an error of a distributed system means or whether a request may be sent again: `effect` says whether the write was applied, which nobody can guess."
)]
impl ServerHandler for Server {}

/// What a subcommand prints, without its colours.
async fn answer(args: Vec<String>) -> Result<String, String> {
    let run = || {
        let cli = Cli::try_parse_from(["derrno".to_owned()].into_iter().chain(args));
        let mut out = Vec::new();
        match cli.map(|cli| crate::run(cli.command, &cli.table, &mut out)) {
            Ok(Ok(_)) => Ok(anstream::adapter::strip_str(&String::from_utf8_lossy(&out)).to_string()),
            Ok(Err(failure)) => Err(failure.told().1),
            Err(usage) => Err(usage.to_string()),
        }
    };
    // A long log does not keep the client from being answered.
    tokio::task::spawn_blocking(run).await.unwrap_or_else(|error| Err(error.to_string()))
}

/// Serves until the client goes away.
pub(crate) fn mcp() -> Outcome {
    let failed = |error: String| Failure::Io("the client".to_owned(), std::io::Error::other(error));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(async {
        let service =
            Server.serve(rmcp::transport::stdio()).await.map_err(|error| failed(error.to_string()))?;
        service.waiting().await.map_err(|error| failed(error.to_string()))?;
        Ok(0)
    })
}
