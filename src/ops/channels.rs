//! The admin routes behind `holdfast channel try`: one checks a channel's credentials, and one answers the
//! operator's test message and reports what became of the reply.

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode};
use axum::routing::post;
use axum::{Json, Router};
use holdfast_audit::{Class, Outcome};
pub use holdfast_integrations::channels::setup::{
    AccountCheck, TemplateDetails, TestProgress, TestRequest, WebhookSetup,
};
use holdfast_integrations::channels::{Account, AccountError, Channels, is_test_phrase};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::admin::require_admin;
use super::center::request_problem;
use super::trail::AuditTrail;
use super::{Ops, Problem};
use crate::logs::audit;

const AUDIT_ACTION: &str = "try a channel";

pub(super) fn routes() -> Router<Ops> {
    Router::new().route("/channels/{name}/check", post(check)).route("/channels/{name}/test", post(test))
}

/// What to do besides checking.
#[derive(Deserialize, Serialize)]
pub struct CheckRequest {
    /// Whether to register at the provider first.
    pub register: bool,
}

async fn check(
    State(ops): State<Ops>,
    trail: AuditTrail,
    Path(name): Path<String>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Json<AccountCheck>, Problem> {
    let (backend, caller) = require_admin(&ops, &headers, AUDIT_ACTION)?;
    let CheckRequest { register } = parse(&body)?;
    let (channels, account) = find_account(backend.channels.as_deref(), &name)?;
    audit(&caller.name, AUDIT_ACTION, &name, "done");
    let event = trail.event(&caller, "integration_test").object(format!("channel:{name}"));
    trail.record(Class::Access, &event, Outcome::Done);
    Ok(Json(channels.inspect_account(&account, register).await))
}

async fn test(
    State(ops): State<Ops>,
    Path(name): Path<String>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Json<TestProgress>, Problem> {
    let (backend, _) = require_admin(&ops, &headers, AUDIT_ACTION)?;
    let request: TestRequest = parse(&body)?;
    if !is_test_phrase(&request.phrase) {
        return Err(malformed("`phrase` must be the word holdfast, a space and four digits"));
    }
    let (channels, _) = find_account(backend.channels.as_deref(), &name)?;
    channels.test_progress(&name, &request).await.map(Json).map_err(request_problem)
}

fn find_account<'a>(
    channels: Option<&'a Channels>,
    name: &str,
) -> Result<(&'a Channels, Arc<Account>), Problem> {
    let missing = |detail: String| Problem::new(StatusCode::NOT_FOUND, "no_channel", detail);
    let channels = channels.ok_or_else(|| missing("this process has no channels".to_owned()))?;
    let center = channels.router().center();
    match channels.account(&center, name) {
        Ok(account) => Ok((channels, account)),
        Err(AccountError::NotConfigured) => {
            let names: Vec<&str> = center.configured_channels().map(|(name, _)| name.as_str()).collect();
            let known = if names.is_empty() { "none".to_owned() } else { names.join(", ") };
            Err(missing(format!(
                "no such channel (configured: {known}); add its table and run `holdfast apply`"
            )))
        }
        Err(error @ AccountError::SecretsUnreadable) => {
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
