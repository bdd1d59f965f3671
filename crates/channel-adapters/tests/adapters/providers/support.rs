//! Builds requests, responses and jobs, and unpacks an adapter's results.

use base64::Engine as _;
use holdfast_channel_adapters::{
    Address, Body, ChannelAdapter, Content, ContentKind, Context, ConversationInfo, Delivery, Download,
    ErrorClass, Finding, Forward, InboundEvent, InboundKind, InboundMessage, Item, Job, Outcome,
    OutgoingFile, Part, PartBody, RawRequest, Request, Response, Step, Time,
};
use http::{HeaderMap, HeaderName, Method};
use serde_json::{Value, json};

pub const NOW: u64 = 1_700_000_000;
pub const API: &str = "https://api.example.com";
pub const WEBHOOK: &str = "https://chat.example.com/channels/main";
pub const UPSTREAM: &str = "https://old.example.com/hook";

pub fn cx() -> Context {
    context_at(NOW)
}

pub fn context_at(seconds: u64) -> Context {
    let now = Time::from_seconds(seconds);
    let webhook_url = WEBHOOK.to_owned();
    Context { now, webhook_url, token: Some("ACCESS".into()), random: [7; 32] }
}

pub fn base64(bytes: impl AsRef<[u8]>) -> String {
    base64::engine::general_purpose::STANDARD.encode(bytes)
}

pub fn headers<N: AsRef<str>, V: AsRef<str>>(pairs: &[(N, V)]) -> HeaderMap {
    let name = |name: &str| name.parse::<HeaderName>().expect("a header name");
    pairs.iter().map(|(key, value)| (name(key.as_ref()), value.as_ref().parse().expect("a value"))).collect()
}

pub fn post(query: &str, pairs: &[(&str, &str)], body: impl AsRef<[u8]>) -> RawRequest {
    let body = body.as_ref().to_vec().into();
    RawRequest { method: Method::POST, query: query.to_owned(), headers: headers(pairs), body }
}

pub fn get(query: &str) -> RawRequest {
    RawRequest { query: query.to_owned(), ..RawRequest::default() }
}

pub fn as_received(request: &Request) -> RawRequest {
    let query = request.url.split_once('?').map_or("", |(_, query)| query);
    RawRequest { headers: headers(&request.headers), ..post(query, &[], body(request)) }
}

pub fn flip_bit(text: &str, index: usize) -> String {
    let mut bytes = text.as_bytes().to_vec();
    bytes[index] ^= 1;
    String::from_utf8(bytes).expect("ASCII")
}

pub fn events(adapter: &dyn ChannelAdapter, request: &RawRequest) -> Vec<InboundEvent> {
    let batch = adapter.parse_webhook(&cx(), request).expect("a valid signature");
    assert_eq!(batch.response.status, 200);
    batch.events
}

pub fn only(mut events: Vec<InboundEvent>) -> InboundEvent {
    assert_eq!(events.len(), 1);
    events.remove(0)
}

pub fn kind(event: &InboundEvent) -> Value {
    json!(event.kind)
}

pub fn message(event: &InboundEvent) -> &InboundMessage {
    let InboundKind::Message(message) = &event.kind else { panic!("not a message: {}", kind(event)) };
    message
}

pub fn response(status: u16, body: &Value) -> Response {
    let status = status.try_into().expect("a status");
    Response { status, headers: HeaderMap::new(), body: body.to_string().into() }
}

pub fn ok(body: &Value) -> Response {
    response(200, body)
}

pub fn send(to: &str, body: PartBody) -> Job {
    Job::Send(Box::new(Delivery {
        to: Address::user(to),
        part: Part { seq: 12, body, reply_to: None, fallback: None },
        correlation_id: "s1.12.0".to_owned(),
        written_at: Time::from_seconds(NOW - 60),
        is_from_human: true,
        conversation: ConversationInfo::default(),
    }))
}

pub fn typing(to: &str, is_typing: bool) -> Job {
    Job::Typing { to: Address::user(to), is_typing, conversation: ConversationInfo::default() }
}

pub fn forward(request: RawRequest, served_here: &[&str]) -> Job {
    let served_here = served_here.iter().copied().map(Address::user).collect();
    Job::Forward(Box::new(Forward { request, upstream_url: UPSTREAM.to_owned(), served_here }))
}

pub fn text(text: &str) -> PartBody {
    PartBody::Text(text.to_owned())
}

pub fn photo(caption: &str) -> PartBody {
    let file = OutgoingFile {
        id: "f1".to_owned(),
        name: "receipt".to_owned(),
        mime: "image/png".to_owned(),
        size: 2_444,
        url: "https://chat.example.com/files/f1".to_owned(),
    };
    PartBody::File { file, caption: caption.to_owned() }
}

pub fn item(id: &str, title: &str) -> Item {
    Item { id: id.to_owned(), title: title.to_owned(), ..Item::default() }
}

pub fn yes_no() -> Vec<Item> {
    vec![item("hf:12:yes", "Yes"), item("hf:12:no", "No")]
}

pub fn content(kind: ContentKind, text: &str, items: Vec<Item>) -> PartBody {
    PartBody::Content {
        text: text.to_owned(),
        content: Content { kind, button_label: None, is_multi_select: false, items },
    }
}

pub fn request(adapter: &dyn ChannelAdapter, job: &Job, responses: &[Response]) -> Request {
    match adapter.next_step(&cx(), job, responses) {
        Step::Request(request) => request,
        step => panic!("not a request: {step:?}"),
    }
}

pub fn download(adapter: &dyn ChannelAdapter, job: &Job, responses: &[Response]) -> Download {
    match adapter.next_step(&cx(), job, responses) {
        Step::Download(download) => download,
        step => panic!("not a download: {step:?}"),
    }
}

/// The class of a step that must be a retry exactly if the class is temporary.
pub fn failure_class(adapter: &dyn ChannelAdapter, job: &Job, responses: &[Response]) -> ErrorClass {
    match adapter.next_step(&cx(), job, responses) {
        Step::Retry(reason) if reason.class.is_temporary() => reason.class,
        Step::Fail(reason) if !reason.class.is_temporary() => reason.class,
        step => panic!("not a failure: {step:?}"),
    }
}

pub fn failed_findings(adapter: &dyn ChannelAdapter, response: Response) -> Vec<String> {
    let Step::Done(Outcome::Checked(report)) = adapter.next_step(&cx(), &Job::Check, &[response]) else {
        panic!("the check did not finish");
    };
    report.findings.into_iter().filter_map(|Finding { text, fix }| fix.map(|_| text)).collect()
}

pub fn body(request: &Request) -> &[u8] {
    match &request.body {
        Body::Empty => &[],
        Body::Bytes(bytes) => bytes,
        Body::File(file) => &file.prefix,
    }
}

pub fn body_json(request: &Request) -> Value {
    serde_json::from_slice(body(request)).expect("a JSON body")
}
