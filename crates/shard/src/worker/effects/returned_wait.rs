//! Moves a wait that returns in a closed conversation, as when its answer fails, to the open one that
//! continues it. The closed one leaves the list "Needs follow-up" only afterwards, so an interruption loses
//! no wait. A forward that fails is reported to its source in the same way.

use holdfast_base::types::{MessageId, Seq, SessionId, Time};
use holdfast_domain::session::event::{Actor, Correction, FollowUpResolved, LinkKind, SessionLinked};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Head, Session, return_wait_act};
use holdfast_history::related::Relation;
use holdfast_shard_api::RequestError;

use crate::services::NodeServices;
use crate::worker::Worker;

struct ReturnedWait {
    services: NodeServices,
    head: Head,
    since: Time,
    /// The event that listed it.
    seq: Seq,
}

impl Worker {
    /// Runs for the events that follow `after`.
    pub(in crate::worker) fn transfer_wait(&self, session: &Session, after: Seq) {
        if let Some((source, seq)) = session.failed_forward(after).filter(|_| self.center.level >= 7) {
            let (services, forward) = (self.services.node_services.clone(), session.id());
            self.services.runtime.spawn(Box::pin(async move {
                if let Err(error) = report_lost_forward(&services, source, forward, seq).await {
                    tracing::debug!(session = %forward, %error, "a failed forward did not wake its source");
                }
            }));
        }
        let Some(entry) = session.late_follow_up(after) else {
            return;
        };
        let wait = ReturnedWait {
            services: self.services.node_services.clone(),
            head: session.head(),
            since: entry.waiting_since,
            seq: entry.listed_seq,
        };
        self.services.runtime.spawn(Box::pin(async move {
            if let Err(error) = wait.transfer().await {
                let session = wait.head.id;
                tracing::debug!(%session, %error, "a wait stays in the follow-up list");
            }
        }));
    }
}

impl ReturnedWait {
    async fn transfer(&self) -> Result<(), RequestError> {
        let later = self.services.relations().find(vec![self.head.clone()], Relation::CONTINUATION).await?;
        let open = later.iter().find(|it| it.head.can_take_over_wait() && it.head.unit == self.head.unit);
        let Some(open) = open else { return Ok(()) };
        self.send_act(open.head.id, None, return_wait_act(self.since)).await?;
        let is_other_thread = open.relation == Relation::MergeTarget;
        let resolved = FollowUpResolved { replied_in: Some(open.head.id), is_other_thread };
        self.send_act(self.head.id, Some(self.seq), Act::ResolveFollowUp(resolved)).await
    }

    async fn send_act(
        &self,
        session: SessionId,
        known_seq: Option<Seq>,
        act: Act,
    ) -> Result<(), RequestError> {
        let id = MessageId(format!("wait-{}-{}", self.head.id, self.seq.0));
        let request = ActRequest { by: Actor::System, id, known_seq, act };
        self.services.local_shards.act_on_session(session, request).await.map(drop)
    }
}

/// Notifies the open conversation that is or continues the source. A failure is also listed in the forward itself.
async fn report_lost_forward(
    services: &NodeServices,
    source: SessionId,
    forward: SessionId,
    seq: Seq,
) -> Result<(), RequestError> {
    let Some(head) = services.contact_reader().head(source).await.map_err(|_| RequestError::Unknown)? else {
        return Ok(());
    };
    let open = if head.closed_at.is_none() {
        Some(source)
    } else {
        let later = services.relations().find(vec![head], Relation::CONTINUATION).await?;
        later.iter().find(|it| it.head.closed_at.is_none()).map(|it| it.head.id)
    };
    let Some(open) = open else { return Ok(()) };
    let link = SessionLinked { session: forward, kind: LinkKind::ForwardFailed, waiting_since: None };
    let id = MessageId(format!("lost-{forward}-{}", seq.0));
    let request =
        ActRequest { by: Actor::System, id, known_seq: None, act: Act::Correct(Correction::Link(link)) };
    services.local_shards.act_on_session(open, request).await.map(drop)
}
