//! An agent's own feed on a socket: offers, their outcomes and the agent's state. The socket builds its view
//! of the agent from a summary of the agent's journal and the events that follow the summary. The view is
//! used only for display.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use holdfast_api_types::frames::{
    AgentState, Availability, ExternalWorkJson, OfferDetails, OfferOutcome, WorkbinAlertJson,
};
use holdfast_api_types::time::Moment;
use holdfast_base::types::{
    AgentId, ConsultMode, ReservationId, ReservationPurpose, Role, Seq, SessionId, Time,
};
use holdfast_domain::agent::event::{AgentEvent, AgentEventKind, HeldReservation, Stage, WorkbinAlert};
use holdfast_domain::session::event::{Actor, Event, EventKind};
use holdfast_shard_api::{AgentSummary, EventPage, Summary};

/// The maximum number of alerts that a socket remembers in order to suppress duplicates.
const REMEMBERED_ALERTS_MAX: usize = 256;

/// The agent's side of a staff socket.
#[derive(Debug)]
pub struct AgentFeed {
    pub agent: AgentId,
    pub device: String,
    /// The agent's state; `None` until the summary arrives.
    view: Option<AgentSummary>,
    /// The reservations that the client knew about when the feed was interrupted.
    known_reservations: BTreeMap<ReservationId, HeldReservation>,
    buffered_events: Vec<Arc<AgentEvent>>,
    /// The sessions that ended (`EventKind::Stopped`) while the socket was waiting for the agent's summary.
    /// That summary may still list them.
    stopped_sessions: BTreeSet<SessionId>,
    /// The alerts that were sent to the client, ordered by the time at which they end.
    sent_alerts: BTreeSet<(Time, SessionId, Seq)>,
}

/// What the socket must do after an event of the agent's journal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FeedAction {
    /// Load the session's summary, and show the offer.
    ShowOffer(ReservationId, SessionId),
    OfferEnded(ReservationId, OfferOutcome),
    /// Subscribe to a session that the agent now serves.
    Watch(SessionId),
    SignedOut,
    StateChanged,
}

impl AgentFeed {
    /// A feed that waits for its first summary.
    #[must_use]
    pub const fn new(agent: AgentId, device: String) -> Self {
        Self {
            agent,
            device,
            view: None,
            known_reservations: BTreeMap::new(),
            buffered_events: Vec::new(),
            stopped_sessions: BTreeSet::new(),
            sent_alerts: BTreeSet::new(),
        }
    }

    /// Discards the view. Events are buffered until a new summary arrives.
    pub fn reset(&mut self) {
        if let Some(view) = self.view.take() {
            self.known_reservations = view.reservations;
        }
    }

    /// Records that a session ended. The socket then does not resubscribe to that session when the agent's
    /// summary arrives.
    pub fn record_stopped(&mut self, session: SessionId) {
        if self.view.is_none() {
            self.stopped_sessions.insert(session);
        }
    }

    /// Applies the agent's summary, and then applies the events that were buffered while the summary was
    /// pending.
    pub fn apply_summary(&mut self, summary: AgentSummary) -> Vec<FeedAction> {
        let mut actions = vec![FeedAction::StateChanged];
        let shown = std::mem::take(&mut self.known_reservations);
        let stopped = std::mem::take(&mut self.stopped_sessions);
        for (reservation, held) in &shown {
            if held.stage == Stage::Offered && !summary.reservations.contains_key(reservation) {
                actions.push(FeedAction::OfferEnded(*reservation, OfferOutcome::Withdrawn));
            }
        }
        let is_changed = |(reservation, held): &(&ReservationId, &HeldReservation)| {
            shown.get(*reservation).is_none_or(|known| known.stage != held.stage)
        };
        for (reservation, held) in summary.reservations.iter().filter(is_changed) {
            match held.stage {
                Stage::Engaged if stopped.contains(&held.session) => {}
                Stage::Engaged => actions.push(FeedAction::Watch(held.session)),
                Stage::Offered => actions.push(FeedAction::ShowOffer(*reservation, held.session)),
                Stage::Reserved => {}
            }
        }
        self.view = Some(summary);
        for event in std::mem::take(&mut self.buffered_events) {
            actions.extend(self.apply_event(&event));
        }
        actions
    }

    /// Applies an event of the agent's journal.
    pub fn apply_event(&mut self, event: &Arc<AgentEvent>) -> Vec<FeedAction> {
        let Some(view) = &mut self.view else {
            self.buffered_events.push(Arc::clone(event));
            return Vec::new();
        };
        let opens = matches!(event.kind, AgentEventKind::Opened { .. });
        if event.seq <= view.seq && !opens {
            return Vec::new();
        }
        view.seq = event.seq;
        apply(view, event, &self.device)
    }

    /// The frame for an alert, or `None` if the alert was already shown. Duplicates are normal, because a
    /// session resends its alert until the alert ends.
    pub fn new_alert_frame<'a>(&mut self, workbin_alert: &'a WorkbinAlert) -> Option<WorkbinAlertJson<'a>> {
        let WorkbinAlert { session, alert, nick } = workbin_alert;
        if self.sent_alerts.iter().any(|(_, known, seq)| (*known, *seq) == (*session, alert.seq)) {
            return None;
        }
        self.sent_alerts.insert((alert.route_at, *session, alert.seq));
        if self.sent_alerts.len() > REMEMBERED_ALERTS_MAX {
            self.sent_alerts.pop_first();
        }
        let session = session.to_string();
        let workbin = format!("agent:{}", self.agent.0);
        Some(WorkbinAlertJson {
            session,
            workbin,
            nick: nick.as_deref(),
            until: Moment(alert.route_at),
            inbox: alert.inbox.map(Into::into),
        })
    }

    /// The reservation with this id, if the agent currently holds it.
    #[must_use]
    pub fn held_reservation(&self, reservation: ReservationId) -> Option<&HeldReservation> {
        self.view.as_ref()?.reservations.get(&reservation)
    }

    /// The agent's current state.
    #[must_use]
    pub fn state(&self) -> AgentState {
        state(self.view.as_ref().unwrap_or(&AgentSummary::default()))
    }
}

fn apply(view: &mut AgentSummary, event: &AgentEvent, device: &str) -> Vec<FeedAction> {
    match &event.kind {
        AgentEventKind::Opened { held, work, .. } => {
            (view.reservations, view.external_work) = (held.clone(), work.clone())
        }
        AgentEventKind::Ended { held } => view.reservations.clone_from(held),
        AgentEventKind::BusySet { work, details } => {
            view.external_work.insert(work.clone(), *details);
        }
        AgentEventKind::BusyEnded { work, .. } => {
            view.external_work.remove(work);
        }
        AgentEventKind::SignedIn { device, capacity, .. } => {
            view.capacity = *capacity;
            if !view.devices.contains(device) {
                view.devices.push(device.clone());
            }
        }
        AgentEventKind::SignedOut { device: gone, .. } => {
            view.devices.retain(|known| known != gone);
            if view.devices.is_empty() {
                view.ready = false;
            }
            if gone == device {
                return vec![FeedAction::SignedOut];
            }
        }
        AgentEventKind::State { ready, reason, .. } => {
            view.ready = *ready;
            view.reason.clone_from(reason);
        }
        AgentEventKind::Reserved { reservation, session, queue, deadline, terms } => {
            let held = HeldReservation {
                session: *session,
                queue: queue.clone(),
                offer_deadline: *deadline,
                stage: Stage::Reserved,
                terms: terms.clone(),
            };
            view.reservations.insert(*reservation, held);
        }
        AgentEventKind::Offered { reservation } => {
            return set_stage(view, *reservation, Stage::Offered)
                .map(|session| vec![FeedAction::ShowOffer(*reservation, session), FeedAction::StateChanged])
                .unwrap_or_default();
        }
        AgentEventKind::Engaged { reservation } => return mark_engaged(view, *reservation),
        AgentEventKind::Released { reservation, .. } => return release(view, *reservation, event),
        AgentEventKind::Unknown(_) => return Vec::new(),
    }
    vec![FeedAction::StateChanged]
}

fn set_stage(view: &mut AgentSummary, reservation: ReservationId, stage: Stage) -> Option<SessionId> {
    let held = view.reservations.get_mut(&reservation)?;
    held.stage = stage;
    Some(held.session)
}

/// Marks the reservation as engaged, and ends its offer. There is no offer if the agent pulled the
/// conversation (took it on their own initiative).
fn mark_engaged(view: &mut AgentSummary, reservation: ReservationId) -> Vec<FeedAction> {
    let Some(session) = set_stage(view, reservation, Stage::Engaged) else { return Vec::new() };
    let was_offered = view
        .reservations
        .get(&reservation)
        .is_some_and(|held| held.terms.purpose != ReservationPurpose::Pull);
    let ended = was_offered.then_some(FeedAction::OfferEnded(reservation, OfferOutcome::Accepted));
    ended.into_iter().chain([FeedAction::Watch(session), FeedAction::StateChanged]).collect()
}

fn release(view: &mut AgentSummary, reservation: ReservationId, event: &AgentEvent) -> Vec<FeedAction> {
    match view.reservations.remove(&reservation) {
        Some(held) if held.stage == Stage::Offered => {
            let outcome = if event.at >= held.offer_deadline {
                OfferOutcome::TimedOut
            } else {
                OfferOutcome::Withdrawn
            };
            vec![FeedAction::OfferEnded(reservation, outcome), FeedAction::StateChanged]
        }
        _ => vec![FeedAction::StateChanged],
    }
}

/// An agent's state as clients see it.
#[must_use]
pub fn state(view: &AgentSummary) -> AgentState {
    let state = match (view.devices.is_empty(), view.ready) {
        (true, _) => Availability::SignedOut,
        (false, true) => Availability::Ready,
        (false, false) => Availability::NotReady,
    };
    let reason = view.reason.clone();
    let busy = view.reservations.len();
    let work = (view.external_work.iter())
        .map(|(work, details)| ExternalWorkJson {
            work: work.clone(),
            weight: details.weight,
            until: Moment(details.expires_at),
        })
        .collect();
    AgentState {
        state,
        reason,
        capacity: view.capacity,
        busy,
        load: view.load().total(),
        work,
        seq: view.seq.0,
    }
}

/// An offer shows at most this many characters of the customer's first message.
const PREVIEW_CHARS_MAX: usize = 300;

/// The details of a session that are shown with an offer.
#[derive(Debug)]
pub struct OfferedSession {
    summary: Summary,
    waiting_since: Option<Time>,
    first_message: Option<String>,
    nick: Option<String>,
    cause: Option<OfferCause>,
}

/// The invitation to a consultation or conference, or the transfer, that caused the offer.
#[derive(Debug)]
struct OfferCause {
    /// `None` for a transfer.
    mode: Option<ConsultMode>,
    from: Option<AgentId>,
    note: Option<String>,
}

impl OfferCause {
    fn new(request: &Event, summary: &Summary) -> Option<Self> {
        let EventKind::ConsultRequested(consult) = &request.kind else { return None };
        let from = match &request.by {
            Actor::Staff(agent) => Some(agent.clone()),
            Actor::Party(id) => {
                summary.parties.iter().find(|party| party.id == *id).and_then(|party| party.agent.clone())
            }
            Actor::Integration(_) | Actor::System => None,
        };
        Some(Self { mode: Some(consult.mode), from, note: consult.note.clone() })
    }

    /// A transfer that nobody has accepted yet, with the note that its author wrote just before it.
    fn from_transfer<'a>(events: impl DoubleEndedIterator<Item = &'a Arc<Event>>) -> Option<Self> {
        let mut earlier = events.rev().take_while(|event| !matches!(event.kind, EventKind::Assigned { .. }));
        let transfer = earlier.find(|event| matches!(event.kind, EventKind::Transferred(_)))?;
        let from = if let Actor::Staff(agent) = &transfer.by { Some(agent.clone()) } else { None };
        let mut cause = Self { mode: None, from, note: None };
        for event in earlier.filter(|event| event.by == transfer.by) {
            match &event.kind {
                EventKind::Concluded { agent, .. } => cause.from = cause.from.or_else(|| Some(agent.clone())),
                EventKind::Note { text, .. } => {
                    cause.note = Some(text.chars().take(PREVIEW_CHARS_MAX).collect());
                    break;
                }
                EventKind::Message { .. } => break,
                _ => {}
            }
        }
        Some(cause)
    }
}

impl OfferedSession {
    /// Builds the details from the session's summary and from `pages`, which hold the session's first and
    /// latest events. For a consultation, `request` is the `ConsultRequested` event.
    #[must_use]
    pub fn new(summary: Summary, pages: &[EventPage], request: Option<&Event>) -> Self {
        let events = || pages.iter().flat_map(|page| &page.events);
        let cause = request.map_or_else(
            || OfferCause::from_transfer(events()),
            |request| OfferCause::new(request, &summary),
        );
        let since = events().rev().find_map(|event| match &event.kind {
            EventKind::Queued { since, .. } => Some(*since),
            _ => None,
        });
        let customer = events().find_map(|event| match &event.kind {
            EventKind::Joined(party) if party.role == Role::Customer => Some(party),
            _ => None,
        });
        let parked = events().rfind(|event| matches!(event.kind, EventKind::Parked(_)));
        let first_after = |seq: Seq| {
            let is_customer = |by: &Actor| customer.is_some_and(|party| *by == Actor::Party(party.id));
            events()
                .filter(|event| event.seq > seq && is_customer(&event.by))
                .find_map(|it| it.kind.main_text())
        };
        let first = parked.and_then(|parked| first_after(parked.seq)).or_else(|| first_after(Seq(0)));
        let nick = customer.map(|party| party.nick.clone());
        Self {
            summary,
            waiting_since: since,
            nick,
            cause,
            first_message: first.map(|text| text.chars().take(PREVIEW_CHARS_MAX).collect()),
        }
    }
}

/// An offer as clients see it. If `offered` is `None`, the offer has only the fields from the agent's
/// journal, and no details of the session.
#[must_use]
pub fn offer_json<'a>(
    reservation: ReservationId,
    held: &'a HeldReservation,
    offered: Option<&OfferedSession>,
) -> OfferDetails<'a> {
    let cause = offered.and_then(|offered| offered.cause.as_ref());
    // Even if the consult request could not be read, the offer must not look like an ordinary assignment.
    let default_mode =
        matches!(held.terms.purpose, ReservationPurpose::Consult(_)).then_some(ConsultMode::Consult);
    let (summary, head) = offered.map(|offered| (&offered.summary, &offered.summary.head)).unzip();
    let customer =
        summary.and_then(|summary| summary.parties.iter().find(|party| party.role == Role::Customer));
    OfferDetails {
        reservation: reservation.to_string(),
        session: held.session.to_string(),
        queue: held.queue.clone(),
        deadline: Moment(held.offer_deadline),
        service: head.map(|head| head.service.clone()),
        channel: head.and_then(|head| head.channel.clone()),
        nick: customer.map(|party| party.nick.clone()).or_else(|| offered?.nick.clone()),
        afterwards: head.is_some_and(|head| head.closed_at.is_some()),
        summary: summary.and_then(|summary| summary.data.get("system.summary").cloned()),
        since: offered.and_then(|offered| offered.waiting_since).map(Moment),
        first: offered.and_then(|offered| offered.first_message.clone()),
        agents: head.iter().flat_map(|head| &head.agents).map(|agent| agent.0.clone()).collect(),
        contact: head.map(|head| head.contact_attributes.clone()),
        weight: held.terms.weight,
        reasons: held.terms.reasons.as_deref().map(Into::into),
        mode: cause.and_then(|invited| invited.mode).or(default_mode).map(Into::into),
        from: cause.and_then(|invited| invited.from.as_ref()).map(|agent| agent.0.clone()),
        note: cause.and_then(|invited| invited.note.clone()),
    }
}
