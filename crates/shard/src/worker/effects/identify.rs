//! Asks the contact directory for a session's contact until the session has stored a result.

use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::MessageId;
use holdfast_domain::contact::ContactError;
use holdfast_domain::session::Session;
use holdfast_domain::session::event::{Actor, ContactIdentified};
use holdfast_domain::session::input::Act;
use holdfast_history::claims;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::contacts::DirectoryError;
use holdfast_store::rows::Batch;

use crate::worker::journal::{Journals, OpenJournal, PendingInput};
use crate::worker::{Completion, JournalKey, Worker};

impl Worker {
    /// Sends the request once its events are published, unless one is in flight.
    pub(super) fn identify(&mut self, journal: &mut OpenJournal) {
        let Some(covers) = journal.session().and_then(Session::pending_identification) else {
            return;
        };
        if journal.is_identifying || !self.is_published_or_claim(journal, covers) {
            return;
        }
        journal.is_identifying = true;
        let Some(session) = journal.session() else { return };
        let sent = self.services.local_shards.identify(session.identify_request(&self.center));
        let id = session.id();
        let key = journal.key();
        let runtime = self.services.runtime.clone();
        let rows = self.services.rows.clone();
        let mutations =
            claims::listing_writes(&self.services.hasher, id, &session.signed_identifiers(&self.center));
        self.spawn_completion(async move {
            let is_listed = mutations.is_empty() || rows.write(Batch { mutations }).await.is_ok();
            let result = match if is_listed {
                sent.await
            } else {
                Err(DirectoryError::Request(RequestError::Unknown))
            } {
                Ok(result) => Some(ContactIdentified::new(result, covers)),
                Err(DirectoryError::Request(_) | DirectoryError::Rejected(ContactError::LevelTooLow)) => {
                    runtime.sleep(Duration::from_millis(limits::RESEND_INTERVAL_MS)).await;
                    None
                }
                Err(DirectoryError::Rejected(error)) => {
                    tracing::warn!(session = %id, %error, "the contact directory rejected a conversation");
                    Some(ContactIdentified::unlinked(id, covers))
                }
            };
            Completion::Identified(key, result)
        });
    }

    /// Passes a result to the session, or retries a request that had none.
    pub(crate) fn on_identified(
        &mut self,
        journals: &mut Journals,
        key: JournalKey,
        result: Option<ContactIdentified>,
    ) {
        let Some(journal) = journals.get_open(&key) else { return };
        journal.is_identifying = false;
        let Some(result) = result else { return self.run_effects(journal) };
        let id = MessageId(format!("contact-{:032x}", self.services.runtime.random()));
        self.deliver(
            journals,
            key,
            PendingInput::internal(Actor::System, id, Act::Identified(result.into())),
        );
    }
}
