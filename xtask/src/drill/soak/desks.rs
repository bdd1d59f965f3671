//! The agents of a shift. Each desk accepts every offer, and polls the lists that a real desk shows. A
//! conversation's script then acts as the agent who accepted that conversation.

use std::collections::BTreeSet;
use std::sync::Mutex;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use holdfast_testkit::api::{Api, items, text};
use holdfast_testkit::wait::now;
use serde_json::{Value, json};

use super::{STEP_WAIT, Soak, clock, idempotency_key, lock};
use crate::load::center::PASSWORD;

const POLLED_PATHS: [&str; 4] =
    ["/v1/workbins/soak", "/v1/follow-ups", "/v1/inbox?view=mine", "/v1/inbox/counts"];
const POLL_INTERVAL: Duration = Duration::from_secs(30);

/// An accepted offer that no script has taken yet.
struct Assignment {
    session: String,
    events: String,
    desk: usize,
}

pub struct Desks {
    pub agents: Vec<Api>,
    assignments: Mutex<Vec<Assignment>>,
    is_over: AtomicBool,
}

impl Desks {
    /// Signs in the given number of agents of today's shift, runs `work` on this thread, and signs them out.
    pub fn run_signed_in<T>(
        soak: &Soak,
        count: u32,
        work: impl FnOnce(&Self) -> anyhow::Result<T>,
    ) -> anyhow::Result<T> {
        let tokens = (1..=count).map(|desk| sign_in(soak, desk)).collect::<anyhow::Result<Vec<_>>>()?;
        let agents = tokens.iter().map(|token| soak.supervisor.with_key(token)).collect();
        let desks = &Self { agents, assignments: Mutex::default(), is_over: false.into() };
        let result = std::thread::scope(|scope| {
            for desk in 0..tokens.len() {
                scope.spawn(move || soak.record_check("agents' shifts", desks.serve(soak, desk)));
            }
            let result = work(desks);
            desks.is_over.store(true, Relaxed);
            result
        })?;
        desks.agents.iter().try_for_each(Api::sign_out)?;
        lock(&soak.ledger).revoked_credentials.extend(tokens.into_iter().next());
        let unexpected: Vec<_> = lock(&desks.assignments).drain(..).map(|left| left.session).collect();
        soak.record_check("no unexpected offers", super::checks::ensure_empty(&unexpected));
        Ok(result)
    }

    fn serve(&self, soak: &Soak, desk: usize) -> anyhow::Result<()> {
        let agent = &self.agents[desk];
        let id = lock(&soak.ledger).next_number();
        agent.post("/v1/agents/me/state", &json!({"id": format!("ready-{id}"), "state": "ready"}))?;
        let mut seq = Value::from(0);
        let mut polled = None::<Instant>;
        let mut seen = BTreeSet::new();
        while !self.is_over.load(Relaxed) {
            if polled.is_none_or(|polled| polled.elapsed() >= POLL_INTERVAL) {
                polled = Some(now());
                POLLED_PATHS.iter().try_for_each(|list| agent.get(list).map(drop))?;
            }
            let state = agent.get(&format!("/v1/agents/me/events?from={seq}&wait=2"))?;
            seq = state["seq"].clone();
            for offer in items(&state["offers"]) {
                let session = text(&offer["session"]);
                let reservation = text(&offer["reservation"]);
                if seen.insert(reservation.to_owned()) {
                    self.accept(desk, session, reservation)?;
                }
            }
        }
        Ok(())
    }

    fn accept(&self, desk: usize, session: &str, reservation: &str) -> anyhow::Result<()> {
        let agent = &self.agents[desk];
        if agent.accept(session, reservation)? {
            let events = agent.get(&format!("/v1/sessions/{session}/events?from=0"))?.to_string();
            lock(&self.assignments).push(Assignment { session: session.to_owned(), events, desk });
        }
        Ok(())
    }

    /// Waits until an agent has accepted a conversation whose id is `session` or whose events contain `word`.
    /// Returns the conversation's id and the agent.
    pub fn wait_for_assignment(&self, session: &str, word: &str) -> anyhow::Result<(String, &Api)> {
        STEP_WAIT.every(20).retry("an agent", || {
            let mut all = lock(&self.assignments);
            let found = all.iter().position(|one| one.session == session || one.events.contains(word));
            let found = all.remove(found.with_context(|| format!("nobody has accepted {word} {session}"))?);
            Ok((found.session, &self.agents[found.desk]))
        })
    }
}

fn sign_in(soak: &Soak, desk: u32) -> anyhow::Result<String> {
    let agent = format!("{}-{desk}", clock::shift(soak.clock.day()));
    let key = idempotency_key(&lock(&soak.ledger).next_number().to_string());
    soak.supervisor.with_key("").sign_in(&agent, PASSWORD, Some("desk"), Some(&key))
}
