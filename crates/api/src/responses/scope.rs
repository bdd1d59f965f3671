//! What a supervisor sees of the responses document, and how their change is merged back. Responses and files
//! of other units are neither shown nor changed.

use std::collections::BTreeSet;

use toml_edit::{DocumentMut, InlineTable, Item, Table};

use super::Responses;

/// The document without the responses of other units and their files. `None` if it is not valid TOML.
#[must_use]
pub fn visible_text(text: &str, responses: &Responses, units: &[String]) -> Option<String> {
    let mut document: DocumentMut = text.parse().ok()?;
    let is_visible = |name: &str| responses.get(name).is_some_and(|response| response.is_usable_by(units));
    match document.get_mut("response") {
        Some(Item::Table(all)) => all.retain(|name, _| is_visible(name)),
        Some(all) => all.as_inline_table_mut()?.retain(|name, _| is_visible(name)),
        None => {}
    }
    let entries = document.get("response").and_then(Item::as_table_like);
    let paths: BTreeSet<String> =
        entries.iter().flat_map(|all| all.iter()).filter_map(|(_, entry)| file_of(entry)).collect();
    if let Some(files) = document.get_mut("files") {
        files.as_inline_table_mut()?.retain(|path, _| paths.contains(path));
    }
    Some(document.to_string())
}

/// A supervisor's document with the responses of other units that it lacks, copied from `base`.
#[must_use]
pub fn with_hidden(text: &str, base: &str, responses: &Responses, units: &[String]) -> Option<String> {
    let mut hidden = responses.iter().filter(|(_, response)| !response.is_usable_by(units)).peekable();
    if hidden.peek().is_none() {
        return Some(text.to_owned());
    }
    let mut document: DocumentMut = text.parse().ok()?;
    let base: DocumentMut = base.parse().ok()?;
    let mut parent = Table::new();
    parent.set_implicit(true);
    document.entry("response").or_insert(Item::Table(parent));
    for (name, _) in hidden {
        let all = document.get_mut("response")?.as_table_like_mut()?;
        let entry = base.get("response")?.get(name)?;
        if all.contains_key(name) {
            continue;
        }
        all.insert(name, entry.clone());
        let Some(path) = file_of(entry) else { continue };
        let id = base.get("files")?.get(&path)?.as_str()?;
        let files = document.entry("files").or_insert(toml_edit::value(InlineTable::new()));
        files.as_inline_table_mut()?.get_or_insert(path, id);
    }
    Some(document.to_string())
}

fn file_of(entry: &Item) -> Option<String> {
    entry.get("file")?.as_str().map(str::to_owned)
}
