//! Runs the panels' queries as Grafana would, and prints a table of the results.

use std::collections::BTreeSet;

use anyhow::ensure;

use super::prometheus::{JOB_LABEL, Point, Prometheus, Series};
use crate::dashboards::boards;
use crate::dashboards::panel::{Board, Panel};
use crate::dashboards::query;

const POINTS_PER_GRAPH: f64 = 100.0;

#[derive(Debug, Clone)]
pub struct PanelSeries {
    /// The legend, with label values substituted as in Grafana.
    pub legend: String,
    /// The samples, in time order.
    pub points: Vec<Point>,
}

/// A dashboard with the series of each panel.
pub struct BoardData {
    pub board: Board,
    pub panels: Vec<Vec<PanelSeries>>,
}

/// Runs every panel's queries. Fails if a query returns no data. Panels with a `no_data_reason` are exempt,
/// because they have no data in a healthy cluster.
pub fn evaluate(prometheus: &Prometheus, time: (f64, f64)) -> anyhow::Result<Vec<BoardData>> {
    let mut errors = Vec::new();
    let mut all = Vec::new();
    for board in boards::ALL {
        println!("{}", board.title);
        let mut panels = Vec::new();
        for panel in board.panels() {
            let (lines, findings) = query_panel(prometheus, &board, panel, time);
            let summary = match (findings.first(), panel.no_data_reason) {
                (None, _) => format!("{} series", lines.len()),
                (Some(_), Some(reason)) => format!("no data: {reason}"),
                (Some(finding), None) => finding.clone(),
            };
            println!("  {:<36} {summary}", panel.title);
            if panel.no_data_reason.is_none() {
                errors.extend(
                    findings.into_iter().map(|one| format!("{}, {}: {one}", board.title, panel.title)),
                );
            }
            panels.push(lines);
        }
        all.push(BoardData { board, panels });
    }
    let fired = prometheus.query_range("ALERTS{alertstate=\"firing\"}", time.0, time.1, 1)?;
    let fired: BTreeSet<_> = fired.iter().filter_map(|(labels, _)| labels["alertname"].as_str()).collect();
    println!("alerts that fired: {}", Vec::from_iter(fired).join(", "));
    ensure!(errors.is_empty(), "{} queries returned no data:\n{}", errors.len(), errors.join("\n"));
    println!("every panel has data");
    Ok(all)
}

/// Returns a panel's series, and an error message for each query that returned no series.
fn query_panel(
    prometheus: &Prometheus,
    board: &Board,
    panel: &Panel,
    (from, to): (f64, f64),
) -> (Vec<PanelSeries>, Vec<String>) {
    let mut lines = Vec::new();
    let mut findings = Vec::new();
    let step = ((to - from) / POINTS_PER_GRAPH).ceil().max(1.0) as u32;
    for (text, legend) in panel.queries {
        let text = query::substitute_variables(
            &panel.expression(text, board.label_matchers()),
            JOB_LABEL,
            to - from,
        );
        match prometheus.query_range(&text, from, to, step) {
            Ok(found) if found.is_empty() => findings.push(format!("no data for {text}")),
            Ok(found) => lines.extend(found.into_iter().map(|one| with_legend(legend, one))),
            Err(error) => findings.push(format!("{error:#}: {text}")),
        }
    }
    (lines, findings)
}

fn with_legend(legend: &str, (labels, points): Series) -> PanelSeries {
    let labels = labels.as_object().into_iter().flatten();
    let name = labels.fold(legend.to_owned(), |name, (label, value)| {
        name.replace(&format!("{{{{{label}}}}}"), value.as_str().unwrap_or_default())
    });
    PanelSeries { legend: name, points }
}
