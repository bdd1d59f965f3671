//! The erasure model: successive owners erase one conversation. Each owner may stop after any write, or
//! continue after its eviction. A redaction's delayed write may arrive at any time. A write that is sent but
//! not stored may or may not be visible to each read. Erased is a final state: the conversation is never
//! found empty or readable again.

mod tests;

use holdfast_store::erasure::ERASURE_TIMESTAMP;
use holdfast_store::journal::claim::IMMUTABLE_TIMESTAMP;
use holdfast_store::journal::{Epoch, lists};
use stateright::{Model, Property};

use crate::search::Traceable;

const OWNERS: usize = 3;

/// Rule 14: an erased conversation's id must never appear unused.
const NEVER_EMPTY: &str = "E1 an erased conversation is never found empty";
const FINAL: &str = "E1 erased is final";
const COMPLETE: &str = "E4 nothing remains";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Break {
    /// E1: readers skip the marker and start at part 0.
    MarkerNotRead,
    /// E2: the marker is stored after the deletes.
    MarkerLast,
    /// E2: an owner that finds the marker does not store it again.
    FoundMarkerTrusted,
    /// E4: the stub replaces the head before the index rows are deleted, although the head is needed to find
    /// them.
    StubFirst,
    /// E4: the events are deleted before the files that they name.
    EventsFirst,
    /// E5: the timestamp of deletes exceeds the archiver's, but not that of a redaction.
    LowTimestamp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Write {
    Marker,
    DeleteIndex,
    Stub,
    DeleteFile,
    /// Deletes the events, in the journal or in the record's parts.
    DeleteEvents,
    DeletePartZero,
    /// An evicted owner's rewrite of a part.
    Redaction,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct WriteSet(u8);

impl WriteSet {
    const fn has(self, write: Write) -> bool {
        self.0 & (1 << write as u8) != 0
    }

    const fn add(&mut self, write: Write) {
        self.0 |= 1 << write as u8;
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Owner {
    seen_writes: Option<WriteSet>,
    /// The number of writes that it has sent. All but the last are stored.
    sent_count: usize,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct State {
    sent: WriteSet,
    stored: WriteSet,
    owners: [Owner; OWNERS],
    is_acknowledged: bool,
}

impl State {
    /// What a quorum read may see: all stored writes, and any of the other sent ones.
    fn quorum_views(&self) -> impl Iterator<Item = WriteSet> {
        let sent = self.sent.0;
        let stored = self.stored.0;
        (stored..=sent).filter(move |view| view & stored == stored && view & !sent == 0).map(WriteSet)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Act {
    Read(usize, WriteSet),
    /// The owner's pending write is stored. The owner then sends its next write, or responds if none remains.
    Continue(usize),
    Redact,
}

#[derive(Clone, Debug)]
struct Erasure {
    /// Whether the conversation is archived; otherwise it is quarantined.
    has_record: bool,
    broken: Option<Break>,
}

impl Erasure {
    fn has_events(&self, view: WriteSet) -> bool {
        let written =
            if view.has(Write::Redaction) { lists::stamp(Epoch::new(1, 1), 1) } else { IMMUTABLE_TIMESTAMP };
        let deleted = if self.broken == Some(Break::LowTimestamp) {
            IMMUTABLE_TIMESTAMP + 1
        } else {
            ERASURE_TIMESTAMP
        };
        !view.has(Write::DeleteEvents) || written > deleted
    }

    const fn has_part_zero(&self, view: WriteSet) -> bool {
        self.has_record && !view.has(Write::DeletePartZero)
    }

    fn finds_marker(&self, view: WriteSet) -> bool {
        view.has(Write::Marker) && self.broken != Some(Break::MarkerNotRead)
    }

    /// An owner's writes, in order. An owner can delete only data that is referenced by the rows that it
    /// read.
    fn plan(&self, view: WriteSet) -> Vec<Write> {
        use Write::{DeleteEvents, DeleteFile, DeleteIndex, DeletePartZero, Marker, Stub};
        let mut plan = match self.broken {
            Some(Break::MarkerLast) => {
                vec![DeleteIndex, Stub, DeleteFile, DeleteEvents, DeletePartZero, Marker]
            }
            Some(Break::StubFirst) => {
                vec![Marker, Stub, DeleteIndex, DeleteFile, DeleteEvents, DeletePartZero]
            }
            Some(Break::EventsFirst) => {
                vec![Marker, DeleteIndex, Stub, DeleteEvents, DeleteFile, DeletePartZero]
            }
            Some(Break::MarkerNotRead | Break::FoundMarkerTrusted | Break::LowTimestamp) | None => {
                vec![Marker, DeleteIndex, Stub, DeleteFile, DeleteEvents, DeletePartZero]
            }
        };
        plan.retain(|write| match write {
            Marker => !(view.has(Marker) && self.broken == Some(Break::FoundMarkerTrusted)),
            DeleteIndex => !view.has(Stub) || self.has_part_zero(view),
            DeleteFile => self.has_events(view),
            Stub | DeleteEvents | DeletePartZero | Write::Redaction => true,
        });
        plan
    }

    fn never_empty(&self, state: &State) -> bool {
        let is_found = |view| if self.has_record { self.has_part_zero(view) } else { self.has_events(view) };
        state.quorum_views().all(|view| self.finds_marker(view) || is_found(view))
    }

    fn is_final(&self, state: &State) -> bool {
        !state.is_acknowledged || state.quorum_views().all(|view| self.finds_marker(view))
    }

    fn is_complete(&self, state: &State) -> bool {
        let is_clean = |view: WriteSet| {
            let is_deleted =
                [Write::DeleteIndex, Write::Stub, Write::DeleteFile].map(|write| view.has(write));
            is_deleted == [true; 3] && !self.has_events(view) && !self.has_part_zero(view)
        };
        !state.is_acknowledged || state.quorum_views().all(is_clean)
    }
}

impl Model for Erasure {
    type State = State;
    type Action = Act;

    fn init_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, state: &State, out: &mut Vec<Act>) {
        for (e, owner) in state.owners.iter().enumerate() {
            match owner.seen_writes {
                Some(saw) if owner.sent_count <= self.plan(saw).len() => out.push(Act::Continue(e)),
                Some(_) => {}
                // Owners differ only in the order in which they read.
                None => {
                    out.extend(state.quorum_views().map(|view| Act::Read(e, view)));
                    break;
                }
            }
        }
        if self.has_record && !state.sent.has(Write::Redaction) {
            out.push(Act::Redact);
        }
    }

    fn next_state(&self, state: &State, act: Act) -> Option<State> {
        let mut next = state.clone();
        match act {
            Act::Read(e, view) => next.owners[e].seen_writes = Some(view),
            Act::Redact => next.sent.add(Write::Redaction),
            Act::Continue(e) => {
                let Owner { seen_writes: saw, sent_count: sent } = state.owners[e];
                let plan = self.plan(saw?);
                plan[..sent].iter().for_each(|write| next.stored.add(*write));
                match plan.get(sent) {
                    Some(write) => next.sent.add(*write),
                    None => next.is_acknowledged = true,
                }
                next.owners[e].sent_count += 1;
            }
        }
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always(NEVER_EMPTY, Self::never_empty),
            Property::always(FINAL, Self::is_final),
            Property::always(COMPLETE, Self::is_complete),
            Property::sometimes("a successor completes a half-deleted conversation", |_, state: &State| {
                let saw_deletes = state.owners[1].seen_writes.is_some_and(|saw| saw.has(Write::DeleteEvents));
                state.is_acknowledged && saw_deletes && state.owners[0].sent_count < 6
            }),
        ]
    }
}

impl Traceable for Erasure {
    fn describe(&self, before: &State, act: &Act, _: &State) -> Vec<String> {
        vec![match *act {
            Act::Read(e, WriteSet(view)) => format!("E{e} reads and sees the writes {view:07b}"),
            Act::Redact => "an evicted owner sends a redacted part".to_owned(),
            Act::Continue(e) => {
                let Owner { seen_writes: saw, sent_count: sent } = before.owners[e];
                let next = self.plan(saw.unwrap_or_default()).get(sent).copied();
                next.map_or_else(|| format!("E{e} responds"), |write| format!("E{e} sends {write:?}"))
            }
        }]
    }
}
