//! A conversation of more than 32 MiB reaches every consumer of whole conversations.
//! `tests/fuzz/stalled_readers.py` also moves all of one to another store, which takes too long here.

use std::io::{Cursor, Read as _};
use std::path::Path;

use holdfast_import_export::api::ExportPage;
use holdfast_import_export::archive::{ArchiveWriter, FileName, Filter, Origin};
use holdfast_import_export::entry::{Entry, Section};
use serde_json::{Value, json};

use super::{admin, expect_hits, expect_records, expect_totals, get, post};
use crate::support::wait::until;
use crate::support::{Customer, Node, large};

const MESSAGES: usize = 1_060;

/// A closed conversation with a file, and the seq of its last message.
async fn large_session(node: &Node, messages: usize) -> (String, u64) {
    let customer = Customer::create(node, "bulk").await;
    customer.request("POST", "/files?name=order.txt").text("file content").send().await.ok_json();
    large::send_large(&customer, messages).await;
    let last = customer.send("last", "finalword").await.ok_json();
    large::close(&customer).await;
    (customer.session, last["seq"].as_u64().expect("a seq"))
}

/// The first entries of an export. `in_pieces` skips the attempt to fit a large conversation in one entry.
async fn export(node: &Node, in_pieces: bool, max: usize) -> Vec<Entry> {
    let run = node
        .ops_request("POST", "/v1/admin/records/runs")
        .json(&json!({"action": "export"}))
        .send()
        .await
        .ok_json();
    let path =
        format!("/v1/admin/records/sections/conversations?run={}", run["run"].as_str().expect("a run"));
    until("the record", || async {
        let mut entries = Vec::new();
        let mut next = Some(String::new());
        while let Some(cursor) = next.filter(|_| entries.len() < max) {
            let cursor = if in_pieces && cursor.ends_with(".0") { cursor + "1" } else { cursor };
            let page = node.ops_request("GET", &format!("{path}&cursor={cursor}")).send().await.ok_json();
            let page: ExportPage = serde_json::from_value(page).expect("a page");
            assert!(page.problems.is_empty(), "{:?}", page.problems);
            entries.extend(page.entries.into_iter().map(|exported| exported.entry));
            next = page.cursor;
        }
        (!entries.is_empty()).then_some(entries)
    })
    .await
}

fn write(archive: &Path, entries: &[Entry]) {
    let origin = Origin::Exported { store: "source".to_owned(), filter: Filter::default() };
    let mut writer = ArchiveWriter::create(archive, origin).expect("an archive");
    let name =
        FileName::try_from(format!("{}-2026-01.jsonl", Section::Conversations.name())).expect("a name");
    entries.iter().for_each(|entry| writer.append(name, entry).expect("a line"));
    writer.finish().expect("a manifest");
}

#[tokio::test]
async fn a_very_large_conversation_is_counted_found_disclosed_and_erased() {
    let node = large::start().await;
    let (session, _) = large_session(&node, MESSAGES).await;
    let record = get(&node, &format!("/v1/records/{session}/statistics")).await;
    assert_eq!(record["metrics"]["customer_messages"], MESSAGES + 1);
    expect_hits(&node, "finalword", 1).await;
    let day: jiff::civil::Date = record["started"].as_str().expect("a time")[..10].parse().expect("a date");
    let from = day - jiff::Span::new().days(1);
    let to = day + jiff::Span::new().days(2);
    expect_totals(
        &node,
        &format!("/v1/statistics?from={from}&to={to}&metrics=closed"),
        &json!({"closed": 1}),
    )
    .await;

    assert!(export(&node, false, 1).await[0].data.len() < 1_100_000, "the export starts with a piece");

    let subject = json!({"session": session});
    let (_, _, bytes) = admin(&node, "POST", "/v1/admin/access-exports").json(&subject).send_raw().await;
    let mut zip = zip::ZipArchive::new(Cursor::new(bytes)).expect("a ZIP file");
    let mut text = String::new();
    let path = format!("conversations/{day}_{session}/transcript.json");
    zip.by_name(&path).expect("the transcript").read_to_string(&mut text).expect("UTF-8");
    let transcript: Value = serde_json::from_str(&text).expect("JSON");
    let texts = crate::support::customer::texts(transcript["events"].as_array().expect("events"));
    assert_eq!(texts.iter().filter(|text| text.len() == large::MESSAGE_BYTES).count(), MESSAGES);

    post(&node, "/v1/admin/erasures", json!({"session": session, "reference": "case", "confirmed_count": 1}))
        .await;
    let path = format!("/v1/sessions/{session}/events?limit=1");
    until("the erasure", || async { (admin(&node, "GET", &path).send().await.status == 410).then_some(()) })
        .await;
    expect_hits(&node, "finalword", 0).await;
}

#[tokio::test]
async fn a_conversation_in_pieces_is_imported_only_when_it_is_complete() {
    let (source, target) = tokio::join!(large::start(), large::start());
    let (session, last) = large_session(&source, 34).await;
    let archive = source.scratch_dir().join("archive");
    let pieces = export(&source, true, usize::MAX).await;
    assert_eq!(pieces.len(), 2);
    let end = format!("/v1/sessions/{session}/events?from={}", last - 1);
    for (some, problem) in [(&pieces[1..], "an earlier piece"), (&pieces[..1], "its last piece is missing")] {
        write(&archive, some);
        expect_records(&target, &archive, "import", 1, &["Conversations: 1 rejected", problem]).await;
        assert_ne!(admin(&target, "GET", &end).send().await.status, 200);
    }
    // The last piece lists the file that the first one shares. This archive does not have its bytes.
    write(&archive, &pieces);
    expect_records(
        &target,
        &archive,
        "import",
        1,
        &["Conversations: 1 added", "the archive lacks this file"],
    )
    .await;
    assert_eq!(get(&target, &end).await, get(&source, &end).await);

    post(&source, &format!("/v1/sessions/{session}/messages/{last}/redact"), json!({})).await;
    write(&archive, &export(&source, true, usize::MAX).await);
    expect_records(&target, &archive, "import", 1, &["Conversations: 1 updated"]).await;
    assert_eq!(get(&target, &end).await["events"][0]["text"], "*********");
}
