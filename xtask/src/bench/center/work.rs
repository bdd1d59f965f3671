//! What customers and agents do: live chats, and replies to parked conversations.

use std::time::Duration;

use holdfast_testkit::http::Client;
use holdfast_testkit::wait::{Wait, now, pause};
use serde_json::{Value, json};

use super::desks::{Desks, TIMEOUTS, name};
use super::queue_of;
use super::requests::Occasion;
use crate::bench::calls::{call, text};
use crate::bench::server::Server;

const MESSAGE: &str = "My order has not arrived yet, although the carrier says that it was delivered.";
/// The pause before each message of a chat.
const TYPING: Duration = Duration::from_millis(300);

/// A conversation and its customer's token.
pub struct Conversation {
    pub session: String,
    token: String,
}

/// One thread's connections.
pub struct Actor<'a> {
    public: Client,
    staff: Client,
    key: Option<&'a str>,
    desks: &'a Desks,
}

impl<'a> Actor<'a> {
    pub fn new(server: &Server, key: &'a str, desks: &'a Desks) -> Self {
        let [public, staff] = [server.public, server.staff].map(|it| Client::with_timeouts(it, TIMEOUTS));
        Self { public, staff, key: Some(key), desks }
    }

    fn create(&self, service: &str) -> anyhow::Result<Conversation> {
        let body = json!({"service": service, "nick": "Kim", "text": MESSAGE});
        let created = call(&self.public, "/v1/sessions", None, Some(body))?;
        Ok(Conversation { session: text(&created["session"])?, token: text(&created["token"])? })
    }

    fn as_customer(&self, of: &Conversation, act: &str, body: Value) -> anyhow::Result<()> {
        call(&self.public, &format!("/v1/sessions/{}/{act}", of.session), Some(&of.token), Some(body))
            .map(drop)
    }

    fn as_staff(&self, token: Option<&str>, of: &Conversation, act: &str, body: Value) -> anyhow::Result<()> {
        call(&self.staff, &format!("/v1/sessions/{}/{act}", of.session), token, Some(body)).map(drop)
    }

    pub fn set_ready(&self, desk: usize, is_ready: bool) -> anyhow::Result<()> {
        let body = json!({"state": if is_ready { "ready" } else { "not_ready" }});
        call(&self.staff, "/v1/agents/me/state", self.desks.token(desk), Some(body)).map(drop)
    }

    /// A new chat in the queue of a desk's team.
    fn enqueue(&self, desk: usize) -> anyhow::Result<Conversation> {
        let chat = self.create("chat")?;
        self.as_staff(self.key, &chat, "transfer", json!({"queue": queue_of(desk)}))?;
        Ok(chat)
    }

    fn park(&self, token: Option<&str>, parked: &Conversation, desk: usize) -> anyhow::Result<()> {
        self.as_staff(token, parked, "park", json!({"workbin": format!("agent:{}", name(desk))}))
    }

    /// Gives a desk one chat that stays open and one parked conversation. Returns the parked conversation.
    pub fn fill(&self, desk: usize) -> anyhow::Result<Conversation> {
        self.as_staff(self.desks.token(desk), &self.enqueue(desk)?, "pull", json!({}))?;
        let parked = self.create("mail")?;
        self.park(self.key, &parked, desk)?;
        Ok(parked)
    }

    /// Runs a ten-message chat that is routed to the team of the desk `team_of`. Appends the latency of each
    /// send, in milliseconds, to `sends`.
    pub fn chat(&self, team_of: usize, sends: &mut Vec<f64>) -> anyhow::Result<()> {
        let chat = self.enqueue(team_of)?;
        let (desk, reservation) =
            Wait::within(TIMEOUTS.connect).until("an offer", || Ok(self.desks.take_offer(&chat.session)))?;
        let token = self.desks.token(desk);
        let body = json!({"session": chat.session});
        call(&self.staff, &format!("/v1/offers/{reservation}/accept"), token, Some(body))?;
        self.desks.trigger(desk, Occasion::LoadChanged);
        self.desks.trigger(desk, Occasion::OpenConversation);
        for is_reply in [true, false].into_iter().cycle().take(9) {
            pause(TYPING);
            let began = now();
            let body = json!({"text": MESSAGE});
            let sent = if is_reply {
                self.as_staff(token, &chat, "messages", body)
            } else {
                self.as_customer(&chat, "messages", body)
            };
            sends.push(began.elapsed().as_secs_f64() * 1e3);
            sent?;
        }
        self.as_customer(&chat, "close", json!({}))?;
        self.desks.trigger(desk, Occasion::LoadChanged);
        self.as_staff(token, &chat, "conclude", json!({"disposition": "solved"}))
    }

    /// An agent resumes a parked conversation, searches for a colleague, replies, and parks it again.
    pub fn follow_up(&self, desk: usize, parked: &Conversation) -> anyhow::Result<()> {
        let token = self.desks.token(desk);
        self.as_staff(token, parked, "pull", json!({}))?;
        for occasion in [Occasion::OpenConversation, Occasion::OpenPicker, Occasion::LoadChanged] {
            self.desks.trigger(desk, occasion);
        }
        self.as_staff(token, parked, "messages", json!({"text": MESSAGE}))?;
        self.park(token, parked, desk)
    }

    /// The conversations on all pages of the parked view.
    pub fn list_parked(&self) -> anyhow::Result<Vec<String>> {
        let mut sessions = Vec::new();
        let mut next = Some(String::new());
        while let Some(cursor) = next {
            let page = call(
                &self.staff,
                &format!("/v1/inbox?view=parked&limit=50&cursor={cursor}"),
                self.key,
                None,
            )?;
            for entry in page["entries"].as_array().into_iter().flatten() {
                sessions.push(text(&entry["session"])?);
            }
            next = text(&page["cursor"]).ok();
        }
        Ok(sessions)
    }
}
