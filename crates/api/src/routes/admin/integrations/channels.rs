//! The console's channel set-up, which shares its code with `holdfast channel try`.

use std::sync::Arc;

use axum::Json;
use axum::extract::Path;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_integrations::channels::setup::{self, TemplateTable, TestRequest, WebhookSetup};
use holdfast_integrations::channels::{Account, AccountError, Channels, is_test_phrase};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::test::{IntegrationFinding, TEST_PERMITS};
use crate::policy::{ApiState, Staff};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::admin::LargeBody;

const BODY_BYTES_MAX: usize = 1_024;

pub(super) fn routes() -> Routes {
    handlers![check_channel, test_channel]
}

/// What to do besides checking.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct ChannelCheckRequest {
    /// First sets the webhook at Telegram, replacing the current one, or subscribes the Meta app to the account.
    #[serde(default)]
    register: bool,
}

/// The state of a channel's account, and what to enter at the provider.
#[derive(Serialize, ToSchema)]
struct ChannelCheck {
    /// Whether the provider accepted the credentials.
    usable: bool,
    findings: Vec<IntegrationFinding>,
    /// Null for a channel without webhooks.
    #[schema(required)]
    webhook: Option<WebhookSetup>,
    /// The templates that the provider has approved.
    templates: Vec<TemplateTable>,
}

/// Check a channel's credentials and webhook
///
/// The node also posts an unsigned request to the channel's own webhook URL. A failed check is also a 200.
#[utoipa::path(post, path = "/v1/admin/channels/{name}/check", tag = "admin", request_body = ChannelCheckRequest,
    responses((status = 200, body = ChannelCheck), (status = 404, description = "no_channel")))]
async fn check_channel(
    state: SharedState,
    caller: Staff,
    Path(name): Path<String>,
    LargeBody(body): LargeBody<ChannelCheckRequest, BODY_BYTES_MAX>,
) -> Result<Json<ChannelCheck>, Problem> {
    let (channels, account) = channel_account(&state, &name)?;
    let _permit =
        TEST_PERMITS.try_acquire().map_err(|_| crate::http::meter::reject_as_busy("turns", 2_000))?;
    let action = if body.register { "register" } else { "check" };
    let event = caller.audit_event("integration_test").object(format!("channel:{name}")).detail(action);
    state.audit_access(&event, true);
    let mut checked = channels.inspect_account(&account, body.register).await;
    checked.probe_webhook().await;
    Ok(Json(ChannelCheck {
        usable: checked.is_usable,
        templates: checked.template_tables(),
        findings: checked.findings.into_iter().map(|(text, fix)| IntegrationFinding { text, fix }).collect(),
        webhook: checked.webhook,
    }))
}

/// Empty to start a test. To follow it, repeat both values of the response.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct ChannelTestRequest {
    phrase: Option<String>,
    since: Option<u64>,
}

/// The progress of a test message.
#[derive(Serialize, ToSchema)]
struct ChannelTest {
    /// The text to send to the channel.
    phrase: String,
    /// The start of the test, in milliseconds since the Unix epoch.
    since: u64,
    /// The conversation that received the phrase.
    #[schema(required)]
    session: Option<String>,
    /// Whether the provider accepted the reply.
    sent: bool,
    /// Whether the provider reported the reply as delivered or read.
    delivered: bool,
    /// Whether the reply could not be sent or delivered.
    failed: bool,
    /// The diagnosis if nothing more happens; null once the test has passed.
    #[schema(required)]
    problem: Option<IntegrationFinding>,
}

/// Exchange a test message on a channel
///
/// Once the phrase has arrived, the node replies to its sender, once for each test.
#[utoipa::path(post, path = "/v1/admin/channels/{name}/test", tag = "admin", request_body = ChannelTestRequest,
    responses((status = 200, body = ChannelTest), (status = 404, description = "no_channel")))]
async fn test_channel(
    state: SharedState,
    Path(name): Path<String>,
    LargeBody(body): LargeBody<ChannelTestRequest, BODY_BYTES_MAX>,
) -> Result<Json<ChannelTest>, Problem> {
    let request = match (body.phrase, body.since) {
        (None, None) => TestRequest { phrase: setup::test_phrase(state.runtime.random()), since: None },
        (Some(phrase), Some(since)) if is_test_phrase(&phrase) => TestRequest { phrase, since: Some(since) },
        _ => {
            return Err(Problem::malformed(
                "phrase",
                "`phrase` and `since` must be those of the first response",
            ));
        }
    };
    let (channels, account) = channel_account(&state, &name)?;
    let progress = channels.test_progress(&name, &request).await?;
    let problem = progress.problem(&channels.offline_check(&account));
    Ok(Json(ChannelTest {
        since: request.since.unwrap_or(progress.now),
        phrase: request.phrase,
        sent: progress.sent,
        delivered: progress.receipt.is_some(),
        failed: progress.failure.is_some(),
        session: progress.session,
        problem: problem.map(|finding| IntegrationFinding { text: finding.text, fix: finding.fix }),
    }))
}

fn channel_account(state: &ApiState, name: &str) -> Result<(Arc<Channels>, Arc<Account>), Problem> {
    let channels = state.channels.get().ok_or(Code::Closing)?;
    let detail = match channels.account(&state.center(), name) {
        Ok(account) => return Ok((channels.clone(), account)),
        Err(AccountError::NotConfigured) => {
            "The active configuration has no such channel. Apply the change first."
        }
        Err(AccountError::SecretsUnreadable) => {
            "This node cannot read the channel's secret files. Its log names the file."
        }
    };
    Err(Problem::field(Code::NoChannel, "name", detail))
}
