//! The trait for a kind of value: how it is read, written and described.

use super::input::Input;
use super::shape::Shape;
use super::written::ExportedValue;
use crate::center::values::Secret;

/// A kind of value. A format that contains others must pass `visit_secrets` on to them.
pub trait Format: Sized {
    type Value;

    /// `None` leaves the key at its default, usually after an error.
    fn read(&self, input: &mut Input<'_>) -> Option<Self::Value>;

    /// Reading the result must yield the same value.
    fn write(&self, value: &Self::Value) -> ExportedValue;

    fn shape(&self) -> Shape;

    fn missing_message(&self) -> &'static str {
        "is missing"
    }

    /// Combines a value with the default, or with the value from an earlier file.
    fn merge(&self, old: &mut Self::Value, new: Self::Value) {
        *old = new;
    }

    /// Visits the secrets in a value, and returns whether the value is usable.
    fn visit_secrets(&self, _: &mut Self::Value, _: &mut SecretVisitor<'_>) -> bool {
        true
    }

    /// Checks or normalizes each value after it is read.
    fn refine<R>(self, refine: R) -> impl Format<Value = Self::Value>
    where
        R: Fn(Self::Value, &mut Input<'_>) -> Option<Self::Value>,
    {
        Refined(self, refine)
    }
}

struct Refined<F, R>(F, R);

impl<F: Format, R: Fn(F::Value, &mut Input<'_>) -> Option<F::Value>> Format for Refined<F, R> {
    type Value = F::Value;

    fn read(&self, input: &mut Input<'_>) -> Option<F::Value> {
        self.1(self.0.read(input)?, input)
    }

    fn write(&self, value: &F::Value) -> ExportedValue {
        self.0.write(value)
    }

    fn shape(&self) -> Shape {
        self.0.shape()
    }

    fn missing_message(&self) -> &'static str {
        self.0.missing_message()
    }

    fn merge(&self, old: &mut F::Value, new: F::Value) {
        self.0.merge(old, new);
    }

    fn visit_secrets(&self, value: &mut F::Value, visitor: &mut SecretVisitor<'_>) -> bool {
        self.0.visit_secrets(value, visitor)
    }
}

/// Calls a function with every secret and its full key. The function returns whether the secret is usable.
pub struct SecretVisitor<'a> {
    pub(super) path: String,
    pub(super) visit: &'a mut dyn FnMut(&str, &mut Secret) -> bool,
}

impl<'a> SecretVisitor<'a> {
    /// Starts at the root of a configuration.
    pub fn new(visit: &'a mut dyn FnMut(&str, &mut Secret) -> bool) -> Self {
        Self { path: String::new(), visit }
    }

    /// Runs `visit` with `name` appended to the path.
    pub fn within(&mut self, name: &str, visit: impl FnOnce(&mut Self) -> bool) -> bool {
        let length = self.path.len();
        self.path.extend([if length == 0 { "" } else { "." }, name]);
        let usable = visit(self);
        self.path.truncate(length);
        usable
    }

    /// Runs `visit` for each entry of a list, and returns whether all are usable.
    pub fn each<T>(&mut self, entries: &mut [T], mut visit: impl FnMut(&mut T, &mut Self) -> bool) -> bool {
        let mut usable = true;
        for (index, entry) in entries.iter_mut().enumerate() {
            usable &= self.within(&(index + 1).to_string(), |visitor| visit(entry, visitor));
        }
        usable
    }
}
