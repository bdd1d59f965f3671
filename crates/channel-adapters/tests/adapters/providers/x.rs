//! X's challenge, both webhook formats, OAuth and errors.

use std::time::Duration;

use holdfast_channel_adapters::signature::hmac_sha256;
use holdfast_channel_adapters::x::X;
use holdfast_channel_adapters::{
    Address, ChannelAdapter, ErrorClass, InboundEvent, Job, MediaKind, MediaRef, RawRequest, Request,
    Response, Step, Time,
};
use serde_json::{Value, json};

use super::support::*;

const HEADER: &str = "x-twitter-webhooks-signature";

pub fn adapter() -> X {
    X {
        api_url: API.to_owned(),
        user_id: "100".to_owned(),
        consumer_key: "key".into(),
        consumer_secrets: vec!["consumer-secret".into()],
        token: "100-token".into(),
        token_secret: "a b&c".into(),
    }
}

pub fn signed(body: impl AsRef<[u8]>) -> RawRequest {
    let signature = format!("sha256={}", base64(hmac_sha256(b"consumer-secret", body.as_ref())));
    post("", &[(HEADER, &signature)], body)
}

pub fn entry(from: &str, to: &str, data: &Value) -> Value {
    let create = json!({"sender_id": from, "target": {"recipient_id": to}, "message_data": data});
    json!({
        "type": "message_create",
        "id": "9007199254740993",
        "created_timestamp": "1234",
        "message_create": create,
    })
}

pub fn activity(event_type: &str, payload: &Value) -> Value {
    json!({
        "data": {
            "event_uuid": "-35", "filter": {"user_id": "100"}, "event_type": event_type, "payload": payload,
        },
    })
}

fn parse(body: &Value) -> InboundEvent {
    only(events(&adapter(), &signed(body.to_string())))
}

fn incoming(data: &Value) -> InboundEvent {
    parse(&activity("dm.received", &json!({"direct_message_events": [entry("200", "100", data)]})))
}

#[test]
fn the_vectors_verify_and_a_flipped_bit_does_not() {
    let answer = adapter().parse_webhook(&cx(), &get("crc_token=crc-token-1")).unwrap().response.json();
    assert_eq!(answer, json!({"response_token": "sha256=aJ/TfRGygcFc7Yofl6IC07Ywjqb8THuaNEI/WohhbMw="}));
    let body = r#"{"for_user_id":"1"}"#;
    let signature = "sha256=Hlco0COzwYOsSzVcCoqAGpNZdK3BYQku/gWz9SSGVjA=";
    let rotating = X { consumer_secrets: vec!["new".into(), "consumer-secret".into()], ..adapter() };
    let accepts = |body: &str, signature: &str| {
        rotating.parse_webhook(&cx(), &post("", &[(HEADER, signature)], body)).is_ok()
    };
    assert!(accepts(body, signature));
    assert!(!accepts(&flip_bit(body, 16), signature) && !accepts(body, &flip_bit(signature, 9)));
    assert!(rotating.parse_webhook(&cx(), &post("", &[], body)).is_err());
}

#[test]
fn the_challenge_does_not_sign_an_event() {
    for query in ["", "crc_token=", "crc_token=%7B%22for_user_id%22%3A%221%22%7D"] {
        assert!(adapter().parse_webhook(&cx(), &get(query)).is_err(), "{query}");
    }
}

#[test]
fn both_formats_give_the_same_message() {
    let entries = json!([entry("200", "100", &json!({"text": "Hi"}))]);
    let users = json!({"200": {"name": "Ana", "screen_name": "ana"}});
    let old = parse(&json!({"for_user_id": "100", "direct_message_events": entries, "users": users}));
    let users = json!({"200": {"data": {"name": "Ana", "username": "ana"}}});
    assert_eq!(
        old,
        parse(&activity("dm.received", &json!({"direct_message_events": entries, "users": users})))
    );
    assert_eq!(
        (old.account.as_str(), old.provider_id.as_str(), old.sent_at),
        ("100", "9007199254740993", Some(Time(1234)))
    );
    assert_eq!(
        (&old.addresses[..], old.profile.username.as_deref()),
        (&[Address::user("200")][..], Some("ana"))
    );
    assert_eq!(message(&old).text, "Hi");
}

#[test]
fn text_is_restored_and_attachments_are_read() {
    let link = |short, long| json!({"url": short, "expanded_url": long});
    let event = incoming(&json!({
        "text": "a &amp;lt; b &gt; https://t.co/a https://t.co/m",
        "entities": {"urls": [link("https://t.co/a", API), link("https://t.co/m", "https://x.com/media/1")]},
        "attachment": {"type": "media", "media": {"url": "https://t.co/m", "media_url_https": "p"}},
    }));
    assert_eq!(message(&event).text, format!("a &lt; b > {API}"));
    assert_eq!(
        (message(&event).files[0].locator.as_str(), message(&event).files[0].kind),
        ("p", MediaKind::Image)
    );

    let variant = |bitrate: u32, url| json!({"content_type": "video/mp4", "bitrate": bitrate, "url": url});
    let variants =
        json!([variant(9, "best"), variant(1, "small"), {"content_type": "application/x-mpegURL"}]);
    let event = incoming(
        &json!({"attachment": {"media": {"media_url_https": "p", "video_info": {"variants": variants}}}}),
    );
    assert_eq!(message(&event).files[0].locator, "best");
    let location = json!({"shared_coordinate": {"coordinates": {"coordinates": [13.4, 52.5]}}});
    assert!(
        message(&incoming(&json!({"attachment": {"location": location}})))
            .text
            .ends_with("mlat=52.5&mlon=13.4")
    );
    assert_eq!(
        kind(&incoming(&json!({"attachment": {"type": "card"}}))),
        json!({"unsupported": {"kind": "card"}})
    );
}

#[test]
fn echoes_reads_typing_and_encrypted_chats_name_the_customer() {
    let signal =
        |from, to| json!([{"created_timestamp": "99", "sender_id": from, "target": {"recipient_id": to}}]);
    let sent = json!({"direct_message_events": [entry("100", "200", &json!({"text": "Hi"}))]});
    let all = [
        activity("dm.sent", &sent),
        json!({"for_user_id": "100", "direct_message_mark_read_events": signal("200", "100")}),
        activity(
            "dm.indicate_typing",
            &json!({"direct_message_indicate_typing_events": signal("200", "100")}),
        ),
        activity(
            "chat.received",
            &json!({"sender_id": "200", "conversation_id": "100:200", "encoded_event": "AA"}),
        ),
    ]
    .map(|body| parse(&body));
    assert!(all.iter().all(|event| event.addresses == [Address::user("200")]));
    assert_eq!(kind(&all[0])["echo"]["message"]["text"], "Hi");
    assert_eq!(
        kind(&all[1])["receipt"],
        json!({"target": {"watermark": 99}, "status": "read", "correlation": null})
    );
    assert_eq!(
        [kind(&all[2]), kind(&all[3])],
        [json!({"typing": true}), json!({"unsupported": {"kind": "encrypted"}})]
    );

    for (body, why) in [
        (json!({"for_user_id": "100", "direct_message_mark_read_events": signal("100", "200")}), "notice"),
        (json!({"for_user_id": "100", "tweet_create_events": [{"text": "@shop"}]}), "notice"),
        (activity("post.mention.create", &json!({"id": "1", "author_id": "200", "text": "@shop"})), "notice"),
        (activity("chat.received", &json!({"sender_id": "200", "conversation_id": "g1"})), "group"),
        (json!([]), "malformed"),
    ] {
        assert_eq!(kind(&parse(&body)), json!({"ignored": why}));
    }
}

#[test]
fn the_oauth_signature_matches_oauthlib() {
    let request = Request::get("https://API.example.com:443/2/a?z=%2C+1&a=%7E&a=");
    let header = adapter().authorization(&request, "n1", Time::from_seconds(NOW)).unwrap();
    assert!(header.ends_with("oauth_signature=\"iGUJagLKttEZd8Yx46JejSmTS7U%3D\""), "{header}");
}

#[test]
fn an_image_is_uploaded_and_then_sent() {
    let job = send("200", photo("Yours"));
    let responses =
        [ok(&json!({"data": {"id": "55"}})), response(201, &json!({"data": {"dm_event_id": "77"}}))];
    let [upload, message] = [0, 1].map(|done| request(&adapter(), &job, &responses[..done]));
    assert_eq!((upload.url.as_str(), upload.is_delivery), (format!("{API}/2/media/upload").as_str(), false));
    assert!(String::from_utf8_lossy(body(&upload)).contains("dm_image"));
    assert!(message.is_delivery && message.url.ends_with("/2/dm_conversations/with/200/messages"));
    assert_eq!(body_json(&message), json!({"text": "Yours", "attachments": [{"media_id": "55"}]}));
    let nonce = |request: &Request| {
        request.header_value("authorization").unwrap().split('"').nth(1).unwrap().to_owned()
    };
    assert_ne!(nonce(&upload), nonce(&message));
    assert_eq!(adapter().next_step(&cx(), &job, &responses), Step::sent(Some("77".into())));
}

#[test]
fn errors_are_classified_and_a_rate_limit_names_its_reset() {
    let job = send("200", text("Hi"));
    for (status, body, class) in [
        (401, Value::Null, ErrorClass::AuthExpired),
        (402, Value::Null, ErrorClass::ConfigError),
        (403, json!({"type": "about:blank"}), ErrorClass::RecipientUnreachable),
        (403, json!({"type": "https://api.x.com/2/problems/oauth1-permissions"}), ErrorClass::ConfigError),
        (503, Value::Null, ErrorClass::Transient),
    ] {
        assert_eq!(failure_class(&adapter(), &job, &[response(status, &body)]), class);
    }
    for (remaining, seconds) in [("5", 60), ("0", 7_200)] {
        let headers = headers(&[
            ("x-rate-limit-reset", "1700000060"),
            ("x-user-limit-24hour-reset", "1700007200"),
            ("x-user-limit-24hour-remaining", remaining),
        ]);
        let step = adapter().next_step(&cx(), &job, &[Response { headers, ..response(429, &Value::Null) }]);
        assert!(
            matches!(step, Step::Retry(reason) if reason.retry_after == Some(Duration::from_secs(seconds)))
        );
    }
}

#[test]
fn only_private_media_hosts_receive_a_signature() {
    let is_signed = |url: &str| {
        let job = Job::Download(MediaRef::from_media_type(url.to_owned(), ""));
        download(&adapter(), &job, &[]).request.header_value("authorization").is_some()
    };
    assert_eq!(["https://ton.twitter.com/1", "https://video.twimg.com/1"].map(is_signed), [true, false]);
}

#[test]
fn the_check_finds_another_account_and_a_missing_permission() {
    assert!(failed_findings(&adapter(), ok(&json!({"data": {"id": "100"}}))).is_empty());
    let headers = headers(&[("x-access-level", "read-write")]);
    assert_eq!(
        failed_findings(&adapter(), Response { headers, ..ok(&json!({"data": {"id": "7"}})) }).len(),
        2
    );
}

#[test]
fn a_mixed_batch_is_split_and_signed_again() {
    let entries = ["200", "300"].map(|from| entry(from, "100", &json!({"text": "Hi"})));
    let body =
        json!({"for_user_id": "100", "direct_message_events": entries, "users": {"200": {}, "300": {}}});
    let original = signed(format!("{body:#}"));
    assert_eq!(as_received(&request(&adapter(), &forward(original.clone(), &[]), &[])), original);
    let rest = request(&adapter(), &forward(original, &["200"]), &[]);
    assert_eq!(body_json(&rest)["users"], json!({"300": {}}));
    assert_eq!(only(events(&adapter(), &as_received(&rest))).addresses, [Address::user("300")]);
}

#[test]
fn a_message_names_the_post_that_it_came_from() {
    let mut entry = entry("7", &adapter().user_id, &json!({"text": "About this"}));
    entry["initiated_via"] = json!({"tweet_id": "55"});
    let event = parse(&json!({"direct_message_events": [entry]}));
    assert_eq!(json!(event.profile.entry)["url"], "https://x.com/i/status/55");
}
