//! Reads JSON whose fields may be absent or have an unexpected type, and writes JSON with optional fields.

use serde_json::Value;

pub(crate) trait Lenient {
    /// The string; empty for any other value.
    fn text(&self) -> &str;
    /// The string, unless it is empty.
    fn string(&self) -> Option<String>;
    /// A string that is not empty, or a number as text.
    fn id(&self) -> Option<String>;
    /// A whole number, also if it is written as a string.
    fn number(&self) -> Option<u64>;
    /// The array's items; none for any other value.
    fn list(&self) -> &[Value];
}

impl Lenient for Value {
    fn text(&self) -> &str {
        self.as_str().unwrap_or_default()
    }

    fn string(&self) -> Option<String> {
        self.as_str().filter(|text| !text.is_empty()).map(str::to_owned)
    }

    fn id(&self) -> Option<String> {
        self.string().or_else(|| self.as_number().map(ToString::to_string))
    }

    fn number(&self) -> Option<u64> {
        self.as_u64().or_else(|| self.as_str()?.parse().ok())
    }

    fn list(&self) -> &[Value] {
        self.as_array().map_or(&[], Vec::as_slice)
    }
}

/// Removes the fields whose value is `null`, at every depth.
pub(crate) fn without_nulls(value: Value) -> Value {
    match value {
        Value::Array(items) => items.into_iter().map(without_nulls).collect(),
        Value::Object(fields) => {
            let present = fields.into_iter().filter(|(_, value)| !value.is_null());
            present.map(|(name, value)| (name, without_nulls(value))).collect()
        }
        other => other,
    }
}
