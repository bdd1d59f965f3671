//! Tests a state machine that panics during replay. No real input makes `apply` panic, so test builds contain
//! a failpoint that panics on one special message text.

use holdfast_domain::session::event::{Event, EventKind};
use holdfast_shard_api::RequestError;
use holdfast_store::rows::embedded::disk::Disk;

use super::harness::{Clock, Node, customer, expect_accepted, run_process, session};

pub(super) const POISON_TEXT: &str = "replay this and panic";

/// The failpoint. The worker calls this function for each replayed event.
pub(crate) fn panic_on_poison(event: &Event) {
    if let EventKind::Message { text, .. } = &event.kind {
        assert_ne!(text, POISON_TEXT, "poisoned");
    }
}

/// Across three restarts, the poisoned session rejects changes, while the other sessions of its shard keep
/// working.
#[test]
fn a_journal_that_panics_on_replay_affects_no_other_session() {
    let clock = Clock::new();
    let disk = Disk::new();
    // The harness has only a few shards, so the poisoned session shares its shard with other sessions.
    let all: Vec<_> = (1..=40).map(session).collect();
    let poisoned = all[0];
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        for id in &all {
            expect_accepted(&node.create(*id).await);
            expect_accepted(&node.send_text(&customer(), *id, ("m1", None, "hello")).await);
        }
        expect_accepted(&node.send_text(&customer(), poisoned, ("m2", None, POISON_TEXT)).await);
        expect_accepted(&node.send_text(&customer(), poisoned, ("m3", None, "after it")).await);
    });
    for restart in 0..3 {
        disk.kill();
        run_process(async {
            let node = Node::start(&disk, &clock).await.unwrap();
            let rejected =
                node.send_text(&customer(), poisoned, (&format!("p{restart}"), None, "more")).await;
            assert_eq!(rejected, Err(RequestError::Quarantined), "restart {restart}");
            for id in &all[1..] {
                expect_accepted(
                    &node.send_text(&customer(), *id, (&format!("n{restart}"), None, "go on")).await,
                );
                let seen = node.events(*id).await.unwrap();
                let is_message = |event: &Event| matches!(event.kind, EventKind::Message { .. });
                let customer_messages =
                    seen.iter().filter(|event| is_message(event) && event.request_id.is_some()).count();
                assert_eq!(customer_messages, 2 + restart, "message count after restart {restart}");
            }
        });
    }
}
