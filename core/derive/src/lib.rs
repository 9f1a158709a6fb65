//! The derive macro for `derrno`. Enable derrno's `derive` feature instead of depending on this
//! crate directly.
#![forbid(unsafe_code)]

mod emit;
mod fields;
mod parse;

/// This macro is available as `derrno::ToStatus` with the `derive` feature.
#[proc_macro_derive(ToStatus, attributes(derrno))]
pub fn derive_to_code(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let input = syn::parse_macro_input!(input as syn::DeriveInput);
    match parse::declaration(&input) {
        Ok(declaration) => emit::items(&input, &declaration).into(),
        Err(error) => error.into_compile_error().into(),
    }
}
