//! The client of `bench conversations`. It simulates one agent with a dedicated queue, and that agent's
//! customers. The customers arrive one after another.

use std::fmt::Write as _;
use std::time::Duration;

use anyhow::{Context as _, bail};
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::http;
use holdfast_testkit::wait::pause;
use serde_json::{Value, json};

use crate::bench::calls::call;
use crate::load::center::PASSWORD;

const QUESTION: &str =
    "My order has not arrived yet, although the carrier says that it was delivered on Tuesday.";
const REPLY: &str =
    "The parcel is at the depot in your town, and the carrier delivers it again on Friday morning.";
/// The maximum number of long polls while waiting for one offer.
const OFFER_POLLS: usize = 20;

/// Returns a configuration with a queue, a service and an agent for each client.
pub fn center(clients: usize, password_hash: &str, key_hash: &str) -> anyhow::Result<String> {
    let mut text = format!(
        "[service_defaults]\nleave_message = false\nask_rating = false\n\
         [unit.main]\ntitle = 'Main'\n[key.bench]\nroles = ['supervisor']\nunits = ['main']\nkey_sha256 = '{key_hash}'\n"
    );
    for number in 0..clients {
        writeln!(
            text,
            "[queue.q{number}]\nunit = 'main'\n[service.s{number}]\nunit = 'main'\nqueue = 'q{number}'\n\
             limits.events_per_second = 0\n[agent.a{number}]\nnick = 'Agent'\nunits = ['main']\n\
             roles = ['agent']\nqueues = ['q{number}']\npassword_hash = '{password_hash}'"
        )?;
    }
    Ok(text)
}

fn text<'a>(value: &'a Value, field: &str) -> anyhow::Result<&'a str> {
    value[field].as_str().with_context(|| format!("the response has no `{field}`"))
}

/// A client that acts as one agent and as that agent's current customer.
pub struct Client {
    number: usize,
    public: http::Client,
    staff: http::Client,
    token: String,
    conversations: usize,
}

impl Client {
    /// Signs the agent in at a node.
    pub fn sign_in(number: usize, node: NodeSlot) -> anyhow::Result<Self> {
        let public = http::Client::new(node.public());
        let staff = http::Client::new(node.staff());
        let body = json!({"agent": format!("a{number}"), "password": PASSWORD, "device": "bench"});
        let token = text(&call(&staff, "/v1/sign-in", None, Some(body))?, "token")?.to_owned();
        Ok(Self { number, public, staff, token, conversations: 0 })
    }

    /// Runs the given number of conversations in sequence. `think` is the pause before each step.
    pub fn run(&mut self, conversations: usize, think: Duration) -> anyhow::Result<()> {
        call(&self.staff, "/v1/agents/me/state", Some(&self.token), Some(json!({"state": "ready"})))?;
        (0..conversations).try_for_each(|_| self.converse(think))
    }

    fn converse(&mut self, think: Duration) -> anyhow::Result<()> {
        self.conversations += 1;
        let email = format!("kim.{}.{}@example.com", self.number, self.conversations);
        let contact = json!({"name": "Kim Lee", "email": email});
        let body = json!({"service": format!("s{}", self.number), "nick": "Kim", "contact": contact});
        let chat = call(&self.public, "/v1/sessions", None, Some(body))?;
        let session = text(&chat, "session")?;
        let customer = (&self.public, text(&chat, "token")?);
        let agent = (&self.staff, self.token.as_str());
        let path = |act: &str| format!("/v1/sessions/{session}/{act}");
        let mut steps =
            vec![(agent, format!("/v1/offers/{}/accept", self.offer(session)?), json!({"session": session}))];
        for _ in 0..5 {
            steps.push((customer, path("messages"), json!({"text": QUESTION})));
            steps.push((agent, path("messages"), json!({"text": REPLY})));
        }
        steps.push((customer, path("close"), json!({})));
        steps.push((agent, path("conclude"), json!({"disposition": "solved"})));
        for (step, ((listener, token), path, mut body)) in steps.into_iter().enumerate() {
            pause(think);
            body["id"] = format!("{:016x}{step:016x}", self.conversations).into();
            call(listener, &path, Some(token), Some(body))?;
        }
        Ok(())
    }

    /// Waits until the conversation is offered to the agent, and returns the offer's reservation id.
    fn offer(&self, session: &str) -> anyhow::Result<String> {
        let mut seq = 0;
        for _ in 0..OFFER_POLLS {
            let state = call(
                &self.staff,
                &format!("/v1/agents/me/events?from={seq}&wait=5"),
                Some(&self.token),
                None,
            )?;
            let mut offers = state["offers"].as_array().into_iter().flatten();
            if let Some(offer) = offers.find(|offer| offer["session"] == session) {
                return Ok(text(offer, "reservation")?.to_owned());
            }
            seq = state["seq"].as_u64().unwrap_or(seq);
        }
        bail!("conversation {session} was not offered")
    }
}
