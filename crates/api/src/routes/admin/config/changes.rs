//! The routes that change the configuration, and those that prepare a change.

use aws_lc_rs::hmac;
use axum::Json;
use axum::extract::FromRequestParts;
use axum::http::header;
use axum::http::request::Parts;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::CENTER_CONFIG_BYTES;
use holdfast_config::center::version::{VersionSource, text_hash};
use holdfast_config_editor::{Edit, Proposal, Snapshot};
use holdfast_privacy::api::RetentionEstimate;
use holdfast_text::encoding;
use serde::{Deserialize, Serialize};
use serde_json::{Map, json};
use utoipa::{IntoParams, ToSchema};

use super::{ConfigError, Outcome, Submission, Versions, no_version, submit};
use crate::auth::password;
use crate::policy::{AdminAccess, Staff};
use crate::resource::{Binary, Routes, SharedState, handlers};
use crate::routes::admin::{DryRun, IdempotencyKey, LargeBody, RawBody};

/// Edits, or agents whose passwords are reset, in one request.
const EDITS_MAX: usize = 20_000;
const SMALL_BODY_BYTES: usize = 4_096;

pub(super) fn routes() -> Routes {
    handlers![change_config, roll_back_config, undo_config, reapply_config, reset_passwords, generate_key]
}

/// The routes that only the ops listener serves.
pub fn ops_routes() -> Routes {
    handlers![estimate_retention]
}

/// The version that a change is based on, and whether it is a dry run.
#[derive(Clone, Copy, Debug, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct BaseVersion {
    /// From `If-Match`.
    #[param(ignore)]
    pub base: u64,
    /// Validates the change and describes it, and stores nothing.
    #[param(required = false)]
    pub dry_run: bool,
}

impl<S: Send + Sync> FromRequestParts<S> for BaseVersion {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let DryRun(dry_run) = DryRun::from_request_parts(parts, state).await?;
        let given = parts.headers.get(header::IF_MATCH).ok_or(Code::IfMatchRequired)?;
        let base = given.to_str().ok().and_then(|text| text.trim_matches('"').parse().ok());
        let base =
            base.ok_or_else(|| Problem::malformed("If-Match", "If-Match must be the number of a version"))?;
        Ok(Self { base, dry_run })
    }
}

impl BaseVersion {
    fn submission(
        self,
        key: IdempotencyKey,
        source: VersionSource,
        proposal: Proposal,
        note: String,
    ) -> Submission {
        Submission {
            base_version: self.base,
            proposal,
            source,
            note,
            idempotency_key: key.0,
            dry_run: self.dry_run,
        }
    }
}

pub(super) fn check_count(field: &'static str, count: usize) -> Result<(), Problem> {
    if count <= EDITS_MAX {
        return Ok(());
    }
    Err(Problem::field(Code::Malformed, field, format!("`{field}` must have at most {EDITS_MAX} entries.")))
}

/// Edits of the configuration.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct ConfigEdits {
    /// They are applied in order.
    edits: Vec<Edit>,
    /// The reason, for the history; at most 400 bytes.
    #[serde(default)]
    note: String,
}

/// Edit the configuration
///
/// Comments and the order of the stored text are kept. A 412 response adds the active `version`, the `changes`
/// since the base, and the `conflicts` among them. A 422 response adds `errors`; a dry run returns them with 200.
#[utoipa::path(post, path = "/v1/admin/config/changes", tag = "admin", request_body = ConfigEdits,
    params(("If-Match" = String, Header), BaseVersion, IdempotencyKey),
    responses((status = 200, body = Outcome), (status = 409, description = "config_read_only"),
        (status = 412, description = "version_conflict"), (status = 422, description = "invalid_config")))]
async fn change_config(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    (base, key): (BaseVersion, IdempotencyKey),
    LargeBody(body): LargeBody<ConfigEdits, CENTER_CONFIG_BYTES>,
) -> Result<Json<Outcome>, ConfigError> {
    check_count("edits", body.edits.len())?;
    let submission = base.submission(key, VersionSource::Console, Proposal::Edits(body.edits), body.note);
    submit(&state, router.as_ref(), &caller, submission).await.map(Json)
}

/// An earlier version.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct EarlierConfig {
    version: u64,
    /// The reason, for the history; at most 400 bytes.
    #[serde(default)]
    note: String,
}

/// Apply the text of an earlier version as a new one
///
/// Entries that still exist keep their current secrets. Revoked access is not restored, and listed in `warnings`.
#[utoipa::path(post, path = "/v1/admin/config/rollback", tag = "admin", request_body = EarlierConfig,
    params(("If-Match" = String, Header), BaseVersion, IdempotencyKey),
    responses((status = 200, body = Outcome), (status = 409, description = "config_read_only"),
        (status = 412, description = "version_conflict"), (status = 422, description = "invalid_config")))]
async fn roll_back_config(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    (base, key): (BaseVersion, IdempotencyKey),
    LargeBody(EarlierConfig { version, note }): LargeBody<EarlierConfig, SMALL_BODY_BYTES>,
) -> Result<Json<Outcome>, ConfigError> {
    let versions = Versions { state: &state, router: router.as_ref() };
    versions.info(version).await?.ok_or_else(|| no_version(version))?;
    let proposal = Proposal::Rollback(versions.get(version).await?);
    let note = if note.is_empty() { format!("Roll back to version {version}") } else { note };
    let submission = base.submission(key, VersionSource::Rollback, proposal, note);
    submit(&state, router.as_ref(), &caller, submission).await.map(Json)
}

/// Undo the changes of one version, and keep later ones
///
/// Revoked access is not restored, and listed in `warnings`. Each value that was changed again since is one of
/// the `errors`.
#[utoipa::path(post, path = "/v1/admin/config/undo", tag = "admin", request_body = EarlierConfig,
    params(("If-Match" = String, Header), BaseVersion, IdempotencyKey),
    responses((status = 200, body = Outcome), (status = 409, description = "config_read_only"),
        (status = 412, description = "version_conflict"), (status = 422, description = "invalid_config")))]
async fn undo_config(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    (base, key): (BaseVersion, IdempotencyKey),
    LargeBody(EarlierConfig { version, note }): LargeBody<EarlierConfig, SMALL_BODY_BYTES>,
) -> Result<Json<Outcome>, ConfigError> {
    let versions = Versions { state: &state, router: router.as_ref() };
    versions.info(version).await?.ok_or_else(|| no_version(version))?;
    let proposal = Proposal::Undo([versions.get(version - 1).await?, versions.get(version).await?]);
    let note = if note.is_empty() { format!("Undo version {version}") } else { note };
    let submission = base.submission(key, VersionSource::Rollback, proposal, note);
    submit(&state, router.as_ref(), &caller, submission).await.map(Json)
}

/// Restore the console changes that a version overwrote
///
/// `version` is one whose history entry has `overwritten`. Its other changes remain.
#[utoipa::path(post, path = "/v1/admin/config/reapply", tag = "admin", request_body = EarlierConfig,
    params(("If-Match" = String, Header), BaseVersion, IdempotencyKey),
    responses((status = 200, body = Outcome), (status = 409, description = "config_read_only"),
        (status = 412, description = "version_conflict"), (status = 422, description = "invalid_config")))]
async fn reapply_config(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    (base, key): (BaseVersion, IdempotencyKey),
    LargeBody(EarlierConfig { version, note }): LargeBody<EarlierConfig, SMALL_BODY_BYTES>,
) -> Result<Json<Outcome>, ConfigError> {
    let versions = Versions { state: &state, router: router.as_ref() };
    let info = versions.info(version).await?.ok_or_else(|| no_version(version))?;
    let (_, overwrite) = versions.overwritten_by(&info).await?.ok_or_else(|| {
        Problem::malformed("version", "`version` must be an applied file that followed console versions")
    })?;
    let note = if note.is_empty() { format!("Restore what version {version} overwrote") } else { note };
    let submission = base.submission(key, VersionSource::Reapply, Proposal::Reapply(overwrite), note);
    submit(&state, router.as_ref(), &caller, submission).await.map(Json)
}

/// Agents who need a new password.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct PasswordResets {
    /// Their sign-in names.
    agents: Vec<String>,
    /// The reason, for the history; at most 400 bytes.
    #[serde(default)]
    note: String,
}

/// The new version, and the passwords to pass on.
#[derive(Serialize, ToSchema)]
struct PasswordResetOutcome {
    #[serde(flatten)]
    outcome: Outcome,
    /// Empty in a dry run.
    passwords: Vec<ResetPassword>,
}

/// A temporary password.
#[derive(Serialize, ToSchema)]
struct ResetPassword {
    name: String,
    password: String,
}

/// Give agents temporary passwords
///
/// The agents are signed out, and must choose a new password at their next sign-in. The passwords are not
/// stored. Only a retry with the same `Idempotency-Key` returns them again.
#[utoipa::path(post, path = "/v1/admin/config/password-resets", tag = "admin", request_body = PasswordResets,
    params(("If-Match" = String, Header), BaseVersion, IdempotencyKey),
    responses((status = 200, body = PasswordResetOutcome), (status = 409, description = "config_read_only"),
        (status = 412, description = "version_conflict"), (status = 422, description = "invalid_config")))]
async fn reset_passwords(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    (base, key): (BaseVersion, IdempotencyKey),
    LargeBody(PasswordResets { agents, note }): LargeBody<PasswordResets, CENTER_CONFIG_BYTES>,
) -> Result<Json<PasswordResetOutcome>, ConfigError> {
    check_count("agents", agents.len())?;
    let secret = hmac::Key::new(hmac::HMAC_SHA256, &router.secret());
    let request = json!(["password-reset", caller.audit_name(), key.0, base.base]).to_string();
    let reset = move |name: String| {
        let tag = hmac::sign(&secret, [request.as_str(), name.as_str()].concat().as_bytes());
        let bits = tag.as_ref().iter().take(16).fold(0, |bits: u128, byte| bits << 8 | u128::from(*byte));
        let password::TemporaryPassword { password, hash } = password::derive_temporary(bits);
        let set = Map::from_iter([
            ("password_hash".into(), hash.into()),
            ("temporary_password".into(), true.into()),
        ]);
        (
            Edit { section: "agent".to_owned(), name: name.clone(), set, ..Edit::default() },
            ResetPassword { name, password },
        )
    };
    let versions = Versions { state: &state, router: router.as_ref() };
    let (edits, passwords): (Vec<_>, Vec<_>) =
        versions.run_blocking(move || agents.into_iter().map(reset).unzip()).await?;
    let submission = base.submission(key, VersionSource::Console, Proposal::Edits(edits), note);
    let outcome = submit(&state, router.as_ref(), &caller, submission).await?;
    Ok(Json(PasswordResetOutcome {
        passwords: if outcome.applied { passwords } else { Vec::new() },
        outcome,
    }))
}

/// A new API key.
#[derive(Serialize, ToSchema)]
struct GeneratedKey {
    /// For the client program. It cannot be retrieved later.
    key: String,
    /// For a `[key.NAME]` table.
    key_sha256: String,
}

/// Generate an API key
///
/// Nothing is stored. The key works once its hash is in the configuration.
#[utoipa::path(post, path = "/v1/admin/keys/generate", tag = "admin", responses((status = 200, body = GeneratedKey)))]
async fn generate_key(state: SharedState) -> Json<GeneratedKey> {
    let key = format!("hk_{:032x}{:032x}", state.runtime.random(), state.runtime.random());
    Json(GeneratedKey { key_sha256: text_hash(&key), key })
}

/// What a configuration's retention periods would delete.
#[derive(Deserialize, Serialize, ToSchema)]
pub struct RetentionEstimates {
    /// One for each new or shorter period.
    pub retention: Vec<RetentionEstimate>,
    /// Warnings of a higher storage level, of a shorter `privacy.retention_delay`, and of follow-ups that lose
    /// their service or channel.
    pub warnings: Vec<String>,
}

/// Estimate what the retention periods of a configuration would delete
///
/// The body is the whole configuration. Nothing is stored.
#[utoipa::path(post, path = "/v1/admin/config/retention-estimate", tag = "admin",
    request_body(content = inline(Binary), content_type = "application/toml"),
    responses((status = 200, body = RetentionEstimates), (status = 422, description = "invalid_config")))]
async fn estimate_retention(
    state: SharedState,
    router: AdminAccess,
    RawBody(body): RawBody<CENTER_CONFIG_BYTES>,
) -> Result<Json<RetentionEstimates>, Problem> {
    let versions = Versions { state: &state, router: router.as_ref() };
    let parse = move || Snapshot::parse(&encoding::decode(&body).map_err(|error| error.line)?);
    let new = versions.run_blocking(parse).await?.map_err(|line| {
        let detail = format!("Line {line} is invalid; `holdfast config check` describes the error.");
        Problem { detail: detail.into(), ..Code::InvalidConfig.into() }
    })?;
    let retention = versions.estimate_retention(new.center()).await?;
    let warning = holdfast_config_editor::retention_delay_warning(&router.center(), new.center());
    let listed = versions.impact_warnings(new.center()).await;
    let mut warnings: Vec<String> =
        warning.iter().chain(&listed).map(|found| format!("{}: {}", found.path, found.message)).collect();
    // A store without a configuration has nothing to roll back to.
    let active = Some(router.center()).filter(|center| center.version > 0);
    warnings.extend(active.and_then(|center| new.level_warning(center.level)).map(|found| found.message));
    Ok(Json(RetentionEstimates { retention, warnings }))
}
