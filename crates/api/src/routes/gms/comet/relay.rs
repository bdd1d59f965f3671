//! Relays CometD requests that a load balancer sent to the wrong node. The client id identifies the node that
//! holds the client's Bayeux session. If that node does not respond, the client is treated as unknown and
//! handshakes again.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits::POLL_SECONDS;
use holdfast_shard_api::BoxFuture;
use serde_json::Value;

use super::clients::prefix_of;
use super::protocol::{self, Caller, Messages};
use crate::policy::ApiState;
use crate::routes::RouteState;

/// The timeout of a relayed request. The value is longer than a poll's duration, and shorter than the
/// clients' own timeout.
const TIMEOUT: Duration = Duration::from_secs(POLL_SECONDS + 5);

/// Sends CometD requests to other nodes.
pub trait Relay: Send + Sync + 'static {
    /// The name of this node.
    fn me(&self) -> &str;

    /// The names of the other nodes.
    fn others(&self) -> Vec<String>;

    /// Calls [`answer_relayed`] on `node`. Dropping the future cancels the remote call.
    fn ask(&self, node: &str, request: Bytes) -> BoxFuture<Option<Bytes>>;
}

/// Messages that must be relayed to the node that holds the sender's Bayeux session.
pub(super) struct Request {
    node: String,
    body: Bytes,
}

impl Request {
    /// Builds a request to relay. Returns `None` if no other node holds the sender's Bayeux session.
    pub(super) fn of(state: &ApiState, messages: &[Value], address: Option<IpAddr>) -> Option<Self> {
        let relay = RouteState::of(state).comet.relay()?;
        let sender = protocol::sender(messages)?;
        if sender.starts_with(&prefix_of(relay.me())) || protocol::begins(messages) {
            return None;
        }
        let node = relay.others().into_iter().find(|node| sender.starts_with(&prefix_of(node)))?;
        Some(Self { node, body: serde_json::to_vec(&(messages, address)).ok()?.into() })
    }

    /// Sends the request to the node that holds the Bayeux session. Returns the replies, or `None` if the
    /// node does not respond.
    pub(super) async fn send(self, state: &ApiState) -> Option<Vec<String>> {
        let relay = RouteState::of(state).comet.relay()?;
        tokio::select! {
            answer = relay.ask(&self.node, self.body) => serde_json::from_slice(&answer?).ok(),
            () = state.runtime.sleep(TIMEOUT) => None,
            () = state.streams.ended() => None,
        }
    }
}

/// Handles a request that another node has relayed.
pub async fn answer_relayed(state: &Arc<ApiState>, request: &[u8]) -> Option<Bytes> {
    let memory = protocol::reserve(request).ok()?;
    let (list, address): (Vec<Value>, Option<IpAddr>) = serde_json::from_slice(request).ok()?;
    let messages = Messages { list, _memory: memory };
    serde_json::to_vec(&super::dispatch(state, messages, Caller { address, headers: None }).await)
        .ok()
        .map(Bytes::from)
}
