//! Holds whose contact is newer than a restored backup. The backup may have what staff added to that contact.

use std::collections::BTreeMap;

use holdfast_base::types::{ContactId, SessionId};

use crate::rows::{Hold, HoldTarget};
use crate::{Privacy, PrivacyError, Requester, Result, text};

/// What staff added to contacts after a backup.
#[derive(Debug, Default)]
pub struct ContactAdditions {
    pub merges: Vec<[ContactId; 2]>,
    /// The last contact of each moved conversation.
    pub moved_sessions: BTreeMap<SessionId, ContactId>,
}

impl ContactAdditions {
    /// The contacts that were merged with this one, directly or not, and the conversations moved to any of them.
    fn targets(&self, held: ContactId) -> Vec<(String, HoldTarget)> {
        let mut merged = vec![held];
        while let Some(&[a, b]) = self.merges.iter().find(|[a, b]| merged.contains(a) != merged.contains(b)) {
            merged.push(if merged.contains(&a) { b } else { a });
        }
        let moved = self.moved_sessions.iter().filter(|(_, contact)| merged.contains(contact));
        let sessions =
            moved.map(|(&session, _)| (format!("session {session}"), HoldTarget::Session { session }));
        let contacts =
            merged[1..].iter().map(|&contact| (contact.to_string(), HoldTarget::Contact { contact }));
        contacts.chain(sessions).collect()
    }
}

impl Privacy {
    /// Copies each such hold to the contacts and conversations that it covered. A retry places no further hold.
    pub async fn extend_orphaned_holds(&self, additions: &ContactAdditions) -> Result<()> {
        for hold in self.active_holds().await?.iter() {
            let HoldTarget::Contact { contact } = hold.target else { continue };
            let targets = additions.targets(contact);
            if targets.is_empty() || self.contacts().contact(contact).await?.is_some() {
                continue;
            }
            for (name, target) in targets {
                match self.validate_target(&target).await {
                    Err(PrivacyError::NoContact | PrivacyError::NoSession | PrivacyError::SessionErased) => {
                        continue;
                    }
                    result => result?,
                };
                let id =
                    text::derive_id("hold", Requester { name: &hold.id.to_string(), idempotency_key: &name });
                self.add_hold(&Hold { id, target, ..Hold::clone(hold) }).await?;
            }
        }
        Ok(())
    }
}
