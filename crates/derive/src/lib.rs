//! Derive macros of Holdfast. The generated code refers to `crate::codec` and `crate::center`.
//!
//! It has no workspace dependencies. Start at `row/`.

mod row;
mod section;

/// Encodes and decodes a type as numbered fields. The `codec` module documents the attributes.
#[proc_macro_derive(Row, attributes(row, store, peer))]
pub fn derive_row(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    row::derive(&syn::parse_macro_input!(input)).unwrap_or_else(syn::Error::into_compile_error).into()
}

/// Implements `Debug` without user text. The `codec` module documents the attribute.
#[proc_macro_derive(Redacted, attributes(show))]
pub fn derive_redacted(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    row::redacted::derive(&syn::parse_macro_input!(input))
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Declares a table of `center.toml`. The `center::reader` module documents the attributes.
#[proc_macro_derive(Section, attributes(section, key))]
pub fn derive_section(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    section::derive(&syn::parse_macro_input!(input)).unwrap_or_else(syn::Error::into_compile_error).into()
}
