//! Finds the credentials in a line.

use std::ops::Range;

/// Suffixes of field names whose value is always a credential.
const PASSWORD_NAMES: &[&str] = &[
    "password",
    "passwd",
    "passphrase",
    "pwd",
    "requirepass",
    "masterauth",
    "storepass",
    "keypass",
];
/// Suffixes of field names that also occur in error messages, as in
/// `failed to refresh token: connection refused`.
const SECRET_NAMES: &[&str] = &[
    "secret",
    "token",
    "credential",
    "credentials",
    "signature",
    "authorization",
    "cookie",
    "jwt",
];
/// Like [`SECRET_NAMES`], but matched only as whole words: `db_pass`, not `bypass`.
const SECRET_WORDS: &[&str] = &["pass", "auth", "sig"];
/// Words that distinguish a secret key, such as `api_key`, from a record key.
const KEY_KINDS: &[&str] = &[
    "api",
    "access",
    "secret",
    "private",
    "account",
    "signing",
    "encryption",
    "license",
    "master",
    "auth",
    "admin",
    "fauna",
    "faunadb",
];
/// HTTP authentication schemes, which precede the credential. The first two also occur outside the
/// `Authorization` header.
const SCHEMES: &[&str] = &[
    "bearer ",
    "basic ",
    "token ",
    "negotiate ",
    "ntlm ",
    "apikey ",
];
/// Values that are not secret. MySQL logs `(using password: YES)`, and Hadoop logs `(auth:SIMPLE)`.
const HARMLESS: &[&str] = &[
    "yes", "no", "true", "false", "null", "none", "nil", "<nil>", "hidden", "redacted", "simple",
    "kerberos", "token",
];
/// Words that are assumed to continue an error message, as in
/// `cannot get secret: permission denied`. Any other word in that position is masked.
#[rustfmt::skip]
const MESSAGE_WORDS: &[&str] = &[
    "a", "access", "an", "auth", "authentication", "authorization", "bad", "can't", "cannot", "connection", "context", "could",
    "couldn't", "denied", "dial", "empty", "eof", "error", "expected", "expired", "failed", "for", "forbidden", "get", "has",
    "illegal", "in", "internal", "invalid", "is", "malformed", "missing", "must", "not", "open", "operation", "permission",
    "post", "read", "request", "required", "rpc", "scheme", "secret", "secrets", "signature", "the", "timed", "timeout",
    "tokens", "too", "unable", "unauthorized", "unexpected", "unknown", "unsupported", "was",
];
/// Programs that accept a password on the command line, each with its short option.
#[rustfmt::skip]
const PASSWORD_OPTIONS: &[(&str, &str)] = &[
    ("mysql", "-p"), ("mysqldump", "-p"), ("mysqladmin", "-p"), ("mariadb", "-p"), ("sshpass", "-p"), ("login", "-p"),
    ("redis-cli", "-a"), ("valkey-cli", "-a"), ("mosquitto_pub", "-P"), ("mosquitto_sub", "-P"),
];
/// The characters between two arguments, in a command line or in a list such as `["-a", "x"]`.
const ARGUMENT_SEPARATORS: &[char] = &[' ', ',', '"', '\'', '\\'];
/// Strings that can separate a field name from its value. Kubernetes and Hadoop put the name and
/// the value in separate fields.
const SEPARATORS: &[&str] = &[
    "=>",
    "->",
    ":=",
    "=",
    ":",
    "%3D",
    "u003d",
    ",\"value\":",
    ", \"value\":",
    ",Value:",
    "value:",
];
/// The prefix and the minimum length of tokens that are recognizable without a field name.
const TOKEN_FORMATS: &[(&str, usize)] = &[
    ("eyJ", 30), // JSON Web Token
    ("AKIA", 20),
    ("ASIA", 20),
    ("AIza", 39),
    ("ghp_", 30),
    ("gho_", 30),
    ("ghs_", 30),
    ("ghu_", 30),
    ("github_pat_", 30),
    ("glpat-", 26),
    ("xoxb-", 24),
    ("xoxp-", 24),
    ("sk-", 32),
    ("sk_live_", 24),
    ("hvs.", 28),
    ("fnA", 40), // Fauna key
    ("fnE", 40), // Fauna token
];

/// Returns the byte ranges of the credentials in a line, in order.
pub(super) fn find_credentials(line: &str) -> Vec<Range<usize>> {
    if is_pem_line(line.trim()) {
        return std::iter::once(0..line.len()).collect();
    }
    // JAAS lists accounts as `user_NAME="password"`, either after the login module or on lines of
    // their own.
    let is_jaas = line.contains("LoginModule")
        || line.trim_start().starts_with("user_") && line.matches('=').count() == 1;
    let (mut found, mut at, mut password_option) = (Vec::new(), 0, None);
    while let Some(skipped) = line[at..].find(is_word) {
        let start = at + skipped;
        at = start + prefix_len(&line[start..], is_word);
        let (before, word, rest) = (&line[..start], &line[start..at], &line[at..]);
        let program = PASSWORD_OPTIONS
            .iter()
            .find(|(program, _)| *program == word && rest.starts_with(ARGUMENT_SEPARATORS));
        password_option = program.map(|(_, option)| *option).or(password_option);
        let secret = if is_token(word) {
            Some(start..at)
        } else if before.ends_with('\\') && word.strip_prefix(['n', 'r', 't']).is_some_and(is_token)
        {
            Some(start + 1..at) // after an escaped newline or tab
        } else if let Some(option) = password_option.take_if(|option| word.starts_with(*option)) {
            Some(value_in(line, argument(&line[start + option.len()..])))
        } else if is_jaas
            && word.starts_with("user_")
            && (rest.starts_with("=\"") || rest.starts_with("=\\"))
        {
            Some(value_in(line, &rest[1..]))
        } else {
            let range = url_password(before, word, rest)
                .or_else(|| user_password(word, rest))
                .or_else(|| named_value(before, word, rest));
            range.map(|range| at + range.start..at + range.end)
        };
        if let Some(secret) = secret {
            let value = &line[secret.clone()];
            at = at.max(secret.end);
            if !value.bytes().all(|byte| byte == b'*') && !is_one_of(value, HARMLESS) {
                found.push(secret);
            }
        }
    }
    found
}

/// Returns the suffix of `rest` that starts with the value of a short option. `rest` is the text
/// after the option.
fn argument(rest: &str) -> &str {
    let in_list = rest.trim_start_matches(['\\', '"', '\'']).strip_prefix(',');
    in_list.unwrap_or(rest).trim_start_matches(' ')
}

fn is_one_of(word: &str, words: &[&str]) -> bool {
    words.iter().any(|other| word.eq_ignore_ascii_case(other))
}

fn is_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.')
}

/// Returns the length of the longest prefix whose characters all satisfy `accept`.
fn prefix_len(text: &str, accept: impl Fn(char) -> bool) -> usize {
    text.find(|c| !accept(c)).unwrap_or(text.len())
}

fn starts_with(text: &str, prefix: &str) -> bool {
    text.get(..prefix.len())
        .is_some_and(|start| start.eq_ignore_ascii_case(prefix))
}

/// Like [`str::strip_suffix`], but ignores case.
fn strip_suffix<'a>(text: &'a str, suffix: &str) -> Option<&'a str> {
    let (rest, end) = text.split_at_checked(text.len().checked_sub(suffix.len())?)?;
    end.eq_ignore_ascii_case(suffix).then_some(rest)
}

fn ends_with_any(text: &str, suffixes: &[&str]) -> bool {
    suffixes
        .iter()
        .any(|suffix| strip_suffix(text, suffix).is_some())
}

fn is_token(word: &str) -> bool {
    let seed = word.trim_end_matches('.');
    let is_nkey_seed = seed.len() == 58
        && seed.starts_with('S')
        && seed
            .bytes()
            .all(|byte| matches!(byte, b'A'..=b'Z' | b'2'..=b'7'));
    is_nkey_seed
        || TOKEN_FORMATS
            .iter()
            .any(|(prefix, len)| word.len() >= *len && word.starts_with(prefix))
}

/// Returns `true` if a line could be part of a multi-line private key.
fn is_pem_line(line: &str) -> bool {
    let has = |class: fn(&u8) -> bool| line.as_bytes().iter().any(class);
    (matches!(line.len(), 64 | 70 | 76) || line.len() >= 16 && line.ends_with('='))
        && line
            .trim_end_matches('=')
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'/'))
        && has(u8::is_ascii_uppercase)
        && has(u8::is_ascii_lowercase)
}

/// Finds the password in `rest` if `word` is the scheme of a URL, or the user name in a connection
/// string for Go's MySQL driver (`user:password@tcp(host)`) or Oracle's JDBC driver
/// (`thin:user/password@host`).
fn url_password(before: &str, word: &str, rest: &str) -> Option<Range<usize>> {
    // No password is this long, and the limit keeps the search linear.
    let rest = &rest[..rest.floor_char_boundary(512)];
    let url = rest.strip_prefix(if before.ends_with("oracle:thin:") {
        '/'
    } else {
        ':'
    })?;
    let url = &url[..prefix_len(url, |c| !c.is_whitespace() && c != '"')];
    if rest.starts_with('/') {
        return Some(1..1 + url.rfind('@')?);
    }
    let Some(slashes) = ["//", "\\/\\/"]
        .into_iter()
        .find(|slashes| url.starts_with(slashes))
    else {
        return url
            .find("@tcp(")
            .or_else(|| url.find("@unix("))
            .map(|at| 1..1 + at);
    };
    let (url, offset) = (&url[slashes.len()..], 1 + slashes.len());
    let url = url.split("://").next()?;
    let at = userinfo_end(word, url)?;
    match url[..at].find(':') {
        Some(colon) => Some(offset + colon + 1..offset + at),
        // These schemes accept a token in place of the user name.
        None => {
            ends_with_any(word, &["nats", "tls", "http", "https"]).then_some(offset..offset + at)
        }
    }
}

/// Returns the offset of the `@` that ends the user name and password in a URL whose scheme has
/// been removed.
///
/// A password can contain an unescaped `/`, `?` or `@`, so `a:12/b@c` is ambiguous: `a` can be a
/// user or a host. It is assumed to be a user unless there is good evidence of a host.
fn userinfo_end(scheme: &str, url: &str) -> Option<usize> {
    let authority = url.split(['/', '?']).next()?;
    let Some((host, port)) = authority.rsplit_once(':') else {
        return authority.rfind('@');
    };
    let has_port = port.trim_end_matches('\\').parse::<u16>().is_ok() || port.ends_with(']');
    // An `@` after these positions is part of a query parameter or an image digest.
    let query = url
        .find('?')
        .and_then(|start| Some(start + url[start..].find('=')?));
    let end = query.or_else(|| url.find("@sha256:")).unwrap_or(url.len());
    let Some(at) = url[..end].rfind('@') else {
        return url.rfind('@').filter(|_| !has_port);
    };
    let host_evidence = [
        starts_with(scheme, "http"),
        host.contains(['.', '[']) || host == "localhost",
        url[..at].matches('/').count() > 1,
    ];
    let is_in_path = has_port
        && at > authority.len()
        && host_evidence.iter().filter(|holds| **holds).count() > 1;
    if is_in_path {
        authority.rfind('@')
    } else {
        Some(at)
    }
}

/// Finds the password in `rest` if `word` introduces `user:password`, as in `curl -u` and
/// ZooKeeper's digest scheme.
fn user_password(word: &str, rest: &str) -> Option<Range<usize>> {
    let rest = &rest[..rest.floor_char_boundary(512)];
    let (user, text) = if matches!(word, "-u" | "--user" | "--proxy-user")
        || strip_suffix(word, "digest").is_some()
    {
        let pair = rest.trim_start_matches([' ', ':', '=', ',', '"', '\'', '\\']);
        pair.split_at(prefix_len(pair, |c| is_word(c) || c == '@'))
    } else {
        (word.strip_prefix("-u")?, rest) // `-uapp:password`
    };
    let text = text.strip_prefix(':')?;
    // Neither `digest: sha256:...` nor Docker's `-u 1000:1000` contains a password.
    if starts_with(user, "sha") && user[3..].parse::<u16>().is_ok()
        || user == "md5"
        || user.parse::<u32>().is_ok() && text[..prefix_len(text, is_word)].parse::<u32>().is_ok()
    {
        return None;
    }
    let found = value_in(rest, text);
    let len = rest[found.clone()].find('\'').unwrap_or(found.len());
    Some(found.start..found.start + len)
}

/// Finds the value in `rest` if `name` is the name of a credential.
fn named_value(before: &str, name: &str, rest: &str) -> Option<Range<usize>> {
    // The limit keeps the search linear.
    let nearby = &before[before.floor_char_boundary(before.len().saturating_sub(48))..];
    if name.starts_with("KEY-----") && before.ends_with("PRIVATE ") {
        return nearby
            .contains("BEGIN")
            .then(|| 0..rest.find("-----END").unwrap_or(rest.len()));
    }
    if name.eq_ignore_ascii_case("bearer") {
        let found = value_in(rest, rest.strip_prefix(' ')?);
        return Some(found).filter(|found| !is_prose(&rest[found.clone()]));
    }
    let is_password = ends_with_any(name, PASSWORD_NAMES)
        || name.eq_ignore_ascii_case("by") && nearby.to_ascii_lowercase().contains("identified ");
    if !is_password && !is_secret_name(before, name) {
        return None;
    }
    let property = rest
        .strip_prefix("</name>")
        .and_then(|text| text.trim_start().strip_prefix("<value>"));
    if let Some(text) = property.or(rest.strip_prefix('>').filter(|_| before.ends_with('<'))) {
        let text = text.trim_start();
        let start = rest.len() - text.len();
        return Some(start..start + text.find('<').unwrap_or(text.len()));
    }
    let unquoted = rest.trim_start_matches(['\\', '"', '\'']);
    let after = unquoted.trim_start_matches(' ');
    let separator = SEPARATORS
        .iter()
        .copied()
        .find(|separator| after.starts_with(separator));
    let text = match separator {
        Some(":") if after.starts_with("::") || before.ends_with('/') => return None, // a path
        // `password = x` has a value, and `password= user=app` has none.
        Some("=") if after.len() == unquoted.len() => &after[1..],
        Some(separator) => after[separator.len()..].trim_start_matches(' '),
        None => value_without_separator(name, is_password, rest)?,
    };
    let text = unwrapped(text);
    if name.ends_with("PWD") && name.len() <= "OLDPWD".len() && text.starts_with('/') {
        return None; // the working directory
    }
    if strip_suffix(name, "cookie").is_some() && !text.starts_with(['"', '\'', '\\']) {
        let start = rest.len() - text.len();
        return (!is_prose(&text[value(text)]))
            .then(|| start..start + prefix_len(text, |c| c != '"'));
    }
    let is_header = ends_with_any(name, &["authorization"]);
    let schemes = if is_header { SCHEMES } else { &SCHEMES[..2] };
    let scheme = schemes
        .iter()
        .find(|scheme| starts_with(text, scheme) && !is_password);
    let text = scheme.map_or(text, |scheme| text[scheme.len()..].trim_start_matches(' '));
    let found = value_in(rest, text);
    let first = &text[..value(text).end];
    if rest.starts_with(": ") && !is_password && !(is_header && scheme.is_some()) && is_prose(first)
    {
        return None;
    }
    // The first word may be an unknown scheme, in which case the credential follows it.
    let may_be_scheme = is_header
        && scheme.is_none()
        && !first.is_empty()
        && first.bytes().all(|byte| byte.is_ascii_alphabetic());
    match text[first.len()..]
        .strip_prefix(' ')
        .filter(|_| may_be_scheme && !is_one_of(first, HARMLESS))
    {
        Some(next) => Some(found.start..value_in(rest, next.trim_start_matches(' ')).end),
        None => Some(found),
    }
}

/// Returns the suffix of `rest` that starts with the value, if a value follows `name` without a
/// separator such as `=`.
fn value_without_separator<'a>(name: &str, is_password: bool, rest: &'a str) -> Option<&'a str> {
    let is_quoted = |text: &str| text.trim_start_matches('\\').starts_with(['"', '\'']);
    // `--password x`, also in a list of arguments: `["--password", "x"]`
    if name.starts_with('-') {
        let text = rest
            .trim_start_matches(['\\', '"', '\''])
            .strip_prefix([' ', ','])?
            .trim_start_matches(' ');
        return Some(text).filter(|text| !text.starts_with('-'));
    }
    // `setPassword("x")`
    if let Some(text) = rest.strip_prefix('(') {
        return Some(text).filter(|text| is_password && is_quoted(text));
    }
    // In a sentence, the value must be quoted or contain a digit: `PASSWORD 'x'`,
    // `the token is 4f9a7c2e`.
    let text = rest.strip_prefix(" is ").or(rest.strip_prefix(' '))?;
    let word = &text[..prefix_len(text, is_word)];
    let is_setting = matches!(name, "requirepass" | "masterauth") && !is_prose(word);
    let is_random = word.len() >= 6
        && word.contains(|c: char| c.is_ascii_digit())
        && word.contains(|c: char| c.is_ascii_alphabetic())
        && !text[word.len()..].starts_with('=');
    (is_setting || is_random || is_password && is_quoted(text)).then_some(text)
}

/// Skips the opening part of a wrapper around a value: Go prints a header as `[value]`, and Rust
/// prints an option as `Some("value")`.
fn unwrapped(mut text: &str) -> &str {
    // The limit keeps the search linear.
    for _ in 0..3 {
        let name = text
            .bytes()
            .take(32)
            .take_while(u8::is_ascii_alphabetic)
            .count();
        let is_type =
            text.starts_with(|c: char| c.is_ascii_uppercase()) && text[name..].starts_with('(');
        if is_type && (text.starts_with("Some(") || text[name + 1..].starts_with(['"', '\\'])) {
            text = &text[name + 1..];
        } else if let Some(inner) = text.strip_prefix('[') {
            text = inner;
        }
    }
    text
}

fn is_secret_name(before: &str, name: &str) -> bool {
    let is_boundary = |start: &str| !start.ends_with(|c: char| c.is_ascii_alphabetic());
    ends_with_any(name, SECRET_NAMES)
        || SECRET_WORDS
            .iter()
            .any(|word| strip_suffix(name, word).is_some_and(is_boundary))
        || strip_suffix(name, "key").is_some_and(|kind| {
            ends_with_any(kind.trim_end_matches(['_', '-', '.']), KEY_KINDS)
                || kind.is_empty()
                    && (before.ends_with(['?', '&']) || strip_suffix(before, "api ").is_some())
        })
}

/// Returns `true` if a value is probably the next word of an error message.
fn is_prose(value: &str) -> bool {
    value.ends_with(':') || is_one_of(value.trim_end_matches('.'), MESSAGE_WORDS)
}

/// Like [`value`], but the range is relative to `whole`, of which `suffix` is a suffix.
fn value_in(whole: &str, suffix: &str) -> Range<usize> {
    let (offset, found) = (whole.len() - suffix.len(), value(suffix));
    offset + found.start..offset + found.end
}

/// Returns the range of the value at the start of `text`, without its quotes.
fn value(text: &str) -> Range<usize> {
    // Each level of JSON inside a JSON string adds backslashes before the quotes.
    let backslashes = prefix_len(text, |c| c == '\\');
    if text[backslashes..].starts_with(['"', '\'']) {
        let (quote, body) = text.split_at(backslashes + 1);
        let is_escaped = |at: usize| {
            body[..at]
                .bytes()
                .rev()
                .take_while(|byte| *byte == b'\\')
                .count()
                % 2
                == 1
        };
        let mut quotes = body
            .match_indices(quote)
            .map(|(at, _)| at)
            .filter(|at| !is_escaped(*at));
        let mut end = quotes.next();
        // SQL escapes a quote by doubling it.
        while end.is_some_and(|at| body[at..].starts_with("''")) {
            end = quotes.nth(1);
        }
        return quote.len()..quote.len() + end.unwrap_or(body.len());
    }
    // ODBC and SQL Server's JDBC driver use braces for quoting. In Spring's `{noop}x`, they are
    // part of the value.
    let is_last = |after: &str| {
        after.is_empty() || after.starts_with([';', ',', '&', ' ', '"', '\'', '\\', ')'])
    };
    if let Some(body) = text
        .strip_prefix('{')
        .filter(|body| !body.starts_with(['"', '\'', '\\', ' ', '{']))
        && let Some(len) = body
            .bytes()
            .take(128)
            .enumerate()
            .position(|(at, byte)| byte == b'}' && is_last(&body[at + 1..]))
    {
        return 1..1 + len;
    }
    // A password can contain `&`, `;` and `,`, so these end the value only if another field
    // follows.
    let starts_field = |next: &str| {
        let after_name = next.trim_start_matches(is_word);
        next.is_empty() || next.starts_with([' ', '"']) || after_name.starts_with('=')
    };
    let is_end = |(at, c): &(usize, char)| match c {
        '&' | ';' | ',' => starts_field(&text[at + 1..]),
        '"' => !text[at + 1..].starts_with(is_word),
        _ => c.is_whitespace(),
    };
    let len = text
        .char_indices()
        .find(is_end)
        .map_or(text.len(), |(at, _)| at);
    // A lone opening bracket starts an object, whose members are examined next.
    let value = text[..len].trim_end_matches([')', ']', '}', '\'', '\\', '`']);
    0..if matches!(value, "{" | "[" | "[{") {
        0
    } else {
        value.len()
    }
}
