//! The streams of this process: one for each pair of connection and journal. A stream is removed when it has
//! no pending request and no subscription.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::types::AgentId;
use holdfast_shard_api::{Mailbox, Principal};
use parking_lot::Mutex;

use super::owner_search::OwnerSearch;
use super::stream::{SessionStream, Target};

/// The open streams, by mailbox number and target.
pub(super) struct Streams {
    search: OwnerSearch,
    streams: Mutex<BTreeMap<(u64, Target), Arc<SessionStream>>>,
}

impl Streams {
    pub(super) fn new(search: OwnerSearch) -> Arc<Self> {
        Arc::new(Self { search, streams: Mutex::default() })
    }

    /// Returns the stream from a connection to a target. Creates the stream if necessary.
    pub(super) fn get(
        self: &Arc<Self>,
        principal: &Principal,
        of: Target,
        to: &Mailbox,
    ) -> Arc<SessionStream> {
        let mut streams = self.streams.lock();
        let stream = streams.entry((to.number(), of.clone())).or_insert_with(|| {
            SessionStream::new(self.search.clone(), Arc::downgrade(self), (principal.clone(), of), to.clone())
        });
        Arc::clone(stream)
    }

    /// Returns the stream from a connection to a target, if that stream exists.
    pub(super) fn find(&self, of: &Target, to: &Mailbox) -> Option<Arc<SessionStream>> {
        self.streams.lock().get(&(to.number(), of.clone())).cloned()
    }

    /// Ends the subscription of the connection `to` to the journal of `agent`.
    pub(super) fn detach_agent(&self, agent: &AgentId, to: &Mailbox) {
        let is_it = |(number, of): &(u64, Target)| {
            *number == to.number() && matches!(of, Target::Agent(known, _) if known == agent)
        };
        let streams = self.streams.lock();
        let first = streams.range((to.number(), Target::Agent(agent.clone(), String::new()))..).next();
        let stream = first.filter(|(key, _)| is_it(key)).map(|(_, stream)| stream.clone());
        drop(streams);
        stream.into_iter().for_each(|stream| stream.detach());
    }

    /// Removes a stream if it has no pending request and no subscription.
    pub(super) fn forget(&self, of: &Target, to: &Mailbox) {
        let mut streams = self.streams.lock();
        let key = (to.number(), of.clone());
        if streams.get(&key).is_some_and(|stream| stream.is_done()) {
            streams.remove(&key);
        }
    }
}
