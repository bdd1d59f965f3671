//! Fits the staff lists of other systems, such as `Name,Email,Role,Team`, to the fields of an agent. Pure. Only
//! a preview does this, so the admin sees every value that the import stores.

use std::collections::BTreeMap;

use holdfast_base::limits::AGENT_QUEUES_MAX;
use holdfast_base::types::AgentId;
use holdfast_config::center::{AGENT_NAME_RULE, Center};
use holdfast_spreadsheet::{Options, Row, Sheet, SheetColumn, header_key, shorten};
use holdfast_text::normalize::fold_name;

use super::plan::{PlannedRow, Warnings};

/// The mapping in which agents sign in with their email address, if the column "Name" holds people's names.
pub(super) fn email_sign_in_mapping(center: &Center, sheet: &Sheet, mut options: Options) -> Option<Options> {
    let mapped = |field| sheet.columns.iter().find(|column| column.field.as_deref() == Some(field));
    let is_detected = |column: &&SheetColumn| {
        !options.columns.keys().any(|letter| letter.eq_ignore_ascii_case(&column.letter))
    };
    let email = sheet
        .columns
        .iter()
        .filter(is_detected)
        .find(|column| column.field.is_none() && column.is_email())?;
    if let Some(name) = mapped("name") {
        let is_generic =
            matches!(header_key(&name.header).as_str(), "name" | "agentname" | "user" | "benutzer");
        let is_usable = |row: &&Row| {
            let name = AgentId(fold_name(row.get("name").unwrap_or_default()));
            center.agents.contains_key(&name)
                || (AGENT_NAME_RULE.allows(&name.0) && row.get("nick").is_some())
        };
        if !is_generic
            || !is_detected(&name)
            || 2 * sheet.rows.iter().filter(is_usable).count() >= sheet.rows.len()
        {
            return None;
        }
        let field = match ["nick", "first_name", "last_name"].map(|field| mapped(field).is_some()) {
            [true, ..] => "",
            [false, true, false] => "last_name",
            [false, ..] => "nick",
        };
        options.columns.insert(name.letter.clone(), field.to_owned());
    }
    options.columns.insert(email.letter.clone(), "name".to_owned());
    Some(options)
}

/// Skips the rows of new accounts that are inactive, and adds the display name, queues, unit and role that a new
/// agent's row leaves out. Returns warnings.
pub(super) fn fill_defaults(center: &Center, rows: &mut Vec<PlannedRow>, unit: &str) -> Vec<String> {
    let teams = teams(center);
    let mut warnings = Warnings::default();
    let is_new =
        |row: &Row| row.get("name").is_none_or(|name| !center.agents.contains_key(&AgentId(fold_name(name))));
    for PlannedRow { row, .. } in
        rows.extract_if(.., |planned| planned.row.is_inactive() && is_new(&planned.row))
    {
        let reason = "skipped, because the account is suspended or inactive; to create it anyway, ignore the status column";
        warnings.add(row.number, reason.to_owned());
    }
    for PlannedRow { row, .. } in rows {
        if row.get("name").is_none_or(|name| center.agents.contains_key(&AgentId(fold_name(name)))) {
            continue;
        }
        let mut units = Vec::new();
        let mut queues = Vec::new();
        let listed = row.get("teams").filter(|_| row.get("queues").is_none()).unwrap_or_default();
        let names = listed.split([',', ';', '|', '\n']).map(str::trim).filter(|name| !name.is_empty());
        for name in names.take(AGENT_QUEUES_MAX) {
            let Some(team) = teams.get(&header_key(name)) else {
                let name = shorten(name);
                warnings.add(
                    row.number,
                    format!("the team `{name}` is ignored; add a queue with that name first"),
                );
                continue;
            };
            units.extend(Some(team.unit).filter(|unit| !units.contains(unit)));
            queues.extend(team.queue.filter(|queue| !queues.contains(queue)));
        }
        let parts: Vec<&str> =
            ["first_name", "last_name"].into_iter().filter_map(|part| row.get(part)).collect();
        let defaults = [
            ("nick", parts.join(" ")),
            ("queues", queues.join(", ")),
            ("units", if units.is_empty() { unit.to_owned() } else { units.join(", ") }),
            ("roles", if row.get("role.bot") == Some("true") { "" } else { "agent" }.to_owned()),
        ];
        for (field, value) in defaults.into_iter().filter(|(_, value)| !value.is_empty()) {
            row.values.entry(field.to_owned()).or_insert(value);
        }
    }
    warnings.finish()
}

/// A queue with its unit, or only a unit.
#[derive(Clone, Copy)]
struct Team<'a> {
    unit: &'a str,
    queue: Option<&'a str>,
}

/// By header key. A queue's name takes precedence over a unit's, and both over a title that is unique.
fn teams(center: &Center) -> BTreeMap<String, Team<'_>> {
    let units =
        center.units.iter().map(|(name, unit)| (name, Some(&unit.title), Team { unit: name, queue: None }));
    let queues = center.queues.iter().map(|(name, queue)| {
        (name, queue.title.as_ref(), Team { unit: &queue.unit, queue: Some(name.as_str()) })
    });
    let mut names = BTreeMap::new();
    let mut titles = BTreeMap::new();
    for (name, title, team) in units.chain(queues) {
        names.insert(header_key(name), team);
        if let Some(title) = title {
            titles.entry(header_key(title)).and_modify(|known| *known = None).or_insert(Some(team));
        }
    }
    titles.into_iter().filter_map(|(title, team)| Some((title, team?))).chain(names).collect()
}
