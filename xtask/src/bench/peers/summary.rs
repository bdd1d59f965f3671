//! Turns the rounds of `bench peers` into figures, targets and a table.

use std::fmt::Write as _;

use super::System;
use crate::bench::beside::round::Round;
use crate::report::{Bound, Report, median, min_median_max, paired_ratios};

/// Holdfast's rate relative to PostgreSQL's.
const POSTGRES_TARGET: Bound = Bound::AtLeast(2.0);
/// Holdfast's rate relative to the baseline's.
const BASELINE_TARGET: Bound = Bound::AtLeast(1.0);

pub struct Series {
    pub system: System,
    pub rounds: Vec<Round>,
}

impl Series {
    pub fn min_median_max_rates(&self) -> [f64; 3] {
        min_median_max(&self.rounds.iter().map(|round| round.messages_per_sec).collect::<Vec<_>>())
    }

    fn median(&self, figure: fn(&Round) -> f64) -> f64 {
        median(&self.rounds.iter().map(figure).collect::<Vec<_>>())
    }

    /// Holdfast's figure relative to this system's, if Holdfast ran and this is another system.
    fn holdfast_ratio(&self, all: &[Self], figure: fn(&Round) -> f64) -> Option<[f64; 3]> {
        let holdfast = all.iter().find(|series| series.system == System::Holdfast)?;
        (self.system != System::Holdfast).then(|| paired_ratios(&holdfast.rounds, &self.rounds, figure))
    }
}

pub fn add_figures(report: &mut Report, all: &[Series]) {
    for series in all {
        let name = series.system.name();
        let [lowest, rate, highest] = series.min_median_max_rates();
        report.figure(format!("{name}: acknowledged messages"), rate, "1/s");
        report.figure(format!("{name}: slowest round"), lowest, "1/s");
        report.figure(format!("{name}: fastest round"), highest, "1/s");
        report.figure(format!("{name}: acknowledgement, p50"), series.median(|round| round.p50_ms), "ms");
        report.figure(format!("{name}: acknowledgement, p99"), series.median(|round| round.p99_ms), "ms");
        report.figure(
            format!("{name}: server CPU per message"),
            series.median(|round| round.cpu_cost.server_us),
            "us",
        );
        report.figure(
            format!("{name}: client CPU per message"),
            series.median(|round| round.cpu_cost.client_us),
            "us",
        );
        let rate_target = match series.system {
            System::Postgres => POSTGRES_TARGET,
            System::Baseline(_) => BASELINE_TARGET,
            System::Holdfast | System::Redis | System::Ejabberd => Bound::None,
        };
        if let Some(ratio) = series.holdfast_ratio(all, |round| round.messages_per_sec) {
            report.ratio(format!("rate relative to {name}"), ratio, rate_target);
        }
        if let Some(ratio) = series.holdfast_ratio(all, |round| round.cpu_cost.server_us) {
            report.ratio(format!("server CPU per message relative to {name}"), ratio, Bound::None);
        }
    }
}

pub fn markdown_table(all: &[Series]) -> String {
    let mut table = String::from(
        "| System | Messages/s (range) | Median; p99 | Server CPU per message | Client CPU | Holdfast's lead (range) |\n\
         |---|---|---|---|---|---|\n",
    );
    for series in all {
        let [lowest, rate, highest] = series.min_median_max_rates().map(format_thousands);
        let ratio = series
            .holdfast_ratio(all, |round| round.messages_per_sec)
            .map(|[min, median, max]| format!("{median:.2} ({min:.2} to {max:.2}) "));
        // Writing to a `String` cannot fail.
        let _ = writeln!(
            table,
            "| {} | {rate} ({lowest} to {highest}) | {:.1} ms; {:.1} ms | {:.0} µs | {:.0} µs | {}|",
            series.system.name(),
            series.median(|round| round.p50_ms),
            series.median(|round| round.p99_ms),
            series.median(|round| round.cpu_cost.server_us),
            series.median(|round| round.cpu_cost.client_us),
            ratio.unwrap_or_default()
        );
    }
    table
}

/// A rate below a million, with a thousands separator.
pub fn format_thousands(rate: f64) -> String {
    match rate.round() as u64 {
        small @ ..1_000 => small.to_string(),
        large => format!("{},{:03}", large / 1_000, large % 1_000),
    }
}

#[cfg(test)]
mod tests {
    use super::super::chart;
    use super::*;
    use crate::bench::beside::round::CpuCost;

    fn series(system: System, rates: &[f64], server: f64) -> Series {
        let round = |&rate: &f64| Round {
            messages_per_sec: rate,
            p50_ms: 2.0,
            p99_ms: 9.0,
            cpu_cost: CpuCost { server_us: server, client_us: 10.0 },
        };
        Series { system, rounds: rates.iter().map(round).collect() }
    }

    fn holdfast() -> Series {
        series(System::Holdfast, &[40_000.0, 900.0, 30_050.0], 30.0)
    }

    fn is_missed(all: &[Series]) -> bool {
        let mut report = Report::new("test");
        add_figures(&mut report, all);
        report.has_missed_bound()
    }

    #[test]
    fn targets_apply_to_the_rates_of_postgres_and_the_baseline() {
        assert!(!is_missed(&[holdfast(), series(System::Postgres, &[15_025.0; 3], 1.0)]));
        assert!(is_missed(&[holdfast(), series(System::Postgres, &[15_100.0; 3], 99.0)]));
        assert!(!is_missed(&[holdfast(), series(System::Baseline(0), &[30_050.0; 3], 1.0)]));
        assert!(is_missed(&[holdfast(), series(System::Baseline(0), &[30_100.0; 3], 99.0)]));
        assert!(!is_missed(&[holdfast(), series(System::Redis, &[90_000.0; 3], 1.0)]));
        assert!(!is_missed(&[series(System::Postgres, &[15_000.0], 1.0)]));
    }

    #[test]
    fn the_table_shows_median_range_and_ratio() {
        let table = markdown_table(&[holdfast(), series(System::Redis, &[60_100.0; 3], 8.0)]);
        assert_eq!(
            table.lines().skip(2).collect::<Vec<_>>(),
            [
                "| Holdfast | 30,050 (900 to 40,000) | 2.0 ms; 9.0 ms | 30 µs | 10 µs | |",
                "| Redis streams | 60,100 (60,100 to 60,100) | 2.0 ms; 9.0 ms | 8 µs | 10 µs | 0.50 (0.01 to 0.67) |",
            ]
        );
    }

    #[test]
    fn bars_are_proportional_to_the_medians() {
        let svg = chart::render("conditions", &[holdfast(), series(System::Redis, &[60_100.0], 8.0)]);
        let bars = svg.lines().filter(|line| line.starts_with("<rect x="));
        let widths: Vec<_> = bars.filter_map(|bar| bar.split("width=\"").nth(1)?.split('"').next()).collect();
        assert_eq!(widths, ["270", "540"]);
    }
}
