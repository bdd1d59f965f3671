//! Writes the pause chart of a run to an SVG file.

use std::path::Path;

use anyhow::Context as _;
pub use holdfast_drill_analysis::chart::FaultBand;
use holdfast_drill_analysis::chart::render;

use crate::drill::observe::window::{MessageTiming, Span};
use crate::drill::scene::round::Round;
use crate::drill::testbed::Results;

/// Writes the chart of one stage, with a mark for each round.
pub fn write(file: &Path, results: &Results) -> anyhow::Result<()> {
    let rounds = results.analyses.iter().map(|analysis| &analysis.round);
    let mark = |round: &Round| FaultBand {
        span: Span { from: round.fault_window.from, to: round.settled_at },
        label: format!("{} {}", round.scenario.name(), round.number),
    };
    let marks: Vec<_> = rounds.map(mark).collect();
    save(file, &results.history.customer_messages, &marks)
}

/// Writes a chart and prints its path.
pub fn save(file: &Path, messages: &[MessageTiming], marks: &[FaultBand]) -> anyhow::Result<()> {
    let svg = render("pause of each message over time", messages, marks);
    std::fs::write(file, svg).with_context(|| format!("cannot write {}", file.display()))?;
    println!("chart: {}", file.display());
    Ok(())
}
