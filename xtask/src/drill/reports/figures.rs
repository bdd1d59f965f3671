//! Compares the reports with the drill's counts, and their formats with each other.

use std::collections::BTreeMap;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, items, text};
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::step;
use holdfast_testkit::wait::{now, pause};
use serde_json::Value;

use super::traffic::{PREDICTED_METRICS, Tally};
use super::{SUPERVISOR, expect_none};
use crate::load::center::PASSWORD;
use crate::report::Report;

/// The longest wait for the reports to catch up. It includes the feed's second reading.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(180);
const SCRIPT_TIMEOUT: Duration = Duration::from_secs(300);

pub struct ReportCheck<'a> {
    pub plan: &'a Plan,
    pub staff: &'a Api,
    pub key: &'a str,
    pub tally: &'a Tally,
}

impl ReportCheck<'_> {
    fn date_range(&self) -> [&str; 2] {
        [self.tally.days.first(), self.tally.days.last()].map(|day| day.map_or("", String::as_str))
    }

    fn path(&self) -> String {
        let [from, to] = self.date_range();
        format!("/v1/statistics?from={from}&to={to}&zone=UTC&of=service")
    }

    pub fn evaluate(&self, report: &mut Report) -> anyhow::Result<()> {
        eprintln!("--- compare the reports with the drill's counts");
        let began = now();
        let json = self.wait_until_stable()?;
        report.headline("reports final after", began.elapsed().as_secs_f64(), "s");
        expect_none(report, "API against the drill's counts", &self.differences(&json));
        let total = &json["total"]["metrics"];
        report.note(PREDICTED_METRICS.map(|metric| format!("{metric} {}", total[metric])).join(", "));

        let csv = self.staff.call("GET", &format!("{}&format=csv", self.path()), (&[], None))?;
        ensure!(csv.status == 200, "the CSV report failed: {} {}", csv.status, csv.body);
        expect_none(report, "CSV against the API", &csv_differences(&csv.body, &json)?);

        let [from, to] = self.date_range();
        let mut check = Command::new(&self.plan.binary);
        check.args(["statistics", "check", "--from", from, "--to", to]).env("HOLDFAST_KEY", self.key);
        check.env("HOLDFAST_OPS_URL", format!("http://{}", self.plan.nodes[0].ops()));
        run_comparison(report, "holdfast statistics check", &mut check);
        Ok(())
    }

    /// The scripts that compare the API with DuckDB's sums over the Parquet export, and with the report page.
    pub fn run_scripts(&self, report: &mut Report) {
        let url = format!("http://{}", self.plan.nodes[0].staff());
        let days = self.date_range();
        let mut duckdb = Command::new(step::repo_root().join("tests/interop/reports/run.sh"));
        run_comparison(report, "DuckDB against the API", duckdb.args([&url, self.key]).args(days).arg("UTC"));
        let mut page = Command::new("node");
        page.args(["reports/compare.mjs", &url, SUPERVISOR, PASSWORD]).args(days).arg("UTC");
        run_comparison(
            report,
            "the page against the API",
            page.current_dir(step::repo_root().join("tests/browser")),
        );
    }

    /// The report, once it has the expected counts and another pass has changed no figure, or else at the end
    /// of the wait. Agent time is not predicted, but must be final for the other comparisons.
    fn wait_until_stable(&self) -> anyhow::Result<Value> {
        let began = now();
        let mut previous = (Value::Null, Value::Null);
        loop {
            let json = self.staff.get(&self.path())?;
            let agents = self.staff.get(&self.path().replace("of=service", "of=agent"))?;
            let differences = self.differences(&json).len();
            let is_later = json["as_of"] != previous.0;
            let is_stable = is_later && agents["rows"] == previous.1 && json["backfilling"] == false;
            if (differences == 0 && is_stable) || began.elapsed() > CATCH_UP_TIMEOUT {
                return Ok(json);
            }
            if is_later {
                eprintln!("    as of {}: {differences} counts differ", text(&json["as_of"]));
                previous = (json["as_of"].clone(), agents["rows"].clone());
            }
            pause(Duration::from_secs(1));
        }
    }

    fn differences(&self, json: &Value) -> Vec<String> {
        let mut expected = BTreeMap::<(&str, &str), u64>::new();
        for ((service, metric), count) in &self.tally.counts {
            expected.insert((service, metric), *count);
            *expected.entry(("total", metric)).or_default() += count;
        }
        let rows = items(&json["rows"]).iter().map(|row| (text(&row["id"]), &row["metrics"]));
        let mut found = Vec::new();
        for (name, metrics) in [("total", &json["total"]["metrics"])].into_iter().chain(rows) {
            for metric in PREDICTED_METRICS {
                let count = expected.remove(&(name, metric)).unwrap_or(0);
                if metrics[metric] != count {
                    found.push(format!("{name} has {metric} {} instead of {count}", metrics[metric]));
                }
            }
        }
        found.extend(expected.keys().map(|(name, metric)| format!("{name} has no {metric}")));
        found
    }
}

/// Compares every metric. No cell of this report needs quotes.
fn csv_differences(csv: &str, json: &Value) -> anyhow::Result<Vec<String>> {
    let mut lines = csv.lines().map(|line| line.split(',').collect::<Vec<_>>());
    let header = lines.next().context("the CSV report is empty")?;
    let lines = lines.collect::<Vec<_>>();
    let rows = items(&json["rows"]);
    let mut found = Vec::new();
    if lines.len() != rows.len() {
        found.push(format!("{} lines for {} rows", lines.len(), rows.len()));
    }
    for (line, row) in lines.into_iter().zip(rows) {
        let cells: BTreeMap<_, _> = header.iter().copied().zip(line).collect();
        for (metric, value) in row["metrics"].as_object().context("a row has no metrics")? {
            let cell = cells.get(metric.as_str());
            // The JSON parser can be off in the last digit, so it reads both numbers.
            if cell.map(|cell| serde_json::from_str::<f64>(cell).ok()) != Some(value.as_f64()) {
                found.push(format!("{} has {metric} {cell:?} instead of {value}", row["id"]));
            }
        }
    }
    Ok(found)
}

/// Runs a comparison that fails if it finds a difference.
fn run_comparison(report: &mut Report, name: &str, command: &mut Command) {
    let failure = step::run_within(name, command, SCRIPT_TIMEOUT).err().map(|error| format!("{error:#}"));
    expect_none(report, name, failure.as_slice());
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_wrong_missing_or_invented_cell_is_a_difference() {
        let json = json!({"rows": [{"id": "a", "metrics": {"offered": 3, "asa": null}}]});
        let count = |csv| csv_differences(csv, &json).unwrap().len();
        assert_eq!(count("service,offered,asa\r\na,3,\r\n"), 0);
        for csv in
            ["service,offered,asa\na,4,", "service,offered,asa\na,3,0", "service,offered\na,3", "service"]
        {
            assert_eq!(count(csv), 1, "{csv}");
        }
    }
}
