// Five clients insert rows into a three-node dqlite cluster while its leader is killed and frozen.
// Each client uses a separate database and one of the retry loops in insert.h. Afterwards, the
// reported outcomes are compared with the stored rows.
//
//     demo DIRECTORY [FAULTS]      DIRECTORY must not exist; FAULTS is 1 to 1000, by default 10
//
// The exit status is 1 if a loop that uses derrno duplicated, lost or misreported a write, and 2 if
// the demo could not run.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dqlite.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "insert.h"

enum { MAX_FAULTS = 1000, WRITERS = 5 };

static void die(const char *what) {
    fprintf(stderr, "demo: %s\n", what);
    _exit(2);
}

static long now_ms(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

#define WAIT_UNTIL(condition, what) \
    for (const long end = now_ms() + 90000; !(condition); usleep(10000)) \
        if (now_ms() > end) die("timed out waiting until " what)

// --- The cluster ---

static const char *directory;
static int ports[NODES];
static pid_t nodes[1 + NODES];

static _Noreturn void run_node(const char *id, const char *address, const char *data) {
    dqlite_node *node;
    signal(SIGPIPE, SIG_IGN);
    mkdir(data, 0700);
    if (dqlite_node_create(strtoull(id, NULL, 10), address, data, &node) != 0 ||
        dqlite_node_set_bind_address(node, address) != 0 ||
        dqlite_node_set_network_latency_ms(node, 40) != 0 || dqlite_node_start(node) != 0) {
        die("a node did not start");
    }
    for (;;) {
        pause();
    }
}

static void start_node(int node) {
    char id[16], address[32], data[4096];
    snprintf(id, sizeof id, "%d", node);
    snprintf(address, sizeof address, "127.0.0.1:%d", ports[node - 1]);
    snprintf(data, sizeof data, "%s/%d", directory, node);
    nodes[node] = fork();
    if (nodes[node] == 0) {
        prctl(PR_SET_PDEATHSIG,
              SIGKILL); // ensures that no node outlives the demo, even if it is frozen
        execl("/proc/self/exe", "demo", "--node", id, address, data, (char *)NULL);
        _exit(2);
    }
    if (nodes[node] < 0) {
        die("fork failed");
    }
}

static void kill_node(int node) {
    kill(nodes[node], SIGKILL);
    waitpid(nodes[node], NULL, 0);
}

// The port stays bound, so that it is not given to another socket while its node is down.
static int free_port(void) {
    struct sockaddr_in address = {.sin_family = AF_INET};
    socklen_t size = sizeof address;
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), on = 1;
    if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
        bind(fd, (struct sockaddr *)&address, size) != 0 ||
        getsockname(fd, (struct sockaddr *)&address, &size) != 0) {
        die("no free port");
    }
    return ntohs(address.sin_port);
}

static bool reconnect(struct client *client) {
    client_close(client);
    return client_connect(client) == CLIENT_OK;
}

// Runs an idempotent statement.
static void exec(struct client *client, const char *sql) {
    WAIT_UNTIL(reconnect(client) && client_exec(client, sql) == CLIENT_OK, "a statement succeeds");
}

// Runs a query on the current leader.
static int query(struct client *client, const char *sql) {
    int64_t result = 0;
    WAIT_UNTIL(reconnect(client) &&
                   client_exec(client, "UPDATE fence SET n = n + 1") == CLIENT_OK &&
                   client_query(client, sql, &result) == CLIENT_OK,
               "a query succeeds");
    return (int)result;
}

static struct client open_database(const char *name, bool has_key) {
    struct client client = {.database = name, .fd = -1};
    memcpy(client.ports, ports, sizeof ports);
    exec(&client, has_key ? SCHEMA : "CREATE TABLE IF NOT EXISTS orders (id)");
    exec(&client, "CREATE TABLE IF NOT EXISTS fence AS SELECT 0 AS n");
    return client;
}

// --- The writers ---

struct writer {
    const char *name, *database;
    enum derrno_outcome (*insert)(struct client *, int id);
    bool uses_derrno, has_key;
    pthread_t thread;
    struct client client;
    atomic_int done;
    int writes, in_doubt, stored_but_failed, stored_and_in_doubt;
    long stall_ms[MAX_FAULTS]; // for each fault, the longest time between two successful writes
};

static enum derrno_outcome insert_with_key(struct client *client, int id) {
    return insert(client, id, 0);
}

static struct writer writers[WRITERS] = {
    {.name = "retry every error", .database = "naive", .insert = insert_naively},
    {.name = "careful, by hand", .database = "careful", .insert = insert_carefully},
    {.name = "derrno, no key",
     .database = "plain",
     .insert = insert_without_key,
     .uses_derrno = true},
    {.name = "by hand with a key",
     .database = "manual",
     .insert = insert_with_key_by_hand,
     .has_key = true},
    {.name = "derrno with a key",
     .database = "keyed",
     .insert = insert_with_key,
     .uses_derrno = true,
     .has_key = true},
};
static atomic_int fault;
static atomic_bool finished;

static bool is_stored(struct writer *writer, int id) {
    char sql[64];
    snprintf(sql, sizeof sql, "SELECT count(*) FROM orders WHERE id = %d", id);
    return query(&writer->client, sql) > 0;
}

static void *write_rows(void *arg) {
    struct writer *writer = arg;
    struct exception {
        int id;
        enum derrno_outcome outcome;
    } *exceptions = NULL; // the writes that were not reported as done
    size_t count = 0;
    for (long last = now_ms(); !finished; writer->writes++) {
        const enum derrno_outcome outcome = writer->insert(&writer->client, writer->writes);
        if (outcome == DERRNO_DONE) {
            long *stall = &writer->stall_ms[fault];
            const long now = now_ms();
            *stall = now - last > *stall ? now - last : *stall;
            last = now;
            writer->done++;
        } else if ((exceptions = reallocarray(exceptions, count + 1, sizeof *exceptions)) != NULL) {
            exceptions[count++] = (struct exception){writer->writes, outcome};
        } else {
            die("out of memory");
        }
    }
    for (size_t i = 0; i < count; i++) {
        const bool in_doubt = exceptions[i].outcome == DERRNO_IN_DOUBT;
        writer->in_doubt += in_doubt;
        *(in_doubt ? &writer->stored_and_in_doubt : &writer->stored_but_failed) +=
            is_stored(writer, exceptions[i].id);
    }
    free(exceptions);
    return NULL;
}

// Waits until every writer has completed several more writes.
static void wait_for_progress(void) {
    for (int i = 0; i < WRITERS; i++) {
        const int before = writers[i].done;
        WAIT_UNTIL(writers[i].done >= before + 10, "a writer makes progress");
    }
}

// --- The faults and the result ---

static void fail_leader(struct client *admin, bool freeze) {
    exec(admin, "UPDATE fence SET n = n + 1");
    const int leader = admin->node;
    client_close(admin);
    wait_for_progress();
    printf(" %s %d", freeze ? "freeze" : "kill", leader);
    fflush(stdout);
    freeze ? (void)kill(nodes[leader], SIGSTOP) : kill_node(leader);
    wait_for_progress();
    freeze ? (void)kill(nodes[leader], SIGCONT) : start_node(leader);
    wait_for_progress();
}

static int compare(const void *a, const void *b) {
    return (*(const long *)a > *(const long *)b) - (*(const long *)a < *(const long *)b);
}

// Prints one row of the table. Returns whether every outcome reported to the writer was correct.
static bool report(struct writer *writer, int faults) {
    const int rows = query(&writer->client, "SELECT count(*) FROM orders");
    const int distinct = query(&writer->client, "SELECT count(DISTINCT id) FROM orders");
    const int lost =
        writer->done - (distinct - writer->stored_and_in_doubt - writer->stored_but_failed);
    qsort(writer->stall_ms, (size_t)faults, sizeof(long), compare);
    const long median = (writer->stall_ms[(faults - 1) / 2] + writer->stall_ms[faults / 2]) / 2;
    printf("%-18s %7d %11d %5d %9d %9d %10ld ms\n", writer->name, writer->writes, rows - distinct,
           lost, writer->stored_but_failed, writer->in_doubt, median);
    return rows == distinct && lost == 0 && writer->stored_but_failed == 0;
}

int main(int argc, char **argv) {
    if (argc == 5 && strcmp(argv[1], "--node") == 0) {
        run_node(argv[2], argv[3], argv[4]);
    }
    const int faults = argc == 3 ? atoi(argv[2]) : 10;
    if (argc < 2 || argc > 3 || faults < 1 || faults > MAX_FAULTS || mkdir(argv[1], 0700) != 0) {
        die("usage: demo NEW_DIRECTORY [FAULTS]");
    }
    directory = argv[1];
    for (int node = 1; node <= NODES; node++) {
        ports[node - 1] = free_port();
        start_node(node);
    }
    struct client admin = open_database("admin", false);
    for (int node = 2; node <= NODES; node++) {
        WAIT_UNTIL(join(&admin, node), "a node joins");
    }

    for (int i = 0; i < WRITERS; i++) {
        writers[i].client = open_database(writers[i].database, writers[i].has_key);
        if (pthread_create(&writers[i].thread, NULL, write_rows, &writers[i]) != 0) {
            die("a thread did not start");
        }
    }
    printf("Five clients insert rows into a three-node dqlite cluster while its leader fails:\n ");
    for (int i = 0; i < faults; i++) {
        fault = i;
        fail_leader(&admin, i % 2 == 1);
    }
    finished = true;

    bool correct = true;
    printf("\n\n%-18s %7s %11s %5s %9s %9s %13s\n", "retry loop", "writes", "duplicated", "lost",
           "phantom", "in doubt", "median stall");
    for (int i = 0; i < WRITERS; i++) {
        pthread_join(writers[i].thread, NULL);
        correct &= report(&writers[i], faults) || !writers[i].uses_derrno;
    }
    puts("\nlost: reported as done, but not stored. phantom: reported as failed, but stored.\n"
         "in doubt: the client was told that the write may or may not be stored.\n"
         "The loops are in examples/dqlite; start with insert.c.");
    for (int node = 1; node <= NODES; node++) {
        kill_node(node);
    }
    return correct ? 0 : 1;
}
