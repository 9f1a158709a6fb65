//! The `fields` column, which names the arguments that firmware logs with a code.

use derrno::log::MAX_ARGS;

/// A named value in the arguments of a log record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Field<'a> {
    /// The name, which consists of ASCII letters, digits and `_`.
    pub name: &'a str,
    /// How the value is stored.
    pub ty: FieldType,
}

/// How a [`Field`] is stored in 32-bit arguments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldType {
    /// `NAME`: one argument. The record says whether it is signed.
    Word,
    /// `NAME:u64`: two arguments, the low half first.
    U64,
    /// `NAME:i64`: two arguments, the low half first.
    I64,
    /// `NAME:code`: a wrapped error's domain and details, its native code, and then its own fields.
    Code,
}

impl Field<'_> {
    /// Parses a list that is separated by spaces, such as `address source:code`. It may be empty.
    ///
    /// # Errors
    ///
    /// Returns a message if an entry is malformed or repeated, or the fields do not fit.
    pub fn parse_all(cell: &str) -> Result<Vec<Field<'_>>, String> {
        let (mut fields, mut words) = (Vec::<Field<'_>>::new(), 0);
        for entry in cell.split_whitespace() {
            let (name, ty) = match entry.split_once(':') {
                Some((name, "u64")) => (name, FieldType::U64),
                Some((name, "i64")) => (name, FieldType::I64),
                Some((name, "code")) => (name, FieldType::Code),
                _ => (entry, FieldType::Word),
            };
            if name.is_empty()
                || !name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
                || fields.iter().any(|field| field.name == name)
            {
                return Err(format!(
                    "invalid field {entry:?}; use a unique name, optionally followed by `:u64`, \
                     `:i64` or `:code`"
                ));
            }
            words += if ty == FieldType::Word { 1 } else { 2 };
            if words > MAX_ARGS {
                return Err(format!(
                    "the fields take more than {MAX_ARGS} arguments; remove some"
                ));
            }
            fields.push(Field { name, ty });
        }
        Ok(fields)
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_malformed_or_oversized_list_is_rejected() {
        for cell in [
            "a,b",
            "a:f32",
            ":code",
            "a a",
            "a b c d e",
            "a:u64 b:code c",
        ] {
            assert!(super::Field::parse_all(cell).is_err(), "{cell}");
        }
    }
}
