//! The staff API: invitations, wrap-up, records, and access control.

use serde_json::{Value, json};

use crate::support::http::http_request;
use crate::support::node::API_KEY;
use crate::support::wait::{WAIT_TIMEOUT, until};
use crate::support::{Agent, Customer, Node};

#[tokio::test]
async fn a_customer_who_is_invited_with_an_api_key_joins_only_once() {
    let node = Node::start().await;
    let url = format!("{}/v1/sessions", node.staff_url());
    let body = json!({"service": "support", "nick": "Zoë", "contact": {"phone": "+1"}, "data": {"system.case": "7"}});
    let created = http_request("POST", &url).bearer(API_KEY).json(&body).send().await.ok_json();
    let session = created["session"].as_str().expect("a session");
    let join = format!("{}/v1/sessions/{session}/join", node.public_url());
    let first = http_request("POST", &join)
        .json(&json!({"invitation": created["invitation"]}))
        .send()
        .await
        .ok_json();
    let again = http_request("POST", &join)
        .json(&json!({"invitation": created["invitation"]}))
        .send()
        .await
        .ok_json();
    assert_eq!((&first["party"], &again["repeated"]), (&again["party"], &json!(true)));
    let token = first["token"].as_str().expect("a token");
    let own = format!("{}/v1/sessions/{session}/transcript", node.public_url());
    let seen = http_request("GET", &own).bearer(token).send().await.ok_json();
    assert!(seen.to_string().contains("Zoë"));
    for hidden in ["system.case", "phone", "tests"] {
        assert!(!seen.to_string().contains(hidden), "{hidden} in {seen}");
    }
    let bad = http_request("POST", &join).json(&json!({"invitation": token})).send().await;
    assert_eq!(bad.error_code(), "token_bad");
}

#[tokio::test]
async fn wrap_up_is_recorded_even_after_the_customer_has_left() {
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let body =
        json!({"service": "support", "nick": "=cmd", "contact": {"mail": "a@b"}, "text": "line\r\nline"});
    let customer = Customer::create_with(&node, &body).await;
    let session = customer.session.clone();
    ann.accept(&mut desk, &session).await;
    let note = ann.request("POST", &format!("/v1/sessions/{session}/notes"));
    note.json(&json!({"id": "n1", "text": "for staff only"})).send().await.ok_json();
    let whisper = json!({"id": "w1", "text": "whisper", "audience": "staff"});
    ann.request("POST", &format!("/v1/sessions/{session}/messages")).json(&whisper).send().await.ok_json();
    customer.request("POST", "/leave").json(&json!({"id": "l1", "then": "close"})).send().await.ok_json();
    let conclude = json!({"id": "d1", "disposition": "solved", "note": "done"});
    let path = format!("/v1/sessions/{session}/conclude");
    let first = ann.request("POST", &path).json(&conclude).send().await.ok_json();
    let again = ann.request("POST", &path).json(&conclude).send().await.ok_json();
    assert_eq!((&first["seq"], &again["repeated"]), (&again["seq"], &json!(true)));

    let path = format!("/v1/records/{session}");
    let head = until("the record to be closed", || async {
        let head = ann.request("GET", &path).send().await.ok_json();
        (head["state"] == "closed").then_some(head)
    });
    let head = head.await;
    assert_eq!((&head["disposition"], &head["agents"]), (&json!("solved"), &json!(["ann"])));
    let transcript = ann.request("GET", &format!("{path}/transcript")).send().await.ok_json().to_string();
    assert_eq!(transcript.matches("\"disposition\"").count(), 1, "{transcript}");
    assert!(transcript.contains("for staff only") && transcript.contains("whisper"));
    let own = format!("{:?}", customer.events().await);
    assert!(!own.contains("for staff only") && !own.contains("whisper") && own.contains("line\\nline"));
    let xml = customer.request("GET", "/transcript?format=xml").send().await;
    assert_eq!(xml.content_type, "application/xml; charset=utf-8");
    assert!(xml.text.contains("<msgText>line\nline</msgText>"), "{}", xml.text);
}

#[tokio::test]
async fn records_are_listed_by_filter_and_page() {
    let node = Node::start().await;
    for number in 0..5 {
        let body = json!({"service": "support", "contact": {"case": format!("{number}")}});
        Customer::create_with(&node, &body).await;
    }
    Customer::create(&node, "sales").await;
    let list = |query: String| {
        let url = format!("{}/v1/records?{query}", node.staff_url());
        async move { http_request("GET", &url).bearer(API_KEY).send().await.ok_json() }
    };
    let count = |page: &Value| page["records"].as_array().expect("records").len();
    // A record's summary (its head) is written after the session's events are published, so the last record
    // may not be listed yet.
    until("all records", || async { (count(&list("limit=500".into()).await) == 6).then_some(()) }).await;
    let mut all = Vec::new();
    let mut cursor = None::<String>;
    loop {
        let at = cursor.as_ref().map_or(String::new(), |cursor| format!("&cursor={cursor}"));
        let page = list(format!("limit=2{at}")).await;
        all.extend(
            page["records"].as_array().expect("records").iter().map(|head| head["session"].to_string()),
        );
        match page["cursor"].as_str() {
            Some(next) => cursor = Some(next.to_owned()),
            None => break,
        }
    }
    let distinct: std::collections::BTreeSet<_> = all.iter().collect();
    assert_eq!((all.len(), distinct.len()), (6, 6));
    assert_eq!(count(&list("service=sales".into()).await), 1);
    assert_eq!(count(&list("contact.case=3".into()).await), 1);
    assert_eq!(count(&list("to=2020-01-01T00:00:00Z".into()).await), 0);
    assert_eq!(count(&list("agent=ann".into()).await), 0);
    let url = format!("{}/v1/records?format=csv", node.staff_url());
    let csv = http_request("GET", &url).bearer(API_KEY).send().await;
    assert_eq!((csv.content_type.as_str(), csv.text.lines().count()), ("text/csv; charset=utf-8", 7));
    let bad = http_request("GET", &format!("{}/v1/records?from=yesterday", node.staff_url()))
        .bearer(API_KEY)
        .send()
        .await;
    assert_eq!(bad.error_code(), "malformed_query");
}

#[tokio::test]
async fn an_agent_sees_only_what_they_took_part_in() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    let ben = Agent::sign_in(&node, "ben").await;
    for path in ["", "/events", "/transcript"] {
        let response = ben.request("GET", &format!("/v1/sessions/{}{path}", customer.session)).send().await;
        assert!(matches!(response.status, 403 | 404), "{path}: {} {}", response.status, response.text);
    }
    let response = ben.request("GET", &format!("/v1/records/{}", customer.session)).send().await;
    assert!(matches!(response.status, 403 | 404));
    assert_eq!(ben.request("GET", "/v1/records?agent=ann").send().await.error_code(), "not_allowed");
    let silent = json!({"as": "supervisor", "audience": "supervisors"});
    let path = format!("/v1/sessions/{}/join", customer.session);
    assert_eq!(ben.request("POST", &path).json(&silent).send().await.error_code(), "not_allowed");
}

/// After a reconnect, the agent can send a `watch` frame with a conversation's last seen seq. The server
/// resumes that conversation after the seq, and replays the agent's other conversations from the first event.
#[tokio::test]
async fn a_reconnected_agent_receives_the_missed_events() {
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let known = Customer::create(&node, "support").await;
    ann.accept(&mut desk, &known.session).await;
    let forgotten = Customer::create(&node, "support").await;
    ann.accept(&mut desk, &forgotten.session).await;
    let seq = ann.send_text(&mut desk, &known.session, "a1", "Hello").await;
    drop(desk);

    let mut desk = ann.reconnect(1).await.expect("a socket");
    // The server must not replay this conversation before the `watch` frame arrives. The test sends a
    // customer message first, so that a faulty server has time to start the replay.
    known.send("c1", "Are you there?").await.ok_json();
    assert!(desk.send(&json!({"op": "watch", "session": known.session, "from": seq})).await);
    // The two conversations' events arrive in any order.
    let mut first = std::collections::BTreeMap::new();
    while first.len() < 2 {
        let of =
            |frame: &Value| Some((frame["session"].as_str()?.to_owned(), frame["event"]["seq"].as_u64()?));
        let (session, seq) = desk.find(of).await;
        first.entry(session).or_insert(seq);
    }
    assert_eq!((first[&known.session], first[&forgotten.session]), (seq + 1, 1));
}

/// In the `watches` query parameter, a reconnecting client announces the number of `watch` frames that will
/// follow. This client announces three frames and sends none.
#[tokio::test]
async fn an_agent_who_sends_fewer_watches_than_announced_gets_offers() {
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.reconnect(3).await.expect("a socket");
    assert!(desk.send(&json!({"op": "state", "state": "ready"})).await);
    let customer = Customer::create(&node, "support").await;
    // The offer must not wait for the server's next heartbeat, so use a timeout that ends before that
    // heartbeat.
    let accepted = tokio::time::timeout(WAIT_TIMEOUT / 2, ann.accept(&mut desk, &customer.session)).await;
    accepted.expect("an offer");
}

#[tokio::test]
async fn an_offer_reaches_polling_clients_and_ends_when_declined() {
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let body = json!({"service": "support", "nick": "Cleo", "contact": {"email": "c@d"}, "text": "My order is late"});
    let customer = Customer::create_with(&node, &body).await;
    let offer = desk.find(|frame| frame.get("offer").cloned()).await;
    assert_eq!((&offer["first"], &offer["contact"]), (&json!("My order is late"), &json!({"email": "c@d"})));
    assert!(offer["since"].is_string() && offer["agents"] == json!([]), "{offer}");
    assert_eq!((&offer["session"], &offer["nick"]), (&json!(customer.session), &json!("Cleo")));
    let polled = ann.request("GET", "/v1/agents/me/events").send().await.ok_json();
    assert_eq!(polled["offers"][0], offer);
    let path = format!("/v1/offers/{}/decline", offer["reservation"].as_str().expect("a reservation"));
    ann.request("POST", &path).json(&json!({"session": customer.session})).send().await.ok_json();
    let ended = desk.find(|frame| frame.get("offer_ended").cloned()).await;
    assert_eq!(ended["reservation"], offer["reservation"]);
}

#[tokio::test]
async fn each_listener_documents_its_own_routes() {
    let node = Node::start().await;
    for (base, own, other) in [
        (node.public_url(), "/v1/sessions/{session}/messages", "/v1/records"),
        (node.staff_url(), "/v1/records", "/v1/sessions/{session}/token"),
    ] {
        let document = http_request("GET", &format!("{base}/openapi.json")).send().await.ok_json();
        assert!(document["paths"][own].is_object() && document["paths"][other].is_null());
        let text = document.to_string();
        for (at, mark) in text.match_indices("#/components/schemas/") {
            let name = text[at + mark.len()..].split('"').next().unwrap_or_default();
            assert!(document["components"]["schemas"][name].is_object(), "{name} is not described");
        }
        let page = http_request("GET", &format!("{base}/docs")).send().await;
        assert_eq!((page.status, page.content_type.as_str()), (200, "text/html; charset=utf-8"));
    }
}
