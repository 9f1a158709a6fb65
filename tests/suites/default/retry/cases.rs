//! Runs the settings that must give the same result in every language.

use std::time::Duration;

use derrno::codes::zookeeper;
use derrno::retry::Retry;
use derrno::{Facts, Operation, Status};
use derrno_tests::workspace::read;

fn error(name: &str) -> Status {
    let code = match name {
        "refused" => zookeeper::THROTTLEDOP,
        "rejected" => zookeeper::BADARGUMENTS,
        "expired_session" => zookeeper::SESSIONEXPIRED,
        "lost_reply" => return Status::from_code(zookeeper::CONNECTIONLOSS),
        _ => panic!("unknown error {name}"),
    };
    Status::from_code(code).with_facts(Facts::NOT_SENT)
}

fn duration(ms: &str) -> Duration {
    match ms {
        "forever" => Duration::MAX,
        _ => Duration::from_millis(ms.parse().expect(ms)),
    }
}

#[test]
fn the_shared_settings_give_their_results() {
    for line in read("tests/data/cases/settings.csv").lines().skip(1) {
        let cells = Vec::from_iter(line.splitn(7, ','));
        let [operation, timeout, window, resumed, age, first, expected] = cells[..] else {
            panic!("{line}");
        };
        if operation.is_empty() || timeout.starts_with('-') {
            continue; // these do not compile
        }
        let named = Operation::NAMES.iter().find(|(_, name)| *name == operation);
        let mut retry = Retry::new(duration(timeout), named.expect(operation).0);
        if !window.is_empty() {
            retry = retry.dedup_window(duration(window));
        }
        if !resumed.is_empty() {
            retry = retry.resumed();
        }
        if !age.is_empty() {
            retry = retry.key_age(duration(age));
        }
        let result = retry.run(|attempt| match attempt.number {
            1 => Err(error(first)),
            number => Ok(number),
        });
        let found = match result {
            Ok(attempts) => format!("done,,{attempts}"),
            Err(error) => {
                let outcome = if error.in_doubt() {
                    "in_doubt"
                } else {
                    "failed"
                };
                format!("{outcome},{},{}", error.stop_reason.name(), error.attempts)
            }
        };
        assert_eq!(found, expected, "{line}");
    }
}
