//! Ends the access of an emailed link when the conversation's address changes.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{PartyId, SessionId};
use holdfast_domain::session::event::Actor;
use holdfast_shard_api::{Principal, Summary};

use super::ApiState;

/// The holder of a link that was emailed. Their access ends when the conversation's address changes.
#[derive(Clone, Copy, Debug)]
pub struct Recipient {
    pub(crate) session: SessionId,
    pub(crate) party: PartyId,
    pub(crate) address_hash: u64,
}

impl Recipient {
    /// A stream calls this after it has got events and before it sends them, so none passes after a change.
    pub(crate) async fn check(self, state: &ApiState) -> Result<(), Problem> {
        let principal = Principal::from_actor(Actor::Party(self.party));
        let summary = state.sessions().summary(principal, self.session).await?;
        Ok(check_recipient(&summary, self.address_hash)?)
    }
}

/// Rejects a token that was emailed to an address which has since been replaced or removed.
pub(crate) fn check_recipient(summary: &Summary, address: u64) -> Result<(), Code> {
    if summary.address_hash == Some(address) { Ok(()) } else { Err(Code::TokenExpired) }
}
