// Tests derrno/client/curl.h against the three listeners that header.py starts. Arguments: the
// listeners' URLs.
#include <derrno/client/curl.h>
#include <stdlib.h>

#include "show.h"

static size_t ignore(char *data, size_t size, size_t count, void *closure) {
    (void)data, (void)closure;
    return size * count;
}

static void get(const char *what, const char *server, const char *path, CURLoption option,
                long value) {
    char url[200];
    CURL *curl = curl_easy_init();
    snprintf(url, sizeof url, "%s%s", server, path);
    curl_easy_setopt(curl, CURLOPT_URL, url);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, ignore);
    curl_easy_setopt(curl, option, value);
    advise(what, derrno_from_curl(curl, curl_easy_perform(curl)));
    curl_easy_cleanup(curl);
}

// libcurl resends the POST on a new connection, which is refused.
static void crash_after_a_write(const char *url) {
    CURL *curl = curl_easy_init();
    curl_easy_setopt(curl, CURLOPT_URL, url);
    advise("a first request", derrno_from_curl(curl, curl_easy_perform(curl)));
    curl_easy_setopt(curl, CURLOPT_POSTFIELDS, "debit");
    const struct derrno_status code = derrno_from_curl(curl, curl_easy_perform(curl));
    advise("the server reads the next request and crashes", code);
    advise("the same if the caller is wrong", derrno_with_facts(code, DERRNO_FACT_SENT_ONCE));
    curl_easy_cleanup(curl);
}

int main(int count, char **arguments) {
    if (count != 4) return 2;
    const char *server = arguments[1], *full = arguments[2];
    curl_global_init(CURL_GLOBAL_DEFAULT);
    get("a successful response", server, "/200", CURLOPT_NOSIGNAL, 1);
    get("not found", server, "/404", CURLOPT_NOSIGNAL, 1);
    get("the server is overloaded", server, "/503", CURLOPT_NOSIGNAL, 1);
    get("the same with CURLOPT_FAILONERROR", server, "/503", CURLOPT_FAILONERROR, 1);
    get("the connection closes before the response", server, "/end", CURLOPT_NOSIGNAL, 1);
    get("the connection closes during the response", server, "/part", CURLOPT_NOSIGNAL, 1);
    // This timeout also has to cover connecting and sending.
    get("response timeout", server, "/never", CURLOPT_TIMEOUT_MS, 3000);
    get("connect timeout", full, "/", CURLOPT_TIMEOUT_MS, 300);
    get("connection refused", "http://127.0.0.1:1", "/", CURLOPT_NOSIGNAL, 1);
    get("an unresolvable host name", "http://nobody.invalid", "/", CURLOPT_NOSIGNAL, 1);
    get("TLS to a plaintext server", "https", server + 4, CURLOPT_NOSIGNAL, 1);
    get("a malformed URL", "ht!tp:/", "/", CURLOPT_NOSIGNAL, 1);
    get("throttled", server, "/429", CURLOPT_NOSIGNAL, 1);
    get("throttled after a redirect", server, "/moved", CURLOPT_FOLLOWLOCATION, 1);
    crash_after_a_write(arguments[3]);
    curl_global_cleanup();
    return 0;
}
