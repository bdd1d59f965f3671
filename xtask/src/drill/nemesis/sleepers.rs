//! Conversations in which somebody says a word, puts the phone away until the session has left memory, and goes on. They keep
//! what was acknowledged and judge it themselves at the end.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::wait::pause;
use serde_json::{Value, json};

use super::fault::Dice;
use super::phases::{Phase, Talk};
use super::voices::{PublicEndpoints, Told, Voices};
use crate::drill::observe::owners::shard;
use crate::drill::observe::window::{Span, UnixMicros};
use crate::drill::scene::clock::{micros, unix};
use crate::drill::silent::people::{Desk, Guest};

/// How many there are, and how many threads speak for them: a request may wait for a takeover.
const SLEEPERS: usize = 120;
const VOICES: usize = 8;
/// A session leaves memory after half a minute without use; with a little for the writing.
const AWAKE: Duration = Duration::from_millis(32_000);
/// Between two words, milliseconds.
const APART: (u64, u64) = (34_000, 48_000);
struct Sleeper {
    guest: Guest,
    /// Each word: when it was sent, when it was acknowledged, and where it stands.
    words: Vec<(UnixMicros, UnixMicros, u64)>,
    next: UnixMicros,
    finding: Option<String>,
}

/// An agent takes all of them; then they begin.
pub fn begin(nodes: &[NodeSlot], endpoints: &PublicEndpoints) -> anyhow::Result<Voices> {
    let desk = Desk::talker(*nodes.first().context("a cluster has a node")?)?;
    let guests = desk.guests(SLEEPERS as u32)?;
    let now = unix();
    let sleeper = |(guest, index): (Guest, u64)| {
        let next = now + index * micros(Duration::from_millis(APART.0)) / SLEEPERS as u64;
        Sleeper { guest, words: Vec::new(), next, finding: None }
    };
    let mut shares: Vec<Vec<Sleeper>> = (0..VOICES).map(|_| Vec::new()).collect();
    for (at, sleeper) in guests.into_iter().zip(0..).map(sleeper).enumerate() {
        shares[at % VOICES].push(sleeper);
    }
    Ok(Voices::begin(shares.into_iter().zip(0..), endpoints, speak))
}

/// Speaks for some of them, whoever is due next, until all is over.
fn speak(
    (mut sleepers, seed): (Vec<Sleeper>, u64),
    endpoints: &PublicEndpoints,
    is_over: &AtomicBool,
) -> Told {
    let mut dice = Dice(seed);
    while !is_over.load(Ordering::Relaxed) {
        if let Some(due) = sleepers.iter_mut().find(|sleeper| sleeper.next <= unix()) {
            due.say(endpoints);
            due.next = unix() + dice.between(APART) * 1_000;
        }
        pause(Duration::from_millis(20));
    }
    let mut told = Told::default();
    for sleeper in sleepers {
        told.said += sleeper.words.len();
        told.findings.extend(sleeper.finding.clone());
        told.findings.extend(sleeper.differs(&sleeper.transcript(endpoints)));
        told.talks.extend(sleeper.talk());
    }
    told
}

impl Sleeper {
    fn bearer(&self) -> String {
        format!("Bearer {}", self.guest.token)
    }

    fn say(&mut self, endpoints: &PublicEndpoints) {
        let id = format!("w{}", self.words.len());
        let (sent, path) = (unix(), format!("/v1/sessions/{}/messages", self.guest.session));
        let word = json!({ "id": id, "text": id });
        let answer = endpoints.ask(("POST", &path), (&[("authorization", &self.bearer())], Some(&word)));
        match answer.and_then(|answer| answer["seq"].as_u64()) {
            Some(seq) => self.words.push((sent, unix(), seq)),
            None => self.finding = Some(format!("session {}: no node accepted {id}", self.guest.session)),
        }
    }

    /// The transcript, from whoever answers.
    fn transcript(&self, endpoints: &PublicEndpoints) -> Value {
        let path = format!("/v1/sessions/{}/transcript", self.guest.session);
        let fields = [("authorization", &*self.bearer())];
        endpoints.ask(("GET", &path), (&fields, None)).unwrap_or_default()
    }

    /// What the transcript has other than what was acknowledged.
    fn differs(&self, transcript: &Value) -> Option<String> {
        let events = transcript["events"].as_array().into_iter().flatten();
        // The service says something, too.
        let is_own = |event: &&Value| event["id"].as_str().is_some_and(|id| id.starts_with('w'));
        let kept = events.filter(|event| event["type"] == "message").filter(is_own);
        let kept: Vec<_> = kept
            .map(|event| (event["text"].as_str().unwrap_or("?").to_owned(), event["seq"].as_u64()))
            .collect();
        let said = self.words.iter().zip(0..).map(|((_, _, seq), number)| (format!("w{number}"), Some(*seq)));
        let said: Vec<_> = said.collect();
        // Of a word that nobody answered nobody knows whether it is there.
        let is_same = kept == said || (self.finding.is_some() && kept.starts_with(&said));
        (!is_same).then(|| format!("session {}: acknowledged {said:?}, stored {kept:?}", self.guest.session))
    }

    /// When it was asleep, and when somebody woke it.
    fn talk(&self) -> Option<Talk> {
        let mut phases = Vec::new();
        for pair in self.words.windows(2) {
            let (asleep, (sent, acked, _)) = (pair[0].1 + micros(AWAKE), pair[1]);
            if asleep < sent {
                phases.push((Phase::Dormant, Span { from: asleep, to: sent }));
                phases.push((Phase::Waking, Span { from: sent, to: acked }));
            }
        }
        Some(Talk { shard: shard(&self.guest.session)?, phases })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_that_is_lost_repeated_or_elsewhere_is_found() {
        let guest = Guest { session: "s".into(), token: "t".into() };
        let mut sleeper = Sleeper { guest, words: vec![(0, 1, 4), (2, 3, 9)], next: 0, finding: None };
        let word = |number: u64, seq: u64| json!({ "type": "message", "id": format!("w{number}"), "text": format!("w{number}"), "seq": seq });
        let finds =
            |sleeper: &Sleeper, events: &[Value]| sleeper.differs(&json!({ "events": events })).is_some();
        assert!(!finds(&sleeper, &[word(0, 4), word(1, 9)]));
        let broken = [
            vec![word(0, 4)],
            vec![word(0, 4), word(1, 8)],
            vec![word(1, 9), word(0, 4)],
            vec![word(0, 4), word(1, 9), word(1, 10)],
        ];
        for events in broken {
            assert!(finds(&sleeper, &events), "{events:?}");
        }
        // Nobody answered the third word: it may be there.
        sleeper.finding = Some(String::new());
        assert!(!finds(&sleeper, &[word(0, 4), word(1, 9), word(2, 12)]));
        assert!(finds(&sleeper, &[word(0, 4)]));
    }
}
