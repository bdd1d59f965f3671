//! A bot's response to a turn, as the body of an HTTP response or of `POST /v1/turns/{turn}`.

use std::collections::BTreeMap;

use holdfast_domain::session::event::{ARGUMENTS_BYTES_MAX, BotProposal, TagChange, TagScope};
use holdfast_domain::session::input;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::Malformed;
use crate::content::{ContentJson, parse_rich};
use crate::enums::TagScopeJson;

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
    /// Proposes this one of the bot's `actions`. Its result is the bot's next turn.
    pub action: Option<String>,
    /// The arguments of `action`.
    pub arguments: Option<BTreeMap<String, serde_json::Value>>,
}

impl BotTurn {
    /// Converts the response to session input.
    ///
    /// # Errors
    /// The content is invalid or has no text, or arguments have no action.
    pub fn into_acts(self) -> Result<(Vec<input::BotAct>, Option<String>), Malformed> {
        let mut acts = Vec::new();
        for act in self.acts.into_iter().flatten() {
            let BotAct { say, content, set, add_tags, remove_tags, of, action, arguments } = act;
            match (say, parse_rich(content, None)?) {
                (Some(text), Some(rich)) => acts.push(input::BotAct::SendContent(text, rich)),
                (None, Some(_)) => {
                    return Err(Malformed::new(
                        "say",
                        "`content` requires a `say` with the same information as plain text",
                    ));
                }
                (say, None) => acts.extend(say.map(input::BotAct::SendText)),
            }
            let values =
                set.map(|set| set.into_iter().map(|(key, value)| (key, userdata_value(&value))).collect());
            acts.extend(values.map(input::BotAct::SetUserdata));
            if add_tags.is_some() || remove_tags.is_some() {
                let add = add_tags.unwrap_or_default();
                let remove = remove_tags.unwrap_or_default();
                let of = of.map_or(TagScope::Conversation, Into::into);
                acts.push(input::BotAct::ChangeTags(TagChange { scope: of, add, remove }));
            }
            if let Some(action) = action {
                let arguments = serde_json::json!(arguments.unwrap_or_default()).to_string();
                acts.push(input::BotAct::Propose(Box::new(truncated_proposal(
                    action,
                    arguments,
                    String::new(),
                ))));
            } else if arguments.is_some() {
                return Err(Malformed::new("action", "`arguments` requires the name of an `action`"));
            }
        }
        Ok((acts, self.done))
    }
}

/// A proposal that fits into a request between nodes. The session rejects a part that was cut, as too large.
pub fn truncated_proposal(action: String, arguments: String, model_data: String) -> BotProposal {
    let [action, arguments] = [action, arguments].map(|mut text| {
        text.truncate(text.floor_char_boundary(4 * ARGUMENTS_BYTES_MAX));
        text
    });
    BotProposal { action, arguments, model_data }
}

/// Converts a JSON value to a userdata value.
#[must_use]
pub fn userdata_value(value: &serde_json::Value) -> String {
    match value {
        serde_json::Value::String(text) => text.clone(),
        serde_json::Value::Null => String::new(),
        other => other.to_string(),
    }
}
