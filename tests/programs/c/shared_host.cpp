// Receives errors from shared_library.cpp. Usage: shared_host same|different LIBRARY...
// The first argument says whether the libraries have the same copy of derrno as this program.
//
// This program must not create an error_code itself. The libraries then create the categories,
// which must still work after the first library is unloaded.
#include <derrno.hpp>
#include <derrno/dqlite.h>
#include <dlfcn.h>

#include "check.h"

extern "C" void convert(derrno_status, std::error_code *, std::error_condition *);
extern "C" void fail(derrno_status);
#ifdef DERRNO_BOOST
extern "C" void convert_boost(derrno_status, boost::system::error_code *);
#endif

#define IMPORT(library, name) reinterpret_cast<decltype(&name)>(dlsym(library, #name))

static void check(void *library, bool is_same, derrno_status status) {
    const derrno::verdict expected = derrno::classify(status);
    std::error_code code;
    std::error_condition condition;
    IMPORT(library, convert)(status, &code, &condition);
    CHECK(code.message() == derrno_message(status));
    CHECK(condition.message() == derrno::name(expected.kind()));
    CHECK((code == expected.kind()) == is_same);
    CHECK((condition == expected.kind()) == is_same);

    const derrno::verdict actual = derrno::classify(code);
    if (is_same) {
        CHECK(actual.get().bits == expected.get().bits);
    } else {
        CHECK(!actual.is_ok() && actual.in_doubt() && !actual.may_retry(DERRNO_OP_IDEMPOTENT));
    }

#ifdef DERRNO_BOOST
    boost::system::error_code boost_code;
    IMPORT(library, convert_boost)(status, &boost_code);
    CHECK(boost_code == expected.kind());
    CHECK(derrno::boost::classify(boost_code).get().bits == expected.get().bits);
#endif

    try {
        IMPORT(library, fail)(status);
        CHECK(false);
    } catch (const derrno::error &error) {
        CHECK(is_same && error.code() == code);
    } catch (const std::system_error &error) {
        CHECK(!is_same && error.code() == code);
    }
}

int main(int argc, char **argv) {
    const bool is_same = strcmp(argv[1], "same") == 0;
    const derrno_status busy = derrno_from_dqlite_client(1, 5, "database is locked");
    for (int i = 2; i < argc; i++) {
        void *library = dlopen(argv[i], RTLD_NOW);
        if (!library) return fputs(dlerror(), stderr), 1;
        // This keeps the next library from reusing the addresses of this one.
        if (i + 1 < argc) dlopen(argv[i + 1], RTLD_NOW);
        check(library, is_same, derrno_from_dqlite_client(0, 0, ""));
        check(library, is_same, busy);
        check(library, is_same, derrno_with_facts(busy, DERRNO_FACT_RESENT));
        dlclose(library);
    }
    return failures != 0;
}
