//! Customers who come, wait in a line that nobody serves, and go again: at any time somebody's conversation is being made, and
//! somebody's ends. They keep what was acknowledged, and look a while later whether it is still so.

use std::collections::VecDeque;
use std::fmt::Write as _;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use holdfast_testkit::wait::pause;
use serde_json::{Value, json};

use super::fault::Dice;
use super::phases::{Phase, Talk};
use super::voices::{PublicEndpoints, Told, Voices};
use crate::drill::observe::owners::shard;
use crate::drill::observe::window::{Span, UnixMicros};
use crate::drill::scene::clock::{micros, unix};

/// How many come and go at once.
const VISITORS: u64 = 8;
/// How long they stay, and how long it is until the next one comes, milliseconds.
const STAYS: (u64, u64) = (100, 1_500);
/// So long after they left it is compared: a few faults later.
const LATER: Duration = Duration::from_secs(40);
/// The service that they come to, and its queue.
const LOBBY: &str = "lobby";

/// Their part of the contact center.
pub fn center(text: &mut String) -> std::fmt::Result {
    write!(
        text,
        "\n[queue.{LOBBY}]\nunit = \"load\"\nlimit = 100000\n\n[service.{LOBBY}]\nunit = \"load\"\nqueue = \"{LOBBY}\"\n\
         anonymous = true\n"
    )
}

/// Lets them come.
pub fn begin(endpoints: &PublicEndpoints, seed: u64) -> Voices {
    Voices::begin((0..VISITORS).map(|number| (number, seed)), endpoints, speak)
}

/// A customer who has gone.
struct Visit {
    /// What makes the creation the same when it is repeated, and the first words.
    key: String,
    session: String,
    token: String,
    left: UnixMicros,
}

/// One after the other, until all is over.
fn speak((number, seed): (u64, u64), endpoints: &PublicEndpoints, is_over: &AtomicBool) -> Told {
    let (mut told, mut gone) = (Told::default(), VecDeque::new());
    let mut dice = Dice(seed ^ (number << 32));
    for visit in 0_u64.. {
        if is_over.load(Ordering::Relaxed) {
            break;
        }
        let key = format!("visitor-{seed:016}-{number:02}-{visit:06}");
        match visits(key, endpoints, (&mut dice, &mut told)) {
            Ok(visit) => gone.push_back(visit),
            Err(finding) => told.findings.push(finding),
        }
        if let Some(old) = gone.pop_front_if(|old: &mut Visit| old.left + micros(LATER) < unix()) {
            old.compare(endpoints, &mut told);
        }
        pause(Duration::from_millis(dice.between(STAYS)));
    }
    gone.iter().for_each(|visit| visit.compare(endpoints, &mut told));
    told
}

/// Comes, waits and goes.
fn visits(
    key: String,
    endpoints: &PublicEndpoints,
    (dice, told): (&mut Dice, &mut Told),
) -> Result<Visit, String> {
    let comes = unix();
    let (session, token) =
        create(&key, endpoints).ok_or_else(|| format!("no node created the session for {key}"))?;
    let is_in = unix();
    pause(Duration::from_millis(dice.between(STAYS)));
    let goes = unix();
    let (path, bearer) = (format!("/v1/sessions/{session}/close"), format!("Bearer {token}"));
    let close = json!({ "id": "close" });
    let closed = endpoints.ask(("POST", &path), (&[("authorization", &bearer)], Some(&close)));
    closed.ok_or_else(|| format!("session {session}: no node accepted the leave request of {key}"))?;
    let left = unix();
    let span = |phase, from, to| (phase, Span { from, to });
    let phases = vec![
        span(Phase::Created, comes, is_in),
        span(Phase::Queued, is_in, goes),
        span(Phase::Closed, goes, left),
    ];
    told.talks.extend(shard(&session).map(|shard| Talk { shard, phases }));
    Ok(Visit { key, session, token, left })
}

/// The session that a key makes, or has made, and a token for it.
fn create(key: &str, endpoints: &PublicEndpoints) -> Option<(String, String)> {
    let wish = json!({ "service": LOBBY, "nick": "Visitor", "text": key });
    let made = endpoints.ask(("POST", "/v1/sessions"), (&[("idempotency-key", key)], Some(&wish)))?;
    let text = |name: &str| made[name].as_str().map(str::to_owned);
    Some((text("session")?, text("token")?))
}

impl Visit {
    /// The same key must find the same session, and in it the words and the end are, once.
    fn compare(&self, endpoints: &PublicEndpoints, told: &mut Told) {
        let Self { key, session, token, .. } = self;
        let again = create(key, endpoints).map(|(again, _)| again);
        if again.as_ref() != Some(session) {
            told.findings.push(format!("session {session}: its key {key} finds {again:?}"));
        }
        let (path, bearer) = (format!("/v1/sessions/{session}/transcript"), format!("Bearer {token}"));
        let transcript =
            endpoints.ask(("GET", &path), (&[("authorization", &bearer)], None)).unwrap_or_default();
        told.findings.extend(wrong(&transcript, key).map(|what| format!("session {session}: {what}")));
        told.said += 2;
    }
}

/// What a transcript has other than the first words and the end, each once.
fn wrong(transcript: &Value, key: &str) -> Option<String> {
    let count = |field: &str, value: &str| {
        let events = transcript["events"].as_array().into_iter().flatten();
        events.filter(|event| event[field] == value).count()
    };
    let (words, ends) = (count("text", key), count("type", "closed"));
    let is_right = (words, ends) == (1, 1);
    (!is_right).then(|| format!("its first message appears {words} times and its end {ends} times"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_missing_or_there_twice_is_found() {
        let (words, end) = (json!({ "type": "message", "text": "key" }), json!({ "type": "closed" }));
        let finds = |events: &[&Value]| wrong(&json!({ "events": events }), "key").is_some();
        assert!(!finds(&[&words, &end]));
        for broken in [&[&words][..], &[&end], &[&words, &words, &end], &[&words, &end, &end], &[]] {
            assert!(finds(broken), "{broken:?}");
        }
        assert!(wrong(&Value::Null, "key").is_some());
    }
}
