//! What a new version may do to the active one. Every way of storing a configuration passes [`admit`].

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use holdfast_base::limits::CONFIG_PROBLEMS_MAX;
use holdfast_base::types::AgentId;
use holdfast_base::types::synthetic::{self, CANARY_NAME};
use holdfast_config::center::version::{ForceLevel, Provenance, VersionInfo, VersionSource};
use holdfast_config::center::{self, Agent, Center, Grant, StaffRole};
use holdfast_runtime::Runtime;
use holdfast_shard_api::{ApplyError, RequestError};
use holdfast_store::rows::{ReadError, Rows};

use crate::centers::Centers;
use crate::former::FormerLookup;
use crate::versions::{self, parse_off_thread, stopping_error};

const HISTORY_PAGE: usize = 100;
/// The approximate size of an agent's table, from which the cost of a comparison is estimated.
const AGENT_TABLE_BYTES: usize = 256;

/// Rejects a version that is invalid here or that, without being forced to, restores revoked access or
/// discards changes that were made elsewhere.
pub(super) async fn admit(
    rows: &dyn Rows,
    runtime: &dyn Runtime,
    centers: &Centers,
    new: &Arc<Center>,
    by: &Provenance,
) -> Result<(), ApplyError> {
    let errors = validation_errors(centers, new, by.source).await;
    if !errors.is_empty() {
        return Err(ApplyError::Invalid(errors));
    }
    let (mut restored, mut discarded) = (Vec::new(), Vec::new());
    if by.force < ForceLevel::All {
        restored = restored_access(rows, runtime, centers, new, by.source).await.map_err(unknown_outcome)?;
    }
    if by.force < ForceLevel::DiscardChanges && !by.source.is_console() {
        discarded =
            discarded_changes(rows, runtime, centers, new, by.source).await.map_err(unknown_outcome)?;
    }
    if restored.is_empty() && discarded.is_empty() {
        return Ok(());
    }
    restored.truncate(CONFIG_PROBLEMS_MAX);
    discarded.truncate(CONFIG_PROBLEMS_MAX);
    Err(ApplyError::NeedsForce { restored, discarded })
}

/// Why the console cannot store a valid configuration. An error about one key starts with that key and a colon.
///
/// # Errors
/// When the store does not respond.
pub async fn preview_errors(
    rows: &dyn Rows,
    runtime: &dyn Runtime,
    centers: &Centers,
    new: &Arc<Center>,
    source: VersionSource,
) -> Result<Vec<String>, RequestError> {
    let mut errors = validation_errors(centers, new, source).await;
    errors.extend(restored_access(rows, runtime, centers, new, source).await.map_err(unknown_outcome)?);
    Ok(errors)
}

fn unknown_outcome(_: ReadError) -> RequestError {
    RequestError::Unknown
}

async fn validation_errors(centers: &Centers, new: &Center, source: VersionSource) -> Vec<String> {
    if let Some(reason) = lockout_error(&centers.declared(), new, source) {
        return vec![reason.to_owned()];
    }
    if let Some(table) = canary_unit_grant(new) {
        return vec![format!(
            "{table}.units: `{CANARY_NAME}` is reserved for the continuous canary; remove it"
        )];
    }
    let mut center = new.clone();
    let files = centers.secret_directory().read(&center.secret_files()).await;
    let errors = center.resolve_secrets(&files);
    errors.iter().take(CONFIG_PROBLEMS_MAX).map(|(key, reason)| format!("{key}: {reason}")).collect()
}

/// The first table that grants the canary's unit. Lists, reports and searches show only the caller's units.
fn canary_unit_grant(center: &Center) -> Option<String> {
    let agents = center.agents.iter().map(|(name, agent)| ("agent", &name.0, &agent.units));
    let keys = center.keys.iter().map(|(name, key)| ("key", name, &key.units));
    let groups = center.sign_in.iter().flat_map(|(name, provider)| {
        provider.group.values().map(move |group| ("sign_in", name, &group.units))
    });
    let (section, name, _) = agents
        .chain(keys)
        .chain(groups)
        .find(|(_, _, units)| units.iter().any(|unit| unit == CANARY_NAME))?;
    Some(format!("{section}.{name}"))
}

/// Whether a key belongs to an entry that `holdfast drill` maintains. The operator's files may lack such an
/// entry or have an older form of it, and must still apply.
fn is_synthetic(path: &str, active: &Center, new: &Center) -> bool {
    let mut parts = path.split('.');
    parts.next().zip(parts.next()).is_some_and(|(section, name)| {
        let unit = active.unit_of_entry(section, name).or_else(|| new.unit_of_entry(section, name));
        synthetic::is_drill_entry(section, name, unit)
    })
}

/// A file may leave the administration to a key. Nobody can sign in to the console with one.
fn lockout_error(old: &Center, new: &Center, source: VersionSource) -> Option<&'static str> {
    let is_admin = |agent: &Agent| agent.roles.contains(&StaffRole::Admin);
    let has_human_admin = |center: &Center| {
        let mut groups = center.sign_in.values().flat_map(|provider| provider.group.values());
        center.agents.values().any(|agent| is_admin(agent) && !agent.disabled)
            || groups.any(|group| group.roles.contains(&StaffRole::Admin))
    };
    let has_key = |center: &Center| center.keys.values().any(|key| key.roles.contains(&StaffRole::Admin));
    if has_human_admin(new) {
        None
    } else if has_human_admin(old) && (source.is_console() || new.agents.values().any(is_admin)) {
        Some(
            "at least one enabled account or group must keep the admin role, or nobody can sign in to the console",
        )
    } else {
        ((has_human_admin(old) || has_key(old)) && !has_key(new)).then_some(
            "at least one agent, key or group must keep the admin role, which is required to apply a configuration",
        )
    }
}

async fn restored_access(
    rows: &dyn Rows,
    runtime: &dyn Runtime,
    centers: &Centers,
    new: &Arc<Center>,
    source: VersionSource,
) -> Result<Vec<String>, ReadError> {
    // An edit names the key that it sets, which is the explicit act.
    if source == VersionSource::Console {
        return Ok(Vec::new());
    }
    let (active, new) = (centers.declared(), new.clone());
    let bytes = AGENT_TABLE_BYTES * active.agents.len().max(new.agents.len());
    let compare = move || {
        let mut gained = new.grants_beyond(&active);
        // Each drill replaces its agents' password, and a file without them removes them. Only disabling one
        // is a deliberate revocation.
        gained.retain(|grant| match &grant.table_path[..] {
            [kind, name] if kind == "agent" && new.is_drill_agent(name) => {
                grant.key == "disabled" && active.agents.contains_key(&AgentId(name.clone()))
            }
            // A table that only locks out a group user gives no access.
            [kind, name] if kind == "agent" && source == VersionSource::Import => {
                let id = AgentId(name.clone());
                let is_locked = |agent: &Agent| agent.disabled && agent.password.is_empty();
                active.agents.contains_key(&id) || !new.agents.get(&id).is_some_and(is_locked)
            }
            _ => true,
        });
        gained
    };
    let gained = parse_off_thread(runtime, bytes, compare).await.ok_or_else(stopping_error)?;
    if !gained.is_empty() {
        versions::load_former(rows, runtime, centers, &FormerLookup::AllAgents).await?;
    }
    let mut revocations = BTreeMap::new();
    for grant in &gained {
        // One line for each table.
        if let Some(version) = centers.revoking_version(grant) {
            revocations.entry(&grant.table_path).or_insert((version, grant));
        }
    }
    if source == VersionSource::Import {
        // An import cannot be forced, and must be able to replace one that was rolled back.
        for version in revocations.values().map(|(version, _)| *version).collect::<BTreeSet<_>>() {
            if is_rollback(&versions::history(rows, version + 1, 3).await?) {
                revocations.retain(|_, (own, _)| *own != version);
            }
        }
    }
    let describe = |(version, grant): (u64, &Grant)| {
        format!("{}: restores access that version {version} revoked; grant it in the console", grant.path())
    };
    Ok(revocations.into_values().map(describe).collect())
}

/// Whether the first of these versions is a rollback, or a file that exactly reverts the import before it.
fn is_rollback(newest_first: &[VersionInfo]) -> bool {
    let rows: Vec<_> = newest_first.iter().map_while(|info| info.row.as_ref()).collect();
    rows.first().is_some_and(|row| row.provenance.source == VersionSource::Rollback)
        || matches!(rows[..], [file, import, before]
            if import.provenance.source == VersionSource::Import && file.text_hash == before.text_hash)
}

/// What `new` does to the changes since the last version that came the same way, or from a seed file.
async fn discarded_changes(
    rows: &dyn Rows,
    runtime: &dyn Runtime,
    centers: &Centers,
    new: &Arc<Center>,
    source: VersionSource,
) -> Result<Vec<String>, ReadError> {
    let (active, new) = (centers.declared(), new.clone());
    let is_elsewhere = |other: VersionSource| other != source && other != VersionSource::Seed;
    let mut start = active.version;
    while start > 1 {
        let page = versions::history(rows, start + 1, HISTORY_PAGE).await?;
        let sources = page.iter().map(|info| info.row.as_ref().map(|row| row.provenance.source));
        let count = sources.take_while(|source| source.is_some_and(is_elsewhere)).count();
        if count == 0 {
            break;
        }
        start = start.saturating_sub(count as u64).max(1);
    }
    if start == active.version {
        return Ok(Vec::new());
    }
    let before = versions::version(rows, runtime, centers, start).await?.unwrap_or_default();
    let bytes = AGENT_TABLE_BYTES * active.agents.len().max(new.agents.len());
    let compare = move || {
        let mut changes = center::discarded_changes(&before, &active, &new);
        changes.retain(|change| !is_synthetic(&change.path, &active, &new));
        changes
    };
    let changes = parse_off_thread(runtime, bytes, compare).await.ok_or_else(stopping_error)?;
    let describe =
        |change: center::Change| format!("{change} (discards a change made since version {start})");
    Ok(changes.into_iter().map(describe).collect())
}
