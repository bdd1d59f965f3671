//! A channel's customer gets responses in their language, and two brands do not mix their emails.

use std::collections::BTreeMap;

use holdfast_provider_simulator::Kind;
use serde_json::json;

use super::resume::Email;
use super::support::{Harness, SERVICE};
use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::support::http::http_request;
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer};

const RESPONSES: &str = "[response.sorry]\ntext = { en = 'Sorry', de = 'Entschuldigung', fr = 'Pardon' }\n";
const GERMAN: &str = "Guten Tag, meine Bestellung ist leider immer noch nicht angekommen.";

#[tokio::test]
async fn responses_follow_the_app_then_the_text_then_the_contact() {
    let harness = Harness::start(&[Kind::Telegram]).await;
    harness
        .staff_request("PUT", "/v1/responses")
        .header("if-match", "0")
        .text(RESPONSES)
        .send()
        .await
        .ok_json();
    let phone = harness.phone(Kind::Telegram, 1);
    phone.send_text("ok").await;
    let session = harness.wait_session(&phone).await;
    let ann = harness.accept_as_ann(&session).await;
    let await_response = async |session: &str, text: &str| {
        until(text, || async {
            let found = harness
                .staff_request("GET", &format!("/v1/responses?session={session}"))
                .send()
                .await
                .ok_json();
            (found["responses"][0]["text"] == text).then_some(())
        })
        .await;
    };
    harness.wait_event(&session, |event| event["set"]["system.locale"] == "en").await;
    await_response(&session, "Sorry").await;
    phone.send_text(GERMAN).await;
    await_response(&session, "Entschuldigung").await;

    let link = harness.wait_event(&session, |event| event["type"] == "identified").await;
    let contact = format!("/v1/contacts/{}", link["contact_id"].as_str().expect("an id"));
    let version = harness.staff_request("GET", &contact).send().await.etag;
    let edit = json!({"id": "e1", "set": {"language": "fr"}});
    harness.staff_request("PATCH", &contact).header("if-match", &version).json(&edit).send().await.ok_json();
    ann.request("POST", &format!("/v1/sessions/{session}/conclude")).json(&json!({})).send().await.ok_json();
    phone.send_text(GERMAN).await;
    let next = until("the next conversation", || async {
        harness.sessions(&phone).await.into_iter().find(|other| *other != session)
    })
    .await;
    harness.wait_event(&next, |event| event["set"]["system.language"] == "de").await;
    await_response(&next, "Pardon").await;
}

#[tokio::test]
async fn content_language_counts_unless_it_is_a_list_or_the_text_decides() {
    let mut urls = BTreeMap::new();
    crate::released::mail::start(&mut urls);
    let tables = format!(
        "[channel.mail]\nkind = 'email'\nservice = '{SERVICE}'\nfrom = 'help@example.com'\nimap = {}\n\
         smtp = {}\nimap_password = 'secret'\nsince = '2026-01-01'\npoll_every = '100ms'\n",
        urls["imap"], urls["smtp"]
    );
    let harness =
        Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true").extra_toml(&tables).start().await;
    let mailbox = format!("{}/inbox", urls["mail"].as_str().expect("a URL"));
    for (name, header, text, language) in [
        ("guess", "fr-FR", "ok", Some("fr-fr")),
        ("list", "fr, en", "ok", None),
        ("text", "en-US", GERMAN, Some("de")),
        ("Meine Bestellung ist leider immer noch nicht angekommen", "en-US", "ok", Some("de")),
    ] {
        let from = name.replace(' ', "");
        let email = format!(
            "From: {from}@example.org\r\nTo: help@example.com\r\nMessage-ID: <{from}@example.org>\r\n\
             Subject: {name}\r\nContent-Language: {header}\r\n\r\n{text}\r\n"
        );
        assert_eq!(http_request("POST", &mailbox).json(&json!(email)).send().await.status, 200);
        let entry = until("the email in the inbox", || async {
            let page = harness.staff_request("GET", "/v1/inbox?view=open").send().await.ok_json();
            page["entries"].as_array()?.iter().find(|entry| entry["subject"] == name).cloned()
        })
        .await;
        assert_eq!(entry["language"].as_str(), language, "{name}");
    }
}

#[tokio::test]
async fn the_text_or_the_contact_replaces_the_browsers_language_but_not_a_chosen_one() {
    let harness = Harness::start(&[Kind::Telegram]).await;
    for (guess, contact, text, language) in [
        ("en-US", json!({}), GERMAN, "de"),
        ("en-US", json!({}), "ok", "en-US"),
        ("en-US", json!({"language": "fr"}), GERMAN, "fr"),
        ("it", json!({}), GERMAN, "en-US"),
    ] {
        let data = json!({"customer.language": "en-US", "customer.language_guess": guess});
        let body = json!({"service": SERVICE, "text": text, "contact": contact, "data": data});
        let session = Customer::create_with(&harness.node, &body).await.session;
        let page =
            harness.staff_request("GET", &format!("/v1/sessions/{session}/events")).send().await.ok_json();
        let events = page["events"].as_array().expect("events");
        let replaced = events.iter().find_map(|event| event["set"]["customer.language"].as_str());
        assert_eq!(replaced.unwrap_or("en-US"), language, "{body}");
    }
}

#[tokio::test]
async fn the_browsers_language_stays_a_guess_in_the_next_conversation() {
    let tables = format!("{}[service.later]\nunit = 'demo'\nqueue = 'support'\nasync = true\n", center());
    let node = NodePlan::new().center(&tables).start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    for is_reopened_by_staff in [false, true] {
        let data = json!({"customer.language": "en-US", "customer.language_guess": "en-US"});
        let first =
            Customer::create_with(&node, &json!({"service": "later", "text": "ok", "data": data})).await;
        first.request("POST", "/close").json(&json!({})).send().await.ok_json();
        if is_reopened_by_staff {
            let reopen = sue.request("POST", &format!("/v1/records/{}/reopen", first.session));
            reopen.json(&json!({"text": "Hello"})).send().await.ok_json();
        }
        let entered = first.request("POST", "/reopen").send().await.ok_json();
        let text = |key: &str| entered[key].as_str().expect(key);
        let next = Customer::existing(&node, text("session"), 1, text("token"));
        next.send("m1", GERMAN).await.ok_json();
        let url = format!("{}/v1/sessions/{}/events", node.staff_url(), next.session);
        until("the corrected language", || async {
            let page = http_request("GET", &url).bearer(API_KEY).send().await.ok_json();
            page["events"].as_array()?.iter().any(|it| it["set"]["customer.language"] == "de").then_some(())
        })
        .await;
    }
}

#[tokio::test]
async fn rules_keep_their_order_around_one_that_waits_for_the_language() {
    let tables = "[tag.german]\n[tag.translate]\n\
        [rule.a]\nwhen = 'message'\nassign = ['ann']\n\
        [rule.b]\nwhen = 'message'\nlanguages = ['de']\nadd_tags = ['german']\nassign = ['ben']\n\
        [rule.c]\nwhen = 'message'\nhas_tags = ['german']\nadd_tags = ['translate']\n";
    let harness =
        Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true").extra_toml(tables).start().await;
    harness.phone(Kind::WhatsApp, 1).send_text(GERMAN).await;
    let entry = until("the assignment", || async {
        let page = harness.staff_request("GET", "/v1/inbox?view=open").send().await.ok_json();
        Some(page["entries"][0].clone()).filter(|entry| entry["agent"].is_string())
    })
    .await;
    assert_eq!((&entry["agent"], &entry["tags"]), (&json!("ann"), &json!(["german", "translate"])));
}

#[tokio::test]
async fn each_brand_has_its_own_sender_and_signature() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let url = |scheme: &str| format!("{scheme} = '{scheme}://127.0.0.1:{}?tls=none'", smtp.port);
    let mut tables = format!("{}[mail]\n{}\nfrom = 'help@nordhaus.test'\n", center(), url("smtp"));
    tables += "[hours.never]\nzone = 'UTC'\nopen = []\n";
    for brand in ["nordhaus", "lumo"] {
        tables += &format!(
            "[service.{brand}]\ntitle = '{brand}'\nunit = 'demo'\nqueue = 'support'\ninbox = true\n\
             leave_message = true\nhours = 'never'\ntimers = {{ absent_after = '1s', leave_after = '2s' }}\n\
             [channel.{brand}]\nkind = 'email'\nservice = '{brand}'\nfrom = 'help@{brand}.test'\n{}\n{}\n\
             imap_password = 'secret'\nsince = '2020-01-01'\nsignature = 'Team {brand}'\n",
            url("imap"),
            url("smtp")
        );
    }
    let node = NodePlan::new().center(&tables).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let sign = async |body| ann.request("PUT", "/v1/agents/me/signature").json(&body).send().await;
    let signature = async |channel: &str| {
        ann.request("GET", &format!("/v1/channels/{channel}/email")).send().await.ok_json()["signature"]
            .take()
    };
    assert_eq!(sign(json!({"signature": "Ann of Nordhaus"})).await.status, 204);
    assert_eq!(sign(json!({"signature": "Ann, Nordhaus", "channel": "nordhaus"})).await.status, 204);
    assert_eq!([signature("nordhaus").await, signature("lumo").await], ["Ann, Nordhaus", "Team lumo"]);
    assert_eq!(sign(json!({"signature": null, "channel": "nordhaus"})).await.status, 204);
    assert_eq!(signature("nordhaus").await, "Team nordhaus");
    assert_eq!(sign(json!({"signature": "", "channel": "other"})).await.json()["field"], "channel");

    let body = json!({"service": "lumo", "text": GERMAN, "contact": {"email": "cleo@example.com"}});
    let session = Customer::create_with(&node, &body).await.session;
    for kind in ["inbox_changed", "away"] {
        super::push::wait_for_events(&node, &session, kind, 1).await;
    }
    let reply = ann.request("POST", &format!("/v1/sessions/{session}/messages"));
    reply.json(&json!({"text": "Am 3.5"})).send().await.ok_json();
    let raw = smtp.first_message().await;
    let email = Email::parse(&raw);
    assert!(email.header("From").contains("help@lumo.test") && !raw.contains("nordhaus"), "{raw}");
    assert!(email.header("Subject").starts_with("Ihre"), "{raw}");
}
