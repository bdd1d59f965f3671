//! Parses a corpus in any common form: JSON Lines, a JSON array, or a delimited table with one row per
//! message.

use std::borrow::Cow;

use anyhow::{Context, Result, bail, ensure};
use holdfast_text::normalize::{did_you_mean, fold_name};
use serde::{Deserialize, Deserializer, de};

use super::{Conversation, Turn};
use crate::history::Side;

/// Parses the conversations in `text`. `conversations_max` limits their number.
///
/// # Errors
/// The text is invalid. The error names the line.
pub(super) fn parse_conversations(text: &str, conversations_max: usize) -> Result<Vec<Conversation>> {
    match text.trim_start().chars().next() {
        Some('[') => {
            let all: Vec<Conversation> =
                serde_json::from_str(text).context("is not a list of conversations")?;
            Ok(all.into_iter().take(conversations_max).collect())
        }
        Some('{' | '#' | '/' | '`') => parse_json_lines(text, conversations_max),
        _ => parse_table(text, conversations_max),
    }
}

fn parse_json_lines(text: &str, conversations_max: usize) -> Result<Vec<Conversation>> {
    let mut conversations = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let line = line.trim().trim_end_matches(',');
        let is_comment = ["#", "//", "```"].iter().any(|mark| line.starts_with(mark));
        if conversations.len() >= conversations_max || line.is_empty() || is_comment {
            continue;
        }
        match serde_json::from_str(line) {
            Ok(conversation) => conversations.push(conversation),
            // The JSON is pretty-printed, so a conversation spans several lines.
            Err(error) if error.is_eof() && conversations.is_empty() => {
                let all = serde_json::Deserializer::from_str(text).into_iter().take(conversations_max);
                return all.collect::<Result<_, _>>().context("is not a conversation");
            }
            Err(error) => return Err(error).with_context(|| format!("line {number} is not a conversation")),
        }
    }
    Ok(conversations)
}

/// The columns of a table, each with its accepted names.
const COLUMNS: [(&str, &[&str]); 4] = [
    ("conversation", &["conversation", "id", "session"]),
    ("side", &["side", "role", "by"]),
    ("text", &["text", "message"]),
    ("at_ms", &["at_ms"]),
];

fn parse_table(text: &str, conversations_max: usize) -> Result<Vec<Conversation>> {
    // Some spreadsheets declare their separator in a first line such as `sep=;`.
    let text = text.trim_start();
    let text =
        text.strip_prefix("sep=").and_then(|rest| rest.split_once('\n')).map_or(text, |(_, rest)| rest);
    let head = text.lines().next().unwrap_or_default();
    let separator = b",;\t|".iter().copied().max_by_key(|byte| head.matches(char::from(*byte)).count());
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(separator.unwrap_or(b','))
        .flexible(true)
        .from_reader(text.as_bytes());
    let names: Vec<String> = reader.headers()?.iter().map(fold_name).collect();
    let place = |(_, called): &(&str, &[&str])| names.iter().position(|name| called.contains(&name.as_str()));
    let [Some(id), Some(side), Some(text_column), at] = COLUMNS.each_ref().map(place) else {
        bail!(
            "is neither JSON lines nor a table with the columns conversation, side and text (and at_ms); its first line is {head:?}"
        );
    };
    let mut conversations: Vec<Conversation> = Vec::new();
    for row in reader.records() {
        let row = row?;
        let line = row.position().map_or(0, csv::Position::line);
        let cell = |place: usize| row.get(place).unwrap_or_default();
        if row.iter().all(|cell| cell.trim().is_empty()) {
            continue;
        }
        let turn = Turn {
            side: side_of(cell(side)).with_context(|| format!("line {line}"))?,
            at_ms: at.map_or(Ok(0), |at| millis(cell(at))).with_context(|| format!("line {line}"))?,
            text: cell(text_column).to_owned(),
        };
        match conversations.iter().rposition(|known| known.id == cell(id)) {
            Some(known) => conversations[known].turns.push(turn),
            None if conversations.len() >= conversations_max => break,
            None => conversations.push(Conversation { id: cell(id).to_owned(), turns: vec![turn] }),
        }
    }
    Ok(conversations)
}

fn side_of(word: &str) -> Result<Side> {
    match fold_name(word).as_str() {
        "customer" => Ok(Side::Customer),
        "agent" => Ok(Side::Agent),
        other => {
            let hint = did_you_mean(other, ["customer", "agent"].into_iter());
            bail!("invalid side `{word}`: expected customer or agent{}", hint.trim_end_matches('?'))
        }
    }
}

fn millis(text: &str) -> Result<u64> {
    let text = text.trim();
    let number: f64 = if text.is_empty() { 0.0 } else { text.parse().ok().unwrap_or(f64::NAN) };
    ensure!((0.0..1e15).contains(&number), "`{text}` is not a number of milliseconds");
    Ok(number as u64)
}

/// Parses the sender of a message, `customer` or `agent`, ignoring case.
pub(super) fn parse_side<'de, D: Deserializer<'de>>(input: D) -> Result<Side, D::Error> {
    side_of(&Cow::<str>::deserialize(input)?).map_err(de::Error::custom)
}

/// Parses a number of milliseconds. Spreadsheets and scripts may write the number as a string or with a
/// fraction.
pub(super) fn parse_millis<'de, D: Deserializer<'de>>(input: D) -> Result<u64, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum NumberOrText {
        Number(f64),
        Text(String),
    }
    let text = match NumberOrText::deserialize(input)? {
        NumberOrText::Number(number) => number.to_string(),
        NumberOrText::Text(text) => text,
    };
    millis(&text).map_err(de::Error::custom)
}
