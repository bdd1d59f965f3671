//! Priorities and reference numbers, through the API.

use holdfast_provider_simulator::{Kind, Phone};
use serde_json::{Value, json};

use super::support::Harness;
use crate::admin::support::{account_toml, admin};
use crate::support::wait::until;
use crate::support::{Agent, Customer};

const TABLES: &str = r#"
[tag.vip]
priority = 20
[tag.gold]
[unit.far]
title = "Far"
[tag.far]
priority = 900
[rule.gold]
when = "message"
if = "'vip' in contact_tags"
add_tags = ["gold"]
[queue.open]
unit = "demo"
[service.live]
unit = "demo"
queue = "open"
"#;

async fn start() -> Harness {
    Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true").extra_toml(TABLES).start().await
}

async fn get(harness: &Harness, path: &str) -> Value {
    harness.staff_request("GET", path).send().await.ok_json()
}

/// Writes, and returns the conversation once it is in the inbox.
async fn write_to_inbox(harness: &Harness, phone: &Phone, earlier: &str) -> String {
    phone.send_text("Where is my parcel?").await;
    let find = || async { harness.sessions(phone).await.into_iter().find(|session| session != earlier) };
    let session = until("the conversation", find).await;
    harness.wait_event(&session, |event| event["why"] == "entered").await;
    session
}

#[tokio::test]
async fn a_vip_is_first_with_her_tag_before_anyone_takes_her_and_her_thread_keeps_its_reference() {
    let harness = start().await;
    let ann = Agent::sign_in(&harness.node, "ann").await;
    let vip = harness.phone(Kind::WhatsApp, 1);
    let first = write_to_inbox(&harness, &vip, "").await;
    harness.wait_event(&first, |event| event["type"] == "identified").await;
    let status = get(&harness, &format!("/v1/sessions/{first}")).await;
    let contact = format!("/v1/contacts/{}", status["head"]["contact_id"].as_str().expect("a contact"));
    let version = harness.staff_request("GET", &contact).send().await.etag;
    let edit = harness.staff_request("PATCH", &contact).header("if-match", &version);
    edit.json(&json!({"add_tags": ["vip", "far"]})).send().await.ok_json();
    // The higher priority of another unit's tag must not count.
    let edits = json!({"edits": [{"section": "tag", "name": "far", "set": {"units": ["far"]}}]});
    let change = harness.staff_request("POST", "/v1/admin/config/changes").header("if-match", "1");
    change.header("idempotency-key", "far").json(&edits).send().await.ok_json();
    let complete = ann.request("POST", &format!("/v1/sessions/{first}/conclude"));
    complete.json(&json!({"dismiss": true})).send().await.ok_json();
    for number in 2..5 {
        write_to_inbox(&harness, &harness.phone(Kind::WhatsApp, number), "").await;
    }
    let second = write_to_inbox(&harness, &vip, &first).await;
    let entry = until("the VIP's row", || async {
        let page =
            ann.request("GET", "/v1/inbox?view=unattended&order=priority&limit=2").send().await.ok_json();
        Some(page["entries"][0].clone()).filter(|entry| entry["session"] == second)
    })
    .await;
    assert_eq!((&entry["priority"], &entry["priority_tag"]), (&json!(20), &json!("vip")));
    assert_eq!((&entry["tags"], &entry["agent"]), (&json!(["gold"]), &Value::Null));
    assert_eq!(ann.request("GET", "/v1/inbox?order=loud").send().await.status, 400);

    let created = harness.events(&first).await.remove(0);
    let reference = created["data"]["system.reference"].as_str().expect("a reference");
    assert_eq!(harness.events(&second).await[0]["data"]["system.reference"], reference);
    until("the search", || async {
        let path = format!("/v1/records?q=%23{}", reference.to_lowercase());
        let found = harness.staff_request("GET", &path).send().await.text;
        (found.contains(&first) && found.contains(&second)).then_some(())
    })
    .await;
}

#[tokio::test]
async fn a_tagged_live_chat_is_first_among_the_waiting_and_its_customer_does_not_learn_it() {
    let harness = start().await;
    let mut customers = Vec::new();
    for _ in 0..3 {
        let body = json!({"service": "live", "text": "Hello", "contact": {"language": "fr"}});
        customers.push(Customer::create_with(&harness.node, &body).await);
    }
    let path = format!("/v1/sessions/{}/tags", customers[2].session);
    harness.staff_request("POST", &path).json(&json!({"add": ["vip"]})).send().await.ok_json();
    let entry = until("the tagged chat", || async {
        let page = get(&harness, "/v1/inbox?view=waiting&order=priority&limit=1").await;
        Some(page["entries"][0].clone()).filter(|entry| entry["session"] == customers[2].session)
    })
    .await;
    assert_eq!((&entry["priority_tag"], &entry["language"]), (&json!("vip"), &json!("fr")));
    assert!(customers[2].events().await.iter().all(|event| event["priority"] != 20));
}

#[tokio::test]
async fn a_waiting_chat_that_an_agent_cannot_read_does_not_name_its_tag() {
    let tables = "[tag.vip]\npriority = 20\n[queue.pool]\nunit = 'demo'\npull = true\n\
                  [service.pool]\nunit = 'demo'\nqueue = 'pool'\n";
    let account = account_toml("pia", "agent", "demo");
    let node = crate::admin::support::start(&format!("{tables}{account}queues = ['pool']\n")).await;
    let pia = Agent::sign_in(&node, "pia").await;
    let customer = Customer::create(&node, "pool").await;
    let tags = admin(&node, "POST", &format!("/v1/sessions/{}/tags", customer.session));
    tags.json(&json!({"add": ["vip"]})).send().await.ok_json();
    let entry = until("the tagged chat", || async {
        let page = pia.request("GET", "/v1/inbox?view=waiting").send().await.ok_json();
        Some(page["entries"][0].clone()).filter(|entry| entry["priority"] == 20)
    })
    .await;
    assert_eq!((&entry["readable"], &entry["priority_tag"]), (&json!(false), &Value::Null));
}
