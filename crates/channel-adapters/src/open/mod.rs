//! The open channel: signed JSON in both directions, for a partner's own middleware.
//! `docs/integration/open-channel.md` is the contract.

mod content;
mod inbound;
mod signing;

use http::StatusCode;
use serde_json::{Value, json};

use crate::json::{LenientJson as _, without_nulls};
use crate::signature::hex;
use crate::{
    Address, Body, Capabilities, CardLimits, CardShape, ChannelAdapter, CheckReport, ChoiceLimits, Context,
    ConversationInfo, Delivery, Download, ErrorClass, FailureReason, FileRule, Finding, Forward,
    IgnoreReason, InboundBatch, InboundEvent, InvalidSignature, Job, LengthUnit, Outcome, ProviderProfile,
    RawRequest, Request, Response, Secret, Setup, Step, Time,
};

pub use signing::SignatureScheme;

/// More items than any stored content has.
const ITEMS_MAX: usize = 1_000;

/// A partner system.
#[derive(Clone, Debug)]
pub struct OpenChannel {
    pub channel_name: String,
    pub outbound_url: Secret,
    pub signature: SignatureScheme,
    /// The current secret first.
    pub secrets: Vec<Secret>,
    pub native_content: Vec<NativeContent>,
    pub text_chars_max: usize,
    pub has_receipts: bool,
}

/// Content that a partner displays itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NativeContent {
    Files,
    QuickReplies,
    List,
    Cards,
    Form,
    Time,
    Link,
    Typing,
}

impl ChannelAdapter for OpenChannel {
    fn account(&self) -> &str {
        &self.channel_name
    }

    fn provider_profile(&self) -> ProviderProfile {
        ProviderProfile {
            has_receipts: self.has_receipts,
            markup: crate::Markup::Markdown,
            ..ProviderProfile::default()
        }
    }

    fn setup(&self, cx: &Context) -> Setup {
        let instructions =
            "Configure the middleware to post to this URL, signed with the channel's `secret`.".to_owned();
        Setup { webhook_url: cx.webhook_url.clone(), instructions, ..Setup::default() }
    }

    fn parse_webhook(&self, cx: &Context, request: &RawRequest) -> Result<InboundBatch, InvalidSignature> {
        self.signature.verify(&self.secrets, cx.now, request)?;
        let events = self.body_objects(request).and_then(|objects| inbound::parse_events(&objects));
        Ok(match events {
            Ok(events) => InboundBatch { response: Response::default(), events },
            // Unlike a provider, the partner can correct its request, and a 200 would promise storage.
            Err(invalid) => {
                let body = json!({"error": "invalid_body", "message": invalid.to_string()});
                let response = Response::ok("application/json", body.to_string());
                InboundBatch {
                    response: Response { status: StatusCode::BAD_REQUEST, ..response },
                    events: vec![InboundEvent::ignored("", IgnoreReason::Malformed)],
                }
            }
        })
    }

    fn capabilities(&self, _: &Context, _: &ConversationInfo) -> Capabilities {
        let has = |content| self.native_content.contains(&content);
        let length = self.text_chars_max;
        let single = ChoiceLimits::new(ITEMS_MAX, length, length);
        let described = ChoiceLimits { description_max: length, ..single };
        let cards = CardLimits {
            min_cards: 1,
            max_cards: ITEMS_MAX,
            text_max: length,
            title_max: length,
            description_max: length,
            max_actions: ITEMS_MAX,
            action_title_max: length,
            shape: CardShape::Any,
        };
        Capabilities {
            file_rules: Vec::from_iter(
                has(NativeContent::Files).then(|| FileRule::new(&["*"], u64::MAX, length)),
            ),
            url_image_caption_max: has(NativeContent::Files).then_some(length),
            quick_replies: has(NativeContent::QuickReplies).then_some(single),
            list: has(NativeContent::List).then_some(ChoiceLimits { is_multi_select: true, ..described }),
            time_picker: has(NativeContent::Time).then_some(single),
            cards: has(NativeContent::Cards).then_some(cards),
            link: has(NativeContent::Link).then_some(described),
            has_forms: has(NativeContent::Form),
            has_quotes: true,
            has_typing: has(NativeContent::Typing),
            ..Capabilities::text_only(length, LengthUnit::Chars)
        }
    }

    fn next_step(&self, cx: &Context, job: &Job, responses: &[Response]) -> Step {
        match (job, responses.first()) {
            (Job::Forward(forward), _) => {
                forward.step(responses, |forward| self.upstream_request(cx, forward))
            }
            (Job::Send(delivery), None) => Step::Request(self.message_request(cx, delivery)),
            (Job::Send(delivery), Some(response)) if is_accepted(response) => Step::sent(
                response.json()["messageId"].non_blank().or_else(|| Some(delivery.correlation_id.clone())),
            ),
            (Job::Download(media), None) => {
                Step::Download(Download::new(Request::get(&media.locator), media))
            }
            (Job::Typing { to, is_typing, .. }, None)
                if self.native_content.contains(&NativeContent::Typing) =>
            {
                let typing =
                    json!({"eventType": "Typing", "typing": {"type": if *is_typing { "On" } else { "Off" }}});
                Step::Request(self.event_request(cx, Some(to), &typing))
            }
            (Job::Typing { .. } | Job::FetchToken, _) => Step::Done(Outcome::Finished),
            (Job::Check, None) => Step::Request(self.event_request(cx, None, &json!({"eventType": "Ping"}))),
            (Job::Check, Some(response)) if is_accepted(response) => {
                let findings = vec![Finding::passed("The middleware accepted a signed request.")];
                Step::Done(Outcome::Checked(CheckReport { findings, templates: Vec::new() }))
            }
            (Job::Send(_) | Job::Check, Some(response)) => failure_reason(response).into(),
            (Job::Download(_), Some(response)) => FailureReason::from_status(response).into(),
            (Job::Register, _) => Step::unsupported("registering the webhook"),
            (Job::Resolve(_), _) => Step::unsupported("deferred content"),
        }
    }
}

impl OpenChannel {
    /// The objects of a verified body.
    fn body_objects(&self, request: &RawRequest) -> Result<Vec<Value>, inbound::InvalidBody> {
        let body = request.decoded_body(self.provider_profile().body_bytes_max)?;
        Ok(match crate::json::parse(&body) {
            Value::Array(objects) => objects,
            object => vec![object],
        })
    }

    fn message_request(&self, cx: &Context, delivery: &Delivery) -> Request {
        let Delivery { to, part, correlation_id: correlation, written_at, is_from_human: human, .. } =
            delivery;
        let mut body = content::message_fields(part);
        body["originatingEntity"] = json!(if *human { "Human" } else { "Bot" });
        body["replyTo"] = json!(part.reply_to);
        body["channel"] = self.envelope(correlation, *written_at, Some(to));
        self.post(cx, correlation, body).delivering()
    }

    fn event_request(&self, cx: &Context, to: Option<&Address>, event: &Value) -> Request {
        let id = hex(&cx.random[..16]);
        let body = json!({"type": "Event", "events": [event], "channel": self.envelope(&id, cx.now, to)});
        self.post(cx, &id, body)
    }

    fn envelope(&self, id: &str, time: Time, to: Option<&Address>) -> Value {
        let party = |id: &str| json!({"id": id, "idType": "Opaque"});
        json!({
            "id": self.channel_name,
            "platform": "Open",
            "type": "Private",
            "messageId": id,
            "time": content::rfc3339(time),
            "to": to.map(|to| party(&to.value)),
            "from": party(&self.channel_name),
        })
    }

    fn post(&self, cx: &Context, id: &str, mut body: Value) -> Request {
        body["id"] = json!(id);
        body["direction"] = json!("Outbound");
        let body = without_nulls(body).to_string();
        let mut request = Request::post(self.outbound_url.expose());
        request.headers = self.signature.headers(&self.secrets, id, cx.now, body.as_bytes());
        request.bytes("application/json", body)
    }

    fn upstream_request(&self, cx: &Context, forward: &Forward) -> Request {
        let mut request = forward.unchanged_request();
        let Ok(mut objects) = self.body_objects(&forward.request) else { return request };
        let count = objects.len();
        objects.retain(|object| {
            !inbound::customer_address(object).is_ok_and(|it| forward.served_here.contains(&it))
        });
        if objects.len() < count {
            let body = Value::Array(objects).to_string();
            let id =
                forward.request.header("webhook-id").map_or_else(|| hex(&cx.random[..16]), str::to_owned);
            let signed = self.signature.headers(&self.secrets, &id, cx.now, body.as_bytes());
            let is_stale = |name: &str| name == "content-encoding" || signed.iter().any(|new| new.0 == name);
            request.headers.retain(|(name, _)| !is_stale(name));
            request.headers.extend(signed);
            request.body = Body::Bytes(body.into());
        }
        request
    }
}

fn is_accepted(response: &Response) -> bool {
    response.status.is_success() || response.status == StatusCode::CONFLICT
}

fn failure_reason(response: &Response) -> FailureReason {
    let status = response.status.as_u16();
    let reason = match status {
        401 | 403 => FailureReason::new(ErrorClass::AuthExpired, "The middleware rejected the signature.")
            .with_fix("Give the middleware the channel's `secret` and `signature`, and check both clocks."),
        410 => FailureReason::new(ErrorClass::RecipientUnreachable, "The customer can no longer be reached."),
        400 | 422 => FailureReason::new(ErrorClass::ContentRejected, "The middleware rejected the message."),
        300..=399 | 404 | 405 => {
            FailureReason::new(ErrorClass::ConfigError, "The middleware is not at this URL.")
                .with_fix("Correct the channel's `url`. Redirects are not followed.")
        }
        _ => return FailureReason::from_status(response),
    };
    reason.with_code(format!("HTTP {status}"))
}
