//! Finds the workbins that were removed from a unit, such as those of former agents, and that still hold some of
//! its conversations. Desks poll the list of workbins, so the result is cached.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use holdfast_base::types::WorkbinId;
use holdfast_config::center::Center;
use holdfast_shard_api::parking::Paging;
use holdfast_shard_api::{RequestError, StaffRouter};

use super::ApiState;

/// Nanoseconds for which a scan is used if the configuration does not change. Nothing can be parked in these
/// workbins, so the result only lists too much.
const SCAN_INTERVAL_NANOS: u64 = 600 * 1_000_000_000;
const CONCURRENT_READS: usize = 8;
/// The entries of a workbin from which its units are taken.
const SAMPLED_ENTRIES_MAX: usize = 100;

/// Each orphaned workbin, with the units whose conversations are left in it.
pub(crate) type Orphans = BTreeMap<WorkbinId, BTreeSet<String>>;

/// The result of the last scan.
#[derive(Default)]
pub struct OrphanCache(tokio::sync::Mutex<Option<Scan>>);

struct Scan {
    config_version: u64,
    at: u64,
    orphans: Arc<Orphans>,
}

pub(super) async fn find_orphans(
    state: &ApiState,
    router: &dyn StaffRouter,
) -> Result<Arc<Orphans>, RequestError> {
    let mut last = state.orphan_workbins.0.lock().await;
    let center = state.center();
    let now = state.runtime.monotonic_nanos();
    let is_fresh = |scan: &&Scan| {
        scan.config_version == center.version && now.saturating_sub(scan.at) < SCAN_INTERVAL_NANOS
    };
    if let Some(scan) = last.as_ref().filter(is_fresh) {
        return Ok(scan.orphans.clone());
    }
    let former = router.former_workbins().await?;
    let reads: Vec<_> = former.into_iter().map(|workbin| orphaned_units(workbin, &center, router)).collect();
    let mut orphans: Orphans = stream::iter(reads).buffered(CONCURRENT_READS).try_collect().await?;
    orphans.retain(|_, units| !units.is_empty());
    let orphans = Arc::new(orphans);
    *last = Some(Scan { config_version: center.version, at: now, orphans: orphans.clone() });
    Ok(orphans)
}

async fn orphaned_units(
    workbin: WorkbinId,
    center: &Center,
    router: &dyn StaffRouter,
) -> Result<(WorkbinId, BTreeSet<String>), RequestError> {
    let units = center.units.keys().filter(|unit| !center.has_workbin(&workbin, unit)).cloned().collect();
    let page =
        router.workbin(workbin.clone(), units, Paging { limit: SAMPLED_ENTRIES_MAX, cursor: None }).await?;
    Ok((workbin, page.heads.into_iter().map(|(_, head)| head.unit).collect()))
}
