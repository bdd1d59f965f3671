//! Links a conversation to its contact, and holds back a flow that depends on the result.

use holdfast_base::types::{Audience, PreviousSession, Time};
use holdfast_config::center::flow::steps::{Step, StepAction};
use holdfast_config::center::flow::templates::{SPEAKS_FUNCTION, TemplateContext, is_template};
use holdfast_config::center::{Rule, ServiceText};
use jiff::Timestamp;

use crate::session::decide::custom_flow::FlowMove;
use crate::session::decide::settle::NextChange;
use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::{Actor, ContactIdentified, EventKind};
use crate::session::{DecisionContext, Phase, Rejection, Session};

const DIRECTORY_WAIT_MS_MAX: u64 = 500;

const CONTACT_VARIABLES: [&str; 4] = ["contact_id", "contact_tags", "previous", SPEAKS_FUNCTION];

const TEXTS_BEFORE_QUEUE: [ServiceText; 4] =
    [ServiceText::Greeting, ServiceText::Closed, ServiceText::Full, ServiceText::Nobody];

impl DecisionBuilder<'_> {
    /// Stores a result of the contact directory, unless it changes nothing.
    pub(crate) fn store_identification(
        &mut self,
        caller: &Caller<'_>,
        result: &ContactIdentified,
    ) -> Result<(), Rejection> {
        if caller.by != Actor::System {
            return Err(Rejection::NotAllowed);
        }
        let known = self.state.contact.identification.as_deref();
        if let Some(tags) = result.new_tags() {
            if let Some(link) = known.and_then(|known| known.with_tags(tags)) {
                self.push_system(Audience::Staff, EventKind::Identified(link));
            }
            return Ok(());
        }
        // Staff changed the link while this result was on its way.
        let newer = known.filter(|known| known.stamp > result.stamp);
        let mut link =
            ContactIdentified { covered_seq: result.covered_seq, ..newer.unwrap_or(result).clone() };
        let language = link.language.take();
        let is_awaited = self.state.pending_identification().is_some_and(|seq| seq <= link.covered_seq);
        if is_awaited || known.is_none_or(|known| known.stamp < link.stamp) {
            self.push_system(Audience::Staff, EventKind::Identified(link));
            self.store_language(language.as_deref());
            self.refresh_preference();
        }
        Ok(())
    }

    /// Lets the flow continue without the directory's result. Its next event stores the time.
    pub(in crate::session::decide) fn end_contact_wait(&mut self) {
        self.state.to_mut().last_event_at = self.now;
    }
}

impl Session {
    /// Whether the session needs a result of the directory. It must not stop before, or an erasure of the
    /// contact could miss it.
    pub(in crate::session::decide) fn awaits_directory(&self) -> bool {
        self.pending_identification().is_some()
    }

    pub(in crate::session::decide) fn contact_wait_deadline(
        &self,
        rules: &DecisionContext<'_>,
    ) -> Option<Time> {
        let until = self.link_expected_until()?;
        self.depends_on_contact(&self.next_flow_command(rules)?, rules).then_some(until)
    }

    pub(in crate::session::decide) fn waits_for_contact(
        &self,
        next: &NextChange<'_>,
        rules: &DecisionContext<'_>,
    ) -> bool {
        self.link_expected_until().is_some() && self.depends_on_contact(next, rules)
    }

    fn link_expected_until(&self) -> Option<Time> {
        if self.phase != Phase::Online {
            return None;
        }
        let (since, _) = self.pending_link()?;
        Some(since.plus(DIRECTORY_WAIT_MS_MAX)).filter(|until| self.last_event_at < *until)
    }

    /// Whether the flow has yet to start, and can still be held for the rules that read the contact.
    pub(in crate::session::decide) fn is_before_flow(&self) -> bool {
        self.flow.is_none() && self.paused_parking().is_none()
    }

    /// Whether the move enters a step of a flow that uses the contact or prefers the previous agent, or starts
    /// the flow of a service with a rule that reads the contact.
    fn depends_on_contact(&self, next: &NextChange<'_>, rules: &DecisionContext<'_>) -> bool {
        if self.is_before_flow() && rules.first_contact_rule(self.service()).is_some() {
            return true;
        }
        if let Some(position) = self.flow_position(rules) {
            let uses_contact = |step| step_uses_contact(step, rules);
            let greets = position.step_index.is_none();
            let mut greetings = rules.service.greeting.iter().flat_map(|label| label.0.values());
            return matches!(next, NextChange::CustomFlow(FlowMove::Advance))
                && (position.flow.steps.iter().any(uses_contact)
                    || greets && greetings.any(|text| is_template(text) && mentions_contact(text)));
        }
        let labels = TEXTS_BEFORE_QUEUE.iter().filter_map(|text| rules.service.text(*text));
        let mut texts = labels.flat_map(|label| label.0.values()).filter(|text| is_template(text));
        self.flow.is_none()
            && (rules.service_queue.prefer_for.is_some() || texts.any(|text| mentions_contact(text)))
    }

    /// Adds the contact's variables. They are empty for an unverified customer, so that typing another
    /// person's address reveals nothing.
    pub(in crate::session::decide) fn add_contact_variables(
        &self,
        context: &mut TemplateContext,
        rules: &DecisionContext<'_>,
    ) {
        let link = self.contact.identification.as_deref();
        let previous = link.and_then(ContactIdentified::disclosed_data).and_then(|(previous, _)| previous);
        put_link_variables(context, link.filter(|link| link.verified), previous, rules);
        context.put("contact_tags", self.contact_tags());
    }

    /// Fills in the variables of an unverified link too. Only a step's `prefer` may see them.
    pub(in crate::session::decide) fn add_unverified_variables(
        &self,
        context: &mut TemplateContext,
        rules: &DecisionContext<'_>,
    ) {
        let link = self.contact.identification.as_deref();
        put_link_variables(context, link, link.and_then(|link| link.previous.as_ref()), rules);
    }
}

impl DecisionContext<'_> {
    /// The position of the service's first rule that reads the contact. Later rules see its effects, so they
    /// wait for the directory too.
    pub(crate) fn first_contact_rule(&self, service: &str) -> Option<usize> {
        let mut all = self.center.rules.all().iter();
        all.position(|(_, rule)| {
            !rule.disabled && rule.covers(service, &self.service.unit) && self.reads_contact(rule)
        })
    }

    pub(crate) fn reads_contact(&self, rule: &Rule) -> bool {
        self.has_storage_level(7)
            && (!rule.languages.is_empty() || rule.condition.as_deref().is_some_and(mentions_contact))
    }
}

fn put_link_variables(
    context: &mut TemplateContext,
    link: Option<&ContactIdentified>,
    previous: Option<&PreviousSession>,
    rules: &DecisionContext<'_>,
) {
    context.put("contact_id", link.map(|link| link.contact_id.to_string()).unwrap_or_default());
    let fields = previous.map(|previous| {
        let nick = rules.center.agents.get(&previous.agent).map(|agent| agent.nick.clone());
        let at = Timestamp::from_second((previous.at.0 / 1_000).cast_signed()).map(|at| at.to_string());
        [
            ("agent", previous.agent.0.clone()),
            ("nick", nick.unwrap_or_default()),
            ("at", at.unwrap_or_default()),
        ]
    });
    context.put_map("previous", fields.into_iter().flatten().map(|(name, value)| (name.to_owned(), value)));
}

fn step_uses_contact(step: &Step, rules: &DecisionContext<'_>) -> bool {
    let prefers_previous = matches!(&step.verb, StepAction::Queue(step)
        if step.prefer_for.or_else(|| rules.center.queues.get(&step.queue)?.prefer_for).is_some());
    prefers_previous
        || matches!(&step.verb, StepAction::Set(set) if set.of_contact)
        || step.templates().any(|source| mentions_contact(source))
}

/// This also matches plain text, which only costs a short wait.
fn mentions_contact(source: &str) -> bool {
    CONTACT_VARIABLES.iter().any(|name| source.contains(name))
}
