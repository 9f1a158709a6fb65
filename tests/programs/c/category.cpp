// Tests derrno.hpp: error categories, conditions, verdicts and exceptions.
#include <derrno.hpp>
#include <derrno/dqlite.h>
#include <derrno/nats.h>
#include <derrno/retry.h>
#include <derrno/zookeeper.h>

#include <cstdio>
#include <ios>
#ifndef _WIN32 // mingw-w64 may be built without std::thread
#include <thread>
#endif

static int failures;

#define CHECK(what) \
    do { \
        if (!(what)) { \
            std::printf("%s:%d: %s\n", __FILE__, __LINE__, #what); \
            failures++; \
        } \
    } while (0)

namespace {

// A std::error_code preserves every field of a code, including its context.
void rows() {
    unsigned seen = 0;
    derrno_row row;
    for (std::uint8_t domain = 1; domain != 0; domain++) {
        for (std::size_t i = 0; derrno_row_at(domain, i, &row, sizeof row); i++, seen++) {
            const std::error_code ec = derrno::make_error_code(row.status);
            const derrno_status back = derrno::to_status(ec);
            CHECK(back.table_domain == domain && back.context == row.status.context &&
                  back.native == row.status.native);
            CHECK(ec == derrno::make_error_code(row.status) && ec.value() == row.status.native);
            CHECK(std::string(ec.category().name()) == derrno_domain_name(domain) &&
                  ec.message() == derrno_message(row.status));
            CHECK(derrno::classify(ec).get().bits == derrno_classify(row.status).bits);
            const unsigned kind = derrno_kind(derrno_classify(row.status));
            CHECK(ec == static_cast<derrno::kind>(kind) &&
                  ec != static_cast<derrno::kind>(kind + 1));
        }
    }
    CHECK(seen > 900);
    std::printf("%u rows\n", seen);
}

// The test passes these lines to `derrno scan`. The last attempt was a definite failure.
void log_doubts() {
    const derrno_status last = derrno_from_native(DERRNO_DOMAIN_NATS, DERRNO_NATS_NO_RESPONDERS);
    std::printf("logged: %s\n", derrno::error(derrno_with_facts(last, DERRNO_FACT_RESENT)).what());
    derrno_result result = {};
    result.outcome = DERRNO_IN_DOUBT;
    result.doubt = DERRNO_DOUBT_UNKNOWN;
    result.status = derrno_with_facts(last, DERRNO_FACT_NOT_SENT);
    char text[200];
    derrno_result_format(text, sizeof text, result);
    std::printf("logged: %s\n", text);
}

void conditions() {
    std::error_code ec = derrno::make_error_code(
        derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, DERRNO_ZOOKEEPER_NONODE));
    CHECK(ec == derrno::kind::not_found && ec.default_error_condition().message() == "not_found");
    const derrno::verdict verdict = derrno::classify(ec);
    CHECK(verdict.advice() == derrno::advice::fix_request &&
          verdict.effect() == derrno::effect::not_applied);
    CHECK(!verdict.may_retry(DERRNO_OP_READ) && !verdict.is_ok() && !verdict.is_unlisted());

    // Without their contexts, these codes would be misclassified as a success and a definite
    // failure.
    CHECK(!derrno::classify(
               derrno::make_error_code(derrno_from_dqlite_client(1, 0, "empty statement")))
               .is_ok());
    ec = derrno::make_error_code(derrno_from_dqlite_client(1, 1, "I/O error"));
    CHECK(derrno::classify(ec).effect() == derrno::effect::maybe_applied);

    // An unlisted number, an unknown domain, and another library's category.
    ec = derrno::make_error_code(derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, -4711));
    CHECK(derrno::classify(ec).is_unlisted() && ec.value() == -4711);
    ec = derrno::make_error_code(derrno_from_native(127, 7));
    CHECK(std::string(ec.category().name()) == "unknown" && ec == derrno::kind::unknown &&
          derrno::to_status(ec).table_domain == 127);
    ec = std::make_error_code(std::io_errc::stream);
    CHECK(derrno::classify(ec).is_unlisted() && ec != derrno::kind::unknown &&
          derrno::to_status(ec).native == ec.value());
    CHECK(derrno::classify(std::error_code()).is_ok());
    CHECK(std::error_condition(4711, derrno::make_error_condition(derrno::kind::ok).category())
              .message() == "unknown");
}

void facts_and_doubt() {
    const derrno_status cas = derrno_from_jetstream(10071, 400, nullptr);
    const derrno::verdict verdict = derrno::classify(derrno::make_error_code(cas));
    CHECK(verdict.doubt() == derrno::doubt::other_replica);
    CHECK(derrno::contains(verdict.doubt() | derrno::doubt::commit, derrno::doubt::commit));
    CHECK(!derrno::contains(verdict.doubt(), derrno::doubt::commit));
    const std::string what = derrno::error(cas).what(), sentence = verdict.doubt_message();
    CHECK(!sentence.empty() && what.substr(what.size() - sentence.size()) == sentence);

    const std::error_code ec = derrno::make_error_code(
        derrno::with_facts(cas, derrno::fact::sent_once | derrno::fact::unreplicated));
    CHECK(
        derrno_has_facts(derrno::to_status(ec), DERRNO_FACT_SENT_ONCE | DERRNO_FACT_UNREPLICATED));
    CHECK(derrno::classify(ec).effect() == derrno::effect::not_applied);
    CHECK(derrno::classify(ec).doubt() == derrno::doubt::none);
}

void standard_errors() {
    CHECK(derrno_succeeded(derrno::to_status(std::error_code())));
    CHECK(derrno_succeeded(derrno::to_status(std::make_error_code(std::errc()))));
    CHECK(!derrno_succeeded(derrno::to_status({0, std::iostream_category()})));
#ifdef _WIN32
    const int refused = 10061; // WSAECONNREFUSED
    CHECK(derrno::classify(std::error_code(5, std::system_category())).is_unlisted()); // not EIO
#else
    const int refused = ECONNREFUSED;
#endif
    for (const std::error_code &ec : {std::make_error_code(std::errc::connection_refused),
                                      std::error_code(refused, std::system_category())}) {
        const derrno_status code = derrno::to_status(ec);
        CHECK(code.table_domain == DERRNO_DOMAIN_ERRNO && code.native == DERRNO_ERRNO_ECONNREFUSED);
        CHECK(derrno::classify(ec).may_retry(DERRNO_OP_IDEMPOTENT));
        CHECK(!derrno::classify(ec).may_retry(DERRNO_OP_SINGLE_WRITE));
        CHECK(derrno::classify(derrno::with_facts(code, derrno::fact::not_sent))
                  .may_retry(DERRNO_OP_SINGLE_WRITE));
    }
}

#ifndef _WIN32
// Categories are compared by address, so threads that create the same category concurrently must
// get the same object.
void threads() {
    static const std::error_category *seen[2][250];
    std::atomic<int> arrived{0};
    const auto create = [&](int thread) {
        for (std::uint8_t i = 0; i < 250; i++) {
            for (arrived++; arrived < 2 * (i + 1);) std::this_thread::yield();
            seen[thread][i] = &derrno::make_error_code({0x81, i, 0, 1}).category();
        }
    };
    std::thread other(create, 1);
    create(0);
    other.join();
    for (int i = 0; i < 250; i++) CHECK(seen[0][i] == seen[1][i]);
}
#endif

void exceptions() {
    try {
        throw derrno::error(
            derrno_with_context(derrno_from_errno(EIO), DERRNO_ERRNO_CONTEXT_FSYNC));
    } catch (const std::system_error &thrown) {
        CHECK(thrown.code() == derrno::kind::io &&
              derrno::to_status(thrown.code()).context == DERRNO_ERRNO_CONTEXT_FSYNC.number);
        CHECK(std::string(thrown.what()).find("errno:5@3 EIO") == 0);
    }
}

#ifdef DERRNO_BOOST
void with_boost() {
    const derrno_status code = derrno_from_dqlite_client(1, 1, "I/O error");
    const boost::system::error_code ec = derrno::boost::make_error_code(code);
    CHECK(derrno::boost::classify(ec).get().bits == derrno_classify(code).bits &&
          ec == derrno::classify(code).kind());
    CHECK(ec != derrno::kind::ok && ec.message() == derrno_message(code));
    CHECK(derrno::boost::classify(boost::system::error_code()).is_ok());
    CHECK(derrno_succeeded(derrno::boost::to_status(boost::system::error_code())));
    CHECK(derrno::boost::classify(make_error_code(boost::system::errc::timed_out)).kind() ==
          derrno::kind::timeout);
}
#endif

} // namespace

int main() {
    log_doubts();
    rows();
    conditions();
    facts_and_doubt();
    standard_errors();
    exceptions();
#ifndef _WIN32
    threads();
#endif
#ifdef DERRNO_BOOST
    with_boost();
#endif
    std::printf("%d failures\n", failures);
    return failures != 0;
}
