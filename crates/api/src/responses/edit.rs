//! Edits standard responses in their TOML document. An edit preserves comments, the order of entries, and
//! each response's `content` and `file` keys.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use toml_edit::{DocumentMut, Item, Table, TableLike, value};
use utoipa::ToSchema;

use super::{Effects, Response};

/// The fields of a response that can be edited one by one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Wording {
    /// The abbreviation that finds it first.
    pub shortcut: Option<String>,
    /// Its category, such as `orders/refunds`.
    pub category: Option<String>,
    /// The units that may use it; empty for all.
    #[serde(default)]
    pub units: Vec<String>,
    /// A template by language; the empty key holds the default.
    pub text: BTreeMap<String, String>,
}

impl From<&Response> for Wording {
    fn from(response: &Response) -> Self {
        let Response { shortcut, category, units, text, .. } = response;
        Self {
            shortcut: shortcut.clone(),
            category: category.clone(),
            units: units.clone(),
            text: text.0.clone(),
        }
    }
}

/// Changes the response called `name` from `old` to `new`, and returns the edited document. If `new` is
/// `None`, the response is removed. Returns `None` if `text` is not a responses document.
#[must_use]
pub fn edit(text: &str, name: &str, old: &Wording, new: Option<&Wording>) -> Option<String> {
    edit_all(text, [(name, old, new)])
}

/// Like [`edit`], for several responses.
#[must_use]
pub fn edit_all<'a>(
    text: &str,
    edits: impl IntoIterator<Item = (&'a str, &'a Wording, Option<&'a Wording>)>,
) -> Option<String> {
    let mut document: DocumentMut = text.parse().ok()?;
    let mut unnamed = Table::new();
    unnamed.set_implicit(true);
    let all = document.entry("response").or_insert(Item::Table(unnamed)).as_table_like_mut()?;
    edits.into_iter().try_for_each(|(name, old, new)| edit_entry(all, name, old, new))?;
    Some(document.to_string())
}

fn edit_entry(all: &mut dyn TableLike, name: &str, old: &Wording, new: Option<&Wording>) -> Option<()> {
    let Some(new) = new else {
        all.remove(name);
        return Some(());
    };
    if !all.contains_key(name) {
        all.insert(name, toml_edit::table());
    }
    let entry = all.get_mut(name)?.as_table_like_mut()?;
    if new.shortcut != old.shortcut {
        set(entry, "shortcut", new.shortcut.as_ref().map(value));
    }
    if new.category != old.category {
        set(entry, "category", new.category.as_ref().map(value));
    }
    if new.units != old.units {
        set(entry, "units", array_item(&new.units));
    }
    if new.text != old.text {
        set(entry, "text", (!new.text.is_empty()).then(|| text_item(&new.text)));
    }
    Some(())
}

/// Replaces the effects of existing responses, and returns the edited document.
pub(crate) fn set_effects<'a>(
    text: &str,
    edits: impl IntoIterator<Item = (&'a str, &'a Effects)>,
) -> Option<String> {
    let mut document: DocumentMut = text.parse().ok()?;
    for (name, effects) in edits {
        let entry = document.get_mut("response")?.get_mut(name)?.as_table_like_mut()?;
        set(entry, "add_tags", array_item(&effects.add_tags));
        set(entry, "remove_tags", array_item(&effects.remove_tags));
        set(entry, "queue", effects.queue.as_ref().map(value));
        set(entry, "agent", effects.agent.as_ref().map(value));
        set(entry, "then", effects.then.map(|then| value(then.name())));
        set(entry, "snooze_hours", effects.snooze_hours.map(|hours| value(i64::from(hours))));
    }
    Some(document.to_string())
}

fn array_item(names: &[String]) -> Option<Item> {
    (!names.is_empty()).then(|| value(names.iter().collect::<toml_edit::Array>()))
}

fn set(entry: &mut dyn TableLike, key: &str, item: Option<Item>) {
    match (entry.get_mut(key).and_then(Item::as_value_mut), item) {
        (Some(old), Some(Item::Value(mut new))) => {
            *new.decor_mut() = old.decor().clone();
            *old = new;
        }
        (_, Some(item)) => drop(entry.insert(key, item)),
        (_, None) => drop(entry.remove(key)),
    }
}

/// Builds the TOML for a response's text: `text = …` if there is only a default text, and otherwise a line
/// such as `text.en = …` for each language.
fn text_item(texts: &BTreeMap<String, String>) -> Item {
    if let (1, Some(only)) = (texts.len(), texts.get("")) {
        return value(only);
    }
    let mut each: Table = texts.iter().map(|(language, text)| (language, value(text))).collect();
    each.set_dotted(true);
    Item::Table(each)
}
