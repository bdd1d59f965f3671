//! What the state wants from others now. Level-triggered: read again after every change and after every takeover, so
//! that nothing has to be remembered about what was already asked. Never performs anything.

pub mod outbound;

use crate::session::Session;
use crate::session::event::ReservationCommand;
use crate::types::{AgentId, PartyId, ReservationId, Seq, Time};

/// Something wanted, and the event that must be published before anybody is asked for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingEffect {
    /// Waits until this event is published.
    pub after: Seq,
    /// What.
    pub what: Effect,
}

/// What is wanted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// An agent.
    Seek {
        /// From which queue.
        queue: String,
        /// Larger is served first.
        priority: i32,
        /// Earlier is served first.
        since: Time,
        /// To be asked first, if free.
        prefer: Option<AgentId>,
        /// Who just declined or did not answer. To be asked last; not a ban, or a lone agent would never be asked again.
        avoid: Vec<AgentId>,
    },
    /// An answer from an agent's journal, [`crate::session::input::FromAgent::Done`].
    Errand {
        /// Whose journal.
        agent: AgentId,
        /// About which reservation.
        reservation: ReservationId,
        /// What.
        errand: ReservationCommand,
    },
    /// An answer from a system outside.
    Outside(Asked),
    /// The record sealed.
    Seal,
}

/// What is asked of a system outside.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Asked {
    /// The call or letter of the step that was entered with this event.
    Step(Seq),
    /// A bot's answer to this event.
    Turn(PartyId, Seq),
}

impl Session {
    /// All that the state wants now.
    #[must_use]
    pub fn effects(&self) -> Vec<PendingEffect> {
        if let Some((_, after)) = self.stopped {
            return vec![PendingEffect { after, what: Effect::Seal }];
        }
        let errands = self.line.outbox.iter().map(|entry| PendingEffect {
            after: entry.seq,
            what: Effect::Errand {
                agent: entry.agent.clone(),
                reservation: entry.reservation,
                errand: entry.errand,
            },
        });
        errands.chain(self.seek()).chain(self.asked_outside()).collect()
    }

    fn asked_outside(&self) -> Option<PendingEffect> {
        let own = self.flow.as_ref().filter(|at| at.begun)?.own.as_ref()?;
        let turn = own.bot.as_ref().and_then(|bot| Some((bot.party, *bot.turns.front()?)));
        let (after, asked) = match turn {
            Some((party, seq)) => (seq, Asked::Turn(party, seq)),
            None if own.request.is_empty() => return None,
            None => (own.seq, Asked::Step(own.seq)),
        };
        Some(PendingEffect { after, what: Effect::Outside(asked) })
    }

    fn seek(&self) -> Option<PendingEffect> {
        let line = &self.line;
        let place = line.place.as_ref()?;
        if !line.waiting || line.offer.is_some() {
            return None;
        }
        let what = Effect::Seek {
            queue: place.queue.clone(),
            priority: place.priority,
            since: place.since,
            prefer: line.prefer.clone(),
            avoid: line.avoid.clone(),
        };
        Some(PendingEffect { after: line.changed, what })
    }
}
