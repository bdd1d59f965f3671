//! Finds contacts by identifier or name, for staff.

use std::collections::BTreeSet;

use futures_util::future::try_join_all;

use super::ContactReader;
use crate::contact::{Contact, Identifier, limits, names};
use crate::store::rows::ReadError;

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
        let mut terms: Vec<u128> = identifiers.iter().flat_map(|one| self.hasher.lookups(one)).collect();
        let mut words = name.map(names::terms).unwrap_or_default();
        // The whole term is the longest, and long words tend to be rare.
        words.sort_by_key(|word| std::cmp::Reverse(word.len()));
        terms.extend(words.iter().map(|word| self.hasher.name(word)));
        let is_named = |contact: &Contact| {
            name.is_some_and(|name| contact.names().iter().any(|held| names::matches(held, name)))
        };
        let is_wanted = |contact: &Contact| {
            contact.is_visible_in(units)
                && (identifiers.iter().any(|one| contact.holds(one)) || is_named(contact))
        };
        self.collect(&terms, LISTED_PER_TERM, is_wanted).await
    }

    /// The contacts of any unit that hold one of the identifiers.
    pub async fn holders(&self, identifiers: &[Identifier]) -> Result<Vec<Contact>, ReadError> {
        let terms: Vec<u128> = identifiers.iter().flat_map(|one| self.hasher.lookups(one)).collect();
        self.collect(&terms, limits::CANDIDATES, |contact| identifiers.iter().any(|one| contact.holds(one)))
            .await
    }

    /// Other contacts of these units that share an identifier with this one.
    pub async fn duplicates(&self, contact: &Contact, units: &[String]) -> Result<Vec<Contact>, ReadError> {
        let identifiers = contact.identifiers();
        let terms: Vec<u128> = identifiers.iter().flat_map(|one| self.hasher.lookups(one)).collect();
        let is_wanted = |other: &Contact| {
            other.id() != contact.id()
                && other.is_visible_in(units)
                && identifiers.iter().any(|one| other.holds(one))
        };
        self.collect(&terms, limits::CANDIDATES + contact.profiles().len(), is_wanted).await
    }

    async fn collect(
        &self,
        terms: &[u128],
        per_term: usize,
        is_wanted: impl Fn(&Contact) -> bool,
    ) -> Result<Vec<Contact>, ReadError> {
        let (mut listed, mut seen) = (Vec::new(), BTreeSet::new());
        for terms in terms.chunks(READS_AT_ONCE) {
            let ids = try_join_all(terms.iter().map(|term| self.listed(*term, per_term))).await?;
            listed.extend(ids.into_iter().flatten().filter(|id| seen.insert(*id)));
        }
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
