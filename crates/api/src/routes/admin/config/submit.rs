//! Validates a proposed change and stores it as a version, once for each idempotency key.

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::body::Body;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_audit::Class;
use holdfast_config::center::Center;
use holdfast_config::center::version::{Provenance, VersionSource, text_hash};
use holdfast_config_editor::{Caller, Change, Changes, Edit, Finding, Proposal, Report, Review, Snapshot};
use holdfast_domain::session::event::Actor;
use holdfast_privacy::api::RetentionEstimate;
use holdfast_shard_api::{ApplyError, StaffRouter};
use holdfast_text::normalize::single_line;
use serde::Serialize;
use serde_json::json;
use utoipa::ToSchema;

use super::{ConsoleMode, Versions};
use crate::auth::password;
use crate::policy::{ApiState, Staff, privacy};
use crate::routes::RouteState;
use crate::routes::admin::audit;
use crate::routes::staff::follow_ups;

const NOTE_BYTES_MAX: usize = 400;
/// Passwords in one request. Each takes about 50 ms to hash.
const PASSWORDS_MAX: usize = 20;
const PASSWORD_BYTES_MAX: usize = 1_024;
/// Entries that an audit entry names.
const AUDITED_ENTRIES_MAX: usize = 5;

/// A change of the configuration.
pub struct Submission {
    pub base_version: u64,
    pub proposal: Proposal,
    pub source: VersionSource,
    pub note: String,
    /// The idempotency key. A retry is recognized if its caller, base, note and edits are the same too.
    pub idempotency_key: String,
    pub dry_run: bool,
}

/// The result of a change, or of its dry run.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ConfigOutcome)]
pub struct Outcome {
    /// The number of the new version, or the base version if the text does not change.
    pub version: u64,
    /// Whether a new version is stored.
    pub applied: bool,
    /// Whether an earlier request with this key stored it.
    pub replayed: bool,
    #[serde(flatten)]
    pub report: Report,
    /// What each new or shorter retention period would delete.
    pub retention: Vec<RetentionEstimate>,
}

/// Why a change was not applied.
#[derive(Debug, Serialize)]
#[serde(untagged)]
pub enum ConfigError {
    /// The resulting configuration is invalid.
    Invalid {
        errors: Vec<Finding>,
    },
    /// The base is not the active version.
    Conflict {
        /// The active version.
        version: u64,
        #[serde(flatten)]
        changes: Changes,
        /// The changes since the base that the proposal would undo.
        conflicts: Vec<Change>,
    },
    Other(Problem),
}

impl<T: Into<Problem>> From<T> for ConfigError {
    fn from(error: T) -> Self {
        Self::Other(error.into())
    }
}

impl ConfigError {
    /// The error without its additional fields.
    #[must_use]
    pub fn problem(&self) -> Problem {
        let (code, detail) = match self {
            Self::Invalid { errors } => {
                let describe = |Finding { path, message, .. }: &Finding| {
                    format!("{path}{}{message}", if path.is_empty() { "" } else { ": " })
                };
                (Code::InvalidConfig, errors.iter().map(describe).collect::<Vec<_>>().join("\n"))
            }
            Self::Conflict { version, .. } => (
                Code::VersionConflict,
                format!("Version {version} is now active. Review its changes and apply yours again."),
            ),
            Self::Other(problem) => return problem.clone(),
        };
        Problem { detail: detail.into(), ..code.into() }
    }
}

impl IntoResponse for ConfigError {
    fn into_response(self) -> Response {
        let problem = self.problem();
        let mut body = json!(problem);
        if let (Some(body), serde_json::Value::Object(more)) = (body.as_object_mut(), json!(self)) {
            body.extend(more);
        }
        problem.into_response().map(|_| Body::from(body.to_string()))
    }
}

/// Applies a change and audits it. In a dry run, validation errors are part of the outcome.
pub async fn submit(
    state: &ApiState,
    router: &dyn StaffRouter,
    caller: &Staff,
    submission: Submission,
) -> Result<Outcome, ConfigError> {
    let provenance = submission.provenance(caller)?;
    let Submission { base_version: base, mut proposal, dry_run, .. } = submission;
    if !dry_run && RouteState::get_or_init(state).console.mode() == ConsoleMode::ReadOnly {
        return Err(Code::ConfigReadOnly.into());
    }
    let versions = Versions { state, router };
    if base != versions.newest().await {
        return versions.resolve_conflict(base, Arc::new(proposal), &provenance).await;
    }
    let password_errors = match &mut proposal {
        Proposal::Edits(edits) => hash_passwords(state, edits, dry_run).await?,
        Proposal::Rollback(_) | Proposal::Undo(_) | Proposal::Reapply(_) => Vec::new(),
    };
    let proposal = Arc::new(proposal);
    let old = versions.get(base).await?;
    let Review { mut report, new_version: result } =
        versions.review(&proposal, &old, caller, provenance.source).await?;
    report.errors.splice(0..0, password_errors);
    if !dry_run && !report.errors.is_empty() {
        return Err(ConfigError::Invalid { errors: report.errors });
    }
    let mut outcome =
        Outcome { version: base + 1, applied: false, replayed: false, report, retention: Vec::new() };
    let Some(new) = result else { return Ok(outcome) };
    if new.text() == old.text() {
        return Ok(Outcome { version: base, ..outcome });
    }
    outcome.retention = versions.estimate_retention(new.center()).await?;
    if dry_run {
        return Ok(outcome);
    }
    let change =
        state.begin_change(audit_event(caller, provenance.source, base, &outcome.report.changes)).await?;
    let accounts =
        audit::account_changes(&caller.audit_event(audit::ACCOUNT_CHANGE_ACTION), old.center(), new.center());
    let result = versions.store(base, new, proposal, &provenance, outcome).await;
    change
        .finish(crate::policy::audit::outcome_of(&result.as_ref().map_err(ConfigError::problem)), None)
        .await;
    if result.as_ref().is_ok_and(|outcome| !outcome.replayed) {
        accounts.iter().for_each(|event| state.audit_entry(Class::Change, event, audit::Outcome::Done));
    }
    result
}

impl Submission {
    fn provenance(&self, caller: &Staff) -> Result<Provenance, Problem> {
        let author = caller.audit_name();
        let note = single_line(&self.note).into_owned();
        if note.len() > NOTE_BYTES_MAX {
            return Err(Problem::too_large("note", NOTE_BYTES_MAX as u64));
        }
        let request = json!([
            author,
            self.idempotency_key,
            self.base_version,
            self.source.name(),
            note,
            self.proposal.fingerprint()
        ]);
        let request = text_hash(&request.to_string());
        Ok(Provenance { author, source: self.source, note, request_digest: request, ..Provenance::default() })
    }
}

fn audit_event(caller: &Staff, source: VersionSource, base: u64, changes: &Changes) -> audit::Event {
    let name =
        |change: &Change| format!("{}:{}", change.section, change.name).trim_end_matches(':').to_owned();
    let entries: BTreeSet<String> = changes.changes.iter().map(name).collect();
    let named: Vec<&str> = entries.iter().take(AUDITED_ENTRIES_MAX).map(String::as_str).collect();
    let more = if entries.len() > named.len() { ", …" } else { "" };
    let event = caller.audit_event("config_change");
    let version = format!("version {} ({})", base + 1, source.name());
    match named[..] {
        [] => event.detail(version),
        [entry] => event.object(entry).detail(version),
        _ => event.detail(format!("{version}: {}{more}", named.join(", "))),
    }
}

/// Replaces each agent's password with its hash, and returns the errors of those that are not acceptable.
pub(super) async fn hash_passwords(
    state: &ApiState,
    edits: &mut [Edit],
    dry_run: bool,
) -> Result<Vec<Finding>, Problem> {
    if edits.iter().filter(|edit| edit.password.is_some()).count() > PASSWORDS_MAX {
        let detail = format!("A request may set at most {PASSWORDS_MAX} passwords.");
        return Err(Problem::field(Code::Malformed, "edits", detail));
    }
    let mut errors = Vec::new();
    for (index, edit) in edits.iter_mut().enumerate().filter(|(_, edit)| edit.section == "agent") {
        let Some(typed) = edit.password.take() else { continue };
        let is_valid =
            typed.chars().count() >= password::PASSWORD_CHARS_MIN && typed.len() <= PASSWORD_BYTES_MAX;
        if !is_valid {
            errors.push(Finding {
                path: format!("agent.{}.password_hash", edit.name),
                message: format!(
                    "the password must have at least {} characters, and at most {PASSWORD_BYTES_MAX} bytes",
                    password::PASSWORD_CHARS_MIN
                ),
                edit: Some(index),
                key: Some("password_hash".to_owned()),
                line: None,
            });
        }
        // A hash that is never stored need not be slow.
        let hash = match is_valid && !dry_run {
            true => state.passwords.hash(typed).await?,
            false => password::derive_temporary(state.runtime.random()).hash,
        };
        edit.set.insert("password_hash".to_owned(), hash.into());
    }
    Ok(errors)
}

/// The errors of `apply`, which start with their key if they have one.
fn to_findings(proposal: &Proposal, errors: Vec<String>) -> Vec<Finding> {
    proposal.attribute_to_edits(errors.into_iter().map(|error| match error.split_once(": ") {
        Some((key, message)) if !key.contains(' ') => (key.to_owned(), message.to_owned()),
        _ => (String::new(), error),
    }))
}

impl Versions<'_> {
    /// Reviews a proposal, with the checks that only a node can make.
    async fn review(
        self,
        proposal: &Arc<Proposal>,
        old: &Arc<Snapshot>,
        caller: &Staff,
        source: VersionSource,
    ) -> Result<Review, Problem> {
        let caller = match caller.actor() {
            Actor::Staff(agent) => Caller::Agent(agent.clone()),
            Actor::Integration(key) => Caller::ApiKey(key.to_string()),
            Actor::Party(_) | Actor::System => return Err(Code::NotAllowed.into()),
        };
        let work = proposal.clone();
        let old = old.clone();
        let review = self.run_blocking(move || {
            let review = work.review(&old, &caller);
            (review.new_version.as_ref().map(|new| new.center().clone()), review)
        });
        let (center, mut review) = review.await?;
        if let Some(center) = center {
            review.report.errors = to_findings(proposal, self.router.check_center(center, source).await?);
        }
        if self.router.journals().rows().is_encrypted() {
            review.report.warnings.retain(|warning| {
                warning.message != holdfast_config::center::Problem::LITERAL_SECRET_WARNING
            });
        }
        let level = self.router.center().level;
        review.report.warnings.extend(review.new_version.as_ref().and_then(|new| new.level_warning(level)));
        if let Some(new) = &review.new_version {
            review.report.warnings.extend(self.impact_warnings(new.center()).await);
        }
        Ok(review)
    }

    /// Warnings about the follow-ups and the macros that a change affects.
    pub(super) async fn impact_warnings(self, new: &Center) -> Vec<Finding> {
        let (old, responses) =
            (self.router.center(), self.state.responses.get_or_parse(&self.router.standard_responses()));
        let mut warnings = follow_ups::config_warnings(self.router, new).await;
        for (name, response) in &responses.1 {
            let known = response.effects.missing_references(&old);
            for path in
                response.effects.missing_references(new).into_iter().filter(|path| !known.contains(path))
            {
                let message =
                    format!("the macro `{name}` needs it; change the macro, or agents must skip that step");
                warnings.push(Finding { path, message, ..Finding::default() });
            }
        }
        warnings
    }

    async fn store(
        self,
        base: u64,
        new: Snapshot,
        proposal: Arc<Proposal>,
        provenance: &Provenance,
        outcome: Outcome,
    ) -> Result<Outcome, ConfigError> {
        let level = self.router.center().level;
        match self.router.apply_center_as(base, new.text().to_owned(), provenance.clone()).await {
            Ok(version) => {
                self.cache((version, level), Arc::new(new));
                Ok(Outcome { applied: true, ..outcome })
            }
            Err(ApplyError::Conflict { .. }) => self.resolve_conflict(base, proposal, provenance).await,
            Err(ApplyError::Invalid(errors) | ApplyError::NeedsForce { restored: errors, .. }) => {
                Err(ConfigError::Invalid { errors: to_findings(&proposal, errors) })
            }
            Err(ApplyError::Request(error)) => Err(error.into()),
        }
    }

    /// What the retention periods of `new` would delete beyond those of the active version.
    pub(super) async fn estimate_retention(self, new: &Center) -> Result<Vec<RetentionEstimate>, Problem> {
        Ok(privacy(self.router).estimate(&self.router.center(), new).await?)
    }

    /// The response to a stale base: the first outcome if this is a retry, or else the changes since the base.
    async fn resolve_conflict(
        self,
        base: u64,
        proposal: Arc<Proposal>,
        provenance: &Provenance,
    ) -> Result<Outcome, ConfigError> {
        let center = self.router.center();
        let version = center.version;
        if base >= version {
            return Err(ConfigError::Conflict {
                version,
                changes: Changes::default(),
                conflicts: Vec::new(),
            });
        }
        let old = self.get(base).await?;
        let next = self.info(base + 1).await?;
        if next
            .and_then(|next| next.row)
            .is_some_and(|row| row.provenance.request_digest == provenance.request_digest)
        {
            let new = self.get(base + 1).await?;
            let report = self.run_blocking(move || Report {
                changes: old.changes_to(&new),
                diff: old.diff_to(&new),
                ..Report::default()
            });
            return Ok(Outcome {
                version: base + 1,
                applied: true,
                replayed: true,
                report: report.await?,
                retention: Vec::new(),
            });
        }
        let current = self.get(version).await?;
        let conflict = self.run_blocking(move || ConfigError::Conflict {
            version,
            changes: old.changes_to(&current),
            conflicts: proposal.conflicts(&old, &current),
        });
        Err(conflict.await?)
    }
}
