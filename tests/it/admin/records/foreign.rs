//! Archives that no node has written: old and large conversations, conflicts, and invalid data.

use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use holdfast_base::types::{Audience, Seq, SessionId, Time};
use holdfast_domain::session::event::{Actor, CloseReason, Event, EventKind, SessionInit, StopReason};
use holdfast_import_export::ImportedRecord;
use holdfast_import_export::archive::{ArchiveWriter, Origin};
use serde_json::{Value, json};

use super::{expect_hits, expect_records, expect_totals, export_until, get, post};
use crate::admin::support::{admin, start};
use crate::support::wait::until;
use crate::support::{Customer, Node};

/// 2011-03-13 at 07:06 UTC.
const LONG_AGO: Time = Time(1_300_000_000_000);
const CARD_TEXT: &str = "oldword 4111 1111 1111 1111";

fn conversation(id: SessionId, service: &str, texts: &[&str]) -> ImportedRecord {
    let created = EventKind::Created(SessionInit {
        service: service.into(),
        unit: String::new(),
        config_version: 0,
        contact_attributes: [("email".to_owned(), "kim@example.com".to_owned())].into(),
        signed_subject: None,
        creator: Actor::System,
        data: Default::default(),
        reopened: None,
        channel: None,
        has_excerpt: false,
    });
    let end = [
        EventKind::Closed { reason: CloseReason::Requested, verdict: None },
        EventKind::Stopped { reason: StopReason::Done },
    ];
    let kinds = [created].into_iter().chain(texts.iter().copied().map(EventKind::message)).chain(end);
    let event = |(kind, seq)| Event {
        seq: Seq(seq),
        at: LONG_AGO.plus(seq + u64::from(id.0[0])),
        by: Actor::System,
        audience: Audience::All,
        request_id: None,
        masked_count: 0,
        kind,
    };
    ImportedRecord { id, events: kinds.zip(1..).map(event).collect() }
}

fn write(archive: &Path, conversations: &[ImportedRecord]) {
    let mut writer = ArchiveWriter::create(archive, Origin::Converted).expect("an archive");
    conversations.iter().for_each(|conversation| writer.add(conversation).expect("a valid conversation"));
    writer.finish().expect("written");
}

#[tokio::test]
async fn an_old_conversation_is_masked_listed_found_counted_and_expires() {
    let tables =
        "[privacy]\nretention_delay = '0s'\n[service.brief]\nunit = 'demo'\nqueue = 'support'\nkeep = '30d'";
    let node = start(tables).await;
    let archive = node.scratch_dir().join("archive");
    let [old, brief] = [1, 2].map(|byte| SessionId([byte; 16]));
    write(&archive, &[conversation(old, "support", &[CARD_TEXT]), conversation(brief, "brief", &["Hello"])]);
    expect_records(
        &node,
        &archive,
        "import",
        0,
        &["2 added", "hides more than the archive: 1", "retention erases: 1"],
    )
    .await;
    let transcript = get(&node, &format!("/v1/sessions/{old}/transcript")).await.to_string();
    assert!(transcript.contains("oldword") && !transcript.contains("4111 1111"), "{transcript}");
    let listed = get(&node, "/v1/records?service=support&from=2011-03-01&to=2011-04-01").await;
    assert_eq!(listed["records"][0]["session"], old.to_string());
    assert_eq!(get(&node, "/v1/records?service=support&from=2012-01-01").await["records"], json!([]));
    let contact = listed["records"][0]["contact_id"].as_str().expect("a contact");
    assert!(
        get(&node, &format!("/v1/contacts/{contact}/history")).await.to_string().contains(&old.to_string())
    );
    expect_hits(&node, "oldword", 1).await;
    let report = "/v1/statistics?from=2011-03-01&to=2011-03-31&metrics=started";
    expect_totals(&node, report, &json!({"started": 2})).await;

    post(&node, "/v1/admin/retention/passes", json!({})).await;
    let expired = format!("/v1/sessions/{brief}/events");
    until("retention", || async { (admin(&node, "GET", &expired).send().await.status == 410).then_some(()) })
        .await;
    expect_records(&node, &archive, "import --no-mask", 0, &["1 unchanged, 1 skipped as erased"]).await;
    let exported = node.scratch_dir().join("exported");
    export_until(&node, &exported, &["Conversations: 1", "Erased journals: 1"]).await;
    assert!(exported.join("conversations-2011-03.jsonl").exists());
}

#[tokio::test]
async fn an_import_never_replaces_a_conversation_and_stores_large_ones() {
    let node = start("").await;
    let archive = node.scratch_dir().join("archive");
    let [small, large, lost] = [1, 2, 3].map(|byte| SessionId([byte; 16]));
    let customer = Customer::create(&node, "support").await;
    let long = "-".repeat(32_000);
    let open = SessionId::parse(&customer.session).expect("an id");
    let all = [
        conversation(small, "support", &["Hello"]),
        conversation(large, "support", &[long.as_str(); 34]),
        conversation(lost, "gone", &[]),
        conversation(open, "support", &[]),
    ];
    write(&archive, &all);
    let causes =
        ["2 added, 1 in conflict, 1 rejected", "the service \"gone\" is not configured", "open conversation"];
    expect_records(&node, &archive, "import --no-mask", 1, &causes).await;
    customer.send("m", "It is still open").await.ok_json();
    assert_eq!(get(&node, &format!("/v1/sessions/{large}/events?from=34")).await["events"][0]["text"], long);

    write(&archive, &[conversation(small, "support", &["Hallo"])]);
    expect_records(
        &node,
        &archive,
        "import",
        1,
        &[&format!("line 1: conversation {small}: "), "other events"],
    )
    .await;
    assert!(get(&node, &format!("/v1/sessions/{small}/transcript")).await.to_string().contains("Hello"));
}

async fn start_run(node: &Node, action: &str) -> String {
    let run = node
        .ops_request("POST", "/v1/admin/records/runs")
        .json(&json!({"action": action}))
        .send()
        .await
        .ok_json();
    run["run"].as_str().expect("a token").to_owned()
}

/// Copies of an entry with one changed byte each, and under every other kind.
fn corrupted_copies(entry: &Value) -> Vec<Value> {
    let data = STANDARD.decode(entry["data"].as_str().expect("data")).expect("Base64");
    let changed = (0..data.len()).step_by(data.len() / 100 + 1).map(|at| {
        let mut data = data.clone();
        data[at] = data[at].wrapping_add([1, 0x40, 0xe7][at % 3]);
        json!({"kind": entry["kind"], "id": entry["id"], "data": STANDARD.encode(data)})
    });
    let kinds = "hold person password contact item conversation agent_day erased erasure audit".split(' ');
    changed.chain(kinds.map(|kind| json!({"kind": kind, "id": "x", "data": entry["data"]}))).collect()
}

#[tokio::test]
async fn invalid_entries_and_requests_are_rejected_without_harm() {
    let (source, node) = tokio::join!(start(""), start(""));
    let body = json!({"service": "support", "text": "Hello", "contact": {"email": "kim@example.com"}});
    Customer::create_with(&source, &body)
        .await
        .request("POST", "/close")
        .json(&json!({}))
        .send()
        .await
        .ok_json();
    export_until(&source, &source.scratch_dir().join("archive"), &["Conversations: 1", "Contacts: 1"]).await;
    let export = start_run(&source, "export").await;
    let import = start_run(&node, "import").await;
    for section in ["contacts", "conversations", "audit"] {
        let page = source
            .ops_request("GET", &format!("/v1/admin/records/sections/{section}?run={export}"))
            .send()
            .await;
        let batch = json!({"entries": corrupted_copies(&page.ok_json()["entries"][0]["entry"])});
        let results = node
            .ops_request("POST", &format!("/v1/admin/records/entries?run={import}"))
            .json(&batch)
            .send()
            .await;
        assert!(results.ok_json().to_string().contains("rejected"), "{section}");
    }
    expect_records(&node, &node.scratch_dir().join("archive"), "export", 0, &[]).await;
    assert!(!node.log().contains("panic") && !node.log().contains("quarantin"));

    let empty = json!({"entries": []});
    for (method, path, status) in [
        ("GET", "sections/conversations".to_owned(), 400),
        ("GET", format!("sections/conversations?run={export}0"), 400),
        ("GET", format!("sections/letters?run={export}"), 400),
        ("GET", format!("sections/conversations?run={export}&cursor=AXI"), 400),
        ("GET", format!("sections/agent-days?run={export}&cursor=4294967295/ann"), 400),
        ("GET", format!("files/no/file?run={export}"), 404),
        ("POST", format!("entries?run={export}"), 400),
        ("POST", format!("entries?run={import}"), 400),
    ] {
        let response =
            source.ops_request(method, &format!("/v1/admin/records/{path}")).json(&empty).send().await;
        assert_eq!(response.status, status, "{path}: {}", response.text);
    }
    let on_staff =
        admin(&source, "POST", "/v1/admin/records/runs").json(&json!({"action": "export"})).send().await;
    assert_eq!(on_staff.status, 404);
}
