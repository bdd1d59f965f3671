//! The customers and agents of the `silent` scenario. Each conversation gets at most one message, and then
//! goes idle.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, Customer, field};
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::config::Config;
use holdfast_testkit::wait::{now, pause};
use serde_json::{Value, json};

use crate::load::center::{PASSWORD, password_hash};

pub const ACCEPTING_AGENT: &str = "talker";
/// The id of the last message in a conversation.
pub const LAST_MESSAGE_ID: &str = "word";
pub const OFFER_TIMEOUT_MS: u64 = 3_000;
pub const IDLE_ALERT_MS: u64 = 7_000;
const ALERT_TO_CLOSE_MS: u64 = 4_000;
/// The number of agents who ignore their offers. After a customer has been offered to every agent, the next
/// offer follows a pause of two seconds. That pause would look like a late timer. With this many agents, the
/// drill finishes its measurement before any customer reaches that pause.
const IGNORING_AGENTS: u32 = 12;
/// The delay between the last messages of successive conversations, and between the arrivals of waiting
/// customers. The delay staggers the conversations' timers.
const STAGGER: Duration = Duration::from_millis(20);
const OFFER_WAIT_MAX: Duration = Duration::from_secs(30);

/// Writes a configuration with two queues. The first queue's agent accepts offers, and the second queue's
/// agents ignore offers.
pub fn write_center(binary: &Path, file: &Path) -> anyhow::Result<()> {
    let text = Config::for_unit("load").unit("Load").text() + &tables(binary, ALERT_TO_CLOSE_MS)?;
    std::fs::write(file, text).with_context(|| format!("cannot write {}", file.display()))
}

/// Returns the TOML tables of the configuration, except for the table that defines the unit.
pub fn tables(binary: &Path, close_ms: u64) -> anyhow::Result<String> {
    let mut config = Config::with_agents("load", &password_hash(binary)?);
    config
        .queue("talk", "offer_timeout = '30s'")
        .queue("line", &format!("offer_timeout = '{OFFER_TIMEOUT_MS}ms'"));
    config.service("talk", "talk", "anonymous = true").service("line", "line", "anonymous = true");
    let timers = format!(
        "idle_alert_after = '{IDLE_ALERT_MS}ms'\nidle_close_after = '{close_ms}ms'\nwrap_up_max = '1s'"
    );
    config.table("service.talk.timers", &timers);
    let ignoring = (1..=IGNORING_AGENTS).map(|number| (format!("deaf-{number}"), "line", 100));
    for (name, queue, capacity) in
        std::iter::once((ACCEPTING_AGENT.to_owned(), "talk", 1_000)).chain(ignoring)
    {
        let keys = format!("queues = ['{queue}']\ncapacity = {capacity}");
        config.account(&name, &name, &["agent", "supervisor"], &keys);
    }
    Ok(config.text())
}

/// Sends the requests of the customers and agents through a surviving node.
pub struct Clients {
    public: Api,
    accepting_agent: Api,
    slot: NodeSlot,
    round: u32,
}

impl Clients {
    /// Signs all agents in and makes them ready.
    pub fn sign_in_all(slot: NodeSlot, round: u32) -> anyhow::Result<Self> {
        let desk = Self { round, ..Self::sign_in_accepting_agent(slot)? };
        for number in 1..=IGNORING_AGENTS {
            Self::sign_in_ready(&desk.accepting_agent.with_key(""), &format!("deaf-{number}"))?;
        }
        Ok(desk)
    }

    pub fn sign_in_accepting_agent(slot: NodeSlot) -> anyhow::Result<Self> {
        let accepting_agent = Self::sign_in_ready(&Api::direct(slot.staff(), ""), ACCEPTING_AGENT)?;
        Ok(Self { public: Api::direct(slot.public(), ""), accepting_agent, slot, round: 0 })
    }

    fn sign_in_ready(staff: &Api, agent: &str) -> anyhow::Result<Api> {
        let agent = staff.with_key(&staff.sign_in(agent, PASSWORD, Some("drill"), None)?);
        agent.post("/v1/agents/me/state", &json!({ "state": "ready" }))?;
        Ok(agent)
    }

    fn create(&self, service: &str, count: u32) -> anyhow::Result<Vec<Customer>> {
        let create_one = |number| {
            let body = json!({ "service": service, "nick": format!("{service}-{}-{number}", self.round) });
            self.public.create_session(&body, None)
        };
        (0..count).map(create_one).collect()
    }

    /// Creates conversations that an agent has accepted, and returns their ids.
    pub fn accepted_sessions(&self, count: u32) -> anyhow::Result<Vec<String>> {
        Ok(self.accepted_customers(count)?.into_iter().map(|guest| guest.session).collect())
    }

    /// Creates `count` conversations, makes the agent accept them, and returns their customers. Only a few
    /// customers wait at a time, so that no offer expires.
    pub fn accepted_customers(&self, count: u32) -> anyhow::Result<Vec<Customer>> {
        const WAITING_MAX: u32 = 8;
        let mut guests = Vec::new();
        let mut began = now();
        let mut taken = std::collections::BTreeSet::new();
        while taken.len() < count as usize {
            if taken.len() >= guests.len() {
                let missing = count - guests.len() as u32;
                guests.extend(self.create("talk", missing.min(WAITING_MAX))?);
                began = now();
            }
            ensure!(
                began.elapsed() < OFFER_WAIT_MAX,
                "only {} of {count} conversations were offered",
                taken.len()
            );
            let me = self.accepting_agent.get("/v1/agents/me")?;
            for offer in me["offers"].as_array().context("no offers")? {
                let session = field(offer, "session")?;
                let reservation = field(offer, "reservation")?;
                if !taken.insert(session.clone()) {
                    continue;
                }
                let accept = json!({ "session": session, "id": "accept" });
                self.accepting_agent.post(&format!("/v1/offers/{reservation}/accept"), &accept)?;
            }
            pause(Duration::from_millis(20));
        }
        Ok(guests)
    }

    pub fn send_last_messages(&self, sessions: &[String]) -> anyhow::Result<()> {
        for session in sessions {
            self.accepting_agent.act(
                session,
                "messages",
                &json!({ "id": LAST_MESSAGE_ID, "text": "One moment." }),
            )?;
            pause(STAGGER);
        }
        Ok(())
    }

    /// Creates customers whose offers no agent accepts.
    pub fn queue_customers(&self, count: u32) -> anyhow::Result<Vec<String>> {
        let mut sessions = Vec::new();
        for _ in 0..count {
            sessions.extend(self.create("line", 1)?.into_iter().map(|guest| guest.session));
            pause(STAGGER);
        }
        Ok(sessions)
    }

    /// All events of a session, as staff see them. Uses a new connection, because the server may have closed
    /// the idle connections.
    pub fn events(&self, session: &str) -> anyhow::Result<Vec<Value>> {
        let path = format!("/v1/sessions/{session}/events?from=0&limit=500");
        let page = Api::direct(self.slot.staff(), self.accepting_agent.key()).get(&path)?;
        Ok(page["events"].as_array().context("no events")?.clone())
    }

    /// Closes the waiting conversations, so that the next round starts with an empty queue.
    pub fn close(&self, sessions: &[String]) -> anyhow::Result<()> {
        let staff = Api::direct(self.slot.staff(), self.accepting_agent.key());
        sessions.iter().try_for_each(|session| staff.act(session, "close", &json!({ "id": "close" })))
    }
}
