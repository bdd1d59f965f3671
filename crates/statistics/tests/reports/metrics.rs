//! The catalog's formulas, and its documentation.

use std::collections::BTreeSet;

use holdfast_statistics::reports::metric::{
    BREAKDOWNS, Breakdown, Description, METRICS, Metric, Options, Threshold,
};
use holdfast_statistics::reports::{Measure, TimeBasis, Vector, WAIT_CLASSES};

fn value(name: &str, vector: &Vector, options: Options) -> Option<f64> {
    Metric::named(name).unwrap().evaluate(vector, options).value()
}

fn descriptions() -> impl Iterator<Item = Description> {
    METRICS.iter().map(|each| each.description).chain(BREAKDOWNS.iter().map(|each| each.description))
}

#[test]
fn rates_ignore_short_abandons_and_flow_out() {
    let mut vector = Vector::default();
    assert_eq!(value("service_level", &vector, Options::default()), None);
    assert_eq!(value("answered", &vector, Options::default()), Some(0.0));
    vector.add(Measure::Answered, 60);
    vector.add_timed(Measure::AnsweredInTime, 40, 50);
    vector.add(Measure::Abandoned, 25);
    vector.add(Measure::ShortAbandoned, 9);
    vector.add(Measure::TimedOut, 4);
    vector.add(Measure::FlowOut, 11);
    let rates =
        ["service_level", "abandon_rate", "answer_rate"].map(|name| value(name, &vector, Options::default()));
    assert_eq!(rates, [Some(0.5), Some(0.2), Some(0.6)]);
    assert_eq!(
        value("service_level", &vector, Options { basis: TimeBasis::Business, threshold: None }),
        Some(0.625)
    );
}

#[test]
fn another_threshold_counts_the_histogram_up_to_and_including_it() {
    let mut vector = Vector::default();
    for wait in [0, 20_000, 20_001, 700_000] {
        vector.add(Measure::Answered, 1);
        vector.add(Measure::wait_class(wait), 1);
    }
    let within = |seconds| Options { basis: TimeBasis::Clock, threshold: Threshold::from_seconds(seconds) };
    let levels = [15, 20, 30, 600].map(|seconds| value("service_level", &vector, within(seconds)));
    assert_eq!(levels, [0.25, 0.5, 0.75, 0.75].map(Some));
    assert_eq!(Threshold::from_seconds(25), None);

    let histogram = Breakdown::named("wait_histogram").unwrap();
    assert_eq!(
        histogram.evaluate(&vector, Options::default()),
        [("5", 1), ("20", 1), ("30", 1), ("longer", 1)]
    );
    for (seconds, class) in WAIT_CLASSES {
        let mut vector = Vector::default();
        vector.add(class, 1);
        assert_eq!(histogram.evaluate(&vector, Options::default()), [(seconds.to_string().as_str(), 1)]);
    }
}

/// Whether a measure that is only subtracted from the closed conversations changes a metric.
fn lowers_a_base(measure: Measure) -> bool {
    let values = |vector: &Vector| -> Vec<_> {
        METRICS.iter().map(|metric| metric.evaluate(vector, Options::default())).collect()
    };
    let mut vector = Vector::default();
    Measure::ALL.iter().filter(|each| !each.is_labeled()).for_each(|each| vector.add(*each, 1));
    vector.add(Measure::Closed, 10);
    let before = values(&vector);
    vector.add(measure, 1);
    values(&vector) != before
}

#[test]
fn names_are_unique_and_every_measure_is_shown() {
    let names: BTreeSet<_> = descriptions().map(|description| description.name).collect();
    assert_eq!(names.len(), descriptions().count());
    for &measure in Measure::ALL {
        let mut vector = Vector::default();
        let options = Options::default();
        if measure.is_labeled() {
            vector.add_labeled(measure, "label", 1);
        } else {
            vector.add(measure, 1);
        }
        let is_shown = METRICS.iter().any(|metric| !metric.evaluate(&vector, options).is_empty())
            || BREAKDOWNS.iter().any(|breakdown| !breakdown.evaluate(&vector, options).is_empty());
        assert!(is_shown || lowers_a_base(measure), "no metric uses {measure:?}");
    }
}

fn table(descriptions: impl Iterator<Item = Description>) -> String {
    let row = |Description { name, title, unit, definition }| {
        format!("| `{name}` | {title} | {} | {definition} |\n", format!("{unit:?}").to_lowercase())
    };
    format!(
        "| Name | Title | Unit | Definition |\n|---|---|---|---|\n{}",
        descriptions.map(row).collect::<String>()
    )
}

/// `HOLDFAST_BLESS=1` rewrites the tables.
#[test]
fn the_documentation_lists_the_catalog() {
    const HEADING: &str = "\n## Metrics\n\n";
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/report-metrics.md");
    let page = std::fs::read_to_string(path).unwrap();
    let (introduction, _) = page.split_once(HEADING).unwrap();
    let metrics = table(METRICS.iter().map(|each| each.description));
    let breakdowns = table(BREAKDOWNS.iter().map(|each| each.description));
    let expected = format!("{introduction}{HEADING}{metrics}\n## Breakdowns\n\n{breakdowns}");
    if std::env::var_os("HOLDFAST_BLESS").is_some() {
        std::fs::write(path, expected).unwrap();
    } else {
        assert!(
            page == expected,
            "run `HOLDFAST_BLESS=1 cargo test -p holdfast-statistics` to update {path}"
        );
    }
}
