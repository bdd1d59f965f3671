//! Takes the earlier conversations of a thread off the list "Needs follow-up" once a person has replied in a later
//! one. If this fails, they stay listed.

use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::{MessageId, Seq, SessionId, Time};
use holdfast_domain::session::event::{Actor, FollowUpResolved};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{FollowUpReason, Head, Session};
use holdfast_shard_api::RequestError;

use crate::services::NodeServices;
use crate::worker::Worker;

const RESOLVED_SESSIONS_MAX: usize = 256;
const ATTEMPTS_MAX: u32 = 5;

/// A person's reply. It counts once it is written, because its conversation has inherited the wait.
struct HumanReply {
    services: NodeServices,
    session: SessionId,
    previous: SessionId,
    at: Time,
    /// Whether the reply has only just been published, and is not being repeated at archiving.
    is_recent: bool,
}

impl Worker {
    /// Runs for the replies that follow `after` when they are published, and again at archiving in case that
    /// owner failed.
    pub(in crate::worker) fn resolve_earlier_follow_ups(&self, session: &Session, after: Seq) {
        let if_new = |(at, seq): (Time, Seq)| (seq > after).then_some(at);
        let Some((previous, at)) = session.predecessor().zip(session.first_human_reply().and_then(if_new))
        else {
            return;
        };
        let services = self.services.node_services.clone();
        let is_recent = session.phase() == holdfast_domain::session::Phase::Online;
        let reply = HumanReply { services, session: session.id(), previous, at, is_recent };
        self.services.runtime.spawn(Box::pin(async move {
            for attempt in 1..=ATTEMPTS_MAX {
                if reply.resolve_thread().await.is_ok() {
                    return;
                }
                reply
                    .services
                    .runtime
                    .sleep(Duration::from_millis(limits::RESEND_INTERVAL_MS) * attempt)
                    .await;
            }
        }));
    }
}

impl HumanReply {
    /// Whether a reply at `at` resolves this conversation. What was listed later needs a reply of its own. An
    /// undelivered reply is listed with the start of its wait, so it may have failed at any time since.
    fn resolves(&self, head: &Head, at: Time) -> bool {
        head.open_follow_up().is_some_and(|entry| {
            let is_known =
                entry.reason == FollowUpReason::Unanswered || self.is_recent || head.last_event_at <= at;
            entry.waiting_since <= at && head.closed_at.is_some_and(|ended| ended <= at) && is_known
        })
    }

    /// Walks back until a conversation that was never listed, or that an earlier reply resolved.
    async fn resolve_thread(&self) -> Result<(), RequestError> {
        let (mut session, at) = (self.previous, self.at);
        let heads = self.services.contact_reader();
        for _ in 0..RESOLVED_SESSIONS_MAX {
            let head = heads.head(session).await.map_err(|_| RequestError::Unknown)?;
            let is_covered = head.as_ref().is_some_and(|head| self.resolves(head, at));
            let entry = head.and_then(|head| head.follow_up);
            let Some(entry) = entry.filter(|entry| entry.replied_in.is_none_or(|id| id == self.session))
            else {
                break;
            };
            if is_covered {
                self.resolve(session).await?;
            }
            let Some(previous) = entry.predecessor else { break };
            session = previous;
        }
        Ok(())
    }

    async fn resolve(&self, session: SessionId) -> Result<(), RequestError> {
        let act =
            Act::ResolveFollowUp(FollowUpResolved { replied_in: Some(self.session), is_other_thread: false });
        let id = MessageId(format!("replied-{}", self.session));
        let request = ActRequest { by: Actor::System, id, known_seq: None, act };
        self.services.local_shards.act_on_session(session, request).await.map(drop)
    }
}
