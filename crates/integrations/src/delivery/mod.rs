//! One attempt for a delivery target of any kind. It passes the destination's circuit breaker, rate limit and
//! concurrency limit, and is then dispatched by kind. The shard worker retries.

mod destination;
mod token_bucket;
mod webhook;

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use holdfast_config::center::Center;
use holdfast_domain::session::event::{TargetKind, UndeliveredReason};
use holdfast_shard_api::messaging::delivery::{Attempt, Deferral, Outcome, Payload, TypingIndicator};
use parking_lot::Mutex;

use self::destination::Destination;
use crate::Shared;

/// Concurrent requests to one channel, webhook or push service.
const REQUESTS_IN_FLIGHT_MAX: usize = 256;
/// How long an attempt waits for a token, and then for a permit. Meanwhile its session stays in memory.
const WAIT_MAX: Duration = Duration::from_secs(1);
/// For this long after an error in a receipt, only a delivery shows that a channel works, because the provider
/// also accepted the failed message. Later an accepted message suffices, since some routes report no deliveries.
pub(super) const RECEIPT_ERROR_HOLD: Duration = Duration::from_secs(3_600);

#[derive(Default)]
pub(super) struct Destinations(Mutex<HashMap<(TargetKind, String, usize), Arc<Destination>>>);

impl Destinations {
    fn get(&self, kind: TargetKind, name: &str, center: &Center) -> Arc<Destination> {
        let mut services = center.services.values().filter(|_| kind == TargetKind::Email);
        let smtp = services.find_map(|service| center.web_mail(service));
        let channel = center.configured_channel(name).filter(|_| kind == TargetKind::Channel);
        let smtp = smtp.or_else(|| Some(&channel?.mailbox()?.mail));
        let concurrency = smtp.map_or(REQUESTS_IN_FLIGHT_MAX, |mail| mail.connections as usize);
        let create = || Arc::new(Destination::new(kind, name, concurrency));
        self.0.lock().entry((kind, name.to_owned(), concurrency)).or_insert_with(create).clone()
    }
}

/// The time between two requests of this node to a channel.
fn request_interval(center: &Center, name: &str, live_nodes: u32) -> Option<Duration> {
    let rate = center.configured_channel(name)?.requests_per_second();
    Some(Duration::from_secs(live_nodes.max(1).into()) / rate.max(1))
}

pub(super) async fn deliver(shared: &Shared, attempt: &Attempt) -> Outcome {
    let kind = attempt.payload.kind();
    let destination = shared.deliveries.get(kind, &attempt.target_name, &attempt.center);
    let interval = request_interval(&attempt.center, &attempt.target_name, attempt.live_nodes);
    let interval = interval.filter(|_| kind == TargetKind::Channel);
    if let Some(open) = destination.outcome_if_circuit_open(shared.monotonic_now()) {
        return open;
    }
    match interval.map(|interval| destination.bucket.take(shared.monotonic_now(), interval, WAIT_MAX)) {
        Some(Err(wait)) => return Outcome::Deferred { cause: Deferral::Busy, wait },
        Some(Ok(wait)) if !wait.is_zero() => shared.runtime.sleep(wait).await,
        Some(Ok(_)) | None => {}
    }
    let Some(Some(_permit)) = shared.timeout(WAIT_MAX, destination.acquire_permit()).await else {
        return Outcome::Deferred { cause: Deferral::Busy, wait: WAIT_MAX };
    };
    let outcome = match &attempt.payload {
        Payload::Webhook(event) => webhook::post(shared, attempt, event).await,
        Payload::Channel(message) => match shared.channels.get().await {
            Some(channels) => channels.deliver(attempt, message).await,
            None => Outcome::Deferred { cause: Deferral::Busy, wait: WAIT_MAX },
        },
        Payload::Push(notification) => crate::push::send(shared, attempt, notification).await,
        Payload::Email(notification) => crate::email::resume::send(shared, attempt, notification).await,
    };
    if let (Outcome::Retry { cause, .. }, Some(interval)) = (&outcome, interval)
        && cause.reason == UndeliveredReason::RateLimited
    {
        destination.bucket.drain(shared.monotonic_now(), interval);
    }
    destination.observe(&outcome, shared.monotonic_now(), &shared.health);
    outcome
}

/// Updates a channel's health with the delivery or the error that a receipt reports.
pub(super) fn observe_receipt(shared: &Shared, center: &Center, name: &str, outcome: &Outcome) {
    shared.deliveries.get(TargetKind::Channel, name, center).observe_receipt(
        outcome,
        shared.monotonic_now(),
        &shared.health,
    );
}

/// Sends a typing indicator, unless it would have to wait or could delay a message.
pub(super) async fn send_typing(shared: &Shared, indicator: TypingIndicator) {
    let destination = shared.deliveries.get(TargetKind::Channel, &indicator.channel, &indicator.center);
    let Some(interval) = request_interval(&indicator.center, &indicator.channel, indicator.live_nodes) else {
        return;
    };
    let now = shared.monotonic_now();
    if destination.outcome_if_circuit_open(now).is_some() || !destination.bucket.take_spare(now, interval) {
        return;
    }
    if let Some(channels) = shared.channels.get().await {
        channels.send_typing(&indicator).await;
    }
}
