//! Seeded random work in the inbox. Once writes settle, each list has exactly the conversations that their
//! owners say belong in it, no head holds removed text, and nothing reaches a customer or another unit.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::{Audience, Seq, SessionId};
use holdfast_domain::session::event::{Actor, EventKind};
use holdfast_shard_api::Principal;
use holdfast_shard_api::messaging::inbound::{InboundAck, InboundEvent, InboundKind, InboundMessage};
use holdfast_store::rows::Table;
use serde_json::{Value, json};

use super::super::cluster::Cluster;
use super::super::{call, text};
use super::try_call;
use crate::support::node::API_KEY;

const AGENTS: [&str; 3] = ["a0", "a1", "a2"];

/// A customer's current conversation and latest message, whose text is also its id.
struct Thread {
    session: SessionId,
    message: String,
}

struct World {
    cluster: Cluster,
    rng_state: u64,
    tokens: Vec<String>,
    threads: BTreeMap<usize, Thread>,
    sessions: BTreeSet<SessionId>,
    /// Texts that no head may hold.
    hidden_texts: Vec<String>,
    /// The acts that succeeded and the views that had entries.
    coverage: BTreeSet<String>,
}

impl World {
    async fn start(seed: u64) -> Self {
        let cluster = Cluster::with_team(3).await;
        let mut tokens = Vec::new();
        cluster.copy_parked().await;
        for agent in AGENTS.into_iter().chain(["far"]) {
            tokens.push(cluster.token_of(agent).await);
        }
        let (threads, sessions, hidden, covered) = Default::default();
        Self { cluster, rng_state: seed, tokens, threads, sessions, hidden_texts: hidden, coverage: covered }
    }

    fn random_below(&mut self, bound: usize) -> usize {
        self.rng_state = self.rng_state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        usize::try_from(self.rng_state >> 33).expect("31 bits") % bound
    }

    async fn receive(&self, customer: usize, id: &str, kind: InboundKind) -> Option<SessionId> {
        let event = InboundEvent {
            addresses: vec![format!("customer{customer}")],
            provider_id: id.to_owned(),
            sent_at: None,
            nick: Some("Kim".into()),
            reply_facts: BTreeMap::new(),
            data: BTreeMap::from([("customer.subject".to_owned(), "My  order".to_owned())]),
            kind,
        };
        let result = self.cluster.nodes[2].router.receive("partner", event).await.expect("an acknowledgment");
        if let InboundAck::Stored(session) = result { session } else { None }
    }

    async fn write(&mut self, customer: usize, message: &str) -> SessionId {
        let kind = InboundKind::Message(InboundMessage { text: message.into(), ..InboundMessage::default() });
        let session = self.receive(customer, message, kind).await.expect("a conversation");
        self.threads.insert(customer, Thread { session, message: message.into() });
        self.sessions.insert(session);
        session
    }

    /// Returns the number of the event, unless the act is rejected.
    async fn act(&mut self, token: &str, session: SessionId, act: &str, body: Value) -> Option<u64> {
        let path = format!("/v1/sessions/{session}/{act}");
        let (status, response) = try_call(&self.cluster.nodes[0].staff, &path, token, body).await;
        assert!(status < 500, "{path}: {response}");
        self.coverage.extend(act.rsplit('/').next().filter(|_| status < 300).map(str::to_owned));
        (status < 300).then(|| serde_json::from_str::<Value>(&response).ok()?["seq"].as_u64().or(Some(0)))?
    }

    /// The number of the last event. Checks that the inbox's events are for staff only.
    async fn last_seq(&self, session: SessionId) -> u64 {
        let principal =
            Principal { by: Actor::System, roles: Vec::new(), units: Vec::new(), is_in_background: false };
        let page = self.cluster.nodes[0].router.page(principal, session, Seq(0), 500).await.expect("events");
        for event in &page.events {
            let is_internal = matches!(
                event.kind,
                EventKind::InboxChanged(_) | EventKind::Seen(_) | EventKind::Note { .. }
            );
            assert!(!is_internal || event.audience == Audience::Staff, "{event:?}");
        }
        page.events.last().expect("an event").seq.0
    }

    async fn step(&mut self, word: String) {
        let customer = self.random_below(6);
        let agent = self.random_below(3);
        let other = AGENTS[self.random_below(3)];
        let choice = self.random_below(14);
        let Some(thread) = self.threads.get(&customer).filter(|_| choice > 2) else {
            self.write(customer, &word).await;
            return;
        };
        let session = thread.session;
        let target = thread.message.clone();
        let token = self.tokens[agent].clone();
        let after = self.last_seq(session).await;
        let queue = ["sales", "support"][self.random_below(2)];
        let (act, body) = match choice {
            3 => ("pull", json!({})),
            4 => ("transfer", json!({"agent": other})),
            5 | 6 => ("transfer", json!({"queue": queue})),
            7 => ("park", json!({"after": after})),
            8 => ("conclude", json!({"after": after, "dismiss": true})),
            9 => ("notes", json!({"text": word, "mentions": [other]})),
            10 => ("seen", json!({"after": after})),
            11 => {
                self.hidden_texts.push(target.clone());
                let edit =
                    InboundKind::Edit { target: target.clone(), text: "Edited".into(), revision: None };
                let kind = if agent == 0 { edit } else { InboundKind::Unsend { target } };
                self.receive(customer, &word, kind).await;
                return;
            }
            _ => ("messages", json!({"text": word})),
        };
        let Some(seq) = self.act(&token, session, act, body).await else { return };
        let (token, removal) = if agent == 0 { (token.as_str(), "retract") } else { (API_KEY, "redact") };
        let removal = format!("messages/{seq}/{removal}");
        if act == "notes" || choice == 13 && self.act(token, session, &removal, json!({})).await.is_some() {
            self.hidden_texts.push(word);
        }
    }

    async fn check_view(
        &mut self,
        agent: usize,
        view: &str,
        rows: &[Value],
        belongs: impl Fn(&Value) -> bool,
    ) {
        let mut listed = self.cluster.inbox_view(&self.tokens[agent], &format!("{view}&limit=2")).await;
        let mut expected: Vec<Value> = rows.iter().filter(|row| belongs(row)).cloned().collect();
        listed.sort_by_key(|row| text(&row["session"]));
        expected.sort_by_key(|row| text(&row["session"]));
        assert_eq!(listed, expected, "{view} of a{agent}");
        self.coverage.extend((!listed.is_empty()).then(|| view.to_owned()));
    }

    /// Counts come first, because a page would delete outdated rows.
    async fn check(&mut self, agent: usize) {
        let staff = self.cluster.nodes[1].staff.clone();
        let token = self.tokens[agent].clone();
        let name = AGENTS[agent];
        let queue = if agent == 1 { "sales" } else { "support" };
        let mut rows = Vec::new();
        for session in &self.sessions {
            let path = format!("/v1/inbox/{session}");
            rows.push(call(&staff, &path, &token, Value::Null).await);
            assert_eq!(try_call(&staff, &path, &self.tokens[3], Value::Null).await.0, 404);
        }
        let is_unattended = |row: &Value| row["inbox"]["unattended"] == true && row["queue"] == queue;
        let is_assigned = |row: &Value| row["status"] == "open" && row["agent"] == name;
        let count = |belongs: &dyn Fn(&Value) -> bool| rows.iter().filter(|row| belongs(row)).count();
        let counts = call(&staff, "/v1/inbox/counts", &token, Value::Null).await;
        assert_eq!(counts["open"], count(&|row| row["status"] == "open"));
        assert_eq!(counts["snoozed"], count(&|row| row["status"] == "parked"));
        assert_eq!(json!(counts["agents"][0]["open"].as_u64().unwrap_or(0)), count(&is_assigned));
        assert_eq!(call(&staff, "/v1/board", &token, Value::Null).await["unattended"], count(&is_unattended));
        self.check_view(agent, "mine", &rows, |row| is_assigned(row) || row["mentioned"] == true).await;
        self.check_view(agent, "unattended", &rows, is_unattended).await;
        for view in ["open", "parked"] {
            self.check_view(agent, view, &rows, |row| row["status"] == view).await;
        }
        for view in ["mine&agent=a0", "unattended&queue=support", "open", "parked", "all"] {
            self.check_view(3, view, &rows, |_| false).await;
        }
        self.check_heads();
    }

    fn check_heads(&self) {
        for (_, head) in self.cluster.store.inner.table(Table::RecordHeads).values() {
            let head = String::from_utf8_lossy(head);
            assert_eq!(self.hidden_texts.iter().find(|word| head.contains(word.as_str())), None);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn lists_agree_with_owners_and_heads_hold_no_removed_text() {
    let mut covered = BTreeSet::new();
    for seed in [1, 2] {
        let mut world = World::start(seed).await;
        for round in 0..10 {
            println!("seed {seed}, round {round}");
            for step in 0..10 {
                let began = tokio::time::Instant::now();
                world.step(format!("Is parcel p{round}x{step} late?")).await;
                // A redaction takes a second. All steps must start at multiples of the interval below.
                let seconds = began.elapsed().as_secs();
                world.cluster.advance_ms((seconds.next_multiple_of(7) - seconds) * 1_000).await;
            }
            // No timer is a multiple of this, so none fires during the check.
            world.cluster.advance_ms(7_000).await;
            world.check(round % 3).await;
        }
        covered.extend(world.coverage);
    }
    let expected = "pull transfer park conclude notes seen messages redact mine unattended open parked";
    assert!(expected.split(' ').all(|name| covered.contains(name)), "{covered:?}");
}

#[tokio::test(start_paused = true)]
async fn a_preview_is_short_and_outlasts_dormancy_but_not_an_erasure() {
    let mut world = World::start(0).await;
    let session = world.write(0, &format!("Where is\nmy parcel? {}", "ü".repeat(110))).await;
    world.write(0, "kim@example.com").await;
    world.cluster.advance_ms(180_000).await;
    let token = world.cluster.token_of("a0").await;
    world.act(&token, session, "pull", json!({})).await.expect("it is taken");
    world.cluster.advance_ms(1_000).await;
    let rows = world.cluster.inbox_view(&token, "mine").await;
    let preview = json!({"text": format!("Where is my parcel? {}", "ü".repeat(100)), "from_customer": true});
    assert_eq!((&rows[0]["preview"], &rows[0]["subject"]), (&preview, &json!("My order")));
    let cluster = &world.cluster;
    let staff = &world.cluster.nodes[0].staff;
    call(staff, &format!("/v1/records?through={session}"), &token, Value::Null).await;

    let body = json!({"text": "Please check", "mentions": ["a1"]});
    call(staff, &format!("/v1/sessions/{session}/notes"), &token, body).await;
    let body = json!({"session": session.to_string(), "reference": "case-1", "confirmed_count": 1});
    call(staff, "/v1/admin/erasures", API_KEY, body).await;
    let heads = cluster.nodes[0].router.contacts();
    let is_erased =
        async || heads.stored_head_and_link(session).await.expect("a head").0.is_some_and(|it| it.erased);
    cluster.clock.wait_until("the erasure", is_erased).await;
    let rows = cluster.store.inner.table(Table::Workbins);
    assert!(rows.keys().all(|(_, key)| key.windows(16).all(|bytes| bytes != session.0)));
    world.hidden_texts.extend(["my parcel", "My order", "Kim"].map(str::to_owned));
    world.check_heads();
}
