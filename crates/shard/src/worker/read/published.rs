//! Tells a background consumer which rows of a journal are published, so that it can read them itself. The
//! request does not count as use of the journal.

use holdfast_history::journals::chain_up_to;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messages::PublishedQuery;
use holdfast_store::journal::epoch_start::Chain;

use crate::worker::journal::{Journals, OpenJournal};
use crate::worker::{JournalKey, Worker};

impl Worker {
    pub(in crate::worker) fn report_published(&mut self, journals: &mut Journals, query: PublishedQuery) {
        let key = JournalKey::of(&query.journal);
        if query.may_load {
            self.load(journals, key.clone(), None, None);
        }
        let result = match journals.get_open(&key).filter(|journal| journal.id == query.journal) {
            Some(journal) => self.published_chain(journal),
            None => Ok(Chain::new()),
        };
        // The caller may have stopped waiting.
        let _ = query.reply.send(result);
    }

    fn published_chain(&mut self, journal: &mut OpenJournal) -> Result<Chain, RequestError> {
        if journal.gauge.is_quarantined() {
            return Err(RequestError::Quarantined);
        }
        if journal.window.is_behind() {
            // A former owner may have published more (rule 12). The claim publishes it here too.
            self.ensure_claimed(journal);
            return Ok(Chain::new());
        }
        Ok(chain_up_to(&journal.chain, journal.window.published()))
    }
}
