//! Does for a conversation what a shard worker does: decides inputs, applies their events, performs the
//! effects, and archives the record.

use holdfast_base::types::routing::RoutingRequest;
use holdfast_base::types::{MessageId, PreviousSession, Time};
use holdfast_config::center::Service;
use holdfast_domain::agent::AgentReceipt;
use holdfast_domain::agent::event::AgentInput;
use holdfast_domain::session::event::{Actor, ContactIdentified, DeliveryOutcome, DeliveryRecorded};
use holdfast_domain::session::input::{Act, ActRequest, Input, ReservationReply};
use holdfast_domain::session::{DecisionContext, Effect, Presence, Session};
use holdfast_domain::stored::encode_event;
use holdfast_text::masking::Masks;

use super::offers::QueuePosition;
use super::{ChatTask, Simulation, Task};
use crate::configuration::AGENT_QUEUES;
use crate::customers::Customer;
use crate::plan::SECOND;
use crate::records::OpenJournal;
use crate::script::{Script, ScriptFacts};

/// Rounds of effects after one task. Each round answers one request of the session.
const EFFECT_ROUNDS_MAX: usize = 32;
/// The probability that a call, an email or an order follows a known customer's conversation.
const ITEM_PROBABILITY: f64 = 0.08;

pub(super) struct Chat<'a> {
    pub(super) number: u64,
    pub(super) session: Session,
    pub(super) presence: Presence,
    pub(super) service: &'a Service,
    pub(super) masks: Masks,
    pub(super) journal: OpenJournal,
    pub(super) customer: Customer,
    pub(super) facts: ScriptFacts<'a>,
    /// The messaging channel and the customer's address on it.
    pub(super) channel: Option<(&'static str, String)>,
    pub(super) script: Script,
    /// Counts scripts, so that a step of a replaced one is ignored.
    pub(super) script_number: u32,
    /// The start of the current wait for an agent, which declined and missed offers do not interrupt.
    pub(super) waiting_since: Option<Time>,
    pub(super) queue_position: Option<QueuePosition>,
    /// Whether the customer has closed the page without leaving.
    pub(super) has_vanished: bool,
    pub(super) wake_at: Option<Time>,
}

impl<'a> Simulation<'a> {
    /// Changes a conversation, unless it has ended, and performs the resulting effects.
    pub(super) fn with_chat(&mut self, number: u64, change: impl FnOnce(&mut Self, &mut Chat<'a>)) {
        let Some(mut chat) = self.chats.remove(&number) else { return };
        let before = (chat.session.seq(), chat.has_vanished, chat.wake_at);
        change(self, &mut chat);
        if before == (chat.session.seq(), chat.has_vanished, chat.wake_at) {
            self.chats.insert(number, chat);
        } else {
            self.run_effects(chat);
        }
    }

    /// Performs the conversation's effects, and then archives it or schedules its next wake-up.
    pub(super) fn run_effects(&mut self, mut chat: Box<Chat<'a>>) {
        let mut effects = Vec::new();
        for _ in 0..EFFECT_ROUNDS_MAX {
            effects = chat.session.effects().into_iter().map(|effect| effect.effect).collect();
            if !self.answer_request(&mut chat, &effects) {
                break;
            }
        }
        let request = effects.iter().find_map(|effect| match effect {
            Effect::FindAgent(request) => Some(&**request),
            _ => None,
        });
        self.update_queue_position(&mut chat, request);
        if effects.contains(&Effect::Archive) {
            return self.archive(*chat);
        }
        let due = chat.session.next_wake(&chat.presence, &self.decision_context(chat.service, &chat.masks));
        let due = due.map(|due| if due > self.now { due } else { self.now.plus(SECOND) });
        if let Some(due) = due.filter(|due| chat.wake_at.is_none_or(|wake| *due < wake)) {
            chat.wake_at = Some(due);
            self.schedule(due, Task::Chat(chat.number, ChatTask::Wake));
        }
        self.chats.insert(chat.number, chat);
    }

    /// Answers as the contact directory, the channel or an agent's journal. Returns whether one was asked.
    fn answer_request(&mut self, chat: &mut Chat<'a>, effects: &[Effect]) -> bool {
        if let Some(covers) = chat.session.pending_identification() {
            let conversation = chat.session.identify_request(self.center).conversation;
            let identified =
                match self.customers.identify(&mut chat.customer, &conversation, &mut self.pending_rows) {
                    Some(result) => ContactIdentified::new(result, covers),
                    None => ContactIdentified::unlinked(conversation.session, covers),
                };
            self.act(chat, Actor::System, Act::Identified(identified.into()));
            return true;
        }
        if let Some(next) = chat.session.next_send() {
            let act = Act::RecordDelivery(DeliveryRecorded::new(
                next.target,
                next.message_seq,
                DeliveryOutcome::Sent,
            ));
            let request =
                ActRequest { by: Actor::System, id: MessageId(String::new()), known_seq: None, act };
            self.apply_session_input(chat, &Input::Request(request));
            return true;
        }
        let command = effects.iter().find_map(|effect| match *effect {
            Effect::ReservationCommand {
                ref agent,
                reservation,
                command: reservation_command,
                is_offer_missed: missed,
            } => Some((
                self.agent_index(agent)?,
                AgentInput::SessionCommand { reservation, command: reservation_command, missed },
            )),
            _ => None,
        });
        let Some((agent, command)) = command else { return false };
        if let Some(AgentReceipt::SessionResponse(answer)) = self.apply_agent_input(agent, &command) {
            self.apply_session_input(chat, &Input::Agent(answer));
        }
        true
    }

    fn update_queue_position(&mut self, chat: &mut Chat<'a>, request: Option<&RoutingRequest>) {
        let position = request.and_then(|request| {
            let queue = AGENT_QUEUES.into_iter().find(|queue| *queue == request.queue)?;
            Some(QueuePosition {
                is_on_channel: chat.channel.is_some(),
                since: request.waiting_since,
                chat: chat.number,
                queue,
            })
        });
        if position == chat.queue_position {
            return;
        }
        if let Some(former) = std::mem::replace(&mut chat.queue_position, position) {
            self.waiting.remove(&former);
        }
        self.waiting.extend(position);
        if position.is_some() && chat.waiting_since.is_none() {
            self.start_waiting(chat);
        }
    }

    fn archive(&mut self, chat: Chat<'a>) {
        let Chat { session, journal: mut record, mut customer, facts, .. } = chat;
        record.archive_session(&session, &self.hasher, &mut self.pending_rows);
        self.finished_count += 1;
        if let Some(agent) = session.head().last_agent {
            customer.previous =
                Some(PreviousSession { session: session.id(), agent, at: session.created_at() });
        }
        if self.random.chance(ITEM_PROBABILITY) {
            let (random, out) = (&mut self.random, &mut self.pending_rows);
            self.customers.add_item(&mut customer, facts.english, &facts.values, self.now, random, out);
        }
        self.customers.remember(customer, &mut self.random);
    }

    pub(super) fn act(&mut self, chat: &mut Chat<'a>, by: Actor, act: Act) {
        let id = self.new_message_id();
        self.apply_session_input(chat, &Input::Request(ActRequest { by, id, known_seq: None, act }));
    }

    /// Decides and applies an input, and returns the reply to an agent's journal.
    pub(super) fn apply_session_input(
        &mut self,
        chat: &mut Chat<'a>,
        input: &Input,
    ) -> Option<ReservationReply> {
        let context = self.decision_context(chat.service, &chat.masks);
        let Ok(decision) = chat.session.decide(&mut chat.presence, input, &context, self.now) else {
            self.rejected_count += 1;
            return None;
        };
        for draft in decision.drafts {
            let event = draft.into_event(chat.session.seq().next(), self.now);
            chat.session.apply(&event);
            let mut body = Vec::with_capacity(192);
            encode_event(&event, &mut body);
            chat.journal.push(event.seq, body);
        }
        decision.reservation_reply
    }

    fn decision_context<'c>(&self, service: &'c Service, masks: &'c Masks) -> DecisionContext<'c>
    where
        'a: 'c,
    {
        DecisionContext {
            service,
            service_queue: &self.center.queues[&service.queue],
            is_service_open: self.is_open_at(self.now),
            hours_ended_at: Time(0),
            restored_at: None,
            is_staffed: true,
            others_waiting: 0,
            center: self.center,
            queues: &(),
            masks,
        }
    }
}
