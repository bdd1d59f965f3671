//! Requests to WhatsApp. Lines that start with `oracle` are read by `tests/interop/channels/whatsapp.py`.

use std::time::Duration;

use holdfast_channel_adapters::{
    Address, ChannelAdapter, ContentKind, ConversationInfo, ErrorClass, Item, Job, MediaRef, OutboundMessage,
    Outcome, Step, Template,
};
use serde_json::{Value, json};

use super::fixtures::*;

fn phone() -> Address {
    Address::phone("15550100")
}

fn sent_body(name: &str, to: &Address, message: &OutboundMessage) -> Value {
    let body = only(request_bodies(&whatsapp(), to, message));
    println!("oracle {}", json!({"name": name, "body": body}));
    body
}

fn accepted() -> holdfast_channel_adapters::Response {
    response(200, &json!({"messages": [{"id": "wamid.9"}]}))
}

#[test]
fn text_carries_its_quote_and_correlation_id() {
    let message = OutboundMessage { reply_to: Some("wamid.1".into()), ..text("Hello") };
    let expected = json!({
        "messaging_product": "whatsapp", "recipient_type": "individual", "to": "15550100", "type": "text",
        "text": {"body": "Hello", "preview_url": false},
        "context": {"message_id": "wamid.1"}, "biz_opaque_callback_data": "S.7.0",
    });
    assert_eq!(sent_body("text", &phone(), &message), expected);
    let (requests, step) = run(&whatsapp(), &send_job(&whatsapp(), &phone(), &message), &[accepted()]);
    assert_eq!(requests[0].url, format!("{API}/104/messages"));
    assert!(requests[0].is_delivery && requests[0].header_value("authorization") == Some("Bearer token"));
    assert_eq!(step, Step::sent(Some("wamid.9".into())));
}

#[test]
fn a_business_scoped_id_goes_in_recipient() {
    let body = sent_body("to_user_id", &Address::user("US.13491"), &text("Hello"));
    assert_eq!((&body["recipient"], body.get("to")), (&json!("US.13491"), None));
}

#[test]
fn structured_messages_are_native() {
    let action = |name: &str, message: &OutboundMessage| {
        sent_body(name, &phone(), message)["interactive"]["action"].clone()
    };
    let buttons = content(ContentKind::QuickReplies, "Solved?\n1 Yes\n2 No", items(&["Yes", "No"]));
    assert_eq!(
        action("buttons", &buttons)["buttons"][1],
        json!({"type": "reply", "reply": {"id": "hf:7:no", "title": "No"}})
    );

    let row =
        Item { text: Some("Invoices".into()), section: Some("Money".into()), ..only(items(&["Billing"])) };
    let section = json!({"title": "Money", "rows": [{"id": "hf:7:billing", "title": "Billing", "description": "Invoices"}]});
    assert_eq!(
        action("list", &content(ContentKind::List, "Pick", vec![row])),
        json!({"button": "Choose", "sections": [section]})
    );

    assert_eq!(
        action("link", &link())["parameters"],
        json!({"display_text": "View", "url": "https://example.com/o"})
    );
    assert_eq!(
        action("link_cards", &two_cards(true))["cards"][1]["action"]["parameters"]["url"],
        "https://example.com/Pro"
    );
    let card = &action("answer_cards", &two_cards(false))["cards"][1];
    assert_eq!(card["action"]["buttons"][0]["quick_reply"]["id"], "hf:7:pro");
    assert_eq!(card["body"]["text"], "Pro\nMonthly");
}

#[test]
fn template_values_have_their_white_space_collapsed() {
    let template = Template {
        name: "follow_up".into(),
        language: "en".into(),
        values: vec![" a\n\tb ".into()],
        ..Template::default()
    };
    let body =
        sent_body("template", &phone(), &OutboundMessage { template: Some(template), ..text("Hello a b") });
    let components = json!([{"type": "body", "parameters": [{"type": "text", "text": "a b"}]}]);
    assert_eq!(
        body["template"],
        json!({"name": "follow_up", "language": {"code": "en"}, "components": components})
    );
}

#[test]
fn a_file_is_uploaded_then_sent_and_awaits_its_receipt() {
    let responses = [response(200, &json!({"id": "55"})), accepted()];
    let job = send_job(&whatsapp(), &phone(), &file("a\".pdf", "application/pdf", 9, "Invoice"));
    let (requests, step) = run(&whatsapp(), &job, &responses);
    assert_eq!((requests[0].url.strip_prefix(API), requests[0].is_delivery), (Some("/104/media"), false));
    assert_eq!(
        multipart_text(&requests[0]),
        "--B\r\nContent-Disposition: form-data; name=\"messaging_product\"\r\n\r\nwhatsapp\r\n\
         --B\r\nContent-Disposition: form-data; name=\"type\"\r\n\r\napplication/pdf\r\n\
         --B\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a_.pdf\"\r\n\
         Content-Type: application/pdf\r\n\r\nFILE\r\n--B--\r\n"
    );
    assert_eq!(
        body(&requests[1])["document"],
        json!({"id": "55", "filename": "a\".pdf", "caption": "Invoice"})
    );
    println!("oracle {}", json!({"name": "document", "body": body(&requests[1])}));
    let await_receipt = Some(Duration::from_secs(3));
    assert_eq!(
        step,
        Step::Done(Outcome::Sent { provider_id: Some("wamid.9".into()), receipt_wait: await_receipt })
    );

    let (requests, _) =
        run(&whatsapp(), &send_job(&whatsapp(), &phone(), &file("v.opus", "audio/opus", 9, "")), &responses);
    assert!(multipart_text(&requests[0]).contains("Content-Type: audio/ogg\r\n"));
    assert_eq!(body(&requests[1])["audio"], json!({"id": "55"}));
}

#[test]
fn a_download_looks_up_its_url_first() {
    let job = Job::Download(MediaRef { locator: "9/../me".into(), ..MediaRef::default() });
    let found =
        response(200, &json!({"url": format!("{API}/cdn"), "mime_type": "image/png", "file_size": "12"}));
    let (requests, step) = run(&whatsapp(), &job, std::slice::from_ref(&found));
    assert_eq!(requests[0].url, format!("{API}/9%2F%2E%2E%2Fme"));
    let Step::Download(download) = step else { panic!("no download") };
    assert_eq!(download.request.header_value("authorization"), Some("Bearer token"));
    assert_eq!((download.mime.as_deref(), download.size), (Some("image/png"), Some(12)));
    assert!(failure(run(&whatsapp(), &job, &[found, response(404, &Value::Null)]).1).0);
}

#[test]
fn typing_names_the_latest_message() {
    let job = |is_typing, id: Option<&str>| {
        let conversation =
            ConversationInfo { last_inbound_id: id.map(Into::into), ..ConversationInfo::default() };
        Job::Typing { to: phone(), is_typing, conversation }
    };
    let body = body(&first_request(&whatsapp(), &job(true, Some("wamid.1"))));
    assert_eq!(
        (&body["message_id"], &body["typing_indicator"]),
        (&json!("wamid.1"), &json!({"type": "text"}))
    );
    println!("oracle {}", json!({"name": "typing", "body": body}));
    for job in [job(false, Some("wamid.1")), job(true, None)] {
        assert_eq!(whatsapp().next_step(&context(), &job, &[]), Step::Done(Outcome::Finished));
    }
}

#[test]
fn errors_are_classified_by_code() {
    let job = send_job(&whatsapp(), &phone(), &text("Hello"));
    for (status, code, class, retried) in [
        (400, json!(130_429), ErrorClass::RateLimited, true),
        (400, json!(131_056), ErrorClass::RateLimited, true),
        (500, json!(131_000), ErrorClass::Transient, true),
        (503, json!(7777), ErrorClass::Transient, true),
        (502, Value::Null, ErrorClass::Transient, true),
        (401, json!(190), ErrorClass::AuthExpired, true),
        (400, json!(131_047), ErrorClass::WindowClosed, false),
        (400, json!(131_049), ErrorClass::QuotaExceeded, false),
        (400, json!(131_026), ErrorClass::RecipientUnreachable, false),
        (400, json!(131_050), ErrorClass::ContentRejected, false),
        (404, json!(132_001), ErrorClass::ContentRejected, false),
        (400, json!(133_010), ErrorClass::ConfigError, false),
        (400, json!(7777), ErrorClass::Unexpected, false),
    ] {
        let mut error = response(status, &json!({"error": {"code": code, "message": "For 15550100"}}));
        error.headers.insert("retry-after", 9.into());
        let (is_retried, reason) = failure(run(&whatsapp(), &job, &[error]).1);
        assert_eq!((reason.class, is_retried), (class, retried), "{code}");
        assert_eq!(reason.retry_after, Some(Duration::from_secs(9)));
        assert!(!format!("{reason:?}").contains("15550100"));
    }
}

#[test]
fn the_check_names_fixes_and_lists_usable_templates() {
    let template = |name: &str, status: &str, text: &str| json!({"name": name, "language": "en", "status": status, "components": [{"type": "BODY", "text": text}]});
    let templates = [
        template("ok", "APPROVED", "Hi {{1}}"),
        template("unreadable", "APPROVED", "{{a"),
        template("new", "PENDING", "Hi"),
    ];
    let invalid = response(400, &json!({"error": {"code": 100}}));
    let responses = [
        response(200, &json!({"verified_name": "Shop", "display_phone_number": "+1 555-0111"})),
        invalid.clone(),
        response(200, &json!({"data": []})),
        response(200, &json!({"data": templates})),
    ];
    let (requests, step) = run(&whatsapp(), &Job::Check, &responses);
    assert!(requests[1].url.contains("appsecret_proof="));
    let Step::Done(Outcome::Checked(report)) = step else { panic!("no report") };
    let fixes: Vec<&str> = report.findings.iter().filter_map(|finding| finding.fix.as_deref()).collect();
    assert!(
        matches!(fixes[..], [secret, apps] if secret.contains("`app_secret`") && apps.contains("--register"))
    );
    assert_eq!(only(report.templates).text, "Hi {{1}}");
    assert!(
        failure(run(&whatsapp(), &Job::Check, &[invalid]).1).1.fix.unwrap().contains("`phone_number_id`")
    );
    assert_eq!(first_request(&whatsapp(), &Job::Register).url, format!("{API}/102/subscribed_apps"));
}

#[test]
fn a_card_with_an_undeliverable_image_keeps_its_buttons_and_links_the_image() {
    for image in
        ["https://example.com/a.WebP?v=2", "https://example.com/a.gif", "https://example.com/a?fm=avif"]
    {
        let mut message = two_cards(false);
        message.content.as_mut().unwrap().items[0].image_url = Some(image.into());
        let sent = request_bodies(&whatsapp(), &phone(), &message);
        let buttons: Vec<&Value> = sent.iter().filter(|it| it["interactive"]["type"] == "button").collect();
        assert_eq!(buttons.len(), 2, "{sent:?}");
        assert!(buttons[0]["interactive"]["body"]["text"].as_str().unwrap().contains(image));
        let fetched: Vec<&str> = sent.iter().filter_map(|it| it["image"]["link"].as_str()).collect();
        assert_eq!(fetched, ["https://example.com/Pro.png"]);
    }
}

#[test]
fn the_check_follows_pages_and_lists_named_values_and_media_headers() {
    let template = |name: &str, components: Value| json!({"name": name, "language": "en", "status": "APPROVED", "components": components});
    let named = json!([{"type": "HEADER", "format": "IMAGE"}, {"type": "BODY", "text": "{{name}}: {{order}}, {{name}}"}]);
    let paging = json!({"cursors": {"after": "a=b"}, "next": "https://graph.example.com/next"});
    let first =
        json!({"data": [template("one", json!([{"type": "BODY", "text": "Hi {{1}}"}]))], "paging": paging});
    let last = json!({"data": [template("two", named)], "paging": {"cursors": {"after": "c"}}});
    let responses = [json!({}), json!({}), json!({}), first, last].map(|body| response(200, &body));
    let (requests, step) = run(&whatsapp(), &Job::Check, &responses);
    assert!(requests[4].url.starts_with(API) && requests[4].url.ends_with("&after=a%3Db"));
    let Step::Done(Outcome::Checked(report)) = step else { panic!("{step:?}") };
    let [one, two] = &report.templates[..] else { panic!("{report:?}") };
    assert_eq!((&*one.text, one.parameter_names.len()), ("Hi {{1}}", 0));
    assert_eq!((&*two.text, two.header_kind.as_deref()), ("{{1}}: {{2}}, {{1}}", Some("image")));
    assert_eq!(two.parameter_names, ["name", "order"]);
}
