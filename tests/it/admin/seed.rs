//! What a start does with changed `--center` files, and with a store that began as the demo.

use holdfast_api::auth::password::derive_temporary;
use serde_json::json;

use super::revoked::{set, signs_in};
use super::support::{account_toml, audit_entries};
use crate::support::Node;
use crate::support::node::{NodePlan, center};

fn write(node: &Node, text: &str) {
    std::fs::write(node.scratch_dir().join("center.toml"), text).expect("a writable file");
}

async fn version_after_restart(node: &mut Node, text: &str) -> String {
    node.stop().await;
    write(node, text);
    node.start_and_wait().await;
    node.ops_request("GET", "/v1/config").send().await.etag
}

async fn start_fails(node: &mut Node, expected: &str) {
    node.spawn();
    assert_eq!(node.wait_for_exit().await.code(), Some(2));
    assert!(node.log().contains(expected), "{}", node.log());
}

#[tokio::test]
async fn a_changed_file_is_applied_unless_it_discards_changes_or_restores_access() {
    let mut node = Node::start().await;
    let with_eva = center() + &account_toml("eva", "agent", "demo");
    assert_eq!(version_after_restart(&mut node, &with_eva).await, "2");
    assert!(signs_in(&node, "eva").await);
    assert_eq!(version_after_restart(&mut node, &center()).await, "3");
    assert_eq!(audit_entries(&node, "action=account_change&object=agent:eva").await[0]["detail"], "deleted");

    set(&node, "agent", "ann", json!({"nick": "Annie"})).await.ok_json();
    for outdated in [center(), center() + "# A comment.\n"] {
        assert_eq!(version_after_restart(&mut node, &outdated).await, "4");
    }
    node.stop().await;
    for (file, expected) in [(center() + "[tag.new]\n", "agent.ann.nick"), (with_eva, "agent.eva: restores")]
    {
        write(&node, &file);
        start_fails(&mut node, expected).await;
    }
}

#[tokio::test]
async fn a_node_that_was_the_demo_does_not_keep_its_password() {
    let mut demo = NodePlan::new().demo().start().await;
    assert!(signs_in(&demo, "sue").await);
    demo.stop().await;
    let start_on_its_store = |plan: NodePlan| {
        for name in ["data", "data-decisions"] {
            let link = plan.data_dir().with_file_name(name);
            std::os::unix::fs::symlink(demo.scratch_dir().join(name), link).expect("a link");
        }
        plan.build()
    };
    start_fails(&mut start_on_its_store(NodePlan::new().without_center()), "its public password").await;

    let mut node = start_on_its_store(NodePlan::new());
    start_fails(&mut node, "ann, ben, sue still have its public password").await;
    let own = format!("password_hash = '{}'", derive_temporary(1).hash);
    let file = center();
    let lines = file.lines().map(|line| if line.starts_with("password_hash") { &own } else { line });
    write(&node, &lines.collect::<Vec<_>>().join("\n"));
    node.start_and_wait().await;
    assert!(!signs_in(&node, "sue").await && !signs_in(&node, "eva").await);
}
