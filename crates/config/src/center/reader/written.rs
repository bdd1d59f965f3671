//! Values as `export` writes them and `diff` compares them.

use std::fmt::Write as _;

/// A value on one line.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct InlineToml {
    pub text: String,
    /// A diff must not show it.
    pub is_hidden: bool,
}

/// All keys of a section in declaration order, with `None` for those that are not exported.
pub type Keys = Vec<(&'static str, Option<ExportedValue>)>;

/// The value of a key. A table stays structured, because its position decides how it is written.
pub enum ExportedValue {
    Value(InlineToml),
    Table(Keys),
    /// Tables by name.
    Tables(Vec<(String, Keys)>),
}

impl ExportedValue {
    /// A number, a Boolean, or text that is TOML already.
    pub fn plain(value: impl ToString) -> Self {
        Self::Value(InlineToml { text: value.to_string(), is_hidden: false })
    }

    /// A string.
    pub fn text(value: &str) -> Self {
        Self::plain(toml_string(value))
    }

    /// Hides the value in diffs.
    pub fn hide_if(self, hide: bool) -> Self {
        let InlineToml { text, is_hidden } = self.into_inline();
        Self::Value(InlineToml { text, is_hidden: is_hidden || hide })
    }

    /// An array, which is hidden if any entry is.
    pub fn list(entries: impl IntoIterator<Item = Self>) -> Self {
        Self::Value(join(entries.into_iter().map(Self::into_inline), "[", "]"))
    }

    /// An inline table, which is hidden if any value is.
    pub fn map<K: AsRef<str>>(entries: impl IntoIterator<Item = (K, Self)>) -> Self {
        let pairs = entries.into_iter().map(|(key, value)| {
            let InlineToml { text, is_hidden } = value.into_inline();
            InlineToml { text: format!("{} = {text}", toml_key(key.as_ref())), is_hidden }
        });
        Self::Value(join(pairs, "{ ", " }"))
    }

    /// Writes tables as inline tables.
    pub fn into_inline(self) -> InlineToml {
        match self {
            Self::Value(toml) => toml,
            Self::Table(keys) => {
                Self::map(keys.into_iter().filter_map(|(key, value)| Some((key, value?)))).into_inline()
            }
            Self::Tables(tables) => {
                Self::map(tables.into_iter().map(|(name, keys)| (name, Self::Table(keys)))).into_inline()
            }
        }
    }
}

fn join(parts: impl Iterator<Item = InlineToml>, open: &str, close: &str) -> InlineToml {
    let mut all = InlineToml { text: open.to_owned(), is_hidden: false };
    for (index, part) in parts.enumerate() {
        all.text.extend([if index == 0 { "" } else { ", " }, &part.text]);
        all.is_hidden |= part.is_hidden;
    }
    all.text.push_str(close);
    all
}

/// A TOML string.
pub fn toml_string(text: &str) -> String {
    toml::Value::String(text.to_owned()).to_string()
}

/// A TOML key. Unlike a string, it must stay on one line.
pub fn toml_key(name: &str) -> String {
    let bare = name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-' || b == b'_') && !name.is_empty();
    if bare {
        return name.to_owned();
    }
    let mut key = String::from("\"");
    for character in name.chars() {
        match character {
            '"' | '\\' => key.extend(['\\', character]),
            _ if character.is_control() => {
                let _ = write!(key, "\\u{:04X}", u32::from(character));
            }
            _ => key.push(character),
        }
    }
    key.push('"');
    key
}
