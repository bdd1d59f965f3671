//! Budgets for heap allocations, which stand in for CPU time: unlike it, they do not depend on the machine. Three
//! nodes and their clients share one thread and a paused clock, so a send counts the same in every run. The
//! other counts vary by about 100 a minute, and their budgets allow for that.
//!
//! The demo's configuration leaves optional features off, so these budgets also show that those cost nothing.

use std::io;

use futures_util::{SinkExt as _, StreamExt as _};
use serde_json::json;
use tokio::io::DuplexStream;
use tokio::runtime::Runtime;
use tokio_tungstenite::tungstenite::Message;

use super::cluster::Cluster;
use super::{NEWEST_LEVELS, call, text};
use crate::support::node::center;
use crate::support::socket;

/// A customer's message through each of the three nodes, with its delivery to a socket on each. Unlike a single
/// path, that sum does not depend on which node owns the conversation.
const ALLOCATIONS_PER_SEND: u64 = 770;
/// A routed conversation of ten messages, with its statistics, its contact and its archiving.
const ALLOCATIONS_PER_SESSION: u64 = 10_500;
/// A minute of a signed-in agent with an open socket.
const ALLOCATIONS_PER_IDLE_MINUTE: u64 = 410;

const SENDS: usize = 21;
const CONVERSATIONS: u64 = 5;
const DESKS: u64 = 20;
const MINUTE_MS: u64 = 60_000;

/// A listener with one connection in memory. The paused clock would run ahead of a real socket.
struct InMemoryListener(Option<DuplexStream>);

impl axum::serve::Listener for InMemoryListener {
    type Io = DuplexStream;
    type Addr = ();

    async fn accept(&mut self) -> (DuplexStream, ()) {
        match self.0.take() {
            Some(stream) => (stream, ()),
            None => std::future::pending().await,
        }
    }

    fn local_addr(&self) -> io::Result<()> {
        Ok(())
    }
}

struct Meter {
    cluster: Cluster,
    runtime: Runtime,
}

impl Meter {
    fn start() -> Self {
        let mut builder = tokio::runtime::Builder::new_current_thread();
        let runtime = builder.enable_time().start_paused(true).build().expect("a runtime");
        Self { cluster: runtime.block_on(Cluster::start(NEWEST_LEVELS)), runtime }
    }

    fn count_allocations(&self, work: impl Future) -> u64 {
        allocation_counter::measure(|| drop(self.runtime.block_on(work))).count_total
    }

    /// Signs an agent in, and opens a socket that discards what it receives. Returns the token.
    #[expect(clippy::disallowed_methods, reason = "the tasks end with the test's runtime")]
    fn open_desk(&self, agent: &str, node: usize) -> String {
        self.runtime.block_on(async {
            let token = self.cluster.sign_in_as(agent).await;
            let (client, server) = tokio::io::duplex(1 << 16);
            let routes = self.cluster.nodes[node].staff.clone();
            tokio::spawn(axum::serve(InMemoryListener(Some(server)), routes).into_future());
            let request = socket::upgrade_request("http://node/v1/agents/me/ws?watches=0", &token);
            let (mut desk, _) = tokio_tungstenite::client_async(request, client).await.expect("a socket");
            desk.send(Message::text(r#"{"op":"state","state":"ready"}"#)).await.expect("an open socket");
            tokio::spawn(async move { while let Some(Ok(_)) = desk.next().await {} });
            token
        })
    }
}

/// A count far below its budget fails too, because the slack would hide the next regression.
#[track_caller]
fn assert_within(name: &str, counted: u64, budget: u64) {
    println!("{name}: {counted} allocations");
    assert!(counted <= budget, "{name} takes {counted} allocations; the budget is {budget}");
    assert!(counted >= budget * 8 / 10, "{name} takes only {counted} allocations; lower its budget");
}

#[test]
fn a_send_stays_within_its_allocations() {
    let meter = Meter::start();
    let cluster = &meter.cluster;
    let [agent, ..] = [0, 1, 2].map(|node| meter.open_desk("ann", node));
    let public = &cluster.nodes[2].public;
    let chat = meter.runtime.block_on(async {
        let chat = call(public, "/v1/sessions", "", json!({"service": "support", "nick": "Kim"})).await;
        let session = text(&chat["session"]);
        let accept = cluster.offer_path(&agent, &session).await;
        call(&cluster.nodes[0].staff, &accept, &agent, json!({"id": "accept", "session": session})).await;
        chat
    });
    let path = format!("/v1/sessions/{}/messages", text(&chat["session"]));
    let token = text(&chat["token"]);
    let send = |node: usize, number: usize| {
        // A party may send only so many messages a second.
        meter.runtime.block_on(cluster.advance_ms(100));
        let body = json!({"id": format!("m{node}-{number:02}"), "text": "Where is my order?"});
        meter.count_allocations(async {
            call(&cluster.nodes[node].public, &path, &token, body).await;
            cluster.advance_ms(1).await;
        })
    };
    // The minimum omits the sends during which a buffer grew or a background job ran.
    let least = |node: usize| (0..SENDS).map(|number| send(node, number)).min().unwrap_or_default();
    assert_within("SEND", (0..3).map(least).sum(), ALLOCATIONS_PER_SEND);
}

#[test]
fn a_conversation_stays_within_its_allocations() {
    let meter = Meter::start();
    let cluster = &meter.cluster;
    let agent = meter.open_desk("ann", 0);
    meter.count_allocations(cluster.advance_ms(MINUTE_MS));
    let idle = meter.count_allocations(cluster.advance_ms(MINUTE_MS));
    let busy_minute = async || {
        let conversations = async {
            for _ in 0..CONVERSATIONS {
                cluster.run_session(&agent, "support", 0).await;
            }
        };
        tokio::join!(conversations, cluster.advance_ms(MINUTE_MS));
    };
    // The first round fills caches.
    meter.count_allocations(busy_minute());
    assert_within(
        "CONVERSATION",
        (meter.count_allocations(busy_minute()) - idle) / CONVERSATIONS,
        ALLOCATIONS_PER_SESSION,
    );
}

#[test]
fn an_idle_desk_stays_within_its_allocations() {
    let meter = Meter::start();
    let cluster = &meter.cluster;
    let mut config = center();
    let (_, ann) = config.split_once("[agent.ann]").expect("the demo's agent");
    let ann = ann.split("\n[").next().unwrap_or_default().to_owned();
    config.extend((0..DESKS).map(|number| format!("\n[agent.desk{number}]{ann}")));
    meter.runtime.block_on(cluster.nodes[0].router.apply_center(1, config)).expect("a valid configuration");
    meter.count_allocations(cluster.advance_ms(MINUTE_MS));
    let empty = meter.count_allocations(cluster.advance_ms(MINUTE_MS));
    for number in 0..DESKS {
        meter.open_desk(&format!("desk{number}"), 0);
    }
    meter.count_allocations(cluster.advance_ms(MINUTE_MS));
    assert_within(
        "IDLE_DESK",
        (meter.count_allocations(cluster.advance_ms(MINUTE_MS)) - empty) / DESKS,
        ALLOCATIONS_PER_IDLE_MINUTE,
    );
}
