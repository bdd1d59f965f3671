//! What systems outside have answered. An answer to anything but the open step, or to the bot's present turn,
//! changes nothing: it was given before, or came too late. All that follows from one is in one decision.

use std::collections::BTreeMap;

use crate::center::flow::steps::StepAction;
use crate::limits;
use crate::session::decide::messages::may_write;
use crate::session::decide::{Caller, DecisionBuilder, Rank, validate};
use crate::session::event::{Actor, AfterLeave, EventKind, LeaveReason, Notice, OfferEnd};
use crate::session::input::BotAct;
use crate::session::outbound::{BOT_ACTS, BOT_TURNS};
use crate::session::{Asked, DecisionContext, Refusal, Session};
use crate::types::{Audience, PartyId, Seq, Time};

/// The result of a step whose bot gave no answer.
const FAILED: &str = "failed";

impl Session {
    /// When the bot must have answered: at once if the configuration has lost it, or it has left too much
    /// open.
    pub(crate) fn bot_due(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let bot = self.flow.as_ref().filter(|at| at.begun)?.own.as_ref()?.bot.as_ref()?;
        let known = rules.center.bots.get(&bot.name).filter(|_| bot.turns.len() <= BOT_TURNS);
        match known {
            Some(known) => (!bot.turns.is_empty()).then(|| bot.since.plus(known.answer_within)),
            None => Some(self.last_at),
        }
    }

    /// Whether a bot's response is acceptable.
    pub(crate) fn check_turn(&self, acts: &[BotAct], done: Option<&str>) -> Result<(), Refusal> {
        if acts.len() > BOT_ACTS {
            return Err(Refusal::TooLarge { field: "acts", limit: BOT_ACTS as u64 });
        }
        for act in acts {
            match act {
                BotAct::Say(text) => validate::text("say", text)?,
                BotAct::Show(text, rich) => validate::text("say", text).and_then(|()| rich.check())?,
                BotAct::Set(set) if set.keys().all(|key| may_write(Rank::Program, key)) => {
                    validate::data(&self.data, set, &[])?;
                }
                BotAct::Set(_) => return Err(Refusal::WrongNamespace),
            }
        }
        done.map_or(Ok(()), |done| validate::name("done", done, limits::NICK_CHARS))
    }

    /// Why the clock is about to fail the bot, unless the failure of the request itself reports that.
    /// `deferred` is the turn that the bot accepted with status 202.
    pub(crate) fn bot_overdue(
        &self,
        deferred: Option<Asked>,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Option<&'static str> {
        self.bot_due(rules).filter(|due| *due <= now)?;
        let bot = self.flow.as_ref()?.own.as_ref()?.bot.as_ref()?;
        if !rules.center.bots.contains_key(&bot.name) {
            return Some("the bot is no longer configured");
        }
        if bot.turns.len() > BOT_TURNS {
            return Some("too many messages are waiting for the bot");
        }
        let is_deferred = deferred == Some(Asked::Turn(bot.party, *bot.turns.front()?));
        is_deferred.then_some("the bot accepted the turn with 202 but did not respond in time")
    }

    /// The bot that talks in this step.
    pub(crate) fn own_bot(&self) -> Option<PartyId> {
        Some(self.flow.as_ref()?.own.as_ref()?.bot.as_ref()?.party)
    }
}

impl DecisionBuilder<'_> {
    /// A call or a letter has come to an end.
    pub(crate) fn hear_outside(
        &mut self,
        caller: &Caller<'_>,
        (seq, result): (Seq, &str),
        keep: &BTreeMap<String, String>,
    ) -> Result<(), Refusal> {
        if caller.rank != Rank::Program {
            return Err(Refusal::NotAllowed);
        }
        let at = self.state.flow.as_ref().filter(|at| at.begun);
        let own = at.and_then(|at| at.own.as_ref());
        if own.is_some_and(|own| own.seq == seq && !own.request.is_empty()) {
            self.keep(keep.clone());
            self.end_step(result);
        }
        Ok(())
    }

    /// The bot has answered: all of it happens, or nothing.
    pub(crate) fn hear_bot(
        &mut self,
        caller: &Caller<'_>,
        (party, seq): (PartyId, Seq),
        acts: &[BotAct],
        done: Option<&str>,
    ) -> Result<(), Refusal> {
        if caller.rank != Rank::Program {
            return Err(Refusal::NotAllowed);
        }
        let own = self.state.flow.as_ref().filter(|at| at.begun).and_then(|at| at.own.as_ref());
        let bot = own.and_then(|own| own.bot.as_ref());
        if !bot.is_some_and(|bot| bot.party == party && bot.turns.front() == Some(&seq)) {
            return Ok(());
        }
        let checked = self.state.check_turn(acts, done);
        // A refusal of what came as the answer to our request would reach nobody, and the customer would wait
        // for nothing.
        if done == Some(FAILED) || (checked.is_err() && caller.by == Actor::System) {
            self.bot_fails();
            return Ok(());
        }
        checked?;
        let by = Actor::Party(party);
        self.push(by.clone(), Audience::All, EventKind::Notice(Notice::Read(seq)));
        for act in acts {
            match act {
                BotAct::Say(text) => self.push(by.clone(), Audience::All, EventKind::said(text)),
                BotAct::Show(text, rich) => {
                    let what = EventKind::Message { text: text.clone(), rich: Some(rich.clone()) };
                    self.push(by.clone(), Audience::All, what);
                }
                BotAct::Set(set) => self.keep(set.clone()),
            }
        }
        if let Some(done) = done {
            self.end_bot(done);
        }
        Ok(())
    }

    /// A bot gives no answer.
    pub(crate) fn bot_fails(&mut self) {
        self.end_bot(FAILED);
    }

    /// The bot's part is over, and with it its step. Who waits in line stays there without it, unless the
    /// step names the result.
    fn end_bot(&mut self, result: &str) {
        let step = self.state.own_step(self.rules);
        if step.is_some_and(|step| matches!(step.verb, StepAction::Queue(_)) && !step.on.contains_key(result))
        {
            self.bot_leaves();
        } else {
            self.withdraw(OfferEnd::Withdrawn);
            self.end_step(result);
        }
    }

    /// The flow's bot goes, if one is here.
    pub(crate) fn bot_leaves(&mut self) {
        let Some(party) = self.state.own_bot() else { return };
        if self.state.find(party).is_some() {
            let what = EventKind::Left { party, reason: LeaveReason::Own, then: AfterLeave::Keep };
            self.push(Actor::Party(party), Audience::All, what);
        }
    }
}
