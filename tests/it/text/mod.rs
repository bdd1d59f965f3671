//! Every API and format returns the texts of `table.rs` unchanged, except for line breaks. The tests read the
//! texts during the chat, and again after the conversation has closed.

mod surfaces;
mod table;

use serde_json::{Value, json};

use crate::support::node::{KEY, Plan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Socket};
use surfaces::{of_csv, of_page, of_poll, of_sse, of_xml, same};

/// Texts with their names, in the order in which the texts were sent.
type NamedTexts = Vec<(&'static str, String)>;

fn all() -> NamedTexts {
    let small = table::TEXTS.iter().map(|(name, text)| (*name, (*text).to_owned()));
    small.chain(table::large()).collect()
}

/// A node that does not rate-limit messages.
async fn node() -> Node {
    let unlimited = "[service.support.limits]\nevents_per_second = 0\nburst = 0\n";
    Plan::new().center(&format!("{}\n{unlimited}", center())).start().await
}

/// Returns the text of the next message from `party`.
async fn next_of(socket: &mut Socket, party: &Value) -> String {
    let text_of = |frame: &Value| {
        let event = &frame["event"];
        (event["type"] == "message" && &event["by"] == party)
            .then(|| event["text"].as_str().map(ToOwned::to_owned))
    };
    socket.find(text_of).await.expect("a text")
}

/// Makes the customer and the agent send every text, alternating between REST and WebSocket. Asserts that
/// each side receives the other side's texts, and returns the expected transcript.
async fn talk(customer: &Customer, page: &mut Socket, ann: &Agent, desk: &mut Socket) -> NamedTexts {
    let agent = page.joined("agent").await["party"]["party"].clone();
    let party = json!(customer.party);
    let path = format!("/v1/sessions/{}/messages", customer.session);
    for (number, (name, text)) in all().iter().enumerate() {
        let id = format!("c{number}");
        if number % 2 == 0 {
            customer.send(&id, text).await.good();
        } else {
            assert!(page.send(&json!({"op": "send", "id": id, "text": text})).await);
        }
        assert!(next_of(desk, &party).await == table::normalized(text), "customer to agent: {name}");
        let body = json!({"id": format!("a{number}"), "text": text});
        if number % 2 == 0 {
            ann.say(desk, &customer.session, (&format!("a{number}"), text)).await;
        } else {
            ann.request("POST", &path).json(&body).send().await.good();
        }
        assert!(next_of(page, &agent).await == table::normalized(text), "agent to customer: {name}");
    }
    let normalized = all().into_iter().map(|(name, text)| (name, table::normalized(&text)));
    normalized.flat_map(|(name, text)| [(name, text.clone()), (name, text)]).collect()
}

/// Checks every way in which a customer can read the conversation.
async fn customer_reads(customer: &Customer, expected: &NamedTexts) {
    let json = customer.request("GET", "/transcript").send().await;
    same("customer's transcript", expected, &of_page(&json.good()));
    let xml = customer.request("GET", "/transcript?format=xml").send().await;
    same("customer's XML", expected, &of_xml(&xml.text));
    same("customer's pages", expected, &of_poll(&|below| customer.request("GET", &below)).await);
    same("customer's SSE", expected, &of_sse(customer.request("GET", "/events"), expected.len()).await);
}

/// Checks every way in which staff can read the conversation.
async fn staff_read(ann: &Agent, session: &str, expected: &NamedTexts) {
    for part in ["sessions", "records"] {
        let path = format!("/v1/{part}/{session}/transcript");
        same(&format!("{part} JSON"), expected, &of_page(&ann.request("GET", &path).send().await.good()));
        let xml = ann.request("GET", &path).header("accept", "application/xml").send().await;
        same(&format!("{part} XML"), expected, &of_xml(&xml.text));
    }
    let path = format!("/v1/sessions/{session}");
    same("staff's pages", expected, &of_poll(&|below| ann.request("GET", &format!("{path}{below}"))).await);
    same(
        "staff's SSE",
        expected,
        &of_sse(ann.request("GET", &format!("{path}/events")), expected.len()).await,
    );
}

#[tokio::test]
async fn every_text_is_returned_unchanged_on_every_surface() {
    let node = node().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.ready().await;
    let customer = Customer::create(&node, "support").await;
    let session = customer.session.clone();
    ann.accept(&mut desk, &session).await;
    let mut page = customer.socket(0).await.expect("a socket");
    let expected = talk(&customer, &mut page, &ann, &mut desk).await;

    customer_reads(&customer, &expected).await;
    staff_read(&ann, &session, &expected).await;
    let mut again = customer.socket(0).await.expect("a socket");
    for (name, text) in &expected {
        let got = again.find(|frame| surfaces::spoken(&frame["event"])).await;
        assert!(got == *text, "a resumed socket: {name}");
    }

    customer.request("POST", "/leave").json(&json!({"id": "l", "then": "close"})).send().await.good();
    let conclude = json!({"id": "d", "disposition": "solved"});
    ann.request("POST", &format!("/v1/sessions/{session}/conclude")).json(&conclude).send().await.good();
    until("the record to be closed", || async {
        let head = ann.request("GET", &format!("/v1/records/{session}")).send().await.good();
        (head["state"] == "closed").then_some(())
    })
    .await;
    customer_reads(&customer, &expected).await;
    staff_read(&ann, &session, &expected).await;
}

#[tokio::test]
async fn every_text_round_trips_through_userdata_contacts_notes_and_notices() {
    let node = node().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.ready().await;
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
        customer.request("POST", "/notices").json(&notice).send().await.good();
        let note = json!({"id": format!("o{key}"), "text": text});
        ann.request("POST", &format!("/v1/sessions/{session}/notes")).json(&note).send().await.good();
    }

    let transcript = ann.request("GET", &format!("/v1/sessions/{session}/transcript")).send().await.good();
    let events = transcript["events"].as_array().expect("events");
    let created = events.iter().find(|event| event["type"] == "created").expect("a `created` event");
    data["system.reference"] = created["data"]["system.reference"].clone();
    assert_eq!((&created["contact"], &created["data"]), (&contact, &data));
    let texts: Vec<String> = small.iter().map(|(_, text)| table::normalized(text)).collect();
    let of = |kind: &str, field: &str| -> Vec<String> {
        let those = events.iter().filter(|event| event["type"] == kind && event[field].is_string());
        those.map(|event| event[field].as_str().unwrap_or_default().to_owned()).collect()
    };
    let unchanged: Vec<&str> = small.iter().map(|(_, text)| *text).collect();
    assert_eq!(of("notice", "data"), unchanged);
    assert_eq!(of("note", "text"), texts);

    let xml = ann.request("GET", &format!("/v1/sessions/{session}/transcript?format=xml")).send().await;
    assert_eq!(surfaces::notices_of_xml(&xml.text), unchanged);
    let (found, items) = surfaces::party_of_xml(&xml.text, "CLIENT");
    assert_eq!(found, nick);
    assert_eq!(items.into_iter().collect::<serde_json::Map<_, _>>(), *data.as_object().expect("data"));

    let csv = crate::support::http::http_request("GET", &format!("{}/v1/records?format=csv", node.staff()));
    let csv = csv.bearer(KEY).send().await;
    assert_eq!(
        serde_json::from_str::<Value>(&of_csv(&csv.text, &session, "contact")).expect("JSON"),
        contact
    );
}
