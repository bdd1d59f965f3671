//! Other projects' Twilio, WeChat and X payloads, from the folder that `HOLDFAST_CHANNEL_SAMPLES` names.

use holdfast_channel_adapters::twilio::Twilio;
use holdfast_channel_adapters::wechat::WeChat;
use holdfast_channel_adapters::{ChannelAdapter, Context};
use serde_json::Value;

use super::support::*;
use super::{twilio, wechat, x};
use crate::samples::check_samples;

fn sample_fields<const N: usize>(sample: &[u8], names: [&str; N]) -> [String; N] {
    let sample: Value = serde_json::from_slice(sample).expect("a JSON sample");
    names.map(|name| sample[name].as_str().expect("a string").to_owned())
}

#[test]
fn twilio_samples_give_events() {
    check_samples("twilio", |_, sample| {
        let [token, url, body, signature] = sample_fields(sample, ["auth_token", "url", "body", "signature"]);
        let (webhook_url, query) = url.split_once('?').unwrap_or((&url, ""));
        let adapter = Twilio { auth_tokens: vec![token.as_str().into()], ..twilio::adapter() };
        let cx = Context { webhook_url: webhook_url.to_owned(), ..cx() };
        let batch = adapter.parse_webhook(&cx, &post(query, &[("x-twilio-signature", &signature)], body));
        batch.expect("a valid signature").events
    });
}

#[test]
fn wechat_samples_give_events() {
    check_samples("wechat", |_, sample| {
        let names = ["token", "aes_key", "appid", "timestamp", "nonce", "msg_signature", "encrypt"];
        let [token, key, app_id, timestamp, nonce, signature, encrypted] = sample_fields(sample, names);
        let aes_keys = vec![key.as_str().into()];
        let adapter = WeChat { app_id, signing_token: token.as_str().into(), aes_keys, ..wechat::adapter() };
        let query = format!("timestamp={timestamp}&nonce={nonce}&msg_signature={signature}");
        let batch = adapter
            .parse_webhook(&context_at(timestamp.parse().unwrap()), &wechat::enveloped(&query, &encrypted));
        batch.expect("a valid signature").events
    });
}

#[test]
fn x_samples_give_events() {
    check_samples("x", |_, sample| events(&x::adapter(), &x::signed(sample)));
}
