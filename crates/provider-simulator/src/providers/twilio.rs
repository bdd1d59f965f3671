//! SMS and MMS through Twilio.

use axum::response::Response;
use serde_json::{Value, json};

use super::{ApiReply, DeliveryStage, Input, InputMeta, Provider, Submission, ok, phone_number, stored_file};
use crate::http::{Failure, Request, authorize, optional_text, parse_form, require, required_text, respond};
use crate::webhook::SignedWebhook;
use crate::world::{Thread, World};
use crate::{Kind, Message, Status, Webhook, crypto};

const ACCOUNT: &str = "ACsimulated00000000000000000000000";
const AUTH_TOKEN: &str = "simulated-twilio-auth-token";
const NUMBER: &str = "+12025550100";
const API_VERSION: &str = "2010-04-01";

pub(super) struct Twilio;

impl Provider for Twilio {
    fn settings_toml(&self, api_url: &str) -> String {
        format!(
            "api_url = \"{api_url}\"\naccount_sid = \"{ACCOUNT}\"\nauth_token = \"{AUTH_TOKEN}\"\n\
             from = \"{NUMBER}\"\nmms = true\n"
        )
    }

    fn addresses(&self, number: u32) -> Vec<String> {
        vec![format!("+{}", phone_number(number))]
    }

    fn message_id(&self, serial: u64, _: u64) -> String {
        format!("SM{serial:032x}")
    }

    /// With `#rc=5` in the webhook URL.
    fn webhook_attempts_max(&self) -> u32 {
        6
    }

    fn inbound_webhook(&self, event: &InputMeta<'_>, input: &Input<'_>) -> Option<String> {
        let mut body = form_urlencoded::Serializer::new(String::new());
        let (text, files) = match input {
            Input::Text { text, .. } => (text.as_str(), "0"),
            Input::File { file, caption, .. } => {
                let url = format!("{}/{API_VERSION}/Accounts/{ACCOUNT}/Messages/{}", event.api_url, event.id);
                body.append_pair("MediaUrl0", &format!("{url}/Media/{}", file.id));
                body.append_pair("MediaContentType0", &file.mime);
                (*caption, "1")
            }
            // SMS has no kinds of message. Content that Twilio cannot pass on leaves an empty one.
            Input::Unknown => ("", "0"),
            Input::OptOut => ("STOP", "0"),
            _ => return None,
        };
        body.extend_pairs([("MessageSid", event.id), ("SmsSid", event.id), ("SmsMessageSid", event.id)]);
        body.extend_pairs([("AccountSid", ACCOUNT), ("From", event.thread.address.as_str()), ("To", NUMBER)]);
        body.extend_pairs([("Body", text), ("NumMedia", files), ("NumSegments", "1"), ("FromCity", "")]);
        Some(body.extend_pairs([("SmsStatus", "received"), ("ApiVersion", API_VERSION)]).finish())
    }

    fn receipt_webhook(
        &self,
        thread: &Thread,
        message: &Message,
        stage: DeliveryStage<'_>,
    ) -> Option<String> {
        let mut body = form_urlencoded::Serializer::new(String::new());
        let status = match stage {
            Ok(Status::Sent) => "sent",
            Ok(Status::Delivered) => "delivered",
            Ok(Status::Read | Status::Failed) => return None,
            Err(failure) => {
                let code = match failure {
                    Failure::Throttled => "30022",
                    Failure::Unauthorized => "30034",
                    _ => "30005",
                };
                body.append_pair("ErrorCode", code);
                "undelivered"
            }
        };
        body.extend_pairs([("MessageSid", &message.id), ("SmsSid", &message.id), ("To", &thread.address)]);
        body.extend_pairs([("MessageStatus", status), ("SmsStatus", status), ("From", NUMBER)]);
        Some(body.extend_pairs([("AccountSid", ACCOUNT), ("ApiVersion", API_VERSION)]).finish())
    }

    fn sign(&self, _: &World, webhook: &Webhook) -> SignedWebhook {
        let mut params = parse_form(webhook.body.as_bytes());
        params.sort();
        let signed = params.iter().fold(webhook.url.clone(), |signed, (name, value)| signed + name + value);
        let headers = vec![
            ("content-type", "application/x-www-form-urlencoded".to_owned()),
            (
                "x-twilio-signature",
                crypto::base64(crypto::hmac_sha1(&webhook.signing_key(AUTH_TOKEN), signed)),
            ),
        ];
        SignedWebhook { query: String::new(), headers, body: webhook.body.clone().into_bytes() }
    }

    fn handle_api(&self, world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
        let credentials = crypto::base64(format!("{ACCOUNT}:{AUTH_TOKEN}"));
        authorize(request.header("authorization") == format!("Basic {credentials}"))?;
        match (request.method.as_str(), &request.segments()[..]) {
            ("POST", [API_VERSION, "Accounts", ACCOUNT, "Messages.json"]) => send(world, request),
            ("GET", [API_VERSION, "Accounts", ACCOUNT, "Messages.json"]) => ok(json!({"messages": []})),
            ("GET", [API_VERSION, "Accounts", ACCOUNT, "Messages", _, "Media", id]) => {
                stored_file(world, id).map(ApiReply::Download)
            }
            ("GET", [API_VERSION, "Accounts", ACCOUNT, "IncomingPhoneNumbers.json"]) => {
                let url = format!("{}#rc=5&rp=all", world.webhook_url(Kind::Twilio));
                let number = json!({"phone_number": NUMBER, "sms_url": url, "capabilities": {"sms": true, "mms": true}});
                ok(json!({"incoming_phone_numbers": [number]}))
            }
            ("GET", [API_VERSION, "Accounts", file]) if file.strip_suffix(".json") == Some(ACCOUNT) => {
                ok(json!({"sid": ACCOUNT, "friendly_name": "Demo shop", "status": "active", "type": "Full"}))
            }
            _ => Err(Failure::NotFound),
        }
    }

    fn accepted_response(&self, thread: &Thread, message: &Message) -> Response {
        respond(
            201,
            json!({
                "sid": message.id, "account_sid": ACCOUNT, "from": NUMBER, "to": thread.address, "body": message.text,
                "status": "queued", "num_segments": "1", "error_code": Value::Null,
            }),
        )
    }

    fn error(&self, failure: &Failure) -> Response {
        let (status, code) = match failure {
            Failure::Unauthorized => (401, 20_003),
            Failure::NotFound => (404, 20_404),
            Failure::Unreachable => (400, 21_211),
            Failure::OptedOut => (400, 21_610),
            Failure::Throttled => (429, 20_429),
            Failure::Unavailable => (503, 20_503),
            Failure::Invalid(_) | Failure::WindowClosed | Failure::QuotaExceeded => (400, 20_001),
        };
        respond(status, json!({"code": code, "message": failure.detail(), "status": status}))
    }

    fn fails_in_receipt(&self, failure: &Failure) -> bool {
        *failure == Failure::Unreachable
    }
}

/// Receipts go to the message's `StatusCallback`. Its fragment holds options, and is not signed.
pub(super) fn callback_url(message: &Message) -> Option<&str> {
    message.request["StatusCallback"].as_str()?.split('#').next()
}

fn send(world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
    let params = &request.params;
    require(!request.header("content-type").contains("json"), "the body must be a form")?;
    require(
        params["From"] == NUMBER || params["MessagingServiceSid"].is_string(),
        "From is not your number",
    )?;
    let thread =
        world.thread_at(Kind::Twilio, required_text(params, "/To", 32)?).ok_or(Failure::Unreachable)?;
    let mut submission = Submission::new(thread, request);
    submission.message.add_line(optional_text(params, "/Body", 1_600)?);
    submission.linked_file = params["MediaUrl"].as_str().map(|url| (url.to_owned(), String::new()));
    require(
        submission.linked_file.is_some() || !submission.message.text.is_empty(),
        "Body or MediaUrl is required",
    )?;
    Ok(ApiReply::Send(submission))
}
