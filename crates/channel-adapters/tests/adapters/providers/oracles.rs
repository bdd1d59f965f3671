//! The adapters' side of `tests/interop/channels/providers.py`. If `HOLDFAST_ORACLE_DIR` names a folder, the
//! webhooks in it are parsed, and the results and our requests are written there for the SDKs to check.

use std::path::PathBuf;

use holdfast_channel_adapters::twilio::Twilio;
use holdfast_channel_adapters::{ChannelAdapter, ContentKind, Job, MediaRef, RawRequest};
use serde_json::{Value, json};

use super::support::*;
use super::{apple, open, twilio, wechat, x};

fn adapter(name: &str) -> Box<dyn ChannelAdapter> {
    match name {
        "open" => Box::new(open::adapter()),
        "twilio" => Box::new(Twilio { messaging_service_sid: Some("MG1".into()), ..twilio::adapter() }),
        "apple" => Box::new(apple::adapter()),
        "wechat" => Box::new(wechat::adapter()),
        "x" => Box::new(x::adapter()),
        _ => panic!("unknown adapter {name}"),
    }
}

/// The events of a webhook; `null` if it is rejected.
fn parsed_events(case: &Value) -> Value {
    let text = |name: &str| case[name].as_str().expect("a string");
    let pairs: Vec<(String, String)> = serde_json::from_value(case["headers"].clone()).expect("header pairs");
    let request = RawRequest { headers: headers(&pairs), ..post(text("query"), &[], text("body")) };
    json!(adapter(text("adapter")).parse_webhook(&cx(), &request).ok().map(|batch| batch.events))
}

#[test]
fn requests_and_events_are_exported_for_the_sdks() {
    let webhook = twilio::signed("a=%20", &[("MessageSid", "SM1"), ("Body", " é+ ")]);
    let jobs = [
        ("open", "send", send("v1", text("Grüße 🙂"))),
        ("twilio", "send", send(twilio::CUSTOMER, photo("Grüße"))),
        ("twilio", "check", Job::Check),
        ("twilio", "forward", forward(webhook, &[])),
        ("apple", "send", send("urn:mbid:1", text("Hi"))),
        ("wechat", "send", send("o1", text("你好"))),
        ("wechat", "menu", send("o1", content(ContentKind::QuickReplies, "Solved?", yes_no()))),
        ("x", "send", send("200", text("Hi"))),
        ("x", "upload", send("200", photo(""))),
        (
            "x",
            "download",
            Job::Download(MediaRef::from_media_type(format!("{API}/a%20b?c=d+e&f=%C3%A9"), "")),
        ),
    ];
    let export = |(name, label, job): (&str, &str, Job)| {
        let request = match job {
            Job::Download(_) => download(&*adapter(name), &job, &[]).request,
            _ => request(&*adapter(name), &job, &[]),
        };
        assert!(request.url.starts_with(if label == "forward" { UPSTREAM } else { API }));
        let body = String::from_utf8_lossy(body(&request));
        let fields = json!({
            "method": request.method.as_str(),
            "url": request.url,
            "headers": request.headers,
            "body": body,
        });
        (format!("{name} {label}"), fields)
    };
    let requests: Value = jobs.into_iter().map(export).collect();
    let Some(folder) = std::env::var_os("HOLDFAST_ORACLE_DIR").map(PathBuf::from) else { return };
    let cases: Vec<Value> =
        serde_json::from_slice(&std::fs::read(folder.join("webhooks.json")).unwrap()).unwrap();
    let results = json!({"requests": requests, "events": cases.iter().map(parsed_events).collect::<Value>()});
    std::fs::write(folder.join("results.json"), results.to_string()).unwrap();
}
