//! What people noticed of each step: figures with their bounds, and a picture. Never touches the cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use super::alerts::Watched;
use super::step::{NODES, Promise, Step};
use crate::bench::report::{Bound, Report};
use crate::drill::observe::history::History;
use crate::drill::observe::window::{Percentiles, Span, fault_pauses};
use crate::drill::report::chart::{self, Mark};

/// A step that was done.
#[derive(Debug, Clone)]
pub struct Done {
    /// Which.
    pub step: Step,
    /// From its beginning until all was well.
    pub span: Span,
    /// What Prometheus saw, if it was there.
    pub watched: Option<Watched>,
}

impl Done {
    fn name(&self) -> String {
        use clap::ValueEnum as _;
        self.step.to_possible_value().map_or_else(String::new, |value| value.get_name().to_owned())
    }

    /// Adds what people noticed.
    fn tell(&self, report: &mut Report, (history, is_quick): (&History, bool)) {
        let name = self.name();
        let pauses = fault_pauses(&history.messages, self.span);
        let again: BTreeSet<u32> = history
            .reconnections
            .iter()
            .filter(|(_, at)| self.span.contains(*at))
            .map(|(session, _)| *session)
            .collect();
        let (lost, kept): (BTreeMap<u32, f64>, BTreeMap<u32, f64>) =
            pauses.into_iter().partition(|(session, _)| again.contains(session));
        let promise = self.step.promise();
        let bounds = match promise {
            Promise::Pauses(kept, lost) => Some((kept, lost)),
            _ => None,
        };
        let most = |bound: Option<f64>| bound.filter(|_| is_quick).map_or(Bound::None, Bound::Most);
        let who = [
            ("kept their connection", kept, bounds.map(|bounds| bounds.0)),
            ("reconnected", lost, bounds.map(|bounds| bounds.1)),
        ];
        report.figure(
            format!("{name}: time to full recovery"),
            (self.span.to - self.span.from) as f64 / 1e6,
            "s",
        );
        for (who, pauses, bound) in who.into_iter().filter(|(_, pauses, _)| !pauses.is_empty()) {
            let spread = Percentiles::of(pauses.into_values());
            report.figure(
                format!("{name}: {} clients that {who}, median pause", spread.count),
                spread.p50,
                "ms",
            );
            report.bounded(format!("{name}: clients that {who}, p99 pause"), spread.p99, ("ms", most(bound)));
        }
        let failed = history.failures.iter().filter(|failure| self.span.contains(failure.at)).count() as f64;
        let none = if promise == Promise::Silence { Bound::Most(0.0) } else { Bound::None };
        report.bounded(format!("{name}: failed requests"), failed, ("", none));
        if let Some(Watched { elections, wrong_alerts: wrong }) = &self.watched {
            // Each node may hand on the lead once; where one loses it, a vote may be split.
            let each = if promise == Promise::Silence { 1.0 } else { 2.0 };
            let most = Bound::Most(each * NODES as f64);
            report.bounded(format!("{name}: elections"), *elections, ("", most));
            let words = format!("{name}: unexpected or missing alerts: {}", wrong.join(", "));
            report.bounded(words.trim_end_matches([':', ' ']), wrong.len() as f64, ("", Bound::Most(0.0)));
        }
    }
}

/// Tells it all, from what the load run wrote down. Pauses have bounds only where the program `is_quick`: built as people run it.
pub fn tell(report: &mut Report, done: &[Done], (folder, is_quick): (&Path, bool)) -> anyhow::Result<()> {
    let mut history = History::read(&folder.join("history.jsonl"))?;
    history.use_delivery_times();
    for done in done {
        done.tell(report, (&history, is_quick));
    }
    let marks: Vec<_> = done.iter().map(|done| Mark { span: done.span, label: done.name() }).collect();
    chart::save(&folder.join("k8s.svg"), &history.messages, &marks)
}
