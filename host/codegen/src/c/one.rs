//! One header of some systems, for a program that has neither cargo nor the library: `derrno header zookeeper nats`.

use std::collections::BTreeSet;
use std::fmt::Write;

use derrno::{Advice, Effect, Kind, Lost, Origin, Severity, Verdict};
use derrno_codes::{Definition, RowDecl, Space};

use super::vocabulary::{codes, domains, is_own, number, of_domain, words};
use super::{ACCESSORS, CODE, ERRNO, NO_ROW, array, hex, names, of_nats_err, runs, symbols};
use crate::tables::UNKNOWN;

const FRONT: &str = include_str!("one.h");
const CLASSIFY: &str = include_str!("classify.h");
const FIND: &str = include_str!("find.h");
const PLACE: &str = include_str!("place.h");
const TEXTS: &str = include_str!("texts.h");
const FORMAT: &str = include_str!("format.h");
const FIVE: &str = include_str!("five.h");
const RETRY: &str = include_str!("retry.h");

/// What a header has besides verdicts.
#[derive(Clone, Copy, Default)]
pub struct With {
    /// Names and sentences.
    pub names: bool,
    /// The loop around a request: `derrno_retry.h`.
    pub retry: bool,
}

/// The systems, by name.
#[must_use]
pub fn systems(all: &[Definition]) -> BTreeSet<&'static str> {
    all.iter().map(|domain| domain.system).collect()
}

/// The domains that a word names: those of a system that a program of C can meet, or one domain. Empty for any other word.
#[must_use]
pub fn named<'a>(all: &'a [Definition], word: &str) -> Vec<&'a Definition> {
    // Classes of other languages' clients, and the lines that nats.c reads by itself.
    let is_met = |domain: &Definition| {
        domain.name != "nats_err" && all.iter().all(|other| other.classes != domain.name)
    };
    let of_system = |domain: &&Definition| domain.system == word && is_met(domain);
    let of_system: Vec<_> = all.iter().filter(of_system).collect();
    if of_system.is_empty() { all.iter().filter(|domain| domain.name == word).collect() } else { of_system }
}

/// The header. `command` is what wrote it, and `systems` are the words that it was given.
///
/// # Errors
/// When two codes would be one constant.
pub fn header(systems: &str, all: &[&Definition], with: With, command: &str) -> Result<String, String> {
    let each = || all.iter().copied();
    let has: Vec<String> = each().map(|domain| format!("defined {}", of_domain(domain))).collect();
    let errno = "\n#ifdef __has_include // where there is no C library, there is no errno\n\
                 #if __has_include(<errno.h>)\n#include <errno.h>\n#endif\n#endif\n\n";
    let (accessors, own) = ACCESSORS.split_once("\n// For own rows:").expect("it ends with them");
    let has_words = |line: &&str| with.names || !line.contains("_severity(") && !line.contains("_origin(");
    let mut text =
        bare(accessors).lines().filter(has_words).map(|line| format!("{line}\n")).collect::<String>();
    if with.retry {
        text += &brief(&format!("\n// For derrno_got_as():{own}"));
    }
    text += &bare(CODE);
    text += FIND;
    if each().any(|domain| domain.space == Space::Characters) {
        text += PLACE;
    }
    for domain in all {
        text += &verdicts(domain);
    }
    text += &CLASSIFY
        .replace(
            "@CASES@\n",
            &switch(all, |domain| format!("return derrno_{}_(native, context);", domain.name)),
        )
        .replace("@UNKNOWN@", &hex(&UNKNOWN));
    for domain in all {
        match domain.name {
            "errno" => {
                text += &brief(&ERRNO.replace("@SYMBOLS@\n", &symbols(domain))).replace(
                    "derrno_inline_errno_row_verdict(derrno_inline_errno_native(number))",
                    "derrno_errno_(derrno_inline_errno_native(number), 0)",
                );
            }
            "nats_err" => text += &brief(&of_nats_err(domain)),
            _ => {}
        }
    }
    if with.names {
        text += &words_of_codes(all);
    }
    if with.names || with.retry {
        text += &format(all, with);
    }
    text += "\n#ifdef __cplusplus\n}\n#endif\n\n#endif\n";
    if with.retry {
        text += "\n";
        text += &brief(&RETRY.replace("#include \"derrno.h\"\n\n", ""));
    }
    // Those of one's own have no other header.
    let has_constants = |domain: &&Definition| with.names || is_own(domain);
    let words = needed(&words(), all, with, &text) + &domains(each()) + &codes(each().filter(has_constants))?;
    let front = FRONT
        .replace("@VERSION@", env!("CARGO_PKG_VERSION"))
        .replace("@SYSTEMS@", systems)
        .replace("@COMMAND@", command)
        .replace("@DOMAIN@", &all.first().map_or(String::new(), |domain| of_domain(domain)))
        .replace("@HAS@", &has.join(" && "))
        .replace("@ERRNO@\n", if text.contains("derrno_inline_errno_native") { errno } else { "\n" })
        .replace("@WORDS@\n", &words);
    Ok(front + &text)
}

/// A text of C without its comments: what stands in the front says enough of it.
fn bare(text: &str) -> String {
    let is_code = |line: &&str| !line.is_empty() && !line.trim_start().starts_with("//");
    text.lines().filter(is_code).map(|line| format!("{line}\n")).collect()
}

/// A text of C whose comments say one sentence each, and keep their examples: the rest stands in the documents.
fn brief(text: &str) -> String {
    let (mut out, mut said) = (String::new(), Vec::new());
    for line in text.lines().chain([""]) {
        match line.trim_start().strip_prefix("//") {
            Some(words) => said.push(words),
            None => {
                if !said.is_empty() {
                    let indent = &line[..line.len() - line.trim_start().len()];
                    comment(&mut out, indent, &said);
                    said.clear();
                }
                out += line;
                out.push('\n');
            }
        }
    }
    out.pop();
    out
}

/// A block of comment lines: its first sentence, and what is indented.
fn comment(out: &mut String, indent: &str, lines: &[&str]) {
    let is_example = |line: &&str| line.starts_with("    ");
    let sentence = lines.iter().take_while(|line| !line.is_empty() && !is_example(line));
    let sentence = sentence.map(|line| line.trim()).collect::<Vec<_>>().join(" ");
    let end = sentence.find(". ");
    let mut line = format!("{indent}//");
    for word in sentence[..end.unwrap_or(sentence.len())].split(' ') {
        if line.len() + word.len() > 118 {
            *out += &line;
            line = format!("\n{indent}//");
        }
        line = line + " " + word;
    }
    *out += &line;
    *out += if end.is_some() { ".\n" } else { "\n" };
    for (i, line) in lines.iter().enumerate().filter(|(_, line)| is_example(line)) {
        let begins = i == 0 || !is_example(&lines[i - 1]);
        let _ = writeln!(out, "{}{indent}//{line}", if begins { "//\n" } else { "" });
    }
}

/// Of the words of a verdict those that these domains say, or that the text asks for.
fn needed(words: &str, all: &[&Definition], with: With, text: &str) -> String {
    let mut says = BTreeSet::new();
    for verdict in all.iter().flat_map(|domain| said(domain)).map(Verdict::from_bits) {
        says.insert(format!("ADVICE_{}", verdict.advice().name()));
        says.insert(format!("EFFECT_{}", verdict.effect().name()));
        if with.names {
            says.insert(format!("KIND_{}", verdict.kind().name()));
            says.insert(format!("SEVERITY_{}", verdict.severity().name()));
            says.insert(format!("ORIGIN_{}", verdict.origin().name()));
        }
        says.insert(format!("LOST_{}", verdict.lost().name()));
    }
    let says: BTreeSet<String> = says.iter().map(|word| word.to_ascii_uppercase()).collect();
    let asked: BTreeSet<&str> = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').collect();
    let is_needed = |line: &&str| {
        let word = line.split(' ').nth(1).unwrap_or("");
        let short = word.strip_prefix("DERRNO_").unwrap_or(word);
        says.contains(short) || asked.contains(word)
    };
    // A section is a comment and its constants.
    let mut kept = String::new();
    for section in words.trim().split("\n\n") {
        let (title, constants) = section.split_once('\n').unwrap_or((section, ""));
        let constants: Vec<&str> = constants.lines().filter(is_needed).collect();
        if !constants.is_empty() {
            let _ = write!(kept, "\n{title}\n{}\n", constants.join("\n"));
        }
    }
    kept
}

/// A switch over domains, in a function.
fn switch(all: &[&Definition], case: impl Fn(&Definition) -> String) -> String {
    all.iter().map(|domain| format!("    case {}: {}\n", of_domain(domain), case(domain))).collect()
}

/// The verdicts that a domain can give.
fn said(domain: &Definition) -> BTreeSet<u32> {
    let (otherwise, all) = runs::verdicts(domain);
    all.iter().flat_map(|(_, verdicts)| verdicts.values().copied()).chain([otherwise, UNKNOWN]).collect()
}

/// The function that gives the verdict of a number of a domain.
fn verdicts(domain: &Definition) -> String {
    let (name, mask) = (domain.name, domain.primary_mask);
    let (words, mut runs) = runs::runs(domain);
    runs.push("{0, 0, NULL}".to_owned());
    let place = if domain.space == Space::Characters { "derrno_place_(native)" } else { "native" };
    let text = format!(
        "\nstatic inline derrno_verdict derrno_{name}_(int32_t native, uint16_t context) {{\n{}{}",
        array("    ", "derrno_verdict verdicts", &words, |word| format!("{word:#x}")),
        array("    ", "struct derrno_run_ runs", &runs, String::clone),
    );
    let found = format!("derrno_find_(runs, verdicts, {place}, context)");
    let (of, primary) = match mask {
        -1 => return text + &format!("    return {found};\n}}\n"),
        ..-1 => (format!("native < {mask} && native > INT32_MIN && "), format!("-(-native & {mask})")),
        _ => (String::new(), format!("native & {mask:#x}")),
    };
    text + &format!(
        "    const derrno_verdict v = {found};\n    \
         if ({of}(v & DERRNO_UNLISTED) && native != ({primary})) return derrno_{name}_({primary}, 0) | DERRNO_UNLISTED;\n    \
         return v;\n}}\n"
    )
}

/// Names and sentences of codes, and the names of what a verdict says.
fn words_of_codes(all: &[&Definition]) -> String {
    let mut text = TEXTS.to_owned();
    for (part, otherwise, says) in [
        ("name", "", "Upstream's name of a code, \"\" for one that is not in the table."),
        ("message", NO_ROW, "One sentence: what happened; what to do."),
    ] {
        for domain in all {
            let of = |row: &RowDecl| if part == "name" { row.name } else { row.message };
            let line = |(row, of): (&RowDecl, &str)| {
                let native = number(row.native);
                format!(
                    "{{{}, {}, {}}}",
                    native.trim_matches(['(', ')']),
                    row.context,
                    super::text::quoted(of)
                )
            };
            let mut texts: Vec<String> = runs::in_order(domain, of).into_iter().map(line).collect();
            texts.push("{0, 0, NULL}".to_owned());
            let _ = write!(
                text,
                "\nstatic inline const char *derrno_{}_{part}_(int32_t native, uint16_t context) {{\n{}    \
                 return derrno_say_(texts, native, context, {otherwise:?});\n}}\n",
                domain.name,
                array("    ", "struct derrno_text_ texts", &texts, String::clone)
            );
        }
        let cases = switch(all, |domain| format!("return derrno_{}_{part}_(native, context);", domain.name));
        let _ = write!(
            text,
            "\n// {says}\n\
             static inline const char *derrno_{part}(uint16_t domain, int32_t native, uint16_t context) {{\n    \
             switch (domain) {{\n{cases}    }}\n    return {otherwise:?};\n}}\n\
             static inline const char *derrno_code_{part}(struct derrno_code code) {{\n    \
             return derrno_{part}(code.domain, code.native, code.context);\n}}\n"
        );
    }
    let word = |field: &str, all: &mut dyn Iterator<Item = &'static str>| {
        names("derrno_", field, "uint8_t", "unknown", all)
    };
    text += &word("kind", &mut (0..Kind::COUNT).map(|kind| Kind::from_number(kind).name()));
    text += &word("advice", &mut Advice::ALL.iter().map(|item| item.name()));
    text += &word("effect", &mut Effect::ALL.iter().map(|item| item.name()));
    text += &word("severity", &mut Severity::ALL.iter().map(|item| item.name()));
    text += &word("origin", &mut Origin::ALL.iter().map(|item| item.name()));
    text + &word("lost", &mut Lost::ALL.iter().map(|item| item.name()))
}

fn domain_name(all: &[&Definition]) -> String {
    format!(
        "\n// The name of a domain, \"\" for one that this file does not have.\n\
         static inline const char *derrno_domain_name(uint16_t domain) {{\n    switch (domain) {{\n{}    }}\n    \
         return \"\";\n}}\n",
        switch(all, |domain| format!("return {:?};", domain.name))
    )
}

/// A code as text.
fn format(all: &[&Definition], with: With) -> String {
    let named = all.iter().filter(|domain| domain.space == Space::Names && !is_own(domain));
    let named: Vec<String> = named.map(|domain| format!("domain == {}", of_domain(domain))).collect();
    let characters =
        all.iter().find(|domain| domain.space == Space::Characters).map(|domain| of_domain(domain));
    let (five, cases) = characters.map_or((String::new(), String::new()), |domain| {
        let cases = format!(
            "    }} else if (domain == {domain} && derrno_five_(native, five)) {{\n        \
             at = derrno_put_(buf, len, derrno_put_(buf, len, at, \":\"), five);\n    \
             }} else if (domain == {domain} && native >= 10000 && native <= 99999) {{ // five digits would be characters\n        \
             at = derrno_digits_(buf, len, at, \":0\", native);\n"
        );
        ("    char five[6];\n".to_owned(), cases)
    });
    let (name, example) = match with.names {
        true => ("derrno_name(domain, native, context)", "\"zookeeper:-4 CONNECTIONLOSS\""),
        false => ("\"\"", "\"zookeeper:-4\""),
    };
    let text = FORMAT
        .replace("@EXAMPLE@", example)
        .replace("@NAME@", name)
        .replace("@NAMED@", &if named.is_empty() { "0".to_owned() } else { named.join(" || ") })
        .replace("@FIVE@\n", &five)
        .replace("@CHARACTERS@\n", &cases);
    domain_name(all) + &if five.is_empty() { brief(&text) } else { brief(FIVE) + &brief(&text) }
}
