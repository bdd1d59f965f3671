//! Front matter in YAML, TOML or JSON. It is read leniently, because many sites' files are not valid YAML.

use serde_json::{Map, Value};

use super::Cause;
use crate::audience::{Fields, Purpose};

/// The part of a TOML table's name that is read, once for each of its keys.
const TABLE_BYTES: usize = 80;

#[derive(Default)]
pub(super) struct FrontMatter {
    /// The texts and lists at the top level.
    pub values: Map<String, Value>,
    /// At any depth.
    pub fields: Fields,
    /// Those under Hugo's `cascade`.
    pub cascade: Fields,
}

impl FrontMatter {
    /// Also returns the text that follows it.
    pub(super) fn read(text: &str) -> Result<(Self, &str), Cause> {
        let (first, rest) = text.split_once('\n').unwrap_or_default();
        let (fence, separator) = match first.trim_end() {
            "---" | "---yaml" | "---json" | "---js" => ("---", ':'),
            "---toml" => ("---", '='),
            "+++" => ("+++", '='),
            _ => return Ok(Self::json(text).unwrap_or((Self::default(), text))),
        };
        let indent = |line: &str| line.len() - line.trim_start().len();
        let top = rest.lines().find(|line| !line.trim().is_empty()).map_or(0, indent);
        let mut entries = Vec::<(&str, &str, Vec<&str>)>::new();
        let mut table = "";
        let mut read = 0;
        for line in rest.split_inclusive('\n') {
            read += line.len();
            let is_top =
                separator == '=' || indent(line) <= top && !line.trim_start().starts_with(['-', '{']);
            match (line.trim(), line.split_once(separator).filter(|_| is_top), entries.last_mut()) {
                (line, ..) if line == fence => {
                    let mut head = Self::default();
                    entries.iter().for_each(|(table, key, lines)| head.add(table, key, lines));
                    return Ok((head, &rest[read..]));
                }
                (line, ..) if line.is_empty() || line.starts_with('#') => {}
                (_, Some((key, first)), _) => entries.push((table, key.trim(), vec![first.trim()])),
                (line, ..) if separator == '=' && line.starts_with('[') => {
                    table = &line[..line.floor_char_boundary(TABLE_BYTES)]
                }
                (line, None, Some((.., lines))) => lines.push(line),
                (line, None, None) => entries.push((table, "", vec!["", line])),
            }
        }
        Err(Cause::Malformed(format!("the front matter has no closing `{fence}`")))
    }

    fn json(text: &str) -> Option<(Self, &str)> {
        let mut objects = serde_json::Deserializer::from_str(text).into_iter::<Value>();
        let all = objects.next()?.ok()?;
        let [fields, cascade] = [&all, &all["cascade"]].map(|it| Fields::default().with_json(it));
        Some((Self { values: all.as_object()?.clone(), fields, cascade }, &text[objects.byte_offset()..]))
    }

    fn add(&mut self, table: &str, key: &str, lines: &[&str]) {
        if table.is_empty() || !self.values.contains_key(key) {
            self.values.insert(key.to_owned(), value(lines));
        }
        let purpose = Purpose::of(table).nested(key);
        add_fields(&mut self.fields, purpose, key, lines);
        if key.starts_with("cascade") || table.contains("[cascade") {
            add_fields(&mut self.cascade, purpose, key, lines);
        }
    }
}

/// Adds a scalar, or each scalar of a collection under the key that precedes it.
fn add_fields(fields: &mut Fields, purpose: Purpose, key: &str, lines: &[&str]) {
    if let [line] = lines
        && !line.starts_with(['[', '{'])
    {
        return fields.add_as(purpose, key, &scalar(line, &[]).0);
    }
    // GitBook sets `visible` for each part of the layout.
    let purpose = if key == "layout" { Purpose::Unrelated } else { purpose };
    let mut name = key;
    let mut nested = purpose;
    let lines = lines.iter().filter_map(|line| line.split(" #").next());
    for mut item in lines.flat_map(|line| line.split(['[', ']', '{', '}', ','])) {
        if let Some(pair) = item.split_once([':', '=']) {
            ((name, item), nested) = (pair, purpose.nested(pair.0));
        }
        fields.add_as(nested, name, &scalar(item.trim_start_matches(['-', '>', '|']), &[]).0);
    }
}

fn value(lines: &[&str]) -> Value {
    let joined = lines.join(" ");
    match lines {
        ["", first, ..] if first.starts_with("- ") => {
            lines.join("\n").split("\n- ").map(|item| scalar(item, &[]).0).collect()
        }
        [">" | ">-" | "|" | "|-", rest @ ..] => rest.join("\n").into(),
        _ if joined.starts_with('[') && scalar(&joined, &[]).0.ends_with(']') => {
            let mut items = Vec::new();
            let mut rest = joined.as_str();
            while let Some(next) = rest.trim_start().strip_prefix(['[', ',']) {
                let item;
                (item, rest) = scalar(next, &[',', ']']);
                items.push(item);
            }
            items.into()
        }
        _ => scalar(&joined, &[]).0.into(),
    }
}

/// A quoted text, or a plain one up to a comment or one of `ends`; and what follows it.
fn scalar<'a>(text: &'a str, ends: &[char]) -> (String, &'a str) {
    let text = text.trim();
    let mut quoted = serde_json::Deserializer::from_str(text).into_iter::<String>();
    if let Some(Ok(value)) = quoted.next() {
        return (value, &text[quoted.byte_offset()..]);
    }
    if let Some(inner) = text.strip_prefix('\'') {
        let mut quotes = inner.match_indices('\'').map(|(at, _)| at).peekable();
        while let Some(end) = quotes.next() {
            if quotes.next_if_eq(&(end + 1)).is_none() {
                return (inner[..end].replace("''", "'"), &inner[end + 1..]);
            }
        }
    }
    let (plain, rest) = text.split_at(text.find(ends).unwrap_or(text.len()));
    (plain.split(" # ").next().unwrap_or(plain).trim().to_owned(), rest)
}
