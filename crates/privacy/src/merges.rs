//! Follows merges in both directions. Merged conversations are one customer's, and each one's thread can hold
//! email that was meant for the other.

use std::collections::BTreeSet;

use holdfast_base::types::SessionId;
use holdfast_conversation::session::Head;
use holdfast_conversation::session::email::EmailLinks;
use holdfast_conversation::session::event::CORRECTIONS_LEVEL;

use crate::requests::CONVERSATIONS_MAX;
use crate::threads::{End, thread_of};
use crate::{Privacy, PrivacyError, Result};

impl Privacy {
    /// The conversations and stubs of the other threads that merges connect with these.
    pub(crate) async fn merged_with(&self, mut heads: Vec<Head>, end: End) -> Result<Vec<Head>> {
        let mut found = Vec::new();
        if self.source.center().level < CORRECTIONS_LEVEL {
            return Ok(found);
        }
        let mut threads: BTreeSet<SessionId> = heads.iter().map(thread_of).collect();
        heads.retain(|head| head.channel.is_some());
        while let Some(head) = heads.pop() {
            for partner in self.merge_partners(&head).await? {
                if threads.insert(thread_of(&partner)) {
                    let members = self.thread_members(&partner, end).await?;
                    heads.extend(members.iter().map(|member| member.head.clone()));
                    found.extend(members.into_iter().map(|member| member.head));
                }
            }
            if found.len() > CONVERSATIONS_MAX {
                return Err(PrivacyError::TooLarge { limit: CONVERSATIONS_MAX });
            }
        }
        Ok(found)
    }

    /// Its target, and the sources that confirm their link. An interrupted merge has left one that does not.
    async fn merge_partners(&self, head: &Head) -> Result<Vec<Head>> {
        let links = self.email_links(head).await?;
        let mut partners = Vec::new();
        if let Some(target) = links.merged_into {
            partners.extend(self.find_head(target).await?);
        }
        for source in &links.merged_from {
            let Some(source) = SessionId::parse(source) else { continue };
            if let Some(source) = self.find_head(source).await?
                && self.email_links(&source).await?.merged_into == Some(head.id)
            {
                partners.push(source);
            }
        }
        Ok(partners)
    }

    async fn email_links(&self, head: &Head) -> Result<Box<EmailLinks>> {
        Ok(self.links_of(head).await?.email.unwrap_or_default())
    }
}
