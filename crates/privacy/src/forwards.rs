//! A forward and its source each expire by their own service's rule, so retention keeps the ids that link
//! them.

use bytes::Bytes;
use holdfast_base::codec::Row;
use holdfast_base::types::{ContactId, SessionId};
use holdfast_domain::contact::Contact;
use holdfast_domain::session::Head;
use holdfast_domain::session::email::EmailLinks;

use crate::requests::REQUEST_SESSIONS_MAX;
use crate::rows::{Key, key_after};
use crate::{Privacy, PrivacyError, Result};

const ROWS_PER_PAGE: usize = 500;
const TOO_LARGE: PrivacyError = PrivacyError::TooLarge { limit: REQUEST_SESSIONS_MAX };

/// What the stub of an expired source or forward lacks.
#[derive(Clone, Default, PartialEq, Eq, Row)]
pub(crate) struct ExpiredLinks {
    #[store(1, default)]
    pub email: Option<Box<EmailLinks>>,
    #[store(2, default)]
    pub contact: Option<ContactId>,
}

fn links_key(session: SessionId) -> Key {
    ([b"links".as_slice(), session.0.as_slice()].concat().into(), Bytes::new())
}

fn sources_partition(contact: ContactId) -> Bytes {
    [b"sources".as_slice(), contact.0.as_slice()].concat().into()
}

impl Privacy {
    /// Must precede the conversation's expiry.
    pub(crate) async fn keep_links(&self, session: SessionId) -> Result<()> {
        let (Some(head), link) = self.contacts().head_and_link(session).await? else { return Ok(()) };
        let email = EmailLinks { topic: None, ..head.email_links.as_deref().cloned().unwrap_or_default() };
        if email == EmailLinks::default() {
            return Ok(());
        }
        let contact =
            link.map(|link| link.contact).or(head.contact_id).filter(|_| !email.forwards.is_empty());
        if let Some(contact) = contact {
            self.insert_key((sources_partition(contact), Bytes::copy_from_slice(&session.0))).await?;
        }
        let links = ExpiredLinks { email: Some(Box::new(email)), contact };
        self.update(links_key(session), move |_: Option<ExpiredLinks>| Ok(Some(links.clone())))
            .await
            .map(drop)
    }

    /// The links of a head or a stub. The contact is set only for a stub.
    pub(crate) async fn links_of(&self, head: &Head) -> Result<ExpiredLinks> {
        if head.erased {
            return Ok(self.read::<ExpiredLinks>(links_key(head.id)).await?.unwrap_or_default());
        }
        Ok(ExpiredLinks { email: head.email_links.clone(), contact: None })
    }

    /// The stubs of a contact's expired conversations that were forwarded.
    pub(crate) async fn expired_sources(&self, contact: &Contact) -> Result<Vec<Head>> {
        let mut stubs = Vec::new();
        for profile in contact.profiles() {
            let mut from = Some(Bytes::new());
            while let Some(start) = from {
                let page = self.read_page(sources_partition(profile.id), start, ROWS_PER_PAGE).await?;
                from = page.rows.last().filter(|_| page.has_more).map(|row| key_after(&row.clustering));
                for row in page.rows {
                    stubs.extend(self.expired_source(profile.id, &row.clustering).await?);
                }
                if stubs.len() > REQUEST_SESSIONS_MAX {
                    return Err(TOO_LARGE);
                }
            }
        }
        Ok(stubs)
    }

    /// The conversation may have moved to another contact between two attempts to erase it.
    async fn expired_source(&self, contact: ContactId, key: &[u8]) -> Result<Option<Head>> {
        let Ok(id) = <[u8; 16]>::try_from(key) else { return Ok(None) };
        let Some(stub) = self.contacts().stub(SessionId(id)).await? else { return Ok(None) };
        let links = self.links_of(&stub).await?;
        Ok((links.contact == Some(contact)).then_some(stub))
    }

    /// The conversation whose messages this one's thread forwards.
    pub(crate) async fn source_of(&self, head: &Head, links: &ExpiredLinks) -> Result<Option<SessionId>> {
        let own = links.email.as_ref().and_then(|email| email.forwarded_from);
        let first = head.thread.filter(|_| own.is_none() && (head.erased || head.topic().is_some()));
        let Some(first) = first else { return Ok(own) };
        let Some(first) = self.find_head(first).await? else { return Ok(None) };
        Ok(self.links_of(&first).await?.email.and_then(|email| email.forwarded_from))
    }
}
