//! `/v1/admin/records`: the routes behind `holdfast records`. Only the ops listener serves them.

mod files;

use std::sync::Arc;

use axum::Json;
use axum::extract::Path;
use axum::http::StatusCode;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_audit::{Class, Event, Outcome};
use holdfast_import_export::api::{
    Action, BATCH_BODY_BYTES_MAX, BATCH_ENTRIES_MAX, Batch, BatchResults, ExportPage, NewRecordsRun,
    RecordsRun, RecordsRunEnd,
};
use holdfast_import_export::archive::Filter;
use holdfast_import_export::entry::Section;
use holdfast_import_export::server::{FileStore, Options, RecordsService};
use holdfast_shard_api::StaffRouter;

use super::LargeBody;
use crate::http::params::{BOOL_VALUES, choice};
use crate::http::{Body, Params};
use crate::policy::{AdminAccess, ApiState, Staff};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![start_records_run, finish_records_run, export_records, import_records].merge(files::routes())
}

fn records_service(state: &ApiState, router: &Arc<dyn StaffRouter>) -> Result<RecordsService, Problem> {
    let files = state.files.clone().map(|files| Box::new(files) as Box<dyn FileStore>);
    Ok(RecordsService::new(router.clone(), files))
}

/// The action of the request's run, which must be one of `allowed`.
fn action_of_run(
    records: &RecordsService,
    caller: &Staff,
    params: &Params,
    allowed: &[Action],
) -> Result<Action, Problem> {
    let action = params.text("run").and_then(|run| records.action_of(&caller.audit_name(), run));
    action.filter(|action| allowed.contains(action)).ok_or_else(|| {
        let detail = "`run` must be a run of the caller for this action, from `POST /v1/admin/records/runs`";
        Problem::field(Code::MalformedQuery, "run", detail)
    })
}

/// The object is the run's start time, which its two entries share.
fn audit_event(caller: &Staff, action: Action, run: &str) -> Event {
    let name = match action {
        Action::Export => "records_export",
        Action::Import => "records_import",
        Action::Compare => "records_compare",
    };
    caller.audit_event(name).object(format!("run:{}", run.split('.').next().unwrap_or_default()))
}

/// Start an export, import or comparison
///
/// The audit log records the run, and every other request names it. A retry starts another run.
#[utoipa::path(post, path = "/v1/admin/records/runs", tag = "admin", request_body = NewRecordsRun,
    responses((status = 200, body = RecordsRun), (status = 409, description = "backfill_running")))]
async fn start_records_run(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    Body(NewRecordsRun { action }): Body<NewRecordsRun>,
) -> Result<Json<RecordsRun>, Problem> {
    let run = records_service(&state, &router)?.start_run(&caller.audit_name(), action).await?;
    let event = audit_event(&caller, action, &run.run).detail("started");
    state.audit_change(event, async { Ok(Json(run)) }).await
}

/// Record the totals of a run in the audit log
#[utoipa::path(post, path = "/v1/admin/records/runs/finish", tag = "admin", request_body = RecordsRunEnd,
    params(("run" = String, Query)),
    responses((status = 204)))]
async fn finish_records_run(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    params: Params,
    Body(RecordsRunEnd { entries, problems }): Body<RecordsRunEnd>,
) -> Result<StatusCode, Problem> {
    let all = [Action::Export, Action::Import, Action::Compare];
    let action = action_of_run(&records_service(&state, &router)?, &caller, &params, &all)?;
    let event = audit_event(&caller, action, params.text("run").unwrap_or_default());
    let event = event.detail(format!("finished with {entries} entries and {problems} problems"));
    state.audit_entry(Class::Change, &event, Outcome::Done);
    Ok(StatusCode::NO_CONTENT)
}

/// Export one page of a section
///
/// The sections are `holds`, `accounts`, `contacts`, `items`, `conversations`, `agent-days`, `erasures` and
/// `audit`. `service`, `from` and `to` select conversations by their start, in milliseconds since 1970; `to` is
/// exclusive.
#[utoipa::path(get, path = "/v1/admin/records/sections/{section}", tag = "admin",
    params(("section" = String, Path), ("run" = String, Query), ("cursor" = Option<String>, Query),
        ("from" = Option<u64>, Query), ("to" = Option<u64>, Query), ("service" = Option<String>, Query)),
    responses((status = 200, body = ExportPage)))]
async fn export_records(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    Path(section): Path<String>,
    params: Params,
) -> Result<Json<ExportPage>, Problem> {
    let records = records_service(&state, &router)?;
    action_of_run(&records, &caller, &params, &[Action::Export])?;
    let section = choice("section", &section, &Section::ALL.map(|section| (section.name(), section)))?;
    let service = params.form_text("service").map(str::to_owned);
    let filter = Filter { from: params.number("from")?, to: params.number("to")?, service };
    Ok(Json(records.export(section, &filter, params.text("cursor")).await?))
}

/// Import or compare a batch of entries
///
/// In a run of the action `compare`, nothing is stored. `mask=true` applies the masking rules of each
/// conversation's service. After a 503, send the batch again.
#[utoipa::path(post, path = "/v1/admin/records/entries", tag = "admin", request_body = Batch,
    params(("run" = String, Query), ("mask" = Option<bool>, Query)),
    responses((status = 200, body = BatchResults)))]
async fn import_records(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    params: Params,
    LargeBody(Batch { entries }): LargeBody<Batch, BATCH_BODY_BYTES_MAX>,
) -> Result<Json<BatchResults>, Problem> {
    let records = records_service(&state, &router)?;
    let action = action_of_run(&records, &caller, &params, &[Action::Import, Action::Compare])?;
    if entries.len() > BATCH_ENTRIES_MAX {
        return Err(Problem::too_large("entries", BATCH_ENTRIES_MAX as u64));
    }
    let options = Options {
        dry_run: action == Action::Compare,
        mask: params.choice("mask", &BOOL_VALUES)? == Some(true),
    };
    Ok(Json(BatchResults { results: records.import(&entries, options).await? }))
}
