//! Guarantee P6: timers fire on time, even across a takeover. This relies on the server's event timestamps.

use crate::check::findings::{Findings, Kind};
use crate::check::model::{ReceivedEvent, Run, TranscriptView};
use crate::history::Micros;

/// Each event type that starts a timer, with the types that end it.
const TIMER_EVENTS: [(&str, &[&str]); 2] = [
    ("offered", &["offer_ended", "assigned", "closed", "stopped"]),
    ("idle_alert", &["message", "notice", "back", "closed", "stopped"]),
];

/// Checks the longest complete transcript of each session. `delay_max` is the allowed delay.
pub(super) fn check(run: &Run, delay_max: Micros, findings: &mut Findings) {
    for session in run.sessions.values() {
        let whole = session.presences.iter().map(|(_, presence)| &presence.transcript);
        let widest = whole.filter(|view| view.reported_count.is_some()).max_by_key(|view| view.events.len());
        let Some(view) = widest else { continue };
        for (index, due) in &view.timer_deadlines {
            let event = &view.events[*index as usize];
            let ended_at = timer_ended_at(run, view, *index);
            // A timer that never fired is late only if the run continued past its deadline.
            let late = ended_at.unwrap_or(run.ended_at).saturating_sub(*due);
            if late > delay_max {
                let id = &session.id;
                let kind = &run.event_types[event.content.kind as usize];
                let ms = late / 1_000;
                findings.add(Kind::LateTimer, || {
                    format!(
                        "session {id} seq {}: the timer announced by {kind} fired {ms} ms late",
                        event.seq
                    )
                });
            }
        }
    }
}

/// The time of the event that ended the timer started at index `index`.
fn timer_ended_at(run: &Run, view: &TranscriptView, index: u32) -> Option<Micros> {
    let kind = |seen: &ReceivedEvent| &*run.event_types[seen.content.kind as usize];
    let announced = kind(&view.events[index as usize]);
    let (_, ending_types) = TIMER_EVENTS.iter().find(|(kind, _)| *kind == announced)?;
    let mut later = view.events[index as usize + 1..].iter();
    later.find(|seen| ending_types.contains(&kind(seen))).map(|seen| seen.at)
}
