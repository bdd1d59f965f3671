//! The client of `bench conversations`. It simulates one agent with a dedicated queue, and that agent's
//! customers. The customers arrive one after another.

use std::time::Duration;

use anyhow::bail;
use holdfast_testkit::api::{Api, Customer, field, items};
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::config::Config;
use holdfast_testkit::http;
use holdfast_testkit::wait::pause;
use serde_json::json;

use crate::load::center::PASSWORD;

const QUESTION: &str =
    "My order has not arrived yet, although the carrier says that it was delivered on Tuesday.";
const REPLY: &str =
    "The parcel is at the depot in your town, and the carrier delivers it again on Friday morning.";
const OFFER_POLLS_MAX: usize = 20;

/// Returns a configuration with a queue, a service and an agent for each client.
pub fn center_config(clients: usize, password_hash: &str, key_hash: &str) -> String {
    let mut config = Config::with_agents("main", password_hash);
    config.table("service_defaults", "leave_message = false\nask_rating = false");
    config.unit("Main").key("bench", &["supervisor"], key_hash);
    for number in 0..clients {
        let queue = format!("q{number}");
        config.queue(&queue, "").service(&format!("s{number}"), &queue, "limits.events_per_second = 0");
        config.account(&format!("a{number}"), "Agent", &["agent"], &format!("queues = ['{queue}']"));
    }
    config.text()
}

/// A client that acts as one agent and as that agent's current customer.
pub struct Client {
    number: usize,
    public: Api,
    agent: Api,
    conversations: usize,
}

impl Client {
    pub fn sign_in(number: usize, node: NodeSlot) -> anyhow::Result<Self> {
        let [public, staff] =
            [node.public(), node.staff()].map(|it| Api::retrying_busy(http::Client::new(it), ""));
        let agent = staff.with_key(&staff.sign_in(&format!("a{number}"), PASSWORD, Some("bench"), None)?);
        Ok(Self { number, public, agent, conversations: 0 })
    }

    /// Runs the given number of conversations in sequence. `think_time` is the pause before each step.
    pub fn run(&mut self, conversations: usize, think_time: Duration) -> anyhow::Result<()> {
        self.agent.post("/v1/agents/me/state", &json!({"state": "ready"}))?;
        (0..conversations).try_for_each(|_| self.converse(think_time))
    }

    fn converse(&mut self, think_time: Duration) -> anyhow::Result<()> {
        self.conversations += 1;
        let email = format!("kim.{}.{}@example.com", self.number, self.conversations);
        let contact = json!({"name": "Kim Lee", "email": email});
        let body = json!({"service": format!("s{}", self.number), "nick": "Kim", "contact": contact});
        let Customer { session, token } = self.public.create_session(&body, None)?;
        let (customer, agent) = (&self.public.with_key(&token), &self.agent);
        let path = |act: &str| format!("/v1/sessions/{session}/{act}");
        let mut steps = vec![(
            agent,
            format!("/v1/offers/{}/accept", self.wait_for_offer(&session)?),
            json!({"session": session}),
        )];
        for _ in 0..5 {
            steps.push((customer, path("messages"), json!({"text": QUESTION})));
            steps.push((agent, path("messages"), json!({"text": REPLY})));
        }
        steps.push((customer, path("close"), json!({})));
        steps.push((agent, path("conclude"), json!({"disposition": "solved"})));
        for (step, (party, path, mut body)) in steps.into_iter().enumerate() {
            pause(think_time);
            body["id"] = format!("{:016x}{step:016x}", self.conversations).into();
            party.post(&path, &body)?;
        }
        Ok(())
    }

    /// Waits until the conversation is offered to the agent, and returns the offer's reservation id.
    fn wait_for_offer(&self, session: &str) -> anyhow::Result<String> {
        let mut seq = 0;
        for _ in 0..OFFER_POLLS_MAX {
            let state = self.agent.get(&format!("/v1/agents/me/events?from={seq}&wait=5"))?;
            if let Some(offer) = items(&state["offers"]).iter().find(|offer| offer["session"] == session) {
                return field(offer, "reservation");
            }
            seq = state["seq"].as_u64().unwrap_or(seq);
        }
        bail!("conversation {session} was not offered")
    }
}
