//! Keeps an open session's entry in record lists current (rule 18): the record's head and index rows are
//! written when their content changes. This never delays messages, and no decision depends on it.

use futures_util::future::OptionFuture;

use crate::session::{Head, Session, Undelivered};
use crate::shard::history::list_rows::DAYS_LEVEL;
use crate::shard::history::records::{index_names, month, undelivered_rows};
use crate::shard::history::workbins;
use crate::shard::worker::journal::{Item, Journals, OpenJournal};
use crate::shard::worker::{Completion, Key, Worker};
use crate::store::codec::encode_head;
use crate::store::journal::Epoch;
use crate::store::journal::adopt::Adopted;
use crate::store::journal::row::Stored;
use crate::store::journal::{lists, record};
use crate::store::rows::{Batch, Mutation};
use crate::types::{JournalId, Seq, WorkbinEntry};

/// How current a session's head and index rows are.
#[derive(Clone, Debug, Default)]
pub struct Projection {
    /// No change to them up to this event is unwritten.
    upto: Seq,
    /// Whether to write them even without a change.
    is_due: bool,
    /// The published event as of which they were last written.
    written: Seq,
    /// Whether that write is known to be stored.
    is_stored: bool,
    /// The workbin entry that was last written or adopted. Its row is deleted when it is replaced.
    entry: Option<Box<WorkbinEntry>>,
}

impl Projection {
    /// The projection of a replayed journal, from the flags that previous owners set in its rows. An owner
    /// that failed early set none. Flags of an earlier generation are ignored, because a restored backup may
    /// have kept them and lost the indexes.
    pub fn adopted(journal: &OpenJournal, adopted: &Adopted, mine: Epoch) -> Self {
        let vouches = |(epoch, _, row): &&(Epoch, Seq, Stored)| {
            row.is_listed && epoch.generation() == mine.generation()
        };
        let confirmed = adopted.rows.iter().rev().find(vouches).map(|(_, _, row)| row.last_final);
        let entry = workbin_entry(journal).map(Box::new);
        match confirmed.filter(|upto| journal.recent_covers(*upto)) {
            Some(upto) => Self { upto, is_due: false, written: upto, is_stored: true, entry },
            None => Self { upto: journal.checkpoint, is_due: true, entry, ..Self::default() },
        }
    }

    /// Forces a write at the next publication, because the head also shows the time of the last activity.
    pub fn force(&mut self) {
        self.is_due = true;
    }

    /// Whether the stored rows are known to reflect all published events.
    pub fn covered(&self, published: Seq) -> bool {
        self.is_stored && self.upto == published
    }

    fn write(&mut self, published: Seq, entry: Option<WorkbinEntry>) {
        let entry = entry.map(Box::new);
        *self = Self { upto: published, is_due: false, written: published, is_stored: false, entry };
    }

    /// Records that the write as of this event is stored.
    pub fn stored(&mut self, written: Seq) {
        self.is_stored |= self.written == written;
    }
}

impl Worker {
    /// The record's head, index rows and workbin row for the published state.
    pub(crate) fn head_rows(&mut self, journal: &mut OpenJournal) -> Vec<Mutation> {
        let Some(session) = journal.session() else { return Vec::new() };
        let mut rows = self.record_rows(session.head());
        let entry = workbin_entry(journal);
        let entries = (journal.projection.entry.as_deref(), entry.as_ref());
        let now = (self.center.level >= DAYS_LEVEL).then(|| self.wall_clock());
        rows.extend(workbins::rows(session.id(), entries, now));
        journal.projection.write(journal.window.published(), entry);
        rows
    }

    /// A record's head and index rows.
    pub(super) fn record_rows(&self, head: Head) -> Vec<Mutation> {
        let stamp = lists::stamp(self.epoch, u32::try_from(head.seq.0).unwrap_or(lists::K_MAX));
        self.stamped_rows(head, stamp, &[])
    }

    /// The same after an amendment of the record.
    pub(super) fn amended_rows(&mut self, before: &Head, after: Head) -> Vec<Mutation> {
        let stamp = self.stamps.draw_high();
        self.stamped_rows(after, stamp, &before.undelivered)
    }

    /// The `known` failures are not listed again, because a replay may have removed them from their list.
    fn stamped_rows(&self, mut head: Head, stamp: i64, known: &[Undelivered]) -> Vec<Mutation> {
        let id = JournalId::Session(head.id);
        head.last_agent.take_if(|_| self.center.level < crate::contact::LEVEL);
        let mut rows = vec![record::put_head(&id, encode_head(&head), stamp)];
        let month = month(head.started);
        let has_level_3 = self.shared.centers.current().level >= crate::contact::LEVEL;
        for name in index_names(&head, has_level_3.then_some(&self.shared.hasher)) {
            rows.push(record::index(&name, &month, head.started, &id, 1));
        }
        head.undelivered.retain(|failure| !known.contains(failure));
        rows.extend(undelivered_rows(&head));
        let mut rows = if has_level_3 { self.shared.list_writer.place(rows) } else { rows };
        rows.extend(workbins::follow_up_rows(&head, self.wall_clock()));
        rows
    }

    /// The head is stored as of this event. The change row follows it, so that consumers find that head.
    pub(crate) fn on_projected(&mut self, journals: &mut Journals, key: &Key, written: Seq) {
        let Some(journal) = journals.get_open(key) else { return };
        journal.projection.stored(written);
        self.write_change_row(journal);
    }

    /// Writes the head and index rows if their content has changed and all events are published.
    pub(crate) fn project(&mut self, journal: &mut OpenJournal) {
        let published = journal.window.published();
        let Projection { upto, is_due, .. } = journal.projection;
        if published != journal.window.last() || upto == published || journal.stage.is_leaving() {
            return;
        }
        journal.session().into_iter().for_each(|session| self.resolve_earlier(session, upto));
        if !is_due && !has_changed(journal) {
            journal.projection.upto = published;
            return;
        }
        let permit = OptionFuture::from(is_due.then(|| self.recovery_permit()));
        let mutations = self.head_rows(journal);
        if mutations.is_empty() {
            return;
        }
        let (rows, key) = (self.shared.rows.clone(), journal.key());
        let writer = self.writes.begin(&journal.id);
        self.wait(async move {
            let _held = (writer, permit.await);
            // A lost write is repeated at the next change, by the next owner, or when the session goes
            // dormant or ends.
            match rows.write(Batch { mutations }).await {
                Ok(()) => Completion::Projected(key, published),
                Err(_) => Completion::Nothing,
            }
        });
    }
}

/// Whether more than the last activity has changed since the head was written.
fn has_changed(journal: &OpenJournal) -> bool {
    if workbin_entry(journal).as_ref() != journal.projection.entry.as_deref() {
        return true;
    }
    let since = journal.projection.upto;
    // Events that otherwise leave the head alone can list it, such as the end of a survey step.
    if journal.session().and_then(Session::open_follow_up).is_some_and(|entry| entry.seq > since) {
        return true;
    }
    journal.recent.iter().rev().take_while(|recent| recent.seq > since).any(|recent| match &recent.item {
        Item::Session(event) => event.what.properties().changes_head,
        Item::Agent(_) => false,
    })
}

fn workbin_entry(journal: &OpenJournal) -> Option<WorkbinEntry> {
    journal.session()?.paused()?.entry()
}
