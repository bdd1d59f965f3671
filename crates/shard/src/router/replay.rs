//! Serves [`WebhookReplay`] on any node: one page of events per call, one request at a time.

use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::event::{Actor, EventKind, MessageDeleted, UndeliveredReason};
use holdfast_domain::session::{Head, Reader, Rejection};
use holdfast_history::records;
use holdfast_shard_api::messaging::delivery::{
    Attempt, Deferral, FailureCause, Outcome, Payload, WebhookEvent,
};
use holdfast_shard_api::messaging::replay::{ReplayProgress, WebhookReplay};
use holdfast_shard_api::{BoxFuture, EventPage, Principal, RequestError};
use holdfast_store::rows::Batch;

use super::staff::{NodeRouter, for_node_routers};
use crate::services::NodeServices;

/// Milliseconds after which a call starts no further request.
const REPLAY_BUDGET_MS: u64 = 5_000;

for_node_routers!(impl WebhookReplay for Router {
    fn replay_webhook(
        self: Arc<Self>,
        name: String,
        head: Head,
        from: Seq,
    ) -> BoxFuture<Result<ReplayProgress, RequestError>> {
        Box::pin(async move {
            let services = self.services();
            let mut page = read_page(&*self, head.id, Seq(from.0.saturating_sub(1))).await?;
            if services.centers.current().subscription(&name).is_some_and(|own| !own.for_staff) {
                withhold_retracted(&*self, head.id, &mut page).await?;
            }
            let replayed = post_events(services, &name, &head, page).await?;
            if replayed.next_seq.is_none() {
                let deletes = records::clear_undelivered(&*services.rows, &head, &name).await;
                let mutations = deletes.map_err(|_| RequestError::Unknown)?;
                if !mutations.is_empty() {
                    services.rows.write(Batch { mutations }).await.map_err(|_| RequestError::Unknown)?;
                }
            }
            Ok(replayed)
        })
    }
});

fn read_page(
    router: &impl NodeRouter,
    session: SessionId,
    after: Seq,
) -> BoxFuture<Result<EventPage, RequestError>> {
    let system = Principal::from_actor(Actor::System);
    router.page(system, session, after, limits::EVENTS_PER_PAGE)
}

/// Removes the messages that this page or a later one retracts.
async fn withhold_retracted(
    router: &impl NodeRouter,
    session: SessionId,
    page: &mut EventPage,
) -> Result<(), RequestError> {
    let mut later = page.clone();
    loop {
        for event in &later.events {
            if let EventKind::MessageDeleted(MessageDeleted { seq, retracted: true }) = &event.kind {
                page.events.retain(|message| message.seq != *seq);
            }
        }
        if !later.has_more {
            return Ok(());
        }
        later = read_page(router, session, later.next).await?;
    }
}

async fn post_events(
    services: &NodeServices,
    name: &str,
    head: &Head,
    page: EventPage,
) -> Result<ReplayProgress, RequestError> {
    let center = services.centers.current();
    let unknown = Rejection::Malformed { field: "name", requirement: "must name a webhook with `events`" };
    let subscription = center.subscription(name).ok_or(unknown)?;
    let reader = Reader::for_webhook(subscription.for_staff);
    let for_staff = subscription.for_staff;
    let until = services.runtime.monotonic_nanos().saturating_add(REPLAY_BUDGET_MS * 1_000_000);
    let mut sent = 0;
    for event in
        page.events.iter().filter(|event| event.kind.is_one_of(&subscription.events) && reader.may_see(event))
    {
        if sent > 0 && services.runtime.monotonic_nanos() >= until {
            return Ok(ReplayProgress { sent_count: sent, next_seq: Some(event.seq), error: None });
        }
        let attempt = Attempt {
            session: head.id,
            service: head.service.clone(),
            target_name: name.to_owned(),
            center: center.clone(),
            live_nodes: services.levels.live_node_count(),
            payload: Payload::Webhook(WebhookEvent { event: event.clone(), for_staff }),
        };
        if let Some(error) = error_of(services.outbound.deliver(attempt).await) {
            return Ok(ReplayProgress { sent_count: sent, next_seq: Some(event.seq), error: Some(error) });
        }
        sent += 1;
    }
    Ok(ReplayProgress { sent_count: sent, next_seq: page.has_more.then(|| page.next.next()), error: None })
}

fn error_of(outcome: Outcome) -> Option<FailureCause> {
    Some(match outcome {
        Outcome::Sent(_) | Outcome::NoMoreParts | Outcome::Skipped(_) => return None,
        Outcome::Retry { cause, .. } | Outcome::Ambiguous { cause, .. } | Outcome::Failed(cause) => cause,
        Outcome::Deferred { cause: Deferral::Busy, .. } => UndeliveredReason::RateLimited.into(),
        Outcome::Deferred { cause: Deferral::CircuitOpen, .. } => UndeliveredReason::Unavailable.into(),
        Outcome::Unknown => UndeliveredReason::Timeout.into(),
        Outcome::Gone => {
            FailureCause { reason: UndeliveredReason::Unreachable, code: Some("410".to_owned()) }
        }
    })
}
