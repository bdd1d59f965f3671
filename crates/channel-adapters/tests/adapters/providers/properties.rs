//! Seeded properties: no input makes an adapter panic, and SMS segments keep their text.

use holdfast_channel_adapters::sms::{self, Encoding};
use holdfast_channel_adapters::{ChannelAdapter, InboundKind, Job, MediaRef, RawRequest, Step};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use super::support::{cx, forward, photo, post, response, send};
use super::{apple, open, twilio, wechat, x};

const FIELD_NAMES: &str = "type text content contentType attachment url location latitude longitude buttonResponse \
    payload events eventType status direction body attachments interactiveData interactiveDataRef data items \
    dynamic selections quick-reply selectedIndex key media entities urls expanded_url video_info variants id \
    errcode code sid media_id video_url upload-url download-url";
const WORDS: &str = "Event Receipt Attachment Location ButtonResponse FormResponse Reaction Edit Outbound \
    text interactive hf:1:a hf:1#9 hf: 00 é https://a.example";
const MARKUP: &str = "(<Content>|</Content>|<a/>|&#?[0-9x]*;|<!\\[CDATA\\[|]]>|é){0,8}";

fn words(list: &'static str) -> impl Strategy<Value = &'static str> + Clone {
    select(list.split_whitespace().collect::<Vec<_>>())
}

fn object() -> impl Strategy<Value = Value> {
    let fields = |inner| vec((words(FIELD_NAMES), inner), 0..12).prop_map(Value::from_iter);
    let leaf =
        prop_oneof![words(WORDS).prop_map(Value::from), any::<i64>().prop_map(Value::from), Just(json!(""))];
    let nest = move |inner: BoxedStrategy<Value>| {
        prop_oneof![vec(inner.clone(), 0..3).prop_map(Value::from), fields(inner)]
    };
    fields(leaf.prop_recursive(3, 40, 6, nest).boxed())
}

pub fn adapters() -> [Box<dyn ChannelAdapter>; 5] {
    [
        Box::new(open::adapter()),
        Box::new(twilio::adapter()),
        Box::new(apple::adapter()),
        Box::new(wechat::adapter()),
        Box::new(x::adapter()),
    ]
}

/// An authentic request is accepted, and each of its events can be stored or counted.
fn assert_usable(adapter: &dyn ChannelAdapter, request: RawRequest) {
    for event in adapter.parse_webhook(&cx(), &request).expect("a valid signature").events {
        let is_identified = !event.addresses.is_empty() && !event.provider_id.is_empty();
        assert!(is_identified || matches!(event.kind, InboundKind::Ignored(_)));
        if let InboundKind::Message(message) = &event.kind {
            assert!(!message.text.is_empty() || !message.files.is_empty());
        }
    }
    assert!(matches!(adapter.next_step(&cx(), &forward(request, &["v1", "200"]), &[]), Step::Request(_)));
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 128,
        rng_seed: RngSeed::Fixed(7),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn unsigned_requests_are_rejected(query in "[a-z_=&%]{0,30}", header in "[ -~]{0,40}", body: Vec<u8>) {
        let names =
            ["authorization", "webhook-signature", "x-twilio-signature", "x-twitter-webhooks-signature"];
        let request = post(&query, &names.map(|name| (name, header.as_str())), &body);
        prop_assert!(adapters().iter().all(|adapter| adapter.parse_webhook(&cx(), &request).is_err()));
        prop_assert!(wechat::adapter().parse_webhook(&cx(), &wechat::signed_webhook(&body)).is_err());
    }

    #[test]
    fn authentic_bytes_are_accepted(bytes: Vec<u8>, markup in MARKUP) {
        assert_usable(&open::adapter(), open::signed(&bytes));
        assert_usable(&apple::adapter(), apple::signed(&bytes));
        assert_usable(&x::adapter(), x::signed(&bytes));
        assert_usable(&wechat::adapter(), wechat::encrypted(&bytes));
        assert_usable(&wechat::adapter(), wechat::encrypted(wechat::document("text", &markup)));
        let fields = [("MessageSid", "SM1"), ("From", &markup), ("Body", &String::from_utf8_lossy(&bytes))];
        assert_usable(&twilio::adapter(), twilio::signed("", &fields));
    }

    #[test]
    fn authentic_json_of_any_shape_is_accepted(fields in object()) {
        assert_usable(&open::adapter(), open::signed(open::customer_object(fields.clone()).to_string()));
        assert_usable(&apple::adapter(), apple::signed(apple::envelope(fields.clone()).to_string()));
        let payload = json!({"direct_message_events": [x::entry("200", "100", &fields), fields]});
        assert_usable(&x::adapter(), x::signed(x::activity("chat.received", &payload).to_string()));
    }

    #[test]
    fn every_job_ends_whatever_the_responses(body in object(), status in select(vec![200, 400, 429, 500])) {
        let responses = vec![response(status, &body); 3];
        let jobs = [send("1", photo("")), Job::Download(MediaRef::from_media_type(body.to_string(), "")), Job::Check];
        for (adapter, job) in adapters().iter().flat_map(|it| jobs.iter().map(move |job| (it, job))) {
            let steps = [0, 1, 2, 3].map(|done| adapter.next_step(&cx(), job, &responses[..done]));
            prop_assert!(matches!(steps[3], Step::Done(_) | Step::Retry(_) | Step::Fail(_)));
        }
    }

    #[test]
    fn sms_segments_fit_and_join_to_the_text(text in "[a€é\n]{0,400}|[a€я🙂\u{301}\u{200D}]{0,200}") {
        let segments = sms::segments(&text);
        let is_single = segments.len() == 1;
        let decoded = segments.iter().map(|segment| match Encoding::for_text(&text) {
            Encoding::Gsm7 => {
                let septets = sms::encode_gsm7(segment).unwrap();
                assert!(septets.len() <= if is_single { 160 } else { 153 });
                sms::decode_gsm7(&septets)
            }
            Encoding::Ucs2 => {
                let bytes = sms::encode_ucs2(segment);
                assert!(bytes.len() <= if is_single { 140 } else { 134 });
                sms::decode_ucs2(&bytes)
            }
        });
        prop_assert_eq!(&decoded.collect::<String>(), &text);
    }
}
