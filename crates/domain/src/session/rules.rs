//! Which rules an event triggers, and whether their conditions hold. Decisions and the backtest share this;
//! `decide/inbox/automation.rs` has the effects.

use std::collections::BTreeSet;

use holdfast_base::types::{Audience, SessionId, Time};
use holdfast_config::center::templates::{FuelBudget, TemplateContext, TemplateError, first_name};
use holdfast_config::center::{AssigneeCondition, Center, Rule, SenderKind, Trigger};
use holdfast_text::language;
use holdfast_text::masking::Masks;

use crate::contact::ChannelAddress;
use crate::session::event::{Actor, Event, EventKind, InboxReason, TAGS_MAX};
use crate::session::state::messaging::inbound::DEFAULT_NICK;
use crate::session::{DecisionContext, Phase, Session, email};

impl Session {
    /// What an event triggers in this state. A conversation that staff bring into the inbox is theirs already.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events trigger only as a customer's message")]
    pub(super) fn event_trigger(&self, by: &Actor, audience: Audience, kind: &EventKind) -> Option<Trigger> {
        let trigger = match kind {
            EventKind::InboxChanged(changed) if *by == Actor::System => match changed.reason {
                InboxReason::Entered => Trigger::EnteredInbox,
                InboxReason::Unattended => Trigger::Unattended,
                _ => return None,
            },
            EventKind::ReplyDeadlineMissed(_) if self.inbox().is_some() => Trigger::Overdue,
            EventKind::Reaction(_) => return None,
            _ if audience == Audience::All && self.is_customer_request(by, kind) => Trigger::Message,
            _ => return None,
        };
        (self.phase == Phase::Online).then_some(trigger)
    }

    /// The positions of the rules whose trigger and `words` fit an event.
    pub(super) fn candidate_rules(&self, center: &Center, trigger: Trigger, kind: &EventKind) -> Vec<usize> {
        let subject = self.data.get(email::SUBJECT_KEY).map(String::as_str);
        let is_email = kind.meta().is_some_and(|meta| meta.is_email());
        let texts = kind.main_text().map(|text| if is_email { around_signature(text) } else { [text, ""] });
        center.rules.candidates(trigger, texts.into_iter().flatten().chain(subject))
    }

    /// Whether a rule's conditions hold, apart from `words` and `if`.
    pub(super) fn meets_basic_conditions(&self, rule: &Rule) -> bool {
        let has_any = |tags: &[String]| tags.iter().any(|tag| self.tags.names.contains(tag));
        let origin = self.channel();
        let sender = origin.filter(|_| self.is_on_email()).map(|it| ChannelAddress::split_email(&it.address));
        let is_verified = match sender {
            Some((_, is_verified)) => is_verified,
            None => self.init.as_ref().is_some_and(|init| init.signed_subject.is_some()),
        };
        let relays = self.data.get(email::SENT_BY_KEY).map_or("", String::as_str);
        let is_from = |pattern: &String| {
            sender.is_some_and(|(address, _)| {
                email::split_addresses(relays).chain([address]).any(|it| is_sent_from(it, pattern))
            })
        };
        let is_assigned = self.inbox_assignee().is_some();
        rule.covers(self.service(), self.unit())
            && (rule.from.is_empty() || rule.from.iter().any(is_from))
            && (is_verified || !rule.verified)
            && (rule.channels.is_empty() || origin.is_some_and(|it| rule.channels.contains(&it.name)))
            && (rule.languages.is_empty()
                || rule.languages.iter().any(|it| language::matches(self.language(), it)))
            && (rule.has_tags.is_empty() || has_any(&rule.has_tags))
            && !has_any(&rule.lacks_tags)
            && rule.assignment
                != if is_assigned { AssigneeCondition::Unassigned } else { AssigneeCondition::Assigned }
            && rule.sender != if self.is_machine_mail() { SenderKind::Person } else { SenderKind::Machine }
    }

    /// Whether all conditions of a candidate hold.
    pub(super) fn matches_rule(
        &self,
        rule: &Rule,
        rules: &DecisionContext<'_>,
        now: Time,
        budget: &mut FuelBudget,
    ) -> Result<bool, TemplateError> {
        match &rule.condition {
            _ if !self.meets_basic_conditions(rule) => Ok(false),
            Some(condition) => self.rule_context(rules, now).evaluate_within(condition, budget),
            None => Ok(true),
        }
    }

    /// The variables of a rule's templates. None has the text of a message.
    pub(super) fn rule_context(&self, rules: &DecisionContext<'_>, now: Time) -> TemplateContext {
        let mut context = self.template_context(rules, now);
        context.put("channel", self.channel().map_or("", |origin| origin.name.as_str()));
        context.put("assignee", self.inbox_assignee().map_or("", |agent| agent.0.as_str()));
        context.put("bulk", self.is_machine_mail());
        let nick = Some(self.customer_nick()).filter(|nick| !matches!(*nick, "" | DEFAULT_NICK));
        let name = nick.or_else(|| self.init.as_ref()?.contact_attributes.get("name").map(String::as_str));
        context.put("nick", nick.unwrap_or_default());
        context.put("first_name", name.and_then(first_name).unwrap_or_default());
        context
    }
}

/// The text above a signature's delimiter, and a postscript below it. Such a signature is not folded if it reads
/// like a sentence. People also separate paragraphs with two hyphens, so without the space a name must follow.
fn around_signature(text: &str) -> [&str; 2] {
    let is_name = |line: &str| {
        let mut words = line.split_whitespace();
        (1..=4).contains(&words.clone().count()) && words.all(|word| word.starts_with(char::is_uppercase))
    };
    let signed = text.match_indices("\n--").find(|(at, _)| match text[at + 3..].split_once('\n') {
        Some(("", below)) => below.lines().next().is_some_and(is_name),
        other => matches!(other, Some((" ", _))),
    });
    let (above, below) = text.split_at(signed.map_or(text.len(), |(at, _)| at));
    let postscript =
        ["\nPS", "\nP.S", "\nP. S", "\nps", "\np.s"].iter().filter_map(|it| below.find(it)).min();
    [above, postscript.map_or("", |at| &below[at..])]
}

/// `pattern` is an address or a domain in lower case.
fn is_sent_from(address: &str, pattern: &str) -> bool {
    let address = address.to_lowercase();
    let Some(rest) = address.strip_suffix(pattern) else { return false };
    if pattern.contains('@') { rest.is_empty() } else { rest.ends_with(['@', '.']) }
}

/// Finds the rules that would have matched a stored conversation. Its events stay as they were recorded, so
/// only the tags and userdata of a rule reach later ones.
#[derive(Debug)]
pub struct RuleReplay {
    session: Session,
    matched: Vec<usize>,
    /// The candidates that wait for the contact.
    deferred_rules: BTreeSet<usize>,
}

impl RuleReplay {
    /// Starts before the first event.
    #[must_use]
    pub fn new(id: SessionId) -> Self {
        Self { session: Session::new(id), matched: Vec::new(), deferred_rules: BTreeSet::new() }
    }

    /// The positions of the rules that have matched so far, including disabled ones.
    #[must_use]
    pub fn matched_rules(&self) -> &[usize] {
        &self.matched
    }

    /// Takes the next event. No rule matches in a service that `center` lacks.
    pub fn apply(&mut self, center: &Center, event: &Event) {
        self.session.apply(event);
        let positions = match self.session.event_trigger(&event.by, event.audience, &event.kind) {
            Some(trigger) => self.session.candidate_rules(center, trigger, &event.kind),
            None if matches!(event.kind, EventKind::Identified(_)) => {
                std::mem::take(&mut self.deferred_rules).into_iter().collect()
            }
            None => return,
        };
        let Some(service) = center.services.get(self.session.service()) else { return };
        let Some(queue) = center.queues.get(&service.queue) else { return };
        let masks = Masks::default();
        let rules = DecisionContext {
            service,
            service_queue: queue,
            is_service_open: true,
            hours_ended_at: Time(0),
            restored_at: None,
            is_staffed: true,
            others_waiting: 0,
            center,
            queues: &(),
            masks: &masks,
        };
        let mut budget = FuelBudget::default();
        let first = rules.first_contact_rule(self.session.service()).unwrap_or(usize::MAX);
        for position in positions {
            let (_, rule) = &center.rules.all()[position];
            if self.session.pending_link().is_some() && (position >= first || rules.reads_contact(rule)) {
                self.deferred_rules.insert(position);
                continue;
            }
            if self.session.matches_rule(rule, &rules, event.at, &mut budget) != Ok(true) {
                continue;
            }
            if !self.matched.contains(&position) {
                self.matched.push(position);
            }
            if !rule.disabled {
                self.apply_tags_and_userdata(rule, &rules, event.at, &mut budget);
            }
        }
    }

    fn apply_tags_and_userdata(
        &mut self,
        rule: &Rule,
        rules: &DecisionContext<'_>,
        now: Time,
        budget: &mut FuelBudget,
    ) {
        let session = &mut self.session;
        session.tags.names.retain(|tag| !rule.remove_tags.contains(tag));
        for tag in &rule.add_tags {
            let is_allowed = rules.center.tags.get(tag).is_some_and(|known| known.is_for(session.unit()));
            if is_allowed && !session.tags.names.contains(tag) && session.tags.names.len() < TAGS_MAX {
                session.tags.names.push(tag.clone());
            }
        }
        if rule.set.is_empty() {
            return;
        }
        let context = session.rule_context(rules, now);
        for (key, template) in &rule.set {
            match context.render_within(template, budget) {
                Ok(value) if value.is_empty() => drop(session.data.remove(key)),
                Ok(value) => drop(session.data.insert(key.clone(), value)),
                Err(_) => {}
            }
        }
    }
}
