//! How lists of records show a session that still lives (rule 18): the record's head and the rows by which it is found, written when
//! something in them has changed. Never holds up what people say, and nothing is decided by it.

use futures_util::future::OptionFuture;

use crate::shard::history::records::{index_names, month};
use crate::shard::worker::journal::{Item, OpenJournal};
use crate::shard::worker::{Done, Worker};
use crate::store::codec::encode_head;
use crate::store::journal::Epoch;
use crate::store::journal::adopt::Adopted;
use crate::store::journal::row::Stored;
use crate::store::journal::{lists, record};
use crate::store::rows::{Batch, Mutation};
use crate::types::{JournalId, Seq};

/// What the lists were told of a session.
#[derive(Clone, Copy, Debug, Default)]
pub struct Projection {
    /// Up to here nothing has happened that they show and were not told.
    upto: Seq,
    /// Whether they are to be told again all the same.
    is_due: bool,
    /// The published seq whose state they were told last.
    told: Seq,
    /// Whether that is known to be stored.
    is_stored: bool,
}

impl Projection {
    /// What the lists know of a journal that was just replayed, by its former owners' own words. There are none where an owner died too
    /// early, and none count of an earlier generation: a restored backup may have kept the words and lost the lists.
    pub fn adopted(journal: &OpenJournal, adopted: &Adopted, mine: Epoch) -> Self {
        let is_word = |(epoch, _, row): &&(Epoch, Seq, Stored)| {
            row.is_listed && epoch.generation() == mine.generation()
        };
        let word = adopted.rows.iter().rev().find(is_word).map(|(_, _, row)| row.last_final);
        match word.filter(|upto| journal.recent_covers(*upto)) {
            Some(upto) => Self { upto, is_due: false, told: upto, is_stored: true },
            None => Self { upto: journal.checkpoint, is_due: true, ..Self::default() },
        }
    }

    /// They are to be told with what is published next: when somebody was last heard is shown, too.
    pub fn again(&mut self) {
        self.is_due = true;
    }

    /// Whether they are known to know all that they show of what is published.
    pub fn covered(&self, published: Seq) -> bool {
        self.is_stored && self.upto == published
    }

    fn tell(&mut self, published: Seq) {
        *self = Self { upto: published, is_due: false, told: published, is_stored: false };
    }

    /// What was told of this seq is stored.
    pub fn stored(&mut self, told: Seq) {
        self.is_stored |= self.told == told;
    }
}

impl Worker {
    /// The record's head and the rows by which it is found, as the published state says.
    pub(crate) fn head_rows(&mut self, journal: &mut OpenJournal) -> Vec<Mutation> {
        let JournalId::Session(_) = journal.id else { return Vec::new() };
        let Some(session) = journal.session() else { return Vec::new() };
        let head = session.head();
        let stamp = lists::stamp(self.epoch, u32::try_from(head.seq.0).unwrap_or(lists::K_MAX));
        let mut rows = vec![record::put_head(&journal.id, encode_head(&head), stamp)];
        let month = month(head.started);
        for name in index_names(&head) {
            rows.push(record::index(&name, &month, head.started, &journal.id, 1));
        }
        journal.projection.tell(journal.window.published());
        rows
    }

    /// Tells the lists when something that they show has changed and all of it is published.
    pub(crate) fn project(&mut self, journal: &mut OpenJournal) {
        let published = journal.window.published();
        let known = journal.projection;
        if published != journal.window.last() || known.upto == published || journal.stage.is_leaving() {
            return;
        }
        if !known.is_due && !has_changed(journal) {
            journal.projection.upto = published;
            return;
        }
        let turn = OptionFuture::from(known.is_due.then(|| self.recovery_turn()));
        let mutations = self.head_rows(journal);
        if mutations.is_empty() {
            return;
        }
        let (rows, key) = (self.shared.rows.clone(), journal.key());
        self.wait(async move {
            let _turn = turn.await;
            // What is lost is told again with the next change, by the next owner, or when the session sleeps or ends.
            match rows.write(Batch { mutations }).await {
                Ok(()) => Done::Projected(key, published),
                Err(_) => Done::Side,
            }
        });
    }
}

/// Whether more than the time of the last activity has changed since the lists were told.
fn has_changed(journal: &OpenJournal) -> bool {
    let since = journal.projection.upto;
    journal.recent.iter().rev().take_while(|recent| recent.seq > since).any(|recent| match &recent.item {
        Item::Session(event) => event.what.properties().changes_head,
        Item::Agent(_) => false,
    })
}
