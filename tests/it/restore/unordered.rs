//! Backups whose tables and servers are copied at different times, as Medusa's are (rules B7 to B9).

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use holdfast_base::types::{JournalId, Time};
use holdfast_runtime::Runtime as _;
use holdfast_runtime::paused::PausedClock;
use holdfast_shard::restore::{Reconciler, journal_of};
use holdfast_store::rows::doubles::{FaultyRows, MemoryRows};
use holdfast_store::rows::{Mutation, Rows, Table};
use holdfast_store::status::{StatusCell, StoreStatus};
use serde_json::{Value, json};

use super::story::{chat_with_message, place_hold, text};
use super::{LOG_DIR, LOG_VARIABLE, expect_command};
use crate::cost::call;
use crate::support::in_process::InProcess;
use crate::support::node::{API_KEY, NodePlan, center};

const START: Time = Time(1_781_703_000_000);
const TABLES: &str = r#"
[service.inbox]
unit = "demo"
queue = "support"
async = true
[workbin.returns]
unit = "demo"
"#;

/// A node on a simulated clock. A chat is the response to its creation.
struct SimulatedNode {
    clock: Arc<PausedClock>,
    node: InProcess,
    public: Router,
    staff: Router,
}

impl SimulatedNode {
    async fn start(clock: &Arc<PausedClock>, rows: Arc<dyn Rows>) -> Self {
        let node = InProcess::start_on(clock.clone(), rows).await;
        let api = node.api();
        let router = node.shards.router.clone();
        if router.center().version == 0 {
            router.apply_center(0, center() + TABLES).await.expect("a configuration");
        }
        Self {
            clock: clock.clone(),
            node,
            public: holdfast_api::public_router(api.clone()),
            staff: holdfast_api::staff_router(api, router, &[]),
        }
    }

    async fn advance_secs(&self, seconds: u64) {
        self.clock.sleep(Duration::from_secs(seconds)).await;
    }

    async fn stop(self) {
        self.node.shards.stop(Duration::from_secs(5)).await;
    }

    async fn pause_for_backup(&self) {
        let ops = holdfast_api::admin_router(self.node.api(), self.node.shards.router.clone());
        call(&ops, "/v1/admin/store/backup-pause", API_KEY, json!({"expires": "3m"})).await;
    }

    async fn open(&self) -> Value {
        let chat = call(&self.public, "/v1/sessions", "", json!({"service": "inbox", "nick": "Cleo"})).await;
        self.send(&chat, "aardvark").await;
        chat
    }

    async fn send(&self, chat: &Value, word: &str) {
        call(
            &self.public,
            &path(chat, "/messages"),
            &text(&chat["token"]),
            json!({"id": word, "text": word}),
        )
        .await;
    }

    async fn act(&self, chat: &Value, act: &str, body: Value) -> Value {
        call(&self.staff, &path(chat, act), API_KEY, body).await
    }

    /// Parks the chat, and lets it become dormant, which writes a checkpoint.
    async fn park(&self, chat: &Value) {
        self.act(chat, "/park", json!({"workbin": "returns", "due": "2026-06-18T13:30:00Z"})).await;
        self.advance_secs(40).await;
    }

    async fn sign_in(&self) -> String {
        let body = json!({"agent": "ann", "password": "holdfast-demo", "device": "desk"});
        text(&call(&self.staff, "/v1/sign-in", "", body).await["token"])
    }

    /// The chat has its first message, is in the workbin if it is parked, and can be continued and archived.
    async fn assert_intact(&self, chat: &Value) {
        let listed = call(&self.staff, "/v1/workbins/returns", API_KEY, Value::Null).await.to_string();
        let session = text(&chat["session"]);
        let events = self.act(chat, "/events", Value::Null).await.to_string();
        let count = |kind: &str| events.matches(&format!(r#""type":"{kind}""#)).count();
        assert_eq!(listed.contains(&session), count("parked") > count("unparked"), "{events} {listed}");
        let is_open = count("closed") == 0;
        if is_open {
            self.send(chat, "zebra").await;
            self.act(chat, "/close", json!({})).await;
        }
        self.advance_secs(2).await;
        let record = call(&self.staff, &format!("/v1/records/{session}/transcript"), API_KEY, Value::Null)
            .await
            .to_string();
        assert!(record.contains("aardvark") && record.contains("zebra") == is_open, "{record}");
    }
}

fn path(chat: &Value, rest: &str) -> String {
    format!("/v1/sessions/{}{rest}", text(&chat["session"]))
}

fn journals(store: &MemoryRows) -> BTreeSet<JournalId> {
    let of =
        |table| store.table(table).into_keys().map(move |key| journal_of(table, &key.0).expect("a journal"));
    of(Table::Heads).chain(of(Table::Journal)).collect()
}

fn table_of(mutation: &Mutation) -> Table {
    let (Mutation::Put { table, .. }
    | Mutation::Delete { table, .. }
    | Mutation::DeletePartition { table, .. }) = mutation;
    *table
}

/// What `holdfast store restore` does on Cassandra. Returns the number of inconsistent journals.
async fn reconcile(store: &MemoryRows, began: Time, now: Time) -> usize {
    let reconciler = Reconciler { rows: store, shards: 4, backup_began_at: began, now };
    let mut torn = 0;
    for id in journals(store) {
        torn += usize::from(reconciler.reconcile(&id).await.expect("a store"));
    }
    let finish = |status: &mut StoreStatus| (status.backup_pause, status.timestamp_base) = (None, Some(now));
    StatusCell::default().update(store, now, finish).await.expect("a store");
    torn
}

/// Which of the writes each backup has: all but one table, one table, one record part, or random ones.
fn partial_backups(writes: &[Mutation]) -> Vec<Vec<bool>> {
    let mut all: Vec<Vec<bool>> = Vec::new();
    for table in [Table::Heads, Table::Journal, Table::Records, Table::Workbins] {
        for is_late in [false, true] {
            all.push(writes.iter().map(|write| (table_of(write) == table) == is_late).collect());
        }
    }
    for part in (0..writes.len()).filter(|at| table_of(&writes[*at]) == Table::Records) {
        all.push((0..writes.len()).map(|at| at == part).collect());
    }
    let mut seed = 1_u64;
    let mut keeps = || {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        seed >> 62 != 0
    };
    all.extend((0..4).map(|_| writes.iter().map(|_| keeps()).collect::<Vec<_>>()));
    all
}

#[tokio::test(start_paused = true)]
async fn a_backup_with_any_subset_of_the_writes_of_its_pause_is_restored() {
    let clock = PausedClock::starting_at(START);
    let store = Arc::new(FaultyRows::new(Arc::new(MemoryRows::default())));
    let site = SimulatedNode::start(&clock, store.clone()).await;
    let chats = [site.open().await, site.open().await, site.open().await];
    let [archived, parked, moved] = &chats;
    site.park(parked).await;
    site.pause_for_backup().await;
    let began = clock.now();
    let base = store.inner.copy();
    let known = store.written().len();
    for (chat, word) in [(archived, "a"), (archived, "b"), (parked, "c"), (moved, "d"), (moved, "e")] {
        site.send(chat, word).await;
    }
    site.act(archived, "/close", json!({})).await;
    site.park(parked).await;
    site.stop().await;
    let site = SimulatedNode::start(&clock, store.clone()).await;
    for word in ["f", "g", "h"] {
        site.send(moved, word).await;
    }
    site.stop().await;
    // A failover in a cluster takes no generation, but this restart did.
    for (key, (_, value)) in store.inner.table(Table::Cluster) {
        base.damage(Table::Cluster, &key, Some(value));
    }

    let writes = store.written().split_off(known);
    let mut torn = 0;
    assert!(writes.iter().any(|write| table_of(write) == Table::Records));
    for (number, kept) in partial_backups(&writes).into_iter().enumerate() {
        println!("backup {number}");
        let backup = base.copy();
        writes
            .iter()
            .zip(kept)
            .filter(|(_, is_kept)| *is_kept)
            .for_each(|(write, _)| backup.apply(write.clone()));
        torn += reconcile(&backup, began, clock.now()).await;
        assert_eq!(reconcile(&backup, began, clock.now()).await, 0);
        let site = SimulatedNode::start(&clock, backup.clone()).await;
        site.advance_secs(40).await;
        for chat in &chats {
            site.assert_intact(chat).await;
        }
        clock.wait_until("the deletion of all journals", async || journals(&backup).is_empty()).await;
        site.stop().await;
    }
    assert!(torn > 0);
}

#[tokio::test(start_paused = true)]
async fn damage_from_before_the_backup_is_not_cut_away() {
    let clock = PausedClock::starting_at(START);
    let store = Arc::new(MemoryRows::default());
    let site = SimulatedNode::start(&clock, store.clone()).await;
    site.open().await;
    site.stop().await;
    store.damage(Table::Journal, store.table(Table::Journal).keys().next().unwrap(), None);
    assert_eq!(reconcile(&store, START.plus(600_000), START.plus(900_000)).await, 0);
}

#[tokio::test(start_paused = true)]
async fn journals_are_deleted_after_a_forgotten_pause_even_by_another_owner() {
    let clock = PausedClock::starting_at(START);
    let store = Arc::new(MemoryRows::default());
    let site = SimulatedNode::start(&clock, store.clone()).await;
    site.pause_for_backup().await;
    site.act(&site.open().await, "/close", json!({})).await;
    call(&site.staff, "/v1/sign-out", &site.sign_in().await, json!({})).await;
    site.advance_secs(10).await;
    assert_eq!((journals(&store).len(), store.table(Table::Records).len()), (2, 4));
    site.stop().await;
    let _successor = SimulatedNode::start(&clock, store.clone()).await;
    clock.wait_until("the deletion of both journals", async || journals(&store).is_empty()).await;
}

#[tokio::test]
async fn the_decisions_of_a_pause_are_replayed_despite_their_receipts() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    let (customer, _) = chat_with_message(&node, "support", "quokka").await;
    let pause = json!({"expires": "1h"});
    node.ops_request("POST", "/v1/admin/store/backup-pause").json(&pause).send().await.ok_json();
    place_hold(&node, &customer.session).await;
    super::log::wait_until_logged(&node).await;
    node.kill();
    expect_command(&node, "store restore", 0, "Newest entry").await;
    node.start_and_wait().await;
    expect_command(&node, "store backup end", 1, "no backup pause is active").await;
    node.ops_request("POST", "/v1/admin/store/backup-pause").json(&pause).send().await.ok_json();
    expect_command(&node, "store backup end", 0, "Last recorded backup:     20").await;
    expect_command(&node, "store status", 0, "End of backup pause:      none").await;
}
