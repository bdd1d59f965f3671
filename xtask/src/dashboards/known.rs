//! Checks that rules and dashboards use only metrics that exist. The list of existing metrics comes from
//! `docs/reference/metrics.md`. Another test compares that page with the code.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;

use super::boards;
use super::query::{Selector, selectors};

const SCRAPE_LABELS: [&str; 3] = ["namespace", "job", "instance"];
const PROCESS_METRICS: [&str; 4] =
    ["process_cpu_seconds_total", "process_resident_memory_bytes", "process_open_fds", "process_max_fds"];

/// The label names of each known series, keyed by the name of the series.
pub struct KnownMetrics(BTreeMap<String, BTreeSet<String>>);

impl KnownMetrics {
    pub fn read() -> anyhow::Result<Self> {
        let page = std::fs::read_to_string(step::repo_root().join("docs/reference/metrics.md"))
            .context("docs/reference/metrics.md")?;
        let mut known: BTreeMap<_, _> =
            page.lines().filter(|line| line.starts_with("| `holdfast_")).flat_map(series_of_row).collect();
        ensure!(!known.is_empty(), "cannot parse the table in docs/reference/metrics.md");
        for (_, rules) in rule_files()? {
            let records = rules.lines().filter_map(|line| line.trim().strip_prefix("- record: "));
            known.extend(records.map(|name| (name.to_owned(), string_set(["slo"]))));
        }
        known.extend(PROCESS_METRICS.map(|name| (name.to_owned(), BTreeSet::new())));
        known.insert("ALERTS".to_owned(), string_set(["alertname", "alertstate"]));
        Ok(Self(known))
    }

    pub fn selector_error(&self, selector: Selector<'_>) -> Option<String> {
        let Some(labels) = self.0.get(selector.name) else {
            return Some(format!("there is no {}", selector.name));
        };
        let mut used = selector.labels().filter(|label| !SCRAPE_LABELS.contains(label));
        used.find(|label| !labels.contains(*label))
            .map(|label| format!("{} has no label {label}", selector.name))
    }
}

fn string_set<'a>(words: impl IntoIterator<Item = &'a str>) -> BTreeSet<String> {
    words.into_iter().map(ToOwned::to_owned).collect()
}

fn series_of_row(line: &str) -> Vec<(String, BTreeSet<String>)> {
    let cells: Vec<&str> = line.split(" | ").collect();
    let [name, kind, labels, ..] = cells[..] else { return Vec::new() };
    let quoted = |cell: &str| string_set(cell.split('`').skip(1).step_by(2));
    let name = name.trim_matches(['|', ' ', '`']);
    let labels = quoted(labels);
    if kind != "histogram" {
        return vec![(name.to_owned(), labels)];
    }
    let bounded = labels.iter().cloned().chain(["le".to_owned()]).collect();
    vec![
        (format!("{name}_count"), labels.clone()),
        (format!("{name}_sum"), labels),
        (format!("{name}_bucket"), bounded),
    ]
}

/// The path and text of each rule file, excluding test files.
pub fn rule_files() -> anyhow::Result<Vec<(String, String)>> {
    let files = super::promtool::rule_files(false)?;
    files.into_iter().map(|file| Ok((file.display().to_string(), std::fs::read_to_string(&file)?))).collect()
}

pub fn unknown_metric_errors() -> anyhow::Result<Vec<String>> {
    let known = KnownMetrics::read()?;
    let misses = |location: &str, text: &str| -> Vec<String> {
        let all = selectors(text).into_iter().filter_map(|selector| known.selector_error(selector));
        all.map(|misses| format!("{location}: {misses}")).collect()
    };
    let mut errors: Vec<_> = rule_files()?.iter().flat_map(|(file, rules)| misses(file, rules)).collect();
    for board in boards::ALL {
        let queries = board.panels().flat_map(|panel| panel.queries);
        errors.extend(queries.flat_map(|(query, _)| misses(board.name, query)));
    }
    Ok(errors)
}
