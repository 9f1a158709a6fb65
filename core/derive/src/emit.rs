//! Generates the items for an error enum.

use proc_macro2::TokenStream;
use quote::{format_ident, quote, quote_spanned};
use syn::{DeriveInput, Generics, Ident, parse_quote};

use crate::fields::{self, Field};
use crate::parse::{Declaration, Domain, OVERRIDES, Row, Transparent};

pub(crate) fn items(input: &DeriveInput, declaration: &Declaration) -> TokenStream {
    let ident = &input.ident;
    let constants = verdict_constants(declaration.rows());
    let verdicts = declaration.rows().iter().map(verdict);
    // The fields of a generic enum are checked where it is logged, and any others right here.
    let check_fields = (input.generics.params.is_empty())
        .then(|| quote!(const _: usize = <#ident as ::derrno::ToStatus>::FIELD_WORDS;));
    let table =
        (declaration.domain.as_ref()).map(|domain| table(input, domain, &declaration.transparent));
    let to_status = to_status(input, declaration);
    quote! {
        #[allow(deprecated)]
        const _: () = {
            #check_fields
            #(const #constants: ::derrno::Verdict = #verdicts;)*
            #table
            #to_status
        };
    }
}

/// Returns the names of the constants that hold the verdicts of the rows.
fn verdict_constants(rows: &[Row]) -> Vec<Ident> {
    (0..rows.len())
        .map(|i| format_ident!("__DERRNO_VERDICT_{i}"))
        .collect()
}

/// Generates the items that describe the enum's own codes.
fn table(input: &DeriveInput, domain: &Domain, transparent: &[Transparent]) -> TokenStream {
    let Domain { number, name, rows } = domain;
    let ident = &input.ident;
    let (generics, arguments, bounds) = input.generics.split_for_impl();

    let (variants, names, messages): (Vec<_>, Vec<_>, Vec<_>) = (rows.iter())
        .map(|row| (&row.variant, &row.name, &row.message))
        .chain(
            transparent
                .iter()
                .map(|each| (&each.variant, &each.name, &each.message)),
        )
        .collect();
    let declared = rows
        .iter()
        .zip(verdict_constants(rows))
        .map(|(row, verdict)| {
            let (native, name, message) = (row.native, &row.name, &row.message);
            quote!(::derrno::internal::declare::row(#native, #name, #verdict, #message))
        });

    let c_source = format!("enum {ident}\0");
    let csv = csv(domain);
    let section = section(&csv);
    let taken = format!(
        "`{}` is the name of a built-in domain; choose another name",
        name.value()
    );
    let check_name = quote_spanned! {name.span()=>
        const _: () = ::core::assert!(!::derrno::internal::declare::is_builtin(#name), #taken);
    };

    quote! {
        #check_name

        #[allow(dead_code)]
        impl #generics #ident #arguments #bounds {
            /// The domain that these codes belong to.
            pub const DOMAIN: ::derrno::Domain = ::derrno::Domain::new(#number);

            /// The table of these codes in the CSV format that `derrno --table` reads.
            pub const CSV: &'static str = #csv;

            /// Returns the name of the variant. Calling this method links all names into the
            /// program.
            pub const fn name(&self) -> &'static str {
                match *self { #(Self::#variants { .. } => #names,)* }
            }

            /// Returns the message for the variant. Calling this method links all messages into
            /// the program.
            pub const fn message(&self) -> &'static str {
                match *self { #(Self::#variants { .. } => #messages,)* }
            }

            /// Returns the table of these codes. Calling this function links all names and
            /// messages into the program.
            pub fn table() -> &'static ::derrno::Table {
                static TABLE: ::derrno::Table = ::derrno::internal::declare::table(
                    ::derrno::Domain::new(#number),
                    #name,
                    #c_source,
                    &[#(#declared),*],
                );
                &TABLE
            }
        }

        #section
    }
}

/// Generates the implementation of `ToStatus`.
fn to_status(input: &DeriveInput, declaration: &Declaration) -> TokenStream {
    let ident = &input.ident;
    let bounded = with_field_bounds(&input.generics, declaration);
    let (generics, arguments, bounds) = bounded.split_for_impl();

    let rows = declaration.rows();
    let variants: Vec<_> = rows.iter().map(|row| &row.variant).collect();
    let constants = verdict_constants(rows);
    let field_arms = rows
        .iter()
        .map(|row| fields::arm(&row.variant, &row.fields));

    // For each transparent variant: a pattern that binds `__error`, and that error's implementation.
    let (patterns, inner): (Vec<_>, Vec<_>) = (declaration.transparent.iter())
        .map(|each| {
            let (variant, member, ty) = (&each.variant, &each.member, &each.ty);
            let pattern = quote!(Self::#variant { #member: __error });
            (pattern, quote!(<#ty as ::derrno::ToStatus>))
        })
        .collect();
    let words = (rows.iter().filter(|row| !row.fields.is_empty()))
        .map(|row| fields::words(&row.variant, &row.fields))
        .chain(inner.iter().map(|inner| quote!(#inner::FIELD_WORDS)));

    let code = if let Some(Domain { number, .. }) = &declaration.domain {
        let natives = rows.iter().map(|row| row.native);
        quote! {
            let native = match self {
                #(#patterns => return #inner::code(__error),)*
                #(Self::#variants { .. } => #natives,)*
            };
            ::derrno::Code::new(::derrno::Domain::new(#number), native)
        }
    } else {
        quote!(match self { #(#patterns => #inner::code(__error),)* })
    };
    let own_arm = |value| (!rows.is_empty()).then(|| quote!(_ => #value));
    let instances: Vec<_> = (rows.iter())
        .filter_map(|row| fields::instance_pattern(&row.variant, &row.fields))
        .collect();
    let with_instance = (!instances.is_empty()).then(|| {
        let others = (instances.len() < rows.len() + patterns.len()).then(|| quote!(_ => 0));
        quote!(.with_context_number(match self { #(#instances => *__instance as u16,)* #others }))
    });
    let own_status = own_arm(quote!(
        ::derrno::Status::from_code(::derrno::ToStatus::code(self)) #with_instance
    ));
    let own_delay = own_arm(quote!(::core::option::Option::None));
    // A call would hide the domain of a wrapped `Status`, and so link every table.
    let always = (!patterns.is_empty()).then(|| quote!((always)));

    quote! {
        #[automatically_derived]
        impl #generics ::derrno::ToStatus for #ident #arguments #bounds {
            const FIELD_WORDS: usize = {
                let most = 0;
                #(
                    let words = #words;
                    let most = if words > most { words } else { most };
                )*
                most
            };

            #[inline]
            fn append_fields(&self, __args: ::derrno::log::Args) -> ::derrno::log::Args {
                match self { #(#patterns => #inner::append_fields(__error, __args),)* #(#field_arms)* }
            }

            #[inline]
            fn code(&self) -> ::derrno::Code {
                #code
            }

            #[inline]
            fn status(&self) -> ::derrno::Status {
                match self { #(#patterns => #inner::status(__error),)* #own_status }
            }

            #[inline #always]
            fn verdict(&self) -> ::derrno::Verdict {
                match self {
                    #(#patterns => #inner::verdict(__error),)*
                    #(Self::#variants { .. } => #constants,)*
                }
            }

            #[inline]
            fn retry_after(&self) -> ::core::option::Option<::core::time::Duration> {
                match self { #(#patterns => #inner::retry_after(__error),)* #own_delay }
            }
        }
    }
}

/// Adds a bound for each error that a generic enum wraps.
fn with_field_bounds(generics: &Generics, declaration: &Declaration) -> Generics {
    let mut generics = generics.clone();
    if !generics.params.is_empty() {
        let bounds = &mut generics.make_where_clause().predicates;
        let fields = declaration.rows().iter().flat_map(|row| &row.fields);
        for ty in fields.filter_map(Field::wrapped) {
            bounds.push(parse_quote!(#ty: ::derrno::internal::fields::Wrapped));
        }
        for Transparent { ty, .. } in &declaration.transparent {
            bounds.push(parse_quote!(#ty: ::derrno::ToStatus));
        }
    }
    generics
}

/// Generates the verdict expression for a variant. The identifiers keep their spans, so the
/// compiler reports an unknown constant at the attribute and suggests similar names.
fn verdict(row: &Row) -> TokenStream {
    let kind = &row.kind;
    let overrides = OVERRIDES
        .iter()
        .zip(&row.overrides)
        .filter_map(|(key, value)| {
            let value = value.as_ref()?;
            let method = format_ident!("with_{key}");
            let type_name = format_ident!("{}{}", key[..1].to_ascii_uppercase(), &key[1..]);
            Some(quote!(.#method(::derrno::#type_name::#value)))
        });
    quote!(::derrno::Verdict::from_kind(::derrno::Kind::#kind) #(#overrides)*)
}

fn csv(domain: &Domain) -> String {
    let mut text = format!(
        "domain,domain_number,native,name,kind,{},fields,message\n",
        OVERRIDES.join(",")
    );
    for row in &domain.rows {
        let word = |constant: Option<&Ident>| {
            constant.map_or(String::new(), |c| c.to_string().to_ascii_lowercase())
        };
        text += &format!(
            "{},{:#04x},{},{},{},{},{},\"{}\"\n",
            domain.name.value(),
            domain.number,
            row.native,
            row.name,
            word(Some(&row.kind)),
            row.overrides
                .each_ref()
                .map(|value| word(value.as_ref()))
                .join(","),
            fields::cell(&row.fields),
            row.message.replace('"', "\"\""),
        );
    }
    text
}

/// Appends the table and a NUL to the ELF section `.derrno`.
///
/// `#[link_section]` would create a loadable section, unless a linker script says otherwise. A
/// section declared in assembly without flags is never loaded, and linkers retain it by default.
fn section(csv: &str) -> TokenStream {
    let escape = |byte: u8| match byte {
        b' ' | b',' | b'_' | b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' => {
            char::from(byte).to_string()
        }
        _ => format!("\\{byte:03o}"),
    };
    let escaped: String = csv.bytes().map(escape).collect();
    let assembly = format!(".pushsection .derrno,\"\"\n.asciz \"{escaped}\"\n.popsection");
    quote! {
        // The ELF targets on which `global_asm!` is stable.
        #[cfg(all(
            any(
                target_os = "none", target_os = "espidf", target_os = "nuttx", target_os = "rtems",
                target_os = "linux", target_os = "android", target_os = "freebsd",
            ),
            any(
                target_arch = "arm", target_arch = "aarch64", target_arch = "riscv32", target_arch = "riscv64",
                target_arch = "x86", target_arch = "x86_64",
            ),
        ))]
        mod __derrno_section {
            ::core::arch::global_asm!(#assembly);

            // Forces the linker to include this module's object file from a library, even if it is
            // otherwise unreferenced.
            #[used]
            static KEEP: [u8; 0] = [];
        }
    }
}
