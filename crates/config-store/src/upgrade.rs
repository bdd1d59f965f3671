//! Migrates a store of an earlier release: stores its newest configuration again, as the next version at level
//! [`FLOOR`]. One compare-and-set commits it, so a crash leaves either level. No other row changes: the readers
//! know the old layouts, and the backfills start when they find records of an earlier version.

use std::sync::Arc;

use holdfast_config::center::level::{self, FLOOR};
use holdfast_config::center::version::{Provenance, VersionRow, VersionSource, text_hash};
use holdfast_config::center::{Origin, SecretFiles};
use holdfast_runtime::Runtime;
use holdfast_shard_api::{ApplyError, RequestError};
use holdfast_store::rows::{ReadError, Rows};

use crate::centers::Centers;
use crate::guard;
use crate::versions::{self, StoredText};

/// Below this level, text was stored unmasked.
pub const MASKED_LEVEL: u32 = 2;
/// Below this level there were no contacts, and a secret that starts with `file:` was a literal.
pub(super) const CONTACTS_LEVEL: u32 = 3;

/// Why a store was not migrated.
#[derive(Debug, thiserror::Error)]
pub enum UpgradeError {
    #[error("the store does not respond: {0}")]
    Unavailable(#[from] ReadError),
    #[error("the configuration in the store cannot be read: {0}")]
    Unreadable(String),
    #[error(
        "{0}: a secret that starts with `file:` would now name a file in secrets.directory; pass --center with \
         another secret or a reference"
    )]
    LiteralReferences(String),
    #[error("--center is only for a store that has no contacts yet; apply the file after the upgrade")]
    NeedlessCenter,
    #[error("--center cannot be stored: {0}")]
    Center(#[from] ApplyError),
    #[error("the outcome is unknown, so try again: {0}")]
    Write(#[from] RequestError),
    #[error("a running node has changed the configuration; stop all nodes, and try again")]
    ConcurrentChange,
}

/// The migration of a store below [`FLOOR`].
pub struct Upgrade {
    pub newest_version: u64,
    pub store_level: u32,
    text: String,
    source: VersionSource,
    /// The keys of secrets whose meaning would change.
    literal_references: Vec<String>,
}

impl Upgrade {
    /// `None` if the store is empty, or needs no migration.
    pub async fn find(rows: &dyn Rows) -> Result<Option<Self>, UpgradeError> {
        let Some(row) = versions::last_row(rows, 1, None).await? else { return Ok(None) };
        let stored = versions::stored_text(rows, &row).await?;
        let StoredText { version, level, text } =
            stored.map_err(|error| UpgradeError::Unreadable(error.0))?;
        if level >= FLOOR {
            return Ok(None);
        }
        // A version of a later release looks like level 1, and fails here.
        let mut parsed = versions::parse_config(&text, Origin::Stored).map_err(|found| {
            UpgradeError::Unreadable(format!("configuration {version}: {}", found.join("; ")))
        })?;
        let references = parsed.center.resolve_secrets(&SecretFiles::default()).into_keys();
        let literal_references = references.filter(|_| level < CONTACTS_LEVEL).collect();
        Ok(Some(Self {
            newest_version: version,
            store_level: level,
            text,
            source: VersionSource::Upgrade,
            literal_references,
        }))
    }

    /// Whether the migration links earlier conversations to contacts, by rules that the operator must choose
    /// beforehand.
    #[must_use]
    pub const fn links_contacts(&self) -> bool {
        self.store_level < CONTACTS_LEVEL
    }

    /// Replaces the stored text, with the checks of `holdfast apply`. `centers` must be new.
    pub async fn replace_center(
        &mut self,
        rows: &dyn Rows,
        runtime: &dyn Runtime,
        centers: &Centers,
        text: &str,
    ) -> Result<(), UpgradeError> {
        if !self.links_contacts() {
            return Err(UpgradeError::NeedlessCenter);
        }
        let parsed = versions::parse_config(text, Origin::New).map_err(ApplyError::Invalid)?;
        if let Some(level::LevelRequirement { level, cause }) = level::required(&parsed) {
            let reason = format!("{cause} requires storage level {level}; apply it after the upgrade");
            return Err(ApplyError::Invalid(vec![reason]).into());
        }
        versions::load(rows, runtime, centers).await?;
        guard::admit(rows, runtime, centers, &Arc::new(parsed.center), &Provenance::default()).await?;
        (self.text, self.source) = (parsed.texts.concat(), VersionSource::Apply);
        self.literal_references.clear();
        Ok(())
    }

    /// Fails if the text would change its meaning.
    pub fn check(&self) -> Result<(), UpgradeError> {
        match self.literal_references.as_slice() {
            [] => Ok(()),
            keys => Err(UpgradeError::LiteralReferences(keys.join(", "))),
        }
    }

    /// The last configuration version under which text was stored unmasked.
    pub async fn last_unmasked_version(&self, rows: &dyn Rows) -> Result<Option<u64>, ReadError> {
        let mut below = None;
        while let Some(row) = versions::last_row(rows, 1, below).await? {
            let stored = versions::stored_text(rows, &row).await??;
            if stored.level < MASKED_LEVEL {
                return Ok(Some(stored.version));
            }
            below = Some(stored.version);
        }
        Ok(None)
    }

    /// Stores the new version. Of several concurrent calls with the same text, all succeed.
    pub async fn commit(self, rows: &dyn Rows, runtime: &dyn Runtime) -> Result<(), UpgradeError> {
        self.check()?;
        let provenance = Provenance { source: self.source, ..Provenance::default() };
        let row =
            VersionRow { level: FLOOR, text_hash: text_hash(&self.text), time: runtime.now(), provenance };
        let is_ours = versions::commit(rows, self.newest_version + 1, &row, self.text).await?;
        // A node may have stored the same text at its own level.
        if is_ours && versions::stored_level(rows).await? >= FLOOR {
            Ok(())
        } else {
            Err(UpgradeError::ConcurrentChange)
        }
    }
}
