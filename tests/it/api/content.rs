//! Structured messages, end to end: an agent asks, the node is killed, and the customer answers.

use serde_json::{Value, json};

use crate::support::http::http_request;
use crate::support::node::API_KEY;
use crate::support::{Agent, Customer, Node};

#[tokio::test]
async fn a_list_can_be_answered_after_a_kill() {
    let mut node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer = Customer::create(&node, "support").await;
    let session = customer.session.clone();
    ann.accept(&mut desk, &session).await;

    let list = json!({"type": "list", "button": "Choose", "items": [
        {"id": "a", "title": "Today", "text": "until 18:00"}, {"id": "b", "title": "Tomorrow"}]});
    let path = format!("/v1/sessions/{session}/messages");
    let without_text = json!({"id": "q0", "content": list});
    let refused = ann.request("POST", &path).json(&without_text).send().await;
    assert_eq!((refused.status, refused.text.contains("text")), (422, true), "{}", refused.text);
    let question = json!({"id": "q1", "text": "Which delivery?\n1 Today\n2 Tomorrow", "content": list});
    let asked = ann.request("POST", &path).json(&question).send().await.ok_json();
    let again = ann.request("POST", &path).json(&question).send().await.ok_json();
    assert_eq!((&again["seq"], &again["repeated"]), (&asked["seq"], &json!(true)));
    let mut page = customer.socket(0).await.expect("a socket");
    assert_eq!(page.wait_message("Which delivery?\n1 Today\n2 Tomorrow").await["content"], list);

    node.kill();
    node.start_and_wait().await;
    let answer = |id: &str, picked: &str| json!({"op": "send", "id": id, "text": "Today", "answer": {"to": asked["seq"], "picked": [picked]}});
    let mut page = customer.socket(0).await.expect("a socket");
    let mut desk = ann.socket().await.expect("a socket");
    assert!(page.send(&answer("c1", "z")).await);
    let refused = page.find(|frame| frame.get("refused").cloned()).await;
    assert_eq!((&refused["id"], &refused["code"]), (&json!("c1"), &json!("malformed_field")));
    assert!(page.send(&answer("c2", "a")).await);
    page.wait_ack("c2").await;
    assert_eq!(desk.wait_message("Today").await["answer"], json!({"to": asked["seq"], "picked": ["a"]}));

    let xml = customer.request("GET", "/transcript?format=xml").send().await.text;
    assert!(xml.contains("<item key=\"answer\" type=\"string\">{&quot;to&quot;:"), "{xml}");
    for listener in [node.public_url(), node.staff_url()] {
        let schema = http_request("GET", &format!("{listener}/content.schema.json")).send().await.ok_json();
        let content = &schema["$defs"]["Content"];
        assert_eq!(
            (&schema["$ref"], &content["required"]),
            (&json!("#/$defs/Content"), &json!(["type", "items"]))
        );
        assert!(
            content["properties"]["items"] != Value::Null && !schema.to_string().contains("#/components")
        );
    }
}

#[tokio::test]
async fn a_form_with_too_many_fields_is_rejected_with_its_limit() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    let url = format!("{}/v1/sessions/{}/messages", node.staff_url(), customer.session);
    for (fields, limit) in [(51, 50), (10_000, 256 * 1024)] {
        let items: Vec<_> = (0..fields).map(|at| json!({"id": format!("f{at}"), "title": "Name"})).collect();
        let form = json!({"text": "Please fill in", "content": {"type": "form", "items": items}});
        let refused = http_request("POST", &url).bearer(API_KEY).json(&form).send().await;
        assert_eq!((refused.status, &refused.json()["limit"]), (413, &json!(limit)), "{}", refused.text);
    }
    let values: serde_json::Map<_, _> = (0..10_000).map(|at| (format!("f{at}"), json!("x"))).collect();
    let answer = json!({"text": "Please fill in", "answer": {"to": 1, "values": values}});
    let refused = customer.request("POST", "/messages").json(&answer).send().await;
    assert_eq!((refused.status, &refused.json()["field"]), (413, &json!("answer")), "{}", refused.text);
    assert!(customer.events().await.iter().all(|event| event["text"] != "Please fill in"));
}
