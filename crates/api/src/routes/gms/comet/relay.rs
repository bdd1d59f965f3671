//! Relays CometD requests that a load balancer sent to the wrong node. The client id identifies the node that
//! holds the client's Bayeux session. If that node does not respond, the client is treated as unknown and
//! handshakes again.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits::LONG_POLL_MAX_SECS;
use holdfast_shard_api::BoxFuture;
use serde_json::Value;

use super::clients::prefix_of;
use super::protocol::{self, Messages, RequestInfo};
use crate::policy::ApiState;
use crate::routes::RouteState;

/// The timeout of a relayed request. The value is longer than a poll's duration, and shorter than the
/// clients' own timeout.
const TIMEOUT: Duration = Duration::from_secs(LONG_POLL_MAX_SECS + 5);

/// Sends CometD requests to other nodes.
pub trait Relay: Send + Sync + 'static {
    fn node_name(&self) -> &str;

    fn other_nodes(&self) -> Vec<String>;

    /// Calls [`handle_relayed`] on `node`. Dropping the future cancels the remote call.
    fn call(&self, node: &str, request: Bytes) -> BoxFuture<Option<Bytes>>;
}

/// Messages that must be relayed to the node that holds the sender's Bayeux session.
pub(super) struct Request {
    node: String,
    body: Bytes,
}

impl Request {
    /// Builds a request to relay. Returns `None` if no other node holds the sender's Bayeux session.
    pub(super) fn for_other_node(
        state: &ApiState,
        messages: &[Value],
        address: Option<IpAddr>,
    ) -> Option<Self> {
        let relay = RouteState::get_or_init(state).comet_clients.relay()?;
        let sender = protocol::sender_id(messages)?;
        if sender.starts_with(&prefix_of(relay.node_name())) || protocol::has_handshake(messages) {
            return None;
        }
        let node = relay.other_nodes().into_iter().find(|node| sender.starts_with(&prefix_of(node)))?;
        Some(Self { node, body: serde_json::to_vec(&(messages, address)).ok()?.into() })
    }

    /// Sends the request to the node that holds the Bayeux session. Returns the replies, or `None` if the
    /// node does not respond.
    pub(super) async fn send(self, state: &ApiState) -> Option<Vec<String>> {
        let relay = RouteState::get_or_init(state).comet_clients.relay()?;
        tokio::select! {
            answer = relay.call(&self.node, self.body) => serde_json::from_slice(&answer?).ok(),
            () = state.runtime.sleep(TIMEOUT) => None,
            () = state.streams.ended() => None,
        }
    }
}

/// Handles a request that another node has relayed.
pub async fn handle_relayed(state: &Arc<ApiState>, request: &[u8]) -> Option<Bytes> {
    let memory = protocol::reserve(request).ok()?;
    let (list, address): (Vec<Value>, Option<IpAddr>) = serde_json::from_slice(request).ok()?;
    let messages = Messages { list, _memory_permit: memory };
    serde_json::to_vec(&super::dispatch(state, messages, RequestInfo { address, headers: None }).await)
        .ok()
        .map(Bytes::from)
}
