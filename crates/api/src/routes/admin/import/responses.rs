//! Imports standard responses as one version of their document.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::http::HeaderMap;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::{NAME_CHARS, RESPONSES_BYTES};
use holdfast_base::types::AgentId;
use holdfast_config::center::Center;
use holdfast_config::center::flow::templates::{FuelBudget, TemplateKind, check_text};
use holdfast_shard_api::{ApplyError, VersionedText};
use holdfast_spreadsheet::{Cause, Row, RowProblem};
use holdfast_text::normalize::{fold_name, multiline};

use super::json::ImportResult;
use super::plan::{Plan, PlannedRow, ReferenceChecker, reject_duplicate_names};
use super::{Import, outdated_error};
use crate::policy::Roster;
use crate::responses::{Effects, ResponseEnding, Responses, Wording, edit_all, read_change, set_effects};
use crate::routes::staff::responses::base_document;

/// The plan, and the new document if it differs.
fn plan(
    center: &Center,
    document: &VersionedText,
    existing: &Responses,
    mut rows: Vec<PlannedRow>,
) -> (Plan, Option<String>) {
    reject_duplicate_names(&mut rows);
    let folded: BTreeMap<String, &String> = existing.keys().map(|name| (fold_name(name), name)).collect();
    let mut references = ReferenceChecker::default();
    let mut edits = Vec::new();
    let mut bytes = 0;
    for planned in &mut rows {
        let Some(usable) = planned.row.valid_part() else { continue };
        let typed = planned.row.get("name").unwrap_or_default().to_owned();
        let known = folded.get(&fold_name(&typed)).filter(|_| !existing.contains_key(&typed));
        let name = known.map_or(typed, |name| (*name).clone());
        planned.is_new = !existing.contains_key(&name);
        let old = existing.get(&name).map(Wording::from).unwrap_or_default();
        let new = merge_wording(planned, &usable, &old);
        for unit in new.units.iter().filter(|unit| !old.units.contains(unit)) {
            references.check(&mut planned.row, "units", "unit", unit, &center.units);
        }
        let old_effects = existing.get(&name).map(|response| response.effects.clone()).unwrap_or_default();
        let effects = merge_effects(planned, &usable, &old_effects);
        check_names(&mut planned.row, &usable, center, &mut references);
        let has_text =
            !new.text.is_empty() || planned.row.values.keys().any(|field| field.starts_with("text"));
        if !has_text && effects.is_empty() {
            planned.row.add_problem(RowProblem::new(Some("text"), Cause::Required, ""));
        }
        // Templates are slow to check, and too many of them are rejected anyway.
        if bytes <= RESPONSES_BYTES {
            check_wording(planned, &name, &old, &new);
        }
        if planned.is_write() {
            bytes += name.len() + new.text.values().map(String::len).sum::<usize>();
            edits.push((name, old, new, effects));
        }
    }
    let mut plan = Plan { version: document.version, rows, ..Plan::default() };
    if edits.is_empty() {
        return (plan, None);
    }
    let wordings = edits.iter().map(|(name, old, new, _)| (name.as_str(), old, Some(new)));
    let effects = edits.iter().map(|(name, _, _, effects)| (name.as_str(), effects));
    let text = (bytes <= RESPONSES_BYTES).then(|| set_effects(&edit_all(&document.text, wordings)?, effects));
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
fn merge_wording(planned: &mut PlannedRow, row: &Row, old: &Wording) -> Wording {
    let mut new = old.clone();
    let texts = row.get("text").map(|text| ("", text)).into_iter().chain(row.family("text."));
    new.text.extend(texts.map(|(language, text)| (language.to_owned(), multiline(text).into_owned())));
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
        planned.changed_fields = fields.chain(languages.map(|(language, _)| text_field(language))).collect();
    }
    new
}

/// Like [`merge_wording`], for the effects.
fn merge_effects(planned: &mut PlannedRow, row: &Row, old: &Effects) -> Effects {
    let mut new = old.clone();
    new.add_tags = row.list("add_tags").unwrap_or(new.add_tags);
    new.remove_tags = row.list("remove_tags").unwrap_or(new.remove_tags);
    let [queue, agent] = ["assign_queue", "assign_agent"].map(|field| row.get(field).map(str::to_owned));
    if queue.is_some() || agent.is_some() {
        (new.queue, new.agent) = (queue, agent);
    }
    if let Some(typed) = row.get("then") {
        let endings = [ResponseEnding::Complete, ResponseEnding::Snooze];
        match endings.into_iter().find(|ending| ending.name().eq_ignore_ascii_case(typed)) {
            Some(ending) => new.then = Some(ending),
            None => planned.reject(Some("then"), "must be `complete` or `snooze`".to_owned()),
        }
    }
    let kept = old.snooze_hours.filter(|_| new.then == old.then);
    new.snooze_hours = row.get("snooze_hours").and_then(|hours| hours.parse().ok()).or(kept);
    if let Err(reason) = new.check() {
        planned.reject(None, reason);
    }
    let fields = [
        ("add_tags", new.add_tags != old.add_tags),
        ("remove_tags", new.remove_tags != old.remove_tags),
        ("assign_queue", new.queue != old.queue),
        ("assign_agent", new.agent != old.agent),
        ("then", new.then != old.then),
        ("snooze_hours", new.snooze_hours != old.snooze_hours),
    ];
    if !planned.is_new {
        planned
            .changed_fields
            .extend(fields.into_iter().filter(|(_, differs)| *differs).map(|(field, _)| field.to_owned()));
    }
    new
}

/// Rejects the tags, queue and agent of a row that the configuration does not define.
fn check_names(row: &mut Row, usable: &Row, center: &Center, references: &mut ReferenceChecker) {
    for field in ["add_tags", "remove_tags"] {
        for tag in usable.list(field).unwrap_or_default() {
            references.check(row, field, "tag", &tag, &center.tags);
        }
    }
    if let Some(queue) = usable.get("assign_queue") {
        references.check(row, "assign_queue", "queue", queue, &center.queues);
    }
    let is_unknown = |agent: &&str| !center.agents.contains_key(&AgentId((*agent).to_owned()));
    if let Some(agent) = usable.get("assign_agent").filter(is_unknown) {
        row.add_problem(RowProblem::new(Some("assign_agent"), Cause::UnknownName, agent));
    }
}

fn check_wording(planned: &mut PlannedRow, name: &str, old: &Wording, new: &Wording) {
    if name.chars().count() > NAME_CHARS {
        planned.reject(Some("name"), format!("must have at most {NAME_CHARS} characters"));
    }
    if new.shortcut.as_ref().is_some_and(|shortcut| shortcut.contains(char::is_whitespace)) {
        planned.reject(Some("shortcut"), "must be one word".to_owned());
    }
    for (language, text) in new.text.iter().filter(|(language, text)| old.text.get(*language) != Some(text)) {
        if let Err(error) = check_text(text, TemplateKind::StandardResponse, &mut FuelBudget::default()) {
            planned.reject(Some(&text_field(language)), error.to_string());
        }
    }
}

async fn plan_on(
    import: &Import,
    document: Arc<VersionedText>,
    rows: Vec<PlannedRow>,
) -> Result<(Plan, Option<String>), Problem> {
    let state = import.state.clone();
    import
        .run_blocking(move || {
            plan(&state.center(), &document, &state.responses.get_or_parse(&document).1, rows)
        })
        .await
}

pub(super) async fn preview(import: &Import, rows: Vec<PlannedRow>) -> Result<Plan, Problem> {
    Ok(plan_on(import, import.router.standard_responses(), rows).await?.0)
}

pub(super) async fn apply(
    import: &Import,
    rows: Vec<Row>,
    headers: &HeaderMap,
) -> Result<ImportResult, Problem> {
    let planned = || rows.iter().cloned().map(PlannedRow::new).collect();
    let done =
        |version| ImportResult { version: Some(version), imported: rows.len(), ..ImportResult::default() };
    let stored = async {
        let (plan, text) =
            plan_on(import, base_document(&Roster::new(&import.router), headers).await?, planned()).await?;
        plan.require_valid()?;
        let Some(text) = text else { return Ok(plan.version) };
        let event =
            import.caller.audit_event("response_import").object(format!("version {}", plan.version + 1));
        let store = async { import.router.apply_responses(plan.version, text).await.map_err(apply_problem) };
        import.state.audit_change(event.detail(plan.summary()), store).await
    };
    match stored.await {
        // A retry finds a newer version that has all of its rows.
        Err(Problem { code: Code::VersionConflict, .. }) => {
            match plan_on(import, import.router.standard_responses(), planned()).await? {
                (plan, None) => plan.require_valid().map(|()| done(plan.version)),
                (_, Some(_)) => Err(outdated_error()),
            }
        }
        result => result.map(done),
    }
}

fn apply_problem(error: ApplyError) -> Problem {
    match error {
        ApplyError::Conflict { .. } => outdated_error(),
        ApplyError::Invalid(_) | ApplyError::NeedsForce { .. } => {
            Problem::field(Code::Malformed, "rows", error.to_string())
        }
        ApplyError::Request(error) => error.into(),
    }
}
