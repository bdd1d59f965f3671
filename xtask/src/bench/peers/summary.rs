//! Turns the rounds of `bench peers` into figures, targets and a table.

use std::fmt::Write as _;

use super::System;
use crate::bench::beside::round::Round;
use crate::report::{Bound, Report, median};

/// Holdfast's rate relative to PostgreSQL's.
const POSTGRES_TARGET: Bound = Bound::Least(2.0);
/// Holdfast's rate relative to the baseline's.
const BASELINE_TARGET: Bound = Bound::Least(1.0);

/// All rounds of one system.
pub struct Series {
    /// The system.
    pub system: System,
    /// Its rounds, in order.
    pub rounds: Vec<Round>,
}

impl Series {
    /// The lowest, the median and the highest rate.
    pub fn rates(&self) -> [f64; 3] {
        let rates = self.rounds.iter().map(|round| round.rate);
        [
            rates.clone().fold(f64::NAN, f64::min),
            self.median(|round| round.rate),
            rates.fold(f64::NAN, f64::max),
        ]
    }

    fn median(&self, figure: fn(&Round) -> f64) -> f64 {
        median(&self.rounds.iter().map(figure).collect::<Vec<_>>())
    }

    /// Holdfast's median divided by this system's, if Holdfast ran and this is another system.
    fn ratio(&self, all: &[Self], figure: fn(&Round) -> f64) -> Option<f64> {
        let holdfast = all.iter().find(|series| series.system == System::Holdfast)?;
        (self.system != System::Holdfast).then(|| holdfast.median(figure) / self.median(figure))
    }
}

/// Adds every system's figures, and the ratios with their targets.
pub fn add_figures(report: &mut Report, all: &[Series]) {
    for series in all {
        let name = series.system.name();
        let [lowest, rate, highest] = series.rates();
        report.figure(format!("{name}: acknowledged messages"), rate, "1/s");
        report.figure(format!("{name}: slowest round"), lowest, "1/s");
        report.figure(format!("{name}: fastest round"), highest, "1/s");
        report.figure(format!("{name}: acknowledgement, p50"), series.median(|round| round.p50), "ms");
        report.figure(format!("{name}: acknowledgement, p99"), series.median(|round| round.p99), "ms");
        report.figure(
            format!("{name}: server CPU per message"),
            series.median(|round| round.cost.server),
            "us",
        );
        report.figure(
            format!("{name}: client CPU per message"),
            series.median(|round| round.cost.client),
            "us",
        );
        let rate_target = match series.system {
            System::Postgres => POSTGRES_TARGET,
            System::Baseline(_) => BASELINE_TARGET,
            System::Holdfast | System::Redis | System::Ejabberd => Bound::None,
        };
        if let Some(ratio) = series.ratio(all, |round| round.rate) {
            report.bounded(format!("rate relative to {name}"), ratio, "ratio", rate_target);
        }
        if let Some(ratio) = series.ratio(all, |round| round.cost.server) {
            report.headline(format!("server CPU per message relative to {name}"), ratio, "ratio");
        }
    }
}

/// A Markdown table with one row per system.
pub fn table(all: &[Series]) -> String {
    let mut table = String::from(
        "| System | Messages/s (range) | Median; p99 | Server CPU per message | Client CPU | Holdfast's lead |\n\
         |---|---|---|---|---|---|\n",
    );
    for series in all {
        let [lowest, rate, highest] = series.rates().map(thousands);
        let ratio = series.ratio(all, |round| round.rate).map(|ratio| format!("{ratio:.2} "));
        // Writing to a `String` cannot fail.
        let _ = writeln!(
            table,
            "| {} | {rate} ({lowest} to {highest}) | {:.1} ms; {:.1} ms | {:.0} µs | {:.0} µs | {}|",
            series.system.name(),
            series.median(|round| round.p50),
            series.median(|round| round.p99),
            series.median(|round| round.cost.server),
            series.median(|round| round.cost.client),
            ratio.unwrap_or_default()
        );
    }
    table
}

/// A rate below a million, with a thousands separator.
pub fn thousands(rate: f64) -> String {
    match rate.round() as u64 {
        small @ ..1_000 => small.to_string(),
        large => format!("{},{:03}", large / 1_000, large % 1_000),
    }
}

#[cfg(test)]
mod tests {
    use super::super::chart;
    use super::*;
    use crate::bench::beside::round::Cost;

    fn series(system: System, rates: &[f64], server: f64) -> Series {
        let round = |&rate: &f64| Round { rate, p50: 2.0, p99: 9.0, cost: Cost { server, client: 10.0 } };
        Series { system, rounds: rates.iter().map(round).collect() }
    }

    fn holdfast() -> Series {
        series(System::Holdfast, &[40_000.0, 900.0, 30_050.0], 30.0)
    }

    fn is_missed(all: &[Series]) -> bool {
        let mut report = Report::new("test");
        add_figures(&mut report, all);
        report.is_missed()
    }

    #[test]
    fn targets_apply_to_the_rates_of_postgres_and_the_baseline() {
        assert!(!is_missed(&[holdfast(), series(System::Postgres, &[15_025.0], 1.0)]));
        assert!(is_missed(&[holdfast(), series(System::Postgres, &[15_100.0], 99.0)]));
        assert!(!is_missed(&[holdfast(), series(System::Baseline(0), &[30_050.0], 1.0)]));
        assert!(is_missed(&[holdfast(), series(System::Baseline(0), &[30_100.0], 99.0)]));
        assert!(!is_missed(&[holdfast(), series(System::Redis, &[90_000.0], 1.0)]));
        assert!(!is_missed(&[series(System::Postgres, &[15_000.0], 1.0)]));
    }

    #[test]
    fn the_table_shows_median_range_and_ratio() {
        let table = table(&[holdfast(), series(System::Redis, &[60_100.0], 8.0)]);
        assert_eq!(
            table.lines().skip(2).collect::<Vec<_>>(),
            [
                "| Holdfast | 30,050 (900 to 40,000) | 2.0 ms; 9.0 ms | 30 µs | 10 µs | |",
                "| Redis streams | 60,100 (60,100 to 60,100) | 2.0 ms; 9.0 ms | 8 µs | 10 µs | 0.50 |",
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
