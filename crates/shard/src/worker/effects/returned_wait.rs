//! Moves a wait that returns in a closed conversation, as when its answer fails, to the thread's open one. The
//! closed one leaves the list "Needs follow-up" only afterwards, so an interruption loses no wait.

use holdfast_base::types::{MessageId, Seq, SessionId, Time};
use holdfast_conversation::session::event::{Actor, FollowUpResolved, WAITING_LEVEL};
use holdfast_conversation::session::input::{Act, ActRequest};
use holdfast_conversation::session::{Session, return_wait};
use holdfast_shard_api::api::RequestError;
use holdfast_shard_api::history::threads::successor;

use crate::services::NodeServices;
use crate::worker::Worker;

/// The most later conversations of a thread that are read.
const LATER_MAX: usize = 32;

struct ReturnedWait {
    services: NodeServices,
    session: SessionId,
    unit: String,
    since: Time,
    /// The event that listed it.
    seq: Seq,
}

impl Worker {
    /// Runs for the events that follow `after`.
    pub(in crate::worker) fn pass_on_wait(&self, session: &Session, after: Seq) {
        let Some(entry) = session.late_follow_up(after).filter(|_| self.center.level >= WAITING_LEVEL) else {
            return;
        };
        let wait = ReturnedWait {
            services: self.shared.services.clone(),
            session: session.id(),
            unit: session.unit().to_owned(),
            since: entry.since,
            seq: entry.seq,
        };
        self.shared.runtime.spawn(Box::pin(async move {
            if let Err(error) = wait.pass_on().await {
                let session = wait.session;
                tracing::debug!(%session, %error, "a wait stays in the follow-up list");
            }
        }));
    }
}

impl ReturnedWait {
    async fn pass_on(&self) -> Result<(), RequestError> {
        let Some(open) = self.open_conversation().await? else { return Ok(()) };
        self.ask(open, return_wait(self.since)).await?;
        let resolved = FollowUpResolved { replied_in: Some(open), is_other_thread: false };
        self.ask(self.session, Act::ResolveFollowUp(resolved)).await
    }

    async fn open_conversation(&self) -> Result<Option<SessionId>, RequestError> {
        let heads = self.services.contacts();
        let mut session = self.session;
        for _ in 0..LATER_MAX {
            session = successor(&self.services.hasher, session);
            let Some(head) = heads.head(session).await.map_err(|_| RequestError::Unknown)? else { break };
            if head.can_show_wait() && head.unit == self.unit {
                return Ok(Some(session));
            }
        }
        Ok(None)
    }

    async fn ask(&self, session: SessionId, act: Act) -> Result<(), RequestError> {
        let id = MessageId(format!("wait-{}-{}", self.session, self.seq.0));
        let request = ActRequest { by: Actor::System, id, after: None, act };
        self.services.local_shards.ask_session(session, request).await.map(drop)
    }
}
