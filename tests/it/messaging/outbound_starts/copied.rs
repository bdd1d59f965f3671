//! Email after `holdfast store copy`.

use serde_json::json;

use super::{Shop, act, post};
use crate::restore::copy_story::{ENCRYPTION_SETTINGS, empty_target_node, expect_copy};
use crate::support::Agent;

#[tokio::test]
async fn the_follow_up_of_an_email_is_answered_from_a_copy_of_the_store() {
    let mut shop = Shop::start("team").await;
    let session = shop.receive("cleo@example.org", "Subject: Lid", "The lid is broken").await;
    act(&shop.ann, &session, "conclude", json!({})).await;
    shop.wait_for_state(&session, "closed").await;
    assert!(shop.node.stop().await.success());
    let settings = format!("store.directory = '{}'", shop.node.data_dir().display());
    std::fs::write(shop.node.scratch_dir().join("holdfast.toml"), settings).unwrap();
    let mut new = empty_target_node(ENCRYPTION_SETTINGS).await;
    expect_copy(&shop.node, &new, 0, "Copied and verified").await;
    new.start_and_wait().await;
    let ann = Agent::with_token(&new, &shop.ann.token);
    post(&ann, &format!("/v1/follow-ups/{session}/reply"), json!({"text": "It ships today"})).await.ok_json();
    assert!(
        shop.wait_for_sent("It ships today").await.contains("In-Reply-To: <The.lid.is.broken@example.org>")
    );
}
