//! Finds the customer's language, and the queue that a rule chooses for it. The results are events, so replay
//! never detects.

use holdfast_base::types::{AgentId, Audience};
use holdfast_config::center::Rule;
use holdfast_config::center::flow::steps::StepAction;
use holdfast_config::center::templates::{FuelBudget, SPEAKS_FUNCTION, literal_arguments, names_read};
use holdfast_text::{date, language};

use crate::session::decide::DecisionBuilder;
use crate::session::email::SUBJECT_KEY;
use crate::session::event::{Actor, EventKind, InboxReason, MessageMeta, TransferTo};
use crate::session::language::{CHOSEN_KEY, DETECTED_KEY, GUESS_KEY, LOCALE_KEY};
use crate::session::{DecisionContext, Draft, Session};

/// The level from which a conversation stores a language that nobody chose.
pub(super) const LANGUAGE_STORAGE_LEVEL: u32 = 7;
/// Detection ends after this many messages of all parties, about five of them the customer's.
const DETECTION_MESSAGES_MAX: u64 = 12;
/// What a condition can read that changes when a guess is corrected, or holds the guess.
const LANGUAGE_NAMES: [&str; 6] =
    ["language", SPEAKS_FUNCTION, CHOSEN_KEY, GUESS_KEY, DETECTED_KEY, LOCALE_KEY];
/// How the English texts begin that stand for a messenger's content without text.
const GENERATED_TEXT_PREFIXES: [&str; 4] = ["Unsupported message (", "Location: ", "Contact: ", "Order:\n"];
/// The lines that stand for an Instagram story, alone or below the customer's text.
const GENERATED_LINES: [&str; 3] =
    ["(Mentioned you in a story)", "(Shared a story)", "(Reply to your story)"];

impl Session {
    /// The language of the customer's message among these drafts. It reads no text once the language is known.
    pub(super) fn detect_language(
        &self,
        drafts: &[Draft],
        rules: &DecisionContext<'_>,
    ) -> Option<&'static str> {
        if self.totals.message_count > DETECTION_MESSAGES_MAX
            || self.known_language().is_some()
            || !rules.has_storage_level(LANGUAGE_STORAGE_LEVEL)
        {
            return None;
        }
        let mut written = drafts.iter().filter(|it| self.is_customer_request(&it.by, &it.kind));
        let (message, text) = written.find_map(|it| Some((&it.kind, it.kind.main_text()?)))?;
        let is_email = message.meta().is_some_and(MessageMeta::is_email);
        let is_generated = !is_email && GENERATED_TEXT_PREFIXES.iter().any(|prefix| text.starts_with(prefix));
        if is_generated || self.is_choice(message) {
            return None;
        }
        let detect = |text: &str| language::detect(text, |code| is_language_configured(code, rules));
        let own_lines: Vec<&str> = text.lines().filter(|line| !GENERATED_LINES.contains(line)).collect();
        let code = detect(&own_lines.join("\n")).or_else(|| {
            let whole = message.unfolded_text().filter(|_| is_email)?;
            // Staff may have written the subject of a later email.
            let subject = self.data.get(SUBJECT_KEY).filter(|_| self.totals.message_count <= 1);
            detect(&format!("{}\n{whole}", subject.map_or("", String::as_str)))
        })?;
        // A language that neither the widget nor the configuration has is more likely a mistake.
        (date::languages().any(|known| known == code) || is_language_configured(code, rules)).then_some(code)
    }

    /// The queue that a rule's choice puts in the place of the service's own.
    pub(super) fn routed_queue<'a>(&self, queue: &'a str, rules: &DecisionContext<'a>) -> &'a str {
        let chosen = self.routing.rule_queue.as_ref().filter(|_| queue == rules.service.queue);
        chosen.and_then(|name| rules.center.queues.get_key_value(name)).map_or(queue, |(name, _)| name)
    }

    pub(super) fn step_queue<'a>(&self, rules: &DecisionContext<'a>) -> Option<&'a str> {
        let StepAction::Queue(queue_step) = &self.custom_step(rules)?.verb else { return None };
        Some(&queue_step.queue)
    }

    /// The queue that the flow asked for, before a rule replaced it with `current`.
    pub(super) fn requested_queue<'a>(&self, current: &'a str, rules: &DecisionContext<'a>) -> &'a str {
        let is_target = |rule: &Rule| !rule.languages.is_empty() && rule.queue.as_deref() == Some(current);
        let is_replaced = |queue: &&str| {
            *queue == rules.service.queue && rules.center.rules.all().iter().any(|(_, rule)| is_target(rule))
        };
        self.step_queue(rules).filter(is_replaced).unwrap_or(current)
    }

    /// Whether a transfer or a flow step has chosen the queue, which takes precedence over the language.
    pub(super) fn has_explicit_queue(&self, rules: &DecisionContext<'_>) -> bool {
        self.routing.is_transferred
            || self.step_queue(rules).is_some_and(|queue| queue != rules.service.queue)
    }

    /// Whether it is open in the inbox, in the queue of a wrong guess, and no person has taken or moved it.
    pub(super) fn is_in_queue_of_wrong_guess(&self, rules: &DecisionContext<'_>) -> bool {
        let guess = self.routing.guessed_queue.as_deref();
        guess.is_some_and(|it| it.is_wrong && self.last_queue() == Some(it.queue.as_str()))
            && self.is_open_and_unanswered()
            && !self.has_explicit_queue(rules)
    }

    /// Whether it is open in the inbox, with the assignee of a wrong guess, and no person has taken it.
    pub(super) fn has_assignee_of_wrong_guess(&self) -> bool {
        let guess = self.routing.guessed_assignee.as_deref();
        guess.is_some_and(|it| it.is_wrong && self.inbox_assignee() == Some(&it.agent))
            && self.is_open_and_unanswered()
    }

    fn is_open_and_unanswered(&self) -> bool {
        !self.is_parked() && self.completion().is_none() && self.first_human_reply().is_none()
    }
}

impl DecisionContext<'_> {
    /// Whether the rule reads the language, and is no escalation.
    pub(super) fn depends_on_language(&self, rule: &Rule) -> bool {
        let reads_language = |condition: &str| {
            self.has_storage_level(LANGUAGE_STORAGE_LEVEL)
                && names_read(condition).iter().any(|name| LANGUAGE_NAMES.contains(&name.as_str()))
        };
        !rule.escalates()
            && (!rule.languages.is_empty() || rule.condition.as_deref().is_some_and(reads_language))
    }

    /// Whether the rule chooses the queue by the language, and is no escalation.
    pub(super) fn routes_by_language(&self, rule: &Rule) -> bool {
        rule.queue.is_some() && self.depends_on_language(rule)
    }
}

/// Whether a rule or the flow names the language.
fn is_language_configured(code: &str, rules: &DecisionContext<'_>) -> bool {
    let is_named = |name: &String| language::is_same(name, code);
    let is_asked = |source: &str| literal_arguments(SPEAKS_FUNCTION, source).iter().any(is_named);
    let in_rule =
        |rule: &Rule| rule.languages.iter().any(is_named) || rule.condition.as_deref().is_some_and(is_asked);
    let flow = rules.service.flow.as_ref().and_then(|name| rules.center.flows.get(name));
    rules.center.rules.all().iter().any(|(_, rule)| in_rule(rule))
        || flow.is_some_and(|flow| flow.steps.iter().any(|step| step.templates().any(|it| is_asked(it))))
}

impl DecisionBuilder<'_> {
    /// Stores a language that was detected, inherited or read from the contact. It replaces the browser's.
    pub(super) fn store_language(&mut self, found: Option<&str>) {
        if let Some(tag) = found
            .and_then(language::normalize_tag)
            .filter(|_| self.rules.has_storage_level(LANGUAGE_STORAGE_LEVEL))
        {
            let is_wrong = self.state.guessed_language().is_some_and(|guess| !language::is_same(guess, &tag));
            let keys: &[&str] =
                if is_wrong { &[DETECTED_KEY, CHOSEN_KEY, GUESS_KEY] } else { &[DETECTED_KEY] };
            self.store_userdata(keys.iter().map(|key| ((*key).to_owned(), tag.clone())).collect());
        }
    }

    /// Moves an inbox conversation from the queue of a wrong guess to that of its language, else to its previous
    /// one, else to the service's. That is no transfer, and the wait continues.
    pub(super) fn leave_guessed_queue(&mut self) {
        let (state, rules) = (&*self.state, self.rules);
        let Some(guess) = state.routing.guessed_queue.as_deref() else { return };
        let routing = rules.center.rules.all().iter().map(|(_, rule)| rule);
        let routing: Vec<&Rule> = routing.filter(|it| !it.disabled && rules.routes_by_language(it)).collect();
        let mut budget = FuelBudget::default();
        // A rule moves only an unassigned conversation, and may say so in its conditions.
        let mut unassigned = state.clone();
        if let Some(inbox) = &mut unassigned.inbox.current {
            inbox.assignee = None;
        }
        // In the inbox the last rule decides. One with `words` acts only on its own message.
        let matching = routing.iter().rfind(|rule| {
            rule.words.is_empty() && unassigned.matches_rule(rule, rules, self.now, &mut budget) == Ok(true)
        });
        let previous =
            guess.previous.clone().filter(|_| routing.iter().all(|rule| rule.queue != guess.previous));
        let (queue, priority) = [matching.and_then(|rule| rule.queue.clone()), previous]
            .into_iter()
            .flatten()
            .find_map(|queue| self.target_queue(&TransferTo::Queue(queue)).ok())
            .unwrap_or_else(|| (rules.service.queue.clone(), rules.service_queue.priority));
        // An assignee whom only the wrong queue has brought does not follow.
        let serves = |agent: &AgentId, queue: &String| {
            rules.center.agents.get(agent).is_some_and(|it| it.served_queues().contains(queue))
        };
        let assignee = state.inbox_assignee().cloned().filter(|agent| {
            serves(agent, &queue)
                || !serves(agent, &guess.queue)
                || state.predecessor_agent().as_ref() == Some(agent)
        });
        let queued = EventKind::Queued { queue, priority, since: self.now, requirements: None };
        self.push_system(Audience::Staff, queued);
        self.assign_in_inbox(Actor::System, assignee, InboxReason::Assigned);
    }

    /// The queue that a matching rule chooses outside the inbox. Only the first such rule counts.
    pub(super) fn queue_by_language(&self, rule: &Rule) -> Option<String> {
        let queue_step = &self.state.routing;
        let is_open = queue_step.rule_queue.is_none()
            && !queue_step.is_transferred
            && queue_step.assignment.is_none()
            && self.state.inbox().is_none();
        let queue = rule.queue.clone().filter(|_| is_open && !rule.languages.is_empty())?;
        self.target_queue(&TransferTo::Queue(queue)).ok().map(|(queue, _)| queue)
    }
}
