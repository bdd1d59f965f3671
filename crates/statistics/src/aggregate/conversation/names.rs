//! The few events whose names of queues, agents and steps the tracker borrows. They are collected first, so that
//! all other events can be streamed.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::Seq;
use holdfast_domain::session::event::{Actor, Event, EventKind};

/// Matches the events that are kept.
macro_rules! kept_event {
    () => {
        EventKind::Created(_)
            | EventKind::Joined(_)
            | EventKind::Step { .. }
            | EventKind::Queued { .. }
            | EventKind::Offered { .. }
            | EventKind::Assigned { .. }
            | EventKind::Disposition { .. }
            | EventKind::ConsultAccepted(_)
            | EventKind::ReplyDeadlineMissed(_)
    };
}
pub(super) use kept_event;

#[derive(Default)]
pub(crate) struct Prescan {
    events: BTreeMap<Seq, Event>,
    authors: BTreeSet<Actor>,
}

impl Prescan {
    pub(crate) fn collect(&mut self, event: &Event) {
        if matches!(event.kind, kept_event!()) {
            self.events.insert(event.seq, event.clone());
        }
        self.authors.insert(event.by.clone());
    }

    pub(super) fn first(&self) -> Option<&Event> {
        self.events.values().next()
    }

    pub(super) fn event(&self, seq: Seq) -> Option<&Event> {
        self.events.get(&seq)
    }

    pub(super) fn author(&self, event: &Event) -> &Actor {
        self.authors.get(&event.by).expect("the tracker gets only events that were collected")
    }
}
