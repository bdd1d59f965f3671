//! Imports agents as one version of the configuration.
//!
//! A temporary password is derived from the store's secret, the caller, the idempotency key and the agent's
//! name. Every attempt of one import thus writes the same hashes, and a response lists only passwords whose
//! hash is in the configuration.

use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::AgentId;
use holdfast_config::center::Center;
use holdfast_config::center::version::VersionSource;
use holdfast_config_editor::{Edit, Finding, Proposal};
use holdfast_spreadsheet::Row;

use super::agent_layout::fill_defaults;
use super::agent_rows::plan_edits;
use super::json::{ImportPassword, ImportPasswords, ImportResult};
use super::plan::{Plan, PlannedRow, Warnings};
use super::{Import, outdated_error};
use crate::auth::password::derive_temporary;
use crate::routes::RouteState;
use crate::routes::admin::config::{ConfigError, ConsoleMode, Outcome, Submission, submit};

const GROUPS_REPLACED_WARNING: &str = "changed agents who sign in through a group get their own entry; \
    their groups at the identity provider then no longer apply";

pub(super) struct ImportRequest {
    pub rows: Vec<Row>,
    pub passwords: ImportPasswords,
    /// The version of the preview.
    pub base_version: u64,
    pub key: String,
}

/// A request, planned on one version.
struct PlannedImport {
    plan: Plan,
    edits: Vec<Edit>,
    passwords: Vec<ImportPassword>,
    /// The passwords among those that this version already has.
    stored_password_count: usize,
}

async fn newest_center(import: &Import) -> Arc<Center> {
    import.router.refresh_center().await;
    import.state.center()
}

fn new_plan(center: &Center, rows: Vec<PlannedRow>, passwords: ImportPasswords) -> Plan {
    let lacks_provider = passwords == ImportPasswords::SingleSignOn && center.sign_in.is_empty();
    let errors = lacks_provider.then(|| "single sign-on requires a sign-in provider".to_owned());
    Plan { version: center.version, rows, errors: errors.into_iter().collect(), warnings: Vec::new() }
}

async fn submit_edits(
    import: &Import,
    plan: &Plan,
    edits: Vec<Edit>,
    key: Option<&str>,
) -> Result<Outcome, ConfigError> {
    let submission = Submission {
        base_version: plan.version,
        proposal: Proposal::Edits(edits),
        source: VersionSource::Import,
        note: format!("Agents: {}", plan.summary()),
        idempotency_key: key.unwrap_or_default().to_owned(),
        dry_run: key.is_none(),
    };
    submit(&import.state, import.router.as_ref(), &import.caller, submission).await
}

pub(super) async fn preview(
    import: &Import,
    mut rows: Vec<PlannedRow>,
    unit: &str,
    passwords: ImportPasswords,
) -> Result<Plan, Problem> {
    let center = newest_center(import).await;
    let unit = unit.to_owned();
    let router = import.router.clone();
    let placeholder = derive_temporary(import.state.runtime.random()).hash;
    let work = move || {
        let mut warnings = fill_defaults(&center, &mut rows, &unit);
        let edits =
            plan_edits(&center, &mut rows, passwords, |id| router.is_sso_user(id), |_| placeholder.clone());
        let mut replaced = Warnings::default();
        for (index, _) in edits.iter().filter(|(index, edit)| edit.create && !rows[*index].is_new) {
            replaced.add(rows[*index].row.number, GROUPS_REPLACED_WARNING.to_owned());
        }
        warnings.extend(replaced.finish());
        (Plan { warnings, ..new_plan(&center, rows, passwords) }, edits.into_iter().unzip())
    };
    let (mut plan, (indexes, edits)): (Plan, (Vec<usize>, Vec<Edit>)) = import.run_blocking(work).await?;
    if RouteState::get_or_init(&import.state).console.mode() == ConsoleMode::ReadOnly {
        plan.warnings.push("the configuration is read-only, so agents cannot be imported".to_owned());
    }
    if edits.is_empty() || !plan.errors.is_empty() {
        return Ok(plan);
    }
    let report = submit_edits(import, &plan, edits, None).await.map_err(|error| error.problem())?.report;
    for error in report.errors {
        match error.edit.and_then(|edit| indexes.get(edit)) {
            Some(index) => plan.rows[*index].reject(error.key.as_deref(), error.message),
            None => plan.errors.push(describe(error)),
        }
    }
    plan.warnings.extend(report.removes_own_access.then(|| "you would no longer be an admin".to_owned()));
    plan.warnings.extend(report.warnings.into_iter().map(describe));
    Ok(plan)
}

fn describe(Finding { path, message, .. }: Finding) -> String {
    if path.is_empty() { message } else { format!("{path}: {message}") }
}

async fn plan_import(import: &Import, request: &Arc<ImportRequest>) -> Result<PlannedImport, Problem> {
    let center = newest_center(import).await;
    let state = import.state.clone();
    let router = import.router.clone();
    let request = request.clone();
    let author = import.caller.audit_name();
    let work = move || {
        let derive = |name: &str| {
            derive_temporary(state.signer.derive(
                "imported password",
                &[&author, &request.key, &request.base_version.to_string(), name],
            ))
        };
        let mut rows: Vec<PlannedRow> = request.rows.iter().cloned().map(PlannedRow::new).collect();
        let edits = plan_edits(
            &center,
            &mut rows,
            request.passwords,
            |id| router.is_sso_user(id),
            |name| derive(name).hash,
        );
        let mut passwords = Vec::new();
        let mut stored_password_count = 0;
        for planned in rows.iter().filter(|planned| planned.row.is_valid()) {
            let name = planned.row.get("name").unwrap_or_default();
            let own = derive(name);
            let agent = center.agents.get(&AgentId(name.to_owned()));
            let is_active = agent.is_some_and(|agent| agent.password == own.hash);
            stored_password_count += usize::from(is_active);
            if is_active || (center.version == request.base_version && request.passwords.applies_to(agent)) {
                passwords.push(ImportPassword { name: name.to_owned(), password: own.password });
            }
        }
        let edits = edits.into_iter().map(|(_, edit)| edit).collect();
        PlannedImport {
            plan: new_plan(&center, rows, request.passwords),
            edits,
            passwords,
            stored_password_count,
        }
    };
    import.run_blocking(work).await
}

pub(super) async fn apply(import: &Import, request: ImportRequest) -> Result<ImportResult, Problem> {
    let request = Arc::new(request);
    let done = |version, passwords| ImportResult {
        version: Some(version),
        imported: request.rows.len(),
        rejected: Vec::new(),
        passwords,
    };
    let mut current = plan_import(import, &request).await?;
    if current.plan.version == request.base_version {
        let PlannedImport { plan, edits, passwords, .. } = current;
        plan.require_valid()?;
        if edits.is_empty() {
            return Ok(done(plan.version, passwords));
        }
        match submit_edits(import, &plan, edits, Some(&request.key)).await.map_err(|error| error.problem()) {
            Ok(outcome) => return Ok(done(outcome.version, passwords)),
            Err(Problem { code: Code::VersionConflict, .. }) => {
                current = plan_import(import, &request).await?
            }
            Err(problem) => return Err(problem),
        }
    }
    // An earlier attempt stored the rows if nothing is left to do, or if agents have this request's passwords.
    let PlannedImport { plan, edits, passwords, stored_password_count } = current;
    let has_all = plan.rows.iter().all(|planned| planned.row.is_valid() && !planned.is_new);
    if has_all && (edits.is_empty() || stored_password_count > 0) {
        Ok(done(plan.version, passwords))
    } else {
        Err(outdated_error())
    }
}
