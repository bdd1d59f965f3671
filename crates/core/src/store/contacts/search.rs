//! Finds contacts by identifier or name, for staff.

use std::collections::BTreeSet;

use futures_util::future::try_join_all;

use super::ContactReader;
use super::keys::NAME_PARTS;
use crate::contact::{Contact, Identifier, limits, names};
use crate::store::rows::ReadError;
use crate::types::ContactId;

/// Contacts that a search reads for one term, and that any search reads in total.
const LISTED_PER_TERM: usize = 200;
const LISTED_TOTAL: usize = 600;
/// Reads in flight.
const READS_AT_ONCE: usize = 16;

impl ContactReader {
    /// The contacts of these units that hold one of the identifiers, then those with a name that has every
    /// word of `name`.
    pub async fn search(
        &self,
        identifiers: &[Identifier],
        name: Option<&str>,
        units: &[String],
    ) -> Result<Vec<Contact>, ReadError> {
        let mut listed = self.listed_under(identifiers, LISTED_PER_TERM).await?;
        let mut words = name.map(names::terms).unwrap_or_default();
        // The whole term is the longest, and long words tend to be rare.
        words.sort_by_key(|word| std::cmp::Reverse(word.len()));
        for word in &words {
            let parts =
                (0..NAME_PARTS).map(|digit| self.listed(self.hasher.name(word, digit), LISTED_PER_TERM));
            listed.extend(try_join_all(parts).await?.into_iter().flatten().take(LISTED_PER_TERM));
        }
        let is_named = |contact: &Contact| {
            name.is_some_and(|name| contact.names().iter().any(|held| names::matches(held, name)))
        };
        let is_wanted = |contact: &Contact| {
            contact.is_visible_in(units)
                && (identifiers.iter().any(|one| contact.holds(one)) || is_named(contact))
        };
        self.collect(listed, is_wanted).await
    }

    /// The contacts of any unit that hold one of the identifiers.
    pub async fn holders(&self, identifiers: &[Identifier]) -> Result<Vec<Contact>, ReadError> {
        let listed = self.listed_under(identifiers, limits::CANDIDATES).await?;
        self.collect(listed, |contact| identifiers.iter().any(|one| contact.holds(one))).await
    }

    /// Other contacts of these units that share an identifier with this one.
    pub async fn duplicates(&self, contact: &Contact, units: &[String]) -> Result<Vec<Contact>, ReadError> {
        let identifiers = contact.identifiers();
        let listed = self.listed_under(&identifiers, limits::CANDIDATES + contact.profiles().len()).await?;
        let is_wanted = |other: &Contact| {
            other.id() != contact.id()
                && other.is_visible_in(units)
                && identifiers.iter().any(|one| other.holds(one))
        };
        self.collect(listed, is_wanted).await
    }

    async fn listed_under(
        &self,
        identifiers: &[Identifier],
        per_term: usize,
    ) -> Result<Vec<ContactId>, ReadError> {
        let terms: Vec<u128> = identifiers.iter().flat_map(|one| self.hasher.lookups(one)).collect();
        let mut listed = Vec::new();
        for terms in terms.chunks(READS_AT_ONCE) {
            let ids = try_join_all(terms.iter().map(|term| self.listed(*term, per_term))).await?;
            listed.extend(ids.into_iter().flatten());
        }
        Ok(listed)
    }

    async fn collect(
        &self,
        mut listed: Vec<ContactId>,
        is_wanted: impl Fn(&Contact) -> bool,
    ) -> Result<Vec<Contact>, ReadError> {
        let mut seen = BTreeSet::new();
        listed.retain(|id| seen.insert(*id));
        listed.truncate(LISTED_TOTAL);
        let (mut found, mut survivors) = (Vec::new(), BTreeSet::new());
        for ids in listed.chunks(READS_AT_ONCE) {
            let contacts = try_join_all(ids.iter().map(|id| self.stored_contact(*id))).await?;
            found.extend(
                contacts.into_iter().flatten().filter(|one| is_wanted(one) && survivors.insert(one.id())),
            );
            if found.len() >= limits::RESULTS {
                break;
            }
        }
        found.truncate(limits::RESULTS);
        Ok(found)
    }
}
