//! The conversations. Each lane has its own service, queue and agent, and one thread plays both sides, so the
//! script alone decides every count, whatever the kills delay.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicU32};
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use serde_json::{Value, json};

use crate::bench::machine::{now, pause};
use crate::cluster::plan::Plan;
use crate::drill::channels::staff::Staff;
use crate::drill::channels::{items, text};
use crate::load::center::PASSWORD;

const LANES: u32 = 12;
/// The longest wait for an offer.
const OFFER_WITHIN: Duration = Duration::from_secs(120);
/// The word that every conversation contains.
pub const WORD: &str = "parcel";
/// The metrics that the script determines.
pub const METRICS: [&str; 11] = [
    "started",
    "closed",
    "offered",
    "answered",
    "abandoned",
    "handled",
    "transfers",
    "customer_messages",
    "agent_messages",
    "survey_answers",
    "survey_satisfied",
];

/// The lanes' part of the configuration. No timer ends a conversation during a failover.
pub fn configuration(password_hash: &str) -> String {
    let lane = |lane: u32| {
        format!(
            "[queue.lane-{lane}]\nunit = \"drill\"\n\n\
             [service.lane-{lane}]\nunit = \"drill\"\nqueue = \"lane-{lane}\"\n\
             timers = {{ absent_after = \"10m\", leave_after = \"20m\" }}\n\
             limits = {{ events_per_second = 1000, burst = 1000 }}\n\n\
             [agent.agent-{lane}]\nnick = \"Agent {lane}\"\nunits = [\"drill\"]\nroles = [\"agent\"]\n\
             queues = [\"lane-{lane}\"]\ncapacity = 20\npassword_hash = \"{password_hash}\"\n\n"
        )
    };
    (1..=LANES).map(lane).chain(["[queue.unstaffed]\nunit = \"drill\"\n".to_owned()]).collect()
}

/// What the drill has done.
#[derive(Default)]
pub struct Tally {
    /// By service and metric.
    pub counts: BTreeMap<(String, &'static str), u64>,
    /// The UTC dates on which it ran.
    pub days: BTreeSet<String>,
}

impl Tally {
    fn note_day(&mut self, acknowledgement: &Value) {
        self.days.extend(text(&acknowledgement["at"]).get(..10).map(str::to_owned));
    }
}

pub struct Traffic {
    public: Vec<SocketAddr>,
    staff: Vec<SocketAddr>,
    total: u32,
    /// The time between the starts of two conversations.
    spacing: Duration,
    next: AtomicU32,
    finished: AtomicU32,
    failed: AtomicBool,
}

impl Traffic {
    pub fn new(plan: &Plan, total: u32, length: Duration) -> Self {
        let (public, staff) = plan.nodes.iter().map(|node| (node.public(), node.staff())).unzip();
        let (next, finished, failed) = Default::default();
        Self { public, staff, total, spacing: length / total, next, finished, failed }
    }

    pub fn is_over(&self) -> bool {
        self.failed.load(Relaxed) || self.finished.load(Relaxed) == self.total
    }

    pub fn progress(&self) -> String {
        format!("{} of {} conversations", self.finished.load(Relaxed), self.total)
    }

    /// Runs all conversations while `disturb` runs on this thread, and then signs the agents out.
    pub fn run_during(&self, disturb: impl FnOnce() -> anyhow::Result<()>) -> anyhow::Result<Tally> {
        eprintln!("--- sign in {LANES} agents");
        let lanes: Vec<Lane<'_>> =
            (1..=LANES).map(|lane| Lane::sign_in(self, lane)).collect::<Result<_, _>>()?;
        let began = now();
        std::thread::scope(|scope| {
            let spawn = |lane| scope.spawn(move || self.stop_on_error(Lane::run(lane, began)));
            let threads: Vec<_> = lanes.into_iter().map(spawn).collect();
            let disturbed = self.stop_on_error(disturb());
            let mut all = Tally::default();
            for thread in threads {
                let Tally { counts, days } =
                    thread.join().ok().context("a thread of the drill panicked")??;
                all.counts.extend(counts);
                all.days.extend(days);
            }
            disturbed.map(|()| all)
        })
    }

    fn stop_on_error<T>(&self, result: anyhow::Result<T>) -> anyhow::Result<T> {
        result.inspect_err(|_| self.failed.store(true, Relaxed))
    }
}

struct Lane<'a> {
    traffic: &'a Traffic,
    /// The name of its service and queue.
    name: String,
    agent: Staff,
    tally: Tally,
}

impl<'a> Lane<'a> {
    fn sign_in(traffic: &'a Traffic, lane: u32) -> anyhow::Result<Self> {
        let body = json!({"agent": format!("agent-{lane}"), "password": PASSWORD, "device": "drill"});
        let signed_in = without_token(&traffic.staff, "/v1/sign-in", lane, &body)?;
        let agent = Staff::new(traffic.staff.clone(), text(&signed_in["token"]).to_owned());
        let mut tally = Tally::default();
        tally.note_day(&agent.post("/v1/agents/me/state", &json!({"id": "ready", "state": "ready"}))?);
        Ok(Self { traffic, name: format!("lane-{lane}"), agent, tally })
    }

    fn run(mut self, began: Instant) -> anyhow::Result<Tally> {
        let traffic = self.traffic;
        loop {
            let number = traffic.next.fetch_add(1, Relaxed);
            if number >= traffic.total || traffic.failed.load(Relaxed) {
                break;
            }
            while let Some(wait) = (traffic.spacing * number).checked_sub(began.elapsed()) {
                // An agent who does not poll is signed out.
                pause(wait.min(Duration::from_secs(5)));
                self.agent.get("/v1/agents/me/events")?;
            }
            self.converse(number).with_context(|| format!("in conversation {number} of {}", self.name))?;
            traffic.finished.fetch_add(1, Relaxed);
        }
        let paused = self.agent.post("/v1/agents/me/state", &json!({"id": "done", "state": "not_ready"}))?;
        self.tally.note_day(&paused);
        // A retry finds the token revoked.
        let (status, body) = self.agent.request("/v1/sign-out", Some(&json!({})))?;
        ensure!(matches!(status, 204 | 401), "cannot sign out: {status} {body}");
        Ok(self.tally)
    }

    fn count(&mut self, metrics: &[&'static str]) {
        for metric in metrics {
            *self.tally.counts.entry((self.name.clone(), metric)).or_default() += 1;
        }
    }

    /// Of seven customers, one leaves the first queue, and one leaves the queue that they are transferred to.
    fn converse(&mut self, number: u32) -> anyhow::Result<()> {
        let body =
            json!({"service": self.name, "nick": "Customer", "text": format!("Where is {WORD} {number}?")});
        let created = without_token(&self.traffic.public, "/v1/sessions", number, &body)?;
        let customer = Staff::new(self.traffic.public.clone(), text(&created["token"]).to_owned());
        let session = text(&created["session"]);
        let act =
            |who: &Staff, name: &str, body: Value| who.post(&format!("/v1/sessions/{session}/{name}"), &body);
        self.count(&["started", "offered", "customer_messages", "closed"]);
        if number % 7 == 3 {
            self.count(&["abandoned"]);
            return act(&customer, "close", json!({"id": "close"})).map(drop);
        }
        accept(&self.agent, session)?;
        self.count(&["answered", "handled"]);
        for turn in 0..=number % 3 {
            act(&self.agent, "messages", json!({"id": format!("a{turn}"), "text": "Let me check."}))?;
            act(&customer, "messages", json!({"id": format!("c{turn}"), "text": "Thank you."}))?;
            self.count(&["agent_messages", "customer_messages"]);
        }
        if number % 7 == 5 {
            act(&self.agent, "transfer", json!({"id": "transfer", "queue": "unstaffed"}))?;
            self.count(&["transfers", "offered", "abandoned"]);
            return act(&customer, "close", json!({"id": "close"})).map(drop);
        }
        if number.is_multiple_of(2) {
            let stars = number % 5 + 1;
            act(&customer, "data", json!({"id": "stars", "set": {"customer.stars": stars.to_string()}}))?;
            self.count(if stars >= 4 {
                &["survey_answers", "survey_satisfied"]
            } else {
                &["survey_answers"]
            });
        }
        act(&customer, "close", json!({"id": "close"}))?;
        act(&self.agent, "conclude", json!({"id": "conclude", "disposition": "solved"})).map(drop)
    }
}

/// Accepts the session's offer, or a later one if it has expired.
pub fn accept(agent: &Staff, session: &str) -> anyhow::Result<()> {
    let (began, mut seq) = (now(), Value::from(0));
    loop {
        ensure!(began.elapsed() < OFFER_WITHIN, "{session} was not offered within {OFFER_WITHIN:?}");
        let status = agent.get(&format!("/v1/agents/me/events?from={seq}&wait=2"))?;
        seq = status["seq"].clone();
        let Some(offer) = items(&status["offers"]).iter().find(|offer| offer["session"] == session) else {
            continue;
        };
        let reservation = text(&offer["reservation"]);
        let body = json!({"id": reservation, "session": session});
        let (status, body) = agent.request(&format!("/v1/offers/{reservation}/accept"), Some(&body))?;
        if status < 300 {
            return Ok(());
        }
        ensure!(body["code"] == "offer_over", "cannot accept {session}: {status} {body}");
    }
}

/// A POST with an idempotency key that is derived from `number`.
pub fn without_token(nodes: &[SocketAddr], path: &str, number: u32, body: &Value) -> anyhow::Result<Value> {
    let key = format!("reports-drill-{number:016}");
    let answer =
        Staff::new(nodes.to_vec(), String::new()).send(path, ("idempotency-key", &key), Some(body))?;
    ensure!(answer.status < 300, "POST {path}: {} {}", answer.status, answer.body);
    Ok(serde_json::from_str(&answer.body)?)
}
