//! Looks up a code in the tables of the firmware that logged it, and names its arguments.

use std::collections::HashMap;
use std::fmt::{self, Display};
use std::rc::Rc;

use derrno::internal::fields::wrapped_status;
use derrno::{Domain, Status, Table, Verdict};
use derrno_codes::{Field, FieldType};
use derrno_text::report::printable;
use serde_json::json;

use super::elf::Elf;

/// The maximum number of cached descriptions. A corrupt or hostile device can send any number of
/// distinct codes.
pub(super) const MAX_CACHED: usize = 1 << 14;

/// The description of a code. Its strings are safe to print.
pub(super) struct CodeInfo {
    pub(super) status: Status,
    pub(super) verdict: Verdict,
    pub(super) label: String,
    pub(super) label_without_facts: String,
    pub(super) domain: String,
    pub(super) name: Option<String>,
    pub(super) message: Option<String>,
    pub(super) is_from_elf: bool,
    /// Whether the code is in a custom domain that is not known.
    pub(super) lacks_table: bool,
    /// The name and the number of the part that failed, if the table says that the context is one.
    /// The labels then omit the context, so that they are the same for all parts.
    pub(super) instance: Option<(&'static str, u16)>,
    fields: Vec<Field<'static>>,
}

impl CodeInfo {
    /// The tables of `elf` take precedence over those of `--table`. They cannot be registered,
    /// because another image may give the same numbers other meanings.
    pub(super) fn new(status: Status, elf: Option<&Elf>) -> CodeInfo {
        let own = elf.and_then(|elf| elf.table(status.table_domain()));
        let (native, context) = (status.native(), status.context_number());
        let (domain, verdict, row, fields);
        if let Some((table, definition)) = own {
            domain = table.name().to_owned();
            verdict = table.verdict_in(native, context).given(status.facts());
            row = table.row_in(native, context);
            let declared = row.and_then(|row| definition.rows.get(usize::from(row.index())));
            fields = declared.map(|row| row.details.fields);
        } else {
            (domain, verdict, row) = (
                status.table_domain().to_string(),
                status.verdict(),
                status.row(),
            );
            fields = row.as_ref().map(derrno_codes::fields);
        }
        let fields = Field::parse_all(fields.unwrap_or("")).unwrap_or_default();
        let instance = fields.iter().find(|field| field.ty == FieldType::Instance);
        let label = |status: Status| {
            let text = match instance {
                Some(_) => status.with_context_number(0).to_string(),
                None => status.to_string(),
            };
            if own.is_none() {
                return printable(&text);
            }
            let numbers = text.split([':', ' ']).nth(1).unwrap_or_default();
            let name = row.map_or("", |row| row.name());
            printable(format!("{domain}:{numbers} {name}").trim_end())
        };
        CodeInfo {
            status,
            verdict,
            label: label(status),
            label_without_facts: label(status.without_facts()),
            domain: printable(&domain),
            name: row.map(|row| printable(row.name())),
            message: row.map(|row| printable(row.message())),
            is_from_elf: own.is_some(),
            lacks_table: status.table_domain() >= Domain::FIRST_CUSTOM
                && own.is_none()
                && Table::for_domain(status.table_domain()).is_none(),
            instance: instance.map(|field| (field.name, context)),
            fields,
        }
    }

    /// Removes the code's fields from the front of `args`, and returns them.
    pub(super) fn take_fields(&self, args: &mut Arguments<'_>, elf: Option<&Elf>) -> Vec<Named> {
        let (mut values, mut has_ended) = (Vec::new(), false);
        for field in &self.fields {
            if field.ty == FieldType::Instance {
                values.extend(self.instance.map(instance_field));
            } else if !has_ended {
                let value = args.take_value(field.ty, elf);
                // The arguments after an unknown error may be fields of that error.
                has_ended = match &value {
                    Some(Value::Error(code, _)) => code.lacks_table,
                    value => value.is_none(),
                };
                values.extend(value.map(|value| (field.name, value)));
            }
        }
        values
    }
}

pub(super) fn instance_field((name, number): (&'static str, u16)) -> Named {
    (name, Value::Number(number.into()))
}

/// The arguments of a record, which its fields consume in order.
pub(super) struct Arguments<'a> {
    pub(super) rest: &'a [i64],
    taken: usize,
    /// A mask of the arguments that are signed.
    signed: u8,
    /// A mask of the arguments that hold the status of a wrapped error.
    pub(super) causes: u8,
}

impl<'a> Arguments<'a> {
    pub(super) fn new(all: &'a [i64], signed: u8) -> Arguments<'a> {
        Arguments {
            rest: all,
            taken: 0,
            signed,
            causes: 0,
        }
    }

    fn take_value(&mut self, ty: FieldType, elf: Option<&Elf>) -> Option<Value> {
        let wide = |low: i64, high: i64| high << 32 | i64::from(low as u32);
        let first = self.taken;
        Some(match (ty, self.take(ty.words())?) {
            (FieldType::Word, &[word]) => Value::Number(word.into()),
            (FieldType::I64, &[low, high]) => Value::Number(wide(low, high).into()),
            (FieldType::U64, &[low, high]) => Value::Number(wide(low, high).cast_unsigned().into()),
            (FieldType::Code, &[place, native]) => {
                self.causes |= 0b11 << first;
                let mut code = CodeInfo::new(wrapped_status(place as u32, native as u32), elf);
                // Rust logs a cause's domain and details as a `u32`. C logs only `table_domain`,
                // which is promoted to `int`, and whose missing instance must not be printed as 0.
                if self.signed >> first & 1 != 0 && code.status.details() == 0 {
                    code.instance = None;
                }
                let fields = code.take_fields(self, elf);
                Value::Error(Box::new(code), fields)
            }
            _ => return None,
        })
    }

    fn take(&mut self, len: usize) -> Option<&'a [i64]> {
        let (words, rest) = self.rest.split_at_checked(len)?;
        (self.rest, self.taken) = (rest, self.taken + len);
        Some(words)
    }
}

/// A cache of descriptions, indexed by the image ID and the code.
#[derive(Default)]
pub(super) struct Codes(HashMap<(Option<u32>, Status), Rc<CodeInfo>>);

impl Codes {
    pub(super) fn get(
        &mut self,
        status: Status,
        image: Option<u32>,
        elf: Option<&Elf>,
    ) -> Rc<CodeInfo> {
        if self.0.len() > MAX_CACHED {
            self.0.clear();
        }
        let describe = || Rc::new(CodeInfo::new(status, elf));
        Rc::clone(self.0.entry((image, status)).or_insert_with(describe))
    }
}

/// The value of a field.
pub(super) enum Value {
    Number(serde_json::Number),
    Error(Box<CodeInfo>, Vec<Named>),
}

pub(super) type Named = (&'static str, Value);

/// Formats fields. As text, each is preceded by a space.
pub(super) struct Values<'a>(pub(super) &'a [Named]);

impl Values<'_> {
    pub(super) fn json(&self) -> serde_json::Value {
        let member = |(name, value): &Named| match value {
            Value::Number(number) => (*name, json!(number)),
            Value::Error(code, fields) => (
                *name,
                json!({"code": code.label, "fields": Values(fields).json()}),
            ),
        };
        self.0.iter().map(member).collect()
    }
}

impl Display for Values<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(name, value)| match value {
            Value::Number(number) => write!(f, " {name}={number}"),
            Value::Error(code, fields) => write!(f, " {name}=({}{})", code.label, Values(fields)),
        })
    }
}
