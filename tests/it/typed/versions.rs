//! Large configurations and earlier versions.

use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Rows as _, Table};

use crate::support::Node;
use crate::support::http::http_request;
use crate::support::node::{API_KEY, center};

fn agent_toml(name: &str) -> String {
    format!(
        "[agent.\"{name}\"]\nnick = \"{name}\"\nunits = [\"demo\"]\nroles = [\"agent\"]\nqueues = [\"support\"]\n\
         password_hash = \"$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA\"\n"
    )
}

async fn apply(node: &Node, more: &str) {
    std::fs::write(node.scratch_dir().join("new.toml"), format!("{}\n{more}", center())).expect("written");
    let applied = node.run_cli(&["apply", "new.toml"]).await;
    assert!(applied.status.success(), "{applied:?}");
}

#[tokio::test]
async fn records_can_be_filtered_by_names_of_an_earlier_version_with_5000_agents() {
    let mut node = Node::start().await;
    let agents: String = (0..5_000).map(|n| agent_toml(&format!("first.last-{n}@example.com"))).collect();
    let tables = "[queue.old]\nunit = \"demo\"\n[service.old]\nunit = \"demo\"\nqueue = \"old\"\ndispositions = [\"gone\"]\n";
    apply(&node, &(agents + tables)).await;
    apply(&node, "").await;
    node.stop().await;
    node.start_and_wait().await;
    for filter in ["agent=first.last-4999@example.com", "service=old", "queue=old", "disposition=gone"] {
        let answer = http_request("GET", &format!("{}/v1/records?{filter}", node.staff_url()))
            .bearer(API_KEY)
            .send()
            .await;
        assert_eq!(answer.status, 200, "{filter}: {}", answer.text);
    }
}

#[tokio::test]
async fn an_earlier_version_is_not_read_at_startup_and_is_checked_before_a_rollback() {
    let mut node = Node::start().await;
    node.stop().await;
    // Release 0.2.0 accepted this secret, which is not valid Base64.
    let lax =
        format!("[webhook.crm]\nurl = \"https://example.com\"\nsecret = \"whsec_{}===\"\n", "A".repeat(33));
    let texts = ["not TOML".to_owned(), format!("{}\n{lax}", center()), center()];
    let store =
        embedded::open(Options { reserve_bytes: 0, ..Options::new(node.data_dir()) }).expect("it opens");
    for (version, text) in (2_u64..).zip(texts) {
        let key = ("center".into(), version.to_be_bytes().to_vec().into());
        let level = if version < 4 { 3 } else { 6 };
        let value = format!("needs-a-later-release-of-holdfast = {level}\n{text}");
        store.compare_and_set(Table::Config, key, None, value.into()).await.expect("stored");
    }
    store.close();
    drop(store);
    node.start_and_wait().await;

    let output = node.run_cli(&["apply", "--version", "3"]).await;
    let error = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(2), "{error}");
    for part in ["version 3 cannot be applied again", "webhook.crm.secret", "holdfast export --version 3"] {
        assert!(error.contains(part), "{error}");
    }
    assert_eq!(node.ops_request("GET", "/v1/config").send().await.etag, "4");
}
