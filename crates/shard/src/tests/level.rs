//! An event above the cluster's storage level is never stored.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::{Actor, Correction, LinkKind, SessionLinked};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::Principal;
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::embedded::{Options, open_at};
use holdfast_store::rows::{Rows, Table};

use super::harness::{Clock, Node, center_with_agents, customer, expect_accepted, run_process, session};

#[test]
fn an_act_above_the_level_is_rejected_whole_until_the_level_rises() {
    run_process(async {
        let options = Options { reserve_bytes: 0, on_fatal: Arc::new(|_| ()), ..Options::new("unused") };
        let store = open_at(Box::new(Disk::new()), options).unwrap();
        let version_1 = (Bytes::from_static(b"center"), Bytes::copy_from_slice(&1_u64.to_be_bytes()));
        let at_level_6 = format!("needs-a-later-release-of-holdfast = 6\n{}", center_with_agents());
        store.compare_and_set(Table::Config, version_1, None, at_level_6.into()).await.unwrap();
        let node = Node::start_on(store, &Clock::new()).await.unwrap();
        expect_accepted(&node.create(session(1)).await);
        let before = node.events(session(1)).await.unwrap();

        let system = Principal { by: Actor::System, ..customer() };
        let link = SessionLinked { session: session(2), kind: LinkKind::ForwardFailed, waiting_since: None };
        let request = || ("link", None, Act::Correct(Correction::Link(link)));
        let rejected = node.submit(&system, session(1), request()).await;
        assert_eq!(rejected, Err(Rejection::LevelTooLow { required: 7 }.into()));
        assert_eq!(node.events(session(1)).await.unwrap(), before);

        node.router.apply_center(1, center_with_agents() + "[storage]\nlevel = 7\n").await.unwrap();
        let (_, is_duplicate) = expect_accepted(&node.submit(&system, session(1), request()).await);
        assert!(!is_duplicate);
    });
}
