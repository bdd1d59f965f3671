//! Taking, assigning, replying and completing in the inbox. None of them reserves capacity.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{AgentId, Audience, Seq, SessionId};

use crate::session::decide::{Caller, DecisionBuilder, Privilege};
use crate::session::event::{
    Actor, AfterLeave, EventKind, FollowUpResolved, InboxReason, LeaveReason, Notice, Pull, TransferTo,
    UnparkReason,
};
use crate::session::input::{Act, ActRequest};
use crate::session::{Decision, Phase, Presence, Rejection, SPAM_KEY, Session};

/// The disposition of spam. A service need not list it.
const SPAM_DISPOSITION: &str = "spam";

impl Session {
    /// Rejects a reply whose sender has not seen a failed write, which it may report as done. A guarded one is
    /// also rejected over a colleague's reply, and in bulk over their assignment or a customer's message.
    pub(in crate::session::decide) fn check_reply_collision(
        &self,
        caller: &Caller<'_>,
        request: &ActRequest,
    ) -> Result<(), Rejection> {
        let (act, known_seq) = (&request.act, request.known_seq);
        let is_guarded =
            matches!(act, Act::Reply { ignores_collision: false, .. } | Act::GuardedNotice { .. });
        if is_guarded && caller.privilege == Privilege::Customer {
            return Err(Rejection::NotAllowed);
        }
        let is_reply = matches!(act, Act::Reply { .. })
            || matches!(act, Act::Send { audience, .. } if self.reaches_customer(*audience));
        let is_agent = matches!(caller.privilege, Privilege::Agent | Privilege::Supervisor);
        let failure = self.actions.as_ref().and_then(|actions| actions.last_failure_seq);
        if known_seq.is_some() && failure > known_seq && (is_guarded || is_reply && is_agent) {
            return Err(Rejection::UnreadMessages);
        }
        if !is_guarded {
            return Ok(());
        }
        if known_seq.is_none() {
            return Err(Rejection::Malformed {
                field: "after",
                requirement: "is required with `unless_answered`",
            });
        }
        let state = &self.inbox;
        let is_own = caller.agent.is_some() && caller.agent == state.last_replier.as_ref();
        let latest = if is_own { state.last_other_reply_seq } else { state.last_reply_seq };
        if latest > known_seq {
            return Err(Rejection::AlreadyAnswered);
        }
        let Some(known_seq) = known_seq.filter(|_| act.whole_email().is_some_and(|(_, whole)| whole.is_bulk))
        else {
            return Ok(());
        };
        let assignee =
            self.inbox().filter(|it| it.last_assignment.seq > known_seq).and_then(|it| it.assignee.as_ref());
        if assignee.is_some() && assignee != caller.agent {
            return Err(Rejection::AlreadyAssigned);
        }
        if self.park.last_customer_seq > known_seq { Err(Rejection::UnreadMessages) } else { Ok(()) }
    }
}

impl<'a> Caller<'a> {
    /// The agent who must join for this act, because the customer sees it and needs its author's name.
    pub(in crate::session::decide) fn agent_to_join_for(&self, act: &Act) -> Option<&'a AgentId> {
        let is_reply = matches!(
            act,
            Act::Reply { .. }
                | Act::GuardedNotice { .. }
                | Act::Send { audience: Audience::All | Audience::Only(_), .. }
                | Act::Notice {
                    notice: Notice::Url(_) | Notice::File { .. } | Notice::Custom { .. },
                    audience: Audience::All | Audience::Only(_),
                }
        );
        self.agent.filter(|_| {
            self.is_inbox_member && self.present.is_none() && is_reply && !act.is_contentless_reply()
        })
    }
}

impl DecisionBuilder<'_> {
    /// The message gets the request's id, so that a retry is compared with it.
    pub(in crate::session::decide) fn join_and_reply(
        mut self,
        agent: &AgentId,
        request: &ActRequest,
    ) -> Result<Decision, Rejection> {
        if self.state.present.len() >= limits::PARTIES_MAX {
            let earliest = self.state.present.iter().find(|here| here.party.agent.is_some());
            let full = Rejection::TooLarge { field: "parties", limit: limits::PARTIES_MAX as u64 };
            let party = earliest.ok_or(full)?.party.id;
            self.push_party_event(
                party,
                EventKind::Left { party, reason: LeaveReason::Requested, then: AfterLeave::Keep },
            );
        }
        self.join_as_staff(agent, Audience::All);
        // An absent customer is emailed only what follows the delivery target that this may add.
        self.settle();
        let caller = self.state.caller(&request.by, self.rules)?;
        let mut reply =
            self.state.dispatch(&caller, request, &Presence::default(), None, self.rules, self.now)?;
        if let Some(message) = reply.drafts.first_mut() {
            message.request_id = Some(request.id.clone());
        }
        self.drafts.append(&mut reply.drafts);
        Ok(Decision { drafts: self.drafts, ..reply })
    }

    pub(in crate::session::decide) fn pull_in_inbox(
        &mut self,
        caller: &Caller<'_>,
        pull: &Pull,
    ) -> Result<(), Rejection> {
        let agent = caller.agent.filter(|_| caller.is_inbox_member).ok_or(Rejection::NotAllowed)?;
        if pull.reservation.is_some() || pull.transfer_to.is_some() {
            // It entered the inbox while capacity was reserved, which only a rejection releases.
            return Err(Rejection::NoOffer);
        }
        if self.state.completion().is_some_and(|completion| completion.by == caller.named_actor()) {
            // It keeps the assignee.
            return self.undo_completion(caller);
        }
        self.cancel_completion(caller.named_actor());
        let current = self.state.inbox_assignee();
        if current.is_some() && current != Some(agent) && current != pull.expected_agent.as_ref() {
            return Err(Rejection::AlreadyAssigned);
        }
        if current != Some(agent) || self.state.is_parked() {
            self.unpark(&caller.named_actor(), UnparkReason::Pull);
            self.assign_in_inbox(caller.named_actor(), Some(agent.clone()), InboxReason::Assigned);
        }
        Ok(())
    }

    pub(in crate::session::decide) fn transfer_in_inbox(
        &mut self,
        caller: &Caller<'_>,
        target: &TransferTo,
    ) -> Result<(), Rejection> {
        self.push(caller.named_actor(), Audience::Staff, EventKind::Transferred(target.clone()));
        let assignee = if let TransferTo::Agent(agent) = target {
            self.require_team_member(agent)?;
            Some(agent.clone())
        } else {
            let (queue, priority) = self.target_queue(target)?;
            let queued = EventKind::Queued { queue, priority, since: self.now, requirements: None };
            self.push(caller.named_actor(), Audience::Staff, queued);
            None
        };
        self.assign_in_inbox(caller.named_actor(), assignee, InboxReason::Assigned);
        Ok(())
    }

    /// Decides [`Act::Assign`]. It replaces an assignee only while the conversation waits, and is no transfer.
    /// An answered one needs no agent, unless a transfer or a message has made it unread.
    pub(in crate::session::decide) fn assign_by_job(
        &mut self,
        caller: &Caller<'_>,
        agent: &AgentId,
        listed_seq: Seq,
    ) -> Result<(), Rejection> {
        if caller.by != Actor::System {
            return Err(Rejection::NotAllowed);
        }
        let is_free = self.state.inbox().is_some_and(|inbox| {
            let is_answered = self.state.inbox.last_reply_seq.is_some() && inbox.last_unread.is_none();
            inbox.open_since.is_some()
                && inbox.last_assignment.seq <= listed_seq
                && (inbox.assignee.is_none() && !is_answered || inbox.wait.is_some())
        });
        if !is_free || self.state.completion().is_some() {
            return Err(Rejection::AlreadyAssigned);
        }
        self.require_team_member(agent)?;
        self.assign_in_inbox(Actor::System, Some(agent.clone()), InboxReason::Assigned);
        Ok(())
    }

    pub(in crate::session::decide) fn require_team_member(&self, agent: &AgentId) -> Result<(), Rejection> {
        if self.rules.center.is_team_member(agent, self.state.unit()) {
            Ok(())
        } else {
            Err(Rejection::UnknownTarget)
        }
    }

    /// Whether what this agent parks or starts enters the inbox.
    pub(in crate::session::decide) fn works_in_inbox(&self, agent: &AgentId) -> bool {
        self.rules.features().has_inbox && self.require_team_member(agent).is_ok()
    }

    /// Concludes, and resolves the follow-up that the close causes.
    pub(in crate::session::decide) fn dismiss(
        &mut self,
        caller: &Caller<'_>,
        disposition: Option<&str>,
        note: Option<&str>,
        is_spam: bool,
    ) -> Result<(), Rejection> {
        self.assignment_for(caller)?;
        if is_spam {
            self.mark_spam(caller.by.clone(), caller.staff_audience());
        }
        self.conclude(caller, disposition, note)?;
        self.drop_follow_up(caller.named_actor(), None);
        Ok(())
    }

    pub(super) fn mark_spam(&mut self, by: Actor, audience: Audience) {
        let code = self.disposition_code(SPAM_DISPOSITION).unwrap_or_else(|_| SPAM_DISPOSITION.to_owned());
        self.push(by, audience, EventKind::Disposition { code });
        let set = BTreeMap::from([(SPAM_KEY.to_owned(), "true".to_owned())]);
        self.push_system(Audience::Staff, EventKind::UserdataChanged { set, removed: Vec::new() });
    }

    /// Resolves the follow-up that the close has caused, as dismissed or as moved to another thread.
    pub(in crate::session::decide) fn drop_follow_up(&mut self, by: Actor, moved_to: Option<SessionId>) {
        if self.state.phase == Phase::Offline && self.state.has_closed_with_wait() {
            let resolved = FollowUpResolved { replied_in: moved_to, is_other_thread: moved_to.is_some() };
            self.push(by, Audience::Staff, EventKind::FollowUpResolved(resolved));
        }
    }
}
