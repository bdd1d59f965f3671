//! Messenger and Instagram in both directions.

use holdfast_channel_adapters::messenger::{Messenger, Network};
use holdfast_channel_adapters::{
    Address, ChannelAdapter, ContentKind, ConversationInfo, Delivery, ErrorClass, InboundEvent, Job,
    MediaRef, OutboundMessage, Outcome, Step, Time,
};
use serde_json::{Value, json};

use super::fixtures::*;
use crate::samples::compact_json;

fn page() -> Messenger {
    messenger(Network::Facebook)
}

fn customer() -> Address {
    Address::user("5")
}

fn entry(entry: &Value) -> Vec<InboundEvent> {
    events(&page(), &meta_webhook(json!({"object": "page", "entry": [entry]}).to_string().as_bytes()))
}

fn event(key: &str, body: &Value) -> InboundEvent {
    let item = json!({"sender": {"id": 5}, "recipient": {"id": 200}, "timestamp": 1000, key: body});
    only(entry(&json!({"id": 200, "messaging": [item]})))
}

#[test]
fn every_kind_of_event_is_read() {
    let answer = json!({"message": {"text": "Yes", "answer": {"question": 7, "picked": [{"id": "y"}]}}});
    let receipt = |target: Value, status: &str| json!({"receipt": {"target": target, "status": status}});
    for (key, body, id, kind) in [
        (
            "message",
            json!({"mid": "m", "text": "hi", "reply_to": {"mid": "q"}}),
            "m",
            json!({"message": {"text": "hi", "reply_to": "q"}}),
        ),
        (
            "message",
            json!({"mid": "m", "text": "Yes", "quick_reply": {"payload": "hf:7:y"}}),
            "m",
            answer.clone(),
        ),
        ("postback", json!({"title": "Yes", "payload": "hf:7:y"}), "5:postback:1000", answer),
        ("message", json!({"mid": "m", "is_deleted": true}), "m:delete", json!({"delete": {"target": "m"}})),
        (
            "message",
            json!({"mid": "m", "is_unsupported": true}),
            "m:unsupported",
            json!({"unsupported": {"kind": "unknown"}}),
        ),
        (
            "message_edit",
            json!({"mid": "m", "text": "new", "num_edit": 2}),
            "m:edit:2",
            json!({"edit": {"target": "m", "text": "new"}}),
        ),
        (
            "reaction",
            json!({"mid": "m", "action": "react", "reaction": "like"}),
            "m:reaction:1000",
            json!({"reaction": {"target": "m", "emoji": "👍"}}),
        ),
        (
            "reaction",
            json!({"mid": "m", "action": "unreact", "emoji": "👍"}),
            "m:unreaction:1000",
            json!({"reaction": {"target": "m"}}),
        ),
        (
            "delivery",
            json!({"mids": ["m"], "watermark": 900}),
            "m:delivery",
            receipt(json!({"message": "m"}), "delivered"),
        ),
        (
            "delivery",
            json!({"watermark": 900}),
            "5:delivery:900",
            receipt(json!({"watermark": 900}), "delivered"),
        ),
        ("read", json!({"watermark": 900}), "5:read:900", receipt(json!({"watermark": 900}), "read")),
        ("read", json!({"mid": "m"}), "m:read", receipt(json!({"message": "m"}), "read")),
    ] {
        let event = event(key, &body);
        assert_eq!((compact_json(&event.kind), event.provider_id.as_str()), (kind, id));
        assert_eq!(
            (event.account.as_str(), event.addresses, event.sent_at),
            ("200", vec![customer()], Some(Time(1000)))
        );
    }
}

#[test]
fn attachments_become_files_or_text() {
    let url = "https://cdn.example.com/a%20b.pdf?sig=1";
    let reel = "https://lookaside.fbsbx.com/r";
    let one = |kind: &str, payload: Value| json!([{"type": kind, "payload": payload}]);
    let sticker = json!({"url": url, "sticker_id": 1});
    for (attachments, message) in [
        (
            one("file", json!({"url": url})),
            json!({"files": [{"locator": url, "kind": "file", "name": "a b.pdf"}]}),
        ),
        (one("audio", json!({"url": url})), json!({"files": [{"locator": url, "kind": "audio"}]})),
        (
            json!([{"type": "sticker", "payload": sticker}, {"type": "image", "payload": sticker}]),
            json!({"files": [{"locator": url, "kind": "sticker"}]}),
        ),
        (one("image", json!({"url": url, "sticker_id": 369_239_263_222_822_u64})), json!({"text": "👍"})),
        (
            one("location", json!({"coordinates": {"lat": 1.5, "long": 2}})),
            json!({"text": "Location: https://www.openstreetmap.org/?mlat=1.5&mlon=2"}),
        ),
        (
            one("reel", json!({"title": "Fun", "url": "https://example.com/r"})),
            json!({"text": "Fun\nhttps://example.com/r"}),
        ),
        (
            one("ig_reel", json!({"title": "Fun", "url": reel})),
            json!({"text": "Fun", "files": [{"locator": reel, "kind": "video"}]}),
        ),
        (one("story_mention", json!({"url": url})), json!({"text": "(Mentioned you in a story)"})),
        (
            one(
                "template",
                json!({"product": {"elements": [{"title": "Mug", "subtitle": "$4", "retailer_id": "M1"}]}}),
            ),
            json!({"text": "Mug\n$4\nProduct: M1"}),
        ),
        (
            json!([{"type": "like_heart"}, {"type": "ephemeral"}]),
            json!({"text": "❤️\nUnsupported message (ephemeral)"}),
        ),
    ] {
        let event = event("message", &json!({"mid": "m", "attachments": attachments}));
        assert_eq!(compact_json(&event.kind), json!({"message": message}));
    }
    let preview = json!({"mid": "m", "text": "https://example.com", "attachments": [{"type": "fallback"}]});
    assert_eq!(
        compact_json(&event("message", &preview).kind),
        json!({"message": {"text": "https://example.com"}})
    );
}

#[test]
fn an_echo_belongs_to_its_recipient_and_is_ours_only_with_our_metadata() {
    for (metadata, echo) in [
        ("S.7.0", json!({"message": {"text": "hi"}, "correlation": "S.7.0"})),
        ("other app", json!({"message": {"text": "hi"}})),
    ] {
        let message = json!({"mid": "m", "is_echo": true, "text": "hi", "metadata": metadata});
        let item = json!({"sender": {"id": "200"}, "recipient": {"id": "5"}, "message": message});
        let event = only(entry(&json!({"id": "200", "messaging": [item]})));
        assert_eq!((compact_json(&event.kind), event.addresses), (json!({"echo": echo}), vec![customer()]));
    }
}

#[test]
fn standby_handovers_and_the_other_network_are_ignored() {
    let item = json!({"sender": {"id": "5"}, "message": {"mid": "m", "text": "hi"}});
    let instagram = meta_webhook(
        json!({"object": "instagram", "entry": [{"id": "200", "messaging": [item]}]}).to_string().as_bytes(),
    );
    for event in [
        only(entry(&json!({"id": "200", "standby": [item]}))),
        event("pass_thread_control", &json!({})),
        event("message_edit", &json!({"mid": "m", "num_edit": 0})),
        only(events(&page(), &instagram)),
    ] {
        assert_eq!(compact_json(&event.kind), json!({"ignored": "notice"}));
    }
    assert_eq!(only(events(&messenger(Network::Instagram), &instagram)).provider_id, "m");
}

#[test]
fn structured_messages_are_native() {
    let list = content(ContentKind::List, "Color?", items(&["Red"]));
    let replies = json!([{"content_type": "text", "title": "Red", "payload": "hf:7:red"}]);
    let message = json!({"text": "Color?", "quick_replies": replies, "metadata": "S.7.0"});
    let expected = json!({"recipient": {"id": "5"}, "messaging_type": "RESPONSE", "message": message});
    assert_eq!(only(request_bodies(&page(), &customer(), &list)), expected);

    let parts = request_bodies(&page(), &customer(), &two_cards(false));
    assert_eq!(parts[0]["message"]["text"], "Plans");
    let card = json!({"title": "Pro", "subtitle": "Monthly", "image_url": "https://example.com/Pro.png",
        "buttons": [{"type": "postback", "title": "Select", "payload": "hf:7:pro"}]});
    assert_eq!(parts[1]["message"]["attachment"]["payload"]["elements"][1], card);
    let link = only(request_bodies(&page(), &customer(), &link()));
    assert_eq!(link["message"]["attachment"]["payload"]["buttons"][0]["url"], "https://example.com/o");
}

#[test]
fn instagram_measures_text_in_bytes_and_titles_in_characters() {
    let instagram = messenger(Network::Instagram);
    let parts = request_bodies(&instagram, &customer(), &text(&"я".repeat(501)));
    assert_eq!(parts[1]["message"], json!({"text": "я"}));
    let title = "я".repeat(20);
    let question = only(request_bodies(
        &instagram,
        &customer(),
        &content(ContentKind::QuickReplies, "?", items(&[&title])),
    ));
    assert_eq!(question["message"]["quick_replies"][0]["title"], title);
}

#[test]
fn only_an_agents_late_reply_has_the_human_agent_tag() {
    let tag = |human_agent, human, hours: u64| {
        let conversation = ConversationInfo {
            last_inbound_at: Some(Time(NOW.0 - hours * 3_600_000)),
            ..ConversationInfo::default()
        };
        let delivery = Delivery {
            is_from_human: human,
            conversation,
            ..only(deliveries(&page(), &customer(), &text("hi")))
        };
        body(&first_request(
            &Messenger { has_human_agent_tag: human_agent, ..page() },
            &Job::Send(Box::new(delivery)),
        ))["tag"]
            .clone()
    };
    assert_eq!(tag(true, true, 24), "HUMAN_AGENT");
    assert!([tag(true, true, 23), tag(true, false, 24), tag(false, true, 24)].iter().all(Value::is_null));
}

#[test]
fn a_file_is_uploaded_and_a_rejected_quote_is_dropped() {
    let job = send_job(
        &page(),
        &customer(),
        &OutboundMessage { reply_to: Some("q".into()), ..file("a.png", "image/png", 9, "") },
    );
    let rejected = response(400, &json!({"error": {"code": 100}}));
    let mut responses = [
        response(200, &json!({"attachment_id": "55"})),
        rejected.clone(),
        response(200, &json!({"message_id": "m"})),
    ];
    let (requests, step) = run(&page(), &job, &responses);
    assert_eq!(requests[0].url, format!("{API}/200/message_attachments"));
    assert!(multipart_text(&requests[0]).contains("name=\"filedata\"; filename=\"a.png\""));
    assert_eq!(body(&requests[1])["reply_to"], json!({"mid": "q"}));
    assert_eq!(
        body(&requests[2])["message"]["attachment"],
        json!({"type": "image", "payload": {"attachment_id": "55"}})
    );
    assert!(body(&requests[2])["reply_to"].is_null());
    assert_eq!(step, Step::sent(Some("m".into())));
    responses[2] = rejected;
    assert_eq!(failure(run(&page(), &job, &responses).1).1.class, ErrorClass::ContentRejected);
}

#[test]
fn downloads_carry_no_token_and_typing_can_stop() {
    let job = Job::Download(MediaRef { locator: format!("{API}/cdn"), ..MediaRef::default() });
    assert!(first_request(&page(), &job).headers.is_empty());
    assert!(!failure(run(&page(), &job, &[response(403, &Value::Null)]).1).0);
    assert!(failure(run(&page(), &job, &[response(503, &Value::Null)]).1).0);
    let typing = Job::Typing { to: customer(), is_typing: false, conversation: ConversationInfo::default() };
    assert_eq!(
        body(&first_request(&page(), &typing)),
        json!({"recipient": {"id": "5"}, "sender_action": "typing_off"})
    );
}

#[test]
fn subcodes_take_precedence() {
    let job = send_job(&page(), &customer(), &text("hi"));
    for (code, subcode, class) in [
        (10, 2_018_278, ErrorClass::WindowClosed),
        (10, 2_534_022, ErrorClass::WindowClosed),
        (10, 1, ErrorClass::ConfigError),
        (100, 2_018_001, ErrorClass::RecipientUnreachable),
        (613, 1, ErrorClass::RateLimited),
        (190, 463, ErrorClass::AuthExpired),
    ] {
        let error = response(400, &json!({"error": {"code": code, "error_subcode": subcode}}));
        assert_eq!(failure(run(&page(), &job, &[error]).1).1.class, class);
    }
}

#[test]
fn the_check_finds_a_foreign_token_and_missing_fields() {
    let me = |id: &str| response(200, &json!({"id": id, "name": "Shop"}));
    assert!(failure(run(&page(), &Job::Check, &[me("1")]).1).1.fix.unwrap().contains("`page_id`"));
    let fixes = |adapter: &Messenger, responses: &[_]| match run(adapter, &Job::Check, responses).1 {
        Step::Done(Outcome::Checked(report)) => report.findings.into_iter().filter_map(|it| it.fix).count(),
        other => panic!("{other:?}"),
    };
    let apps = |fields: &[&str]| response(200, &json!({"data": [{"subscribed_fields": fields}]}));
    assert_eq!(fixes(&page(), &[me("200"), apps(&["messages"]), me("200")]), 1);
    let instagram = messenger(Network::Instagram);
    let account = response(200, &json!({"id": "1", "user_id": "200", "username": "shop"}));
    assert_eq!(fixes(&instagram, &[account, apps(&instagram.setup(&context()).webhook_fields)]), 0);
}

#[test]
fn a_referral_is_read_from_a_message_a_postback_or_an_event_of_its_own() {
    let referral =
        json!({"source": "ADS", "ad_id": 42, "ref": "spring", "ads_context_data": {"ad_title": "Oak table"}});
    let events = [
        event("message", &json!({"mid": "m1", "text": "How much?", "referral": referral})),
        event("postback", &json!({"mid": "m2", "title": "Get started", "referral": referral})),
        event("referral", &referral),
    ];
    for event in &events {
        let expected = json!({"kind": "ads", "id": "42", "reference": "spring", "title": "Oak table"});
        assert_eq!(compact_json(&event.profile.entry), expected);
    }
    assert_eq!(compact_json(&events[2].kind), "profile");
}

#[test]
fn a_profile_has_a_name_its_parts_or_a_username() {
    let job = Job::Resolve(Box::new(event("message", &json!({"mid": "m1", "text": "Hello"}))));
    for (found, expected) in [
        (json!({"name": "Rita Falk"}), json!({"name": "Rita Falk"})),
        (json!({"first_name": "Rita", "last_name": "Falk"}), json!({"name": "Rita Falk"})),
        (json!({"username": "rita"}), json!({"username": "rita"})),
    ] {
        let (_, step) = run(&page(), &job, &[response(200, &found)]);
        let Step::Done(Outcome::Resolved(event)) = step else { panic!("{step:?}") };
        assert_eq!(compact_json(&event.profile), expected);
    }
}
