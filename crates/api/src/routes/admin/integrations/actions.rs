//! Tests an action of the active configuration. A write is only previewed, because it must run in a
//! conversation's journal.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::Path;
use holdfast_api_types::enums::ActionOutcomeJson;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::SessionId;
use holdfast_config::center::integrations::Action;
use holdfast_integrations::Failure;
use holdfast_integrations::actions::{ActionReply, request_body};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use super::test::{TEST_PERMITS, TEST_TIMEOUT};
use crate::http::Body;
use crate::policy::Staff;
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![test_action]
}

/// The values for a test.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct TestAction {
    /// They must match the action's `parameters`.
    #[serde(default)]
    #[schema(value_type = HashMap<String, Value>)]
    arguments: Map<String, Value>,
    /// A value for each key of the action's `bind`.
    #[serde(default)]
    bound: BTreeMap<String, String>,
}

/// The result of an action's test.
#[derive(Default, Serialize, ToSchema)]
struct ActionTest {
    /// The body that a webhook gets. An MCP server gets its `arguments`.
    #[schema(value_type = HashMap<String, Value>)]
    request: Value,
    /// The question for the customer.
    #[schema(required)]
    confirmation: Option<String>,
    /// Whether a bot's proposal would wait for an agent.
    needs_approval: bool,
    /// Only a `read` is sent.
    sent: bool,
    /// Null without a definite response.
    #[schema(required)]
    outcome: Option<ActionOutcomeJson>,
    /// The start of the response. It is not stored.
    #[schema(required)]
    result: Option<String>,
    /// Why there was no definite response.
    #[schema(required)]
    error: Option<String>,
    duration_ms: u64,
}

/// Test an action
///
/// Validates the arguments, and shows the request and the confirmation. A `read` is also sent, once and with
/// `"test": true`. A failed request is also a 200.
#[utoipa::path(post, path = "/v1/admin/actions/{name}/test", tag = "admin", request_body = TestAction,
    params(("name" = String, Path)),
    responses((status = 200, body = ActionTest), (status = 404, description = "not_found"),
        (status = 422, description = "invalid_arguments")))]
async fn test_action(
    state: SharedState,
    caller: Staff,
    Path(name): Path<String>,
    Body(body): Body<TestAction>,
) -> Result<Json<ActionTest>, Problem> {
    let center = state.center();
    let unknown = "The active configuration has no such action. Apply a change before you test it.";
    let action = center.actions.get(&name).ok_or_else(|| Problem::field(Code::NotFound, "name", unknown))?;
    let (mut test, arguments) = preview(action, body)?;
    let id = format!("test-{:032x}", state.runtime.random());
    let session = SessionId(state.runtime.random().to_be_bytes()).to_string();
    test.request = request_body(&id, &name, action, (&session, "holdfast-test"), arguments);
    if action.effect.is_write() {
        return Ok(Json(test));
    }
    test.request["test"] = true.into();
    test.sent = true;
    let outbound = state.outbound.get().ok_or(Code::Closing)?;
    let _permit =
        TEST_PERMITS.try_acquire().map_err(|_| crate::http::meter::reject_as_busy("turns", 2_000))?;
    state.audit_access(&caller.audit_event("integration_test").object(format!("action:{name}")), true);
    let started = state.runtime.monotonic_nanos();
    let reply = tokio::select! {
        reply = outbound.test_action(&center, &name, &test.request) => reply,
        () = state.runtime.sleep(TEST_TIMEOUT) => Err(Failure::NoResponse),
    };
    test.duration_ms = state.runtime.monotonic_nanos().saturating_sub(started) / 1_000_000;
    (test.outcome, test.result, test.error) = match reply {
        Ok(ActionReply::Ok(result)) => (Some(ActionOutcomeJson::Ok), Some(result), None),
        Ok(ActionReply::Rejected(result) | ActionReply::Failed(result)) => {
            (Some(ActionOutcomeJson::Rejected), Some(result), None)
        }
        Err(failure) => (None, None, Some(failure.to_string())),
    };
    Ok(Json(test))
}

/// What a bot's proposal would lead to, and the arguments with the bound ones.
fn preview(action: &Action, body: TestAction) -> Result<(ActionTest, Value), Problem> {
    let invalid = |field, problem: String| Problem::field(Code::InvalidArguments, field, problem);
    let checked = action.check_arguments(&Value::Object(body.arguments).to_string());
    let mut arguments = checked.map_err(|problem| invalid("arguments", problem))?;
    if !body.bound.keys().eq(action.bind.keys()) || body.bound.values().any(String::is_empty) {
        let keys: Vec<_> = action.bind.keys().collect();
        return Err(invalid("bound", format!("`bound` must have a value for exactly these keys: {keys:?}.")));
    }
    let confirmation = action.render_confirmation(&arguments, "").transpose();
    let test = ActionTest {
        confirmation: confirmation
            .map_err(|error| invalid("arguments", format!("`confirm` fails: {error}")))?,
        needs_approval: action.needs_approval(&arguments),
        ..ActionTest::default()
    };
    arguments.extend(body.bound.into_iter().map(|(key, value)| (key, value.into())));
    Ok((test, Value::Object(arguments)))
}
