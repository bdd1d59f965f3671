//! Spreadsheet import. A preview reads a file and stores nothing; the client then posts the rows that it
//! wants. Both steps plan the rows with the same function, so the second trusts nothing from the first.

mod agent_layout;
mod agent_rows;
mod agents;
mod contacts;
mod identifiers;
mod json;
mod plan;
mod responses;

use std::sync::Arc;

use axum::Json;
use axum::extract::{FromRequestParts, RawPathParams};
use axum::http::HeaderMap;
use axum::http::request::Parts;
use axum::response::Response;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::{Center, find_by_typed_name};
use holdfast_shard_api::StaffRouter;
use holdfast_spreadsheet::{Encoding, FILE_BYTES_MAX, Kind, Options, ROWS_MAX, Row, Sheet, SheetError};

use self::json::{ImportPasswords, ImportPreview, ImportRequest, ImportResult};
use self::plan::{Plan, PlannedRow};
use super::{IdempotencyKey, RawBody};
use crate::http::download::json_response;
use crate::http::json_limits::JsonLimits;
use crate::http::limiter::{IMPORT_LIMITER, LARGE_IMPORT_LIMITER, LimiterPermit};
use crate::http::{Params, body};
use crate::policy::{AdminAccess, ApiState, Staff};
use crate::resource::{Binary, Routes, handlers};
use crate::routes::staff::contacts::profile::if_match;

/// The largest body of rows. It leaves room for the largest configuration as JSON.
const ROWS_BODY_BYTES_MAX: usize = 16 << 20;
const KINDS: [(&str, Kind); 3] =
    [("agents", Kind::Agents), ("contacts", Kind::Contacts), ("responses", Kind::Responses)];
const PASSWORDS: [(&str, ImportPasswords); 3] = [
    ("temporary", ImportPasswords::Temporary),
    ("single_sign_on", ImportPasswords::SingleSignOn),
    ("reset", ImportPasswords::Reset),
];

/// A larger body is a large import, because rows take up to 200 times the memory of their file.
const SMALL_IMPORT_BYTES_MAX: usize = 256 << 10;

pub(super) fn routes() -> Routes {
    handlers![preview_import, apply_import]
}

/// One request.
struct Import {
    state: Arc<ApiState>,
    router: Arc<dyn StaffRouter>,
    caller: Staff,
    kind: Kind,
    permit: Option<LimiterPermit>,
}

impl FromRequestParts<Arc<ApiState>> for Import {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        let caller = Staff::from_request_parts(parts, state).await?;
        let path = RawPathParams::from_request_parts(parts, state).await.ok();
        let kind =
            path.and_then(|path| KINDS.into_iter().find(|(name, _)| path.iter().any(|(_, it)| it == *name)));
        let unknown =
            || Problem::malformed("kind", "The kind of import must be agents, contacts or responses.");
        let (_, kind) = kind.ok_or_else(unknown)?;
        let AdminAccess(router) = AdminAccess::from_request_parts(parts, state).await?;
        Ok(Self { state: state.clone(), router, caller, kind, permit: None })
    }
}

impl Import {
    /// The budget for request bodies bounds the imports that wait.
    async fn admit(&mut self, body: &[u8]) -> Result<LimiterPermit, Problem> {
        // A workbook is a ZIP file, so even a small one can have many rows.
        let is_large = body.len() > SMALL_IMPORT_BYTES_MAX || body.starts_with(b"PK");
        let limiter = if is_large { &LARGE_IMPORT_LIMITER } else { &IMPORT_LIMITER };
        let permit = limiter.admit(&*self.state.runtime).await?;
        Ok(self.permit.insert(permit).clone())
    }

    /// Runs on another thread, and keeps the permit even if the client disconnects.
    async fn run_blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        let permit = self.permit.clone();
        self.state.run_blocking(move || (work(), permit).0).await
    }

    /// The unit that `chosen` names, or else the caller's home unit.
    fn resolve_unit(&self, center: &Center, chosen: Option<&str>) -> Result<String, Problem> {
        let name = chosen.or(self.caller.units().first().map(String::as_str)).unwrap_or_default();
        let unknown = || Problem::field(Code::MalformedQuery, "unit", "`unit` must name a configured unit.");
        find_by_typed_name(&center.units, name).map(|(name, _)| name.clone()).ok_or_else(unknown)
    }
}

fn file_problem(error: &SheetError) -> Problem {
    let detail = format!("Cannot import the file: {error}.");
    match error {
        SheetError::UnknownEncoding(_) => Problem::field(Code::MalformedQuery, "encoding", detail),
        SheetError::UnknownSheet { .. } => Problem::field(Code::MalformedQuery, "sheet", detail),
        SheetError::UnknownColumn(_) | SheetError::UnknownField { .. } => {
            Problem::field(Code::MalformedQuery, "column.KEY", detail)
        }
        _ => Problem::field(Code::Malformed, "body", detail),
    }
}

/// Preview a spreadsheet import
///
/// The body is a CSV or `.xlsx` file of at most 10 MiB and 50,000 rows; `kind` is `agents`, `contacts` or
/// `responses`. `sheet` names the sheet of a workbook, and defaults to the one whose header fits best.
/// Nothing is stored. `encoding` replaces the detected encoding, unless the file has a byte order mark.
/// `column.C=nick` maps column C to a field, and `column.C=` ignores it. `unit` defaults to the caller's first.
#[utoipa::path(post, path = "/v1/admin/import/{kind}/preview", tag = "admin",
    request_body(content = inline(Binary), content_type = "text/csv"),
    params(("kind" = String, Path), ("encoding" = Option<String>, Query), ("column.KEY" = Option<String>, Query),
        ("unit" = Option<String>, Query), ("passwords" = Option<ImportPasswords>, Query),
        ("sheet" = Option<String>, Query)),
    responses((status = 200, body = ImportPreview),
        (status = 422, description = "malformed_field")))]
async fn preview_import(
    mut import: Import,
    params: Params,
    RawBody(file): RawBody<FILE_BYTES_MAX>,
) -> Result<Response, Problem> {
    let center = import.state.center();
    let kind = import.kind;
    let unit = import.resolve_unit(&center, params.text("unit"))?;
    let passwords = params.choice("passwords", &PASSWORDS)?.unwrap_or_default();
    let encoding =
        params.text("encoding").map(Encoding::named).transpose().map_err(|error| file_problem(&error))?;
    let columns = params
        .with_prefix("column.")
        .map(|(letter, field)| (letter.to_owned(), field.form_decoded.trim().to_owned()))
        .collect();
    let permit = import.admit(&file).await?;
    let options = Options { encoding, country: center.contact_rules().phone_region.clone(), columns };
    let known = center.clone();
    let chosen = params.form_text("sheet").map(str::to_owned);
    let read = move || {
        let read =
            |options: &Options| holdfast_spreadsheet::read_sheet(&file, kind, options, chosen.as_deref());
        let sheet = read(&options)?;
        match (kind == Kind::Agents)
            .then(|| agent_layout::email_sign_in_mapping(&known, &sheet, options))
            .flatten()
        {
            Some(options) => read(&options),
            None => Ok(sheet),
        }
    };
    let mut sheet = import.run_blocking(read).await?.map_err(|error| file_problem(&error))?;
    let rows = sheet.rows.drain(..).map(PlannedRow::new).collect();
    let plan = match kind {
        Kind::Agents => agents::preview(&import, rows, &unit, passwords).await?,
        Kind::Contacts => {
            contacts::preview(&import, rows, unit.as_str(), params.text("unit").is_some()).await?
        }
        Kind::Responses => responses::preview(&import, rows).await?,
    };
    let body = permit.stream(&import.state.runtime, move |writer| {
        Ok(serde_json::to_writer(writer, &to_preview(kind, sheet, plan, &center, unit))?)
    });
    body.await.map(json_response)
}

fn to_preview(kind: Kind, sheet: Sheet, plan: Plan, center: &Center, unit: String) -> ImportPreview {
    ImportPreview {
        version: plan.version,
        encoding: sheet.encoding.name(),
        encoding_guessed: sheet.is_encoding_guessed,
        samples: sheet.encoding_samples,
        separator: sheet.separator.to_string(),
        sheet: sheet.sheet_name,
        sheets: sheet.sheet_names,
        header_row: sheet.header_row,
        fields: kind.field_names().collect(),
        unit,
        units: center.real_units(),
        single_sign_on: !center.sign_in.is_empty(),
        counts: plan.counts(),
        errors: sheet.mapping_error.into_iter().chain(plan.errors).collect(),
        warnings: sheet.warning.into_iter().chain(plan.warnings).collect(),
        rows: plan.rows.into_iter().map(|planned| planned.into_json(&sheet.columns)).collect(),
        columns: sheet.columns,
    }
}

/// Import the rows of a preview
///
/// An invalid row rejects the whole request; leave it out to skip it. Agents become one version of the
/// configuration, and responses one version of the responses; both need the preview's `version` in `If-Match`.
/// Contacts are sent in batches of at most 500 rows, each with a key of its own.
#[utoipa::path(post, path = "/v1/admin/import/{kind}/apply", tag = "admin", request_body = ImportRequest,
    params(("kind" = String, Path), ("If-Match" = Option<String>, Header), IdempotencyKey),
    responses((status = 200, body = ImportResult), (status = 409, description = "config_read_only"),
        (status = 412, description = "version_conflict"), (status = 422, description = "malformed_field"),
        (status = 503, description = "unknown: retry with the same key")))]
async fn apply_import(
    mut import: Import,
    IdempotencyKey(key): IdempotencyKey,
    headers: HeaderMap,
    RawBody(bytes): RawBody<ROWS_BODY_BYTES_MAX>,
) -> Result<Json<ImportResult>, Problem> {
    let kind = import.kind;
    let is_json = body::is_json(&headers);
    import.admit(&bytes).await?;
    let (rows, passwords) = import.run_blocking(move || read_rows(kind, &bytes, is_json)).await??;
    let result = match kind {
        Kind::Agents => {
            let base = if_match(&headers).ok_or(Code::IfMatchRequired)?;
            agents::apply(&import, agents::ImportRequest { rows, passwords, base_version: base, key }).await
        }
        Kind::Contacts => contacts::apply(&import, rows, &key).await,
        Kind::Responses => responses::apply(&import, rows, &headers).await,
    };
    result.map(Json)
}

fn read_rows(kind: Kind, bytes: &[u8], is_json: bool) -> Result<(Vec<Row>, ImportPasswords), Problem> {
    let limit = if kind == Kind::Contacts { contacts::BATCH_ROWS_MAX } else { ROWS_MAX };
    let too_many = || {
        let detail = format!("`rows` must have at most {limit} rows of a preview; send several requests.");
        Problem { detail: detail.into(), ..Problem::too_large("rows", limit as u64) }
    };
    let limits = if kind == Kind::Contacts { contacts::BATCH_JSON_LIMITS } else { JsonLimits::DEFAULT };
    let ImportRequest { rows, passwords } = body::decode(bytes, is_json, limits)
        .map_err(|problem| if problem.code == Code::TooLarge { too_many() } else { problem })?;
    if rows.len() > limit {
        return Err(too_many());
    }
    Ok((rows.into_iter().map(|row| Row::new(kind, row.row, row.values)).collect(), passwords))
}

fn outdated_error() -> Problem {
    let detail = "Somebody has made a change since the preview. Preview the file again.";
    Problem { detail: detail.into(), ..Code::VersionConflict.into() }
}
