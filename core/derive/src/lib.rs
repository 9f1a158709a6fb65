//! The derive macro of `derrno`. Enable that crate's feature `derive` instead of depending on this one.
#![forbid(unsafe_code)]

mod emit;
mod parse;

/// This macro is available as `derrno::ToCode` with the feature `derive`.
#[proc_macro_derive(ToCode, attributes(derrno))]
pub fn derive_to_code(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let input = syn::parse_macro_input!(input as syn::DeriveInput);
    match parse::domain(&input) {
        Ok(domain) => emit::items(&input, &domain).into(),
        Err(error) => error.into_compile_error().into(),
    }
}
