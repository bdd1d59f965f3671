//! Applies flow steps, and tracks the turns of a flow's bot.

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::types::{Audience, PartyId, Seq, Time};

use crate::session::event::{Actor, Event, StepState};
use crate::session::outbound::BOT_TURNS;
use crate::session::{BotState, CustomStep, FlowState, Phase, Present, Session};

impl Session {
    pub(super) fn apply_step(&mut self, event: &Event, step: &str, state: &StepState) {
        let nick = self.customer_nick().to_owned();
        let before = self.flow.take();
        let sent_at = before.as_ref().map_or(Time(0), |at| at.sent_at);
        let own = match state {
            StepState::Begun => None,
            StepState::Entered(entered) => {
                self.idle.alert_after = entered.idle_alert_after.or(self.idle.alert_after);
                self.idle.close_after = entered.idle_close_after.or(self.idle.close_after);
                if entered.prefer.is_some() {
                    self.line.prefer.clone_from(&entered.prefer);
                }
                let flow = entered.flow.clone();
                let seq = event.seq;
                let request = entered.request.clone();
                let bot = entered.bot.clone().map(|name| BotState {
                    name,
                    party: PartyId(self.next_party),
                    turns: VecDeque::from([Seq(event.seq.0.saturating_add(1))]),
                    since: event.at,
                });
                Some(Box::new(CustomStep {
                    flow,
                    seq,
                    since: event.at,
                    result: before.and_then(|at| at.own).map(|own| own.result).unwrap_or_default(),
                    nick,
                    request,
                    bot,
                    repeats: 0,
                }))
            }
            StepState::Done(result) => before.and_then(|at| at.own).map(|own| {
                // Time spent waiting for a follow-up agent does not count against the later steps.
                if self.phase == Phase::Offline && self.line.waiting {
                    self.last_talk = event.at;
                }
                // Leaving the step also leaves its queue.
                self.line.waiting = false;
                self.line.changed = event.seq;
                Box::new(CustomStep { result: result.clone(), bot: None, request: BTreeMap::new(), ..*own })
            }),
        };
        let begun = !matches!(state, StepState::Done(_));
        self.flow = Some(FlowState { step: step.to_owned(), begun, has_sent: false, sent_at, own });
    }

    /// The current step's bot.
    pub(super) fn bot(&mut self) -> Option<&mut BotState> {
        self.flow.as_mut()?.own.as_mut()?.bot.as_mut()
    }

    /// Each public message or file of a person is a turn for the bot.
    pub(super) fn queue_bot_turn(&mut self, event: &Event) {
        let Actor::Party(party) = event.by else { return };
        let is_person = self.find(party).is_some_and(Present::is_person);
        if let Some(bot) = self.bot().filter(|_| is_person && event.audience == Audience::All) {
            if bot.turns.is_empty() {
                bot.since = event.at;
            }
            // One turn above the limit marks the bot as failed.
            if bot.turns.len() <= BOT_TURNS {
                bot.turns.push_back(event.seq);
            }
        }
    }
}
