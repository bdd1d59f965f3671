//! Legal holds: placing and releasing them, and what they cover.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use holdfast_base::types::{ContactId, JournalId, SessionId};
use holdfast_domain::contact::Contact;
use holdfast_domain::session::Head;
use holdfast_history::related::{RelatedSession, Relation};
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::erasure::Holds;
use holdfast_store::erasure::{self, Marker};
use holdfast_store::rows::ReadError;
use holdfast_store::status::RestorePhase;
use tokio::sync::{Mutex, OnceCell};

use crate::api::{LegalHold, LegalHolds, NewLegalHold, PlacedHold};
use crate::hold_list::ActiveHolds;
use crate::rows::{Hold, HoldChange, HoldTarget, Rule, Scope, State, Subject};
use crate::{Privacy, PrivacyError, Requester, Result, text, try_concurrently};

impl HoldTarget {
    /// The target of a request, which must name exactly one.
    pub(crate) fn parse(session: Option<&str>, contact: Option<&str>, service: Option<&str>) -> Result<Self> {
        match (session, contact, service) {
            (Some(session), None, None) => {
                Ok(Self::Session { session: text::parse_session("session", session)? })
            }
            (None, Some(contact), None) => {
                Ok(Self::Contact { contact: text::parse_contact("contact_id", contact)? })
            }
            (None, None, Some(service)) => {
                Ok(Self::Service { service: text::parse_label("service", service)? })
            }
            _ => Err(PrivacyError::invalid(
                "session",
                "or `contact_id` or `service` is required, and only one",
            )),
        }
    }
}

impl From<&Hold> for LegalHold {
    fn from(hold: &Hold) -> Self {
        let (session, contact_id, service) = match &hold.target {
            HoldTarget::Session { session } => (Some(session.to_string()), None, None),
            HoldTarget::Contact { contact } => (None, Some(contact.to_string()), None),
            HoldTarget::Service { service } => (None, None, Some(service.clone())),
        };
        Self {
            id: hold.id.to_string(),
            session,
            contact_id,
            service,
            reference: hold.reference.clone(),
            placed_by: hold.placed_by.clone(),
            placed_at: text::format_time(hold.placed_at),
        }
    }
}

impl Privacy {
    /// The active holds.
    pub async fn holds(&self) -> Result<LegalHolds> {
        Ok(LegalHolds {
            holds: self.active_holds().await?.iter().rev().map(|hold| LegalHold::from(&**hold)).collect(),
        })
    }

    /// Places a hold. Whatever it covers is either protected from now on, or listed in the result.
    pub async fn place_hold(&self, requester: Requester<'_>, new: &NewLegalHold) -> Result<PlacedHold> {
        let mut hold = Hold {
            id: text::derive_id("hold", requester),
            target: HoldTarget::parse(
                new.session.as_deref(),
                new.contact_id.as_deref(),
                new.service.as_deref(),
            )?,
            reference: text::parse_label("reference", &new.reference)?,
            placed_by: requester.name.to_owned(),
            placed_at: self.now(),
            thread: None,
        };
        if self.active_holds().await?.iter().all(|known| known.id != hold.id) {
            hold.thread = self.validate_target(&hold.target).await?;
        }
        let state = self.add_hold(&hold).await?;
        if let Some(stored) = self.active_holds_for(&state).await?.iter().find(|known| known.id == hold.id) {
            hold.placed_at = stored.placed_at;
        }
        Ok(PlacedHold {
            already_erasing: self.erased_before_hold(&hold, &state).await?,
            hold: (&hold).into(),
        })
    }

    /// Stores a hold unless it is stored already.
    pub(crate) async fn add_hold(&self, hold: &Hold) -> Result<State> {
        self.change_hold(&HoldChange { id: hold.id, hold: Some(hold.clone()) }).await
    }

    /// Releases a hold. Requests and retention then erase what only this hold protected.
    pub async fn release_hold(&self, id: &str) -> Result<()> {
        let id = text::parse_id(id).map_err(|_| PrivacyError::NoHold)?;
        self.change_hold(&HoldChange { id, hold: None }).await.map(drop)
    }

    /// A mistyped id must not pass for a hold. Returns the thread that a conversation continues.
    pub(crate) async fn validate_target(&self, target: &HoldTarget) -> Result<Option<SessionId>> {
        match target {
            HoldTarget::Session { session } => Ok(self.require_head(*session).await?.thread),
            HoldTarget::Contact { contact } => {
                self.contacts().contact(*contact).await?.map(|_| None).ok_or(PrivacyError::NoContact)
            }
            HoldTarget::Service { service } if self.source.center().services.contains_key(service) => {
                Ok(None)
            }
            HoldTarget::Service { service } => {
                let rule = self.read::<Rule>(Scope::Service(service.clone()).key()).await?;
                rule.map(|_| None).ok_or(PrivacyError::NoService)
            }
        }
    }

    /// What the hold covers of the batch in `state`, and its own target if that was erased in the meantime.
    async fn erased_before_hold(&self, hold: &Hold, state: &State) -> Result<Vec<String>> {
        let coverage = HoldCoverage::new(self, Arc::new(vec![Arc::new(hold.clone())]));
        let checks = state.batch.iter().map(|entry| coverage.covers(&entry.subject)).collect();
        let covered =
            state.batch.iter().zip(try_concurrently(checks).await?).filter(|(_, is_covered)| *is_covered);
        let ids = covered.filter_map(|(entry, _)| match &entry.subject {
            Subject::Conversation { session } => Some(session.to_string()),
            Subject::Contact { contact, .. } => Some(contact.to_string()),
            Subject::AgentDay { .. } => None,
        });
        let mut ids: BTreeSet<String> = ids.collect();
        match &hold.target {
            HoldTarget::Session { session } => {
                ids.extend(self.erasure_marker(*session).await?.map(|_| session.to_string()))
            }
            HoldTarget::Contact { contact } => {
                let erased = self.contacts().profile(*contact).await?.filter(|profile| profile.erased);
                ids.extend(erased.map(|_| contact.to_string()));
            }
            HoldTarget::Service { .. } => {}
        }
        Ok(ids.into_iter().collect())
    }

    pub(crate) async fn erasure_marker(&self, session: SessionId) -> Result<Option<Marker>> {
        Ok(erasure::read_marker(&*self.source.rows(), &JournalId::Session(session)).await?)
    }

    pub(crate) async fn require_head(&self, session: SessionId) -> Result<Head> {
        if self.erasure_marker(session).await?.is_some() {
            return Err(PrivacyError::SessionErased);
        }
        self.find_head(session).await?.ok_or(PrivacyError::NoSession)
    }

    /// A conversation's head or stub. The head of a new conversation is stored a moment after its first
    /// event.
    pub(crate) async fn find_head(&self, session: SessionId) -> Result<Option<Head>> {
        if let (Some(head), _) = self.contacts().stored_head_and_link(session).await? {
            return Ok(Some(head));
        }
        Ok(self.source.scan(session).await?.map(|scan| scan.state.head()))
    }
}

impl Holds for Privacy {
    fn is_held(&self, session: SessionId) -> BoxFuture<Result<bool, ReadError>> {
        let privacy = self.clone();
        Box::pin(async move {
            let is_held = async {
                let holds = privacy.active_holds().await?;
                let coverage = HoldCoverage::new(&privacy, holds);
                coverage.holds_session(session).await
            };
            is_held.await.map_err(|error: PrivacyError| ReadError(error.to_string()))
        })
    }
}

/// Decides what some holds cover. It reads only what their kinds need.
pub(crate) struct HoldCoverage<'a> {
    privacy: &'a Privacy,
    holds: ActiveHolds,
    is_replay: bool,
    /// Whether each thread is covered, so that it is read once for all its conversations.
    covered_threads: Mutex<BTreeMap<SessionId, Arc<OnceCell<bool>>>>,
}

impl<'a> HoldCoverage<'a> {
    /// For one batch of checks: it does not notice later links.
    pub fn new(privacy: &'a Privacy, holds: ActiveHolds) -> Self {
        Self { privacy, holds, is_replay: false, covered_threads: Mutex::default() }
    }

    /// While a restore repeats erasures, no hold covers a conversation whose erasure was logged (rule B3).
    pub fn for_erasure(privacy: &'a Privacy, holds: ActiveHolds) -> Self {
        let is_replay = privacy.source.status().get().phase == RestorePhase::Replaying;
        Self { is_replay, ..Self::new(privacy, holds) }
    }

    /// No hold covers an agent's day.
    pub async fn covers(&self, subject: &Subject) -> Result<bool> {
        match subject {
            Subject::Conversation { session } => self.covers_session(*session).await,
            Subject::Contact { contact, .. } => self.covers_contact(*contact).await,
            Subject::AgentDay { .. } => Ok(false),
        }
    }

    /// Whether the conversation is covered, and not erased already.
    pub async fn holds_session(&self, session: SessionId) -> Result<bool> {
        Ok(self.covers_session(session).await? && self.privacy.erasure_marker(session).await?.is_none())
    }

    /// Whether a hold names the conversation's service, a conversation of its thread, or the contact of one.
    /// Merged threads count as one, and a forward is also covered with its source.
    pub async fn covers_session(&self, session: SessionId) -> Result<bool> {
        if self.holds.is_empty() {
            return Ok(false);
        }
        if self.is_replay && erasure::read_first_end(&*self.privacy.source.rows(), session).await?.is_some() {
            return Ok(false);
        }
        let mut next = Some(session);
        let mut visited = BTreeSet::new();
        while let Some(session) = next.filter(|session| visited.insert(*session)) {
            if self.has_hold_on(&HoldTarget::Session { session }) {
                return Ok(true);
            }
            let Some(head) = self.privacy.find_head(session).await? else {
                return self.covers_contact_of(session, None).await;
            };
            let links = self.privacy.links_of(&head).await?;
            if let Some(contact) = links.contact
                && self.covers_contact(contact).await?
            {
                return Ok(true);
            }
            next = self.privacy.source_of(&head, &links).await?;
            if self.covers_head(head).await? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    async fn covers_head(&self, head: Head) -> Result<bool> {
        let session = head.id;
        if self.has_hold_on(&HoldTarget::Service { service: head.service.clone() })
            || self.holds.iter().any(|hold| hold.thread == Some(head.thread_id()))
            || self.covers_contact_of(session, Some(&head)).await?
        {
            return Ok(true);
        }
        if self.holds.iter().all(|hold| matches!(hold.target, HoldTarget::Service { .. })) {
            return Ok(false);
        }
        let thread = self.covered_threads.lock().await.entry(head.thread_id()).or_default().clone();
        thread.get_or_try_init(|| self.covers_rest_of_thread(&head)).await.copied()
    }

    async fn covers_rest_of_thread(&self, checked: &Head) -> Result<bool> {
        let related = self.privacy.related_via_owners(vec![checked.clone()], Relation::SAME_CUSTOMER, false);
        for RelatedSession { head, .. } in related.await? {
            let session = head.id;
            if !head.erased
                && (self.has_hold_on(&HoldTarget::Session { session })
                    || self.covers_contact_of(session, Some(&head)).await?)
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    async fn covers_contact_of(&self, session: SessionId, head: Option<&Head>) -> Result<bool> {
        if !self.has_contact_holds() {
            return Ok(false);
        }
        // A conversation may have been its own contact when the hold was placed.
        if self.covers_contact(session.into()).await? {
            return Ok(true);
        }
        let link = self.privacy.contacts().link(session).await?;
        // A customer's correction moves a conversation without regard to holds.
        if let Some(first) =
            link.as_ref().filter(|link| !link.verified).and_then(|link| link.original_contact)
            && self.covers_contact(first).await?
        {
            return Ok(true);
        }
        let linked = match link {
            Some(link) => Some(link.contact),
            None => self.unlinked_contact(session, head).await?,
        };
        match linked {
            Some(contact) => self.covers_contact(contact).await,
            None => Ok(false),
        }
    }

    /// The lack of a link proves nothing until the backfill has finished, and it may have added one
    /// meanwhile.
    async fn unlinked_contact(&self, session: SessionId, head: Option<&Head>) -> Result<Option<ContactId>> {
        self.privacy.require_backfill().await?;
        let link = self.privacy.contacts().link(session).await?;
        Ok(link.map(|link| link.contact).or(head.and_then(|head| head.contact_id)))
    }

    /// Whether a hold names the contact or one that is merged with it.
    pub async fn covers_contact(&self, contact: ContactId) -> Result<bool> {
        let is_named = |contact| self.has_hold_on(&HoldTarget::Contact { contact });
        if !self.has_contact_holds() || is_named(contact) {
            return Ok(is_named(contact));
        }
        let found = self.privacy.contacts().stored_contact(contact).await?;
        Ok(found.iter().flat_map(Contact::profiles).any(|profile| is_named(profile.id)))
    }

    fn has_hold_on(&self, target: &HoldTarget) -> bool {
        self.holds.iter().any(|hold| hold.target == *target)
    }

    fn has_contact_holds(&self) -> bool {
        self.holds.iter().any(|hold| matches!(hold.target, HoldTarget::Contact { .. }))
    }
}
