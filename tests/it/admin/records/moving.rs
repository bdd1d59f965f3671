//! The documented move: two runs, between which the old node goes on serving.

use std::path::Path;

use holdfast_provider_simulator::{Action, Kind};
use serde_json::{Value, json};

use super::{expect, expect_hits, expect_totals, export_with, get, post, target_of};
use crate::admin::accounts::enable_second_factor;
use crate::admin::support::{admin, audit_entries, start};
use crate::messaging::support::Harness;
use crate::support::agent::PASSWORD;
use crate::support::http::http_request;
use crate::support::node::KEY;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Desk, Node};

const TABLES: &str = r#"
[service.inbox]
unit = "demo"
queue = "support"
async = true
files = { with_agent = false }
"#;
const NEW_PASSWORD: &str = "a password of my own";

/// What the old node holds before the first run.
struct Content {
    /// Kim's conversation with a file, and the one that continues it.
    thread: [String; 2],
    secret: Value,
    file: Value,
    kim: String,
    /// Their contacts are erased before the first run and between the runs.
    erased: [String; 2],
    held: String,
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
    customer.request("POST", "/close").json(&json!({})).send().await.good();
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

async fn fill(node: &Node) -> Content {
    let first = visit(node, "kim").await;
    let file = first.request("POST", "/files?name=order.txt").text("file content").send().await.good()["seq"]
        .clone();
    let secret = first.send("pin", "my pin is 7319 secretword").await.good()["seq"].clone();
    first.request("POST", "/close").json(&json!({})).send().await.good();
    let entered = first.request("POST", "/reopen").send().await.good();
    let second = close(Customer::known(node, &text(&entered["session"]), 1, &text(&entered["token"]))).await;
    let kim = contact_of(node, &first.session).await;
    let note = post(node, &format!("/v1/contacts/{kim}/notes"), json!({"text": "First note"})).await;
    let identifiers = json!([{"kind": "email", "value": "kim@example.com"}]);
    post(node, "/v1/contacts/items", json!({"identifiers": identifiers, "kind": "call", "title": "A call"}))
        .await;
    let erased = [close(visit(node, "early").await).await, close(visit(node, "late").await).await];
    erase_contact(node, &erased[0]).await;
    let held = close(visit(node, "held").await).await;
    post(node, "/v1/admin/holds", json!({"session": held, "reference": "case"})).await;
    work_a_day(node).await;
    let change = json!({"current": PASSWORD, "new": NEW_PASSWORD});
    Agent::sign_in(node, "ben")
        .await
        .request("POST", "/v1/agents/me/password")
        .json(&change)
        .send()
        .await
        .good();
    Content { thread: [first.session, second], secret, file, kim, erased, held, note }
}

/// A redaction, an erasure, a merge, a changed link and changed notes.
async fn change(node: &Node, content: &Content) {
    let Content { thread, secret, kim, erased, held, note, .. } = content;
    let ranges = json!({"ranges": [{"start": 10, "end": 25}]});
    post(node, &format!("/v1/sessions/{}/messages/{secret}/redact", thread[0]), ranges).await;
    erase_contact(node, &erased[1]).await;
    let new = close(visit(node, "new").await).await;
    post(node, &format!("/v1/contacts/{kim}/notes"), json!({"text": "Second note"})).await;
    let notes = get(node, &format!("/v1/contacts/{kim}/notes")).await;
    let first = notes["notes"].as_array().and_then(|notes| notes.last()).expect("a note");
    assert_eq!(first["text"], "First note", "{note}");
    let deleted =
        admin(node, "DELETE", &format!("/v1/contacts/{kim}/notes/{}", text(&first["note_id"]))).send().await;
    assert!(deleted.status < 300, "{}", deleted.text);
    post(node, &format!("/v1/contacts/{kim}/merge"), json!({"from": contact_of(node, &new).await})).await;
    post(node, &format!("/v1/sessions/{held}/identify"), json!({"contact_id": kim})).await;
}

/// The value without the stamps of links, which each store counts by itself.
fn portable(value: Value) -> Value {
    match value {
        Value::Array(items) => items.into_iter().map(portable).collect(),
        Value::Object(mut fields) => {
            fields.remove("contact_stamp");
            Value::Object(fields.into_iter().map(|(name, value)| (name, portable(value))).collect())
        }
        other => other,
    }
}

async fn expect_same(source: &Node, target: &Node, content: &Content) {
    let Content { thread, kim, held, file, .. } = content;
    let paths = [
        format!("/v1/sessions/{}/transcript", thread[0]),
        format!("/v1/contacts/{kim}"),
        format!("/v1/contacts/{kim}/notes"),
        format!("/v1/contacts/{kim}/history"),
        format!("/v1/threads/{}", thread[1]),
        "/v1/records?contact.email=kim@example.com".to_owned(),
        "/v1/contacts?email=kim@example.com".to_owned(),
        "/v1/admin/holds".to_owned(),
    ];
    for path in paths {
        assert_eq!(portable(get(target, &path).await), portable(get(source, &path).await), "{path}");
    }
    assert_eq!(contact_of(target, held).await, contact_of(source, held).await);
    let link = get(target, &format!("/v1/sessions/{}/files/{file}", thread[0])).await;
    let download = http_request("GET", &format!("{}{}", target.staff(), text(&link["url"]))).send().await;
    assert_eq!(download.text, "file content");
}

async fn expect_erased(node: &Node, session: &str, name: &str) {
    let events = admin(node, "GET", &format!("/v1/sessions/{session}/events")).send().await;
    assert_eq!(events.code(), "session_erased");
    let path = format!("/v1/contacts?email={name}@example.com");
    until("the contact's erasure", || async {
        (get(node, &path).await["contacts"] == json!([])).then_some(())
    })
    .await;
    expect_hits(node, &format!("{name}word"), 0).await;
}

async fn first_run(source: &Node, target: &Node, archive: &Path, content: &Content) {
    let counts = ["Conversations: 4", "Erased journals: 1", "Agents' working days: 1", "Files: 1"];
    export_with(source, archive, &counts).await;
    expect(target, archive, "compare", 1, &["Conversations: 4 missing", "the node lacks it"]).await;
    expect(target, archive, "import --dry-run", 0, &["Conversations: 4 to add", "Files: 1 to add"]).await;
    assert_eq!(get(target, "/v1/records").await["records"], json!([]));
    expect(target, archive, "import", 0, &["Conversations: 4 added", "Contacts: 3 added", "Files: 1 added"])
        .await;
    expect_same(source, target, content).await;
    expect_erased(target, &content.erased[0], "early").await;
    expect_hits(target, "secretword", 1).await;
    let again = expect(target, archive, "import", 0, &["Conversations: 4 unchanged"]).await;
    assert!(!again.contains("added") && !again.contains("updated"), "{again}");
    expect(target, archive, "compare", 0, &["Conversations: 4 equal"]).await;
    expect(source, archive, "compare", 0, &["Conversations: 4 equal"]).await;
}

#[tokio::test]
async fn reopening_an_imported_conversation_continues_the_end_of_its_thread() {
    let source = start(TABLES).await;
    let (first, target) = tokio::join!(visit(&source, "kim"), target_of(&source, KEY, ""));
    first.request("POST", "/close").json(&json!({})).send().await.good();
    let entered = first.request("POST", "/reopen").send().await.good();
    close(Customer::known(&source, &text(&entered["session"]), 1, &text(&entered["token"]))).await;
    let archive = source.scratch().join("archive");
    export_with(&source, &archive, &["Conversations: 2"]).await;
    expect(&target, &archive, "import", 0, &["Conversations: 2 added"]).await;

    let sue = Agent::sign_in(&target, "sue").await;
    let reopen = format!("/v1/records/{}/reopen", first.session);
    let third = sue.request("POST", &reopen).json(&json!({"text": "Hello"})).send().await.good();
    let thread = format!("/v1/threads/{}", first.session);
    until("the third conversation of the thread", || async {
        (get(&target, &thread).await["records"][2]["session"] == third["session"]).then_some(())
    })
    .await;
}

#[tokio::test]
async fn a_center_moves_in_two_runs_while_the_old_node_serves() {
    let source = start(TABLES).await;
    let (content, target) = tokio::join!(fill(&source), target_of(&source, KEY, ""));
    let [first, second] = ["first", "second"].map(|name| source.scratch().join(name));
    first_run(&source, &target, &first, &content).await;

    change(&source, &content).await;
    let open = visit(&source, "open").await;
    let counts = ["Conversations: 4", "Erased journals: 2", "Open conversations, which are not exported: 1"];
    export_with(&source, &second, &counts).await;
    expect(&target, &second, "compare", 1, &["copy is redacted", "copy is erased", "link"]).await;
    expect(&target, &second, "import", 0, &["Conversations: 1 added, 2 updated, 1 unchanged"]).await;
    expect(&target, &second, "compare", 0, &["The node has everything"]).await;
    // The older archive undoes nothing.
    expect(&target, &first, "import", 0, &["Conversations: 3 unchanged, 1 skipped as erased"]).await;
    expect_same(&source, &target, &content).await;
    expect_erased(&target, &content.erased[1], "late").await;
    expect_hits(&target, "secretword", 0).await;
    assert_eq!(admin(&target, "GET", &format!("/v1/records/{}", open.session)).send().await.status, 404);

    let day = text(&get(&source, &format!("/v1/records/{}", content.held)).await["started"])[..10].to_owned();
    let to = jiff::civil::Date::strptime("%F", &day).expect("a day").tomorrow().expect("a day");
    let from = to.yesterday().and_then(|day| day.yesterday()).expect("a day");
    expect_totals(
        &target,
        &format!("/v1/statistics?from={from}&to={to}&metrics=closed"),
        &json!({"closed": 6}),
    )
    .await;

    let sign_in = json!({"agent": "ben", "password": NEW_PASSWORD});
    http_request("POST", &format!("{}/v1/sign-in", target.staff())).json(&sign_in).send().await.good();
    work_a_day(&target).await;
    export_with(
        &target,
        &source.scratch().join("onward"),
        &["Agents' working days: 2", "Erased journals: 2"],
    )
    .await;
    assert_eq!(contact_of(&target, &visit(&target, "kim").await.session).await, content.kim);
    let imports = audit_entries(&target, "action=records_import").await;
    assert_eq!(imports.iter().filter(|entry| text(&entry["detail"]).starts_with("finished")).count(), 4);
    assert!(!audit_entries(&target, "action=password_change").await.is_empty());
}

#[tokio::test]
async fn a_second_factor_moves_with_its_account() {
    let source = start("").await;
    let code = enable_second_factor(&source, "ann").await["recovery_codes"][0].clone();
    let target = start("").await;
    let archive = source.scratch().join("archive");
    export_with(&source, &archive, &[]).await;
    expect(&target, &archive, "import", 0, &["accounts: 1 added"]).await;
    let url = format!("{}/v1/sign-in", target.staff());
    let mut body = json!({"agent": "ann", "password": PASSWORD});
    assert_eq!(http_request("POST", &url).json(&body).send().await.code(), "second_factor_required");
    body["code"] = code;
    http_request("POST", &format!("{url}/second-factor")).json(&body).send().await.good();
}

#[tokio::test]
async fn an_opt_out_moves_and_the_import_sends_nothing() {
    let harness = Harness::start(&[Kind::Twilio]).await;
    let phone = harness.phone(Kind::Twilio, 1);
    phone.text("Hello").await;
    let session = harness.session(&phone).await;
    harness.reply(&session, "Welcome").await;
    harness.received(&phone, |message| message.text == "Welcome").await;
    phone.send(Action::OptOut).await;
    post(&harness.node, &format!("/v1/sessions/{session}/close"), json!({})).await;
    let archive = harness.node.scratch().join("archive");
    let target = target_of(&harness.node, KEY, "").await;
    export_with(&harness.node, &archive, &["Conversations: 1"]).await;
    expect(&target, &archive, "import", 0, &["Conversations: 1 added"]).await;
    let sms = json!({"channel": "twilio", "to": phone.address(), "text": "News"});
    assert_eq!(admin(&target, "POST", "/v1/sessions").json(&sms).send().await.code(), "opted_out");
    let events = format!("/v1/sessions/{session}/events");
    assert_eq!(get(&target, &events).await["events"], get(&harness.node, &events).await["events"]);
}

#[tokio::test]
async fn the_documented_commands_run() {
    let (old, new) = tokio::join!(start(""), start(""));
    let desk = Desk::new().set("HOLDFAST_OPS_URL", &old.ops()).set("HOLDFAST_KEY", KEY);
    let old_url = old.ops();
    let new_url = new.ops();
    let own = [("http://old:7082", old_url.as_str()), ("http://new:7082", new_url.as_str())];
    desk.follows(include_str!("../../../../docs/runbook/records.md"), &own).await;
}
