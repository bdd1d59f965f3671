//! One seed: a node, and the random operations on it.

use std::collections::{BTreeMap, BTreeSet};
use std::future::ready;

use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

use super::is_minimal;
use super::lines::{self, OPERATIONS, RequestTemplate};
use super::mocks::{self, Mocks};
use super::oracle::{Conversation, Model, Reader, TABLE};
use super::variables::FilledRequest;
use crate::access::scene::{self, Response};
use crate::api::outbound::SECRET;
use crate::support::agent::{PASSWORD, PASSWORD_HASH};
use crate::support::http::{HttpRequest, http_request};
use crate::support::node::NodePlan;
use crate::support::wait::until;
use crate::support::{Agent, Node};

/// The name, role and unit of each account.
const ACCOUNTS: [[&str; 3]; 6] = [
    ["ann", "agent", "north"],
    ["ben", "agent", "north"],
    ["sue", "supervisor", "north"],
    ["sam", "supervisor", "south"],
    ["robot", "bot", "north"],
    ["ada", "admin", "north"],
];
const KEYS: &str = r#"
[key.observer]
roles = ["supervisor", "admin"]
units = ["north"]
key_sha256 = "acdee4a442ee519946e43f59f081abc40a8c13234502cf1310e87775c1b69209"
[key.crm]
roles = ["agent"]
units = ["north"]
key_sha256 = "82041d4c9ce2f862e13f9fc42d9abb05d3371408007fb1c934dfa9b761e1fa17"
"#;
const ACTORS: [&str; 8] = ["ann", "ann", "ann", "ben", "ben", "sue", "sue", "crm"];

pub struct Run {
    pub seed: u64,
    rng_state: u64,
    pub node: Node,
    pub mocks: Mocks,
    pub model: Model,
    pub tokens: BTreeMap<&'static str, String>,
    /// The addresses of the customers. An erased one is replaced.
    pub customer_addresses: Vec<String>,
    /// The conversation and the staff member of the last operation.
    pub current_session: Option<usize>,
    pub actor: &'static str,
    pub last_erasure: Option<String>,
    /// The text of the message that was redacted last.
    pub last_redacted: Option<String>,
    pub last_read_words: BTreeSet<usize>,
    /// The emails of marked senders, by their position in the mailbox, and how many the node has counted.
    pub diverted_emails: BTreeMap<usize, FilledRequest>,
    pub diversion_count: u64,
    pub outbound_checked: usize,
    pub outbound_before_scene: usize,
    /// Whether a scene is playing, in which no variable is random.
    pub is_scripted: bool,
    pub operations: Vec<String>,
    /// One example of each kind of leak.
    pub leaks: BTreeMap<String, String>,
    /// The lines and scenes that succeeded, and the cells that were seen.
    pub exercised: BTreeSet<String>,
    /// Why a line or scene last failed.
    pub failures: BTreeMap<String, String>,
}

impl Drop for Run {
    fn drop(&mut self) {
        if std::thread::panicking() || !self.leaks.is_empty() {
            println!("--- seed {}\n{}", self.seed, self.operations.join("\n"));
            self.leaks
                .iter()
                .for_each(|(kind, example)| println!("LEAK {kind}\n    seed {}, {example}", self.seed));
        }
    }
}

impl Run {
    pub async fn start(seed: u64) -> Self {
        let mocks = mocks::start().await;
        let file = if is_minimal(seed) { "minimal.toml" } else { "center.toml" };
        let mut center = lines::read(file).replace("{secret}", SECRET) + KEYS;
        for (name, url) in &mocks.urls {
            center = center.replace(&format!("{{{name}}}"), url);
        }
        for [name, role, unit] in ACCOUNTS {
            let queues = match role {
                "agent" => "'north'",
                "bot" if !is_minimal(seed) => "'robots'",
                _ => "",
            };
            center += &format!(
                "[agent.{name}]\nnick = '{name}'\nroles = ['{role}']\nunits = ['{unit}']\nqueues = [{queues}]\n\
                 capacity = 20\npassword_hash = '{PASSWORD_HASH}'\n"
            );
        }
        let node = NodePlan::new().center(&center).env("HOLDFAST_LOG__LEVEL", "trace").start().await;
        let key = |digit: &str| format!("hk_{}", digit.repeat(64));
        let mut tokens = BTreeMap::from([("observer", key("4")), ("crm", key("1"))]);
        for [name, ..] in ACCOUNTS {
            tokens.insert(name, Agent::sign_in(&node, name).await.token);
        }
        let mut model = Model::default();
        for credential in tokens.values().map(String::as_str).chain([PASSWORD]) {
            model.add_word(credential, "credential", 0);
        }
        Self {
            seed,
            rng_state: seed,
            node,
            mocks,
            model,
            tokens,
            customer_addresses: Vec::new(),
            current_session: None,
            actor: ACTORS[0],
            last_erasure: None,
            last_redacted: None,
            last_read_words: BTreeSet::new(),
            diverted_emails: BTreeMap::new(),
            diversion_count: 0,
            outbound_checked: 0,
            outbound_before_scene: 0,
            is_scripted: false,
            operations: Vec::new(),
            leaks: BTreeMap::new(),
            exercised: BTreeSet::new(),
            failures: BTreeMap::new(),
        }
    }

    pub fn random_below(&mut self, bound: usize) -> usize {
        self.rng_state = self.rng_state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.rng_state ^ (self.rng_state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % bound.max(1) as u64) as usize
    }

    pub fn pick<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        items.get(self.random_below(items.len())).cloned()
    }

    pub fn reader(name: &'static str) -> Reader {
        match name {
            "ann" | "ben" | "crm" => Reader::Agent(name),
            "robot" => Reader::BotAccount(name),
            "sue" | "observer" => Reader::Column("supervisor".to_owned()),
            _ => Reader::Column("others".to_owned()),
        }
    }

    pub fn add_leak(&mut self, kind: &str, example: &str) {
        let example = format!("after step {}: {example}", self.operations.len() - 1);
        self.leaks.entry(kind.to_owned()).or_insert(example);
    }

    pub fn applies(&self, line: &RequestTemplate, conversation: Option<usize>) -> bool {
        let tags = conversation.map_or(vec!["new"], |index| self.model.tags(index));
        line.tags().all(|tag| tags.contains(&tag))
    }

    /// Performs one operation, and reads what it may have changed. It usually stays with the last conversation
    /// and actor, so that longer chains of operations occur.
    pub async fn step(&mut self) {
        let (line, filled) = loop {
            let all = 0..self.model.conversations.len();
            let present: Vec<usize> =
                all.filter(|index| !self.model.conversations[*index].is_erased).collect();
            let stays = self.random_below(5) > 0;
            self.current_session =
                self.current_session.filter(|it| stays && present.contains(it)).or(self.pick(&present));
            let last_actor =
                self.current_session.and_then(|index| self.model.conversations[index].last_actor);
            self.actor =
                last_actor.filter(|_| self.random_below(5) > 0).or(self.pick(&ACTORS)).expect("an actor");
            let tags = self.current_session.map_or(vec!["new"], |index| self.model.tags(index));
            let possible =
                OPERATIONS.iter().filter(|it| it.tags().all(|tag| tag == "new" || tags.contains(&tag)));
            let possible = possible.filter(|it| !is_minimal(self.seed) || !it.has("not_minimal"));
            let weighted: Vec<&RequestTemplate> =
                possible.flat_map(|it| std::iter::repeat_n(it, it.weight())).collect();
            let line = self.pick(&weighted).expect("an operation");
            let conversation = self.current_session.filter(|_| !line.tags().eq(["new"]));
            if let Some(filled) = self.fill_in(line, conversation).await {
                break (line, filled);
            }
        };
        self.perform(line, filled).await;
        self.read_random_line().await;
    }

    /// Returns whether the node accepted the operation, and did not divert its email.
    pub async fn perform(&mut self, line: &RequestTemplate, mut filled: FilledRequest) -> bool {
        // An agent who has made no request for a minute is signed out, and cannot be consulted.
        if let Some(colleague) = &filled.colleague
            && self.is_scripted
            && line.request.url.ends_with("/consults")
        {
            Agent::sign_in(&self.node, colleague).await;
        }
        let (name, token, reader) = match line.request.token_or_rule.as_str() {
            "customer" => {
                let token =
                    filled.conversation.and_then(|index| self.model.conversations[index].token.clone());
                let reader = filled.conversation.map_or(Self::reader("anonymous"), Reader::TokenHolder);
                ("customer", token.unwrap_or_default(), reader)
            }
            "staff" => (self.actor, self.tokens[self.actor].clone(), Self::reader(self.actor)),
            _ => ("observer", self.tokens["observer"].clone(), Self::reader("observer")),
        };
        let call =
            filled.text.split(" | ").next().and_then(|call| call.split_once(' ')).unwrap_or_default().1;
        self.operations.push(format!("{:3} {name} {call}", self.operations.len()));
        filled.text += &format!(
            " | header idempotency-key disclosure-0123456789abcdef0123456789abcdef-{}",
            self.operations.len()
        );
        let response = self.send(&filled.text, &token).await;
        let mut outcome = format!(" -> {}", response.status);
        self.check_response(line, &filled.text, &reader, &response).await;
        let diversions = self.diversion_count;
        if response.status < 300 {
            let index = if line.request.listener == "mail" || filled.released_email.is_some() {
                self.apply_email(line, filled, name, &response).await
            } else {
                self.update_model(line, &filled, name, &response).await
            };
            outcome.extend(index.map(|index| format!(" in {}", self.model.conversations[index].session)));
        } else {
            outcome += &format!(" {:.200}", response.body);
        }
        self.operations.last_mut().expect("this operation").push_str(&outcome);
        self.read_after_step().await;
        response.status < 300 && self.diversion_count == diversions
    }

    /// Sends a line whose variables are filled in.
    pub async fn send(&self, text: &str, token: &str) -> Response {
        let mut request = lines::parse(text);
        if request.url.starts_with("/channels/") {
            let tag =
                hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, SECRET.as_bytes()), request.body.as_bytes());
            request =
                lines::parse(&format!("{text} | header x-hub-signature-256 sha256={}", STANDARD.encode(tag)));
        }
        let base = match request.listener.as_str() {
            "public" => self.node.public_url(),
            "staff" => self.node.staff_url(),
            "ops" => self.node.ops_url(),
            _ => return self.deliver(&request.body).await,
        };
        let url = base + &request.url;

        if request.method == "SOCKET" {
            scene::send_over_socket(&url, &request, token).await
        } else {
            scene::send_http(&url, &request, token).await
        }
    }

    pub fn observer_request(&self, method: &str, path: &str) -> HttpRequest {
        http_request(method, &format!("{}{path}", self.node.staff_url())).bearer(&self.tokens["observer"])
    }

    /// Updates the model after an accepted operation, and returns the conversation that has its words.
    pub async fn update_model(
        &mut self,
        line: &RequestTemplate,
        filled: &FilledRequest,
        name: &'static str,
        response: &Response,
    ) -> Option<usize> {
        let body: Value = serde_json::from_str(&response.body).unwrap_or_default();
        let effect = line.request.option("then").first().copied();
        if effect == Some("other_unit") {
            // The model has one unit, and now both know the address.
            self.model.forget_words(filled.address.as_ref()?);
            return None;
        }
        let is_on_channel = line.request.listener != "public" || line.request.url.starts_with("/channels/");
        let session = match body["session"].as_str() {
            Some(session) => session.to_owned(),
            None if name == "customer" && is_on_channel => self.receiving_session(filled).await,
            None => self.model.conversations[filled.conversation?].session.clone(),
        };
        let known = self.model.conversations.iter().position(|it| it.session == session);
        let index = known.unwrap_or(self.model.conversations.len());
        if known.is_none() {
            self.add_conversation(session, filled, name, effect == Some("forward")).await;
        }
        let conversation = &mut self.model.conversations[index];
        conversation.has_customer_written |= name == "customer";
        conversation.last_actor = ACTORS.contains(&name).then_some(name).or(conversation.last_actor);
        conversation.addresses.extend(filled.cc.clone());
        conversation
            .invited_agents
            .extend(filled.colleague.clone().filter(|_| !line.text.contains("mentions")));
        conversation.token = body["token"].as_str().map(str::to_owned).or(conversation.token.take());
        if name == "customer" && is_on_channel && !filled.is_unverified {
            let address = conversation.addresses[0].clone();
            self.model
                .words_in(&address)
                .into_iter()
                .for_each(|it| self.model.add_occurrence(it, "bound_argument", index));
        }
        for token in ["token", "invitation"].iter().filter_map(|name| body[name].as_str()) {
            self.model.add_word(token, "credential", self.operations.len());
        }
        for (word, content) in &filled.words {
            self.model.add_occurrence(*word, content, index);
        }
        match effect {
            None => {}
            Some("forward") => self.model_forward(filled, name, index).await,
            Some("copy_names") => self.model.copy_from_thread(filled.conversation?, index, |_, content| {
                (content == "name").then_some("name")
            }),
            Some("remove") => {
                filled.selected_words.iter().for_each(|word| self.model.redact(*word, index));
                self.last_redacted.clone_from(&filled.selected_text);
            }
            Some(kind @ ("erase_thread" | "erase_contact")) => {
                self.erase(index, kind == "erase_contact", &body).await
            }
            Some(other) => panic!("unknown effect {other}"),
        }
        self.refresh_state(index).await;
        self.current_session = Some(index);
        Some(index)
    }

    /// The conversation that received an email or a channel's message, according to the staff webhook.
    async fn receiving_session(&self, filled: &FilledRequest) -> String {
        let new = filled.words.iter().map(|(word, _)| &self.model.words[*word]);
        let step = new.clone().map(|word| word.step).max();
        let new: Vec<_> = new.filter(|word| Some(word.step) == step && word.content != "address").collect();
        until("the message's conversation", || {
            let state = self.mocks.state.lock();
            let mut events =
                state.sent[self.outbound_checked..].iter().filter(|sent| sent.path == "/staff-events");
            let event = events.find(|sent| new.iter().any(|word| sent.text.contains(&word.text)));
            let event = event.and_then(|sent| serde_json::from_str::<Value>(&sent.text).ok());
            ready(event.and_then(|event| event["data"]["session"].as_str().map(str::to_owned)))
        })
        .await
    }

    async fn add_conversation(
        &mut self,
        session: String,
        filled: &FilledRequest,
        name: &'static str,
        is_forward: bool,
    ) {
        let path = format!("/v1/records/{session}");
        let record = until("the link to a contact", || async {
            Some(self.observer_request("GET", &path).send().await.json())
                .filter(|record| record["contact_stamp"].is_string())
        })
        .await;
        let earlier = filled.conversation.map(|index| &self.model.conversations[index]);
        let same_thread = self.model.conversations.iter().find(|it| record["thread"] == it.thread());
        let source =
            if is_forward { filled.conversation } else { same_thread.and_then(|it| it.forwarded_from) };
        let address =
            filled.address.clone().or(earlier.map(|it| it.addresses[0].clone())).expect("an address");
        let index = self.model.conversations.len();
        let words = self.model.words_in(&address);
        let creator = Some(name).filter(|name| *name != "customer" && (is_forward || earlier.is_none()));
        let addresses = vec![address];
        self.model.conversations.push(Conversation {
            session,
            addresses,
            forwarded_from: source,
            creator,
            is_unverified: filled.is_unverified,
            ..Conversation::default()
        });
        words.into_iter().for_each(|word| self.model.add_occurrence(word, "address", index));
    }

    /// Copies what the customer could see, if the actor may change the source. Otherwise it is a leak.
    async fn model_forward(&mut self, filled: &FilledRequest, name: &str, copy: usize) {
        let source = filled.conversation.expect("a source");
        let was_writable = self.model.conversations[source].is_writable_by(name);
        self.refresh_state(source).await;
        if !(["sue", "crm"].contains(&name)
            || was_writable
            || self.model.conversations[source].is_writable_by(name))
        {
            return;
        }
        // The links in a file are for the customer alone, and notes for staff alone.
        let is_public = |content: &str| TABLE.allows(content, "agent") && TABLE.allows(content, "customer");
        self.model.copy_words(source, copy, |word, content| {
            (filled.selected_words.contains(&word) && is_public(content)).then_some("forward")
        });
        let is_author = |content: &str| ["name", "address"].contains(&content);
        self.model.copy_from_thread(source, copy, |_, content| is_author(content).then_some("forward"));
    }

    async fn erase(&mut self, index: usize, is_whole_contact: bool, request: &Value) {
        let id = request["id"].as_str().expect("an id");
        let path = format!("/v1/admin/erasures/{id}");
        until("the erasure", || async {
            (self.observer_request("GET", &path).send().await.ok_json()["status"] == "complete").then_some(())
        })
        .await;
        self.last_erasure = Some(id.to_owned());
        self.model.erase(index, is_whole_contact);
        self.check_mailbox();
        self.customer_addresses
            .retain(|address| !is_whole_contact || *address != self.model.conversations[index].addresses[0]);
    }

    /// Asks the node for a conversation's state. What it discloses about that state is the oracle's decision.
    pub async fn refresh_state(&mut self, index: usize) {
        if self.model.conversations[index].is_erased {
            return;
        }
        let session = &self.model.conversations[index].session;
        let get = async |path: String| self.observer_request("GET", &path).send().await.ok_json();
        let record = get(format!("/v1/records/{session}")).await;
        let page = get(format!("/v1/sessions/{session}/events?limit=500")).await;
        let conversation = &mut self.model.conversations[index];
        conversation.events = page["events"].as_array().expect("events").clone();
        if record["state"] != "offline" {
            conversation.agents.clear();
        }
        if record["state"] == "closed" {
            conversation.invited_agents.clear();
        } else {
            let events = &conversation.events;
            let has_left =
                |party: &Value| events.iter().any(|it| it["type"] == "left" && it["party"] == party["party"]);
            let parties = events.iter().filter(|it| it["type"] == "joined").map(|it| &it["party"]);
            let agents = parties.filter(|party| !has_left(party)).map(|party| &party["agent"]);
            let agents = agents.chain([&record["inbox"]["assignee"]]).filter_map(Value::as_str);
            conversation.agents.extend(agents.map(str::to_owned));
        }
        conversation.record = record;
        self.model.move_cc(index);
    }
}
