//! Handles responses from external systems. A response to anything but the current step or the bot's current
//! turn is a duplicate or late, and changes nothing. All effects of one response are one decision.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{Audience, PartyId, Seq, Time};
use holdfast_config::center::Center;
use holdfast_config::center::flow::steps::StepAction;

use crate::session::decide::messages::may_write_key;
use crate::session::decide::{Caller, DecisionBuilder, Privilege, validate};
use crate::session::event::{Actor, AfterLeave, EventKind, LeaveReason, Notice, OfferEnd};
use crate::session::input::BotAct;
use crate::session::outbound::{ACTS_PER_TURN_MAX, UNANSWERED_TURNS_MAX};
use crate::session::{DecisionContext, OutboundId, Rejection, Session};

const BOT_FAILED_RESULT: &str = "failed";

impl Session {
    /// The bot's deadline: immediately if it is no longer configured or has too many unanswered turns.
    pub(crate) fn bot_deadline(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let bot = self.flow.as_ref().filter(|at| at.is_in_step)?.custom_step.as_ref()?.bot.as_ref()?;
        let known = rules
            .center
            .bot(&bot.name, rules.service)
            .filter(|_| bot.pending_turns.len() <= UNANSWERED_TURNS_MAX);
        match known {
            Some(_) if self.is_bot_awaiting_action() => None,
            Some(known) => {
                (!bot.pending_turns.is_empty()).then(|| bot.turn_started_at.plus(known.answer_within))
            }
            None => Some(self.last_event_at),
        }
    }

    /// Whether a bot's response is acceptable.
    pub fn check_turn(
        &self,
        acts: &[BotAct],
        result: Option<&str>,
        center: &Center,
    ) -> Result<(), Rejection> {
        if acts.len() > ACTS_PER_TURN_MAX {
            return Err(Rejection::TooLarge { field: "acts", limit: ACTS_PER_TURN_MAX as u64 });
        }
        for act in acts {
            match act {
                BotAct::SendText(text) => validate::check_text("say", text)?,
                BotAct::SendContent(text, rich) => {
                    validate::check_text("say", text).and_then(|()| rich.check())?
                }
                BotAct::SetUserdata(set) if set.keys().all(|key| may_write_key(Privilege::Program, key)) => {
                    validate::check_userdata(&self.data, set, &[])?;
                }
                BotAct::SetUserdata(_) => return Err(Rejection::WrongNamespace),
                BotAct::ChangeTags(change) => self.check_tags(change, center)?,
                BotAct::Propose(_) if result.is_some() => {
                    return Err(Rejection::Malformed {
                        field: "done",
                        requirement: "cannot be combined with an action",
                    });
                }
                BotAct::Propose(_) => {}
            }
        }
        result.map_or(Ok(()), |result| validate::check_name("done", result, limits::NICK_CHARS))
    }

    /// Why the clock is about to fail the bot, unless the failure of the request itself reports that.
    /// `deferred` is the turn that the bot accepted with status 202.
    pub fn bot_failure_reason(
        &self,
        deferred: Option<OutboundId>,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Option<&'static str> {
        self.bot_deadline(rules).filter(|due| *due <= now)?;
        let bot = self.flow.as_ref()?.custom_step.as_ref()?.bot.as_ref()?;
        if rules.center.bot(&bot.name, rules.service).is_none() {
            return Some("the bot is no longer configured");
        }
        if bot.pending_turns.len() > UNANSWERED_TURNS_MAX {
            return Some("too many messages are waiting for the bot");
        }
        let is_deferred = deferred == Some(OutboundId::Turn(bot.party, *bot.pending_turns.front()?));
        is_deferred.then_some("the bot accepted the turn with 202 but did not respond in time")
    }

    pub(crate) fn flow_bot_party(&self) -> Option<PartyId> {
        Some(self.flow.as_ref()?.custom_step.as_ref()?.bot.as_ref()?.party)
    }
}

impl DecisionBuilder<'_> {
    /// Handles the result of a webhook call or an email.
    pub(crate) fn on_step_response(
        &mut self,
        caller: &Caller<'_>,
        seq: Seq,
        result: &str,
        userdata: &BTreeMap<String, String>,
    ) -> Result<(), Rejection> {
        if caller.privilege != Privilege::Program {
            return Err(Rejection::NotAllowed);
        }
        let at = self.state.flow.as_ref().filter(|at| at.is_in_step);
        let custom = at.and_then(|at| at.custom_step.as_ref());
        if custom.is_some_and(|custom| custom.entered_seq == seq && !custom.outbound_request.is_empty()) {
            self.store_userdata(userdata.clone());
            self.end_step(result);
        }
        Ok(())
    }

    /// Handles a bot's response, completely or not at all.
    pub(crate) fn on_bot_turn(
        &mut self,
        caller: &Caller<'_>,
        party: PartyId,
        seq: Seq,
        acts: &[BotAct],
        result: Option<&str>,
    ) -> Result<(), Rejection> {
        if caller.privilege != Privilege::Program {
            return Err(Rejection::NotAllowed);
        }
        let custom =
            self.state.flow.as_ref().filter(|at| at.is_in_step).and_then(|at| at.custom_step.as_ref());
        let bot =
            custom.and_then(|custom| custom.bot.as_ref()).filter(|_| !self.state.is_bot_awaiting_action());
        if !bot.is_some_and(|bot| bot.party == party && bot.pending_turns.front() == Some(&seq)) {
            return Ok(());
        }
        let checked = self.state.check_turn(acts, result, self.rules.center);
        // If the node fetched the response itself, nobody would receive a rejection, and the customer would
        // wait in vain.
        if result == Some(BOT_FAILED_RESULT) || (checked.is_err() && caller.by == Actor::System) {
            self.fail_bot();
            return Ok(());
        }
        checked?;
        let by = Actor::Party(party);
        self.push(by.clone(), Audience::All, EventKind::Notice(Notice::Read(seq)));
        self.announce_emailing_bot(acts);
        let mut proposal = None;
        for act in acts {
            match act {
                BotAct::SendText(text) => self.push(by.clone(), Audience::All, EventKind::message(text)),
                BotAct::SendContent(text, rich) => {
                    let what =
                        EventKind::Message { text: text.clone(), rich: Some(rich.clone()), meta: None };
                    self.push(by.clone(), Audience::All, what);
                }
                BotAct::SetUserdata(set) => self.store_userdata(set.clone()),
                BotAct::ChangeTags(change) => self.tag_automatically(by.clone(), change),
                BotAct::Propose(asked) => proposal = proposal.or(Some(asked)),
            }
        }
        if let Some(proposal) = proposal {
            self.propose_action(party, proposal);
        }
        if let Some(result) = result {
            self.end_bot_step(result);
        }
        Ok(())
    }

    pub(crate) fn fail_bot(&mut self) {
        self.end_bot_step(BOT_FAILED_RESULT);
    }

    /// Ends the bot's step. A queued customer stays in the queue without the bot, unless the step has a
    /// branch for the result.
    pub(in crate::session::decide) fn end_bot_step(&mut self, result: &str) {
        let step = self.state.custom_step(self.rules);
        if step.is_some_and(|step| matches!(step.verb, StepAction::Queue(_)) && !step.on.contains_key(result))
        {
            self.remove_bot();
        } else {
            self.withdraw_offer(OfferEnd::Withdrawn);
            self.end_step(result);
        }
    }

    pub(crate) fn remove_bot(&mut self) {
        let Some(party) = self.state.flow_bot_party() else { return };
        if self.state.present_party(party).is_some() {
            let what = EventKind::Left { party, reason: LeaveReason::Requested, then: AfterLeave::Keep };
            self.push(Actor::Party(party), Audience::All, what);
        }
    }
}
