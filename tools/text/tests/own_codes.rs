//! Tests that derrno's own notation is recognized, and that ordinary text is not mistaken for it.

use derrno::{Domain, Facts, Status, Verdict};
use derrno_text::{Confidence, Recognizer, Scanner};

fn error_codes() -> impl Iterator<Item = Status> {
    let tables = Domain::ALL.iter().filter_map(|domain| domain.table());
    let rows = tables.flat_map(|table| table.rows());
    rows.map(|row| row.status())
        .filter(|code| !code.verdict().is_ok())
}

/// Returns the best finding of each event in a log.
fn scan(scanner: &Scanner, log: &str) -> Vec<(Option<Status>, Confidence)> {
    let mut events = Vec::new();
    scanner.scan(log.as_bytes(), |_, found| {
        events.push((found[0].code(), found[0].confidence));
    });
    events
}

#[test]
fn every_printed_code_is_sure_inside_a_sentence() {
    let scanner = Scanner::new();
    let scan = |code| {
        scan(
            &scanner,
            &format!("request 7 stopped: {code} (see above)\n"),
        )
    };
    for code in error_codes() {
        assert_eq!(scan(code), [(Some(code), Confidence::Sure)]);
        let resent = scan(code.with_facts(Facts::RESENT));
        assert!(
            matches!(resent[..], [(Some(_), Confidence::Sure)]),
            "{code}"
        );
    }
}

/// Returns the code, the confidence and the verdict of each event in a log.
fn read(scanner: &Scanner, log: &str) -> Vec<(Option<Status>, Confidence, Verdict)> {
    let mut events = Vec::new();
    scanner.scan(log.as_bytes(), |_, found| {
        events.push((found[0].code(), found[0].confidence, found[0].verdict()));
    });
    events
}

/// The lines are simulated. The firmware tests read a few that a board has printed.
#[test]
fn the_notations_of_firmware_mean_the_same_as_display() {
    let scanner = Scanner::new();
    let mut wrong = Vec::new();
    // These numbers of Windows's resolver are read as the equivalent codes of `getaddrinfo()`.
    let is_resolver = |code: &Status| {
        code.table_domain() == Domain::ERRNO && (11_001..=11_004).contains(&code.native())
    };
    for row in error_codes().filter(|code| !is_resolver(code)) {
        let (domain, context) = (row.table_domain(), row.context_number());
        let named = row.to_string().replace(&format!("@{context}"), "");
        let [debug, defmt] = match row.native() {
            native if domain.is_sqlstate() => {
                let state = named.split(' ').next().unwrap();
                [state.to_owned(), format!("{domain}:{native:#x}")]
            }
            native => [format!("{domain}:{native}"), format!("{domain}:{native}")],
        };
        let at = format!("@{context}").replace("@0", "");
        for (facts, suffix) in [(Facts::NONE, ""), (Facts::NOT_SENT, "+not_sent")] {
            let code = row.with_facts(facts);
            let verdict = derrno_codes::logged_verdict(code);
            let mut texts = vec![
                format!("Status({debug}{at}{suffix})"),
                format!("Code({debug}{at}{suffix})"),
            ];
            if context != 0 || facts != Facts::NONE {
                texts.push(format!("{defmt}{at}{suffix} ({named})"));
            }
            for text in texts {
                // derrno's errno numbers are the same on every platform, unlike those of ESP-IDF.
                for header in ["1.000000 ERROR", "E (412) pump:"] {
                    let line = format!("{header} it failed: {text}\n");
                    if read(&scanner, &line) != [(Some(code), Confidence::Sure, verdict)] {
                        wrong.push(line);
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}: {}", wrong.len(), wrong.concat());
}

#[test]
fn a_domain_and_a_bare_positive_number_are_never_sure() {
    // Programs label numbers with `errno:` too, so the patterns of that system decide those.
    let codes = error_codes().filter(|code| code.table_domain() != Domain::ERRNO);
    for code in codes.filter(|code| code.native() > 0) {
        let text = format!("{}:{}", code.table_domain(), code.native());
        if text == code.with_context_number(0).to_string() {
            continue; // The name is digits, as in `nats_micro:503`.
        }
        for end in ["", " (cached)", "-alpine", "\r\n"] {
            let line = format!("the cache runs the image {text}{end}");
            let found = Recognizer::shared().recognize(line.as_bytes());
            assert!(
                found.iter().all(|one| one.confidence != Confidence::Sure),
                "{line}"
            );
        }
    }
}

#[test]
fn a_healthy_log_has_no_code() {
    let log = "the cache runs the image redis:7\n\
               the old cache runs the image \"redis:6-alpine\"\n\
               the bus runs the image nats:2 (cached)\n\
               the bus runs the image nats:2@sha256:0a1b\n\
               logged in as nats:2@10.0.0.1\n\
               status: wifi:3 (connected) heap:20000\n";
    assert_eq!(scan(&Scanner::new(), log), []);
}

#[test]
fn the_banner_of_an_esp32_has_no_code() {
    for pins in 0..=u8::MAX {
        for reset in ["0x1 (POWERON_RESET)", "0xc (SW_CPU_RESET)"] {
            let line = format!("rst:{reset},boot:{pins:#x} (SPI_FAST_FLASH_BOOT)");
            let found = Recognizer::shared().recognize(line.as_bytes());
            assert!(found.is_empty(), "{line}");
        }
    }
}
