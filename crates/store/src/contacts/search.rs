//! Finds contacts by identifier or name, for staff.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::{try_join, try_join_all};
use holdfast_base::types::{ContactId, Time};
use holdfast_domain::contact::{Contact, Identifier, SearchTerm, limits, names};

use super::ContactReader;
use super::keys::PARTITIONS_PER_NAME;
use super::prefixes::Candidates;
use crate::rows::ReadError;

const CONTACTS_PER_TERM_MAX: usize = 200;
const CANDIDATES_TOTAL_MAX: usize = 600;
/// Until all profiles have prefix rows, a search scans all profiles, provided that there are at most this
/// many.
const FULL_SCAN_PROFILES_MAX: usize = 2_000;
const CONCURRENT_READS: usize = 64;

/// `None` stands for all units, including those that the configuration no longer has.
fn is_in_scope(contact: &Contact, units: Option<&[String]>) -> bool {
    units.is_none_or(|units| contact.is_visible_in(units))
}

impl ContactReader {
    /// Searches the contacts of the given units. Identifier matches come first, then full-name matches, then
    /// prefix matches. In a prefix match, each word of `name` starts a word of the contact's name. If nothing
    /// matches, falls back to former identifiers: those that were typed in a conversation and later replaced.
    pub async fn search(
        &self,
        identifiers: &[Identifier],
        name: Option<&str>,
        units: Option<&[String]>,
    ) -> Result<Vec<Contact>, ReadError> {
        let is_former_holder =
            |contact: &Contact| is_in_scope(contact, units) && contact.has_replaced(identifiers);
        let former = async {
            self.load_matching(self.listed_under(identifiers, CONTACTS_PER_TERM_MAX).await?, is_former_holder)
                .await
        };
        let (found, former) = try_join(self.search_current(identifiers, name, units), former).await?;
        Ok(if found.is_empty() { former } else { found })
    }

    async fn search_current(
        &self,
        identifiers: &[Identifier],
        name: Option<&str>,
        units: Option<&[String]>,
    ) -> Result<Vec<Contact>, ReadError> {
        let listed = self.listed_under(identifiers, CONTACTS_PER_TERM_MAX);
        let is_holder = |contact: &Contact| identifiers.iter().any(|one| contact.has_identifier(one));
        let Some(name) = name else {
            return self
                .load_matching(listed.await?, |contact| is_in_scope(contact, units) && is_holder(contact))
                .await;
        };
        let whole = SearchTerm::new(name, Vec::new());
        let mut words: Vec<_> =
            names::folded_words(name).iter().map(|word| SearchTerm::start_of_name(word)).collect();
        let titles = words.iter().position(|word| !word.is_title()).unwrap_or(0);
        // Drop leading titles, unless only initials follow: in `Fr. M.`, `Fr.` probably abbreviates a name.
        if words[titles..].iter().flat_map(|word| &word.probes).any(|probe| !probe.is_initial()) {
            words.drain(..titles);
        }
        let terms: Vec<&SearchTerm> = words.iter().chain([&whole]).collect();
        let (mut listed, (mut listings, is_indexed)) = try_join(listed, self.candidates(&terms)).await?;
        listed.extend(listings.pop().into_iter().flat_map(|of_whole| of_whole.ids));
        let is_possible = |id: &ContactId| listings.iter().all(|it| !it.is_complete || it.ids.contains(id));
        listed.extend(rank_candidates(&listings).into_iter().filter(is_possible));
        let has_prefix = words.iter().flat_map(|word| &word.probes).any(|probe| !probe.is_initial());
        let is_named = |held: &String| {
            names::matches(held, name) || (has_prefix && words.iter().all(|word| word.matches_name(held)))
        };
        let is_wanted = |contact: &Contact| {
            is_in_scope(contact, units)
                && (is_holder(contact) || whole.matches(contact) || contact.names().iter().any(is_named))
        };
        self.load_or_scan(listed, is_indexed, is_wanted).await
    }

    /// Searches the given units for contacts that hold one of the `readings` (possible interpretations) of a
    /// phone number. If nothing matches, searches for `typed` as a national number of any country.
    pub async fn search_phone(
        &self,
        readings: &[Identifier],
        typed: &str,
        units: Option<&[String]>,
    ) -> Result<Vec<Contact>, ReadError> {
        let exact = self.search(readings, None, units).await?;
        let Some(term) = SearchTerm::national_number(typed).filter(|_| exact.is_empty()) else {
            return Ok(exact);
        };
        let (listings, is_indexed) = self.candidates(&[&term]).await?;
        let listed = rank_candidates(&listings);
        let is_wanted = |contact: &Contact| is_in_scope(contact, units) && term.matches_phone(contact);
        self.load_or_scan(listed, is_indexed, is_wanted).await
    }

    /// The contacts of these units that match any of the terms. Those that match more or rarer terms come first.
    pub async fn matching_any(
        &self,
        terms: &[SearchTerm],
        units: Option<&[String]>,
    ) -> Result<Vec<Contact>, ReadError> {
        // Also search for the full name, which can be rare even if each of its words is common.
        let words: Vec<&str> = terms.iter().map(|term| term.typed.as_str()).collect();
        let whole = (terms.len() > 1).then(|| SearchTerm::new(&words.join(" "), Vec::new()));
        let all: Vec<&SearchTerm> = terms.iter().chain(&whole).collect();
        let (mut listings, is_indexed) = self.candidates(&all).await?;
        if listings[..terms.len()].iter().filter(|listing| !listing.is_complete).count() < 2 {
            listings.truncate(terms.len());
        }
        let is_wanted =
            |contact: &Contact| is_in_scope(contact, units) && terms.iter().any(|term| term.matches(contact));
        self.load_or_scan(rank_candidates(&listings), is_indexed, is_wanted).await
    }

    /// Finds each term's candidate profiles in two rounds of reads. Also returns whether all profiles have
    /// prefix rows.
    async fn candidates(&self, terms: &[&SearchTerm]) -> Result<(Vec<Candidates>, bool), ReadError> {
        let reads: Vec<_> = terms.iter().map(|term| self.term_candidates(term)).collect();
        let (progress, mut listings) = try_join(self.prefix_progress(), try_join_all(reads)).await?;
        let mut reads = Vec::new();
        for (term, listing) in terms.iter().zip(&mut listings) {
            listing.is_complete &= progress.is_finished();
            reads.push(self.add_exact_matches(term, listing));
        }
        try_join_all(reads).await?;
        Ok((listings, progress.is_finished()))
    }

    async fn term_candidates(&self, term: &SearchTerm) -> Result<Candidates, ReadError> {
        let probes: Vec<_> = term.probes.iter().map(|probe| self.listed_by_prefix(probe)).collect();
        let (holders, listings) =
            try_join(self.listed_under(&term.identifiers, CONTACTS_PER_TERM_MAX), try_join_all(probes))
                .await?;
        let mut ids = BTreeSet::from_iter(holders);
        let mut is_complete = !term.probes.is_empty();
        for listing in listings {
            is_complete &= listing.is_complete;
            ids.extend(listing.ids);
        }
        Ok(Candidates { ids, is_complete })
    }

    /// If the prefix rows may omit profiles, adds the profiles that are listed under the exact name or word.
    async fn add_exact_matches(&self, term: &SearchTerm, listing: &mut Candidates) -> Result<(), ReadError> {
        if !listing.is_complete {
            let exact = names::folded_words(&term.typed).join(" ");
            let parts = (0..PARTITIONS_PER_NAME).map(|digit| {
                self.ids_under_term(self.hasher.name_term(&exact, digit), CONTACTS_PER_TERM_MAX)
            });
            listing.ids.extend(try_join_all(parts).await?.into_iter().flatten());
        }
        Ok(())
    }

    async fn load_or_scan(
        &self,
        mut listed: Vec<ContactId>,
        is_indexed: bool,
        is_wanted: impl Fn(&Contact) -> bool,
    ) -> Result<Vec<Contact>, ReadError> {
        let all = if is_indexed { Vec::new() } else { self.all_if_few().await? };
        let limit = CANDIDATES_TOTAL_MAX.max(all.len());
        listed.extend(all);
        self.load_first_matching(listed, limit, is_wanted).await
    }

    /// Every profile, or none if there are more than [`FULL_SCAN_PROFILES_MAX`].
    async fn all_if_few(&self) -> Result<Vec<ContactId>, ReadError> {
        let mut all = Vec::new();
        let buckets = Vec::from_iter(0..=u8::MAX);
        for buckets in buckets.chunks(CONCURRENT_READS) {
            let pages =
                try_join_all(buckets.iter().map(|bucket| self.changed_before(*bucket, None, Time(u64::MAX))))
                    .await?;
            let is_cut = pages.iter().any(|(_, next)| next.is_some());
            all.extend(pages.into_iter().flat_map(|(ids, _)| ids));
            if is_cut || all.len() > FULL_SCAN_PROFILES_MAX {
                return Ok(Vec::new());
            }
        }
        Ok(all)
    }

    /// The contacts of any unit that hold one of the identifiers.
    pub async fn holders(&self, identifiers: &[Identifier]) -> Result<Vec<Contact>, ReadError> {
        let listed = self.listed_under(identifiers, limits::CANDIDATES_MAX).await?;
        self.load_matching(listed, |contact| identifiers.iter().any(|one| contact.has_identifier(one))).await
    }

    /// The contacts of any unit that share a current or replaced identifier with this one, including itself.
    pub async fn related(&self, contact: &Contact) -> Result<Vec<Contact>, ReadError> {
        let mut identifiers = contact.usable_identifiers();
        identifiers.extend(contact.replaced_identifiers().map(|it| it.identifier.clone()));
        let listed = self.listed_under(&identifiers, limits::CANDIDATES_MAX).await?;
        let is_related = |other: &Contact| {
            other.has_replaced(&identifiers) || identifiers.iter().any(|one| other.has_identifier(one))
        };
        self.load_matching(listed, is_related).await
    }

    /// Other contacts of these units that share an identifier with this one.
    pub async fn duplicates(&self, contact: &Contact, units: &[String]) -> Result<Vec<Contact>, ReadError> {
        let identifiers = contact.usable_identifiers();
        let mut listed =
            self.listed_under(&identifiers, limits::CANDIDATES_MAX + contact.profiles().len()).await?;
        listed.retain(|id| contact.profile(*id).is_none());
        let is_wanted = |other: &Contact| {
            other.id() != contact.id()
                && other.is_visible_in(units)
                && identifiers.iter().any(|one| other.has_identifier(one))
        };
        self.load_matching(listed, is_wanted).await
    }

    async fn listed_under(
        &self,
        identifiers: &[Identifier],
        limit_per_term: usize,
    ) -> Result<Vec<ContactId>, ReadError> {
        let terms: Vec<u128> = identifiers.iter().flat_map(|one| self.hasher.lookup_terms(one)).collect();
        let mut listed = Vec::new();
        for terms in terms.chunks(CANDIDATES_TOTAL_MAX) {
            let ids =
                try_join_all(terms.iter().map(|term| self.ids_under_term(*term, limit_per_term))).await?;
            listed.extend(ids.into_iter().flatten());
        }
        Ok(listed)
    }

    async fn load_matching(
        &self,
        listed: Vec<ContactId>,
        is_wanted: impl Fn(&Contact) -> bool,
    ) -> Result<Vec<Contact>, ReadError> {
        self.load_first_matching(listed, CANDIDATES_TOTAL_MAX, is_wanted).await
    }

    async fn load_first_matching(
        &self,
        mut listed: Vec<ContactId>,
        limit: usize,
        is_wanted: impl Fn(&Contact) -> bool,
    ) -> Result<Vec<Contact>, ReadError> {
        let mut seen = BTreeSet::new();
        listed.retain(|id| seen.insert(*id));
        listed.truncate(limit);
        let mut found = Vec::new();
        let mut survivors = BTreeSet::new();
        let (first, rest) = listed.split_at(listed.len().min(CONCURRENT_READS));
        let mut rounds = vec![first];
        rounds.extend(rest.chunks(CANDIDATES_TOTAL_MAX));
        for ids in rounds {
            let contacts = try_join_all(ids.iter().map(|id| self.stored_contact(*id))).await?;
            found.extend(
                contacts.into_iter().flatten().filter(|one| is_wanted(one) && survivors.insert(one.id())),
            );
            if found.len() >= limits::SEARCH_RESULTS_MAX {
                break;
            }
        }
        found.truncate(limits::SEARCH_RESULTS_MAX);
        Ok(found)
    }
}

/// Ranks the listed profiles by total weight, highest first. Each listing divides the same weight among its
/// profiles, so a match on a rare term counts for more.
fn rank_candidates(listings: &[Candidates]) -> Vec<ContactId> {
    const WEIGHT: usize = 1 << 20;
    let mut weights: BTreeMap<ContactId, usize> = BTreeMap::new();
    for listing in listings {
        for id in &listing.ids {
            *weights.entry(*id).or_default() += WEIGHT / listing.ids.len();
        }
    }
    let mut ids: Vec<ContactId> = weights.keys().copied().collect();
    ids.sort_by_cached_key(|id| Reverse(weights[id]));
    ids
}
