//! The masks that each service has had in the configuration versions that this node has read. A retry is
//! compared with its first attempt under each of them.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use holdfast_text::masking::Masks;

const MASK_SETS_MAX: usize = 16;

#[derive(Clone, Debug, Default)]
pub(super) struct MaskHistory {
    /// Each set with the last version that had it, newest first.
    services: BTreeMap<String, Vec<(u64, Masks)>>,
}

impl MaskHistory {
    /// Records a service's masks in one version. Versions may be added in any order.
    pub(super) fn add(&mut self, version: u64, service: &str, masks: &Masks) {
        let sets = self.services.entry(service.to_owned()).or_default();
        match sets.iter_mut().find(|(_, known)| known == masks) {
            Some((last, _)) => *last = version.max(*last),
            None => sets.push((version, masks.clone())),
        }
        sets.sort_by_key(|(last, _)| Reverse(*last));
        sets.truncate(MASK_SETS_MAX);
    }

    pub(super) fn for_service(&self, service: &str) -> Vec<Masks> {
        self.services.get(service).into_iter().flatten().map(|(_, masks)| masks.clone()).collect()
    }
}
