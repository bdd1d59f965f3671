//! Versioned configuration in the store: one row per version, numbered by whoever applies first. Never decides what a
//! version means; the node that applies parses it before it is stored.

use bytes::Bytes;

use crate::center::{self, Center, Origin, Parsed, Source, StaffRole, level};
use crate::shard::api::{ApplyError, RequestError};
use crate::shard::config::centers::Centers;
use crate::shard::config::levels::{Levels, TooEarly};
use crate::shard::config::people;
use crate::store::journal::keys::number;
use crate::store::reading;
use crate::store::rows::{ReadError, Rows, Slice, Swap, Table, WriteError};

/// The kind of configuration that a contact center is.
const KIND: &[u8] = b"center";

/// Reads every version above the newest that is known, and puts it in force.
///
/// # Errors
/// When the store gives no answer, or holds a version that this release cannot read.
pub async fn load(rows: &dyn Rows, centers: &Centers) -> Result<u64, ReadError> {
    let newest = centers.current().version;
    for row in reading::partition(rows, Table::Config, Bytes::from_static(KIND), key(newest + 1)).await? {
        let version = number(&row.clustering);
        let text = std::str::from_utf8(&row.value).map_err(|e| ReadError(e.to_string()))?;
        let (text, level) = level::applied(text);
        let Parsed { mut center, .. } = read(&text, Origin::Stored)
            .map_err(|found| ReadError(format!("configuration {version}: {}", found.join("; "))))?;
        (center.version, center.level) = (version, level);
        centers.add(center);
    }
    if !centers.current().sign_in.is_empty() {
        people::load(rows, centers).await?;
    }
    Ok(centers.current().version)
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
        let why = "nobody would have the role admin, and then nobody could change the configuration again";
        return Err(ApplyError::Invalid(vec![why.to_owned()]));
    }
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
        "{cause} needs a release that these nodes do not have yet: {}. Upgrade them first, or remove nodes \
         that will not return with `holdfast cluster remove`",
        older.join(", ")
    )]))
}

/// The text of one version.
///
/// # Errors
/// When the store gives no answer.
pub async fn text(rows: &dyn Rows, version: u64) -> Result<Option<String>, ReadError> {
    let slice = Slice {
        table: Table::Config,
        partition: Bytes::from_static(KIND),
        from: key(version),
        to: Some(key(version + 1)),
        limit: 1,
        bytes: usize::MAX,
        reverse: false,
    };
    let page = rows.read(slice).await?;
    Ok(page.rows.first().map(|row| level::applied(&String::from_utf8_lossy(&row.value)).0))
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
