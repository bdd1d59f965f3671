//! Checks rules against the services in which they run.

use holdfast_base::types::AgentId;
use holdfast_text::normalize::did_you_mean;

use super::reader::{Findings, SourceLocation};
use super::sections::Center;
use super::sections::flow::steps::StepAction;
use super::sections::rule::{RULES_PER_SERVICE_MAX, Rule, Trigger};
use super::sections::service::Service;
use super::sections::staff::roles::StaffRole;

/// A key of a rule, what is wrong with it, and whether that is an error.
type Finding = (&'static str, String, bool);

pub(super) fn check(center: &Center, findings: &mut Findings) {
    let tables: Vec<(String, SourceLocation)> =
        findings.references.tables("rule").map(|(name, at)| (name.clone(), at.clone())).collect();
    let location =
        |name: &String| tables.binary_search_by(|(own, _)| own.cmp(name)).ok().map(|at| &tables[at].1);
    for (name, rule) in center.rules.all() {
        let Some(at) = location(name) else { continue };
        for (key, message, is_error) in check_rule(center, rule) {
            let problem = SourceLocation { key: format!("{}.{key}", at.key), ..at.clone() }.problem(message);
            if is_error {
                findings.errors.push(problem);
            } else {
                findings.warnings.push(problem);
            }
        }
    }
    let excess = center.services.iter().find_map(|(service, Service { unit, .. })| {
        let (name, _) = center
            .rules
            .all()
            .iter()
            .filter(|(_, it)| it.covers(service, unit))
            .nth(RULES_PER_SERVICE_MAX)?;
        let message =
            format!("is one too many: service `{service}` may have at most {RULES_PER_SERVICE_MAX} rules");
        Some(location(name)?.problem(message))
    });
    findings.errors.extend(excess);
}

fn check_rule(center: &Center, rule: &Rule) -> Vec<Finding> {
    let mut found = Vec::new();
    for (key, tags) in [("add_tags", &rule.add_tags), ("remove_tags", &rule.remove_tags)] {
        for (name, tag) in tags.iter().filter_map(|name| center.tags.get_key_value(name)) {
            found.extend(check_units(center, rule, key, name, |unit| tag.is_for(unit)));
        }
    }
    if let Some((name, queue)) = rule.queue.as_ref().and_then(|name| center.queues.get_key_value(name)) {
        found.extend(check_units(center, rule, "queue", name, |unit| queue.unit == unit));
    }
    for (key, agents) in [("mention", &rule.mention), ("assign", &rule.assign)] {
        found.extend(agents.iter().filter_map(|agent| check_agent(center, rule, key, agent)));
    }
    let routes_chats = !rule.languages.is_empty() && rule.queue.is_some();
    if rule.trigger != Trigger::Message || rule.inbox_effect_count() > usize::from(routes_chats) {
        found.extend(inbox_warning(center, rule).map(|message| ("when", message, false)));
    }
    found
}

fn covered_services<'a>(
    center: &'a Center,
    rule: &'a Rule,
) -> impl Iterator<Item = (&'a String, &'a Service)> {
    center.services.iter().filter(|(name, service)| rule.covers(name, &service.unit))
}

/// A disabled agent is only a warning, so that an account can be locked at once.
fn check_agent(center: &Center, rule: &Rule, key: &'static str, name: &AgentId) -> Option<Finding> {
    let Some(agent) = center.agents.get(name) else {
        let hint = did_you_mean(&name.0, center.agents.keys().map(|known| known.0.as_str()));
        let may_sign_in = center.sign_in.values().any(|provider| !provider.group.is_empty());
        return Some(if may_sign_in {
            (
                key,
                format!("`{}` has no table, and is skipped until they use single sign-on{hint}", name.0),
                false,
            )
        } else {
            (key, format!("there is no agent `{}`{hint}", name.0), true)
        });
    };
    if agent.is_bot || agent.roles.iter().all(|role| *role == StaffRole::Admin) {
        return Some((key, format!("`{}` must be a person with the role agent or supervisor", name.0), true));
    }
    check_units(center, rule, key, &name.0, |unit| agent.units.iter().any(|own| own == unit)).or_else(|| {
        agent.disabled.then(|| (key, format!("`{}` is disabled, so the rule skips them", name.0), false))
    })
}

/// A rule without `services` must still pass when another unit gets a service, so that is only a warning.
fn check_units(
    center: &Center,
    rule: &Rule,
    key: &'static str,
    name: &String,
    fits: impl Fn(&str) -> bool,
) -> Option<Finding> {
    let (service, Service { unit, .. }) =
        covered_services(center, rule).find(|(_, service)| !fits(&service.unit))?;
    let is_error =
        !rule.services.is_empty() || !covered_services(center, rule).any(|(_, service)| fits(&service.unit));
    let advice = if is_error { "" } else { ", and is skipped there; limit the rule with `services`" };
    Some((key, format!("`{name}` does not belong to unit `{unit}` of service `{service}`{advice}"), is_error))
}

fn inbox_warning(center: &Center, rule: &Rule) -> Option<String> {
    let has_inbox = |service: &Service| center.feature_keys(service).inbox == Some(true);
    if !covered_services(center, rule).any(|(_, service)| has_inbox(service)) {
        return Some("the rule needs the inbox, but none of its services has inbox = true".to_owned());
    }
    let talks_first = |service: &Service| {
        center.flow_of(service).is_some_and(|(_, flow)| {
            let during_chat = &flow.steps[..flow.steps.len() - flow.steps_after_chat().len()];
            during_chat.iter().any(|step| matches!(step.verb, StepAction::Bot(_) | StepAction::Ask(_)))
        })
    };
    let (name, _) =
        covered_services(center, rule).find(|(_, service)| has_inbox(service) && talks_first(service))?;
    let is_continued = center.rules.all().iter().any(|(_, other)| {
        other.trigger == Trigger::EnteredInbox
            && other.has_tags.iter().any(|tag| rule.add_tags.contains(tag))
            && other.inbox_effect_count() >= rule.inbox_effect_count()
    });
    (rule.trigger == Trigger::Message && !is_continued).then(|| {
        format!(
            "while the bot or question of service `{name}` has a conversation, only tags and `set` take \
             effect; add a tag here, and move the other effects to a rule with when = \"entered\" and `has_tags`"
        )
    })
}
