//! Guarantee P7: no customer sees a staff-only event, live or in a transcript. P8: no reader sees a value
//! that must be masked.

use crate::check::findings::{Findings, Kind};
use crate::check::model::{MessageRef, ReceivedEvent, Run};
use crate::history::Side;

pub(super) fn check(run: &Run, findings: &mut Findings) {
    for (session, seq) in &run.unmasked_events {
        let id = run.sessions.get(session).map_or("?", |session| &session.id);
        findings.add(Kind::Exposed, || {
            format!("session {id} seq {seq}: contains a value that should have been masked")
        });
    }
    let is_sent_staff_only = |seen: &ReceivedEvent| match seen.content.message {
        MessageRef::Own(message) => run.messages[message as usize].staff_only,
        MessageRef::None | MessageRef::Foreign(_) => false,
    };
    for session in run.sessions.values() {
        for (actor, presence) in &session.presences {
            if run.side(*actor) != Some(Side::Customer) {
                continue;
            }
            let shown = presence.live_events.iter().chain(&presence.transcript.events);
            for seen in shown.filter(|seen| seen.staff_only || is_sent_staff_only(seen)) {
                let id = &session.id;
                let reader = run.actor_name(*actor);
                findings.add(Kind::Exposed, || {
                    format!("session {id} seq {}: staff-only, but delivered to {reader}", seen.seq)
                });
            }
        }
    }
}
