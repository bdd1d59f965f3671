//! Converts the `dataset.json` of the Python package `chitchat-dataset` (MIT). The data set has 7,168 human
//! conversations with timestamps.

use std::collections::BTreeMap;
use std::io::Read;

use anyhow::{Context, Result};
use serde::de::Error;
use serde::{Deserialize, Deserializer};

use super::{Conversation, Turn};
use crate::history::Side;

#[derive(Deserialize)]
struct RawConversation {
    /// Groups of consecutive messages from one sender.
    messages: Vec<Vec<Message>>,
}

#[derive(Deserialize)]
struct Message {
    text: String,
    #[serde(deserialize_with = "timestamp")]
    timestamp: jiff::Timestamp,
    sender: String,
}

fn timestamp<'de, D: Deserializer<'de>>(input: D) -> Result<jiff::Timestamp, D::Error> {
    String::deserialize(input)?.parse().map_err(D::Error::custom)
}

/// Converts the data set. The first sender in a conversation is treated as the customer, and empty texts are
/// dropped. Two-sided conversations come before one-sided conversations, because a load test may read only
/// the start of the corpus. Both groups are sorted by id.
///
/// # Errors
/// The input is not the `dataset.json` of `chitchat-dataset`.
pub fn convert(input: impl Read) -> Result<Vec<Conversation>> {
    let raw_conversations: BTreeMap<String, RawConversation> =
        serde_json::from_reader(input).context("this is not the dataset.json of chitchat-dataset")?;
    let mut conversations: Vec<_> =
        raw_conversations.into_iter().map(|(id, raw)| Conversation { id, turns: turns(raw) }).collect();
    conversations.retain(|conversation| !conversation.turns.is_empty());
    conversations.sort_by_key(|conversation| !conversation.is_two_sided());
    Ok(conversations)
}

fn turns(raw: RawConversation) -> Vec<Turn> {
    let messages: Vec<Message> =
        raw.messages.into_iter().flatten().filter(|message| !message.text.trim().is_empty()).collect();
    let Some(first) = messages.first() else { return Vec::new() };
    let began = first.timestamp.as_millisecond();
    let customer = first.sender.clone();
    let turn = |message: Message| Turn {
        side: if message.sender == customer { Side::Customer } else { Side::Agent },
        at_ms: u64::try_from(message.timestamp.as_millisecond() - began).unwrap_or(0),
        text: message.text,
    };
    messages.into_iter().map(turn).collect()
}
