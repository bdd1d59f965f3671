//! Erasure through the router: of journals in every state, of contacts, and interrupted after each write.

mod amendments;
mod contacts;
mod interrupted;
mod partitions;
mod states;
mod store;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, ContactId, JournalId, SessionId};
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::Notice;
use holdfast_domain::session::input::Act;
use holdfast_shard_api::background::erasure::{Eraser, ErasurePorts, FileDeleter, IndexPurger};
use holdfast_shard_api::{BoxFuture, RecordQuery, RequestError, place};
use holdfast_store::erasure::Marker;
use holdfast_store::monthly::ListWriter;
use holdfast_store::reading;
use holdfast_store::rows::Table;
use holdfast_store::rows::doubles::FaultyRows;
use parking_lot::Mutex;

use self::store::TombstoneStore;
use crate::tests::delivery::wait_until;
use crate::tests::harness::{
    Clock, Node, SHARDS, auditor, center_with_agents, create_act, customer, expect_accepted, session,
};
use crate::{Shards, start};

/// The text that must not survive.
const CANARY: &str = "canary";
const FILE_KEY: u128 = 7;
const ERASED: RequestError = RequestError::Rejected(Rejection::Erased);

#[derive(Default)]
struct RecordingFiles {
    deleted: Mutex<BTreeSet<(SessionId, u128)>>,
    is_down: AtomicBool,
}

impl FileDeleter for RecordingFiles {
    fn delete(&self, session: SessionId, key: u128) -> BoxFuture<bool> {
        let is_up = !self.is_down.load(Ordering::Relaxed);
        self.deleted.lock().extend(is_up.then_some((session, key)));
        Box::pin(std::future::ready(is_up))
    }
}

struct NoIndex;

impl IndexPurger for NoIndex {
    fn purge(&self) -> BoxFuture<()> {
        Box::pin(std::future::ready(()))
    }
}

/// A single node. Starting another on its store evicts it.
struct Owner {
    node: Node,
    eraser: Arc<dyn Eraser>,
    store: Arc<TombstoneStore>,
    connection: Arc<FaultyRows<TombstoneStore>>,
    files: Arc<RecordingFiles>,
    clock: Arc<Clock>,
    list_writer: Arc<ListWriter>,
}

impl Owner {
    /// A new installation on a store with tombstones.
    async fn new() -> Self {
        Self::install(TombstoneStore::new(true)).await
    }

    async fn install(store: Arc<TombstoneStore>) -> Self {
        let owner = Self::on_store(store, Arc::default(), Clock::new()).await;
        let service = "[service.support]\nasync = true\nfiles = { keep = '30d' }\n";
        owner
            .node
            .router
            .apply_center(0, center_with_agents().replace("[service.support]\n", service))
            .await
            .unwrap();
        wait_until("the backfill", async || owner.node.router.contacts().backfill().await.unwrap().is_some())
            .await;
        owner
    }

    async fn on_store(store: Arc<TombstoneStore>, files: Arc<RecordingFiles>, clock: Arc<Clock>) -> Self {
        let connection = Arc::new(FaultyRows::new(store.clone()));
        let Shards { router, list_writer, .. } =
            start(clock.runtime(), connection.clone(), SHARDS).await.unwrap();
        let node = Node { router, store: store.rows.clone() };
        let ports = ErasurePorts { node_name: "one".into(), files: files.clone(), index: Arc::new(NoIndex) };
        node.router.set_erasure_ports(ports);
        Self { eraser: node.router.eraser(), node, store, connection, files, clock, list_writer }
    }

    async fn successor(&self) -> Self {
        Self::on_store(self.store.clone(), self.files.clone(), self.clock.clone()).await
    }

    /// Creates a conversation with these contact attributes, and waits for its head and its link.
    async fn create_with_contact(&self, number: u64, attributes: &[(&str, &str)]) -> (SessionId, ContactId) {
        let id = session(number);
        let mut act = create_act();
        if let Act::Create { init, .. } = &mut act {
            let attributes = attributes.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned()));
            init.contact_attributes = attributes.collect::<BTreeMap<_, _>>();
        }
        expect_accepted(&self.node.submit(&customer(), id, ("create", None, act)).await);
        let head = async || self.node.router.contacts().head(id).await.unwrap();
        wait_until("the link", async || head().await.is_some_and(|head| head.contact_id.is_some())).await;
        (id, head().await.and_then(|head| head.contact_id).unwrap())
    }

    /// An open conversation with the canary in an attribute, a message and the name of a file.
    async fn create_with_canary(&self, number: u64) -> SessionId {
        let (id, _) =
            self.create_with_contact(number, &[("email", "kim@example.com"), ("order", CANARY)]).await;
        expect_accepted(&self.node.send_text(&customer(), id, ("m1", None, CANARY)).await);
        let file_id = FileId { key: FILE_KEY, sha256: [0; 32], is_scanned: false }.to_string();
        let notice =
            Notice::File { file_id, name: CANARY.into(), bytes: 1, mime: "text/plain".into(), meta: None };
        let share = Act::Notice { notice, audience: Audience::All };
        expect_accepted(&self.node.submit(&customer(), id, ("file", None, share)).await);
        id
    }

    async fn stop_and_erase(&self, id: SessionId) -> Result<Marker, RequestError> {
        self.eraser.stop(id).await?;
        self.eraser.erase(JournalId::Session(id)).await
    }

    async fn is_listed(&self, id: SessionId) -> bool {
        let active =
            reading::active_list(&*self.store.rows, place::shard_of_session(id, SHARDS)).await.unwrap();
        active.rows.iter().any(|(_, listed)| *listed == JournalId::Session(id))
    }

    /// Asserts that the store's only conversation with the canary is gone from every reader and every row.
    async fn assert_erased(&self, id: SessionId, when: &str) {
        let router = &self.node.router;
        assert_eq!(self.node.events(id).await, Err(ERASED), "{when}");
        assert_eq!(self.node.create(id).await, Err(ERASED), "{when}");
        assert_eq!(router.journals().session_journal(id).await, Ok(None), "{when}");
        let listed =
            router.records(auditor(), RecordQuery { limit: 50, ..RecordQuery::default() }).await.unwrap();
        assert!(listed.heads.iter().all(|(listed, _)| *listed != id), "{when}");
        assert_eq!(self.eraser.remnants(JournalId::Session(id)).await, Ok(Vec::new()), "{when}");
        assert_eq!(self.store.tables_containing(CANARY).await, [], "{when}");
        assert_eq!(self.store.count_live_rows(Table::RecordIndex, b"contact").await, 0, "{when}");
        assert_eq!(self.store.count_live_rows(Table::Contacts, b"h").await, 0, "{when}");
    }
}
