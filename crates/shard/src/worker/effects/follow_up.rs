//! Takes earlier conversations off the list "Needs follow-up" once a person has replied in a later one: those of
//! its thread, and those of the same verified customer. If this fails, they stay listed.

use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::{MessageId, Seq, SessionId, Time};
use holdfast_conversation::contact::Link;
use holdfast_conversation::session::event::{Actor, FollowUpResolved};
use holdfast_conversation::session::input::{Act, ActRequest};
use holdfast_conversation::session::{FollowUpReason, Head, Session};
use holdfast_shard_api::api::RequestError;
use holdfast_store::store::rows::ReadError;

use crate::services::NodeServices;
use crate::worker::Worker;

/// The most conversations of a thread that one reply resolves.
const EARLIER_MAX: usize = 256;
/// The newest entries of a contact's history that are examined. Each costs one read.
const HISTORY_MAX: usize = 10;
const ATTEMPTS: u32 = 5;

/// A person's reply. In its own thread it counts once it is written, because its conversation has inherited the
/// wait. In other threads it counts once it is sent.
struct Reply {
    services: NodeServices,
    session: SessionId,
    unit: String,
    /// An answer in one email thread says nothing about another.
    topic: Option<String>,
    /// The previous conversation of the thread, and the time of the reply.
    in_thread: Option<(SessionId, Time)>,
    /// When a verified customer was answered.
    answered_at: Option<Time>,
    /// Whether the reply has only just been published, and is not being repeated at archiving.
    is_recent: bool,
}

impl Worker {
    /// Runs for the replies that follow `after` when they are published, and again at archiving in case that
    /// owner failed or the customer was verified later.
    pub(in crate::worker) fn resolve_earlier(&self, session: &Session, after: Seq) {
        let if_new = |(at, seq): (Time, Seq)| (seq > after).then_some(at);
        let in_thread = session.predecessor().zip(session.first_reply().and_then(if_new));
        let answered_at = session.first_verified_answer().and_then(if_new);
        if in_thread.is_none() && answered_at.is_none() {
            return;
        }
        let services = self.shared.services.clone();
        let unit = session.unit().to_owned();
        let topic = session.channel().and_then(|origin| origin.topic.clone());
        let is_recent = session.phase() == holdfast_conversation::session::Phase::Online;
        let reply = Reply { services, session: session.id(), unit, topic, in_thread, answered_at, is_recent };
        self.shared.runtime.spawn(Box::pin(async move {
            for attempt in 1..=ATTEMPTS {
                if reply.resolve_thread().await.is_ok() && reply.resolve_history().await.is_ok() {
                    return;
                }
                reply.services.runtime.sleep(Duration::from_millis(limits::REPEAT_AFTER) * attempt).await;
            }
        }));
    }
}

impl Reply {
    /// Whether a reply at `at` resolves this conversation. What was listed later needs a reply of its own. An
    /// undelivered reply is listed with the start of its wait, so it may have failed at any time since.
    fn covers(&self, head: &Head, at: Time) -> bool {
        head.open_follow_up().is_some_and(|entry| {
            let is_known = entry.reason == FollowUpReason::Unanswered || self.is_recent || head.last_at <= at;
            entry.since <= at && head.ended.is_some_and(|ended| ended <= at) && is_known
        })
    }

    /// Walks back until a conversation that was never listed, or that an earlier reply resolved.
    async fn resolve_thread(&self) -> Result<(), RequestError> {
        let Some((mut session, at)) = self.in_thread else { return Ok(()) };
        let heads = self.services.contacts();
        for _ in 0..EARLIER_MAX {
            let head = heads.head(session).await.map_err(|_| RequestError::Unknown)?;
            let is_covered = head.as_ref().is_some_and(|head| self.covers(head, at));
            let entry = head.and_then(|head| head.follow_up);
            let Some(entry) = entry.filter(|entry| entry.replied_in.is_none_or(|id| id == self.session))
            else {
                break;
            };
            if is_covered {
                self.resolve(session, false).await?;
            }
            let Some(previous) = entry.previous else { break };
            session = previous;
        }
        Ok(())
    }

    async fn resolve_history(&self) -> Result<(), RequestError> {
        let Some(at) = self.answered_at else { return Ok(()) };
        let others = other_conversations(&self.services, self.session, &self.unit).await;
        for head in others.map_err(|_| RequestError::Unknown)? {
            if self.covers(&head, at) && head.topic() == self.topic.as_deref() {
                self.resolve(head.id, true).await?;
            }
        }
        Ok(())
    }

    async fn resolve(&self, session: SessionId, is_other_thread: bool) -> Result<(), RequestError> {
        let act = Act::ResolveFollowUp(FollowUpResolved { replied_in: Some(self.session), is_other_thread });
        let id =
            MessageId(format!("{}-{}", if is_other_thread { "answered" } else { "replied" }, self.session));
        let request = ActRequest { by: Actor::System, id, after: None, act };
        self.services.local_shards.ask_session(session, request).await.map(drop)
    }
}

/// The same verified customer's other recent conversations in the unit.
pub(super) async fn other_conversations(
    services: &NodeServices,
    session: SessionId,
    unit: &str,
) -> Result<Vec<Head>, ReadError> {
    let reader = services.contacts();
    let mut heads = Vec::new();
    let Some(own) = reader.link(session).await? else { return Ok(heads) };
    let Some(contact) = reader.stored_contact(own.contact).await? else { return Ok(heads) };
    for (_, other) in reader.listed_conversations(&contact, &[unit.to_owned()], HISTORY_MAX).await? {
        if other == session {
            continue;
        }
        let (head, link) = reader.head_and_link(other).await?;
        if link.is_some_and(|link| contact.profile(link.contact).is_some() && is_same_person(&own, &link)) {
            heads.extend(head);
        }
    }
    Ok(heads)
}

/// Whether two links to one contact rest on more than typed identifiers.
fn is_same_person(one: &Link, other: &Link) -> bool {
    let supplied = one.supplied.as_ref().zip(other.supplied.as_ref());
    one.verified && other.verified
        || supplied.is_some_and(|(one, other)| one.proofs().any(|proof| other.proves(proof)))
}
