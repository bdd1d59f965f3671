//! P9: no agent has more concurrent conversations than its capacity. Only periods of certain assignment
//! count.

use crate::check::findings::{Findings, Kind};
use crate::check::model::{Had, Run};
use crate::history::Micros;

pub(super) fn judge(run: &Run, findings: &mut Findings) {
    for (actor, had) in &run.had {
        let mut had: Vec<&Had> = had.iter().filter(|had| had.from < had.until).collect();
        had.sort_unstable_by_key(|had| had.from);
        let mut ends: std::collections::BinaryHeap<std::cmp::Reverse<Micros>> = Default::default();
        for new in had {
            while ends.peek().is_some_and(|end| end.0 <= new.from) {
                ends.pop();
            }
            ends.push(std::cmp::Reverse(new.until));
            if ends.len() > new.room as usize {
                let session = run.sessions.get(&new.session).map_or("?", |session| &session.id);
                let (name, count, room) = (run.name(*actor), ends.len(), new.room);
                findings.add(Kind::Overloaded, || {
                    format!(
                        "{name} had {count} conversations and a capacity of {room} when session {session} \
                         was assigned"
                    )
                });
            }
        }
    }
}
