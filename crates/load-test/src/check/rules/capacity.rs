//! Guarantee P9: no agent has more concurrent conversations than their capacity. The check counts only
//! periods in which a conversation is known to have been assigned.

use crate::check::findings::{Findings, Kind};
use crate::check::model::{AssignedPeriod, Run};
use crate::history::Micros;

pub(super) fn check(run: &Run, findings: &mut Findings) {
    for (actor, assigned_periods) in &run.assigned_periods {
        let mut assigned_periods: Vec<&AssignedPeriod> = assigned_periods
            .iter()
            .filter(|assigned_periods| assigned_periods.from < assigned_periods.until)
            .collect();
        assigned_periods.sort_unstable_by_key(|assigned_periods| assigned_periods.from);
        let mut ends: std::collections::BinaryHeap<std::cmp::Reverse<Micros>> = Default::default();
        for new in assigned_periods {
            while ends.peek().is_some_and(|end| end.0 <= new.from) {
                ends.pop();
            }
            ends.push(std::cmp::Reverse(new.until));
            if ends.len() > new.agent_capacity as usize {
                let session = run.sessions.get(&new.session).map_or("?", |session| &session.id);
                let name = run.actor_name(*actor);
                let count = ends.len();
                let limit = new.agent_capacity;
                findings.add(Kind::OverCapacity, || {
                    format!(
                        "{name} had {count} conversations and a capacity of {limit} when session {session} \
                         was assigned"
                    )
                });
            }
        }
    }
}
