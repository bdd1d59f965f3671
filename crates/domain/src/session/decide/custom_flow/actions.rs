//! What each kind of step does when the flow enters it.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Audience, Role};
use holdfast_config::center::ServiceText;
use holdfast_config::center::flow::steps::{Call, Mail, QueueStep, Say, Set, Step, StepAction};
use holdfast_config::flow::Command;
use holdfast_text::email::find_address;

use super::FlowPosition;
use crate::session::Phase;
use crate::session::decide::{DecisionBuilder, validate};
use crate::session::event::{Actor, CloseReason, EventKind, Notice, StepEntry, TagChange, TagScope};
use crate::session::outbound::{self, DATA_KEY_PREFIX};

impl<'a> DecisionBuilder<'a> {
    pub(super) fn enter_step(&mut self, position: FlowPosition<'a>, step_index: usize) {
        let step: &'a Step = &position.flow.steps[step_index];
        let mut entered = StepEntry::default();
        match &step.verb {
            StepAction::Set(set) => {
                entered.idle_alert_after_ms = set.values.idle_alert_after;
                entered.idle_close_after_ms = set.values.idle_close_after;
            }
            StepAction::Queue(queue_step) => {
                entered.preferred_agent = self.preferred_agent(&step.name, queue_step);
                entered.bot.clone_from(&queue_step.bot);
            }
            StepAction::Bot(bot) => entered.bot = Some(bot.clone()),
            StepAction::Call(call) => entered.outbound_request = self.build_call_request(&step.name, call),
            StepAction::Mail(mail) => entered.outbound_request = self.build_email_request(&step.name, mail),
            StepAction::Pass
            | StepAction::Say(_)
            | StepAction::Ask(_)
            | StepAction::Wait(_)
            | StepAction::Close(_) => {}
        }
        let bot = entered.bot.clone();
        self.push_entered(position, step_index, entered);
        if let Some(bot) = bot {
            self.join_bot(&bot);
        }
        match &step.verb {
            StepAction::Pass
            | StepAction::Wait(_)
            | StepAction::Bot(_)
            | StepAction::Call(_)
            | StepAction::Mail(_) => {}
            StepAction::Say(say) => self.send_step_message(say),
            StepAction::Set(set) => self.run_set_step(set),
            StepAction::Ask(_)
                if self.state.phase == Phase::Offline && self.state.surveyed_party().is_none() => {}
            StepAction::Ask(ask) => self.send_question(ask, false),
            StepAction::Queue(_) if self.state.phase == Phase::Offline => {}
            StepAction::Queue(queue_step) => self.enter_queue(queue_step),
            StepAction::Close(closing) => {
                let text = self.render_message(closing);
                self.send_as_flow(&text);
                self.push_system(
                    Audience::All,
                    EventKind::Closed { reason: CloseReason::Flow, verdict: None },
                );
            }
        }
    }

    fn join_bot(&mut self, bot: &str) {
        let nick = self
            .rules
            .center
            .bot(bot, self.rules.service)
            .map_or_else(|| bot.to_owned(), |bot| bot.nick.clone());
        let party = self.new_party(Role::Bot, nick, None, Audience::All);
        let id = party.id;
        self.push_system(Audience::All, EventKind::Joined(party));
        self.announce_joined_bot(id);
    }

    fn build_call_request(&mut self, step: &str, call: &Call) -> BTreeMap<String, String> {
        let values = call
            .send
            .iter()
            .map(|(key, value)| (format!("{DATA_KEY_PREFIX}{key}"), self.render_in_step(step, value)));
        values.chain([(outbound::WEBHOOK_KEY.to_owned(), call.to.clone())]).collect()
    }

    fn build_email_request(&mut self, step: &str, mail: &Mail) -> BTreeMap<String, String> {
        let language = self.state.language().to_owned();
        let mut to = self.render_in_step(step, &mail.to);
        // A form field or a bot may have stored the address with words or punctuation around it.
        if let Some(address) = find_address(&to).filter(|_| !to.trim_end().ends_with('>')) {
            to = address;
        }
        let subject = self.render_in_step(step, mail.subject.text([language.as_str()]));
        let text = self.render_in_step(step, mail.text.text([language.as_str()]));
        [(outbound::RECIPIENT_KEY, to), ("subject", subject), ("text", text)]
            .map(|(key, is)| (key.to_owned(), is))
            .into()
    }

    fn send_step_message(&mut self, say: &Say) {
        let text = self.render_message(&say.text);
        let audience = if say.to_staff { Audience::Staff } else { Audience::All };
        if !text.trim().is_empty() && validate::check_text("text", &text).is_ok() {
            self.push_as_flow(audience, EventKind::message(text));
        }
        let url = say.url.as_ref().map(|url| Notice::Url(self.render_url(url)));
        if let Some(notice) = url.filter(|notice| validate::check_notice(notice).is_ok()) {
            self.push_as_flow(audience, EventKind::Notice(notice));
        }
    }

    fn run_set_step(&mut self, set: &Set) {
        let values = set.values.data.iter().map(|(key, value)| (key.clone(), self.render(value)));
        let values: BTreeMap<String, String> = values.collect();
        self.store_userdata(values);
        let scope = if set.of_contact { TagScope::Contact } else { TagScope::Conversation };
        let change = TagChange { scope, add: set.add_tags.clone(), remove: set.remove_tags.clone() };
        self.tag_automatically(Actor::System, &change);
        if let Some(code) = &set.values.disposition {
            let code = self.render(code);
            if validate::check_name("disposition", &code, holdfast_base::limits::NAME_CHARS).is_ok() {
                self.push_system(Audience::Staff, EventKind::Disposition { code });
            }
        }
    }

    /// Stores userdata. An empty value removes its key, and a value that does not fit is dropped.
    pub(in crate::session::decide) fn store_userdata(&mut self, values: BTreeMap<String, String>) {
        for shared in [true, false] {
            let of = |key: &str| key.starts_with("customer.") == shared;
            let data = &self.state.data;
            let set: BTreeMap<String, String> = values
                .iter()
                .filter(|(key, value)| of(key) && !value.is_empty() && data.get(*key) != Some(value))
                .map(|(key, value)| (key.clone(), value.clone()))
                .collect();
            let removed: Vec<String> = values
                .iter()
                .filter(|(key, value)| of(key) && value.is_empty() && data.contains_key(*key))
                .map(|(key, _)| key.clone())
                .collect();
            let fits = validate::check_userdata(data, &set, &removed).is_ok();
            if fits && !(set.is_empty() && removed.is_empty()) {
                let audience = if shared { Audience::All } else { Audience::Staff };
                self.push_system(audience, EventKind::UserdataChanged { set, removed });
            }
        }
    }

    fn preferred_agent(&mut self, step: &str, queue_step: &QueueStep) -> Option<AgentId> {
        let name = self.render_preference(step, queue_step.prefer.as_deref()?);
        self.rules.center.agent(name.trim()).map(|(agent, _)| agent.clone())
    }

    /// Enters the queue, unless it is full or the service is closed. A customer who has waited before is never
    /// turned away here.
    fn enter_queue(&mut self, queue_step: &QueueStep) {
        let is_new = self.state.routing.queue_entry.is_none();
        let environment = self.state.flow_environment(self.rules);
        let is_async = self.state.is_asynchronous(self.rules.service);
        if let Some(why) = self.state.required_deferral(self.rules) {
            self.defer_reply(why);
        } else if !environment.is_service_open
            && is_async
            && !self.state.was_woken_by_due_time()
            && !self.has_just_deferred()
        {
            self.promise_reply();
        } else if !environment.is_service_open && is_new && self.state.deferral().is_none() && !is_async {
            return self.run_command(Command::SendAndClose(ServiceText::Closed));
        }
        if self.state.deferral().is_some() && self.rules.center.queues.contains_key(&queue_step.queue) {
            if !self.state.needs_message_to_queue() {
                self.enqueue_for_step(queue_step);
            }
            return;
        }
        let name = self.state.routed_queue(&queue_step.queue, self.rules);
        let full = self.rules.center.queues.get(name).is_none_or(|queue| {
            self.state.routing.queue_entry.is_none()
                && !self.rules.service.asynchronous.enabled
                && self.rules.queues.length_and_staffing(name).0 >= queue.limit
        });
        if full {
            return self.end_step("full");
        }
        if environment.is_service_open && !environment.is_staffed && !self.state.was_woken_by_due_time() {
            self.send_service_text(ServiceText::Nobody);
        }
        self.enqueue_for_step(queue_step);
        // The inbox has no queue position to announce.
        if self.state.enters_inbox_at(self.rules).is_none_or(|at| at > self.now) {
            self.send_queue_announcement();
        }
    }

    pub(super) fn enqueue_for_step(&mut self, queue_step: &QueueStep) {
        let name = self.state.routed_queue(&queue_step.queue, self.rules);
        let queue_priority = self.rules.center.queues.get(name).map_or(0, |queue| queue.priority);
        let priority = self.step_priority(queue_step).unwrap_or(queue_priority);
        self.enqueue_keeping_wait(name.to_owned(), priority);
    }

    pub(in crate::session::decide) fn step_priority(&mut self, queue_step: &QueueStep) -> Option<i32> {
        self.render(queue_step.priority.as_deref()?).trim().parse().ok()
    }

    pub(in crate::session::decide) fn send_queue_announcement(&mut self) {
        let Some(step) = self.state.custom_step(self.rules).filter(|_| !self.state.is_on_email()) else {
            return;
        };
        let StepAction::Queue(queue_step) = &step.verb else { return };
        let text = self.render_message(&queue_step.announce);
        self.send_as_flow(&text);
    }

    /// Repeats the announcement. It always adds an event, even for an empty text, so that the timer advances.
    pub(in crate::session::decide) fn repeat_queue_announcement(&mut self) {
        let before = self.drafts.len();
        self.send_queue_announcement();
        if self.drafts.len() == before
            && let Some(position) = self.state.flow_position(self.rules)
            && let Some(step_index) = position.step_index
        {
            self.push_entered(position, step_index, StepEntry::default());
        }
    }
}
