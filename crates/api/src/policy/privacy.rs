//! Opens the legal holds, erasure requests and retention rules. The crate `holdfast-privacy` does the work.

use holdfast_privacy::Privacy;
use holdfast_shard_api::StaffRouter;

use super::ApiState;

/// The holds, requests and retention rules of the router's store.
pub fn privacy(router: &dyn StaffRouter) -> Privacy {
    Privacy::new(router.journals(), &router.secret())
}

impl ApiState {
    /// Like [`privacy`], for frequent requests: it reads only the holds that have changed.
    pub fn privacy(&self, router: &dyn StaffRouter) -> Privacy {
        privacy(router).with_cache(&self.holds)
    }
}
