//! The admin routes behind `holdfast channel try`: one checks a channel's credentials, and one answers the
//! operator's test message and reports what became of the reply.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode};
use axum::routing::post;
use axum::{Json, Router};
use holdfast_audit::{Class, Outcome};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::super::logs::audit;
use super::admin::admin;
use super::center::closed;
use super::trail::Trail;
use super::{Ops, Problem};
use crate::center::messaging::ChannelKind;
use crate::json::enums::{DeliveryReasonJson, ReceiptStatusJson};
use crate::limits;
use crate::outbound::channels::{Account, Activity, Channels, NoAccount, Topic, is_test_phrase};
use crate::session::event::{Actor, DeliveryOutcome, DeliveryReason, EventKind, ReceiptStatus};
use crate::session::input::{Act, ActRequest};
use crate::shard::api::{Principal, RequestError};
use crate::types::{Audience, MessageId, Seq, SessionId};

/// The action in audit lines.
const TRY: &str = "try a channel";
const REPLY: &str = "Holdfast received your test message.";

pub(super) fn routes() -> Router<Ops> {
    Router::new().route("/channels/{name}/check", post(check)).route("/channels/{name}/test", post(test))
}

/// What to do besides checking.
#[derive(Deserialize, Serialize)]
pub struct CheckRequest {
    /// Whether to register at the provider first.
    pub register: bool,
}

/// The state of a channel's account, and what the operator must enter at the provider.
#[derive(Deserialize, Serialize)]
pub struct Checked {
    /// Whether the provider accepted the credentials.
    pub is_usable: bool,
    /// Each step's description, and its fix if it failed.
    pub findings: Vec<(String, Option<String>)>,
    /// `None` for a channel without webhooks.
    pub webhook: Option<WebhookSetup>,
    /// The name, language and text of each approved template.
    pub templates: Vec<(String, String, String)>,
    /// The approved templates that need further keys. Earlier releases neither send nor print them.
    #[serde(default)]
    pub further_templates: Vec<FurtherTemplate>,
    /// Whether the provider sends receipts.
    pub receipts: bool,
    /// Whether some customers are forwarded to another system.
    pub is_shared: bool,
}

/// The name, language and text of a template, the names of its values, and the kind of its header's file.
pub type FurtherTemplate = ((String, String, String), Vec<String>, Option<String>);

/// The webhook settings for the provider.
#[derive(Deserialize, Serialize)]
pub struct WebhookSetup {
    /// Exactly as it must be entered.
    pub url: String,
    /// The token of the provider's URL challenge.
    pub verify_token: Option<String>,
    /// The fields to subscribe to.
    pub fields: Vec<String>,
    /// Where to enter them.
    pub instructions: String,
}

/// One poll for the operator's test message.
#[derive(Deserialize, Serialize)]
pub struct TestRequest {
    /// The text that the operator sends.
    pub phrase: String,
    /// The `now` of the first response; absent in the first request.
    pub since: Option<u64>,
}

/// How far the test has come.
#[derive(Default, Deserialize, Serialize)]
pub struct TestProgress {
    /// The node's time, in milliseconds.
    pub now: u64,
    /// Whether a webhook request has been rejected for its signature.
    pub bad_signature: bool,
    /// Whether any message has arrived.
    pub any_message: bool,
    /// The conversation that received the phrase.
    pub session: Option<String>,
    /// Whether the provider accepted the reply.
    pub sent: bool,
    /// `delivered` or `read`.
    pub receipt: Option<String>,
    /// Why the reply was not sent or not delivered, and the fix if one is known.
    pub failure: Option<(String, Option<String>)>,
}

async fn check(
    State(ops): State<Ops>,
    trail: Trail,
    Path(name): Path<String>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Json<Checked>, Problem> {
    let (inside, person) = admin(&ops, &headers, TRY)?;
    let CheckRequest { register } = parse(&body)?;
    let (channels, account) = account(inside.channels.as_deref(), &name)?;
    audit(&person.name, TRY, &name, "done");
    let event = trail.event(&person, "integration_test").object(format!("channel:{name}"));
    trail.record(Class::Access, &event, Outcome::Done);
    let mut findings = Vec::new();
    if register {
        findings.push(channels.register(&account).await);
    }
    let (report, error) = channels.check(&account).await;
    findings.extend(report.findings);
    let setup = account.adapter.setup(&channels.context(&account));
    let templates =
        report.templates.into_iter().map(|it| ((it.name, it.language, it.text), it.parameters, it.header));
    let (plain, further_templates): (Vec<_>, _) =
        templates.partition(|(_, parameters, header)| parameters.is_empty() && header.is_none());
    Ok(Json(Checked {
        is_usable: error.is_none(),
        findings: findings.into_iter().map(|finding| (finding.text, finding.fix)).collect(),
        webhook: (account.config.kind() != ChannelKind::Smpp).then(|| WebhookSetup {
            url: setup.webhook_url,
            verify_token: setup.verify_token,
            fields: setup.fields.into_iter().map(str::to_owned).collect(),
            instructions: setup.instructions,
        }),
        templates: plain.into_iter().map(|(template, _, _)| template).collect(),
        further_templates,
        receipts: account.provider.receipts,
        is_shared: account.config.share < 100,
    }))
}

async fn test(
    State(ops): State<Ops>,
    Path(name): Path<String>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Json<TestProgress>, Problem> {
    let (inside, _) = admin(&ops, &headers, TRY)?;
    let TestRequest { phrase, since } = parse(&body)?;
    if !is_test_phrase(&phrase) {
        return Err(malformed("`phrase` must be the word holdfast, a space and four digits"));
    }
    let (channels, _) = account(inside.channels.as_deref(), &name)?;
    let mut progress = TestProgress { now: ops.runtime.now().0, ..TestProgress::default() };
    let Some(since) = since else { return Ok(Json(progress)) };
    let mut latest: BTreeMap<Topic, Activity> =
        channels.activity(&name).await.map_err(|_| closed(RequestError::Unknown))?;
    latest.retain(|_, activity| activity.at > since);
    progress.bad_signature = latest.contains_key(&Topic::BadSignature);
    progress.any_message = latest.contains_key(&Topic::Received);
    progress.session =
        latest.remove(&Topic::Test).filter(|test| test.text == phrase).and_then(|test| test.session);
    if let Some(session) = progress.session.as_deref().and_then(SessionId::parse) {
        reply(channels, session, since, &mut progress).await.map_err(closed)?;
    }
    // The adapter's description says more than the stored reason.
    if let (Some(failure), Some(error)) = (&mut progress.failure, latest.remove(&Topic::Failed)) {
        *failure = (error.text, error.fix);
    }
    Ok(Json(progress))
}

/// Replies once for each run of the command, and reads what the conversation has recorded about the reply.
async fn reply(
    channels: &Channels,
    session: SessionId,
    since: u64,
    progress: &mut TestProgress,
) -> Result<(), RequestError> {
    let who = Principal { by: Actor::System, roles: Vec::new(), units: Vec::new() };
    let (id, act) = (MessageId(format!("channel-try-{since}")), Act::say(REPLY, Audience::All));
    let request = ActRequest { by: Actor::System, id, after: None, act };
    let seq = match channels.router().ask(who.clone(), session, request).await {
        Ok(receipt) => receipt.seq,
        Err(RequestError::Refused(refusal)) => {
            let fix = "Check that the channel's service is open, and that its flow does not close the conversation.";
            progress.failure =
                Some((format!("The conversation rejected it: {refusal}."), Some(fix.to_owned())));
            return Ok(());
        }
        Err(error) => return Err(error),
    };
    let page = channels.router().page(who, session, seq, limits::PAGE_EVENTS).await?;
    page.events.iter().for_each(|event| progress.add(seq, &event.what));
    Ok(())
}

impl TestProgress {
    fn add(&mut self, reply: Seq, event: &EventKind) {
        match event {
            // A reply behind a message that cannot be sent has the same problem.
            EventKind::DeliveryRecorded(record) if record.seq <= reply => match record.outcome {
                DeliveryOutcome::Sent => (self.sent, self.failure) = (self.sent || record.seq == reply, None),
                DeliveryOutcome::Failed | DeliveryOutcome::Skipped if record.seq < reply => {}
                DeliveryOutcome::Unknown => {}
                DeliveryOutcome::Retrying | DeliveryOutcome::Failed | DeliveryOutcome::Skipped => {
                    self.fail(record.reason, record.code.as_deref());
                }
            },
            EventKind::DeliveryStatus(status)
                if status.seq == reply || (status.up_to && status.seq > reply) =>
            {
                match status.status {
                    ReceiptStatus::Sent => {}
                    ReceiptStatus::Failed => self.fail(status.reason, status.code.as_deref()),
                    ReceiptStatus::Delivered | ReceiptStatus::Read => {
                        self.receipt = Some(ReceiptStatusJson::from(status.status).as_str().to_owned());
                    }
                }
            }
            _ => {}
        }
    }

    fn fail(&mut self, reason: Option<DeliveryReason>, code: Option<&str>) {
        let reason = reason.map_or("unknown", |reason| DeliveryReasonJson::from(reason).as_str());
        let code = code.map(|code| format!(" ({code})")).unwrap_or_default();
        self.failure = Some((format!("The reason is `{reason}`{code}."), None));
    }
}

fn account<'a>(channels: Option<&'a Channels>, name: &str) -> Result<(&'a Channels, Arc<Account>), Problem> {
    let missing = |detail: String| Problem::new(StatusCode::NOT_FOUND, "no_channel", detail);
    let channels = channels.ok_or_else(|| missing("this process has no channels".to_owned()))?;
    let center = channels.router().center();
    match channels.account(&center, name) {
        Ok(account) => Ok((channels, account)),
        Err(NoAccount::NotConfigured) => {
            let names: Vec<&str> = center.configured_channels().map(|(name, _)| name.as_str()).collect();
            let known = if names.is_empty() { "none".to_owned() } else { names.join(", ") };
            Err(missing(format!(
                "no such channel (configured: {known}); add its table and run `holdfast apply`"
            )))
        }
        Err(error @ NoAccount::Suspended) => {
            let detail =
                format!("{error}; check `secrets.directory`, and the node's log for the file's name");
            Err(Problem::new(StatusCode::CONFLICT, "secrets_unreadable", detail))
        }
    }
}

fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<T, Problem> {
    serde_json::from_slice(body).map_err(|error| malformed(&format!("the body is invalid: {error}")))
}

fn malformed(detail: &str) -> Problem {
    Problem::new(StatusCode::UNPROCESSABLE_ENTITY, "malformed_field", detail)
}
