//! Finds contacts by a request's search parameter.

use std::collections::BTreeSet;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::Center;
use holdfast_domain::contact::{Identifier, IdentifierKind, SearchTerm, limits, search_identifiers};
use holdfast_store::contacts::ContactReader;

use super::errors::unavailable;
use crate::http::Params;
use crate::http::params::ParamValue;
use crate::policy::records::by_contact::contact_terms;

/// The search parameters, and the kind of identifier that each one finds.
const SEARCH_PARAMS: [(&str, Option<IdentifierKind>); 4] = [
    ("q", None),
    ("email", Some(IdentifierKind::Email)),
    ("phone", Some(IdentifierKind::Phone)),
    ("customer", Some(IdentifierKind::CustomerNumber)),
];

/// The contacts that match the request's search parameter, of these units or else of all, even removed ones.
pub async fn find_contacts(
    reader: &ContactReader,
    center: &Center,
    params: &Params,
    units: Option<&[String]>,
) -> Result<Vec<holdfast_domain::contact::Contact>, Problem> {
    let (kind, term) = search_term(params)?;
    let mut identifiers = typed_identifiers(center, kind, term);
    if kind.is_none() {
        identifiers.extend(signed_subjects(center, term));
    }
    if kind == Some(IdentifierKind::Phone) {
        return reader.search_phone(&identifiers, &term.literal, units).await.map_err(unavailable);
    }
    let name = kind.is_none().then_some(term.form_decoded.as_str());
    let search = reader.search(&identifiers, name, units);
    let terms = name.map(|name| contact_terms(center, name)).unwrap_or_default();
    if terms.len() < 2 {
        return search.await.map_err(unavailable);
    }
    // A name may be combined with an identifier, as in the history search.
    let (found, mut combined) =
        tokio::try_join!(search, reader.matching_any(&terms, units)).map_err(unavailable)?;
    combined.retain(|contact| SearchTerm::matching_indexes(&terms, contact).len() == terms.len());
    Ok(if found.is_empty() { combined } else { found })
}

/// The term as the `sub` of a signed identity, in each configured realm.
fn signed_subjects(center: &Center, term: &ParamValue) -> Vec<Identifier> {
    let mut subjects = BTreeSet::new();
    for (name, service) in &center.services {
        if service.identity_key.is_some() || service.identity_realm.is_some() {
            let realm = service.identity_realm.as_deref().unwrap_or(name.as_str());
            subjects.extend([(realm, term.literal.trim()), (realm, term.form_decoded.trim())]);
        }
    }
    subjects.into_iter().map(|(realm, subject)| Identifier::identity(realm, subject)).collect()
}

/// The identifiers that a query parameter may stand for.
pub fn typed_identifiers(
    center: &Center,
    kind: Option<IdentifierKind>,
    term: &ParamValue,
) -> Vec<Identifier> {
    // A plus is literal in a phone number or an email address, and otherwise a form-encoded space.
    let mut identifiers = search_identifiers(center, kind, &term.literal);
    let spaced = term
        .literal
        .strip_prefix('+')
        .map_or_else(|| term.form_decoded.clone(), |rest| format!("+{}", rest.replace('+', " ")));
    let mut others = search_identifiers(center, kind, &spaced);
    others.retain(|other| !identifiers.contains(other));
    identifiers.extend(others);
    identifiers
}

fn search_term(params: &Params) -> Result<(Option<IdentifierKind>, &ParamValue), Problem> {
    let given = SEARCH_PARAMS.iter().filter_map(|(name, kind)| Some((*name, *kind, params.raw_value(name)?)));
    let mut given = given.filter(|(_, _, term)| !term.literal.trim().is_empty());
    let (Some((name, kind, term)), None) = (given.next(), given.next()) else {
        let detail = "Exactly one of `q`, `email`, `phone` and `customer` is required.";
        return Err(Problem::field(Code::MalformedQuery, "q", detail));
    };
    if term.literal.len() > limits::IDENTIFIER_BYTES_MAX {
        let detail = format!("`{name}` must have at most {} bytes.", limits::IDENTIFIER_BYTES_MAX);
        return Err(Problem::field(Code::MalformedQuery, name, detail));
    }
    Ok((kind, term))
}
