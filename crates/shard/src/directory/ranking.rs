//! Sends a contact's tags to its open conversations in all units, which are ranked by them.

use holdfast_base::types::{ContactId, MessageId, SessionId};
use holdfast_domain::contact::import::{ContactImport, ContactImportOutcome};
use holdfast_domain::contact::{Change, ContactRequest, DirectoryResponse};
use holdfast_domain::session::RecordState;
use holdfast_domain::session::event::{Actor, ContactIdentified};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::RequestError;
use holdfast_store::contacts::{HistoryEntry, HistoryQuery};

use super::{Directory, DirectoryResult, Failure};

/// A contact's newest conversations, of which the open ones learn a change of its tags.
const RETAGGED_SESSIONS_MAX: usize = 20;

impl Directory {
    /// Runs after each request, and after its retry, which thereby completes an interrupted run.
    pub(super) async fn retag_after(
        &self,
        request: &ContactRequest,
        outcome: &DirectoryResponse,
    ) -> DirectoryResult<()> {
        if self.services.centers.current().level < 7 {
            return Ok(());
        }
        match (request, outcome) {
            (ContactRequest::Identify(identify), DirectoryResponse::Identified(result))
                if identify.tags.is_some() =>
            {
                self.retag(result.contact, Some(identify.conversation.session)).await
            }
            (
                ContactRequest::Import(ContactImport::Profile(import)),
                DirectoryResponse::Imported(ContactImportOutcome::Updated),
            ) => self.retag(import.profile.id, None).await,
            (ContactRequest::Change(request), DirectoryResponse::Written(written)) => match &request.change {
                Change::Edit { edit, .. } if edit.add_tags.is_empty() && edit.remove_tags.is_empty() => {
                    Ok(())
                }
                Change::Edit { .. } | Change::Merge { .. } => self.retag(written.contact, None).await,
                Change::Split { contact, member } => {
                    self.retag(*contact, None).await?;
                    self.retag(*member, None).await
                }
                Change::Relink { conversation, .. } => {
                    self.retag(written.contact, Some(conversation.session)).await
                }
                _ => Ok(()),
            },
            _ => Ok(()),
        }
    }

    /// `skipped_session` gets the tags with the request's result. The lock keeps two runs in the order of
    /// their reads.
    async fn retag(&self, id: ContactId, skipped_session: Option<SessionId>) -> DirectoryResult<()> {
        let (_guard, mut found) = self.lock_candidates(&[id]).await?;
        let Some(contact) = found.pop() else { return Ok(()) };
        let reader = self.services.contact_reader();
        let units = self.services.centers.current().units.keys().cloned().collect();
        let query = HistoryQuery { units, limit: RETAGGED_SESSIONS_MAX, cursor: None, include_items: false };
        for entry in reader.history(&contact, &query).await?.entries {
            let HistoryEntry::Conversation { head, .. } = entry else { continue };
            if head.state == RecordState::Closed || Some(head.id) == skipped_session {
                continue;
            }
            let Some((_, visit)) = reader.linked_session(&contact, head.id).await? else { continue };
            let act = Act::Identified(ContactIdentified::retagged(head.id, contact.tags_for(&visit)).into());
            let id = MessageId(format!("tags-{:032x}", self.services.runtime.random()));
            let request = ActRequest { by: Actor::System, id, known_seq: None, act };
            match self.services.local_shards.act_on_session(head.id, request).await {
                Ok(_) | Err(RequestError::Rejected(_) | RequestError::Quarantined) => {}
                Err(error) => return Err(Failure::RetagFailed(error)),
            }
        }
        Ok(())
    }
}
