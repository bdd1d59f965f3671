//! What panels show of a run: asked as Grafana asks, and told as a table. Never starts anything.

use std::collections::BTreeSet;

use anyhow::ensure;

use super::prometheus::{JOB, Point, Prometheus, Series};
use crate::dashboards::boards;
use crate::dashboards::panel::{Board, Panel};
use crate::dashboards::query;

/// Points of a graph.
const POINTS: f64 = 100.0;

/// One series of a panel.
#[derive(Debug, Clone)]
pub struct Line {
    /// As Grafana would call it.
    pub name: String,
    /// In the order of time.
    pub points: Vec<Point>,
}

/// A dashboard with what each of its panels shows.
pub struct Seen {
    /// Which.
    pub board: Board,
    /// Its panels, from the first row to the last.
    pub panels: Vec<Vec<Line>>,
}

/// Asks every panel's queries; fails when one has no data and no reason to have none.
pub fn judge(prometheus: &Prometheus, time: (f64, f64)) -> anyhow::Result<Vec<Seen>> {
    let (mut wrong, mut all) = (Vec::new(), Vec::new());
    for board in boards::ALL {
        println!("{}", board.title);
        let mut panels = Vec::new();
        for panel in board.panels() {
            let (lines, findings) = ask(prometheus, (&board, panel), time);
            let said = match (findings.first(), panel.quiet) {
                (None, _) => format!("{} series", lines.len()),
                (Some(_), Some(why)) => format!("no data: {why}"),
                (Some(finding), None) => finding.clone(),
            };
            println!("  {:<36} {said}", panel.title);
            if panel.quiet.is_none() {
                wrong.extend(
                    findings.into_iter().map(|one| format!("{}, {}: {one}", board.title, panel.title)),
                );
            }
            panels.push(lines);
        }
        all.push(Seen { board, panels });
    }
    let fired = prometheus.range("ALERTS{alertstate=\"firing\"}", (time.0, time.1, 1))?;
    let fired: BTreeSet<_> = fired.iter().filter_map(|(labels, _)| labels["alertname"].as_str()).collect();
    println!("alerts that fired: {}", Vec::from_iter(fired).join(", "));
    ensure!(wrong.is_empty(), "{} queries returned no data:\n{}", wrong.len(), wrong.join("\n"));
    println!("every panel has data");
    Ok(all)
}

/// The series of a panel, and what is wrong with each query that has none.
fn ask(
    prometheus: &Prometheus,
    (board, panel): (&Board, &Panel),
    (from, to): (f64, f64),
) -> (Vec<Line>, Vec<String>) {
    let (mut lines, mut findings) = (Vec::new(), Vec::new());
    let step = ((to - from) / POINTS).ceil().max(1.0) as u32;
    for (text, legend) in panel.queries {
        let text = query::chosen(&query::within(text, board.labels()), JOB, to - from);
        match prometheus.range(&text, (from, to, step)) {
            Ok(found) if found.is_empty() => findings.push(format!("no data for {text}")),
            Ok(found) => lines.extend(found.into_iter().map(|one| named(legend, one))),
            Err(error) => findings.push(format!("{error:#}: {text}")),
        }
    }
    (lines, findings)
}

fn named(legend: &str, (labels, points): Series) -> Line {
    let labels = labels.as_object().into_iter().flatten();
    let name = labels.fold(legend.to_owned(), |name, (label, value)| {
        name.replace(&format!("{{{{{label}}}}}"), value.as_str().unwrap_or_default())
    });
    Line { name, points }
}
