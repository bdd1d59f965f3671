//! A corpus is a file of conversations that the `load` command replays. The file is either JSON Lines with
//! one conversation per line, or a table with the columns `conversation`, `side`, `at_ms` and `text`. This
//! module also converts the data set `chitchat-dataset` into a corpus.
//!
//! ```json
//! {"id":"0001","turns":[{"side":"customer","at_ms":0,"text":"Hello"},{"side":"agent","at_ms":2100,"text":"Hi"}]}
//! ```

mod args;
mod chitchat;
mod reading;

#[cfg(test)]
mod corpus_tests;

use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, anyhow, ensure};
pub use args::CorpusArgs;
pub use chitchat::convert;
use holdfast_base::limits::{CORPUS_CONVERSATIONS_MAX, HISTORY_LINE_BYTES_MAX};
use holdfast_text::encoding;
use serde::{Deserialize, Serialize};

use super::history::Side;

/// One message of a conversation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Turn {
    /// The sender.
    #[serde(deserialize_with = "reading::parse_side")]
    pub side: Side,
    /// Milliseconds since the start of the conversation.
    #[serde(deserialize_with = "reading::parse_millis")]
    pub at_ms: u64,
    pub text: String,
}

/// A recorded conversation that the load generator replays.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conversation {
    /// The conversation's name in the corpus.
    pub id: String,
    /// The messages, in order.
    pub turns: Vec<Turn>,
}

impl Conversation {
    /// Whether both sides send a message.
    #[must_use]
    pub fn is_two_sided(&self) -> bool {
        let says = |side| self.turns.iter().any(|turn| turn.side == side);
        says(Side::Customer) && says(Side::Agent)
    }
}

/// Reads conversations from the start of a corpus. `conversations_max` limits their number.
///
/// # Errors
/// The file cannot be read, has an invalid line, or contains no conversations.
pub fn read(path: &Path, conversations_max: usize) -> Result<Vec<Conversation>> {
    let bytes = std::fs::read(path).with_context(|| {
        format!("cannot open the corpus {}; `cargo xtask corpus` generates the standard one", path.display())
    })?;
    let text = encoding::decode(&bytes).with_context(|| path.display().to_string())?;
    let conversations = reading::parse_conversations(&text, conversations_max.min(CORPUS_CONVERSATIONS_MAX));
    let conversations = conversations.map_err(|error| anyhow!("{} {error:#}", path.display()))?;
    ensure!(!conversations.is_empty(), "the corpus {} contains no conversations", path.display());
    Ok(conversations)
}

/// Writes a corpus.
///
/// # Errors
/// The file cannot be written, or a conversation exceeds the maximum line length.
pub fn write(path: &Path, conversations: &[Conversation]) -> Result<()> {
    let file = std::fs::File::create(path).with_context(|| format!("cannot create {}", path.display()))?;
    let mut out = std::io::BufWriter::new(file);
    for conversation in conversations {
        let line = serde_json::to_vec(conversation)?;
        ensure!(line.len() as u64 <= HISTORY_LINE_BYTES_MAX, "conversation {} is too long", conversation.id);
        out.write_all(&line)?;
        out.write_all(b"\n")?;
    }
    out.flush()?;
    Ok(())
}
