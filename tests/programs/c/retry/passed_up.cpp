// Checks that a result keeps its outcome when it is passed up, whatever the last status is.
#include "clock.h"

#include <cerrno>
#include <derrno/errno.h>
#include <derrno/grpc.h>

#include "outcome.hpp"

static void check_status(derrno_status status, derrno_outcome outcome) {
    CHECK(derrno_succeeded(status) == (outcome == DERRNO_DONE));
    CHECK(derrno::classify(status).in_doubt() == (outcome == DERRNO_IN_DOUBT));
    const uint32_t clearing =
        DERRNO_FACT_SENT_ONCE | DERRNO_FACT_SINGLE_STEP | DERRNO_FACT_UNREPLICATED;
    for (uint32_t facts : {0u, clearing}) {
        const derrno::retry_options options(std::chrono::milliseconds(20),
                                            DERRNO_OP_SINGLE_WRITE | DERRNO_OP_NEW_SESSION);
        int calls = 0;
        const auto outer = derrno::retry(options.facts(facts), [&] { return calls++, status; });
        CHECK(outer.outcome() == outcome);
        CHECK(calls == 1 || outcome == DERRNO_FAILED);
    }
}

static bool converts_to(derrno_result result, int error, int http, int grpc) {
    return derrno_result_to_errno(result) == error && derrno_result_to_http(result) == http &&
           derrno_result_to_grpc(result) == grpc;
}

static void check_conversions(derrno_result result) {
    if (result.outcome == DERRNO_DONE) {
        CHECK(converts_to(result, 0, 200, DERRNO_GRPC_OK));
    } else if (result.outcome == DERRNO_IN_DOUBT) {
        CHECK(converts_to(result, EIO, 500, DERRNO_GRPC_UNKNOWN));
    } else {
        CHECK(derrno_result_to_errno(result) > 0 && derrno_result_to_http(result) >= 400 &&
              derrno_result_to_grpc(result) != DERRNO_GRPC_OK);
    }
}

// This includes combinations that no loop produces.
static void check_all_outcomes_and_facts(derrno_status last) {
    for (last.facts = 0; last.facts <= DERRNO_ALL_FACTS_ >> DERRNO_FACT_SHIFT_ && !failures;
         last.facts++) {
        for (derrno_outcome outcome : {DERRNO_DONE, DERRNO_FAILED, DERRNO_IN_DOUBT}) {
            derrno_result result{};
            result.outcome = outcome;
            result.status = last;
            check_status(derrno_result_status(result), outcome);
            check_conversions(result);
        }
    }
}

// Returns the status that the caller catches.
static derrno_status check_thrown(const derrno::retry_state &state, derrno_outcome outcome) {
    derrno_status status = OK;
    try {
        throw_unless_done(state);
    } catch (const derrno::error &error) {
        CHECK(outcome != DERRNO_DONE);
        status = derrno::to_status(error.code());
    }
    check_status(status, outcome);
    return status;
}

static void check_real_loops() {
    const derrno::retry_options unique(std::chrono::seconds(1),
                                       DERRNO_OP_UNIQUE | DERRNO_OP_NEW_SESSION);
    const auto lost_then = [](derrno_status next) {
        return
            [=](const derrno::retry_state &state) { return state.attempts() == 1 ? LOST : next; };
    };
    derrno_status duplicate;
    derrno_parse("kafka:46", &duplicate);
    CHECK(!derrno_succeeded(duplicate));
    check_thrown(derrno::retry(unique, lost_then(OK)), DERRNO_DONE);
    check_thrown(derrno::retry(unique, lost_then(duplicate)), DERRNO_DONE);
    check_thrown(derrno::retry(unique, lost_then(EXISTS), [] { return DERRNO_FOUND; }),
                 DERRNO_DONE);
    check_thrown(derrno::retry(unique, lost_then(LOST), [] { return DERRNO_RULED_OUT; }),
                 DERRNO_FAILED);

    // An ordinary error keeps its code.
    CHECK(check_thrown(derrno::retry(unique, lost_then(REFUSED)), DERRNO_IN_DOUBT).native ==
          REFUSED.native);
    CHECK(check_thrown(derrno::retry(unique, [] { return INVALID; }), DERRNO_FAILED).native ==
          INVALID.native);

    // The same rejection is a plain duplicate, or the result of the request's own first copy.
    CHECK(converts_to(derrno::retry(unique, [] { return EXISTS; }).result(), EEXIST, 409,
                      DERRNO_GRPC_ALREADY_EXISTS));
    CHECK(converts_to(derrno::retry(unique, lost_then(EXISTS)).result(), EIO, 500,
                      DERRNO_GRPC_UNKNOWN));

    // A malformed request stays the client's mistake, although EINVAL by itself is in doubt.
    const auto malformed = [] { return derrno::attempt(derrno_from_errno(EINVAL)).unsent(); };
    CHECK(converts_to(derrno::retry(unique, malformed).result(), EINVAL, 400,
                      DERRNO_GRPC_INVALID_ARGUMENT));

    // These make no attempt.
    const std::atomic<int> cancelled{1};
    check_thrown(derrno::retry(unique.cancel_on(cancelled), lost_then(OK)), DERRNO_FAILED);
    check_thrown(derrno::retry(unique.resumed(std::chrono::hours(1)), lost_then(OK)),
                 DERRNO_IN_DOUBT);
}

// A row's message may say that nothing was written, so it must not speak for the request.
static void check_text_in_doubt(derrno_status last) {
    derrno_result result{};
    result.outcome = DERRNO_IN_DOUBT;
    for (uint32_t facts : {0u, DERRNO_FACT_NOT_SENT}) {
        result.status = derrno_with_facts(last, facts);
        const derrno_status status = derrno_result_status(result);
        const std::string text = derrno::error(status).what();
        const size_t message = text.rfind(derrno_message(status));
        CHECK(message != std::string::npos && text.substr(message) == derrno_message(status));
        CHECK(text.find("in doubt") < message && text.find("last attempt") < message);
    }
    result.outcome = DERRNO_FAILED;
    const derrno_status failed = derrno_result_status(result);
    const std::string text = derrno::error(failed).what();
    CHECK(text.find("in doubt") >= text.rfind(derrno_message(failed)));
}

int main() {
    check_real_loops();
    int rows = 0;
    for (uint8_t domain = 0; domain < 128; domain++) {
        check_all_outcomes_and_facts(derrno_from_native(domain, 0)); // unlisted in many domains
        derrno_row row;
        for (size_t i = 0; derrno_row_at(domain, i, &row, sizeof row); i++, rows++) {
            check_all_outcomes_and_facts(row.status);
            if (!failures) check_text_in_doubt(row.status);
        }
    }
    CHECK(rows > 3000);
    return finish();
}
