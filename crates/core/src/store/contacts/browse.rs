//! Pages through all contacts in the order of their ids. No key holds a name, so there is no order by name.

use bytes::Bytes;
use futures_util::future::try_join_all;

use super::{ContactReader, keys};
use crate::contact::Contact;
use crate::store::rows::{ReadError, Table};
use crate::types::ContactId;

/// The partitions of the list that each round reads. Ids are spread evenly, so a round follows only if the
/// partitions are nearly empty.
const ROUNDS: [usize; 3] = [2, 30, 224];

impl ContactReader {
    /// The contacts of these units among the next `limit` profiles, and the `after` of the next page.
    pub async fn browse(
        &self,
        units: &[String],
        after: Option<ContactId>,
        limit: usize,
    ) -> Result<(Vec<Contact>, Option<ContactId>), ReadError> {
        let (mut ids, has_more) = self.ids_after(after, limit).await?;
        ids.truncate(limit);
        let reads: Vec<_> = ids.iter().map(|id| self.stored_contact(*id)).collect();
        let stored = try_join_all(reads).await?;
        // A merged contact is listed once, under its survivor's id.
        let contacts = stored.into_iter().zip(&ids).filter_map(|(contact, id)| {
            contact.filter(|contact| contact.id() == *id && contact.is_visible_in(units))
        });
        Ok((contacts.collect(), ids.last().copied().filter(|_| has_more)))
    }

    async fn ids_after(
        &self,
        after: Option<ContactId>,
        limit: usize,
    ) -> Result<(Vec<ContactId>, bool), ReadError> {
        let from = after.map(|after| Bytes::from([&after.0[..], &[0]].concat())).unwrap_or_default();
        let mut buckets = after.map_or(0, |after| after.0[0])..=u8::MAX;
        let mut ids: Vec<ContactId> = Vec::new();
        for width in ROUNDS {
            let mut reads = Vec::new();
            for bucket in buckets.by_ref().take(width) {
                reads.push(self.page(
                    Table::Contacts,
                    keys::list(ContactId([bucket; 16])),
                    from.clone(),
                    limit + 1,
                ));
            }
            for page in try_join_all(reads).await? {
                ids.extend(
                    page.rows.iter().filter_map(|row| row.clustering[..].try_into().ok()).map(ContactId),
                );
                if page.more || ids.len() > limit {
                    return Ok((ids, true));
                }
            }
        }
        Ok((ids, false))
    }
}
