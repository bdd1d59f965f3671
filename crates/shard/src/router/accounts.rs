//! Implements [`Accounts`] for the routers of nodes. It uses the store directly, and involves no shard owner.

use std::time::Duration;

use futures_util::future::{Either, select};
use holdfast_base::limits;
use holdfast_base::types::AgentId;
use holdfast_config::center::sign_in::{IdentityBinding, Revocation};
use holdfast_config_store::accounts::{bindings, revocations};
use holdfast_config_store::{absences, passwords};
use holdfast_shard_api::access::Accounts;
use holdfast_shard_api::{BoxFuture, RequestError};

use super::staff::{NodeRouter, for_node_routers};
use crate::services::NodeServices;

fn load_revocations(node: &NodeServices, buckets: Option<Vec<u8>>) -> BoxFuture<Result<(), RequestError>> {
    let rows = node.rows.clone();
    let access = node.access.clone();
    Box::pin(async move {
        revocations::load_committed(&*rows, &access, buckets).await.map_err(|_| RequestError::Unknown)
    })
}

for_node_routers!(impl Accounts for Router {
    fn revoke(&self, revocation: Revocation) -> BoxFuture<Result<(), RequestError>> {
        let node = self.services().clone();
        Box::pin(async move {
            let now = node.runtime.now_without_jumps();
            let put = Box::pin(revocations::revoke(&*node.rows, &node.access, &revocation, now));
            match select(put, node.runtime.sleep(Duration::from_millis(limits::ROUTER_TIMEOUT_MS))).await {
                Either::Left((result, _)) => result,
                Either::Right(_) => Err(RequestError::Unknown),
            }
        })
    }

    fn refresh_revocations(&self) -> BoxFuture<Result<(), RequestError>> {
        load_revocations(self.services(), None)
    }

    fn refresh_revocations_of(&self, agent: &AgentId) -> BoxFuture<Result<(), RequestError>> {
        load_revocations(self.services(), Some(vec![revocations::bucket_of(agent)]))
    }

    fn binding(&self, agent: AgentId) -> BoxFuture<Result<Option<IdentityBinding>, RequestError>> {
        let rows = self.services().rows.clone();
        Box::pin(async move { bindings::get(&*rows, &agent).await })
    }

    fn bound_account(&self, binding: IdentityBinding) -> BoxFuture<Result<Option<AgentId>, RequestError>> {
        let rows = self.services().rows.clone();
        Box::pin(async move { bindings::bound_account(&*rows, &binding).await })
    }

    fn rebind(
        &self,
        agent: AgentId,
        old: Option<IdentityBinding>,
        new: Option<IdentityBinding>,
    ) -> BoxFuture<Result<bool, RequestError>> {
        let rows = self.services().rows.clone();
        Box::pin(async move { bindings::replace(&*rows, &agent, old.as_ref(), new.as_ref()).await })
    }

    fn change_password(
        &self,
        agent: AgentId,
        old: String,
        new: String,
    ) -> BoxFuture<Result<bool, RequestError>> {
        let node = self.services().clone();
        Box::pin(async move {
            let change =
                passwords::change(&*node.rows, &node.centers, &agent, &old, &new, node.runtime.now());
            let timeout = node.runtime.sleep(Duration::from_millis(limits::ROUTER_TIMEOUT_MS));
            let result = match select(Box::pin(change), timeout).await {
                Either::Left((result, _)) => result,
                Either::Right(_) => Err(RequestError::Unknown),
            };
            node.access.set_accounts_revision(node.centers.accounts_revision());
            result
        })
    }

    fn set_away_until(&self, agent: AgentId, until: Option<String>) -> BoxFuture<Result<(), RequestError>> {
        let node = self.services().clone();
        Box::pin(async move {
            let set = Box::pin(absences::set(&*node.rows, &node.centers, &agent, until));
            match select(set, node.runtime.sleep(Duration::from_millis(limits::ROUTER_TIMEOUT_MS))).await {
                Either::Left((result, _)) => result,
                Either::Right(_) => Err(RequestError::Unknown),
            }
        })
    }

    fn sso_user(&self, agent: &AgentId) -> Option<holdfast_config::center::SsoUser> {
        self.services().centers.sso_user(agent)
    }

});
