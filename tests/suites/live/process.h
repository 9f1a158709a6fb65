// Helpers that freeze and resume a server.
//
// A multithreaded process keeps running for a moment after kill() returns, so each helper waits for
// its signal to take effect. On timeout, the helper exits with an error message.
#include <dirent.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static inline double seconds(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

// Polls `condition` until it holds. Exits after 60 seconds.
#define UNTIL(what, condition) \
    do { \
        for (double until_ = seconds() + 60; !(condition); usleep(5000)) { \
            if (seconds() > until_) { \
                fprintf(stderr, "timed out after 60 s waiting until %s\n", what); \
                exit(1); \
            } \
        } \
    } while (0)

// Counts the stopped and running threads of a process.
static inline void threads(pid_t pid, int *stopped, int *running) {
    char path[300], state;
    snprintf(path, sizeof path, "/proc/%d/task", pid);
    *stopped = *running = 0;
    DIR *tasks = opendir(path);
    for (struct dirent *task; tasks != NULL && (task = readdir(tasks)) != NULL;) {
        snprintf(path, sizeof path, "/proc/%d/task/%s/stat", pid, task->d_name);
        FILE *stat = task->d_name[0] == '.' ? NULL : fopen(path, "r");
        if (stat != NULL && fscanf(stat, "%*d (%*[^)]) %c", &state) == 1) {
            ++*(state == 'T' ? stopped : running);
        }
        if (stat != NULL) {
            fclose(stat);
        }
    }
    if (tasks != NULL) {
        closedir(tasks);
    }
}

static inline int is_frozen(pid_t pid) {
    int stopped, running;
    threads(pid, &stopped, &running);
    return stopped > 0 && running == 0;
}

static inline int is_thawed(pid_t pid) {
    int stopped, running;
    threads(pid, &stopped, &running);
    return stopped == 0 && running > 0;
}

// Stops every thread of a process.
static inline void freeze(pid_t pid) {
    kill(pid, SIGSTOP);
    UNTIL("the server stops", is_frozen(pid));
}

// Resumes every thread of a process.
static inline void thaw(pid_t pid) {
    kill(pid, SIGCONT);
    UNTIL("the server resumes", is_thawed(pid));
}

// Returns the number of bytes received on a port that the receiving process has not read yet.
static inline long unread(int port) {
    static const char *const tables[] = {"/proc/net/tcp", "/proc/net/tcp6"};
    long total = 0;
    for (int i = 0; i < 2; i++) {
        char line[300];
        FILE *table = fopen(tables[i], "r");
        while (table != NULL && fgets(line, sizeof line, table) != NULL) {
            unsigned local, state;
            unsigned long queue;
            // Skip listening sockets (state 0x0A), whose queue counts connections.
            if (sscanf(line, "%*d: %*[^:]:%x %*s %x %*[^:]:%lx", &local, &state, &queue) == 3 &&
                (int)local == port && state != 0x0A) {
                total += (long)queue;
            }
        }
        if (table != NULL) {
            fclose(table);
        }
    }
    return total;
}
