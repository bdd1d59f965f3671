//! Customers who join an unstaffed queue and soon leave. Their visits ensure that conversations are always
//! being created and closed. Each visit is later compared with what the cluster has stored.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use holdfast_testkit::wait::pause;
use serde_json::{Value, json};

use super::clients::{ClientResults, ClientThreads, PublicEndpoints};
use super::fault::Rng;
use super::phases::{ConversationTimeline, Phase};
use crate::drill::observe::owners::session_shard;
use crate::drill::observe::window::{Span, UnixMicros};
use crate::drill::scene::clock::{micros, unix_now};

const VISITORS: u64 = 8;
/// The range of a visit's duration, and of the pause before the next visit, in milliseconds.
const STAY_RANGE_MS: (u64, u64) = (100, 1_500);
/// The delay between the end of a visit and its check. The delay is long enough for several faults.
const CHECK_AFTER: Duration = Duration::from_secs(40);
/// The name of the visitors' service and queue.
pub const LOBBY_SERVICE: &str = "lobby";

pub fn start_clients(endpoints: &PublicEndpoints, seed: u64) -> ClientThreads {
    ClientThreads::start((0..VISITORS).map(|number| (number, seed)), endpoints, run_client)
}

struct Visit {
    /// The idempotency key with which the session was created. The key is also the text of the first message.
    idempotency_key: String,
    session: String,
    token: String,
    left_at: UnixMicros,
}

/// Makes one visit after another until the run ends.
fn run_client(
    (number, seed): (u64, u64),
    endpoints: &PublicEndpoints,
    is_over: &AtomicBool,
) -> ClientResults {
    let mut outcome = ClientResults::default();
    let mut gone = VecDeque::new();
    let mut rng = Rng(seed ^ (number << 32));
    for visit in 0_u64.. {
        if is_over.load(Ordering::Relaxed) {
            break;
        }
        let key = format!("visitor-{seed:016}-{number:02}-{visit:06}");
        match make_visit(key, endpoints, &mut rng, &mut outcome) {
            Ok(visit) => gone.push_back(visit),
            Err(finding) => outcome.findings.push(finding),
        }
        if let Some(old) = gone.pop_front_if(|old: &mut Visit| old.left_at + micros(CHECK_AFTER) < unix_now())
        {
            old.verify(endpoints, &mut outcome);
        }
        pause(Duration::from_millis(rng.between(STAY_RANGE_MS)));
    }
    gone.iter().for_each(|visit| visit.verify(endpoints, &mut outcome));
    outcome
}

/// Creates a conversation, and closes it after a random time.
fn make_visit(
    key: String,
    endpoints: &PublicEndpoints,
    rng: &mut Rng,
    outcome: &mut ClientResults,
) -> Result<Visit, String> {
    let arrived_at = unix_now();
    let (session, token) =
        create_session(&key, endpoints).ok_or_else(|| format!("no node created the session for {key}"))?;
    let queued_at = unix_now();
    pause(Duration::from_millis(rng.between(STAY_RANGE_MS)));
    let closing_at = unix_now();
    let path = format!("/v1/sessions/{session}/close");
    let bearer = format!("Bearer {token}");
    let close = json!({ "id": "close" });
    let closed = endpoints.request_any("POST", &path, &[("authorization", &bearer)], Some(&close));
    closed.ok_or_else(|| format!("session {session}: no node accepted the close request of {key}"))?;
    let left_at = unix_now();
    let span = |phase, from, to| (phase, Span { from, to });
    let phases = vec![
        span(Phase::Created, arrived_at, queued_at),
        span(Phase::Queued, queued_at, closing_at),
        span(Phase::Closed, closing_at, left_at),
    ];
    outcome.timelines.extend(session_shard(&session).map(|shard| ConversationTimeline { shard, phases }));
    Ok(Visit { idempotency_key: key, session, token, left_at })
}

/// Creates or finds the session of an idempotency key, and returns the session's id and a token.
fn create_session(key: &str, endpoints: &PublicEndpoints) -> Option<(String, String)> {
    let body = json!({ "service": LOBBY_SERVICE, "nick": "Visitor", "text": key });
    let made = endpoints.request_any("POST", "/v1/sessions", &[("idempotency-key", key)], Some(&body))?;
    let text = |name: &str| made[name].as_str().map(str::to_owned);
    Some((text("session")?, text("token")?))
}

impl Visit {
    /// Checks that the idempotency key still returns the same session, and that the session's first message
    /// and its `closed` event are each stored once.
    fn verify(&self, endpoints: &PublicEndpoints, outcome: &mut ClientResults) {
        let Self { idempotency_key: key, session, token, .. } = self;
        let again = create_session(key, endpoints).map(|(again, _)| again);
        if again.as_ref() != Some(session) {
            outcome.findings.push(format!("session {session}: a retry with key {key} returned {again:?}"));
        }
        let path = format!("/v1/sessions/{session}/transcript");
        let bearer = format!("Bearer {token}");
        let transcript =
            endpoints.request_any("GET", &path, &[("authorization", &bearer)], None).unwrap_or_default();
        outcome.findings.extend(
            check_transcript(&transcript, key).map(|mismatch| format!("session {session}: {mismatch}")),
        );
        outcome.compared_requests += 2;
    }
}

/// Returns an error message if the first message or the `closed` event is missing or duplicated.
fn check_transcript(transcript: &Value, key: &str) -> Option<String> {
    let count = |field: &str, value: &str| {
        let events = transcript["events"].as_array().into_iter().flatten();
        events.filter(|event| event[field] == value).count()
    };
    let messages = count("text", key);
    let ends = count("type", "closed");
    let is_right = (messages, ends) == (1, 1);
    (!is_right)
        .then(|| format!("expected one first message and one `closed` event, found {messages} and {ends}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_and_duplicated_events_are_detected() {
        let messages = json!({ "type": "message", "text": "key" });
        let end = json!({ "type": "closed" });
        let finds = |events: &[&Value]| check_transcript(&json!({ "events": events }), "key").is_some();
        assert!(!finds(&[&messages, &end]));
        for broken in
            [&[&messages][..], &[&end], &[&messages, &messages, &end], &[&messages, &end, &end], &[]]
        {
            assert!(finds(broken), "{broken:?}");
        }
        assert!(check_transcript(&Value::Null, "key").is_some());
    }
}
