//! Parking a conversation, and who may resume it. `wake` brings it back.

use holdfast_base::types::{AgentId, Audience, PartyId, Role, Seq, Time, WorkbinId};
use holdfast_config::center::{Center, PARK_FOR_MAX_MS, Service};

use crate::session::decide::{Caller, DecisionBuilder, Privilege, validate};
use crate::session::event::{
    Actor, ConcludeReason, EventKind, InboxReason, LeaveReason, OfferEnd, Park, Parked, TargetKind,
};
use crate::session::{DecisionContext, Deferral, Parking, Phase, PresentParty, Rejection, Session};

impl Session {
    /// By how many conversations an agent may exceed their capacity to resume this one. `None` unless it is
    /// parked.
    pub(in crate::session::decide) fn resume_overload_allowance(
        &self,
        agent: &AgentId,
        is_supervisor: bool,
        rules: &DecisionContext<'_>,
    ) -> Option<Result<u32, Rejection>> {
        let parking = self.paused_parking()?;
        if !parking.is_open_to(agent) && !is_supervisor && !self.is_orphaned(rules.center) {
            return Some(Err(Rejection::NotAllowed));
        }
        let own = rules.center.agents.get(agent).filter(|_| parking.workbin_agent() == Some(agent));
        Some(Ok(own.map_or(0, |own| own.resume_allowance)))
    }

    /// Whether an agent can park it. With the inbox that includes a live chat whose customer gets a later reply.
    #[must_use]
    pub fn can_be_parked(&self, center: &Center, service: &Service) -> bool {
        let is_reachable = || self.channel().is_some() || self.is_reachable_later(center, service);
        self.phase == Phase::Online
            && (self.is_asynchronous(service) || center.features(service).has_inbox && is_reachable())
    }

    /// Whether a web customer can be emailed, has a push device, or has a signed identity to return with.
    fn is_reachable_later(&self, center: &Center, service: &Service) -> bool {
        let can_email = center.can_email(self.service()) && !center.lacks_resume_links(service);
        can_email && self.may_email_customer()
            || self.targets().any(|state| state.target.kind == TargetKind::Push)
            || self.init.as_ref().is_some_and(|init| init.signed_subject.is_some())
    }

    pub(in crate::session) fn stays_while_away(&self, here: &PresentParty, service: &Service) -> bool {
        here.party.role == Role::Customer
            && !self.is_queued_without_message()
            && (self.is_asynchronous(service)
                || self.park.current.is_some()
                || self.can_be_notified(here.party.id))
    }
}

impl DecisionBuilder<'_> {
    /// Decides a request to park. `known_seq` is the last event that the caller has seen.
    pub(in crate::session::decide) fn park(
        &mut self,
        caller: &Caller<'_>,
        park: &Park,
        known_seq: Option<Seq>,
    ) -> Result<(), Rejection> {
        let has_access = |agent| {
            self.state.paused_parking().is_some_and(|parking| parking.is_open_to(agent))
                || self.state.is_orphaned(self.rules.center)
        };
        if !caller.agent.is_some_and(has_access) {
            self.assignment_for(caller)?;
        }
        let snoozes = self.state.inbox().is_some() || caller.agent.is_some_and(|it| self.works_in_inbox(it));
        let is_live =
            !self.state.is_asynchronous(self.rules.service) && !self.state.is_bound_for_inbox(self.rules);
        if is_live && !(snoozes && self.state.can_be_parked(self.rules.center, self.rules.service)) {
            return Err(Rejection::NotAsync);
        }
        if !self.state.has_customer() {
            return Err(Rejection::NoParty);
        }
        let assignee = if snoozes { self.assignee_while_snoozed(caller, park)? } else { None };
        let workbin = if snoozes && park.workbin.is_none() {
            assignee.clone().map(WorkbinId::Agent).filter(|workbin| self.is_workbin_in_unit(workbin))
        } else {
            self.requested_workbin(caller, park)?
        };
        let due_at = self.requested_due_time(park)?;
        park.note.as_deref().map_or(Ok(()), |note| validate::check_text("note", note))?;
        if known_seq.is_some_and(|known_seq| self.state.park.last_customer_seq > known_seq) {
            return Err(Rejection::UnreadMessages);
        }
        self.park_as(&caller.by, Parked { workbin, due_at, on_due: park.on_due });
        if let Some(text) = park.note.clone() {
            self.push(caller.by.clone(), caller.staff_audience(), EventKind::note(text));
        }
        if is_live {
            self.mark_deferred(Deferral::CustomerAway);
        }
        if self.state.inbox().is_none() {
            self.release_staff(caller);
        }
        if snoozes {
            self.assign_in_inbox(caller.named_actor(), assignee, InboxReason::Snoozed);
        }
        Ok(())
    }

    /// The agent of the requested workbin. The default is the agent who has the conversation, else the caller,
    /// unless the conversation's queue will assign it when it wakes.
    fn assignee_while_snoozed(&self, caller: &Caller<'_>, park: &Park) -> Result<Option<AgentId>, Rejection> {
        match &park.workbin {
            Some(WorkbinId::Agent(agent)) => self.require_team_member(agent).map(|()| Some(agent.clone())),
            Some(WorkbinId::Group(_)) => Ok(None),
            None => {
                let live = self.state.assignment().map(|(agent, _)| agent);
                let queue = self.state.last_queue().and_then(|name| self.rules.center.queues.get(name));
                let is_assigned_later =
                    self.state.inbox().is_some() && queue.is_some_and(|it| it.assign_up_to > 0);
                let own = caller.agent.filter(|_| !is_assigned_later);
                let others = [live, self.state.paused_parking().and_then(Parking::workbin_agent), own];
                let other = others.into_iter().flatten().find(|it| self.require_team_member(it).is_ok());
                Ok(self.state.inbox_assignee().or(other).cloned())
            }
        }
    }

    /// Parks the conversation in any service, with or without a workbin, and takes it out of routing.
    pub(in crate::session::decide) fn park_as(&mut self, by: &Actor, parked: Parked) {
        self.push(by.clone(), Audience::Staff, EventKind::Parked(parked));
        self.withdraw_offer(OfferEnd::Withdrawn);
        self.remove_bot();
    }

    /// Ends the assignment, and removes everyone who serves the customer.
    fn release_staff(&mut self, caller: &Caller<'_>) {
        self.end_consults();
        if let Some(work) = self.state.routing.assignment.clone() {
            let reservation = work.reservation;
            let agent = work.agent;
            let reason = ConcludeReason::Parked;
            self.push(
                caller.by.clone(),
                Audience::Staff,
                EventKind::Concluded { reservation, agent, reason },
            );
        }
        let serving = self.state.present.iter().filter(|here| here.is_serving());
        for party in serving.map(|here| here.party.id).collect::<Vec<PartyId>>() {
            self.push_left(caller, party, LeaveReason::Requested);
        }
    }

    /// The requested workbin. The default is the current one, else the assigned agent's, else the caller's.
    fn requested_workbin(&self, caller: &Caller<'_>, park: &Park) -> Result<Option<WorkbinId>, Rejection> {
        if let Some(workbin) = &park.workbin {
            return if self.is_workbin_in_unit(workbin) {
                Ok(Some(workbin.clone()))
            } else {
                Err(Rejection::UnknownTarget)
            };
        }
        let current = self.state.paused_parking().and_then(|parking| parking.workbin.clone());
        let assignee = self.state.routing.assignment.as_ref().map(|work| &work.agent);
        let personal = assignee.into_iter().chain(caller.agent).cloned().map(WorkbinId::Agent);
        match current.into_iter().chain(personal).find(|workbin| self.is_workbin_in_unit(workbin)) {
            None if caller.privilege != Privilege::Program => Err(Rejection::Malformed {
                field: "workbin",
                requirement: "is required, because you have no personal workbin",
            }),
            workbin => Ok(workbin),
        }
    }

    fn is_workbin_in_unit(&self, workbin: &WorkbinId) -> bool {
        self.rules.center.has_workbin(workbin, self.state.unit())
    }

    fn requested_due_time(&self, park: &Park) -> Result<Time, Rejection> {
        match park.due_at {
            None => Ok(self.now.plus(self.rules.service.asynchronous.park_for)),
            Some(due) if due > self.now && due <= self.now.plus(PARK_FOR_MAX_MS) => Ok(due),
            Some(_) => Err(Rejection::Malformed {
                field: "due",
                requirement: "must be in the future, at most 30 days ahead",
            }),
        }
    }
}
