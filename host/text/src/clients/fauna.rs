//! Fauna: its API, also that of FQL v4, and the drivers.

use derrno::{Code, Domain, fauna};

use super::general::{self, *};
use crate::codes::{self, Client, Row};
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::FAUNA, Domain::FAUNA_DRIVER],
    words: &["fauna*", "x-fauna*", "/query/1", "txn_ts", "compute_ops"],
    texts: &[TextForm::new(&[], &[Client::FQL_V4], "{text}", &[FQL_V4]), general::TEXTS],
    names: &[
        NameForm::new(&[Domain::FAUNA], Names::All, Evidence::Name, &[CODE])
            .numbered_by(with_status)
            .with_status(),
        NameForm::new(&[Domain::FAUNA_DRIVER], Names::All, Evidence::Class, &[CLASS]),
    ],
    derived,
    messages: MESSAGES,
    ..general::SYSTEM
}];

/// The description of an error, which many drivers and programs print without its code.
const fn described(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::FAUNA, native, &[SYSTEMS_MESSAGE], texts)
}

#[rustfmt::skip]
const MESSAGES: &[Messages] = &[
    Messages::new(Domain::FAUNA, fauna::UNAUTHORIZED, &[&[(&[Named], SURE)]],
        &[".errors.Unauthorized:", ".errors.UnauthorizedException", "Missing authorization header", "Invalid authorization header"]),
    Messages::new(Domain::FAUNA, fauna::UNAUTHORIZED, &[OWN_MESSAGE],
        &["Invalid database secret", "Malformed database secret", "Check that endpoint, schema, port and secret are correct"]),
    Messages::new(Domain::FAUNA, fauna::DOCUMENT_NOT_FOUND, &[OWN_MESSAGE],
        &["[NotFound: set not found]", "faunadb.errors.NotFound: Set not found", "faunadb.errors.NotFound: Document not found"]),
    described(fauna::DOCUMENT_NOT_FOUND, &["Ref refers to undefined", "[GetSessionError]: instance not found", "` does not contain document with id"]),
    described(fauna::DOCUMENT_ID_EXISTS, &["` already contains document with id"]),
    described(fauna::CONSTRAINT_FAILURE, &["document is not unique", "Instance is not unique", ": Failed unique constraint",
        "Document failed check constraint `"]),
    described(fauna::PERMISSION_DENIED, &["Insufficient privileges to perform the action"]),
    described(fauna::INVALID_SECRET, &["was not found or provided password was incorrect"]),
    described(fauna::MISSING_IDENTITY, &["Authentication does not contain an identity"]),
    described(fauna::INVALID_ARGUMENT, &["Lambda expects an array with", "Ref or Set expected, {type} provided",
        "less than minimum allowed timestamp"]),
    described(fauna::INVALID_QUERY, &["No form/function found, or invalid argument keys"]),
    described(fauna::VALUE_TOO_LARGE, &["exceeded maximum number of elements (limit="]),
    described(fauna::NULL_VALUE, &["Value not found at path ["]),
    described(fauna::EVAL_ERROR, &["Calling the function resulted in an error"]),
    described(fauna::VALIDATION_FAILED, &["seconds after creating or renaming a"]),
    described(fauna::INVALID_INDEX_INVOCATION, &["The index `{name}` is not queryable"]),
    Messages::new(Domain::FAUNA, fauna::FORBIDDEN, &[OWN_MESSAGE], &["FQL v4 requests have been disabled for your account"])
        .in_context(410),
    Messages::new(Domain::FAUNA_DRIVER, NETWORK_ERROR, &[SYSTEMS_MESSAGE], &["The network connection encountered a problem"]),
];

/// The class `NetworkError`
const NETWORK_ERROR: i32 = 16;

/// In quotes after `code:`, in a list of errors; in what drivers print after a class or in parentheses.
const FQL_V4: &[Rule] = &[
    // A registry of container images has the same list, with its codes in capitals.
    (&[Capitals], NO),
    // GraphQL: `"extensions":{"code":"permission denied"}`
    (&[Before(QUOTES), AfterCode, AfterKey(&["extensions"]), Not(&OneWord)], LIKELY),
    (&[Before(QUOTES), AfterCode, AfterKey(LIST), Named], SURE),
    (&[Before(QUOTES), AfterCode, AfterKey(LIST), Telling], LIKELY),
    (&[Before(QUOTES), AfterCode, AfterKey(LIST)], POSSIBLE),
    // The Go driver: `Errors: [](unauthorized): Unauthorized`
    (&[After(&["]("]), Before(&["):"]), Named], SURE),
    (&[After(&["]("]), Before(&["):"])], LIKELY),
    // The JavaScript driver: `[NotFound: instance not found]`
    (&[After(CLASSES), Part, Named], SURE),
    (&[After(&["PermissionDenied: "]), Part], LIKELY),
    (&[After(CLASSES), Part, Telling], LIKELY),
    (
        &[After(CLASSES), Not(&OneWord), Mentions(&["description: '", "description: \"", "requestresult"])],
        LIKELY,
    ),
    (&[After(CLASSES), Part], POSSIBLE),
    (&[OneWord], NO),
    (&[Named, Part], LIKELY),
    (&[Whole], POSSIBLE),
    (&[Part, Before(&["]"])], POSSIBLE),
];
const QUOTES: &[&str] = &["\"", "'"];
const LIST: &[&str] = &["errors", "position"];
const CLASSES: &[&str] =
    &["BadRequest: ", "NotFound: ", "PermissionDenied: ", "Unauthorized: ", "TooManyRequests: "];

/// A code of the API: `{"error":{"code":"limit_exceeded"}}`, `503 time_out`.
const CODE: &[Rule] = &[
    (&[Not(&Exact)], NO),
    (&[Numbered, Named], SURE),
    (&[Numbered, AfterCode, Earlier("rror")], LIKELY),
    (&[Numbered, Not(&OneWord), Not(&OtherNamed)], LIKELY),
    (&[Named, AfterCode, Earlier("rror")], SURE),
    (&[Named, After(&["]("]), Before(&["):"])], SURE),
    (&[Named, Not(&OneWord)], SURE),
    (&[Named], NO),
    (&[AfterCode, Earlier("rror"), Not(&OneWord)], LIKELY),
    (&[After(&["]("]), Before(&["):"])], LIKELY),
    (&[Alone], POSSIBLE),
];

/// The status beside a code tells which of its rows is meant.
fn with_status(code: Code, number: i32) -> Option<(Code, Evidence)> {
    let status = u16::try_from(number).ok()?;
    let rows = || code.domain().table().into_iter().flat_map(|table| table.rows());
    let rows = || rows().filter(|row| row.native() == code.native());
    let row =
        rows().find(|row| row.context() == status).or_else(|| rows().find(|row| row.status() == status));
    row.map(|row| (row.code(), Evidence::Number))
}

/// Names with a space are those of FQL v4.
fn derived(row: &Row) -> Vec<(Client, String)> {
    let is_base = row.code().domain() == Domain::FAUNA && row.context() == 0;
    let old = codes::names(row).filter(|name| is_base && name.contains(' '));
    old.map(|name| (Client::FQL_V4, name.to_owned())).collect()
}
