//! Soft state that a takeover may lose: when parties were last seen, their connections and their rate limits.
//! Nothing here is needed to read a journal.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{Audience, MessageId, PartyId, Seq, Time};
use holdfast_config::center::Rate;

use crate::session::event::{Actor, EventKind};
use crate::session::properties::RateBucket;
use crate::session::{Decision, Rejection, Session};

/// The end of a connection that is open.
pub(super) const STILL_CONNECTED: Time = Time(u64::MAX);
/// Milliseconds after which a running upload is reported again. It counts for three times as long.
pub const UPLOAD_REPORT_INTERVAL_MS: u64 = 5_000;
const TRACKED_UPLOADS_MAX: usize = 32;

/// The soft state of one session.
#[derive(Clone, Debug, Default)]
pub struct Presence {
    started_at: Time,
    /// When a person whom the customer sees last typed.
    pub(crate) typed_at: Option<Time>,
    parties: BTreeMap<PartyId, Activity>,
    /// The messages whose files staff are uploading, each with the time at which its report expires.
    uploads: Vec<(MessageId, Time)>,
}

#[derive(Clone, Debug, Default)]
struct Activity {
    seen_at: Time,
    streams: u32,
    /// The last event that was handed to the party, as of its last page or closed stream.
    last_sent_seq: Seq,
    /// Streams whose client does not show the conversation. They count neither in `streams` nor in `handed`.
    background_streams: u32,
    /// When such a client last closed a stream or polled.
    background_seen_at: Time,
    /// When the rate-limit bucket for stored events is full again, in microseconds.
    event_bucket_full_us: u64,
    /// The same for typing indicators.
    typing_bucket_full_us: u64,
    /// Who may see that the party is typing, and when that expires.
    typing_indicator: Option<(Audience, Time)>,
}

/// The part of a [`Presence`] that absence timers need, in compact form.
pub struct LastSeen {
    started_at: Time,
    parties: Box<[(PartyId, Time, Seq, Time)]>,
}

impl Presence {
    /// After a takeover, every party has the full `absent_after` from now.
    #[must_use]
    pub fn starting_at(now: Time) -> Self {
        Self { started_at: now, ..Self::default() }
    }

    /// What must be kept while the session is dormant.
    pub fn last_seen(&self) -> LastSeen {
        let parties = self
            .parties
            .iter()
            .map(|(party, it)| (*party, it.seen_at, it.last_sent_seq, it.background_seen_at));
        LastSeen { started_at: self.started_at, parties: parties.collect() }
    }

    /// Restores what [`Self::last_seen`] returned.
    pub fn from_last_seen(LastSeen { started_at, parties }: LastSeen) -> Self {
        let entry = |(party, seen_at, handed, background_seen)| {
            (
                party,
                Activity {
                    seen_at,
                    last_sent_seq: handed,
                    background_seen_at: background_seen,
                    ..Activity::default()
                },
            )
        };
        Self { parties: parties.into_iter().map(entry).collect(), ..Self::starting_at(started_at) }
    }

    /// Shifts all times after the session's clock was adjusted.
    pub fn shift_times(&mut self, millis: i64) {
        self.started_at = self.started_at.shifted(millis);
        self.typed_at = self.typed_at.map(|at| at.shifted(millis));
        self.uploads.iter_mut().for_each(|(_, until)| *until = until.shifted(millis));
        for activity in self.parties.values_mut() {
            activity.seen_at = activity.seen_at.shifted(millis);
            if activity.background_seen_at > Time(0) {
                activity.background_seen_at = activity.background_seen_at.shifted(millis);
            }
            activity.event_bucket_full_us =
                activity.event_bucket_full_us.saturating_add_signed(millis.saturating_mul(1_000));
            activity.typing_bucket_full_us =
                activity.typing_bucket_full_us.saturating_add_signed(millis.saturating_mul(1_000));
            activity.typing_indicator =
                activity.typing_indicator.map(|(audience, until)| (audience, until.shifted(millis)));
        }
    }

    pub(super) fn renew_upload(&mut self, message: &MessageId, now: Time) {
        self.uploads.retain(|(other, until)| other != message && now < *until);
        if self.uploads.len() < TRACKED_UPLOADS_MAX {
            self.uploads.push((message.clone(), now.plus(3 * UPLOAD_REPORT_INTERVAL_MS)));
        }
    }

    pub(super) fn end_upload(&mut self, message: &MessageId) {
        self.uploads.retain(|(other, _)| other != message);
    }

    pub(super) fn has_upload(&self, now: Time) -> bool {
        self.uploads.iter().any(|(_, until)| now < *until)
    }

    /// A stream of the party opened.
    pub fn on_connected(&mut self, party: PartyId, now: Time) {
        let activity = self.parties.entry(party).or_default();
        activity.seen_at = now;
        activity.streams = activity.streams.saturating_add(1);
    }

    /// A stream of the party closed.
    pub fn on_disconnected(&mut self, party: PartyId, now: Time) {
        let activity = self.parties.entry(party).or_default();
        activity.seen_at = now;
        activity.streams = activity.streams.saturating_sub(1);
    }

    /// The party sent a request.
    pub fn on_request(&mut self, party: PartyId, now: Time) {
        let activity = self.parties.entry(party).or_default();
        activity.seen_at = activity.seen_at.max(now);
    }

    /// The party read a page. A polling client counts as present between its polls.
    pub fn on_poll(&mut self, party: PartyId, now: Time) {
        self.on_request(party, now.plus(limits::POLL_PRESENCE_TTL_MS));
    }

    /// A stream opened whose client does not show the conversation.
    pub fn on_background_connected(&mut self, party: PartyId) {
        let activity = self.parties.entry(party).or_default();
        activity.background_streams = activity.background_streams.saturating_add(1);
    }

    /// Such a stream closed.
    pub fn on_background_disconnected(&mut self, party: PartyId, now: Time) {
        let activity = self.parties.entry(party).or_default();
        activity.background_seen_at = activity.background_seen_at.max(now);
        activity.background_streams = activity.background_streams.saturating_sub(1);
    }

    /// A client that does not show the conversation read a page.
    pub fn on_background_poll(&mut self, party: PartyId, now: Time) {
        self.parties.entry(party).or_default().background_seen_at = now.plus(limits::POLL_PRESENCE_TTL_MS);
    }

    /// Until when the party had a background connection: [`STILL_CONNECTED`], or `Time(0)` if it never had one.
    pub(crate) fn background_until(&self, party: PartyId) -> Time {
        let until =
            |it: &Activity| if it.background_streams > 0 { STILL_CONNECTED } else { it.background_seen_at };
        self.parties.get(&party).map_or(Time(0), until)
    }

    /// The party was handed the events up to `seq`, so no notification is sent about them.
    pub fn mark_sent(&mut self, party: PartyId, seq: Seq) {
        let activity = self.parties.entry(party).or_default();
        activity.last_sent_seq = activity.last_sent_seq.max(seq);
    }

    pub(crate) fn last_sent_seq(&self, party: PartyId) -> Seq {
        self.parties.get(&party).map_or(Seq(0), |activity| activity.last_sent_seq)
    }

    /// Whether this owner has handed the event to the party's client, or streams to that client.
    pub(crate) fn was_sent(&self, party: PartyId, seq: Seq) -> bool {
        self.parties.get(&party).is_some_and(|activity| activity.streams > 0 || activity.last_sent_seq >= seq)
    }

    /// Records typing indicators for clients that poll. A message ends its sender's typing.
    pub fn track_typing(&mut self, decision: &Decision, now: Time) {
        for typing in &decision.typing_signals {
            let until = now.plus(limits::TYPING_TTL_MS);
            let activity = self.parties.entry(typing.party).or_default();
            activity.typing_indicator = typing.is_typing.then_some((typing.audience, until));
        }
        for draft in &decision.drafts {
            if let (Actor::Party(party), EventKind::Message { .. }) = (&draft.by, &draft.kind)
                && let Some(activity) = self.parties.get_mut(party)
            {
                activity.typing_indicator = None;
            }
        }
    }

    /// Who may see that the party is typing; `None` if it is not.
    #[must_use]
    pub fn typing_audience(&self, party: PartyId, now: Time) -> Option<Audience> {
        let (audience, until) = self.parties.get(&party)?.typing_indicator?;
        (until > now).then_some(audience)
    }

    /// When the party's absence began; `None` while it has a stream. `since` is when it joined.
    pub(crate) fn disconnected_since(&self, party: PartyId, since: Time) -> Option<Time> {
        let start = self.started_at.max(since);
        match self.parties.get(&party) {
            Some(activity) if activity.streams > 0 => None,
            Some(activity) => Some(start.max(activity.seen_at)),
            None => Some(start),
        }
    }

    /// Whether the party has been seen since it was marked away at `away`.
    pub fn has_returned(&self, party: PartyId, away: Time) -> bool {
        self.parties.get(&party).is_some_and(|activity| activity.streams > 0 || activity.seen_at > away)
    }

    pub(crate) fn consume_rate_limit(
        &mut self,
        party: PartyId,
        rate: Rate,
        now: Time,
        bucket: RateBucket,
    ) -> Result<(), Rejection> {
        if rate.events_per_second == 0 || rate.burst == 0 {
            return Ok(());
        }
        let activity = self.parties.entry(party).or_default();
        let full = match bucket {
            RateBucket::Events => &mut activity.event_bucket_full_us,
            RateBucket::Typing => &mut activity.typing_bucket_full_us,
        };
        let cost = 1_000_000 / u64::from(rate.events_per_second);
        let micros = now.0.saturating_mul(1_000);
        let after = micros.max(*full).saturating_add(cost);
        let over = after.saturating_sub(micros).saturating_sub(cost.saturating_mul(u64::from(rate.burst)));
        if over > 0 {
            return Err(Rejection::TooFast { retry_ms: over.div_ceil(1_000) });
        }
        *full = after;
        Ok(())
    }

    pub(crate) fn drop_left_parties(&mut self, session: &Session) {
        if self.parties.len() > session.present.len() + limits::PARTIES_MAX {
            self.parties.retain(|party, it| {
                it.streams > 0 || it.background_streams > 0 || session.present_party(*party).is_some()
            });
        }
    }
}
