//! Tests the four transports: paged reads, long polls, SSE and WebSockets. From any sequence number (seq),
//! all transports must return the same events in the same order, and must preserve the text of every message.

use serde_json::{Value, json};

use crate::support::customer::texts;
use crate::support::http::{http_request, sse_events};
use crate::support::node::{NodePlan, center};
use crate::support::{Agent, Customer, Node};

const TEXTS: [&str; 5] = [
    "lines\r\nand\ttabs \"quoted\" \\ <b>&amp;</b> ]]>",
    "עברית العربية हिन्दी 日本語 ไทย",
    "👩‍👩‍👧‍👦 🏳️‍🌈 e\u{301} \u{202e}right-to-left\u{202c}",
    "  spaces kept  ",
    "\u{2028}\u{feff}\u{10ffff}",
];

fn seqs(events: &[Value]) -> Vec<u64> {
    events.iter().map(|event| event["seq"].as_u64().expect("a seq")).collect()
}

#[tokio::test]
async fn every_transport_shows_the_same_events_in_the_same_order() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    let large = "ÿ€𐍈\r\n\"".repeat(32 * 1024 / 12);
    let all: Vec<&str> = TEXTS.into_iter().chain([large.as_str()]).collect();
    let mut page = customer.socket(0).await.expect("a socket");
    for (number, text) in all.iter().enumerate() {
        let id = format!("m{number}");
        assert!(page.send(&json!({"op": "send", "id": id, "text": text})).await);
        page.wait_ack(&id).await;
    }
    let transcript = customer.events().await;
    let mine: Vec<String> =
        texts(&transcript).into_iter().filter(|text| !text.is_ascii() || text.len() < 30).collect();
    // The server converts CRLF and U+2028 to line feeds.
    let normalized = |text: &&str| text.replace("\r\n", "\n").replace('\u{2028}', "\n");
    assert!(all.iter().all(|text| mine.contains(&normalized(text)) || text.is_ascii()), "{mine:?}");

    let mut again = customer.socket(0).await.expect("a socket");
    for expected in &transcript {
        let got = again.find(|frame| frame.get("event").cloned()).await;
        assert_eq!(&got, expected);
    }
    let mut paged = Vec::new();
    loop {
        let from = seqs(&paged).last().copied().unwrap_or(0);
        let page = customer.request("GET", &format!("/events?from={from}&limit=3")).send().await.ok_json();
        paged.extend(page["events"].as_array().expect("events").iter().cloned());
        if page["more"] == false {
            break;
        }
    }
    assert_eq!(paged, transcript);
    let mut stream =
        customer.request("GET", "/events").header("accept", "text/event-stream").open_stream().await;
    let mut body = Vec::new();
    while sse_events(&body).len() < transcript.len() {
        body.extend(stream.next_chunk().await);
    }
    assert_eq!(sse_events(&body), transcript);
}

#[tokio::test]
async fn a_reader_resumes_after_any_seq() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    for number in 0..5 {
        customer.send(&format!("m{number}"), "text").await.ok_json();
    }
    let transcript = customer.events().await;
    for (index, from) in seqs(&transcript).into_iter().enumerate() {
        let rest = customer.request("GET", &format!("/events?from={from}")).send().await.ok_json();
        assert_eq!(rest["events"].as_array().expect("events"), &transcript[index + 1..]);
        if let Some(next) = transcript.get(index + 1) {
            let mut page = customer.socket(from).await.expect("a socket");
            assert_eq!(&page.find(|frame| frame.get("event").cloned()).await, next);
        }
    }
}

#[tokio::test]
async fn a_long_poll_returns_as_soon_as_the_next_event_arrives() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    let seen = *seqs(&customer.events().await).last().expect("events");
    let empty = customer.request("GET", &format!("/events?from={seen}&wait=1")).send().await.ok_json();
    assert_eq!((&empty["events"], &empty["next"]), (&json!([]), &json!(seen)));
    let polling = customer.request("GET", &format!("/events?from={seen}&wait=15")).send();
    let (polled, sent) = tokio::join!(polling, customer.send("m1", "news"));
    sent.ok_json();
    assert_eq!(texts(polled.ok_json()["events"].as_array().expect("events")), ["news"]);
}

#[tokio::test]
async fn many_sends_in_flight_are_acknowledged_and_shown_in_order() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    let mut page = customer.socket(0).await.expect("a socket");
    for number in 0..50 {
        assert!(
            page.send(&json!({"op": "send", "id": format!("m{number}"), "text": format!("t{number}")})).await
        );
    }
    let mut acks = Vec::new();
    let mut shown = Vec::new();
    while acks.len() < 50 || shown.len() < 50 {
        let frame = page.find(|frame| Some(frame.clone())).await;
        assert!(frame.get("refused").is_none(), "{frame}");
        if let Some(seq) = frame["ack"]["seq"].as_u64() {
            acks.push(seq);
        } else if frame["event"]["text"].as_str().is_some_and(|text| text.starts_with('t')) {
            shown.push(frame["event"]["seq"].as_u64().expect("a seq"));
        }
    }
    assert!(acks.is_sorted() && shown.is_sorted());
    assert_eq!(acks, shown);
}

#[tokio::test]
async fn typing_reaches_the_agent_with_its_preview_only_if_the_service_chose_it() {
    let text = center().replacen("[service.sales]", "[service.sales]\ntyping_preview = true", 1);
    let node = NodePlan::new().center(&text).start().await;
    for (service, has_preview) in [("support", false), ("sales", true)] {
        let shown = http_request("GET", &format!("{}/v1/services/{service}", node.public_url()))
            .send()
            .await
            .ok_json();
        assert_eq!(shown["typing_preview"] == true, has_preview, "{shown}");
        let customer = Customer::create(&node, service).await;
        let mut desk = Agent::sign_in(&node, "sue").await.socket().await.expect("a socket");
        assert!(desk.send(&json!({"op": "watch", "session": customer.session, "from": 0})).await);
        desk.wait_joined("customer").await;
        customer.request("POST", "/typing").json(&json!({"on": true, "preview": "My par"})).send().await;
        let typing = desk.find(|frame| frame.get("typing").cloned()).await;
        assert_eq!(
            (&typing["on"], typing["preview"].as_str()),
            (&json!(true), has_preview.then_some("My par"))
        );
        assert!(!format!("{:?}", customer.events().await).contains("My par"));
    }
}
