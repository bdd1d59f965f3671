//! TOML values as JSON, and back.

use holdfast_config::center::toml_key;
use serde_json::{Map, Value};
use toml_edit::{Item, Key, TableLike};
use utoipa::openapi::{ArrayBuilder, ObjectBuilder, OneOfBuilder, Ref, RefOr, Schema, Type};
use utoipa::{PartialSchema, ToSchema};

use crate::schema::SchemaNode;

/// Describes a table of the configuration in OpenAPI documents. Client generators need this named object to
/// resolve the recursion.
pub struct ConfigTable;

/// Describes a value of the configuration in OpenAPI documents.
pub struct ConfigValue;

type Schemas = Vec<(String, RefOr<Schema>)>;

fn add_schemas(schemas: &mut Schemas) {
    schemas.push((ConfigTable::name().into_owned(), ConfigTable::schema()));
    schemas.push((ConfigValue::name().into_owned(), ConfigValue::schema()));
}

impl ToSchema for ConfigTable {
    fn schemas(schemas: &mut Schemas) {
        add_schemas(schemas);
    }
}

impl ToSchema for ConfigValue {
    fn schemas(schemas: &mut Schemas) {
        add_schemas(schemas);
    }
}

impl PartialSchema for ConfigTable {
    fn schema() -> RefOr<Schema> {
        let value = RefOr::<Schema>::from(Ref::from_schema_name(ConfigValue::name()));
        let description = "Values by key. `GET /v1/admin/config/schema` describes each key.";
        ObjectBuilder::new().description(Some(description)).additional_properties(Some(value)).into()
    }
}

impl PartialSchema for ConfigValue {
    fn schema() -> RefOr<Schema> {
        let element = || {
            let scalars = [Type::String, Type::Number, Type::Boolean].into_iter();
            let any = scalars
                .fold(OneOfBuilder::new(), |any, kind| any.item(ObjectBuilder::new().schema_type(kind)));
            any.item(Ref::from_schema_name(ConfigTable::name()))
        };
        let list = ArrayBuilder::new().items(RefOr::T(Schema::OneOf(element().build())));
        Schema::OneOf(element().item(Schema::Array(list.build())).build()).into()
    }
}

/// A table as a JSON object.
pub fn table_to_json(table: &dyn TableLike) -> Value {
    Value::Object(table.iter().map(|(key, item)| (key.to_owned(), item_to_json(item))).collect())
}

fn item_to_json(item: &Item) -> Value {
    match item {
        Item::None => Value::Null,
        Item::Value(value) => value_to_json(value),
        Item::Table(table) => table_to_json(table),
        Item::ArrayOfTables(tables) => tables.iter().map(|table| table_to_json(table)).collect(),
    }
}

/// A date, or a number that JSON lacks, becomes a string.
pub fn value_to_json(value: &toml_edit::Value) -> Value {
    use toml_edit::Value as Toml;
    match value {
        Toml::String(text) => text.value().as_str().into(),
        Toml::Integer(number) => (*number.value()).into(),
        Toml::Float(number) if number.value().is_finite() => (*number.value()).into(),
        Toml::Float(number) => number.value().to_string().into(),
        Toml::Boolean(flag) => (*flag.value()).into(),
        Toml::Datetime(date) => date.value().to_string().into(),
        Toml::Array(values) => values.iter().map(value_to_json).collect(),
        Toml::InlineTable(table) => table_to_json(table),
    }
}

/// A value as it is written after `=`. A list of tables gets a line for each.
pub fn to_toml(value: &Value, node: SchemaNode) -> String {
    match value {
        Value::String(text) => toml_edit::Value::from(text.as_str()).to_string(),
        Value::Array(values) if values.iter().any(Value::is_object) => {
            let lines: String = values.iter().map(|value| format!("  {},\n", to_toml(value, node))).collect();
            format!("[\n{lines}]")
        }
        Value::Array(values) => {
            format!("[{}]", values.iter().map(|value| to_toml(value, node)).collect::<Vec<_>>().join(", "))
        }
        Value::Object(table) if table.is_empty() => "{}".to_owned(),
        Value::Object(table) => {
            let pairs = node.ordered_keys(table).into_iter();
            let pairs =
                pairs.map(|(key, value)| format!("{} = {}", toml_key(key), to_toml(value, node.child(key))));
            format!("{{ {} }}", pairs.collect::<Vec<_>>().join(", "))
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => value.to_string(),
    }
}

/// A path as a dotted TOML key.
pub fn write_key(path: &[String]) -> String {
    path.iter().map(|key| toml_key(key)).collect::<Vec<_>>().join(".")
}

/// The parts of a dotted TOML key.
pub fn read_key(key: &str) -> Option<Vec<String>> {
    // Almost every statement of a text has a bare key, which needs no parser.
    if !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte)) {
        return Some(vec![key.to_owned()]);
    }
    Some(Key::parse(key).ok()?.iter().map(|part| part.get().to_owned()).collect())
}

/// A path with one more key.
pub fn child_path(path: &[String], key: &str) -> Vec<String> {
    path.iter().cloned().chain([key.to_owned()]).collect()
}

/// The value at a path of keys.
pub fn get<'a>(root: &'a Value, path: &[String]) -> Option<&'a Value> {
    path.iter().try_fold(root, |value, key| value.get(key))
}

/// Sets a value. Whatever is above it becomes a table.
pub fn set(root: &mut Value, path: &[String], value: Value) {
    let place = path.iter().fold(root, |parent, key| {
        if !parent.is_object() {
            *parent = Value::Object(Map::new());
        }
        &mut parent[key]
    });
    *place = value;
}

/// Removes a value, and the tables below the first `keep_depth` keys that this leaves empty.
pub fn unset(root: &mut Value, path: &[String], keep_depth: usize) {
    let (Some((key, below)), Some(table)) = (path.split_first(), root.as_object_mut()) else { return };
    let is_empty = |value: &Value| value.as_object().is_some_and(Map::is_empty);
    let Some(child) = table.get_mut(key) else { return };
    let was_empty = is_empty(child);
    unset(child, below, keep_depth.saturating_sub(1));
    if below.is_empty() || keep_depth == 0 && !was_empty && is_empty(child) {
        table.remove(key);
    }
}

/// What identifies a table in a list: the name of a step or of a form field.
pub fn identity(table: &Value) -> Option<&Value> {
    table.get("step").or_else(|| table.get("name"))
}

/// For each element of `new`, the index of the element of `old` that it continues.
pub fn pair_elements(old: &[Value], new: &[Value]) -> Vec<Option<usize>> {
    let mut unused: Vec<usize> = (0..old.len()).collect();
    let pair = |value: &Value| {
        let is_same =
            |old: &Value| old == value || identity(old).is_some_and(|id| Some(id) == identity(value));
        unused.iter().position(|index| is_same(&old[*index])).map(|at| unused.remove(at))
    };
    new.iter().map(pair).collect()
}
