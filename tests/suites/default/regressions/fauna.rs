//! Regression tests for Fauna.

use derrno::wire::{Decoded, fauna};
use derrno::{Advice, Kind, Operation, Status};

use super::in_doubt;

fn response(status: u16, body: &str) -> Status {
    match fauna::response(status, body.as_bytes()) {
        Decoded::Failed(failure) => failure.status,
        other => panic!("{status} {body}: {other:?}"),
    }
}

#[test]
fn an_unlisted_409_is_a_conflict() {
    let conflict = response(409, r#"{"error":{"code":"something_new","message":""}}"#);
    in_doubt(conflict, Kind::CONFLICT);
    assert!(conflict.verdict().is_unlisted());
    assert_eq!(response(409, "<html>").verdict().kind(), Kind::CONFLICT);
}

#[test]
fn fql_v4_codes_with_spaces_are_recognized() {
    let v4 = |status, code: &str| {
        response(
            status,
            &format!(r#"{{"errors":[{{"position":[],"code":"{code}","description":"d"}}]}}"#),
        )
    };
    for (status, code, expected) in [
        (
            409,
            "contended transaction",
            "fauna:contended_transaction@409",
        ),
        (404, "instance not found", "fauna:document_not_found@404"),
        (400, "instance not unique", "fauna:constraint_failure@400"),
        (
            400,
            "instance already exists",
            "fauna:document_id_exists@400",
        ),
        (403, "permission denied", "fauna:permission_denied@403"),
        (401, "unauthorized", "fauna:unauthorized@401"),
        (404, "not found", "fauna:not_found@404"),
        (400, "bad request", "fauna:bad request@400"),
        (429, "too many requests", "fauna:too many requests@429"),
        (408, "request timeout", "fauna:request timeout@408"),
        (
            503,
            "cluster uninitialized",
            "fauna:cluster uninitialized@503",
        ),
        (500, "hello timeout", "fauna:hello timeout@500"),
        (412, "precondition failed", "fauna:precondition failed@412"),
        (413, "request too large", "fauna:request_size_exceeded@413"),
        (440, "processing time limit exceeded", "fauna:time_out@440"),
        (503, "time out", "fauna:time_out@503"),
        (500, "internal server error", "fauna:internal_error@500"),
        (540, "operator error", "fauna:internal_error@540"),
        (400, "transaction aborted", "fauna:abort@400"),
        (400, "validation failed", "fauna:validation failed@400"),
    ] {
        let code = v4(status, code);
        assert_eq!(code, expected.parse::<Status>().unwrap(), "{expected}");
        assert!(!code.verdict().is_unlisted(), "{expected}");
    }
}

#[test]
fn code_in_graphql_extensions_is_recognized() {
    let body = r#"{"errors":[{"message":"Transaction was aborted.","extensions":{"code":"contended transaction"}}]}"#;
    let code = response(200, body);
    assert_eq!(code.code(), derrno::codes::fauna::CONTENDED_TRANSACTION);
    assert_eq!(code.verdict().advice(), Advice::REDO);
    let Decoded::Failed(failure) = fauna::response(200, body.as_bytes()) else {
        panic!("an error")
    };
    assert_eq!(failure.message, b"Transaction was aborted.");
    // A validation error has no code, but is still an error.
    let unnamed = response(
        200,
        r#"{"data":null,"errors":[{"message":"Cannot query field."}]}"#,
    );
    assert!(unnamed.verdict().is_unlisted() && !unnamed.verdict().may_retry(Operation::IDEMPOTENT));
}
