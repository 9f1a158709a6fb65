// Calls an adapter and derrno_classify() for each input line, so that callgrind can report the cost
// of every call separately. A line has the adapter, the error number and the message, separated by
// single spaces. Prints each code.
#include <derrno/dqlite.h>
#include <derrno/fauna.h>
#include <derrno/fluss.h>
#include <derrno/nats.h>
#include <derrno/sqlstate.h>
#include <derrno/zookeeper.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CONNECTED = 3 }; // the state of a ZooKeeper handle

struct call {
    int32_t number;
    const char *state, *text;
    size_t len;
    struct derrno_status code;
};

// The functions are never inlined or specialized for their arguments.
#define MEASURED(name, adapter) \
    __attribute__((noipa)) static derrno_verdict measured_##name(struct call *call) { \
        return derrno_classify(call->code = adapter); \
    }
MEASURED(dqlite, derrno_from_dqlite_client(1, (uint64_t)call->number, call->text))
MEASURED(errno, derrno_from_errno(call->number))
MEASURED(connect, derrno_from_connect(call->number))
MEASURED(fauna, derrno_from_fauna(call->text, call->number))
MEASURED(zookeeper, derrno_from_zookeeper_client(call->number, CONNECTED))
MEASURED(fluss, derrno_from_fluss(call->number, call->text, call->len))
MEASURED(jetstream, derrno_from_jetstream(call->number, 503, call->text))
MEASURED(sqlstate, derrno_from_sqlstate(call->state, "ERROR", call->text))

static const struct {
    const char *name;
    derrno_verdict (*run)(struct call *);
} adapters[] = {
    {"dqlite", measured_dqlite}, {"errno", measured_errno},         {"connect", measured_connect},
    {"fluss", measured_fluss},   {"jetstream", measured_jetstream}, {"sqlstate", measured_sqlstate},
    {"fauna", measured_fauna},   {"zookeeper", measured_zookeeper},
};

// callgrind writes the counts after each call of this function.
__attribute__((noipa)) static void report(struct derrno_status code) {
    char text[200];
    derrno_format(text, sizeof text, code);
    puts(text);
}

int main(void) {
    char line[1000];
    while (fgets(line, sizeof line, stdin)) {
        const char *name = strtok(line, " "), *number = strtok(NULL, " \n");
        const char *rest = strtok(NULL, "\n"), *text = rest ? rest : "";
        struct call call = {atoi(number), number, text, strlen(text), {0}};
        for (size_t i = 0; i < sizeof adapters / sizeof *adapters; i++) {
            if (strcmp(name, adapters[i].name) == 0) adapters[i].run(&call);
        }
        report(call.code);
    }
    return 0;
}
