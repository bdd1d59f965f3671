//! Tests an integration of the active configuration. A request never determines which host is contacted.

use std::time::Duration;

use axum::Json;
use axum::extract::Path;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_channel_adapters::{ErrorClass, Finding};
use holdfast_config::center::Center;
use holdfast_integrations::Outbound;
use holdfast_integrations::health::{Kind, Stage, TestFailure};
use serde::Serialize;
use tokio::sync::Semaphore;
use utoipa::ToSchema;

use super::active_integrations;
use crate::policy::{ApiState, Staff};
use crate::resource::{Routes, SharedState, handlers};

pub(super) const TEST_TIMEOUT: Duration = Duration::from_secs(20);
pub(super) static TEST_PERMITS: Semaphore = Semaphore::const_new(8);

pub(super) fn routes() -> Routes {
    handlers![test_integration]
}

/// The result of a test.
#[derive(Serialize, ToSchema)]
struct IntegrationTest {
    ok: bool,
    /// The node that made the test.
    node: String,
    duration_ms: u64,
    /// Where it failed; null if it passed.
    #[schema(required)]
    stage: Option<Stage>,
    /// What was checked, or the error. It quotes no response, except a model server's reply or error message.
    detail: String,
    /// What the check of a channel found.
    findings: Vec<IntegrationFinding>,
}

/// One line of a channel's check.
#[derive(Serialize, ToSchema)]
pub(super) struct IntegrationFinding {
    pub(super) text: String,
    /// What the operator must do; null if there is no problem.
    #[schema(required)]
    pub(super) fix: Option<String>,
}

/// Test an integration
///
/// The responding node makes one attempt of up to 20 seconds. A bot or webhook gets synthetic data; for the other
/// kinds the credentials are checked. No customer gets a message. A failed test is also a 200. The result counts
/// toward the integration's health.
#[utoipa::path(post, path = "/v1/admin/integrations/{kind}/{name}/test", tag = "admin",
    params(("kind" = Kind, Path), ("name" = String, Path)),
    responses((status = 200, body = IntegrationTest), (status = 404, description = "not_found")))]
async fn test_integration(
    state: SharedState,
    caller: Staff,
    Path((word, name)): Path<(String, String)>,
) -> Result<Json<IntegrationTest>, Problem> {
    let (outbound, log) = state.outbound.get().zip(state.audit_log.get()).ok_or(Code::Closing)?;
    let center = state.center();
    let kind = find_kind(&center, &word, &name)?;
    let _permit =
        TEST_PERMITS.try_acquire().map_err(|_| crate::http::meter::reject_as_busy("turns", 2_000))?;
    state.audit_access(&caller.audit_event("integration_test").object(format!("{word}:{name}")), true);
    let started = state.runtime.monotonic_nanos();
    let mut findings = Vec::new();
    let result = tokio::select! {
        result = run(&state, outbound, &center, kind, &name, &mut findings) => result,
        () = state.runtime.sleep(TEST_TIMEOUT) => Err(TestFailure::new(Stage::Connection, "timed out waiting for a response")),
    };
    // The test of Web Push contacts nobody, so passing it says nothing about deliveries.
    if result.is_err() || (kind, name.as_str()) != (Kind::Push, "web") {
        outbound.health().record(kind, &name, result.clone().map(drop).map_err(|failure| failure.detail));
    }
    let (stage, detail) = match result {
        Ok(checked) => (None, checked),
        Err(failure) => (Some(failure.stage), failure.detail),
    };
    Ok(Json(IntegrationTest {
        ok: stage.is_none(),
        node: log.node().to_owned(),
        duration_ms: state.runtime.monotonic_nanos().saturating_sub(started) / 1_000_000,
        stage,
        detail,
        findings: findings
            .into_iter()
            .map(|Finding { text, fix }| IntegrationFinding { text, fix })
            .collect(),
    }))
}

/// The kind of the integration that a path names, if it is configured.
fn find_kind(center: &Center, kind_name: &str, name: &str) -> Result<Kind, Problem> {
    let kind: Kind = serde_json::from_value(kind_name.into()).map_err(|_| {
        Problem::field(
            Code::NotFound,
            "kind",
            "The kind must be bot, model, webhook, mail, channel, push or sign_in.",
        )
    })?;
    if !active_integrations(center).contains(&(kind, name)) {
        let detail = "The active configuration has no such integration, or this node cannot read its secret \
                      files. Apply a change before you test it.";
        return Err(Problem::field(Code::NotFound, "name", detail));
    }
    Ok(kind)
}

async fn run(
    state: &ApiState,
    outbound: &Outbound,
    center: &Center,
    kind: Kind,
    name: &str,
    findings: &mut Vec<Finding>,
) -> Result<String, TestFailure> {
    let unreadable = || TestFailure::new(Stage::Configuration, "this node cannot read the secret files");
    let checked = match kind {
        Kind::Bot => {
            return outbound.test_bot(center, name, center.bots.get(name).ok_or_else(unreadable)?).await;
        }
        Kind::Model => outbound.test_model(center, name).await.map_err(TestFailure::from_model_failure),
        Kind::Webhook => outbound.test_webhook(name, center.webhooks.get(name).ok_or_else(unreadable)?).await,
        Kind::Mail => outbound.test_mail(center.mail.as_ref().ok_or_else(unreadable)?).await,
        Kind::Push => outbound.test_push(name, center.push.as_ref().ok_or_else(unreadable)?).await,
        Kind::SignIn => {
            state.identity_providers.check(center.sign_in.get(name).ok_or_else(unreadable)?).await
        }
        Kind::Channel => {
            let channels = state.channels.get().ok_or_else(unreadable)?;
            let account = channels.account(center, name).map_err(|_| unreadable())?;
            let (report, error) = channels.check_credentials(&account).await;
            *findings = report.findings;
            match findings.iter().find(|finding| finding.fix.is_some()) {
                Some(failed) => {
                    Err(TestFailure::new(error.map_or(Stage::Configuration, stage_of), &failed.text))
                }
                None => Ok("The provider accepted the channel's credentials."),
            }
        }
    };
    checked.map(str::to_owned)
}

const fn stage_of(class: ErrorClass) -> Stage {
    match class {
        ErrorClass::AuthExpired => Stage::Authentication,
        ErrorClass::ConfigError => Stage::Configuration,
        ErrorClass::Transient | ErrorClass::UnknownOutcome => Stage::Connection,
        _ => Stage::Request,
    }
}
