// The line of docs/RETRY.md, with what it calls: the answer to the first try is lost.
#include <derrno/zookeeper.h>
#include <derrno.hpp>
#include <cstdio>

using namespace std::chrono_literals;

static int tries;

static struct derrno_code delete_node(const char *path) {
    struct derrno_code code = derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, 0);
    code.native = path[0] == '/' && tries++ == 0 ? DERRNO_ZOOKEEPER_CONNECTIONLOSS : DERRNO_ZOOKEEPER_OK;
    return code;
}

int main() {
    const char *path = "/old";
    char text[200];
LOOP
    derrno_print(text, sizeof text, &t);
    puts(text);
    return 0;
}
