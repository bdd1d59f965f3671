//! A conversation of more than 32 MiB reaches every consumer of whole conversations.

use std::io::{Cursor, Read as _};

use serde_json::{Value, json};

use super::{admin, expect, expect_hits, expect_totals, export_with, get, post};
use crate::support::wait::until;
use crate::support::{Customer, Node, large};

const MESSAGES: usize = 1_060;

/// A closed conversation, and the seqs of its file and its last message.
async fn conversation(node: &Node) -> (String, Value, Value) {
    let customer = Customer::create(node, "bulk").await;
    let file = customer.ask("POST", "/files?name=order.txt").text("file content").send().await.good();
    large::fill(&customer, MESSAGES).await;
    let last = customer.send("last", "finalword").await.good();
    large::close(&customer).await;
    (customer.session, file["seq"].clone(), last["seq"].clone())
}

#[tokio::test]
async fn a_very_large_conversation_is_counted_found_disclosed_and_erased() {
    let node = large::start().await;
    let (session, ..) = conversation(&node).await;
    let record = get(&node, &format!("/v1/records/{session}/statistics")).await;
    assert_eq!(record["metrics"]["customer_messages"], MESSAGES + 1);
    expect_hits(&node, "finalword", 1).await;
    let day: jiff::civil::Date = record["started"].as_str().expect("a time")[..10].parse().expect("a date");
    let (from, to) = (day - jiff::Span::new().days(1), day + jiff::Span::new().days(2));
    expect_totals(
        &node,
        &format!("/v1/statistics?from={from}&to={to}&metrics=closed"),
        &json!({"closed": 1}),
    )
    .await;

    let subject = json!({"session": session});
    let (_, _, bytes) = admin(&node, "POST", "/v1/admin/access-exports").json(&subject).raw().await;
    let mut zip = zip::ZipArchive::new(Cursor::new(bytes)).expect("a ZIP file");
    let mut text = String::new();
    let path = format!("conversations/{day}_{session}/transcript.json");
    zip.by_name(&path).expect("the transcript").read_to_string(&mut text).expect("UTF-8");
    let transcript: Value = serde_json::from_str(&text).expect("JSON");
    let texts = crate::support::customer::texts(transcript["events"].as_array().expect("events"));
    assert_eq!(texts.iter().filter(|text| text.len() == large::TEXT_BYTES).count(), MESSAGES);

    post(&node, "/v1/admin/erasures", json!({"session": session, "reference": "case", "confirmed_count": 1}))
        .await;
    let path = format!("/v1/sessions/{session}/events?limit=1");
    until("the erasure", || async { (admin(&node, "GET", &path).send().await.status == 410).then_some(()) })
        .await;
    expect_hits(&node, "finalword", 0).await;
}

#[tokio::test]
async fn a_very_large_conversation_moves_to_another_store() {
    let (source, target) = tokio::join!(large::start(), large::start());
    let (session, file, last) = conversation(&source).await;
    let archive = source.scratch().join("archive");
    export_with(&source, &archive, &["Conversations: 1", "Files: 1"]).await;
    expect(&target, &archive, "import", 0, &["Conversations: 1 added", "Files: 1 added"]).await;
    expect(&target, &archive, "compare", 0, &["Conversations: 1 equal"]).await;
    let end = format!("/v1/sessions/{session}/events?from={}", last.as_u64().expect("a seq") - 1);
    assert_eq!(get(&target, &end).await, get(&source, &end).await);
    assert!(get(&target, &format!("/v1/sessions/{session}/files/{file}")).await["url"].is_string());
}
