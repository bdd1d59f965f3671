//! Lenient reading of providers' JSON, in which fields come and go and ids are strings or numbers.

use serde_json::Value;

pub(crate) trait LenientJson {
    /// The string, or an empty one.
    fn text(&self) -> &str;
    /// A string that is not blank, or a number as a string.
    fn non_blank(&self) -> Option<String>;
    /// A whole number, also if it is quoted.
    fn number(&self) -> Option<u64>;
    /// A decimal number, also if it is quoted.
    fn decimal(&self) -> Option<f64>;
    fn list(&self) -> &[Value];
}

impl LenientJson for Value {
    fn text(&self) -> &str {
        self.as_str().unwrap_or_default()
    }

    fn non_blank(&self) -> Option<String> {
        match self {
            Self::String(text) if !text.trim().is_empty() => Some(text.clone()),
            Self::Number(number) => Some(number.to_string()),
            _ => None,
        }
    }

    fn number(&self) -> Option<u64> {
        self.as_u64().or_else(|| self.as_str()?.parse().ok())
    }

    fn decimal(&self) -> Option<f64> {
        self.as_f64().or_else(|| self.as_str()?.parse().ok()).filter(|number| number.is_finite())
    }

    fn list(&self) -> &[Value] {
        self.as_array().map_or(&[], Vec::as_slice)
    }
}

/// Parses a webhook body; `null` if it is not JSON. Invalid UTF-8 and halves of surrogate pairs, which
/// truncated names can contain, become U+FFFD, so that they do not cost the whole batch.
pub(crate) fn parse(body: &[u8]) -> Value {
    serde_json::from_slice(body)
        .or_else(|_| serde_json::from_str(&replace_lone_surrogates(&String::from_utf8_lossy(body))))
        .unwrap_or(Value::Null)
}

fn replace_lone_surrogates(json: &str) -> String {
    let code_unit = |text: &str| u16::from_str_radix(text.strip_prefix("\\u")?.get(..4)?, 16).ok();
    let mut repaired = String::with_capacity(json.len());
    let mut rest = json;
    while let Some(at) = rest.find('\\') {
        let (before, escape) = rest.split_at(at);
        let (length, replacement) = match (code_unit(escape), escape.get(6..).and_then(code_unit)) {
            (Some(0xd800..=0xdbff), Some(0xdc00..=0xdfff)) => (12, None),
            (Some(0xd800..=0xdfff), _) => (6, Some("\u{fffd}")),
            _ => (if escape.starts_with("\\\\") { 2 } else { 1 }, None),
        };
        repaired.push_str(before);
        repaired.push_str(replacement.unwrap_or(&escape[..length]));
        rest = &escape[length..];
    }
    repaired + rest
}

/// A media type without its parameters.
pub(crate) fn media_type(value: &Value) -> Option<String> {
    value.non_blank().and_then(|mime| Some(mime.split(';').next()?.trim().to_ascii_lowercase()))
}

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
