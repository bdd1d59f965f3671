//! Takes the earlier conversations of a thread off the list "Needs follow-up" once a person has replied in a
//! later one. If this fails, they stay listed.

use std::time::Duration;

use crate::limits;
use crate::session::Session;
use crate::session::event::{Actor, FOLLOW_UP_LEVEL, FollowUpResolved};
use crate::session::input::{Act, ActRequest};
use crate::shard::api::RequestError;
use crate::shard::services::NodeServices;
use crate::shard::worker::Worker;
use crate::types::{MessageId, SessionId, Time};

/// The most conversations that one reply resolves.
const EARLIER_MAX: usize = 256;
const ATTEMPTS: u32 = 5;

/// A person's reply in a conversation that continues a thread.
struct Reply {
    services: NodeServices,
    session: SessionId,
    /// What was listed after this time needs a reply of its own.
    at: Time,
}

impl Worker {
    /// Runs when the reply is published, and again at archiving in case that owner failed.
    pub(in crate::shard::worker) fn resolve_earlier(&self, session: &Session) {
        let previous = session.predecessor().filter(|_| self.center.level >= FOLLOW_UP_LEVEL);
        let Some((previous, (at, _))) = previous.zip(session.first_reply()) else { return };
        let reply = Reply { services: self.shared.services.clone(), session: session.id(), at };
        self.shared.runtime.spawn(Box::pin(async move {
            for attempt in 1..=ATTEMPTS {
                if reply.resolve_from(previous).await.is_ok() {
                    return;
                }
                reply.services.runtime.sleep(Duration::from_millis(limits::REPEAT_AFTER) * attempt).await;
            }
        }));
    }
}

impl Reply {
    /// Walks back until a conversation that was never listed, or that an earlier reply resolved.
    async fn resolve_from(&self, mut session: SessionId) -> Result<(), RequestError> {
        let heads = self.services.contacts();
        for _ in 0..EARLIER_MAX {
            let head = heads.head(session).await.map_err(|_| RequestError::Unknown)?;
            let entry = head.and_then(|head| head.follow_up);
            let Some(entry) = entry.filter(|entry| entry.replied_in.is_none_or(|id| id == self.session))
            else {
                break;
            };
            if entry.is_open && entry.since <= self.at {
                let act = Act::ResolveFollowUp(FollowUpResolved { replied_in: Some(self.session) });
                let id = MessageId(format!("replied-{}", self.session));
                let request = ActRequest { by: Actor::System, id, after: None, act };
                self.services.local_shards.ask_session(session, request).await?;
            }
            let Some(previous) = entry.previous else { break };
            session = previous;
        }
        Ok(())
    }
}
