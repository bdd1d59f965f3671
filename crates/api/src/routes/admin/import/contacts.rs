//! Imports contacts. The contact directory checks each row again under its locks when it stores the row.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use futures_util::stream::{self, StreamExt as _, TryStreamExt as _};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{ContactId, MessageId};
use holdfast_config::center::Center;
use holdfast_domain::contact::{
    Change, ChangeRequest, Contact, ContactError, ContactRow, Identifier, IdentifierKind, NAME_ATTRIBUTE,
    is_placeholder, limits,
};
use holdfast_shard_api::contacts::DirectoryError;
use holdfast_spreadsheet::{Cause, Row, RowProblem, split_addresses};
use holdfast_text::normalize::fold_name;

use super::json::ImportResult;
use super::plan::{Plan, PlannedRow, ReferenceChecker, Warnings, reject_pair};
use super::{Import, identifiers};
use crate::http::json_limits::JsonLimits;
use crate::policy::audit::outcome_of;
use crate::policy::privacy;
use crate::routes::admin::unavailable;
use crate::routes::staff::contacts::input::Sanitizer;

pub(super) const BATCH_ROWS_MAX: usize = 500;
/// JSON limits that allow a full batch of rows and the other fields of a preview.
pub(super) const BATCH_JSON_LIMITS: JsonLimits =
    JsonLimits { containers: 20 * BATCH_ROWS_MAX, values: 200 * BATCH_ROWS_MAX };
/// The most rows that are looked up or written concurrently. The limit leaves most of the contact directory's
/// capacity to live conversations.
const CONCURRENT_ROWS: usize = 32;

/// The plan with all rows, and the index and contact data of each valid row.
type CheckedRows = (Plan, Vec<(usize, ContactRow)>);

fn check_without_reads(center: &Center, mut rows: Vec<PlannedRow>, default_unit: &str) -> CheckedRows {
    let units: Vec<String> = center.units.keys().cloned().collect();
    let mut sanitizers = BTreeMap::new();
    let mut references = ReferenceChecker::default();
    let mut contacts = Vec::new();
    let mut warnings = Warnings::default();
    let order = &center.contact_rules().identify;
    for (index, planned) in rows.iter_mut().enumerate() {
        let Some(usable) = planned.row.valid_part() else { continue };
        let unit = usable.get("unit").map_or_else(|| default_unit.to_owned(), fold_name);
        references.check(&mut planned.row, "unit", "unit", &unit, &center.units);
        let own = units.binary_search(&unit).map_or(&units[..0], |position| &units[position..=position]);
        let sanitizer = sanitizers.entry(own).or_insert_with(|| Sanitizer::new(center, own));
        let mut identifiers =
            identifiers::read_identifiers(sanitizer, &usable, &mut planned.row, &mut warnings);
        identifiers.sort_by_key(|identifier| {
            order.iter().position(|kind| IdentifierKind::from(*kind) == identifier.kind)
        });
        let contact = sanitizer.attributes("attributes", Some(attributes(&usable))).and_then(|attributes| {
            let contact = ContactRow { identifiers, attributes, unit };
            contact.create_contact(ContactId([0; 16])).map(|_| contact)
        });
        match contact {
            Ok(contact) => contacts.extend(planned.row.is_valid().then_some((index, contact))),
            Err(error) => reject(planned, &error),
        }
    }
    identifiers::warn_of_shared_numbers(&rows, &contacts, &mut warnings);
    identifiers::drop_shared_addresses(&mut rows, &mut contacts, &mut warnings);
    reject_same_person(&mut rows, &contacts);
    contacts.retain(|(index, _)| rows[*index].row.is_valid());
    (Plan { version: center.version, rows, warnings: warnings.finish(), errors: Vec::new() }, contacts)
}

/// The person's name in a row. `display_name` is the last resort, because address books also put "Lind, Ada"
/// or an email address there.
fn person_name(row: &Row) -> Option<String> {
    let middle = row.get("middle_name").filter(|name| !is_placeholder(name));
    // Many placeholders, such as `Nan` and `Null`, are also names.
    let part = |field: &str| {
        row.get(field).filter(|name| {
            !is_placeholder(name) || name.starts_with(char::is_alphabetic) && !name.contains('/')
        })
    };
    let parts: Vec<&str> = [part("first_name"), middle, part("last_name")].into_iter().flatten().collect();
    let joined = (!parts.is_empty()).then(|| parts.join(" "));
    part("name").or(joined.as_deref()).or(part("display_name")).map(str::to_owned)
}

/// A row without a person's name is named after its company.
fn attributes(row: &Row) -> BTreeMap<String, String> {
    let person = person_name(row);
    let company = row.get("company").filter(|name| !is_placeholder(name));
    let named = |name| (NAME_ATTRIBUTE, name);
    let all =
        company.map(named).into_iter().chain(row.family("attribute.")).chain(person.as_deref().map(named));
    all.map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
}

/// Rejects pairs of rows that describe the same person: rows in the same unit that share an identifier,
/// unless a stronger identifier distinguishes them.
fn reject_same_person(rows: &mut [PlannedRow], contacts: &[(usize, ContactRow)]) {
    let mut holders: HashMap<_, Vec<&(usize, ContactRow)>> = HashMap::new();
    for entry @ (index, contact) in contacts {
        for (rank, shared) in contact.identifiers.iter().enumerate() {
            let stronger = || contact.identifiers[..rank].iter().filter(|own| own.kind != shared.kind);
            let differs = |own: &Identifier, other: &ContactRow| {
                other.identifiers.iter().any(|theirs| theirs.kind == own.kind)
                    && !other.identifiers.contains(own)
            };
            let earlier =
                holders.entry((contact.unit.as_str(), shared.kind.name(), &shared.value)).or_default();
            if let Some((other, _)) =
                earlier.iter().find(|(_, other)| !stronger().any(|own| differs(own, other)))
            {
                reject_pair(rows, None, [*other, *index]);
            }
            earlier.extend((earlier.len() < limits::CANDIDATES_MAX).then_some(entry));
        }
    }
}

fn reject(planned: &mut PlannedRow, error: &ContactError) {
    match error {
        ContactError::Ambiguous => planned.row.add_problem(RowProblem::new(None, Cause::SeveralContacts, "")),
        ContactError::TooLarge { field: "attributes" | "set", .. } => {
            let count = limits::ATTRIBUTES_MAX;
            let kib = limits::ATTRIBUTE_BYTES_MAX >> 10;
            planned.reject(
                None,
                format!("a contact can have at most {count} attributes, of {kib} KiB together"),
            );
        }
        ContactError::TooLarge { .. } => {
            planned.reject(None, identifiers::too_many_message());
        }
        other => planned.reject(None, other.to_string()),
    }
}

/// Compares a row with the contacts that hold its identifiers, and returns the one that it describes.
fn match_contact(
    planned: &mut PlannedRow,
    mut row: ContactRow,
    holders: &[Contact],
    center: &Center,
    is_unit_chosen: bool,
) -> Result<Option<ContactId>, ContactError> {
    let has_unit = planned.row.get("unit").is_some();
    let mut found =
        if has_unit || is_unit_chosen { row.find_in_unit(center, holders) } else { row.find(holders) }?;
    // The default unit applies only to new contacts. An existing contact must not become visible in that
    // unit.
    if let Some(contact) =
        found.filter(|contact| !has_unit && !contact.is_visible_in(std::slice::from_ref(&row.unit)))
    {
        match contact.survivor().units.iter().find(|unit| center.units.contains_key(*unit)) {
            Some(own) => row.unit.clone_from(own),
            // Its units were removed, so the directory will match the row in the default unit.
            None => found = row.find_in_unit(center, holders)?,
        }
    }
    planned.row.values.insert("unit".to_owned(), row.unit.clone());
    planned.is_new = found.is_none();
    let Some(contact) = found else { return Ok(None) };
    // A company name never replaces the name of an existing contact.
    if !contact.names().is_empty()
        && planned.row.values.remove("company").is_some()
        && !attributes(&planned.row).contains_key(NAME_ATTRIBUTE)
    {
        row.attributes.remove(NAME_ATTRIBUTE);
    }
    if row.updated_contact(contact)?.is_some() {
        let held = contact.attributes();
        let is_changed = |(field, value): &(&String, &String)| match field.as_str() {
            "unit" => !contact.is_visible_in(std::slice::from_ref(value)),
            "name" | "first_name" | "middle_name" | "last_name" | "display_name" | "company" => {
                held.get(NAME_ATTRIBUTE) != row.attributes.get(NAME_ATTRIBUTE)
            }
            field => match field.strip_prefix("attribute.") {
                Some(key) => held.get(key) != row.attributes.get(key).or(Some(value)),
                None => row.identifiers.iter().filter(|identifier| !contact.has_identifier(identifier)).any(
                    |identifier| {
                        identifier.value == **value
                            || split_addresses(value).any(|entry| entry == identifier.value)
                    },
                ),
            },
        };
        planned.changed_fields =
            planned.row.values.iter().filter(is_changed).map(|(field, _)| field.clone()).collect();
    }
    Ok(Some(contact.id()))
}

/// Plans an import without storing anything. `unit` is the default for rows that have no unit. Unless the
/// caller chose it explicitly (`is_unit_chosen`), those rows match contacts in any unit.
pub(super) async fn preview(
    import: &Import,
    rows: Vec<PlannedRow>,
    unit: &str,
    is_unit_chosen: bool,
) -> Result<Plan, Problem> {
    let center = import.state.center();
    let unit = unit.to_owned();
    let rules = center.clone();
    let (mut plan, contacts) = import.run_blocking(move || check_without_reads(&rules, rows, &unit)).await?;
    let contacts = reject_held_rows(import, &mut plan, contacts).await?;
    let reader = Arc::new(import.router.contacts());
    let look_up = |(index, row): (usize, ContactRow)| {
        let reader = reader.clone();
        async move { reader.holders(&row.identifiers).await.map(|holders| (index, row, holders)) }
    };
    let mut found = stream::iter(contacts).map(look_up).buffered(CONCURRENT_ROWS);
    let mut matched = BTreeMap::new();
    while let Some((index, row, holders)) = found.try_next().await.map_err(unavailable)? {
        match match_contact(&mut plan.rows[index], row, &holders, &center, is_unit_chosen)
            .map(|id| id.map(|id| *matched.entry(id).or_insert(index)))
        {
            Ok(Some(earlier)) if earlier != index => reject_pair(&mut plan.rows, None, [earlier, index]),
            Ok(_) => {}
            Err(error) => reject(&mut plan.rows[index], &error),
        }
        // Yield to other tasks, because reads from the embedded store may always complete immediately.
        tokio::task::coop::consume_budget().await;
    }
    let event = import.caller.audit_event("contact_import_preview").detail(plan.summary());
    import.state.audit_access(&event, true);
    Ok(plan)
}

pub(super) async fn apply(import: &Import, rows: Vec<Row>, key: &str) -> Result<ImportResult, Problem> {
    let center = import.state.center();
    // A preview gives every row a unit.
    let check = move || check_without_reads(&center, rows.into_iter().map(require_unit).collect(), "");
    let (mut plan, contacts) = import.run_blocking(check).await?;
    plan.require_valid()?;
    let event = import.caller.audit_event("contact_import").detail(format!("{} rows", contacts.len()));
    let change = import.state.begin_change(event).await?;
    let stored = store(import, &mut plan, contacts, key).await;
    let counts = plan.counts();
    let detail = format!("{} new, {} existing, {} rejected", counts.new, counts.unchanged, counts.invalid);
    change.finish(outcome_of(&stored), stored.is_ok().then_some(detail)).await;
    stored?;
    let rejected = plan.rows.into_iter().filter(|planned| !planned.row.is_valid());
    let rejected = rejected.map(|planned| planned.into_json(&[])).collect();
    Ok(ImportResult { imported: counts.new + counts.unchanged, rejected, ..ImportResult::default() })
}

/// Rejects the rows that would overwrite a value on legal hold, and returns the others.
async fn reject_held_rows(
    import: &Import,
    plan: &mut Plan,
    contacts: Vec<(usize, ContactRow)>,
) -> Result<Vec<(usize, ContactRow)>, Problem> {
    let holds = Arc::new(privacy(&*import.router).contact_holds().await?);
    let check = |(index, row): (usize, ContactRow)| {
        let holds = holds.clone();
        async move { holds.forbids(&Change::ImportRow(row.clone())).await.map(|is_held| (index, row, is_held)) }
    };
    let mut checked = stream::iter(contacts).map(check).buffered(CONCURRENT_ROWS);
    let mut allowed = Vec::new();
    while let Some((index, row, is_held)) = checked.try_next().await? {
        if is_held {
            plan.rows[index]
                .reject(None, "the contact is on legal hold, so its values cannot be replaced".to_owned());
        } else {
            allowed.push((index, row));
        }
        tokio::task::coop::consume_budget().await;
    }
    Ok(allowed)
}

fn require_unit(mut row: Row) -> PlannedRow {
    if row.get("unit").is_none() {
        row.add_problem(RowProblem::new(Some("unit"), Cause::Required, ""));
    }
    PlannedRow::new(row)
}

async fn store(
    import: &Import,
    plan: &mut Plan,
    contacts: Vec<(usize, ContactRow)>,
    key: &str,
) -> Result<(), Problem> {
    let contacts = reject_held_rows(import, plan, contacts).await?;
    let batch = import.state.signer.derive("contact import", &[key]);
    let author = import.caller.audit_name();
    let send = |(index, row): (usize, ContactRow)| {
        let id = MessageId(format!("import-{batch:032x}-{index}"));
        let written = import.router.change_contact(ChangeRequest {
            author: author.clone(),
            id,
            change: Change::ImportRow(row),
        });
        async move { (index, written.await) }
    };
    let mut results = stream::iter(contacts).map(send).buffer_unordered(CONCURRENT_ROWS);
    while let Some((index, written)) = results.next().await {
        match written {
            Ok(written) => plan.rows[index].is_new = written.was_created,
            Err(DirectoryError::Rejected(ContactError::IdReused)) => return Err(Code::MessageIdReused.into()),
            Err(DirectoryError::Rejected(error)) => reject(&mut plan.rows[index], &error),
            Err(DirectoryError::Request(error)) => return Err(error.into()),
        }
    }
    Ok(())
}
