//! Tests that the effect of an event is the worst effect of any code in it, and that a text claims
//! no more than it can identify.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use derrno::{Domain, Doubt, Effect, Facts, Kind, Row, Verdict};
use derrno_text::report::{Log, Options};
use derrno_text::{Confidence, Evidence, Finding, Recognizer, Scanner};
use proptest::prelude::*;
use proptest::strategy::Union;

const SYSTEMS: [&str; 6] = ["dqlite", "nats", "zookeeper", "fluss", "fauna", "errno"];

/// The ways in which retry libraries and runtimes put several errors into one event.
const SEPARATORS: [&str; 4] = ["\n#2: ", "\nCaused by: ", ": retry failed: ", "\n\t* "];

/// Those that leave each message a line of its own. Elsewhere, the words around a generic message
/// can change which code it is read as.
const LINE_BREAKS: [&str; 2] = [SEPARATORS[0], SEPARATORS[1]];

fn recognize(event: &str) -> Vec<Finding> {
    Recognizer::shared().recognize(event.as_bytes())
}

fn rows() -> impl Iterator<Item = Row> {
    let domains = Domain::ALL.iter();
    let domains = domains.filter(|domain| SYSTEMS.contains(&domain.system()));
    let rows = domains.flat_map(|domain| domain.table().unwrap().rows());
    rows.filter(|row| !row.verdict().is_ok())
}

/// Returns the messages of a row that have no placeholder.
fn texts(row: &Row) -> impl Iterator<Item = &'static str> + use<> {
    let printed = derrno_codes::prints(row).iter().map(|(_, text)| *text);
    let all = printed.chain([row.text()]);
    all.filter(|text| !text.is_empty() && !text.contains('{'))
}

#[test]
fn only_a_system_that_resends_requests_has_earlier_copies() {
    for (code, is_resent) in [
        ("zookeeper:NONODE", true),
        ("esp:ESP_ERR_NOT_FOUND", false),
        ("esp:ESP_ERR_NVS_NOT_FOUND", false),
        ("littlefs:LFS_ERR_EXIST", false),
    ] {
        let verdict = derrno_codes::logged_verdict(code.parse().unwrap());
        assert_eq!(verdict.doubt() == Doubt::EARLIER_COPY, is_resent, "{code}");
    }
}

/// Every code in derrno's own format, with the verdict that it gets in a log.
static CODES: LazyLock<Vec<(String, Verdict)>> = LazyLock::new(|| {
    let facts = [Facts::NONE, Facts::NOT_SENT];
    let codes = rows().flat_map(|row| facts.map(|facts| row.status().with_facts(facts)));
    codes
        .map(|code| (code.to_string(), derrno_codes::logged_verdict(code)))
        .collect()
});

/// Messages and error numbers as clients print them, with the verdict that each gets by itself. They
/// are grouped by system, because a text that two named systems share could come from either.
static MESSAGES: LazyLock<[Vec<(String, Verdict)>; 6]> = LazyLock::new(|| SYSTEMS.map(messages));

fn messages(system: &str) -> Vec<(String, Verdict)> {
    let rows = rows().filter(|row| row.status().table_domain().system() == system);
    let lines = rows.flat_map(|row| {
        let (domain, native) = (row.status().table_domain(), row.native());
        let numbered = (domain == Domain::JETSTREAM)
            .then(|| format!("nats: API error: code=400 err_code={native}"));
        let named = texts(&row).map(move |text| format!("{}: {text}", domain.system()));
        named.chain(numbered)
    });
    let judge = |line: String| {
        let best = recognize(&line).into_iter().next()?;
        (best.confidence < Confidence::Possible).then(|| (line, best.verdict()))
    };
    lines.filter_map(judge).collect()
}

fn badness(verdict: Verdict) -> usize {
    let order = [
        Effect::NONE,
        Effect::NOT_APPLIED,
        Effect::APPLIED,
        Effect::MAYBE_APPLIED,
    ];
    order
        .iter()
        .position(|effect| *effect == verdict.effect())
        .unwrap()
}

/// Generates an event with two to four errors, and their verdicts. Half of the errors are close to
/// the first in `pool`, because related codes are the ones that the ranking merges.
fn events(
    pool: &'static [(String, Verdict)],
    separators: &'static [&'static str],
) -> impl Strategy<Value = (String, Vec<Verdict>)> {
    let steps = prop::collection::vec(prop_oneof![0..8_usize, 0..pool.len()], 1..4);
    let parts = (0..pool.len(), steps, prop::sample::select(separators));
    let parts = parts.prop_flat_map(move |(first, steps, separator)| {
        let places = steps.into_iter().chain([0]);
        let errors = places.map(|step| &pool[(first + step) % pool.len()]);
        (
            Just(errors.collect::<Vec<_>>()).prop_shuffle(),
            Just(separator),
        )
    });
    parts.prop_map(|(errors, separator)| {
        let (lines, verdicts): (Vec<_>, _) = errors.into_iter().cloned().unzip();
        let event = format!(
            "2026-01-05T10:00:00Z ERROR all attempts failed: {}",
            lines.join(separator)
        );
        (event, verdicts)
    })
}

/// Checks that the verdict, the explanation and `scan --only` omit no effect and no doubt.
fn check_event(event: &str, verdicts: &[Verdict]) -> Result<Verdict, TestCaseError> {
    static SCANNER: LazyLock<Scanner> = LazyLock::new(Scanner::new);
    let found = recognize(event);
    let (verdict, answer) = (found[0].verdict(), found[0].answer(&found[1..], event));
    for error in verdicts {
        prop_assert!(badness(verdict) >= badness(*error), "{answer}");
        let covers = |doubt| verdict.doubt() == Doubt::UNKNOWN || verdict.doubt().contains(doubt);
        prop_assert!(covers(error.doubt()), "{answer}");
        if error.doubt() == Doubt::UNKNOWN && found[0].code().is_some() {
            prop_assert!(answer.write.contains("may have been applied"), "{answer}");
        }
    }
    let only = Some(verdict.effect().name().to_owned());
    let mut log = Log::new(
        &SCANNER,
        Options {
            only,
            ..Options::default()
        },
    );
    log.scan("app.log", event.as_bytes());
    prop_assert_eq!(log.found(), 1);
    Ok(verdict)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 2000, max_shrink_iters: 200, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn an_event_has_the_worst_effect_of_its_codes((event, verdicts) in events(&CODES, &SEPARATORS)) {
        let verdict = check_event(&event, &verdicts)?;
        prop_assert_eq!(Some(badness(verdict)), verdicts.into_iter().map(badness).max());
    }

    #[test]
    fn no_message_hides_the_effect_of_another((event, verdicts) in Union::new(MESSAGES.iter().map(|pool| events(pool, &LINE_BREAKS)))) {
        check_event(&event, &verdicts)?;
    }
}

#[test]
fn one_error_in_several_terms_keeps_its_effect() {
    for line in [
        "nats.js.errors.NotFoundError: nats: NotFoundError: code=404 err_code=10059 description='stream not found'",
        "org.apache.zookeeper.KeeperException$NoNodeException: KeeperErrorCode = NoNode for /a",
        r#"sqlite3.Error{Code:5, ExtendedCode:517, err:"database is locked"}"#,
        "dial tcp 10.0.0.1:4222: connect: connection refused",
        "failed to create dqlite connection: no available dqlite leader server found",
        "org.apache.fluss.exception.FlussException: Failed to start the TabletServer.",
    ] {
        let best = &recognize(line)[0];
        assert_eq!(best.verdict(), best.meaning.logged_verdict(), "{line}");
    }
}

/// Checks the code, apart from its context, and the effect that `scan` reports for a line.
fn assert_scanned(line: &str, code: &str, effect: Effect) {
    let found = recognize(line).first().and_then(Finding::code);
    let found = found.map(|status| status.with_context_number(0));
    assert_eq!(found, Some(code.parse().unwrap()), "{line}");
    let verdict = check_event(line, &[]).expect(line);
    assert_eq!(verdict.effect(), effect, "{line}");
}

#[test]
fn a_file_error_from_a_jetstream_server_is_in_doubt() {
    for error in [
        "open @.blk: too many open files",
        "read @.blk: is a directory",
        "write @.blk: bad file descriptor",
        "message block data missing",
        r#"error opening msg block file ["@.blk"]: open @.blk: too many open files"#,
        "Error creating msg block file: open @.blk: too many open files",
        r#"Error creating msg index file ["@.blk"]: open @.idx: too many open files"#,
        "open @.idx: too many open files",
        "write @.idx: bad file descriptor",
        "truncate @.idx: read-only file system",
        "stat @.key: not a directory",
        "open @.key: too many open files",
        "open @.key.tmp: too many open files",
        "write @.key: bad file descriptor",
        "close @.key.tmp: input/output error",
        "rename @.key.tmp @.key: file exists",
    ] {
        let error = error.replace('@', "/js/$G/streams/shop/msgs/1");
        let line = format!("ERROR order 1: nats: {error}");
        assert_scanned(&line, "jetstream:10077", Effect::MAYBE_APPLIED);
    }
    for local in ["user.creds", "/etc/nats/client.key"] {
        let line = format!("nats: open {local}: too many open files");
        assert_scanned(&line, "errno:EMFILE", Effect::NOT_APPLIED);
    }
}

#[test]
fn a_distinctive_errno_name_counts_at_the_end_of_a_line() {
    let reset = "could not send the order: ECONNRESET";
    assert_scanned(reset, "errno:ECONNRESET", Effect::MAYBE_APPLIED);
    assert_eq!(recognize("INFO stats failed=0 ECONNRESET=0"), []);
    let refused = "fetch failed (cause: ECONNREFUSED connect ECONNREFUSED 10.0.0.1:3003)";
    assert_scanned(refused, "errno:ECONNREFUSED", Effect::NOT_APPLIED);
}

#[test]
fn an_errno_name_overrides_the_number_of_another_platform() {
    let line = "Error recv errno=54 ECONNRESET";
    assert_scanned(line, "errno:ECONNRESET", Effect::MAYBE_APPLIED);
    let line = "Error recv errno=54 (ECONNRESET)";
    assert_scanned(line, "errno:ECONNRESET", Effect::MAYBE_APPLIED);
    let line = "Error recv errno 116 (ETIMEDOUT)";
    assert_scanned(line, "errno:ETIMEDOUT", Effect::MAYBE_APPLIED);
}

#[test]
fn a_failed_connect_does_not_hide_a_send_with_the_number_of_another_platform() {
    for connect in ["connect: Connection timed out", "connect: errno 110"] {
        for send in ["send errno 60 (ETIMEDOUT)", "send errno 116 (ETIMEDOUT)"] {
            for line in [format!("{send}; {connect}"), format!("{connect}; {send}")] {
                let effect = recognize(&line)[0].verdict().effect();
                assert_eq!(effect, Effect::MAYBE_APPLIED, "{line}");
            }
        }
    }
}

#[test]
fn an_errno_number_is_kept_before_a_remark_in_parentheses() {
    for remark in ["(EAI_AGAIN)", "(EAGAIN retries exhausted)"] {
        let line = format!("Error write errno=104 {remark}");
        assert_scanned(&line, "errno:ECONNRESET", Effect::MAYBE_APPLIED);
    }
}

#[test]
fn an_errno_number_that_agrees_with_its_name_keeps_its_context() {
    let line = "connect: errno 111 (ECONNREFUSED)";
    assert_scanned(line, "errno:ECONNREFUSED", Effect::NOT_APPLIED);
}

#[test]
fn an_untrusted_field_ends_at_a_tab_but_not_at_a_vertical_bar() {
    let line = "ERROR user=u7\tpath=/orders\terr=in doubt after 4 attempts (the timeout expired): \
                nats:10+not_sent NATS_CONNECTION_DISCONNECTED";
    assert_scanned(line, "nats:10+not_sent", Effect::MAYBE_APPLIED);
    assert_eq!(recognize("INFO url=/orders?q=|SQLITE_CORRUPT"), []);
}

#[test]
fn a_rejection_that_an_earlier_copy_can_cause_is_in_doubt() {
    let conflict = "KeeperErrorCode = BadVersion for /doc";
    let syntax = r#"dqlite: near "SELEC": syntax error"#;
    for line in [
        &format!("{conflict}\n\tat org.apache.curator.RetryLoop.callWithRetry(RetryLoop.java:88)"),
        &format!("{syntax}\nCaused by: {conflict}"),
        "KeeperErrorCode = NoNode for /doc",
        "k8s-dqlite: UNIQUE constraint failed: orders.id",
        "org.apache.fluss.exception.TableAlreadyExistException: Table a.b already exists.",
        "nats: API error: code=400 err_code=10071",
        "zookeeper:-125 QUOTAEXCEEDED",
    ] {
        let copy = Verdict::from_kind(Kind::CONFLICT).with_doubt(Doubt::EARLIER_COPY);
        let verdict = check_event(line, &[copy]).expect(line);
        assert_ne!(verdict.doubt(), Doubt::UNKNOWN, "{line}");
    }
    for line in [
        syntax,
        "zookeeper:-103+sent_once BADVERSION",
        "nats.js.errors.KeyNotFoundError: nats: key not found",
        "getaddrinfo: Name or service not known",
    ] {
        assert_eq!(
            recognize(line)[0].verdict().effect(),
            Effect::NOT_APPLIED,
            "{line}"
        );
    }
}

#[test]
fn a_shared_text_is_never_sure_and_selects_the_most_general_row() {
    let mut by_text = BTreeMap::<_, Vec<Row>>::new();
    for row in rows() {
        for text in texts(&row) {
            let key = (row.status().table_domain(), text);
            by_text.entry(key).or_default().push(row);
        }
    }
    let mut wrong = Vec::new();
    for ((domain, text), rows) in by_text {
        // Variants of one code are told apart by their context, not by their text.
        if rows.iter().all(|row| row.native() == rows[0].native()) {
            continue;
        }
        let line = format!("{}: {text}", domain.system());
        let found = recognize(&line);
        let Some(best) = found.first().filter(|best| best.evidence == Evidence::Text) else {
            continue;
        };
        let row = best.code().and_then(|code| code.row());
        let is_rarer = row.filter(|row| rows.contains(row)).is_some_and(|best| {
            let is_primary =
                |other: &Row| best.native() > 0xff && other.native() == best.native() & 0xff;
            rows.iter()
                .any(|other| is_primary(other) || best.is_retired() && !other.is_retired())
        });
        if best.confidence == Confidence::Sure || is_rarer {
            wrong.push(format!("{line}: {} {:?}", best.meaning, best.confidence));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let best =
        &recognize("k8s-dqlite[7]: error while range on /registry/pods: database is locked")[0];
    assert_eq!(best.code().map(|code| code.native()), Some(5));
}

#[test]
fn a_wildcard_in_a_template_does_not_match_free_text() {
    for line in [
        "dqlite: open /data/info.yaml: no such file or directory: giving up",
        "dqlite: dial tcp: lookup db1: no such host: retrying",
        "dqlite: create backup: file already exists",
        "nats: sequence of steps not found",
    ] {
        let found = recognize(line);
        let mut rows = found.iter().filter_map(|one| one.code()?.row());
        assert!(
            rows.all(|row| !row.text().contains('{')),
            "{line}: {found:?}"
        );
    }
    let numbered = recognize("nats: error: sequence 7 not found (10043)");
    assert_eq!(numbered[0].code().map(|code| code.native()), Some(10043));
}

#[test]
fn a_failed_handshake_or_start_says_nothing_about_a_write() {
    let write = |line| recognize(line)[0].answer([], line).write;
    assert_eq!(write("mbedtls_ssl_handshake returned -0x5180"), "");
    assert_eq!(
        write("could not create storage directory - mkdir /a: permission denied"),
        ""
    );
    assert_ne!(write("mbedtls_ssl_write returned -0x5180"), "");
}
