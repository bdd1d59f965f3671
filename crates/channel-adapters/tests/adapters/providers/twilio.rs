//! Twilio's signature, webhooks, requests and errors.

use std::collections::BTreeMap;

use holdfast_channel_adapters::signature::hmac_sha1;
use holdfast_channel_adapters::twilio::{ApiKey, Twilio};
use holdfast_channel_adapters::{
    Address, ChannelAdapter, Context, ConversationInfo, ErrorClass, InboundEvent, Job, MediaKind, MediaRef,
    RawRequest, Request, Step,
};
use serde_json::{Value, json};

use super::support::*;

pub const CUSTOMER: &str = "+15550100199";

pub fn adapter() -> Twilio {
    Twilio {
        api_url: API.to_owned(),
        account_sid: "AC1".to_owned(),
        auth_tokens: vec!["12345".into()],
        from: "+15550100123".to_owned(),
        messaging_service_sid: None,
        api_key: None,
        has_mms: true,
    }
}

pub fn signed(query: &str, fields: &[(&str, &str)]) -> RawRequest {
    let sorted: BTreeMap<&str, &str> = fields.iter().copied().collect();
    let pairs: String = sorted.iter().flat_map(|(name, value)| [*name, *value]).collect();
    let separator = if query.is_empty() { "" } else { "?" };
    let signature = base64(hmac_sha1(b"12345", format!("{WEBHOOK}{separator}{query}{pairs}").as_bytes()));
    let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(sorted).finish();
    post(query, &[("x-twilio-signature", &signature)], body)
}

fn incoming(fields: &[(&str, &str)]) -> Vec<InboundEvent> {
    let common =
        [("MessageSid", "SM1"), ("From", CUSTOMER), ("To", "+15550100123"), ("SmsStatus", "received")];
    events(&adapter(), &signed("", &[&common[..], fields].concat()))
}

fn form(request: &Request) -> Value {
    form_urlencoded::parse(body(request)).map(|(name, value)| (name, json!(value))).collect()
}

#[test]
fn the_published_signatures_verify_and_a_flipped_bit_does_not() {
    let call =
        "CallSid=CA1234567890ABCDE&Caller=%2B14158675309&Digits=1234&From=%2B14158675309&To=%2B18005551212";
    let duplicates = "Sid=CA123&SidAccount=AC123&Digits=5678&Digits=1234&Digits=1234";
    let json = r#"{"property": "value", "boolean": true}"#;
    let hash = "&bodySHA256=0a1ff7634d9ab3b95db5c9a2dfe9416e41502b283a80c7cf19632632f96e6620";
    let rotating = Twilio { auth_tokens: vec!["new".into(), "12345".into()], ..adapter() };
    for (origin, more, body, signature) in [
        ("https://mycompany.com", "", call, "RSOYDt4T1cUTdK1PDd93/VVr8B8="),
        ("https://mycompany.com:1234", "", call, "RSOYDt4T1cUTdK1PDd93/VVr8B8="),
        ("https://mycompany.com", "", call, "kvajT1Ptam85bY51eRf/AJRuM3w="),
        ("http://mycompany.com", "", call, "0ZXoZLH/DfblKGATFgpif+LLRf4="),
        ("http://mycompany.com:1234", "", call, "Zmvh+3yNM1Phv2jhDCwEM3q5ebU="),
        ("https://mycompany.com", "", duplicates, "IK+Dwps556ElfBT0I3Rgjkr1wJU="),
        ("https://mycompany.com", hash, json, "a9nBmqA0ju/hNViExpshrM61xv4="),
    ] {
        let cx = Context { webhook_url: format!("{origin}/myapp.php"), ..cx() };
        let accepts = |query: &str, body: &str, signature: &str| {
            rotating.parse_webhook(&cx, &post(query, &[("x-twilio-signature", signature)], body)).is_ok()
        };
        let query = format!("foo=1&bar=2{more}");
        assert!(accepts(&query, body, signature), "{signature}");
        assert!(!accepts(&flip_bit(&query, 4), body, signature));
        assert!(!accepts(&query, &flip_bit(body, 9), signature));
        assert!(!accepts(&query, body, &flip_bit(signature, 3)));
        assert!(rotating.parse_webhook(&cx, &post(&query, &[], body)).is_err());
    }
}

#[test]
fn a_text_is_kept_exactly_and_gets_empty_twiml() {
    let event = only(incoming(&[("Body", " 2+2 & 👍🏽 ")]));
    assert_eq!((event.provider_id.as_str(), message(&event).text.as_str()), ("SM1", " 2+2 & 👍🏽 "));
    assert_eq!(event.addresses, [Address::phone(CUSTOMER)]);
    let batch = adapter().parse_webhook(&cx(), &signed("", &[("CallSid", "CA1")])).unwrap();
    assert_eq!(
        (batch.response.header("content-type"), &batch.response.body[..]),
        (Some("text/xml"), &b"<Response/>"[..])
    );
    assert_eq!(kind(&only(batch.events)), json!({"ignored": "notice"}));
    assert_eq!(adapter().setup(&cx()).webhook_url, format!("{WEBHOOK}#rc=5&rp=all"));
}

#[test]
fn media_locations_quotes_and_groups_are_read() {
    let media = [("MediaUrl0", "u0"), ("MediaContentType0", "image/jpeg"), ("MediaUrl1", "u1")];
    let event = only(incoming(&media));
    let files: Vec<_> = message(&event).files.iter().map(|file| (file.locator.as_str(), file.kind)).collect();
    assert_eq!(files, [("u0", MediaKind::Image), ("u1", MediaKind::File)]);
    let event =
        only(incoming(&[("Latitude", "1.5"), ("Longitude", "-2"), ("OriginalRepliedMessageSid", "SM0")]));
    assert!(message(&event).text.ends_with("mlat=1.5&mlon=-2"));
    assert_eq!(message(&event).reply_to.as_deref(), Some("SM0"));
    assert_eq!(kind(&only(incoming(&[("Body", "")]))), json!({"unsupported": {"kind": "empty"}}));
    assert_eq!(
        kind(&only(incoming(&[("Body", "Hi"), ("OtherRecipients0", "+1")]))),
        json!({"ignored": "group"})
    );
}

#[test]
fn a_custom_opt_out_keyword_precedes_its_message() {
    let all = incoming(&[("Body", "ARRET"), ("OptOutType", "STOP")]);
    assert_eq!((kind(&all[0]), message(&all[1]).text.as_str()), (json!("opt_out"), "ARRET"));
    assert_ne!(all[0].provider_id, all[1].provider_id);
    assert_eq!(kind(&incoming(&[("Body", "Yes"), ("OptOutType", "START")])[0]), "opt_in");
    assert_eq!(message(&only(incoming(&[("Body", "stop"), ("OptOutType", "STOP")]))).text, "stop");
}

#[test]
fn a_status_callback_returns_the_correlation_id() {
    let receipt = |status, code| {
        let fields =
            [("MessageSid", "SM2"), ("To", CUSTOMER), ("MessageStatus", status), ("ErrorCode", code)];
        let event = only(events(&adapter(), &signed("c=s1.12.0", &fields)));
        assert_eq!(event.addresses, [Address::phone(CUSTOMER)]);
        kind(&event)["receipt"].clone()
    };
    let expected = json!({"target": {"message": "SM2"}, "status": "delivered", "correlation": "s1.12.0"});
    assert_eq!(receipt("delivered", ""), expected);
    assert_eq!(receipt("queued", "")["status"], "sent");
    assert_eq!(receipt("undelivered", "30005")["status"]["failed"]["class"], "recipient_unreachable");
    assert_eq!(receipt("failed", "21610")["status"]["failed"]["class"], "opted_out");
}

#[test]
fn a_send_is_normalized_and_carries_its_callback() {
    let sent = request(&adapter(), &send(CUSTOMER, text("cafe\u{301}")), &[]);
    assert_eq!(
        (sent.url.as_str(), sent.is_delivery),
        (format!("{API}/2010-04-01/Accounts/AC1/Messages.json").as_str(), true)
    );
    assert_eq!(sent.header_value("authorization").unwrap(), format!("Basic {}", base64("AC1:12345")));
    let callback = format!("{WEBHOOK}?c=s1.12.0#rc=5&rp=all");
    assert_eq!(
        form(&sent),
        json!({"To": CUSTOMER, "From": "+15550100123", "Body": "café", "StatusCallback": callback})
    );

    let api_key = Some(ApiKey { sid: "SK1".into(), secret: "s".into() });
    let keyed = Twilio { api_key, messaging_service_sid: Some("MG1".into()), ..adapter() };
    let sent = request(&keyed, &send("whatsapp:+1555", photo("")), &[]);
    assert_eq!(sent.header_value("authorization").unwrap(), format!("Basic {}", base64("SK1:s")));
    let fields = ["From", "MessagingServiceSid", "MediaUrl", "Body"].map(|name| form(&sent)[name].clone());
    assert_eq!(
        json!(fields),
        json!(["whatsapp:+15550100123", "MG1", "https://chat.example.com/files/f1", null])
    );
    assert!(
        Twilio { has_mms: false, ..adapter() }
            .capabilities(&cx(), &ConversationInfo::default())
            .file_rules
            .is_empty()
    );
}

#[test]
fn responses_are_classified() {
    let job = send(CUSTOMER, text("Hi"));
    let created = response(201, &json!({"sid": "SM2", "status": "queued"}));
    assert_eq!(adapter().next_step(&cx(), &job, &[created]), Step::sent(Some("SM2".into())));
    for (status, body, class) in [
        (401, json!({"code": 20003}), ErrorClass::AuthExpired),
        (429, json!({"code": 20429}), ErrorClass::RateLimited),
        (400, json!({"code": 21610}), ErrorClass::OptedOut),
        (400, json!({"code": 21211}), ErrorClass::RecipientUnreachable),
        (400, json!({"code": 21408}), ErrorClass::ConfigError),
        (400, json!({"code": 29999}), ErrorClass::Unexpected),
        (502, Value::Null, ErrorClass::Transient),
        (201, json!({"sid": "SM2", "status": "failed", "error_code": 30007}), ErrorClass::ContentRejected),
    ] {
        assert_eq!(failure_class(&adapter(), &job, &[response(status, &body)]), class, "{body}");
    }
}

#[test]
fn only_the_api_receives_credentials_for_a_download() {
    let job = |url: String| Job::Download(MediaRef::from_media_type(url, ""));
    let is_authorized =
        |url| download(&adapter(), &job(url), &[]).request.header_value("authorization").is_some();
    assert!(is_authorized(format!("{API}/media/1")));
    assert!(!is_authorized(format!("{API}.example.org/media/1")));
    assert_eq!(
        failure_class(&adapter(), &job(API.into()), &[response(404, &Value::Null)]),
        ErrorClass::Transient
    );
}

#[test]
fn the_check_finds_a_missing_number_and_a_webhook_without_retries() {
    assert!(
        request(&adapter(), &Job::Check, &[])
            .url
            .ends_with("IncomingPhoneNumbers.json?PhoneNumber=%2B15550100123")
    );
    let check = |number, url: &str, mms| {
        let number = json!({"phone_number": number, "sms_url": url, "capabilities": {"mms": mms}});
        failed_findings(&adapter(), ok(&json!({"incoming_phone_numbers": [number]})))
    };
    assert!(check("+15550100123", &format!("{WEBHOOK}#rc=5&rp=all"), true).is_empty());
    assert_eq!(check("+1", WEBHOOK, true), ["The account does not own the number in `from`."]);
    let expected = ["The number cannot send MMS.", "Twilio will not retry the number's webhook."];
    assert_eq!(check("+15550100123", WEBHOOK, false), expected);
}

#[test]
fn a_forwarded_request_is_signed_for_the_upstream() {
    let original = signed("a=1", &[("MessageSid", "SM1"), ("From", CUSTOMER), ("Body", "Hi")]);
    let forwarded = as_received(&request(&adapter(), &forward(original.clone(), &[]), &[]));
    assert_eq!(forwarded.body, original.body);
    assert!(adapter().parse_webhook(&Context { webhook_url: UPSTREAM.into(), ..cx() }, &forwarded).is_ok());
    assert!(adapter().parse_webhook(&cx(), &forwarded).is_err());
}

#[test]
fn a_message_names_its_advertisement() {
    let event = only(incoming(&[("Body", "How much?"), ("ReferralHeadline", "Oak table")]));
    assert_eq!(crate::samples::compact_json(&event.profile.entry), json!({"title": "Oak table"}));
}
