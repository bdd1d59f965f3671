//! The history file, which `load` writes and `check` verifies: every request with its times and response,
//! every delivered event, and the final transcripts.
//!
//! It has one JSON [`Line`] per line, starting with a versioned header. Each actor's lines are in order, but
//! those of different actors are not, because each has its own buffer. Times are microseconds since the run
//! began.

mod line;
mod reader;
mod writer;

#[cfg(test)]
mod history_tests;

pub use line::{
    Actor, Assignment, Digest, Event, FORMAT_VERSION, Header, Line, Micros, Outcome, Owner, Response, Send,
    Session, Side, StreamStart, Transcript, digest,
};
pub use reader::{ReadError, read, read_file};
pub use writer::{ActorLog, HistoryWriter, to_history_bytes};
