//! Every API and format returns the texts of `table.rs` unchanged, except for line breaks. The tests read the
//! texts during the chat, and again after the conversation has closed.

mod surfaces;
mod table;

use serde_json::{Value, json};

use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Socket};
use surfaces::{assert_same_texts, csv_cell, page_texts, polled_texts, sse_texts, xml_texts};

/// Texts with their names, in the order in which the texts were sent.
type NamedTexts = Vec<(&'static str, String)>;

fn all_texts() -> NamedTexts {
    let small = table::TEXTS.iter().map(|(name, text)| (*name, (*text).to_owned()));
    small.chain(table::largest_texts()).collect()
}

/// A node that does not rate-limit messages.
async fn unlimited_node() -> Node {
    let unlimited = "[service.support.limits]\nevents_per_second = 0\nburst = 0\n";
    NodePlan::new().center(&format!("{}\n{unlimited}", center())).start().await
}

async fn next_text_from(socket: &mut Socket, party: &Value) -> String {
    let text_of = |frame: &Value| {
        let event = &frame["event"];
        (event["type"] == "message" && &event["by"] == party)
            .then(|| event["text"].as_str().map(ToOwned::to_owned))
    };
    socket.find(text_of).await.expect("a text")
}

/// Makes the customer and the agent send every text, alternating between REST and WebSocket. Asserts that
/// each side receives the other side's texts, and returns the expected transcript.
async fn exchange_texts(
    customer: &Customer,
    page: &mut Socket,
    ann: &Agent,
    desk: &mut Socket,
) -> NamedTexts {
    let agent = page.wait_joined("agent").await["party"]["party"].clone();
    let party = json!(customer.party);
    let path = format!("/v1/sessions/{}/messages", customer.session);
    for (number, (name, text)) in all_texts().iter().enumerate() {
        let id = format!("c{number}");
        if number % 2 == 0 {
            customer.send(&id, text).await.ok_json();
        } else {
            assert!(page.send(&json!({"op": "send", "id": id, "text": text})).await);
        }
        assert!(
            next_text_from(desk, &party).await == table::with_line_feeds(text),
            "customer to agent: {name}"
        );
        let body = json!({"id": format!("a{number}"), "text": text});
        if number % 2 == 0 {
            ann.send_text(desk, &customer.session, &format!("a{number}"), text).await;
        } else {
            ann.request("POST", &path).json(&body).send().await.ok_json();
        }
        assert!(
            next_text_from(page, &agent).await == table::with_line_feeds(text),
            "agent to customer: {name}"
        );
    }
    let normalized = all_texts().into_iter().map(|(name, text)| (name, table::with_line_feeds(&text)));
    normalized.flat_map(|(name, text)| [(name, text.clone()), (name, text)]).collect()
}

async fn check_customer_reads(customer: &Customer, expected: &NamedTexts) {
    let json = customer.request("GET", "/transcript").send().await;
    assert_same_texts("customer's transcript", expected, &page_texts(&json.ok_json()));
    let xml = customer.request("GET", "/transcript?format=xml").send().await;
    assert_same_texts("customer's XML", expected, &xml_texts(&xml.text));
    assert_same_texts(
        "customer's pages",
        expected,
        &polled_texts(&|subpath| customer.request("GET", &subpath)).await,
    );
    assert_same_texts(
        "customer's SSE",
        expected,
        &sse_texts(customer.request("GET", "/events"), expected.len()).await,
    );
}

async fn check_staff_reads(ann: &Agent, session: &str, expected: &NamedTexts) {
    for part in ["sessions", "records"] {
        let path = format!("/v1/{part}/{session}/transcript");
        assert_same_texts(
            &format!("{part} JSON"),
            expected,
            &page_texts(&ann.request("GET", &path).send().await.ok_json()),
        );
        let xml = ann.request("GET", &path).header("accept", "application/xml").send().await;
        assert_same_texts(&format!("{part} XML"), expected, &xml_texts(&xml.text));
    }
    let path = format!("/v1/sessions/{session}");
    assert_same_texts(
        "staff's pages",
        expected,
        &polled_texts(&|subpath| ann.request("GET", &format!("{path}{subpath}"))).await,
    );
    assert_same_texts(
        "staff's SSE",
        expected,
        &sse_texts(ann.request("GET", &format!("{path}/events")), expected.len()).await,
    );
}

#[tokio::test]
async fn every_text_is_returned_unchanged_on_every_surface() {
    let node = unlimited_node().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer = Customer::create(&node, "support").await;
    let session = customer.session.clone();
    ann.accept(&mut desk, &session).await;
    let mut page = customer.socket(0).await.expect("a socket");
    let expected = exchange_texts(&customer, &mut page, &ann, &mut desk).await;

    check_customer_reads(&customer, &expected).await;
    check_staff_reads(&ann, &session, &expected).await;
    let mut again = customer.socket(0).await.expect("a socket");
    for (name, text) in &expected {
        let got = again.find(|frame| surfaces::message_text(&frame["event"])).await;
        assert!(got == *text, "a resumed socket: {name}");
    }

    customer.request("POST", "/leave").json(&json!({"id": "l", "then": "close"})).send().await.ok_json();
    let conclude = json!({"id": "d", "disposition": "solved"});
    ann.request("POST", &format!("/v1/sessions/{session}/conclude")).json(&conclude).send().await.ok_json();
    until("the record to be closed", || async {
        let head = ann.request("GET", &format!("/v1/records/{session}")).send().await.ok_json();
        (head["state"] == "closed").then_some(())
    })
    .await;
    check_customer_reads(&customer, &expected).await;
    check_staff_reads(&ann, &session, &expected).await;
}

#[tokio::test]
async fn every_text_round_trips_through_userdata_contacts_notes_and_notices() {
    let node = unlimited_node().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let small: Vec<(String, &str)> =
        table::TEXTS.iter().enumerate().map(|(number, (_, text))| (format!("k{number:02}"), *text)).collect();
    let contact: Value =
        small.iter().map(|(key, text)| (key.clone(), json!(text))).collect::<serde_json::Map<_, _>>().into();
    let mut data: Value = small
        .iter()
        .map(|(key, text)| (format!("customer.{key}"), json!(text)))
        .collect::<serde_json::Map<_, _>>()
        .into();
    let nick = "Zoë 👩🏽‍🚀 \u{202e}عليكم\u{202c} <&\"'";
    let customer = Customer::create_with(
        &node,
        &json!({"service": "support", "nick": nick, "contact": contact, "data": data}),
    )
    .await;
    let session = customer.session.clone();
    ann.accept(&mut desk, &session).await;
    for (key, text) in &small {
        let notice = json!({"id": format!("n{key}"), "kind": "custom", "name": "traps", "data": text});
        customer.request("POST", "/notices").json(&notice).send().await.ok_json();
        let note = json!({"id": format!("o{key}"), "text": text});
        ann.request("POST", &format!("/v1/sessions/{session}/notes")).json(&note).send().await.ok_json();
    }

    let transcript = ann.request("GET", &format!("/v1/sessions/{session}/transcript")).send().await.ok_json();
    let events = transcript["events"].as_array().expect("events");
    let created = events.iter().find(|event| event["type"] == "created").expect("a `created` event");
    data["system.reference"] = created["data"]["system.reference"].clone();
    assert_eq!((&created["contact"], &created["data"]), (&contact, &data));
    let texts: Vec<String> = small.iter().map(|(_, text)| table::with_line_feeds(text)).collect();
    let of = |kind: &str, field: &str| -> Vec<String> {
        let those = events.iter().filter(|event| event["type"] == kind && event[field].is_string());
        those.map(|event| event[field].as_str().unwrap_or_default().to_owned()).collect()
    };
    let unchanged: Vec<&str> = small.iter().map(|(_, text)| *text).collect();
    assert_eq!(of("notice", "data"), unchanged);
    assert_eq!(of("note", "text"), texts);

    let xml = ann.request("GET", &format!("/v1/sessions/{session}/transcript?format=xml")).send().await;
    assert_eq!(surfaces::xml_notices(&xml.text), unchanged);
    let (found, items) = surfaces::xml_party(&xml.text, "CLIENT");
    assert_eq!(found, nick);
    assert_eq!(items.into_iter().collect::<serde_json::Map<_, _>>(), *data.as_object().expect("data"));

    let csv =
        crate::support::http::http_request("GET", &format!("{}/v1/records?format=csv", node.staff_url()));
    let csv = csv.bearer(API_KEY).send().await;
    assert_eq!(
        serde_json::from_str::<Value>(&csv_cell(&csv.text, &session, "contact")).expect("JSON"),
        contact
    );
}
