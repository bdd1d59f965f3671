//! Events and ids in the format of the Genesys Mobile Services (GMS) chat API. GMS clients and custom push
//! gateways use this format.

pub mod attributes;
pub mod events;
pub mod position;

use holdfast_base::types::{PartyId, SessionId};
use holdfast_shard_api::place;

/// The default number of shards. [`alias`] uses this number even if the cluster has a different number of
/// shards.
const ALIAS_SHARDS: u16 = 256;

/// The value of the field `alias`. Clients treat it as opaque and send it back unchanged.
#[must_use]
pub fn alias(session: SessionId) -> String {
    place::shard_of_session(session, ALIAS_SHARDS).to_string()
}

/// Derives a customer's GMS user id from the session id and the party id.
#[must_use]
pub fn user_id(session: SessionId, party: PartyId) -> String {
    let half = session.0.last_chunk::<8>().copied().unwrap_or_default();
    format!("{:016X}", u64::from_be_bytes(half) ^ u64::from(party.0))
}
