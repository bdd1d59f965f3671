//! Runs the configured rules inside the decision that triggers them, so their effects are stored with their
//! cause, exactly once. The triggers are collected before the effects that could follow, so rules cannot loop.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Audience, Seq, Time, WorkbinId};
use holdfast_config::center::templates::{FuelBudget, TemplateError, is_template};
use holdfast_config::center::{RULES_PER_SERVICE_MAX, Rule, Trigger};
use xxhash_rust::xxh3::xxh3_64;

use crate::session::decide::{DecisionBuilder, validate};
use crate::session::event::{
    Actor, CloseReason, EventKind, InboxReason, OnDue, Parked, RuleApplied, TagChange, TagScope, TransferTo,
    UnparkReason,
};
use crate::session::state::inbox::UNSEEN_MENTIONS_MAX;
use crate::session::{Decision, DecisionContext, Draft, Phase, Session, TemplateFailure};

/// No further rule starts once the rules of a decision have this many events.
const RULE_EVENTS_MAX: usize = 64;
const RESERVED_EVENTS_PER_EFFECT: usize = 3;
/// The disposition of a dismissed conversation. A service need not list it.
const DISMISSED_DISPOSITION: &str = "rule";

/// What the rules of one decision share.
#[derive(Default)]
struct RuleBudget {
    templates: FuelBudget,
    used_events: usize,
    is_exceeded: bool,
}

struct MatchedRule<'a> {
    rule: &'a Rule,
    report: RuleApplied,
    /// The position of the report among the drafts, once the rule has done something.
    report_index: Option<usize>,
}

impl<'a> MatchedRule<'a> {
    fn new(name: &str, rule: &'a Rule) -> Self {
        let title = rule.title.as_deref().unwrap_or(name).to_owned();
        let report = RuleApplied { rule: name.to_owned(), title, ..RuleApplied::default() };
        Self { rule, report, report_index: None }
    }

    fn record_skipped(&mut self, effect: &str) {
        self.report.skipped_effects.push(effect.to_owned());
    }
}

impl DecisionContext<'_> {
    fn has_rules(&self) -> bool {
        !self.center.rules.all().is_empty()
    }
}

impl Session {
    /// Leaves the fast path only if a rule may match the decision's message, or it reveals the language.
    pub(in crate::session::decide) fn with_rules(
        &self,
        decision: Decision,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Decision {
        let may_match = |position: usize| {
            let (_, rule) = &rules.center.rules.all()[position];
            !rule.disabled && self.meets_basic_conditions(rule)
        };
        let has_match = rules.has_rules()
            && self.triggered_rules(&decision.drafts, true, rules).into_iter().any(may_match);
        if !has_match && self.detect_language(&decision.drafts, rules).is_none() {
            return decision;
        }
        let mut builder = DecisionBuilder::new(self, rules, now);
        for Draft { by, audience, kind, .. } in decision.drafts {
            builder.push(by, audience, kind);
        }
        builder.finish()
    }

    /// The candidates for the messages among these drafts, or for their other triggers, in order.
    fn triggered_rules(&self, drafts: &[Draft], by_message: bool, rules: &DecisionContext<'_>) -> Vec<usize> {
        let mut positions = Vec::new();
        for Draft { by, audience, kind, .. } in drafts {
            if let Some(trigger) = self.event_trigger(by, *audience, kind)
                && (trigger == Trigger::Message) == by_message
            {
                positions.extend(self.candidate_rules(rules.center, trigger, kind));
            }
        }
        positions.sort_unstable();
        positions.dedup();
        positions
    }
}

impl<'a> DecisionBuilder<'a> {
    /// A message's rules set their tags and userdata first, so that the flow can route by them.
    pub(in crate::session::decide) fn settle_with_rules(&mut self) {
        if !self.rules.has_rules() {
            return self.settle();
        }
        let mut allowance = RuleBudget::default();
        let mut runs = Vec::new();
        let was_before_flow = self.state.is_before_flow();
        for position in self.message_rules() {
            runs.extend(self.start_rule(position, &mut allowance));
        }
        self.settle();
        let later = self.state.triggered_rules(&self.drafts, false, self.rules);
        self.defer_rules_until_inbox(&mut runs, was_before_flow, &mut allowance.templates);
        for run in &mut runs {
            self.apply_inbox_effects(run, &mut allowance.templates);
        }
        for position in later {
            if let Some(mut run) = self.start_rule(position, &mut allowance) {
                self.apply_inbox_effects(&mut run, &mut allowance.templates);
                runs.push(run);
            }
        }
        // Last, because the snoozed conversation stays with the assignee that any rule has chosen.
        for run in &mut runs {
            if let Some(duration) = run.rule.snooze.filter(|_| self.is_in_inbox() && !self.state.is_parked())
            {
                self.with_rule_report(run, |builder, _| builder.snooze_by_rule(duration));
            }
        }
        if !runs.is_empty() {
            self.settle();
        }
    }

    /// The candidates for a message. While the flow waits for the contact directory, the first rule that reads the
    /// contact and all later ones are deferred to the decision that ends the wait.
    fn message_rules(&mut self) -> Vec<usize> {
        let rules: &'a DecisionContext<'a> = self.rules;
        let all = rules.center.rules.all();
        let mut positions = self.state.triggered_rules(&self.drafts, true, rules);
        if !self.state.is_before_flow() {
            return positions;
        }
        let Some(first) = rules.first_contact_rule(self.state.service()) else { return positions };
        let deferred = self.state.inbox.deferred_rules.clone();
        if self.state.contact_wait_deadline(rules).is_none() {
            positions.extend((first..all.len()).filter(|it| deferred.contains(&all[*it].0)));
            positions.sort_unstable();
            positions.dedup();
            return positions;
        }
        for position in positions.extract_if(.., |position| *position >= first) {
            let (name, rule) = &all[position];
            if !deferred.contains(name)
                && !rule.disabled
                && rule.covers(self.state.service(), self.state.unit())
            {
                let report = RuleApplied { is_deferred: true, ..MatchedRule::new(name, rule).report };
                self.push_system(Audience::Nobody, EventKind::RuleApplied(Box::new(report)));
            }
        }
        positions
    }

    /// A new conversation's flow may first wait for the contact directory, and so enter the inbox with a later
    /// decision. Remembers the rules of its message until then, and adds them to `runs` at that point.
    fn defer_rules_until_inbox(
        &mut self,
        runs: &mut Vec<MatchedRule<'a>>,
        was_before_flow: bool,
        budget: &mut FuelBudget,
    ) {
        let rules: &'a DecisionContext<'a> = self.rules;
        let deferred = self.state.inbox.deferred_rules.clone();
        let enters = |it: &Draft| {
            self.state.event_trigger(&it.by, it.audience, &it.kind) == Some(Trigger::EnteredInbox)
        };
        if !deferred.is_empty() && self.drafts.iter().any(enters) {
            let all = rules.center.rules.all();
            let first = rules.first_contact_rule(self.state.service()).unwrap_or(all.len());
            for (position, (name, rule)) in all.iter().enumerate() {
                let is_due = deferred.contains(name) && runs.iter().all(|run| run.report.rule != *name);
                // From `first` on, a deferred rule need not have matched. If the flow started in this decision,
                // those that did are among `runs`.
                let mut matches =
                    || !was_before_flow && self.state.matches_rule(rule, rules, self.now, budget) == Ok(true);
                if is_due && !rule.disabled && (position < first || matches()) {
                    runs.push(MatchedRule::new(name, rule));
                }
            }
            runs.sort_by_cached_key(|run| all.iter().position(|(name, _)| *name == run.report.rule));
        } else if !runs.is_empty()
            && self.state.is_bound_for_inbox(rules)
            && self.state.contact_wait_deadline(rules).is_some()
        {
            let is_new = |run: &&MatchedRule<'a>| {
                run.rule.inbox_effect_count() > 0 && !deferred.contains(&run.report.rule)
            };
            for run in runs.iter().filter(is_new) {
                let report = RuleApplied { is_deferred: true, ..run.report.clone() };
                self.push_system(Audience::Nobody, EventKind::RuleApplied(Box::new(report)));
            }
        }
    }

    /// Evaluates a candidate, and sets its tags and userdata if it matches.
    fn start_rule(&mut self, position: usize, allowance: &mut RuleBudget) -> Option<MatchedRule<'a>> {
        let rules: &'a DecisionContext<'a> = self.rules;
        let (name, rule) = &rules.center.rules.all()[position];
        if rule.disabled || allowance.is_exceeded || self.state.phase != Phase::Online {
            return None;
        }
        let matches = self.state.matches_rule(rule, rules, self.now, &mut allowance.templates);
        self.ok_or_report(name, matches).filter(|matches| *matches)?;
        let mut run = MatchedRule::new(name, rule);
        if allowance.used_events >= RULE_EVENTS_MAX {
            allowance.is_exceeded = true;
            let error = TemplateError::LimitExceeded(format!(
                "the rules of one decision exceed {RULE_EVENTS_MAX} events"
            ));
            self.ok_or_report::<()>(name, Err(error));
            self.with_rule_report(&mut run, |_, run| run.record_skipped("limit"));
            return None;
        }
        let before = self.drafts.len();
        run.report.language_queue = self.queue_by_language(rule);
        self.with_rule_report(&mut run, |builder, run| {
            builder.apply_tags_and_userdata(run, &mut allowance.templates)
        });
        allowance.used_events +=
            self.drafts.len() - before + RESERVED_EVENTS_PER_EFFECT * rule.inbox_effect_count();
        Some(run)
    }

    /// Performs effects after the rule's event, which is taken back if they neither change nor skip anything.
    fn with_rule_report(
        &mut self,
        run: &mut MatchedRule<'a>,
        effects: impl FnOnce(&mut Self, &mut MatchedRule<'a>),
    ) {
        let position = run.report_index.unwrap_or(self.drafts.len());
        if run.report_index.is_none() {
            self.push_system(Audience::Staff, EventKind::RuleApplied(Box::new(run.report.clone())));
        }
        effects(self, run);
        let is_idle = run.report.skipped_effects.is_empty() && run.report.language_queue.is_none();
        if run.report_index.is_none() && self.drafts.len() == position + 1 && is_idle {
            self.drafts.pop();
            let state = self.state.to_mut();
            state.seq = Seq(state.seq.0 - 1);
        } else {
            run.report_index = Some(position);
            self.drafts[position].kind = EventKind::RuleApplied(Box::new(run.report.clone()));
        }
    }

    fn ok_or_report<T>(&mut self, rule: &str, result: Result<T, TemplateError>) -> Option<T> {
        match result {
            Ok(value) => Some(value),
            Err(error) => {
                self.template_failures.push(TemplateFailure { config_path: format!("rule.{rule}"), error });
                None
            }
        }
    }

    fn render_rule_text(
        &mut self,
        run: &MatchedRule<'_>,
        template: &str,
        budget: &mut FuelBudget,
    ) -> Option<String> {
        if !is_template(template) {
            return Some(template.to_owned());
        }
        let text = self.state.rule_context(self.rules, self.now).render_within(template, budget);
        self.ok_or_report(&run.report.rule, text)
    }

    fn apply_tags_and_userdata(&mut self, run: &mut MatchedRule<'_>, budget: &mut FuelBudget) {
        let rule = run.rule;
        let add = rule
            .add_tags
            .iter()
            .filter(|tag| !self.state.tags.removed_by_staff.contains(tag))
            .cloned()
            .collect();
        let change = TagChange { scope: TagScope::Conversation, add, remove: rule.remove_tags.clone() };
        self.tag_automatically(Actor::System, &change);
        if !change.add.iter().all(|tag| self.state.tags.names.contains(tag)) {
            run.record_skipped("tags");
        }
        let mut values = BTreeMap::new();
        let edited = &self.state.inbox.staff_edited_keys;
        let wanted: Vec<_> = rule.set.iter().filter(|(key, _)| !edited.contains(key)).collect();
        for &(key, template) in &wanted {
            values.extend(self.render_rule_text(run, template, budget).map(|value| (key.clone(), value)));
        }
        self.store_userdata(values.clone());
        let data = &self.state.data;
        let stored = values.iter().filter(|(key, value)| data.get(*key).map_or("", String::as_str) == *value);
        if stored.count() < wanted.len() {
            run.record_skipped("set");
        }
    }

    /// A conversation that an agent has just completed is left to them.
    fn is_in_inbox(&self) -> bool {
        self.state.inbox().is_some() && self.state.completion().is_none()
    }

    fn apply_inbox_effects(&mut self, run: &mut MatchedRule<'a>, budget: &mut FuelBudget) {
        if self.is_in_inbox() && run.rule.inbox_effect_count() > 0 {
            self.with_rule_report(run, |builder, run| {
                builder.write_note(run, budget);
                builder.assign_or_queue(run);
                builder.reply_by_rule(run, budget);
                builder.dismiss_by_rule(run);
            });
        }
    }

    fn write_note(&mut self, run: &mut MatchedRule<'_>, budget: &mut FuelBudget) {
        let rule = run.rule;
        if rule.note.is_none() && rule.mention.is_empty() {
            return;
        }
        let mut mentions = rule.mention.clone();
        mentions.retain(|agent| self.require_team_member(agent).is_ok());
        let others = self.state.unseen_mentions().iter().filter(|it| !mentions.contains(&it.agent)).count();
        if others + mentions.len() > UNSEEN_MENTIONS_MAX {
            mentions.clear();
        }
        if mentions.len() < rule.mention.len() {
            run.record_skipped("mention");
        }
        let render =
            |note: &String| self.state.rule_context(self.rules, self.now).render_markdown(note, budget);
        let text = rule.note.as_ref().map(render);
        let text = text.and_then(|text| self.ok_or_report(&run.report.rule, text));
        let text = text.filter(|text| is_storable(text)).unwrap_or_else(|| run.report.title.clone());
        self.push_system(Audience::Staff, EventKind::Note { text, mentions, envelope: None });
    }

    /// Assigns the conversation, or moves it to a queue. Neither counts as a transfer.
    fn assign_or_queue(&mut self, run: &mut MatchedRule<'_>) {
        let rule = run.rule;
        let current = self.state.inbox_assignee().cloned();
        if (current.is_some() || self.state.inbox.is_returned_to_queue) && !rule.escalates() {
            return;
        }
        if let Some(queue) = &rule.queue {
            let is_by_language = self.rules.depends_on_language(rule);
            let is_overruled = is_by_language && self.state.has_explicit_queue(self.rules);
            if is_overruled || current.is_none() && self.state.last_queue() == Some(queue.as_str()) {
                return;
            }
            let Ok((queue, priority)) = self.target_queue(&TransferTo::Queue(queue.clone())) else {
                return run.record_skipped("queue");
            };
            if is_by_language && self.state.known_language().is_none() {
                run.report.language_queue = Some(queue.clone());
            }
            let queued = EventKind::Queued { queue, priority, since: self.now, requirements: None };
            self.unpark(&Actor::System, UnparkReason::Due);
            self.push_system(Audience::Staff, queued);
            self.assign_in_inbox(Actor::System, None, InboxReason::Assigned);
        } else if let Some(agent) = self.pick_agent(&rule.assign, current.as_ref()) {
            if self.rules.depends_on_language(rule) && self.state.known_language().is_none() {
                run.report.guessed_assignee = Some(agent.clone());
            }
            self.unpark(&Actor::System, UnparkReason::Due);
            self.assign_in_inbox(Actor::System, Some(agent), InboxReason::Assigned);
        } else if rule.assign.iter().any(|agent| Some(agent) != current.as_ref()) {
            run.record_skipped("assign");
        }
    }

    /// Removes the assignee of a wrong guess, and applies the `assign` or the language's `queue` that the
    /// assignment had ruled out.
    pub(super) fn replace_guessed_assignee(&mut self) {
        self.assign_in_inbox(Actor::System, None, InboxReason::Assigned);
        let rules = self.rules;
        self.route_again(|rule| rules.routes_by_language(rule) || is_assigning(rule));
    }

    /// Leaves the queue of a wrong guess, and applies the `assign` that the guess had ruled out.
    pub(super) fn replace_guessed_queue(&mut self) {
        self.leave_guessed_queue();
        self.route_again(is_assigning);
    }

    /// Applies the `assign` or `queue` of these rules. A rule with `words` acts only on its own message.
    fn route_again(&mut self, is_selected: impl Fn(&Rule) -> bool) {
        let rules: &'a DecisionContext<'a> = self.rules;
        let mut budget = FuelBudget::default();
        for (name, rule) in rules.center.rules.all() {
            if is_selected(rule)
                && !rule.disabled
                && rule.words.is_empty()
                && self.state.matches_rule(rule, rules, self.now, &mut budget) == Ok(true)
            {
                self.with_rule_report(&mut MatchedRule::new(name, rule), |builder, run| {
                    builder.assign_or_queue(run)
                });
            }
        }
    }

    /// Conversations are decided on different nodes and share no counter, so a hash spreads them.
    fn pick_agent(&self, agents: &[AgentId], current: Option<&AgentId>) -> Option<AgentId> {
        let is_at_work = |agent: &AgentId| self.rules.center.is_at_work(agent, self.state.unit(), self.now);
        let available: Vec<&AgentId> =
            agents.iter().filter(|agent| Some(*agent) != current && is_at_work(agent)).collect();
        let position = xxh3_64(&self.state.id.0).checked_rem(available.len() as u64)?;
        Some(available[position as usize].clone())
    }

    fn reply_by_rule(&mut self, run: &mut MatchedRule<'_>, budget: &mut FuelBudget) {
        let rule = run.rule;
        let Some(label) = &rule.say else { return };
        let state = &self.state;
        let replies = &state.inbox.replied_rules;
        let is_unwanted = replies.contains(&run.report.rule)
            || replies.len() >= RULES_PER_SERVICE_MAX
            || state.is_forward()
            || state.messaging.email.as_ref().is_some_and(|email| email.forbids_auto_reply);
        if is_unwanted {
            return;
        }
        let template = label.text([state.language()]);
        let is_sendable = |builder: &Self, text: &str| {
            let message = EventKind::message(text);
            is_storable(text)
                && builder.fit_to_channel(&Actor::System, Audience::All, message.clone()) == message
        };
        let text = state.rule_context(self.rules, self.now).render_message(template, budget);
        match self.ok_or_report(&run.report.rule, text) {
            Some(text) if text.trim().is_empty() => {}
            Some(text) if is_sendable(self, &text) => {
                run.report.has_replied = true;
                self.send_as_flow(&text);
            }
            Some(_) | None => run.record_skipped("say"),
        }
    }

    /// The exception to promise P14. It never closes a conversation in which a person has written.
    fn dismiss_by_rule(&mut self, run: &mut MatchedRule<'_>) {
        if !run.rule.dismiss {
            return;
        }
        if self.state.first_human_reply().is_some()
            || self.state.is_forward()
            || self.state.check_may_close(None).is_err()
        {
            return run.record_skipped("dismiss");
        }
        self.push_system(Audience::Staff, EventKind::Disposition { code: DISMISSED_DISPOSITION.to_owned() });
        self.push_system(Audience::All, EventKind::Closed { reason: CloseReason::Requested, verdict: None });
        self.drop_follow_up(Actor::System, None);
    }

    fn snooze_by_rule(&mut self, duration: u64) {
        let assignee = self.state.inbox_assignee().cloned();
        let is_usable = |workbin: &WorkbinId| self.rules.center.has_workbin(workbin, self.state.unit());
        let workbin = assignee.clone().map(WorkbinId::Agent).filter(is_usable);
        let parked = Parked { workbin, due_at: self.now.plus(duration), on_due: OnDue::Route };
        self.park_as(&Actor::System, parked);
        self.assign_in_inbox(Actor::System, assignee, InboxReason::Snoozed);
    }
}

const fn is_assigning(rule: &Rule) -> bool {
    !rule.assign.is_empty() && !rule.escalates()
}

fn is_storable(text: &str) -> bool {
    !text.trim().is_empty() && validate::check_text("text", text).is_ok()
}
