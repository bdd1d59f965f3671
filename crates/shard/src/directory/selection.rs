//! Finds or creates the contact for a set of identifiers.

use futures_util::future::try_join_all;
use holdfast_base::types::ContactId;
use holdfast_domain::contact::coincidence::{StatedBy, is_coincidental_match};
use holdfast_domain::contact::provenance::{LinkedSession, SuppliedValues};
use holdfast_domain::contact::scope::LookupScope;
use holdfast_domain::contact::{
    AppliedRequest, Contact, ContactError, Identifier, MatchDecision, Profile, SessionFacts, disclosure,
    limits, matching,
};

use super::{Directory, DirectoryResult};

/// Contacts that are tried for a free id, among those created from one identifier.
const FREE_ID_ATTEMPTS_MAX: u128 = 8;
/// A number that this many other people have typed is logged.
const SHARED_NUMBER_LOG_MIN: usize = 2;

/// The contact that a request selected, as it is now stored.
pub(super) struct SelectedContact {
    pub(super) contact: Contact,
    /// The survivor or member that was selected.
    pub(super) profile: ContactId,
    pub(super) decision: MatchDecision,
}

impl Directory {
    /// Selects or creates a contact, and stores it with the identifiers and with what `fill` adds. `fill` is
    /// told whether the profile is new. The caller has locked the identifiers.
    pub(super) async fn select_contact(
        &self,
        scope: &LookupScope<'_>,
        identifiers: &[Identifier],
        request: AppliedRequest,
        fill: impl FnOnce(&mut Profile, bool) + Send,
    ) -> DirectoryResult<SelectedContact> {
        self.select_contact_for(scope, None, identifiers, request, fill).await
    }

    /// Like [`Self::select_contact`]. If a conversation supplied the identifiers, its name is added too.
    pub(super) async fn select_contact_for(
        &self,
        scope: &LookupScope<'_>,
        conversation: Option<&SessionFacts>,
        identifiers: &[Identifier],
        request: AppliedRequest,
        fill: impl FnOnce(&mut Profile, bool) + Send,
    ) -> DirectoryResult<SelectedContact> {
        let own_id = self.services.hasher.anonymous_contact_id(request.id);
        let mut ids = self.candidate_ids(identifiers).await?;
        // Those who type a common number must not use up the ids under which its real owner is found.
        let is_common =
            conversation.is_some() && !ids.is_empty() && identifiers.iter().any(Identifier::is_guessable);
        ids.extend((identifiers.is_empty() || is_common).then_some(own_id));
        let (_guard, mut candidates) = self.lock_candidates(&ids).await?;
        if let Some((before, profile, decision)) = earlier_attempt(&candidates, request)? {
            let mut after = before.clone();
            after.update_profile(profile, |profile| fill(profile, false));
            return Ok(SelectedContact {
                contact: self.store(Some(before), after).await?,
                profile,
                decision,
            });
        }
        let supplied = conversation
            .map_or_else(|| SuppliedValues::from_identifiers(identifiers), SuppliedValues::from_session);
        let by =
            if conversation.is_none() && scope.is_staff() { StatedBy::Staff } else { StatedBy::Conversation };
        candidates.retain(|it| scope.may_select(it, &supplied));
        self.drop_coincidental_matches(&mut candidates, &supplied, by);
        let ranked = conversation.map(|_| matching::in_match_order(identifiers, &candidates));
        let identifiers = ranked.as_deref().unwrap_or(identifiers);
        let mut found =
            matching::select_preferring_units(&[scope.own_unit.to_owned()], identifiers, &candidates);
        if !found.is_some_and(|found| found.verified) {
            found = disclosure::select_verified(identifiers, &candidates).or(found);
        }
        let (mut after, profile, verified) = match (found, identifiers.first()) {
            (Some(found), _) => (found.contact.clone(), found.profile, found.verified),
            (None, Some(strongest)) => {
                let preferred = (is_common && strongest.is_guessable()).then_some(own_id);
                let id = self.preferred_or_free_id(preferred, strongest, request).await?;
                (matching::create(id, strongest), id, strongest.verified)
            }
            (None, None) if self.services.contact_reader().profile(own_id).await?.is_none() => {
                (Contact::single(Profile::new(own_id)), own_id, false)
            }
            // The contact is erased, or has forgotten the request.
            (None, None) => return Err(ContactError::IdReused.into()),
        };
        let before = found.map(|found| found.contact);
        let decision =
            MatchDecision { position: self.next_decision_position(), verified, created: before.is_none() };
        match conversation {
            Some(conversation) => {
                let visit = LinkedSession { session: conversation.session, verified, supplied };
                after.update_profile(profile, |profile| profile.add_session_values(&visit));
            }
            None if before.is_some() && !scope.adds_identifiers() => {}
            None => {
                matching::add_identifiers(&mut after, profile, identifiers, verified);
                after.record_lookup(before, identifiers);
            }
        }
        after.update_profile(profile, |profile| fill(profile, decision.created));
        // A decision that changes nothing cannot influence another, so its retry may decide anew.
        if before != Some(&after) {
            after.update_profile(profile, |profile| {
                profile.remember_request(AppliedRequest { decision: Some(decision), ..request })
            });
        }
        let contact = self.store(before, after).await?;
        let metrics = holdfast_metrics::contacts();
        if decision.created { &metrics.created } else { &metrics.matched }.inc();
        Ok(SelectedContact { contact, profile, decision })
    }

    /// Removes the candidates that share an identifier with the request, but may describe someone else.
    fn drop_coincidental_matches(
        &self,
        candidates: &mut Vec<Contact>,
        request: &SuppliedValues,
        by: StatedBy,
    ) {
        candidates.retain(|it| by != StatedBy::Staff || it.accepts_lookup(&request.identifiers));
        let all: Vec<&Contact> = candidates.iter().collect();
        let coincidental: Vec<ContactId> = candidates
            .iter()
            .filter(|it| is_coincidental_match(it, &all, request, by))
            .map(Contact::id)
            .collect();
        if coincidental.len() >= SHARED_NUMBER_LOG_MIN {
            self.log_placeholder(coincidental[0]);
        }
        candidates.retain(|it| !coincidental.contains(&it.id()));
    }

    /// The contact that the identifiers select among those that the author may only read, unless they select one
    /// that the author may change.
    pub(super) async fn read_only_match(
        &self,
        scope: &LookupScope<'_>,
        identifiers: &[Identifier],
    ) -> DirectoryResult<Option<Contact>> {
        let units = scope.read_only_units(&self.services.centers.current());
        if units.is_empty() {
            return Ok(None);
        }
        let (_guard, mut candidates) = self.lock_candidates(&self.candidate_ids(identifiers).await?).await?;
        candidates.retain(|contact| scope.may_always_select(contact) || contact.is_visible_in(&units));
        self.drop_coincidental_matches(
            &mut candidates,
            &SuppliedValues::from_identifiers(identifiers),
            StatedBy::Staff,
        );
        let (own, others): (Vec<_>, Vec<_>) =
            candidates.into_iter().partition(|contact| scope.may_always_select(contact));
        let found =
            matching::select(identifiers, &others).filter(|_| matching::select(identifiers, &own).is_none());
        Ok(found.map(|found| found.contact.clone()))
    }

    /// The contacts that are listed under the identifiers. If an identifier has more than are read, those
    /// created from it are added, because one of them wins.
    pub(super) async fn candidate_ids(&self, identifiers: &[Identifier]) -> DirectoryResult<Vec<ContactId>> {
        let reader = self.services.contact_reader();
        let hasher = &self.services.hasher;
        let mut reads = Vec::new();
        let mut owners = Vec::new();
        for identifier in identifiers {
            for term in hasher.lookup_terms(identifier) {
                reads.push(reader.ids_under_term(term, limits::CANDIDATES_MAX));
                owners.push(identifier);
            }
        }
        let mut ids = Vec::new();
        for (listed, identifier) in try_join_all(reads).await?.into_iter().zip(owners) {
            if listed.len() >= limits::CANDIDATES_MAX {
                ids.extend((0..FREE_ID_ATTEMPTS_MAX).map(|n| hasher.contact_id(identifier, n)));
            }
            ids.extend(listed);
        }
        ids.sort_unstable();
        ids.dedup();
        Ok(ids)
    }

    async fn preferred_or_free_id(
        &self,
        preferred: Option<ContactId>,
        origin: &Identifier,
        request: AppliedRequest,
    ) -> DirectoryResult<ContactId> {
        match preferred {
            Some(id) if self.services.contact_reader().profile(id).await?.is_none() => Ok(id),
            Some(_) | None => self.free_id(origin, request).await,
        }
    }

    /// The first id for this origin that has no profile. A retry, and an evicted directory's late write, thus
    /// target the same row.
    pub(super) async fn free_id(
        &self,
        origin: &Identifier,
        request: AppliedRequest,
    ) -> DirectoryResult<ContactId> {
        let reader = self.services.contact_reader();
        for n in 0..FREE_ID_ATTEMPTS_MAX {
            let id = self.services.hasher.contact_id(origin, n);
            if reader.profile(id).await?.is_none() {
                return Ok(id);
            }
        }
        // Random, so that it never replaces a profile that no longer holds the identifier.
        Ok(self.services.hasher.contact_id(origin, request.id ^ self.services.runtime.random()))
    }
}

/// The decision of an earlier attempt of this request, if it changed one of the candidates.
fn earlier_attempt(
    candidates: &[Contact],
    request: AppliedRequest,
) -> Result<Option<(&Contact, ContactId, MatchDecision)>, ContactError> {
    for contact in candidates {
        if let Some((profile, applied)) = contact.applied_request(request.id) {
            let decision = applied.decision.filter(|_| applied.content_hash == request.content_hash);
            return Ok(Some((contact, profile.id, decision.ok_or(ContactError::IdReused)?)));
        }
    }
    Ok(None)
}
