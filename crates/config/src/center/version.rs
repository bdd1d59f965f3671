//! The row of a stored configuration version. It names the text by its hash, so that the
//! partition of versions stays small. It is TOML that starts with the level line, at which an older release
//! stops with an error that names the line.

use std::fmt::Write as _;
use std::sync::Arc;

use holdfast_base::types::Time;
use sha2::{Digest as _, Sha256};

use super::level;
use super::reader::toml_string;

/// The first key after the level line. No configuration can start with it.
const TEXT_HASH_KEY: &str = "text-sha256";

/// What stored a version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum VersionSource {
    /// The `--center` files of a starting node.
    Seed,
    /// `holdfast apply`, or another client that sent a whole text.
    #[default]
    Apply,
    /// Edits of single keys.
    Console,
    Import,
    /// A rollback in the console, or the undoing of one version.
    Rollback,
    /// The restoration of console changes that `holdfast apply` overwrote.
    Reapply,
    /// The migration of a store of an earlier release, which changes no text.
    Upgrade,
}

impl VersionSource {
    const ALL: [Self; 7] =
        [Self::Seed, Self::Apply, Self::Console, Self::Import, Self::Rollback, Self::Reapply, Self::Upgrade];

    /// Its name in the store and the API.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Seed => "seed",
            Self::Apply => "apply",
            Self::Console => "console",
            Self::Import => "import",
            Self::Rollback => "rollback",
            Self::Reapply => "reapply",
            Self::Upgrade => "upgrade",
        }
    }

    /// Whether the change exists only in the store, and not in a file of the operator.
    #[must_use]
    pub const fn is_console(self) -> bool {
        match self {
            Self::Seed | Self::Apply | Self::Upgrade => false,
            Self::Console | Self::Import | Self::Rollback | Self::Reapply => true,
        }
    }
}

/// What a whole text may do that is otherwise rejected. Each level includes those before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ForceLevel {
    #[default]
    Nothing,
    /// Discard changes that were made elsewhere.
    DiscardChanges,
    /// Restore access that was revoked.
    All,
}

impl ForceLevel {
    /// Its name in the API.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Nothing => "nothing",
            Self::DiscardChanges => "changes",
            Self::All => "all",
        }
    }
}

/// Who stores a version, and why. An empty string means that it is not known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Provenance {
    /// `agent:NAME` or `key:NAME`.
    pub author: String,
    pub source: VersionSource,
    pub note: String,
    /// A digest of the request and its idempotency key, by which a retry recognizes its version.
    pub request_digest: String,
    /// It is not stored.
    pub force: ForceLevel,
}

/// The content of a version row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionRow {
    pub level: u32,
    /// The SHA-256 of the text, in hexadecimal.
    pub text_hash: String,
    pub time: Time,
    pub provenance: Provenance,
}

/// A version in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionInfo {
    pub version: u64,
    /// `None` if its row holds the full text, as below level 3.
    pub row: Option<VersionRow>,
}

/// One version of a text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VersionedText {
    /// Counts up from 1; 0 is the empty one.
    pub version: u64,
    pub text: Arc<str>,
}

/// The SHA-256 of a text, in hexadecimal.
#[must_use]
pub fn text_hash(text: &str) -> String {
    hex::encode(Sha256::digest(text))
}

impl VersionRow {
    /// The stored form.
    #[must_use]
    pub fn to_stored(&self) -> String {
        let Provenance { author, source, note, request_digest: request, force: _ } = &self.provenance;
        let mut text = level::level_line(self.level);
        let _ = writeln!(text, "{TEXT_HASH_KEY} = {}\ntime = {}", toml_string(&self.text_hash), self.time.0);
        let keys = [("source", source.name()), ("author", author), ("note", note), ("request", request)];
        for (key, value) in keys.into_iter().filter(|(_, value)| !value.is_empty()) {
            let _ = writeln!(text, "{key} = {}", toml_string(value));
        }
        text
    }

    /// `None` for a row that holds a full text, or is of a level that this release does not understand.
    /// Unknown keys are ignored, and an unknown source counts as [`VersionSource::Apply`].
    #[must_use]
    pub fn from_stored(stored: &[u8]) -> Option<Self> {
        let (rest, level) = level::strip_level_line(std::str::from_utf8(stored).ok()?)?;
        let table: toml::Table = rest.starts_with(TEXT_HASH_KEY).then(|| rest.parse().ok())??;
        let text = |key: &str| table.get(key).and_then(toml::Value::as_str).unwrap_or_default().to_owned();
        let source = VersionSource::ALL.into_iter().find(|source| source.name() == text("source"));
        Some(Self {
            level,
            text_hash: table.get(TEXT_HASH_KEY)?.as_str()?.to_owned(),
            time: Time(table.get("time")?.as_integer()?.try_into().ok()?),
            provenance: Provenance {
                author: text("author"),
                source: source.unwrap_or_default(),
                note: text("note"),
                request_digest: text("request"),
                force: ForceLevel::Nothing,
            },
        })
    }
}
