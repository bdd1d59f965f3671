//! Counts how often each kind of fault hit a conversation in each phase.

use std::collections::BTreeMap;
use std::fmt;

use super::fault::{Fault, Injection};
use super::phases::{ConversationTimeline, Phase};
use crate::drill::scene::clock::micros;

/// The period at the start of a fault during which hits are counted. By the end of this period, the cluster
/// has detected the fault and the shards have new owners.
const HIT_WINDOW: std::time::Duration = std::time::Duration::from_secs(1);

/// The number of conversations that were hit in each phase.
pub type Coverage = BTreeMap<Phase, u64>;

/// Counts the conversations that a fault hit, by their phases during the fault's first second ([`HIT_WINDOW`]). A
/// fault of a node hits the conversations that the node owns. The kill of a Cassandra server hits every
/// conversation.
pub fn coverage(injected: &Injection, timelines: &[ConversationTimeline]) -> Coverage {
    let to = injected.ended_at.min(injected.started_at + micros(HIT_WINDOW));
    let is_hit = |timeline: &&ConversationTimeline| {
        injected.fault == Fault::KillStoreServer
            || injected.owners_before.owner(timeline.shard) == Some(injected.victim)
    };
    let mut coverage = Coverage::new();
    for (phase, span) in timelines.iter().filter(is_hit).flat_map(|timeline| &timeline.phases) {
        if span.from <= to && span.to >= injected.started_at {
            *coverage.entry(*phase).or_default() += 1;
        }
    }
    coverage
}

/// The number of conversations that each kind of fault hit in each phase.
#[derive(Debug, Default)]
pub struct CoverageMatrix(BTreeMap<Fault, Coverage>);

impl CoverageMatrix {
    pub fn add(&mut self, fault: Fault, coverage: &Coverage) {
        let row = self.0.entry(fault).or_default();
        coverage.iter().for_each(|(phase, count)| *row.entry(*phase).or_default() += count);
    }

    fn hits(&self, fault: Fault, phase: Phase) -> u64 {
        self.0.get(&fault).and_then(|row| row.get(&phase)).copied().unwrap_or(0)
    }
}

impl fmt::Display for CoverageMatrix {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:<11}", "")?;
        Phase::ALL.iter().try_for_each(|phase| write!(f, "{:>12}", phase.name()))?;
        let mut fewest = u64::MAX;
        let mut all = 0;
        for fault in Fault::applicable(true) {
            write!(f, "\n{:<11}", fault.name())?;
            for phase in Phase::ALL {
                let hits = self.hits(fault, phase);
                (fewest, all) = (fewest.min(hits), all + hits);
                write!(f, "{hits:>12}")?;
            }
        }
        writeln!(f, "\nminimum {fewest}, total {all}")
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::drill::observe::owners::Owners;
    use crate::drill::observe::window::Span;

    #[test]
    fn coverage_counts_the_victims_conversations_during_the_first_second_of_a_fault() {
        let owners = Owners::parse(
            &json!({ "shards": [{ "shard": 0, "owner": "n2" }, { "shard": 1, "owner": "n1" }] }),
        );
        let from = 10_000_000;
        let to = 19_000_000;
        let injected = |fault| Injection {
            fault,
            victim: 2,
            started_at: from,
            ended_at: to,
            owners_before: owners.as_ref().unwrap().clone(),
        };
        let timeline = |shard, phases: &[(Phase, u64, u64)]| ConversationTimeline {
            shard,
            phases: phases.iter().map(|(phase, from, to)| (*phase, Span { from: *from, to: *to })).collect(),
        };
        let timelines = [
            timeline(0, &[(Phase::Queued, 1, 9_999_999), (Phase::Offered, 9_999_999, 10_500_000)]),
            timeline(0, &[(Phase::Closed, 10_900_000, 10_900_000), (Phase::WrapUp, 11_000_001, 12_000_000)]),
            timeline(1, &[(Phase::Offered, 1, 10_000_000)]),
        ];
        assert_eq!(
            coverage(&injected(Fault::Kill), &timelines),
            Coverage::from([(Phase::Offered, 1), (Phase::Closed, 1)])
        );
        assert_eq!(coverage(&injected(Fault::KillStoreServer), &timelines)[&Phase::Offered], 2);
        let mut matrix = CoverageMatrix::default();
        (0..2).for_each(|_| matrix.add(Fault::Kill, &coverage(&injected(Fault::Kill), &timelines)));
        assert!(matrix.to_string().ends_with("minimum 0, total 4\n"), "{matrix}");
    }
}
