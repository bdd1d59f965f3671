//! Templates and conditions of flows, service texts and standard responses: minijinja with bounds on length,
//! depth, work and value size. A missing value is empty and false. Customer input is only ever a value, never
//! template source.

pub(super) mod arguments;
mod check;
mod guards;
mod link;
mod markdown;
mod names;
mod program;
mod syntax;
#[cfg(test)]
mod tests;
mod url;
mod values;

pub use check::{
    SPEAKS_FUNCTION, TemplateKind, check_condition, check_rule_condition, check_text, literal_arguments,
    names_read,
};
pub use markdown::escape_markdown;
pub use minijinja::value::Value;
pub use names::first_name;

use std::collections::BTreeMap;

use minijinja::ErrorKind;

use self::program::{Environments, Program};

/// Work allowed for one template. One unit pays for an instruction or 64 bytes of data.
const FUEL_MAX: u64 = 50_000;
/// Work that a template still gets after a shared budget is spent. It is enough for ordinary placeholders.
const FUEL_MIN: u64 = 200;
const OUTPUT_BYTES_MAX: usize = 64 * 1024;

/// Why a template is invalid or could not be rendered.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TemplateError {
    #[error("invalid template: {0}")]
    Syntax(String),
    /// It uses a variable, field, filter or test that does not exist.
    #[error("{0}")]
    UnknownName(String),
    /// It exceeds a limit on length, depth or size.
    #[error("template limit exceeded: {0}")]
    LimitExceeded(String),
    #[error("template limit exceeded: it needs more than {FUEL_MAX} steps or too much data")]
    OutOfFuel,
    /// The engine cannot evaluate it.
    #[error("template failed: {0}")]
    Unsupported(String),
    /// An operation failed. The detail is omitted because it may quote customer data.
    #[error("template failed: {0}")]
    Failed(ErrorKind),
}

/// Work shared by many templates, so that a file or a listing has a bound as a whole.
#[derive(Clone, Copy, Debug)]
pub struct FuelBudget(u64);

impl Default for FuelBudget {
    fn default() -> Self {
        Self(5 * FUEL_MAX)
    }
}

impl FuelBudget {
    /// A spent budget: each template gets only what ordinary placeholders need.
    #[must_use]
    pub const fn minimal() -> Self {
        Self(0)
    }

    fn available(self) -> u64 {
        self.0.clamp(FUEL_MIN, FUEL_MAX)
    }

    const fn spend(&mut self, fuel: u64) {
        self.0 = self.0.saturating_sub(fuel);
    }
}

/// Whether a text has template syntax. Any other text is used as it is.
#[must_use]
pub fn is_template(text: &str) -> bool {
    text.contains("{{") || text.contains("{%") || text.contains("{#")
}

/// The variables that a template sees.
#[derive(Clone, Debug, Default)]
pub struct TemplateContext(BTreeMap<String, Value>);

impl TemplateContext {
    /// Sets a text or number.
    pub fn put(&mut self, name: &str, value: impl Into<Value>) {
        self.0.insert(name.to_owned(), value.into());
    }

    /// Sets a map, as in `customer.email`.
    pub fn put_map<V: Into<Value>>(&mut self, name: &str, values: impl IntoIterator<Item = (String, V)>) {
        self.put(name, map_value(values.into_iter().map(|(key, value)| (key, value.into()))));
    }

    /// Sets a lookup function, as in `open('office')`.
    pub fn put_lookup(&mut self, name: &str, table: BTreeMap<String, Value>) {
        let look_up = move |key: String| table.get(&key).cloned().unwrap_or(Value::UNDEFINED);
        self.put(name, Value::from_function(look_up));
    }

    /// Renders a template.
    ///
    /// # Errors
    /// If it is invalid, fails or exceeds a limit.
    pub fn render(&self, template: &str) -> Result<String, TemplateError> {
        self.render_within(template, &mut FuelBudget::default())
    }

    /// Renders one of many templates that share a budget.
    ///
    /// # Errors
    /// As [`Self::render`].
    pub fn render_within(&self, template: &str, budget: &mut FuelBudget) -> Result<String, TemplateError> {
        if !is_template(template) {
            return Ok(template.to_owned());
        }
        Ok(Program::template(template)?.run(&Environments::get().text, self, budget)?.text)
    }

    /// Evaluates a condition.
    ///
    /// # Errors
    /// As [`Self::render`].
    pub fn evaluate(&self, condition: &str) -> Result<bool, TemplateError> {
        self.evaluate_within(condition, &mut FuelBudget::default())
    }

    /// Evaluates one of many conditions that share a budget.
    ///
    /// # Errors
    /// As [`Self::render`].
    pub fn evaluate_within(&self, condition: &str, budget: &mut FuelBudget) -> Result<bool, TemplateError> {
        Ok(Program::condition(condition)?.run(&Environments::get().text, self, budget)?.is_true)
    }
}

/// A map as one value.
pub fn map_value(values: impl IntoIterator<Item = (String, Value)>) -> Value {
    Value::from_object(values.into_iter().collect::<BTreeMap<String, Value>>())
}
