//! Lets the words of a text query, and the filters on identifiers, match a conversation's contact.
//! Contacts are read at each search and are not
//! in the index, so links, merges and erasures apply at once.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::try_join_all;
use holdfast_api_types::errors::Problem;
use holdfast_base::types::{SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::contact::{IdentifierKind, IdentifierPolicy, SearchTerm, search_identifiers};
use holdfast_search::indexer::query_parts;
use holdfast_search::{Id, Query};
use holdfast_store::contacts::ContactReader;

use crate::http::Params;
use crate::http::params::ParamValue;
use crate::policy::contacts::errors::unavailable;
use crate::policy::contacts::find::typed_identifiers;
use crate::policy::search::params::text_query;
use crate::policy::{Permission, Rights};

/// The first parts of a query that are looked up among the contacts.
const QUERY_PARTS_MAX: usize = 6;
/// The conversations that the matching contacts add to one part: of each contact, and together.
const SESSIONS_PER_CONTACT_MAX: usize = 1_000;
const PART_SESSIONS_MAX: usize = 2_000;

/// The first words, phrases and numbers of a query, as terms for contacts.
pub fn contact_terms(center: &Center, text: &str) -> Vec<SearchTerm> {
    let term = |part: &str| SearchTerm::new(part, search_identifiers(center, None, part));
    query_parts(text, center).into_iter().take(QUERY_PARTS_MAX).map(term).collect()
}

/// The conversations in these units of the contacts that hold the value of a `contact.KEY` filter, if the key
/// names an identifier.
pub async fn linked_sessions(
    reader: &ContactReader,
    center: &Center,
    (key, value): (&str, &ParamValue),
    units: &[String],
) -> Result<BTreeSet<(Time, SessionId)>, Problem> {
    let mut found = BTreeSet::new();
    let policy = IdentifierPolicy::new(center, None);
    let Some(kind) = IdentifierKind::for_attribute(key) else { return Ok(found) };
    let mut identifiers = typed_identifiers(center, Some(kind), value);
    // Earlier releases joined strangers under a placeholder.
    identifiers.retain(|identifier| policy.is_identifying(key, &identifier.value));
    let contacts = if kind == IdentifierKind::Phone && policy.is_identifying(key, &value.form_decoded) {
        reader.search_phone(&identifiers, &value.literal, Some(units)).await
    } else {
        reader.search(&identifiers, None, Some(units)).await
    };
    for contact in contacts.map_err(unavailable)? {
        let limit = PART_SESSIONS_MAX.saturating_sub(found.len());
        found.extend(reader.listed_sessions(&contact, units, limit).await.map_err(unavailable)?);
    }
    Ok(found)
}

/// A text query, and its parts as terms for contacts.
pub struct TextQuery {
    query: Query,
    terms: Vec<SearchTerm>,
}

impl TextQuery {
    /// The query in `q`, if there is one.
    pub fn parse(center: &Center, rights: Rights<'_>, params: &Params) -> Result<Option<Self>, Problem> {
        let Some((query, typed)) = text_query(center, params)?.zip(params.raw_value("q")) else {
            return Ok(None);
        };
        let has_contacts = rights.may(Permission::FindContacts);
        Ok(Some(Self {
            query,
            terms: if has_contacts { contact_terms(center, &typed.form_decoded) } else { Vec::new() },
        }))
    }

    /// The query for the index, in which each part also matches the conversations of the contacts that it finds.
    pub async fn for_index(&self, reader: &ContactReader, units: &[String]) -> Result<Query, Problem> {
        let contacts = reader.matching_any(&self.terms, Some(units)).await.map_err(unavailable)?;
        let mut reads = Vec::new();
        for contact in &contacts {
            reads.push(reader.listed_sessions(contact, units, SESSIONS_PER_CONTACT_MAX));
        }
        let mut by_part: BTreeMap<usize, Vec<Id>> = BTreeMap::new();
        let histories = try_join_all(reads).await.map_err(unavailable)?;
        for (contact, sessions) in contacts.iter().zip(histories) {
            for part in SearchTerm::matching_indexes(&self.terms, contact) {
                by_part.entry(part).or_default().extend(sessions.iter().map(|(_, session)| session.0));
            }
        }
        by_part.values_mut().for_each(|ids| ids.truncate(PART_SESSIONS_MAX));
        Ok(self.query.with_forced_matches(by_part))
    }

    /// The query for the excerpts of one conversation, whose text may lack the parts that match its contact.
    pub async fn for_session(&self, reader: &ContactReader, session: SessionId) -> Result<Query, Problem> {
        let link =
            if self.terms.is_empty() { None } else { reader.link(session).await.map_err(unavailable)? };
        let contact = match link {
            Some(link) => reader.stored_contact(link.contact).await.map_err(unavailable)?,
            None => None,
        };
        let parts =
            contact.map(|contact| SearchTerm::matching_indexes(&self.terms, &contact)).unwrap_or_default();
        Ok(self.query.with_forced_matches(parts.into_iter().map(|part| (part, vec![session.0]))))
    }

    /// Like [`Self::for_session`], but without reads if `index_query` found the hit by its text alone.
    pub async fn for_hit(
        &self,
        reader: &ContactReader,
        index_query: &Query,
        session: SessionId,
    ) -> Result<Query, Problem> {
        if index_query.has_forced_match(&session.0) {
            self.for_session(reader, session).await
        } else {
            Ok(self.query.clone())
        }
    }
}
