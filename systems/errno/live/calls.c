// Provokes system call errors and checks whether each failed write took effect. Usage: calls
// DIRECTORY
#define _GNU_SOURCE
#include <derrno/errno.h>
#include <derrno/redis.h>
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <locale.h>
#include <math.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/msg.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>
#include <wchar.h>

#include "process.h"
#include "show.h"

static void fail(const char *what, const char *why) {
    fprintf(stderr, "%s: %s (errno %d, %s)\n", what, why, errno, strerror(errno));
    exit(1);
}

static void must(const char *what, bool good) {
    if (!good) {
        fail(what, "unexpected failure");
    }
}

// What the caller knows about the call that failed.
enum call { ANY_CALL, LOCAL_FILE, CONNECT };

static struct derrno_status code_for(enum call call, int number) {
    if (call == CONNECT) return derrno_from_connect(number);
    const struct derrno_status code = derrno_from_errno(number);
    return call == LOCAL_FILE ? derrno_with_facts(code, DERRNO_FACT_NOT_SENT) : code;
}

// Checks and prints an errno value.
static void expect_error(const char *what, enum call call, int number, int expected) {
    if (number != expected) {
        fprintf(stderr, "%s: got %d, expected %d (%s)\n", what, number, expected,
                strerror(expected));
        exit(1);
    }
    show(what, code_for(call, number));
}

// Like expect_error, but also checks that the code's effect is consistent with the actual outcome
// of the write.
static void read_back(const char *what, enum call call, int number, int expected, bool applied) {
    expect_error(what, call, number, expected);
    effect_seen(code_for(call, number), applied);
}

// Runs a call that must fail with `expected`.
#define FAILS(what, call, expected, expression) \
    do { \
        errno = 0; \
        if ((expression) != -1) { \
            fail(what, "unexpected success"); \
        } \
        expect_error(what, call, errno, expected); \
    } while (0)

// Like FAILS, but also checks whether the write was applied.
#define READ_BACK(what, call, expected, expression, applied) \
    do { \
        errno = 0; \
        if ((expression) != -1) { \
            fail(what, "unexpected success"); \
        } \
        int number = errno; \
        read_back(what, call, number, expected, applied); \
    } while (0)

static long size_of(const char *path) {
    struct stat about;
    return stat(path, &about) == 0 ? (long)about.st_size : -1;
}

static void files(void) {
    must("a file", close(open("file", O_CREAT | O_RDWR, 0600)) == 0);
    must("a directory", mkdir("directory", 0700) == 0 && mkdir("directory/inner", 0700) == 0);
    FAILS("open a missing file", LOCAL_FILE, ENOENT, open("none", O_RDONLY));
    FAILS("open a missing file, without facts", ANY_CALL, ENOENT, open("none", O_RDONLY));
    FAILS("create an existing directory", LOCAL_FILE, EEXIST, mkdir("directory", 0700));
    FAILS("create an existing file", LOCAL_FILE, EEXIST,
          open("file", O_CREAT | O_EXCL | O_RDWR, 0600));
    READ_BACK("remove a directory that is not empty", LOCAL_FILE, ENOTEMPTY, rmdir("directory"),
              size_of("directory") < 0);
    FAILS("open a directory for writing", LOCAL_FILE, EISDIR, open("directory", O_RDWR));
    FAILS("use a file as a directory", LOCAL_FILE, ENOTDIR, open("file/inner", O_RDONLY));
    must("a link", symlink("ring", "ring") == 0);
    FAILS("follow a symlink loop", LOCAL_FILE, ELOOP, open("ring", O_RDONLY));
    char name[300] = {0};
    memset(name, 'n', 299);
    FAILS("a name of 299 bytes", LOCAL_FILE, ENAMETOOLONG, open(name, O_CREAT | O_RDWR, 0600));
    READ_BACK("rename to another file system", LOCAL_FILE, EXDEV,
              rename("/proc/version", "elsewhere"), size_of("elsewhere") >= 0);
    int reader = open("file", O_RDONLY);
    READ_BACK("write to a read-only descriptor", ANY_CALL, EBADF, write(reader, "x", 1),
              size_of("file") > 0);
    FAILS("seek with an invalid whence", LOCAL_FILE, EINVAL, lseek(reader, 0, 4711));
    FAILS("a terminal ioctl on a file", LOCAL_FILE, ENOTTY, ioctl(reader, TIOCGWINSZ, name));
    const void *volatile unmapped = (void *)1;
    FAILS("write from an address that is not mapped", ANY_CALL, EFAULT,
          write(open("file", O_RDWR), unmapped, 1));
    FAILS("write to a running executable", LOCAL_FILE, ETXTBSY, open("/proc/self/exe", O_WRONLY));
    int directory = open("directory", O_RDONLY);
    FAILS("map a directory", LOCAL_FILE, ENODEV,
          mmap(NULL, 4096, PROT_READ, MAP_SHARED, directory, 0) == MAP_FAILED ? -1 : 0);
    must("a fifo", mkfifo("fifo", 0600) == 0);
    FAILS("write a FIFO that nobody reads", LOCAL_FILE, ENXIO, open("fifo", O_WRONLY | O_NONBLOCK));
    FAILS("execute a file without permission", LOCAL_FILE, EACCES, execl("file", "file", NULL));
    must("an empty script", close(open("script", O_CREAT | O_RDWR, 0700)) == 0);
    FAILS("execute a file with an invalid format", LOCAL_FILE, ENOEXEC,
          syscall(SYS_execve, "script", (char *[]){"script", NULL}, NULL));
    char *long_argument = calloc(1, 1 << 20);
    memset(long_argument, 'a', (1 << 20) - 1);
    FAILS("an argument of a megabyte", LOCAL_FILE, E2BIG,
          syscall(SYS_execve, "/bin/true", (char *[]){"true", long_argument, NULL}, NULL));
    free(long_argument);
    READ_BACK("write to a full device", LOCAL_FILE, ENOSPC,
              write(open("/dev/full", O_WRONLY), "x", 1), false);
    FAILS("read memory that is not mapped, as a file", ANY_CALL, EIO,
          pread(open("/proc/self/mem", O_RDONLY), name, 1, 0));
    int sealed = memfd_create("sealed", MFD_ALLOW_SEALING);
    must("a seal", write(sealed, "old", 3) == 3 && fcntl(sealed, F_ADD_SEALS, F_SEAL_WRITE) == 0);
    char content[4] = {0};
    READ_BACK("write to a sealed file", LOCAL_FILE, EPERM, pwrite(sealed, "new", 3, 0),
              pread(sealed, content, 3, 0) == 3 && content[0] == 'n');
}

// Runs in a child process, because this function lowers resource limits.
static void limits(void) {
    // The limit also applies to standard output if that is a file, so it must exceed the output.
    enum { MAX_SIZE = 1 << 20, ROOM = 10 };
    signal(SIGXFSZ, SIG_IGN);
    must("a limit", setrlimit(RLIMIT_FSIZE, &(struct rlimit){MAX_SIZE, MAX_SIZE}) == 0);
    int file = open("limited", O_CREAT | O_RDWR, 0600);
    must("a seek", lseek(file, MAX_SIZE - ROOM, SEEK_SET) != -1);
    must("a short count comes first", write(file, "0123456789abcdef", 16) == ROOM);
    READ_BACK("write past the limit of a file", LOCAL_FILE, EFBIG, write(file, "abcdef", 6),
              size_of("limited") != MAX_SIZE);
    must("a limit",
         setrlimit(RLIMIT_NOFILE, &(struct rlimit){(rlim_t)file + 1, (rlim_t)file + 1}) == 0);
    FAILS("one descriptor too many", LOCAL_FILE, EMFILE, dup(file));
    must("a limit", setrlimit(RLIMIT_AS, &(struct rlimit){1 << 30, 1 << 30}) == 0);
    void *memory = mmap(NULL, 2UL << 30, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    must("no memory", memory == MAP_FAILED);
    expect_error("map more memory than allowed", ANY_CALL, errno, ENOMEM);
}

static void on_signal(int number) { (void)number; }

static void *interrupt(void *thread) {
    // Keep signaling until cancelled, since the first signals may arrive before the write blocks.
    for (int i = 0; i < 6000; i++) {
        pthread_kill(*(pthread_t *)thread, SIGUSR1);
        usleep(10000);
    }
    return NULL;
}

static long in_pipe(int end) {
    int bytes = 0;
    must("FIONREAD", ioctl(end, FIONREAD, &bytes) == 0);
    return bytes;
}

static void pipes(void) {
    int ends[2];
    must("a pipe", pipe2(ends, O_NONBLOCK) == 0);
    char block[4096] = {0};
    while (write(ends[1], block, sizeof block) > 0) {}
    long full = in_pipe(ends[0]);
    READ_BACK("write to a full pipe", ANY_CALL, EAGAIN, write(ends[1], block, sizeof block),
              in_pipe(ends[0]) != full);
    FAILS("seek in a pipe", ANY_CALL, ESPIPE, lseek(ends[0], 0, SEEK_SET));
    // A blocking write that is interrupted by a signal.
    must("waits", fcntl(ends[1], F_SETFL, 0) == 0 && fcntl(ends[0], F_SETFL, 0) == 0);
    sigaction(SIGUSR1, &(struct sigaction){.sa_handler = on_signal}, NULL);
    pthread_t self = pthread_self(), other;
    must("a thread", pthread_create(&other, NULL, interrupt, &self) == 0);
    errno = 0;
    must("a write", write(ends[1], block, sizeof block) == -1);
    int number = errno;
    pthread_cancel(other);
    pthread_join(other, NULL);
    read_back("a write interrupted by a signal", ANY_CALL, number, EINTR, in_pipe(ends[0]) != full);
    signal(SIGPIPE, SIG_IGN);
    close(ends[0]);
    READ_BACK("write to a pipe that nobody reads", ANY_CALL, EPIPE, write(ends[1], block, 1),
              false);
}

static void *hold(void *mutex) {
    pthread_mutex_lock(mutex);
    return NULL; // exits while holding the mutex
}

static void others(void) {
    pthread_mutexattr_t kind;
    pthread_mutexattr_init(&kind);
    pthread_mutexattr_settype(&kind, PTHREAD_MUTEX_ERRORCHECK);
    pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
    pthread_mutex_t mutex;
    pthread_mutex_init(&mutex, &kind);
    pthread_mutex_lock(&mutex);
    expect_error("lock a mutex twice", ANY_CALL, pthread_mutex_lock(&mutex), EDEADLK);
    pthread_mutex_t held = PTHREAD_MUTEX_INITIALIZER;
    pthread_mutex_lock(&held);
    expect_error("try to lock a held mutex", ANY_CALL, pthread_mutex_trylock(&held), EBUSY);
    pthread_mutex_unlock(&mutex);
    expect_error("unlock an unowned mutex", ANY_CALL, pthread_mutex_unlock(&mutex), EPERM);
    pthread_t other;
    must("a thread",
         pthread_create(&other, NULL, hold, &mutex) == 0 && pthread_join(other, NULL) == 0);
    expect_error("lock a mutex whose owner died", ANY_CALL, pthread_mutex_lock(&mutex), EOWNERDEAD);
    pthread_mutex_unlock(&mutex);
    expect_error("lock an unrecoverable mutex", ANY_CALL, pthread_mutex_lock(&mutex),
                 ENOTRECOVERABLE);
    FAILS("wait without a child", ANY_CALL, ECHILD, waitpid(-1, NULL, 0));
    pid_t child = fork();
    if (child == 0) {
        _exit(0);
    }
    int handle = (int)syscall(SYS_pidfd_open, child, 0); // the PID itself may be reused
    must("a handle of the child", handle >= 0);
    must("a child ends", waitpid(child, NULL, 0) == child);
    FAILS("signal a process that has ended", ANY_CALL, ESRCH,
          syscall(SYS_pidfd_send_signal, handle, 0, NULL, 0));
    FAILS("an unknown system call", ANY_CALL, ENOSYS, syscall(4711));
    errno = 0;
    must("no sum", isnan(acos(strtod("2", NULL))));
    expect_error("the arc cosine of 2", ANY_CALL, errno, EDOM);
    errno = 0;
    must("not a number", strtol("99999999999999999999", NULL, 10) > 0);
    expect_error("a number of twenty digits", ANY_CALL, errno, ERANGE);
    must("a locale", setlocale(LC_ALL, "C.UTF-8") != NULL);
    mbstate_t state = {0};
    wchar_t wide;
    FAILS("an invalid multibyte sequence", ANY_CALL, EILSEQ,
          (long)mbrtowc(&wide, "\xff", 1, &state));
    int queue = msgget(IPC_PRIVATE, 0600);
    must("a queue", queue >= 0);
    char message[64];
    FAILS("receive from an empty queue", ANY_CALL, ENOMSG,
          msgrcv(queue, message, 8, 1, IPC_NOWAIT));
    must("the queue is removed", msgctl(queue, IPC_RMID, NULL) == 0);
    FAILS("receive from a queue that is gone", ANY_CALL, EINVAL,
          msgrcv(queue, message, 8, 1, IPC_NOWAIT));
}

static struct sockaddr_in loopback(int port) {
    return (struct sockaddr_in){.sin_family = AF_INET,
                                .sin_port = htons((uint16_t)port),
                                .sin_addr = {htonl(INADDR_LOOPBACK)}};
}

static int to(int s, int port) {
    struct sockaddr_in address = loopback(port);
    return connect(s, (void *)&address, sizeof address);
}

static int listening(int *port, int backlog) {
    int s = socket(AF_INET, SOCK_STREAM, 0);
    struct sockaddr_in address = loopback(0);
    socklen_t size = sizeof address;
    must("a listener", bind(s, (void *)&address, size) == 0 && listen(s, backlog) == 0);
    must("its port", getsockname(s, (void *)&address, &size) == 0);
    *port = ntohs(address.sin_port);
    return s;
}

// The server resets the connection, either before or after reading the request.
static void reset(bool taken) {
    int port, server = listening(&port, 5), client = socket(AF_INET, SOCK_STREAM, 0);
    must("connect", to(client, port) == 0);
    int peer = accept(server, NULL, NULL);
    must("the request", send(client, "debit", 5, 0) == 5);
    char request[6] = {0};
    if (taken) {
        must("the request arrives", recv(peer, request, 5, MSG_WAITALL) == 5);
    }
    setsockopt(peer, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger));
    close(peer);
    READ_BACK(taken ? "the server reads the request, then resets"
                    : "the server resets before it reads the request",
              ANY_CALL, ECONNRESET, recv(client, request, 1, 0), taken);
    READ_BACK("send after that", ANY_CALL, EPIPE, send(client, "debit", 5, MSG_NOSIGNAL), false);
    FAILS("getpeername after a reset", ANY_CALL, ENOTCONN,
          getpeername(client, (void *)&(struct sockaddr_in){0},
                      &(socklen_t){sizeof(struct sockaddr_in)}));
    close(client);
    close(server);
}

static void sockets(void) {
    FAILS("an unsupported address family", ANY_CALL, EAFNOSUPPORT, socket(4711, SOCK_STREAM, 0));
    FAILS("an unsupported protocol", ANY_CALL, EPROTONOSUPPORT, socket(AF_INET, SOCK_STREAM, 200));
    FAILS("an unsupported socket type", ANY_CALL, ESOCKTNOSUPPORT,
          socket(AF_INET, SOCK_SEQPACKET, 0));
    int datagrams = socket(AF_INET, SOCK_DGRAM, 0), stream = socket(AF_INET, SOCK_STREAM, 0),
        file = open("file", O_RDONLY);
    FAILS("send to a file", ANY_CALL, ENOTSOCK, send(file, "x", 1, 0));
    FAILS("listen for datagrams", ANY_CALL, EOPNOTSUPP, listen(datagrams, 1));
    FAILS("a datagram without a destination", ANY_CALL, EDESTADDRREQ, send(datagrams, "x", 1, 0));
    FAILS("an unknown option", ANY_CALL, ENOPROTOOPT,
          setsockopt(stream, SOL_SOCKET, 4711, &file, sizeof file));
    FAILS("receive without a connection", ANY_CALL, ENOTCONN, recv(stream, &file, 1, 0));
    struct sockaddr_un path = {.sun_family = AF_UNIX, .sun_path = "socket"};
    int local = socket(AF_UNIX, SOCK_DGRAM, 0), other = socket(AF_UNIX, SOCK_STREAM, 0);
    must("a local socket", bind(local, (void *)&path, sizeof path) == 0);
    FAILS("connect a stream to datagrams", CONNECT, EPROTOTYPE,
          connect(other, (void *)&path, sizeof path));

    int port, server = listening(&port, 0);
    struct sockaddr_in taken = loopback(port), foreign = {.sin_family = AF_INET};
    FAILS("bind to a port in use", ANY_CALL, EADDRINUSE,
          bind(stream, (void *)&taken, sizeof taken));
    inet_pton(AF_INET, "192.0.2.1", &foreign.sin_addr);
    FAILS("bind to a non-local address", ANY_CALL, EADDRNOTAVAIL,
          bind(stream, (void *)&foreign, sizeof foreign));
    static char large[70000];
    // A connected UDP socket accepts datagrams only from its peer, and holding the port prevents
    // other processes from binding it.
    int deaf = socket(AF_INET, SOCK_DGRAM, 0);
    struct sockaddr_in of_deaf = loopback(0);
    must("a port", bind(deaf, (void *)&of_deaf, sizeof of_deaf) == 0 &&
                       getsockname(deaf, (void *)&of_deaf, &(socklen_t){sizeof of_deaf}) == 0);
    must("its peer is itself", connect(deaf, (void *)&of_deaf, sizeof of_deaf) == 0);
    must("a datagram's peer", connect(datagrams, (void *)&of_deaf, sizeof of_deaf) == 0);
    FAILS("a datagram of 70000 bytes", ANY_CALL, EMSGSIZE, send(datagrams, large, sizeof large, 0));
    // The first send succeeds, and its error is reported by the second send.
    must("a datagram goes out", send(datagrams, "one", 3, 0) == 3);
    struct pollfd refused = {datagrams, POLLIN, 0};
    must("the refusal arrives", poll(&refused, 1, 60000) == 1);
    FAILS("a datagram after one that was refused", ANY_CALL, ECONNREFUSED,
          send(datagrams, "two", 3, 0));

    // One pending connection fills the backlog, so later connection attempts get no response.
    int waiting = socket(AF_INET, SOCK_STREAM, 0),
        late = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    must("connect", to(waiting, port) == 0);
    struct pollfd queued = {server, POLLIN, 0};
    must("it is in the backlog", poll(&queued, 1, 60000) == 1);
    FAILS("connect without waiting", CONNECT, EINPROGRESS, to(late, port));
    FAILS("connect again", CONNECT, EALREADY, to(late, port));
    int slow = socket(AF_INET, SOCK_STREAM, 0), once = 1;
    must("one SYN retry", setsockopt(slow, IPPROTO_TCP, TCP_SYNCNT, &once, sizeof once) == 0);
    FAILS("connect to an unresponsive port", CONNECT, ETIMEDOUT, to(slow, port));
    must("accept", accept(server, NULL, NULL) >= 0);
    struct pollfd connected = {late, POLLOUT, 0};
    must("the connection is made", poll(&connected, 1, 60000) == 1);
    int outcome = -1;
    must("its outcome",
         getsockopt(late, SOL_SOCKET, SO_ERROR, &outcome, &(socklen_t){sizeof outcome}) == 0 &&
             outcome == 0);
    must("connect reports success once", to(late, port) == 0);
    READ_BACK("connect when already connected", CONNECT, EISCONN, to(late, port), true);
    close(server);
    FAILS("connect to a closed port", CONNECT, ECONNREFUSED,
          to(socket(AF_INET, SOCK_STREAM, 0), port));
    reset(true);
    reset(false);
}

static void lookup(const char *what, int number, int expected) {
    const struct derrno_status code = derrno_from_gai(number);
    if (number != expected) {
        fprintf(stderr, "%s: got %d (%s), expected %d\n", what, number, gai_strerror(number),
                expected);
        exit(1);
    }
    show(what, code);
}

static int ask(const char *host, const char *service, struct addrinfo hints) {
    struct addrinfo *found = NULL;
    return getaddrinfo(host, service, &hints, &found);
}

static void lookups(void) {
    lookup("look up a name with AI_NUMERICHOST",
           ask("not a number", NULL, (struct addrinfo){.ai_flags = AI_NUMERICHOST}), EAI_NONAME);
    lookup("look up nothing", ask(NULL, NULL, (struct addrinfo){0}), EAI_NONAME);
    lookup("an unknown service",
           ask("127.0.0.1", "no-such-service", (struct addrinfo){.ai_socktype = SOCK_STREAM}),
           EAI_SERVICE);
    lookup("an unknown family", ask("127.0.0.1", NULL, (struct addrinfo){.ai_family = 4711}),
           EAI_FAMILY);
    lookup("an unknown type", ask("127.0.0.1", "80", (struct addrinfo){.ai_socktype = 4711}),
           EAI_SOCKTYPE);
    lookup("flags that do not exist",
           ask("127.0.0.1", NULL, (struct addrinfo){.ai_flags = 1 << 30}), EAI_BADFLAGS);
    lookup("an address of another family",
           ask("127.0.0.1", NULL, (struct addrinfo){.ai_family = AF_INET6}), EAI_ADDRFAMILY);
    struct sockaddr_in address = loopback(80);
    char small[2];
    lookup(
        "a two-byte name buffer",
        getnameinfo((void *)&address, sizeof address, small, sizeof small, NULL, 0, NI_NUMERICHOST),
        EAI_OVERFLOW);
    struct gaicb request = {.ar_name = "127.0.0.1"}, *requests[] = {&request};
    must("a lookup starts", getaddrinfo_a(GAI_WAIT, requests, 1, NULL) == 0);
    lookup("cancel a lookup that is done", gai_cancel(&request), EAI_ALLDONE);
}

int main(int argc, char **argv) {
    must("calls DIRECTORY", argc == 2 && chdir(argv[1]) == 0);
    setbuf(stdout, NULL);
    files();
    pid_t child = fork();
    if (child == 0) {
        limits();
        exit(0);
    }
    int status;
    must("the limits", waitpid(child, &status, 0) == child && status == 0);
    pipes();
    others();
    sockets();
    lookups();
}
