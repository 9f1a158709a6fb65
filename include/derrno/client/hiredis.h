// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Reads the server's error from a hiredis reply. hiredis is not in the fault matrix, so this header
// infers nothing about the connection.
//
//     redisReply *reply = redisCommand(redis, "INCR %s", key);
//     struct derrno_status code = derrno_from_hiredis(reply);
#ifndef DERRNO_CLIENT_HIREDIS_H
#define DERRNO_CLIENT_HIREDIS_H

#include <derrno/redis.h>

#ifndef __HIREDIS_H
#include <hiredis/hiredis.h>
#endif

// Returns the status for a reply. For an array, such as the reply to EXEC, the first error in the
// array is used. A NULL reply is always in doubt. Free the redisContext after a NULL reply;
// otherwise, a late reply will be mistaken for the reply to the next command. A nil reply counts as
// a success. If you use WATCH, check for a nil reply to EXEC yourself, because it means that the
// transaction was aborted.
//
// A script or transaction does not roll back the writes that it made before an error, so some
// errors are classified as "maybe applied". If you sent a single command other than a script or
// MIGRATE, add DERRNO_FACT_SINGLE_STEP with derrno_with_facts(). Add DERRNO_FACT_SEVERAL_STEPS for
// a pipeline, and for a script that builds errors itself or returns the result of redis.pcall():
// such errors are indistinguishable from the errors of a single command.
static inline struct derrno_status derrno_from_hiredis(const redisReply *reply) {
    struct derrno_status code = derrno_from_native(DERRNO_DOMAIN_HIREDIS, 0);
    size_t i;
    if (reply == DERRNO_NULL_) return derrno_no_response();
    if (reply->type == REDIS_REPLY_ERROR) {
        code.table_domain = DERRNO_DOMAIN_REDIS; // in this domain, 0 is an unknown error
        return derrno_failure_(derrno_with_text(code, reply->str, DERRNO_CAST(size_t, reply->len)));
    }
    for (i = 0; reply->type == REDIS_REPLY_ARRAY && i < reply->elements; i++) {
        const struct derrno_status element = derrno_from_hiredis(reply->element[i]);
        // Redis has no rollback, so the rest of the transaction or script has run.
        if (!derrno_succeeded(element))
            return derrno_with_facts(element, DERRNO_FACT_SEVERAL_STEPS);
    }
    return code;
}

#endif
