//! Rewrites an array or an inline table, keeping the elements that remain with their comments.

use serde_json::{Map, Value};
use toml_edit::{Array, InlineTable, RawString};

use crate::schema::SchemaNode;
use crate::values::{self, child_path, pair_elements, to_toml, value_to_json, write_key};

/// The text of `new`, in the layout of `old`.
pub fn rewrite(old: &toml_edit::Value, new: &Value, node: SchemaNode) -> String {
    match (old, new) {
        _ if value_to_json(old) == *new => old.clone().decorated("", "").to_string(),
        (toml_edit::Value::Array(old), Value::Array(new))
            if !old.is_empty() || has_newline(old.trailing()) =>
        {
            rewrite_array(old, new, node)
        }
        (toml_edit::Value::InlineTable(old), Value::Object(_)) => rewrite_table(old, new, node),
        _ => to_toml(new, node),
    }
}

fn rewrite_array(old: &Array, new: &[Value], node: SchemaNode) -> String {
    let elements: Vec<_> = old.iter().collect();
    let around = elements.iter().map(|value| (value.decor().prefix(), value.decor().suffix()));
    let pairs = pair_elements(&elements.iter().copied().map(value_to_json).collect::<Vec<_>>(), new);
    let texts = pairs.into_iter().zip(new).map(|(index, value)| {
        (index, index.map_or_else(|| to_toml(value, node), |index| rewrite(elements[index], value, node)))
    });
    Layout::new(around, old.trailing()).write("[", "", "]", texts.collect())
}

fn rewrite_table(old: &InlineTable, new: &Value, node: SchemaNode) -> String {
    let pairs = old.get_values();
    let paths: Vec<Vec<String>> =
        pairs.iter().map(|(keys, _)| keys.iter().map(|key| key.get().to_owned()).collect()).collect();
    let at = |path: &[String]| path.iter().fold(node, |node, key| node.child(key));
    let kept = pairs.iter().zip(&paths).enumerate().filter_map(|(index, ((_, value), path))| {
        let text = rewrite(value, values::get(new, path)?, at(path));
        Some((Some(index), format!("{} = {text}", write_key(path))))
    });
    let mut texts: Vec<_> = kept.collect();
    let mut sorted = paths.clone();
    sorted.sort();
    let mut added = Vec::new();
    if let Some(table) = new.as_object() {
        collect_added(&sorted, (&[], node), table, &mut added);
    }
    texts.extend(added.into_iter().map(|text| (None, text)));
    let around = pairs
        .iter()
        .map(|(keys, value)| (keys.last().and_then(|key| key.leaf_decor().prefix()), value.decor().suffix()));
    Layout::new(around, old.trailing()).write("{", " ", "}", texts)
}

/// Writes the values of `table` that none of the sorted paths `old` covers.
fn collect_added(
    old: &[Vec<String>],
    at: (&[String], SchemaNode),
    table: &Map<String, Value>,
    added: &mut Vec<String>,
) {
    for (key, value) in at.1.ordered_keys(table) {
        let path = child_path(at.0, key);
        let node = at.1.child(key);
        let Err(next) = old.binary_search(&path) else { continue };
        let is_dotted = old.get(next).is_some_and(|old| old.starts_with(&path));
        match value.as_object().filter(|table| is_dotted && !table.is_empty()) {
            Some(table) => collect_added(old, (&path, node), table, added),
            None => added.push(format!("{} = {}", write_key(&path), to_toml(value, node))),
        }
    }
}

fn has_newline(trivia: &RawString) -> bool {
    trivia.as_str().is_some_and(|text| text.contains('\n'))
}

/// The whitespace and comments before each element, and after the last one, without the commas.
struct Layout(Vec<String>);

type Trivia<'a> = Option<&'a RawString>;

impl Layout {
    fn new<'a>(around: impl Iterator<Item = (Trivia<'a>, Trivia<'a>)>, trailing: &'a RawString) -> Self {
        let text = |trivia: Trivia<'a>| trivia.and_then(RawString::as_str).unwrap_or_default();
        let mut spaces = Vec::new();
        let mut previous = "";
        for (prefix, suffix) in around.chain([(Some(trailing), None)]) {
            spaces.push([previous, text(prefix)].concat());
            previous = text(suffix);
        }
        Self(spaces)
    }

    /// The part of a space that ends the previous line, and the rest.
    fn split_trivia(&self, index: usize) -> Option<(&str, &str)> {
        self.0.get(index)?.split_once('\n')
    }

    /// `elements` have the index of the old element whose comments they keep.
    fn write(
        &self,
        open: &str,
        padding: &str,
        close: &str,
        elements: Vec<(Option<usize>, String)>,
    ) -> String {
        let last = self.0.len() - 1;
        if (0..=last).all(|index| self.split_trivia(index).is_none()) {
            let texts: Vec<_> = elements.into_iter().map(|(_, text)| text).collect();
            let padding = if texts.is_empty() { "" } else { padding };
            return [open, padding, &texts.join(", "), padding, close].concat();
        }
        let first_line = (0..last).find_map(|index| self.split_trivia(index));
        let indent = first_line.and_then(|(_, rest)| rest.rsplit('\n').next()).unwrap_or("  ");
        let comment = |index: usize| self.split_trivia(index).map_or("", |(comment, _)| comment);
        let mut text = [open, comment(0), "\n"].concat();
        for (index, element) in elements {
            let above = index.and_then(|index| self.split_trivia(index)).map_or(indent, |(_, rest)| rest);
            text.extend([above, &element, ",", index.map_or("", |index| comment(index + 1)), "\n"]);
        }
        text + self.split_trivia(last).map_or("", |(_, rest)| rest) + close
    }
}
