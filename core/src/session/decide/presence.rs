//! What a takeover forgets without harm: who was seen when, who is connected, how fast each party writes.
//! Never part of the state: nothing here can be needed to read a journal.

use std::collections::BTreeMap;

use crate::center::Rate;
use crate::limits;
use crate::session::event::{Actor, EventKind};
use crate::session::properties::RateBucket;
use crate::session::{Decision, Refusal, Session};
use crate::types::{Audience, PartyId, Time};

/// The soft state of one session.
#[derive(Clone, Debug, Default)]
pub struct Presence {
    opened: Time,
    /// When a person whom the customer sees last typed.
    pub(crate) typed_at: Option<Time>,
    parties: BTreeMap<PartyId, Traces>,
}

/// What is known of one party.
#[derive(Clone, Debug, Default)]
struct Traces {
    seen: Time,
    streams: u32,
    /// When the bucket of stored events would be full again, in microseconds.
    events: u64,
    /// The same for typing, so that a fast typist never loses a message.
    typing: u64,
    /// Before whom the party types, and until when that is believed.
    types: Option<(Audience, Time)>,
}

impl Presence {
    /// After a takeover or a wake-up nobody is absent yet: everyone has the whole of `absent_after` from now.
    #[must_use]
    pub fn opened(now: Time) -> Self {
        Self { opened: now, ..Self::default() }
    }

    /// The session's time was moved: what is known of people moves with it.
    pub fn moved(&mut self, millis: i64) {
        self.opened = self.opened.moved(millis);
        self.typed_at = self.typed_at.map(|at| at.moved(millis));
        for traces in self.parties.values_mut() {
            traces.seen = traces.seen.moved(millis);
            traces.events = traces.events.saturating_add_signed(millis.saturating_mul(1_000));
            traces.typing = traces.typing.saturating_add_signed(millis.saturating_mul(1_000));
            traces.types = traces.types.map(|(before, until)| (before, until.moved(millis)));
        }
    }

    /// A stream of the party opened.
    pub fn connected(&mut self, party: PartyId, now: Time) {
        let traces = self.parties.entry(party).or_default();
        traces.seen = now;
        traces.streams = traces.streams.saturating_add(1);
    }

    /// A stream of the party closed.
    pub fn gone(&mut self, party: PartyId, now: Time) {
        let traces = self.parties.entry(party).or_default();
        traces.seen = now;
        traces.streams = traces.streams.saturating_sub(1);
    }

    /// The party asked for something.
    pub fn seen(&mut self, party: PartyId, now: Time) {
        let traces = self.parties.entry(party).or_default();
        traces.seen = traces.seen.max(now);
    }

    /// The party read a page. Whoever reads so comes again and again, and is here in between.
    pub fn polled(&mut self, party: PartyId, now: Time) {
        self.seen(party, now.plus(limits::BETWEEN_POLLS));
    }

    /// Remembers what was shown and forgotten, for those who come to ask. Who says something types no more.
    pub fn shown(&mut self, decision: &Decision, now: Time) {
        for typing in &decision.ephemeral {
            let until = now.plus(limits::TYPING_LASTS);
            let traces = self.parties.entry(typing.party).or_default();
            traces.types = typing.on.then_some((typing.audience, until));
        }
        for draft in &decision.drafts {
            if let (Actor::Party(party), EventKind::Message { .. }) = (&draft.by, &draft.what)
                && let Some(traces) = self.parties.get_mut(party)
            {
                traces.types = None;
            }
        }
    }

    /// Before whom the party types now.
    #[must_use]
    pub fn types(&self, party: PartyId, now: Time) -> Option<Audience> {
        let (before, until) = self.parties.get(&party)?.types?;
        (until > now).then_some(before)
    }

    /// From when absence counts; `None` while a stream is open. `since` is when the stay began.
    pub(crate) fn quiet_from(&self, party: PartyId, since: Time) -> Option<Time> {
        let start = self.opened.max(since);
        match self.parties.get(&party) {
            Some(traces) if traces.streams > 0 => None,
            Some(traces) => Some(start.max(traces.seen)),
            None => Some(start),
        }
    }

    /// Whether the party, shown away at `away`, has been seen since.
    pub(crate) fn returned(&self, party: PartyId, away: Time) -> bool {
        self.parties.get(&party).is_some_and(|traces| traces.streams > 0 || traces.seen > away)
    }

    /// Counts one event of a party against the service's rate.
    pub(crate) fn spend(
        &mut self,
        party: PartyId,
        rate: Rate,
        now: Time,
        bucket: RateBucket,
    ) -> Result<(), Refusal> {
        if rate.events_per_second == 0 || rate.burst == 0 {
            return Ok(());
        }
        let traces = self.parties.entry(party).or_default();
        let full = match bucket {
            RateBucket::Events => &mut traces.events,
            RateBucket::Typing => &mut traces.typing,
        };
        let cost = 1_000_000 / u64::from(rate.events_per_second);
        let micros = now.0.saturating_mul(1_000);
        let after = micros.max(*full).saturating_add(cost);
        let over = after.saturating_sub(micros).saturating_sub(cost.saturating_mul(u64::from(rate.burst)));
        if over > 0 {
            return Err(Refusal::TooFast { retry_ms: over.div_ceil(1_000) });
        }
        *full = after;
        Ok(())
    }

    /// Forgets parties that are no longer here.
    pub(crate) fn prune(&mut self, session: &Session) {
        if self.parties.len() > session.present.len() + limits::PARTIES {
            self.parties.retain(|party, traces| traces.streams > 0 || session.find(*party).is_some());
        }
    }
}
