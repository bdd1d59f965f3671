//! Walks the thread of an address, by requests to the owners of its conversations, until one takes the event.

use std::collections::BTreeMap;
use std::time::Duration;

use holdfast_base::types::{AgentId, MessageId, SessionId};
use holdfast_domain::session::Rejection;
use holdfast_domain::session::email::PREVIOUS_AGENT_KEY;
use holdfast_domain::session::event::{
    Actor, ChannelEvent, ChannelEventKind, ChannelOrigin, Redirect, Reopened, SendHistory, SessionInit,
};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_history::threads::successor_id;
use holdfast_shard_api::messaging::inbound::{DropReason, InboundAck};
use holdfast_shard_api::request::Request;
use holdfast_shard_api::{Principal, RequestError};
use holdfast_store::addresses::{AddressRows, LatestSession};
use holdfast_store::erasure::message_ids;

use super::Inbox;
use super::email::UNMATCHED;

/// Requests for one event in one direction. `latest` is rarely more than one conversation behind.
pub(super) const WALK_STEPS_MAX: usize = 256;
/// Earlier conversations that are searched for the message of a receipt, an edit or an unsend.
const EARLIER_SESSIONS_MAX: usize = 16;
/// How often, and after how many milliseconds, an event is submitted again while a send is in flight.
const SENDING_RETRIES: (usize, u64) = (40, 50);
/// The limits of a received message in release 0.6.0.
const PREVIOUS_RELEASE_LIMITS: [(&str, u64); 2] = [("text", 128 * 1024), ("files", 32)];

/// An event with the id under which it is stored.
#[derive(Clone)]
pub(super) struct Submission {
    pub(super) id: MessageId,
    pub(super) event: ChannelEvent,
}

pub(super) struct ThreadCursor {
    pub(super) current: LatestSession,
    /// What the conversation inherits if it must be created; `None` if it was acknowledged before.
    inherited: Option<(Option<Reopened>, SendHistory)>,
}

enum OwnerResponse {
    Done(InboundAck),
    Redirect(Redirect),
    Missing,
}

impl Inbox {
    /// Where the walk starts: at the `latest` row of the first address that has one, or else at the first
    /// conversation of the primary id. `None` without a valid address.
    pub(super) fn start_cursor(&self, rows: &[AddressRows]) -> Option<ThreadCursor> {
        let known = || rows.iter().filter_map(|rows| rows.latest);
        if let Some(first) = known().next() {
            let at =
                known().filter(|other| other.thread == first.thread).max_by_key(|other| other.position)?;
            return Some(ThreadCursor { current: at, inherited: None });
        }
        let session = self.book.first_session(&self.channel, &rows.first()?.address);
        let at = LatestSession { thread: session, session, position: 0 };
        Some(ThreadCursor { current: at, inherited: Some((None, SendHistory::default())) })
    }

    /// The initial data of the conversation at the cursor, if it may be created. Replies go to `address`.
    pub(super) async fn session_init(
        &self,
        cursor: &ThreadCursor,
        address: &str,
        addresses: &[String],
    ) -> Result<Option<Box<SessionInit>>, RequestError> {
        let Some((reopened, history)) = cursor.inherited.clone() else { return Ok(None) };
        let (service, unit) = self.service_and_unit(address);
        let origin = ChannelOrigin {
            name: self.channel.clone(),
            address: address.to_owned(),
            aliases: addresses.iter().filter(|other| *other != address).cloned().collect(),
            thread_position: cursor.current.position,
            send_history: history,
            topic: self.book.topic().map(str::to_owned),
            forwarded_from: self.forwarded_from(reopened.as_ref()).await?.or(self.source),
        };
        Ok(Some(Box::new(SessionInit {
            service,
            unit,
            config_version: 0,
            contact_attributes: BTreeMap::new(),
            signed_subject: None,
            creator: Actor::System,
            data: BTreeMap::new(),
            reopened: reopened.map(Box::new),
            channel: Some(Box::new(origin)),
            has_excerpt: false,
        })))
    }

    /// The source of the forward with which a thread began. Its later conversations are forwards too.
    async fn forwarded_from(&self, reopened: Option<&Reopened>) -> Result<Option<SessionId>, RequestError> {
        let Some(reopened) = reopened.filter(|_| self.book.topic().is_some()) else { return Ok(None) };
        let principal = Principal::from_actor(Actor::System);
        match (self.send)(Request::Summary { principal, session: reopened.thread }).await {
            Ok(response) => Ok(response.into_summary()?.head.forwarded_from()),
            Err(RequestError::Rejected(_) | RequestError::Quarantined) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Stores a message in the thread's open conversation, or in a new one, unless any conversation has it.
    pub(super) async fn append(
        &self,
        cursor: &mut ThreadCursor,
        mut message: Submission,
        addresses: &[String],
    ) -> Result<InboundAck, RequestError> {
        let agent = message.event.facts.remove(PREVIOUS_AGENT_KEY);
        for step in 0..WALK_STEPS_MAX {
            // An open conversation that takes a message with a time at once has ruled out its predecessors.
            let may_be_erased =
                cursor.current.position > 0 && (step > 0 || message.event.provider_sent_at.is_none());
            if may_be_erased && self.was_erased(cursor.current.thread, &message.id).await? {
                return Ok(InboundAck::Dropped(DropReason::Erased));
            }
            message.event.init = self.session_init(cursor, &message.event.reply_address, addresses).await?;
            if let Some((init, agent)) = message.event.init.as_deref_mut().zip(agent.clone()) {
                match &mut init.reopened {
                    Some(reopened) => reopened.last_agent = Some(AgentId(agent)),
                    None => init.data.extend([(PREVIOUS_AGENT_KEY.to_owned(), agent)]),
                }
            }
            match self.submit(cursor.current.session, &message).await? {
                OwnerResponse::Done(acknowledged) => {
                    return self.reject_doubtful_drop(acknowledged, cursor.current.thread, &message).await;
                }
                OwnerResponse::Redirect(Redirect::CheckPrevious(previous)) => {
                    if let Some(duplicate) = self.search_earlier(previous, &message).await? {
                        return self.reject_doubtful_drop(duplicate, cursor.current.thread, &message).await;
                    }
                }
                // The message is submitted again, because another node may have stored it in the meantime.
                OwnerResponse::Redirect(Redirect::Closed) => self.supersede(cursor.current.session).await?,
                OwnerResponse::Redirect(Redirect::UseSuccessor { reopened, history }) => {
                    self.advance(cursor, reopened, history);
                }
                OwnerResponse::Redirect(Redirect::Merged { into, reopened, history }) => {
                    let acknowledged =
                        self.store_in_merged(cursor.current.session, into, message.clone()).await?;
                    if acknowledged != UNMATCHED {
                        return Ok(acknowledged);
                    }
                    self.advance(cursor, reopened, history);
                }
                OwnerResponse::Missing if cursor.inherited.is_none() => self.skip_missing(cursor),
                OwnerResponse::Missing
                | OwnerResponse::Redirect(Redirect::NotFound { .. } | Redirect::SendInFlight) => break,
            }
            // Each earlier conversation has now been searched, or began too early to have the message.
            message.event.is_thread_searched = true;
        }
        Err(RequestError::Unknown)
    }

    /// After a restore, a stub's time can also cover the thread's later conversations, which nobody asked to
    /// erase. So only the id proves that a message was erased. A rejected email goes to the review folder.
    async fn reject_doubtful_drop(
        &self,
        acknowledged: InboundAck,
        thread: SessionId,
        message: &Submission,
    ) -> Result<InboundAck, RequestError> {
        let is_doubtful = acknowledged == InboundAck::Dropped(DropReason::Erased)
            && self.node.status.get().restored_at > message.event.provider_sent_at
            && !self.was_erased(thread, &message.id).await?;
        if !is_doubtful {
            return Ok(acknowledged);
        }
        tracing::warn!(
            outside = self.channel.as_str(),
            session = %thread,
            "rejected a message that may have been erased before the restore; sent at {} (Unix ms)",
            message.event.provider_sent_at.unwrap_or_default().0
        );
        Ok(InboundAck::Dropped(DropReason::Rejected))
    }

    async fn was_erased(&self, thread: SessionId, id: &MessageId) -> Result<bool, RequestError> {
        let found = message_ids::contains(&*self.node.rows, thread, id, self.node.runtime.now()).await;
        found.map_err(|_| RequestError::Unknown)
    }

    /// Whether the thread has an open conversation, at which the cursor then stands. Otherwise, if the last
    /// conversation is final or `may_supersede` is set, it stands at the next one.
    pub(super) async fn seek_open(
        &self,
        cursor: &mut ThreadCursor,
        may_supersede: bool,
    ) -> Result<bool, RequestError> {
        let probe = self.internal_submission(ChannelEventKind::CheckOpen);
        for _ in 0..WALK_STEPS_MAX {
            match self.submit(cursor.current.session, &probe).await? {
                OwnerResponse::Done(InboundAck::Stored(_)) => return Ok(true),
                OwnerResponse::Redirect(Redirect::Closed) if may_supersede => {
                    self.supersede(cursor.current.session).await?
                }
                OwnerResponse::Redirect(Redirect::UseSuccessor { reopened, history }) => {
                    self.advance(cursor, reopened, history);
                }
                OwnerResponse::Missing if cursor.inherited.is_none() => self.skip_missing(cursor),
                OwnerResponse::Missing | OwnerResponse::Redirect(Redirect::Closed) => return Ok(false),
                OwnerResponse::Done(_) | OwnerResponse::Redirect(_) => break,
            }
        }
        Err(RequestError::Unknown)
    }

    /// Submits an event that never creates a conversation: to the latest one, and if it names a message, to the
    /// ones before. Also returns the latest conversation that exists.
    pub(super) async fn amend(
        &self,
        start: LatestSession,
        change: &Submission,
    ) -> Result<(InboundAck, Option<LatestSession>), RequestError> {
        let mut at = start;
        let mut existing = None;
        let mut before_start = None;
        for _ in 0..WALK_STEPS_MAX {
            let (previous, is_last) = match self.submit(at.session, change).await? {
                OwnerResponse::Done(acknowledged) => return Ok((acknowledged, Some(at))),
                OwnerResponse::Redirect(Redirect::NotFound { previous, is_last }) => (previous, is_last),
                OwnerResponse::Redirect(_) => return Err(RequestError::Unknown),
                OwnerResponse::Missing => break,
            };
            if existing.replace(at).is_none() {
                before_start = previous.filter(|_| change.event.kind.referenced_id().is_some());
            }
            if is_last {
                break;
            }
            at = self.successor_of(at);
        }
        for _ in 0..if change.event.kind.may_follow_stop() { EARLIER_SESSIONS_MAX } else { 1 } {
            let Some(session) = before_start.take() else { break };
            match self.submit(session, change).await? {
                OwnerResponse::Done(acknowledged) => return Ok((acknowledged, existing)),
                OwnerResponse::Redirect(Redirect::NotFound { previous, .. }) => before_start = previous,
                OwnerResponse::Redirect(_) | OwnerResponse::Missing => {}
            }
        }
        Ok((InboundAck::Dropped(DropReason::Unmatched), existing))
    }

    /// Submits an event to the open conversation that is or follows this one, and creates none.
    pub(super) async fn amend_open(
        &self,
        mut session: SessionId,
        change: &Submission,
    ) -> Result<InboundAck, RequestError> {
        for _ in 0..WALK_STEPS_MAX {
            match self.submit(session, change).await? {
                OwnerResponse::Done(acknowledged) => return Ok(acknowledged),
                OwnerResponse::Redirect(Redirect::UseSuccessor { .. }) => {
                    session = successor_id(&self.node.hasher, session)
                }
                OwnerResponse::Redirect(Redirect::Merged { into, .. }) => session = into,
                OwnerResponse::Redirect(_) | OwnerResponse::Missing => break,
            }
        }
        Ok(InboundAck::Dropped(DropReason::Unmatched))
    }

    pub(super) async fn amend_one(
        &self,
        session: SessionId,
        change: &Submission,
    ) -> Result<InboundAck, RequestError> {
        Ok(match self.submit(session, change).await? {
            OwnerResponse::Done(acknowledged) => acknowledged,
            OwnerResponse::Redirect(_) | OwnerResponse::Missing => InboundAck::Dropped(DropReason::Unmatched),
        })
    }

    /// Searches this conversation for the message, and earlier ones as long as they may have it. An echo is
    /// submitted itself, because it may repeat a request whose id never became known.
    async fn search_earlier(
        &self,
        mut session: SessionId,
        message: &Submission,
    ) -> Result<Option<InboundAck>, RequestError> {
        let mut lookup = Submission {
            id: message.id.clone(),
            ..self.internal_submission(ChannelEventKind::FindDuplicate)
        };
        (lookup.event.provider_sent_at, lookup.event.searches_stored_events) =
            (message.event.provider_sent_at, message.event.searches_stored_events);
        let is_echo = matches!(message.event.kind, ChannelEventKind::Echo { .. });
        if is_echo {
            lookup.event = ChannelEvent { init: None, is_thread_searched: false, ..message.event.clone() };
        }
        for _ in 0..WALK_STEPS_MAX {
            match self.submit(session, &lookup).await? {
                OwnerResponse::Done(
                    known @ (InboundAck::Duplicate(_) | InboundAck::Dropped(DropReason::Erased)),
                ) => return Ok(Some(known)),
                OwnerResponse::Done(own) if is_echo => return Ok(Some(own)),
                OwnerResponse::Redirect(
                    Redirect::NotFound { previous: Some(previous), .. } | Redirect::CheckPrevious(previous),
                ) => session = previous,
                OwnerResponse::Redirect(
                    Redirect::NotFound { previous: None, .. }
                    | Redirect::UseSuccessor { .. }
                    | Redirect::Merged { .. },
                )
                | OwnerResponse::Missing => break,
                OwnerResponse::Done(_) | OwnerResponse::Redirect(_) => return Err(RequestError::Unknown),
            }
        }
        Ok(None)
    }

    async fn supersede(&self, session: SessionId) -> Result<(), RequestError> {
        self.submit(session, &self.internal_submission(ChannelEventKind::Supersede)).await.map(drop)
    }

    pub(super) fn successor_of(&self, at: LatestSession) -> LatestSession {
        LatestSession {
            session: successor_id(&self.node.hasher, at.session),
            position: at.position + 1,
            ..at
        }
    }

    fn advance(&self, cursor: &mut ThreadCursor, reopened: Reopened, history: SendHistory) {
        *cursor = ThreadCursor {
            current: self.successor_of(cursor.current),
            inherited: Some((Some(reopened), history)),
        };
    }

    /// A conversation that existed is gone. Its id must not be used again (rule 14).
    fn skip_missing(&self, cursor: &mut ThreadCursor) {
        let reopened = Reopened::new(cursor.current.thread, cursor.current.session);
        self.advance(cursor, reopened, SendHistory::default());
    }

    /// A request of the node's own, which stores no provider's event.
    fn internal_submission(&self, kind: ChannelEventKind) -> Submission {
        Submission { id: MessageId("thread".into()), event: ChannelEvent::new(&self.channel, kind) }
    }

    /// Sends one request, and repeats it for a moment while the owner waits for the response to a send.
    async fn submit(
        &self,
        session: SessionId,
        submission: &Submission,
    ) -> Result<OwnerResponse, RequestError> {
        let (mut retries, pause) = SENDING_RETRIES;
        loop {
            let event =
                Box::new(ChannelEvent { retries_after_sending: retries > 0, ..submission.event.clone() });
            let id = submission.id.clone();
            let act = Act::ReceiveChannelEvent(event);
            let principal = Principal::from_actor(Actor::System);
            let request = ActRequest { by: Actor::System, id, known_seq: None, act };
            let step = match (self.send)(Request::Change { principal, session, request }).await {
                Ok(response) if response.clone().into_receipt()?.is_duplicate => {
                    OwnerResponse::Done(InboundAck::Duplicate(session))
                }
                Ok(_) => OwnerResponse::Done(InboundAck::Stored(Some(session))),
                Err(RequestError::Rejected(rejection)) => classify_rejection(rejection)?,
                Err(error) => return Err(error),
            };
            if let ChannelEventKind::Unsend { message_id } = &submission.event.kind
                && matches!(step, OwnerResponse::Done(InboundAck::Stored(_) | InboundAck::Duplicate(_)))
            {
                self.node.outbound.record_unsend(session, &self.channel, &submission.id, message_id).await;
            }
            if retries == 0 || !matches!(step, OwnerResponse::Redirect(Redirect::SendInFlight)) {
                return Ok(step);
            }
            retries -= 1;
            self.node.runtime.sleep(Duration::from_millis(pause)).await;
        }
    }
}

/// Only a rejection of the content is permanent. After any other, the provider must redeliver the event.
fn classify_rejection(rejection: Rejection) -> Result<OwnerResponse, RequestError> {
    let dropped = |reason| Ok(OwnerResponse::Done(InboundAck::Dropped(reason)));
    match rejection {
        Rejection::Redirect(redirect) => Ok(OwnerResponse::Redirect(*redirect)),
        Rejection::NoSession => Ok(OwnerResponse::Missing),
        Rejection::Erased => dropped(DropReason::Erased),
        Rejection::Stopped | Rejection::NoMessage => dropped(DropReason::Unmatched),
        // The owner may not have loaded the configuration that this node has.
        Rejection::Malformed { field: "service", .. } => Err(RequestError::Unknown),
        // An owner of the previous release has lower limits, until it is replaced.
        Rejection::TooLarge { field, limit } if PREVIOUS_RELEASE_LIMITS.contains(&(field, limit)) => {
            Err(RequestError::Unknown)
        }
        Rejection::Malformed { .. } | Rejection::TooLarge { .. } | Rejection::NotAllowed => {
            dropped(DropReason::Rejected)
        }
        _ => Err(RequestError::Unknown),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_above_the_limits_of_an_older_owner_is_delivered_again() {
        let step = |field, limit| classify_rejection(Rejection::TooLarge { field, limit });
        assert!(matches!(step("text", 131_072), Err(RequestError::Unknown)));
        assert!(matches!(step("files", 32), Err(RequestError::Unknown)));
        assert!(matches!(
            step("text", 524_288),
            Ok(OwnerResponse::Done(InboundAck::Dropped(DropReason::Rejected)))
        ));
    }
}
