//! Traps of requests that may have been applied: each test is named after what it prevents.

use derrno::retry::{Act, Found, Why};
use derrno::{Advice, Effect, Kind, Lost, Situation, Verdict};

use super::Caller;

const LOOK: Situation = Situation::CAN_LOOK;
const CREATE: Situation = Situation::GUARDED.with(LOOK);

// axios-retry#66, urllib3.future#280, netbox-ip-controller#14, medplum#9969, node-request-retry#145
#[test]
fn a_plain_request_that_may_have_been_applied_is_not_repeated() {
    let mut caller = Caller::new(Situation::PLAIN);
    let step = caller.fails(Kind::TIMEOUT);
    assert_eq!((step.act(), step.why()), (Act::IN_DOUBT, Why::TWICE));
    assert_eq!(caller.next().act(), Act::IN_DOUBT, "nor for a caller who asks again");
    for situation in [Situation::IDEMPOTENT, Situation::GUARDED, Situation::DEDUP] {
        assert_eq!(Caller::new(situation).fails(Kind::TIMEOUT).act(), Act::SEND, "{situation:?}");
        assert!(Verdict::of(Kind::TIMEOUT).may_retry(situation), "one answer to one question: {situation:?}");
    }
    assert_eq!(Caller::new(LOOK).fails(Kind::TIMEOUT).act(), Act::LOOK);
}

// couchdb#3569, the text of MongoDB's specification
#[test]
fn a_doubt_is_not_forgotten_by_the_next_error() {
    let mut caller = Caller::new(Situation::GUARDED);
    caller.fails(Kind::TIMEOUT);
    caller.fails(Kind::BUSY);
    assert!(caller.request.doubt(), "busy after timeout does not mean that it was not applied");
    assert_eq!(caller.fails(Kind::PERMISSION_DENIED).act(), Act::IN_DOUBT);
}

// curator#788, ClickHouse#113662
#[test]
fn ones_own_earlier_create_is_not_reported_as_exists() {
    let mut caller = Caller::new(CREATE);
    assert_eq!(caller.fails(Kind::ALREADY_EXISTS).act(), Act::FAILED, "the first try: another has made it");
    let mut caller = Caller::new(CREATE);
    assert_eq!(caller.fails(Kind::CONNECTION_LOST).act(), Act::SEND);
    assert_eq!(caller.fails(Kind::ALREADY_EXISTS).act(), Act::LOOK, "it can be ours");
    let mut other = caller.clone();
    assert_eq!(caller.looked(Found::THERE).act(), Act::DONE);
    other.absent();
    assert_eq!(other.fails(Kind::ALREADY_EXISTS).act(), Act::FAILED, "another has made it, and we have not");
    let mut blind = Caller::new(Situation::GUARDED);
    blind.fails(Kind::CONNECTION_LOST);
    let step = blind.fails(Kind::ALREADY_EXISTS);
    assert_eq!(
        (step.act(), step.why()),
        (Act::IN_DOUBT, Why::ANSWER),
        "who cannot look is told of the doubt"
    );
}

#[test]
fn what_is_there_counts_at_once_and_that_it_is_not_when_nothing_can_arrive_late() {
    let mut caller = Caller::new(LOOK);
    caller.next();
    let sent = caller.now;
    caller.hinted(Verdict::of(Kind::CONNECTION_LOST), 0);
    let mut there = caller.clone();
    assert_eq!(there.looked(Found::THERE).act(), Act::DONE);
    assert!(there.now - sent < 200, "{} ms", there.now - sent);
    assert_eq!(caller.looked(Found::UNKNOWN).act(), Act::LOOK, "a look that failed is made again");
    assert_eq!(caller.looked(Found::ABSENT).act(), Act::LOOK, "it may still arrive");
    assert!(caller.now - sent < 3_000);
    assert_eq!(caller.looked(Found::ABSENT).act(), Act::SEND);
    assert!(caller.now - sent >= 3_000);
}

// nats-server#7302
#[test]
fn an_id_is_trusted_from_its_first_send_on_and_not_from_the_last() {
    for (situation, act) in [(Situation::DEDUP, Act::IN_DOUBT), (Situation::DEDUP | LOOK, Act::LOOK)] {
        let mut caller = Caller::new(situation);
        let (first, mut last) = (caller.now, 0);
        let end = loop {
            let step = caller.wait();
            if step.act() != Act::SEND {
                break step;
            }
            last = caller.now;
            caller.hinted(Verdict::of(Kind::TIMEOUT), 0);
        };
        assert_eq!(end.act(), act);
        assert!((60_000..117_000).contains(&(last - first)), "last sent {} ms after the first", last - first);
    }
}

// murmur#141, nats-server#2921
#[test]
fn a_duplicate_of_nothing_but_refusals_is_not_believed() {
    let duplicate = Verdict::of(Kind::OUT_OF_SEQUENCE).with_effect(Effect::APPLIED);
    let mut caller = Caller::new(Situation::DEDUP | LOOK);
    caller.fails(Kind::THROTTLED); // the server keeps the id of a message that it refused
    assert_eq!(caller.got(duplicate).act(), Act::LOOK);
    assert_eq!(caller.absent().act(), Act::SEND);
    for first in [None, Some(Kind::TIMEOUT)] {
        let mut caller = Caller::new(Situation::DEDUP | LOOK);
        first.map(|kind| caller.fails(kind));
        assert_eq!(caller.got(duplicate).act(), Act::DONE, "after {first:?} it is our own");
    }
}

#[test]
fn half_a_transaction_is_never_repeated() {
    let inside = Situation::IN_TRANSACTION;
    let redo = inside | Situation::CAN_REDO | Situation::CAN_RENEW;
    for lost in [Lost::TRANSACTION, Lost::LINK, Lost::SESSION, Lost::HANDLE, Lost::NODE] {
        for advice in [Advice::RETRY_NOW, Advice::BACKOFF, Advice::REFRESH, Advice::RECONNECT] {
            let gone = Verdict::of(Kind::NOT_LEADER).with_advice(advice).with_lost(lost);
            for situation in [inside, inside | Situation::IDEMPOTENT, inside | Situation::GUARDED] {
                let step = Caller::new(situation).got(gone);
                assert_eq!((step.act(), step.why()), (Act::FAILED, Why::ANSWER), "{situation:?}");
            }
            let step = Caller::new(redo).got(gone);
            assert_eq!((step.act(), step.lost()), (Act::REDO, lost));
        }
    }
    let busy = Verdict::of(Kind::BUSY).with_lost(Lost::STATEMENT);
    assert_eq!(Caller::new(inside).got(busy).act(), Act::SEND, "the transaction is still there");
}

#[test]
fn another_run_of_a_body_is_another_request_to_the_guard() {
    // It reads the version again, finds its own, and would add 1 once more.
    let mut caller = Caller::new(Situation::GUARDED | Situation::CAN_REDO);
    assert_eq!(caller.fails(Kind::CONFLICT).act(), Act::REDO, "without a doubt it is with another");
    assert_eq!(caller.fails(Kind::TIMEOUT).act(), Act::IN_DOUBT);
}

#[test]
fn a_commit_in_doubt_is_looked_for_before_it_is_run_again() {
    let redo = Situation::IN_TRANSACTION | Situation::CAN_REDO;
    let lost = Verdict::of(Kind::LEADERSHIP_LOST).with_lost(Lost::SESSION);
    assert_eq!(Caller::new(redo).got(lost).act(), Act::IN_DOUBT);
    let mut caller = Caller::new(redo | LOOK);
    let step = caller.got(lost);
    assert_eq!((step.act(), step.lost()), (Act::LOOK, Lost::SESSION));
    assert_eq!(caller.absent().act(), Act::REDO);
}

#[test]
fn a_session_that_is_lost_ends_it_unless_the_caller_makes_a_new_one() {
    let expired = derrno::zookeeper::classify(derrno::zookeeper::SESSIONEXPIRED);
    let step = Caller::new(Situation::IDEMPOTENT).got(expired);
    assert_eq!((step.act(), step.why(), step.lost()), (Act::IN_DOUBT, Why::LOST, Lost::SESSION));
    assert_eq!(Caller::new(Situation::IDEMPOTENT | Situation::CAN_RENEW).got(expired).act(), Act::SEND);
}

// hedgedhttp#18, azure-sdk-for-rust#4896
#[test]
fn a_send_of_which_nobody_says_what_became_of_it_may_have_been_applied() {
    for (situation, act) in
        [(Situation::PLAIN, Act::IN_DOUBT), (LOOK, Act::LOOK), (Situation::IDEMPOTENT, Act::SEND)]
    {
        let mut caller = Caller::new(situation);
        assert_eq!(caller.next().act(), Act::SEND);
        assert_eq!(caller.wait().act(), act, "{situation:?}");
    }
}

#[test]
fn who_can_wait_goes_on_until_others_have_put_it_right() {
    assert_eq!(Caller::new(Situation::PLAIN).fails(Kind::QUOTA_EXCEEDED).act(), Act::FAILED);
    let mut caller = Caller::new(Situation::CAN_WAIT);
    caller.random = u32::MAX; // the longest waits
    let mut waits = Vec::new();
    for _ in 0..14 {
        let before = caller.now;
        assert_eq!(caller.fails(Kind::QUOTA_EXCEEDED).act(), Act::SEND);
        waits.push(caller.now - before);
    }
    assert!(waits[4] < 160 && (5_000..=20_480).contains(&waits[13]), "{waits:?}");
    assert!(Verdict::of(Kind::QUOTA_EXCEEDED).may_retry(Situation::CAN_WAIT));
    assert!(!Verdict::of(Kind::QUOTA_EXCEEDED).may_retry(Situation::IDEMPOTENT));
}
