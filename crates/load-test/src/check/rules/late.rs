//! Guarantee P6: timers fire on time, even across a takeover. This relies on the server's event timestamps.

use crate::check::findings::{Findings, Kind};
use crate::check::model::{ReceivedEvent, Run, TranscriptView};
use crate::history::Micros;

/// Each event type that starts a timer, with the types that end it.
const TIMER_EVENTS: [(&str, &[&str]); 2] = [
    ("offered", &["offer_ended", "assigned", "closed", "stopped"]),
    ("idle_alert", &["message", "notice", "back", "closed", "stopped"]),
];

/// Checks the longest complete transcript of each session. `most` is the allowed delay.
pub(super) fn check(run: &Run, most: Micros, findings: &mut Findings) {
    for session in run.sessions.values() {
        let whole = session.present.iter().map(|(_, presence)| &presence.view);
        let widest = whole.filter(|view| view.reported_count.is_some()).max_by_key(|view| view.events.len());
        let Some(view) = widest else { continue };
        for (place, due) in &view.timer_deadlines {
            let event = &view.events[*place as usize];
            let came = timer_ended_at(run, view, *place);
            // A timer that never fired is late only if the run continued past its deadline.
            let late = came.unwrap_or(run.ended_at).saturating_sub(*due);
            if late > most {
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

/// The time of the event that ended the timer started at index `place`.
fn timer_ended_at(run: &Run, view: &TranscriptView, place: u32) -> Option<Micros> {
    let kind = |seen: &ReceivedEvent| &*run.event_types[seen.content.kind as usize];
    let announced = kind(&view.events[place as usize]);
    let (_, answers) = TIMER_EVENTS.iter().find(|(kind, _)| *kind == announced)?;
    let mut later = view.events[place as usize + 1..].iter();
    later.find(|seen| answers.contains(&kind(seen))).map(|seen| seen.at)
}
