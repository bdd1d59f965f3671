//! The open channel against its documented contract.

use holdfast_channel_adapters::open::{NativeContent, OpenChannel, SignatureScheme};
use holdfast_channel_adapters::signature::{hex, hmac_sha1, hmac_sha256};
use holdfast_channel_adapters::{
    Action, Address, ChannelAdapter, ContentKind, ConversationInfo, ErrorClass, FieldInput, InboundEvent,
    Item, Job, MediaKind, RawRequest, Step, Time,
};
use serde_json::{Value, json};

use super::support::*;

/// The Base64 of `KEY`.
pub const SECRET: &str = "whsec_YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFh";
const KEY: &[u8] = b"aaaaaaaaaaaaaaaaaaaaaaaa";

pub fn adapter() -> OpenChannel {
    OpenChannel {
        channel_name: "main".to_owned(),
        outbound_url: API.into(),
        signature: SignatureScheme::Standard,
        secrets: vec![SECRET.into()],
        native_content: vec![NativeContent::Files, NativeContent::Typing],
        text_chars_max: 4_000,
        has_receipts: true,
    }
}

pub fn signed(body: impl AsRef<[u8]>) -> RawRequest {
    let tag = base64(hmac_sha256(KEY, &[format!("w1.{NOW}.").as_bytes(), body.as_ref()].concat()));
    let timestamp = NOW.to_string();
    let signature = format!("v2,AAAA v1,AAAA v1,{tag}");
    post(
        "",
        &[("webhook-id", "w1"), ("webhook-timestamp", &timestamp), ("webhook-signature", &signature)],
        body,
    )
}

/// An object from the customer `v1`.
pub fn customer_object(mut fields: Value) -> Value {
    fields["channel"] = json!({
        "messageId": "m1",
        "time": "2023-11-14T23:13:20+01:00",
        "from": {"id": "v1", "firstName": "Ana"},
    });
    fields
}

fn parse(fields: Value) -> Vec<InboundEvent> {
    events(&adapter(), &signed(customer_object(fields).to_string()))
}

#[test]
fn a_standard_signature_covers_id_time_and_body() {
    let request = signed("[]");
    let accepts =
        |seconds, request: &RawRequest| adapter().parse_webhook(&context_at(seconds), request).is_ok();
    assert_eq!(
        [NOW - 301, NOW - 300, NOW + 300, NOW + 301].map(|now| accepts(now, &request)),
        [false, true, true, false]
    );
    assert!(!accepts(NOW, &RawRequest { body: flip_bit("[]", 0).into(), ..request.clone() }));
    for (name, index) in [("webhook-id", 1), ("webhook-timestamp", 9), ("webhook-signature", 25)] {
        let mut changed = request.clone();
        changed.headers.insert(name, flip_bit(request.header(name).unwrap(), index).parse().unwrap());
        assert!(!accepts(NOW, &changed), "{name}");
        changed.headers.remove(name);
        assert!(!accepts(NOW, &changed), "{name}");
    }
    let rotating = OpenChannel { secrets: vec!["whsec_AAAA".into(), SECRET.into()], ..adapter() };
    assert!(rotating.parse_webhook(&cx(), &request).is_ok());
}

#[test]
fn the_genesys_signatures_work_in_both_directions() {
    for (signature, header, prefix) in [
        (SignatureScheme::GenesysCloud, "x-hub-signature-256", "sha256="),
        (SignatureScheme::Nexus, "x-hub-signature", "sha1="),
    ] {
        let adapter = OpenChannel { signature, secrets: vec!["new".into(), "old".into()], ..adapter() };
        let mac = if signature == SignatureScheme::Nexus { hmac_sha1 } else { hmac_sha256 };
        let tag = mac(b"old", b"[]");
        for value in [hex(&tag), base64(&tag), format!("{prefix}{}", hex(&tag))] {
            assert!(adapter.parse_webhook(&cx(), &post("", &[(header, &value)], "[]")).is_ok());
            assert!(
                adapter.parse_webhook(&cx(), &post("", &[(header, &flip_bit(&value, 9))], "[]")).is_err()
            );
        }
        let sent = request(&adapter, &send("v1", text("Hi")), &[]);
        let tag = mac(b"new", body(&sent));
        let expected = if signature == SignatureScheme::Nexus { hex(&tag) } else { base64(tag) };
        assert_eq!(sent.header_value(header).unwrap(), format!("{prefix}{expected}"));
    }
}

#[test]
fn a_message_has_text_files_location_and_quote() {
    let file =
        json!({"url": "https://files.example.com/1", "mime": "audio/ogg; codecs=opus", "mediaType": "Voice"});
    let event = only(parse(json!({"text": "Here", "replyTo": "p7", "content": [
        {"contentType": "Attachment", "attachment": file},
        {"contentType": "Location", "location": {"latitude": 52.5, "longitude": 13.4, "text": "Home"}},
    ]})));
    assert_eq!((event.provider_id.as_str(), event.sent_at), ("m1", Some(Time::from_seconds(NOW))));
    assert_eq!(
        (&event.addresses[..], event.profile.name.as_deref()),
        (&[Address::user("v1")][..], Some("Ana"))
    );
    let message = message(&event);
    assert_eq!(message.text, "Here\nLocation: Home\nhttps://www.openstreetmap.org/?mlat=52.5&mlon=13.4");
    assert_eq!(message.reply_to.as_deref(), Some("p7"));
    assert_eq!(
        (message.files[0].kind, message.files[0].mime.as_deref()),
        (MediaKind::Voice, Some("audio/ogg"))
    );
    let download = download(&adapter(), &Job::Download(message.files[0].clone()), &[]);
    assert_eq!(
        (download.request.url.as_str(), download.request.headers.len()),
        ("https://files.example.com/1", 0)
    );
}

#[test]
fn buttons_and_forms_become_answers() {
    let button = |payload, text| {
        json!({
            "contentType": "ButtonResponse",
            "buttonResponse": {"payload": payload, "text": text},
        })
    };
    let event = only(parse(json!({"content": [button("hf:4:a", "Tea"), button("hf:4#2", "Milk")]})));
    assert_eq!(message(&event).text, "Tea, Milk");
    assert_eq!(json!(message(&event).answer)["picked"], json!([{"id": "a"}, {"position": 2}]));
    let form =
        json!({"payload": "hf:4", "fields": [{"id": "n", "title": "Guests", "value": 3}, {"id": "note"}]});
    let event = only(parse(json!({"content": [{"contentType": "FormResponse", "formResponse": form}]})));
    assert_eq!(message(&event).text, "Guests: 3");
    assert_eq!(json!(message(&event).answer), json!({"question": 4, "picked": [], "values": [["n", "3"]]}));
}

#[test]
fn events_receipts_echoes_and_unknown_kinds_are_read() {
    let all = parse(json!({"type": "Event", "events": [
        {"eventType": "Typing", "typing": {"type": "Off"}},
        {"eventType": "Edit", "edit": {"messageId": "m0", "text": "Fixed"}},
        {"eventType": "Delete", "delete": {"messageId": "m0"}},
        {"eventType": "OptOut"}, {"eventType": "OptIn"}, {"eventType": "Presence"},
    ]}));
    let expected = json!([
        {"typing": false}, {"edit": {"target": "m0", "text": "Fixed"}}, {"delete": {"target": "m0"}},
        "opt_out", "opt_in", {"ignored": "notice"},
    ]);
    assert_eq!(all.iter().map(kind).collect::<Value>(), expected);
    assert_ne!(all[1].provider_id, all[2].provider_id);
    let reaction = json!({"contentType": "Reaction", "reaction": {"messageId": "p1", "emoji": ""}});
    let all = parse(json!({"content": [reaction, {"contentType": "Poll"}]}));
    let expected = json!([{"reaction": {"target": "p1", "emoji": null}}, {"unsupported": {"kind": "Poll"}}]);
    assert_eq!(all.iter().map(kind).collect::<Value>(), expected);

    let channel = json!({"messageId": "e1", "to": {"id": "v1"}, "from": {"id": "main", "nickname": "Shop"}});
    let batch = json!([
        {"type": "Receipt", "id": "p1", "status": "Failed", "reasons": [{"code": "RecipientOptedOut"}],
         "channel": channel},
        {"direction": "Outbound", "text": "From the app", "channel": channel},
    ]);
    let all = events(&adapter(), &signed(batch.to_string()));
    assert!(all.iter().all(|event| event.addresses == [Address::user("v1")] && event.profile.name.is_none()));
    assert_eq!(kind(&all[0])["receipt"]["target"], json!({"message": "p1"}));
    assert_eq!(kind(&all[0])["receipt"]["status"]["failed"]["class"], "opted_out");
    assert_eq!(kind(&all[1])["echo"]["message"]["text"], "From the app");
}

#[test]
fn an_invalid_object_rejects_the_whole_request_and_is_named() {
    let attachment = json!({"contentType": "Attachment", "attachment": {"url": "file:///a"}});
    for (invalid, expected) in [
        (json!(7), "JSON object"),
        (json!({"text": "Hi", "id": "m2"}), "`channel.from.id`"),
        (json!({"text": "Hi", "channel": {"from": {"id": "v1"}}}), "`channel.messageId`"),
        (
            json!({"text": "Hi", "id": "m2", "channel": {"from": {"id": "v1"}, "time": "now"}}),
            "`channel.time`",
        ),
        (customer_object(json!({"text": " "})), "`text` or `content`"),
        (customer_object(json!({"content": [attachment]})), "`attachment.url`"),
        (customer_object(json!({"type": "Receipt", "status": "Lost"})), "`status`"),
    ] {
        let body = json!([customer_object(json!({"text": "Valid"})), invalid]).to_string();
        let batch = adapter().parse_webhook(&cx(), &signed(body)).unwrap();
        assert_eq!(batch.response.status, 400);
        assert!(batch.response.json()["message"].as_str().unwrap().contains(expected), "{expected}");
        assert_eq!(kind(&only(batch.events)), json!({"ignored": "malformed"}));
    }
}

#[test]
fn a_retry_has_the_same_id_and_body() {
    let job = send("v1", text("Hi"));
    let sent = request(&adapter(), &job, &[]);
    assert!(sent.is_delivery);
    assert_eq!(sent.header_value("webhook-id"), Some("s1.12.0"));
    let channel = json!({
        "id": "main", "platform": "Open", "type": "Private", "messageId": "s1.12.0",
        "time": "2023-11-14T22:12:20Z",
        "to": {"id": "v1", "idType": "Opaque"}, "from": {"id": "main", "idType": "Opaque"},
    });
    let expected = json!({
        "id": "s1.12.0", "type": "Text", "direction": "Outbound", "originatingEntity": "Human", "text": "Hi",
        "channel": channel,
    });
    assert_eq!(body_json(&sent), expected);
    let Step::Request(again) = adapter().next_step(&context_at(NOW + 900), &job, &[]) else {
        panic!("no request")
    };
    assert_eq!(body(&again), body(&sent));
    assert!(adapter().parse_webhook(&context_at(NOW + 900), &as_received(&again)).is_ok());
}

#[test]
fn every_kind_of_content_has_its_documented_form() {
    let first = |part| body_json(&request(&adapter(), &send("v1", part), &[]))["content"][0].clone();
    assert_eq!(first(photo(""))["attachment"]["url"], "https://chat.example.com/files/f1");
    let reply = first(content(ContentKind::QuickReplies, "Solved?", yes_no()));
    assert_eq!(reply["quickReply"], json!({"text": "Yes", "payload": "hf:12:yes", "action": "Message"}));
    let rows = vec![item("a", "Tea"), Item { section: Some("Cold".into()), ..item("b", "Juice") }];
    let section =
        json!({"title": "Cold", "multipleSelection": false, "items": [{"payload": "b", "title": "Juice"}]});
    assert_eq!(first(content(ContentKind::List, "Drinks", rows))["listPicker"]["sections"][1], section);
    let card =
        Item { actions: vec![Action { id: "p".into(), title: "Buy".into(), url: None }], ..item("", "Hat") };
    let cards = first(content(ContentKind::Cards, "Hats", vec![card.clone(), card]));
    assert_eq!(
        cards["carousel"]["cards"][1]["actions"],
        json!([{"type": "Postback", "text": "Buy", "payload": "p"}])
    );
    let link =
        first(content(ContentKind::Link, "See", vec![Item { url: Some(API.into()), ..item("", "Help") }]));
    assert_eq!(link["card"]["actions"], json!([{"type": "Link", "text": "Help", "url": API}]));
    let slot = Item { starts_at: Some(Time(0)), duration_minutes: Some(30), ..item("t", "Early") };
    let expected =
        json!([{"payload": "t", "title": "Early", "dateTime": "1970-01-01T00:00:00Z", "duration": 1800}]);
    assert_eq!(
        first(content(ContentKind::Time, "When?", vec![slot]))["datePicker"]["availableTimes"],
        expected
    );
    let field = Item { input: Some(FieldInput::Email), ..item("email", "Email") };
    let form = first(content(ContentKind::Form, "You", vec![field]));
    assert_eq!(
        (&form["form"]["payload"], &form["form"]["fields"][0]["input"]),
        (&json!("hf:12"), &json!("Email"))
    );
    let capabilities = adapter().capabilities(&cx(), &ConversationInfo::default());
    assert!(capabilities.has_typing && capabilities.quick_replies.is_none() && !capabilities.has_forms);
}

#[test]
fn responses_are_classified() {
    let job = send("v1", text("Hi"));
    let step = |response| adapter().next_step(&cx(), &job, &[response]);
    assert_eq!(step(ok(&json!({"messageId": "p1"}))), Step::sent(Some("p1".into())));
    assert_eq!(step(response(409, &Value::Null)), Step::sent(Some("s1.12.0".into())));
    for (status, class) in [
        (302, ErrorClass::ConfigError),
        (400, ErrorClass::ContentRejected),
        (403, ErrorClass::AuthExpired),
        (410, ErrorClass::RecipientUnreachable),
        (429, ErrorClass::RateLimited),
        (503, ErrorClass::Transient),
    ] {
        assert_eq!(failure_class(&adapter(), &job, &[response(status, &Value::Null)]), class);
    }
}

#[test]
fn typing_and_the_check_are_events() {
    let event = |job| body_json(&request(&adapter(), &job, &[]))["events"][0].clone();
    assert_eq!(event(typing("v1", true)), json!({"eventType": "Typing", "typing": {"type": "On"}}));
    assert_eq!(event(Job::Check), json!({"eventType": "Ping"}));
    assert!(failed_findings(&adapter(), ok(&Value::Null)).is_empty());
    assert_eq!(
        failure_class(&adapter(), &Job::Check, &[response(401, &Value::Null)]),
        ErrorClass::AuthExpired
    );
}

#[test]
fn a_mixed_batch_is_split_and_signed_again() {
    let from = |id| json!({"text": "Hi", "channel": {"messageId": "m1", "from": {"id": id}}});
    let original = signed(json!([from("here"), from("there")]).to_string());
    assert_eq!(as_received(&request(&adapter(), &forward(original.clone(), &[]), &[])), original);
    let rest = as_received(&request(&adapter(), &forward(original, &["here"]), &[]));
    assert_eq!(only(events(&adapter(), &rest)).addresses, [Address::user("there")]);
}
