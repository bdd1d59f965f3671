//! Handles responses from external systems. A response to anything but the current step or the bot's current
//! turn is a duplicate or late, and changes nothing. All effects of one response are one decision.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{Audience, PartyId, Seq, Time};
use holdfast_config::center::Center;
use holdfast_config::center::flow::steps::StepAction;

use crate::session::decide::messages::may_write;
use crate::session::decide::{Caller, DecisionBuilder, Rank, validate};
use crate::session::event::{Actor, AfterLeave, EventKind, LeaveReason, Notice, OfferEnd};
use crate::session::input::BotAct;
use crate::session::outbound::{BOT_ACTS, BOT_TURNS};
use crate::session::{DecisionContext, OutboundId, Rejection, Session};

/// The result of a step whose bot did not respond.
const FAILED: &str = "failed";

impl Session {
    /// The bot's deadline: immediately if it is no longer configured or has too many unanswered turns.
    pub(crate) fn bot_due(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let bot = self.flow.as_ref().filter(|at| at.begun)?.own.as_ref()?.bot.as_ref()?;
        let known = rules.center.bot(&bot.name, rules.service).filter(|_| bot.turns.len() <= BOT_TURNS);
        match known {
            Some(_) if self.is_bot_held() => None,
            Some(known) => (!bot.turns.is_empty()).then(|| bot.since.plus(known.answer_within)),
            None => Some(self.last_at),
        }
    }

    /// Whether a bot's response is acceptable.
    pub fn check_turn(&self, acts: &[BotAct], done: Option<&str>, center: &Center) -> Result<(), Rejection> {
        if acts.len() > BOT_ACTS {
            return Err(Rejection::TooLarge { field: "acts", limit: BOT_ACTS as u64 });
        }
        for act in acts {
            match act {
                BotAct::Say(text) => validate::text("say", text)?,
                BotAct::Show(text, rich) => validate::text("say", text).and_then(|()| rich.check())?,
                BotAct::Set(set) if set.keys().all(|key| may_write(Rank::Program, key)) => {
                    validate::data(&self.data, set, &[])?;
                }
                BotAct::Set(_) => return Err(Rejection::WrongNamespace),
                BotAct::Tags(change) => self.check_tags(change, center)?,
                BotAct::Propose(_) if done.is_some() => {
                    return Err(Rejection::Malformed {
                        field: "done",
                        wants: "cannot be combined with an action",
                    });
                }
                BotAct::Propose(_) => {}
            }
        }
        done.map_or(Ok(()), |done| validate::name("done", done, limits::NICK_CHARS))
    }

    /// Why the clock is about to fail the bot, unless the failure of the request itself reports that.
    /// `deferred` is the turn that the bot accepted with status 202.
    pub fn bot_overdue(
        &self,
        deferred: Option<OutboundId>,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Option<&'static str> {
        self.bot_due(rules).filter(|due| *due <= now)?;
        let bot = self.flow.as_ref()?.own.as_ref()?.bot.as_ref()?;
        if rules.center.bot(&bot.name, rules.service).is_none() {
            return Some("the bot is no longer configured");
        }
        if bot.turns.len() > BOT_TURNS {
            return Some("too many messages are waiting for the bot");
        }
        let is_deferred = deferred == Some(OutboundId::Turn(bot.party, *bot.turns.front()?));
        is_deferred.then_some("the bot accepted the turn with 202 but did not respond in time")
    }

    /// The party of the current step's bot.
    pub(crate) fn flow_bot(&self) -> Option<PartyId> {
        Some(self.flow.as_ref()?.own.as_ref()?.bot.as_ref()?.party)
    }
}

impl DecisionBuilder<'_> {
    /// Handles the result of a webhook call or an email.
    pub(crate) fn on_step_response(
        &mut self,
        caller: &Caller<'_>,
        seq: Seq,
        result: &str,
        keep: &BTreeMap<String, String>,
    ) -> Result<(), Rejection> {
        if caller.rank != Rank::Program {
            return Err(Rejection::NotAllowed);
        }
        let at = self.state.flow.as_ref().filter(|at| at.begun);
        let own = at.and_then(|at| at.own.as_ref());
        if own.is_some_and(|own| own.seq == seq && !own.request.is_empty()) {
            self.keep(keep.clone());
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
        done: Option<&str>,
    ) -> Result<(), Rejection> {
        if caller.rank != Rank::Program {
            return Err(Rejection::NotAllowed);
        }
        let own = self.state.flow.as_ref().filter(|at| at.begun).and_then(|at| at.own.as_ref());
        let bot = own.and_then(|own| own.bot.as_ref()).filter(|_| !self.state.is_bot_held());
        if !bot.is_some_and(|bot| bot.party == party && bot.turns.front() == Some(&seq)) {
            return Ok(());
        }
        let checked = self.state.check_turn(acts, done, self.rules.center);
        // If the node fetched the response itself, nobody would receive a rejection, and the customer would
        // wait in vain.
        if done == Some(FAILED) || (checked.is_err() && caller.by == Actor::System) {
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
                BotAct::Say(text) => self.push(by.clone(), Audience::All, EventKind::message(text)),
                BotAct::Show(text, rich) => {
                    let what =
                        EventKind::Message { text: text.clone(), rich: Some(rich.clone()), meta: None };
                    self.push(by.clone(), Audience::All, what);
                }
                BotAct::Set(set) => self.keep(set.clone()),
                BotAct::Tags(change) => self.tag_automatically(by.clone(), change),
                BotAct::Propose(asked) => proposal = proposal.or(Some(asked)),
            }
        }
        if let Some(proposal) = proposal {
            self.propose_action(party, proposal);
        }
        if let Some(done) = done {
            self.end_bot(done);
        }
        Ok(())
    }

    pub(crate) fn fail_bot(&mut self) {
        self.end_bot(FAILED);
    }

    /// Ends the bot's step. A queued customer stays in the queue without the bot, unless the step has a
    /// branch for the result.
    pub(in crate::session::decide) fn end_bot(&mut self, result: &str) {
        let step = self.state.custom_step(self.rules);
        if step.is_some_and(|step| matches!(step.verb, StepAction::Queue(_)) && !step.on.contains_key(result))
        {
            self.remove_bot();
        } else {
            self.withdraw(OfferEnd::Withdrawn);
            self.end_step(result);
        }
    }

    /// Removes the flow's bot, if it is present.
    pub(crate) fn remove_bot(&mut self) {
        let Some(party) = self.state.flow_bot() else { return };
        if self.state.find(party).is_some() {
            let what = EventKind::Left { party, reason: LeaveReason::Own, then: AfterLeave::Keep };
            self.push(Actor::Party(party), Audience::All, what);
        }
    }
}
