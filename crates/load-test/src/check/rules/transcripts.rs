//! Guarantees P1 and P3: every acknowledged message is in each final transcript exactly once, at its seq and
//! unchanged.

use std::collections::{HashMap, HashSet};

use crate::check::findings::{Findings, Kind};
use crate::check::model::{
    MESSAGE_EVENT_TYPE, Message, MessageIndex, MessageRef, Run, Session, TranscriptView,
};
use crate::history::Side;

/// The seq of each message that the transcripts contain.
pub(super) type StoredSeqs = HashMap<MessageIndex, u64>;

/// Indexes each transcript by seq, and checks its order. An incomplete transcript is discarded.
pub(super) fn index_transcripts(run: &mut Run, findings: &mut Findings) {
    for session in run.sessions.values_mut() {
        for (actor, presence) in &mut session.presences {
            let view = &mut presence.transcript;
            if view.reported_count.is_none_or(|count| count != view.events.len() as u64) {
                *view = TranscriptView::default();
                continue;
            }
            index_view(view, &session.id, *actor, findings);
        }
    }
}

fn index_view(view: &mut TranscriptView, session: &str, actor: u32, findings: &mut Findings) {
    let mut last = 0;
    for (index, event) in view.events.iter().enumerate() {
        let seq = event.seq;
        if view.index_by_seq.insert(seq, u32::try_from(index).unwrap_or(u32::MAX)).is_some() {
            findings.add(Kind::Duplicated, || {
                format!("session {session}: the transcript of actor {actor} has seq {seq} twice")
            });
        } else if seq <= last {
            findings.add(Kind::Reordered, || {
                format!("session {session}: the transcript of actor {actor} has seq {seq} after {last}")
            });
        }
        last = last.max(seq);
    }
}

/// Compares every message with every complete transcript of its session.
pub(super) fn check(run: &Run, findings: &mut Findings) -> StoredSeqs {
    let mut stored_seqs = StoredSeqs::new();
    let mut occurrences: HashMap<MessageIndex, Vec<Occurrence>> = HashMap::new();
    let mut views: HashMap<u32, ViewCounts> = HashMap::new();
    for (&number, session) in &run.sessions {
        views.insert(number, collect_occurrences(run, session, &mut occurrences));
        report_unsent(session, findings);
    }
    for (index, message) in (0..).zip(&run.messages) {
        let found = occurrences.remove(&index).unwrap_or_default();
        if let Some(occurrence) = found.first() {
            stored_seqs.insert(index, occurrence.seq);
        }
        let whole = views.get(&message.session).copied().unwrap_or_default();
        check_message(run, message, &found, whole.required_for(message), findings);
    }
    stored_seqs
}

/// How many complete transcripts a session has: in total, and read by staff.
#[derive(Clone, Copy, Default)]
struct ViewCounts {
    all: u32,
    staff: u32,
}

impl ViewCounts {
    const fn required_for(self, message: &Message) -> u32 {
        if message.staff_only { self.staff } else { self.all }
    }
}

struct Occurrence {
    view: u32,
    seq: u64,
    is_unchanged: bool,
    count: u32,
}

/// Adds the occurrences of all messages of a session; returns how many complete transcripts it has.
fn collect_occurrences(
    run: &Run,
    session: &Session,
    occurrences: &mut HashMap<MessageIndex, Vec<Occurrence>>,
) -> ViewCounts {
    let mut views = ViewCounts::default();
    for (actor, presence) in session.presences.iter().filter(|(_, p)| p.transcript.reported_count.is_some()) {
        for event in &presence.transcript.events {
            let MessageRef::Own(message) = event.content.message else { continue };
            let typed = &run.messages[message as usize];
            let is_unchanged =
                [Some(typed.digest), typed.masked_digest].contains(&Some(event.content.digest));
            let found = occurrences.entry(message).or_default();
            match found.last_mut() {
                Some(occurrence) if occurrence.view == views.all => {
                    occurrence.count += 1;
                    occurrence.is_unchanged &= is_unchanged;
                }
                _ => found.push(Occurrence { view: views.all, seq: event.seq, is_unchanged, count: 1 }),
            }
        }
        views.all += 1;
        views.staff += u32::from(run.side(*actor) == Some(Side::Agent));
    }
    views
}

fn check_message(run: &Run, message: &Message, found: &[Occurrence], views: u32, findings: &mut Findings) {
    let here = || run.describe_message(message);
    if found.iter().any(|occurrence| occurrence.count > 1) {
        findings.add(Kind::Duplicated, || format!("{}: more than once in a transcript", here()));
    }
    if found.windows(2).any(|pair| pair[0].seq != pair[1].seq) {
        findings.add(Kind::Reordered, || format!("{}: at different seqs in two transcripts", here()));
    }
    if found.iter().any(|occurrence| !occurrence.is_unchanged) {
        findings.add(Kind::Changed, || format!("{}: the transcript has different text", here()));
    }
    match message.first_ack {
        Some(_) if views == 0 => {
            findings.add(Kind::Lost, || format!("{}: no transcript could be read back", here()));
        }
        Some((seq, _)) if (found.len() as u64) < u64::from(views) => {
            findings.add(Kind::Lost, || format!("{}: acknowledged at seq {seq}, but missing", here()));
        }
        Some((seq, _)) => {
            if let Some(occurrence) = found.iter().find(|occurrence| occurrence.seq != seq) {
                findings.add(Kind::Reordered, || {
                    format!("{}: acknowledged at seq {seq}, but stored at {}", here(), occurrence.seq)
                });
            }
        }
        None if message.is_rejected && !found.is_empty() => {
            findings.add(Kind::Phantom, || format!("{}: rejected, but present in the transcript", here()));
        }
        None => {}
    }
}

/// Reports messages from this run's parties that no client sent, such as a retry stored under another id.
fn report_unsent(session: &Session, findings: &mut Findings) {
    let views = || session.presences.iter().map(|(_, presence)| &presence.transcript);
    let ours: HashSet<u32> = views()
        .flat_map(|view| &view.events)
        .filter(|event| matches!(event.content.message, MessageRef::Own(_)))
        .map(|event| event.content.by)
        .collect();
    let mut reported = HashSet::new();
    for event in views().flat_map(|view| &view.events) {
        let typed = matches!(event.content.message, MessageRef::Own(_));
        if event.content.kind == MESSAGE_EVENT_TYPE
            && !typed
            && ours.contains(&event.content.by)
            && reported.insert(event.seq)
        {
            findings.add(Kind::Duplicated, || {
                format!("session {} seq {}: a message that no client in this run sent", session.id, event.seq)
            });
        }
    }
}
