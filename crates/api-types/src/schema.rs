//! Reshapes derived schemas for client generators. utoipa describes an enum with anonymous variants, nested
//! in `allOf` where it is flattened; generators need one flat, named object per variant.

use std::collections::BTreeMap;

use utoipa::ToSchema;
use utoipa::openapi::{AllOf, Object, OneOf, Ref, RefOr, Schema};

/// The schemas of an OpenAPI document, by name.
pub type Schemas = BTreeMap<String, RefOr<Schema>>;

/// Adds the schema of `T` and those that it refers to, and returns its name.
pub fn register<T: ToSchema>(schemas: &mut Schemas) -> String {
    let mut found = vec![(T::name().into_owned(), T::schema())];
    T::schemas(&mut found);
    schemas.extend(found);
    T::name().into_owned()
}

/// Replaces the union `name` with references to its variants, each named after its tags and `suffix`.
///
/// # Panics
/// The union is not registered or not made of objects, or a field or variant name occurs twice.
pub fn name_variants(schemas: &mut Schemas, name: &str, suffix: &str) {
    let mut union = OneOf::new();
    if let RefOr::T(Schema::OneOf(OneOf { description, .. }) | Schema::AllOf(AllOf { description, .. })) =
        &schemas[name]
    {
        union.description.clone_from(description);
    }
    for variant in expand_variants(&schemas[name]) {
        let name = variant_name(&variant) + suffix;
        union.items.push(Ref::from_schema_name(&name).into());
        assert!(schemas.insert(name.clone(), variant.into()).is_none(), "two schemas are named {name}");
    }
    schemas.insert(name.to_owned(), Schema::OneOf(union).into());
}

/// Expands `oneOf` and `allOf` into the list of objects that a schema allows.
fn expand_variants(schema: &RefOr<Schema>) -> Vec<Object> {
    match schema {
        RefOr::T(Schema::Object(object)) => vec![object.clone()],
        RefOr::T(Schema::OneOf(union)) => union.items.iter().flat_map(expand_variants).collect(),
        RefOr::T(Schema::AllOf(parts)) => {
            let product = |all: Vec<Object>, next: Vec<Object>| {
                all.iter().flat_map(|first| next.iter().map(|second| merge(first, second))).collect()
            };
            parts.items.iter().map(expand_variants).reduce(product).unwrap_or_default()
        }
        _ => panic!("a flattened field or newtype variant needs #[schema(inline)]"),
    }
}

fn merge(first: &Object, second: &Object) -> Object {
    let mut merged = first.clone();
    merged.required.extend_from_slice(&second.required);
    for (name, field) in second.properties.clone() {
        assert!(merged.properties.insert(name.clone(), field).is_none(), "two fields are named {name}");
    }
    merged
}

/// The values of a variant's tags, or else its first field, in PascalCase.
fn variant_name(variant: &Object) -> String {
    let tag = |field: &String| match &variant.properties[field] {
        RefOr::T(Schema::Object(Object { enum_values: Some(values), .. })) => values.first()?.as_str(),
        _ => None,
    };
    let tags: Vec<&str> = variant.required.iter().filter_map(tag).collect();
    let name = if tags.is_empty() { variant.required[0].clone() } else { tags.join("_") };
    name.split('_').map(|word| word[..1].to_uppercase() + &word[1..]).collect()
}
