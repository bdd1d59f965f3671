//! What the schema of `center.toml` says about a position in a configuration.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use holdfast_config::center::{self, KeyInfo, Shape, TableInfo};
use serde::Serialize;
use serde_json::{Map, Value};
use utoipa::ToSchema;

static ROOT: LazyLock<Shape> = LazyLock::new(|| Shape::Table(center::keys()));

static SECRET_NAMES: LazyLock<BTreeSet<&'static str>> = LazyLock::new(|| {
    let mut names = BTreeSet::new();
    let mut tables = Vec::from_iter(ROOT.table());
    while let Some(table) = tables.pop() {
        names.extend(all_keys(table).filter(|key| is_secret(key)).map(|key| key.name));
        tables.extend(all_keys(table).filter_map(|key| key.shape.table()));
    }
    names
});

/// Parts of names that suggest a credential, in lowercase.
const CREDENTIAL_WORDS: [&str; 8] =
    ["passw", "secret", "token", "authorization", "apikey", "api_key", "api-key", "credential"];

/// How a section is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ConfigSectionKind)]
pub enum SectionKind {
    /// One table, such as `[mail]`.
    Single,
    /// Tables by name, such as `[queue.NAME]`.
    Named,
    /// Lists of steps by name.
    Flows,
}

/// All sections, in the order of the reference.
pub fn sections() -> impl Iterator<Item = (&'static str, SectionKind)> {
    ROOT.table().into_iter().flat_map(|root| &root.keys).map(|key| match &key.shape {
        Shape::NamedTables(entry, _) if matches!(**entry, Shape::TableList(..)) => {
            (key.name, SectionKind::Flows)
        }
        Shape::NamedTables(..) => (key.name, SectionKind::Named),
        _ => (key.name, SectionKind::Single),
    })
}

impl SectionKind {
    /// `None` if there is no such section.
    #[must_use]
    pub fn for_section(section: &str) -> Option<Self> {
        sections().find(|(name, _)| *name == section).map(|(_, kind)| kind)
    }
}

/// The path of an entry. A single table has an empty name.
pub fn entry_path(section: &str, name: &str) -> Vec<String> {
    let is_single = SectionKind::for_section(section) == Some(SectionKind::Single);
    [section, name].into_iter().take(if is_single { 1 } else { 2 }).map(str::to_owned).collect()
}

/// Whether a path names an entry, and not a section or a key.
pub fn is_entry(path: &[String]) -> bool {
    path.first().is_some_and(|section| entry_path(section, "").len() == path.len())
}

/// Whether a name in a comment or in a webhook call suggests that its value is a credential.
pub fn is_credential_name(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    CREDENTIAL_WORDS.iter().any(|word| name.contains(word))
}

/// Whether some table has a secret under this key.
pub fn is_secret_name(name: &str) -> bool {
    SECRET_NAMES.contains(name)
}

fn all_keys(table: &TableInfo) -> impl Iterator<Item = &KeyInfo> {
    table.keys.iter().chain(table.variants.iter().flat_map(|variant| &variant.keys))
}

fn is_secret(key: &KeyInfo) -> bool {
    let mut shape = &key.shape;
    while let Shape::List(inner) | Shape::Map(inner) | Shape::OrWord(inner, _) = shape {
        shape = inner;
    }
    key.is_hidden || matches!(shape, Shape::Secret(_))
}

/// A position in a configuration. The elements of a list have the position of the list.
#[derive(Clone, Copy)]
pub enum SchemaNode {
    Declared(&'static Shape),
    /// A secret or a hash. A key counts as one if it is secret in any variant of its table, so that changing
    /// the variant reveals nothing.
    Secret,
    WebhookValues,
    /// One of them whose name suggests a credential.
    WebhookCredential,
    Undeclared,
}

impl SchemaNode {
    /// The position of a full path.
    pub fn at(path: &[String]) -> Self {
        path.iter().fold(Self::Declared(&ROOT), |node, key| node.child(key))
    }

    /// The position of a key below this one.
    pub fn child(self, name: &str) -> Self {
        match self {
            Self::Declared(Shape::Table(table) | Shape::TableList(table, _)) => {
                let keys = || all_keys(table).filter(|key| key.name == name);
                match keys().next() {
                    Some(_) if keys().any(is_secret) => Self::Secret,
                    Some(_) if name == "send" => Self::WebhookValues,
                    Some(key) => Self::Declared(&key.shape),
                    None => Self::Undeclared,
                }
            }
            Self::Declared(Shape::NamedTables(entry, _) | Shape::Map(entry)) => Self::Declared(entry),
            Self::Secret => Self::Secret,
            Self::WebhookValues if is_credential_name(name) => Self::WebhookCredential,
            Self::Declared(_) | Self::WebhookValues | Self::WebhookCredential | Self::Undeclared => {
                Self::Undeclared
            }
        }
    }

    /// Whether its keys get a line each, and not one inline table.
    pub const fn is_section(self) -> bool {
        matches!(self, Self::Declared(Shape::Table(_) | Shape::NamedTables(..)))
    }

    /// The key that selects the variant of this table.
    pub fn variant_key(self) -> Option<&'static str> {
        self.table()?.variant_key
    }

    /// The keys of a table at this position, in the order of their declaration.
    pub fn ordered_keys(self, table: &Map<String, Value>) -> Vec<(&String, &Value)> {
        let mut keys: Vec<_> = table.iter().collect();
        if let Some(info) = self.table() {
            keys.sort_by_cached_key(|(name, _)| all_keys(info).position(|key| key.name == name.as_str()));
        }
        keys
    }

    const fn table(self) -> Option<&'static TableInfo> {
        match self {
            Self::Declared(Shape::Table(table) | Shape::TableList(table, _)) => Some(table),
            _ => None,
        }
    }
}
