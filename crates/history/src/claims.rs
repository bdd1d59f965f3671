//! Lists conversations under the identifiers that their signed identity claims. Only the privacy search reads
//! these lists, so a claim opens no contact.

use holdfast_base::types::SessionId;
use holdfast_domain::contact::Identifier;
use holdfast_store::contacts::Hasher;
use holdfast_store::rows::{Mutation, ReadError, Rows};

use crate::hashed_rows::HashedSet;

fn sessions_of(term: [u8; 16]) -> HashedSet {
    HashedSet::new("claimed by", term)
}

fn terms_of(session: SessionId) -> HashedSet {
    HashedSet::new("claims", session.0)
}

/// The writes that list a conversation.
#[must_use]
pub fn listing_writes(hasher: &Hasher, session: SessionId, claims: &[Identifier]) -> Vec<Mutation> {
    let rows = |term: [u8; 16]| {
        [terms_of(session).insert(term.to_vec()), sessions_of(term).insert(session.0.to_vec())]
    };
    claims.iter().flat_map(|claim| rows(hasher.identifier_term(claim).to_be_bytes())).collect()
}

/// The deletes of those rows, to be stored in order.
///
/// # Errors
/// The store does not respond.
pub async fn listing_deletes(rows: &dyn Rows, session: SessionId) -> Result<Vec<Mutation>, ReadError> {
    let terms = terms_of(session).members(rows).await?;
    let deletes = |term: [u8; 16]| {
        [sessions_of(term).erase(session.0.to_vec()), terms_of(session).erase(term.to_vec())]
    };
    Ok(terms.iter().filter_map(|term| term[..].try_into().ok()).flat_map(deletes).collect())
}

/// The conversations that claim an identifier.
///
/// # Errors
/// The store does not respond.
pub async fn find(rows: &dyn Rows, hasher: &Hasher, claim: &Identifier) -> Result<Vec<SessionId>, ReadError> {
    let listed = sessions_of(hasher.identifier_term(claim).to_be_bytes()).members(rows).await?;
    Ok(listed.iter().filter_map(|id| id[..].try_into().ok()).map(SessionId).collect())
}
