//! A node starts with the newest configuration version only, and reads earlier ones when something needs
//! them.

use holdfast_domain::session::input::Act;
use holdfast_store::rows::embedded::disk::Disk;

use super::super::harness::{
    Clock, Node, auditor, center_with_agents, customer, expect_accepted, run_process, session,
};

/// Applies `text` twice, so that the two newest versions are identical.
async fn apply_twice(node: &Node, text: &str) {
    for _ in 0..2 {
        node.router.apply_center(node.router.center().version, text.to_owned()).await.unwrap();
    }
}

#[test]
fn a_session_of_a_removed_service_continues_after_a_restart_with_the_last_rules() {
    let disk = Disk::new();
    let clock = Clock::new();
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        expect_accepted(&node.create(session(1)).await);
        apply_twice(
            &node,
            &center_with_agents()
                .replace("[service.support]\n", "[service.support]\ndispositions = [\"sold\"]\n"),
        )
        .await;
        apply_twice(&node, &center_with_agents().replace("[service.support]", "[service.other]")).await;
    });
    disk.kill();
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        expect_accepted(&node.send_text(&customer(), session(1), ("m", None, "still here")).await);
        let dispose = |code: &str| Act::Disposition { code: code.into() };
        node.accept_offer("ann", session(1)).await;
        assert!(node.submit(&auditor(), session(1), ("d1", None, dispose("other"))).await.is_err());
        expect_accepted(&node.submit(&auditor(), session(1), ("d2", None, dispose("sold"))).await);
        assert!(node.create(session(2)).await.is_err(), "no new session starts in a removed service");
    });
}

#[test]
fn an_agent_who_was_removed_while_the_node_was_down_is_signed_out() {
    use holdfast_config_store::centers::Centers;
    use holdfast_config_store::levels::Levels;
    use holdfast_config_store::secrets::SecretDirectory;
    use holdfast_config_store::versions;
    use holdfast_store::rows::embedded::{Options, open_at};

    let disk = Disk::new();
    let clock = Clock::new();
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        expect_accepted(&node.create(session(1)).await);
        node.accept_offer("ann", session(1)).await;
    });
    disk.kill();
    run_process(async {
        let options =
            Options { reserve_bytes: 0, on_fatal: std::sync::Arc::new(|_| ()), ..Options::new("unused") };
        let store = open_at(Box::new(disk.clone()), options).unwrap();
        let centers = Centers::new(SecretDirectory::default());
        let levels = Levels::single(clock.runtime());
        let text = center_with_agents().replace("[agent.ann]", "[agent.anna]");
        let access = holdfast_shard_api::access::Access::default();
        versions::apply(
            &*store,
            &*clock.runtime(),
            &centers,
            &levels,
            &access,
            (1, text, Default::default()),
        )
        .await
        .unwrap();

        let node = Node::start_on(store, &clock).await.unwrap();
        let transferred =
            tokio::time::timeout(std::time::Duration::from_secs(10), node.accept_offer("ben", session(1)));
        transferred.await.expect("the customer is offered to the next agent");
    });
}
