//! Keeps events above the cluster's storage level out of the store, where an older release would misread
//! them.

use holdfast_base::codec::{Row, Store};

use crate::worker::Worker;
use crate::worker::journal::OpenJournal;

impl Worker {
    /// Checks the events of a decision before any of them is applied or appended.
    ///
    /// # Errors
    /// The level that they require, which the sender of a request gets as a rejection. Any other input has no
    /// sender and would be retried forever, so its journal is quarantined.
    pub(super) fn check_level<'a, E: Row<Store> + 'a>(
        &self,
        journal: &mut OpenJournal,
        events: impl Iterator<Item = &'a E>,
        is_request: bool,
    ) -> Result<(), u32> {
        let required = events.map(E::level).max().unwrap_or(0);
        if required <= self.services.centers.current().level {
            return Ok(());
        }
        if !is_request {
            self.quarantine(journal, &format_args!("an event requires storage level {required}"));
        }
        Err(required)
    }
}
