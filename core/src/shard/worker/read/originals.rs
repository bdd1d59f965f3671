//! What a mask hid in the last messages, for staff who are in the conversation, where `live = "staff"` says so. In the owner's memory alone:
//! never stored, and gone with a takeover.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::limits;
use crate::session::event::{Actor, Event};
use crate::session::{Reader, Session};
use crate::shard::api::{Delivery, Mailbox, Original, Principal};
use crate::types::{Role, Seq, Time};

/// The last of them, the oldest first.
#[derive(Debug, Default)]
pub struct Originals(VecDeque<(Arc<Event>, Original)>);

impl Originals {
    /// Keeps what was typed in place of an event's text, and forgets what is too old.
    pub fn keep(&mut self, event: &Arc<Event>, text: &str) {
        self.0.retain(|(_, original)| original.until > event.at);
        if self.0.len() >= limits::ORIGINALS {
            self.0.pop_front();
        }
        let until = event.at.plus(limits::ORIGINAL_SHOWN);
        self.0.push_back((event.clone(), Original { seq: event.seq, until, text: text.into() }));
    }

    /// Shows those of these events to somebody who may see them.
    pub fn show(
        &self,
        session: &Session,
        (who, reader, to): (&Principal, &Reader, &Mailbox),
        (from, upto): (Seq, Seq),
        now: Time,
    ) {
        let Actor::Staff(agent) = &who.by else { return };
        let is_here = session
            .parties()
            .any(|(party, _)| party.agent.as_ref() == Some(agent) && party.role != Role::Bot);
        let shown = self.0.iter().filter(|(event, original)| {
            event.seq > from && event.seq <= upto && original.until > now && reader.may_see(event)
        });
        for (_, original) in shown.filter(|_| is_here) {
            to.put(Delivery::Original { session: session.id(), original: original.clone() });
        }
    }
}
