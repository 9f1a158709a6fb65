// Tests derrno_from_errno() on Windows, with errno values from the C runtime and socket errors from
// WSAGetLastError().
#include <winsock2.h>

#include <derrno/errno.h>
#include <errno.h>

#include "check.h"

int main(void) {
    CHECK(fopen("C:\\not\\there", "r") == NULL);
    CHECK_STR(derrno_name(derrno_from_errno(errno)), "ENOENT");
    CHECK(ECONNREFUSED == 107); // on Linux, 107 is ENOTCONN
    CHECK_STR(derrno_name(derrno_from_errno(ECONNREFUSED)), "ECONNREFUSED");

    WSADATA data;
    CHECK(WSAStartup(MAKEWORD(2, 2), &data) == 0);
    // A port that is bound but not listening refuses connections.
    SOCKET bound = socket(AF_INET, SOCK_STREAM, 0), client = socket(AF_INET, SOCK_STREAM, 0);
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int len = sizeof address;
    CHECK(bind(bound, (struct sockaddr *)&address, len) == 0);
    CHECK(getsockname(bound, (struct sockaddr *)&address, &len) == 0);
    CHECK(connect(client, (struct sockaddr *)&address, len) != 0);
    CHECK_STR(derrno_name(derrno_from_errno(WSAGetLastError())), "ECONNREFUSED");

    printf("%d checks, %d failures\n", checks, failures);
    return failures != 0;
}
