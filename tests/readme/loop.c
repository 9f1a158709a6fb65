// The lines of docs/RETRY.md, with what they call: the answer to the first try is lost.
#include <derrno/zookeeper.h>
#include <derrno_retry.h>
#include <stdio.h>

static int tries;

static struct derrno_code delete_node(const char *path) {
    struct derrno_code code = derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, 0);
    code.native = path[0] == '/' && tries++ == 0 ? DERRNO_ZOOKEEPER_CONNECTIONLOSS : DERRNO_ZOOKEEPER_OK;
    return code;
}

int main(void) {
    const char *path = "/old";
    char text[200];
LOOP
    puts(text);
    return 0;
}
