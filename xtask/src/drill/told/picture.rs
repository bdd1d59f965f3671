//! The run as a picture in a file. Never judges.

use std::path::Path;

use anyhow::Context as _;
use holdfast_pauses::picture::draw;

use crate::drill::scene::round::Round;
use crate::drill::seen::window::{Message, Span};
use crate::drill::stage::Played;

pub use holdfast_pauses::picture::Mark;

/// Draws what was seen on a stage into a file.
pub fn write(file: &Path, played: &Played) -> anyhow::Result<()> {
    let rounds = played.noticed.iter().map(|noticed| &noticed.round);
    let mark = |round: &Round| Mark {
        span: Span { from: round.fault.from, to: round.settled },
        words: format!("{} {}", round.scenario.name(), round.number),
    };
    let marks: Vec<_> = rounds.map(mark).collect();
    keep(file, &played.history.messages, &marks)
}

/// Draws messages and what was done meanwhile into a file.
pub fn keep(file: &Path, messages: &[Message], marks: &[Mark]) -> anyhow::Result<()> {
    let svg = draw("pause of each message over time", messages, marks);
    std::fs::write(file, svg).with_context(|| format!("cannot write {}", file.display()))?;
    println!("chart: {}", file.display());
    Ok(())
}
