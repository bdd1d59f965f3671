//! The customers and agents of the `silent` scenario. Each conversation gets at most one message, and then
//! goes idle.

use std::fmt::Write as _;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::http::Client;
use holdfast_testkit::wait::{now, pause};
use serde_json::{Value, json};

use crate::load::center::{PASSWORD, hash};

/// The agent who accepts every offer.
pub const TALKER: &str = "talker";
/// The id of the last message in a conversation.
pub const LAST_MESSAGE_ID: &str = "word";
/// The offer timeout in milliseconds.
pub const OFFER_MS: u64 = 3_000;
/// The idle time before the alert, in milliseconds.
pub const ALERT_MS: u64 = 7_000;
/// How many milliseconds after the alert an idle conversation closes.
const CLOSE_MS: u64 = 4_000;
/// The number of agents who ignore their offers. After a customer has been offered to every agent, the next
/// offer follows a pause of two seconds. That pause would look like a late timer. With this many agents, the
/// drill finishes its measurement before any customer reaches that pause.
const IGNORING_AGENTS: u32 = 12;
/// The delay between the last messages of successive conversations, and between the arrivals of waiting
/// customers. The delay staggers the conversations' timers.
const STAGGER: Duration = Duration::from_millis(20);
/// How long to wait for a batch of offers.
const OFFER_WAIT: Duration = Duration::from_secs(30);

/// Writes a configuration with two queues. The first queue's agent accepts offers, and the second queue's
/// agents ignore offers.
pub fn center(binary: &Path, file: &Path) -> anyhow::Result<()> {
    let text = format!("[unit.load]\ntitle = \"Load\"\n\n{}", tables(binary, CLOSE_MS)?);
    std::fs::write(file, text).with_context(|| format!("cannot write {}", file.display()))
}

/// Returns the TOML tables of the configuration, except for the table that defines the unit.
pub fn tables(binary: &Path, close_ms: u64) -> anyhow::Result<String> {
    let hash = hash(binary)?;
    let mut text = format!(
        "[queue.talk]\nunit = \"load\"\noffer_timeout = \"30s\"\n\n[queue.line]\nunit = \"load\"\n\
         offer_timeout = \"{OFFER_MS}ms\"\n\n[service.talk]\nunit = \"load\"\nqueue = \"talk\"\nanonymous = true\n\
         [service.talk.timers]\nidle_alert_after = \"{ALERT_MS}ms\"\nidle_close_after = \"{close_ms}ms\"\nwrap_up_max = \"1s\"\n\n\
         [service.line]\nunit = \"load\"\nqueue = \"line\"\nanonymous = true\n",
    );
    let ignoring = (1..=IGNORING_AGENTS).map(|number| (format!("deaf-{number}"), "line", 100));
    for (name, queue, capacity) in std::iter::once((TALKER.to_owned(), "talk", 1_000)).chain(ignoring) {
        write!(
            text,
            "\n[agent.{name}]\nnick = \"{name}\"\nunits = [\"load\"]\nroles = [\"agent\", \"supervisor\"]\n\
             queues = [\"{queue}\"]\ncapacity = {capacity}\npassword_hash = \"{hash}\"\n"
        )?;
    }
    Ok(text)
}

/// A customer.
#[derive(Debug, Clone)]
pub struct Guest {
    /// The session's id.
    pub session: String,
    /// The customer's bearer token.
    pub token: String,
}

/// Sends the requests of the customers and agents through a surviving node.
pub struct Desk {
    public: Client,
    staff: Client,
    slot: NodeSlot,
    talker: String,
    round: u32,
}

impl Desk {
    /// Signs all agents in and makes them ready.
    pub fn open(slot: NodeSlot, round: u32) -> anyhow::Result<Self> {
        let desk = Self { round, ..Self::talker(slot)? };
        for number in 1..=IGNORING_AGENTS {
            desk.ready(&format!("deaf-{number}"))?;
        }
        Ok(desk)
    }

    /// Signs in only the agent who accepts offers.
    pub fn talker(slot: NodeSlot) -> anyhow::Result<Self> {
        let public = Client::new(slot.public());
        let staff = Client::new(slot.staff());
        let mut desk = Self { public, staff, slot, talker: String::new(), round: 0 };
        desk.talker = desk.ready(TALKER)?;
        Ok(desk)
    }

    fn ready(&self, agent: &str) -> anyhow::Result<String> {
        let who = json!({ "agent": agent, "password": PASSWORD, "device": "drill" });
        let response = self.request(&self.staff, "POST", "/v1/sign-in", None, Some(who))?;
        let token = response["token"].as_str().context("no token")?.to_owned();
        let state = json!({ "state": "ready" });
        self.request(&self.staff, "POST", "/v1/agents/me/state", Some(&token), Some(state))?;
        Ok(token)
    }

    fn request(
        &self,
        client: &Client,
        method: &str,
        path: &str,
        token: Option<&str>,
        body: Option<Value>,
    ) -> anyhow::Result<Value> {
        let body = body.map(|body| body.to_string());
        let response = client.send(method, path, (token, body.as_deref()))?;
        ensure!(
            (200..300).contains(&response.status),
            "{method} {path}: {} {}",
            response.status,
            response.body
        );
        Ok(serde_json::from_str(&response.body).unwrap_or(Value::Null))
    }

    fn create(&self, service: &str, count: u32) -> anyhow::Result<Vec<Guest>> {
        let one = |number| {
            let who = json!({ "service": service, "nick": format!("{service}-{}-{number}", self.round) });
            let created = self.request(&self.public, "POST", "/v1/sessions", None, Some(who))?;
            let text = |name: &str| created[name].as_str().map(str::to_owned).context("no session");
            Ok(Guest { session: text("session")?, token: text("token")? })
        };
        (0..count).map(one).collect()
    }

    /// Creates conversations that an agent has accepted, and returns their ids.
    pub fn talks(&self, count: u32) -> anyhow::Result<Vec<String>> {
        Ok(self.guests(count)?.into_iter().map(|guest| guest.session).collect())
    }

    /// Creates `count` conversations, makes the agent accept them, and returns their customers. Only a few
    /// customers wait at a time, so that no offer expires.
    pub fn guests(&self, count: u32) -> anyhow::Result<Vec<Guest>> {
        const WAITING: u32 = 8;
        let mut guests = Vec::new();
        let mut began = now();
        let mut taken = std::collections::BTreeSet::new();
        while taken.len() < count as usize {
            if taken.len() >= guests.len() {
                let missing = count - guests.len() as u32;
                guests.extend(self.create("talk", missing.min(WAITING))?);
                began = now();
            }
            ensure!(
                began.elapsed() < OFFER_WAIT,
                "only {} of {count} conversations were offered",
                taken.len()
            );
            let me = self.request(&self.staff, "GET", "/v1/agents/me", Some(&self.talker), None)?;
            for offer in me["offers"].as_array().context("no offers")? {
                let text = |name: &str| offer[name].as_str().context("an offer lacks a field");
                let session = text("session")?;
                let reservation = text("reservation")?;
                if !taken.insert(session.to_owned()) {
                    continue;
                }
                let accept = json!({ "session": session, "id": "accept" });
                let path = format!("/v1/offers/{reservation}/accept");
                self.request(&self.staff, "POST", &path, Some(&self.talker), Some(accept))?;
            }
            pause(Duration::from_millis(20));
        }
        Ok(guests)
    }

    /// Sends the last message of each conversation.
    pub fn words(&self, sessions: &[String]) -> anyhow::Result<()> {
        for session in sessions {
            let message = json!({ "id": LAST_MESSAGE_ID, "text": "One moment." });
            let path = format!("/v1/sessions/{session}/messages");
            self.request(&self.staff, "POST", &path, Some(&self.talker), Some(message))?;
            pause(STAGGER);
        }
        Ok(())
    }

    /// Creates customers whose offers no agent accepts.
    pub fn line(&self, count: u32) -> anyhow::Result<Vec<String>> {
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
        let staff = Client::new(self.slot.staff());
        let page = self.request(&staff, "GET", &path, Some(&self.talker), None)?;
        Ok(page["events"].as_array().context("no events")?.clone())
    }

    /// Closes the waiting conversations, so that the next round starts with an empty queue.
    pub fn close(&self, sessions: &[String]) -> anyhow::Result<()> {
        let staff = Client::new(self.slot.staff());
        for session in sessions {
            let path = format!("/v1/sessions/{session}/close");
            self.request(&staff, "POST", &path, Some(&self.talker), Some(json!({ "id": "close" })))?;
        }
        Ok(())
    }
}
