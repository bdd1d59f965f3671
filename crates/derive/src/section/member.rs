//! Parses `#[key(…)]` on a field or variant, and generates the code for it.

use proc_macro2::TokenStream;
use quote::{ToTokens as _, quote};
use syn::ext::IdentExt as _;
use syn::punctuated::Punctuated;
use syn::{Attribute, Error, Expr, ExprLit, Ident, Lit, Result, Token, Type};

/// The bodies of the generated functions, or one member's part of them.
#[derive(Default)]
pub struct FnBodies {
    pub default: TokenStream,
    pub read: TokenStream,
    pub write: TokenStream,
    pub describe: TokenStream,
    pub visit_secrets: TokenStream,
}

/// What a field or variant contributes to its table.
pub enum Member {
    Skip,
    Flatten,
    Key(Box<KeyArgs>),
}

/// The arguments of `#[key(…)]`.
#[derive(Default)]
pub struct KeyArgs {
    name: TokenStream,
    doc: String,
    format: TokenStream,
    default: Option<TokenStream>,
    fallback: Option<TokenStream>,
    condition: Option<TokenStream>,
    paired_flag: Option<TokenStream>,
    pub read_last: bool,
    /// Calls of the builder methods of `reader::Key`. The compiler reports an unknown one.
    builder_calls: TokenStream,
}

impl Member {
    /// `None` without the attribute.
    pub fn parse(ident: &Ident, attributes: &[Attribute]) -> Result<Option<Self>> {
        let Some(attribute) = attributes.iter().find(|attribute| attribute.path().is_ident("key")) else {
            return Ok(None);
        };
        let mut arguments =
            attribute.parse_args_with(Punctuated::<Expr, Token![,]>::parse_terminated)?.into_iter();
        let format = arguments.next().ok_or_else(|| Error::new_spanned(attribute, "expected a format"))?;
        let format = format.to_token_stream();
        match format.to_string().as_str() {
            "skip" => return Ok(Some(Self::Skip)),
            "flatten" => return Ok(Some(Self::Flatten)),
            _ => {}
        }
        let name = key_name(ident).to_token_stream();
        let doc = doc_summary(ident, attributes)?;
        let mut key = KeyArgs { name, doc, format, ..KeyArgs::default() };
        arguments.try_for_each(|argument| key.set(&argument))?;
        Ok(Some(Self::Key(Box::new(key))))
    }

    /// `place` is the expression for the member's value.
    pub fn fn_bodies(&self, ty: &Type, place: &TokenStream) -> FnBodies {
        let default = quote!(Default::default());
        match self {
            Self::Skip => FnBodies { default, ..FnBodies::default() },
            Self::Flatten => FnBodies {
                default,
                read: quote!(reader::Section::read(&mut #place, table);),
                write: quote!(reader::Section::write(&#place, keys);),
                describe: quote!(<#ty as reader::Section>::describe(info);),
                visit_secrets: quote!(usable &= reader::Section::visit_secrets(&mut #place, visitor);),
            },
            Self::Key(key) => key.fn_bodies(ty, place),
        }
    }
}

impl KeyArgs {
    fn set(&mut self, argument: &Expr) -> Result<()> {
        let Expr::Assign(assignment) = argument else {
            match argument.to_token_stream().to_string().as_str() {
                "read_last" => self.read_last = true,
                _ => self.builder_calls.extend(quote!(.#argument())),
            }
            return Ok(());
        };
        let value = &*assignment.right;
        match (assignment.left.to_token_stream().to_string().as_str(), value) {
            ("name", _) => self.name = quote!(#value),
            ("default", Expr::Lit(ExprLit { lit: Lit::Str(_), .. })) => {
                self.default = Some(quote!(#value.into()))
            }
            ("default", _) => self.default = Some(quote!(#value)),
            ("fallback", _) => {
                self.fallback = Some(quote!(#value));
                self.builder_calls.extend(quote!(.computed_default()));
            }
            ("when", _) => {
                self.condition = Some(quote!(#value));
                self.builder_calls.extend(quote!(.conditional()));
            }
            ("group", _) => self.builder_calls.extend(quote!(.group(reader::FormGroup::#value))),
            ("order", _) => self.builder_calls.extend(quote!(.order(#value))),
            ("level", _) => self.builder_calls.extend(quote!(.level(#value))),
            ("also", _) => self.paired_flag = Some(quote!(self.#value)),
            _ => {
                return Err(Error::new_spanned(
                    argument,
                    "expected `name`, `default`, `fallback`, `when`, `group`, `order`, `level` or `also`",
                ));
            }
        }
        Ok(())
    }

    fn fn_bodies(&self, ty: &Type, place: &TokenStream) -> FnBodies {
        let Self { name, doc, format, builder_calls: flags, .. } = self;
        let default = self.default.clone().unwrap_or_else(|| quote!(Default::default()));
        let ty = if self.paired_flag.is_some() { quote!((#ty, bool)) } else { quote!(#ty) };
        let key = quote!(reader::Key::<_, #ty>::new(#name, #doc, #format, || #default)#flags);
        let describe = quote!(#key.describe(info););
        if let Some(also) = &self.paired_flag {
            let read =
                quote!({ let mut both = #default; #key.read(table, &mut both); (#place, #also) = both; });
            let write = quote!(#key.write(&(#place.clone(), #also), keys););
            return FnBodies { default, read, write, describe, ..FnBodies::default() };
        }
        let mut read = match &self.fallback {
            Some(fallback) => quote!(if !#key.read(table, &mut #place) { #place = #fallback; }),
            None => quote!(#key.read(table, &mut #place);),
        };
        if let Some(condition) = &self.condition {
            read = quote!(if #condition { #read });
        }
        let visit_secrets = quote!(usable &= #key.visit_secrets(&mut #place, visitor););
        FnBodies { default, read, write: quote!(#key.write(&#place, keys);), describe, visit_secrets }
    }
}

/// The name of a field or variant in snake case.
pub fn key_name(ident: &Ident) -> String {
    let mut name = String::new();
    for character in ident.unraw().to_string().chars() {
        if character.is_uppercase() && !name.is_empty() {
            name.push('_');
        }
        name.push(character.to_ascii_lowercase());
    }
    name
}

/// The first paragraph of the doc comment, which users read.
pub fn doc_summary(ident: &Ident, attributes: &[Attribute]) -> Result<String> {
    let docs = attributes.iter().filter(|attribute| attribute.path().is_ident("doc"));
    let lines = docs.filter_map(|attribute| match &attribute.meta.require_name_value().ok()?.value {
        Expr::Lit(ExprLit { lit: Lit::Str(line), .. }) => Some(line.value().trim().to_owned()),
        _ => None,
    });
    let summary = lines.take_while(|line| !line.is_empty()).collect::<Vec<_>>().join(" ");
    if summary.is_empty() {
        return Err(Error::new_spanned(ident, "a doc comment is required: it describes the key to users"));
    }
    Ok(summary)
}
