//! Legal holds, erasure requests and retention. The crate `holdfast-privacy` does the work.

mod erasures;
mod holds;
mod retention;

use holdfast_privacy::Privacy;
use holdfast_shard_api::api::StaffRouter;

use crate::ApiState;
use crate::resource::Routes;
pub(super) use erasures::ops_routes;

pub(super) fn routes() -> Routes {
    holds::routes().merge(erasures::routes()).merge(retention::routes())
}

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

/// The first of these values that is a session or contact id. The audit log must not get what a client typed.
fn audited_id<const N: usize>(values: [&Option<String>; N]) -> Option<String> {
    let id =
        values.into_iter().flatten().find_map(|value| holdfast_base::types::SessionId::parse(value.trim()));
    id.map(|id| id.to_string())
}
