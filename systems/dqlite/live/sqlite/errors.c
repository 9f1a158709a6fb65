// Checks how each SQLite error affects an open transaction, and whether the failed write was
// stored. Usage: errors FILE
//
// Each scenario runs in a child process that either exits cleanly or simulates a crash. The parent
// then reads the database.
#include <derrno/dqlite.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "faulty.h"
#include "show.h"

struct scenario {
    const char *what, *setup, *statement;
    int code;
    const char *operation, *ending; // the file operation that should fail, and the file name suffix
    int nth;
    bool done;
    const char *other, *release; // SQL that a second connection runs before and after the statement
};

struct outcome {
    int code, autocommit, can_continue, at_commit, committed;
};

#define TABLE "CREATE TABLE t(v);"
#define DELETE_MODE "PRAGMA journal_mode=DELETE; PRAGMA synchronous=FULL;" TABLE
#define TRUNCATE_MODE "PRAGMA journal_mode=TRUNCATE; PRAGMA synchronous=FULL;" TABLE
#define WAL_MODE "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL;" TABLE
#define INSERT "INSERT INTO t(v) VALUES('this')"
#define SOURCE "CREATE TABLE source(a); INSERT INTO source VALUES"
// Overflows the page cache, so that a statement writes before COMMIT.
#define SPILLED "PRAGMA cache_size=1;"
#define LARGE "INSERT INTO t(v) SELECT iif(value = 500, 'this', zeroblob(3000)) FROM numbers"
#define NUMBERS \
    "CREATE TABLE numbers(value); INSERT INTO numbers WITH RECURSIVE n(value) AS (SELECT 1 UNION " \
    "ALL SELECT value + 1 FROM n WHERE value < 500) SELECT value FROM n;"

// Overflows the first page of the WAL index.
#define SMALL_PAGES "PRAGMA page_size=512;"
#define HUGE \
    "INSERT INTO t(v) SELECT iif(a.value = 1 AND b.value = 1, 'this', zeroblob(400)) FROM " \
    "numbers a, numbers b LIMIT 5000"
// One row per page, so that a statement reads many pages.
#define WIDE \
    NUMBERS "CREATE TABLE wide(value, filler); INSERT INTO wide SELECT value, zeroblob(3000) " \
            "FROM numbers;"
#define READ_WIDE "INSERT INTO t(v) SELECT iif(value = 500, 'this', '') FROM wide"

static const char *path;

static void must(sqlite3 *db, const char *sql) {
    if (sql != NULL && sqlite3_exec(db, sql, NULL, NULL, NULL) != SQLITE_OK) {
        fprintf(stderr, "%s: %s\n", sql, sqlite3_errmsg(db));
        exit(1);
    }
}

// --- Actions that a scenario can trigger from SQL ---

static int refuse_commit(void *db) {
    (void)db;
    return 1;
}

static int stop(void *db) {
    (void)db;
    return 1;
}

static int committing;

static int note_commit(void *db) {
    (void)db;
    committing = 1;
    return 0;
}

static int stop_after_commit(void *db) {
    (void)db;
    const int was = committing;
    committing = 0;
    return was;
}

static int refuse_insert(void *db, int action, const char *a, const char *b, const char *c,
                         const char *d) {
    (void)db, (void)a, (void)b, (void)c, (void)d;
    return action == SQLITE_INSERT ? SQLITE_DENY : SQLITE_OK;
}

static void act(sqlite3_context *context, int count, sqlite3_value **values) {
    sqlite3 *db = sqlite3_context_db_handle(context);
    const char *what = (const char *)sqlite3_value_text(values[count - 1]);
    if (strcmp(what, "interrupt") == 0) {
        sqlite3_interrupt(db);
    } else if (strcmp(what, "no memory") == 0) {
        sqlite3_hard_heap_limit64(sqlite3_memory_used());
    } else if (strcmp(what, "small values") == 0) {
        sqlite3_limit(db, SQLITE_LIMIT_LENGTH, 1000);
    } else if (strcmp(what, "refuse commit") == 0) {
        sqlite3_commit_hook(db, refuse_commit, NULL);
    } else if (strcmp(what, "primary codes") == 0) {
        sqlite3_extended_result_codes(db, 0);
    } else if (strcmp(what, "stop soon") == 0) {
        sqlite3_progress_handler(db, 100, stop, NULL);
    } else if (strcmp(what, "stop late") == 0) {
        sqlite3_commit_hook(db, note_commit, NULL);
        sqlite3_progress_handler(db, 1, stop_after_commit, NULL);
    } else if (strcmp(what, "refuse insert") == 0) {
        sqlite3_set_authorizer(db, refuse_insert, NULL);
    } else if (strncmp(what, "sql:", 4) == 0) {
        sqlite3_exec(db, what + 4, NULL, NULL, NULL);
    } else {
        sqlite3_result_error_code(context, atoi(what));
    }
}

static sqlite3 *opened(void) {
    sqlite3 *db;
    if (sqlite3_open(path, &db) != SQLITE_OK) {
        fprintf(stderr, "%s does not open: %s\n", path, sqlite3_errmsg(db));
        exit(1);
    }
    sqlite3_extended_result_codes(db, 1);
    sqlite3_create_function(db, "act", 1, SQLITE_UTF8, NULL, act, NULL, NULL);
    return db;
}

// --- Scenarios ---

// A row callback that aborts the statement.
static int enough(void *db, int count, char **values, char **names) {
    (void)db, (void)count, (void)values, (void)names;
    return 1;
}

static int run(sqlite3 *db, const char *sql) {
    return sqlite3_exec(db, sql, strstr(sql, "ENOUGH") ? enough : NULL, NULL, NULL) == SQLITE_OK
               ? SQLITE_OK
               : sqlite3_errcode(db);
}

// Runs a scenario, optionally in a transaction, and then either simulates a crash or exits cleanly.
static void child(const struct scenario *scenario, int transaction, int dies, int pipe) {
    sqlite3 *db = opened(), *other = opened();
    struct outcome outcome = {0};
    must(db, scenario->setup);
    // The second connection's SQL runs between the first connection's read and its write.
    must(db, !transaction      ? NULL
             : scenario->other ? "BEGIN; SELECT count(*) FROM t"
                               : "BEGIN; INSERT INTO t(v) VALUES('before')");
    must(other, scenario->other);
    fault.operation = scenario->operation;
    fault.ending = scenario->ending;
    fault.nth = scenario->nth;
    fault.code = scenario->code;
    fault.done = scenario->done;
    outcome.code = run(db, scenario->statement);
    if (transaction && outcome.code == SQLITE_OK) {
        outcome.at_commit = 1;
        outcome.code = run(db, "COMMIT");
    }
    outcome.autocommit = sqlite3_get_autocommit(db);
    fault.operation = NULL;
    sqlite3_hard_heap_limit64(0);
    sqlite3_progress_handler(db, 0, NULL, NULL);
    int released = scenario->release == NULL ? SQLITE_OK : run(other, scenario->release);
    if (!outcome.autocommit) {
        // Check whether the transaction can still write. It cannot write if its snapshot is stale,
        // or if it is deadlocked with the other connection.
        int again = run(db, "INSERT INTO t(v) VALUES('probe')");
        outcome.can_continue = again != SQLITE_BUSY_SNAPSHOT && again != SQLITE_BUSY;
        if (outcome.can_continue != (released == SQLITE_OK) && again != SQLITE_BUSY_SNAPSHOT) {
            fprintf(stderr, "%s: the other connection got %d, and this one got %d\n",
                    scenario->what, released, again);
            exit(1);
        }
    }
    // Commit as an application that ignores the error would, to reveal any rows that were kept.
    outcome.committed = !dies && outcome.can_continue && !outcome.at_commit;
    if (write(pipe, &outcome, sizeof outcome) != sizeof outcome) {
        exit(1);
    }
    if (dies) {
        _exit(0);
    }
    if (!outcome.autocommit) {
        must(db, outcome.committed ? "COMMIT" : "ROLLBACK");
    }
    sqlite3_close(db);
    sqlite3_close(other);
    exit(0);
}

static void removed(const char *ending) {
    char name[400];
    snprintf(name, sizeof name, "%s%s", path, ending);
    unlink(name);
}

// Counts the rows with `value`, using a new connection.
static int count_rows(const char *value) {
    sqlite3 *db = opened();
    sqlite3_stmt *statement;
    int count = sqlite3_prepare_v2(db, "SELECT count(*) FROM t WHERE v = ?", -1, &statement,
                                   NULL) == SQLITE_OK &&
                        sqlite3_bind_text(statement, 1, value, -1, NULL) == SQLITE_OK &&
                        sqlite3_step(statement) == SQLITE_ROW
                    ? sqlite3_column_int(statement, 0)
                    : -1;
    if (count < 0) {
        fprintf(stderr, "cannot read the rows: %s\n", sqlite3_errmsg(db));
        exit(1);
    }
    sqlite3_finalize(statement);
    sqlite3_close(db);
    return count;
}

static struct outcome run_child(const struct scenario *scenario, int transaction, int dies) {
    struct outcome outcome = {0};
    int ends[2], status;
    removed(""), removed("-journal"), removed("-wal"), removed("-shm");
    fflush(stdout);
    if (pipe(ends) != 0) {
        exit(1);
    }
    pid_t pid = fork();
    if (pid == 0) {
        child(scenario, transaction, dies, ends[1]);
    }
    close(ends[1]);
    int whole = read(ends[0], &outcome, sizeof outcome) == sizeof outcome;
    close(ends[0]);
    if (waitpid(pid, &status, 0) != pid || status != 0 || !whole) {
        fprintf(stderr, "%s: the child process failed\n", scenario->what);
        exit(1);
    }
    return outcome;
}

// --- Comparing verdicts with observations ---

static int wrong;

static struct seen {
    int code, in_transaction, rolled_back, applied, not_applied;
} seen[200];

static struct seen *of_code(int code) {
    struct seen *each = seen;
    while (each->code != 0 && each->code != code) {
        each++;
    }
    each->code = code;
    return each;
}

static void run_scenario(const struct scenario *scenario) {
    char name[100];
    int met = 0;
    derrno_format(name, sizeof name, derrno_from_native(DERRNO_DOMAIN_SQLITE, scenario->code));
    for (int variant = 0; variant < 4; variant++) {
        int transaction = variant / 2, dies = variant % 2;
        if (transaction && scenario->setup == NULL) {
            continue; // this scenario needs a connection that has not read the database yet
        }
        struct outcome outcome = run_child(scenario, transaction, dies);
        int this = count_rows("this"), before = count_rows("before");
        // Some errors occur only inside a transaction, and others only outside one.
        if (outcome.code != scenario->code) {
            continue;
        }
        met = 1;
        const struct derrno_status code = derrno_from_native(DERRNO_DOMAIN_SQLITE, outcome.code);
        const struct derrno_status refined =
            !transaction        ? derrno_with_context(code, DERRNO_SQLITE_CONTEXT_UNDONE)
            : outcome.at_commit ? code
                                : derrno_with_facts(code, DERRNO_FACT_BEFORE_COMMIT);
        if (this > 0 && derrno_effect(derrno_classify(refined)) == DERRNO_EFFECT_NOT_APPLIED) {
            fprintf(stderr, "%s: not_applied, but seen applied\n", scenario->what);
            wrong = 1;
        }
        struct seen *of = of_code(outcome.code);
        *(this > 0 ? &of->applied : &of->not_applied) = 1;
        if (!transaction || dies) {
            continue;
        }
        of->in_transaction = 1;
        of->rolled_back |= outcome.autocommit || !outcome.can_continue;
        if (before > 0 && !outcome.committed && !(outcome.at_commit && this > 0)) {
            fprintf(stderr, "%s: an earlier write was stored without a COMMIT\n", scenario->what);
            wrong = 1;
        }
        printf("%s | %s | %s | the transaction %s\n", scenario->what, name,
               outcome.at_commit ? "at its COMMIT" : "in it",
               outcome.autocommit     ? "is rolled back"
               : outcome.can_continue ? "stays open and can continue"
                                      : "stays open but cannot write");
    }
    if (!met) {
        fprintf(stderr, "%s: %s did not occur\n", scenario->what, name);
        wrong = 1;
    }
    show(scenario->what, derrno_from_native(DERRNO_DOMAIN_SQLITE, scenario->code));
}

static void check_verdict(const struct seen *of) {
    char name[100];
    derrno_verdict v = derrno_classify(derrno_from_native(DERRNO_DOMAIN_SQLITE, of->code));
    int maybe = derrno_effect(v) == DERRNO_EFFECT_MAYBE_APPLIED;
    derrno_format(name, sizeof name, derrno_from_native(DERRNO_DOMAIN_SQLITE, of->code));
    if (of->applied) {
        printf("effect | %s | %s | seen applied\n", name, derrno_effect_name(derrno_effect(v)));
    }
    if (of->not_applied) {
        printf("effect | %s | %s | %s\n", name, derrno_effect_name(derrno_effect(v)),
               maybe ? "seen not applied" : "never seen applied");
    }
    if (of->applied && !maybe) {
        fprintf(stderr, "%s: %s, but seen applied\n", name, derrno_effect_name(derrno_effect(v)));
        wrong = 1;
    }
    if (!of->in_transaction) {
        return;
    }
    int lost = derrno_lost_includes(derrno_lost(v), DERRNO_LOST_TRANSACTION);
    printf("lost | %s | %s | %s\n", name, derrno_lost_name(derrno_lost(v)),
           of->rolled_back ? "the transaction is rolled back or cannot write in some scenario"
                           : "the transaction can continue in every scenario");
    if (lost != of->rolled_back) {
        fprintf(
            stderr, "%s: lost is %s, the transaction %s\n", name, derrno_lost_name(derrno_lost(v)),
            of->rolled_back ? "is rolled back in some scenario" : "can continue in every scenario");
        wrong = 1;
    }
}

static const struct scenario SCENARIOS[] = {
#include "scenarios.h"
};

int main(int count, char **arguments) {
    if (count != 2) {
        return 2;
    }
    path = arguments[1];
    sqlite3_config(SQLITE_CONFIG_LOG, NULL, NULL);
    install();
    for (size_t i = 0; i < sizeof SCENARIOS / sizeof *SCENARIOS; i++) {
        run_scenario(&SCENARIOS[i]);
    }
    for (struct seen *each = seen; each->code != 0; each++) {
        check_verdict(each);
    }
    return wrong;
}
