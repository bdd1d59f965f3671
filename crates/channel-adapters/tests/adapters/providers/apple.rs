//! Apple's tokens, messages, interactive content and encrypted files.

use std::io::Write as _;

use holdfast_channel_adapters::apple::Apple;
use holdfast_channel_adapters::signature::{from_hex, hex};
use holdfast_channel_adapters::{
    Address, Body, ChannelAdapter, ContentKind, ConversationInfo, ErrorClass, FieldInput, InboundEvent, Item,
    Job, MediaKind, Outcome, RawRequest, Response, Step, Time,
};
use serde_json::{Value, json};

use super::support::*;

const TOKEN: &str = "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJhdWQiOiJtc3AtaWQtMSIsImlhdCI6MTcwMDAwMDAwMH0.\
                     _2ZG1fY9HI9ylLjtKhf80tWJ8zhf-7mYQRcjpf9iiSQ";
const KEY: &str = "00000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";
const CIPHERTEXT: &str = "9af56cda4569fea0d99fff4abc5a03e193351bcb24cd";
const STORAGE: &str = "https://storage.example.com/1";

pub fn adapter() -> Apple {
    Apple {
        api_url: API.to_owned(),
        msp_id: "msp-id-1".to_owned(),
        business_id: "biz-1".to_owned(),
        secrets: vec!["AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=".into()],
    }
}

pub fn signed(body: impl AsRef<[u8]>) -> RawRequest {
    post(
        "",
        &[("authorization", &format!("Bearer {TOKEN}")), ("capability-list", "auth%2Cquick%2C LIST")],
        body,
    )
}

pub fn envelope(mut fields: Value) -> Value {
    fields["id"] = json!("m1");
    fields["sourceId"] = json!("urn:mbid:1");
    fields["destinationId"] = json!("biz-2");
    fields
}

fn parse(fields: Value) -> InboundEvent {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(envelope(fields).to_string().as_bytes()).expect("compression");
    only(events(&adapter(), &signed(encoder.finish().expect("compression"))))
}

/// The text and answer of an interactive reply.
fn parsed_reply(data: &Value) -> Value {
    let event = parse(json!({"type": "interactive", "interactiveData": {"data": data}}));
    json!([message(&event).text, message(&event).answer])
}

fn sent_body(kind: ContentKind, text: &str, items: Vec<Item>) -> Value {
    body_json(&request(&adapter(), &send("urn:mbid:1", content(kind, text, items)), &[]))
}

#[test]
fn the_token_must_be_authentic_recent_and_for_us() {
    let accepts = |adapter: &Apple, seconds, authorization: &str| {
        adapter
            .parse_webhook(&context_at(seconds), &post("", &[("authorization", authorization)], "{}"))
            .is_ok()
    };
    let bearer = format!("Bearer {TOKEN}");
    assert_eq!(
        [NOW - 301, NOW + 300, NOW + 301].map(|now| accepts(&adapter(), now, &bearer)),
        [false, true, false]
    );
    assert!((0..bearer.len() - 1).all(|index| !accepts(&adapter(), NOW, &flip_bit(&bearer, index))));
    assert!(!accepts(&Apple { msp_id: "other".into(), ..adapter() }, NOW, &bearer));
    assert!(accepts(
        &Apple { secrets: [vec!["AAAA".into()], adapter().secrets].concat(), ..adapter() },
        NOW,
        &bearer
    ));
    let ours = request(&adapter(), &Job::Check, &[]);
    assert!(!accepts(&adapter(), NOW, ours.header_value("authorization").unwrap()));
    assert!(adapter().parse_webhook(&cx(), &post("", &[], "{}")).is_err());
}

#[test]
fn a_message_names_its_business_and_the_capabilities_of_its_device() {
    let event = parse(json!({"type": "text", "body": "Liked “Hi”", "locale": "en_US@rg=dezzzz"}));
    assert_eq!((event.account.as_str(), event.provider_id.as_str()), ("biz-2", "m1"));
    assert_eq!(event.addresses, [Address::user("urn:mbid:1")]);
    assert_eq!(
        (message(&event).text.as_str(), event.profile.locale.as_deref()),
        ("Liked “Hi”", Some("en-US"))
    );
    let conversation = ConversationInfo { device: event.profile.device, ..ConversationInfo::default() };
    let device = adapter().capabilities(&cx(), &conversation);
    assert!(
        device.quick_replies.is_some()
            && device.list.is_some()
            && device.time_picker.is_none()
            && !device.has_forms
    );
}

#[test]
fn other_types_are_signals_links_or_unsupported() {
    let kinds =
        ["typing_start", "typing_end", "close", "payment"].map(|name| kind(&parse(json!({"type": name}))));
    assert_eq!(
        json!(kinds),
        json!([{"typing": true}, {"typing": false}, "opt_out", {"unsupported": {"kind": "payment"}}])
    );
    let link = parse(json!({"type": "richLink", "richLinkData": {"url": API, "title": "Help"}}));
    assert_eq!(message(&link).text, format!("Help\n{API}"));
    assert_eq!(kind(&only(events(&adapter(), &signed([0x1F, 0x8B, 0])))), json!({"ignored": "malformed"}));
}

#[test]
fn an_attachment_is_located_then_decrypted() {
    let file = json!({
        "name": "Audio.caf",
        "size": "22",
        "url": "u",
        "owner": "o",
        "signature": "81a619c8",
        "key": KEY,
    });
    let event = parse(json!({"type": "text", "body": "\u{FFFC}Listen", "attachments": [file]}));
    let media = message(&event).files[0].clone();
    assert_eq!(
        (message(&event).text.as_str(), media.kind, media.size),
        ("Listen", MediaKind::Voice, Some(22))
    );
    let job = Job::Download(media);
    let locate = request(&adapter(), &job, &[]);
    assert_eq!(locate.url, format!("{API}/v1/preDownload"));
    let values = ["source-id", "url", "owner", "signature"].map(|name| locate.header_value(name).unwrap());
    assert_eq!(values, ["biz-1", "u", "o", "gaYZyA=="]);
    let located = ok(&json!({"download-url": STORAGE}));
    let download = download(&adapter(), &job, std::slice::from_ref(&located));
    assert_eq!((download.request.url.as_str(), download.request.headers.len()), (STORAGE, 0));
    let mut bytes = from_hex(CIPHERTEXT).unwrap();
    download.cipher.unwrap().apply(0, &mut bytes).unwrap();
    assert_eq!(bytes, b"hello apple attachment");
    assert_eq!(
        failure_class(&adapter(), &job, &[located, response(403, &Value::Null)]),
        ErrorClass::Transient
    );
}

#[test]
fn a_file_is_encrypted_uploaded_and_then_sent_with_its_key() {
    let job = send("urn:mbid:1", photo("Yours"));
    let responses = [
        ok(&json!({"upload-url": STORAGE, "mmcs-url": "u", "mmcs-owner": "o"})),
        ok(&json!({"singleFile": {"fileChecksum": "c2ln"}})),
    ];
    let [slot, upload, message] = [0, 1, 2].map(|done| request(&adapter(), &job, &responses[..done]));
    assert_eq!([slot.header_value("size"), slot.header_value("mmcs-size")], [Some("2444"); 2]);
    assert_eq!([slot.is_delivery, upload.is_delivery, message.is_delivery], [false, false, true]);
    assert_eq!((upload.url.as_str(), upload.header_value("authorization")), (STORAGE, None));
    let Body::File(file) = upload.body else { panic!("not a file") };
    let attachment = json!({
        "name": "receipt", "mimeType": "image/png", "size": 2444, "signature-base64": "c2ln", "url": "u",
        "owner": "o", "key": format!("00{}", hex(&file.cipher.unwrap().key)),
    });
    assert_eq!(body_json(&message)["attachments"], json!([attachment]));
    assert_eq!(body_json(&message)["body"], "\u{FFFC}Yours");
}

#[test]
fn a_retry_has_the_same_id_and_errors_are_classified() {
    let mut job = send("urn:mbid:1", text("Hi"));
    let first = request(&adapter(), &job, &[]);
    let id = first.header_value("id").unwrap();
    assert_eq!((id.len(), &id[14..15], first.header_value("auto-reply")), (36, "4", None));
    let expected = json!({
        "v": 1,
        "id": id,
        "type": "text",
        "sourceId": "biz-1",
        "destinationId": "urn:mbid:1",
        "body": "Hi",
    });
    assert_eq!(body_json(&first), expected);
    assert_eq!(
        adapter().next_step(&context_at(NOW + 9), &job, &[Response::default()]),
        Step::sent(Some(id.to_owned()))
    );
    for (status, class) in [
        (400, ErrorClass::ContentRejected),
        (403, ErrorClass::AuthExpired),
        (404, ErrorClass::RecipientUnreachable),
        (410, ErrorClass::OptedOut),
        (500, ErrorClass::Transient),
    ] {
        assert_eq!(failure_class(&adapter(), &job, &[response(status, &Value::Null)]), class);
    }
    let Job::Send(delivery) = &mut job else { panic!("not a send") };
    (delivery.is_from_human, delivery.correlation_id) = (false, "s1.12.1".to_owned());
    let automatic = request(&adapter(), &job, &[]);
    assert_eq!(automatic.header_value("auto-reply"), Some("true"));
    assert_ne!(automatic.header_value("id"), Some(id));
}

#[test]
fn choices_come_back_as_answers() {
    let answer = |picked: Value| json!({"question": 12, "picked": picked, "values": []});
    let mut quick = sent_body(ContentKind::QuickReplies, "", yes_no())["interactiveData"]["data"].clone();
    assert_eq!(quick["quick-reply"]["summaryText"], "Yes / No");
    quick["quick-reply"]["selectedIndex"] = json!(1);
    assert_eq!(parsed_reply(&quick), json!(["No", answer(json!([{"id": "no"}]))]));
    quick["quick-reply"]["selectedIdentifier"] = json!("hf:12:yes");
    assert_eq!(parsed_reply(&quick)[0], "Yes");

    let list = sent_body(ContentKind::List, "Which?", yes_no())["interactiveData"].clone();
    assert_eq!(list["receivedMessage"], json!({"title": "Which?", "style": "icon"}));
    assert_eq!(parsed_reply(&list["data"]), json!(["Yes, No", answer(json!([{"id": "yes"}, {"id": "no"}]))]));

    let slot = Item {
        starts_at: Some(Time::from_seconds(NOW)),
        duration_minutes: Some(60),
        ..item("hf:12:t", "Late")
    };
    let time = sent_body(ContentKind::Time, "When?", vec![slot])["interactiveData"]["data"].clone();
    assert_eq!(time["event"]["timeslots"][0]["duration"], 3_600);
    assert_eq!(parsed_reply(&time), json!(["2023-11-14T22:13+0000", answer(json!([{"id": "t"}]))]));
}

#[test]
fn a_form_has_a_page_per_field_and_returns_their_values() {
    let size = Item { input: Some(FieldInput::Choice), choices: vec!["S".into()], ..item("size", "Size") };
    let data =
        sent_body(ContentKind::Form, "Order", vec![size, item("note", "Note")])["interactiveData"]["data"]
            .clone();
    let pages = &data["dynamic"]["data"]["pages"];
    assert_eq!(pages[0]["items"][0]["nextPageIdentifier"], "note");
    assert_eq!([&pages[0]["submitForm"], &pages[1]["submitForm"]], [false, true]);
    let selections = json!([
        {"pageIdentifier": "size", "title": "Size", "items": [{"title": "S", "value": "S"}]},
        {"pageIdentifier": "note", "items": [{"value": ""}]},
    ]);
    let filled =
        json!({"requestIdentifier": data["requestIdentifier"], "dynamic": {"selections": selections}});
    assert_eq!(
        parsed_reply(&filled),
        json!(["Size: S", {"question": 12, "picked": [], "values": [["size", "S"]]}])
    );
    assert_eq!(sent_body(ContentKind::Form, "Order", vec![item(&"x".repeat(20), "Long")])["body"], "Order");
}

#[test]
fn a_large_reply_is_fetched_decrypted_and_decoded() {
    let reference =
        json!({"url": "u", "owner": "o", "signature-base64": "c2ln", "key": KEY, "bid": "b", "title": "No"});
    let job = Job::Resolve(Box::new(parse(json!({"type": "interactive", "interactiveDataRef": reference}))));
    let encrypted = Response::ok("application/octet-stream", from_hex(CIPHERTEXT).unwrap());
    let mut responses = vec![ok(&json!({"download-url": STORAGE})), encrypted];
    assert_eq!(request(&adapter(), &job, &responses[..1]).url, STORAGE);
    let decode = request(&adapter(), &job, &responses);
    assert_eq!((body(&decode), decode.header_value("bid")), (&b"hello apple attachment"[..], Some("b")));
    let resolved = |responses: &[Response]| match adapter().next_step(&cx(), &job, responses) {
        Step::Done(Outcome::Resolved(event)) => (event.provider_id.clone(), message(&event).text.clone()),
        step => panic!("not resolved: {step:?}"),
    };
    responses.push(ok(&sent_body(ContentKind::List, "Which?", yes_no())["interactiveData"]));
    assert_eq!(resolved(&responses), ("m1".to_owned(), "Yes, No".to_owned()));
    assert_eq!(resolved(&[response(400, &Value::Null)]).1, "No");
    assert_eq!(failure_class(&adapter(), &job, &[response(503, &Value::Null)]), ErrorClass::Transient);
}

#[test]
fn typing_the_check_and_forwarding_work() {
    assert_eq!(body_json(&request(&adapter(), &typing("urn:mbid:1", false), &[]))["type"], "typing_end");
    assert!(failed_findings(&adapter(), ok(&json!({"upload-url": STORAGE}))).is_empty());
    assert_eq!(
        failure_class(&adapter(), &Job::Check, &[response(403, &Value::Null)]),
        ErrorClass::AuthExpired
    );
    assert_eq!(
        failure_class(&Apple { secrets: vec!["?".into()], ..adapter() }, &Job::Check, &[]),
        ErrorClass::AuthExpired
    );
    assert_eq!(as_received(&request(&adapter(), &forward(signed("{}"), &[]), &[])), signed("{}"));
}

#[test]
fn a_link_is_sent_as_text_because_a_rich_link_requires_an_image() {
    let link = Item { url: Some(API.into()), ..item("a", "Help") };
    let message = crate::meta::fixtures::content(ContentKind::Link, "See", vec![link]);
    let sent = crate::meta::fixtures::request_bodies(
        &adapter(),
        &holdfast_channel_adapters::Address::user("a"),
        &message,
    );
    let [only] = &sent[..] else { panic!("{sent:?}") };
    assert_eq!((&only["type"], &only["body"]), (&json!("text"), &json!(format!("See\nHelp\n{API}"))));
}

#[test]
fn the_intent_and_group_are_the_entry_point() {
    let event = parse(json!({"type": "text", "body": "Hello", "intent": "billing", "group": "web"}));
    assert_eq!(
        crate::samples::compact_json(&event.profile.entry),
        json!({"intent": "billing", "group": "web"})
    );
}
