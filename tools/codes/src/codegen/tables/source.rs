//! Writes the tables as Rust source: one module for each domain, the list of domains, and the
//! combined table.

use std::collections::HashMap;
use std::fmt::{Display, Write};

use crate::{Definition, Domain, RowDecl, Space};
use derrno::internal::table::{CLOSES, Edge, NONE, RETIRED, Region, Variant};

use super::index::{Hash, index};
use super::names::{intervals, names};
use super::perfect::{Perfect, tight};
use super::{All, all, entries};

/// Returns the source of a domain's module: constants for its contexts and codes, its table and its
/// lookup.
///
/// `classes` is the domain that contains the corresponding exception classes.
///
/// # Errors
/// Fails if two codes would have the same constant.
pub fn module(domain: &Definition, classes: Option<&Definition>) -> Result<String, String> {
    let name = domain.name;
    let mut text = "use crate::table::parts::*;\n\n".to_owned();
    for context in domain.contexts {
        for line in context.description.lines() {
            text += format!("/// {line}").trim_end();
            text.push('\n');
        }
        text += &format!(
            "pub const {}: Context = Context::new(DOMAIN, {});
",
            context.name, context.number
        );
    }
    text += &constants(domain)?;

    let number = format!("Domain::{}", name.to_ascii_uppercase());
    text += &format!("\n/// The domain of these codes.\npub const DOMAIN: Domain = {number};\n");
    text += "
#[inline(always)]
pub(crate) const fn lookup(native: i32) -> Verdict {
    INDEX.classify(native)
}

";
    numbers(domain, &mut text);
    text += &unlisted_in(domain);
    text += &variants(domain);
    text += &rules(domain)?;
    if domain.space == Space::Characters {
        text += &refinable(domain);
    }
    text += &table(domain, classes);
    Ok(text)
}

/// The source of a module's public lookup function.
pub const CLASSIFY: &str = "
/// Returns the verdict of `Status::new(DOMAIN, native)`, inlined and without linking other domains.
/// An unlisted number gets the domain's fallback verdict.
#[inline]
#[must_use]
pub const fn classify(native: i32) -> Verdict {
    lookup(native)
}
";

/// Writes `INDEX` and the parallel arrays of rows.
fn numbers(domain: &Definition, text: &mut String) {
    let (entries, outside) = entries(domain);
    let index = index(&entries, outside, domain.primary_mask);
    *text += &array("static DENSE", "u32", index.dense.iter().map(hex));
    *text += &array("static SPARSE", "u64", index.sparse.iter().map(hex));
    let hash = match &index.hash {
        Hash::None => "Hash::None".to_owned(),
        Hash::Multiply(factor, shift) => format!("Hash::Multiply({factor:#x}, {shift})"),
        Hash::Perfect(found) => {
            *text += &array("static DISPLACEMENTS", "u16", &found.displacements);
            format!("Hash::Perfect({})", perfect(found, "DISPLACEMENTS"))
        }
    };
    *text += &format!(
        "// This is a constant because the compiler cannot see the contents of a static from another crate.\nconst INDEX: Index = Index {{\n    dense: &DENSE, low: {}, block: {}, mask: {}, primary: {}, sparse: &SPARSE,\n    \
         hash: {hash},\n}};\n",
        index.low, index.block, index.mask, index.primary
    );
    let base = |row: &u16| match domain.rows.get(usize::from(*row)) {
        Some(first) if first.context == 0 => *row,
        _ => NONE,
    };
    *text += &array(
        "static DENSE_ROWS",
        "u16",
        index.dense_rows.iter().map(base),
    );
    *text += &array(
        "static SPARSE_ROWS",
        "u16",
        index.sparse_rows.iter().map(base),
    );
    *text += "pub(crate) static ROW_INDEX: RowIndex = RowIndex {\n    \
              index: &INDEX, dense: &DENSE_ROWS, sparse: &SPARSE_ROWS, variants: &VARIANTS, variant_rows: &VARIANT_ROWS,\n};\n";
}

/// Returns the source of `VARIANTS` (the hash table of rows that have a context) and the
/// accompanying row indexes.
fn variants(domain: &Definition) -> String {
    let rows: Vec<_> = domain
        .rows
        .iter()
        .enumerate()
        .filter(|(_, row)| row.context != 0)
        .collect();
    if rows.is_empty() {
        return "pub(crate) const VARIANTS: Variants = Variants::EMPTY;\nstatic VARIANT_ROWS: [u16; 0] = [];\n".to_owned();
    }
    let keys: Vec<u64> = rows
        .iter()
        .map(|(_, row)| Variant::key(row.native, domain.context_byte(row.context)))
        .collect();
    let hash = tight(&keys, |_| true).expect("distinct keys have a perfect hash");
    let used = hash
        .slots
        .iter()
        .rposition(Option::is_some)
        .map_or(0, |last| last + 1);
    let slots = || hash.slots[..used].iter().map(|slot| slot.map(|i| rows[i]));
    let variant = |slot: Option<(usize, &RowDecl)>| match slot {
        Some((_, row)) => format!(
            "Variant::new({}, {}, {:#x})",
            row.native,
            domain.context_byte(row.context),
            row.verdict.bits()
        ),
        None => "Variant::new(0, 0, 0)".to_owned(),
    };
    array("static VARIANT_SLOTS", "Variant", slots().map(variant))
        + &array("static VARIANT_DISPLACEMENTS", "u16", &hash.displacements)
        + &array(
            "static VARIANT_ROWS",
            "u16",
            slots().map(|slot| slot.map_or(NONE, |(i, _)| i as u16)),
        )
        + &format!(
            "pub(crate) const VARIANTS: Variants = Variants {{\n    slots: &VARIANT_SLOTS,\n    perfect: {},\n}};\n",
            perfect(&hash, "VARIANT_DISPLACEMENTS")
        )
}

/// Returns the source of `RULES`, the text rules.
fn rules(domain: &Definition) -> Result<String, String> {
    let tree = super::rules::tree(domain)?;
    if tree.rules.is_empty() {
        return Ok("pub(crate) const RULES: Rules = Rules::EMPTY;\n".to_owned());
    }
    let keys: Vec<u64> = tree
        .edges
        .iter()
        .map(|edge| Edge::hash_key(edge.parent, edge.key))
        .collect();
    let hash = tight(&keys, |_| true).expect("distinct keys have a perfect hash");
    let edges = hash
        .slots
        .iter()
        .map(|slot| match slot.map(|i| (i + 1, &tree.edges[i])) {
            Some((id, edge)) => {
                format!(
                    "Edge::new({}, {}, {id}, {}, {})",
                    edge.key, edge.parent, edge.rule, edge.position
                )
            }
            None => "Edge::EMPTY".to_owned(),
        });
    let (mut rules, mut wordings, mut start) = (Vec::new(), String::new(), 0);
    for rule in &tree.rules {
        let (context, parts) = (domain.context_byte(rule.context), rule.parts.len());
        rules.push(format!(
            "Rule::new({}, {context}, {start}, {parts}, {})",
            rule.native, rule.next
        ));
        for part in &rule.parts {
            let _ = write!(
                wordings,
                "\\x{:02x}{}",
                part.len(),
                part.as_bytes().escape_ascii()
            );
            start += 1 + part.len();
        }
        wordings += "\\\n";
    }
    Ok(array("static EDGES", "Edge", edges)
        + &array("static EDGE_DISPLACEMENTS", "u16", &hash.displacements)
        + &array("static WORDED_ROWS", "Rule", rules)
        + &format!(
            "static WORDINGS: [u8; {start}] = *b\"\\\n{wordings}\";\n\
             pub(crate) const RULES: Rules = Rules {{\n    \
             ignores_number: {}, edges: &EDGES, rules: &WORDED_ROWS, wordings: &WORDINGS,\n    \
             perfect: {},\n}};\n",
            domain.text_identifies_code,
            perfect(&hash, "EDGE_DISPLACEMENTS")
        ))
}

/// Returns the source of `REFINABLE`: the SQLSTATEs whose verdict can depend on the severity or the
/// message.
fn refinable(domain: &Definition) -> String {
    let rows = domain
        .rows
        .iter()
        .filter(|row| row.context != 0 || row.verdict.is_ok());
    let mut natives: Vec<i32> = rows.map(|row| row.native).collect();
    natives.dedup();
    let keys: Vec<u64> = natives
        .iter()
        .map(|native| native.cast_unsigned().into())
        .collect();
    let hash = tight(&keys, |_| true).expect("distinct keys have a perfect hash");
    let slots = hash.slots.iter().map(|slot| natives[slot.unwrap_or(0)]);
    array("static REFINABLE_SLOTS", "i32", slots)
        + &array("static REFINABLE_DISPLACEMENTS", "u16", &hash.displacements)
        + &format!(
            "static REFINABLE: Numbers = Numbers {{\n    slots: &REFINABLE_SLOTS,\n    perfect: {},\n}};\n",
            perfect(&hash, "REFINABLE_DISPLACEMENTS")
        )
}

/// Returns the source of `TABLE` and its remaining columns.
fn table(domain: &Definition, classes: Option<&Definition>) -> String {
    let rows = &domain.rows;
    let place = |rows: &[RowDecl], name: &str| {
        rows.iter()
            .position(|row| !name.is_empty() && row.name == name)
            .map_or(NONE, |place| place as u16)
    };
    let mut text = format!(
        "// Number, verdict, context, status, class, errno, flags.\nstatic META: [Meta; {}] = [\n",
        rows.len()
    );
    for row in rows {
        let class = classes.map_or(NONE, |classes| place(&classes.rows, row.raised_as));
        let flags = if row.closes { CLOSES } else { 0 } | if row.retired { RETIRED } else { 0 };
        text += &format!(
            "    Meta::new({}, {:#x}, {}, {}, {class}, {}, {flags}),\n",
            row.native,
            row.verdict.bits(),
            row.context,
            row.status,
            row.errno.number()
        );
    }
    text += "];\n";
    text += &format!(
        "pub(crate) static ATTRIBUTES: [Attributes; {}] = Attributes::column(&META);\n",
        rows.len()
    );

    let parents: Vec<Option<usize>> = rows
        .iter()
        .map(|row| {
            Some(place(rows, row.parent))
                .filter(|at| *at != NONE)
                .map(usize::from)
        })
        .collect();
    // The class's second parent or, if it has none, the second parent of the nearest ancestor that
    // does.
    let second = |i: usize| {
        let up = std::iter::successors(Some(i), |i| parents[*i]);
        up.map(|i| place(rows, rows[i].second_parent))
            .find(|at| *at != NONE)
            .unwrap_or(NONE)
    };
    let nodes = intervals(&parents)
        .into_iter()
        .enumerate()
        .map(|(i, interval)| {
            let (first, last) = interval.expect("the parents do not form a cycle");
            let parent = parents[i].map_or(NONE, |parent| parent as u16);
            let second_parent = second(i);
            format!("Node::new({parent}, {second_parent}, {first}, {last})")
        });
    let are_classes = rows
        .iter()
        .any(|row| !row.parent.is_empty() || !row.second_parent.is_empty());
    text += &array("static NODES", "Node", nodes.filter(|_| are_classes));

    let aliases: Vec<(&str, usize)> = rows
        .iter()
        .enumerate()
        .flat_map(|(i, row)| row.aliases.iter().map(move |alias| (*alias, i)))
        .collect();
    let all: Vec<(&str, usize)> = rows
        .iter()
        .enumerate()
        .map(|(i, row)| (row.name, i))
        .chain(aliases.iter().copied())
        .collect();
    text += &strings("NAMES", rows.iter().map(|row| row.name));
    text += &strings("ALIASES", aliases.iter().map(|(alias, _)| *alias));
    let has_texts = rows.iter().any(|row| !row.text.is_empty());
    text += &strings(
        "TEXTS",
        rows.iter().filter(|_| has_texts).map(|row| row.text),
    );
    text += &strings("MESSAGES", rows.iter().map(|row| row.message));

    let starts: Vec<usize> = all
        .iter()
        .scan(0, |end, (name, _)| {
            Some(std::mem::replace(end, *end + name.len() + 1))
        })
        .collect();
    // A variant is looked up by the name of its base row.
    let is_first =
        |i: &usize| *i == 0 || *i >= rows.len() || rows[*i].native != rows[*i - 1].native;
    let found_by: Vec<usize> = (0..all.len()).filter(is_first).collect();
    let hash = names(&found_by.iter().map(|i| all[*i].0).collect::<Vec<_>>());
    let slots = hash.slots.iter().map(|slot| found_by[*slot]);
    let slot = |i: usize| format!("Slot::new({}, {}, {})", starts[i], all[i].0.len(), all[i].1);
    text += &array("static NAME_SLOTS", "Slot", slots.map(slot));
    text += &array(
        "static NAME_DISPLACEMENTS",
        "u16",
        &hash.perfect.displacements,
    );
    text += &array(
        "static ALIAS_ROWS",
        "u16",
        aliases.iter().map(|(_, row)| row),
    );

    let classes = classes.map_or("None".to_owned(), |classes| {
        format!("Some(&super::{}::TABLE)", classes.name)
    });
    text + &format!(
        "pub(crate) const NAME_INDEX: NameIndex = NameIndex {{\n    \
             halvings: {}, slots: &NAME_SLOTS, alias_rows: &ALIAS_ROWS, names: NAMES, aliases: ALIASES, meta: &META,\n    \
             perfect: {},\n}};\n\
         \n/// Names, messages and attributes of these codes.\n#[doc(hidden)]\npub static TABLE: Table = Table::new(Data {{\n    \
             domain: DOMAIN,\n    name: {:?},\n    source: {:?},\n    \
             indexes: Some(Indexes {{ rows: &ROW_INDEX, names: &NAME_INDEX, classify: lookup, unlisted_in }}),\n    \
             meta: &META,\n    nodes: &NODES,\n    strings: [NAMES, MESSAGES, TEXTS],\n    \
             classes: {classes},\n    declared: &[],\n}});\n",
        hash.halvings,
        perfect(&hash.perfect, "NAME_DISPLACEMENTS"),
        domain.name,
        domain.source,
    )
}

/// Generates `unlisted_in`, which returns a context's fallback verdict for unlisted numbers, if it
/// defines one.
fn unlisted_in(domain: &Definition) -> String {
    let function = |parameter: &str, body: &str| {
        format!(
            "#[inline]\npub(crate) const fn unlisted_in({parameter}: u16) -> Option<Verdict> {{\n    {body}\n}}\n"
        )
    };
    if domain.status_is_context {
        return function(
            "context",
            "if context == 0 { None } else { Some(http_fallback(context)) }",
        );
    }
    let bits = |native, context| domain.fallback(native, context).bits();
    let differs = domain
        .contexts
        .iter()
        .filter(|context| bits(i32::MIN, context.number) != bits(i32::MIN, 0));
    let arms: String = differs
        .map(|context| {
            let verdict = bits(i32::MIN, context.number);
            assert!(
                [i32::MAX, -1, 0, 1, 1000]
                    .iter()
                    .all(|native| bits(*native, context.number) == verdict),
                "{}: in context {}, all unlisted numbers must have the same verdict",
                domain.name,
                context.name
            );
            format!(
                "{} => Some(Verdict::from_bits({verdict:#x})), ",
                context.number
            )
        })
        .collect();
    match arms.as_str() {
        "" => function("_", "None"),
        _ => function("context", &format!("match context {{ {arms}_ => None }}")),
    }
}

/// Generates a constant for each code, with the code's message as its doc comment.
fn constants(domain: &Definition) -> Result<String, String> {
    let contexts = domain.contexts.iter().map(|context| context.name);
    let mut names: HashMap<String, &str> = contexts.map(|name| (name.to_owned(), name)).collect();
    let mut text = String::new();
    for row in domain.rows.iter().filter(|row| row.context == 0) {
        let name = rust_constant(domain, row.name);
        if let Some(other) = names.insert(name.clone(), row.name) {
            return Err(format!(
                "{}: `{}` and `{other}` would both be the constant {name}; rename one",
                domain.name, row.name
            ));
        }
        let retired = if row.retired {
            " No current release sends it."
        } else {
            ""
        };
        let message = escaped(row.message);
        let warning = row.bug_warning().map_or(String::new(), |warning| {
            format!("///\n/// {}\n", escaped(&warning))
        });
        let owner = if domain.name == "sqlite" && DQLITE_EXTENSIONS.contains(&row.name) {
            "Domain::DQLITE"
        } else {
            "DOMAIN"
        };
        text += &format!(
            "/// `{}`: {message}.{retired}\n{warning}pub const {name}: Code = Code::new({owner}, {});\n",
            row.name, row.native
        );
    }
    Ok(text)
}

/// The extended codes that dqlite adds to SQLite's. Both domains list them, and either constant
/// must equal what dqlite's adapters return.
const DQLITE_EXTENSIONS: [&str; 2] = ["SQLITE_IOERR_NOT_LEADER", "SQLITE_IOERR_LEADERSHIP_LOST"];

/// Returns the name of a code's constant in its domain's module.
#[must_use]
pub fn rust_constant(domain: &Domain, name: &str) -> String {
    // A class keeps its domain prefix, as it does upstream: `KazooTimeoutError` is not
    // `TimeoutError`.
    let word = if domain.space == Space::Names {
        ""
    } else {
        domain.name
    };
    let name = constant(word, name);
    if name.starts_with(|first: char| first.is_ascii_digit()) {
        format!("CODE_{name}")
    } else {
        name
    }
}

/// Escapes the characters that rustdoc would read as links or markup.
fn escaped(sentence: &str) -> String {
    let (mut text, mut in_code) = (String::new(), false);
    for c in sentence.chars() {
        in_code ^= c == '`';
        if !in_code && matches!(c, '[' | ']' | '<' | '>' | '*' | '_') {
            text.push('\\');
        }
        text.push(c);
    }
    text
}

/// Converts a name to a constant: `JSStreamNotFoundErr` in `jetstream` becomes
/// `STREAM_NOT_FOUND`.
#[must_use]
pub fn constant(domain: &str, name: &str) -> String {
    let camel = match name.strip_prefix("JS") {
        // nats-server ends most names in `Err`, and adds `F` if the text has placeholders.
        Some(name) if domain == "jetstream" => ["ErrorF", "ErrF", "Err", "F"]
            .iter()
            .find_map(|suffix| name.strip_suffix(suffix))
            .unwrap_or(name),
        _ => name,
    };
    // These are single words. No rule can tell the plural in `URLs` from the two words in `IDIs`.
    let camel = camel
        .replace("I'm", "Im")
        .replace("URLs", "Urls")
        .replace("TiDB", "Tidb")
        .replace("TiKV", "Tikv")
        .replace("TiFlash", "Tiflash");
    let letters: Vec<char> = camel.chars().collect();
    let mut upper = String::new();
    for (i, letter) in letters.iter().enumerate() {
        let begins = i > 0
            && letter.is_uppercase()
            && (letters[i - 1].is_lowercase()
                || letters.get(i + 1).is_some_and(|next| next.is_lowercase()))
            && letters[i - 1].is_alphanumeric();
        if begins {
            upper.push('_');
        }
        upper.push(if letter.is_alphanumeric() {
            letter.to_ascii_uppercase()
        } else {
            '_'
        });
    }
    let words = upper
        .split('_')
        .filter(|word| !word.is_empty())
        .collect::<Vec<_>>()
        .join("_");
    let prefix = format!("{}_", domain.to_ascii_uppercase());
    words
        .strip_prefix(&prefix)
        .filter(|_| !domain.is_empty())
        .unwrap_or(&words)
        .to_owned()
}

/// Returns the source of `core/src/generated/domains.rs`, which lists the domains.
#[must_use]
pub fn list(domains: &[Definition]) -> String {
    let mut text =
        "/// Passes the list of domains to the macro `$then`: number, constant, module, cargo\n\
                    /// feature, and whether its codes are numbers, names or five characters.\n\
                    macro_rules! domains {\n    ($then:ident) => {\n        $then! {\n"
            .to_owned();
    for domain in domains {
        let Domain {
            number,
            name,
            system,
            summary: doc,
            ..
        } = domain.domain;
        let space = format!("{:?}", domain.space).to_ascii_lowercase();
        let upper = name.to_ascii_uppercase();
        let _ = write!(
            text,
            "            /// {doc}\n            {number} {upper} {name} {system:?} {space};\n"
        );
    }
    text + "        }\n    };\n}\npub(crate) use domains;\n"
}

/// Returns the source of `core/src/generated/all.rs`, the combined table of all domains.
#[must_use]
pub fn combined_source(domains: &[Definition]) -> String {
    let all = all(domains);
    let region = |Region {
                      factor,
                      mask,
                      first,
                      unlisted,
                  }: &Region| {
        format!(
            "Region {{ factor: {factor:#x}, mask: {mask}, first: {first}, unlisted: {unlisted:#x} }}"
        )
    };
    // One new row can move most regions, so the slots themselves are filled at compile time.
    let numbers = Vec::from_iter(&all.numbers);
    let runs = numbers.chunk_by(|a, b| (a.0, a.1.wrapping_add(1)) == **b);
    let run = |run: &[&(u8, i32)]| {
        format!(
            "    ({}, {}, {}),\n",
            run[0].0,
            run[0].1,
            run[run.len() - 1].1
        )
    };
    format!(
        "use crate::table::parts::Region;\n\n\
         /// The number of slots.\npub(crate) const LEN: usize = {};\n\n\
         /// The codes that have a slot: a domain, and the first and last of consecutive numbers.\n\
         pub(crate) const RUNS: &[(u8, i32, i32)] = &[\n{}];\n\n\
         // This is a constant so that the region of a constant domain is known in other crates.\n",
        all.codes.len(),
        runs.map(run).collect::<String>()
    ) + &array(
        "pub(crate) const DOMAINS",
        "Region",
        all.domains.iter().map(region),
    ) + &delegated(domains, &all)
}

/// Generates `classify_in_domain`, the fallback lookup for domains that the combined table does not
/// cover completely.
fn delegated(domains: &[Definition], all: &All) -> String {
    let delegated = domains.iter().filter(|domain| all.delegates(domain));
    let arms: String = delegated
        .map(|domain| {
            format!(
                "        {} => super::{}::lookup(native),\n",
                domain.number, domain.name
            )
        })
        .collect();
    format!(
        "\n/// Calls the lookup of a domain that the combined table does not cover completely.\n#[cold]\n\
         pub(crate) const fn classify_in_domain(domain: usize, native: i32) -> crate::Verdict {{\n    \
         match domain {{\n{arms}        _ => crate::table::UNKNOWN,\n    }}\n}}\n"
    )
}

fn perfect(found: &Perfect, displacements: &str) -> String {
    let (factor, shift, homes) = (found.factor, found.shift(), found.homes());
    format!(
        "Perfect {{ factor: {factor:#x}, shift: {shift}, homes: {homes}, displacements: &{displacements} }}"
    )
}

fn hex(word: &(impl std::fmt::LowerHex + ?Sized)) -> String {
    format!("{word:#x}")
}

/// Formats an array with as many items on each line as fit.
fn array<T: Display>(head: &str, kind: &str, items: impl IntoIterator<Item = T>) -> String {
    let (mut text, mut room, mut n) = (String::new(), 0, 0);
    for item in items {
        let item = format!(" {item},");
        if item.len() > room {
            text += "\n   ";
            room = 115;
        }
        text += &item;
        room = room.saturating_sub(item.len());
        n += 1;
    }
    if n > 0 {
        text += "\n";
    }
    format!("{head}: [{kind}; {n}] = [{text}];\n")
}

/// Returns a column of NUL-terminated strings, one per line, and their offsets.
fn strings<'a>(name: &str, all: impl IntoIterator<Item = &'a str>) -> String {
    let (mut text, mut at, mut starts) = (
        format!("pub(crate) static {name}: Strings = Strings::new(\"\\\n"),
        0,
        vec![0],
    );
    for string in all {
        // A leading space would be stripped as indentation.
        let line = string.replace('\\', "\\\\").replace('"', "\\\"");
        text += &if let Some(rest) = line.strip_prefix(' ') {
            format!("\\x20{rest}")
        } else {
            line
        };
        text += "\\0\\\n";
        at += string.len() + 1;
        starts.push(at);
    }
    if at == 0 {
        return format!("static {name}: Strings = Strings::new(\"\", &[]);\n");
    }
    text + &format!("\", &{name}_AT);\n") + &array(&format!("static {name}_AT"), "u32", starts)
}
