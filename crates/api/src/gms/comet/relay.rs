//! Requests that a balancer has sent to another node than the one which knows their client. The client's id names that node, and it answers
//! through this one. Never keeps anything: where no answer comes, the client is unknown and begins anew.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use serde_json::Value;

use super::clients::prefix_of;
use super::protocol::{self, Caller, Messages};
use crate::ApiState;
use crate::limits::POLL_SECONDS;
use crate::shard::api::Wait;

/// How long the other node may take: a whole poll, and less than clients wait beyond that.
const WITHIN: Duration = Duration::from_secs(POLL_SECONDS + 5);

/// The way to the other nodes.
pub trait Relay: Send + Sync + 'static {
    /// The name of this node.
    fn me(&self) -> &str;

    /// The names of the others.
    fn others(&self) -> Vec<String>;

    /// What [`answer_relayed`] says on that node. Dropping the future ends it there, too.
    fn ask(&self, node: &str, request: Bytes) -> Wait<Option<Bytes>>;
}

/// Messages for the node that holds their sender's session.
pub(super) struct Request {
    node: String,
    body: Bytes,
}

impl Request {
    /// `None` unless another node of the cluster holds the session.
    pub(super) fn of(shared: &ApiState, messages: &[Value], address: Option<IpAddr>) -> Option<Self> {
        let (relay, sender) = (shared.comet.relay()?, protocol::sender(messages)?);
        if sender.starts_with(&prefix_of(relay.me())) || protocol::begins(messages) {
            return None;
        }
        let node = relay.others().into_iter().find(|node| sender.starts_with(&prefix_of(node)))?;
        Some(Self { node, body: serde_json::to_vec(&(messages, address)).ok()?.into() })
    }

    /// That node's replies, if it responds.
    pub(super) async fn send(self, shared: &ApiState) -> Option<Vec<String>> {
        let relay = shared.comet.relay()?;
        tokio::select! {
            answer = relay.ask(&self.node, self.body) => serde_json::from_slice(&answer?).ok(),
            () = shared.runtime.sleep(WITHIN) => None,
            () = shared.streams.ended() => None,
        }
    }
}

/// Answers what another node has relayed.
pub async fn answer_relayed(shared: &Arc<ApiState>, request: &[u8]) -> Option<Bytes> {
    let memory = protocol::reserve(request).ok()?;
    let (list, address): (Vec<Value>, Option<IpAddr>) = serde_json::from_slice(request).ok()?;
    let messages = Messages { list, _memory: memory };
    serde_json::to_vec(&super::hear(shared, messages, Caller { address, headers: None }).await)
        .ok()
        .map(Bytes::from)
}
