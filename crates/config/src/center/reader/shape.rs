//! Describes the keys of `center.toml`, for the JSON Schema and the reference page.

use std::ops::RangeInclusive;

use super::placement::FormPlacement;

/// The keys of a table.
#[derive(Debug, Default)]
pub struct TableInfo {
    /// The keys that every such table may have, in declaration order.
    pub keys: Vec<KeyInfo>,
    /// Alternative sets of further keys. The first is the default.
    pub variants: Vec<VariantInfo>,
    /// The key whose value names the variant. Without one, the keys that are present select it.
    pub variant_key: Option<&'static str>,
}

impl TableInfo {
    pub(crate) fn add_variant(&mut self, name: &'static str, doc: &'static str, describe: fn(&mut Self)) {
        let mut table = Self::default();
        describe(&mut table);
        self.variants.push(VariantInfo { name, doc, keys: table.keys });
    }
}

/// A kind of bot, the action of a flow step, or the like.
#[derive(Debug)]
pub struct VariantInfo {
    /// The value of the tag, if there is one.
    pub name: &'static str,
    /// User documentation, in Markdown.
    pub doc: &'static str,
    pub keys: Vec<KeyInfo>,
}

/// One key.
#[derive(Debug)]
pub struct KeyInfo {
    pub name: &'static str,
    /// User documentation, in Markdown.
    pub doc: &'static str,
    pub shape: Shape,
    /// The default as TOML, unless it is empty or depends on other keys.
    pub default: Option<String>,
    pub is_required: bool,
    /// Whether diffs hide its value although it is not a [`Shape::Secret`].
    pub is_hidden: bool,
    /// Whether the console switches this flag on in a new table.
    pub on_for_new: bool,
    pub placement: FormPlacement,
    /// The lowest storage level at which it can be used. Some values may need a higher one.
    pub storage_level: u32,
}

/// The values that a key accepts. The reader may apply further rules.
#[derive(Debug)]
pub enum Shape {
    /// A string, with a maximum size in bytes.
    Text(Option<usize>),
    /// A string, or a number or Boolean that is taken as written.
    Scalar,
    /// A value, or a table with one string for each language.
    Localized(Box<Shape>),
    /// A string of at most this many bytes, or a `file:NAME` reference.
    Secret(usize),
    Flag,
    Integer(RangeInclusive<i64>),
    /// A duration; the bounds are milliseconds.
    Duration(RangeInclusive<u64>),
    /// A size; the bounds are bytes.
    Size(RangeInclusive<u64>),
    Choice(Vec<&'static str>),
    /// The name of a table in this section.
    Reference(&'static str),
    /// A value, or this word.
    OrWord(Box<Shape>, &'static str),
    /// A list of strings.
    List(Box<Shape>),
    /// A table with arbitrary keys.
    Map(Box<Shape>),
    /// A table with declared keys.
    Table(TableInfo),
    /// A list of at most this many tables.
    TableList(TableInfo, usize),
    /// Tables or lists of tables by name, with a regular expression for the names.
    NamedTables(Box<Shape>, Option<String>),
}

impl Shape {
    /// The keys of the table or tables that such a value consists of.
    #[must_use]
    pub fn table(&self) -> Option<&TableInfo> {
        match self {
            Self::Table(table) | Self::TableList(table, _) => Some(table),
            Self::NamedTables(entry, _) => entry.table(),
            _ => None,
        }
    }
}
