//! WhatsApp's webhooks.

use std::collections::BTreeSet;

use holdfast_channel_adapters::{Address, ErrorClass, InboundEvent, InboundKind, ReceiptStatus, Time};
use serde_json::{Value, json};

use super::fixtures::*;
use crate::samples::compact_json;

fn change(field: &str, mut value: Value) -> Vec<InboundEvent> {
    value["metadata"] = json!({"phone_number_id": "104", "display_phone_number": "15550111"});
    let body = json!({"object": "whatsapp_business_account", "entry": [{"changes": [{"field": field, "value": value}]}]});
    events(&whatsapp(), &meta_webhook(body.to_string().as_bytes()))
}

fn item(kind: &str, body: &Value) -> Value {
    json!({"from": "15550100", "id": "wamid.1", "timestamp": "1750000000", "type": kind, kind: body})
}

fn message(kind: &str, body: &Value) -> InboundEvent {
    only(change("messages", json!({"messages": [item(kind, body)]})))
}

fn assert_kinds(cases: &[(&str, Value, Value)]) {
    for (kind, body, expected) in cases {
        assert_eq!(&compact_json(&message(kind, body).kind), expected);
    }
}

fn text_message(text: &str) -> Value {
    json!({"message": {"text": text}})
}

#[test]
fn each_message_of_a_batch_gets_its_own_contact() {
    let events = change(
        "messages",
        json!({
            "contacts": [
                {"profile": {"name": "B", "username": "@b"}, "user_id": "US.2"},
                {"profile": {"name": "A"}, "wa_id": "15550100", "user_id": "US.1", "parent_user_id": "US.ENT.1"},
            ],
            "messages": [
                item("text", &json!({"body": "one"})),
                {"from_user_id": "US.2", "id": "wamid.2", "type": "text", "text": {"body": "two"},
                 "context": {"id": "wamid.0"}, "later_field": 1},
            ],
            "statuses": [{"id": "wamid.0", "status": "read", "recipient_id": "15550199"}],
        }),
    );
    let [first, second, status] = &events[..] else { panic!("{} events", events.len()) };
    assert_eq!(addresses(first), ["user:US.1", "phone:15550100", "parent:US.ENT.1"]);
    assert_eq!(first.reply_address(), Some(&Address::phone("15550100")));
    assert_eq!((first.account.as_str(), first.provider_id.as_str()), ("104", "wamid.1"));
    assert_eq!(first.sent_at, Some(Time(1_750_000_000_000)));
    assert_eq!(second.reply_address(), Some(&Address::user("US.2")));
    assert_eq!(compact_json(&second.profile), json!({"name": "B", "username": "b"}));
    assert_eq!(compact_json(&second.kind), json!({"message": {"text": "two", "reply_to": "wamid.0"}}));
    assert_eq!(addresses(status), ["phone:15550199"]);
    assert!(!format!("{events:?}").contains("15550100"));
}

#[test]
fn only_a_message_without_a_sender_takes_the_ids_of_the_only_contact() {
    let event = |item: Value| {
        only(change("messages", json!({"contacts": [{"user_id": "US.1"}], "messages": [item]})))
    };
    assert_eq!(addresses(&event(json!({"id": "m", "type": "text", "text": {"body": "hi"}}))), ["user:US.1"]);
    assert_eq!(addresses(&event(item("text", &json!({"body": "hi"})))), ["phone:15550100"]);
}

#[test]
fn files_and_choices_are_read() {
    let answer = json!({"message": {"text": "Yes", "answer": {"question": 7, "picked": [{"id": "y"}]}}});
    assert_kinds(&[
        (
            "document",
            json!({"id": "9", "filename": "a.pdf", "mime_type": "application/pdf", "caption": "Bill"}),
            json!({"message": {"text": "Bill", "files": [
                {"locator": "9", "kind": "file", "name": "a.pdf", "mime": "application/pdf"}]}}),
        ),
        (
            "audio",
            json!({"id": "9", "mime_type": "audio/ogg; codecs=opus", "voice": true}),
            json!({"message": {"files": [{"locator": "9", "kind": "voice", "mime": "audio/ogg"}]}}),
        ),
        ("sticker", json!({"id": 9}), json!({"message": {"files": [{"locator": "9", "kind": "sticker"}]}})),
        (
            "interactive",
            json!({"type": "button_reply", "button_reply": {"id": "hf:7:y", "title": "Yes"}}),
            answer.clone(),
        ),
        (
            "interactive",
            json!({"type": "list_reply", "list_reply": {"id": "hf:7:y", "title": "Yes"}}),
            answer.clone(),
        ),
        ("button", json!({"payload": "hf:7:y", "text": "Yes"}), answer),
        ("button", json!({"payload": "other", "text": "Call me"}), text_message("Call me")),
    ]);
}

#[test]
fn locations_cards_orders_and_forms_become_text() {
    let form = json!({"flow_token": "secret", "rating": "4", "topics": ["a", "b"]}).to_string();
    assert_kinds(&[
        (
            "location",
            json!({"latitude": 48.123_456_789, "longitude": "-2.5", "name": "Depot", "address": "Main St 1"}),
            text_message(
                "Location: Depot\nMain St 1\nhttps://www.openstreetmap.org/?mlat=48.12346&mlon=-2.5",
            ),
        ),
        (
            "contacts",
            json!([
                {"name": {"formatted_name": "Front desk"}, "org": {"company": "Shop"},
                 "phones": [{"phone": "+1 555 0101"}], "emails": [{"email": "desk@example.com"}]},
                {"vcard": "BEGIN:VCARD\r\nFN:Depot\r\nEND:VCARD"},
            ]),
            text_message("Contact: Front desk\nShop\n+1 555 0101\ndesk@example.com\n\nContact: Depot"),
        ),
        (
            "order",
            json!({"text": "Soon", "product_items": [
                {"product_retailer_id": "MUG", "quantity": 2, "item_price": 4.5, "currency": "EUR"}]}),
            text_message("Order:\n2 x MUG at 4.5 EUR\nSoon"),
        ),
        (
            "interactive",
            json!({"type": "nfm_reply", "nfm_reply": {"response_json": form}}),
            text_message("rating: 4\ntopics: a, b"),
        ),
    ]);
}

#[test]
fn changes_to_a_message_have_ids_of_their_own() {
    let edit = json!({"original_message_id": "m", "message": {"type": "image", "image": {"id": "9", "caption": "new"}}});
    let cases = [
        (
            "reaction",
            json!({"message_id": "m", "emoji": "👍"}),
            json!({"reaction": {"target": "m", "emoji": "👍"}}),
        ),
        ("reaction", json!({"message_id": "m", "emoji": ""}), json!({"reaction": {"target": "m"}})),
        ("edit", edit, json!({"edit": {"target": "m", "text": "new"}})),
        ("revoke", json!({"original_message_id": "m"}), json!({"delete": {"target": "m"}})),
        ("unsupported", json!({"type": "poll"}), json!({"unsupported": {"kind": "poll"}})),
        ("hologram", json!({}), json!({"unsupported": {"kind": "hologram"}})),
        ("interactive", Value::Null, json!({"unsupported": {"kind": "interactive"}})),
        ("text", json!({"body": "hi"}), text_message("hi")),
    ];
    assert_kinds(&cases);
    let ids: BTreeSet<String> = cases.iter().map(|(kind, body, _)| message(kind, body).provider_id).collect();
    assert_eq!(ids.len(), cases.len());
}

#[test]
fn statuses_become_receipts() {
    let kind = |status: &str, data: &str| {
        let status = json!({"id": "m", "status": status, "recipient_user_id": "US.1",
            "biz_opaque_callback_data": data, "errors": [{"code": 131_047, "title": "For 15550100"}]});
        only(change("messages", json!({"statuses": [status]}))).kind
    };
    for (name, status) in [("sent", "sent"), ("delivered", "delivered"), ("read", "read"), ("played", "read")]
    {
        let expected =
            json!({"receipt": {"target": {"message": "m"}, "status": status, "correlation": "S.7.0"}});
        assert_eq!(compact_json(&kind(name, "S.7.0")), expected);
    }
    let InboundKind::Receipt(receipt) = kind("failed", "campaign 7") else { panic!("no receipt") };
    let ReceiptStatus::Failed(reason) = receipt.status else { panic!("no failure") };
    assert_eq!((reason.class, receipt.correlation), (ErrorClass::WindowClosed, None));
    assert_eq!(reason.to_string(), "The reply window has closed. (131047)");
}

#[test]
fn address_changes_name_the_old_and_new_ids() {
    let known = |event: &InboundEvent| event.known_addresses().map(Address::encode).collect::<Vec<_>>();
    for key in ["wa_id", "new_wa_id"] {
        let event = message("system", &json!({"type": "user_changed_number", key: "15550111"}));
        assert_eq!(addresses(&event), ["phone:15550111"]);
        assert_eq!(known(&event), ["phone:15550111", "phone:15550100"]);
    }
    let event = only(change(
        "user_id_update",
        json!({
            "contacts": [{"wa_id": "15550100", "user_id": "US.1"}],
            "user_id_update": [{"wa_id": "15550100", "user_id": {"previous": "US.1", "current": "US.2"}}],
        }),
    ));
    assert_eq!(known(&event), ["user:US.2", "phone:15550100", "user:US.1"]);
}

#[test]
fn echoes_belong_to_their_recipient() {
    let mut echo = item("text", &json!({"body": "From the app"}));
    echo["to"] = json!("15550122");
    let event = only(change("smb_message_echoes", json!({"message_echoes": [echo]})));
    assert_eq!(addresses(&event), ["phone:15550122"]);
    assert_eq!(compact_json(&event.kind), json!({"echo": text_message("From the app")}));
}

#[test]
fn a_deletion_in_the_business_app_belongs_to_the_customer_in_either_field() {
    for (from, to) in [("15550111", "15550122"), ("15550122", "15550111")] {
        let mut echo = item("revoke", &json!({"original_message_id": "wamid.0"}));
        (echo["from"], echo["to"]) = (json!(from), json!(to));
        let event = only(change("smb_message_echoes", json!({"message_echoes": [echo]})));
        assert_eq!(addresses(&event), ["phone:15550122"]);
        assert_eq!(event.kind, InboundKind::Delete { target: "wamid.0".into() });
    }
}

#[test]
fn only_the_customers_own_call_permission_reply_is_a_message() {
    let name = "call_permission_reply";
    let reply = |source| json!({"type": name, name: {"response": "reject", "response_source": source}});
    assert_kinds(&[
        ("interactive", reply("user_action"), json!({"unsupported": {"kind": name}})),
        ("interactive", reply("automatic"), json!({"ignored": "notice"})),
    ]);
}

#[test]
fn preferences_opt_out_and_in() {
    for (value, kind) in [("stop", InboundKind::OptOut), ("resume", InboundKind::OptIn)] {
        let preference = json!({"wa_id": "15550100", "value": value, "timestamp": 1_750_000_000});
        assert_eq!(only(change("user_preferences", json!({"user_preferences": [preference]}))).kind, kind);
    }
}

#[test]
fn groups_calls_and_notices_are_ignored() {
    let mut in_group = item("text", &json!({"body": "hi"}));
    in_group["group_id"] = json!("1@g.us");
    for (field, value, why) in [
        ("messages", json!({"messages": [in_group]}), "group"),
        (
            "messages",
            json!({"statuses": [{"id": "m", "status": "read", "recipient_type": "group"}]}),
            "group",
        ),
        ("messages", json!({"messages": [item("request_welcome", &Value::Null)]}), "notice"),
        (
            "messages",
            json!({"messages": [item("system", &json!({"type": "customer_identity_changed"}))]}),
            "notice",
        ),
        ("messages", json!({"errors": [{"code": 131_000}]}), "notice"),
        ("calls", json!({"statuses": [{"id": "c", "status": "failed", "recipient_id": "1"}]}), "notice"),
        ("messages", json!({"messages": [{"id": "m", "type": "text"}]}), "malformed"),
    ] {
        assert_eq!(compact_json(&only(change(field, value)).kind), json!({"ignored": why}));
    }
}
