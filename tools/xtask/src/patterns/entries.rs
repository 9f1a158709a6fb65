//! Validates the entries of each kind of file, and translates them to Rust.

use toml::Spanned;
use toml::de::DeValue;

use super::schema::{
    CodeForm, Group, Layer, Message, Name, NameForm, Notice, Pattern, Rules, Select, TextForm,
    Variant,
};
use super::scope::{Scope, in_order, slice};
use crate::warnings::destroys;

/// Formats a slice expression with one item per line.
fn lines(items: impl IntoIterator<Item = String>) -> String {
    format!(
        "&[{}]",
        items
            .into_iter()
            .map(|item| format!("\n  {item},"))
            .collect::<String>()
    )
}

impl Scope<'_> {
    /// Translates `systems/patterns.toml`.
    pub(super) fn shared_file(&mut self) -> String {
        let mut file = self.document();
        let mut items = self.definitions("shared", &mut file);
        for key in ["other_software", "class_rules", "default"] {
            let Some(value) = file.remove(key) else {
                self.problems.add(
                    &self.source.path,
                    1,
                    format!("`{key}` is missing; restore it"),
                );
                continue;
            };
            items += &match key {
                "other_software" => {
                    let words: Vec<Name> = self.parse(value).unwrap_or_default();
                    format!(
                        "pub(crate) const OTHER_SOFTWARE: &[&str] = {};\n",
                        self.lower_case(&words)
                    )
                }
                "class_rules" => {
                    let rules: Rules = self.parse(value).unwrap_or_default();
                    format!(
                        "pub(crate) const CLASS_RULES: Rules = {};\n",
                        self.rules(&rules)
                    )
                }
                _ => format!("pub(crate) const DEFAULT: Group = {};\n", self.group(value)),
            };
        }
        for (key, _) in in_order(file) {
            self.report(
                &key,
                format!("unknown key `{key}`; groups belong in a system's directory"),
            );
        }
        items
    }

    /// Translates `systems/<system>/patterns.toml`.
    pub(super) fn patterns_file(
        &mut self,
        system: &str,
        items: &mut String,
        groups: &mut Vec<(String, String)>,
    ) {
        let mut file = self.document();
        *items += &self.definitions(system, &mut file);
        for (name, value) in in_order(file) {
            groups.push((
                name.to_string(),
                format!("// {system}: {name}\n{},\n", self.group(value)),
            ));
        }
    }

    /// Translates `systems/<system>/notices.toml`.
    pub(super) fn notices_file(&mut self) -> String {
        let mut file = self.document();
        let notices: Vec<Notice> = self.entries(&mut file, "notice");
        for (key, _) in in_order(file) {
            self.report(
                &key,
                format!("unknown key `{key}`; this file may only contain `[[notice]]` entries"),
            );
        }
        notices
            .iter()
            .flat_map(|notice| self.notice(notice))
            .collect()
    }

    /// Translates a file of tab-separated codes and messages. Consecutive messages for the same
    /// code share an entry.
    pub(super) fn texts_file(&mut self) -> String {
        let (mut rows, mut offset) = (Vec::new(), 0);
        for line in self.source.text.split_inclusive('\n') {
            let at = |text: &str| Spanned::new(offset..offset, text.to_owned());
            match line.trim_end_matches(['\r', '\n']).split_once('\t') {
                _ if line.starts_with('#') => {}
                Some((code, text)) => rows.push((self.code(&at(code)), text)),
                None => self.report(
                    &at(line),
                    "expected a code and a message, separated by a tab",
                ),
            }
            offset += line.len();
        }
        let entry = |rows: &[(String, &str)]| {
            format!(
                "({}, {}),\n",
                rows[0].0,
                lines(rows.iter().map(|(_, text)| format!("{text:?}")))
            )
        };
        rows.chunk_by(|a, b| a.0 == b.0).map(entry).collect()
    }

    fn group(&mut self, value: Spanned<DeValue<'_>>) -> String {
        let span = value.span();
        let mut table = self.table(value);
        let (has_texts, has_names) = (table.contains_key("text"), table.contains_key("name"));
        let codes: Vec<CodeForm> = self.entries(&mut table, "form");
        let texts: Vec<TextForm> = self.entries(&mut table, "text");
        let names: Vec<NameForm> = self.entries(&mut table, "name");
        let variants: Vec<Variant> = self.entries(&mut table, "variant");
        let messages: Vec<Message> = self.entries(&mut table, "message");
        let group: Group = self
            .parse(Spanned::new(span, DeValue::Table(table)))
            .unwrap_or_default();
        let texts = lines(texts.iter().map(|form| self.text_form(form)));
        let names = lines(names.iter().map(|form| self.name_form(form)));
        format!(
            "Group {{ domains: {}, inside: {}, layer: Layer::{:?}, derived: {},\n words: {}, hosts: {}, prefixes: {},\n \
             codes: {},\n texts: {},\n names: {},\n variants: {},\n messages: {} }}",
            self.domain_list(&group.domains),
            self.domain_list(&group.inside),
            group.layer.unwrap_or(Layer::System),
            self.function("derived", group.derived.as_ref(), "none"),
            self.lower_case(&group.words),
            self.lower_case(&group.hosts),
            self.lower_case(&group.prefixes),
            lines(codes.iter().flat_map(|form| self.code_form(form))),
            if has_texts { &texts } else { "DEFAULT.texts" },
            if has_names { &names } else { "DEFAULT.names" },
            lines(variants.iter().map(|variant| self.variant(variant))),
            lines(messages.iter().flat_map(|message| self.message(message))),
        )
    }

    fn domain_list(&mut self, domains: &[Name]) -> String {
        slice(domains.iter().map(|domain| self.domain(domain)))
    }

    fn lower_case(&mut self, words: &[Name]) -> String {
        for word in words {
            if word.get_ref().len() < 2 || word.get_ref().contains(|c: char| c.is_ascii_uppercase())
            {
                self.report(
                    word,
                    format!("`{word}` must be in lower case, and at least two characters long"),
                );
            }
        }
        slice(words.iter().map(|word| format!("{:?}", word.get_ref())))
    }

    fn example(&mut self, example: &Name) {
        if example.get_ref().trim().is_empty() {
            self.report(
                example,
                "the example is empty; paste a log line that the pattern matches",
            );
        }
    }

    /// Returns expressions of type `&[&str]`: one for each named list, and one for each run of
    /// patterns between them.
    fn patterns(&mut self, patterns: &[Pattern]) -> Vec<String> {
        for pattern in patterns {
            self.example(&pattern.example);
            if pattern.text.is_some() == pattern.list.is_some() {
                self.report(&pattern.example, "a pattern needs either `match` or `list`");
            }
        }
        let runs = patterns.chunk_by(|a, b| a.list.is_none() && b.list.is_none());
        runs.map(|run| match &run[0].list {
            Some(name) => self.list(name.get_ref(), name),
            None => slice(
                run.iter()
                    .flat_map(|pattern| &pattern.text)
                    .map(|text| format!("{text:?}")),
            ),
        })
        .collect()
    }

    fn code_form(&mut self, form: &CodeForm) -> Vec<String> {
        let (domain, rules) = (self.domain(&form.domain), self.rules(&form.rules));
        let read = self.function("readers", form.read.as_ref(), "listed");
        let context = form.context.as_ref().map_or(0, |name| {
            self.context(form.domain.get_ref(), name.get_ref(), name)
        });
        let entry = |prints| {
            format!(
                "CodeForm {{ domain: {domain}, context: {context}, code: {read}, rules: {rules}, prints: {prints} }}"
            )
        };
        self.patterns(&form.patterns)
            .into_iter()
            .map(entry)
            .collect()
    }

    fn text_form(&mut self, form: &TextForm) -> String {
        self.example(&form.example);
        if let Some(format) = form
            .format
            .as_ref()
            .filter(|format| !format.get_ref().contains("{text}"))
        {
            self.report(format, "the format must contain `{text}`");
        }
        format!(
            "TextForm {{ domains: {}, clients: {}, prints: {:?}, number: {}, rules: {} }}",
            self.domain_list(&form.domains),
            slice(
                form.clients
                    .iter()
                    .map(|client| format!("Client::new({:?})", client.get_ref()))
            ),
            form.format
                .as_ref()
                .map_or("{text}", |format| format.get_ref()),
            self.function("readers", form.number.as_ref(), "same"),
            self.rules(&form.rules),
        )
    }

    fn name_form(&mut self, form: &NameForm) -> String {
        form.example
            .iter()
            .for_each(|example| self.example(example));
        let names = match &form.select {
            Select::Prefixed(prefixes) => format!("Prefixed(&{prefixes:?})"),
            keyword => format!("{keyword:?}"),
        };
        format!(
            "NameForm {{ domains: {}, names: Names::{names}, evidence: Evidence::{:?}, prints: {:?}, number: {}, \
             has_status: {}, rules: {} }}",
            self.domain_list(&form.domains),
            form.evidence,
            form.format
                .as_ref()
                .map_or("{name}", |format| format.get_ref()),
            self.function("readers", form.number.as_ref(), "same"),
            form.has_status,
            self.rules(&form.rules),
        )
    }

    fn variant(&mut self, variant: &Variant) -> String {
        format!(
            "Variant {{ domain: {}, context: {}, conditions: {} }}",
            self.domain(&variant.domain),
            self.context(
                variant.domain.get_ref(),
                variant.context.get_ref(),
                &variant.context
            ),
            slice(
                variant
                    .if_any
                    .iter()
                    .map(|condition| self.condition(condition))
            ),
        )
    }

    fn message(&mut self, message: &Message) -> Vec<String> {
        let (code, rules) = (self.code(&message.code), self.rules(&message.rules));
        let entry = |texts| format!("Messages {{ code: {code}, rules: {rules}, texts: {texts} }}");
        self.patterns(&message.patterns)
            .into_iter()
            .map(entry)
            .collect()
    }

    fn notice(&mut self, notice: &Notice) -> Vec<String> {
        let message = notice.message.get_ref();
        if let Some(words) = destroys(message) {
            self.report(
                &notice.message,
                format!("`{words}` can cause data loss; add a warning that says what is lost"),
            );
        }
        let mut fields = String::new();
        if notice.wraps_cause {
            fields += "wraps_cause: true, ";
        }
        if let Some(mentions) = &notice.mentions {
            fields += &format!("mentions: derrno_codes::Mentions::{mentions:?}, ");
        }
        let mut value = format!(
            "Notice::new(NoticeKind::{:?}, \"\", {message:?})",
            notice.kind
        );
        if !fields.is_empty() {
            value = format!("Notice {{ {fields}..{value} }}");
        }
        let rules = self.rules(&notice.rules);
        let entry = |texts| format!("NoticeForm({texts}, {rules}, {value}),\n");
        self.patterns(&notice.patterns)
            .into_iter()
            .map(entry)
            .collect()
    }
}
