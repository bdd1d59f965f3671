//! Metrics: the figures of a report, as formulas over summed measures.

mod catalog;

pub use catalog::{BREAKDOWNS, METRICS};

use crate::reports::{Measure, TimeBasis, Vector, WAIT_CLASSES};

/// What a metric's value means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Count,
    Milliseconds,
    /// 1 means 100 percent.
    Ratio,
    /// An average without a unit.
    Number,
}

/// A service level threshold that is one of the bounds in [`WAIT_CLASSES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Threshold(u64);

impl Threshold {
    /// `None` if no class of the histogram ends there.
    #[must_use]
    pub fn from_seconds(seconds: u64) -> Option<Self> {
        WAIT_CLASSES.iter().any(|(bound, _)| *bound == seconds).then_some(Self(seconds))
    }

    /// The longest wait that is in time.
    #[must_use]
    pub const fn as_millis(self) -> u64 {
        self.0 * 1000
    }
}

/// The choices with which a report evaluates its metrics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Options {
    pub basis: TimeBasis,
    /// Replaces each queue's configured `service_level`.
    pub threshold: Option<Threshold>,
}

impl Options {
    fn get(self, vector: &Vector, measure: Measure) -> u64 {
        match self.threshold {
            Some(Threshold(seconds)) if measure == Measure::AnsweredInTime => {
                let classes = WAIT_CLASSES.iter().take_while(|(bound, _)| *bound <= seconds);
                classes.fold(0, |sum, (_, class)| sum.saturating_add(vector.get(*class, self.basis)))
            }
            _ => vector.get(measure, self.basis),
        }
    }
}

/// Measures that are added, and measures that are then subtracted.
#[derive(Clone, Copy, Debug)]
struct Sum(&'static [Measure], &'static [Measure]);

impl Sum {
    fn evaluate(self, vector: &Vector, options: Options) -> u64 {
        let total = |measures: &[Measure]| {
            measures.iter().fold(0u64, |sum, measure| sum.saturating_add(options.get(vector, *measure)))
        };
        total(self.0).saturating_sub(total(self.1))
    }
}

/// A metric's value before any division.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Figure {
    pub numerator: u64,
    /// Only ratios and averages have one.
    pub denominator: Option<u64>,
}

impl Figure {
    /// The value; `None` if the denominator is zero.
    #[must_use]
    pub fn value(self) -> Option<f64> {
        let denominator = self.denominator.unwrap_or(1);
        (denominator > 0).then(|| self.numerator as f64 / denominator as f64)
    }

    /// Whether nothing has contributed to it.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.numerator == 0 && self.denominator.unwrap_or(0) == 0
    }
}

/// What pages and documentation show about a metric or a breakdown.
#[derive(Clone, Copy, Debug)]
pub struct Description {
    /// The name in the API, which never changes.
    pub name: &'static str,
    pub title: &'static str,
    pub unit: Unit,
    pub definition: &'static str,
}

/// One number of a report.
#[derive(Debug)]
pub struct Metric {
    pub description: Description,
    numerator: Sum,
    denominator: Option<Sum>,
}

/// Whether a measure comes from agents' journals, and so from no conversation.
const fn is_agent_time(measure: Measure) -> bool {
    use Measure::*;
    matches!(
        measure,
        BusyTime
            | AvailableTime
            | NotReadyTime
            | NotReadyReasons
            | EngagementTime
            | CapacityUsedTime
            | CapacityTime
    )
}

impl Metric {
    /// Finds a metric by its name in the API.
    #[must_use]
    pub fn named(name: &str) -> Option<&'static Self> {
        METRICS.iter().find(|metric| metric.description.name == name)
    }

    /// Applies the formula to summed measures.
    #[must_use]
    pub fn evaluate(&self, vector: &Vector, options: Options) -> Figure {
        Figure {
            numerator: self.numerator.evaluate(vector, options),
            denominator: self.denominator.map(|sum| sum.evaluate(vector, options)),
        }
    }

    /// Whether the value is a ratio or an average, and so may be fractional or missing.
    #[must_use]
    pub const fn is_quotient(&self) -> bool {
        self.denominator.is_some()
    }

    /// Whether conversations contribute to it.
    #[must_use]
    pub fn has_conversations(&self) -> bool {
        !self.numerator.0.iter().copied().any(is_agent_time)
    }
}

/// The queue metrics that the board shows, in clock time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueueFigures {
    pub offered: u64,
    pub answered: u64,
    pub abandoned: u64,
    pub service_level: Figure,
    pub asa: Figure,
}

impl QueueFigures {
    /// Uses each queue's configured threshold.
    #[must_use]
    pub fn from_vector(vector: &Vector) -> Self {
        let options = Options::default();
        Self {
            offered: options.get(vector, Measure::Offered),
            answered: options.get(vector, Measure::Answered),
            abandoned: options.get(vector, Measure::Abandoned),
            service_level: catalog::SERVICE_LEVEL.evaluate(vector, options),
            asa: catalog::ASA.evaluate(vector, options),
        }
    }
}

#[derive(Clone, Copy, Debug)]
enum Parts {
    /// The labels of one measure.
    Labeled(Measure),
    /// One measure for each label.
    Fixed(&'static [(&'static str, Measure)]),
}

/// A count or a time that is split by label, such as closed conversations by disposition.
#[derive(Debug)]
pub struct Breakdown {
    pub description: Description,
    parts: Parts,
}

impl Breakdown {
    /// Finds a breakdown by its name in the API.
    #[must_use]
    pub fn named(name: &str) -> Option<&'static Self> {
        BREAKDOWNS.iter().find(|breakdown| breakdown.description.name == name)
    }

    /// The parts that are not zero.
    #[must_use]
    pub fn evaluate<'a>(&self, vector: &'a Vector, options: Options) -> Vec<(&'a str, u64)> {
        match self.parts {
            Parts::Labeled(measure) => vector.labeled(measure).collect(),
            Parts::Fixed(parts) => {
                let values = parts.iter().map(|(label, measure)| (*label, options.get(vector, *measure)));
                values.filter(|(_, value)| *value > 0).collect()
            }
        }
    }

    /// All labels in order, or none if they depend on the data.
    #[must_use]
    pub fn fixed_labels(&self) -> Vec<&'static str> {
        match self.parts {
            Parts::Labeled(_) => Vec::new(),
            Parts::Fixed(parts) => parts.iter().map(|(label, _)| *label).collect(),
        }
    }

    /// Whether conversations contribute to it.
    #[must_use]
    pub const fn has_conversations(&self) -> bool {
        !matches!(self.parts, Parts::Labeled(measure) if is_agent_time(measure))
    }
}

/// The figure whose conversations a drill-down lists.
#[derive(Clone, Debug)]
pub enum FigureSource {
    Metric(&'static Metric),
    /// One label of a breakdown, or all of them.
    Breakdown(&'static Breakdown, Option<String>),
}

impl FigureSource {
    /// The figure of summed measures.
    #[must_use]
    pub fn evaluate(&self, vector: &Vector, options: Options) -> Figure {
        match self {
            Self::Metric(metric) => metric.evaluate(vector, options),
            Self::Breakdown(breakdown, wanted) => {
                let parts = breakdown.evaluate(vector, options).into_iter();
                let parts =
                    parts.filter(|(label, _)| wanted.as_deref().is_none_or(|wanted| wanted == *label));
                Figure {
                    numerator: parts.fold(0, |sum, (_, value)| sum.saturating_add(value)),
                    denominator: None,
                }
            }
        }
    }
}

/// The metrics and breakdowns that a report shows, and how they are evaluated.
#[derive(Clone, Debug)]
pub struct Columns {
    pub metrics: Vec<&'static Metric>,
    pub breakdowns: Vec<&'static Breakdown>,
    pub options: Options,
}

impl Columns {
    /// Those whose names satisfy a condition, in the catalog's order.
    pub fn matching(is_wanted: impl Fn(&str) -> bool, options: Options) -> Self {
        Self {
            metrics: METRICS.iter().filter(|metric| is_wanted(metric.description.name)).collect(),
            breakdowns: BREAKDOWNS.iter().filter(|breakdown| is_wanted(breakdown.description.name)).collect(),
            options,
        }
    }
}
