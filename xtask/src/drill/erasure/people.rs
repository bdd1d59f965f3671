//! Creates the conversations of the contact to be erased, with a canary in every field, and the conversations
//! of other customers.

use std::net::SocketAddr;

use anyhow::Context as _;
use holdfast_testkit::api::{Api, items, text};
use serde_json::{Value, json};

use super::{Drill, wait_until};
use crate::drill::reports::traffic::{self, accept};

/// The canaries of the erased contact: a word in every text, and the digits of a phone number.
pub const VICTIM_CANARIES: [&str; 2] = ["qzvictim", "309018207"];
pub const HELD_CANARY: &str = "qzonhold";
pub const BYSTANDER_WORD: &str = "qzbystander";

/// Two asynchronous services: one for the parked conversation, and one without agents for the queued
/// conversation.
pub const CONFIGURATION: &str = "\n[service.parked]\nunit = \"drill\"\nqueue = \"lane-1\"\nasync = true\n\n\
                                 [service.queued]\nunit = \"drill\"\nqueue = \"unstaffed\"\nasync = true\n";

/// The number of concurrent conversations. Each lane has its own service and agent.
const LANES: u32 = 4;

pub struct Population {
    pub contact: String,
    /// The contact's conversations, except the held one.
    pub victim_sessions: Vec<String>,
    pub held_session: String,
    pub bystander_sessions: Vec<String>,
    /// How many of `victim` have ended.
    pub closed_count: u32,
    pub answered_count: u32,
    /// The first and last UTC date of the conversations.
    pub date_range: [String; 2],
}

impl Population {
    pub fn count(&self) -> u32 {
        (self.victim_sessions.len() + self.bystander_sessions.len() + 1) as u32
    }

    /// Runs `closed_count` complete conversations for the contact, and leaves three more open: one queued,
    /// one parked and one assigned.
    pub fn create_sessions(drill: &Drill<'_>, closed_count: u32) -> anyhow::Result<Self> {
        let total = closed_count + closed_count / 4;
        eprintln!("--- hold {total} conversations");
        let lanes: Vec<_> = (1..=LANES).map(|lane| Lane::sign_in(drill, lane)).collect::<Result<_, _>>()?;
        let first_day = lanes[0].set_ready()?;
        let mut all = std::thread::scope(|scope| {
            let threads: Vec<_> =
                lanes.iter().map(|lane| scope.spawn(move || lane.run(closed_count, total))).collect();
            let join = |thread: std::thread::ScopedJoinHandle<'_, _>| {
                thread.join().ok().context("a lane panicked")?
            };
            threads.into_iter().map(join).collect::<anyhow::Result<Vec<Vec<_>>>>()
        })?
        .concat();
        all.sort();
        let mut victim: Vec<String> = all.into_iter().map(|(_, session)| session).collect();
        let bystander_sessions = victim.split_off(closed_count as usize);

        let lane = &lanes[0];
        // The conversation under legal hold contains no identifier, so keeping it does not keep the other
        // canaries.
        let held_session = lane.complete(total, HELD_CANARY, &json!({}))?;
        let email = identifiers(0);
        let word = VICTIM_CANARIES[0];
        victim.push(lane.create(total + 1, "queued", word, &email)?.0);
        let parked = lane.answered_session(total + 2, "parked", word, &email)?.0;
        let seq = lane.agent.get(&format!("/v1/sessions/{parked}"))?["seq"].clone();
        lane.agent.act(&parked, "park", &json!({"id": "park", "after": seq, "note": word}))?;
        victim.push(parked);
        victim.push(lane.answered_session(total + 3, &lane.service, word, &email)?.0);

        let contact = populate_contact(&drill.admin, &held_session)?;
        let paused = lane.agent.post("/v1/agents/me/state", &json!({"id": "done", "state": "not_ready"}))?;
        let days = [first_day, date(&paused)?];
        Ok(Self {
            contact,
            victim_sessions: victim,
            held_session,
            bystander_sessions,
            closed_count,
            answered_count: total + 3,
            date_range: days,
        })
    }
}

/// The contact details for conversation `number`. Some conversations give a phone number and the others an
/// email address, so that the server creates two contacts.
fn identifiers(number: u32) -> Value {
    let [word, digits] = VICTIM_CANARIES;
    let name = format!("Vera {word}");
    if number % 5 == 1 {
        json!({"phone": format!("+49{digits}"), "name": name})
    } else {
        json!({"email": format!("{word}@example.com"), "name": name, "street": format!("{word} Road")})
    }
}

/// Merges the two contacts, adds a note, an item and the held conversation, and returns the contact's id.
fn populate_contact(admin: &Api, held: &str) -> anyhow::Result<String> {
    let [word, digits] = VICTIM_CANARIES;
    let find = |query: String| -> anyhow::Result<String> {
        let found = admin.get(&format!("/v1/contacts?{query}"))?;
        let [contact] = items(&found["contacts"]) else { anyhow::bail!("{query} finds {found}") };
        Ok(text(&contact["contact_id"]).to_owned())
    };
    let contact = find(format!("email={word}@example.com"))?;
    let other = find(format!("phone=%2B49{digits}"))?;
    admin.post(&format!("/v1/contacts/{other}/notes"), &json!({"id": "note", "text": word}))?;
    admin.post(&format!("/v1/contacts/{contact}/merge"), &json!({"id": "merge", "from": other}))?;
    admin.post(&format!("/v1/contacts/{contact}/notes"), &json!({"id": "second-note", "text": word}))?;
    let identifiers = json!([{"kind": "email", "value": format!("{word}@example.com")}]);
    let item = json!({"id": "call", "kind": "call", "identifiers": identifiers, "title": word, "text": word});
    admin.post("/v1/contacts/items", &item)?;
    wait_until(|| {
        let link = json!({"id": "link", "contact_id": contact});
        let (status, body) = admin.request(&format!("/v1/sessions/{held}/identify"), Some(&link))?;
        Ok((status >= 300).then(|| format!("cannot link the held conversation: {status} {body}")))
    })?;
    Ok(contact)
}

fn date(acknowledgement: &Value) -> anyhow::Result<String> {
    Ok(text(&acknowledgement["at"]).get(..10).context("the response has no time")?.to_owned())
}

struct Lane {
    number: u32,
    service: String,
    public: Vec<SocketAddr>,
    agent: Api,
}

impl Lane {
    fn sign_in(drill: &Drill<'_>, number: u32) -> anyhow::Result<Self> {
        let (public, staff): (Vec<_>, Vec<_>) =
            drill.cluster.plan.nodes.iter().map(|node| (node.public(), node.staff())).unzip();
        let token = traffic::sign_in(&Api::new(staff.clone(), ""), &format!("agent-{number}"), number)?;
        Ok(Self { number, service: format!("lane-{number}"), public, agent: Api::new(staff, &token) })
    }

    /// Sets the agent to ready, and returns the server's date.
    fn set_ready(&self) -> anyhow::Result<String> {
        date(&self.agent.post("/v1/agents/me/state", &json!({"id": "ready", "state": "ready"}))?)
    }

    /// Runs this lane's share of the conversations, and returns their numbers and session ids. Conversations
    /// numbered below `closed` belong to the contact to be erased.
    fn run(&self, closed: u32, total: u32) -> anyhow::Result<Vec<(u32, String)>> {
        self.set_ready()?;
        let converse = |number: u32| {
            let session = if number < closed {
                self.complete(number, VICTIM_CANARIES[0], &identifiers(number))
            } else {
                self.complete(
                    number,
                    BYSTANDER_WORD,
                    &json!({"email": format!("{BYSTANDER_WORD}{number}@example.com")}),
                )
            };
            Ok((number, session.with_context(|| format!("in conversation {number}"))?))
        };
        (self.number - 1..total).step_by(LANES as usize).map(converse).collect()
    }

    fn create(
        &self,
        number: u32,
        service: &str,
        word: &str,
        contact: &Value,
    ) -> anyhow::Result<(String, Api)> {
        let body = json!({
            "service": service, "nick": word, "contact": contact, "text": format!("I am {word}"),
            "data": {"customer.order": word},
        });
        let created = traffic::create_session(&Api::new(self.public.clone(), ""), number, &body)?;
        Ok((created.session, Api::new(self.public.clone(), &created.token)))
    }

    /// A conversation that the agent has answered. Every tenth has a file.
    fn answered_session(
        &self,
        number: u32,
        service: &str,
        word: &str,
        contact: &Value,
    ) -> anyhow::Result<(String, Api)> {
        let (session, customer) = self.create(number, service, word, contact)?;
        accept(&self.agent, &session)?;
        self.agent.act(&session, "messages", &json!({"id": "reply", "text": format!("Hello {word}")}))?;
        self.agent.act(&session, "notes", &json!({"id": "note", "text": format!("Spoke to {word}")}))?;
        if number.is_multiple_of(10) || word == HELD_CANARY {
            let path = format!("/v1/sessions/{session}/files?id=file&name={word}.txt");
            customer.post_text(&path, &[], &format!("File of {word}"))?;
        }
        Ok((session, customer))
    }

    fn complete(&self, number: u32, word: &str, contact: &Value) -> anyhow::Result<String> {
        let (session, customer) = self.answered_session(number, &self.service, word, contact)?;
        customer.act(&session, "close", &json!({"id": "close"}))?;
        self.agent.act(&session, "conclude", &json!({"id": "end", "disposition": "solved", "note": word}))?;
        Ok(session)
    }
}
