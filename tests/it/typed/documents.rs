//! Runs each `sh` block of the guides against a node on the embedded store. The guides that need a cluster
//! are tested in `tests/cassandra/suites/documents.rs`.

use crate::support::node::{API_KEY, Node, NodePlan};
use crate::support::{Customer, Shell};

#[tokio::test]
async fn the_commands_of_the_api_guide_work() {
    let node = Node::start().await;
    let own = [
        ("http://127.0.0.1:7080", node.public_url()),
        ("http://127.0.0.1:7081", node.staff_url()),
        ("hk_...", API_KEY.to_owned()),
    ];
    let own: Vec<_> = own.iter().map(|(example, own)| (*example, own.as_str())).collect();
    Shell::new().run_document(include_str!("../../../docs/integration/api.md"), &own).await;
}

#[tokio::test]
async fn the_api_guide_reads_events_that_the_demo_has() {
    let node = NodePlan::new().demo().start().await;
    let guide = include_str!("../../../docs/integration/api.md");
    let (as_customer, _) = guide.split_once("As an agent, sign in").expect("the guide must have this step");
    Shell::new().run_document(as_customer, &[("http://127.0.0.1:7080", &node.public_url())]).await;
}

#[tokio::test]
async fn a_crm_starts_a_conversation_and_gets_its_transcript() {
    let node = Node::start().await;
    let own = [
        ("http://127.0.0.1:7080", node.public_url()),
        ("http://127.0.0.1:7081", node.staff_url()),
        ("http://127.0.0.1:7082", node.ops_url()),
    ];
    let own: Vec<_> = own.iter().map(|(example, own)| (*example, own.as_str())).collect();
    Shell::new().run_document(include_str!("../../../docs/integration/crm.md"), &own).await;
}

#[tokio::test]
async fn the_guide_for_changing_and_rolling_back_a_configuration_works() {
    let node = Node::start().await;
    let desk = Shell::new().env("HOLDFAST_OPS_URL", &node.ops_url());
    desk.run_document(
        include_str!("../../../docs/administration/configuration-files.md"),
        &[("hk_...", API_KEY)],
    )
    .await;
}

#[tokio::test]
async fn the_commands_of_the_node_runbook_work() {
    let node = Node::start().await;
    Customer::create(&node, "support").await.send("m1", "Hello").await.ok_json();
    let desk = Shell::new().env("OPS", &node.ops_url()).env("KEY", API_KEY);
    std::os::unix::fs::symlink(node.scratch_dir().join("log"), desk.folder().join("holdfast.log"))
        .expect("a link");
    let ops = node.ops_url();
    desk.run_document(include_str!("../../../docs/runbook/node.md"), &[("http://127.0.0.1:7082", &ops)])
        .await;
}

#[tokio::test]
async fn the_first_contact_center_is_set_up_as_the_guide_says() {
    let guide = include_str!("../../../docs/administration/text-files.md");
    let (before_start, after_start) =
        guide.split_once("## 2. Start the node").expect("the guide must have this step");
    let desk = Shell::new();
    desk.run_document(before_start, &[]).await;
    let center = std::fs::read_to_string(desk.folder().join("center.toml"))
        .expect("the guide must create center.toml");
    let node = NodePlan::new().center(&center).start().await;
    let desk = desk.env("HOLDFAST_OPS_URL", &node.ops_url());
    desk.run_document(after_start, &[]).await;
    let ben = r#"{"agent":"ben","password":"another long password","device":"guide"}"#;
    desk.run(&format!("curl {}/v1/sign-in -H 'Content-Type: application/json' -d '{ben}'", node.staff_url()))
        .await;
}
