//! Generates `docs/reference/center.md` from the declarations of the keys.

use std::fmt::Write as _;

use holdfast_config::center::{self, KeyInfo, Shape, TableInfo, format_duration_ms, format_size};

use crate::tidy::documents::generated::assert_up_to_date;

const INTRODUCTION: &str = "\
# Contact center configuration reference

Every table and key of `center.toml`. The [configuration guide](../administration/configuration-files.md) shows how to apply
a file, [set up an editor](../administration/configuration-files.md#editor-support) and
[write values](../administration/configuration-files.md#value-formats). Other guides explain [flows](../administration/flows.md),
[bots](../integration/bots.md), [email](../administration/transcript-email.md), [files](../administration/files.md),
[masking](../administration/masking.md), [single sign-on](../administration/single-sign-on.md) and
[Genesys clients](../integration/genesys.md).

- **NAME** has 1 to 64 characters: `a-z`, `0-9` and `-`. An agent's name may also contain `. _ @`, and from
  level 3 `' + #`. A group has the name that its provider uses.
- **Secret** is a literal value or, from level 3, a [`file:NAME` reference](../administration/secrets.md).
- **Level** is the lowest [storage level](../runbook/upgrade.md#levels) that supports the key. Per-language
  service texts and email texts need level 3.

This page is generated from `crates/config/src/center/sections` by `HOLDFAST_BLESS=1 cargo test --test tidy`.
";

/// Longer defaults are shown below their table.
const INLINE_DEFAULT_CHARS_MAX: usize = 120;

fn page() -> String {
    let root = center::keys();
    let mut page = String::from(INTRODUCTION);
    let links = root.keys.iter().map(|key| format!("[`{}`](#{})", key.name, anchor(&header("", key).1)));
    page += &paragraph(&format!("Sections: {}.", links.collect::<Vec<_>>().join(", ")));
    root.keys.iter().for_each(|key| write_section(&mut page, "", key));
    page
}

/// The path of the table that a key holds, and its header.
fn header(parent: &str, key: &KeyInfo) -> (String, String) {
    let path = format!("{parent}.{}", key.name).trim_start_matches('.').to_owned();
    let (path, shape) = match &key.shape {
        Shape::NamedTables(entry, _) => (format!("{path}.NAME"), &**entry),
        shape => (path, shape),
    };
    let header =
        if matches!(shape, Shape::TableList(..)) { format!("[[{path}]]") } else { format!("[{path}]") };
    (path, header)
}

fn anchor(heading: &str) -> String {
    heading.to_lowercase().replace(['[', ']', '.'], "")
}

fn write_section(page: &mut String, parent: &str, key: &KeyInfo) {
    let Some(TableInfo { keys, variants, variant_key: tag }) = key.shape.table() else { return };
    let (path, header) = header(parent, key);
    let _ =
        write!(page, "\n{} `{header}`\n{}", if parent.is_empty() { "##" } else { "###" }, paragraph(key.doc));
    write_keys(page, &path, keys);
    for variant in variants {
        let _ = match tag {
            Some(tag) => writeln!(page, "\n### `{tag} = \"{}\"`", variant.name),
            None if variant.keys.is_empty() => Ok(()),
            None => writeln!(page, "\n### `{}` step", variant.name),
        };
        if variant.keys.iter().all(|key| key.doc != variant.doc) {
            *page += &paragraph(variant.doc);
        }
        write_keys(page, &path, &variant.keys);
    }
    let all = keys.iter().chain(variants.iter().flat_map(|variant| &variant.keys));
    all.for_each(|key| write_section(page, &path, key));
}

fn write_keys(page: &mut String, path: &str, keys: &[KeyInfo]) {
    if !keys.is_empty() {
        *page += "\n| Key | Value | Default | Level | Description |\n|---|---|---|---|---|\n";
    }
    let mut long_defaults = String::new();
    for key in keys {
        let default = match &key.default {
            _ if key.is_required => "required".to_owned(),
            Some(toml) if toml.len() > INLINE_DEFAULT_CHARS_MAX => {
                long_defaults += &paragraph(&format!("The default is `{} = {toml}`.", key.name));
                "see below".to_owned()
            }
            Some(toml) => format!("`{toml}`"),
            None => String::new(),
        };
        let value = match key.shape.table() {
            Some(_) => format!("[{}](#{})", describe(&key.shape), anchor(&header(path, key).1)),
            None => describe(&key.shape),
        };
        let _ =
            writeln!(page, "| `{}` | {value} | {default} | {} | {} |", key.name, key.storage_level, key.doc);
    }
    *page += &long_defaults;
}

fn describe(shape: &Shape) -> String {
    let size = |bytes: &usize| format_size(*bytes as u64);
    match shape {
        Shape::Text(Some(max)) => format!("text up to {}", size(max)),
        Shape::Text(None) | Shape::Scalar => "text".into(),
        Shape::Localized(text) => format!("{}, or one per language", describe(text)),
        Shape::Secret(max) => format!("secret up to {}", size(max)),
        Shape::Flag => "`true`, `false`".into(),
        Shape::Integer(range) => format!("{} to {}", range.start(), range.end()),
        Shape::Duration(range) => {
            format!("{} to {}", format_duration_ms(*range.start()), format_duration_ms(*range.end()))
        }
        Shape::Size(range) if *range.end() >= u64::MAX / 2 => {
            format!("{} or more", format_size(*range.start()))
        }
        Shape::Size(range) => format!("{} to {}", format_size(*range.start()), format_size(*range.end())),
        Shape::Choice(words) => format!("`{}`", words.join("`, `")),
        Shape::Reference(section) => format!("[{section}](#{section}name) name"),
        Shape::OrWord(value, word) => format!("{}, or `{word}`", describe(value)),
        Shape::List(entry) => format!("list: {}", describe(entry)),
        Shape::Map(entry) => format!("table: {}", describe(entry)),
        Shape::Table(_) => "table".into(),
        Shape::TableList(_, max) => format!("up to {max} tables"),
        Shape::NamedTables(..) => "tables by name".into(),
    }
}

/// A blank line, then the text wrapped at 110 columns.
fn paragraph(text: &str) -> String {
    let mut lines = vec![String::new()];
    for word in text.split(' ') {
        match lines.last_mut().filter(|line| !line.is_empty() && line.len() + word.len() < 110) {
            Some(line) => line.extend([" ", word]),
            None => lines.push(word.to_owned()),
        }
    }
    lines.join("\n") + "\n"
}

#[test]
fn the_generated_configuration_reference_is_current() {
    assert_up_to_date("docs/reference/center.md", &page());
}
