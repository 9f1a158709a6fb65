// Checks that derrno_from_errno() accepts the values defined in this platform's <errno.h>.
#include <derrno/errno.h>
#include <stdio.h>

int main(void) {
    static const struct {
        int local;
        int32_t native;
    } cases[] = {{EPERM, 1},       {EAGAIN, 11},      {ENOTCONN, 107},
                 {ETIMEDOUT, 110}, {-ETIMEDOUT, 110}, {ECONNREFUSED, 111},
                 {EOPNOTSUPP, 95}, {4711, -4711},     {0, DERRNO_ERRNO_NO_RESPONSE},
                 {-1, -1}};
    int wrong = 0;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        wrong += derrno_from_errno(cases[i].local).native != cases[i].native;
    }
    wrong += derrno_kind(derrno_errno_classify(ETIMEDOUT)) != DERRNO_KIND_TIMEOUT;
    wrong += !derrno_is_unlisted(derrno_errno_classify(4711));
    printf("ENOTCONN %d: %d wrong\n", ENOTCONN, wrong);
    return wrong;
}
