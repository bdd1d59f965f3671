//! Decides what an input causes: identifies the caller, dispatches the act, and works out the consequences on
//! a copy of the state. A plain message needs no copy. Never changes the session itself.

mod action;
mod chat;
mod closing;
mod consult;
mod contact;
mod custom_flow;
mod deadlines;
mod deferral;
mod erasure;
mod follow_up;
mod inbox;
mod language;
mod messaging;
#[cfg(feature = "next")]
mod next;
pub(super) mod outcome;
mod park;
pub(super) mod presence;
mod priority;
mod pull;
pub(super) mod routing;
mod settle;
mod tags;
mod timers;
mod wake;

use std::borrow::Cow;

use holdfast_base::types::{AgentId, Audience, PartyId, Role, Seq, Time};
use holdfast_config::center::StaffRole;
use holdfast_text::masking::EarlierMessages;

use self::chat::messages;
use crate::contact::signed;
use crate::session::event::{Actor, Event, EventKind, Notice, TransferTo, UnparkReason};
use crate::session::input::{Act, ActRequest, Input};
use crate::session::properties::AfterClose;
use crate::session::sanitize::{mask, validate};
use crate::session::{
    Decision, DecisionContext, Draft, MaskedParts, Phase, Presence, PresentParty, ReceiptDetail, Rejection,
    Session, TemplateFailure, email,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Privilege {
    Customer,
    Agent,
    Supervisor,
    Bot,
    /// Integrations, the system and the flow.
    Program,
}

/// The sender of an act, resolved against the session.
struct Caller<'a> {
    by: Actor,
    present: Option<&'a PresentParty>,
    agent: Option<&'a AgentId>,
    privilege: Privilege,
    /// Whether the conversation is in an inbox in which the caller may act.
    is_inbox_member: bool,
}

/// A decision under construction, with a copy of the state to which its events are applied.
struct DecisionBuilder<'a> {
    state: Cow<'a, Session>,
    rules: &'a DecisionContext<'a>,
    now: Time,
    drafts: Vec<Draft>,
    receipt: ReceiptDetail,
    template_failures: Vec<TemplateFailure>,
    /// The customer who is marked as away if the chat closes; see [`Session::unreached_customer`].
    unreached_customer: Option<(PartyId, Seq)>,
}

impl Session {
    /// Decides an input. The worker numbers, stores and applies the events; this session is unchanged.
    /// [`Input::Clock`] fires all deadlines that have passed, and completes a torn decision.
    ///
    /// # Errors
    /// A rejection: nothing happens, and the same input is rejected again unless the state changes.
    pub fn decide(
        &self,
        presence: &mut Presence,
        input: &Input,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        self.decide_with_recent(std::iter::empty(), presence, input, rules, now)
    }

    /// Like [`Self::decide`], and also masks what completes a number in the `recent` events, newest first.
    ///
    /// # Errors
    /// As for [`Self::decide`].
    pub fn decide_with_recent<'e>(
        &self,
        mut recent: impl Iterator<Item = &'e Event>,
        presence: &mut Presence,
        input: &Input,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        let now = now.max(self.last_event_at);
        match input {
            Input::Request(request) => self.decide_request(
                presence,
                request,
                &self.earlier_messages(request, &mut recent),
                rules,
                now,
            ),
            Input::Agent(from) => Ok(self.on_agent_message(from, rules, now)),
            Input::Clock => Ok(self.tick(presence, rules, now)),
        }
    }

    fn decide_request(
        &self,
        presence: &mut Presence,
        request: &ActRequest,
        earlier: &EarlierMessages<'_>,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        if self.is_no_op(request) {
            return Ok(Decision::default());
        }
        let request = validate::limit_size(request)?;
        let (masked, report) = mask::mask_request(&request, rules.masks, earlier);
        let (written, request) = (&request.act, &*masked);
        let mut decision = if let Some(builder) = self.answer_after_chat(request, rules, now)? {
            builder.finish()
        } else if let Some(decided) = self.decide_in_any_phase(request, rules, now) {
            self.limit_late_events(&request.act, decided?)?
        } else if let Act::Create { init, customer_nick: customer, first_message: text } = &request.act {
            let mut builder = DecisionBuilder::new(self, rules, now);
            let is_signed =
                init.signed_subject.is_some() && request.id.0.starts_with(signed::MESSAGE_ID_PREFIX);
            let may_link =
                request.id.0 == email::CONTINUE_REQUEST_ID || !matches!(request.by, Actor::Party(_));
            let is_denied = |key: &String| {
                !is_signed && signed::is_signed_key(key) || !may_link && email::is_continuation_key(key)
            };
            if init.data.keys().any(is_denied) {
                return Err(Rejection::WrongNamespace);
            }
            builder.create_session(&request.by, init, customer.as_deref(), text.as_deref())?;
            builder.finish()
        } else {
            let caller = self.caller(&request.by, rules)?;
            self.check_phase(&caller, &request.act, rules)?;
            self.check_reply_collision(&caller, request)?;
            self.track_upload(&caller, request, presence, now)?;
            if let Some(here) = caller.present {
                presence.on_request(here.party.id, now);
            }
            messages::check_rate(presence, &caller, &request.act, rules.service.rate, now)?;
            let unreached = self
                .unreached_customer(&request.act, presence, rules, now)
                .filter(|_| caller.privilege != Privilege::Customer);
            let decision = match caller.agent_to_join_for(&request.act) {
                _ if self.is_taken_from_bot(&caller, &request.act) => {
                    self.take_from_bot(request, rules, now)?
                }
                Some(agent) => DecisionBuilder::new(self, rules, now).join_and_reply(agent, request)?,
                None => self.dispatch(&caller, request, presence, unreached, rules, now)?,
            };
            self.check_closing_decision(&caller, request, decision, presence, now)?
        };
        // An act on a channel may have given its events their ids itself, and the worker's reports have none.
        if decision.drafts.iter().all(|draft| draft.request_id.is_none())
            && !request.id.0.is_empty()
            && let Some(first) = decision.drafts.first_mut()
        {
            first.request_id = Some(request.id.clone());
        }
        if report.masked_count() > 0 {
            self.require_unaltered(written, request, &decision.drafts)?;
        }
        self.add_email_cc(&mut decision, request, rules)?;
        decision.masked_count = report.masked_count();
        report.annotate_drafts(&mut decision.drafts);
        Ok(decision)
    }

    /// Whether a message can answer a custom flow's question: the customer sent it after seeing the question.
    fn can_be_answer(&self, request: &ActRequest, rules: &DecisionContext<'_>) -> bool {
        let Some(own) = self.flow.as_ref().and_then(|at| at.custom_step.as_ref()) else { return false };
        let Actor::Party(party) = request.by else { return false };
        let is_customer = self.present_party(party).is_none_or(|here| here.party.role == Role::Customer);
        let is_answer = matches!(
            request.act,
            Act::Send { audience: Audience::All, .. }
                | Act::Notice { notice: Notice::File { .. }, audience: Audience::All }
        );
        is_answer
            && is_customer
            && request.known_seq.is_none_or(|after| after > own.entered_seq)
            && self.custom_step(rules).is_some()
    }

    /// Leaves the fast path if the decision wakes the conversation, completes a left message, may change the
    /// inbox state or answers the flow's question.
    fn with_consequences(
        &self,
        decision: Decision,
        request: &ActRequest,
        presence: &Presence,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Decision {
        if let Some(reply) = self.parse_confirmation_reply(request, &decision, presence) {
            self.with_confirmation_reply(decision, reply, rules, now)
        } else if self.is_woken_by(&decision) {
            self.with_wake(decision, rules, now)
        } else if self.completes_message(&decision, rules) && !self.is_asking(rules.center)
            || self.listing().is_some() && !decision.drafts.is_empty()
        {
            self.with_left_message(decision, rules, now)
        } else if self.can_be_answer(request, rules) && self.paused_parking().is_none() {
            self.with_answer(decision, rules, now)
        } else {
            self.with_rules(decision, rules, now)
        }
    }

    /// Extends the decision on a customer's message with its effect as an answer.
    fn with_answer(&self, decision: Decision, rules: &DecisionContext<'_>, now: Time) -> Decision {
        let mut builder = DecisionBuilder::new(self, rules, now);
        let mut answer = None;
        let mut file = None;
        for Draft { by, audience, kind, .. } in decision.drafts {
            if let EventKind::Message { text, .. } = &kind {
                answer = Some(text.clone());
            } else if let EventKind::Notice(Notice::File { name, .. }) = &kind {
                file = Some(name.clone());
            }
            builder.push(by, audience, kind);
        }
        answer.iter().for_each(|text| builder.on_answer(text));
        file.iter().for_each(|name| builder.on_file_answer(name));
        builder.finish()
    }

    /// Decides an act that changes neither parties nor routing, without `settle` and the copy of the state.
    #[expect(clippy::wildcard_enum_match_arm, reason = "`dispatch` matches all other acts")]
    fn decide_directly(
        &self,
        caller: &Caller<'_>,
        act: &Act,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Option<Result<Decision, Rejection>> {
        Some(match act {
            Act::Send { text, rich, audience, reply_to } => {
                self.decide_send(caller, (text.as_str(), rich.as_deref(), *reply_to), *audience, rules, now)
            }
            Act::Reply { text, rich, reply_to, email: None, .. } => self.decide_send(
                caller,
                (text.as_str(), rich.as_deref(), *reply_to),
                Audience::All,
                rules,
                now,
            ),
            Act::Notice { notice, audience } => self
                .decide_notice(caller, notice, *audience, rules)
                .and_then(|decision| self.check_channel_rules(decision, rules, now)),
            Act::GuardedNotice { notice } => self
                .decide_notice(caller, notice, Audience::All, rules)
                .and_then(|decision| self.check_channel_rules(decision, rules, now)),
            Act::Typing { is_typing, preview } => {
                self.decide_typing(caller, *is_typing, preview.as_deref(), rules)
            }
            Act::UploadStatus { .. } => Ok(Decision::default()),
            Act::ChangeUserdata { set, remove } => self.change_userdata(caller, set, remove),
            _ => return None,
        })
    }

    /// Decides an act, with all its consequences.
    fn dispatch(
        &self,
        caller: &Caller<'_>,
        request: &ActRequest,
        presence: &Presence,
        unreached: Option<(PartyId, Seq)>,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        if let Some(decided) = self.decide_directly(caller, &request.act, rules, now) {
            #[cfg(feature = "next")]
            let decided = decided.map(next::append_unknown_event);
            return Ok(self.with_consequences(decided?, request, presence, rules, now));
        }
        let mut builder = self.builder_for(caller, &request.act, unreached, rules, now);
        match &request.act {
            Act::Join { role, nick, agent, audience, invitation_holder: holder } => {
                builder.join(caller, *role, nick.as_str(), agent.as_ref(), holder.as_ref(), *audience)?;
            }
            Act::Leave { then } => builder.leave(caller, *then)?,
            Act::RemoveParty { party } => builder.remove_on_request(caller, *party)?,
            Act::Close => builder.close(caller)?,
            Act::Accept { reservation } => builder.accept_offer(caller, *reservation)?,
            Act::Decline { reservation } => builder.decline_offer(caller, *reservation)?,
            Act::Conclude { disposition, note } => {
                builder.conclude(caller, disposition.as_deref(), note.as_deref())?;
            }
            Act::Transfer { target: TransferTo::Step { step, returns_to_agent: returns } } => {
                builder.transfer_to_step(caller, step, *returns)?
            }
            Act::Transfer { target } => builder.transfer(caller, target)?,
            Act::Note { text } => builder.add_note(caller, text, &[])?,
            Act::Mention { text, agents } => builder.add_note(caller, text, agents)?,
            Act::Dismiss { disposition, note, is_spam } => {
                builder.dismiss(caller, disposition.as_deref(), note.as_deref(), *is_spam)?;
            }
            Act::Disposition { code } => builder.set_disposition(caller, code)?,
            Act::StepResponse { step_seq: seq, result, userdata } => {
                builder.on_step_response(caller, *seq, result, userdata)?
            }
            Act::BotTurn { party, seq, acts, step_result } => {
                builder.on_bot_turn(caller, *party, *seq, acts, step_result.as_deref())?;
            }
            Act::RemoveFile { file_seq } => builder.remove_file(caller, *file_seq)?,
            Act::Identified(link) => builder.store_identification(caller, link)?,
            Act::Consult(consult) => builder.request_consult(caller, consult)?,
            Act::EndConsult { consult_seq } => builder.cancel_consult(caller, *consult_seq)?,
            Act::Pull(pull) => builder.pull(caller, pull)?,
            Act::Park(park) => builder.park(caller, park, request.known_seq)?,
            Act::Assign { agent, listed_seq } => builder.assign_by_job(caller, agent, *listed_seq)?,
            Act::ChangeTags(change) => builder.change_tags(caller, change)?,
            Act::AddDeliveryTarget(target) => builder.add_device(caller, target)?,
            Act::Resend { seq } => builder.resend(caller, *seq)?,
            Act::AttachmentStored(stored) => builder.on_attachment_stored(caller, stored)?,
            Act::AttachmentFailed(failed) => builder.on_attachment_failed(caller, failed)?,
            Act::Retract { seq } => builder.retract(caller, *seq)?,
            Act::Correct(correction) => builder.apply_correction(caller, correction, request.known_seq)?,
            Act::Action(command) => builder.handle_action_command(caller, command, &request.id)?,
            Act::Reply { .. } => builder.push_whole_reply(request)?,
            // Decided earlier.
            Act::Send { .. }
            | Act::Notice { .. }
            | Act::GuardedNotice { .. }
            | Act::Typing { .. }
            | Act::ChangeUserdata { .. }
            | Act::Create { .. }
            | Act::ReceiveChannelEvent(_)
            | Act::RecordDelivery(_)
            | Act::Redact { .. }
            | Act::ResolveFollowUp(_)
            | Act::StopForErasure
            | Act::MarkSeen
            | Act::UploadStatus { .. }
            | Act::RemoveDeliveryTarget(_)
            | Act::StartOnChannel(_) => {}
        }
        Ok(builder.finish())
    }

    fn builder_for<'a>(
        &'a self,
        caller: &Caller<'_>,
        act: &Act,
        unreached_customer: Option<(PartyId, Seq)>,
        rules: &'a DecisionContext<'a>,
        now: Time,
    ) -> DecisionBuilder<'a> {
        let mut builder = DecisionBuilder { unreached_customer, ..DecisionBuilder::new(self, rules, now) };
        if matches!(act, Act::Transfer { .. }) {
            // First, so that the wait in the new queue starts now.
            builder.unpark(&caller.by, UnparkReason::Staff);
        }
        builder
    }

    fn caller<'a>(&'a self, by: &'a Actor, rules: &DecisionContext<'_>) -> Result<Caller<'a>, Rejection> {
        if self.phase == Phase::NotCreated {
            return Err(Rejection::NoSession);
        }
        match by {
            Actor::Party(party) => {
                let here = self.present_party(*party).ok_or_else(|| self.missing_party_error(*party))?;
                Ok(Caller::present(here))
            }
            Actor::Staff(agent) => {
                let here = self.present.iter().rfind(|here| here.party.agent.as_ref() == Some(agent));
                let caller = here.map_or_else(|| Caller::absent(by, agent, rules), Caller::present);
                Ok(Caller { is_inbox_member: self.is_inbox_member(rules.center, agent), ..caller })
            }
            Actor::Integration(_) | Actor::System => Ok(Caller {
                by: by.clone(),
                present: None,
                agent: None,
                privilege: Privilege::Program,
                is_inbox_member: false,
            }),
        }
    }

    const fn missing_party_error(&self, party: PartyId) -> Rejection {
        match self.phase {
            Phase::Stopped => Rejection::Stopped,
            Phase::Offline if party.0 < self.next_party_id => Rejection::Closed,
            Phase::NotCreated | Phase::Online | Phase::Offline => Rejection::NotInSession,
        }
    }

    /// After the close, only staff and programs may act, and only with acts that belong to the wrap-up.
    fn check_phase(
        &self,
        caller: &Caller<'_>,
        act: &Act,
        rules: &DecisionContext<'_>,
    ) -> Result<(), Rejection> {
        match self.phase {
            Phase::Stopped => Err(self.rejection_after_close(act)),
            Phase::Offline if matches!(caller.privilege, Privilege::Customer | Privilege::Bot) => {
                Err(Rejection::Closed)
            }
            Phase::Offline => match act.properties().after_close {
                AfterClose::Allowed => Ok(()),
                AfterClose::DuringFollowUp if self.is_in_follow_up_step(rules) => Ok(()),
                AfterClose::DuringFollowUp | AfterClose::Rejected => Err(self.rejection_after_close(act)),
            },
            Phase::NotCreated | Phase::Online => Ok(()),
        }
    }
}

impl<'a> Caller<'a> {
    fn present(here: &'a PresentParty) -> Self {
        let privilege = match here.party.role {
            Role::Customer => Privilege::Customer,
            Role::Agent => Privilege::Agent,
            Role::Supervisor => Privilege::Supervisor,
            Role::Bot if here.is_bot_agent() => Privilege::Agent,
            Role::Bot => Privilege::Bot,
            Role::Flow | Role::System => Privilege::Program,
        };
        Self {
            by: Actor::Party(here.party.id),
            present: Some(here),
            agent: here.party.agent.as_ref(),
            privilege,
            is_inbox_member: false,
        }
    }

    fn absent(by: &Actor, agent: &'a AgentId, rules: &DecisionContext<'_>) -> Self {
        let roles = rules.center.agents.get(agent).map_or(&[][..], |agent| &agent.roles);
        let privilege =
            if roles.contains(&StaffRole::Supervisor) { Privilege::Supervisor } else { Privilege::Agent };
        Self { by: by.clone(), present: None, agent: Some(agent), privilege, is_inbox_member: false }
    }

    /// Whether the caller may act for others: remove them, close the chat or transfer it.
    const fn can_act_for_others(&self) -> bool {
        matches!(self.privilege, Privilege::Supervisor | Privilege::Program)
    }

    fn is_visible_to_customer(&self) -> bool {
        self.present.is_none_or(|here| here.party.audience == Audience::All)
    }

    /// The audience of an event for staff. A silent supervisor stays hidden from agents.
    fn staff_audience(&self) -> Audience {
        match self.present.map(|here| here.party.audience) {
            Some(Audience::Supervisors) => Audience::Supervisors,
            _ => Audience::Staff,
        }
    }
}

impl<'a> DecisionBuilder<'a> {
    fn new(state: &'a Session, rules: &'a DecisionContext<'a>, now: Time) -> Self {
        let drafts = Vec::new();
        let template_failures = Vec::new();
        Self {
            state: Cow::Borrowed(state),
            rules,
            now,
            drafts,
            receipt: ReceiptDetail::None,
            template_failures,
            unreached_customer: None,
        }
    }

    /// Adds an event, and applies it to the copy of the state.
    fn push(&mut self, by: Actor, audience: Audience, kind: EventKind) {
        let kind = self.with_verdict(&by, self.fit_to_channel(&by, audience, kind));
        let state = self.state.to_mut();
        let event = Event {
            seq: state.seq.next(),
            at: self.now,
            by,
            audience,
            request_id: None,
            masked_count: 0,
            kind,
        };
        state.apply(&event);
        let Event { by, audience, request_id: id, kind, .. } = event;
        let unreached = self.unreached_customer.take_if(|_| matches!(kind, EventKind::Closed { .. }));
        self.drafts.push(Draft { by, audience, request_id: id, kind, masked_parts: MaskedParts::default() });
        if let Some((party, last_sent_seq)) =
            unreached.filter(|(party, _)| self.state.present_party(*party).is_some())
        {
            self.mark_away(party, last_sent_seq);
        }
    }

    fn push_system(&mut self, audience: Audience, kind: EventKind) {
        self.push(Actor::System, audience, kind);
    }

    /// Adds the consequences, and returns the decision.
    fn finish(mut self) -> Decision {
        self.add_webhooks_if_created();
        self.fail_excess_attachments();
        self.store_language(self.state.detect_language(&self.drafts, self.rules));
        self.settle_with_rules();
        let Self { drafts, receipt, template_failures, .. } = self;
        Decision { drafts, receipt, template_failures, ..Decision::default() }
    }
}
