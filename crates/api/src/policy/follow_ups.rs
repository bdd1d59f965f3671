//! The list "Needs follow-up". It is open to the agents and supervisors of a unit, who may read a conversation
//! while it is listed.

use std::collections::BTreeMap;
use std::time::Duration;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{AgentId, MessageId, SessionId, Time};
use holdfast_domain::session::event::{Actor, EventKind, FollowUpResolved};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Rejection, Session, WaitHistory};
use holdfast_history::threads::next_in_thread as thread_following;
use holdfast_shard_api::parking::{Paging, UnitList};
use holdfast_shard_api::{Principal, RecordPage, RequestError, StaffRouter, Summary};
use holdfast_store::addresses::AddressFlags;
use holdfast_store::contacts::Hasher;

use super::audit::outcome_of;
use super::contacts::errors::unavailable;
use super::initiator::Initiator;
use super::{ApiState, Caller, Permission, Rights, Staff};

/// The most later conversations of a thread that one request skips.
const SKIPPED_SESSIONS_MAX: usize = 256;
/// How long `GET /v1/board` waits for the count.
const COUNT_TIMEOUT: Duration = Duration::from_millis(500);

/// A conversation of the caller's units that is or was listed, or that the caller may reopen.
pub struct FollowUpPermit<'a> {
    caller: &'a Caller,
    summary: Summary,
}

/// Where a listed conversation's thread ends.
pub struct ThreadEnd {
    /// Its last conversation, which may be open.
    pub last: Summary,
    /// The id of the conversation that would continue it.
    pub next_id: SessionId,
}

fn may_count(router: &dyn StaffRouter, principal: &Principal) -> bool {
    Rights::new(&router.center(), principal).may(Permission::FollowUp)
}

/// The count for the caller's board.
pub fn latest_follow_up_count(router: &dyn StaffRouter, principal: &Principal) -> Option<u32> {
    may_count(router, principal).then(|| router.latest_follow_up_count(&principal.units))?
}

/// An identity that reads what agents see, in the caller's units.
fn unit_reader(caller: &Staff) -> Principal {
    Principal::in_units(Actor::Integration("through".into()), caller.principal.units.clone())
}

/// A conversation that the caller may read only because it is listed, and the identity for reading it.
pub(super) async fn listed_summary(
    state: &ApiState,
    router: &dyn StaffRouter,
    caller: &Staff,
    session: SessionId,
) -> Result<Option<(Summary, Principal)>, Problem> {
    let rights = Rights::new(&state.center(), &caller.principal);
    if !may_count(router, &caller.principal) || rights.is_unit_wide(Permission::ReadConversation) {
        return Ok(None);
    }
    let head = router.contacts().head(session).await.map_err(unavailable)?;
    let head = head.filter(|head| head.open_follow_up().is_some());
    if head.is_none_or(|head| rights.covers_record(Permission::ReadConversation, &head)) {
        return Ok(None);
    }
    let summary = router.summary(unit_reader(caller), session).await?;
    Ok(summary.head.open_follow_up().is_some().then(|| (summary, unit_reader(caller))))
}

impl Caller {
    /// A page of the follow-ups of the caller's units, and their number.
    pub async fn follow_ups(&self, paging: Paging) -> Result<(RecordPage, u32), Problem> {
        self.rights().require(Permission::FollowUp)?;
        self.audit_list("follow-ups");
        let router = &self.router;
        let units = &self.principal.units;
        Ok(tokio::try_join!(router.follow_ups(units.clone(), paging), router.follow_up_count(units.clone()))?)
    }

    /// Waits briefly until the board's counts are recent.
    pub(super) async fn refresh_counts(&self) {
        if may_count(&*self.router, &self.principal) {
            let follow_ups = self.router.follow_up_count(self.principal.units.clone());
            tokio::select! {
                _ = futures_util::future::join(follow_ups, self.unit_counts(UnitList::Unattended)) => {}
                () = self.state.runtime.sleep(COUNT_TIMEOUT) => {}
            }
        }
    }

    /// A conversation that is or was listed. Any other does not exist for the caller.
    pub async fn follow_up_permit(&self, session: SessionId) -> Result<FollowUpPermit<'_>, Problem> {
        let found = async {
            self.rights().require(Permission::FollowUp)?;
            let summary = self.router.summary(unit_reader(self), session).await?;
            if summary.head.follow_up.is_none() { Err(Code::NoSession.into()) } else { Ok(summary) }
        };
        let found: Result<Summary, Problem> = found.await;
        self.state.audit_hourly(&self.audit_event("record_read").object(session), outcome_of(&found));
        Ok(FollowUpPermit { caller: self, summary: self.with_corrected_address(found?).await? })
    }

    /// A closed conversation that the caller served or supervises, whether or not it was listed.
    pub async fn reopen_permit(&self, session: SessionId) -> Result<FollowUpPermit<'_>, Problem> {
        let summary = self.session_permit(session).await?.summary;
        if !self.rights().covers_record(Permission::Write, &summary.head) {
            return Err(Code::NotAllowed.into());
        }
        self.rights().require(Permission::FollowUp)?;
        if summary.head.closed_at.is_none() {
            return Err(Code::SessionOpen.into());
        }
        Ok(FollowUpPermit { caller: self, summary: self.with_corrected_address(summary).await? })
    }

    /// A blocked customer gets no follow-up. The caller has checked the right to block.
    pub(super) async fn dismiss_blocked(&self, session: SessionId) -> Result<(), Problem> {
        match self.resolve_follow_up(session, None).await {
            // An unknown outcome still needs a person.
            Ok(()) | Err(RequestError::Rejected(Rejection::ActionUnresolved)) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    async fn resolve_follow_up(
        &self,
        session: SessionId,
        replied_in: Option<SessionId>,
    ) -> Result<(), RequestError> {
        // The act sets a state, so a client's retry needs no id of its own.
        let id = MessageId(format!("follow-up-{:032x}", self.state.runtime.random()));
        let act = Act::ResolveFollowUp(FollowUpResolved { replied_in, is_other_thread: false });
        let request = ActRequest { by: self.principal.by.clone(), id, known_seq: None, act };
        self.router.act(self.rights().principal(Permission::FollowUp), session, request).await?;
        self.principal.units.iter().for_each(|unit| self.router.invalidate_follow_ups(unit));
        Ok(())
    }
}

impl FollowUpPermit<'_> {
    /// The conversation's state when access was checked.
    pub const fn summary(&self) -> &Summary {
        &self.summary
    }

    /// Takes it off the list without a reply.
    pub async fn dismiss(&self) -> Result<(), Problem> {
        let caller = self.caller;
        let session = self.summary.head.id;
        let work = async { Ok(caller.resolve_follow_up(session, None).await?) };
        caller.state.audit_change(caller.audit_event("follow_up_dismiss").object(session), work).await
    }

    /// Takes it off the list after a reply in `reply`, which continues `last`. A web customer looks for the
    /// reply there, so that one is first.
    pub async fn mark_replied(&self, last: SessionId, reply: SessionId) -> Result<(), Problem> {
        let session = self.summary.head.id;
        if self.summary.head.channel.is_none() && last != session && last != reply {
            self.caller.resolve_follow_up(last, Some(reply)).await?;
        }
        Ok(self.caller.resolve_follow_up(session, Some(reply)).await?)
    }

    /// Follows its thread to the end.
    pub async fn thread_end(&self) -> Result<ThreadEnd, Problem> {
        let router = &self.caller.router;
        let mut end = ThreadEnd {
            last: self.summary.clone(),
            next_id: self.next_in_thread(self.summary.head.id).await?,
        };
        for _ in 0..SKIPPED_SESSIONS_MAX {
            match router.summary(unit_reader(self.caller), end.next_id).await {
                Ok(summary) => end.last = summary,
                Err(RequestError::Rejected(Rejection::Erased)) => {}
                Err(RequestError::Rejected(Rejection::NoSession)) => return Ok(end),
                Err(error) => return Err(error.into()),
            }
            end.next_id = self.next_in_thread(end.next_id).await?;
        }
        Err(Code::ReopenExpired.into())
    }

    /// The conversation into which the end of its thread was merged, unless that was erased.
    pub async fn merge_target(&self, end: &ThreadEnd) -> Result<Option<SessionId>, Problem> {
        let Some(target) = end.last.head.merged_into() else { return Ok(None) };
        match self.caller.router.summary(unit_reader(self.caller), target).await {
            Err(RequestError::Rejected(Rejection::Erased | Rejection::NoSession)) => Ok(None),
            found => Ok(found.map(|_| Some(target))?),
        }
    }

    /// The start of the wait, if staff dismissed it. Only the journal tells that from an answer elsewhere.
    pub async fn dismissed_wait_start(&self) -> Result<Option<Time>, Problem> {
        let head = &self.summary.head;
        let Some(entry) = head.follow_up.as_deref().filter(|entry| !entry.is_open) else { return Ok(None) };
        let scan = self.caller.router.journals().scan(head.id).await.map_err(|_| Code::Unknown)?;
        let scan = scan.ok_or(Code::SessionErased)?;
        let mut is_dismissed = false;
        let visits = scan.for_each(|event| {
            if let EventKind::FollowUpResolved(resolved) = &event.kind {
                is_dismissed = resolved.replied_in.is_none();
            }
        });
        visits.await.map_err(|_| Code::Unknown)?;
        Ok(is_dismissed.then_some(entry.waiting_since))
    }

    /// The userdata that tells the next conversation's statistics what this one has counted.
    pub async fn reopening_data(&self) -> Result<BTreeMap<String, String>, Problem> {
        let head = &self.summary.head;
        let scan = self.caller.router.journals().scan(head.id).await.map_err(|_| Code::Unknown)?;
        let Some(scan) = scan else { return Ok(BTreeMap::new()) };
        let center = self.caller.router.center();
        let service = center.services.get(&head.service);
        let mut session = Box::new(Session::new(head.id));
        let mut history = WaitHistory::<()>::default();
        let visits = scan.for_each(|event| {
            session.apply(event);
            history.observe(&session, event, service, ());
        });
        visits.await.map_err(|_| Code::Unknown)?;
        Ok(history.reopening_data(&session))
    }

    /// The agent who chose the customer of the thread, unless that customer has written since.
    pub async fn started_by(&self, end: &ThreadEnd) -> Result<Option<AgentId>, Problem> {
        let initiator = Initiator::resolve(&self.caller.state, end.last.head.id).await?;
        Ok(self.caller.rights().account().and_then(|own| initiator.author(own)).cloned())
    }

    /// The id after `session`. An imported one was derived from another store's secret, so it is looked up.
    async fn next_in_thread(&self, session: SessionId) -> Result<SessionId, Problem> {
        let router = &self.caller.router;
        let (head, _) = router.contacts().stored_head_and_link(session).await.map_err(unavailable)?;
        let Some(head) = head else { return Ok(router.successor(session).ok_or(Code::ReopenExpired)?) };
        let rows = router.journals().rows();
        let hasher = Hasher::new(&router.secret());
        thread_following(&*rows, &hasher, &head).await.map_err(unavailable)
    }

    /// The flags of the customer's address on a channel.
    pub async fn address_flags(&self, channel: &str, address: &str) -> Result<AddressFlags, Problem> {
        Ok(self.caller.router.address_flags(channel, address).await?)
    }
}
