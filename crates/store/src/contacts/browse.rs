//! Pages through all contacts in the order of their ids. They cannot be ordered by name, because keys contain
//! no names.

use bytes::Bytes;
use futures_util::future::try_join_all;
use holdfast_base::types::ContactId;
use holdfast_domain::contact::Contact;

use super::{ContactReader, keys};
use crate::rows::{ReadError, Table};

/// How many partitions of the list are read in each round. Ids are spread evenly, so a further round is
/// needed only if the partitions are nearly empty.
const PARTITIONS_PER_ROUND: [usize; 3] = [2, 30, 224];

/// A cursor position between `last` and `next`. It must not reveal either id, because those contacts may
/// belong to other units.
fn position_between(mut last: ContactId, next: ContactId) -> ContactId {
    let shared = last.0.iter().zip(next.0).take_while(|(one, other)| **one == *other).count();
    last.0.iter_mut().skip(shared + 1).for_each(|byte| *byte = u8::MAX);
    last
}

impl ContactReader {
    /// Reads the next `limit` profiles, and returns the contacts that belong to the given units. Also returns
    /// the `after` cursor for the next page.
    pub async fn browse(
        &self,
        units: &[String],
        after: Option<ContactId>,
        limit: usize,
    ) -> Result<(Vec<Contact>, Option<ContactId>), ReadError> {
        let (mut ids, has_more) = self.ids_after(after, limit).await?;
        let following = ids.get(limit).copied();
        ids.truncate(limit);
        let last = ids.last().copied().filter(|_| has_more);
        let after = last.map(|last| following.map_or(last, |next| position_between(last, next)));
        let reads: Vec<_> = ids.iter().map(|id| self.stored_contact(*id)).collect();
        let stored = try_join_all(reads).await?;
        // A merged contact is listed once, under the id of the profile that survived the merge.
        let contacts = stored.into_iter().zip(&ids).filter_map(|(contact, id)| {
            contact.filter(|contact| contact.id() == *id && contact.is_visible_in(units))
        });
        Ok((contacts.collect(), after))
    }

    async fn ids_after(
        &self,
        after: Option<ContactId>,
        limit: usize,
    ) -> Result<(Vec<ContactId>, bool), ReadError> {
        let from = after.map(|after| Bytes::from([&after.0[..], &[0]].concat())).unwrap_or_default();
        let mut buckets = after.map_or(0, |after| after.0[0])..=u8::MAX;
        let mut ids: Vec<ContactId> = Vec::new();
        for width in PARTITIONS_PER_ROUND {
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
                if page.has_more || ids.len() > limit {
                    return Ok((ids, true));
                }
            }
        }
        Ok((ids, false))
    }
}
