//! Generates the code that logs the fields of a variant, and the names that the host prints.

use proc_macro2::TokenStream;
use quote::{format_ident, quote, quote_spanned};
use syn::ext::IdentExt;
use syn::spanned::Spanned;
use syn::{Error, GenericArgument, Ident, Member, Path, PathArguments, Result, Type};

/// A field that is logged.
pub(crate) struct Field {
    member: Member,
    name: String,
    encoding: Encoding,
}

enum Encoding {
    Word,
    /// The low word, and then the high word.
    TwoWords {
        is_signed: bool,
    },
    Wrapped(Box<Type>),
    /// The context of the status, instead of an argument.
    Instance,
}

/// Returns the name of a type that is written as one identifier.
fn type_name(ty: &Type) -> Option<String> {
    match ty {
        Type::Group(group) => type_name(&group.elem), // from a `macro_rules!`
        Type::Path(path) => path.path.get_ident().map(Ident::to_string),
        _ => None,
    }
}

impl Encoding {
    /// The table is written before types are resolved, so integers are recognized by name. The
    /// compiler checks that any other type has a code.
    fn of(ty: &Type) -> Encoding {
        match type_name(ty).as_deref() {
            Some("bool" | "u8" | "u16" | "u32" | "usize") => Encoding::Word,
            Some("i8" | "i16" | "i32" | "isize") => Encoding::Word,
            Some("u64") => Encoding::TwoWords { is_signed: false },
            Some("i64") => Encoding::TwoWords { is_signed: true },
            _ => Encoding::Wrapped(Box::new(ty.clone())),
        }
    }
}

impl Field {
    /// Describes the field at `index` in a variant that has `count` fields.
    pub(crate) fn new(
        field: &syn::Field,
        index: usize,
        count: usize,
        is_instance: bool,
    ) -> Result<Field> {
        let encoding = match (is_instance, type_name(&field.ty).as_deref()) {
            (false, _) => Encoding::of(&field.ty),
            (true, Some("u8")) => Encoding::Instance,
            (true, _) => {
                let message = "an instance must have the type `u8`, written without an alias";
                return Err(Error::new_spanned(&field.ty, message));
            }
        };
        let stem = match encoding {
            Encoding::Wrapped(_) => "source",
            Encoding::Instance => "instance",
            _ => "value",
        };
        let (member, name) = match &field.ident {
            Some(ident) => (ident.clone().into(), ident.unraw().to_string()),
            None if count == 1 => (index.into(), stem.to_owned()),
            None => (index.into(), format!("{stem}{index}")),
        };
        if !name.is_ascii() {
            return Err(Error::new_spanned(
                field,
                "the name of a logged field must be ASCII",
            ));
        }
        Ok(Field {
            member,
            name,
            encoding,
        })
    }

    pub(crate) fn is_instance(&self) -> bool {
        matches!(self.encoding, Encoding::Instance)
    }

    /// Returns the type of a wrapped error.
    pub(crate) fn wrapped(&self) -> Option<&Type> {
        match &self.encoding {
            Encoding::Wrapped(ty) => Some(ty),
            _ => None,
        }
    }
}

/// Returns whether a field of this type could hold an error. Types are not resolved yet, so that is
/// true of everything except the standard types for plain data, and containers of them.
pub(crate) fn may_be_error(ty: &Type) -> bool {
    const UNLOGGED_DATA: [&str; 8] = [
        "u128", "i128", "f32", "f64", "char", "str", "String", "Duration",
    ];
    const CONTAINERS: [&str; 2] = ["Option", "Vec"];
    let is_in = |names: &[&str], path: &Path| {
        (path.segments.last()).is_some_and(|last| names.iter().any(|name| last.ident == name))
    };
    match ty {
        Type::Group(group) => may_be_error(&group.elem),
        Type::Reference(reference) => may_be_error(&reference.elem),
        Type::Array(array) => may_be_error(&array.elem),
        Type::Slice(slice) => may_be_error(&slice.elem),
        Type::Path(ty) if is_in(&UNLOGGED_DATA, &ty.path) => false,
        Type::Path(ty) if is_in(&CONTAINERS, &ty.path) => {
            element(&ty.path).is_none_or(may_be_error)
        }
        _ => matches!(Encoding::of(ty), Encoding::Wrapped(_)),
    }
}

/// Returns the `T` of a type such as `Vec<T>` or `heapless::Vec<T, N>`.
fn element(path: &Path) -> Option<&Type> {
    let PathArguments::AngleBracketed(generics) = &path.segments.last()?.arguments else {
        return None;
    };
    match generics.args.first()? {
        GenericArgument::Type(ty) => Some(ty),
        _ => None,
    }
}

/// Returns the `fields` cell of the table.
pub(crate) fn cell(fields: &[Field]) -> String {
    let entry = |Field { name, encoding, .. }: &Field| match encoding {
        Encoding::Word => name.clone(),
        Encoding::TwoWords { is_signed: false } => format!("{name}:u64"),
        Encoding::TwoWords { is_signed: true } => format!("{name}:i64"),
        Encoding::Wrapped(_) => format!("{name}:code"),
        Encoding::Instance => format!("{name}:instance"),
    };
    fields.iter().map(entry).collect::<Vec<_>>().join(" ")
}

/// Generates a constant expression for the number of words in a variant. Evaluating it fails if
/// they do not fit in a record.
pub(crate) fn words(variant: &Ident, fields: &[Field]) -> TokenStream {
    let sizes = fields.iter().map(|field| match &field.encoding {
        Encoding::Instance => quote!(0),
        Encoding::Word => quote!(1),
        Encoding::TwoWords { .. } => quote!(2),
        Encoding::Wrapped(ty) => {
            quote_spanned!(ty.span()=> <#ty as ::derrno::internal::fields::Wrapped>::WORDS)
        }
    });
    let message = format!(
        "the fields of `{variant}` do not fit in the 4 arguments of a record (a 64-bit integer or \
         a wrapped error takes 2); mark some with `#[derrno(skip)]`"
    );
    quote!({
        let words: usize = #(#sizes)+*;
        ::core::assert!(words <= ::derrno::log::MAX_ARGS, #message);
        words
    })
}

/// Generates the `match` arm that appends a variant's fields to `__args`.
pub(crate) fn arm(variant: &Ident, fields: &[Field]) -> TokenStream {
    let members = fields.iter().map(|field| &field.member);
    let values: Vec<_> = (0..fields.len())
        .map(|i| format_ident!("__value{i}"))
        .collect();
    let mut args = quote!(__args);
    for (field, value) in fields.iter().zip(&values) {
        args = match &field.encoding {
            Encoding::Instance => args,
            Encoding::Word => quote!(#args.with(*#value)),
            Encoding::TwoWords { .. } => {
                quote!(#args.with(*#value as u32).with((*#value >> 32) as u32))
            }
            Encoding::Wrapped(ty) => {
                quote!(<#ty as ::derrno::internal::fields::Wrapped>::append(#value, #args))
            }
        };
    }
    quote!(Self::#variant { #(#members: #values,)* .. } => #args,)
}

/// Generates the pattern that binds a variant's instance to `__instance`, if it has one.
pub(crate) fn instance_pattern(variant: &Ident, fields: &[Field]) -> Option<TokenStream> {
    let member = &fields.iter().find(|field| field.is_instance())?.member;
    Some(quote!(Self::#variant { #member: __instance, .. }))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_named_capacity_is_not_an_error() {
        for (ty, expected) in [
            ("heapless::String<N>", false),
            ("heapless::Vec<u8, N>", false),
            ("heapless::Vec<E, N>", true),
        ] {
            let parsed = syn::parse_str(ty).expect("a type");
            assert_eq!(super::may_be_error(&parsed), expected, "{ty}");
        }
    }
}
