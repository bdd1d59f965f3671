//! What customers and agents do: live chats, and replies to parked conversations.

use std::time::Duration;

use holdfast_testkit::api::{Api, Customer, field, items};
use holdfast_testkit::http::Client;
use holdfast_testkit::wait::{Wait, now, pause};
use serde_json::json;

use super::desks::{Desks, TIMEOUTS, agent_name};
use super::queue_of;
use super::requests::ReadTrigger;
use crate::bench::server::Server;

const MESSAGE: &str = "My order has not arrived yet, although the carrier says that it was delivered.";
const TYPING_PAUSE: Duration = Duration::from_millis(300);

/// One thread's connections.
pub struct Actor<'a> {
    public: Api,
    supervisor: Api,
    desks: &'a Desks,
}

impl<'a> Actor<'a> {
    pub fn new(server: &Server, key: &str, desks: &'a Desks) -> Self {
        let [public, staff] = [server.public, server.staff].map(|it| Client::with_timeouts(it, TIMEOUTS));
        Self { public: Api::retrying_busy(public, ""), supervisor: Api::retrying_busy(staff, key), desks }
    }

    fn create(&self, service: &str) -> anyhow::Result<Customer> {
        self.public.create_session(&json!({"service": service, "nick": "Kim", "text": MESSAGE}), None)
    }

    fn agent(&self, desk: usize) -> Api {
        self.supervisor.with_key(self.desks.token(desk))
    }

    pub fn set_ready(&self, desk: usize, is_ready: bool) -> anyhow::Result<()> {
        let body = json!({"state": if is_ready { "ready" } else { "not_ready" }});
        self.agent(desk).post("/v1/agents/me/state", &body).map(drop)
    }

    /// A new chat in the queue of a desk's team.
    fn enqueue(&self, desk: usize) -> anyhow::Result<Customer> {
        let chat = self.create("chat")?;
        self.supervisor.act(&chat.session, "transfer", &json!({"queue": queue_of(desk)}))?;
        Ok(chat)
    }

    fn park(staff: &Api, parked: &Customer, desk: usize) -> anyhow::Result<()> {
        staff.act(&parked.session, "park", &json!({"workbin": format!("agent:{}", agent_name(desk))}))
    }

    /// Gives a desk one chat that stays open and one parked conversation. Returns the parked conversation.
    pub fn fill_desk(&self, desk: usize) -> anyhow::Result<Customer> {
        self.agent(desk).act(&self.enqueue(desk)?.session, "pull", &json!({}))?;
        let parked = self.create("mail")?;
        Self::park(&self.supervisor, &parked, desk)?;
        Ok(parked)
    }

    /// Runs a ten-message chat that is routed to the team of the desk `team_desk`. Appends the latency of
    /// each send, in milliseconds, to `latencies_ms`.
    pub fn run_chat(&self, team_desk: usize, latencies_ms: &mut Vec<f64>) -> anyhow::Result<()> {
        let chat = self.enqueue(team_desk)?;
        let (desk, reservation) =
            Wait::within(TIMEOUTS.connect).until("an offer", || Ok(self.desks.take_offer(&chat.session)))?;
        let (agent, customer) = (self.agent(desk), self.public.with_key(&chat.token));
        agent.post(&format!("/v1/offers/{reservation}/accept"), &json!({"session": chat.session}))?;
        self.desks.trigger(desk, ReadTrigger::LoadChanged);
        self.desks.trigger(desk, ReadTrigger::OpenConversation);
        for party in [&agent, &customer].into_iter().cycle().take(9) {
            pause(TYPING_PAUSE);
            let began = now();
            let sent = party.act(&chat.session, "messages", &json!({"text": MESSAGE}));
            latencies_ms.push(began.elapsed().as_secs_f64() * 1e3);
            sent?;
        }
        customer.act(&chat.session, "close", &json!({}))?;
        self.desks.trigger(desk, ReadTrigger::LoadChanged);
        agent.act(&chat.session, "conclude", &json!({"disposition": "solved"}))
    }

    /// An agent resumes a parked conversation, searches for a colleague, replies, and parks it again.
    pub fn follow_up(&self, desk: usize, parked: &Customer) -> anyhow::Result<()> {
        let agent = self.agent(desk);
        agent.act(&parked.session, "pull", &json!({}))?;
        for trigger in [ReadTrigger::OpenConversation, ReadTrigger::OpenPicker, ReadTrigger::LoadChanged] {
            self.desks.trigger(desk, trigger);
        }
        agent.act(&parked.session, "messages", &json!({"text": MESSAGE}))?;
        Self::park(&agent, parked, desk)
    }

    /// The conversations on all pages of the parked view.
    pub fn list_parked(&self) -> anyhow::Result<Vec<String>> {
        let mut sessions = Vec::new();
        let mut next = Some(String::new());
        while let Some(cursor) = next {
            let page = self.supervisor.get(&format!("/v1/inbox?view=parked&limit=50&cursor={cursor}"))?;
            for entry in items(&page["entries"]) {
                sessions.push(field(entry, "session")?);
            }
            next = field(&page, "cursor").ok();
        }
        Ok(sessions)
    }
}
