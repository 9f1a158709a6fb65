// Provokes errors from libcoap's coap-server with raw UDP messages. Argument: the server's port on
// 127.0.0.2.
#include <derrno/coap.h>
#include <arpa/inet.h>
#include <sys/socket.h>

#include "process.h"
#include "show.h"

enum { GET = 1, POST, PUT, DELETE };
enum { URI_PATH = 11, UNKNOWN = 2049 };

static int link_to_server;
static unsigned char message[300];
static size_t length;
static unsigned last_option;

static void begin(int method) {
    static unsigned short number = 0x1000;
    const unsigned char head[] = {0x40, (unsigned char)method, (unsigned char)(++number >> 8),
                                  (unsigned char)number};
    memcpy(message, head, sizeof head);
    length = sizeof head;
    last_option = 0;
}

// Appends an option. Options must be in ascending order, because option numbers are delta-encoded.
static void option(unsigned number, const char *value) {
    unsigned delta = number - last_option, size = (unsigned)strlen(value);
    message[length++] = (unsigned char)((delta < 13 ? delta : delta < 269 ? 13 : 14) << 4 | size);
    if (delta >= 269) {
        message[length++] = (unsigned char)((delta - 269) >> 8);
        message[length++] = (unsigned char)(delta - 269);
    } else if (delta >= 13) {
        message[length++] = (unsigned char)(delta - 13);
    }
    memcpy(message + length, value, size);
    length += size;
    last_option = number;
}

static void body(const char *text) {
    message[length++] = 0xff;
    memcpy(message + length, text, strlen(text));
    length += strlen(text);
}

// Sends the message and returns the response code. derrno represents 4.04 as 404.
static struct derrno_status answer(void) {
    unsigned char response[1500] = {0};
    struct derrno_status code = derrno_from_native(DERRNO_DOMAIN_COAP, 0);
    if (send(link_to_server, message, length, 0) != (ssize_t)length ||
        recv(link_to_server, response, sizeof response, 0) < 4) {
        fprintf(stderr, "no response from coap-server\n");
        exit(1);
    }
    code.native = response[1] / 32 * 100 + response[1] % 32;
    return code;
}

static struct derrno_status put(const char *path) {
    begin(PUT);
    option(URI_PATH, path);
    body("on");
    return answer();
}

static int exists(const char *path) {
    begin(GET);
    option(URI_PATH, path);
    return answer().native == DERRNO_COAP_RESPONSE_CODE_CONTENT;
}

int main(int count, char **arguments) {
    struct sockaddr_in to = {.sin_family = AF_INET,
                             .sin_port = htons((uint16_t)atoi(count > 1 ? arguments[1] : "0"))};
    struct timeval timeout = {60, 0};
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK + 1);
    link_to_server = socket(AF_INET, SOCK_DGRAM, 0);
    setsockopt(link_to_server, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    connect(link_to_server, (struct sockaddr *)&to, sizeof to);

    begin(GET);
    option(URI_PATH, "nosuch");
    show("not found", answer());
    begin(DELETE);
    show("a method that the resource lacks", answer());
    begin(GET);
    option(UNKNOWN, "x");
    show("an option that the server does not know", answer());
    // The server allows only one dynamic resource.
    show("a new resource", put("lamp"));
    struct derrno_status code = put("fan");
    show("one resource too many", code);
    effect_seen(code, exists("fan"));
    return 0;
}
