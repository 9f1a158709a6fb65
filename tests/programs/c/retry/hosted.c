// Tests the POSIX port on the real clock, with threads, signals and system calls. This
// program is built both with and without ThreadSanitizer.
#define _GNU_SOURCE
#include <derrno/errno.h>
#include <derrno/retry.h>
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "../check.h"

enum { THREADS = 16, REQUESTS = 500 };

static struct derrno_budget budget;

// Runs a request whose first attempt is refused if `refused` is set, and returns whether the
// request ended as expected.
static bool succeeds(struct derrno_budget *shared, bool refused) {
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = 600000, .operation = DERRNO_OP_READ, .budget = shared) {
        derrno_retry_report(&retry, refused ? derrno_from_connect(ECONNREFUSED) : derrno_ok());
        refused = false;
    }
    // Several threads can fail at the same moment, and exhaust the budget.
    return derrno_retry_outcome(&retry) == DERRNO_DONE ||
           derrno_retry_stop_reason(&retry) == DERRNO_STOP_BUDGET;
}

static void *worker(void *done) {
    for (int i = 0; i < REQUESTS; i++) {
        *(int *)done += succeeds(&budget, i % 200 == 100);
    }
    return NULL;
}

static void threads_share_a_budget(void) {
    pthread_t threads[THREADS];
    int done[THREADS] = {0};
    for (int i = 0; i < THREADS; i++) {
        CHECK(pthread_create(&threads[i], NULL, worker, &done[i]) == 0);
    }
    for (int i = 0; i < THREADS; i++) {
        CHECK(pthread_join(threads[i], NULL) == 0 && done[i] == REQUESTS);
    }
}

// Without mutual exclusion, some of these updates would be lost.
static void *count(void *total) {
    for (int i = 0; i < 2000; i++) {
        const uint32_t state = DERRNO_LOCK();
        const int before = *(int *)total;
        if (i % 100 == 0) {
            sched_yield(); // let the other thread run, even on one core
        }
        *(int *)total = before + 1;
        DERRNO_UNLOCK(state);
    }
    return NULL;
}

static void locks_exclude_each_other(void) {
    pthread_t threads[2];
    int total = 0;
    CHECK(pthread_create(&threads[0], NULL, count, &total) == 0 &&
          pthread_create(&threads[1], NULL, count, &total) == 0);
    CHECK(pthread_join(threads[0], NULL) == 0 && pthread_join(threads[1], NULL) == 0);
    CHECK(total == 4000);
}

static bool child_succeeds(bool (*test)(void)) {
    const pid_t child = fork();
    if (child == 0) {
        alarm(60);
        syscall(SYS_exit_group, !test());
    }
    int status;
    return waitpid(child, &status, 0) == child && status == 0;
}

static bool makes_no_system_call(void) {
    struct sock_filter rules[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_clock_gettime, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_exit_group, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    struct sock_fprog filter = {sizeof rules / sizeof *rules, rules};
    struct derrno_budget fresh = {{0}};
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
           prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0 && succeeds(NULL, false) &&
           succeeds(&fresh, false);
}

static volatile sig_atomic_t signals, cancel_after, stop;

static void on_signal(int number) {
    (void)number;
    stop = ++signals >= cancel_after;
}

// Waits for `retry_after_ms` while a signal arrives every millisecond, and returns whether the
// request is then retried.
static bool waits(uint32_t retry_after_ms, int signals_until_cancel) {
    const struct itimerval on = {{0, 1000}, {0, 1000}}, off = {{0, 0}, {0, 0}};
    struct derrno_retry retry;
    signals = stop = 0, cancel_after = signals_until_cancel;
    const uint32_t start = DERRNO_NOW_MS();
    DERRNO_RETRY(&retry, .timeout_ms = DERRNO_FOREVER, .operation = DERRNO_OP_SINGLE_WRITE,
                 .cancel_on = &stop) {
        if (derrno_retry_attempts(&retry) > 1) break;
        derrno_retry_report_attempt(
            &retry, (struct derrno_attempt){.status = derrno_from_connect(ECONNREFUSED),
                                            .retry_after_ms = retry_after_ms});
        setitimer(ITIMER_REAL, &on, NULL);
    }
    const bool again = derrno_retry_attempts(&retry) > 1;
    setitimer(ITIMER_REAL, &off, NULL);
    CHECK(again ? DERRNO_NOW_MS() - start >= retry_after_ms
                : derrno_retry_stop_reason(&retry) == DERRNO_STOP_CANCELLED);
    return again;
}

int main(void) {
#ifndef __SANITIZE_THREAD__ // the sanitizer makes system calls of its own
    CHECK(child_succeeds(makes_no_system_call));
#else
    (void)child_succeeds, (void)makes_no_system_call;
#endif
    threads_share_a_budget();
    locks_exclude_each_other();
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = on_signal}, NULL);
    CHECK(waits(50, INT32_MAX) && !waits(3600000, 3));
    printf("%d failures\n", failures);
    return failures != 0;
}
