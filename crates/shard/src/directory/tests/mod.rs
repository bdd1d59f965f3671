//! Tests of the contact directory through the router. The sessions are anonymous, so their owners never ask
//! the directory; each test supplies the identifiers itself.

mod backfill;
mod interrupted;
mod rules;

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::{ContactId, MessageId};
use holdfast_domain::contact::{
    Change, ChangeRequest, ChangeResult, Contact, ContactRequest, Identification, Identifier, IdentifierKind,
    IdentifyRequest, SessionFacts,
};
use holdfast_shard_api::StaffRouter;
use holdfast_shard_api::contacts::{DirectoryError, into_identification};
use holdfast_shard_api::request::Request;
use holdfast_store::contacts::{HistoryEntry, HistoryQuery};
use holdfast_store::rows::doubles::FaultyRows;
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::embedded::{Embedded, Options, open_at};

use crate::start;
use crate::tests::harness::{self, Clock, Node, SHARDS, session};

const UNIT: &str = "demo";

pub(crate) fn email(name: &str) -> Identifier {
    Identifier::normalize(IdentifierKind::Email, &format!("{name}@example.com"), None).unwrap()
}

pub(crate) fn phone(number: u64) -> Identifier {
    Identifier { verified: false, ..Identifier::provider_phone(&format!("4930123{number:04}")) }
}

pub(crate) async fn identify(
    router: &dyn StaffRouter,
    request: IdentifyRequest,
) -> Result<Identification, DirectoryError> {
    let request = Request::Contact(Box::new(ContactRequest::Identify(request)));
    into_identification(router.send(request).await?.into_contact()?)
}

fn identify_request(conversation: SessionFacts) -> IdentifyRequest {
    IdentifyRequest { conversation, reopened_session: None, author: None, tags: None }
}

async fn eventually<T>(mut poll: impl AsyncFnMut() -> Option<T>) -> T {
    let found = async {
        loop {
            if let Some(value) = poll().await {
                return value;
            }
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(Duration::from_secs(30), found).await.expect("the condition is met")
}

fn empty_store() -> Arc<Embedded> {
    let options = Options {
        reserve_bytes: 0,
        cache_bytes: 1 << 20,
        on_fatal: Arc::new(|_| ()),
        ..Options::new("unused")
    };
    open_at(Box::new(Disk::new()), options).unwrap()
}

/// A single node. Starting another on its store evicts it.
struct TestNode {
    node: Node,
    faulty_rows: Arc<FaultyRows<Embedded>>,
    clock: Arc<Clock>,
}

impl TestNode {
    /// A new installation.
    async fn new() -> Self {
        let owner = Self::on_store(empty_store(), Clock::new()).await;
        owner.node.router.apply_center(0, harness::center_with_agents()).await.unwrap();
        eventually(async || owner.node.router.contacts().backfill().await.unwrap()).await;
        let reader = owner.node.router.contacts();
        eventually(async || reader.prefix_progress().await.unwrap().is_finished().then_some(())).await;
        owner
    }

    async fn on_store(store: Arc<Embedded>, clock: Arc<Clock>) -> Self {
        let faulty_rows = Arc::new(FaultyRows::new(store.clone()).with_fault_filter(is_directory_write));
        let router = start(clock.runtime(), faulty_rows.clone(), SHARDS).await.unwrap().router;
        Self { node: Node { router, store }, faulty_rows, clock }
    }

    async fn successor(&self) -> Self {
        Self::on_store(self.node.store.clone(), self.clock.clone()).await
    }

    /// Creates a session, later than any before it, and describes it with these identifiers.
    async fn create_session(&self, number: u64, identifiers: &[Identifier]) -> SessionFacts {
        self.clock.advance(10);
        self.node.create(session(number)).await.unwrap();
        let reader = self.node.router.contacts();
        let head = eventually(async || reader.head(session(number)).await.unwrap()).await;
        SessionFacts { identifiers: identifiers.to_vec(), ..reader.session_facts(&head) }
    }

    async fn identify(&self, request: IdentifyRequest) -> Identification {
        identify(&*self.node.router, request).await.unwrap()
    }

    async fn create_and_identify(&self, number: u64, identifiers: &[Identifier]) -> Identification {
        self.identify(identify_request(self.create_session(number, identifiers).await)).await
    }

    async fn change(&self, id: &str, change: Change) -> Result<ChangeResult, DirectoryError> {
        let request = ChangeRequest { author: "agent:ann".into(), id: MessageId(id.into()), change };
        self.node.router.change_contact(request).await
    }

    async fn contact(&self, id: ContactId) -> Contact {
        self.node.router.contacts().contact(id).await.unwrap().expect("the contact exists")
    }

    async fn search(&self, identifiers: &[Identifier], name: Option<&str>) -> Vec<Contact> {
        self.node.router.contacts().search(identifiers, name, Some(&[UNIT.to_owned()])).await.unwrap()
    }

    /// A contact's whole history, read in pages of two: session numbers and item titles.
    async fn history(&self, id: ContactId) -> Vec<String> {
        let contact = self.contact(id).await;
        let mut all = Vec::new();
        let mut query =
            HistoryQuery { units: vec![UNIT.into()], limit: 2, cursor: None, include_items: true };
        loop {
            let page = self.node.router.contacts().history(&contact, &query).await.unwrap();
            assert!(!page.entries.is_empty() || query.cursor.is_none(), "the last page has no cursor");
            all.extend(page.entries.into_iter().map(|entry| match entry {
                HistoryEntry::Conversation { head, .. } => head.id.0[15].to_string(),
                HistoryEntry::Item(item) => item.title,
            }));
            let Some(cursor) = page.cursor else { return all };
            query.cursor = holdfast_store::contacts::HistoryCursor::parse(&cursor.to_string());
            assert_eq!(query.cursor, Some(cursor));
        }
    }
}

fn is_directory_write(mutation: &holdfast_store::rows::Mutation) -> bool {
    use holdfast_store::rows::{Mutation, Table};
    match mutation {
        Mutation::Put { table: Table::RecordHeads, clustering, .. } => {
            *clustering == holdfast_store::contacts::keys::LINK_KEY
        }
        Mutation::Put { table, .. } | Mutation::Delete { table, .. } => *table == Table::Contacts,
        Mutation::DeletePartition { .. } => false,
    }
}
