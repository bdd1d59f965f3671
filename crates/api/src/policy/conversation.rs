//! Permits for one conversation. Routes under `/v1/sessions` and `/v1/records`, and the socket, share one rule.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use axum::http::HeaderMap;
use axum::response::Response;
use bytes::Bytes;
use holdfast_api_types::errors::conversions::unavailable;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_audit::Outcome;
use holdfast_base::limits::EVENTS_PER_PAGE;
use holdfast_base::types::{Seq, SessionId, Time};
use holdfast_config::center::StaffRole;
use holdfast_decision_log::{Decision, MergedThread, Redaction};
use holdfast_domain::contact::{self, Contact, ContactRequest};
use holdfast_domain::session::event::{Actor, EventKind, MessageRedacted};
use holdfast_domain::session::{Head, RecordState, Rejection};
use holdfast_history::fingerprints::{Fingerprint, Fingerprints};
use holdfast_history::redaction::unlist_redacted;
use holdfast_history::related::{RelatedSession, Relation};
use holdfast_integrations::knowledge::assist::{ModelMasks, Transcript};
use holdfast_routing::WaitReport;
use holdfast_search::Excerpts;
use holdfast_shard_api::background::erasure::Holds as _;
use holdfast_shard_api::background::{Scan, SourceError};
use holdfast_shard_api::contacts::into_erasure_result;
use holdfast_shard_api::messaging::replay::ReplayProgress;
use holdfast_shard_api::request::Request;
use holdfast_shard_api::{Principal, RequestError, StaffRouter, Summary};
use holdfast_statistics::aggregate::Breakdown;
use holdfast_store::addresses::AddressFlags;

use super::audit::{EVENTS_READ_ACTION, outcome_of};
use super::contacts::errors::directory_problem;
use super::contacts::find_contact;
use super::files::{self, Link};
use super::records::by_contact::TextQuery;
use super::records::contact_links::link_head;
use super::records::scan::excerpts;
use super::reports::record::compute_breakdown;
use super::stream::{self, Reader};
use super::through::{related_summary, still_holds};
use super::{ApiState, Caller, Permission, Reach, Rights, Staff};
use crate::http::{Params, accepts_sse};

/// What a caller reads of a conversation, which selects the audit entry.
#[derive(Clone, Copy, Debug)]
pub enum ReadKind {
    /// Its state, or anything that is derived from it.
    Summary,
    Transcript,
    Matches,
}

/// A conversation that the caller may read.
pub struct SessionPermit {
    pub(super) caller: Caller,
    principal: Principal,
    pub(super) summary: Summary,
}

/// Applies the table to a reader whose unit and membership the session's owner checks next.
pub async fn admit_reader(
    state: &ApiState,
    principal: &Principal,
    session: SessionId,
) -> Result<(), RequestError> {
    let rights = Rights::new(&state.center(), principal);
    let is_admitted = match rights.reach(Permission::ReadConversation) {
        // The table is about staff.
        Reach::No | Reach::Held => matches!(principal.by, Actor::Party(_) | Actor::System),
        Reach::Open => {
            let is_limited =
                rights.must_have_acted(&state.router.summary(principal.clone(), session).await?.head);
            !is_limited || has_acted(state, principal, session).await?
        }
        Reach::Own | Reach::Unit | Reach::All => true,
    };
    if is_admitted { Ok(()) } else { Err(Rejection::NoSession.into()) }
}

async fn has_acted(
    state: &ApiState,
    principal: &Principal,
    session: SessionId,
) -> Result<bool, RequestError> {
    let mut from = Seq(0);
    loop {
        let page = state.router.page(principal.clone(), session, from, EVENTS_PER_PAGE).await?;
        let is_found = page.events.iter().any(|event| {
            event.by == principal.by
                || matches!(&event.kind, EventKind::Created(init) if init.creator == principal.by)
        });
        if is_found || !page.has_more || page.next <= from {
            return Ok(is_found);
        }
        from = page.next;
    }
}

/// The state of a conversation that the caller may read by their own rights, and the identity for reading it.
pub(super) async fn own_summary(
    state: &ApiState,
    staff: &Staff,
    session: SessionId,
) -> Result<(Summary, Principal), Problem> {
    let principal = own_reader(state, staff, session).await?;
    Ok((state.router.summary(principal.clone(), session).await?, principal))
}

async fn own_reader(state: &ApiState, staff: &Staff, session: SessionId) -> Result<Principal, Problem> {
    let principal = Rights::new(&state.center(), &staff.principal).principal(Permission::ReadConversation);
    admit_reader(state, &principal, session).await?;
    Ok(principal)
}

impl Caller {
    /// A conversation of the caller's own units.
    pub async fn session_permit(&self, session: SessionId) -> Result<SessionPermit, Problem> {
        self.issue_permit(session, ReadKind::Summary, own_summary(&self.state, self, session).await)
    }

    /// Like [`Self::session_permit`], but also one in a customer's history, by `through` or a unit's `reads`.
    pub async fn record_permit(
        &self,
        session: SessionId,
        through: Option<SessionId>,
        read: ReadKind,
    ) -> Result<SessionPermit, Problem> {
        let found =
            match related_summary(&self.state, &*self.router, self, through, session).await.transpose() {
                Some(related) => related,
                None => own_summary(&self.state, self, session).await,
            };
        self.issue_permit(session, read, found)
    }

    /// The state from which to decide for the caller. A bot account's own has no addresses, so the result must
    /// not reach a response.
    pub(super) async fn with_addresses(&self, own: Summary) -> Result<Summary, Problem> {
        if !self.rights().is_bot() {
            return Ok(own);
        }
        let system = Principal::from_actor(Actor::System);
        Ok(self.router.summary(system, own.head.id).await?)
    }

    fn issue_permit(
        &self,
        session: SessionId,
        read: ReadKind,
        found: Result<(Summary, Principal), Problem>,
    ) -> Result<SessionPermit, Problem> {
        let event = |action| self.audit_event(action).object(session);
        match read {
            ReadKind::Summary => self.state.audit_hourly(&event("record_read"), outcome_of(&found)),
            ReadKind::Transcript => self.state.audit_access(&event("transcript_read"), found.is_ok()),
            ReadKind::Matches => self.state.audit_access(&event("record_search"), found.is_ok()),
        }
        found.map(|(summary, principal)| SessionPermit { caller: self.clone(), principal, summary })
    }

    /// A conversation's events, as a page, long poll or stream.
    pub async fn events(
        &self,
        session: SessionId,
        headers: &HeaderMap,
        params: &Params,
    ) -> Result<Response, Problem> {
        let event = self.audit_event(EVENTS_READ_ACTION).object(session);
        // The owner checks a stream after its response has begun, and a client may leave before a long poll ends.
        let is_live = accepts_sse(headers) || params.text("wait").is_some();
        if is_live {
            self.state.audit_hourly(&event, Outcome::Requested);
        }
        let response = async {
            let principal = own_reader(&self.state, self, session).await?;
            let reader = Reader { principal, session, expires_at: self.expires_at, is_staff: true };
            stream::events(Arc::clone(&self.state), reader, headers, params).await
        };
        let response = response.await;
        if !is_live {
            self.state.audit_hourly(&event, outcome_of(&response));
        }
        response
    }

    /// A link to a file, under the rule of [`Self::record_permit`]. It ends with the access by which it was obtained.
    pub async fn file_link(
        &self,
        session: SessionId,
        seq: Seq,
        through: Option<SessionId>,
    ) -> Result<Link, Problem> {
        let link = async {
            let principal = match related_summary(&self.state, &*self.router, self, through, session).await? {
                Some((_, principal)) => principal,
                None => own_reader(&self.state, self, session).await?,
            };
            let held = through.filter(|_| !self.rights().is_unit_wide(Permission::ReadHistory));
            files::link(&self.state, principal, session, seq, Some(Box::new(self.grant.clone())), held).await
        };
        let link = link.await;
        self.state.audit_access(
            &self.audit_event("file_read").object(session).detail(format!("seq {seq}")),
            link.is_ok(),
        );
        link
    }

    /// Checks that the caller may invite a customer into a conversation, which then opens to that customer.
    pub async fn admit_invitation(&self, session: SessionId) -> Result<(), Problem> {
        let result = async {
            let rights = self.rights();
            let principal = self.acting_principal(Permission::Invite)?;
            let Summary { head, parties, .. } = self.router.summary(principal, session).await?;
            // An agent may read a conversation after leaving it, but must not add a customer to it.
            let is_present = rights
                .account()
                .is_some_and(|own| parties.iter().any(|party| party.agent.as_ref() == Some(own)));
            match head.state {
                RecordState::Closed => Err(Code::SessionStopped.into()),
                RecordState::Offline => Err(Code::SessionClosed.into()),
                _ if !rights.covers(Permission::Invite, &head.unit, is_present) => {
                    Err(Code::NotInSession.into())
                }
                _ if head.channel.is_some() => {
                    let detail = "Nobody can be invited into a conversation on a channel.";
                    Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() })
                }
                RecordState::New | RecordState::Open => Ok(()),
            }
        };
        let result = result.await;
        self.state.audit_access(&self.audit_event("invite").object(session), result.is_ok());
        result
    }

    /// Posts a conversation's events to a webhook again, if `check` accepts the conversation.
    pub async fn replay_to_webhook(
        &self,
        name: String,
        session: SessionId,
        from: Seq,
        check: impl FnOnce(&Summary) -> Result<(), Problem>,
    ) -> Result<ReplayProgress, Problem> {
        let summary = self.router.summary(self.acting_principal(Permission::ReplayWebhook)?, session).await?;
        check(&summary)?;
        Ok(Arc::clone(&self.router).replay_webhook(name, summary.head, from).await?)
    }

    /// A conversation in which the caller may redact. A rejection is audited here, and the change by the handler.
    pub async fn redact_permit(&self, session: SessionId) -> Result<RedactPermit, Problem> {
        let rejected =
            |_: &Problem| self.state.audit_access(&self.audit_event("message_redact").object(session), false);
        let principal = self.acting_principal(Permission::Redact).inspect_err(rejected)?;
        let head = Arc::new(self.router.summary(principal.clone(), session).await?.head);
        Ok(RedactPermit { router: Arc::clone(&self.router), principal, head })
    }
}

impl SessionPermit {
    /// The conversation's state when access was checked.
    pub const fn summary(&self) -> &Summary {
        &self.summary
    }

    /// The identity for reading its events.
    pub fn reader(&self) -> Reader {
        Reader {
            principal: self.principal.clone(),
            session: self.summary.head.id,
            expires_at: self.caller.expires_at,
            is_staff: true,
        }
    }

    /// Sets the head's contact from its link, and returns the link's stamp.
    pub async fn apply_contact_link(&mut self) -> Result<Option<u128>, Problem> {
        link_head(&*self.caller.router, &mut self.summary.head).await
    }

    /// Its contact, if the caller may read that too.
    pub async fn contact(&self) -> Result<Option<Contact>, Problem> {
        let caller = &self.caller;
        let head = &self.summary.head;
        let rights = caller.rights();
        let is_held = rights.reach(Permission::UseContact) == Reach::Held
            && still_holds(&caller.state, &self.principal, head.id).await?;
        if !rights.covers(Permission::UseContact, &head.unit, is_held) {
            return Ok(None);
        }
        find_contact(&*caller.router, head.contact_id.unwrap_or_else(|| head.id.into())).await
    }

    /// The flags of the customer's address on the conversation's channel.
    pub async fn address_flags(&self) -> Result<AddressFlags, Problem> {
        let Summary { head, staffing, .. } = self.caller.with_addresses(self.summary.clone()).await?;
        let (name, state) =
            head.channel.as_deref().zip(staffing.channel.as_deref()).ok_or(Code::NoChannel)?;
        Ok(self.caller.router.address_flags(name, &state.reply_address).await?)
    }

    /// Its newest public messages, as a model may receive them.
    pub async fn transcript_for_model(
        &self,
        masks: &ModelMasks,
        max_chars: usize,
    ) -> Result<Transcript, Problem> {
        let scan = self.caller.router.journals().scan(self.summary.head.id).await;
        let scan = scan.map_err(|_| Code::Unknown)?.ok_or(Code::SessionErased)?;
        Ok(Transcript::read(&scan, masks, max_chars).await.map_err(|_| Code::Unknown)?)
    }

    /// Why it is waiting.
    pub async fn wait_report(&self) -> Result<Option<Box<WaitReport>>, RequestError> {
        self.caller
            .router
            .send(Request::WaitReport { session: self.summary.head.id })
            .await?
            .into_wait_report()
    }

    /// Where a query matches the text that the caller may read.
    pub async fn excerpts(&self, text: &TextQuery) -> Result<Option<Excerpts>, Problem> {
        let router = &*self.caller.router;
        let session = self.summary.head.id;
        let query = text.for_session(&router.contacts(), session).await?;
        excerpts(router, &self.principal, session, &query).await
    }

    /// Its figures as the caller sees them, and the last event that they include.
    pub async fn figures(&self) -> Result<(Breakdown, Seq), Problem> {
        compute_breakdown(&*self.caller.router, &self.principal, self.summary.head.id).await
    }
}

/// A conversation in which the caller may redact. Its text must not reach the response.
#[derive(Clone)]
pub struct RedactPermit {
    router: Arc<dyn StaffRouter>,
    principal: Principal,
    head: Arc<Head>,
}

/// Stores a decision's fingerprints of removed content, even if a restored backup lacks the conversation.
pub async fn replay_suppression(router: &dyn StaffRouter, decision: &Decision) -> Result<(), Problem> {
    let (Decision::Redacted {
        redaction: Redaction { session, thread: Some(thread), fingerprints, merged, .. },
    }
    | Decision::FileRemoved { session, thread: Some(thread), fingerprints, merged, .. }) = decision
    else {
        return Ok(());
    };
    let keys: Vec<_> = fingerprints.chunks(Fingerprint::BYTES).map(Bytes::copy_from_slice).collect();
    let (fingerprinter, all) = (Fingerprints::new(router), Fingerprint::read_all(&keys));
    let own = MergedThread { thread: *thread, session: *session };
    for MergedThread { thread, session } in [&[own][..], &merged[..]].concat() {
        fingerprinter.store_redacted(thread, session, &all).await.map_err(|_| Code::Unknown)?;
        // A reply token names only the conversation, whose thread is unknown without its head.
        let (head, _) = router.contacts().stored_head_and_link(session).await.map_err(unavailable)?;
        if head.is_none() && session != thread {
            fingerprinter.store_redacted(session, session, &all).await.map_err(|_| Code::Unknown)?;
        }
    }
    Ok(())
}

const HEAD_POLL_DELAYS_MS: [u64; 8] = [0, 5, 15, 40, 100, 300, 1_000, 3_000];

impl RedactPermit {
    /// For removing what an earlier act has decided to remove; `None` if the store lacks the conversation.
    pub async fn internal(
        router: &Arc<dyn StaffRouter>,
        session: SessionId,
        by: Actor,
    ) -> Result<Option<Self>, Problem> {
        let head = match router.journals().scan(session).await {
            Ok(Some(scan)) => scan.state.head(),
            Ok(None) => return Ok(None),
            Err(SourceError::Unreadable(_)) => return Err(Code::Quarantined.into()),
            Err(SourceError::Unavailable(error)) => return Err(unavailable(error)),
        };
        let principal = Principal {
            by,
            roles: vec![StaffRole::Supervisor],
            units: vec![head.unit.clone()],
            is_in_background: false,
        };
        Ok(Some(Self { router: Arc::clone(router), principal, head: Arc::new(head) }))
    }

    /// For removing from a conversation's forwards what was deleted in it.
    pub async fn forwards_of(state: &ApiState, session: SessionId) -> Result<Vec<Self>, Problem> {
        let Some(router) = state.node_router.get() else { return Ok(Vec::new()) };
        let Some(source) = Self::internal(router, session, Actor::System).await? else {
            return Ok(Vec::new());
        };
        let related = source.related(state, Relation::MAY_QUOTE).await?.into_iter();
        Ok(related.filter(|(relation, _)| *relation == Relation::Forward).map(|(_, it)| it).collect())
    }

    /// The conversation's id.
    pub fn session(&self) -> SessionId {
        self.head.id
    }

    /// The id of its thread.
    pub fn thread(&self) -> SessionId {
        self.head.thread_id()
    }

    /// Whether it cannot quote what was written at this time.
    pub fn ended_before(&self, at: Time) -> bool {
        self.head.closed_at.is_some_and(|ended| ended < at)
    }

    /// Its related conversations that are not erased. The owners of earlier ones check the caller's units,
    /// but a copy is removed even if its service has moved to another unit.
    pub async fn related(
        &self,
        state: &ApiState,
        relations: &[Relation],
    ) -> Result<Vec<(Relation, Self)>, Problem> {
        let mut related =
            state.privacy(&*self.router).related(vec![Head::clone(&self.head)], relations).await?;
        related.retain(|it| !it.head.erased && it.head.id != self.head.id);
        let permit = |RelatedSession { head, relation }| {
            let mut principal = self.principal.clone();
            principal.units.extend((relation != Relation::Earlier).then(|| head.unit.clone()));
            (relation, Self { router: Arc::clone(&self.router), principal, head: Arc::new(head) })
        };
        Ok(related.into_iter().map(permit).collect())
    }

    /// The merged threads among what [`Self::related`] returned, for the decision log.
    pub fn merged_threads(related: &[(Relation, Self)]) -> Vec<MergedThread> {
        let merged =
            related.iter().filter(|(it, _)| matches!(it, Relation::MergeSource | Relation::MergeTarget));
        let latest: BTreeMap<_, _> = merged.map(|(_, it)| (it.thread(), it.session())).collect();
        latest.into_iter().map(|(thread, session)| MergedThread { thread, session }).collect()
    }

    /// Keeps later email in its thread from bringing these texts back.
    pub async fn suppress_quotes(&self, texts: &BTreeSet<String>) -> Result<(), Problem> {
        if !self.router.center().has_mailbox() {
            return Ok(());
        }
        let fingerprinter = Fingerprints::new(&*self.router);
        let all = texts.iter().filter_map(|text| fingerprinter.compute(text)).collect();
        fingerprinter
            .store_redacted(self.head.thread_id(), self.head.id, &all)
            .await
            .map_err(|_| Code::Unknown.into())
    }

    /// Its thread and what [`Self::suppress_quotes`] stores for these texts, for the decision log.
    pub fn suppression_entry(&self, texts: &BTreeSet<String>) -> (SessionId, Bytes) {
        if !self.router.center().has_mailbox() {
            return (self.head.thread_id(), Bytes::new());
        }
        let fingerprinter = Fingerprints::new(&*self.router);
        let all = texts.iter().filter_map(|text| fingerprinter.compute(text));
        (self.head.thread_id(), all.flat_map(|it| it.to_bytes()).collect())
    }

    /// Waits until the head that lists show reflects the redaction with this seq.
    pub async fn await_head(&self, state: &ApiState, seq: Seq) -> Result<(), Problem> {
        let listed_fields = |head: Head| {
            (head.contact_attributes, head.excerpt, head.follow_up, head.parking, head.disposition)
        };
        for pause in HEAD_POLL_DELAYS_MS {
            state.runtime.sleep(Duration::from_millis(pause)).await;
            let (stored, _) =
                self.router.contacts().stored_head_and_link(self.head.id).await.map_err(unavailable)?;
            let Some(stored) = stored else { continue };
            // A repeated redaction may return the seq of an event that has left the head unchanged.
            if stored.erased
                || stored.seq >= seq
                || listed_fields(stored) == listed_fields(self.scan().await?.state.head())
            {
                return Ok(());
            }
        }
        Err(Code::Unknown.into())
    }

    /// Waits until no node serves a list that it has read before.
    pub async fn invalidate_lists(&self) {
        self.router.journals().invalidate_lists().await;
    }

    /// Removes from the contact's profile a value that this conversation added.
    pub async fn redact_profile(&self, value: contact::SessionFacts) -> Result<(), Problem> {
        let response = self.router.send(Request::Contact(Box::new(ContactRequest::Redact(value)))).await?;
        into_erasure_result(response.into_contact()?).map(drop).map_err(directory_problem)
    }

    /// The identity for reading and redacting the conversation.
    pub const fn principal(&self) -> &Principal {
        &self.principal
    }

    /// Whether a legal hold covers the conversation.
    pub async fn is_on_hold(&self, state: &ApiState) -> Result<bool, Problem> {
        state.privacy(&*self.router).is_held(self.head.id).await.map_err(unavailable)
    }

    /// Streams the conversation's journal.
    pub async fn scan(&self) -> Result<Scan, Problem> {
        Ok(self
            .router
            .journals()
            .scan(self.head.id)
            .await
            .map_err(unavailable)?
            .ok_or(Code::SessionErased)?)
    }

    /// See [`unlist_redacted`].
    pub async fn unlist(&self, redaction: &MessageRedacted) -> Result<(), RequestError> {
        unlist_redacted(&*self.router, self.head.id, redaction).await
    }
}
