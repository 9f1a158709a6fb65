// A shared library for shared_host.cpp.
#include <derrno.hpp>

#define EXPORT extern "C" __attribute__((visibility("default")))

EXPORT void convert(derrno_status status, std::error_code *code, std::error_condition *condition) {
    *code = derrno::make_error_code(status);
    *condition = derrno::classify(status).kind();
}

EXPORT void fail(derrno_status status) { throw derrno::error(status); }

#ifdef DERRNO_BOOST
EXPORT void convert_boost(derrno_status status, boost::system::error_code *code) {
    *code = derrno::boost::make_error_code(status);
}
#endif
