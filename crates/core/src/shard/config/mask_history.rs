//! The masks that each service has had while this process ran. A retry is compared with its first attempt under
//! each of them.

use std::collections::BTreeMap;

use crate::masking::Masks;

/// The different sets of masks that are remembered for one service.
const SETS_MAX: usize = 8;

#[derive(Clone, Debug, Default)]
pub(super) struct MaskHistory {
    latest: u64,
    /// This process has activated every version from this one on.
    gapless_from: u64,
    services: BTreeMap<String, ServiceHistory>,
}

#[derive(Clone, Debug)]
struct ServiceHistory {
    /// Sets that were active before this version may have been forgotten.
    kept_from: u64,
    sets: Vec<Masks>,
}

impl MaskHistory {
    /// Records the masks of a version that becomes active.
    pub(super) fn add<'a>(&mut self, version: u64, services: impl Iterator<Item = (&'a String, &'a Masks)>) {
        if version > self.latest + 1 {
            self.gapless_from = version;
        }
        let kept_from = if self.latest == 0 { 0 } else { version };
        let mut earlier = std::mem::take(&mut self.services);
        for (name, masks) in services {
            let mut history = earlier.remove(name).unwrap_or(ServiceHistory { kept_from, sets: Vec::new() });
            if !history.sets.iter().any(|known| known.is_same(masks)) {
                if history.sets.len() == SETS_MAX {
                    history = ServiceHistory { kept_from: version, sets: Vec::new() };
                }
                history.sets.push(masks.clone());
            }
            self.services.insert(name.clone(), history);
        }
        self.latest = version;
    }

    /// See [`super::centers::Centers::masks_since`].
    pub(super) fn since(&self, service: &str, version: u64, is_own: bool) -> Option<Vec<Masks>> {
        let history = self.services.get(service)?;
        (version >= history.kept_from && (is_own || version >= self.gapless_from))
            .then(|| history.sets.clone())
    }
}
