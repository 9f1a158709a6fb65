//! The `fields` column, which names the arguments that firmware logs with a code.

use derrno::log::MAX_ARGS;

/// A named value in a log record.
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
    /// `NAME:instance`: which of several like parts failed, from 0 to 255. It is stored as the
    /// status's context, and takes no argument.
    Instance,
}

impl FieldType {
    /// Returns the number of arguments that the field takes, without a wrapped error's own fields.
    #[must_use]
    pub const fn words(self) -> usize {
        match self {
            FieldType::Instance => 0,
            FieldType::Word => 1,
            FieldType::U64 | FieldType::I64 | FieldType::Code => 2,
        }
    }
}

impl Field<'_> {
    /// Parses a list that is separated by spaces, such as `address source:code`. It may be empty.
    ///
    /// # Errors
    ///
    /// Returns a message if an entry is malformed or repeated, there are two instances, or the
    /// fields do not fit.
    pub fn parse_all(cell: &str) -> Result<Vec<Field<'_>>, String> {
        let (mut fields, mut words) = (Vec::<Field<'_>>::new(), 0);
        for entry in cell.split_whitespace() {
            let (name, ty) = match entry.split_once(':') {
                Some((name, "u64")) => (name, FieldType::U64),
                Some((name, "i64")) => (name, FieldType::I64),
                Some((name, "code")) => (name, FieldType::Code),
                Some((name, "instance")) => (name, FieldType::Instance),
                _ => (entry, FieldType::Word),
            };
            if name.is_empty()
                || !name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
                || fields.iter().any(|field| field.name == name)
            {
                return Err(format!(
                    "invalid field {entry:?}; use a unique name, optionally followed by `:u64`, \
                     `:i64`, `:code` or `:instance`"
                ));
            }
            if ty == FieldType::Instance && fields.iter().any(|field| field.ty == ty) {
                return Err(format!(
                    "{entry:?} is a second instance; a code can have only one"
                ));
            }
            words += ty.words();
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
            "a:instance b:instance",
            "a b c d e",
            "a:u64 b:code c",
        ] {
            assert!(super::Field::parse_all(cell).is_err(), "{cell}");
        }
    }
}
