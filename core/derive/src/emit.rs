//! Generates the items of a domain.

use proc_macro2::TokenStream;
use quote::{format_ident, quote, quote_spanned};
use syn::DeriveInput;

use crate::fields::{self, Field};
use crate::parse::{Domain, OVERRIDES, Row};

pub(crate) fn items(input: &DeriveInput, domain: &Domain) -> TokenStream {
    let Domain { number, name, rows } = domain;
    let ident = &input.ident;
    let (generics, arguments, bounds) = input.generics.split_for_impl();

    let variants: Vec<_> = rows.iter().map(|row| &row.variant).collect();
    let natives: Vec<_> = rows.iter().map(|row| row.native).collect();
    let names: Vec<_> = rows.iter().map(|row| &row.name).collect();
    let messages: Vec<_> = rows.iter().map(|row| &row.message).collect();
    let constants: Vec<_> = (0..rows.len())
        .map(|i| format_ident!("__DERRNO_VERDICT_{i}"))
        .collect();
    let verdicts = rows.iter().map(verdict);

    let with_fields = || rows.iter().filter(|row| !row.fields.is_empty());
    let words = with_fields().map(|row| fields::words(&row.variant, &row.fields));
    let arms = rows
        .iter()
        .map(|row| fields::arm(&row.variant, &row.fields));
    // The fields of a generic enum are checked where it is logged, and any others right here.
    let mut bounded = input.generics.clone();
    let check_fields = if bounded.params.is_empty() {
        quote!(const _: usize = <#ident as ::derrno::ToStatus>::FIELD_WORDS;)
    } else {
        for ty in with_fields()
            .flat_map(|row| &row.fields)
            .filter_map(Field::wrapped)
        {
            let bound = syn::parse_quote!(#ty: ::derrno::internal::fields::Wrapped);
            bounded.make_where_clause().predicates.push(bound);
        }
        TokenStream::new()
    };
    let field_bounds = &bounded.where_clause;

    let source = format!("enum {ident}");
    let c_source = format!("{source}\0");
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
        #[allow(deprecated)]
        const _: () = {
            #check_name
            #check_fields
            #(const #constants: ::derrno::Verdict = #verdicts;)*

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
                        &[#(::derrno::internal::declare::row(#natives, #names, #constants, #messages)),*],
                    );
                    &TABLE
                }
            }

            #[automatically_derived]
            impl #generics ::derrno::ToStatus for #ident #arguments #field_bounds {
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
                    match self { #(#arms)* }
                }

                #[inline]
                fn code(&self) -> ::derrno::Code {
                    let native = match *self { #(Self::#variants { .. } => #natives,)* };
                    ::derrno::Code::new(::derrno::Domain::new(#number), native)
                }

                #[inline]
                fn status(&self) -> ::derrno::Status {
                    ::derrno::Status::from_code(::derrno::ToStatus::code(self))
                }

                #[inline]
                fn verdict(&self) -> ::derrno::Verdict {
                    match *self { #(Self::#variants { .. } => #constants,)* }
                }
            }

            #section
        };
    }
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
        let word = |constant: Option<&syn::Ident>| {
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
