//! Follows a conversation event by event. Each file adds one subject to [`Tracker`].
//!
//! The events of one decision have the same time. Where an event's meaning depends on the ones after it, as
//! when a bot leaves before its step ends, the tracker waits until the time moves on.

mod engagements;
mod inbox;
mod ledger;
mod lookups;
mod messages;
mod names;
mod outcome;
mod parties;
mod queue;
mod requests;

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Audience, SessionId, Time};
use holdfast_domain::messaging_event;
use holdfast_domain::session::event::{
    ActionStep, Actor, CloseReason, Event, EventKind, SessionInit, StepState,
};
use holdfast_domain::session::{Session, WaitHistory};

use self::engagements::Engagements;
use self::inbox::InboxWaits;
use self::ledger::{Cell, Ledger};
use self::lookups::Lookups;
use self::messages::ReplyState;
pub(crate) use self::names::Prescan;
use self::outcome::Outcomes;
use self::parties::Parties;
pub use self::parties::PartyTotals;
pub use self::queue::{EntryEnd, QueueEntry};
use self::queue::{QueueWaits, RequeueReason};
use super::settings::{CenterVersions, Settings};
use super::{Aggregate, ConversationSummary, SessionFacts, Summary};
use crate::reports::{IntervalRow, Measure, Quarter};

/// A conversation's figures in more detail than is stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Breakdown {
    pub summary: ConversationSummary,
    /// In the order in which they joined.
    pub parties: Vec<PartyTotals>,
    /// The entries that count for the queue metrics, in order.
    pub queue_entries: Vec<QueueEntry>,
}

/// Aggregates a conversation from its first event on. `None` if that is not `Created`.
#[must_use]
pub fn aggregate_session(id: SessionId, events: &[Event], versions: CenterVersions<'_>) -> Option<Aggregate> {
    track(id, events, versions).map(Aggregate::of_conversation)
}

/// Like [`aggregate_session`], for one reader: events that the reader may not see can be left out.
#[must_use]
pub fn breakdown(id: SessionId, events: &[Event], versions: CenterVersions<'_>) -> Option<Breakdown> {
    track(id, events, versions).map(|(breakdown, _)| breakdown)
}

impl Aggregate {
    pub(crate) fn of_conversation((breakdown, intervals): Tracked) -> Self {
        Self { summary: Summary::Conversation(Box::new(breakdown.summary)), intervals }
    }
}

pub(crate) type Tracked = (Breakdown, BTreeMap<Quarter, IntervalRow>);

fn track(id: SessionId, events: &[Event], versions: CenterVersions<'_>) -> Option<Tracked> {
    let mut prescan = Prescan::default();
    events.iter().for_each(|event| prescan.collect(event));
    let mut tracker = new_tracker(id, &prescan, versions)?;
    events.iter().for_each(|event| tracker.apply(event));
    Some(tracker.into_figures())
}

/// A tracker for the events that `prescan` was collected from. `None` unless they start with `Created`.
pub(crate) fn new_tracker<'a>(
    id: SessionId,
    prescan: &'a Prescan,
    versions: CenterVersions<'a>,
) -> Option<Tracker<'a>> {
    let first = prescan.first()?;
    let EventKind::Created(init) = &first.kind else { return None };
    let mut tracker = Tracker {
        settings: Settings::new(versions, &init.service),
        prescan,
        init,
        started: first.at,
        event_time: first.at,
        closed: None,
        session: Session::new(id),
        queue: None,
        step: None,
        ledger: Ledger::default(),
        facts: SessionFacts::default(),
        parties: Parties::default(),
        waits: QueueWaits::default(),
        inbox: InboxWaits::default(),
        requests: WaitHistory::default(),
        engagements: Engagements::default(),
        lookups: Lookups::default(),
        replies: ReplyState::default(),
        outcomes: Outcomes::default(),
    };
    let started = tracker.ledger.at(first.at, Cell::default());
    started.add(Measure::Started, 1);
    started.add(Measure::Reopened, u64::from(init.reopened.is_some()));
    Some(tracker)
}

pub(crate) struct Tracker<'a> {
    prescan: &'a Prescan,
    settings: Settings<'a>,
    init: &'a SessionInit,
    started: Time,
    event_time: Time,
    closed: Option<(Time, CloseReason)>,
    /// The state after the current event.
    session: Session,
    /// The current or last queue.
    queue: Option<&'a str>,
    /// The custom flow and the step in it that were entered last.
    step: Option<(&'a str, &'a str)>,
    ledger: Ledger<'a>,
    facts: SessionFacts,
    parties: Parties<'a>,
    waits: QueueWaits<'a>,
    inbox: InboxWaits<'a>,
    requests: WaitHistory<Cell<'a>>,
    engagements: Engagements<'a>,
    lookups: Lookups<'a>,
    replies: ReplyState,
    outcomes: Outcomes<'a>,
}

impl<'a> Tracker<'a> {
    pub(crate) fn into_figures(mut self) -> Tracked {
        self.end_instant();
        self.count_lookup();
        self.count_inbox();
        self.finish()
    }

    pub(crate) fn apply(&mut self, event: &Event) {
        if event.at > self.event_time {
            self.end_instant();
            self.event_time = event.at;
        }
        self.session.apply(event);
        let by = self.prescan.author(event);
        self.count_volume(event, by);
        self.track_lookup(event);
        self.track_snooze_undo(&event.kind);
        match self.prescan.event(event.seq) {
            Some(kept) => self.dispatch_borrowed(kept),
            None => self.dispatch(event, by),
        }
        self.track_inbox(event);
        self.track_requests(event, by);
        if self.session.queue().is_none() {
            self.interrupt_entry(EntryEnd::FlowOut);
        }
    }

    /// Handles the events whose names the tracker borrows.
    #[expect(clippy::wildcard_enum_match_arm, reason = "`dispatch` lists every kind")]
    fn dispatch_borrowed(&mut self, event: &'a Event) {
        match &event.kind {
            EventKind::Joined(party) => self.on_joined(party),
            EventKind::Step { step, state } => self.on_step(step, state, event.audience),
            EventKind::Queued { queue, .. } => self.on_queued(queue),
            EventKind::Offered { agent, .. } => self.waits.offered_to = Some(agent),
            EventKind::Assigned { reservation, agent, via } => {
                self.on_answered(agent, *via);
                self.on_assigned(*reservation, agent, *via);
            }
            EventKind::Disposition { code } => self.outcomes.disposition = Some(code.as_str()),
            EventKind::ConsultAccepted(accepted) => self.on_consult_accepted(accepted),
            EventKind::ReplyDeadlineMissed(missed) => self.on_deadline_missed(missed),
            _ => {}
        }
    }

    fn dispatch(&mut self, event: &Event, by: &'a Actor) {
        match &event.kind {
            EventKind::Left { party, reason, .. } => self.on_left(*party, *reason),
            EventKind::Away { party, .. } => self.parties.set_away(*party, Some(self.event_time)),
            EventKind::Returned(party) => self.parties.set_away(*party, None),
            EventKind::Message { .. } | EventKind::Notice(_) => self.on_content(event, by),
            EventKind::UserdataChanged { set, removed } => self.on_userdata_changed(&event.by, set, removed),
            EventKind::OfferEnded { reason, .. } => self.on_offer_ended(*reason),
            EventKind::Concluded { reservation, reason, .. } => self.on_concluded(*reservation, *reason),
            EventKind::Transferred(_) => self.waits.requeue_reason = Some(RequeueReason::Transfer),
            EventKind::Closed { reason, .. } => self.on_closed(&event.by, *reason),
            EventKind::Identified(link) => self.waits.is_contact_blocked = link.is_blocked,
            EventKind::ConsultEnded(ended) => self.on_consult_ended(ended.consult_seq),
            EventKind::Parked(_) => self.on_parked(),
            EventKind::Unparked(_) => self.end_parking(),
            EventKind::Action(action) => self.on_action(&action.step),
            messaging_event!() => self.on_content(event, by),
            names::kept_event!()
            | EventKind::Note { .. }
            | EventKind::IdleAlert { .. }
            | EventKind::Stopped { .. }
            | EventKind::CommandAcknowledged { .. }
            | EventKind::FileDeleted { .. }
            | EventKind::ConsultRequested(_)
            | EventKind::ConsultOffered(_)
            | EventKind::ConsultOfferEnded(_)
            | EventKind::TagsChanged(_)
            | EventKind::FollowUpResolved(_)
            | EventKind::InboxChanged(_)
            | EventKind::Seen(_)
            | EventKind::Completing(_)
            | EventKind::CompletionCanceled
            | EventKind::Linked(_)
            | EventKind::RuleApplied(_)
            | EventKind::Unknown(_) => {}
        }
    }

    fn on_step(&mut self, step: &'a str, state: &'a StepState, audience: Audience) {
        // Customers see only the steps that ask them something.
        let is_question = audience == Audience::All;
        match state {
            StepState::BuiltInEntered => self.step = None,
            StepState::CustomEntered(entered) => {
                self.count_bot_result(None);
                self.step = Some((entered.flow.as_str(), step));
                self.parties.next_bot = entered.bot.as_deref();
                self.lookups.bot = entered.bot.as_deref();
                if is_question {
                    self.on_question_asked();
                }
            }
            StepState::Done(result) if is_question => self.on_question_ended(result),
            StepState::Done(result) => {
                let Some(step) = self.step else { return };
                self.count_bot_result(Some(self.settings.result_label(step, result)));
                match result.as_str() {
                    "full" => self.outcomes.full_queue = self.settings.queue_of_step(step),
                    "timeout" => self.interrupt_entry(EntryEnd::TimedOut),
                    _ => {}
                }
            }
        }
    }

    fn on_action(&mut self, step: &ActionStep) {
        if let ActionStep::Ended { outcome, .. } = step {
            let cell = Cell { queue: self.queue, agent: None, bot: None };
            self.ledger.at(self.event_time, cell).add_labeled(Measure::ActionOutcomes, outcome.name(), 1);
        }
    }

    /// Counts what a later event with the same time could still have changed.
    fn end_instant(&mut self) {
        self.count_follow_up();
        self.inbox.agent = None;
        self.end_interrupted_entry();
        self.count_bot_result(None);
    }

    /// The cell of an account, which is an agent or a bot, in the current queue.
    fn cell_of(&self, account: Option<&'a AgentId>) -> Cell<'a> {
        let queue = self.queue;
        let name = account.map(|account| account.0.as_str());
        if account.is_some_and(|account| self.settings.is_bot(account)) {
            Cell { queue, agent: None, bot: name }
        } else {
            Cell { queue, agent: name, bot: None }
        }
    }
}
