//! `#[derive(Section)]`: implements `Section` and `Default` for a table of `center.toml`. The generated code
//! only builds a `Key` for each field and calls it. `crates/config/src/center/reader/mod.rs` documents the
//! attributes.

mod member;

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Data, DataEnum, DataStruct, DeriveInput, Error, Expr, Result};

use self::member::{FnBodies, Member, doc_summary};

#[derive(Default)]
struct SectionArgs {
    validate: bool,
    is_tag_required: bool,
    tag: Option<Expr>,
    select: Option<Expr>,
}

impl SectionArgs {
    fn parse(input: &DeriveInput) -> Result<Self> {
        let mut options = Self::default();
        for attribute in input.attrs.iter().filter(|attribute| attribute.path().is_ident("section")) {
            attribute.parse_nested_meta(|meta| {
                match meta.path.require_ident()?.to_string().as_str() {
                    "validate" => options.validate = true,
                    "required" => options.is_tag_required = true,
                    "tag" => options.tag = Some(meta.value()?.parse()?),
                    "select" => options.select = Some(meta.value()?.parse()?),
                    _ => return Err(meta.error("expected `validate`, `required`, `tag` or `select`")),
                }
                Ok(())
            })?;
        }
        Ok(options)
    }
}

/// Generates both implementations.
pub fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let options = SectionArgs::parse(input)?;
    let FnBodies { default, read, write, describe, visit_secrets } = match &input.data {
        Data::Struct(data) => struct_bodies(data)?,
        Data::Enum(data) => enum_bodies(input, data, &options)?,
        Data::Union(_) => return Err(Error::new_spanned(input, "a section is a struct or an enum")),
    };
    let name = &input.ident;
    let validate = options.validate.then(|| quote!(self.validate(table);));
    Ok(quote! {
        const _: () = {
            use crate::center::reader;

            impl Default for #name {
                fn default() -> Self { #default }
            }

            impl reader::Section for #name {
                fn read(&mut self, table: &mut reader::Table<'_>) { #read #validate }
                fn write(&self, keys: &mut reader::Keys) { #write }
                fn describe(info: &mut reader::TableInfo) { #describe }
                fn visit_secrets(&mut self, visitor: &mut reader::SecretVisitor<'_>) -> bool {
                    let mut usable = true;
                    #visit_secrets
                    usable
                }
            }
        };
    })
}

fn struct_bodies(data: &DataStruct) -> Result<FnBodies> {
    let mut all = FnBodies::default();
    let mut read_last = TokenStream::new();
    for field in &data.fields {
        let ident = field.ident.as_ref().ok_or_else(|| Error::new_spanned(field, "a key needs a name"))?;
        let member = Member::parse(ident, &field.attrs)?.ok_or_else(|| {
            Error::new_spanned(ident, "expected `#[key(FORMAT, …)]`, `#[key(flatten)]` or `#[key(skip)]`")
        })?;
        let FnBodies { default, read, write, describe, visit_secrets } =
            member.fn_bodies(&field.ty, &quote!(self.#ident));
        all.default.extend(quote!(#ident: #default,));
        let is_last = matches!(&member, Member::Key(key) if key.read_last);
        if is_last { &mut read_last } else { &mut all.read }.extend(read);
        all.write.extend(write);
        all.describe.extend(describe);
        all.visit_secrets.extend(visit_secrets);
    }
    all.read.extend(read_last);
    let defaults = all.default;
    Ok(FnBodies { default: quote!(Self { #defaults }), ..all })
}

/// An expression that reads the tag. Without a valid required one, the other keys cannot be judged.
fn read_tag(tag: &TokenStream, default: Option<&String>, required: bool) -> TokenStream {
    let if_invalid = required.then(|| {
        quote!(if !is_valid {
            return table.allow_any_key();
        })
    });
    let result = if required { quote!(is_valid) } else { quote!(_) };
    quote!({ let mut name = #default; let #result = #tag.read(table, &mut name); #if_invalid name })
}

/// The first variant is the default, unless the tag is required.
fn enum_bodies(input: &DeriveInput, data: &DataEnum, options: &SectionArgs) -> Result<FnBodies> {
    let names: Vec<String> = data.variants.iter().map(|variant| member::key_name(&variant.ident)).collect();
    let first = names.first();
    let doc = doc_summary(&input.ident, &input.attrs)?;
    let required = options.is_tag_required.then(|| quote!(.required()));
    let tag = options.tag.as_ref().map(|tag| {
        quote!(reader::Key::<_, &str>::new(#tag, #doc, reader::Choice(&[#((#names, #names)),*]), || #first) #required)
    });
    let mut arms = FnBodies::default();
    let mut defaults = Vec::new();
    for (variant, name) in data.variants.iter().zip(&names) {
        let ident = &variant.ident;
        let doc = doc_summary(&variant.ident, &variant.attrs)?;
        let member = Member::parse(ident, &variant.attrs)?.unwrap_or(Member::Flatten);
        let code = variant.fields.iter().next().map(|field| member.fn_bodies(&field.ty, &quote!((*value))));
        let pattern = if code.is_some() { quote!(Self::#ident(value)) } else { quote!(Self::#ident) };
        let arguments = code.as_ref().map(|FnBodies { default, .. }| quote!((#default)));
        defaults.push(quote!(Self::#ident #arguments));
        let FnBodies { read, write, describe, visit_secrets, .. } = code.unwrap_or_default();
        let write_tag = tag.as_ref().map(|tag| quote!(#tag.write(&#name, keys);));
        arms.read.extend(quote!(#pattern => { #read }));
        arms.write.extend(quote!(#pattern => { #write_tag #write }));
        arms.describe.extend(quote!(info.add_variant(#name, #doc, |info| { #describe });));
        arms.visit_secrets.extend(quote!(#pattern => { #visit_secrets }));
    }
    let (select, describe_tag) = match (&tag, &options.select) {
        (Some(tag), None) => (
            read_tag(tag, first, options.is_tag_required),
            quote!(#tag.describe(info); info.variant_key = info.keys.last().map(|key| key.name);),
        ),
        (None, Some(select)) => (quote!(#select(table)), quote!()),
        _ => {
            return Err(Error::new_spanned(
                &input.ident,
                "expected `#[section(tag = …)]` or `#[section(select = …)]`",
            ));
        }
    };
    let FnBodies { read, write, describe, visit_secrets, .. } = arms;
    Ok(FnBodies {
        default: defaults.first().cloned().unwrap_or_default(),
        read: quote! {
            table.variant = #select;
            *self = match table.variant {
                #(#names => #defaults,)*
                other => unreachable!("there is no variant `{other}`"),
            };
            match self { #read }
        },
        write: quote!(match self { #write }),
        describe: quote!(#describe_tag #describe),
        visit_secrets: quote!(match self { #visit_secrets }),
    })
}
