//! What customers, agents and the bot do in a conversation.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Audience, JournalId, PartyId, ReservationId, SessionId};
use holdfast_domain::session::event::{
    Actor, AfterLeave, ChannelEvent, ChannelEventKind, ChannelMessage, ChannelOrigin, Pull, SessionInit,
    TagChange, TransferTo,
};
use holdfast_domain::session::input::{Act, BotAct, Input};
use holdfast_domain::session::{Effect, OutboundId, Phase, Presence, Session};

use super::sessions::Chat;
use super::{ChatTask, Simulation, Task};
use crate::SAMPLE_KEY;
use crate::plan::{MINUTE, SECOND};
use crate::records::OpenJournal;
use crate::script::{Action, Script, ScriptFacts};
use crate::text::PhraseValues;

/// The customer always joins first.
const CUSTOMER_PARTY: PartyId = PartyId(1);
const MESSAGING_SHARE: f64 = 0.18;
/// Customers write on a channel only if the center is open this much later. A few waits through the night
/// would dominate every average in clock time.
const OPEN_LOOKAHEAD_MS: u64 = 25 * MINUTE;
/// Channels with their relative frequency. They are not configured, so nothing is ever sent to a provider.
const CHANNEL_WEIGHTS: [(&str, u64); 4] = [("whatsapp", 4), ("email", 3), ("telegram", 1), ("sms", 2)];
/// The probability that a customer with a question about billing or a subscription chooses no topic.
const NO_TOPIC_PROBABILITY: f64 = 0.22;

/// The assigned agent, or the assignee in the inbox.
fn handling_agent(session: &Session) -> Option<&AgentId> {
    session.assignment().map(|(agent, _)| agent).or_else(|| session.inbox()?.assignee.as_ref())
}

impl<'a> Simulation<'a> {
    pub(super) fn arrive(&mut self) {
        let (mut chat, service) = self.new_chat();
        let nick =
            chat.customer.attributes.get("name").map_or(chat.customer.first_name, String::as_str).to_owned();
        let mut init = Box::new(SessionInit {
            service: service.to_owned(),
            unit: chat.service.unit.clone(),
            config_version: self.center.version,
            contact_attributes: chat.customer.attributes.clone(),
            signed_subject: None,
            creator: Actor::System,
            data: BTreeMap::from([("customer.language".to_owned(), chat.facts.language.code.to_owned())]),
            reopened: None,
            channel: None,
            has_excerpt: false,
        });
        let label = BTreeMap::from([(SAMPLE_KEY.to_owned(), "yes".to_owned())]);
        let question = chat.facts.first_message(&mut self.random);
        if let Some(event) = self.channel_event(&chat, &question) {
            let name = event.channel.clone();
            let address = event.reply_address.clone();
            init.channel = Some(Box::new(ChannelOrigin { name, address, ..ChannelOrigin::default() }));
            let event = ChannelEvent { init: Some(init), nick: Some(nick), ..event };
            self.act(&mut chat, Actor::System, Act::ReceiveChannelEvent(Box::new(event)));
            // Here the customer creates the conversation, and may not set `system` keys.
            self.act(&mut chat, Actor::System, Act::ChangeUserdata { set: label, remove: Vec::new() });
            if service == "care" {
                let pause = self.random.delay_ms(1_800.0, 0.9);
                self.schedule_after(pause, Task::Chat(chat.number, ChatTask::TakeFromInbox));
            }
        } else {
            init.data.extend(label);
            let team = chat.facts.topic.queue;
            let has_topic = team != service && !self.random.chance(NO_TOPIC_PROBABILITY);
            init.data.extend(has_topic.then(|| ("customer.topic".to_owned(), team.to_owned())));
            let has_bot = service == "support" && !has_topic;
            let text = (!has_bot).then_some(question);
            self.act(
                &mut chat,
                Actor::System,
                Act::Create { init, customer_nick: Some(nick), first_message: text },
            );
            chat.presence.on_connected(CUSTOMER_PARTY, self.now);
            if has_bot {
                let script = chat.facts.with_bot(&mut self.random);
                self.start_script(&mut chat, script);
            }
        }
        self.run_effects(chat);
    }

    /// A conversation before its first event, and the name of its service.
    fn new_chat(&mut self) -> (Box<Chat<'a>>, &'static str) {
        let is_answerable = self.is_open_at(self.now.plus(OPEN_LOOKAHEAD_MS));
        let languages = self.languages;
        let random = &mut self.random;
        let customer = self.customers.next_customer(languages, random);
        let language = &languages[customer.language_index];
        let topic = *random.weighted(&language.topics, |topic| topic.weight);
        let is_on_channel = is_answerable && random.chance(MESSAGING_SHARE);
        let channel = is_on_channel.then(|| random.weighted(&CHANNEL_WEIGHTS, |channel| channel.1).0);
        let name = if is_on_channel { "care" } else { topic.service };
        let values = PhraseValues::new(language, customer.first_name, random);
        let mut entropy = [0; 10];
        entropy.copy_from_slice(&random.bits().to_be_bytes()[..10]);
        let id = SessionId(
            uuid::Builder::from_unix_timestamp_millis(self.now.0, &entropy).into_uuid().into_bytes(),
        );
        let service = &self.center.services[name];
        let chat = Chat {
            number: self.finished_count + self.chats.len() as u64,
            session: Session::new(id),
            presence: Presence::starting_at(self.now),
            service,
            masks: self.center.masks_of(service),
            journal: OpenJournal::new(JournalId::Session(id)),
            facts: ScriptFacts {
                language,
                english: &languages[0],
                topic,
                values,
                is_on_channel,
                is_vip: customer.is_vip,
            },
            channel: channel.map(|channel| (channel, format!("sample-{}", customer.number))),
            customer,
            script: Script::new(),
            script_number: 0,
            waiting_since: None,
            queue_position: None,
            has_vanished: false,
            wake_at: None,
        };
        (Box::new(chat), name)
    }

    /// The customer's message as a provider would report it; `None` in a web chat.
    fn channel_event(&mut self, chat: &Chat<'a>, text: &str) -> Option<ChannelEvent> {
        let (channel, address) = chat.channel.as_ref()?;
        let kind =
            ChannelEventKind::Message(ChannelMessage { text: text.to_owned(), ..ChannelMessage::default() });
        let provider_id = self.new_message_id().0;
        Some(ChannelEvent { reply_address: address.clone(), provider_id, ..ChannelEvent::new(channel, kind) })
    }

    /// Customers on messaging channels never give up.
    pub(super) fn start_waiting(&mut self, chat: &mut Chat<'a>) {
        chat.waiting_since = Some(self.now);
        let patience = match self.random.number(0..100) {
            _ if chat.channel.is_some() => return,
            0 => self.random.number(SECOND..5 * SECOND),
            1..12 => self.random.delay_ms(30.0, 0.6),
            _ => self.random.delay_ms(220.0, 0.7),
        };
        self.schedule_after(patience, Task::Chat(chat.number, ChatTask::GiveUp(self.now)));
    }

    pub(super) fn run_chat_task(&mut self, chat: &mut Chat<'a>, task: ChatTask) {
        let offer = chat.session.current_offer().map(|(agent, reservation, _)| (agent.clone(), reservation));
        let offer_of = |wanted: ReservationId| offer.filter(|(_, reservation)| *reservation == wanted);
        match task {
            ChatTask::Wake if chat.wake_at == Some(self.now) => {
                chat.wake_at = None;
                self.apply_session_input(chat, &Input::Clock);
            }
            ChatTask::Continue(number) if number == chat.script_number => {
                if let Some((_, action)) = chat.script.pop_front() {
                    self.perform(chat, action);
                    self.schedule_next_action(chat);
                }
            }
            ChatTask::GiveUp(since) if chat.waiting_since == Some(since) => {
                if self.random.chance(0.8) {
                    self.perform(chat, Action::CustomerLeaves);
                } else {
                    chat.has_vanished = true;
                    chat.presence.on_disconnected(CUSTOMER_PARTY, self.now);
                }
            }
            ChatTask::Accept(reservation) => {
                if let Some((agent, _)) = offer_of(reservation) {
                    self.act(chat, Actor::Staff(agent), Act::Accept { reservation });
                    self.start_serving(chat);
                }
            }
            ChatTask::Decline(reservation) => {
                if let Some((agent, _)) = offer_of(reservation) {
                    self.act(chat, Actor::Staff(agent), Act::Decline { reservation });
                }
            }
            ChatTask::TakeFromInbox => self.take_from_inbox(chat),
            ChatTask::Wake | ChatTask::Continue(_) | ChatTask::GiveUp(_) => {}
        }
    }

    fn take_from_inbox(&mut self, chat: &mut Chat<'a>) {
        let ready: Vec<_> =
            self.agents.iter().filter(|agent| agent.day.readiness().0).map(|agent| agent.id).collect();
        if ready.is_empty() {
            self.schedule_after(20 * MINUTE, Task::Chat(chat.number, ChatTask::TakeFromInbox));
        } else if chat.session.inbox().is_some() {
            let agent = ready[self.random.index(ready.len())].clone();
            self.act(chat, Actor::Staff(agent), Act::Pull(Pull::default()));
            self.start_serving(chat);
        }
    }

    fn start_serving(&mut self, chat: &mut Chat<'a>) {
        let Some(agent) = handling_agent(&chat.session).and_then(|agent| self.agent_index(agent)) else {
            return;
        };
        let agent = &self.agents[agent];
        if let Some(party) = chat.session.party_of(agent.id) {
            chat.presence.on_connected(party, self.now);
        }
        chat.facts.values.set_agent(&agent.settings.nick);
        let waited = chat.waiting_since.take().map_or(0, |since| self.now.since(since));
        let story = &chat.facts;
        let random = &mut self.random;
        let script = if chat.has_vanished {
            story.without_customer(agent.habits, random)
        } else if chat.channel.is_none() && chat.session.last_queue() != Some(story.topic.queue) {
            story.with_transfer(agent.habits, random)
        } else {
            story.with_agent(agent.habits, waited, random)
        };
        self.start_script(chat, script);
    }

    fn start_script(&mut self, chat: &mut Chat<'a>, script: Script) {
        (chat.script, chat.script_number) = (script, chat.script_number + 1);
        self.schedule_next_action(chat);
    }

    fn schedule_next_action(&mut self, chat: &Chat<'a>) {
        if let Some((pause, _)) = chat.script.front() {
            self.schedule_after(*pause, Task::Chat(chat.number, ChatTask::Continue(chat.script_number)));
        }
    }

    /// A timer may have closed the chat or ended the assignment, so an action that no longer fits is skipped.
    fn perform(&mut self, chat: &mut Chat<'a>, action: Action) {
        let is_online = chat.session.phase() == Phase::Online;
        let agent = handling_agent(&chat.session).cloned().map(Actor::Staff);
        let (by, act) = match action {
            Action::Rate(score) if chat.session.is_asking(self.center) => {
                return self.send_as_customer(chat, &score.to_string());
            }
            Action::Conclude { disposition, note } => {
                (agent, Act::Conclude { disposition: Some(disposition.to_owned()), note })
            }
            Action::Rate(_) => return,
            _ if !is_online => return,
            Action::Customer(text) => return self.send_as_customer(chat, &text),
            Action::Agent(text) => (agent, Act::message(text, Audience::All)),
            Action::Tag(add) => (agent, Act::ChangeTags(TagChange { add, ..TagChange::default() })),
            Action::Transfer(queue) => (agent, Act::Transfer { target: TransferTo::Queue(queue.to_owned()) }),
            Action::AgentCloses if chat.session.inbox().is_some() => (
                agent,
                Act::Conclude { disposition: Some(chat.facts.topic.disposition.to_owned()), note: None },
            ),
            Action::AgentCloses => (agent, Act::Close),
            Action::CustomerLeaves => {
                (Some(Actor::Party(CUSTOMER_PARTY)), Act::Leave { then: AfterLeave::Close })
            }
            Action::Bot(text, result) => {
                let Some((party, seq)) =
                    chat.session.effects().iter().find_map(|effect| match effect.effect {
                        Effect::Outbound(OutboundId::Turn(party, seq)) => Some((party, seq)),
                        _ => None,
                    })
                else {
                    return;
                };
                let acts = text.into_iter().map(BotAct::SendText).collect();
                let done = result.map(str::to_owned);
                (Some(Actor::System), Act::BotTurn { party, seq, acts, step_result: done })
            }
        };
        if let Some(by) = by {
            self.act(chat, by, act);
        }
    }

    fn send_as_customer(&mut self, chat: &mut Chat<'a>, text: &str) {
        match self.channel_event(chat, text) {
            Some(event) => self.act(chat, Actor::System, Act::ReceiveChannelEvent(Box::new(event))),
            None => self.act(chat, Actor::Party(CUSTOMER_PARTY), Act::message(text, Audience::All)),
        }
    }

    /// Ends a conversation that is still open at the end of the history.
    pub(super) fn force_close(&mut self, chat: &mut Chat<'a>) {
        self.start_script(chat, Script::new());
        if handling_agent(&chat.session).is_some() {
            self.perform(chat, Action::Conclude { disposition: "escalated", note: None });
        } else if chat.session.phase() == Phase::Online {
            self.act(chat, Actor::System, Act::Close);
        }
    }
}
