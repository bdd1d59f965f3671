//! Conversations that are parked or waiting throughout the upgrade, and must be reachable once `inbox` is on.
//! They have their own unit, so they change no other count.

use anyhow::ensure;
use holdfast_testkit::cluster::plan::Plan;
use serde_json::{Value, json};

use super::records::eventually;
use crate::drill::channels::staff::Staff;
use crate::drill::channels::{items, text};
use crate::drill::reports::expect_none;
use crate::drill::reports::traffic::post_numbered;
use crate::load::center::PASSWORD;
use crate::report::Report;

/// The idempotency keys start above those of the other traffic.
const FIRST: u32 = 1_000_000;
/// A group workbin, a personal one, and the queue.
const WORKBINS: [Option<&str>; 3] = [Some("backlog"), Some("agent:backlog"), None];
const MESSAGES: [&str; 3] = ["Can you help?", "Any news?", "It is fixed."];

/// The agent is never ready, so nothing is offered.
pub fn configuration(password_hash: &str) -> String {
    format!(
        "[unit.backlog]\ntitle = \"Backlog\"\n\n[queue.backlog]\nunit = \"backlog\"\npull = true\n\n\
         [workbin.backlog]\nunit = \"backlog\"\ntitle = \"Backlog\"\n\n\
         [service.backlog]\nunit = \"backlog\"\nqueue = \"backlog\"\nasync = true\n\n\
         [agent.backlog]\nnick = \"Agent\"\nunits = [\"backlog\"]\nroles = [\"agent\"]\n\
         queues = [\"backlog\"]\ncapacity = 40\npassword_hash = \"{password_hash}\"\n"
    )
}

struct Chat {
    session: String,
    customer: Staff,
    is_parked: bool,
    /// Whether the customer writes again before the agent takes it.
    returns: bool,
}

pub struct Backlog {
    public: Staff,
    staff: Staff,
    chats: Vec<Chat>,
}

impl Backlog {
    pub fn new(plan: &Plan) -> Self {
        let (public, staff) = plan.nodes.iter().map(|node| (node.public(), node.staff())).unzip();
        let [public, staff] = [public, staff].map(|nodes| Staff::new(nodes, String::new()));
        Self { public, staff, chats: Vec::new() }
    }

    fn post(&self, client: &Staff, path: &str, body: &Value) -> anyhow::Result<Value> {
        post_numbered(client, path, FIRST + u32::try_from(self.chats.len())?, body)
    }

    /// An agent who does not poll is signed out, so each step signs in again.
    fn sign_in(&self) -> anyhow::Result<Staff> {
        let body = json!({"agent": "backlog", "password": PASSWORD, "device": "drill"});
        Ok(self.staff.with_key(text(&self.post(&self.staff, "/v1/sign-in", &body)?["token"])))
    }

    /// Leaves two more conversations in each place.
    pub fn grow(&mut self) -> anyhow::Result<()> {
        let agent = self.sign_in()?;
        let body = json!({"service": "backlog", "nick": "Kim", "text": MESSAGES[0]});
        for (workbin, returns) in WORKBINS.into_iter().flat_map(|it| [(it, false), (it, true)]) {
            let created = self.post(&self.public, "/v1/sessions", &body)?;
            let session = text(&created["session"]).to_owned();
            let customer = self.public.with_key(text(&created["token"]));
            let chat = Chat { session, customer, is_parked: workbin.is_some(), returns };
            if chat.is_parked {
                chat.take(&agent, "take")?;
                let status = agent.get(&chat.path(""))?;
                agent.post(
                    &chat.path("/park"),
                    &json!({"id": "park", "workbin": workbin, "after": status["seq"]}),
                )?;
            }
            self.chats.push(chat);
        }
        Ok(())
    }

    /// The agent must find each conversation in the inbox, also after its customer returns, and answer it.
    pub fn check(&mut self, report: &mut Report) -> anyhow::Result<()> {
        eprintln!("--- find and answer {} parked and waiting conversations", self.chats.len());
        let agent = self.sign_in()?;
        expect_none(report, "backlog in the inbox", &eventually(|| self.unlisted(&agent))?);
        for chat in self.chats.iter_mut().filter(|chat| chat.returns) {
            chat.customer.post(&chat.path("/messages"), &json!({"id": "back", "text": MESSAGES[1]}))?;
            chat.is_parked = false;
        }
        expect_none(report, "backlog after customers return", &eventually(|| self.unlisted(&agent))?);
        let failures = self.chats.iter().filter_map(|chat| chat.answer(&agent).err());
        expect_none(report, "answers to the backlog", &Vec::from_iter(failures.map(|it| format!("{it:#}"))));
        expect_none(report, "failed backlog requests", &[self.public.errors(), self.staff.errors()].concat());
        report.headline("parked and waiting", self.chats.len() as f64, "conversations");
        Ok(())
    }

    fn unlisted(&self, agent: &Staff) -> anyhow::Result<Vec<String>> {
        agent.get("/v1/agents/me/events")?;
        let view = |name: &str| agent.listed(&format!("/v1/inbox?view={name}&limit=50"), "entries");
        // A conversation moves from its queue to the team inbox when its customer is away.
        let parked = view("parked")?;
        let waiting = [view("waiting")?, view("open")?].concat();
        let wrong = self.chats.iter().filter_map(|chat| {
            let found = (parked.contains(&chat.session), waiting.contains(&chat.session));
            (found != (chat.is_parked, !chat.is_parked))
                .then(|| format!("{} is (parked, waiting): {found:?}", chat.session))
        });
        Ok(wrong.collect())
    }
}

impl Chat {
    fn path(&self, route: &str) -> String {
        format!("/v1/sessions/{}{route}", self.session)
    }

    fn take(&self, agent: &Staff, id: &str) -> anyhow::Result<()> {
        agent.get("/v1/agents/me/events")?;
        agent.post(&self.path("/pull"), &json!({"id": id})).map(drop)
    }

    fn answer(&self, agent: &Staff) -> anyhow::Result<()> {
        self.take(agent, "resume")?;
        agent.post(&self.path("/messages"), &json!({"id": "answer", "text": MESSAGES[2]}))?;
        let page = self.customer.get(&self.path("/events?from=0"))?;
        let texts = items(&page["events"]).iter().map(|event| text(&event["text"]));
        let expected = MESSAGES.into_iter().filter(|it| self.returns || *it != MESSAGES[1]);
        ensure!(texts.filter(|it| MESSAGES.contains(it)).eq(expected), "{} has {page}", self.session);
        Ok(())
    }
}
