//! The fields of a line. Their doc comments are the descriptions in the JSON Schema.

use std::collections::BTreeMap;
use std::fmt;

use holdfast_spreadsheet::shorten;
use serde::Deserialize;
use serde_json::{Value, json};
use utoipa::{PartialSchema as _, ToSchema};

use super::{ChatError, invalid};
use crate::conversation::NAME_BYTES_MAX;

/// The bytes that are shown of each end of an error's text, which may quote the input.
const ERROR_EXCERPT_BYTES: usize = 150;

/// One finished conversation, on one line of a JSON Lines file. Null means the same as an absent field.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields, expecting = "an object with `id` and `messages`")]
pub(super) struct Chat {
    #[schema(inline)]
    pub id: Id,
    /// Overrides `--service`.
    pub service: Option<String>,
    #[schema(inline)]
    pub customer: Option<Customer>,
    /// In their order.
    #[schema(inline)]
    pub messages: Vec<Message>,
    /// Becomes the userdata `import.subject`.
    pub subject: Option<String>,
    /// Become the userdata `import.tags`.
    pub tags: Option<Vec<String>>,
    /// Each value becomes the userdata `import.data.KEY`. Nested keys are joined by dots.
    #[schema(value_type = Option<Object>)]
    pub data: Option<BTreeMap<String, Value>>,
    /// Becomes the userdata `customer.stars`.
    #[schema(minimum = 1, maximum = 5)]
    pub rating: Option<i64>,
    /// The outcome, as free text.
    pub disposition: Option<String>,
    /// What the source has and this line lacks, with one entry for each occurrence. They are counted by name.
    pub unmapped: Option<Vec<String>>,
}

/// An id that is unique in the source. 7 and "7" are the same.
#[derive(Deserialize, ToSchema)]
#[serde(untagged, expecting = "must be a string or an integer")]
pub(super) enum Id {
    Number(i64),
    Text(String),
}

/// The customer's name and unverified identifiers. `customer` is the customer number.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields, expecting = "an object with `name`, `email`, `phone` or `customer`")]
pub(super) struct Customer {
    pub name: Option<String>,
    pub email: Option<String>,
    pub phone: Option<String>,
    #[schema(inline)]
    pub customer: Option<Id>,
}

/// A message or an internal note.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields, expecting = "an object with `at` and `from`")]
pub(super) struct Message {
    #[schema(inline)]
    pub at: At,
    #[schema(inline)]
    pub from: Sender,
    #[schema(inline)]
    pub author: Option<Author>,
    /// Plain text.
    pub text: Option<String>,
    /// Instead of `text`; it becomes plain text.
    pub html: Option<String>,
    /// Whether only staff may see it. Required in an agent's message.
    pub internal: Option<bool>,
    #[schema(inline)]
    pub files: Option<Vec<File>>,
}

/// Unix seconds, or RFC 3339 with an offset. A time before that of the previous message is raised to it.
#[derive(Deserialize, ToSchema)]
#[serde(untagged, expecting = "must be RFC 3339 with an offset, or Unix seconds")]
pub(super) enum At {
    Seconds(f64),
    Text(String),
}

/// Who wrote the message.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub(super) enum Sender {
    Customer,
    Agent,
    Bot,
    System,
}

/// `--agents` maps an agent's `id` to a sign-in name.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields, expecting = "an object with `id` or `name`")]
pub(super) struct Author {
    #[schema(inline)]
    pub id: Option<Id>,
    pub name: Option<String>,
}

/// An attached file. It appears as deleted unless its `path` is found below `--files`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields, expecting = "an object with `name`, `mime` and `bytes`")]
pub(super) struct File {
    pub name: String,
    pub mime: Option<String>,
    pub bytes: Option<u64>,
    pub path: Option<String>,
    /// Where to download it from. The converter neither opens nor stores it. An image in `html` appears as a
    /// deleted file unless its `src` is the `url` of one of the message's files.
    pub url: Option<String>,
}

impl fmt::Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => number.fmt(f),
            Self::Text(text) => text.trim().fmt(f),
        }
    }
}

impl Chat {
    /// Checks the fields of a line, but not the times, texts and files of its messages.
    pub fn from_json(mut line: Value) -> Result<Self, ChatError> {
        remove_nulls(&mut line);
        let id = || shorten(&line["id"].to_string());
        let text = |cause: &Value| abridge(&cause.as_str().map_or_else(|| cause.to_string(), str::to_owned));
        if let Some(cause) = line.get("error") {
            return Err(ChatError::Incomplete { id: id(), cause: text(cause) });
        }
        if let Some(cause) = line.get("skip") {
            return Err(ChatError::Skipped { id: id(), cause: text(cause) });
        }
        let chat: Self = serde_path_to_error::deserialize(line).map_err(|error| {
            invalid(abridge(error.path().to_string().trim_matches('.')), abridge(&error.inner().to_string()))
        })?;
        if !(1..=NAME_BYTES_MAX).contains(&chat.id.to_string().len()) {
            return Err(invalid("id", format!("must have 1 to {NAME_BYTES_MAX} bytes")));
        }
        if chat.rating.is_some_and(|rating| !(1..=5).contains(&rating)) {
            return Err(invalid("rating", "must be from 1 to 5"));
        }
        Ok(chat)
    }
}

/// The parser has limited the depth.
fn remove_nulls(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            fields.retain(|_, field| !field.is_null());
            fields.values_mut().for_each(remove_nulls);
        }
        Value::Array(items) => {
            items.retain(|item| !item.is_null());
            items.iter_mut().for_each(remove_nulls);
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

fn abridge(text: &str) -> String {
    let start = text.floor_char_boundary(ERROR_EXCERPT_BYTES);
    let end = text.floor_char_boundary(text.len().saturating_sub(ERROR_EXCERPT_BYTES));
    if start < end { format!("{}…{}", &text[..start], &text[end..]) } else { text.to_owned() }
}

/// The JSON Schema of a line, in draft 7. The converter checks more, such as times and paths.
#[must_use]
pub fn schema() -> Value {
    let mut schema = json!(Chat::schema());
    schema["$schema"] = json!("http://json-schema.org/draft-07/schema#");
    schema["title"] = json!("Holdfast chat history");
    let messages = &mut schema["properties"]["messages"];
    messages["minItems"] = json!(1);
    let message = &mut messages["items"];
    message["if"] = json!({ "properties": { "from": { "const": "agent" } } });
    message["then"] =
        json!({ "required": ["internal"], "properties": { "internal": { "type": "boolean" } } });
    schema
}
