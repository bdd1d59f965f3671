//! One conversation, in which a customer asks the bot for one action, and a supervisor decides it.

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, Customer, items, text};
use holdfast_testkit::cluster::control::Cluster;
use serde_json::{Value, json};

use super::STEP_WAIT;
use super::shop::{HoldPoint, Shop};
use super::verdict::Evidence;
use crate::drill::observe::owners::session_shard;
use crate::load::center::PASSWORD;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Write,
    Idempotent,
    /// A write whose MCP tool reports an error after its effect.
    Failing,
    /// A write that the customer declines.
    Unconfirmed,
    /// A write that the supervisor declines.
    Unapproved,
    /// A write that is open in a backup, and runs before the backup is restored.
    Restored,
}

/// Both retry at the next node.
pub struct Clients {
    public: Api,
    supervisor: Api,
}

impl Clients {
    pub fn sign_in(cluster: &Cluster) -> anyhow::Result<Self> {
        let staff = Api::staff(&cluster.plan, "");
        let supervisor = staff.with_key(&staff.sign_in("sue", PASSWORD, Some("drill"), None)?);
        Ok(Self { public: Api::public(&cluster.plan), supervisor })
    }
}

pub struct Order {
    pub number: u32,
    kind: Kind,
    session: String,
    customer: Api,
}

impl Order {
    /// Creates conversations until one is in a wanted shard.
    pub fn open(
        clients: &Clients,
        shop: &Shop,
        kind: Kind,
        is_wanted: impl Fn(usize) -> bool,
    ) -> anyhow::Result<Self> {
        loop {
            let Customer { session, token } =
                clients.public.create_session(&json!({"service": "shop", "nick": "Cleo"}), None)?;
            let customer = clients.public.with_key(&token);
            if is_wanted(session_shard(&session).context("an invalid session id")?) {
                return Ok(Self { number: shop.new_order(), kind, session, customer });
            }
            customer.act(&session, "close", &json!({"id": "close"}))?;
        }
    }

    /// Takes the action from the customer's wish to its end.
    pub fn run(&self, clients: &Clients, shop: &Shop) -> anyhow::Result<()> {
        let steps = || {
            let proposal = self.propose(clients)?;
            shop.wait_to_pass(self.number, HoldPoint::Confirmation);
            self.confirm()?;
            if self.kind != Kind::Unconfirmed {
                shop.wait_to_pass(self.number, HoldPoint::Approval);
                let (status, body) = self.decide(clients, shop, proposal)?;
                ensure!(status == 200, "the decision failed: {status} {body}");
            }
            self.wait_for_step(clients, "ended")?;
            // The drill's conversations would otherwise fill the queue.
            self.customer.act(&self.session, "close", &json!({"id": "close"}))
        };
        let result = steps().with_context(|| format!("order {} in {}", self.number, self.session));
        shop.note_ended(self.number);
        result
    }

    /// Returns the proposal's seq.
    pub fn propose(&self, clients: &Clients) -> anyhow::Result<u64> {
        let action = match self.kind {
            Kind::Idempotent => "credit",
            Kind::Failing => "payout",
            Kind::Write | Kind::Unconfirmed | Kind::Unapproved | Kind::Restored => "refund",
        };
        self.send_message("wish", &format!("{action} {}", self.number))?;
        self.wait_for_step(clients, "proposed")
    }

    pub fn confirm(&self) -> anyhow::Result<()> {
        // `after` shows that the customer has read the question. An owner that has just thawed may not have it.
        let after = STEP_WAIT.until("the question", || {
            let page = self.customer.get(&format!("/v1/sessions/{}/events?from=0", self.session))?;
            let has_question = items(&page["events"]).iter().any(|event| event["content"].is_object());
            Ok(has_question.then(|| page["next"].clone()))
        })?;
        let answer = if self.kind == Kind::Unconfirmed { "No" } else { "Yes" };
        let body = json!({"id": "answer", "text": answer, "after": after});
        self.customer.act(&self.session, "messages", &body)
    }

    /// Approves or declines, and returns the response.
    pub fn decide(&self, clients: &Clients, shop: &Shop, proposal: u64) -> anyhow::Result<(u16, Value)> {
        let decision = if self.kind == Kind::Unapproved { "decline" } else { "approve" };
        if self.kind != Kind::Unapproved {
            shop.note_agreed(self.number);
        }
        let path = format!("/v1/sessions/{}/actions/{proposal}/{decision}", self.session);
        clients.supervisor.request(&path, Some(&json!({"id": "decision"})))
    }

    fn send_message(&self, id: &str, message: &str) -> anyhow::Result<()> {
        self.customer.act(&self.session, "messages", &json!({"id": id, "text": message}))
    }

    /// Waits for a step of the action, and returns its seq.
    pub fn wait_for_step(&self, clients: &Clients, step: &str) -> anyhow::Result<u64> {
        let mut from = 0;
        STEP_WAIT.until(&format!("the step `{step}`"), || {
            let page = clients
                .supervisor
                .get(&format!("/v1/sessions/{}/events?from={from}&wait=5", self.session))?;
            from = page["next"].as_u64().context("a page of events has no `next`")?;
            let found = items(&page["events"])
                .iter()
                .find(|event| event["type"] == "action" && event["step"] == step);
            Ok(found.and_then(|event| event["seq"].as_u64()))
        })
    }

    pub fn evidence(&self, clients: &Clients) -> anyhow::Result<Evidence> {
        let transcript = clients.supervisor.transcript(&self.session)?;
        let events = transcript.iter().filter(|event| event["type"] == "action");
        let name = |event: &Value| match event["outcome"].as_str() {
            Some(outcome) => format!("{outcome}:{}", text(&event["why"])),
            None => text(&event["step"]).to_owned(),
        };
        let steps = events.map(name).collect::<Vec<_>>().join(" ");
        Ok(Evidence { number: self.number, kind: self.kind, steps, requests: Vec::new() })
    }
}
