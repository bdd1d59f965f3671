//! The documented move: two runs, between which the old node goes on serving.

use std::path::Path;

use holdfast_provider_simulator::{Action, Kind};
use serde_json::{Value, json};

use super::{expect_hits, expect_records, expect_totals, export_until, get, new_target_node, post};
use crate::admin::accounts::enable_second_factor;
use crate::admin::support::{admin, audit_entries, start};
use crate::messaging::support::Harness;
use crate::support::agent::PASSWORD;
use crate::support::http::http_request;
use crate::support::node::API_KEY;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Shell};

const TABLES: &str = r#"
[service.inbox]
unit = "demo"
queue = "support"
async = true
files = { with_agent = false }
"#;
const NEW_PASSWORD: &str = "a password of my own";

/// What the old node holds before the first run.
struct SourceContent {
    /// Kim's conversation with a file, and the one that continues it.
    thread: [String; 2],
    secret_seq: Value,
    file_seq: Value,
    kim_contact: String,
    /// Their contacts are erased before the first run and between the runs.
    sessions_to_erase: [String; 2],
    held_session: String,
    note: Value,
}

fn text(value: &Value) -> String {
    value.as_str().expect("a string").to_owned()
}

async fn visit(node: &Node, name: &str) -> Customer {
    let contact = json!({"email": format!("{name}@example.com"), "name": name});
    let body = json!({"service": "inbox", "contact": contact, "text": format!("{name}word")});
    let customer = Customer::create_with(node, &body).await;
    contact_of(node, &customer.session).await;
    customer
}

async fn close(customer: Customer) -> String {
    customer.request("POST", "/close").json(&json!({})).send().await.ok_json();
    customer.session
}

async fn contact_of(node: &Node, session: &str) -> String {
    until("the link", || async {
        let record = admin(node, "GET", &format!("/v1/records/{session}")).send().await.json();
        record["contact_id"].as_str().filter(|id| *id != session).map(str::to_owned)
    })
    .await
}

async fn erase_contact(node: &Node, session: &str) {
    let body =
        json!({"contact_id": contact_of(node, session).await, "reference": "case", "confirmed_count": 1});
    let path = format!("/v1/admin/erasures/{}", text(&post(node, "/v1/admin/erasures", body).await["id"]));
    until("the erasure", || async { (get(node, &path).await["status"] == "complete").then_some(()) }).await;
}

async fn work_a_day(node: &Node) {
    Agent::sign_in(node, "ann").await;
    assert_eq!(admin(node, "POST", "/v1/admin/agents/ann/sign-out").send().await.status, 204);
}

async fn fill(node: &Node) -> SourceContent {
    let first = visit(node, "kim").await;
    let file_seq = first.request("POST", "/files?name=order.txt").text("file content").send().await.ok_json()
        ["seq"]
        .clone();
    let secret_seq = first.send("pin", "my pin is 7319 secretword").await.ok_json()["seq"].clone();
    first.request("POST", "/close").json(&json!({})).send().await.ok_json();
    let entered = first.request("POST", "/reopen").send().await.ok_json();
    let second =
        close(Customer::existing(node, &text(&entered["session"]), 1, &text(&entered["token"]))).await;
    let kim_contact = contact_of(node, &first.session).await;
    let note = post(node, &format!("/v1/contacts/{kim_contact}/notes"), json!({"text": "First note"})).await;
    let identifiers = json!([{"kind": "email", "value": "kim@example.com"}]);
    post(node, "/v1/contacts/items", json!({"identifiers": identifiers, "kind": "call", "title": "A call"}))
        .await;
    let erased = [close(visit(node, "early").await).await, close(visit(node, "late").await).await];
    erase_contact(node, &erased[0]).await;
    let held_session = close(visit(node, "held").await).await;
    post(node, "/v1/admin/holds", json!({"session": held_session, "reference": "case"})).await;
    work_a_day(node).await;
    let change = json!({"current": PASSWORD, "new": NEW_PASSWORD});
    Agent::sign_in(node, "ben")
        .await
        .request("POST", "/v1/agents/me/password")
        .json(&change)
        .send()
        .await
        .ok_json();
    SourceContent {
        thread: [first.session, second],
        secret_seq,
        file_seq,
        kim_contact,
        sessions_to_erase: erased,
        held_session,
        note,
    }
}

/// A redaction, an erasure, a merge, a changed link and changed notes.
async fn change_source(node: &Node, content: &SourceContent) {
    let SourceContent {
        thread, secret_seq, kim_contact, sessions_to_erase: erased, held_session, note, ..
    } = content;
    let ranges = json!({"ranges": [{"start": 10, "end": 25}]});
    post(node, &format!("/v1/sessions/{}/messages/{secret_seq}/redact", thread[0]), ranges).await;
    erase_contact(node, &erased[1]).await;
    let new = close(visit(node, "new").await).await;
    post(node, &format!("/v1/contacts/{kim_contact}/notes"), json!({"text": "Second note"})).await;
    let notes = get(node, &format!("/v1/contacts/{kim_contact}/notes")).await;
    let first = notes["notes"].as_array().and_then(|notes| notes.last()).expect("a note");
    assert_eq!(first["text"], "First note", "{note}");
    let deleted =
        admin(node, "DELETE", &format!("/v1/contacts/{kim_contact}/notes/{}", text(&first["note_id"])))
            .send()
            .await;
    assert!(deleted.status < 300, "{}", deleted.text);
    post(node, &format!("/v1/contacts/{kim_contact}/merge"), json!({"from": contact_of(node, &new).await}))
        .await;
    post(node, &format!("/v1/sessions/{held_session}/identify"), json!({"contact_id": kim_contact})).await;
}

/// The value without the stamps of links, which each store counts by itself.
fn without_link_stamps(value: Value) -> Value {
    match value {
        Value::Array(items) => items.into_iter().map(without_link_stamps).collect(),
        Value::Object(mut fields) => {
            fields.remove("contact_stamp");
            Value::Object(
                fields.into_iter().map(|(name, value)| (name, without_link_stamps(value))).collect(),
            )
        }
        other => other,
    }
}

async fn expect_same(source: &Node, target: &Node, content: &SourceContent) {
    let SourceContent { thread, kim_contact, held_session, file_seq, .. } = content;
    let paths = [
        format!("/v1/sessions/{}/transcript", thread[0]),
        format!("/v1/contacts/{kim_contact}"),
        format!("/v1/contacts/{kim_contact}/notes"),
        format!("/v1/contacts/{kim_contact}/history"),
        format!("/v1/threads/{}", thread[1]),
        "/v1/records?contact.email=kim@example.com".to_owned(),
        "/v1/contacts?email=kim@example.com".to_owned(),
        "/v1/admin/holds".to_owned(),
    ];
    for path in paths {
        assert_eq!(
            without_link_stamps(get(target, &path).await),
            without_link_stamps(get(source, &path).await),
            "{path}"
        );
    }
    assert_eq!(contact_of(target, held_session).await, contact_of(source, held_session).await);
    let link = get(target, &format!("/v1/sessions/{}/files/{file_seq}", thread[0])).await;
    let download = http_request("GET", &format!("{}{}", target.staff_url(), text(&link["url"]))).send().await;
    assert_eq!(download.text, "file content");
}

async fn expect_erased(node: &Node, session: &str, name: &str) {
    let events = admin(node, "GET", &format!("/v1/sessions/{session}/events")).send().await;
    assert_eq!(events.error_code(), "session_erased");
    let path = format!("/v1/contacts?email={name}@example.com");
    until("the contact's erasure", || async {
        (get(node, &path).await["contacts"] == json!([])).then_some(())
    })
    .await;
    expect_hits(node, &format!("{name}word"), 0).await;
}

async fn check_first_run(source: &Node, target: &Node, archive: &Path, content: &SourceContent) {
    let counts = ["Conversations: 4", "Erased journals: 1", "Agents' working days: 1", "Files: 1"];
    export_until(source, archive, &counts).await;
    expect_records(target, archive, "compare", 1, &["Conversations: 4 missing", "the node lacks it"]).await;
    expect_records(target, archive, "import --dry-run", 0, &["Conversations: 4 to add", "Files: 1 to add"])
        .await;
    assert_eq!(get(target, "/v1/records").await["records"], json!([]));
    expect_records(
        target,
        archive,
        "import",
        0,
        &["Conversations: 4 added", "Contacts: 3 added", "Files: 1 added"],
    )
    .await;
    expect_same(source, target, content).await;
    expect_erased(target, &content.sessions_to_erase[0], "early").await;
    expect_hits(target, "secretword", 1).await;
    let again = expect_records(target, archive, "import", 0, &["Conversations: 4 unchanged"]).await;
    assert!(!again.contains("added") && !again.contains("updated"), "{again}");
    expect_records(target, archive, "compare", 0, &["Conversations: 4 equal"]).await;
    expect_records(source, archive, "compare", 0, &["Conversations: 4 equal"]).await;
}

#[tokio::test]
async fn reopening_an_imported_conversation_continues_the_end_of_its_thread() {
    let source = start(TABLES).await;
    let (first, target) = tokio::join!(visit(&source, "kim"), new_target_node(&source, API_KEY, ""));
    first.request("POST", "/close").json(&json!({})).send().await.ok_json();
    let entered = first.request("POST", "/reopen").send().await.ok_json();
    close(Customer::existing(&source, &text(&entered["session"]), 1, &text(&entered["token"]))).await;
    let archive = source.scratch_dir().join("archive");
    export_until(&source, &archive, &["Conversations: 2"]).await;
    expect_records(&target, &archive, "import", 0, &["Conversations: 2 added"]).await;

    let sue = Agent::sign_in(&target, "sue").await;
    let reopen = format!("/v1/records/{}/reopen", first.session);
    let third = sue.request("POST", &reopen).json(&json!({"text": "Hello"})).send().await.ok_json();
    let thread = format!("/v1/threads/{}", first.session);
    until("the third conversation of the thread", || async {
        (get(&target, &thread).await["records"][2]["session"] == third["session"]).then_some(())
    })
    .await;
}

#[tokio::test]
async fn a_center_moves_in_two_runs_while_the_old_node_serves() {
    let source = start(TABLES).await;
    let (content, target) = tokio::join!(fill(&source), new_target_node(&source, API_KEY, ""));
    let [first, second] = ["first", "second"].map(|name| source.scratch_dir().join(name));
    check_first_run(&source, &target, &first, &content).await;

    change_source(&source, &content).await;
    let open = visit(&source, "open").await;
    let counts = ["Conversations: 4", "Erased journals: 2", "Open conversations, which are not exported: 1"];
    export_until(&source, &second, &counts).await;
    expect_records(&target, &second, "compare", 1, &["copy is redacted", "copy is erased", "link"]).await;
    expect_records(&target, &second, "import", 0, &["Conversations: 1 added, 2 updated, 1 unchanged"]).await;
    expect_records(&target, &second, "compare", 0, &["The node has everything"]).await;
    // The older archive undoes nothing.
    expect_records(&target, &first, "import", 0, &["Conversations: 3 unchanged, 1 skipped as erased"]).await;
    expect_same(&source, &target, &content).await;
    expect_erased(&target, &content.sessions_to_erase[1], "late").await;
    expect_hits(&target, "secretword", 0).await;
    assert_eq!(admin(&target, "GET", &format!("/v1/records/{}", open.session)).send().await.status, 404);

    let day = text(&get(&source, &format!("/v1/records/{}", content.held_session)).await["started"])[..10]
        .to_owned();
    let to = jiff::civil::Date::strptime("%F", &day).expect("a day").tomorrow().expect("a day");
    let from = to.yesterday().and_then(|day| day.yesterday()).expect("a day");
    expect_totals(
        &target,
        &format!("/v1/statistics?from={from}&to={to}&metrics=closed"),
        &json!({"closed": 6}),
    )
    .await;

    let sign_in = json!({"agent": "ben", "password": NEW_PASSWORD});
    http_request("POST", &format!("{}/v1/sign-in", target.staff_url())).json(&sign_in).send().await.ok_json();
    work_a_day(&target).await;
    export_until(
        &target,
        &source.scratch_dir().join("onward"),
        &["Agents' working days: 2", "Erased journals: 2"],
    )
    .await;
    assert_eq!(contact_of(&target, &visit(&target, "kim").await.session).await, content.kim_contact);
    let imports = audit_entries(&target, "action=records_import").await;
    assert_eq!(imports.iter().filter(|entry| text(&entry["detail"]).starts_with("finished")).count(), 4);
    assert!(!audit_entries(&target, "action=password_change").await.is_empty());
}

#[tokio::test]
async fn a_second_factor_moves_with_its_account() {
    let source = start("").await;
    let code = enable_second_factor(&source, "ann").await["recovery_codes"][0].clone();
    let target = start("").await;
    let archive = source.scratch_dir().join("archive");
    export_until(&source, &archive, &[]).await;
    expect_records(&target, &archive, "import", 0, &["accounts: 1 added"]).await;
    let url = format!("{}/v1/sign-in", target.staff_url());
    let mut body = json!({"agent": "ann", "password": PASSWORD});
    assert_eq!(http_request("POST", &url).json(&body).send().await.error_code(), "second_factor_required");
    body["code"] = code;
    http_request("POST", &format!("{url}/second-factor")).json(&body).send().await.ok_json();
}

#[tokio::test]
async fn an_opt_out_moves_and_the_import_sends_nothing() {
    let harness = Harness::start(&[Kind::Twilio]).await;
    let phone = harness.phone(Kind::Twilio, 1);
    phone.send_text("Hello").await;
    let session = harness.wait_session(&phone).await;
    harness.reply(&session, "Welcome").await;
    harness.wait_received(&phone, |message| message.text == "Welcome").await;
    phone.send(Action::OptOut).await;
    post(&harness.node, &format!("/v1/sessions/{session}/close"), json!({})).await;
    let archive = harness.node.scratch_dir().join("archive");
    let target = new_target_node(&harness.node, API_KEY, "").await;
    export_until(&harness.node, &archive, &["Conversations: 1"]).await;
    expect_records(&target, &archive, "import", 0, &["Conversations: 1 added"]).await;
    let sms = json!({"channel": "twilio", "to": phone.address(), "text": "News"});
    assert_eq!(admin(&target, "POST", "/v1/sessions").json(&sms).send().await.error_code(), "opted_out");
    let events = format!("/v1/sessions/{session}/events");
    assert_eq!(get(&target, &events).await["events"], get(&harness.node, &events).await["events"]);
}

#[tokio::test]
async fn the_documented_commands_run() {
    let (old, new) = tokio::join!(start(""), start(""));
    let desk = Shell::new().env("HOLDFAST_OPS_URL", &old.ops_url()).env("HOLDFAST_KEY", API_KEY);
    let old_url = old.ops_url();
    let new_url = new.ops_url();
    let own = [("http://old:7082", old_url.as_str()), ("http://new:7082", new_url.as_str())];
    desk.run_document(include_str!("../../../../docs/runbook/records.md"), &own).await;
}
