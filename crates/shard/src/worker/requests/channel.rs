//! The owner's part of receiving a channel event: recognizes a duplicate, and finds the message that the event
//! refers to. Both are lookups of message ids (rule 9).

use holdfast_base::types::{JournalId, MessageId, Seq};
use holdfast_domain::session::event::{
    Actor, ChannelEvent, ChannelEventKind, ChannelMessage, ChannelReceipt, Correlation, Event, EventKind,
    Notice, Redirect, ReferencedMessage, extra_event_id,
};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::rejection::Rejection;
use holdfast_domain::session::{NextSend, Phase, Session};
use holdfast_history::channel_ids::ChannelIds;
use holdfast_history::reading;
use holdfast_shard_api::messages::Reply;
use holdfast_shard_api::{Receipt, RequestError};
use holdfast_store::journal::Epoch;
use holdfast_store::journal::ids::IdLookup;
use holdfast_store::rows::ReadError;

use super::senders::channel_hash;
use crate::worker::journal::{AfterPublish, Journals, OpenJournal};
use crate::worker::{Completion, JournalKey, Worker, WorkerServices};

const ECHO_FRAGMENT_BYTES_MIN: usize = 32;
/// More than the events of one provider message: its files, and the pieces of its text.
const FOLLOWING_EVENTS_MAX: usize = 64;

pub(in crate::worker) struct IncomingEvent {
    pub(in crate::worker) by: Actor,
    pub(in crate::worker) id: MessageId,
    pub(in crate::worker) event: Box<ChannelEvent>,
    pub(in crate::worker) reply: Reply,
}

/// The result of searching stored events for a channel event's ids.
pub(in crate::worker) struct ChannelSearch {
    key: JournalKey,
    incoming: IncomingEvent,
    found: Result<ChannelIds, ReadError>,
}

impl Worker {
    pub(super) fn on_channel_event(&mut self, journal: &mut OpenJournal, incoming: IncomingEvent) {
        let Some(session) = journal.session() else { return };
        let mut ids = ChannelIds::for_event(session, &incoming.id, &incoming.event);
        let mut ranges = Vec::new();
        let mut recent = Vec::new();
        for seq in ids.unconfirmed_seqs.iter().copied() {
            match Self::event_at(journal, seq) {
                Some(event) => recent.push(event),
                None => ranges.push((Seq(seq.0 - 1), seq)),
            }
        }
        for (id, is_own) in ids.missing_ids() {
            let after = (incoming.event.searches_stored_events || !is_own).then_some(Seq(0));
            match journal.recent_ids.look_up(channel_hash(id), after) {
                IdLookup::New => {}
                IdLookup::HashMatch(seq) => match Self::event_at(journal, seq) {
                    Some(event) => recent.push(event),
                    None => ranges.push((Seq(seq.0 - 1), seq)),
                },
                IdLookup::OutsideWindow(after) => {
                    ranges.push((after, Seq(journal.recent_ids.first_seq().0 - 1)))
                }
            }
        }
        recent.into_iter().for_each(|event| ids.keep_if_matching(event));
        ranges.dedup();
        if ranges.is_empty() || ids.duplicate_of.is_some() {
            return self.decide_channel_event(journal, incoming, &ids);
        }
        let rows = self.services.rows.clone();
        let id = journal.id.clone();
        let chain = journal.chain.clone();
        let key = journal.key();
        journal.is_searching_id = true;
        self.spawn_completion(async move {
            let mut searched = Ok(());
            for range in ranges {
                searched = searched.and(ids.search_journal(&*rows, &id, &chain, range).await);
            }
            Completion::ChannelSearch(Box::new(ChannelSearch {
                key,
                incoming,
                found: searched.map(|()| ids),
            }))
        });
    }

    pub(in crate::worker) fn on_channel_search(&mut self, journals: &mut Journals, search: ChannelSearch) {
        // A journal is not unloaded during a search.
        let Some(journal) = journals.get_open(&search.key) else { return };
        journal.is_searching_id = false;
        match search.found {
            Ok(ids) => self.decide_channel_event(journal, search.incoming, &ids),
            Err(_) => search.incoming.reply.send(Err(RequestError::Unknown)),
        }
        self.dispatch_held_inputs(journal);
        self.after_change(journal);
    }

    /// An archived conversation recognizes a duplicate, and otherwise says where the event belongs.
    pub(in crate::worker) fn serve_channel_event(
        &mut self,
        session: Session,
        parts: u32,
        incoming: IncomingEvent,
    ) {
        let IncomingEvent { id, mut event, reply, by: _ } = incoming;
        let services = self.services.clone();
        self.spawn_completion(async move {
            let found = search_record(&services, &session, parts, &id, &mut event).await;
            reply.send(found.and_then(|receipt| receipt.ok_or(Rejection::Stopped.into())));
            Completion::Nothing
        });
    }

    fn decide_channel_event(&mut self, journal: &mut OpenJournal, incoming: IncomingEvent, ids: &ChannelIds) {
        let IncomingEvent { by, id, mut event, reply } = incoming;
        let result = match ids.duplicate_of.as_deref() {
            Some(own) => Some(Ok(duplicate_receipt(own))),
            None => resolve_in_journal(journal, self.epoch, &mut event, ids).err().map(Err),
        };
        if let Some(result) = result {
            return self.reply_when_published(journal, AfterPublish::Reply(reply, result));
        }
        self.decide_new(
            journal,
            ActRequest { by, id, known_seq: None, act: Act::ReceiveChannelEvent(event) },
            reply,
        );
    }
}

const fn duplicate_receipt(event: &Event) -> Receipt {
    Receipt {
        seq: event.seq,
        at: event.at,
        is_duplicate: true,
        added_party: None,
        masked_count: event.masked_count,
    }
}

/// Fills in what an event for an archived conversation refers to. Returns the original result of a duplicate, and
/// `None` if the event is new and belongs here.
pub(in crate::worker) async fn search_record(
    services: &WorkerServices,
    session: &Session,
    parts: u32,
    id: &MessageId,
    event: &mut ChannelEvent,
) -> Result<Option<Receipt>, RequestError> {
    let rows = &*services.rows;
    let record = JournalId::Session(session.id());
    let mut ids = ChannelIds::for_event(session, id, event);
    ids.search_record(rows, &record, parts).await.map_err(|_| RequestError::Unknown)?;
    if let Some(own) = ids.duplicate_of.as_deref() {
        return Ok(Some(duplicate_receipt(own)));
    }
    let mut extra_events = 0;
    if let (ChannelEventKind::Unsend { message_id }, Some(first)) = (&event.kind, &ids.referenced_event) {
        let later =
            reading::read_record_page(rows, &record, parts, (first.seq, session.seq()), FOLLOWING_EVENTS_MAX)
                .await;
        let later = later.map_err(|_| RequestError::Unknown)?;
        let parts = (1_u32..)
            .zip(later)
            .take_while(|(index, it)| it.request_id == Some(extra_event_id(message_id, *index as usize)));
        extra_events = parts.last().map_or(0, |(index, _)| index);
    }
    resolve_references(session, event, &ids, extra_events);
    session.check_channel_event(event, false, services.runtime.now())?;
    Ok(None)
}

/// The same for an open journal. A receipt or an echo can overtake the response to our own request, so one that
/// matches nothing must wait while a request is in flight.
fn resolve_in_journal(
    journal: &OpenJournal,
    epoch: Epoch,
    event: &mut ChannelEvent,
    ids: &ChannelIds,
) -> Result<(), RequestError> {
    let session = journal.session().ok_or(RequestError::Closing)?;
    if session.phase() == Phase::NotCreated && event.init.is_none() {
        return Err(Rejection::NoSession.into());
    }
    let must_wait = event.retries_after_sending && journal.is_sending();
    let mut is_early = false;
    // Our own emails are recognized by their `Message-ID`, and many start with the same line.
    let is_email = session.is_on_email();
    if let ChannelEventKind::Echo { message, correlation: correlation @ None } = &mut event.kind
        && !is_email
    {
        (*correlation, is_early) = (echoed_part(journal, epoch, message), true);
    }
    let extra_events =
        ids.referenced_event.as_deref().map_or(0, |found| count_following_events(journal, found));
    resolve_references(session, event, ids, extra_events);
    if let ChannelEventKind::Receipt(receipt) = &mut event.kind {
        is_early = receipt.correlation.is_none() && receipt.watermark.is_none();
        if receipt.retries_max > 0 && !is_safe_to_retry(journal, receipt, ids) {
            (receipt.retries_max, is_early) = (0, true);
        }
    }
    if is_early && must_wait {
        return Err(Rejection::Redirect(Box::new(Redirect::SendInFlight)).into());
    }
    Ok(())
}

/// Whether a failure is certainly that of the request which is recorded. Retries share a correlation id, so it
/// could otherwise be that of an earlier one, and the customer would get the message twice.
fn is_safe_to_retry(journal: &OpenJournal, receipt: &ChannelReceipt, ids: &ChannelIds) -> bool {
    let next = journal.session().and_then(Session::next_send);
    if next.is_some_and(|next| receipt.correlation == Some(next.correlation())) {
        return !journal.is_sending();
    }
    receipt.message_id.is_none() || ids.referenced_event.is_some()
}

/// `extra_events` is the number of further events of the referenced message.
fn resolve_references(session: &Session, event: &mut ChannelEvent, ids: &ChannelIds, extra_events: u32) {
    if !session.needs_channel_nick() {
        // Or its masked values would be counted in every message.
        event.nick = None;
    }
    let found = ids.referenced_event.as_deref();
    event.referenced_message = found
        .and_then(|found| Some(ReferencedMessage { extra_events, ..referenced_message(session, found)? }));
    if let ChannelEventKind::Receipt(receipt) = &mut event.kind {
        receipt.correlation = receipt.correlation.or_else(|| attempted_part(session, found?));
    } else if let ChannelEventKind::Echo { message, correlation: correlation @ None } = &mut event.kind {
        let sent =
            ids.unconfirmed_events.iter().filter(|sent| is_echo_of(message, sent)).map(|sent| sent.seq).max();
        *correlation = sent.map(|seq| Correlation { seq, part: 0 });
    }
}

/// The message that an event with a channel's id stores, or whose sending it records.
fn referenced_message(session: &Session, found: &Event) -> Option<ReferencedMessage> {
    if let Some(sent) = sent_part(found) {
        return Some(ReferencedMessage { seq: sent.seq, extra_events: 0, is_from_customer: false });
    }
    let is_from_customer = session.channel_party().is_some_and(|party| found.by == Actor::Party(party));
    found.kind.meta().map(|_| ReferencedMessage { seq: found.seq, extra_events: 0, is_from_customer })
}

const fn sent_part(found: &Event) -> Option<Correlation> {
    let EventKind::DeliveryRecorded(record) = &found.kind else { return None };
    Some(Correlation { seq: record.seq, part: record.part })
}

/// The correlation of the request that a delivery record reports.
fn attempted_part(session: &Session, found: &Event) -> Option<Correlation> {
    let sent = sent_part(found)?;
    Some(Correlation { seq: session.attempt_position(sent.seq, found.seq), ..sent })
}

/// The number of further events of the same provider message, as far as their ids are in memory.
fn count_following_events(journal: &OpenJournal, first: &Event) -> u32 {
    let Some(id) = &first.request_id else { return 0 };
    let is_part = |index: &u32| {
        let hash = channel_hash(&extra_event_id(id, *index as usize));
        journal.recent_ids.look_up(hash, None) == IdLookup::HashMatch(Seq(first.seq.0 + u64::from(*index)))
    };
    (1..).take_while(is_part).last().unwrap_or(0)
}

/// The channel receives the text with its Markdown converted.
fn without_markup(text: &str) -> String {
    let bare =
        text.replace(['*', '_', '`', '#', '[', ']', '(', ')', '!', '\\', ' '], "").replace("mailto:", "");
    if bare.trim().is_empty() { text } else { bare.trim() }.to_owned()
}

/// The unconfirmed request that an echo without a known id repeats.
fn echoed_part(journal: &OpenJournal, epoch: Epoch, echo: &ChannelMessage) -> Option<Correlation> {
    let may_be_sent = |next: &NextSend| {
        next.is_outcome_unknown
            || next.is_retrying
            || journal.is_sending()
            || journal.may_be_sent_already(next, epoch)
    };
    let next = journal.session()?.next_send().filter(may_be_sent)?;
    is_echo_of(echo, &*Worker::event_at(journal, next.message_seq)?).then(|| next.correlation())
}

/// The channel may have received only a part of our text, or a menu after it.
fn is_echo_of(echo: &ChannelMessage, sent: &Event) -> bool {
    let echoed = echo.text.trim();
    if let EventKind::Message { text, .. } = &sent.kind {
        let text = without_markup(text);
        let echoed = without_markup(echoed);
        let ours = text.trim().lines().next();
        let theirs = echoed.lines().next();
        ours.is_some() && ours == theirs || echoed.len() >= ECHO_FRAGMENT_BYTES_MIN && text.contains(&echoed)
    } else if let EventKind::Notice(Notice::Url(url)) = &sent.kind {
        echoed.contains(url.as_str())
    } else {
        !echo.files.is_empty()
    }
}
