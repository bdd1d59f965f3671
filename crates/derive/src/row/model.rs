//! Parses and validates the attributes of a type for one format.

use std::collections::BTreeSet;

use proc_macro2::{Span, TokenStream};
use quote::{ToTokens, format_ident, quote};
use syn::parse::ParseStream;
use syn::punctuated::Punctuated;
use syn::{Attribute, Data, DeriveInput, Error, Expr, Ident, LitInt, Member, Path, Result, Token, Type};

/// The options that each position accepts. `number` is the leading integer.
const ENUM_OPTIONS: &[&str] = &["tag", "reserved"];
const STRUCT_OPTIONS: &[&str] = &["reserved"];
const VARIANT_OPTIONS: &[&str] = &["number", "level", "skip"];
const FIELD_OPTIONS: &[&str] = &["number", "level", "skip", "default", "flatten", "put", "get"];

/// The format that a model describes.
#[derive(Clone, Copy)]
pub enum Format {
    Store,
    Peer,
}

/// The content of one attribute.
#[derive(Default)]
pub struct Options {
    pub number: Option<u64>,
    pub level: Option<u32>,
    pub tag: Option<u64>,
    pub reserved: Vec<u64>,
    pub skipped_value: Option<Expr>,
    pub default: bool,
    pub flatten: bool,
    pub put: Option<Path>,
    pub get: Option<Path>,
}

/// A field of a struct or variant.
pub struct Field {
    pub member: Member,
    /// The variable that patterns bind it to.
    pub binding: Ident,
    pub ty: Type,
    pub options: Options,
}

/// A struct, or one variant of an enum.
pub struct Shape {
    pub ident: Ident,
    /// `Self` or `Self::Variant`.
    pub path: TokenStream,
    /// In the order in which they are written.
    pub fields: Vec<Field>,
    pub options: Options,
}

/// A type with its attributes for one format.
pub struct Model {
    pub ident: Ident,
    pub format: Format,
    pub is_enum: bool,
    pub options: Options,
    pub shapes: Vec<Shape>,
}

impl Format {
    const fn attribute(self) -> &'static str {
        match self {
            Self::Store => "store",
            Self::Peer => "peer",
        }
    }

    fn owns(self, attribute: &Attribute) -> bool {
        attribute.path().is_ident(self.attribute()) || attribute.path().is_ident("row")
    }

    fn is_named_in(self, input: &DeriveInput) -> bool {
        let named = |attributes: &[Attribute]| attributes.iter().any(|attribute| self.owns(attribute));
        match &input.data {
            Data::Struct(data) => data.fields.iter().any(|field| named(&field.attrs)),
            Data::Enum(data) => data.variants.iter().any(|variant| named(&variant.attrs)),
            Data::Union(_) => false,
        }
    }

    fn missing_number(self, item: &dyn ToTokens) -> Error {
        Error::new_spanned(item, format!("expected a number, as in `#[{}(7)]`", self.attribute()))
    }
}

impl Options {
    fn parse(attributes: &[Attribute], format: Format, allowed: &[&str]) -> Result<Self> {
        let mut own = attributes.iter().filter(|attribute| format.owns(attribute));
        let mut options = Self::default();
        let Some(attribute) = own.next() else { return Ok(options) };
        if let Some(second) = own.next() {
            return Err(Error::new_spanned(second, "expected one attribute per format"));
        }
        attribute.parse_args_with(|input: ParseStream| {
            options.parse_one(input, allowed)?;
            while input.parse::<Option<Token![,]>>()?.is_some() && !input.is_empty() {
                options.parse_one(input, allowed)?;
            }
            Ok(())
        })?;
        if options.level.is_some() && attribute.path().is_ident("peer") {
            return Err(Error::new_spanned(attribute, "`level` applies only to stored data"));
        }
        Ok(options)
    }

    fn parse_one(&mut self, input: ParseStream, allowed: &[&str]) -> Result<()> {
        let span = input.span();
        let name = if input.peek(LitInt) { "number".to_owned() } else { input.parse::<Ident>()?.to_string() };
        if !allowed.contains(&name.as_str()) {
            return Err(Error::new(span, format!("expected one of: {}", allowed.join(", "))));
        }
        let has_value = input.parse::<Option<Token![=]>>()?.is_some();
        let number = |literal: LitInt| literal.base10_parse::<u8>().map(u64::from);
        match (name.as_str(), has_value) {
            ("number", false) if self.number.is_none() => self.number = Some(number(input.parse()?)?),
            ("level", true) => self.level = Some(input.parse::<LitInt>()?.base10_parse()?),
            ("tag", true) => self.tag = Some(number(input.parse()?)?),
            ("reserved", false) => {
                let list;
                syn::parenthesized!(list in input);
                let list = Punctuated::<LitInt, Token![,]>::parse_terminated(&list)?;
                self.reserved = list.into_iter().map(number).collect::<Result<_>>()?;
            }
            ("skip", true) => self.skipped_value = Some(input.parse()?),
            ("skip", false) => self.skipped_value = Some(syn::parse_quote!(Default::default())),
            ("default", false) => self.default = true,
            ("flatten", false) => self.flatten = true,
            ("put", true) => self.put = Some(input.parse()?),
            ("get", true) => self.get = Some(input.parse()?),
            _ => return Err(Error::new(span, format!("invalid use of `{name}`"))),
        }
        Ok(())
    }
}

impl Field {
    fn parse(field: &syn::Field, member: Member, format: Format, in_struct: bool) -> Result<Self> {
        let options = Options::parse(&field.attrs, format, FIELD_OPTIONS)?;
        let has_default = options.default || options.level.is_some();
        let has_function = options.put.is_some() || options.get.is_some();
        let modes = [has_default, has_function, options.flatten, options.skipped_value.is_some()];
        if modes.into_iter().filter(|is_set| *is_set).count() > 1 {
            let message = "expected only one of `default`/`level`, `put`/`get`, `flatten` and `skip`";
            return Err(Error::new_spanned(field, message));
        }
        let binding = format_ident!("field_{}", member, span = Span::call_site());
        let parsed = Self { member, binding, ty: field.ty.clone(), options };
        let is_inline = parsed.options.flatten && !in_struct && parsed.option_inner_type().is_none();
        if parsed.options.number.is_none() && parsed.options.skipped_value.is_none() && !is_inline {
            return Err(format.missing_number(field));
        }
        Ok(parsed)
    }

    /// `T`, if the type is written as `Option<T>`.
    pub fn option_inner_type(&self) -> Option<TokenStream> {
        let Type::Path(path) = &self.ty else { return None };
        let last = path.path.segments.last().filter(|last| last.ident == "Option")?;
        let syn::PathArguments::AngleBracketed(arguments) = &last.arguments else { return None };
        Some(arguments.args.to_token_stream())
    }
}

impl Model {
    /// `None` if no attribute names the format.
    pub fn parse(input: &DeriveInput, format: Format) -> Result<Option<Self>> {
        if !format.is_named_in(input) {
            return Ok(None);
        }
        let is_enum = matches!(input.data, Data::Enum(_));
        let options =
            Options::parse(&input.attrs, format, if is_enum { ENUM_OPTIONS } else { STRUCT_OPTIONS })?;
        let mut model = Self { ident: input.ident.clone(), format, is_enum, options, shapes: Vec::new() };
        match &input.data {
            Data::Struct(data) => {
                let mut fields = model.parse_fields(&data.fields)?;
                fields.sort_by_key(|field| field.options.number);
                let ident = input.ident.clone();
                let options = Options::default();
                model.shapes.push(Shape { ident, path: quote!(Self), fields, options });
            }
            Data::Enum(data) => data.variants.iter().try_for_each(|variant| model.add_variant(variant))?,
            Data::Union(_) => {}
        }
        Ok(Some(model))
    }

    /// Whether it is an enum that is written as a single number.
    pub const fn is_numeric_enum(&self) -> bool {
        self.is_enum && self.options.tag.is_none()
    }

    fn add_variant(&mut self, variant: &syn::Variant) -> Result<()> {
        let ident = variant.ident.clone();
        let options = Options::parse(&variant.attrs, self.format, VARIANT_OPTIONS)?;
        let Some(number) = options.number else { return Err(self.format.missing_number(&ident)) };
        if let Some(other) = self.shapes.iter().find(|other| other.options.number == Some(number)) {
            return Err(Error::new_spanned(
                ident,
                format!("kind {number} is already used by `{}`", other.ident),
            ));
        }
        if self.is_numeric_enum() && !variant.fields.is_empty() {
            let message = format!("an enum with fields needs `#[{}(tag = 1)]`", self.format.attribute());
            return Err(Error::new_spanned(ident, message));
        }
        let fields =
            if options.skipped_value.is_some() { Vec::new() } else { self.parse_fields(&variant.fields)? };
        self.shapes.push(Shape { path: quote!(Self::#ident), ident, fields, options });
        Ok(())
    }

    fn parse_fields(&self, fields: &syn::Fields) -> Result<Vec<Field>> {
        let mut used: BTreeSet<u64> = self.options.reserved.iter().copied().chain(self.options.tag).collect();
        let parse = |(field, member)| {
            let parsed = Field::parse(field, member, self.format, !self.is_enum)?;
            match parsed.options.number {
                Some(number) if !used.insert(number) => Err(Error::new_spanned(
                    field,
                    format!("field number {number} is already used or reserved"),
                )),
                Some(_) | None => Ok(parsed),
            }
        };
        fields.iter().zip(fields.members()).map(parse).collect()
    }
}
