//! Vectors are computed once, and keywords take over when the model fails.

use super::*;
use crate::api::outbound::Mock;
use crate::reports::support::column;

/// Knows one synonym, and fails a whole batch for one input, as llama.cpp does.
fn embed(request: &ReceivedRequest) -> Response {
    let inputs: Vec<String> = serde_json::from_value(request.json()["input"].clone()).expect("texts");
    let entry = |text: &String| {
        let vector = if text.contains("Delivery") || text.contains("postage") { [1, 0] } else { [0, 1] };
        json!({ "embedding": vector })
    };
    let status = if inputs.iter().any(|text| text.contains("overlong")) { 500 } else { 200 };
    reply(status, &json!({"data": inputs.iter().map(entry).collect::<Vec<_>>()}))
}

async fn wait_for_search_state(node: &Node, state: &str) -> Value {
    until(state, || async { Some(list(node).await).filter(|list| list["search"] == state) }).await
}

#[tokio::test]
async fn vectors_find_synonyms_survive_a_restart_and_are_optional() {
    let mock = Mock::start(embed).await;
    let tables =
        |url: &str| model_toml("small", url) + "[knowledge]\nembeddings = 'small'\nquery_prefix = 'query: '";
    let mut node = start(&tables(&mock.url)).await;
    put(&node, "a", json!({"title": "Long", "text": "overlong"})).await;
    let failed = column(&wait_for_search_state(&node, "hybrid").await["articles"], "/embedding_failed");
    assert_eq!(failed, json!([true, false, false, false, false]));

    node.kill();
    let before = mock.requests("/").len();
    node.start_and_wait().await;
    wait_for_search_state(&node, "hybrid").await;
    await_text(&chat(&node, "postage").await, "1. Shipping").await;
    put(&node, "a", json!({"title": "Short", "text": "Now it fits."})).await;
    wait_for_search_state(&node, "hybrid").await;
    let inputs: Value = mock.requests("/")[before..].iter().map(|it| it.json()["input"].clone()).collect();
    assert_eq!(inputs, json!([["query: postage"], ["Short\nNow it fits."]]));

    let (_hung, url) = hung_server().await;
    reconfigure(&node, &tables(&url)).await;
    await_text(&chat(&node, QUESTION).await, "1. Returns").await;
    wait_for_search_state(&node, "failing").await;
    let metrics = node.ops_request("GET", "/metrics").send().await.text;
    assert!(metrics.contains("holdfast_article_searches_total{method=\"fallback\"} 1"));
}

#[tokio::test]
async fn changed_request_fields_recompute_the_vectors() {
    let mock = Mock::start(embed).await;
    let tables = format!("[knowledge]\nembeddings = 'small'\n{}", model_toml("small", &mock.url));
    let node = start(&tables).await;
    wait_for_search_state(&node, "hybrid").await;
    reconfigure(&node, &format!("{tables}request = {{ dimensions = 2 }}")).await;
    let request = until("a request with the field", || async {
        mock.requests("/").iter().map(ReceivedRequest::json).find(|body| body["dimensions"] == 2)
    });
    assert!(request.await["input"].to_string().contains("Delivery costs"));
}

#[tokio::test]
async fn the_evaluation_enforces_its_minimum_and_never_measures_a_fallback() {
    let mock = Mock::start(embed).await;
    let node = start("").await;
    let file = node.scratch_dir().join("questions.csv");
    let command =
        ["knowledge", "eval", file.to_str().unwrap(), "--min-top3", "90", "--json", "--unit", "demo"];
    let hybrid = [&command[..], &["--embeddings-url", mock.url.as_str()]].concat();
    std::fs::write(&file, format!("Question;Articles\n{QUESTION};returns\npostage;shipping\nzebra;\n"))
        .unwrap();
    // The model takes a zebra for a return, so the bot is sure and wrong.
    for (arguments, code, found, sure) in [(&command[..], 1, 1, 1), (&hybrid[..], 0, 2, 3)] {
        let output = node.run_cli(arguments).await;
        assert_eq!(output.status.code(), Some(code), "{output:?}");
        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(report["top3"]["count"], found);
        assert_eq!(report["sure"]["count"], sure, "{report}");
        assert_eq!(report["sure_and_right"]["count"], found, "{report}");
    }
    std::fs::write(&file, "question,articles\noverlong return,returns\n").unwrap();
    let output = node.run_cli(&hybrid).await;
    assert!(!output.status.success() && output.stdout.is_empty(), "{output:?}");
}
