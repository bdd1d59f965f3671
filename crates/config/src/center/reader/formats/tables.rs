//! Values that are sections themselves: one table, tables by name, and lists of tables.

use std::collections::BTreeMap;
use std::marker::PhantomData;

use holdfast_base::types::AgentId;
use toml::de::DeValue;

use crate::center::reader::format::{Format, SecretVisitor};
use crate::center::reader::input::Input;
use crate::center::reader::key::Section;
use crate::center::reader::shape::Shape;
use crate::center::reader::table::Table;
use crate::center::reader::written::ExportedValue;
use crate::center::values::{NameRule, TABLE_NAME_RULE};

/// One table, such as `[gms]` or `[service.NAME.timers]`.
pub const fn nested<T>() -> Nested<T> {
    Nested { section: PhantomData }
}

/// The format that [`nested`] returns.
pub struct Nested<T> {
    section: PhantomData<T>,
}

impl<T: Section> Format for Nested<T> {
    type Value = T;

    fn read(&self, input: &mut Input<'_>) -> Option<T> {
        let section = Table::read(input, "a table", T::from_table)?;
        if input.scope.is_empty() {
            let location = input.location();
            if let Some(first) = input.findings.references.define(input.key, "", location) {
                let message = format!("is already defined in {} line {}", first.file, first.line);
                input.error(message);
            }
        }
        Some(section)
    }

    fn write(&self, section: &T) -> ExportedValue {
        ExportedValue::Table(section.keys())
    }

    fn shape(&self) -> Shape {
        Shape::Table(T::info())
    }

    fn visit_secrets(&self, section: &mut T, visitor: &mut SecretVisitor<'_>) -> bool {
        section.visit_secrets(visitor)
    }
}

/// The type of a table's name.
pub trait TableName: Ord {
    fn new(name: &str) -> Self;
    fn as_str(&self) -> &str;
}

impl TableName for String {
    fn new(name: &str) -> Self {
        name.to_owned()
    }

    fn as_str(&self) -> &str {
        self
    }
}

impl TableName for AgentId {
    fn new(name: &str) -> Self {
        Self(name.to_owned())
    }

    fn as_str(&self) -> &str {
        &self.0
    }
}

/// Tables by name, such as `[queue.NAME]`.
pub const fn named<K, T>() -> Named<K, T> {
    Named { name_rule: Some(TABLE_NAME_RULE), types: PhantomData }
}

/// The format that [`named`] returns.
pub struct Named<K, T> {
    name_rule: Option<NameRule>,
    types: PhantomData<(K, T)>,
}

impl<K, T> Named<K, T> {
    /// Sets the rule for the names; `None` allows any.
    pub const fn with_name_rule(self, name_rule: Option<NameRule>) -> Self {
        Self { name_rule, ..self }
    }
}

impl<K: TableName, T: Section> Format for Named<K, T> {
    type Value = BTreeMap<K, T>;

    fn read(&self, input: &mut Input<'_>) -> Option<Self::Value> {
        let key = input.key;
        let read = |entry: &mut Input<'_>| {
            Table::read(entry, format_args!("a table such as [{key}.name]"), T::from_table)
        };
        read_named(
            input,
            &format!("tables such as [{key}.name]"),
            self.name_rule,
            |value| value.is_table(),
            read,
        )
    }

    fn write(&self, tables: &Self::Value) -> ExportedValue {
        ExportedValue::Tables(
            tables.iter().map(|(name, table)| (name.as_str().to_owned(), table.keys())).collect(),
        )
    }

    fn shape(&self) -> Shape {
        Shape::NamedTables(Box::new(Shape::Table(T::info())), self.name_rule.map(NameRule::pattern))
    }

    fn merge(&self, old: &mut Self::Value, new: Self::Value) {
        if old.is_empty() { *old = new } else { old.extend(new) }
    }

    fn visit_secrets(&self, tables: &mut Self::Value, visitor: &mut SecretVisitor<'_>) -> bool {
        tables.retain(|name, table| visitor.within(name.as_str(), |visitor| table.visit_secrets(visitor)));
        true
    }
}

/// Reads entries by name. An entry of the right type is left unread if its name is invalid or already
/// defined; for any other, `read` reports the type.
pub fn read_named<K: TableName, T>(
    input: &mut Input<'_>,
    expected: &str,
    rule: Option<NameRule>,
    has_right_type: fn(&DeValue<'_>) -> bool,
    mut read: impl FnMut(&mut Input<'_>) -> Option<T>,
) -> Option<BTreeMap<K, T>> {
    let entries = input.value.as_table().or_else(|| input.wrong_type(expected))?;
    let entries = entries.iter().filter_map(|(name, value)| {
        let mut entry = input.child(name.get_ref(), value.get_ref(), name.span());
        if has_right_type(entry.value) {
            define(&mut entry, rule)?;
        }
        Some((K::new(entry.name), read(&mut entry)?))
    });
    Some(entries.collect())
}

fn define(entry: &mut Input<'_>, rule: Option<NameRule>) -> Option<()> {
    if let Some(rule) = rule.filter(|rule| !rule.allows(entry.name)) {
        return entry.invalid(rule.error_message(entry.name));
    }
    // A nested table belongs to a top-level one, which is unique.
    if entry.scope.is_empty() {
        let location = entry.location();
        if let Some(first) = entry.findings.references.define(entry.key, entry.name, location) {
            let message = format!("is already defined in {} line {}", first.file, first.line);
            return entry.invalid(message);
        }
    }
    Some(())
}

/// A list of at most `max_items` tables.
pub struct TableList<T> {
    pub max_items: usize,
    /// Checks an item against the earlier ones.
    pub check: fn(&T, &[T], &mut Table<'_>),
}

impl<T: Section> Format for TableList<T> {
    type Value = Vec<T>;

    fn read(&self, input: &mut Input<'_>) -> Option<Vec<T>> {
        if input.value.as_array().is_none_or(|items| items.len() > self.max_items) {
            return input.wrong_type(format!("a list of at most {} tables", self.max_items));
        }
        Some(read_items(input, self.check))
    }

    fn write(&self, items: &Vec<T>) -> ExportedValue {
        ExportedValue::list(items.iter().map(|item| ExportedValue::Table(item.keys())))
    }

    fn shape(&self) -> Shape {
        Shape::TableList(T::info(), self.max_items)
    }

    fn visit_secrets(&self, items: &mut Vec<T>, visitor: &mut SecretVisitor<'_>) -> bool {
        visitor.each(items, T::visit_secrets)
    }
}

/// Reads the tables of an array, and calls `check` with each and the earlier ones.
pub fn read_items<T: Section>(
    input: &mut Input<'_>,
    mut check: impl FnMut(&T, &[T], &mut Table<'_>),
) -> Vec<T> {
    let mut items = Vec::new();
    for (number, value) in (1..).zip(input.value.as_array().into_iter().flatten()) {
        let name = format!("{number}");
        let mut entry = input.child(&name, value.get_ref(), value.span());
        let item = Table::read(&mut entry, "a table such as { name = \"…\" }", |table| {
            let item = T::from_table(table);
            check(&item, &items, table);
            item
        });
        items.extend(item);
    }
    items
}
