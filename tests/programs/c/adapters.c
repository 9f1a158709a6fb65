// Checks that the adapters never report a failure as a success, or an in-doubt request as having a
// definite outcome, when given plausible but unusual arguments: NULL, 0, stale state, and a return
// value that contradicts the handle. more_adapters.c covers the clients that only `make verify`
// installs.
#include <derrno/client/nats.h>
#include <derrno/client/sqlite.h>
#include <derrno/client/zookeeper.h>
#include <derrno/dqlite.h>
#include <limits.h>

#include "check.h"

static enum derrno_effect effect(struct derrno_status code) {
    return derrno_effect(derrno_classify(code));
}

static void any_client(void) {
    const struct derrno_status zeroed = {0};
    CHECK_IN_DOUBT(zeroed);
    CHECK(derrno_succeeded(derrno_ok()) &&
          derrno_may_retry(derrno_classify(derrno_no_response()), DERRNO_OP_IDEMPOTENT));
    for (int context = 0; context < 600; context++) {
        CHECK_IN_DOUBT(derrno_with_context(derrno_no_response(),
                                           derrno_context_of(DERRNO_DOMAIN_ERRNO, context)));
    }
}

static void errno_values(void) {
    CHECK_CODE(derrno_from_errno(0), "errno:1100 NO_RESPONSE"); // a timeout does not set errno
    CHECK_CODE(derrno_from_native(DERRNO_DOMAIN_ERRNO, 0), "errno:1100 NO_RESPONSE");
    CHECK(!derrno_is_ok(derrno_errno_classify(0)));
    CHECK_IN_DOUBT(derrno_from_errno(-1)); // the return value, passed instead of errno
    CHECK_IN_DOUBT(derrno_from_errno(EAGAIN)); // recv() after SO_RCVTIMEO
    CHECK_IN_DOUBT(derrno_from_errno(INT_MIN));
    CHECK_IN_DOUBT(
        derrno_from_errno(1030)); // a byte count, which happens to equal one of derrno's own codes
    CHECK_CODE(derrno_from_errno(-ECONNRESET), "errno:104 ECONNRESET");
    for (int error = -70000; error <= 70000; error++)
        CHECK(!derrno_succeeded(derrno_from_errno(error)));
}

static struct {
    uint64_t errcode;
    const char *errmsg;
} client;

// Stores a FAILURE response in the same way as dqlite's clientRecvResult() does.
static int receive(uint64_t code, const char *message) {
    client.errcode = code;
    client.errmsg = message;
    return 1;
}

static void dqlite_client(void) {
    CHECK(derrno_succeeded(
        derrno_from_dqlite_client(0, 10250,
                                  "not leader"))); // an earlier FAILURE is still in the struct
    CHECK(effect(derrno_from_dqlite_client(1, 10250, "not leader")) == DERRNO_EFFECT_NOT_APPLIED);
    CHECK_IN_DOUBT(derrno_from_dqlite_client(1, 10506, "leadership lost"));
    const int broken[] = {2, 3, 4, -1, INT_MIN};
    for (size_t i = 0; i < sizeof broken / sizeof *broken; i++) {
        CHECK_CODE(derrno_from_dqlite_client(broken[i], 10250, "not leader"),
                   "errno:1100 NO_RESPONSE");
        CHECK_IN_DOUBT(derrno_from_dqlite_client(
            broken[i], 0, (const char *)1)); // a failed clientOpen() does not set errmsg
    }
    // The client returns 1 without storing a FAILURE if it cannot read the body of a response.
    CHECK_CODE(derrno_from_dqlite_client(1, 0, NULL), "errno:1100 NO_RESPONSE");
    CHECK_CODE(derrno_from_dqlite_client(1, 5, NULL), "errno:1100 NO_RESPONSE");
    CHECK_CODE(derrno_from_dqlite_client(1, 0, "database is locked"), "errno:1100 NO_RESPONSE");
    CHECK_CODE(derrno_from_dqlite_client(1, 0, "empty statement"), "dqlite:0@16 SQLITE_OK");
    CHECK_IN_DOUBT(derrno_from_dqlite_client(1, UINT64_C(1) << 32 | 5, "database is locked"));
    for (uint64_t code = 0; code < 70000; code++)
        CHECK(!derrno_succeeded(derrno_from_dqlite_client(1, code, "")));

    // GCC evaluates function arguments from right to left.
    receive(10250, "not leader");
    CHECK_IN_DOUBT(derrno_from_dqlite_client(receive(10506, "leadership lost"), client.errcode,
                                             client.errmsg));
}

static void sqlite(void) {
    sqlite3 *db;
    CHECK(sqlite3_open(":memory:", &db) == SQLITE_OK);
    CHECK_CODE(derrno_from_sqlite(db, SQLITE_IOERR),
               "sqlite:10 SQLITE_IOERR"); // the handle reports no error
    const int rc = sqlite3_exec(db, "CREATE TABLE t (v UNIQUE); INSERT INTO t VALUES (1), (1)",
                                NULL, NULL, NULL);
    CHECK_CODE(derrno_from_sqlite(db, rc), "sqlite:2067 SQLITE_CONSTRAINT_UNIQUE");
    CHECK_CODE(derrno_from_sqlite(NULL, rc), "sqlite:19 SQLITE_CONSTRAINT");
    CHECK_IN_DOUBT(derrno_from_sqlite(db, SQLITE_IOERR)); // the handle still holds an earlier error
    CHECK(derrno_succeeded(derrno_from_sqlite(db, SQLITE_OK)) &&
          !derrno_succeeded(derrno_from_sqlite(db, -1)) &&
          !derrno_succeeded(derrno_from_sqlite(db, -256)));
    sqlite3_close(db);
}

static struct derrno_status exec(sqlite3 *db, const char *sql) {
    return derrno_from_sqlite(db, sqlite3_exec(db, sql, NULL, NULL, NULL));
}

static void sqlite_unfinished_and_partial_writes(void) {
    sqlite3 *db;
    sqlite3_stmt *insert, *read;
    CHECK(sqlite3_open(":memory:", &db) == SQLITE_OK);
    CHECK(derrno_succeeded(exec(
        db,
        "PRAGMA foreign_keys = ON; CREATE TABLE t (v UNIQUE); CREATE TABLE f (v UNIQUE ON CONFLICT "
        "FAIL);"
        "CREATE TABLE child (v REFERENCES t (v) DEFERRABLE INITIALLY DEFERRED);"
        "CREATE TRIGGER g AFTER INSERT ON t WHEN new.v = 9 BEGIN SELECT RAISE(FAIL, 'no'); END")));
    CHECK(sqlite3_prepare_v2(db, "INSERT INTO t VALUES (1) RETURNING v", -1, &insert, NULL) ==
          SQLITE_OK);
    CHECK(sqlite3_prepare_v2(db, "SELECT v FROM t", -1, &read, NULL) == SQLITE_OK);
    const struct derrno_status first_row = derrno_from_sqlite(db, sqlite3_step(insert));
    CHECK_IN_DOUBT(first_row);
    CHECK_CODE(first_row, "sqlite:100@3 SQLITE_ROW");
    CHECK_IN_DOUBT(exec(
        db,
        "INSERT INTO t VALUES (2)")); // this is committed together with the unfinished statement
    CHECK(derrno_succeeded(derrno_from_sqlite(db, sqlite3_step(insert))));
    CHECK(derrno_succeeded(derrno_from_sqlite(db, sqlite3_step(read))) &&
          derrno_succeeded(exec(db, "INSERT INTO t VALUES (3)")));
    sqlite3_finalize(insert);
    sqlite3_finalize(read);

    CHECK_IN_DOUBT(exec(db, "INSERT OR FAIL INTO t VALUES (4), (1)"));
    CHECK_IN_DOUBT(exec(db, "INSERT INTO f VALUES (1), (1)"));
    CHECK_IN_DOUBT(exec(db, "INSERT INTO t VALUES (9)"));
    CHECK_CODE(exec(db, "INSERT OR FAIL INTO t VALUES (8), (1)"),
               "sqlite:2067+several_steps SQLITE_CONSTRAINT_UNIQUE");
    CHECK(effect(exec(db, "INSERT INTO t VALUES (5), (1)")) == DERRNO_EFFECT_NOT_APPLIED);
    CHECK(effect(exec(db, "INSERT OR FAIL INTO t VALUES (1), (5)")) == DERRNO_EFFECT_NOT_APPLIED);
    CHECK(derrno_succeeded(exec(db, "BEGIN; INSERT INTO t VALUES (6)")));
    CHECK(effect(exec(db, "INSERT INTO t VALUES (1)")) == DERRNO_EFFECT_NOT_APPLIED);
    CHECK(effect(exec(db, "INSERT INTO child VALUES (7); COMMIT")) == DERRNO_EFFECT_NOT_APPLIED);
    sqlite3_close(db);
}

static void nats(void) {
    const jsErrCode stale = JSStreamWrongLastSequenceErr;
    CHECK_IN_DOUBT(derrno_from_nats(NATS_TIMEOUT, &stale));
    CHECK_IN_DOUBT(derrno_from_nats(NATS_ERR, NULL));
    CHECK(derrno_succeeded(derrno_from_nats(NATS_OK, &stale)));
    const jsPubAckErr empty = {0};
    CHECK_IN_DOUBT(derrno_from_nats_async(&empty));
    CHECK_IN_DOUBT(derrno_from_nats_async(NULL));
    CHECK_IN_DOUBT(derrno_from_nats_publish(NATS_OK, NULL, NULL));
    char stream[] = "orders";
    jsPubAck unstored = {.Stream = stream, .Duplicate = true}, *ack = &unstored;
    const struct derrno_status early = derrno_from_nats_publish(NATS_OK, &ack, NULL);
    CHECK(DERRNO_IS(early, JETSTREAM, STREAM_DUPLICATE_MESSAGE_CONFLICT));
    CHECK_IN_DOUBT(early);
}

static natsStatus acknowledge(jsPubAck **ack) {
    static jsPubAck stored = {.Sequence = 1};
    *ack = &stored;
    return NATS_OK;
}

static natsStatus fail_without_a_code(jsErrCode *error) {
    *error = 0;
    return NATS_ERR;
}

static int fail_in_a_new_connection(sqlite3 **db) {
    sqlite3_open(":memory:", db);
    return sqlite3_exec(*db, "CREATE TABLE t (n NOT NULL); INSERT INTO t VALUES (NULL)", 0, 0, 0);
}

// GCC and Clang evaluate arguments in opposite orders.
static void a_nested_call_finishes_before_its_output_is_read(void) {
    jsPubAck *ack = NULL;
    CHECK(derrno_succeeded(derrno_from_nats_publish(acknowledge(&ack), &ack, NULL)));
    jsErrCode error = JSStreamNotFoundErr;
    CHECK(derrno_from_nats(fail_without_a_code(&error), &error).native == NATS_ERR);
    error = JSStreamNotFoundErr;
    CHECK(derrno_from_nats_client(fail_without_a_code(&error), error, NULL).native == NATS_ERR);
    sqlite3 *db = NULL;
    CHECK(derrno_from_sqlite(db, fail_in_a_new_connection(&db)).native ==
          SQLITE_CONSTRAINT_NOTNULL);
    sqlite3_close(db);
}

static void zookeeper(void) {
    CHECK_IN_DOUBT(derrno_from_zookeeper(NULL, ZCONNECTIONLOSS));
    CHECK(derrno_zookeeper_ready(NULL) == ZINVALIDSTATE &&
          !derrno_succeeded(DERRNO_ZOOKEEPER_CALL(NULL, ZOK)));
    // The state of the handle must neither turn a failure into a success nor resolve a request that
    // is in doubt.
    const int states[] = {0, 1, 2, 3, 5, 999, -112, -113};
    for (size_t i = 0; i < sizeof states / sizeof *states; i++) {
        for (int rc = -200; rc < 0; rc++) {
            const struct derrno_status alone = derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, rc);
            const struct derrno_status code = derrno_from_zookeeper_client(rc, states[i]);
            CHECK(derrno_succeeded(alone) || !derrno_succeeded(code));
            if (effect(alone) == DERRNO_EFFECT_MAYBE_APPLIED) CHECK_IN_DOUBT(code);
        }
    }
}

int main(void) {
    any_client();
    errno_values();
    dqlite_client();
    sqlite();
    sqlite_unfinished_and_partial_writes();
    nats();
    a_nested_call_finishes_before_its_output_is_read();
    zookeeper();
    printf("%d checks, %d failures\n", checks, failures);
    return failures != 0;
}
