//! A bot's response to a turn, as the body of an HTTP response or of `POST /v1/turns/{turn}`.

use std::collections::BTreeMap;

use holdfast_conversation::session::event::{TagChange, TagScope};
use holdfast_conversation::session::input;
use serde::Deserialize;
use utoipa::ToSchema;

use super::Malformed;
use super::content::{ContentJson, rich};
use super::enums::TagScopeJson;

/// A bot's response to a turn.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BotTurn {
    /// Actions, in order.
    pub acts: Option<Vec<BotAct>>,
    /// Ends the bot's participation with this result, such as `agent` or `solved`.
    pub done: Option<String>,
}

/// One bot action.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BotAct {
    /// Sends a message.
    pub say: Option<String>,
    /// Structured content shown with the message.
    pub content: Option<ContentJson>,
    /// Sets userdata; an empty value removes the key.
    pub set: Option<BTreeMap<String, serde_json::Value>>,
    /// Names of configured tags to add.
    pub add_tags: Option<Vec<String>>,
    /// Names of tags to remove.
    pub remove_tags: Option<Vec<String>>,
    /// What is tagged; `conversation` by default. `contact` has an effect only if the link is verified.
    pub of: Option<TagScopeJson>,
}

impl BotTurn {
    /// Converts the response to session input.
    ///
    /// # Errors
    /// The content is invalid or has no text.
    pub fn acts(self) -> Result<(Vec<input::BotAct>, Option<String>), Malformed> {
        let mut acts = Vec::new();
        for BotAct { say, content, set, add_tags, remove_tags, of } in self.acts.into_iter().flatten() {
            match (say, rich(content, None)?) {
                (Some(text), Some(rich)) => acts.push(input::BotAct::Show(text, rich)),
                (None, Some(_)) => {
                    return Err(Malformed::new(
                        "say",
                        "`content` requires a `say` with the same information as plain text",
                    ));
                }
                (say, None) => acts.extend(say.map(input::BotAct::Say)),
            }
            let values = set.map(|set| set.into_iter().map(|(key, value)| (key, plain(&value))).collect());
            acts.extend(values.map(input::BotAct::Set));
            if add_tags.is_some() || remove_tags.is_some() {
                let add = add_tags.unwrap_or_default();
                let remove = remove_tags.unwrap_or_default();
                let of = of.map_or(TagScope::Conversation, Into::into);
                acts.push(input::BotAct::Tags(TagChange { of, add, remove }));
            }
        }
        Ok((acts, self.done))
    }
}

/// Converts a JSON value to a userdata value.
#[must_use]
pub fn plain(value: &serde_json::Value) -> String {
    match value {
        serde_json::Value::String(text) => text.clone(),
        serde_json::Value::Null => String::new(),
        other => other.to_string(),
    }
}
