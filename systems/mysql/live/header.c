// Tests derrno/mysql.h against MariaDB. Argument: the port of the server that header.py starts.
#include <derrno/client/mysql.h>
#include <stdlib.h>

#include "show.h"

static unsigned port;

// Prints the retry decision for a client that reconnects after it loses its session.
static void report(const char *what, struct derrno_status code) {
    advise_in(what, code, DERRNO_OP_NEW_SESSION);
}

static MYSQL *connect_as(const char *user, const char *password, const char *database) {
    MYSQL *mysql = mysql_init(NULL);
    mysql_real_connect(mysql, "127.0.0.1", user, password, database, port, NULL, 0);
    return mysql;
}

static void refused(const char *what, MYSQL *mysql) {
    report(what, derrno_from_mysql(mysql, 1));
    mysql_close(mysql);
}

static void run(MYSQL *mysql, const char *sql) {
    if (mysql_query(mysql, sql) != 0) {
        fprintf(stderr, "%s: %s\n", sql, mysql_error(mysql));
        exit(1);
    }
}

static void fails(const char *what, MYSQL *mysql, const char *sql) {
    report(what, derrno_from_mysql(mysql, mysql_query(mysql, sql)));
}

// Kills a session and waits until the server has closed it.
static void end(MYSQL *admin, MYSQL *mysql) {
    char sql[100];
    my_ulonglong remaining = 1;
    snprintf(sql, sizeof sql, "KILL %lu", mysql_thread_id(mysql));
    run(admin, sql);
    snprintf(sql, sizeof sql, "SELECT 1 FROM information_schema.PROCESSLIST WHERE id = %lu",
             mysql_thread_id(mysql));
    while (remaining != 0) {
        run(admin, sql);
        MYSQL_RES *rows = mysql_store_result(admin);
        remaining = mysql_num_rows(rows);
        mysql_free_result(rows);
    }
}

int main(int count, char **arguments) {
    port = count > 1 ? (unsigned)atoi(arguments[1]) : 0;
    MYSQL *admin = connect_as("root", NULL, "test");
    report("a connection", derrno_from_mysql(admin, 0));
    refused("a wrong password", connect_as("root", "wrong", NULL));
    refused("a missing database", connect_as("root", NULL, "nothing"));

    fails("a duplicate key", admin, "INSERT INTO log VALUES (0)");
    fails("a syntax error", admin, "SELEC 1");
    fails("a row", admin, "INSERT INTO log VALUES (1)");
    MYSQL_STMT *stmt = mysql_stmt_init(admin);
    report("a syntax error in a prepared statement",
           derrno_from_mysql_stmt(stmt, mysql_stmt_prepare(stmt, "SELEC 1", 7)));
    mysql_stmt_close(stmt);
    MYSQL *mysql = connect_as("root", NULL, "test");
    run(mysql, "SELECT 1");
    fails("a statement before the result was read", mysql, "SELECT 1");
    mysql_close(mysql);

    mysql = connect_as("root", NULL, "test");
    run(mysql, "BEGIN");
    run(mysql, "INSERT INTO log VALUES (2)");
    const int rc = mysql_query(mysql, "INSERT INTO log VALUES (0)");
    report("a duplicate key, before COMMIT", derrno_from_mysql_before_commit(mysql, rc));
    end(admin, mysql);
    fails("a terminated session", mysql, "INSERT INTO log VALUES (3)");
    report("the same, known to be before COMMIT", derrno_from_mysql_before_commit(mysql, 1));
    mysql_close(mysql);

    // The same number can end a running statement, but the adapter sees that the login failed.
    const my_bool yes = 1;
    mysql = mysql_init(NULL);
    mysql_options(mysql, MYSQL_OPT_SSL_ENFORCE, &yes);
    mysql_options(mysql, MYSQL_OPT_SSL_VERIFY_SERVER_CERT, &yes);
    mysql_real_connect(mysql, "127.0.0.1", "root", NULL, NULL, port, NULL, 0);
    refused("a server without TLS", mysql);

    port = 1;
    refused("connection refused", connect_as("root", NULL, NULL));
    mysql_close(admin);
    return 0;
}
