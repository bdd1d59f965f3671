//! Keeps an open session's entry in record lists current (rule 18): the record's head and index rows are
//! written when their content changes. This never delays messages, and no decision depends on it.

use futures_util::future::OptionFuture;
use holdfast_base::types::{JournalId, Seq, Time, WorkbinEntry};
use holdfast_domain::session::{FollowUpReason, Head, Session, Undelivered};
use holdfast_domain::stored::encode_head;
use holdfast_history::records::{index_names, month_key, undelivered_rows};
use holdfast_history::workbins::{self, HintRow};
use holdfast_store::journal::adopt::Adopted;
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::journal::{Epoch, lists, record};
use holdfast_store::rows::{Batch, Mutation};
use xxhash_rust::xxh3::xxh3_64;

use crate::worker::journal::{JournalEvent, Journals, OpenJournal};
use crate::worker::{Completion, JournalKey, Worker};

/// How current a session's head and index rows are.
#[derive(Clone, Debug, Default)]
pub struct HeadStatus {
    /// No change to them up to this event is unwritten.
    current_up_to: Seq,
    is_forced: bool,
    /// The published event as of which they were last written.
    written_seq: Seq,
    /// Whether that write is known to be stored.
    is_stored: bool,
    /// The workbin entry that was last written or adopted. Its row is deleted when it is replaced.
    workbin_entry: Option<Box<WorkbinEntry>>,
    /// The same for the rows in the lists of its agents and its unit.
    hints: Box<[HintRow]>,
    /// The customer's wait in the head that was last written or adopted.
    waiting_since: Option<Time>,
    /// Whether that head has an action with an unknown outcome.
    has_unknown_action: bool,
    follow_up_reason: Option<FollowUpReason>,
    /// The hashed names of the record lists to which this owner has sent an entry. Entries never change.
    list_hashes: Vec<u64>,
    /// How many of those, from the first, are known to be stored. They are not written again.
    stored_list_count: usize,
}

impl HeadStatus {
    /// The projection of a replayed journal, from the flags that previous owners set in its rows. An owner
    /// that failed early set none. Flags of an earlier generation are ignored, because a restored backup may
    /// have kept them and lost the indexes.
    pub fn adopted(journal: &OpenJournal, adopted: &Adopted, own_epoch: Epoch) -> Self {
        let vouches = |(epoch, _, row): &&(Epoch, Seq, StoredEvent)| {
            row.is_indexed && epoch.generation() == own_epoch.generation()
        };
        let confirmed = adopted.rows.iter().rev().find(vouches).map(|(_, _, row)| row.watermark);
        let entry = workbin_entry(journal).map(Box::new);
        let hints =
            journal.session().map(|session| HintRow::for_head(&session.head())).unwrap_or_default().into();
        let wait = journal.session().and_then(Session::head_waiting_since);
        let has_unknown_action = journal.session().and_then(Session::unresolved_action).is_some();
        let follow_up = follow_up_reason(journal);
        let known = Self {
            workbin_entry: entry,
            hints,
            waiting_since: wait,
            has_unknown_action,
            follow_up_reason: follow_up,
            ..Self::default()
        };
        match confirmed.filter(|current_up_to| journal.recent_covers(*current_up_to)) {
            Some(current_up_to) => {
                Self { current_up_to, is_forced: false, written_seq: current_up_to, is_stored: true, ..known }
            }
            None => Self { current_up_to: journal.checkpoint_seq, is_forced: true, ..known },
        }
    }

    /// Forces a write at the next publication, because the head also shows the time of the last activity.
    pub fn force_write(&mut self) {
        self.is_forced = true;
    }

    /// Whether the stored rows are known to reflect all published events.
    pub fn is_current(&self, published: Seq) -> bool {
        self.is_stored && self.current_up_to == published
    }

    fn mark_sent(&mut self, published: Seq, entry: Option<WorkbinEntry>) {
        (self.current_up_to, self.written_seq, self.workbin_entry) =
            (published, published, entry.map(Box::new));
        (self.is_forced, self.is_stored) = (false, false);
    }

    /// The lists whose entries the write as of `published` must include.
    fn unstored_lists(&mut self, mut lists: Vec<String>, published: Seq) -> Vec<String> {
        let hash = |name: &String| xxh3_64(name.as_bytes());
        lists.retain(|name| !self.list_hashes[..self.stored_list_count].contains(&hash(name)));
        // A confirmation names only its event, so it must not count for a second write as of the same one.
        if published != self.written_seq {
            self.list_hashes.truncate(self.stored_list_count);
            self.list_hashes.extend(lists.iter().map(hash));
        }
        lists
    }

    /// Records that the write as of this event is stored.
    pub fn mark_stored(&mut self, written: Seq) {
        if self.written_seq == written {
            (self.is_stored, self.stored_list_count) = (true, self.list_hashes.len());
        }
    }
}

impl Worker {
    /// The record's head, index rows and workbin row for the published state.
    pub(crate) fn head_rows(&mut self, journal: &mut OpenJournal) -> Vec<Mutation> {
        let Some(head) = journal.session().map(Session::head) else { return Vec::new() };
        let lists = journal.head_status.unstored_lists(self.list_names(&head), journal.window.published());
        let id = head.id;
        let stamp = self.head_stamp(&head);
        let hints = HintRow::for_head(&head);
        journal.head_status.waiting_since = head.waiting_since;
        journal.head_status.has_unknown_action = head.has_unknown_action;
        journal.head_status.follow_up_reason = follow_up_reason(journal);
        let mut rows = self.stamped_rows(head, &lists, stamp, &[]);
        // Adopted rows may be newer than the previous owner's last write.
        let are_stored = journal.head_status.is_stored && journal.head_status.stored_list_count > 0;
        rows.extend(HintRow::writes(&journal.head_status.hints, are_stored, &hints, self.wall_clock()));
        journal.head_status.hints = hints.into();
        let entry = workbin_entry(journal);
        let before = journal.head_status.workbin_entry.as_deref();
        rows.extend(workbins::workbin_rows(id, before, entry.as_ref(), self.wall_clock()));
        journal.head_status.mark_sent(journal.window.published(), entry);
        rows
    }

    /// A record's head and index rows.
    pub(super) fn record_rows(&self, head: Head) -> Vec<Mutation> {
        let lists = self.list_names(&head);
        let stamp = self.head_stamp(&head);
        let hints = HintRow::writes(&[], false, &HintRow::for_head(&head), self.wall_clock());
        [self.stamped_rows(head, &lists, stamp, &[]), hints].concat()
    }

    /// The same after an amendment of the record.
    pub(super) fn amended_rows(&mut self, before: &Head, after: Head) -> Vec<Mutation> {
        let lists = self.list_names(&after);
        let stamp = self.stamps.next_high_stamp();
        let hints =
            HintRow::writes(&HintRow::for_head(before), true, &HintRow::for_head(&after), self.wall_clock());
        [self.stamped_rows(after, &lists, stamp, &before.undelivered), hints].concat()
    }

    fn head_stamp(&self, head: &Head) -> i64 {
        lists::stamp(self.epoch, u32::try_from(head.seq.0).unwrap_or(lists::COUNTER_MAX))
    }

    fn list_names(&self, head: &Head) -> Vec<String> {
        index_names(head, &self.services.hasher)
    }

    /// The `known` failures are not listed again, because a replay may have removed them from their list.
    fn stamped_rows(
        &self,
        mut head: Head,
        lists: &[String],
        stamp: i64,
        known: &[Undelivered],
    ) -> Vec<Mutation> {
        let id = JournalId::Session(head.id);
        let mut rows = vec![record::put_head(&id, encode_head(&head), stamp)];
        let month = month_key(head.started_at);
        rows.extend(lists.iter().map(|name| record::put_index_row(name, &month, head.started_at, &id, 1)));
        head.undelivered.retain(|failure| !known.contains(failure));
        rows.extend(undelivered_rows(&head));
        let mut rows = self.services.list_writer.route_to_buckets(rows);
        rows.extend(self.services.first_month.required_write(head.started_at));
        rows.extend(workbins::follow_up_rows(&head, self.wall_clock()));
        rows
    }

    /// The head is stored as of this event. The change row follows it, so that consumers find that head.
    pub(crate) fn on_head_stored(&mut self, journals: &mut Journals, key: &JournalKey, written: Seq) {
        let Some(journal) = journals.get_open(key) else { return };
        journal.head_status.mark_stored(written);
        self.announce_head(journal);
    }

    /// Writes the head and index rows if their content has changed and all events are published.
    pub(crate) fn write_head(&mut self, journal: &mut OpenJournal) {
        let published = journal.window.published();
        let HeadStatus { current_up_to, is_forced, .. } = journal.head_status;
        if published != journal.window.last_seq()
            || current_up_to == published
            || journal.stage.is_unloading()
        {
            return;
        }
        if let Some(session) = journal.session() {
            self.resolve_earlier_follow_ups(session, current_up_to);
            self.transfer_wait(session, current_up_to);
            self.mark_spammer(session);
        }
        if !is_forced && !has_head_changed(journal) {
            journal.head_status.current_up_to = published;
            return;
        }
        let permit = OptionFuture::from(is_forced.then(|| self.services.recovery.read_permit()));
        let mutations = self.head_rows(journal);
        if mutations.is_empty() {
            return;
        }
        let rows = self.services.rows.clone();
        let key = journal.key();
        let writer = self.background_writes.begin(&journal.id);
        let first_month = self.services.first_month.clone();
        self.spawn_completion(async move {
            let _held = (writer, permit.await);
            // A lost write is repeated at the next change, by the next owner, or when the session goes
            // dormant or ends.
            if rows.write(Batch { mutations: mutations.clone() }).await.is_err() {
                return Completion::Nothing;
            }
            first_month.record_written(&mutations);
            Completion::HeadStored(key, published)
        });
    }
}

impl OpenJournal {
    /// Frees the recent events and the buffers of an email that waits in a queue. Thousands may wait for hours,
    /// each with its quoted history, and nobody reads them until an agent does. [`has_head_changed`] needs
    /// the events that the head does not cover.
    pub(crate) fn shrink_if_queued_email(&mut self) {
        let is_queued = self.session().is_some_and(|session| session.is_in_queue() && session.is_on_email());
        if !is_queued || !self.followers.is_empty() {
            return;
        }
        let covered = self.head_status.current_up_to.min(self.window.published());
        while self.recent.len() > 1 && self.recent.front().is_some_and(|first| first.seq <= covered) {
            self.recent_bytes -= self.recent.pop_front().map_or(0, |first| first.bytes);
            self.lacks_earlier_events = true;
        }
        self.recent.shrink_to_fit();
        self.after_publish.shrink_to_fit();
        self.held_inputs.shrink_to_fit();
        self.staged_checkpoints.shrink_to_fit();
        if self.writes_in_flight.is_empty() {
            // An emptied map keeps its node.
            self.writes_in_flight.clear();
        }
    }
}

/// Whether more than the last activity has changed since the head was written.
fn has_head_changed(journal: &OpenJournal) -> bool {
    if workbin_entry(journal).as_ref() != journal.head_status.workbin_entry.as_deref() {
        return true;
    }
    if journal.session().and_then(Session::head_waiting_since) != journal.head_status.waiting_since
        || journal.session().and_then(Session::unresolved_action).is_some()
            != journal.head_status.has_unknown_action
        || follow_up_reason(journal) != journal.head_status.follow_up_reason
    {
        return true;
    }
    let since = journal.head_status.current_up_to;
    if journal
        .session()
        .is_some_and(|session| session.excerpt_changed_after(since) || session.has_news_after(since))
    {
        return true;
    }
    // Events that otherwise leave the head alone can list it, such as the end of a survey step.
    if journal.session().and_then(Session::open_follow_up).is_some_and(|entry| entry.listed_seq > since) {
        return true;
    }
    journal.recent.iter().rev().take_while(|recent| recent.seq > since).any(|recent| match &recent.item {
        JournalEvent::Session(event) => event.kind.properties().changes_head,
        JournalEvent::Agent(_) => false,
    })
}

fn follow_up_reason(journal: &OpenJournal) -> Option<FollowUpReason> {
    Some(journal.session()?.open_follow_up()?.reason)
}

fn workbin_entry(journal: &OpenJournal) -> Option<WorkbinEntry> {
    journal.session()?.paused_parking()?.workbin_entry()
}
