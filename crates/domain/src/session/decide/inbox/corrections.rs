//! Decides the corrections: late notes and tags, reopening without a message, and the two writes of a merge.

use holdfast_base::types::{Audience, Seq, SessionId, Time};

use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::{
    Actor, CloseReason, CloseVerdict, Correction, EventKind, LinkKind, Merge, SessionLinked, TagChange,
};
use crate::session::input::ActRequest;
use crate::session::{Decision, DecisionContext, Rejection, Session};

/// The conversations that may be merged directly into one.
const MERGED_SESSIONS_MAX: usize = 16;

impl Session {
    /// Decides the corrections that come before the first event or after the last. `None` for the others.
    pub(in crate::session::decide) fn correct_in_any_phase(
        &self,
        request: &ActRequest,
        correction: &Correction,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Option<Result<Decision, Rejection>> {
        let mut builder = DecisionBuilder::new(self, rules, now);
        let caller = || self.caller(&request.by, rules);
        let amended = match correction {
            Correction::Complete { .. } => return None,
            Correction::Link(_) | Correction::Merge(_) => return None,
            Correction::Reopen { start, .. } => {
                return Some(self.start_on_channel(request, start, rules, now));
            }
            Correction::LinkCopy { copy } => builder.link_copy(&request.by, *copy),
            Correction::LateNote { text } => caller().and_then(|caller| builder.add_note(&caller, text, &[])),
            Correction::LateTags(change) => caller().and_then(|caller| builder.change_tags(&caller, change)),
        };
        Some(amended.map(|()| builder.finish()))
    }

    /// A forward's thread is erased with its source and hidden from exports, so it stays apart.
    fn check_mergeable(&self, other: SessionId) -> Result<(), Rejection> {
        let requirement = if other == self.id {
            "must be another conversation"
        } else if !self.is_on_email() || self.is_forward() {
            "and this conversation must both be email conversations, and not forwards"
        } else {
            return Ok(());
        };
        Err(Rejection::Malformed { field: "into", requirement })
    }
}

impl DecisionBuilder<'_> {
    /// `known_seq` is the last event that the caller has seen.
    pub(in crate::session::decide) fn apply_correction(
        &mut self,
        caller: &Caller<'_>,
        correction: &Correction,
        known_seq: Option<Seq>,
    ) -> Result<(), Rejection> {
        match correction {
            Correction::Complete { disposition, note, outcome, reply_after } => {
                self.complete(caller, disposition.as_deref(), note.as_deref(), *outcome, *reply_after)
            }
            Correction::Link(link) => self.link(caller, *link),
            Correction::Merge(merge) => self.merge(caller, merge, known_seq),
            // Decided earlier.
            Correction::LateNote { .. }
            | Correction::LateTags(_)
            | Correction::Reopen { .. }
            | Correction::LinkCopy { .. } => Ok(()),
        }
    }

    fn link(&mut self, caller: &Caller<'_>, link: SessionLinked) -> Result<(), Rejection> {
        let is_of_forward = matches!(link.kind, LinkKind::ForwardAnswered | LinkKind::ForwardFailed)
            && caller.by == Actor::System;
        if link.kind == LinkKind::MergedFrom {
            self.assignment_for(caller)?;
            self.state.check_mergeable(link.session)?;
            // A removed customer never waits, so the source's wait would be lost here.
            if self.state.is_customer_removed() {
                return Err(Rejection::NotAllowed);
            }
            let sources = self.state.merged_from();
            if sources.len() >= MERGED_SESSIONS_MAX && !sources.contains(&link.session.to_string()) {
                return Err(Rejection::TooLarge { field: "merges", limit: MERGED_SESSIONS_MAX as u64 });
            }
        } else if !is_of_forward {
            return Err(Rejection::NotAllowed);
        }
        self.push(caller.named_actor(), Audience::Staff, EventKind::Linked(link));
        if is_of_forward || link.waiting_since.is_some() {
            self.flag_for_staff();
        }
        Ok(())
    }

    /// A link counts like a message, so of merges that would form a cycle at least one is rejected.
    fn merge(&mut self, caller: &Caller<'_>, merge: &Merge, known_seq: Option<Seq>) -> Result<(), Rejection> {
        self.assignment_for(caller)?;
        self.state.check_mergeable(merge.into)?;
        self.state.check_may_close(Some(known_seq.unwrap_or_default()))?;
        let own = self.state.waiting_since(self.rules.service);
        let has_moved = own.is_none_or(|own| merge.waiting_since.is_some_and(|moved| moved <= own));
        if !has_moved {
            return Err(Rejection::UnreadMessages);
        }
        if merge.is_dry_run {
            return Ok(());
        }
        let link = SessionLinked { session: merge.into, kind: LinkKind::MergedInto, waiting_since: None };
        self.push(caller.named_actor(), Audience::Staff, EventKind::Linked(link));
        let closed =
            EventKind::Closed { reason: CloseReason::Requested, verdict: Some(CloseVerdict::AnsweredSoFar) };
        self.push(caller.named_actor(), Audience::All, closed);
        // This also prevents the survey.
        self.push_system(Audience::Staff, EventKind::Superseded);
        self.drop_follow_up(caller.named_actor(), Some(merge.into));
        Ok(())
    }

    /// Stands in for the first message of a conversation that is reopened without one.
    pub(in crate::session::decide) fn resume_previous(&mut self, request: &ActRequest, tags: &[String]) {
        let by = &request.by;
        if let Some(session) = self.state.predecessor() {
            let link = SessionLinked { session, kind: LinkKind::Reopens, waiting_since: None };
            self.push(by.clone(), Audience::Staff, EventKind::Linked(link));
            // A retry is looked up by its sender, who did not create the conversation.
            self.drafts.last_mut().into_iter().for_each(|draft| draft.request_id = Some(request.id.clone()));
        }
        self.tag_automatically(by.clone(), &TagChange { add: tags.to_vec(), ..TagChange::default() });
    }

    /// Makes a conversation that no customer has started wait in the inbox, instead of running its flow.
    pub(in crate::session::decide) fn start_in_inbox(&mut self) {
        self.enter_inbox(self.state.inherited_assignee(self.rules));
    }

    /// Brings the conversation before staff, although its customer has not written in it.
    pub(in crate::session::decide) fn flag_for_staff(&mut self) {
        if self.state.bot_listing().is_some() {
            self.move_from_bot_to_inbox(None);
        }
        self.mark_needs_attention();
        // Outside the inbox, nobody would see it.
        if self.state.is_parked() && self.state.inbox().is_none() {
            self.wake_by_message();
        }
    }
}
