//! Imports standard responses as one version of their document.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::http::HeaderMap;
use holdfast_base::limits::{NAME_CHARS, RESPONSES_BYTES};
use holdfast_base::text::normalize::{fold, lines};
use holdfast_config::center::Center;
use holdfast_config::center::flow::templates::{Budget, Variables, check_text};
use holdfast_outbound::json::errors::{Code, Problem};
use holdfast_shard_api::api::{ApplyError, Document};
use holdfast_spreadsheet::{Cause, Row, RowProblem};

use super::json::ImportResult;
use super::plan::{Plan, Planned, References, reject_duplicate_names};
use super::{Import, outdated};
use crate::policy::Roster;
use crate::responses::{Responses, Wording, edit_all, read_change};
use crate::staff::responses::base;

/// The plan, and the new document if it differs.
fn plan(
    center: &Center,
    document: &Document,
    existing: &Responses,
    mut rows: Vec<Planned>,
) -> (Plan, Option<String>) {
    reject_duplicate_names(&mut rows);
    let folded: BTreeMap<String, &String> = existing.keys().map(|name| (fold(name), name)).collect();
    let mut references = References::default();
    let mut edits = Vec::new();
    let mut bytes = 0;
    for planned in &mut rows {
        let Some(usable) = planned.row.usable() else { continue };
        let typed = planned.row.get("name").unwrap_or_default().to_owned();
        let known = folded.get(&fold(&typed)).filter(|_| !existing.contains_key(&typed));
        let name = known.map_or(typed, |name| (*name).clone());
        planned.is_new = !existing.contains_key(&name);
        let old = existing.get(&name).map(Wording::from).unwrap_or_default();
        let new = merge(planned, &usable, &old);
        for unit in new.units.iter().filter(|unit| !old.units.contains(unit)) {
            references.check(&mut planned.row, ("units", "unit"), unit, &center.units);
        }
        // Templates are slow to check, and too many of them are rejected anyway.
        if bytes <= RESPONSES_BYTES {
            check(planned, &name, &old, &new);
        }
        if planned.writes() {
            bytes += name.len() + new.text.values().map(String::len).sum::<usize>();
            edits.push((name, old, new));
        }
    }
    let mut plan = Plan { version: document.version, rows, ..Plan::default() };
    if edits.is_empty() {
        return (plan, None);
    }
    let edits = edits.iter().map(|(name, old, new)| (name.as_str(), old, Some(new)));
    let text = (bytes <= RESPONSES_BYTES).then(|| edit_all(&document.text, edits));
    plan.errors = match &text {
        Some(Some(text)) if text.len() <= RESPONSES_BYTES => {
            read_change("responses", text, existing).err().unwrap_or_default()
        }
        Some(None) => vec![
            "the stored responses cannot be parsed; replace them with `holdfast responses apply`".to_owned(),
        ],
        Some(Some(_)) | None => {
            vec![format!("all responses together must be at most {} MiB", RESPONSES_BYTES >> 20)]
        }
    };
    (plan, text.flatten())
}

fn text_field(language: &str) -> String {
    if language.is_empty() { "text".to_owned() } else { format!("text.{language}") }
}

/// The response with the row's values. Records what they change.
fn merge(planned: &mut Planned, row: &Row, old: &Wording) -> Wording {
    let mut new = old.clone();
    let texts = row.get("text").map(|text| ("", text)).into_iter().chain(row.family("text."));
    new.text.extend(texts.map(|(language, text)| (language.to_owned(), lines(text).into_owned())));
    new.shortcut = row.get("shortcut").map(str::to_owned).or(new.shortcut);
    new.category = row.get("category").map(str::to_owned).or(new.category);
    new.units = row.list("units").unwrap_or(new.units);
    let fields = [
        ("shortcut", new.shortcut != old.shortcut),
        ("category", new.category != old.category),
        ("units", new.units != old.units),
    ];
    let fields = fields.into_iter().filter(|(_, differs)| *differs).map(|(field, _)| field.to_owned());
    let languages = new.text.iter().filter(|(language, text)| old.text.get(*language) != Some(text));
    if !planned.is_new {
        planned.changed = fields.chain(languages.map(|(language, _)| text_field(language))).collect();
    }
    new
}

fn check(planned: &mut Planned, name: &str, old: &Wording, new: &Wording) {
    if name.chars().count() > NAME_CHARS {
        planned.reject(Some("name"), format!("must have at most {NAME_CHARS} characters"));
    }
    if new.shortcut.as_ref().is_some_and(|shortcut| shortcut.contains(char::is_whitespace)) {
        planned.reject(Some("shortcut"), "must be one word".to_owned());
    }
    if new.text.is_empty() && !planned.row.values.keys().any(|field| field.starts_with("text")) {
        planned.row.reject(RowProblem::new(Some("text"), Cause::Required, ""));
    }
    for (language, text) in new.text.iter().filter(|(language, text)| old.text.get(*language) != Some(text)) {
        if let Err(error) = check_text(text, Variables::Response, &mut Budget::default()) {
            planned.reject(Some(&text_field(language)), error.to_string());
        }
    }
}

async fn plan_on(
    import: &Import,
    document: Arc<Document>,
    rows: Vec<Planned>,
) -> Result<(Plan, Option<String>), Problem> {
    let shared = import.shared.clone();
    import.compute(move || plan(&shared.center(), &document, &shared.responses.of(&document).1, rows)).await
}

pub(super) async fn preview(import: &Import, rows: Vec<Planned>) -> Result<Plan, Problem> {
    Ok(plan_on(import, import.router.responses(), rows).await?.0)
}

pub(super) async fn apply(
    import: &Import,
    rows: Vec<Row>,
    headers: &HeaderMap,
) -> Result<ImportResult, Problem> {
    let planned = || rows.iter().cloned().map(Planned::new).collect();
    let done =
        |version| ImportResult { version: Some(version), imported: rows.len(), ..ImportResult::default() };
    let stored = async {
        let (plan, text) =
            plan_on(import, base(&Roster::new(&import.router), headers).await?, planned()).await?;
        plan.require_valid()?;
        let Some(text) = text else { return Ok(plan.version) };
        let event = import.caller.event("response_import").object(format!("version {}", plan.version + 1));
        let store = async { import.router.apply_responses(plan.version, text).await.map_err(problem) };
        import.shared.audit_change(event.detail(plan.summary()), store).await
    };
    match stored.await {
        // A retry finds a newer version that has all of its rows.
        Err(Problem { code: Code::VersionConflict, .. }) => {
            match plan_on(import, import.router.responses(), planned()).await? {
                (plan, None) => plan.require_valid().map(|()| done(plan.version)),
                (_, Some(_)) => Err(outdated()),
            }
        }
        result => result.map(done),
    }
}

fn problem(error: ApplyError) -> Problem {
    match error {
        ApplyError::Conflict { .. } => outdated(),
        ApplyError::Invalid(findings) => Problem::field(Code::Malformed, "rows", findings.join("\n")),
        ApplyError::Request(error) => error.into(),
    }
}
