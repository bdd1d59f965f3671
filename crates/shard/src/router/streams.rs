//! The streams of this process: one for each pair of connection and journal. A stream is removed when it has
//! no pending request and no subscription.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::types::AgentId;
use holdfast_shard_api::{Mailbox, Principal};
use parking_lot::Mutex;

use super::owner_search::OwnerSearch;
use super::stream::{JournalStream, StreamTarget};

/// The open streams, by mailbox number and target.
pub(super) struct Streams {
    search: OwnerSearch,
    streams: Mutex<BTreeMap<(u64, StreamTarget), Arc<JournalStream>>>,
}

impl Streams {
    pub(super) fn new(search: OwnerSearch) -> Arc<Self> {
        Arc::new(Self { search, streams: Mutex::default() })
    }

    pub(super) fn get_or_create(
        self: &Arc<Self>,
        principal: &Principal,
        target: StreamTarget,
        mailbox: &Mailbox,
    ) -> Arc<JournalStream> {
        let mut streams = self.streams.lock();
        let stream = streams.entry((mailbox.number(), target.clone())).or_insert_with(|| {
            JournalStream::new(
                self.search.clone(),
                Arc::downgrade(self),
                principal.clone(),
                target,
                mailbox.clone(),
            )
        });
        Arc::clone(stream)
    }

    pub(super) fn find(&self, target: &StreamTarget, mailbox: &Mailbox) -> Option<Arc<JournalStream>> {
        self.streams.lock().get(&(mailbox.number(), target.clone())).cloned()
    }

    pub(super) fn detach_agent(&self, agent: &AgentId, mailbox: &Mailbox) {
        let is_it = |(number, target): &(u64, StreamTarget)| {
            *number == mailbox.number() && matches!(target, StreamTarget::Agent(known, _) if known == agent)
        };
        let streams = self.streams.lock();
        let first =
            streams.range((mailbox.number(), StreamTarget::Agent(agent.clone(), String::new()))..).next();
        let stream = first.filter(|(key, _)| is_it(key)).map(|(_, stream)| stream.clone());
        drop(streams);
        stream.into_iter().for_each(|stream| stream.detach());
    }

    pub(super) fn remove_if_idle(&self, target: &StreamTarget, mailbox: &Mailbox) {
        let mut streams = self.streams.lock();
        let key = (mailbox.number(), target.clone());
        if streams.get(&key).is_some_and(|stream| stream.is_idle()) {
            streams.remove(&key);
        }
    }
}
