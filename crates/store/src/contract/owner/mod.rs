//! A test owner of one shard in one epoch, built from the production functions. Each protocol step is a
//! separate call, so a test can stop between any two, and deliver prepared writes late or never. It has no
//! clock or background tasks, and its events are opaque bytes.

mod ending;
mod opening;
mod writing;

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq, Time};
pub use opening::Opened;
pub use writing::CoveredWrites;

use crate::journal::Epoch;
use crate::journal::adopt::{Adopted, JournalRows};
use crate::journal::epoch_start::Chain;
use crate::journal::lists::{ActiveList, ListClock, ListPosition};
use crate::journal::window::PublishWindow;
use crate::rows::{Batch, FenceKey, Mutation, Rows};

/// Protocol rules that a test can disable, to show what each prevents. All are enabled by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each flag enables one independent rule")]
pub struct Rules {
    /// Rule 4: fences are stored before anything is read.
    pub fence_first: bool,
    /// Rule 5: the record is read last.
    pub record_last: bool,
    /// Rule 7: the adopted rows above the watermark are written again.
    pub rewrite_tail: bool,
    /// Rule 8: adopted events are published only after this epoch's claim is stored.
    pub claim_before_ack: bool,
    /// Rule 11: a clean fence check comes between storing and publishing.
    pub check_fence_before_ack: bool,
    /// Rules 14 and 20: this epoch's active-list row is stored before anything is published.
    pub active_row_before_ack: bool,
    /// Rule 16: a record contains only published events.
    pub record_of_published: bool,
    /// Rule 19: a checkpoint contains only published events.
    pub checkpoint_of_published: bool,
    /// Rule 20: a clean fence check comes between storing a wake-up and deleting the active-list row.
    pub delete_after_fence_check: bool,
}

impl Default for Rules {
    fn default() -> Self {
        Self {
            fence_first: true,
            record_last: true,
            rewrite_tail: true,
            claim_before_ack: true,
            check_fence_before_ack: true,
            active_row_before_ack: true,
            record_of_published: true,
            checkpoint_of_published: true,
            delete_after_fence_check: true,
        }
    }
}

/// The kind of a prepared write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteKind {
    /// The claim's epoch start, which is empty for a new journal.
    EpochStart,
    /// The claim's copies of the adopted rows above the watermark, up to this seq.
    Tail(Seq),
    ActiveRow(ListPosition),
    /// The first and last event of one decision.
    Events(Seq, Seq),
}

/// A prepared write. Every retry sends the same bytes.
#[derive(Clone, Debug)]
pub struct Write {
    pub kind: WriteKind,
    pub mutations: Vec<Mutation>,
    pub is_stored: bool,
}

/// A journal as its owner knows it.
#[derive(Debug)]
pub struct Journal {
    opening_rows: JournalRows,
    adopted: Option<Adopted>,
    window: PublishWindow,
    chain: Chain,
    /// Every event from the checkpoint on, whether adopted or written by this owner.
    events: BTreeMap<Seq, Bytes>,
    writes: Vec<Write>,
}

/// An owner of one shard in one epoch.
pub struct Owner {
    rows: Arc<dyn Rows>,
    fence_key: FenceKey,
    epoch: Epoch,
    shard: u16,
    pub rules: Rules,
    list_clock: ListClock,
    active_list: ActiveList,
    journals: BTreeMap<JournalId, Journal>,
    /// The stored time from which wake-ups are read; `None` until this owner has loaded it.
    wake_mark: Option<Time>,
    has_written_wake_mark: bool,
    is_fenced: bool,
}

impl std::fmt::Debug for Owner {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Owner")
            .field("epoch", &self.epoch)
            .field("shard", &self.shard)
            .finish_non_exhaustive()
    }
}

impl Owner {
    /// Creates an owner. `number` is both its incarnation and its epoch counter.
    #[must_use]
    pub fn new(rows: Arc<dyn Rows>, shard: u16, generation: u32, number: u32) -> Self {
        let epoch = Epoch::new(generation, number);
        Self {
            rows,
            fence_key: FenceKey { generation, number: u64::from(number) },
            epoch,
            shard,
            rules: Rules::default(),
            list_clock: ListClock::new(epoch),
            active_list: ActiveList::new(epoch),
            journals: BTreeMap::new(),
            wake_mark: None,
            has_written_wake_mark: false,
            is_fenced: false,
        }
    }

    /// Changes the enabled rules.
    #[must_use]
    pub fn with_rules(mut self, change: impl FnOnce(&mut Rules)) -> Self {
        change(&mut self.rules);
        self
    }

    /// Its epoch.
    #[must_use]
    pub fn epoch(&self) -> Epoch {
        self.epoch
    }

    /// Its incarnation.
    #[must_use]
    pub fn incarnation(&self) -> FenceKey {
        self.fence_key
    }

    /// Whether it has found its fence, after which it publishes nothing.
    #[must_use]
    pub fn is_fenced(&self) -> bool {
        self.is_fenced
    }

    /// A journal's published events after its checkpoint.
    #[must_use]
    pub fn published(&self, id: &JournalId) -> Vec<Bytes> {
        let journal = self.journal(id);
        let upto = journal.window.published();
        journal.events.range(..=upto).map(|(_, body)| body.clone()).collect()
    }

    /// The last seq that it knows, published or not.
    #[must_use]
    pub fn last_seq(&self, id: &JournalId) -> Seq {
        self.journal(id).window.last_seq()
    }

    /// Every event that it knows, published or not.
    #[must_use]
    pub fn known_events(&self, id: &JournalId) -> Vec<Bytes> {
        self.journal(id).events.values().cloned().collect()
    }

    /// Drops published events from memory, so that a test can write a very large journal.
    pub fn forget_published(&mut self, id: &JournalId) {
        let journal = self.journal_mut(id);
        let published = journal.window.published();
        journal.events = journal.events.split_off(&published.next());
        journal.writes.retain(|write| !matches!(write.kind, WriteKind::Events(_, last) if last <= published));
    }

    /// A journal's prepared writes, in order.
    #[must_use]
    pub fn writes(&self, id: &JournalId) -> &[Write] {
        &self.journal(id).writes
    }

    /// The journal's active-list positions, as far as this owner knows.
    #[must_use]
    pub fn positions(&self, id: &JournalId) -> &[ListPosition] {
        self.active_list.positions(id)
    }

    fn journal(&self, id: &JournalId) -> &Journal {
        self.journals.get(id).expect("the journal must be opened first")
    }

    fn journal_mut(&mut self, id: &JournalId) -> &mut Journal {
        self.journals.get_mut(id).expect("the journal must be opened first")
    }

    /// Retries a write with the same bytes until it is stored.
    async fn write_until_stored(&self, mutations: Vec<Mutation>) {
        for _ in 0..100 {
            if self.try_write(mutations.clone()).await {
                return;
            }
        }
        panic!("the write failed in every attempt");
    }

    async fn try_write(&self, mutations: Vec<Mutation>) -> bool {
        try_deliver(&*self.rows, mutations).await
    }
}

/// Makes one attempt to deliver a prepared write, and returns whether it is stored.
pub async fn try_deliver(rows: &dyn Rows, mutations: Vec<Mutation>) -> bool {
    mutations.is_empty() || rows.write(Batch { mutations }).await.is_ok()
}
