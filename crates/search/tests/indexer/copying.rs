//! Copies of a peer's index, and nodes that gain or lose their vote.

use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicUsize};
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_search::indexer::{IndexPeers, Indexer, Status};
use holdfast_search::is_index_file;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::SourceError;
use holdfast_store::changes::ChangeState;

use crate::conversation::Conversation;
use crate::node::{DAY_MS, HOUR_MS, Node, START_TIME};

/// Changes the response to the call with this number. The first two calls of a copy are for the manifest.
type Fault = fn(usize, Vec<u8>) -> Option<Vec<u8>>;
const NO_FAULT: Fault = |_, response| Some(response);

struct Link {
    peer: Indexer,
    is_voter: AtomicBool,
    calls: AtomicUsize,
    fault: Fault,
    /// Holds every call after the first chunk while it is locked.
    pause_lock: Arc<tokio::sync::Mutex<()>>,
}

impl Link {
    fn to(peer: &Node, fault: Fault) -> Arc<Self> {
        let peer = peer.indexer().clone();
        Arc::new(Self { peer, is_voter: true.into(), calls: 0.into(), fault, pause_lock: Arc::default() })
    }
}

impl IndexPeers for Link {
    fn should_index(&self) -> bool {
        self.is_voter.load(SeqCst)
    }

    fn peer_names(&self) -> Vec<String> {
        vec!["peer".to_owned()]
    }

    fn call(&self, _: &str, request: Vec<u8>, _: Duration) -> BoxFuture<Option<Vec<u8>>> {
        let peer = self.peer.clone();
        let fault = self.fault;
        let gate = self.pause_lock.clone();
        let number = self.calls.fetch_add(1, SeqCst);
        Box::pin(async move {
            if number > 2 {
                drop(gate.lock().await);
            }
            fault(number, peer.serve_copy(&request).await?)
        })
    }
}

fn conversation(number: u128) -> Conversation {
    Conversation::new(number, Time(START_TIME.0 - 2 * DAY_MS)).with_message("hello")
}

/// Each node has its own store with the same history, so that a test decides which of them sees an erasure.
async fn new_node() -> Node {
    let node = Node::new();
    node.store(&[1, 2, 3, 4, 5].map(conversation)).await;
    node
}

async fn complete_peer() -> Node {
    let mut peer = new_node().await;
    peer.start_and_complete().await;
    // Commits the end of the rebuild.
    peer.indexer().purge().await;
    peer
}

async fn erase(node: &Node, number: u128) {
    node.source.journals.lock().remove(&conversation(number).id);
    node.write([node.change(&conversation(number), ChangeState::Erased).put()]).await;
}

/// A purge replaces a segment, so the erased terms are gone when these files are.
fn term_files(node: &Node) -> Vec<String> {
    node.files().0.into_iter().filter(|name| name.ends_with(".term")).collect()
}

#[tokio::test]
async fn a_copy_reads_no_record_and_purges_earlier_and_later_erasures() {
    for is_erased_at_peer in [true, false] {
        let peer = complete_peer().await;
        let mut node = new_node().await;
        if is_erased_at_peer {
            erase(&peer, 1).await;
            peer.wait_for_hits("hello", &[2, 3, 4, 5]).await;
        } else {
            erase(&node, 1).await;
        }
        let copied = term_files(&peer);
        node.advance_clock(1_000);
        node.start_with_peers(Link::to(&peer, NO_FAULT));
        node.wait_for_hits("hello", &[2, 3, 4, 5]).await;
        node.wait_until("the purge", async || term_files(&node).iter().all(|name| !copied.contains(name)))
            .await;
        assert_eq!(node.read_count(&conversation(2)), 0);
        node.stop().await;
    }
}

#[tokio::test]
async fn a_copy_continues_when_the_peer_purges_its_files() {
    let peer = complete_peer().await;
    let mut node = new_node().await;
    let link = Link::to(&peer, NO_FAULT);
    let before = term_files(&peer);
    let gate = link.pause_lock.lock().await;
    node.start_with_peers(link.clone());
    node.wait_until("the first chunk", async || link.calls.load(SeqCst) > 3).await;
    erase(&peer, 1).await;
    peer.indexer().purge().await;
    drop(gate);
    node.wait_for_hits("hello", &[2, 3, 4, 5]).await;
    assert!(node.files().0.iter().all(|name| !name.starts_with(&before[0][..32])));
    assert_eq!(node.read_count(&conversation(2)), 0);
    node.stop().await;
}

#[tokio::test]
async fn a_node_rebuilds_if_no_peer_sends_a_usable_index() {
    type Setup = fn(&mut Node);
    let cases: [(&str, Fault, Setup); 5] = [
        ("an earlier release", |_, _| None, |_| {}),
        ("the peer fails", |call, response| (call < 3).then_some(response), |_| {}),
        ("damage", |call, it| Some(if call == 2 { [&[!it[0]][..], &it[1..]].concat() } else { it }), |_| {}),
        ("another cluster", NO_FAULT, |node| node.options.secret = [2; 32]),
        ("another phone region", NO_FAULT, |node| {
            node.source.center.lock().contacts.get_or_insert_default().phone_region = Some("DE".to_owned());
        }),
    ];
    let peer = complete_peer().await;
    for (case, fault, setup) in cases {
        let mut node = new_node().await;
        setup(&mut node);
        node.start_with_peers(Link::to(&peer, fault));
        node.wait_for_hits("hello", &[1, 2, 3, 4, 5]).await;
        assert_eq!(node.read_count(&conversation(2)), 1, "{case}");
        node.stop().await;
    }
}

#[tokio::test]
async fn a_rebuild_ends_with_a_copy_when_a_peer_appears() {
    let peer = complete_peer().await;
    let mut node = new_node().await;
    node.source.journals.lock().insert(conversation(5).id, Err(SourceError::Unavailable("no owner".into())));
    node.start_with_peers(Link::to(&peer, |call, response| (call > 0).then_some(response)));
    node.wait_for_hits("hello", &[1, 2, 3, 4]).await;
    node.advance_clock(HOUR_MS);
    node.wait_for_hits("hello", &[1, 2, 3, 4, 5]).await;
    node.stop().await;
}

#[tokio::test]
async fn an_index_follows_the_vote_but_the_last_one_stays() {
    let peer = complete_peer().await;
    let mut node = new_node().await;
    let link = Link::to(&peer, NO_FAULT);
    link.is_voter.store(false, SeqCst);
    node.start_with_peers(link.clone());
    node.indexer().purge().await;
    assert!(!node.options.directory.exists());
    link.is_voter.store(true, SeqCst);
    node.wait_for_hits("hello", &[1, 2, 3, 4, 5]).await;
    node.stop().await;

    // The node returns as a learner, and at first no peer has an index.
    let link = Link::to(&peer, |call, response| (call > 0).then_some(response));
    link.is_voter.store(false, SeqCst);
    node.start_with_peers(link.clone());
    node.wait_for_hits("hello", &[1, 2, 3, 4, 5]).await;
    node.advance_clock(HOUR_MS);
    node.wait_until("the first check", async || link.calls.load(SeqCst) > 0).await;
    node.indexer().purge().await;
    assert_eq!(node.indexer().status(), Status::Complete);
    node.advance_clock(HOUR_MS);
    node.wait_until("the handover", async || node.indexer().status() == Status::Unavailable).await;
    node.indexer().purge().await;
    let mut files = std::fs::read_dir(&node.options.directory).unwrap();
    assert!(!files.any(|file| is_index_file(file.unwrap().file_name().to_str().unwrap())));
}
