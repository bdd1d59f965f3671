//! Counts an agent's requests as heartbeats, so that a desk without a socket or long poll stays signed in.

use std::collections::BTreeSet;

use axum::http::Method;
use axum::http::request::Parts;
use holdfast_base::limits;
use holdfast_base::types::AgentId;
use holdfast_shard_api::Mailbox;
use parking_lot::Mutex;

use super::Caller;

/// Milliseconds in which a node reports each device at most once.
const REPORT_PERIOD_MS: u64 = limits::AGENT_ABSENT_AFTER_MS / 6;

/// The current period, and the devices that were reported in it.
#[derive(Default)]
pub struct Heartbeats(Mutex<(u64, BTreeSet<(AgentId, String)>)>);

impl Heartbeats {
    fn is_first(&self, period: u64, device: (AgentId, String)) -> bool {
        let mut reported = self.0.lock();
        if reported.0 != period {
            *reported = (period, BTreeSet::new());
        }
        reported.1.insert(device)
    }
}

/// Reports the device if the request is a desk's work. An open dashboard must not attract offers.
pub(super) fn report_heartbeat(caller: &Caller, request: &Parts) {
    let path = request.uri.path();
    let is_work = matches!(path, "/v1/agents/me" | "/v1/agents/me/state")
        || (request.method != Method::GET
            && ["/v1/offers/", "/v1/sessions/"].iter().any(|prefix| path.starts_with(prefix)));
    let Some(Ok((agent, device))) = is_work.then(|| caller.agent()) else { return };
    let agent = agent.clone();
    let device = device.to_owned();
    let state = &caller.state;
    if !state.heartbeats.is_first(state.runtime.now().0 / REPORT_PERIOD_MS, (agent.clone(), device.clone())) {
        return;
    }
    let router = caller.router.clone();
    state.runtime.spawn(Box::pin(async move {
        // Owners of every release count a stream's end as a heartbeat, and it signs in no device.
        let (mailbox, _inbox) = Mailbox::open(1);
        if router.attach_agent(agent.clone(), device, mailbox.clone()).await.is_ok() {
            router.detach_agent(&agent, &mailbox);
        }
    }));
}
