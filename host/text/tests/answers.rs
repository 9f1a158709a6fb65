//! Tests that an explanation only makes claims that are supported by the log line.

use derrno::{Domain, Facts, Status};
use derrno_codes::{Answer, Platform};
use derrno_text::{Author, LineContext, Operation, Recogniser};

fn answer(line: &str) -> (Option<Status>, LineContext, Answer) {
    let found = Recogniser::shared().recognise(line.as_bytes());
    let best = found
        .first()
        .unwrap_or_else(|| panic!("nothing found in: {line}"));
    let (context, answer) = (
        LineContext::from_event(line.as_bytes(), best),
        best.answer(&found[1..], line),
    );
    assert_eq!(
        answer.write_in_doubt,
        best.write_in_doubt(line.as_bytes()),
        "{line}"
    );
    assert_eq!(
        answer.write_in_doubt,
        context.write_in_doubt(best.meaning),
        "{line}"
    );
    (best.code(), context, answer)
}

fn code(text: &str) -> Option<Status> {
    Some(
        text.parse()
            .unwrap_or_else(|error| panic!("{text}: {error}")),
    )
}

const LOSS: &str = "KeeperErrorCode = ConnectionLoss for /orders/delete";

#[test]
fn a_write_is_in_doubt_if_the_line_shows_one() {
    for line in [
        &format!("failed to create the order: {LOSS}"),
        &format!(
            "{LOSS}\n\tat org.apache.zookeeper.KeeperException.create(KeeperException.java:102)\n\tat org.apache.zookeeper.ZooKeeper.setData(ZooKeeper.java:1)"
        ),
        "Traceback (most recent call last):\n  File \"a.py\", line 3, in run\n    zk.create_async(path).get()\nkazoo.exceptions.ConnectionLoss",
        r#"Post "https://api.test/orders": read tcp 10.0.0.1:1->10.0.0.2:443: read: connection reset by peer"#,
        "INSERT INTO t SELECT 1: ERROR 2013 (HY000): Lost connection to MySQL server during query",
        "publish failed: nats: timeout",
        "nats: failed to publish message: nats: timeout",
        "write /data/orders: no space left on device",
        "DELETE /orders/7 failed: HTTP/1.1 404 Not Found",
        "exec: SQLITE_IOERR_LEADERSHIP_LOST",
    ] {
        assert!(answer(line).2.write_in_doubt, "{line}");
    }
}

#[test]
fn no_write_is_mentioned_unless_the_line_shows_one() {
    for (operation, line) in [
        (Operation::Unknown, LOSS),
        (
            Operation::Read,
            &format!(
                "{LOSS}\n\tat org.apache.zookeeper.KeeperException.create(KeeperException.java:102)\n\tat org.apache.zookeeper.ZooKeeper.getData(ZooKeeper.java:1)\n\tat a.B.create(B.java:1)"
            ),
        ),
        (
            Operation::Read,
            r#"Get "https://api.test/create": read tcp 10.0.0.1:1->10.0.0.2:443: read: connection reset by peer"#,
        ),
        (
            Operation::Read,
            "SELECT a FROM t FOR UPDATE: ERROR 2013 (HY000): Lost connection to MySQL server during query",
        ),
        (
            Operation::Read,
            "WARN org.apache.fluss.client.lookup.LookupSender [] - Get error lookup response. Error: NOT_LEADER_OR_FOLLOWER",
        ),
        (
            Operation::Connect,
            "Could not connect through proxy p:5070, status code 503",
        ),
        (
            Operation::Connect,
            "Session 0x0 for server null, unexpected error, closing socket connection and attempting reconnect",
        ),
        (
            Operation::Unknown,
            "org.apache.fluss.exception.TimeoutException: a\n\tat org.apache.fluss.client.metadata.MetadataUpdater.checkAndUpdatePartitionMetadata(MetadataUpdater.java:192)",
        ),
        (
            Operation::Unknown,
            "write tcp 10.0.0.1:1->10.0.0.2:443: write: broken pipe",
        ),
        (
            Operation::Unknown,
            &format!("Error creating bean with name 'a': {LOSS}"),
        ),
        (
            Operation::Unknown,
            "POST /orders failed: HTTP/1.1 404 Not Found",
        ),
        (
            Operation::Unknown,
            "chdir(/a) failed: No such file or directory",
        ),
    ] {
        let (_, context, answer) = answer(line);
        assert_eq!(context.operation, operation, "{line}");
        assert!(
            !answer.write_in_doubt && !answer.to_string().contains("write"),
            "{line}: {answer}"
        );
    }
}

/// Without the caveat, a user might retry an in-doubt write and apply it twice.
#[test]
fn an_unknown_operation_gets_a_caveat_about_retrying() {
    assert!(!answer(LOSS).2.caveat.is_empty());
    assert!(answer(&format!("getChildren: {LOSS}")).2.caveat.is_empty());
}

#[test]
fn server_logs_get_no_client_advice() {
    for line in [
        "2015-07-30 20:06:34,001 - INFO  [SessionTracker:ZooKeeperServer@325] - Expiring session 0x2, timeout of 10000ms exceeded",
        "Cannot open channel to 2 at election address /10.10.34.12:3888",
        r#"10.0.0.1 - - [10/Oct/2026:13:55:36 +0000] "POST /a HTTP/1.1" 504 7 "-" "curl""#,
        "2026-11-26 09:00:00 UTC [7] FATAL:  terminating connection due to administrator command\n\tINSERT INTO t",
        "Dec 10 11:03:53 a sshd[25457]: fatal: Write failed: Connection reset by peer",
    ] {
        let (code, context, answer) = answer(line);
        assert_eq!(context.author, Author::Server, "{line}");
        assert!(!answer.write_in_doubt && answer.write.is_empty(), "{line}");
        let for_client =
            Answer::for_code(code.expect("a code")).in_context(Author::Client, context.operation);
        assert_ne!(answer.then, for_client.then, "{line}");
    }
    let quoted = "java.lang.RuntimeException: insert: org.apache.fluss.exception.TimeoutException: org.apache.fluss.server.A";
    assert_ne!(answer(quoted).1.author, Author::Server);
}

#[test]
fn a_cause_is_certain_only_if_the_line_proves_it() {
    let proven = answer("java.io.IOException: Packet len10350856 is out of range!").2;
    assert!(
        proven
            .cause
            .is_some_and(|cause| cause.source.starts_with("https://"))
            && proven.candidates.is_empty()
    );
    for line in [
        LOSS,
        "lxd[2210]: panic: checkpoint: disk I/O error",
        "FlussRuntimeException: Leader not found for table bucket: TableBucket{tableId=3, bucket=5}",
        "mbedtls_ssl_write returns: error: [write():211]: (0XFFFFFFB2) UNKNOWN ERROR CODE (004E)",
    ] {
        let answer = answer(line).2;
        assert!(
            answer.cause.is_none() && (1..=3).contains(&answer.candidates.len()),
            "{line}: {answer:?}"
        );
    }
}

#[test]
fn a_failure_of_the_socket_below_tls_has_several_candidate_causes() {
    assert!(
        answer("mbedtls_ssl_write returned -0x4e")
            .2
            .candidates
            .len()
            > 1
    );
}

#[test]
fn a_conclusive_match_outranks_a_longer_pattern() {
    let broad = "http2: server sent GOAWAY and closed the connection; LastStreamID=1, ErrCode=ENHANCE_YOUR_CALM";
    let line = format!(r#"{broad}, debug="too_many_pings""#);
    let (code, _, answer) = answer(&line);
    let expected = derrno_codes::cause_in(
        &code.and_then(Status::row).expect("a row"),
        "too_many_pings",
    );
    let best = answer
        .cause
        .as_ref()
        .or(answer.candidates.first())
        .expect("a cause");
    assert_eq!(Some(&*best.summary), expected.map(|cause| cause.summary));
}

#[test]
fn the_platform_determines_numbering_and_advice() {
    assert_eq!(
        answer("E (412) sdmmc_cmd: sdmmc_card_init: send_scr returned 0x109").0,
        code("esp:0x109")
    );
    let (found, _, esp) = answer("E (9120) example: Socket failed: errno 113");
    assert_eq!(found, code("errno:ECONNABORTED"));
    assert!(!esp.note.is_empty());
    assert_eq!(
        answer("FAILURE (9120) example: Socket failed: errno 113").0,
        code("errno:EHOSTUNREACH")
    );
    let zephyr = answer("[00:00:02.114,000] <err> llext: Failed to copy regions, ret -12").2;
    let linux = answer("mmap: cannot allocate memory").2;
    assert!(zephyr.candidates.is_empty() && !linux.candidates.is_empty());
    assert_ne!(zephyr.then, linux.then);
}

#[test]
fn an_equivalent_code_from_another_library_gets_a_note() {
    let (code, _, dotnet) = answer("NATS.Client.Core.NatsNoRespondersException: No responders");
    assert_eq!(code.map(Status::domain), Some(Domain::NATS));
    assert!(!dotnet.note.is_empty());
    assert!(answer("nats request: NATS_NO_RESPONDERS").2.note.is_empty());
}

#[test]
fn fields_that_a_remote_party_controls_yield_no_finding() {
    let access = r#"10.0.0.1 - USER [10/Oct/2026:13:55:36 +0000] "GET /PATH HTTP/1.1" 200 7 "REFERER" "AGENT""#;
    let mut templates = ["USER", "PATH", "REFERER", "AGENT"]
        .map(|field| access.replace(field, "@"))
        .to_vec();
    templates.push(format!(
        r#"{{"log":"{}\n"}}"#,
        access.replace("AGENT", "@").replace('"', "\\\"")
    ));
    templates.extend(
        [
            r#"10.0.0.1 - - [10/Oct/2026:13:55:36 +0000] "@" 200 7"#,
            "Dec 10 06:55:46 a sshd[1]: Invalid user @ from 10.0.0.1 port 22",
            "Dec 10 06:55:46 a sshd[1]: Failed password for @ from 10.0.0.1 port 22 ssh2",
            "Dec 10 06:55:46 a sshd[1]: Received disconnect from 10.0.0.1 port 22:11: @ [preauth]",
            "Dec 10 06:55:46 a sshd[1]: pam_unix(sshd:auth): logname= uid=0 ruser= rhost=a  user=@",
            r#"{"status":200,"http_user_agent":"a \" @","url":"/a?q=@"}"#,
            r#"level=info user="@" path="/@""#,
            r#"login of user "@" was refused"#,
            r#"2026/11/26 09:00:00 [info] 7#7: *1 delaying, client: 10.0.0.1, request: "GET /@ HTTP/1.1", referrer: "@""#,
            "[Sun Dec 04 04:47:44 2005] [notice] [client 10.0.0.1] served, referer: @",
            "> User-Agent: @",
            "2026-11-26 09:00:00 UTC [7] LOG:  statement: SELECT '@'",
        ]
        .map(str::to_owned),
    );
    for injected in [
        "SQLITE_CORRUPT",
        "sqlite: database disk image is malformed",
        LOSS,
    ] {
        for line in templates
            .iter()
            .map(|template| template.replace('@', injected))
        {
            assert_eq!(
                Recogniser::shared().recognise(line.as_bytes()),
                [],
                "{line}"
            );
        }
    }
    assert_eq!(
        derrno_text::guess(access.replace("AGENT", "no such host").as_bytes()),
        None
    );
    assert_eq!(
        Recogniser::shared().recognise(b"fetched https://a.test/SQLITE_CORRUPT?b=1"),
        []
    );
}

#[test]
fn errors_next_to_untrusted_fields_are_still_found() {
    for (expected, line) in [
        (
            "http:404",
            r#"10.0.0.1 - - [10/Oct/2026:13:55:36 +0000] "GET /a HTTP/1.1" 404 7 "-" "SQLITE_CORRUPT""#,
        ),
        ("sqlite:11", "failed to create user: SQLITE_CORRUPT"),
        ("sqlite:11", r#"user=bob path="/a" error="SQLITE_CORRUPT""#),
        (
            "sqlstate:28P01",
            r#"FATAL:  password authentication failed for user "SQLITE_CORRUPT""#,
        ),
    ] {
        assert_eq!(answer(line).0, code(expected), "{line}");
    }
}

#[test]
fn a_symptom_alone_does_not_confirm_a_cause() {
    for line in [
        r#"2017-12-01 18:05:07 ART [1033-1] FATAL:  could not open shared memory segment "/PostgreSQL.18": Permission denied"#,
        r#"FATAL:  could not open lock file "/run/postgresql/.s.PGSQL.5432.lock": Permission denied"#,
        "SQLSTATE[HY000] [2002] Connection refused",
        "SQLSTATE[HY000] [2002] Permission denied",
        "job 7 last_error: ERROR 1062 (23000): Duplicate entry '1' for key 'PRIMARY'",
    ] {
        assert_eq!(answer(line).2.cause, None, "{line}");
    }
}

#[test]
fn the_standard_error_message_does_not_match_a_cause() {
    for line in [
        "ERROR 1045 (28000): Access denied for user 'web'@'localhost' (using password: YES)",
        "ERROR 2005 (HY000): Unknown MySQL server host 'db' (-2)",
        r#"ERROR:  relation "orders" already exists"#,
    ] {
        let answer = answer(line).2;
        assert!(
            answer.cause.is_none() && answer.candidates.iter().all(|cause| !cause.matched),
            "{line}"
        );
    }
    assert_eq!(
        answer("failed to ensure schema: locking protocol")
            .2
            .candidates,
        []
    );
}

#[test]
fn the_setting_in_the_line_identifies_the_exceeded_limit() {
    let class = "org.apache.kafka.common.errors.RecordTooLargeException";
    for limit in [
        "the maximum request size you have configured with",
        "1048576, which is the value of",
    ] {
        let line = format!(
            "{class}: The message is 4794004 bytes when serialized which is larger than {limit} the max.request.size configuration."
        );
        assert!(
            answer(&line)
                .2
                .cause
                .is_some_and(|cause| cause.summary.contains("max.request.size")),
            "{line}"
        );
    }
    let broker_error = format!(
        "{class}: The request included a message larger than the max message size the server will accept."
    );
    assert_eq!(answer(&broker_error).2.cause, None);
}

#[test]
fn platform_specific_causes_require_evidence_of_the_platform() {
    assert_eq!(
        answer("shmget(key=5432001, size=415776768, 03600) failed: Invalid argument")
            .2
            .candidates,
        []
    );
    for row in Domain::ALL
        .iter()
        .filter_map(|domain| domain.table())
        .flat_map(|table| table.rows())
    {
        for cause in Answer::for_code(row.status()).candidates {
            let platforms = ["Windows:", "ESP-IDF:", "MicroPython:", "Zephyr:"];
            assert!(
                !platforms.iter().any(|name| cause.summary.starts_with(name)),
                "{}: {cause:?}",
                row.status()
            );
        }
    }
}

#[test]
fn a_platforms_causes_are_omitted_for_a_line_from_another_platform() {
    let has = |line: &str, label: &str| {
        let answer = answer(line).2;
        answer
            .cause
            .iter()
            .chain(&answer.candidates)
            .any(|cause| cause.summary.starts_with(label))
    };
    for (label, own, foreign) in [
        (
            "Linux:",
            "open /data/a: operation not permitted",
            "open /Users/ann/a: operation not permitted",
        ),
        (
            "Linux:",
            "ENOSPC: no space left on device, watch '/a'",
            r"ENOSPC: no space left on device, watch 'D:\a'",
        ),
        (
            "Unix:",
            "EPERM: operation not permitted, chmod '/Users/a'",
            r"EPERM: operation not permitted, chmod 'C:\a'",
        ),
        (
            "Docker:",
            "curl: (6) Could not resolve host: db",
            r"C:\> curl: (6) Could not resolve host: db",
        ),
        (
            "Docker:",
            "gaierror: [Errno -2] Name or service not known",
            "gaierror: [Errno 8] nodename nor servname provided, or not known",
        ),
        (
            "Windows:",
            "listen tcp :10013: bind: permission denied",
            "systemd[1]: listen tcp :10013: bind: permission denied",
        ),
    ] {
        assert!(has(own, label), "{own}");
        assert!(!has(foreign, label), "{foreign}");
    }
    for row in Domain::ALL
        .iter()
        .filter_map(|domain| domain.table())
        .flat_map(|table| table.rows())
    {
        for cause in derrno_codes::causes(&row) {
            let label = cause
                .summary
                .split_once(": ")
                .map_or("", |(label, _)| label);
            let is_platform =
                label == "Docker" || Platform::ALL.iter().any(|one| one.name() == label);
            assert_eq!(cause.platform.is_some(), is_platform, "{}", cause.summary);
        }
    }
}

#[test]
fn a_platforms_cause_is_certain_only_if_the_line_shows_the_platform() {
    assert_eq!(
        answer("ENOSPC: no space left on device, watch '/a'")
            .2
            .cause,
        None
    );
    assert!(
        answer("inotify_add_watch /a: no space left on device")
            .2
            .cause
            .is_some()
    );
}

#[test]
fn a_guess_uses_the_codes_of_the_mentioned_tls_library() {
    assert_eq!(
        answer("0x2700 - X509 - Certificate verification failed").0,
        code("mbedtls:-9984")
    );
    let guess = |library| {
        let line = format!("{library} could not validate the certificate");
        derrno_text::guess(line.as_bytes())
            .and_then(|finding| finding.code())
            .map(Status::domain)
    };
    assert_eq!(guess("OpenSSL"), Some(Domain::X509));
    assert_eq!(guess("mbedTLS"), Some(Domain::MBEDTLS));
    assert_ne!(guess("wolfSSL"), Some(Domain::X509));
}

#[test]
fn a_failure_to_load_the_database_is_not_a_lost_connection() {
    let line = "FATAL [main:QuorumPeer@400] - Unable to load database on disk \n\
                Caused by: java.io.IOException: Unreasonable length = 6559049";
    let found = Recogniser::shared().recognise(line.as_bytes());
    assert_eq!(
        found
            .iter()
            .map(derrno_text::Finding::code)
            .collect::<Vec<_>>(),
        [code("zookeeper:-3")]
    );
}

#[test]
fn errors_that_servers_also_log_do_not_imply_a_write() {
    let sequence = "org.apache.fluss.exception.OutOfOrderSequenceException: Out of order batch sequence for writer 3";
    assert!(!answer(sequence).2.write_in_doubt);
    assert!(
        answer(&format!("failed to write the batch: {sequence}"))
            .2
            .write_in_doubt
    );
    let fenced = Answer::for_code(code("fluss:24").expect("a code"));
    assert!(!fenced.write_in_doubt && fenced.write.is_empty());
    assert_eq!(
        answer("update failed: org.apache.fluss.exception.FencedLeaderEpochException: a")
            .1
            .author,
        Author::Server
    );
}

#[test]
fn a_json_envelope_does_not_affect_author_or_operation() {
    let error = "FATAL:  terminating connection due to administrator command";
    for prefix in ["[20]: [3-1] db=a,user=b", "2026-11-26 09:00:00 UTC [7]"] {
        let line = format!(
            r#"{{"insertId":"{}","textPayload":"{prefix} {error}"}}"#,
            "a".repeat(400)
        );
        assert_eq!(
            answer(&line).1,
            LineContext {
                author: Author::Server,
                operation: Operation::Unknown
            },
            "{line}"
        );
    }
    assert!(
        answer(&format!(
            r#"{{"insertId":"a","msg":"insert failed: {error}"}}"#
        ))
        .2
        .write_in_doubt
    );
}

#[test]
fn a_hint_applies_only_to_the_call_that_failed() {
    let unreachable = "rpc error: code = Unavailable desc = failed to connect to all addresses";
    let facts = |line: &str| {
        let found = derrno_text::recognise(line.as_bytes());
        let codes = found.iter().filter_map(|finding| finding.code());
        codes.fold(Facts::NONE, |facts, code| facts | code.facts())
    };
    assert_eq!(facts(unreachable), Facts::NOT_SENT);
    // A handler that ran reports its own outgoing call.
    assert_eq!(
        facts(&format!(
            "rpc error: code = Unavailable desc = {unreachable}"
        )),
        Facts::NONE
    );
    assert_eq!(
        facts(&unreachable.replace("Unavailable", "Unknown")),
        Facts::NONE
    );

    assert_eq!(facts("mkdir /a: permission denied"), Facts::NOT_SENT);
    assert_eq!(
        facts("read tcp 10.0.0.1:80: read: permission denied"),
        Facts::NONE
    );
}
