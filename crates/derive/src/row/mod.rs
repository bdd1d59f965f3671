//! `#[derive(Row)]` and `#[derive(Redacted)]`. The `codec` module of `holdfast-base` documents their
//! attributes and defines the traits that the generated code implements.

mod expand;
mod model;
pub mod redacted;
#[cfg(test)]
mod tests;

use proc_macro2::TokenStream;
use syn::{DeriveInput, Error, Result};

use model::{Format, Model};

/// Implements the codec traits for each format that the type's attributes name.
pub fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let mut models = Vec::new();
    for format in [Format::Store, Format::Peer] {
        models.extend(Model::parse(input, format)?);
    }
    let Some(first) = models.first() else {
        return Err(Error::new_spanned(&input.ident, "expected `store`, `peer` or `row` attributes"));
    };
    // An enum without fields holds no text, so its ordinary `Debug` output is safe.
    let ident = &input.ident;
    let redact = first.is_numeric_enum().then(|| quote::quote!(crate::codec::not_redacted!(#ident);));
    Ok(models.iter().map(expand::trait_impls).chain(redact).collect())
}
