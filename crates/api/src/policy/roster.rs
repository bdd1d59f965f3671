//! The part of the staff router that has no customer data: accounts, agents' days and standard responses.

use std::ops::Deref;
use std::sync::Arc;

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use holdfast_api_types::errors::Problem;
use holdfast_base::types::{AgentId, MessageId};
use holdfast_config::center::{Center, SsoUser};
use holdfast_config_store::accounts::security::{self as account_security, AccountSecurity};
use holdfast_domain::agent::AgentRejection;
use holdfast_domain::agent::event::AgentAct;
use holdfast_shard_api::access::{Access, Accounts};
use holdfast_shard_api::{
    AgentSummary, ApplyError, BoxFuture, Mailbox, Receipt, RequestError, StaffRouter, VersionedText,
};

use super::boards::view::{OverviewIndex, recent_overview};
use super::sessions::{Reply, forward};
use super::{ApiState, Backend};

/// See [`StaffRouter`] for the methods. It needs no caller, because signing in uses it.
#[derive(Clone)]
pub struct Roster(Arc<dyn StaffRouter>);

impl<S: Sync> FromRequestParts<S> for Roster {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        Backend::of(parts).map(Self)
    }
}

impl Deref for Roster {
    type Target = dyn Accounts + Sync;

    fn deref(&self) -> &Self::Target {
        &*self.0
    }
}

impl Roster {
    /// Wraps the router, so that handlers cannot reach it.
    pub fn new(router: &Arc<dyn StaffRouter>) -> Self {
        Self(Arc::clone(router))
    }

    forward! {
        fn center() -> Arc<Center>;
        fn refresh_center() -> BoxFuture<()>;
        fn access() -> Option<&Access>;
        fn agent_summary(agent: AgentId) -> Reply<AgentSummary>;
        fn act_as_agent(agent: AgentId, id: MessageId, act: AgentAct) -> Reply<Receipt>;
        fn detach_agent(agent: &AgentId, to: &Mailbox);
        fn is_sso_user(agent: &AgentId) -> bool;
        fn put_sso_user(agent: AgentId, person: SsoUser) -> Reply<()>;
        fn standard_responses() -> Arc<VersionedText>;
        fn responses_text(version: u64) -> Reply<Option<String>>;
        fn apply_responses(base: u64, text: String) -> BoxFuture<Result<u64, ApplyError>>;
    }

    /// See [`account_security::read`].
    pub async fn security(&self, agent: &AgentId) -> Result<AccountSecurity, Problem> {
        let rows = self.0.journals().rows();
        Ok(account_security::read(&*rows, agent).await?)
    }

    /// See [`account_security::update`].
    pub async fn update_security<T>(
        &self,
        agent: &AgentId,
        change: impl Fn(&mut AccountSecurity) -> T,
    ) -> Result<T, Problem> {
        let rows = self.0.journals().rows();
        Ok(account_security::update(&*rows, agent, change).await?)
    }

    /// Signs a device in with the agent's configured capacity and queues.
    pub async fn sign_in(
        &self,
        state: &Arc<ApiState>,
        agent: &AgentId,
        device: &str,
    ) -> Result<Receipt, RequestError> {
        let center = self.center();
        let known =
            center.agents.get(agent).ok_or(RequestError::AgentRejected(AgentRejection::NotSignedIn))?;
        let act = AgentAct::SignIn {
            device: device.to_owned(),
            capacity: known.capacity,
            queues: known.served_queues().to_vec(),
        };
        self.act_as_agent(agent.clone(), state.random_id(), act).await
    }

    /// Signs the device in if necessary, subscribes to the agent's journal, and returns the journal's summary.
    pub async fn sign_in_and_attach(
        &self,
        state: &Arc<ApiState>,
        agent: AgentId,
        device: String,
        to: Mailbox,
    ) -> Result<AgentSummary, RequestError> {
        if !self.agent_summary(agent.clone()).await?.devices.contains(&device) {
            self.sign_in(state, &agent, &device).await?;
        }
        self.0.attach_agent(agent.clone(), device, to).await?;
        self.agent_summary(agent).await
    }

    /// Signs out an agent's devices, except the given one, so that they are no longer offered conversations.
    pub async fn sign_out_others(
        &self,
        state: &ApiState,
        agent: &AgentId,
        except: Option<&str>,
    ) -> Result<(), RequestError> {
        let sign_out = async {
            for device in self.agent_summary(agent.clone()).await?.devices {
                if except != Some(device.as_str()) {
                    self.act_as_agent(agent.clone(), state.random_id(), AgentAct::SignOut { device }).await?;
                }
            }
            Ok(())
        };
        match sign_out.await {
            Err(RequestError::AgentRejected(AgentRejection::NotOpen | AgentRejection::Ended)) => Ok(()),
            result => result,
        }
    }

    /// The states of the agents on all nodes.
    pub(crate) async fn availability(&self, state: &ApiState) -> Arc<OverviewIndex> {
        let seen = recent_overview(state, &*self.0).await;
        Arc::clone(&state.boards.snapshot(&*self.0, &seen).index)
    }
}
