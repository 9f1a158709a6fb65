// Inserts each name read from standard input into the table `once (name TEXT PRIMARY KEY)`.
// Arguments: the ports of the nodes.
//
// libdqlite has no public SQL client, so this program speaks the wire protocol.
#include <arpa/inet.h>
#include <derrno/dqlite.h>
#include <derrno/retry.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

enum { LEADER = 0, OPEN = 3, EXEC_SQL = 8, QUERY_SQL = 9, DEADLINE_MS = 30000 };

static struct derrno_throttle throttle;
static int link_fd = -1;
static uint8_t reply[4096];

static bool failed(struct derrno_code code) { return !derrno_succeeded(code); }

// Closes the connection and returns `code`.
static struct derrno_code disconnect(struct derrno_code code) {
    if (link_fd >= 0) {
        close(link_fd);
    }
    link_fd = -1;
    return code;
}

// Sends a request and decodes the response. A timeout closes the connection, because a late
// response would be mistaken for the response to the next request.
static struct derrno_code ask(uint8_t type, const char *text) {
    uint8_t message[1024] = {0};
    size_t body = type == LEADER ? 8 : (strlen(text) / 8 + 1) * 8 + (type == OPEN ? 16 : 8);
    message[0] = (uint8_t)(body / 8);
    message[4] = type;
    memcpy(message + (type == OPEN ? 8 : 16), text, strlen(text)); // the database ID is 0
    if (send(link_fd, message, 8 + body, MSG_NOSIGNAL) != (ssize_t)(8 + body)) {
        return disconnect(derrno_no_response());
    }
    for (size_t length = 0;;) {
        struct derrno_decoded out;
        int decoded = derrno_decode_dqlite(reply, length, &out, sizeof out);
        if (decoded == DERRNO_DECODED_NOT_AN_ERROR || decoded == DERRNO_DECODED_FAILED) {
            return decoded == DERRNO_DECODED_NOT_AN_ERROR ? derrno_ok() : out.code;
        }
        ssize_t received =
            length + out.length > sizeof reply ? 0 : recv(link_fd, reply + length, out.length, 0);
        if (received <= 0) {
            return disconnect(derrno_no_response());
        }
        length += (size_t)received;
    }
}

static struct derrno_code connect_to(int port) {
    struct sockaddr_in to = {.sin_family = AF_INET,
                             .sin_addr.s_addr = htonl(INADDR_LOOPBACK),
                             .sin_port = htons((uint16_t)port)};
    struct timeval timeout = {1, 0};
    const uint8_t version[8] = {1};
    link_fd = socket(AF_INET, SOCK_STREAM, 0);
    setsockopt(link_fd, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    if (connect(link_fd, (struct sockaddr *)&to, sizeof to) != 0) {
        return disconnect(derrno_from_connect(errno));
    }
    return send(link_fd, version, 8, MSG_NOSIGNAL) == 8 ? derrno_ok()
                                                        : disconnect(derrno_from_errno(errno));
}

// If there is no connection, asks the next node for the leader's address, connects to the leader
// and opens the database.
static struct derrno_code ensure_connected(char **ports) {
    static int next;
    if (link_fd >= 0) {
        return derrno_ok();
    }
    next = ports[next + 1] == NULL ? 0 : next + 1;
    struct derrno_code code = connect_to(atoi(ports[next]));
    code = disconnect(failed(code) ? code : ask(LEADER, ""));
    if (failed(code)) {
        return code;
    }
    const char *port =
        strchr((const char *)reply + 16, ':'); // the address follows the header and the node ID
    if (port == NULL) {
        return derrno_from_native(DERRNO_DOMAIN_DQLITE, DERRNO_DQLITE_SQLITE_IOERR_NOT_LEADER);
    }
    code = connect_to(atoi(port + 1));
    code = failed(code) ? code : ask(OPEN, "db");
    return failed(code) ? disconnect(code) : code;
}

struct row {
    char **ports;
    const char *name;
};

static enum derrno_verification is_stored(void *arg) {
    const struct row *row = arg;
    char sql[300];
    snprintf(sql, sizeof sql, "SELECT count(*) FROM once WHERE name = '%s'", row->name);
    if (failed(ensure_connected(row->ports)) || failed(ask(QUERY_SQL, sql))) {
        disconnect(derrno_ok());
        return DERRNO_VERIFY_UNKNOWN;
    }
    // The count follows the header, the column name and the type.
    return reply[40] == 1 ? DERRNO_VERIFY_APPLIED : DERRNO_VERIFY_NOT_APPLIED;
}

static void insert(char **ports, const char *name) {
    struct row row = {ports, name};
    char text[300];
    snprintf(text, sizeof text, "INSERT INTO once VALUES ('%s')", name);
    struct derrno_retry retry;
    derrno_retry_init(&retry, (struct derrno_retry_options){
                                  .timeout_ms = DEADLINE_MS,
                                  .flags = DERRNO_GUARDED | DERRNO_CAN_RENEW,
                                  .throttle = &throttle,
                                  .verify = is_stored,
                                  .arg = &row,
                              });
    while (derrno_retry_next(&retry)) {
        struct derrno_code code = ensure_connected(ports);
        if (failed(code)) {
            derrno_retry_report_unsent(&retry, code);
        } else {
            derrno_retry_report(&retry, code = ask(EXEC_SQL, text));
        }
        if (failed(code)) {
            printf("attempt failed: %s\n", derrno_name(disconnect(code)));
        }
    }
    derrno_retry_format(text, sizeof text, &retry);
    printf("%s: %s\n", name, text);
}

int main(int count, char **arguments) {
    char name[100];
    setvbuf(stdout, NULL, _IOLBF, 0);
    while (count > 1 && scanf("%99s", name) == 1) {
        insert(arguments + 1, name);
    }
    return count < 2;
}
