//! The extra fields of requests to a language model.

use toml::de::DeValue;

use crate::center::reader::formats::Scalar;
use crate::center::reader::{ExportedValue, Format, Input, Shape};

/// The fields that Holdfast sets, and those that would change the format of the response.
const RESERVED_FIELDS: [&str; 5] = ["model", "messages", "input", "stream", "encoding_format"];
const VALUE_FORMAT: Scalar = Scalar(4096);

/// One field's value as text. A request has it as JSON if it is valid JSON, and otherwise as a string.
pub(super) struct RequestField;

impl Format for RequestField {
    type Value = String;

    fn read(&self, input: &mut Input<'_>) -> Option<String> {
        if RESERVED_FIELDS.contains(&input.name) {
            return input
                .invalid(format!("cannot be set; the reserved fields are {}", RESERVED_FIELDS.join(", ")));
        }
        match input.value {
            DeValue::Table(_) | DeValue::Array(_) => {
                input.wrong_type(r#"a single value, or JSON in quotes such as '{"effort": "low"}'"#)
            }
            // JSON has neither digit separators nor a leading plus.
            DeValue::Integer(_) | DeValue::Float(_) => {
                Some(VALUE_FORMAT.read(input)?.replace(['_', '+'], ""))
            }
            _ => VALUE_FORMAT.read(input),
        }
    }

    fn write(&self, value: &String) -> ExportedValue {
        VALUE_FORMAT.write(value)
    }

    fn shape(&self) -> Shape {
        VALUE_FORMAT.shape()
    }
}
