//! Meta's signatures, URL challenge and shared accounts.

use holdfast_channel_adapters::messenger::Network;
use holdfast_channel_adapters::signature::{from_hex, hex};
use holdfast_channel_adapters::{
    Address, Body, ChannelAdapter, Forward, Job, Outcome, RawRequest, Request, Step,
};
use serde_json::{Value, json};

use super::fixtures::*;
use crate::samples::{check_samples, compact_json};

const VECTORS: [(&str, &str); 3] = [
    (r#"{"object":"page","entry":[]}"#, "e6e9d7a842a48e17f43a34d6125d0d933e2aab92ee37f0993a4d493b50e3d438"),
    (r#"{"t":"\u00e9"}"#, "e4420a9880830c33ad928d74825735e80ecb9a69d9cdff403d32a3d09fd559a3"),
    (r#"{"t":"é"}"#, "60b08663081c329f468a94d4861a19b5807e911853a08a403fc8293b4e8ee441"),
];

fn adapters() -> [Box<dyn ChannelAdapter>; 3] {
    [Box::new(whatsapp()), Box::new(messenger(Network::Facebook)), Box::new(messenger(Network::Instagram))]
}

fn with_each_bit_flipped(bytes: &[u8]) -> Vec<Vec<u8>> {
    let flipped = |bit: usize| {
        let mut bytes = bytes.to_vec();
        bytes[bit / 8] ^= 1 << (bit % 8);
        bytes
    };
    (0..bytes.len() * 8).map(flipped).collect()
}

#[test]
fn signature_vectors_pass_and_fail_with_any_bit_flipped() {
    for adapter in adapters() {
        let accepts = |signature: &[u8], body: &[u8]| {
            let request = post("x-hub-signature-256", &format!("sha256={}", hex(signature)), body);
            adapter.parse_webhook(&context(), &request).is_ok()
        };
        for (body, signature) in VECTORS {
            let body = body.as_bytes();
            let signature = from_hex(signature).unwrap();
            assert!(accepts(&signature, body));
            assert!(with_each_bit_flipped(&signature).iter().all(|signature| !accepts(signature, body)));
            assert!(with_each_bit_flipped(body).iter().all(|body| !accepts(&signature, body)));
            assert!(!accepts(&signature[..31], body) && !accepts(&[], body));
            assert!(adapter.parse_webhook(&context(), &post("x-other", "1", body)).is_err());
        }
    }
}

#[test]
fn the_challenge_needs_the_derived_token() {
    for adapter in adapters() {
        let token = adapter.setup(&context()).verify_token.unwrap();
        let get = |mode: &str, token: &str| {
            let query = format!("hub.mode={mode}&hub.challenge=1158&hub.verify_token={token}");
            adapter.parse_webhook(&context(), &RawRequest { query, ..RawRequest::default() })
        };
        assert_eq!(get("subscribe", &token).unwrap().response.body, "1158");
        assert!(get("subscribe", "new-secret").is_err() && get("subscribe", "").is_err());
        assert!(get("unsubscribe", &token).is_err());
    }
}

#[test]
fn an_authentic_body_is_never_an_error() {
    let kind = |body: &str| compact_json(&only(events(&whatsapp(), &meta_webhook(body.as_bytes()))).kind);
    assert_eq!(kind("not JSON"), json!({"ignored": "malformed"}));
    assert_eq!(kind(r#"{"object":"permissions","entry":[{}]}"#), json!({"ignored": "notice"}));
    let half_an_emoji = r#"{"object":"whatsapp_business_account","entry":[{"changes":[{"value":{"messages":
        [{"from":"1","id":"m","type":"text","text":{"body":"\ud83d\ude00 \\ud83d \ud83d"}}]}}]}]}"#;
    assert_eq!(kind(half_an_emoji), json!({"message": {"text": "😀 \\ud83d \u{fffd}"}}));
}

fn forward(adapter: &dyn ChannelAdapter, body: &Value, served_here: Vec<Address>) -> Request {
    let mut request = meta_webhook(format!("{body:#}").as_bytes());
    request.headers.insert("host", "chat.example.com".parse().expect("a valid value"));
    let job = Job::Forward(Box::new(Forward { request, upstream_url: format!("{API}/old"), served_here }));
    let upstream_response = response(500, &json!({}));
    let (requests, step) = run(adapter, &job, std::slice::from_ref(&upstream_response));
    assert_eq!(step, Step::Done(Outcome::Forwarded(upstream_response)));
    only(requests)
}

fn verified_json(request: &Request) -> Value {
    let Body::Bytes(bytes) = &request.body else { panic!("no body") };
    assert_eq!(
        request.header_value("x-hub-signature-256"),
        meta_webhook(bytes).header("x-hub-signature-256")
    );
    assert_eq!((request.url.strip_prefix(API), request.header_value("host")), (Some("/old"), None));
    body(request)
}

#[test]
fn a_mixed_whatsapp_batch_is_split_and_signed_again() {
    let message = |from: &str| json!({"from": from, "id": from, "type": "text", "text": {"body": "é"}});
    let batch =
        |changes: Value| json!({"object": "whatsapp_business_account", "entry": [{"changes": changes}]});
    let change = |value: Value| json!({"field": "messages", "value": value});
    let notice = json!({"field": "account_update", "value": {"event": "VERIFIED_ACCOUNT"}});
    let mixed = batch(json!([
        change(json!({
            "contacts": [{"wa_id": "1", "user_id": "US.1"}, {"wa_id": "2"}],
            "messages": [message("1"), message("2")],
        })),
        change(json!({"statuses": [{"id": "m", "status": "read", "recipient_user_id": "US.1"}]})),
        notice,
    ]));
    let rest =
        batch(json!([change(json!({"contacts": [{"wa_id": "2"}], "messages": [message("2")]})), notice]));
    let request = forward(&whatsapp(), &mixed, vec![Address::user("US.1")]);
    assert_eq!(verified_json(&request), rest);
    let signature = request.header_value("x-hub-signature-256");
    println!("oracle {}", json!({"name": "forwarded", "body": rest.to_string(), "signature": signature}));

    let unchanged = forward(&whatsapp(), &mixed, Vec::new());
    assert_eq!(verified_json(&unchanged), mixed);
    assert_eq!(unchanged.body, Body::Bytes(format!("{mixed:#}").into()));
}

#[test]
fn a_mixed_messenger_batch_is_split_and_signed_again() {
    let item = |from: &str| json!({"sender": {"id": from}, "message": {"mid": from, "text": "hi"}});
    let entry = |items: Value| json!({"id": "200", "messaging": items});
    let mixed =
        json!({"object": "page", "entry": [entry(json!([item("1")])), entry(json!([item("1"), item("2")]))]});
    let request = forward(&messenger(Network::Facebook), &mixed, vec![Address::user("1")]);
    assert_eq!(verified_json(&request), json!({"object": "page", "entry": [entry(json!([item("2")]))]}));
}

#[test]
fn samples() {
    for (kind, adapter) in ["whatsapp", "messenger", "instagram"].into_iter().zip(adapters()) {
        check_samples(kind, |_, body| events(adapter.as_ref(), &meta_webhook(body)));
    }
}
