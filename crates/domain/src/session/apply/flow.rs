//! Applies flow steps, and tracks the turns of a flow's bot.

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::types::{Audience, PartyId, Seq, Time};

use crate::session::event::{Actor, Event, StepState};
use crate::session::outbound::UNANSWERED_TURNS_MAX;
use crate::session::{BotState, CustomStep, FlowState, Phase, PresentParty, Session};

impl Session {
    pub(super) fn apply_step(&mut self, event: &Event, step: &str, state: &StepState) {
        let nick = self.customer_nick().to_owned();
        let before = self.flow.take();
        let sent_at = before.as_ref().map_or(Time(0), |at| at.last_sent_at);
        let custom = match state {
            StepState::BuiltInEntered => None,
            StepState::CustomEntered(entered) => {
                self.idle_times.alert_after_ms =
                    entered.idle_alert_after_ms.or(self.idle_times.alert_after_ms);
                self.idle_times.close_after_ms =
                    entered.idle_close_after_ms.or(self.idle_times.close_after_ms);
                if entered.preferred_agent.is_some() {
                    self.routing.preferred_agent.clone_from(&entered.preferred_agent);
                }
                let flow = entered.flow.clone();
                let seq = event.seq;
                let request = entered.outbound_request.clone();
                let bot = entered.bot.clone().map(|name| BotState {
                    name,
                    party: PartyId(self.next_party_id),
                    pending_turns: VecDeque::from([Seq(event.seq.0.saturating_add(1))]),
                    turn_started_at: event.at,
                });
                Some(Box::new(CustomStep {
                    flow,
                    entered_seq: seq,
                    entered_at: event.at,
                    result: before
                        .and_then(|at| at.custom_step)
                        .map(|custom| custom.result)
                        .unwrap_or_default(),
                    customer_nick: nick,
                    outbound_request: request,
                    bot,
                    repeated_messages: 0,
                }))
            }
            StepState::Done(result) => before.and_then(|at| at.custom_step).map(|custom| {
                // Time spent waiting for a follow-up agent does not count against the later steps.
                if self.phase == Phase::Offline && self.routing.is_waiting {
                    self.last_activity_at = event.at;
                }
                // Leaving the step also leaves its queue.
                self.routing.is_waiting = false;
                self.routing.changed_seq = event.seq;
                Box::new(CustomStep {
                    result: result.clone(),
                    bot: None,
                    outbound_request: BTreeMap::new(),
                    ..*custom
                })
            }),
        };
        let is_in_step = !matches!(state, StepState::Done(_));
        self.flow = Some(FlowState {
            step: step.to_owned(),
            is_in_step,
            has_sent_message: false,
            last_sent_at: sent_at,
            custom_step: custom,
        });
    }

    pub(super) fn step_bot(&mut self) -> Option<&mut BotState> {
        self.flow.as_mut()?.custom_step.as_mut()?.bot.as_mut()
    }

    pub(super) fn queue_bot_turn(&mut self, event: &Event) {
        let Actor::Party(party) = event.by else { return };
        let is_person = self.present_party(party).is_some_and(PresentParty::is_person);
        if let Some(bot) = self.step_bot().filter(|_| is_person && event.audience == Audience::All) {
            if bot.pending_turns.is_empty() {
                bot.turn_started_at = event.at;
            }
            // One turn above the limit marks the bot as failed.
            if bot.pending_turns.len() <= UNANSWERED_TURNS_MAX {
                bot.pending_turns.push_back(event.seq);
            }
        }
    }
}
