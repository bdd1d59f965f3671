//! What messaging providers send: webhooks, responses to our requests, SMPP PDUs and email.

use holdfast_channel_adapters::push::{fcm, web};
use holdfast_channel_adapters::render::payload;
use holdfast_channel_adapters::{
    Address, ConversationInfo, Delivery, Forward, InboundKind, Job, MediaRef, Part, PartBody, RawRequest,
    Response,
};

use super::FuzzTarget;
use super::accounts::{self, SignedRequest, context};

pub const READERS: [(&str, FuzzTarget); 6] = [
    ("webhooks", |bytes| {
        webhook_event_counts(bytes);
    }),
    ("webhook-signatures", signatures),
    ("provider-responses", responses),
    ("smpp", holdfast_smpp::fuzzed::pdu),
    ("email", email),
    ("channel-values", |bytes| {
        let text = String::from_utf8_lossy(bytes);
        let _ = (Address::decode(&text), payload::decode(&text), payload::decode_form(&text));
        let _ = web::Subscription::from_address(&text, &["*.example.com".to_owned()]).is_ok();
        let _ = (web::VapidKey::from_pem(&text).is_ok(), fcm::ServiceAccount::from_json(&text).is_ok());
    }),
];

/// A seed is one line, so `|` stands for a line break.
fn email(bytes: &[u8]) {
    let raw: Vec<u8> = bytes.iter().map(|byte| if *byte == b'|' { b'\n' } else { *byte }).collect();
    let email = holdfast_mail::Email::read(&raw, raw.len());
    assert!(!email.headers.subject.contains(['\r', '\n']));
    assert_eq!(
        holdfast_mail::TokenKey::new(&[0; 32], "mail").latest_authentic(&email.token_candidates, None),
        None
    );
    let Ok(body) = email.body else { return };
    assert_eq!(body.new_text().is_empty(), body.text.is_empty());
    for file in body.files {
        let location = holdfast_mail::FileLocation::parse(&file.location.to_string()).expect("its own form");
        assert_eq!(location.decode(&raw[location.range.clone()]).map(|it| it.len()), Some(file.size));
    }
}

pub fn webhook_event_counts(body: &[u8]) -> [usize; 8] {
    accounts::SIGNERS.map(|sign| count_events(sign(body)))
}

/// Authentic content never causes an error, and each event can be stored.
fn count_events((adapter, request): SignedRequest) -> usize {
    let mut events = adapter.parse_webhook(&context(), &request).expect("a valid signature").events;
    events.retain(|event| !matches!(event.kind, InboundKind::Ignored(_)));
    assert!(events.iter().all(|event| !event.addresses.is_empty() && !event.provider_id.is_empty()));
    if let Some(first) = events.first() {
        // Forwarding parses the body again, to remove the customers who are served here.
        let upstream = context().webhook_url;
        let served_here = first.addresses.clone();
        let job = Job::Forward(Box::new(Forward { request, upstream_url: upstream, served_here }));
        adapter.next_step(&context(), &job, &[]);
    }
    events.len()
}

/// The input is the query, the signature and the body of a request that nobody has signed.
fn signatures(bytes: &[u8]) {
    for (adapter, mut request) in accounts::SIGNERS.map(|sign| sign(b"")) {
        let query = String::from_utf8_lossy(bytes).into_owned();
        for value in request.headers.values_mut() {
            *value = query.parse().unwrap_or_else(|_| 0.into());
        }
        let challenge = RawRequest { query: query.clone(), ..RawRequest::default() };
        for request in [challenge, RawRequest { query, body: bytes.to_vec().into(), ..request }] {
            let batch = adapter.parse_webhook(&context(), &request).unwrap_or_default();
            assert!(batch.events.is_empty(), "an unsigned request was accepted");
        }
    }
}

fn responses(bytes: &[u8]) {
    let send = Job::Send(Box::new(Delivery {
        to: Address::user("200"),
        part: Part { seq: 1, body: PartBody::Text("Hello".into()), reply_to: None, fallback: None },
        correlation_id: "s.1.0".into(),
        written_at: context().now,
        is_from_human: true,
        conversation: ConversationInfo::default(),
    }));
    let download = Job::Download(MediaRef::from_media_type(String::from_utf8_lossy(bytes).into_owned(), ""));
    let jobs = [send, download, Job::FetchToken, Job::Check, Job::Register];
    let status = [200_u16, 200, 400, 429][bytes.len() % 4].try_into().expect("a status");
    let responses = vec![Response { status, ..Response::ok("application/json", bytes.to_vec()) }; 2];
    for (adapter, _) in accounts::SIGNERS.map(|sign| sign(b"")) {
        for job in &jobs {
            adapter.next_step(&context(), job, &responses[..1]);
            adapter.next_step(&context(), job, &responses);
        }
    }
}
