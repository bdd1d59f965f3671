//! Rule 12: serves a prefix of the published events, filtered by the caller's `Reader` (promise P7). Never
//! discloses an event that is in flight.

mod authors;
mod contact_data;
mod corrections;
mod originals;
mod published;
mod summary;

use std::sync::Arc;

pub(super) use contact_data::needs_page;
use holdfast_base::limits;
use holdfast_base::types::{JournalId, Seq};
use holdfast_config::center::Center;
use holdfast_domain::session::event::{Actor, Event, EventKind};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Phase, Reader, Rejection, Session};
use holdfast_runtime::oneshot;
use holdfast_shard_api::messages::{Query, ToSession};
use holdfast_shard_api::{AgentSummary, Delivery, EventPage, Mailbox, PartyInfo, Principal, RequestError};
use holdfast_store::rows::ReadError;
pub(super) use originals::UnmaskedTexts;

use self::authors::{StorageForm, StoredEvents};
use self::contact_data::needs_page_after;
use super::journal::{AfterPublish, Follower, JournalEvent, Machine, OpenJournal, PendingInput};
use super::publish::CallerAhead;
use super::requests::channel::IncomingEvent;
use super::{Completion, Worker, shed_request};

impl Worker {
    pub(super) fn serve_query(&mut self, journal: &mut OpenJournal, principal: Principal, query: Query) {
        let center = self.services.centers.current();
        if !has_nothing_new_for(journal, &principal, &query, &center) {
            if journal.window.published() == Seq(0) {
                return self.query_unpublished(journal, principal, query);
            }
            if Self::must_publish_first(journal, &query) {
                return Self::hold_query(journal, principal, query);
            }
        }
        let reader = match journal_reader(journal, &principal, &center) {
            Ok(reader) => reader,
            Err(rejection) => return query.reject(rejection.into()),
        };
        if query.after_seq() > journal.window.last_seq() && !journal.gauge.is_quarantined() {
            return self.reject_caller_ahead(journal, CallerAhead::Query(query));
        }
        match query {
            Query::Attach { from, mailbox, reply } => {
                let result = self.attach(journal, principal, reader, from, mailbox);
                let _ = reply.send(result);
            }
            Query::Page { from, limit, reply } => {
                self.record_poll(
                    journal,
                    &principal,
                    Seq(from.0.saturating_add(limit.clamp(1, limits::EVENTS_PER_PAGE) as u64)),
                );
                self.serve_page(journal, reader, from, limit, reply);
            }
            Query::Summary(reply) => {
                let summary = summary::of_journal(journal, &reader, &self.center);
                // The state includes the latest event, which must not be disclosed before it is published.
                if journal.window.published() < journal.window.last_seq() && !journal.gauge.is_quarantined() {
                    self.reply_when_published(journal, AfterPublish::Summary(reply, Box::new(summary)));
                } else {
                    self.send_summary(summary, &principal.by, reply);
                }
            }
        }
    }

    /// Nothing is published: either the session is being created, or it does not exist.
    fn query_unpublished(&mut self, journal: &mut OpenJournal, principal: Principal, query: Query) {
        if journal.gauge.is_quarantined() {
            // None of the events that this owner could read is known to be final.
            query.reject(RequestError::Quarantined);
        } else if journal.window.last_seq() > Seq(0) {
            Self::hold_query(journal, principal, query);
        } else if query.after_seq() > Seq(0) {
            self.reject_caller_ahead(journal, CallerAhead::Query(query));
        } else {
            query.reject(Rejection::NoSession.into());
        }
    }

    /// Whether the caller has seen, or may have seen, events that a former owner published and this one has
    /// not yet, because its fence check is pending. A page reader does not state what it saw beyond the
    /// page's start.
    fn must_publish_first(journal: &OpenJournal, query: &Query) -> bool {
        let from = query.after_seq();
        let is_page = matches!(query, Query::Page { .. });
        let is_ahead = from > journal.readable_seq() || is_page && journal.window.is_behind();
        !journal.gauge.is_quarantined() && is_ahead && from <= journal.window.last_seq()
    }

    /// Holds a query until the next publication.
    fn hold_query(journal: &mut OpenJournal, principal: Principal, query: Query) {
        if journal.held_inputs.len() >= limits::SESSION_WAITING_INPUTS_MAX {
            query.reject(shed_request("session_queue"));
        } else {
            journal.held_inputs.push_back(PendingInput::Session(ToSession::Query(principal, query)));
        }
    }

    fn attach(
        &mut self,
        journal: &mut OpenJournal,
        principal: Principal,
        reader: Reader,
        from: Seq,
        mailbox: Mailbox,
    ) -> Result<Seq, RequestError> {
        let published = journal.readable_seq();
        // The machine of a quarantined session has not applied everything that was published.
        if from > published && journal.gauge.is_quarantined() {
            return Err(Rejection::StaleOwner { known_seq: published }.into());
        }
        if !journal.recent_covers(from) || needs_page_after(journal, &principal, from) {
            return Err(RequestError::ReaderBehind);
        }
        if journal.followers.len() >= limits::SESSION_SUBSCRIBERS_MAX {
            return Err(shed_request("followers"));
        }
        let Some(session) = journal.session() else { return Err(RequestError::Closing) };
        let id = session.id();
        for recent in journal.recent.iter().filter(|recent| recent.seq > from && recent.seq <= published) {
            if let JournalEvent::Session(event) = &recent.item
                && reader.may_see(event)
            {
                mailbox.put(Delivery::Event { session: id, event: reader.filtered_event(event) });
            }
        }
        let has_stopped = session.stopped_seq().is_some_and(|stopped| stopped <= published);
        if has_stopped || reader.has_lost_access(published) {
            mailbox.put(Delivery::Ended { session: id, resume: false });
            return Ok(published);
        }
        // Send all originals, because a resuming client does not state which ones it has.
        journal.unmasked.send_range(
            session,
            &principal,
            &reader,
            &mailbox,
            (Seq(0), published),
            self.time_of(journal),
        );
        let known = from.max(published);
        self.follow(journal, principal, reader, known, mailbox);
        Ok(known)
    }

    fn follow(
        &mut self,
        journal: &mut OpenJournal,
        principal: Principal,
        reader: Reader,
        known: Seq,
        mailbox: Mailbox,
    ) {
        let now = self.time_of(journal);
        let Machine::Session(session, presence) = &mut journal.machine else { return };
        let party = match &principal.by {
            Actor::Party(party) => Some(*party),
            Actor::Staff(agent) => session.party_of(agent),
            Actor::Integration(_) | Actor::System => None,
        };
        let follower =
            Follower { mailbox, principal, attached_seq: known, reader: Some(reader), party, device: None };
        follower.record_connected(presence, now);
        journal.followers.push(follower);
        self.fire_deadlines(journal);
    }

    /// Removes a closed connection. Its party or device counts as unseen from now on.
    pub(super) fn detach(&mut self, journal: &mut OpenJournal, mailbox: &Mailbox) {
        let now = self.time_of(journal);
        let published = journal.window.published();
        let OpenJournal { followers, machine, .. } = journal;
        followers.retain(|follower| {
            let is_gone = follower.mailbox.is_same(mailbox) || follower.mailbox.is_closed();
            match (is_gone, &mut *machine) {
                (true, Machine::Session(_, presence)) => {
                    follower.record_disconnected(presence, published, now)
                }
                (true, Machine::Agent(_, presence)) => {
                    follower.device.iter().for_each(|device| presence.on_disconnected(device, now))
                }
                (false, _) => {}
            }
            !is_gone
        });
        self.set_timer(journal);
    }

    fn serve_page(
        &mut self,
        journal: &mut OpenJournal,
        reader: Reader,
        from: Seq,
        limit: usize,
        reply: oneshot::Sender<Result<EventPage, RequestError>>,
    ) {
        let limit = limit.clamp(1, limits::EVENTS_PER_PAGE);
        let published = journal.readable_seq();
        let phase = published_phase(journal);
        if from > published {
            let _ = reply.send(Err(Rejection::StaleOwner { known_seq: published }.into()));
            return;
        }
        let now = self.time_of(journal);
        if journal.recent_covers(from) {
            let recent = journal.recent.iter().filter(|recent| recent.seq > from && recent.seq <= published);
            let events = recent.take(limit).filter_map(|recent| match &recent.item {
                JournalEvent::Session(event) => Some(event.clone()),
                JournalEvent::Agent(_) => None,
            });
            let mut page = visible_page(&events.collect::<Vec<_>>(), &reader, from, published, phase);
            authors::add_parties(&mut page, journal, &reader, now);
            if !authors::lacks_names(&page, &reader) {
                let _ = reply.send(Ok(page));
                return;
            }
            let source = self.stored_events(journal);
            let named = async move { source.add_past_names(&mut page, &reader).await.map(|()| page) };
            return self.send_stored_page(journal.id.clone(), named, reply);
        }
        let mut known_authors = visible_page(&[], &reader, from, published, phase);
        authors::add_parties(&mut known_authors, journal, &reader, now);
        let source = self.stored_events(journal);
        let page = async move { source.page(&reader, (from, limit), phase, known_authors.parties).await };
        self.send_stored_page(journal.id.clone(), page, reply);
    }

    fn send_stored_page(
        &mut self,
        id: JournalId,
        page: impl Future<Output = Result<EventPage, ReadError>> + Send + 'static,
        reply: oneshot::Sender<Result<EventPage, RequestError>>,
    ) {
        let reads = self.services.page_reads.clone();
        self.spawn_completion(reads.read_in_turn(
            id,
            Box::pin(async move {
                if !reply.is_closed() {
                    let _ = reply.send(page.await.map_err(|_| RequestError::Unknown));
                }
                Completion::Nothing
            }),
        ));
    }

    fn stored_events(&self, journal: &OpenJournal) -> StoredEvents {
        StoredEvents {
            rows: self.services.rows.clone(),
            id: journal.id.clone(),
            last_seq: journal.readable_seq(),
            storage: StorageForm::Journal(journal.chain.clone(), journal.redactions()),
        }
    }

    /// A party who polls counts as present, and a customer as having received the page that ends at `last`.
    fn record_poll(&mut self, journal: &mut OpenJournal, principal: &Principal, last: Seq) {
        let now = self.time_of(journal);
        let last = last.min(journal.readable_seq());
        let Machine::Session(session, presence) = &mut journal.machine else { return };
        let party = match &principal.by {
            Actor::Party(party) if principal.is_in_background => {
                presence.on_background_poll(*party, now);
                Some(*party)
            }
            Actor::Party(party) => {
                presence.on_poll(*party, now);
                presence.mark_sent(*party, last);
                Some(*party)
            }
            Actor::Staff(agent) => session.party_of(agent).inspect(|party| presence.on_request(*party, now)),
            Actor::Integration(_) | Actor::System => None,
        };
        let is_away = session.parties().any(|(here, away)| away && Some(here.id) == party);
        if is_away && Self::is_claimed(journal) {
            self.fire_deadlines(journal);
        }
    }

    pub(super) fn serve_agent_summary(
        &mut self,
        journal: &mut OpenJournal,
        reply: oneshot::Sender<Result<AgentSummary, RequestError>>,
    ) {
        let Machine::Agent(day, _) = &journal.machine else { return };
        let (ready, reason) = day.readiness();
        let summary = AgentSummary {
            seq: day.seq(),
            devices: day.devices().keys().cloned().collect(),
            ready,
            reason: reason.map(str::to_owned),
            capacity: day.capacity(),
            reservations: day.reservations().iter().map(|(id, known)| (*id, known.held.clone())).collect(),
            external_work: day.external_work().clone(),
        };
        if journal.window.published() < journal.window.last_seq() && !journal.gauge.is_quarantined() {
            return self.reply_when_published(journal, AfterPublish::AgentSummary(reply, summary));
        }
        let _ = reply.send(Ok(summary));
    }

    pub(super) fn attach_agent(
        &mut self,
        journal: &mut OpenJournal,
        device: String,
        mailbox: Mailbox,
        reply: oneshot::Sender<Result<(), RequestError>>,
    ) {
        if journal.followers.len() >= limits::SESSION_SUBSCRIBERS_MAX {
            let _ = reply.send(Err(shed_request("followers")));
            return;
        }
        let now = self.time_of(journal);
        if let Machine::Agent(_, presence) = &mut journal.machine {
            presence.on_connected(&device, now);
        }
        let principal = Principal::from_actor(Actor::System);
        let known = journal.window.published();
        journal.followers.push(Follower {
            mailbox,
            principal,
            attached_seq: known,
            reader: None,
            party: None,
            device: Some(device),
        });
        let _ = reply.send(Ok(()));
    }

    /// Handles one input for an archived session.
    pub(super) fn serve_from_record(&mut self, session: Session, part_count: u32, input: ToSession) {
        let rows = self.services.rows.clone();
        let id = JournalId::Session(session.id());
        match input {
            ToSession::Query(principal, query) => {
                let reader = in_unit_reader(&session, &principal, &self.services.centers.current());
                match (query, reader) {
                    (query, Err(rejection)) => query.reject(rejection.into()),
                    (Query::Attach { reply, .. }, Ok(_)) => drop(reply.send(Err(Rejection::Stopped.into()))),
                    (Query::Summary(reply), Ok(reader)) => {
                        self.send_summary(Ok(summary::of_record(&session, &reader)), &principal.by, reply);
                    }
                    (Query::Page { from, limit, reply }, Ok(reader)) => {
                        let last_seq = session.seq();
                        let storage = StorageForm::Record(part_count);
                        let source = StoredEvents { rows, id: id.clone(), last_seq, storage };
                        let range = (from, limit.clamp(1, limits::EVENTS_PER_PAGE));
                        let page =
                            async move { source.page(&reader, range, Phase::Stopped, Vec::new()).await };
                        self.send_stored_page(id, page, reply);
                    }
                }
            }
            ToSession::Act(
                _,
                ActRequest { by, id, act: Act::ReceiveChannelEvent(event), known_seq: _ },
                reply,
            ) => {
                self.serve_channel_event(session, part_count, IncomingEvent { by, id, event, reply });
            }
            ToSession::Act(principal, request, reply) => {
                self.serve_retry(session, part_count, (principal, request, reply))
            }
            ToSession::Agent(agent, message) => self.reject_archived(&agent, &message),
            ToSession::Detach(_) => {}
        }
    }
}

/// Whether staff or an integration belongs to the session's unit; a customer's token names the session
/// itself. Staff must identify by name, never as a party, because anyone with only the customer key can forge
/// a party number. For the same reason nobody may be a channel's customer, except to rate an email.
pub(super) fn is_in_unit(session: &Session, principal: &Principal) -> bool {
    match principal.by {
        Actor::Party(party) => !session.is_staff_party(party) && session.channel_party() != Some(party),
        Actor::System => true,
        Actor::Staff(_) | Actor::Integration(_) => principal.units.iter().any(|unit| unit == session.unit()),
    }
}

fn in_unit_reader(session: &Session, principal: &Principal, center: &Center) -> Result<Reader, Rejection> {
    if !is_in_unit(session, principal) {
        return Err(Rejection::NoSession);
    }
    session.reader_with_center(center, &principal.by, principal.is_supervisor())
}

fn journal_reader(
    journal: &OpenJournal,
    principal: &Principal,
    center: &Center,
) -> Result<Reader, Rejection> {
    let session = journal.session().ok_or(Rejection::NoSession)?;
    Ok(in_unit_reader(session, principal, center)?.as_of(journal.readable_seq()))
}

/// Whether a new follower would get none of the adopted, unpublished events. Attaching it then discloses
/// nothing and needs no claim. After a node fails, most clients that reconnect are up to date and send
/// nothing.
pub(super) fn has_nothing_new_for(
    journal: &OpenJournal,
    principal: &Principal,
    query: &Query,
    center: &Center,
) -> bool {
    let Query::Attach { from, .. } = query else { return false };
    let shown = journal.readable_seq();
    let last = journal.window.last_seq();
    let is_open = journal.session().is_some_and(|session| session.phase() != Phase::Stopped);
    if shown == last || *from > last || !is_open || journal.gauge.is_quarantined() {
        return false;
    }
    let Ok(reader) = journal_reader(journal, principal, center) else { return false };
    let mut new_events = journal.recent.iter().rev().take_while(|recent| recent.seq > shown.max(*from));
    let is_news = |item: &JournalEvent| matches!(item, JournalEvent::Session(event) if reader.may_see(event));
    journal.recent_covers(*from)
        && !reader.has_lost_access(last)
        && !new_events.any(|recent| is_news(&recent.item))
}

fn published_phase(journal: &OpenJournal) -> Phase {
    let published = journal.window.published();
    let hides = |is: fn(&EventKind) -> bool| {
        let mut hidden = journal.recent.iter().rev().take_while(|recent| recent.seq > published);
        hidden.any(|recent| matches!(&recent.item, JournalEvent::Session(event) if is(&event.kind)))
    };
    if hides(|kind| matches!(kind, EventKind::Closed { .. })) {
        return Phase::Online;
    }
    if hides(|kind| matches!(kind, EventKind::Stopped { .. })) {
        return Phase::Offline;
    }
    journal.session().map_or(Phase::NotCreated, Session::phase)
}

/// The events that the reader may see. The next page starts after the last event examined, visible or not.
fn visible_page(
    events: &[Arc<Event>],
    reader: &Reader,
    from: Seq,
    published: Seq,
    phase: Phase,
) -> EventPage {
    let next = events.last().map_or(from, |event| event.seq);
    let events = events
        .iter()
        .filter(|event| reader.may_see(event))
        .map(|event| reader.filtered_event(event))
        .collect();
    EventPage { events, next, has_more: next < published, phase, parties: Vec::new() }
}

impl StoredEvents {
    /// Reads a page. `known_authors` are the authors that are already known.
    async fn page(
        &self,
        reader: &Reader,
        (from, limit): (Seq, usize),
        phase: Phase,
        known_authors: Vec<PartyInfo>,
    ) -> Result<EventPage, ReadError> {
        let events = self.events(from, limit).await?;
        let mut page =
            EventPage { parties: known_authors, ..visible_page(&events, reader, from, self.last_seq, phase) };
        self.add_past_names(&mut page, reader).await?;
        Ok(page)
    }
}
