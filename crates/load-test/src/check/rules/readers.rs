//! Guarantees P2 and P4: each connection receives the transcript's events in order, unchanged and without
//! gaps. Also checks that messages reached the other side.

use std::collections::HashMap;

use crate::check::findings::{Findings, Kind};
use crate::check::model::{MessageRef, Presence, ReceivedEvent, Run, Session, TranscriptView};
use crate::history::Side;

pub(super) fn check(run: &Run, findings: &mut Findings) {
    for session in run.sessions.values() {
        for (actor, presence) in &session.presences {
            let (view, must_see_all) = reference_view(run, session, *actor);
            let reader = Reader { session, name: run.actor_name(*actor), view, must_see_all };
            reader.walk(presence, findings);
        }
    }
}

/// Selects the transcript to compare with a reader's live events, and returns whether the reader is allowed
/// to see all of it. The reader's own transcript is preferred, then another from the same side. For a
/// customer, the fallback is an agent's transcript. It includes staff-only events, so the check for gaps is
/// skipped.
fn reference_view<'a>(run: &Run, session: &'a Session, actor: u32) -> (Option<&'a TranscriptView>, bool) {
    let whole =
        || session.presences.iter().filter(|(_, presence)| presence.transcript.reported_count.is_some());
    let own = whole().find(|(other, _)| *other == actor);
    let same = own.or_else(|| whole().find(|(other, _)| run.side(*other) == run.side(actor)));
    let wider = if run.side(actor) == Some(Side::Customer) { whole().next() } else { None };
    (same.or(wider).map(|(_, presence)| &presence.transcript), same.is_some())
}

struct Reader<'a> {
    session: &'a Session,
    name: &'a str,
    view: Option<&'a TranscriptView>,
    must_see_all: bool,
}

struct StreamPosition {
    /// The last seq received, or the one that the stream resumed from.
    seq: u64,
    /// The transcript index of the next expected event, once known.
    next_index: Option<u32>,
}

impl Reader<'_> {
    fn walk(&self, presence: &Presence, findings: &mut Findings) {
        let mut connections: HashMap<u32, StreamPosition> = HashMap::new();
        for &(connection, from) in &presence.connections {
            connections.insert(connection, StreamPosition { seq: from, next_index: self.index_after(from) });
        }
        for seen in &presence.live_events {
            let progress =
                connections.entry(seen.connection).or_insert(StreamPosition { seq: 0, next_index: None });
            self.step(seen, progress, findings);
        }
    }

    /// The transcript index of the event after seq `from`. Returns `None` if `from` is 0, because the server
    /// decides where a late joiner's stream starts.
    fn index_after(&self, from: u64) -> Option<u32> {
        self.view.and_then(|view| view.index_by_seq.get(&from)).map(|index| index + 1)
    }

    fn step(&self, seen: &ReceivedEvent, progress: &mut StreamPosition, findings: &mut Findings) {
        let seq = seen.seq;
        if seq <= progress.seq {
            let kind = if seq == progress.seq { Kind::Duplicated } else { Kind::Reordered };
            let last = progress.seq;
            findings
                .add(kind, || self.describe(seq, &format!("delivered after seq {last} on one connection")));
            return;
        }
        progress.seq = seq;
        let Some(view) = self.view else { return };
        let Some(&index) = view.index_by_seq.get(&seq) else {
            findings.add(Kind::Phantom, || self.describe(seq, "delivered, but missing from the transcript"));
            return;
        };
        if view.events[index as usize].content != seen.content {
            findings.add(Kind::Changed, || {
                self.describe(seq, "delivered with different content than the transcript")
            });
        }
        if let Some(next) = progress.next_index.filter(|&next| self.must_see_all && next < index) {
            let missed = view.events[next as usize].seq;
            findings.add(Kind::Reordered, || {
                self.describe(seq, &format!("delivered without the preceding seq {missed}"))
            });
        }
        progress.next_index = Some(index + 1);
    }

    fn describe(&self, seq: u64, problem: &str) -> String {
        format!("session {} seq {seq} for {}: {problem}", self.session.id, self.name)
    }
}

/// Marks the messages that the other side received live, and reports acknowledged ones that it did not.
pub(super) fn check_delivery(run: &mut Run, findings: &mut Findings) {
    for session in run.sessions.values() {
        for (actor, presence) in &session.presences {
            let side = run.actors.get(actor).map(|&(_, side)| side);
            for seen in &presence.live_events {
                let MessageRef::Own(message) = seen.content.message else { continue };
                let message = &mut run.messages[message as usize];
                let sender = run.actors.get(&message.actor).map(|&(_, side)| side);
                if side != sender {
                    message.delivered_at = Some(message.delivered_at.map_or(seen.at, |at| at.min(seen.at)));
                }
            }
        }
    }
    for message in
        run.messages.iter().filter(|m| m.first_ack.is_some() && m.delivered_at.is_none() && !m.staff_only)
    {
        findings.add(Kind::Undelivered, || {
            format!("{}: never delivered live to the other side", run.describe_message(message))
        });
    }
}
