//! Full-text search through the staff API.

mod checks;
mod scene;

use serde_json::{Value, json};

use self::scene::Scene;
use super::support::{error_summary, get, post};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer};

/// One text field of each element of a list.
fn texts(list: &Value, pointer: &str) -> Vec<String> {
    let fields = list.as_array().expect("a list").iter().filter_map(|entry| entry.pointer(pointer)?.as_str());
    fields.map(str::to_owned).collect()
}

/// The sessions on the first page of a record list.
async fn found_sessions(caller: &Agent, query: &str) -> Vec<String> {
    texts(&get(caller, &format!("/v1/records?{query}")).await["records"], "/session")
}

/// Waits until a list has this many entries and comes from a complete index.
async fn wait_for_count(caller: &Agent, path: &str, count: usize) {
    until(path, || async {
        let page = caller.request("GET", path).send().await.json();
        (page["total"] == count && page["complete_from"].is_null()).then_some(())
    })
    .await;
}

/// All checks share one node, because each wait for the index takes seconds.
#[tokio::test]
async fn staff_find_what_they_may_read() {
    let mut scene = Scene::set_up().await;
    checks::syntax_and_snippets(&scene).await;
    checks::invalid_queries(&scene).await;
    checks::roles_and_units(&scene).await;
    checks::check_hidden_text(&scene).await;
    checks::a_customers_other_conversations(&scene).await;
    checks::check_filters(&scene).await;
    checks::pages_and_csv(&scene).await;
    checks::check_items(&scene).await;

    let node = &mut scene.harness.node;
    assert!(node.stop().await.success());
    let log = node.log();
    assert!(log.contains("record_search") && log.contains("item_search"), "searches are audited");
    assert!(!log.contains("cracked") && !log.contains("whisperword"), "queries are not logged");

    std::fs::remove_dir_all(node.data_dir().join("search")).expect("the index is in the store's directory");
    node.start_and_wait().await;
    wait_for_count(&scene.supervisor, "/v1/records?q=lid", 3).await;
    wait_for_count(&scene.supervisor, "/v1/contacts/items?q=invoice", 2).await;
}

#[tokio::test]
async fn a_node_without_a_usable_directory_starts_and_lists_records() {
    let center = format!("{}[tag.vip]\n", center());
    let node =
        NodePlan::new().center(&center).env("HOLDFAST_SEARCH__DIRECTORY", "/dev/null/search").start().await;
    let key = Agent::with_token(&node, API_KEY);
    let plain = Customer::create(&node, "support").await;
    let tagged = Customer::create(&node, "support").await;
    post(&key, &format!("/v1/sessions/{}/tags", tagged.session), json!({"add": ["vip"]})).await;
    post(&key, &format!("/v1/sessions/{}/close", tagged.session), json!({})).await;
    until("the tagged record", || async {
        (found_sessions(&key, "tag=vip").await == [&*tagged.session]).then_some(())
    })
    .await;
    assert!(found_sessions(&key, "missed_deadline=none&q=&date=1").await.contains(&plain.session));
    assert!(found_sessions(&key, "missed_deadline=first").await.is_empty());
    for path in ["/v1/records?q=lid", "/v1/records?channel=web", "/v1/records?data.a=b", "/v1/contacts/items"]
    {
        assert_eq!(error_summary(&key, path).await, "503 search_unavailable", "{path}");
    }
    assert!(node.log().contains("search index"), "{}", node.log());
}
