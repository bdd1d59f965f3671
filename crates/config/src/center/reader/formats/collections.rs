//! Lists of strings, and maps with arbitrary keys.

use std::collections::BTreeMap;

use crate::center::reader::format::{Format, SecretVisitor};
use crate::center::reader::input::Input;
use crate::center::reader::shape::Shape;
use crate::center::reader::written::ExportedValue;

/// A list of strings in the format `F`.
pub struct List<F>(pub F);

impl<F: Format> Format for List<F> {
    type Value = Vec<F::Value>;

    fn read(&self, input: &mut Input<'_>) -> Option<Self::Value> {
        Some(input.list(|entry| self.0.read(entry)))
    }

    fn write(&self, entries: &Self::Value) -> ExportedValue {
        ExportedValue::list(entries.iter().map(|entry| self.0.write(entry)))
    }

    fn shape(&self) -> Shape {
        Shape::List(Box::new(self.0.shape()))
    }

    fn visit_secrets(&self, entries: &mut Self::Value, visitor: &mut SecretVisitor<'_>) -> bool {
        visitor.each(entries, |entry, visitor| self.0.visit_secrets(entry, visitor))
    }
}

/// The list of a required key, with the error for one that is empty or absent.
pub struct NonEmpty<F>(pub List<F>, pub &'static str);

impl<F: Format> Format for NonEmpty<F> {
    type Value = Vec<F::Value>;

    fn read(&self, input: &mut Input<'_>) -> Option<Self::Value> {
        self.0.read(input).filter(|entries| !entries.is_empty()).or_else(|| input.invalid(self.1))
    }

    fn write(&self, entries: &Self::Value) -> ExportedValue {
        self.0.write(entries)
    }

    fn shape(&self) -> Shape {
        self.0.shape()
    }

    fn missing_message(&self) -> &'static str {
        self.1
    }

    fn visit_secrets(&self, entries: &mut Self::Value, visitor: &mut SecretVisitor<'_>) -> bool {
        self.0.visit_secrets(entries, visitor)
    }
}

/// Sorts a list and removes duplicates, as an argument of [`Format::refine`].
pub fn sorted<T: Ord>(mut entries: Vec<T>, _: &mut Input<'_>) -> Option<Vec<T>> {
    entries.sort_unstable();
    entries.dedup();
    Some(entries)
}

/// Takes an empty list to mean the default, as an argument of [`Format::refine`].
pub fn or_default<T>(entries: Vec<T>, _: &mut Input<'_>) -> Option<Vec<T>> {
    (!entries.is_empty()).then_some(entries)
}

/// A table with arbitrary keys, and values in the format `F`, which finds its key in [`Input::name`].
pub struct Map<F>(pub F);

impl<F: Format> Format for Map<F> {
    type Value = BTreeMap<String, F::Value>;

    fn read(&self, input: &mut Input<'_>) -> Option<Self::Value> {
        let Some(table) = input.value.as_table() else {
            return input.wrong_type(match self.0.shape() {
                Shape::Reference(_) => "a table such as { theirs = \"ours\" }",
                Shape::Integer(_) => "a table such as { key = 1 }",
                _ => "a table such as { key = \"text\" }",
            });
        };
        let entries = table.iter().filter_map(|(key, value)| {
            let value = self.0.read(&mut input.child(key.get_ref(), value.get_ref(), value.span()))?;
            Some((key.get_ref().to_string(), value))
        });
        Some(entries.collect())
    }

    fn write(&self, entries: &Self::Value) -> ExportedValue {
        ExportedValue::map(entries.iter().map(|(key, value)| (key, self.0.write(value))))
    }

    fn shape(&self) -> Shape {
        Shape::Map(Box::new(self.0.shape()))
    }

    fn visit_secrets(&self, entries: &mut Self::Value, visitor: &mut SecretVisitor<'_>) -> bool {
        let mut usable = true;
        for (key, value) in entries {
            usable &= visitor.within(key, |visitor| self.0.visit_secrets(value, visitor));
        }
        usable
    }
}
