//! Versioned configuration in the store: one row per version, numbered by whoever applies first. Never decides what a
//! version means; the node that applies parses it before it is stored.

use std::sync::Arc;

use bytes::Bytes;

use crate::center::{self, Center, Origin, Parsed, Source, StaffRole, level};
use crate::limits;
use crate::runtime::Runtime;
use crate::shard::api::{ApplyError, RequestError};
use crate::shard::config::centers::Centers;
use crate::shard::config::former::Wanted;
use crate::shard::config::levels::{Levels, TooEarly};
use crate::shard::config::{off_thread, people};
use crate::store::journal::keys::number;
use crate::store::reading;
use crate::store::rows::{ReadError, Row, Rows, Slice, Swap, Table, WriteError};

/// The kind of configuration that a contact center is.
const KIND: &[u8] = b"center";
/// Earlier versions that stay parsed for background consumers.
const CACHED_VERSIONS: usize = 16;

/// Activates the versions above the active one. A node that has none reads only the newest, so that its
/// startup time does not depend on the number of versions.
///
/// # Errors
/// When the store does not respond, or holds a version that this release cannot read.
pub async fn load(rows: &dyn Rows, centers: &Centers) -> Result<u64, ReadError> {
    let newer = match centers.current().version {
        0 => last(rows, 1, None).await?.into_iter().collect(),
        active => reading::partition(rows, Table::Config, Bytes::from_static(KIND), key(active + 1)).await?,
    };
    for row in newer {
        let Parsed { mut center, warnings, .. } = decode(&row)?;
        let (version, files) = (center.version, center.secret_files());
        let files = centers.secret_directory().read(&files).await;
        if centers.add(center, files) {
            warnings
                .iter()
                .for_each(|warning| tracing::warn!(version, error = %warning, "configuration warning"));
        }
    }
    if !centers.current().sign_in.is_empty() {
        people::load(rows, centers).await?;
    }
    super::passwords::load(rows, centers).await?;
    Ok(centers.current().version)
}

/// Reads earlier versions, newest first, until one has what is wanted or none is left.
///
/// # Errors
/// When the store does not respond. The next call continues where this one stopped.
pub async fn load_former(
    (rows, runtime): (&dyn Rows, &dyn Runtime),
    centers: &Centers,
    wanted: &Wanted,
) -> Result<(), ReadError> {
    while centers.unread_for(wanted).is_some() {
        let _turn = centers.reading_former.lock().await;
        let Some(below) = centers.unread_for(wanted) else { break };
        let Some(row) = last(rows, 1, Some(below)).await? else {
            centers.add_former((0, below), None);
            continue;
        };
        let version = number(&row.clustering);
        let parsed = off_thread(runtime, move || decode(&row)).await;
        let parsed = parsed.ok_or_else(|| ReadError("the node is stopping".to_owned()))?;
        if let Err(error) = &parsed {
            tracing::warn!(version, %error, "an earlier configuration version cannot be read and is skipped");
        }
        centers.add_former((version, below), parsed.as_ref().ok().map(|parsed| &parsed.center));
    }
    Ok(())
}

/// One version; `None` if it is missing or cannot be parsed.
pub async fn version(
    (rows, runtime): (&dyn Rows, &dyn Runtime),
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
            let Some(row) = last(rows, version, version.checked_add(1)).await? else { return Ok(None) };
            let parsed = off_thread(runtime, move || decode(&row)).await;
            let parsed = parsed.ok_or_else(|| ReadError("the node is stopping".to_owned()))?;
            if let Err(error) = &parsed {
                tracing::warn!(version, %error, "an earlier configuration version cannot be read and is skipped");
            }
            parsed.ok().map(|parsed| Arc::new(parsed.center))
        }
    };
    cache.push_front((version, center.clone()));
    cache.truncate(CACHED_VERSIONS);
    Ok(center)
}

/// The highest stored version from `from` to below `to`.
async fn last(rows: &dyn Rows, from: u64, to: Option<u64>) -> Result<Option<Row>, ReadError> {
    let slice = Slice {
        table: Table::Config,
        partition: Bytes::from_static(KIND),
        from: key(from),
        to: to.map(key),
        limit: 1,
        bytes: usize::MAX,
        reverse: true,
    };
    Ok(rows.read(slice).await?.rows.pop())
}

fn decode(row: &Row) -> Result<Parsed, ReadError> {
    let version = number(&row.clustering);
    let text = std::str::from_utf8(&row.value).map_err(|e| ReadError(e.to_string()))?;
    let (text, level) = level::applied(text);
    let mut parsed = read(&text, Origin::Stored)
        .map_err(|found| ReadError(format!("configuration {version}: {}", found.join("; "))))?;
    (parsed.center.version, parsed.center.level) = (version, level);
    if level < 3 {
        parsed.center.treat_references_as_literals();
    }
    Ok(parsed)
}

/// Stores a new version made from `base`, if nobody was faster.
///
/// # Errors
/// When it does not hold together, when another version is in force, or when the store gives no certain answer.
pub async fn apply(
    rows: &dyn Rows,
    (centers, levels): (&Centers, &Levels),
    (base, text): (u64, String),
) -> Result<u64, ApplyError> {
    let parsed = read(&text, Origin::New).map_err(ApplyError::Invalid)?;
    let (new, text) = (&parsed.center, parsed.texts.concat());
    load(rows, centers).await.map_err(|_| RequestError::Unknown)?;
    let current = centers.current().version;
    if base != current {
        return Err(ApplyError::Conflict { current });
    }
    if has_admin(&centers.current()) && !has_admin(new) {
        let why = "at least one agent, key or group must keep the admin role, which is required to apply a configuration";
        return Err(ApplyError::Invalid(vec![why.to_owned()]));
    }
    check_secrets(centers, new.clone()).await?;
    let level = level_for(&centers.current(), level::required(&parsed), levels).await?;
    let (at, text) = ((Bytes::from_static(KIND), key(base + 1)), level::stored(&text, new, level));
    let won = rows.compare_and_set(Table::Config, at, None, Bytes::from(text.clone())).await;
    match won {
        Ok(Swap::Won) => {}
        // The same text under this number is our own earlier try, or as good.
        Ok(Swap::Lost(Some(found))) if found == text.as_bytes() => {}
        Ok(Swap::Lost(_)) => {
            load(rows, centers).await.map_err(|_| RequestError::Unknown)?;
            return Err(ApplyError::Conflict { current: centers.current().version });
        }
        Err(WriteError::Unknown(_)) => return Err(RequestError::Unknown.into()),
        Err(WriteError::Refused(_)) => return Err(RequestError::Full.into()),
    }
    load(rows, centers).await.map_err(|_| RequestError::Unknown)?;
    Ok(base + 1)
}

/// The level that a new version is stored at: the one it requires and no higher, so that an upgrade can be rolled
/// back. The first version has nothing to roll back to, and gets the highest level that all nodes support.
async fn level_for(
    current: &Center,
    required: Option<level::Requirement>,
    levels: &Levels,
) -> Result<u32, ApplyError> {
    let now = current.level.max(1);
    let required = required.filter(|required| required.level > now);
    let lowest = required.as_ref().map_or(now, |required| required.level);
    let highest = if current.version == 0 { level::NEWEST } else { lowest };
    let mut older = Vec::new();
    for level in (lowest.max(now + 1)..=highest).rev() {
        match levels.raise(level).await {
            Ok(()) => return Ok(level),
            Err(TooEarly::Older(nodes)) => older = nodes,
            Err(TooEarly::Unknown) => return Err(RequestError::Unknown.into()),
        }
    }
    let Some(level::Requirement { cause, .. }) = required else { return Ok(now) };
    Err(ApplyError::Invalid(vec![format!(
        "{cause} requires a newer release than these nodes run: {}. Upgrade them first, or remove nodes \
         that will not return with `holdfast cluster remove`",
        older.join(", ")
    )]))
}

/// The text of one version.
///
/// # Errors
/// When the store gives no answer.
pub async fn text(rows: &dyn Rows, version: u64) -> Result<Option<String>, ReadError> {
    let row = last(rows, version, version.checked_add(1)).await?;
    Ok(row.map(|row| level::applied(&String::from_utf8_lossy(&row.value)).0))
}

/// Rejects a configuration with a reference that this node cannot resolve.
async fn check_secrets(centers: &Centers, mut center: Center) -> Result<(), ApplyError> {
    let files = centers.secret_directory().read(&center.secret_files()).await;
    let errors = center.resolve_secrets(&files);
    if errors.is_empty() {
        return Ok(());
    }
    let errors = errors.iter().take(limits::PROBLEMS_MAX).map(|(key, why)| format!("{key}: {why}"));
    Err(ApplyError::Invalid(errors.collect()))
}

/// Whether somebody may change the configuration.
fn has_admin(center: &Center) -> bool {
    let agents = center.agents.values().map(|agent| &agent.roles);
    let groups = center.sign_in.values().flat_map(|way| way.group.values()).map(|group| &group.roles);
    let mut roles = agents.chain(center.keys.values().map(|key| &key.roles)).chain(groups);
    roles.any(|roles| roles.contains(&StaffRole::Admin))
}

fn read(text: &str, origin: Origin) -> Result<Parsed, Vec<String>> {
    center::read(&[Source { name: "configuration", text }], origin)
        .map_err(|problems| problems.iter().map(ToString::to_string).collect())
}

fn key(version: u64) -> Bytes {
    version.to_be_bytes().to_vec().into()
}
