//! Blocks the contact of a conversation, or lifts its block. A retry sets the same state again.

use holdfast_base::types::Time;
use holdfast_domain::contact::{ChangeResult, ContactError, SessionFacts};

use super::{Directory, DirectoryResult};

impl Directory {
    /// `until` is `None` to lift the block. A conversation that identifies nobody has no contact.
    pub(super) async fn block(
        &self,
        conversation: &SessionFacts,
        until: Option<Time>,
        by: &str,
    ) -> DirectoryResult<ChangeResult> {
        let _subjects = self.lock_subjects(&[conversation.session.0], &conversation.identifiers).await;
        let (link, _) = self.ensure_link(conversation, None, None).await?.ok_or(ContactError::NoContact)?;
        let (_guard, [before]) = self.lock_contacts([link.contact]).await?;
        let mut after = before.clone();
        let now = self.services.runtime.now();
        match until {
            Some(_) if before.identifiers().is_empty() => return Err(ContactError::NoContact.into()),
            Some(until) => after.place_block(conversation, &link, until, by, now),
            None => after.lift_blocks(conversation, &link, now),
        }
        Ok(ChangeResult::for_existing(&self.store(Some(&before), after).await?))
    }
}
