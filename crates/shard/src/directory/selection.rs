//! Finds or creates the contact for a set of identifiers.

use futures_util::future::try_join_all;
use holdfast_base::types::ContactId;
use holdfast_domain::contact::coincidence::{StatedBy, is_stranger};
use holdfast_domain::contact::provenance::{Supplied, Visit};
use holdfast_domain::contact::scope::Scope;
use holdfast_domain::contact::{
    Applied, Contact, ContactError, Decision, Identifier, Profile, SessionFacts, disclosure, limits, matching,
};

use super::{Attempt, Directory};

/// Contacts that are tried for a free id, among those created from one identifier.
const ORIGINS: u128 = 8;
/// A number that this many other people have typed is logged.
const STRANGERS_LOGGED: usize = 2;

/// The contact that a request selected, as it is now stored.
pub(super) struct Selection {
    pub(super) contact: Contact,
    /// The survivor or member that was selected.
    pub(super) profile: ContactId,
    pub(super) decision: Decision,
}

impl Directory {
    /// Selects or creates a contact, and stores it with the identifiers and with what `fill` adds. `fill` is
    /// told whether the profile is new. The caller has locked the identifiers.
    pub(super) async fn select(
        &self,
        scope: &Scope<'_>,
        identifiers: &[Identifier],
        request: Applied,
        fill: impl FnOnce(&mut Profile, bool) + Send,
    ) -> Attempt<Selection> {
        self.select_for(scope, None, identifiers, request, fill).await
    }

    /// Like [`Self::select`]. If a conversation supplied the identifiers, its name is added too.
    pub(super) async fn select_for(
        &self,
        scope: &Scope<'_>,
        conversation: Option<&SessionFacts>,
        identifiers: &[Identifier],
        request: Applied,
        fill: impl FnOnce(&mut Profile, bool) + Send,
    ) -> Attempt<Selection> {
        let own_id = self.services.hasher.unidentified(request.id);
        let mut ids = self.candidates(identifiers).await?;
        // Those who type a common number must not use up the ids under which its real owner is found.
        let is_common =
            conversation.is_some() && !ids.is_empty() && identifiers.iter().any(Identifier::is_guessable);
        ids.extend((identifiers.is_empty() || is_common).then_some(own_id));
        let (_guard, mut candidates) = self.lock_candidates(&ids).await?;
        if let Some((before, profile, decision)) = earlier_attempt(&candidates, request)? {
            let mut after = before.clone();
            after.update(profile, |profile| fill(profile, false));
            return Ok(Selection { contact: self.store(Some(before), after).await?, profile, decision });
        }
        let supplied = conversation.map_or_else(|| Supplied::unnamed(identifiers), Supplied::by);
        let by =
            if conversation.is_none() && scope.is_staff() { StatedBy::Staff } else { StatedBy::Conversation };
        candidates.retain(|it| scope.admits(it, &supplied));
        self.drop_other_people(&mut candidates, &supplied, by);
        let ranked = conversation.map(|_| matching::ranked(identifiers, &candidates));
        let identifiers = ranked.as_deref().unwrap_or(identifiers);
        let mut found = matching::select_in(&[scope.unit.to_owned()], identifiers, &candidates);
        if !found.is_some_and(|found| found.verified) {
            found = disclosure::opened(identifiers, &candidates).or(found);
        }
        let (mut after, profile, verified) = match (found, identifiers.first()) {
            (Some(found), _) => (found.contact.clone(), found.profile, found.verified),
            (None, Some(strongest)) => {
                let preferred = (is_common && strongest.is_guessable()).then_some(own_id);
                let id = self.preferred_or_free_id(preferred, strongest, request).await?;
                (matching::create(id, strongest), id, strongest.verified)
            }
            (None, None) if self.services.contacts().profile(own_id).await?.is_none() => {
                (Contact::single(Profile::new(own_id)), own_id, false)
            }
            // The contact is erased, or has forgotten the request.
            (None, None) => return Err(ContactError::IdReused.into()),
        };
        let before = found.map(|found| found.contact);
        let decision = Decision { position: self.next_decision(), verified, created: before.is_none() };
        match conversation {
            Some(conversation) => {
                let visit = Visit { session: conversation.session, verified, supplied };
                after.update(profile, |profile| profile.contribute(&visit));
            }
            None if before.is_some() && !scope.adds_identifiers() => {}
            None => {
                matching::absorb(&mut after, profile, identifiers, verified);
                after.record_lookup(before, identifiers);
            }
        }
        after.update(profile, |profile| fill(profile, decision.created));
        // A decision that changes nothing cannot influence another, so its retry may decide anew.
        if before != Some(&after) {
            after
                .update(profile, |profile| profile.remember(Applied { decision: Some(decision), ..request }));
        }
        let contact = self.store(before, after).await?;
        let metrics = holdfast_metrics::contacts();
        if decision.created { &metrics.created } else { &metrics.matched }.inc();
        Ok(Selection { contact, profile, decision })
    }

    /// Removes the candidates that share an identifier with the request, but may describe someone else.
    fn drop_other_people(&self, candidates: &mut Vec<Contact>, request: &Supplied, by: StatedBy) {
        candidates.retain(|it| by != StatedBy::Staff || it.accepts_lookup(&request.identifiers));
        let all: Vec<&Contact> = candidates.iter().collect();
        let strangers: Vec<ContactId> =
            candidates.iter().filter(|it| is_stranger(it, &all, request, by)).map(Contact::id).collect();
        if strangers.len() >= STRANGERS_LOGGED {
            self.log_placeholder(strangers[0]);
        }
        candidates.retain(|it| !strangers.contains(&it.id()));
    }

    /// The contact that the identifiers select among those that the author may only read, unless they select one
    /// that the author may change.
    pub(super) async fn read_only_match(
        &self,
        scope: &Scope<'_>,
        identifiers: &[Identifier],
    ) -> Attempt<Option<Contact>> {
        let units = scope.read_only_units(&self.services.centers.current());
        if units.is_empty() {
            return Ok(None);
        }
        let (_guard, mut candidates) = self.lock_candidates(&self.candidates(identifiers).await?).await?;
        candidates.retain(|contact| scope.owns(contact) || contact.is_visible_in(&units));
        self.drop_other_people(&mut candidates, &Supplied::unnamed(identifiers), StatedBy::Staff);
        let (own, others): (Vec<_>, Vec<_>) = candidates.into_iter().partition(|contact| scope.owns(contact));
        let found =
            matching::select(identifiers, &others).filter(|_| matching::select(identifiers, &own).is_none());
        Ok(found.map(|found| found.contact.clone()))
    }

    /// The contacts that are listed under the identifiers. If an identifier has more than are read, those
    /// created from it are added, because one of them wins.
    pub(super) async fn candidates(&self, identifiers: &[Identifier]) -> Attempt<Vec<ContactId>> {
        let reader = self.services.contacts();
        let hasher = &self.services.hasher;
        let mut reads = Vec::new();
        let mut owners = Vec::new();
        for identifier in identifiers {
            for term in hasher.lookups(identifier) {
                reads.push(reader.listed(term, limits::CANDIDATES));
                owners.push(identifier);
            }
        }
        let mut ids = Vec::new();
        for (listed, identifier) in try_join_all(reads).await?.into_iter().zip(owners) {
            if listed.len() >= limits::CANDIDATES {
                ids.extend((0..ORIGINS).map(|n| hasher.contact(identifier, n)));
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
        request: Applied,
    ) -> Attempt<ContactId> {
        match preferred {
            Some(id) if self.services.contacts().profile(id).await?.is_none() => Ok(id),
            Some(_) | None => self.free_id(origin, request).await,
        }
    }

    /// The first id for this origin that has no profile. A retry, and an evicted directory's late write, thus
    /// target the same row.
    pub(super) async fn free_id(&self, origin: &Identifier, request: Applied) -> Attempt<ContactId> {
        let reader = self.services.contacts();
        for n in 0..ORIGINS {
            let id = self.services.hasher.contact(origin, n);
            if reader.profile(id).await?.is_none() {
                return Ok(id);
            }
        }
        // Random, so that it never replaces a profile that no longer holds the identifier.
        Ok(self.services.hasher.contact(origin, request.id ^ self.services.runtime.random()))
    }
}

/// The decision of an earlier attempt of this request, if it changed one of the candidates.
fn earlier_attempt(
    candidates: &[Contact],
    request: Applied,
) -> Result<Option<(&Contact, ContactId, Decision)>, ContactError> {
    for contact in candidates {
        if let Some((profile, applied)) = contact.applied(request.id) {
            let decision = applied.decision.filter(|_| applied.content == request.content);
            return Ok(Some((contact, profile.id, decision.ok_or(ContactError::IdReused)?)));
        }
    }
    Ok(None)
}
