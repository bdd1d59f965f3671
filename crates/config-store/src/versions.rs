//! Configuration versions in the store: one [`VersionRow`] per version, committed by compare-and-set. The text
//! has a partition of its own. A row from below level 3 holds the text itself.

use std::sync::Arc;

use bytes::Bytes;
use futures_util::future::join;
use holdfast_base::limits;
use holdfast_config::center::version::{Provenance, VersionInfo, VersionRow, text_hash};
use holdfast_config::center::{self, Center, Origin, ParsedConfig, Source, level};
use holdfast_runtime::Runtime;
use holdfast_shard_api::access::Access;
use holdfast_shard_api::{ApplyError, RequestError};
use holdfast_store::journal::keys::parse_number;
use holdfast_store::reading;
use holdfast_store::rows::{ReadError, Row, Rows, Slice, SwapOutcome, Table, WriteError};

use crate::accounts::security::{reset_reused_names, revoke_links};
use crate::accounts::{bindings, revocations};
use crate::centers::Centers;
use crate::former::FormerLookup;
use crate::levels::{Levels, RaiseError};
use crate::{guard, off_thread, people};

/// The partition of the `config` table that holds the contact center's configuration versions.
pub const PARTITION: &[u8] = b"center";
/// Earlier versions that stay parsed for background consumers.
const CACHED_VERSIONS_MAX: usize = 16;
const TEXT_PARTITION_PREFIX: &str = "center-text";
/// The longest text that is parsed on an async thread, in bytes. It takes a few milliseconds.
const INLINE_PARSE_BYTES_MAX: usize = 64 * 1024;

/// The text of a version as it was applied.
pub(super) struct StoredText {
    pub version: u64,
    pub level: u32,
    pub text: String,
}

/// Activates the versions above the active one. A node that has none reads only the newest, so that its
/// startup time does not depend on the number of versions.
///
/// # Errors
/// When the store does not respond, or holds a version that this release cannot read.
pub async fn load(rows: &dyn Rows, runtime: &dyn Runtime, centers: &Centers) -> Result<u64, ReadError> {
    let newer = match centers.current().version {
        0 => last_row(rows, 1, None).await?.into_iter().collect(),
        active => {
            reading::partition(rows, Table::Config, Bytes::from_static(PARTITION), key(active + 1)).await?
        }
    };
    for row in newer {
        let stored = stored_text(rows, &row).await??;
        // Callers that found the same version wait for the first caller, so that the version is parsed only
        // once.
        let _guard = centers.activation_lock.lock().await;
        if stored.version <= centers.current().version {
            continue;
        }
        let own = centers.being_stored.lock().upgrade();
        let parsed = match own.filter(|own| own.texts == [stored.text.as_str()]) {
            Some(own) => Some(Ok(with_version(Arc::unwrap_or_clone(own), &stored))),
            None => parse_off_thread(runtime, stored.text.len(), move || decode(&stored)).await,
        };
        let ParsedConfig { mut center, mut warnings, .. } = parsed.ok_or_else(stopping_error)??;
        warnings.retain(|warning| {
            !rows.is_encrypted() || warning.message != center::Problem::LITERAL_SECRET_WARNING
        });
        let version = center.version;
        let files = center.secret_files();
        let files = centers.secret_directory().read(&files).await;
        if centers.activate(center, files) {
            for warning in warnings.iter().filter(|warning| !warning.is_suggestion()) {
                tracing::warn!(version, error = %warning, "configuration warning");
            }
        }
    }
    // These follow the activation, because a password applies only to the configured hash that it replaced.
    let has_providers = !centers.current().sign_in.is_empty();
    let users = async { if has_providers { people::load(rows, centers).await } else { Ok(()) } };
    let (users, passwords) = join(users, crate::passwords::load(rows, centers)).await;
    users.and(passwords).map(|()| centers.current().version)
}

/// Reads earlier versions, newest first, until one has what is wanted or none is left.
///
/// # Errors
/// When the store does not respond. The next call continues where this one stopped.
pub async fn load_former(
    rows: &dyn Rows,
    runtime: &dyn Runtime,
    centers: &Centers,
    lookup: &FormerLookup,
) -> Result<(), ReadError> {
    while centers.unread_version_for(lookup).is_some() {
        let _guard = centers.former_read_lock.lock().await;
        let Some(below) = centers.unread_version_for(lookup) else { break };
        let Some(row) = last_row(rows, 1, Some(below)).await? else {
            centers.add_former(0, below, None);
            continue;
        };
        let version = parse_number(&row.clustering);
        let stored = stored_text(rows, &row).await?;
        let parsed = off_thread(runtime, move || decode(&stored?)).await.ok_or_else(stopping_error)?;
        if let Err(error) = &parsed {
            tracing::warn!(version, %error, "an earlier configuration version cannot be read and is skipped");
        }
        centers.add_former(version, below, parsed.as_ref().ok().map(|parsed| &parsed.center));
    }
    Ok(())
}

/// One version; `None` if it is missing or cannot be parsed.
pub async fn version(
    rows: &dyn Rows,
    runtime: &dyn Runtime,
    centers: &Centers,
    version: u64,
) -> Result<Option<Arc<Center>>, ReadError> {
    let current = centers.current();
    if version == current.version {
        return Ok(Some(current));
    }
    let mut cache = centers.cached_versions.lock().await;
    let cached = cache.iter().position(|(known, _)| *known == version).and_then(|at| cache.remove(at));
    let center = match cached {
        Some((_, center)) => center,
        None => {
            let Some(row) = last_row(rows, version, version.checked_add(1)).await? else { return Ok(None) };
            let stored = stored_text(rows, &row).await?;
            let parsed = off_thread(runtime, move || decode(&stored?)).await.ok_or_else(stopping_error)?;
            if let Err(error) = &parsed {
                tracing::warn!(version, %error, "an earlier configuration version cannot be read and is skipped");
            }
            parsed.ok().map(|parsed| Arc::new(parsed.center))
        }
    };
    cache.push_front((version, center.clone()));
    cache.truncate(CACHED_VERSIONS_MAX);
    Ok(center)
}

/// Up to `limit` versions below `below`, newest first. The store may return fewer than exist.
///
/// # Errors
/// When the store does not respond.
pub async fn history(rows: &dyn Rows, below: u64, limit: usize) -> Result<Vec<VersionInfo>, ReadError> {
    if below <= 1 {
        return Ok(Vec::new());
    }
    let slice = Slice { limit, bytes_max: limits::STORE_PAGE_BYTES, ..newest_slice(1, Some(below)) };
    let info = |row: &Row| VersionInfo {
        version: parse_number(&row.clustering),
        row: VersionRow::from_stored(&row.value),
    };
    Ok(rows.read(slice).await?.rows.iter().map(info).collect())
}

/// The storage level of the newest version; 0 if there is none.
///
/// # Errors
/// When the store does not respond, or the version is damaged.
pub async fn stored_level(rows: &dyn Rows) -> Result<u32, ReadError> {
    let Some(row) = last_row(rows, 1, None).await? else { return Ok(0) };
    Ok(stored_text(rows, &row).await??.level)
}

/// The row of the highest stored version that is at least `from` and below `to`.
pub(super) async fn last_row(rows: &dyn Rows, from: u64, to: Option<u64>) -> Result<Option<Row>, ReadError> {
    Ok(rows.read(newest_slice(from, to)).await?.rows.pop())
}

fn newest_slice(from: u64, to: Option<u64>) -> Slice {
    Slice {
        table: Table::Config,
        partition: Bytes::from_static(PARTITION),
        from: key(from),
        to: to.map(key),
        limit: 1,
        bytes_max: usize::MAX,
        reverse: true,
    }
}

/// The outer error is the store's, and a retry may succeed. The inner one means that the version is damaged.
pub(super) async fn stored_text(
    rows: &dyn Rows,
    row: &Row,
) -> Result<Result<StoredText, ReadError>, ReadError> {
    let version = parse_number(&row.clustering);
    let damaged = |reason: &str| ReadError(format!("configuration {version}: {reason}"));
    let utf8 = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).map_err(|error| damaged(&error.to_string()));
    let Some(VersionRow { level, text_hash, .. }) = VersionRow::from_stored(&row.value) else {
        let applied = utf8(&row.value).map(|stored| level::original_text_and_level(&stored));
        return Ok(applied.map(|(text, level)| StoredText { version, level, text }));
    };
    let slice = Slice { partition: text_partition(&text_hash), from: Bytes::new(), ..newest_slice(0, None) };
    let found = rows.read(slice).await?.rows.pop();
    let found = found.ok_or_else(|| damaged("its text is missing; restore the whole table `config`"));
    Ok(found.and_then(|found| utf8(&found.value)).map(|text| StoredText { version, level, text }))
}

/// The partition of the text with this hash.
#[must_use]
pub fn text_partition(hash: &str) -> Bytes {
    format!("{TEXT_PARTITION_PREFIX}{hash}").into()
}

/// Parses a text of this size, on another thread if it is long. `None` if the node is stopping.
pub(super) async fn parse_off_thread<T: Send + 'static>(
    runtime: &dyn Runtime,
    bytes: usize,
    parse: impl FnOnce() -> T + Send + 'static,
) -> Option<T> {
    if bytes <= INLINE_PARSE_BYTES_MAX { Some(parse()) } else { off_thread(runtime, parse).await }
}

pub(super) fn stopping_error() -> ReadError {
    ReadError("the node is stopping".to_owned())
}

fn decode(stored: &StoredText) -> Result<ParsedConfig, ReadError> {
    let parsed = parse_config(&stored.text, Origin::Stored)
        .map_err(|found| ReadError(format!("configuration {}: {}", stored.version, found.join("; "))))?;
    Ok(with_version(parsed, stored))
}

fn with_version(mut parsed: ParsedConfig, &StoredText { version, level, .. }: &StoredText) -> ParsedConfig {
    (parsed.center.version, parsed.center.level) = (version, level);
    if level < crate::upgrade::CONTACTS_LEVEL {
        parsed.center.treat_references_as_literals();
    }
    parsed
}

/// Stores a new version that is based on `base`, unless another one was stored first.
///
/// # Errors
/// When [`guard`] rejects it, when another version is active, or when the outcome is unknown.
pub async fn apply(
    rows: &dyn Rows,
    runtime: &dyn Runtime,
    centers: &Centers,
    levels: &Levels,
    access: &Access,
    (base, text, provenance): (u64, String, Provenance),
) -> Result<u64, ApplyError> {
    let parsed = parse_off_thread(runtime, text.len(), move || {
        parse_config(&text, Origin::New).map(|parsed| {
            // The canonical text is stored, and another spelling may have other warnings.
            let reusable = (parsed.texts == [text.as_str()]).then(|| Arc::new(parsed.clone()));
            (level::required(&parsed), parsed.texts.concat(), parsed.center, reusable)
        })
    });
    let parsed = parsed.await;
    let (required, text, new, reusable) =
        parsed.ok_or(RequestError::Closing)?.map_err(ApplyError::Invalid)?;
    let reload = || async { load(rows, runtime, centers).await.map_err(|_| RequestError::Unknown) };
    let current = reload().await?;
    if base != current {
        return Err(ApplyError::Conflict { current });
    }
    let new = Arc::new(new);
    guard::admit(rows, runtime, centers, &new, &provenance).await?;
    let old = centers.current();
    let level = level_for(&old, required, levels).await?;
    // Before the commit, so that an interruption cannot leave a token that becomes valid again.
    revocations::revoke_disabled(rows, access, &old, &new, runtime.now()).await?;
    let declared = centers.declared();
    // A token from single sign-on would stay valid for a group's user or a new agent of that name.
    let removed_bound = bindings::removed_accounts(rows, &declared, &new).await?;
    for agent in &removed_bound {
        revocations::revoke_all_devices(rows, access, agent, runtime.now()).await?;
    }
    revoke_links(rows, &declared, &new).await?;
    let text =
        if old.level == level::FLOOR && level > old.level { center::pin_defaults(&text) } else { text };
    let row = VersionRow { level, text_hash: text_hash(&text), time: runtime.now(), provenance };
    *centers.being_stored.lock() = reusable.as_ref().map(Arc::downgrade).unwrap_or_default();
    let is_ours = commit(rows, base + 1, &row, text).await?;
    if is_ours
        && let Err(error) =
            reset_reused_names(rows, access, &declared, &new, &removed_bound, runtime.now()).await
    {
        tracing::warn!(%error, "cannot update added and removed accounts; a reused name may keep its second factor or binding");
    }
    let current = reload().await?;
    if is_ours { Ok(base + 1) } else { Err(ApplyError::Conflict { current }) }
}

/// Stores a version, and returns false if another has its number.
pub(super) async fn commit(
    rows: &dyn Rows,
    version: u64,
    row: &VersionRow,
    text: String,
) -> Result<bool, RequestError> {
    // If the row exists, it holds the same text.
    insert_if_absent(rows, (text_partition(&row.text_hash), Bytes::new()), text).await?;
    let is_same = |found: VersionRow| {
        found.text_hash == row.text_hash && found.provenance.request_digest == row.provenance.request_digest
    };
    let found =
        insert_if_absent(rows, (Bytes::from_static(PARTITION), key(version)), row.to_stored()).await?;
    Ok(found.is_none_or(|found| VersionRow::from_stored(&found).is_some_and(is_same)))
}

/// Stores a row unless it exists. Returns the existing value if there is one.
async fn insert_if_absent(
    rows: &dyn Rows,
    row_key: (Bytes, Bytes),
    value: String,
) -> Result<Option<Bytes>, RequestError> {
    match rows.compare_and_set(Table::Config, row_key, None, value.into()).await {
        Ok(SwapOutcome::Won) => Ok(None),
        Ok(SwapOutcome::Lost(Some(found))) => Ok(Some(found)),
        Ok(SwapOutcome::Lost(None)) | Err(WriteError::Unknown(_)) => Err(RequestError::Unknown),
        Err(WriteError::Rejected(_)) => Err(RequestError::StoreFull),
    }
}

/// The level that a new version is stored at: the one it requires and no higher, so that an upgrade can be rolled
/// back. The first version has nothing to roll back to, and gets the highest level that all nodes support.
async fn level_for(
    current: &Center,
    required: Option<level::LevelRequirement>,
    levels: &Levels,
) -> Result<u32, ApplyError> {
    let current_level = current.level.max(level::FLOOR);
    let required = required.filter(|required| required.level > current_level);
    let lowest = required.as_ref().map_or(current_level, |required| required.level);
    let highest = if current.version == 0 { level::NEWEST } else { lowest };
    let mut older = Vec::new();
    for level in (lowest.max(current.level + 1)..=highest).rev() {
        match levels.raise(level).await {
            Ok(()) => return Ok(level),
            Err(RaiseError::OlderNodes(nodes)) => older = nodes,
            Err(RaiseError::Timeout) => return Err(RequestError::Unknown.into()),
        }
    }
    if older.is_empty() {
        return Ok(current_level);
    }
    let cause = required.map_or_else(|| "the configuration".to_owned(), |required| required.cause);
    Err(ApplyError::Invalid(vec![format!(
        "{cause} requires a newer release than these nodes run: {}. Upgrade them first, or remove nodes \
         that will not return with `holdfast cluster remove`",
        older.join(", ")
    )]))
}

/// The text of one version. After a raise, an earlier text gets the keys that keep its meaning, so that a
/// rollback to it switches nothing on.
///
/// # Errors
/// When the store does not respond.
pub async fn text(rows: &dyn Rows, version: u64, active_level: u32) -> Result<Option<String>, ReadError> {
    let Some(row) = last_row(rows, version, version.checked_add(1)).await? else { return Ok(None) };
    let StoredText { level, text, .. } = stored_text(rows, &row).await??;
    let is_before_raise = level <= level::FLOOR && active_level > level::FLOOR;
    Ok(Some(if is_before_raise { center::pin_defaults(&text) } else { text }))
}

pub(super) fn parse_config(text: &str, origin: Origin) -> Result<ParsedConfig, Vec<String>> {
    center::read(&[Source { name: "configuration", text }], origin)
        .map_err(|problems| problems.iter().map(ToString::to_string).collect())
}

fn key(version: u64) -> Bytes {
    version.to_be_bytes().to_vec().into()
}
