//! Telegram in both directions. Lines that start with `oracle` are read by `tests/interop/channels/telegram.py`.

use std::time::Duration;

use holdfast_channel_adapters::{
    Address, ChannelAdapter, ContentKind, ConversationInfo, ErrorClass, InboundEvent, Job, MediaRef,
    OutboundMessage, Outcome, Request, Response, Step,
};
use serde_json::{Value, json};

use crate::meta::fixtures::*;
use crate::samples::{check_samples, compact_json};

fn update(name: &str, mut body: Value) -> InboundEvent {
    let defaults = json!({"message_id": 8, "date": 1_750_000_000, "chat": {"id": 5, "type": "private"},
        "from": {"id": 5, "first_name": "A", "last_name": "B", "username": "ab", "language_code": "pt-br"}});
    for (key, value) in defaults.as_object().expect("an object") {
        body.as_object_mut().expect("an object").entry(key).or_insert(value.clone());
    }
    only(events(&telegram(), &telegram_webhook(json!({"update_id": 1, name: body}).to_string().as_bytes())))
}

fn chat() -> Address {
    Address::user("5")
}

fn ok(result: &Value) -> Response {
    response(200, &json!({"ok": true, "result": result}))
}

fn error(code: u16, description: &str) -> Response {
    response(code, &json!({"ok": false, "error_code": code, "description": description}))
}

fn method_and_params(request: &Request) -> (&str, Value) {
    let method = request.url.strip_prefix(&format!("{API}/bot300:key/")).expect("the bot's URL");
    println!("oracle {}", json!({"method": method, "body": body(request)}));
    (method, body(request))
}

#[test]
fn the_secret_header_must_match() {
    let secret = telegram().setup(&context()).verify_token.unwrap();
    let accepts =
        |header, value: &str| telegram().parse_webhook(&context(), &post(header, value, b"{}")).is_ok();
    let header = "x-telegram-bot-api-secret-token";
    assert!(accepts(header, &secret));
    assert!(!accepts(header, "") && !accepts(header, "300:key") && !accepts("x-other", &secret));
    for at in 0..secret.len() {
        let mut flipped = secret.clone().into_bytes();
        flipped[at] ^= 1;
        assert!(!accepts(header, &String::from_utf8(flipped).unwrap()));
    }
}

#[test]
fn message_ids_include_the_chat() {
    let event = update("message", json!({"text": "hi", "reply_to_message": {"message_id": 3}}));
    let expected = json!({
        "account": "300", "addresses": [{"scheme": "user", "value": "5"}], "provider_id": "5:8",
        "sent_at": 1_750_000_000_000_u64, "profile": {"name": "A B", "username": "ab", "locale": "pt-br"},
        "kind": {"message": {"text": "hi", "reply_to": "5:3"}},
    });
    assert_eq!(compact_json(&event), expected);
}

#[test]
fn content_becomes_files_or_text() {
    let size = |id: &str, width: u32| json!({"file_id": id, "width": width, "height": width});
    let point = json!({"latitude": 1.5, "longitude": 2.5});
    let blocks = json!([
        {"type": "paragraph", "text": ["a ", {"type": "url", "text": "b", "url": "https://example.com"}]},
        {"type": "list", "items": [{"label": "1.", "blocks": [{"type": "paragraph", "text": "c"}]}]},
        {"type": "table", "cells": [[{"text": "d"}, {"text": "e"}]]},
    ]);
    for (body, message) in [
        (
            json!({"photo": [size("s", 9), size("l", 99), size("m", 50)], "caption": "Look"}),
            json!({"text": "Look", "files": [{"locator": "l", "kind": "image", "mime": "image/jpeg"}]}),
        ),
        (
            json!({"voice": {"file_id": "v", "file_size": 3}}),
            json!({"files": [{"locator": "v", "kind": "voice", "size": 3}]}),
        ),
        (
            json!({"animation": {"file_id": "g"}, "document": {"file_id": "g"}}),
            json!({"files": [{"locator": "g", "kind": "video"}]}),
        ),
        (json!({"sticker": {"file_id": "s", "is_animated": true, "emoji": "🎉"}}), json!({"text": "🎉"})),
        (
            json!({"text": "here", "entities": [{"url": "https://example.com"}]}),
            json!({"text": "here\nhttps://example.com"}),
        ),
        (
            json!({"location": point, "venue": {"location": point, "title": "Depot"}}),
            json!({"text": "Location: Depot\nhttps://www.openstreetmap.org/?mlat=1.5&mlon=2.5"}),
        ),
        (
            json!({"contact": {"first_name": "Desk", "phone_number": "+15550101"}}),
            json!({"text": "Contact: Desk\n+15550101"}),
        ),
        (json!({"dice": {"emoji": "🎲", "value": 4}}), json!({"text": "🎲 4"})),
        (
            json!({"poll": {"question": "When?", "options": [{"text": "Now"}]}}),
            json!({"text": "Poll: When?\n- Now"}),
        ),
        (
            json!({"rich_message": {"blocks": blocks}}),
            json!({"text": "a b (https://example.com)\n1. c\nd | e"}),
        ),
    ] {
        assert_eq!(compact_json(&update("message", body).kind), json!({"message": message}));
    }
}

#[test]
fn other_updates_are_read_or_ignored() {
    let ignored = |why: &str| json!({"ignored": why});
    for (name, body, kind) in [
        (
            "edited_message",
            json!({"text": "new", "edit_date": 2}),
            json!({"edit": {"target": "5:8", "text": "new"}}),
        ),
        (
            "message_reaction",
            json!({"new_reaction": [{"emoji": "👍"}]}),
            json!({"reaction": {"target": "5:8", "emoji": "👍"}}),
        ),
        ("message_reaction", json!({"new_reaction": []}), json!({"reaction": {"target": "5:8"}})),
        ("my_chat_member", json!({"new_chat_member": {"status": "kicked"}}), json!("opt_out")),
        ("my_chat_member", json!({"new_chat_member": {"status": "member"}}), json!("opt_in")),
        (
            "message",
            json!({"story": {"id": 1}, "forward_origin": {}}),
            json!({"unsupported": {"kind": "story"}}),
        ),
        ("message", json!({}), json!({"unsupported": {"kind": "unknown"}})),
        ("message", json!({"later_kind": [{"id": 1}]}), json!({"unsupported": {"kind": "unknown"}})),
        ("message", json!({"pinned_message": {"text": "hi"}}), ignored("notice")),
        ("message", json!({"refunded_payment": {"total_amount": 5}}), ignored("notice")),
        ("message", json!({"connected_website": "example.com"}), ignored("notice")),
        ("edited_message", json!({"location": {"latitude": 1, "longitude": 2}}), ignored("notice")),
        ("business_message", json!({"text": "hi"}), ignored("notice")),
        ("message", json!({"text": "hi", "chat": {"id": -1, "type": "supergroup"}}), ignored("group")),
        ("channel_post", json!({"text": "hi"}), ignored("group")),
    ] {
        let event = update(name, body);
        assert_eq!(compact_json(&event.kind), kind);
        assert_ne!(event.provider_id, "5:8");
    }
}

#[test]
fn a_tap_is_answered_in_the_response_and_names_its_button() {
    let question = content(ContentKind::QuickReplies, "Pick", items(&["Yes", &"Long".repeat(16)]));
    let request = first_request(&telegram(), &send_job(&telegram(), &chat(), &question));
    let markup = method_and_params(&request).1["reply_markup"].clone();
    for (row, title, pick) in
        [(0, "Yes".to_owned(), json!({"id": "yes"})), (1, "Long".repeat(16), json!({"position": 1}))]
    {
        let message = json!({"message_id": 3, "chat": {"id": 5, "type": "private"}, "reply_markup": markup});
        let data = &markup["inline_keyboard"][row][0]["callback_data"];
        let update = json!({"update_id": 1, "callback_query": {"id": "77", "from": {"id": 5}, "message": message, "data": data}});
        let batch =
            telegram().parse_webhook(&context(), &telegram_webhook(update.to_string().as_bytes())).unwrap();
        assert_eq!(
            batch.response.json(),
            json!({"method": "answerCallbackQuery", "callback_query_id": "77"})
        );
        println!("oracle {}", json!({"method": "answerCallbackQuery", "body": batch.response.json()}));
        let expected = json!({"text": title, "reply_to": "5:3", "answer": {"question": 7, "picked": [pick]}});
        assert_eq!(compact_json(&only(batch.events).kind), json!({"message": expected}));
    }
}

#[test]
fn text_links_and_typing_are_sent() {
    let job =
        send_job(&telegram(), &chat(), &OutboundMessage { reply_to: Some("5:3".into()), ..text("*hi*") });
    let (requests, step) = run(&telegram(), &job, &[ok(&json!({"message_id": 9}))]);
    let quote = json!({"message_id": 3, "allow_sending_without_reply": true});
    assert_eq!(
        method_and_params(&requests[0]),
        ("sendMessage", json!({"chat_id": 5, "text": "*hi*", "reply_parameters": quote}))
    );
    assert_eq!(step, Step::sent(Some("5:9".into())));

    let request = first_request(&telegram(), &send_job(&telegram(), &chat(), &link()));
    assert_eq!(
        method_and_params(&request).1["reply_markup"]["inline_keyboard"],
        json!([[{"text": "View", "url": "https://example.com/o"}]])
    );
    let typing = Job::Typing { to: chat(), is_typing: true, conversation: ConversationInfo::default() };
    assert_eq!(
        method_and_params(&first_request(&telegram(), &typing)),
        ("sendChatAction", json!({"chat_id": 5, "action": "typing"}))
    );
}

#[test]
fn files_use_the_method_for_their_type() {
    for (mime, size, method, field) in [
        ("image/png", 9, "sendPhoto", "photo"),
        ("image/png", 10_000_001, "sendDocument", "document"),
        ("video/mp4", 9, "sendVideo", "video"),
        ("audio/ogg", 9, "sendVoice", "voice"),
        ("audio/mpeg", 9, "sendAudio", "audio"),
    ] {
        let request =
            first_request(&telegram(), &send_job(&telegram(), &chat(), &file("f", mime, size, "Look")));
        assert!(request.url.ends_with(method) && request.is_delivery);
        assert!(multipart_text(&request).contains(&format!("name=\"{field}\"; filename=\"f\"")));
        let content_type = "multipart/form-data; boundary=B";
        println!(
            "oracle {}",
            json!({"method": method, "multipart": multipart_text(&request), "type": content_type})
        );
    }
}

#[test]
fn a_rejected_photo_is_sent_in_a_plain_form() {
    let responses = [error(400, "Bad Request: PHOTO_INVALID_DIMENSIONS"), ok(&json!({"message_id": 9}))];
    let (requests, step) =
        run(&telegram(), &send_job(&telegram(), &chat(), &file("f", "image/png", 9, "")), &responses);
    assert!(requests[1].url.ends_with("sendDocument"));
    assert_eq!(step, Step::sent(Some("5:9".into())));

    let image = deliveries(&telegram(), &chat(), &two_cards(true)).remove(1);
    let (requests, _) = run(&telegram(), &Job::Send(Box::new(image)), &responses);
    assert_eq!(method_and_params(&requests[0]).1["photo"], "https://example.com/Basic.png");
    assert!(method_and_params(&requests[1]).1["text"].as_str().unwrap().ends_with("Basic.png"));
}

#[test]
fn a_download_looks_up_its_path_first() {
    let job = Job::Download(MediaRef { locator: "v".into(), ..MediaRef::default() });
    let (requests, step) = run(&telegram(), &job, &[ok(&json!({"file_path": "voice/file_1.oga"}))]);
    assert_eq!(method_and_params(&requests[0]), ("getFile", json!({"file_id": "v"})));
    let Step::Download(download) = step else { panic!("no download") };
    assert_eq!(download.request.url, format!("{API}/file/bot300:key/voice/file_1.oga"));
    assert_eq!(download.name.as_deref(), Some("file_1.oga"));
    assert!(!failure(run(&telegram(), &job, &[error(400, "Bad Request: file is too big")]).1).0);
}

#[test]
fn errors_are_classified() {
    let job = send_job(&telegram(), &chat(), &text("hi"));
    let reason = |response| failure(run(&telegram(), &job, &[response]).1).1;
    for (code, description, class) in [
        (401, "Unauthorized", ErrorClass::AuthExpired),
        (403, "Forbidden: bot was blocked by the user", ErrorClass::OptedOut),
        (403, "Forbidden: user is deactivated", ErrorClass::RecipientUnreachable),
        (400, "Bad Request: chat not found", ErrorClass::RecipientUnreachable),
        (400, "Bad Request: BUTTON_URL_INVALID", ErrorClass::ContentRejected),
        (502, "Bad Gateway", ErrorClass::Transient),
    ] {
        assert_eq!(reason(error(code, description)).class, class);
    }
    let limited =
        reason(response(429, &json!({"ok": false, "error_code": 429, "parameters": {"retry_after": 7}})));
    assert_eq!((limited.class, limited.retry_after), (ErrorClass::RateLimited, Some(Duration::from_secs(7))));
}

#[test]
fn the_check_passes_once_the_webhook_is_registered() {
    let request = first_request(&telegram(), &Job::Register);
    let (method, registered) = method_and_params(&request);
    assert_eq!(
        (method, registered["secret_token"].as_str()),
        ("setWebhook", telegram().setup(&context()).verify_token.as_deref())
    );
    let finding =
        |info: &Value| match run(&telegram(), &Job::Check, &[ok(&json!({"username": "shop_bot"})), ok(info)])
            .1
        {
            Step::Done(Outcome::Checked(mut report)) => report.findings.remove(1),
            other => panic!("{other:?}"),
        };
    assert_eq!(finding(&registered).fix, None);
    for url in ["", "https://old.example.com/300:key"] {
        let finding = finding(&json!({"url": url}));
        assert!(finding.fix.unwrap().contains("--register") && !finding.text.contains("300:key"));
    }
    let mut failing = registered;
    failing["last_error_date"] = json!(NOW.seconds());
    failing["pending_update_count"] = json!(2);
    assert!(finding(&failing).fix.unwrap().contains("certificate"));
}

#[test]
fn samples() {
    check_samples("telegram", |_, body| events(&telegram(), &telegram_webhook(body)));
}
