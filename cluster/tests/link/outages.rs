//! What is logged when a peer becomes unreachable and when it returns.

use std::fmt::Debug;
use std::sync::Arc;

use parking_lot::Mutex;
use tracing::field::Field;
use tracing::span::{Attributes, Id, Record};
use tracing::{Event, Level, Metadata, Subscriber};

use super::support::wait_until;
use super::watched::DetectorNode;

/// A name that no other test uses, so that this test can identify its log lines. The detector logs from its
/// own thread, so the subscriber must be global and also receives the lines of other tests.
const PEER: &str = "returning";

/// Records the levels of the lines whose `peer` field is [`PEER`].
struct LevelRecorder(Arc<Mutex<Vec<Level>>>);

impl Subscriber for LevelRecorder {
    fn enabled(&self, line: &Metadata<'_>) -> bool {
        *line.level() <= Level::INFO
    }

    fn event(&self, event: &Event<'_>) {
        event.record(&mut |field: &Field, value: &dyn Debug| {
            if field.name() == "peer" && format!("{value:?}") == PEER {
                self.0.lock().push(*event.metadata().level());
            }
        });
    }

    fn new_span(&self, _: &Attributes<'_>) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record<'_>) {}
    fn record_follows_from(&self, _: &Id, _: &Id) {}
    fn enter(&self, _: &Id) {}
    fn exit(&self, _: &Id) {}
}

#[tokio::test(flavor = "multi_thread")]
async fn an_outage_is_one_warning_and_the_return_as_a_new_incarnation_is_one_line() {
    let lines = Arc::<Mutex<Vec<Level>>>::default();
    tracing::subscriber::set_global_default(LevelRecorder(lines.clone())).unwrap();
    let (a, b) = (DetectorNode::start("a", 1).await, DetectorNode::start(PEER, 2).await);
    a.set_peers(&[b.peer()]);
    b.set_peers(&[a.peer()]);
    a.wait_for_heartbeats(10).await;

    b.kill().await;
    wait_until("b is suspected", || a.suspicion_of(2).is_some()).await;
    // The cluster evicts it, so the suspicion is never withdrawn.
    a.set_peers(&[]);
    assert_eq!(*lines.lock(), [Level::WARN]);

    let b = DetectorNode::start(PEER, 3).await;
    a.set_peers(&[b.peer()]);
    b.set_peers(&[a.peer()]);
    a.wait_for_heartbeats(10).await;
    assert_eq!(*lines.lock(), [Level::WARN, Level::INFO]);
}
