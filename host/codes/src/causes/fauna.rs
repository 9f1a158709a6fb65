//! Causes of Fauna's codes.

use super::{Known, cause, known};

const ENDPOINT: &str = "https://github.com/stripe-samples/netlify-stripe-subscriptions/issues/16";
const V4: &str = "fauna/faunadb: ext/model/src/main/scala/Renderable.scala";
const V10: &str = "fauna/faunadb: ext/model/src/main/scala/runtime/fql2/QueryFailure.scala";
const API: &str = "fauna/faunadb: ext/api/src/main/scala/api/ExceptionResponseHelpers.scala";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["unauthorized"], "the secret does not fit the endpoint: no repeat helps", &[
        cause("the secret is not set here, or is of another region", "",
            "set its variable, in the build too; in v4 set domain to the region's endpoint: db.eu.fauna.com", ENDPOINT)
            .seen_in(&["unauthorized"]).perhaps(),
        cause("GraphQL: the region is another one", "", "take the endpoint of the database's region: graphql.us.fauna.com or graphql.eu.fauna.com", ENDPOINT)
            .seen_in(&["invalid database secret"]).perhaps(),
        cause("\"Malformed database secret\", as in a build", "", "the variable with the secret is empty where this runs, as in a build: set it there, too", ENDPOINT),
        cause("GraphQL: \"authorization header\"", "", "send the header Authorization: Bearer SECRET", "https://github.com/netlify/netlify-dev-plugin/pull/238"),
        cause("it worked before: the token ran out, or was deleted", "", "log in again", "https://github.com/fauna/fauna-js/issues/319"),
    ]),
    known(&["permission_denied", "forbidden", "forbidden@403"], "", &[
        cause("the role of the key or token lacks a privilege", "",
            "grant it on each collection, index and function of the query; a token needs the role's membership", V4)
            .seen_in(&["insufficient privileges", "permission denied", "permission_denied"]).perhaps(),
    ]),
    known(&["forbidden@410"], "", &[
        cause("\"FQL v4 requests have been disabled\"", "", "this account has v10 alone: take the driver fauna in place of faunadb, and rewrite the queries",
            "fauna/faunadb: ext/api/src/main/scala/api/fql1/APIResponse.scala"),
    ]),
    known(&["missing identity"], "", &[
        cause("CurrentIdentity() is asked with a key", "", "send the secret that Login() returned; the shell and keys have no identity", V4),
    ]),
    known(&["document_not_found"], "", &[
        cause("\"Ref refers to undefined\"", "", "create it, in a query of its own; if it is there, correct the name, or the secret's database", V4)
            .seen_in(&["invalid ref"]),
        cause("\"Set not found\": Get() of a Match() without result", "", "test with Exists() first, or Paginate(); the terms must have the stored type and case", V4),
        cause("no document has this id, or the index finds none", "", "test first with Exists(), in v10 exists(); pass the id as a string", V4)
            .seen_in(&["instance not found", "contain document"]).perhaps(),
        cause("\"GetSessionError\", from a library for logins", "",
            "a collection or index of the library is missing: create those of its documentation",
            "https://github.com/nextauthjs/adapters/issues/42").seen_in(&["GetSessionError ... not found"]),
    ]),
    known(&["document_id_exists"], "", &[
        cause("the script that makes the schema ran twice", "", "harmless, if it is the same: wrap it in If(Exists(...), ...)", V4)
            .seen_in(&["collection already exists", "index already exists", "class already exists", "function already exists", "role already exists"]),
    ]),
    known(&["validation failed"], "", &[
        cause("\"after creating or renaming\": the name was in use just now", "", "wait 60 seconds, or take another name", "https://github.com/fauna/faunadb-python/pull/189"),
        cause("\"terms, and values may not be updated\"", "", "an index cannot be changed: make a new one with another name", V4),
        cause("\"Cannot read reference\"", "", "what it points to is missing: create the collection first, in a query of its own", V4),
    ]),
    known(&["invalid_argument"], "", &[
        cause("\"Lambda expects an array with\"", "", "give the Lambda one name for each of the index's values: Lambda([\"a\", \"ref\"], ...)", V4),
        cause("\"Ref or Set expected\"", "", "Get() takes one Ref: of an index with values pick the ref; of an id make Ref(Collection(...), id)", V4),
        cause("\"minimum allowed timestamp\"", "", "this time is older than the kept history: read a later one; raise history_days for the future", API),
        cause("\"expected, Null provided\"", "", "a variable of the program is undefined or null: look at what it passes", V4),
    ]),
    known(&["invalid_query"], "", &[
        cause("\"No form/function found\"", "", "a plain object stands where FQL belongs: build it with the driver's functions, of one driver version", V4),
        cause("\"Unbound variable\"", "", "this database has no such collection or function: correct case or secret; pass values as ${name}", V10),
    ]),
    known(&["null_value"], "", &[
        cause("\"Value not found at path\"", "", "a document lacks this field: correct the path, or give Select() a default as third argument", V4).seen_in(&["value not found"]),
    ]),
    known(&["eval_error"], "", &[
        cause("a function of yours failed", "", "the real error is in requestResult.responseContent.errors[0].cause: often the function's role", V4)
            .seen_in(&["call error", "calling the function"]),
    ]),
    known(&["contended_transaction"], "many requests write one document, or one entry of an index", &[
        cause("many requests write one document, such as a counter", "", "spread it over several documents, or write one after the other", API)
            .seen_in(&["contended", "concurrent modification"]).perhaps(),
    ]),
    known(&["limit_exceeded"], "", &[
        cause("\"Rate limit for\": the plan's throughput is used up", "", "wait, then send it again; read by an index, not the whole collection; or raise the plan", API),
    ]),
    known(&["time_out", "time_out@440"], "", &[
        cause("the query reads or writes too much at once", "", "use an index and smaller pages, or raise query_timeout_ms (v4: queryTimeout) of the client",
            "https://github.com/fauna/fauna-js/pull/165").seen_in(&["deadline", "processing time", "440"]).perhaps(),
    ]),
    known(&["constraint_failure"], "", &[
        cause("\"not unique\": another document has this unique value", "", "read that one, perhaps your own first try; then update it, or choose another value",
            "https://github.com/fauna/faunadb-js/issues/134").seen_in(&["failed unique constraint"]),
        cause("\"in protected mode\"", "", "the change would delete data: only if that is wanted, set protected: false on the database",
            "fauna/faunadb: ext/repo/src/main/scala/schema/ConstraintFailure.scala"),
    ]),
    known(&["value_too_large"], "", &[
        cause("\"number of elements\"", "", "read the Set in pages, with paginate(), in place of toArray()", "fauna/faunadb: ext/model/src/main/scala/runtime/fql2/ValueSet.scala"),
    ]),
];
