//! `#[derive(Redacted)]`: a `Debug` implementation that formats every field through `codec::Redact`.

use proc_macro2::{Span, TokenStream};
use quote::{format_ident, quote};
use syn::{Data, DeriveInput, Error, Fields, Ident, Member, Result};

/// Implements `Debug` and `Redact`.
pub fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let ident = &input.ident;
    let arms = match &input.data {
        Data::Struct(data) => match_arm(&quote!(Self), ident, &data.fields)?,
        Data::Enum(data) => {
            let arms = data.variants.iter().map(|variant| {
                let name = &variant.ident;
                match_arm(&quote!(Self::#name), name, &variant.fields)
            });
            arms.collect::<Result<_>>()?
        }
        Data::Union(_) => return Err(Error::new_spanned(ident, "expected a struct or an enum")),
    };
    Ok(quote! {
        impl std::fmt::Debug for #ident {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                match self { #arms }
            }
        }
        crate::codec::not_redacted!(#ident);
    })
}

fn match_arm(path: &TokenStream, name: &Ident, fields: &Fields) -> Result<TokenStream> {
    let mut bindings = Vec::new();
    let mut calls = Vec::new();
    for (field, member) in fields.iter().zip(fields.members()) {
        let binding = format_ident!("field_{}", member, span = Span::call_site());
        let mut value = quote!(&crate::codec::Redacting(#binding));
        if let Some(attribute) = field.attrs.iter().find(|attribute| attribute.path().is_ident("show")) {
            attribute.meta.require_path_only()?;
            value = quote!(#binding);
        }
        calls.push(match &member {
            Member::Named(name) => quote!(.field(stringify!(#name), #value)),
            Member::Unnamed(_) => quote!(.field(#value)),
        });
        bindings.push(quote!(#member: #binding));
    }
    let builder = if matches!(fields, Fields::Named(_)) { quote!(debug_struct) } else { quote!(debug_tuple) };
    Ok(quote!(#path { #(#bindings),* } => f.#builder(stringify!(#name)) #(#calls)* .finish(),))
}
