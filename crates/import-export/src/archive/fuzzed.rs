//! The entry point of the fuzz target.

use super::line::{self, PartPosition};
use crate::ImportedRecord;
use crate::entry::{Entry, Kind};

/// Reads any bytes as a line of an archive, and as the data of a conversation's line.
pub fn fuzz_entry(bytes: &[u8]) {
    drop(line::parse(bytes));
    let entry = Entry { kind: Kind::Conversation, id: String::new(), data: bytes.to_vec() };
    let (written, _) = line::format(&entry, PartPosition { number: 1, is_last: true }, "", bytes);
    assert!(line::parse(written.trim_end().as_bytes()).is_ok_and(|(read, ..)| read.data == bytes));
    if let Ok(body) = entry.body() {
        drop(ImportedRecord::decode(&body).and_then(|conversation| conversation.replay()));
    }
}
