//! Reads and validates the declaration of an error enum.

use syn::ext::IdentExt;
use syn::meta::ParseNestedMeta;
use syn::parse::Parse;
use syn::{
    Attribute, Data, DeriveInput, Error, Expr, ExprLit, Ident, Lit, LitInt, LitStr, Member, Result,
    Type, UnOp, Variant,
};

use crate::fields::{Field, may_be_error};

/// The keys that override a kind's defaults. They are also column names in the CSV format.
pub(crate) const OVERRIDES: [&str; 5] = ["advice", "effect", "severity", "origin", "lost"];

/// The maximum message length in the CSV format, in bytes.
const MAX_MESSAGE: usize = 200;

const MISPLACED_TRANSPARENT: &str = "put `#[derrno(transparent)]` on a variant";

pub(crate) struct Declaration {
    /// `None` if every variant is transparent.
    pub(crate) domain: Option<Domain>,
    pub(crate) transparent: Vec<Transparent>,
}

impl Declaration {
    /// Returns the variants that have a code of their own.
    pub(crate) fn rows(&self) -> &[Row] {
        self.domain.as_ref().map_or(&[], |domain| &domain.rows)
    }
}

pub(crate) struct Domain {
    pub(crate) number: u8,
    pub(crate) name: LitStr,
    /// Sorted by number.
    pub(crate) rows: Vec<Row>,
}

pub(crate) struct Row {
    pub(crate) variant: Ident,
    pub(crate) native: i32,
    pub(crate) name: String,
    pub(crate) message: String,
    pub(crate) kind: Ident,
    /// In the same order as [`OVERRIDES`].
    pub(crate) overrides: [Option<Ident>; OVERRIDES.len()],
    /// The fields that are not skipped.
    pub(crate) fields: Vec<Field>,
}

/// A variant that forwards everything to the error in its only field.
pub(crate) struct Transparent {
    pub(crate) variant: Ident,
    pub(crate) name: String,
    pub(crate) message: String,
    pub(crate) member: Member,
    pub(crate) ty: Type,
}

/// The keys in the attributes of a variant.
#[derive(Default)]
struct Keys {
    is_transparent: bool,
    kind: Option<Ident>,
    overrides: [Option<Ident>; OVERRIDES.len()],
}

/// The keys in the attributes of a field.
#[derive(Default)]
struct Marks {
    is_skipped: bool,
    is_instance: bool,
}

pub(crate) fn declaration(input: &DeriveInput) -> Result<Declaration> {
    let variants = match &input.data {
        Data::Enum(data) if !data.variants.is_empty() => &data.variants,
        _ => {
            return Err(Error::new_spanned(
                &input.ident,
                "`ToStatus` can only be derived for an enum with variants",
            ));
        }
    };
    let (mut number, mut name, mut origin) = (None::<LitInt>, None::<LitStr>, None::<Ident>);
    each_key(&input.attrs, |key, meta| match key {
        "domain" => set(&mut number, meta),
        "name" => set(&mut name, meta),
        "origin" => set(&mut origin, meta),
        "transparent" => Err(meta.error(MISPLACED_TRANSPARENT)),
        _ => Err(meta.error("unknown key; use `domain`, `name` or `origin`")),
    })?;

    let (mut rows, mut transparent, mut errors) = (Vec::new(), Vec::new(), None::<Error>);
    for variant in variants {
        let result = keys(variant).and_then(|keys| {
            if keys.is_transparent {
                transparent.push(transparent_variant(variant, &keys)?);
            } else {
                rows.push(row(variant, keys, origin.as_ref())?);
            }
            Ok(())
        });
        match (result, &mut errors) {
            (Ok(()), _) => {}
            (Err(error), Some(errors)) => errors.combine(error),
            (Err(error), None) => errors = Some(error),
        }
    }
    errors.map_or(Ok(()), Err)?;

    let domain = match (number, name) {
        // An unused domain is not an error, because `#[cfg]` may have removed its variants.
        _ if rows.is_empty() => None,
        (Some(number), Some(name)) => Some(domain(&number, name, rows)?),
        _ => {
            let message = "the enum needs a domain number and a name, such as `#[derrno(domain = 0x81, name = \"pump\")]`";
            return Err(Error::new_spanned(&input.ident, message));
        }
    };
    Ok(Declaration {
        domain,
        transparent,
    })
}

fn domain(number: &LitInt, name: LitStr, mut rows: Vec<Row>) -> Result<Domain> {
    let Ok(number @ 0x80..) = number.base10_parse::<u8>() else {
        return Err(Error::new_spanned(
            number,
            "the number of a custom domain must be from 0x80 to 0xff",
        ));
    };
    let text = name.value();
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_';
    if !text.starts_with(|c: char| c.is_ascii_lowercase()) || !text.chars().all(is_allowed) {
        let message =
            "a domain name starts with a letter and has only lower-case letters, digits and `_`";
        return Err(Error::new_spanned(name, message));
    }
    // There is no need to check for duplicate discriminants, because the compiler rejects them.
    rows.sort_by_key(|row| row.native);
    Ok(Domain { number, name, rows })
}

fn keys(variant: &Variant) -> Result<Keys> {
    let mut keys = Keys::default();
    each_key(&variant.attrs, |key, meta| {
        match OVERRIDES.iter().position(|known| *known == key) {
            Some(i) => set(&mut keys.overrides[i], meta),
            None if key == "kind" => set(&mut keys.kind, meta),
            None if key == "transparent" => set_flag(&mut keys.is_transparent, meta),
            None => Err(meta.error(
                "unknown key; use `kind`, `advice`, `effect`, `severity`, `origin`, `lost` or `transparent`",
            )),
        }
    })?;
    Ok(keys)
}

fn transparent_variant(variant: &Variant, keys: &Keys) -> Result<Transparent> {
    let name = variant.ident.unraw().to_string();
    let error = |consequence: &str| {
        let message = format!("`{name}` is transparent, so {consequence}");
        Err(Error::new_spanned(&variant.ident, message))
    };
    if keys.kind.is_some() || keys.overrides.iter().any(Option::is_some) {
        return error("it has the verdict of its field; remove `transparent` or the other keys");
    }
    let mut members = variant.fields.members().zip(&variant.fields);
    let (Some((member, field)), None) = (members.next(), members.next()) else {
        return error("it must have exactly one field, the error that it wraps");
    };
    let marks = marks(field)?;
    if marks.is_instance {
        return error(
            "it has the instance of the error that it wraps; mark a field of that error instead",
        );
    }
    if marks.is_skipped {
        return error(
            "its field cannot be skipped; if that has no status, give the variant a `kind` instead",
        );
    }
    Ok(Transparent {
        variant: variant.ident.clone(),
        message: summary(&variant.attrs).unwrap_or_else(|| words(&name)),
        name,
        member,
        ty: field.ty.clone(),
    })
}

fn row(variant: &Variant, keys: Keys, default_origin: Option<&Ident>) -> Result<Row> {
    let name = variant.ident.unraw().to_string();
    let error = |message: &str| Error::new_spanned(&variant.ident, format!("`{name}` {message}"));

    let (fields, mut overrides) = (fields(variant)?, keys.overrides);
    let kind = keys.kind.ok_or_else(|| {
        error(
            "needs a kind, such as `#[derrno(kind = TIMEOUT)]` (see `derrno::Kind`), or \
             `#[derrno(transparent)]` if it only passes another error up",
        )
    })?;
    let [_, effect, _, origin, _] = &mut overrides;
    // A code has one verdict, which must cover a cause that is in doubt. `skip` says only that the
    // cause is not logged.
    let may_have_cause = variant.fields.iter().any(|field| may_be_error(&field.ty));
    if effect.is_none() && kind != "OK" && may_have_cause {
        *effect = Some(Ident::new("MAYBE_APPLIED", kind.span()));
    }
    if origin.is_none() && kind != "OK" {
        *origin = default_origin.cloned();
    }

    let Some((_, discriminant)) = &variant.discriminant else {
        return Err(error(
            "needs an explicit number, such as `= 1`, so that stored logs keep their meaning",
        ));
    };
    let native = integer(discriminant).ok_or_else(|| {
        Error::new_spanned(
            discriminant,
            "a code must be an integer literal that fits in an `i32`",
        )
    })?;

    let message = summary(&variant.attrs).unwrap_or_else(|| words(&name));
    if !name
        .chars()
        .chain(message.chars())
        .all(|c| matches!(c, ' '..='~'))
    {
        return Err(error(
            "must have only printable ASCII in its name and in the first paragraph of its documentation",
        ));
    }
    if message.len() > MAX_MESSAGE {
        return Err(error(
            "has a message of more than 200 bytes; shorten the first paragraph of its documentation",
        ));
    }
    Ok(Row {
        variant: variant.ident.clone(),
        native,
        name,
        message,
        kind,
        overrides,
        fields,
    })
}

fn marks(field: &syn::Field) -> Result<Marks> {
    let mut marks = Marks::default();
    each_key(&field.attrs, |key, meta| match key {
        "skip" => set_flag(&mut marks.is_skipped, meta),
        "instance" => set_flag(&mut marks.is_instance, meta),
        "transparent" => Err(meta.error(MISPLACED_TRANSPARENT)),
        _ => Err(meta.error("unknown key; a field accepts only `skip` or `instance`")),
    })?;
    Ok(marks)
}

fn fields(variant: &Variant) -> Result<Vec<Field>> {
    let (mut fields, count) = (Vec::new(), variant.fields.len());
    for (index, field) in variant.fields.iter().enumerate() {
        let marks = marks(field)?;
        if marks.is_instance && marks.is_skipped {
            let message = "an instance cannot be skipped, and takes no argument; remove `skip`";
            return Err(Error::new_spanned(field, message));
        }
        if marks.is_instance && fields.iter().any(Field::is_instance) {
            let message = "a variant can have only one instance; combine the numbers in one `u8`";
            return Err(Error::new_spanned(field, message));
        }
        if !marks.is_skipped {
            fields.push(Field::new(field, index, count, marks.is_instance)?);
        }
    }
    Ok(fields)
}

/// Calls `visit` for each key in the `#[derrno(...)]` attributes.
fn each_key(
    attributes: &[Attribute],
    mut visit: impl FnMut(&str, &ParseNestedMeta<'_>) -> Result<()>,
) -> Result<()> {
    for attribute in attributes
        .iter()
        .filter(|attribute| attribute.path().is_ident("derrno"))
    {
        attribute
            .parse_nested_meta(|meta| visit(&meta.path.require_ident()?.to_string(), &meta))?;
    }
    Ok(())
}

fn set<T: Parse>(slot: &mut Option<T>, meta: &ParseNestedMeta<'_>) -> Result<()> {
    if slot.is_some() {
        return Err(meta.error("duplicate key"));
    }
    *slot = Some(meta.value()?.parse()?);
    if meta.input.peek(syn::Token![::]) {
        return Err(meta.error("write only the name of the constant, such as `kind = TIMEOUT`"));
    }
    Ok(())
}

fn set_flag(flag: &mut bool, meta: &ParseNestedMeta<'_>) -> Result<()> {
    if *flag {
        return Err(meta.error("duplicate key"));
    }
    if !meta.input.is_empty() && !meta.input.peek(syn::Token![,]) {
        return Err(meta.error("this key takes no value"));
    }
    *flag = true;
    Ok(())
}

fn integer(expression: &Expr) -> Option<i32> {
    fn wide(expression: &Expr) -> Option<i64> {
        match expression {
            Expr::Lit(ExprLit {
                lit: Lit::Int(literal),
                ..
            }) => literal.base10_parse().ok(),
            Expr::Unary(unary) if matches!(unary.op, UnOp::Neg(_)) => {
                wide(&unary.expr)?.checked_neg()
            }
            Expr::Group(group) => wide(&group.expr), // passed through a `macro_rules!`
            _ => None,
        }
    }
    wide(expression)?.try_into().ok()
}

/// Returns the first paragraph of a doc comment as a single line, without the trailing period.
fn summary(attributes: &[Attribute]) -> Option<String> {
    let mut text = String::new();
    for attribute in attributes
        .iter()
        .filter(|attribute| attribute.path().is_ident("doc"))
    {
        let value = attribute.meta.require_name_value().map(|doc| &doc.value);
        if let Ok(Expr::Lit(ExprLit {
            lit: Lit::Str(line),
            ..
        })) = value
        {
            text = text + &line.value() + "\n";
        }
    }
    let lines = text
        .lines()
        .map(str::trim)
        .skip_while(|line| line.is_empty());
    let paragraph = lines
        .take_while(|line| !line.is_empty())
        .collect::<Vec<_>>()
        .join(" ");
    let message = paragraph.trim_end_matches(['.', ' ']);
    (!message.is_empty()).then(|| message.to_owned())
}

/// Derives the message of an undocumented variant from its name: `DryRun` becomes `dry run`.
fn words(name: &str) -> String {
    let mut text = String::new();
    let mut previous = ' ';
    for c in name.chars() {
        if c.is_ascii_uppercase() && previous.is_ascii_lowercase() {
            text.push(' ');
        }
        text.push(c.to_ascii_lowercase());
        previous = c;
    }
    text
}

#[cfg(test)]
mod tests {
    /// Returns the error messages for a declaration.
    fn errors(source: &str) -> Vec<String> {
        let input = syn::parse_str(source).expect("valid Rust");
        super::declaration(&input)
            .err()
            .into_iter()
            .flatten()
            .map(|error| error.to_string())
            .collect()
    }

    #[test]
    fn an_invalid_domain_is_rejected_with_a_remedy() {
        for (attribute, expected) in [
            ("", "needs a domain number and a name"),
            ("#[derrno(transparent)]", "on a variant"),
            (
                "#[derrno(domain = 0x81)]",
                "needs a domain number and a name",
            ),
            (
                "#[derrno(domain = 17, name = \"pump\")]",
                "from 0x80 to 0xff",
            ),
            (
                "#[derrno(domain = 0x100, name = \"pump\")]",
                "from 0x80 to 0xff",
            ),
            (
                "#[derrno(domain = 0x81, name = \"Pump\")]",
                "lower-case letters",
            ),
            (
                "#[derrno(domain = 0x81, name = \"\")]",
                "lower-case letters",
            ),
            (
                "#[derrno(domain = 0x81, name = \"pump\", domain = 0x82)]",
                "duplicate key",
            ),
            (
                "#[derrno(number = 0x81)]",
                "use `domain`, `name` or `origin`",
            ),
        ] {
            let errors = errors(&format!(
                "{attribute} enum E {{ #[derrno(kind = IO)] A = 1 }}"
            ));
            assert!(
                matches!(&errors[..], [error] if error.contains(expected)),
                "{attribute}: {errors:?}"
            );
        }
        for item in ["struct E;", "enum E {}"] {
            assert!(errors(item)[0].contains("an enum with variants"), "{item}");
        }
    }

    #[test]
    fn every_invalid_variant_is_reported() {
        let long = format!(
            "#[doc = \"{}\"] #[derrno(kind = IO)] A = 1",
            "x".repeat(201)
        );
        let (variants, expected): (Vec<&str>, Vec<&str>) = [
            ("A = 1", "`A` needs a kind"),
            ("#[derrno(kind = IO)] A", "`A` needs an explicit number"),
            ("#[derrno(kind = IO)] A = 1 + 1", "integer literal"),
            ("#[derrno(kind = IO)] A = 0x8000_0000", "fits in an `i32`"),
            (
                "#[derrno(kind = IO, color = RED)] A = 1",
                "use `kind`, `advice`",
            ),
            ("#[derrno(kind = IO, kind = BUSY)] A = 1", "duplicate key"),
            (
                "#[derrno(kind = Kind::IO)] A = 1",
                "only the name of the constant",
            ),
            (
                "#[doc = \"above 80 \u{b0}C\"] #[derrno(kind = IO)] A = 1",
                "printable ASCII",
            ),
            (
                "#[derrno(kind = IO)] A(#[derrno(omit)] u8) = 1",
                "only `skip`",
            ),
            (
                "#[derrno(kind = IO)] A { \u{e9}tat: u8 } = 1",
                "must be ASCII",
            ),
            ("A(#[derrno(instance, skip)] u8)", "cannot be skipped"),
            (
                "A(#[derrno(skip)] #[derrno(instance)] u8)",
                "cannot be skipped",
            ),
            (
                "A(#[derrno(instance)] u8, #[derrno(instance)] u8)",
                "only one instance",
            ),
            ("A(#[derrno(instance)] u16)", "the type `u8`"),
            ("A(#[derrno(instance)] i8)", "the type `u8`"),
            ("A(#[derrno(instance)] Door)", "the type `u8`"),
            (
                "#[derrno(transparent)] A(#[derrno(instance)] E)",
                "the instance of the error that it wraps",
            ),
            ("A(E)", "or `#[derrno(transparent)]`"),
            ("#[derrno(transparent)] A", "exactly one field"),
            ("#[derrno(transparent)] A(E, u8)", "exactly one field"),
            (
                "#[derrno(transparent)] A(E, #[derrno(skip)] u8)",
                "exactly one field",
            ),
            (
                "#[derrno(transparent)] A(#[derrno(skip)] E)",
                "cannot be skipped",
            ),
            (
                "#[derrno(transparent, kind = IO)] A(E)",
                "the verdict of its field",
            ),
            (
                "#[derrno(severity = FATAL)] #[derrno(transparent)] A(E)",
                "the verdict of its field",
            ),
            ("#[derrno(transparent = true)] A(E)", "takes no value"),
            ("#[derrno(transparent, transparent)] A(E)", "duplicate key"),
            ("A(#[derrno(transparent)] E)", "on a variant"),
            (&long, "more than 200 bytes"),
        ]
        .into_iter()
        .unzip();
        let errors = errors(&format!(
            "#[derrno(domain = 0x81, name = \"pump\")] enum E {{ {} }}",
            variants.join(",")
        ));
        assert_eq!(errors.len(), expected.len(), "{errors:?}");
        for (error, expected) in errors.iter().zip(expected) {
            assert!(error.contains(expected), "{error}");
        }
    }
}
