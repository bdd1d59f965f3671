//! Typed and pasted input is normalized, or rejected with a helpful message.

use serde_json::{Value, json};

use crate::support::agent::PASSWORD;
use crate::support::customer::texts;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::API_KEY;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

#[tokio::test]
async fn pasted_text_is_normalized_and_its_retry_is_a_duplicate() {
    let node = Node::start().await;
    let first = json!({"service": " Support", "nick": "Zoë\r\n", "text": "one\u{2028}two", "contact": {"street": "a\u{b}b"}});
    let create = |body: &Value| {
        let url = format!("{}/v1/sessions", node.public_url());
        http_request("POST", &url)
            .header("idempotency-key", "a key of 16 random bytes".replace(' ', "-").as_str())
            .json(body)
            .send()
    };
    let created = create(&first).await.ok_json();
    assert_eq!(create(&first).await.ok_json()["session"], created["session"], "an identical retry");
    let plain =
        json!({"service": "support", "nick": "Zoë", "text": "one\ntwo", "contact": {"street": "a\nb"}});
    assert_eq!(create(&plain).await.ok_json()["session"], created["session"], "a retry in normalized form");

    let customer = Customer::create(&node, "support").await;
    let pasted = "Rue 12\u{b}Lyon\u{c}\u{85}\u{7}France";
    assert_eq!(customer.send("m1", pasted).await.ok_json()["repeated"], false);
    assert_eq!(customer.send("m1", pasted).await.ok_json()["repeated"], true);
    assert_eq!(customer.send("m1", "Rue 12\nLyon\n\nFrance").await.ok_json()["repeated"], true);
    assert_eq!(customer.send("m1", "Rue 12\nLyon").await.error_code(), "message_id_reused");
    let mut page = customer.socket(0).await.expect("a socket");
    assert!(page.send(&json!({"op": "send", "id": "m2", "text": "tab\tand\rreturn"})).await);
    page.wait_ack("m2").await;
    let stored = texts(&customer.events().await);
    assert_eq!(stored[stored.len() - 2..], ["Rue 12\nLyon\n\nFrance", "tab\tand\nreturn"]);

    let empty = customer.send("m3", "\u{7}").await;
    assert_eq!(
        (empty.error_code().as_str(), empty.json()["detail"].as_str()),
        ("malformed_field", Some("The message is empty."))
    );
    let url =
        customer.request("POST", "/notices").json(&json!({"kind": "url", "url": " Https://example.org/a\n"}));
    url.send().await.ok_json();
    assert!(format!("{:?}", customer.events().await).contains("\"https://example.org/a\""));
}

#[tokio::test]
async fn agent_and_queue_names_are_normalized_and_typos_get_suggestions() {
    let node = Node::start().await;
    let sign_in = async |agent: &str| {
        let body = json!({"agent": agent, "password": PASSWORD, "device": "phone\n"});
        http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&body).send().await
    };
    for typed in ["Ben", " ben", "BEN\u{a0}", "ｂｅｎ"] {
        let signed = sign_in(typed).await.ok_json();
        assert_eq!((&signed["agent"], &signed["device"]), (&json!("ben"), &json!("phone")), "{typed:?}");
    }
    assert_eq!(sign_in("b en").await.error_code(), "sign_in_failed");

    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer = Customer::create(&node, "support").await;
    ann.accept(&mut desk, &customer.session).await;
    let transfer = async |body: Value| {
        let path = format!("/v1/sessions/{}/transfer", customer.session);
        ann.request("POST", &path).json(&body).send().await
    };
    let refused = transfer(json!({"id": "t1", "queue": "salse"})).await;
    assert_eq!(refused.error_code(), "no_target");
    assert!(refused.text.contains("Unknown queue `salse`; did you mean `sales`?"), "{}", refused.text);
    assert!(transfer(json!({"id": "t1", "agent": "bne"})).await.text.contains("did you mean `ben`?"));
    transfer(json!({"id": "t1", "queue": "Sales "})).await.ok_json();
    assert_eq!(transfer(json!({"id": "t1", "queue": "sales"})).await.ok_json()["repeated"], true);
}

async fn records(node: &Node, query: &str) -> HttpResponse {
    http_request("GET", &format!("{}/v1/records?{query}", node.staff_url())).bearer(API_KEY).send().await
}

fn count(response: &HttpResponse) -> usize {
    response.ok_json()["records"].as_array().expect("records").len()
}

#[tokio::test]
async fn record_filters_are_normalized_or_rejected_with_a_hint() {
    let node = Node::start().await;
    for (phone, name) in [("+31201234567", "Lou Bega"), ("0201234567", "Lou+Kim"), ("+31201234567", "Kim")] {
        let contact = json!({"phone": phone, "name": name});
        Customer::create_with(&node, &json!({"service": "support", "contact": contact})).await;
    }
    until("all records", || async { (count(&records(&node, "limit=9").await) == 3).then_some(()) }).await;
    for (query, found) in [
        ("contact.phone=+31201234567", 2),
        ("contact.phone=%2B31201234567&contact.name=Kim", 1),
        ("contact.name=Lou+Bega", 1),
        ("contact.name=Lou+Kim", 1),
        ("contact.name=Lou%20Bega", 1),
        ("state=new", 3),
        ("state=Open,closed", 0),
        ("service=SUPPORT&queue=&state=", 3),
        ("from=2020-01-01T00:00+02:00&to=2099-12-31", 3),
        ("to=2020-01-01%2000:00", 0),
    ] {
        assert_eq!(count(&records(&node, query).await), found, "{query}");
    }
    for (query, field, expected) in [
        ("sevrice=support", "sevrice", "did you mean `service`?"),
        ("state=close", "state", "did you mean `closed`?"),
        ("from=1.2.", "from", "`1.2.` is not a time"),
    ] {
        let refused = records(&node, query).await;
        assert!(matches!(refused.status, 400 | 422), "{query}: {}", refused.text);
        let problem = refused.json();
        assert_eq!(problem["field"], field, "{query}");
        assert!(
            problem["detail"].as_str().is_some_and(|detail| detail.contains(expected)),
            "{}",
            refused.text
        );
    }
    let other = crate::support::node::center().replace("[service.support", "[service.help");
    assert_eq!(
        node.ops_request("PUT", "/v1/config").header("if-match", "1").text(other).send().await.status,
        200
    );
    assert_eq!(
        count(&records(&node, "service=support").await),
        3,
        "records of a removed service are still found"
    );
}

#[tokio::test]
async fn a_csv_list_is_complete_unless_it_has_a_limit() {
    let node = Node::start().await;
    for number in 0..3 {
        let contact = json!({"name": format!("Jürgen {number}")});
        Customer::create_with(&node, &json!({"service": "support", "contact": contact})).await;
    }
    until("all records", || async { (count(&records(&node, "limit=9").await) == 3).then_some(()) }).await;
    let url = |query: &str| {
        http_request("GET", &format!("{}/v1/records?format=csv{query}", node.staff_url())).bearer(API_KEY)
    };
    let mut whole = url("&bom=true").open_stream().await;
    assert!(
        whole.next_chunk().await.starts_with("\u{feff}".as_bytes()),
        "spreadsheets need the byte order mark"
    );
    assert_eq!(url("").send().await.text.lines().count(), 4);
    assert!(url("&separator=semicolon").send().await.text.contains("session;state;service"));
    let page = url("&limit=2").send().await;
    assert!(page.text.starts_with("session,state,") && page.text.lines().count() == 3, "{}", page.text);
}

#[tokio::test]
async fn only_the_first_client_can_use_an_invitation() {
    let mut node = Node::start().await;
    let url = format!("{}/v1/sessions", node.staff_url());
    let created = http_request("POST", &url)
        .bearer(API_KEY)
        .json(&json!({"service": "support", "nick": "Kim"}))
        .send()
        .await
        .ok_json();
    let session = created["session"].as_str().expect("a session").to_owned();
    let join = async |node: &Node, key: Option<&str>, nick: Option<&str>| {
        let url = format!("{}/v1/sessions/{session}/join", node.public_url());
        let mut body = json!({"invitation": created["invitation"]});
        if let Some(nick) = nick {
            body["nick"] = json!(nick);
        }
        let request = http_request("POST", &url).json(&body);
        let request = if let Some(key) = key { request.header("idempotency-key", key) } else { request };
        request.send().await
    };
    let first = join(&node, Some("browser-of-kim"), None).await.ok_json();
    let again = join(&node, Some("browser-of-kim"), Some("Kimberley")).await.ok_json();
    assert_eq!((&first["party"], &again["repeated"]), (&again["party"], &json!(true)));
    for (key, nick) in [(Some("browser-of-lou"), None), (Some("browser-of-lou"), Some("Lou")), (None, None)] {
        let other = join(&node, key, nick).await;
        assert_eq!((other.status, other.error_code().as_str()), (410, "invitation_used"), "{}", other.text);
        assert!(other.text.contains("This invitation has already been used"), "{}", other.text);
    }
    node.kill();
    node.start_and_wait().await;
    assert_eq!(
        join(&node, Some("browser-of-lou"), None).await.error_code(),
        "invitation_used",
        "after a takeover"
    );
    assert_eq!(join(&node, Some("browser-of-kim"), None).await.ok_json()["party"], first["party"]);
}
