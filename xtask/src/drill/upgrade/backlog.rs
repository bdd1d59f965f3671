//! Conversations that are parked or waiting throughout the upgrade, and must be reachable once `inbox` is on.
//! They have their own unit, so they change no other count.

use anyhow::ensure;
use holdfast_testkit::api::{Api, Customer, items, text};
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::config::Config;
use serde_json::json;

use super::records::retry_until_equal;
use crate::drill::reports::{expect_none, traffic};
use crate::report::Report;

/// The idempotency keys start above those of the other traffic.
const FIRST_IDEMPOTENCY_KEY: u32 = 1_000_000;
/// A group workbin, a personal one, and the queue.
const WORKBINS: [Option<&str>; 3] = [Some("backlog"), Some("agent:backlog"), None];
const MESSAGES: [&str; 3] = ["Can you help?", "Any news?", "It is fixed."];

/// The agent is never ready, so nothing is offered.
pub fn configuration(password_hash: &str) -> String {
    let mut config = Config::with_agents("backlog", password_hash);
    config.unit("Backlog").queue("backlog", "pull = true").service("backlog", "backlog", "async = true");
    config.table("workbin.backlog", "unit = 'backlog'\ntitle = 'Backlog'");
    config.agent("backlog", "Agent", &["backlog"], 40).text()
}

struct Chat {
    session: String,
    customer: Api,
    is_parked: bool,
    /// Whether the customer writes again before the agent takes it.
    customer_returns: bool,
}

pub struct Backlog {
    public: Api,
    staff: Api,
    chats: Vec<Chat>,
}

impl Backlog {
    pub fn new(plan: &Plan) -> Self {
        Self { public: Api::public(plan), staff: Api::staff(plan, ""), chats: Vec::new() }
    }

    fn next_number(&self) -> anyhow::Result<u32> {
        Ok(FIRST_IDEMPOTENCY_KEY + u32::try_from(self.chats.len())?)
    }

    /// An agent who does not poll is signed out, so each step signs in again.
    fn sign_in(&self) -> anyhow::Result<Api> {
        Ok(self.staff.with_key(&traffic::sign_in(&self.staff, "backlog", self.next_number()?)?))
    }

    /// Leaves two more conversations in each place.
    pub fn grow(&mut self) -> anyhow::Result<()> {
        let agent = self.sign_in()?;
        let body = json!({"service": "backlog", "nick": "Kim", "text": MESSAGES[0]});
        for (workbin, returns) in WORKBINS.into_iter().flat_map(|it| [(it, false), (it, true)]) {
            let Customer { session, token } =
                traffic::create_session(&self.public, self.next_number()?, &body)?;
            let customer = self.public.with_key(&token);
            let chat = Chat { session, customer, is_parked: workbin.is_some(), customer_returns: returns };
            if chat.is_parked {
                chat.pull(&agent, "take")?;
                let status = agent.get(&format!("/v1/sessions/{}", chat.session))?;
                let park = json!({"id": "park", "workbin": workbin, "after": status["seq"]});
                agent.act(&chat.session, "park", &park)?;
            }
            self.chats.push(chat);
        }
        Ok(())
    }

    /// The agent must find each conversation in the inbox, also after its customer returns, and answer it.
    pub fn check(&mut self, report: &mut Report) -> anyhow::Result<()> {
        eprintln!("--- find and answer {} parked and waiting conversations", self.chats.len());
        let agent = self.sign_in()?;
        expect_none(report, "backlog in the inbox", &retry_until_equal(|| self.inbox_mismatches(&agent))?);
        for chat in self.chats.iter_mut().filter(|chat| chat.customer_returns) {
            chat.customer.act(&chat.session, "messages", &json!({"id": "back", "text": MESSAGES[1]}))?;
            chat.is_parked = false;
        }
        expect_none(
            report,
            "backlog after customers return",
            &retry_until_equal(|| self.inbox_mismatches(&agent))?,
        );
        let failures = self.chats.iter().filter_map(|chat| chat.answer(&agent).err());
        expect_none(report, "answers to the backlog", &Vec::from_iter(failures.map(|it| format!("{it:#}"))));
        expect_none(report, "failed backlog requests", &[self.public.errors(), self.staff.errors()].concat());
        report.headline("parked and waiting", self.chats.len() as f64, "conversations");
        Ok(())
    }

    fn inbox_mismatches(&self, agent: &Api) -> anyhow::Result<Vec<String>> {
        agent.get("/v1/agents/me/events")?;
        let view = |name: &str| agent.listed_sessions(&format!("/v1/inbox?view={name}&limit=50"), "entries");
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
    fn pull(&self, agent: &Api, id: &str) -> anyhow::Result<()> {
        agent.get("/v1/agents/me/events")?;
        agent.act(&self.session, "pull", &json!({"id": id}))
    }

    fn answer(&self, agent: &Api) -> anyhow::Result<()> {
        self.pull(agent, "resume")?;
        agent.act(&self.session, "messages", &json!({"id": "answer", "text": MESSAGES[2]}))?;
        let page = self.customer.get(&format!("/v1/sessions/{}/events?from=0", self.session))?;
        let texts = items(&page["events"]).iter().map(|event| text(&event["text"]));
        let expected = MESSAGES.into_iter().filter(|it| self.customer_returns || *it != MESSAGES[1]);
        ensure!(texts.filter(|it| MESSAGES.contains(it)).eq(expected), "{} has {page}", self.session);
        Ok(())
    }
}
