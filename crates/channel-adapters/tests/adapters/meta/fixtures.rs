//! Adapters, messages and drivers for the tests.

use holdfast_channel_adapters::messenger::{Messenger, Network};
use holdfast_channel_adapters::render::split;
use holdfast_channel_adapters::signature::{hex, hmac_sha256};
use holdfast_channel_adapters::telegram::Telegram;
use holdfast_channel_adapters::whatsapp::WhatsApp;
use holdfast_channel_adapters::{
    Action, Address, Body, ChannelAdapter, Content, ContentKind, Context, ConversationInfo, Delivery,
    FailureReason, InboundEvent, Item, Job, OutboundMessage, OutgoingFile, RawRequest, Request, Response,
    Step, Time,
};
use serde_json::Value;

pub const API: &str = "http://127.0.0.1:1/api";
pub const NOW: Time = Time(1_800_000_000_000);

pub fn whatsapp() -> WhatsApp {
    WhatsApp {
        api_url: API.into(),
        business_account_id: "102".into(),
        phone_number_id: "104".into(),
        token: "token".into(),
        app_secrets: vec!["new-secret".into(), "app-secret".into()],
    }
}

pub fn messenger(network: Network) -> Messenger {
    Messenger {
        network,
        api_url: API.into(),
        account_id: "200".into(),
        token: "token".into(),
        app_secrets: vec!["new-secret".into(), "app-secret".into()],
        has_human_agent_tag: true,
    }
}

pub fn telegram() -> Telegram {
    Telegram { api_url: API.into(), token: "300:key".into() }
}

pub fn context() -> Context {
    Context { now: NOW, webhook_url: "https://chat.example.com/channels/c".into(), ..Context::default() }
}

pub fn post(header: &'static str, value: &str, body: &[u8]) -> RawRequest {
    let mut request =
        RawRequest { method: http::Method::POST, body: body.to_vec().into(), ..RawRequest::default() };
    request.headers.insert(header, value.parse().expect("a header value"));
    request
}

/// A post that Meta signed with the older of the two secrets.
pub fn meta_webhook(body: &[u8]) -> RawRequest {
    post("x-hub-signature-256", &format!("sha256={}", hex(&hmac_sha256(b"app-secret", body))), body)
}

pub fn telegram_webhook(body: &[u8]) -> RawRequest {
    post(
        "x-telegram-bot-api-secret-token",
        &telegram().setup(&context()).verify_token.expect("a secret"),
        body,
    )
}

pub fn events(adapter: &dyn ChannelAdapter, request: &RawRequest) -> Vec<InboundEvent> {
    adapter.parse_webhook(&context(), request).expect("an authentic request").events
}

pub fn only<T>(items: Vec<T>) -> T {
    assert_eq!(items.len(), 1);
    items.into_iter().next().expect("one item")
}

pub fn addresses(event: &InboundEvent) -> Vec<String> {
    event.addresses.iter().map(Address::encode).collect()
}

pub fn response(status: u16, body: &Value) -> Response {
    Response {
        status: status.try_into().expect("a status"),
        ..Response::ok("application/json", body.to_string())
    }
}

pub fn text(text: &str) -> OutboundMessage {
    OutboundMessage { seq: 7, text: text.into(), ..OutboundMessage::default() }
}

pub fn file(name: &str, mime: &str, size: u64, caption: &str) -> OutboundMessage {
    let url = "https://chat.example.com/f/1".into();
    OutboundMessage {
        file: Some(OutgoingFile { id: "1".into(), name: name.into(), mime: mime.into(), size, url }),
        ..text(caption)
    }
}

pub fn content(kind: ContentKind, intro: &str, items: Vec<Item>) -> OutboundMessage {
    OutboundMessage {
        content: Some(Content { kind, button_label: None, is_multi_select: false, items }),
        ..text(intro)
    }
}

/// Choices whose ids are their titles in lower case.
pub fn items(titles: &[&str]) -> Vec<Item> {
    titles
        .iter()
        .map(|&title| Item { id: title.to_lowercase(), title: title.into(), ..Item::default() })
        .collect()
}

pub fn link() -> OutboundMessage {
    let item = Item { title: "View".into(), url: Some("https://example.com/o".into()), ..Item::default() };
    content(ContentKind::Link, "See", vec![item])
}

/// Two cards, each with an image and one button that opens a page or answers.
pub fn two_cards(links: bool) -> OutboundMessage {
    let card = |name: &str| Item {
        title: name.into(),
        text: Some("Monthly".into()),
        image_url: Some(format!("https://example.com/{name}.png")),
        actions: vec![Action {
            id: name.to_lowercase(),
            title: "Select".into(),
            url: links.then(|| format!("https://example.com/{name}")),
        }],
        ..Item::default()
    };
    content(ContentKind::Cards, "Plans", vec![card("Basic"), card("Pro")])
}

pub fn deliveries(adapter: &dyn ChannelAdapter, to: &Address, message: &OutboundMessage) -> Vec<Delivery> {
    let conversation = ConversationInfo { last_inbound_at: Some(NOW), ..ConversationInfo::default() };
    let parts = split(message, &adapter.capabilities(&context(), &conversation));
    let delivery = |(index, part)| Delivery {
        to: to.clone(),
        part,
        correlation_id: format!("S.7.{index}"),
        written_at: NOW,
        is_from_human: true,
        conversation: conversation.clone(),
    };
    parts.into_iter().enumerate().map(delivery).collect()
}

pub fn send_job(adapter: &dyn ChannelAdapter, to: &Address, message: &OutboundMessage) -> Job {
    Job::Send(Box::new(only(deliveries(adapter, to, message))))
}

/// Runs a job with these responses, which it must use up. Returns its requests and the step after them.
pub fn run(adapter: &dyn ChannelAdapter, job: &Job, responses: &[Response]) -> (Vec<Request>, Step) {
    let request = |count| match adapter.next_step(&context(), job, &responses[..count]) {
        Step::Request(request) => request,
        Step::Download(download) => download.request,
        other => panic!("step {count} is {other:?}"),
    };
    ((0..responses.len()).map(request).collect(), adapter.next_step(&context(), job, responses))
}

pub fn first_request(adapter: &dyn ChannelAdapter, job: &Job) -> Request {
    only(run(adapter, job, &[Response::default()]).0)
}

/// The body of the first request of each part.
pub fn request_bodies(adapter: &dyn ChannelAdapter, to: &Address, message: &OutboundMessage) -> Vec<Value> {
    let first = |delivery| body(&first_request(adapter, &Job::Send(Box::new(delivery))));
    deliveries(adapter, to, message).into_iter().map(first).collect()
}

pub fn body(request: &Request) -> Value {
    let Body::Bytes(bytes) = &request.body else { panic!("the request has no bytes") };
    serde_json::from_slice(bytes).expect("a JSON body")
}

/// A multipart body with `FILE` for the file's bytes and `B` for the boundary.
pub fn multipart_text(request: &Request) -> String {
    let Body::File(body) = &request.body else { panic!("the request has no file") };
    let (_, boundary) =
        request.header_value("content-type").and_then(|it| it.split_once('=')).expect("a boundary");
    let [prefix, suffix] = [&body.prefix, &body.suffix].map(|bytes| String::from_utf8_lossy(bytes));
    format!("{prefix}FILE{suffix}").replace(boundary, "B")
}

/// Whether a failed step is retried, and its reason.
pub fn failure(step: Step) -> (bool, FailureReason) {
    match step {
        Step::Retry(reason) => (true, reason),
        Step::Fail(reason) => (false, reason),
        other => panic!("the step is {other:?}"),
    }
}
