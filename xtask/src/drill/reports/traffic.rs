//! The drill's conversations. Each lane has its own service, queue and agent, and one thread acts as both the
//! customer and the agent. The expected counts therefore depend only on the script, not on the delays that
//! the kills cause.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicU32};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, Customer, items, text};
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::config::Config;
use holdfast_testkit::wait::{now, pause};
use serde_json::{Value, json};

use crate::load::center::PASSWORD;

const LANES: u32 = 12;
/// The number of different email addresses that customers give.
const DISTINCT_CUSTOMERS: u32 = 25;
const OFFER_TIMEOUT: Duration = Duration::from_secs(120);
/// The word that every conversation contains.
pub const SEARCH_TERM: &str = "parcel";
pub const PREDICTED_METRICS: [&str; 11] = [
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

/// Adds the lanes. The timers are long enough that no conversation times out during a failover.
pub fn configure(config: &mut Config) {
    let keys = "timers = { absent_after = '10m', leave_after = '20m', idle_alert_after = '1h' }\n\
                limits = { events_per_second = 1000, burst = 1000 }";
    for lane in 1..=LANES {
        let name = format!("lane-{lane}");
        config.queue(&name, "").service(&name, &name, keys);
        config.agent(&format!("agent-{lane}"), &format!("Agent {lane}"), &[&name], 20);
    }
    config.queue("unstaffed", "");
}

#[derive(Default)]
pub struct Tally {
    /// By service and metric.
    pub counts: BTreeMap<(String, &'static str), u64>,
    /// The UTC dates on which it ran.
    pub days: BTreeSet<String>,
}

impl Tally {
    pub fn add(&mut self, other: Self) {
        other.counts.into_iter().for_each(|(key, count)| *self.counts.entry(key).or_default() += count);
        self.days.extend(other.days);
    }

    fn note_day(&mut self, acknowledgement: &Value) {
        self.days.extend(text(&acknowledgement["at"]).get(..10).map(str::to_owned));
    }
}

#[derive(Clone)]
pub struct EndedSession {
    pub session: String,
    /// The number in the names of its service and agent.
    pub lane: u32,
    pub email: String,
    pub is_answered: bool,
}

pub struct Traffic {
    public: Api,
    staff: Api,
    first_number: u32,
    /// The number of conversations to run, or `None` to run until the fault injection ends.
    total: Option<u32>,
    start_interval: Duration,
    next_number: AtomicU32,
    ended: Mutex<Vec<EndedSession>>,
    is_stopped: AtomicBool,
}

impl Traffic {
    pub fn new(plan: &Plan, total: u32, length: Duration) -> Self {
        Self { total: Some(total), ..Self::continuous(plan, 0, length / total) }
    }

    /// Traffic that runs until the fault injection ends. Each lane also opens two conversations before the
    /// faults, and continues them afterwards.
    pub fn continuous(plan: &Plan, first: u32, start_interval: Duration) -> Self {
        let (public, staff) = (Api::public(plan), Api::staff(plan, ""));
        let (ended, is_stopped) = Default::default();
        Self {
            public,
            staff,
            first_number: first,
            total: None,
            start_interval,
            next_number: first.into(),
            ended,
            is_stopped,
        }
    }

    pub fn ended_sessions(&self) -> Vec<EndedSession> {
        self.ended.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn note_ended(&self, record: EndedSession) {
        self.ended.lock().unwrap_or_else(PoisonError::into_inner).push(record);
    }

    fn ended_count(&self) -> u32 {
        self.ended.lock().unwrap_or_else(PoisonError::into_inner).len() as u32
    }

    pub fn retried_errors(&self) -> Vec<String> {
        [self.public.errors(), self.staff.errors()].concat()
    }

    pub fn is_over(&self) -> bool {
        self.is_stopped.load(Relaxed) || Some(self.ended_count()) == self.total
    }

    pub fn progress(&self) -> String {
        let total = self.total.map_or(String::new(), |total| format!(" of {total}"));
        format!("{}{total} conversations", self.ended_count())
    }

    /// Runs all conversations while `inject_faults` runs on this thread, and then signs the agents out.
    pub fn run_during(&self, inject_faults: impl FnOnce() -> anyhow::Result<()>) -> anyhow::Result<Tally> {
        eprintln!("--- sign in {LANES} agents");
        let lanes: Vec<Lane<'_>> =
            (1..=LANES).map(|lane| Lane::sign_in(self, lane)).collect::<Result<_, _>>()?;
        let (began, first) = (now(), self.next_number.load(Relaxed));
        std::thread::scope(|scope| {
            let spawn = |lane| scope.spawn(move || self.stop_on_error(Lane::run(lane, began, first)));
            let threads: Vec<_> = lanes.into_iter().map(spawn).collect();
            let disturbed = self.stop_on_error(inject_faults());
            self.is_stopped.fetch_or(self.total.is_none(), Relaxed);
            let mut all = Tally::default();
            for thread in threads {
                all.add(thread.join().ok().context("a thread of the drill panicked")??);
            }
            disturbed.map(|()| all)
        })
    }

    fn stop_on_error<T>(&self, result: anyhow::Result<T>) -> anyhow::Result<T> {
        result.inspect_err(|_| self.is_stopped.store(true, Relaxed))
    }
}

struct Lane<'a> {
    traffic: &'a Traffic,
    number: u32,
    /// The name of its service and queue.
    name: String,
    agent: Api,
    tally: Tally,
    left_open: Option<[Chat; 2]>,
}

impl<'a> Lane<'a> {
    fn sign_in(traffic: &'a Traffic, lane: u32) -> anyhow::Result<Self> {
        let agent = traffic.staff.with_key(&sign_in(&traffic.staff, &format!("agent-{lane}"), lane)?);
        let name = format!("lane-{lane}");
        let mut lane = Self { traffic, number: lane, name, agent, tally: Tally::default(), left_open: None };
        lane.set_state("ready")?;
        if traffic.total.is_none() {
            lane.left_open = Some(lane.leave_open()?);
        }
        Ok(lane)
    }

    fn set_state(&mut self, state: &str) -> anyhow::Result<()> {
        let body = json!({"id": format!("{state}-{}", self.traffic.first_number), "state": state});
        self.tally.note_day(&self.agent.post("/v1/agents/me/state", &body)?);
        Ok(())
    }

    /// Runs this lane's conversations. Conversation number `first` is due at `began`, and later ones follow
    /// at intervals of `start_interval`.
    fn run(mut self, began: Instant, first: u32) -> anyhow::Result<Tally> {
        let traffic = self.traffic;
        loop {
            let number = traffic.next_number.fetch_add(1, Relaxed);
            if traffic.total.is_some_and(|total| number >= total) || traffic.is_stopped.load(Relaxed) {
                break;
            }
            while let Some(wait) = (traffic.start_interval * (number - first)).checked_sub(began.elapsed()) {
                // An agent who does not poll is signed out.
                pause(wait.min(Duration::from_secs(5)));
                self.agent.get("/v1/agents/me/events")?;
            }
            self.run_session(number).with_context(|| format!("in conversation {number} of {}", self.name))?;
        }
        if let Some(chats) = self.left_open.take() {
            self.resume(chats).with_context(|| format!("in a conversation that {} left open", self.name))?;
        }
        self.set_state("not_ready")?;
        self.agent.sign_out()?;
        Ok(self.tally)
    }

    fn count(&mut self, metrics: &[&'static str]) {
        for metric in metrics {
            *self.tally.counts.entry((self.name.clone(), metric)).or_default() += 1;
        }
    }

    /// Runs one conversation. One customer in seven abandons the first queue, and another one in seven
    /// abandons the queue to which they are transferred.
    fn run_session(&mut self, number: u32) -> anyhow::Result<()> {
        let mut chat = self.create(number)?;
        if number % 7 == 3 {
            return self.abandon(chat);
        }
        self.answer(&mut chat)?;
        self.complete(chat)
    }

    /// Opens one conversation that stays with the agent, and one that waits in a queue.
    fn leave_open(&mut self) -> anyhow::Result<[Chat; 2]> {
        let mut assigned = self.create(self.traffic.next_number.fetch_add(1, Relaxed))?;
        self.answer(&mut assigned)?;
        let mut waiting = self.create(self.traffic.next_number.fetch_add(1, Relaxed))?;
        self.answer(&mut waiting)?;
        self.transfer(&waiting)?;
        Ok([assigned, waiting])
    }

    fn resume(&mut self, [assigned, waiting]: [Chat; 2]) -> anyhow::Result<()> {
        self.complete(assigned)?;
        waiting.act(&waiting.customer, "messages", &json!({"id": "back", "text": "I am still waiting."}))?;
        self.count(&["customer_messages"]);
        self.abandon(waiting)
    }

    fn create(&mut self, number: u32) -> anyhow::Result<Chat> {
        let email = email(number);
        let question = format!("Where is {SEARCH_TERM} {number}?");
        let body =
            json!({"service": self.name, "nick": "Customer", "contact": {"email": email}, "text": question});
        let Customer { session, token } = create_session(&self.traffic.public, number, &body)?;
        self.count(&["started", "offered", "customer_messages", "closed"]);
        let record = EndedSession { session, lane: self.number, email, is_answered: false };
        Ok(Chat { number, record, customer: self.traffic.public.with_key(&token) })
    }

    fn answer(&mut self, chat: &mut Chat) -> anyhow::Result<()> {
        accept(&self.agent, &chat.record.session)?;
        chat.record.is_answered = true;
        self.count(&["answered", "handled"]);
        Ok(())
    }

    fn transfer(&mut self, chat: &Chat) -> anyhow::Result<()> {
        self.count(&["transfers", "offered"]);
        chat.act(&self.agent, "transfer", &json!({"id": "transfer", "queue": "unstaffed"}))
    }

    fn abandon(&mut self, chat: Chat) -> anyhow::Result<()> {
        self.count(&["abandoned"]);
        chat.act(&chat.customer, "close", &json!({"id": "close"}))?;
        self.traffic.note_ended(chat.record);
        Ok(())
    }

    /// The rest of a conversation that the agent has accepted.
    fn complete(&mut self, chat: Chat) -> anyhow::Result<()> {
        let number = chat.number;
        let customer = &chat.customer;
        for turn in 0..=number % 3 {
            chat.act(&self.agent, "messages", &json!({"id": format!("a{turn}"), "text": "Let me check."}))?;
            chat.act(customer, "messages", &json!({"id": format!("c{turn}"), "text": "Thank you."}))?;
            self.count(&["agent_messages", "customer_messages"]);
        }
        if number % 7 == 5 {
            self.transfer(&chat)?;
            return self.abandon(chat);
        }
        if number.is_multiple_of(2) {
            let stars = number % 5 + 1;
            chat.act(
                customer,
                "data",
                &json!({"id": "stars", "set": {"customer.stars": stars.to_string()}}),
            )?;
            self.count(if stars >= 4 {
                &["survey_answers", "survey_satisfied"]
            } else {
                &["survey_answers"]
            });
        }
        chat.act(customer, "close", &json!({"id": "close"}))?;
        chat.act(&self.agent, "conclude", &json!({"id": "conclude", "disposition": "solved"}))?;
        self.traffic.note_ended(chat.record);
        Ok(())
    }
}

struct Chat {
    number: u32,
    record: EndedSession,
    customer: Api,
}

impl Chat {
    fn act(&self, party: &Api, name: &str, body: &Value) -> anyhow::Result<()> {
        party.act(&self.record.session, name, body)
    }
}

fn email(number: u32) -> String {
    format!("customer-{}@example.com", number % DISTINCT_CUSTOMERS)
}

/// Accepts the session's offer, or a later one if it has expired.
pub fn accept(agent: &Api, session: &str) -> anyhow::Result<()> {
    let began = now();
    let mut seq = Value::from(0);
    loop {
        ensure!(began.elapsed() < OFFER_TIMEOUT, "{session} was not offered within {OFFER_TIMEOUT:?}");
        let status = agent.get(&format!("/v1/agents/me/events?from={seq}&wait=2"))?;
        seq = status["seq"].clone();
        let Some(offer) = items(&status["offers"]).iter().find(|offer| offer["session"] == session) else {
            continue;
        };
        if agent.accept(session, text(&offer["reservation"]))? {
            return Ok(());
        }
    }
}

/// Signs an agent in, with an idempotency key that is derived from `number`. Returns the token.
pub fn sign_in(staff: &Api, agent: &str, number: u32) -> anyhow::Result<String> {
    staff.sign_in(agent, PASSWORD, Some("drill"), Some(&idempotency_key(number)))
}

/// Starts a conversation, with an idempotency key that is derived from `number`.
pub fn create_session(public: &Api, number: u32, body: &Value) -> anyhow::Result<Customer> {
    public.create_session(body, Some(&idempotency_key(number)))
}

fn idempotency_key(number: u32) -> String {
    format!("reports-drill-{number:016}")
}
