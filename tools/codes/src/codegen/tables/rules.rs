//! Builds the tree of a domain's text rules, as described in `core/src/table/rules.rs`.

use std::collections::BTreeMap;

use crate::Definition;
use derrno::internal::table::{CASE_BIT, LEAF, NONE};

/// The most candidates that one message may be compared with. It keeps the cost independent of the
/// number of rules.
const MAX_CANDIDATES: usize = 6;

/// The text rules of a domain. The fields mirror those of `derrno::internal::table::Rules`.
#[derive(Default)]
pub struct Tree {
    /// The edges, each with the node that it leads to. A node's ID is its index plus 1.
    pub edges: Vec<Edge>,
    /// The rules.
    pub rules: Vec<Rule>,
}

/// An edge and the node that it leads to.
pub struct Edge {
    /// The ID of the node that the edge leaves, or 0 for an edge to a root.
    pub parent: u16,
    /// For a root, the native number, or 0 if the text alone identifies the code. Otherwise, a byte
    /// of the message with `CASE_BIT` set.
    pub key: i32,
    /// The index of the first candidate, or `NONE`.
    pub rule: u16,
    /// The offset of the byte that selects a child, or `LEAF`.
    pub position: u8,
}

/// One wording of a row.
#[derive(Clone)]
pub struct Rule {
    /// The number of the row.
    pub native: i32,
    /// The context number of the row.
    pub context: u16,
    /// The text around the placeholders. The first part is not empty, and the last one may be.
    pub parts: Vec<&'static str>,
    /// The index of the candidate to try if this one does not match, or `NONE`.
    pub next: u16,
}

/// Builds the tree for a domain.
///
/// # Errors
///
/// Fails if a wording does not begin with fixed text or is too long, or if too many wordings begin
/// alike.
pub fn tree(domain: &Definition) -> Result<Tree, String> {
    let mut by_number: BTreeMap<i32, Vec<Rule>> = BTreeMap::new();
    for (wording, row) in domain.wordings() {
        let parts = parts(wording);
        if parts[0].is_empty() || parts.iter().any(|part| part.len() >= usize::from(LEAF)) {
            return Err(format!(
                "`{wording}` must begin with 1 to 254 bytes of fixed text"
            ));
        }
        let (native, context) = (row.native, row.context);
        let key = if domain.text_identifies_code {
            0
        } else {
            native
        };
        by_number.entry(key).or_default().push(Rule {
            native,
            context,
            parts,
            next: NONE,
        });
    }
    let mut tree = Tree::default();
    for (key, rules) in by_number {
        tree.add(0, key, rules, NONE)?;
    }
    Ok(tree)
}

/// Splits a wording at its placeholders. Adjacent placeholders count as one.
#[must_use]
pub fn parts(wording: &'static str) -> Vec<&'static str> {
    let (mut parts, mut rest) = (Vec::new(), wording);
    while let Some((part, after)) = rest
        .split_once('{')
        .and_then(|(part, name)| Some((part, name.split_once('}')?.1)))
    {
        if parts.is_empty() || !part.is_empty() {
            parts.push(part);
        }
        rest = after;
    }
    parts.push(rest);
    parts
}

impl Tree {
    /// Adds the node for rules that no byte has told apart yet. `fallback` is the first candidate
    /// of its parent.
    fn add(
        &mut self,
        parent: u16,
        key: i32,
        rules: Vec<Rule>,
        fallback: u16,
    ) -> Result<(), String> {
        let byte = |rule: &Rule, at| {
            rule.parts[0]
                .as_bytes()
                .get(at)
                .map(|byte: &u8| byte | CASE_BIT)
        };
        let pairs_told_apart = |at: &usize| {
            let pairs = rules.iter().flat_map(|a| rules.iter().map(move |b| (a, b)));
            pairs.filter(|(a, b)| byte(a, *at) != byte(b, *at)).count()
        };
        // Any byte that all the rules have would do, but the most telling one keeps the tree
        // shallow. If none differs, the shortest rules are a prefix of the others and end here.
        let lengths = rules.iter().map(|rule| rule.parts[0].len());
        let shortest = lengths.min().unwrap_or(0);
        let best = (0..shortest).rev().max_by_key(pairs_told_apart);
        let position = (best.filter(|at| pairs_told_apart(at) > 0)).unwrap_or(shortest);

        let (mut here, mut children) = (Vec::new(), BTreeMap::<u8, Vec<Rule>>::new());
        for rule in rules {
            match byte(&rule, position) {
                Some(byte) => children.entry(byte).or_default().push(rule),
                None => here.push(rule),
            }
        }
        // The wording with the most fixed text is tried first, and then the earliest row.
        here.sort_by_key(|rule| std::cmp::Reverse(rule.parts.concat().len()));
        let mut first = fallback;
        for rule in here.into_iter().rev() {
            self.rules.push(Rule {
                next: first,
                ..rule
            });
            first = self.rules.len() as u16 - 1;
        }
        let rule = |index: u16| self.rules.get(usize::from(index));
        if std::iter::successors(rule(first), |one| rule(one.next)).count() > MAX_CANDIDATES {
            let start = self.rules[usize::from(first)].parts[0];
            return Err(format!(
                "more than {MAX_CANDIDATES} wordings can match `{start}`"
            ));
        }

        let position = if children.is_empty() {
            LEAF
        } else {
            position as u8
        };
        self.edges.push(Edge {
            parent,
            key,
            rule: first,
            position,
        });
        let id = self.edges.len() as u16;
        children
            .into_iter()
            .try_for_each(|(byte, rules)| self.add(id, byte.into(), rules, first))
    }
}
