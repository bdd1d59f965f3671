//! WeChat's envelope, messages, requests and errors.

use std::time::Duration;

use aws_lc_rs::cipher::{AES_256, EncryptingKey, EncryptionContext, UnboundCipherKey};
use aws_lc_rs::digest;
use holdfast_channel_adapters::signature::hex;
use holdfast_channel_adapters::wechat::WeChat;
use holdfast_channel_adapters::{
    Action, Address, ChannelAdapter, ContentKind, ErrorClass, InboundEvent, Item, Job, MediaKind, MediaRef,
    Outcome, RawRequest, Step, Time,
};
use serde_json::{Value, json};

use super::support::*;

const APP_ID: &str = "wxabcdef0123456789";

pub fn adapter() -> WeChat {
    WeChat {
        api_url: API.to_owned(),
        app_id: APP_ID.to_owned(),
        account_id: "gh_1".to_owned(),
        app_secret: "secret".into(),
        signing_token: "wx-token".into(),
        aes_keys: vec!["AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8".into()],
    }
}

pub fn enveloped(query: &str, encrypted: &str) -> RawRequest {
    post(
        query,
        &[],
        format!("<xml><ToUserName>gh_1</ToUserName><Encrypt><![CDATA[{encrypted}]]></Encrypt></xml>"),
    )
}

/// A request with a valid signature for any ciphertext.
pub fn signed_webhook(ciphertext: &[u8]) -> RawRequest {
    let encrypted = base64(ciphertext);
    let timestamp = NOW.to_string();
    let mut parts = ["wx-token", &timestamp, "n", &encrypted];
    parts.sort_unstable();
    let signature =
        hex(digest::digest(&digest::SHA1_FOR_LEGACY_USE_ONLY, parts.concat().as_bytes()).as_ref());
    enveloped(&format!("timestamp={NOW}&nonce=n&encrypt_type=aes&msg_signature={signature}"), &encrypted)
}

pub fn encrypted(document: impl AsRef<[u8]>) -> RawRequest {
    let document = document.as_ref();
    let mut bytes =
        [&[9; 16][..], &(document.len() as u32).to_be_bytes(), document, APP_ID.as_bytes()].concat();
    let padding = 32 - bytes.len() % 32;
    bytes.resize(bytes.len() + padding, padding as u8);
    let key: [u8; 32] = std::array::from_fn(|n| n as u8);
    let iv: [u8; 16] = std::array::from_fn(|n| n as u8);
    let key = UnboundCipherKey::new(&AES_256, &key).and_then(EncryptingKey::cbc).expect("a key");
    key.less_safe_encrypt(&mut bytes, EncryptionContext::Iv128(iv.into())).expect("whole blocks");
    signed_webhook(&bytes)
}

pub fn document(kind: &str, fields: &str) -> String {
    format!(
        "<xml><ToUserName><![CDATA[gh_1]]></ToUserName>\n<FromUserName>o1</FromUserName>\
         <CreateTime>{NOW}</CreateTime><MsgType>{kind}</MsgType>{fields}</xml>"
    )
}

fn parse(kind: &str, fields: &str) -> InboundEvent {
    only(events(&adapter(), &encrypted(document(kind, fields))))
}

#[test]
fn the_challenge_is_answered_only_with_a_valid_recent_signature() {
    let query =
        "signature=41b055ff0aa7544c647f528b1500241c8c90f3fd&timestamp=1700000000&nonce=nonce42&echostr=77";
    assert_eq!(adapter().parse_webhook(&cx(), &get(query)).unwrap().response.body, "77");
    assert!(adapter().parse_webhook(&cx(), &get(&flip_bit(query, 12))).is_err());
    assert!(adapter().parse_webhook(&context_at(NOW + 301), &get(query)).is_err());
    // The challenge's signature is all that plaintext mode has.
    assert!(
        adapter().parse_webhook(&cx(), &post(query, &[], document("text", "<Content>Hi</Content>"))).is_err()
    );
}

#[test]
fn the_vectors_decrypt_and_a_flipped_bit_does_not() {
    let ciphertext = "4j/AuRx71kQlxVlzbpsMWBWuGVtURtQzROb5T/8jrN9bvw1cbmWmgx1dR6JSHCp95ENRGU3JgJwbr+jQQJrHg\
                      8DvyMWmuggIJ7q5eDGztqiWyLhcchj94j2jlolNeRjhWitpxCccpIqwP3rNJxWe24xUX1hM5cfP4mFnPxLM1Ek=";
    let query = "msg_signature=03ef5efdfd418cb72472ec04dbcaa6157a977b38&timestamp=1700000000&nonce=nonce42";
    let request = enveloped(query, ciphertext);
    assert_eq!(adapter().parse_webhook(&cx(), &request).unwrap().response.body, "success");
    for changed in [enveloped(&flip_bit(query, 20), ciphertext), enveloped(query, &flip_bit(ciphertext, 5))] {
        assert!(adapter().parse_webhook(&cx(), &changed).is_err());
    }
    assert!(adapter().parse_webhook(&context_at(NOW + 301), &request).is_err());
    assert!(WeChat { app_id: "wx0".into(), ..adapter() }.parse_webhook(&cx(), &request).is_err());

    // The last digit of this key has unused bits set.
    let aes_keys = [adapter().aes_keys, vec!["kWxPEV2UEDyxWpmPdKC3F4dgPDmOvfKX1HGnEUDS1aR".into()]].concat();
    let rotating =
        WeChat { app_id: "wx49f0ab532d5d035a".into(), signing_token: "123456".into(), aes_keys, ..adapter() };
    let request = enveloped(
        "msg_signature=dd6b9c95b495b3f7e2901bfbc76c664930ffdb96&timestamp=1411443780&nonce=437374425",
        "4ByGGj+sVCYcvGeQYhaKIk1o0pQRNbRjxybjTGblXrBaXlTXeOo1+bXFXDQQb1o6co6Yh9Bv41n7hOchLF6p+Q==",
    );
    assert!(rotating.parse_webhook(&context_at(1_411_443_780), &request).is_ok());
    assert!(
        WeChat { aes_keys: adapter().aes_keys, ..rotating }
            .parse_webhook(&context_at(1_411_443_780), &request)
            .is_err()
    );
}

#[test]
fn a_text_keeps_its_64_bit_id_and_its_menu_choice() {
    let fields = "<Content>是 &amp; &#x1F642; <![CDATA[<b>]]></Content><MsgId>18446744073709551615</MsgId>\
                  <bizmsgmenuid>hf:12:yes</bizmsgmenuid>";
    let event = parse("text", fields);
    assert_eq!((event.account.as_str(), event.provider_id.as_str()), ("gh_1", "18446744073709551615"));
    assert_eq!(
        (&event.addresses[..], event.sent_at),
        (&[Address::user("o1")][..], Some(Time::from_seconds(NOW)))
    );
    assert_eq!(message(&event).text, "是 & 🙂 <b>");
    assert_eq!(json!(message(&event).answer)["picked"], json!([{"id": "yes"}]));
}

#[test]
fn media_locations_and_links_are_read() {
    for (name, expected) in
        [("image", MediaKind::Image), ("voice", MediaKind::Voice), ("shortvideo", MediaKind::Video)]
    {
        let file = message(&parse(name, "<MediaId>M1</MediaId>")).files[0].clone();
        assert_eq!((file.locator.as_str(), file.kind), ("M1", expected));
    }
    let text = |name, fields| message(&parse(name, fields)).text.clone();
    assert_eq!(text("voice", "<MediaId>M1</MediaId><Recognition>你好</Recognition>"), "你好");
    let place =
        text("location", "<Location_X>23.5</Location_X><Location_Y>113</Location_Y><Label>店</Label>");
    assert_eq!(place, "Location: 店\nhttps://www.openstreetmap.org/?mlat=23.5&mlon=113");
    assert_eq!(text("link", "<Title>Help</Title><Description>Help</Description><Url>u</Url>"), "Help\nu");
    assert_eq!(kind(&parse("file", "")), json!({"unsupported": {"kind": "file"}}));
}

#[test]
fn only_follows_and_menu_clicks_are_events_of_a_conversation() {
    let event = |name: &str| {
        parse("event", &format!("<Event>{name}</Event><EventKey>Help</EventKey><A><B>1</B></A>"))
    };
    assert_eq!([kind(&event("subscribe")), kind(&event("unsubscribe"))], ["opt_in", "opt_out"]);
    assert_eq!(message(&event("CLICK")).text, "Help");
    assert_ne!(event("CLICK").provider_id, event("subscribe").provider_id);
    for name in ["LOCATION", "VIEW", "location_select", "TEMPLATESENDJOBFINISH", "annual_renew"] {
        assert_eq!(kind(&event(name)), json!({"ignored": "notice"}));
    }
    assert_eq!(kind(&parse("device_event", "<Event>bind</Event>")), json!({"ignored": "notice"}));
}

#[test]
fn document_types_entities_and_deep_nesting_are_malformed() {
    let text = |content: &str| document("text", &format!("<Content>{content}</Content>"));
    let doctype = format!("<!DOCTYPE xml [<!ENTITY a \"b\">]>{}", text("Hi"));
    for invalid in [doctype, text("&a;"), text(&("<a>".repeat(20) + &"</a>".repeat(20))), "<xml>".to_owned()]
    {
        assert_eq!(kind(&only(events(&adapter(), &encrypted(invalid)))), json!({"ignored": "malformed"}));
    }
}

#[test]
fn the_token_is_stable_and_is_also_the_check() {
    let fetch = request(&adapter(), &Job::FetchToken, &[]);
    assert_eq!(fetch.url, format!("{API}/cgi-bin/stable_token"));
    let expected = json!({
        "grant_type": "client_credential",
        "appid": APP_ID,
        "secret": "secret",
        "force_refresh": false,
    });
    assert_eq!(body_json(&fetch), expected);
    let issued = ok(&json!({"access_token": "T", "expires_in": 345}));
    let token = Outcome::Token { token: "T".into(), expires_in: Duration::from_secs(345) };
    assert_eq!(
        adapter().next_step(&cx(), &Job::FetchToken, std::slice::from_ref(&issued)),
        Step::Done(token)
    );
    assert!(failed_findings(&adapter(), issued).is_empty());
    assert_eq!(
        failure_class(&adapter(), &Job::Check, &[ok(&json!({"errcode": 40164}))]),
        ErrorClass::ConfigError
    );
}

#[test]
fn texts_menus_articles_and_typing_are_sent() {
    let sent = |part| request(&adapter(), &send("o1", part), &[]);
    let plain = sent(text("你好"));
    assert_eq!(plain.url, format!("{API}/cgi-bin/message/custom/send?access_token=ACCESS"));
    assert!(plain.is_delivery && String::from_utf8_lossy(body(&plain)).contains("你好"));
    assert_eq!(body_json(&plain), json!({"touser": "o1", "msgtype": "text", "text": {"content": "你好"}}));
    let menu = body_json(&sent(content(ContentKind::QuickReplies, "Solved?", yes_no())));
    assert_eq!(menu["msgmenu"]["list"][1], json!({"id": "hf:12:no", "content": "No"}));
    let card =
        Item { actions: vec![Action { url: Some(API.into()), ..Action::default() }], ..item("", "Hat") };
    let news = body_json(&sent(content(ContentKind::Cards, "", vec![card])));
    assert_eq!(news["news"], json!({"articles": [{"title": "Hat", "url": API}]}));
    let job = typing("o1", false);
    assert_eq!(body_json(&request(&adapter(), &job, &[]))["command"], "CancelTyping");
    assert_eq!(
        adapter().next_step(&cx(), &job, &[ok(&json!({"errcode": 45081}))]),
        Step::Done(Outcome::Finished)
    );
}

#[test]
fn files_are_uploaded_first_and_a_video_is_downloaded_from_its_link() {
    let job = send("o1", photo(""));
    let upload = request(&adapter(), &job, &[]);
    assert!(!upload.is_delivery && upload.url.ends_with("media/upload?access_token=ACCESS&type=image"));
    assert!(String::from_utf8_lossy(body(&upload)).contains("name=\"media\"; filename=\"image.png\""));
    let message = request(&adapter(), &job, &[ok(&json!({"media_id": "M1"}))]);
    assert_eq!(body_json(&message), json!({"touser": "o1", "msgtype": "image", "image": {"media_id": "M1"}}));

    let job = Job::Download(MediaRef::from_media_type("a&b".into(), ""));
    assert!(
        download(&adapter(), &job, &[]).request.url.ends_with("media/get?access_token=ACCESS&media_id=a%26b")
    );
    assert_eq!(download(&adapter(), &job, &[ok(&json!({"video_url": UPSTREAM}))]).request.url, UPSTREAM);
    assert_eq!(failure_class(&adapter(), &job, &[ok(&json!({"errcode": 42001}))]), ErrorClass::AuthExpired);
}

#[test]
fn errors_arrive_with_status_200() {
    let job = send("o1", text("Hi"));
    assert_eq!(adapter().next_step(&cx(), &job, &[ok(&json!({"errcode": 0}))]), Step::sent(None));
    for (code, class) in [
        (-1, ErrorClass::Transient),
        (40001, ErrorClass::AuthExpired),
        (43004, ErrorClass::OptedOut),
        (45002, ErrorClass::ContentRejected),
        (45009, ErrorClass::RateLimited),
        (45015, ErrorClass::WindowClosed),
        (45047, ErrorClass::QuotaExceeded),
        (48001, ErrorClass::ConfigError),
    ] {
        assert_eq!(failure_class(&adapter(), &job, &[ok(&json!({"errcode": code}))]), class);
    }
    assert_eq!(failure_class(&adapter(), &job, &[ok(&Value::Null)]), ErrorClass::Unexpected);
}

#[test]
fn a_forwarded_request_keeps_its_query_and_body() {
    let original = encrypted(document("text", "<Content>Hi</Content>"));
    assert_eq!(as_received(&request(&adapter(), &forward(original.clone(), &[]), &[])), original);
}

#[test]
fn a_scanned_code_is_the_entry_point() {
    let event = parse("event", "<Event>SCAN</Event><EventKey>store-7</EventKey>");
    assert_eq!(
        crate::samples::compact_json(&event.profile.entry),
        json!({"kind": "qr_code", "reference": "store-7"})
    );
}

#[test]
fn only_the_link_that_the_api_returns_may_have_an_unlisted_host() {
    let job = Job::Download(holdfast_channel_adapters::MediaRef::default());
    assert!(!download(&adapter(), &job, &[]).allows_any_host);
    assert!(
        download(&adapter(), &job, &[ok(&json!({"video_url": "http://video.example/a"}))]).allows_any_host
    );
}
