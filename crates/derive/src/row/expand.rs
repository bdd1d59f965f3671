//! Generates the implementations of `Row`, `Field` and `Kinds` for one format.

use proc_macro2::TokenStream;
use quote::quote;

use super::model::{Field, Format, Model, Shape};

/// The trait implementations for one model.
pub fn trait_impls(model: &Model) -> TokenStream {
    let format = match model.format {
        Format::Store => quote!(crate::codec::Store),
        Format::Peer => quote!(crate::codec::Peer),
    };
    let generator = Generator { model, format_type: format };
    let kinds = model.is_enum.then(|| generator.kinds_impl());
    let main = if model.is_numeric_enum() { generator.numeric_enum_impl() } else { generator.row_impl() };
    quote!(#kinds #main)
}

struct Generator<'a> {
    model: &'a Model,
    format_type: TokenStream,
}

fn encoded_fields(shape: &Shape) -> impl Iterator<Item = &Field> {
    shape.fields.iter().filter(|field| field.options.skipped_value.is_none())
}

const fn has_custom_codec(field: &Field) -> bool {
    field.options.put.is_some() && field.options.get.is_some()
}

impl Generator<'_> {
    fn numeric_enum_impl(&self) -> TokenStream {
        let ident = &self.model.ident;
        let format = &self.format_type;
        let read = self.read_variant(&quote!(key));
        let level = self.level_fn();
        quote! {
            impl crate::codec::Field<#format> for #ident {
                fn put(&self, row: &mut crate::codec::Writer<'_, #format>, key: u64) {
                    row.u64(key, crate::codec::Kinds::<#format>::kind(self));
                }
                fn get(row: &crate::codec::Fields<'_, #format>, key: u64) -> crate::codec::Decoded<Self> {
                    #read
                }
                #level
            }
        }
    }

    fn row_impl(&self) -> TokenStream {
        let ident = &self.model.ident;
        let format = &self.format_type;
        let (write, read) = if let Some(tag) = self.model.options.tag {
            let write = quote! {
                row.u64(#tag, crate::codec::Kinds::<#format>::kind(self));
                crate::codec::Kinds::<#format>::write_fields(self, row);
            };
            (write, self.read_variant(&quote!(#tag)))
        } else {
            let values = self.model.shapes.iter().map(Self::read);
            (self.write_fields(), quote!(#(#values)*))
        };
        let keys = self.keys_expr();
        let level = self.level_fn();
        quote! {
            impl crate::codec::Row<#format> for #ident {
                const KEYS: crate::codec::Keys = #keys;
                fn write(&self, row: &mut crate::codec::Writer<'_, #format>) {
                    #write
                }
                fn read(row: &crate::codec::Fields<'_, #format>) -> crate::codec::Decoded<Self> {
                    #read
                }
                #level
            }
            // Evaluates the constant, so that overlapping keys fail `cargo check`.
            const _: crate::codec::Keys = <#ident as crate::codec::Row<#format>>::KEYS;
            crate::codec::nested!(#format: #ident);
        }
    }

    fn kinds_impl(&self) -> TokenStream {
        let ident = &self.model.ident;
        let format = &self.format_type;
        let shapes = &self.model.shapes;
        let numbers: Vec<_> = shapes.iter().map(|shape| shape.options.number).collect();
        let names = shapes.iter().map(|shape| shape.ident.to_string());
        let paths = shapes.iter().map(|shape| &shape.path);
        let write_fields = self.write_fields();
        quote! {
            impl crate::codec::Kinds<#format> for #ident {
                const KINDS: &'static [(u64, &'static str)] = &[#((#numbers, #names)),*];
                fn kind(&self) -> u64 {
                    match self { #(#paths { .. } => #numbers,)* }
                }
                fn write_fields(&self, row: &mut crate::codec::Writer<'_, #format>) {
                    #write_fields
                }
            }
        }
    }

    /// A `match self` with every encoded field bound.
    fn match_shapes(&self, body: impl Fn(&Shape) -> TokenStream) -> TokenStream {
        let arms = self.model.shapes.iter().map(|shape| {
            let path = &shape.path;
            let body = body(shape);
            let bindings =
                encoded_fields(shape).map(|Field { member, binding, .. }| quote!(#member: #binding));
            quote!(#path { #(#bindings,)* .. } => { #body })
        });
        quote!(match self { #(#arms)* })
    }

    fn write_fields(&self) -> TokenStream {
        self.match_shapes(|shape| encoded_fields(shape).map(Self::write_field).collect())
    }

    fn write_field(field: &Field) -> TokenStream {
        let Field { binding, options, .. } = field;
        let key = options.number;
        match &options.put {
            Some(put) => quote!(#put(#binding, row, #key);),
            None if options.flatten && field.option_inner_type().is_some() => {
                quote!(if let Some(value) = #binding { row.flatten(value); })
            }
            None if options.flatten => quote!(row.flatten(#binding);),
            None if options.default || options.level.is_some() => {
                quote!(if !crate::codec::is_default(#binding) { row.put(#key, #binding); })
            }
            None => quote!(row.put(#key, #binding);),
        }
    }

    fn read_variant(&self, tag: &TokenStream) -> TokenStream {
        let arms =
            self.model.shapes.iter().filter(|shape| shape.options.skipped_value.is_none()).map(|shape| {
                let number = shape.options.number;
                let value = Self::read(shape);
                quote!(#number => #value,)
            });
        quote! {
            match row.get::<u64>(#tag)? {
                #(#arms)*
                value => Err(crate::codec::DecodeError::Unknown { field: #tag, value }),
            }
        }
    }

    fn read(shape: &Shape) -> TokenStream {
        let fields = shape.fields.iter().map(|field| {
            let Field { member, options, .. } = field;
            let key = options.number;
            let value = match (&options.skipped_value, &options.get) {
                (Some(value), _) => quote!(#value),
                (None, Some(get)) => quote!(#get(row, #key)?),
                (None, None) if options.flatten && field.option_inner_type().is_some() => {
                    quote!(if row.has(#key) { Some(row.flatten()?) } else { None })
                }
                (None, None) if options.flatten => quote!(row.flatten()?),
                (None, None) if options.default || options.level.is_some() => {
                    quote!(row.get_or_default(#key)?)
                }
                (None, None) => quote!(row.get(#key)?),
            };
            quote!(#member: #value)
        });
        let path = &shape.path;
        quote!(Ok(#path { #(#fields),* }))
    }

    fn level_fn(&self) -> TokenStream {
        let format = &self.format_type;
        let of_field = |field: &Field| {
            let binding = &field.binding;
            let of_value = quote!(crate::codec::Field::<#format>::level(#binding));
            match field.options.level {
                Some(level) => {
                    quote!(if crate::codec::is_default(#binding) { 0 } else { #of_value.max(#level) })
                }
                None if field.options.flatten && field.option_inner_type().is_some() => {
                    quote!(#binding.as_ref().map_or(0, crate::codec::Row::<#format>::level))
                }
                None if field.options.flatten => quote!(crate::codec::Row::<#format>::level(#binding)),
                None if has_custom_codec(field) => quote!(0),
                None => of_value,
            }
        };
        let body = self.match_shapes(|shape| {
            let level = shape.options.level.unwrap_or(0);
            let fields = encoded_fields(shape).map(of_field);
            quote!(#level #(.max(#fields))*)
        });
        quote!(fn level(&self) -> u32 { #body })
    }

    fn keys_expr(&self) -> TokenStream {
        let format = &self.format_type;
        let fixed = self.model.options.reserved.iter().chain(&self.model.options.tag);
        let fixed = quote!(crate::codec::Keys::of(&[#(#fixed),*]));
        let shapes = self.model.shapes.iter().map(|shape| {
            let fields = encoded_fields(shape).map(|field| {
                let Field { member, ty, options, .. } = field;
                let key = options.number;
                let keys = if options.flatten {
                    let ty = field.option_inner_type().unwrap_or_else(|| quote!(#ty));
                    quote!(<#ty as crate::codec::Row<#format>>::KEYS)
                } else if has_custom_codec(field) {
                    quote!(crate::codec::Keys::range(#key, 1))
                } else {
                    quote!(crate::codec::Keys::range(#key, <#ty as crate::codec::Field<#format>>::WIDTH))
                };
                let message = format!("`{}.{}` overlaps another field number", shape.ident, quote!(#member));
                quote!(.disjoint_union(#keys, #message))
            });
            quote!(.union(#fixed #(#fields)*))
        });
        quote!(#fixed #(#shapes)*)
    }
}
