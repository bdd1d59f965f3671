//! The metrics of waits in a queue. Left messages and emails may wait overnight, so they are counted apart
//! from customers who wait live.

use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_config::center::Center;
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_domain::session::{DEFERRAL_KEY, Deferral, Phase, Session};

fn is_live(session: &Session) -> bool {
    session.deferral().is_none() && !session.is_on_email()
}

/// Whether a queued conversation may wait without its queue being stuck. While the service is open, an
/// unanswered one may not if its live wait was too long, or if nobody was signed in despite the opening hours.
pub(super) fn waits_as_message(session: &Session, center: &Center, now: Time) -> bool {
    let hours = center.services.get(session.service()).and_then(|service| center.hours_of(service));
    let is_overdue = session.deferral() == Some(Deferral::SlowWait)
        || session.deferral() == Some(Deferral::Unstaffed) && hours.is_some();
    if !is_overdue || session.is_on_email() || session.first_human_reply().is_some() {
        return !is_live(session);
    }
    hours.is_some_and(|hours| !hours.is_open(now))
}

/// Records the wait that the event ends, if any. Call it before the event is applied.
#[expect(clippy::wildcard_enum_match_arm, reason = "other events end no wait")]
pub(super) fn record_wait(session: &Session, event: &Event, center: &Center) {
    let Some((name, since)) = session.queue_and_wait_start() else { return };
    let waited = event.at.since(since);
    let queue = center.queues.get(name);
    // As in reports, the service level omits bots' answers and short abandons.
    let (outcome, is_in_time) = match &event.kind {
        EventKind::Assigned { agent, .. } => {
            let is_bot = center.agents.get(agent).is_some_and(|agent| agent.is_bot);
            ("answered", queue.filter(|_| !is_bot).map(|queue| waited <= queue.service_level))
        }
        EventKind::Closed { .. } => {
            ("abandoned", queue.is_some_and(|queue| waited > queue.short_abandon).then_some(false))
        }
        EventKind::UserdataChanged { set, .. } if set.contains_key(DEFERRAL_KEY) && is_live(session) => {
            ("deferred", Some(false))
        }
        _ => return,
    };
    let shard = holdfast_metrics::shard();
    if !is_live(session) {
        return shard.message_waits.with_label_values(&[name, outcome]).inc();
    }
    shard.queue_wait.with_label_values(&[name, outcome]).observe(Duration::from_millis(waited).as_secs_f64());
    if let Some(is_in_time) = is_in_time.filter(|_| session.phase() == Phase::Online) {
        shard.live_waits.with_label_values(&[name, if is_in_time { "in_time" } else { "missed" }]).inc();
    }
}
