//! The identifiers of imported contacts: one row's cells, and what several rows have in common.

use std::collections::{BTreeMap, HashMap, HashSet};

use holdfast_domain::contact::{
    ContactRow, Identifier, IdentifierKind, InvalidIdentifier, NAME_ATTRIBUTE, ParsedIdentifier,
    SharedNumbers, limits,
};
use holdfast_spreadsheet::{ADDRESS_SEPARATOR, Cause, Kind, Row, RowProblem, shorten, split_addresses};

use super::plan::{PlannedRow, Warnings};
use crate::routes::staff::contacts::input::Sanitizer;

/// The maximum number of identifier values in one row. It exceeds a contact's limit because some values may
/// be duplicates or placeholders.
const IDENTIFIERS_PER_ROW_MAX: usize = 2 * limits::IDENTIFIERS_MAX;
/// The fields that hold identifiers. A name that ends in a dot stands for the numbered fields with additional
/// addresses, such as `email.2`.
const IDENTIFIER_FIELDS: [(&str, IdentifierKind); 6] = [
    ("customer", IdentifierKind::CustomerNumber),
    ("email", IdentifierKind::Email),
    ("email.", IdentifierKind::Email),
    ("phone", IdentifierKind::Phone),
    ("mobile", IdentifierKind::Phone),
    ("phone.", IdentifierKind::Phone),
];

/// Reads the identifiers in `usable`, and replaces the row's cells with their normal forms. An invalid address
/// is only a warning if the row has another identifier, because address books keep remarks in those columns.
pub(super) fn read_identifiers(
    sanitizer: &Sanitizer<'_>,
    usable: &Row,
    row: &mut Row,
    warnings: &mut Warnings,
) -> Vec<Identifier> {
    let entries = identifier_cells(usable);
    if entries.len() > IDENTIFIERS_PER_ROW_MAX {
        row.add_problem(RowProblem::invalid(None, "", too_many_message()));
        return Vec::new();
    }
    let mut identifiers = Vec::new();
    let mut skipped = Vec::new();
    let mut cells: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (field, kind, typed) in entries {
        let cell = cells.entry(field).or_default();
        match sanitizer.imported_identifier(kind, typed) {
            Ok(ParsedIdentifier { identifier, warning }) => {
                warning
                    .into_iter()
                    .for_each(|warning| warnings.add(row.number, format!("`{field}` {warning}")));
                cell.push(identifier.value.clone());
                identifiers.extend(Some(identifier).filter(|new| !identifiers.contains(new)));
            }
            Err(InvalidIdentifier::Placeholder) => {
                warnings.add(
                    row.number,
                    format!("`{field}` is ignored, because it is a placeholder such as n/a"),
                );
            }
            Err(error) if kind != IdentifierKind::CustomerNumber => skipped.push((field, typed, error)),
            Err(error) => row.add_problem(row_problem(field, typed, error)),
        }
    }
    for (field, typed, error) in skipped {
        if identifiers.is_empty() {
            row.add_problem(row_problem(field, typed, error));
        } else {
            warnings.add(row.number, format!("a value of `{field}` is ignored: it {error}"));
        }
    }
    if row.is_valid() {
        row.values.retain(|field, _| !Kind::Contacts.is_key(field));
        let filled = cells.into_iter().filter(|(_, cell)| !cell.is_empty());
        row.values.extend(filled.map(|(field, cell)| (field.to_owned(), cell.join(ADDRESS_SEPARATOR))));
        row.require_key(Kind::Contacts);
    }
    identifiers
}

pub(super) fn too_many_message() -> String {
    format!("a contact can have at most {} identifiers", limits::IDENTIFIERS_MAX)
}

/// Each typed value with its field.
fn identifier_cells(row: &Row) -> Vec<(&str, IdentifierKind, &str)> {
    let mut entries = Vec::new();
    for (name, kind) in IDENTIFIER_FIELDS {
        let is_named = |field: &str| field.trim_end_matches(|c: char| c.is_ascii_digit()) == name;
        for (field, cell) in row.values.iter().filter(|(field, _)| is_named(field)) {
            if kind == IdentifierKind::CustomerNumber {
                entries.push((field.as_str(), kind, cell.as_str()));
            } else {
                entries.extend(
                    split_addresses(cell)
                        .take(IDENTIFIERS_PER_ROW_MAX + 1)
                        .map(|typed| (field.as_str(), kind, typed)),
                );
            }
        }
    }
    entries
}

fn row_problem(field: &str, typed: &str, error: InvalidIdentifier) -> RowProblem {
    if error == InvalidIdentifier::Rounded {
        RowProblem::new(Some(field), Cause::ScientificNotation, typed)
    } else {
        RowProblem::invalid(Some(field), typed, error.to_string())
    }
}

fn values(contact: &ContactRow, kind: IdentifierKind) -> impl Iterator<Item = &str> {
    contact.identifiers.iter().filter(move |item| item.kind == kind).map(|item| item.value.as_str())
}

/// Warns about customer numbers that many people share, such as a single number used for all guest orders.
pub(super) fn warn_of_shared_numbers(
    rows: &[PlannedRow],
    contacts: &[(usize, ContactRow)],
    warnings: &mut Warnings,
) {
    let mut shared = SharedNumbers::default();
    for (index, contact) in contacts {
        let mut pairs =
            values(contact, IdentifierKind::CustomerNumber).zip(values(contact, IdentifierKind::Email));
        if let Some((number, _)) = pairs.find(|(number, email)| shared.add(number, email)) {
            let message = format!(
                "the customer number `{}` has many email addresses; if it identifies nobody, clear those cells",
                shorten(number)
            );
            warnings.add(rows[*index].row.number, message);
        }
    }
}

/// The addresses that rows with different names share, where one of the rows has no stronger identifier to
/// distinguish it.
fn shared_addresses(contacts: &[(usize, ContactRow)]) -> HashSet<String> {
    let mut holders = HashMap::new();
    for (_, contact) in contacts {
        let name = contact.attributes.get(NAME_ATTRIBUTE);
        for item in contact.identifiers.iter().filter(|item| item.kind != IdentifierKind::CustomerNumber) {
            let (first, names_differ, is_strongest) =
                holders.entry(&item.value).or_insert((name, false, false));
            *names_differ |= *first != name;
            *is_strongest |= contact.identifiers[0].kind == item.kind;
        }
    }
    let shared = holders.into_iter().filter(|(_, found)| matches!(found, (_, true, true)));
    shared.map(|(value, _)| value.clone()).collect()
}

/// Drops an additional address that several people share, such as a switchboard number, because it would
/// merge them into one contact. A row that has no other identifier keeps the address.
pub(super) fn drop_shared_addresses(
    rows: &mut [PlannedRow],
    contacts: &mut [(usize, ContactRow)],
    warnings: &mut Warnings,
) {
    let shared = shared_addresses(contacts);
    for (index, ContactRow { identifiers, .. }) in contacts {
        let row = &mut rows[*index].row;
        let main: Vec<_> =
            identifier_cells(row).into_iter().filter(|(field, ..)| !is_additional(field)).collect();
        let is_kept = |item: &Identifier| {
            !shared.contains(&item.value) || main.iter().any(|(.., own)| *own == item.value)
        };
        if identifiers.iter().all(is_kept) || !identifiers.iter().any(is_kept) {
            continue;
        }
        identifiers.retain(is_kept);
        for (_, cell) in row.values.iter_mut().filter(|(field, _)| is_additional(field)) {
            *cell = split_addresses(cell)
                .filter(|item| !shared.contains(*item))
                .collect::<Vec<_>>()
                .join(ADDRESS_SEPARATOR);
        }
        row.values.retain(|_, cell| !cell.is_empty());
        warnings
            .add(row.number, "a phone number or email address that other people share is ignored".to_owned());
    }
}

fn is_additional(field: &str) -> bool {
    field.starts_with("email.") || field.starts_with("phone.")
}
