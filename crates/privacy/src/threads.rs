//! Reads the conversations of a thread, for holds and requests.

use std::collections::BTreeSet;

use holdfast_base::types::SessionId;
use holdfast_conversation::contact::Link;
use holdfast_conversation::session::Head;
use holdfast_shard_api::thread_following;
use holdfast_store::store::contacts::Hasher;

use crate::requests::CONVERSATIONS_MAX;
use crate::{Privacy, PrivacyError, Result};

/// A conversation of a thread.
pub(crate) struct Member {
    pub head: Head,
    pub link: Option<Link>,
}

/// Where a thread ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum End {
    /// At the last stored head.
    Stored,
    /// Also asks the owner for a conversation that is too new to have one.
    Newest,
}

/// The id of a conversation's thread, which is that of its first conversation.
pub(crate) fn thread_of(head: &Head) -> SessionId {
    head.thread.unwrap_or(head.id)
}

impl Privacy {
    /// The conversations and stubs of a thread, in two reads each. It also walks on from the named one,
    /// because a restored backup can lack an earlier one.
    pub(crate) async fn thread_members(&self, named: &Head, end: End) -> Result<Vec<Member>> {
        let hasher = Hasher::new(&self.secret);
        let reader = self.contacts();
        let rows = self.source.rows();
        let mut members = Vec::new();
        let mut visited = BTreeSet::new();
        for mut next in [thread_of(named), named.id] {
            while visited.insert(next) {
                if visited.len() > CONVERSATIONS_MAX {
                    return Err(PrivacyError::TooLarge { limit: CONVERSATIONS_MAX });
                }
                let (mut head, link) = reader.stored_head_and_link(next).await?;
                if head.is_none() && (end == End::Newest || next == named.id) {
                    head = self.find_head(next).await?;
                }
                let Some(head) = head else { break };
                next = thread_following(&*rows, &hasher, &head).await?;
                members.push(Member { head, link });
            }
        }
        Ok(members)
    }
}
