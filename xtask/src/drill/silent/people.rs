//! The people of a silent drill: they come, say one thing at most, and fall silent. Never asks anything while it is looked at
//! what happens without them.

use std::fmt::Write as _;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::http::Client;
use holdfast_testkit::wait::{now, pause};
use serde_json::{Value, json};

use crate::load::center::{PASSWORD, hash};

/// The agent who accepts everybody.
pub const TALKER: &str = "talker";
/// The id of the last word in a conversation.
pub const WORD: &str = "word";
/// How long an offer stands, milliseconds.
pub const OFFER_MS: u64 = 3_000;
/// Silence until the alert, milliseconds.
pub const ALERT_MS: u64 = 7_000;
/// From the alert to the close, milliseconds.
const CLOSE_MS: u64 = 4_000;
/// Who would be offered waiting customers, and accepts nobody: more than are asked for one customer in a round, for when all have
/// been asked the matchmaker waits two seconds before it asks them again.
const DEAF: u32 = 12;
/// Between two last words, and between two customers in line: what they wait for is due one after the other, too.
const APART: Duration = Duration::from_millis(20);
/// Longest wait for all offers.
const PATIENCE: Duration = Duration::from_secs(30);

/// Writes the contact center: a queue with somebody who accepts, and one with people who do not.
pub fn center(binary: &Path, file: &Path) -> anyhow::Result<()> {
    let text = format!("[unit.load]\ntitle = \"Load\"\n\n{}", tables(binary, CLOSE_MS)?);
    std::fs::write(file, text).with_context(|| format!("cannot write {}", file.display()))
}

/// Its tables, except for the unit.
pub fn tables(binary: &Path, close_ms: u64) -> anyhow::Result<String> {
    let hash = hash(binary)?;
    let mut text = format!(
        "[queue.talk]\nunit = \"load\"\noffer_timeout = \"30s\"\n\n[queue.line]\nunit = \"load\"\n\
         offer_timeout = \"{OFFER_MS}ms\"\n\n[service.talk]\nunit = \"load\"\nqueue = \"talk\"\nanonymous = true\n\
         [service.talk.timers]\nidle_alert_after = \"{ALERT_MS}ms\"\nidle_close_after = \"{close_ms}ms\"\nwrap_up_max = \"1s\"\n\n\
         [service.line]\nunit = \"load\"\nqueue = \"line\"\nanonymous = true\n",
    );
    let deaf = (1..=DEAF).map(|number| (format!("deaf-{number}"), "line", 100));
    for (name, queue, capacity) in std::iter::once((TALKER.to_owned(), "talk", 1_000)).chain(deaf) {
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
    /// What proves that it is theirs.
    pub token: String,
}

/// What the people do, through one node that stays.
pub struct Desk {
    public: Client,
    staff: Client,
    slot: NodeSlot,
    talker: String,
    round: u32,
}

impl Desk {
    /// Signs everybody in and makes them ready.
    pub fn open(slot: NodeSlot, round: u32) -> anyhow::Result<Self> {
        let desk = Self { round, ..Self::talker(slot)? };
        for number in 1..=DEAF {
            desk.ready(&format!("deaf-{number}"))?;
        }
        Ok(desk)
    }

    /// Signs the one in who accepts, alone.
    pub fn talker(slot: NodeSlot) -> anyhow::Result<Self> {
        let public = Client::new(slot.public());
        let staff = Client::new(slot.staff());
        let mut desk = Self { public, staff, slot, talker: String::new(), round: 0 };
        desk.talker = desk.ready(TALKER)?;
        Ok(desk)
    }

    fn ready(&self, agent: &str) -> anyhow::Result<String> {
        let who = json!({ "agent": agent, "password": PASSWORD, "device": "drill" });
        let answer = self.ask(&self.staff, ("POST", "/v1/sign-in"), (None, Some(who)))?;
        let token = answer["token"].as_str().context("no token")?.to_owned();
        let state = json!({ "state": "ready" });
        self.ask(&self.staff, ("POST", "/v1/agents/me/state"), (Some(&token), Some(state)))?;
        Ok(token)
    }

    fn ask(
        &self,
        client: &Client,
        (method, path): (&str, &str),
        (token, body): (Option<&str>, Option<Value>),
    ) -> anyhow::Result<Value> {
        let body = body.map(|body| body.to_string());
        let answer = client.send(method, path, (token, body.as_deref()))?;
        ensure!((200..300).contains(&answer.status), "{method} {path}: {} {}", answer.status, answer.body);
        Ok(serde_json::from_str(&answer.body).unwrap_or(Value::Null))
    }

    fn create(&self, service: &str, count: u32) -> anyhow::Result<Vec<Guest>> {
        let one = |number| {
            let who = json!({ "service": service, "nick": format!("{service}-{}-{number}", self.round) });
            let made = self.ask(&self.public, ("POST", "/v1/sessions"), (None, Some(who)))?;
            let text = |name: &str| made[name].as_str().map(str::to_owned).context("no session");
            Ok(Guest { session: text("session")?, token: text("token")? })
        };
        (0..count).map(one).collect()
    }

    /// Conversations that an agent has taken.
    pub fn talks(&self, count: u32) -> anyhow::Result<Vec<String>> {
        Ok(self.guests(count)?.into_iter().map(|guest| guest.session).collect())
    }

    /// Customers whom an agent has accepted. Only a few wait at a time, so that no offer expires.
    pub fn guests(&self, count: u32) -> anyhow::Result<Vec<Guest>> {
        const WAITING: u32 = 8;
        let (mut guests, mut began, mut taken) = (Vec::new(), now(), std::collections::BTreeSet::new());
        while taken.len() < count as usize {
            if taken.len() >= guests.len() {
                let missing = count - guests.len() as u32;
                guests.extend(self.create("talk", missing.min(WAITING))?);
                began = now();
            }
            ensure!(began.elapsed() < PATIENCE, "{} of {count} conversations were offered", taken.len());
            let me = self.ask(&self.staff, ("GET", "/v1/agents/me"), (Some(&self.talker), None))?;
            for offer in me["offers"].as_array().context("no offers")? {
                let text = |name: &str| offer[name].as_str().context("no such field");
                let (session, reservation) = (text("session")?, text("reservation")?);
                if !taken.insert(session.to_owned()) {
                    continue;
                }
                let accept = json!({ "session": session, "id": "accept" });
                let path = format!("/v1/offers/{reservation}/accept");
                self.ask(&self.staff, ("POST", &path), (Some(&self.talker), Some(accept)))?;
            }
            pause(Duration::from_millis(20));
        }
        Ok(guests)
    }

    /// The last word in each conversation, one after the other.
    pub fn words(&self, sessions: &[String]) -> anyhow::Result<()> {
        for session in sessions {
            let word = json!({ "id": WORD, "text": "One moment." });
            let path = format!("/v1/sessions/{session}/messages");
            self.ask(&self.staff, ("POST", &path), (Some(&self.talker), Some(word)))?;
            pause(APART);
        }
        Ok(())
    }

    /// Customers whom nobody accepts, one after the other.
    pub fn line(&self, count: u32) -> anyhow::Result<Vec<String>> {
        let mut sessions = Vec::new();
        for _ in 0..count {
            sessions.extend(self.create("line", 1)?.into_iter().map(|guest| guest.session));
            pause(APART);
        }
        Ok(sessions)
    }

    /// All events of a session, as staff see them. The connections of before may be gone.
    pub fn events(&self, session: &str) -> anyhow::Result<Vec<Value>> {
        let path = format!("/v1/sessions/{session}/events?from=0&limit=500");
        let staff = Client::new(self.slot.staff());
        let page = self.ask(&staff, ("GET", &path), (Some(&self.talker), None))?;
        Ok(page["events"].as_array().context("no events")?.clone())
    }

    /// Lets the customers of the line go, so that the next round has a line of its own.
    pub fn close(&self, sessions: &[String]) -> anyhow::Result<()> {
        let staff = Client::new(self.slot.staff());
        for session in sessions {
            let path = format!("/v1/sessions/{session}/close");
            self.ask(&staff, ("POST", &path), (Some(&self.talker), Some(json!({ "id": "close" }))))?;
        }
        Ok(())
    }
}
