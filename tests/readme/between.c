// The function of docs/RETRY.md in a library, with its owner: the session is lost, and then replaced.
#include <derrno/zookeeper.h>
#include <derrno_retry.h>
#include <stdio.h>

struct queue {
    uint32_t timeout_ms;
    struct derrno_server server;
    int has_session;
};

static struct derrno_code queue_send(struct queue *queue, const char *job) {
    struct derrno_code code = derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, 0);
    code.native = job == NULL || queue->has_session ? DERRNO_ZOOKEEPER_OK : DERRNO_ZOOKEEPER_UNKNOWNSESSION;
    return code;
}

uint32_t queue_push(struct queue *queue, const char *job, uint32_t situation, struct derrno_code *last);

LOOP
int main(void) {
    struct queue queue = {30000, {0, 0, 0, 0, 0, 0}, 0};
    struct derrno_code last;
    uint32_t end = queue_push(&queue, "job", 0, &last);
    printf("%s, %s lost\n", end == DERRNO_FAILED ? "failed" : "?", derrno_lost_name(derrno_lost(derrno_classify(last))));
    queue.has_session = 1;
    puts(queue_push(&queue, "job", 0, &last) == DERRNO_DONE ? "done" : "?");
    return 0;
}
