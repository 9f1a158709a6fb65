// Drives the retry loop from libuv, to append a job to a Redis list. The first three functions are
// the retry logic, and the rest is a minimal client. RPUSH has no key, so the program never stores
// a job twice, but it ends in doubt if the request itself was lost.
//
//     cc event-loop.c $(pkg-config --cflags --libs derrno libuv)
//     ./a.out 6379 job-1
#include <derrno/errno.h>
#include <derrno/redis.h>
#include <derrno/retry.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

struct job {
    struct derrno_retry retry;
    const char *id;
    bool verifying;
    uv_timer_t backoff, timeout;
    // The command in flight.
    struct sockaddr_in server;
    uv_tcp_t socket;
    uv_connect_t connect;
    uv_write_t write;
    char command[200], reply[200];
    size_t received;
    bool sent;
    struct derrno_status code;
};

static void start_command(struct job *job, const char *name);

static void advance(uv_timer_t *backoff) {
    struct job *job = backoff->data;
    struct derrno_retry_step step = derrno_retry_poll(&job->retry);
    switch (step.action) {
    case DERRNO_SEND:
        job->verifying = false;
        start_command(job, "RPUSH");
        break;
    case DERRNO_WAIT: uv_timer_start(backoff, advance, step.wait_ms, 0); break;
    case DERRNO_FINISHED:
        uv_close((uv_handle_t *)&job->backoff, NULL);
        uv_close((uv_handle_t *)&job->timeout, NULL);
        break;
    }
}

static enum derrno_verification start_verifying(const struct derrno_retry *retry, void *arg) {
    struct job *job = arg;
    (void)retry;
    job->verifying = true;
    start_command(job, "LPOS");
    return DERRNO_PENDING;
}

// Runs exactly once for each command.
static void on_command_done(uv_handle_t *socket) {
    struct job *job = socket->data;
    if (job->verifying) {
        enum derrno_verification found = DERRNO_UNREACHABLE;
        if (derrno_succeeded(job->code)) { // the reply is a position, or nil
            found = job->reply[0] == ':' ? DERRNO_FOUND : DERRNO_NOT_FOUND;
        }
        derrno_retry_report_verification(&job->retry, found);
    } else if (job->sent) {
        derrno_retry_report(&job->retry, job->code);
    } else {
        derrno_retry_report_unsent(&job->retry, job->code);
    }
    advance(&job->backoff);
}

static void end_command(struct job *job, struct derrno_status code) {
    if (!uv_is_closing((uv_handle_t *)&job->socket)) {
        job->code = code;
        uv_timer_stop(&job->timeout);
        uv_close((uv_handle_t *)&job->socket, on_command_done);
    }
}

static void on_timeout(uv_timer_t *timeout) { end_command(timeout->data, derrno_no_response()); }

static void on_alloc(uv_handle_t *socket, size_t suggested, uv_buf_t *buffer) {
    struct job *job = socket->data;
    (void)suggested;
    size_t room = sizeof job->reply - job->received;
    *buffer = uv_buf_init(job->reply + job->received, (unsigned)room);
}

static void on_read(uv_stream_t *socket, ssize_t length, const uv_buf_t *buffer) {
    struct job *job = socket->data;
    if (length < 0) {
        end_command(job, derrno_no_response());
        return;
    }
    job->received += (size_t)length;
    if (length == 0 || buffer->base[length - 1] != '\n') {
        return;
    }
    struct derrno_status code = derrno_ok();
    if (job->reply[0] == '-') {
        code = derrno_from_native(DERRNO_DOMAIN_REDIS, 0);
        code = derrno_with_text(code, job->reply + 1, strcspn(job->reply + 1, "\r\n"));
        code = derrno_with_facts(code, DERRNO_FACT_SINGLE_STEP); // one command, not a script
    }
    end_command(job, code);
}

static void on_connect(uv_connect_t *connect, int status) {
    struct job *job = connect->handle->data;
    if (status < 0) {
        end_command(job, derrno_from_connect(status)); // on Unix, this is a negative errno value
        return;
    }
    uv_buf_t command = uv_buf_init(job->command, (unsigned)strlen(job->command));
    job->sent = true;
    // A failed write shows as a read error or a timeout.
    uv_write(&job->write, connect->handle, &command, 1, NULL);
    uv_read_start(connect->handle, on_alloc, on_read);
}

static void start_command(struct job *job, const char *name) {
    snprintf(job->command, sizeof job->command, "%s jobs %.100s\r\n", name, job->id);
    job->received = 0;
    job->sent = false;
    uv_tcp_init(uv_default_loop(), &job->socket);
    job->socket.data = job;
    uv_timer_start(&job->timeout, on_timeout, 5000, 0);
    const struct sockaddr *server = (struct sockaddr *)&job->server;
    int status = uv_tcp_connect(&job->connect, &job->socket, server, on_connect);
    if (status < 0) {
        end_command(job, derrno_from_connect(status));
    }
}

int main(int argc, char **argv) {
    static struct job job;
    if (argc != 3 || uv_ip4_addr("127.0.0.1", atoi(argv[1]), &job.server) != 0) {
        return 2;
    }
    signal(SIGPIPE, SIG_IGN);
    job.id = argv[2];
    uv_timer_init(uv_default_loop(), &job.backoff);
    uv_timer_init(uv_default_loop(), &job.timeout);
    job.backoff.data = job.timeout.data = &job;

    const struct derrno_retry_options options = {
        .timeout_ms = 30000,
        .operation = DERRNO_OP_SINGLE_WRITE,
        .verify = start_verifying,
        .arg = &job,
    };
    derrno_retry_init(&job.retry, options);
    advance(&job.backoff);
    uv_run(uv_default_loop(), UV_RUN_DEFAULT);

    char text[700];
    derrno_retry_format(text, sizeof text, &job.retry);
    puts(text);
    return derrno_retry_outcome(&job.retry) == DERRNO_DONE ? 0 : 1;
}
