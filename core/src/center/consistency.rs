//! Rules that span several tables, checked after the last file is read.

use super::reader::{Findings, Problem, SourceLocation};
use super::sections::Center;
use super::sections::crm_link::LINKS_PER_UNIT_MAX;
use super::sections::service::Service;
use super::sections::tag::TAGS_MAX;
use crate::text::normalize::hint;

/// The errors in how the tables fit together.
pub(super) fn check(center: &Center, findings: &Findings) -> Vec<Problem> {
    let mut problems = Vec::new();
    for (name, at) in findings.references.tables("service") {
        let Some(service) = center.services.get(name) else { continue };
        let errors =
            [("weight", check_weight(center, service)), ("wake_step", check_wake_step(center, service))];
        problems.extend(errors.into_iter().filter_map(|(key, message)| {
            Some(SourceLocation { key: format!("{}.{key}", at.key), ..at.clone() }.problem(message?))
        }));
    }
    if let Some((_, at)) = findings.references.tables("tag").nth(TAGS_MAX) {
        problems.push(at.problem(format!("is one too many: at most {TAGS_MAX} tags are allowed")));
    }
    for unit in center.units.keys() {
        let is_shown = |name: &String| center.crm_links.get(name).is_some_and(|link| link.is_for(unit));
        let mut shown = findings.references.tables("crm_link").filter(|(name, _)| is_shown(name));
        problems.extend(shown.nth(LINKS_PER_UNIT_MAX).map(|(_, at)| {
            at.problem(format!("is one too many: unit `{unit}` may have at most {LINKS_PER_UNIT_MAX} links"))
        }));
    }
    problems
}

/// A queue without agents passes, since they may be added later.
fn check_weight(center: &Center, service: &Service) -> Option<String> {
    let (weight, queue) = (service.weight?, &service.queue);
    let agents = center.agents.values().map(|agent| (agent.serves(), agent.capacity));
    let groups = center.sign_in.values().flat_map(|provider| provider.group.values());
    let all = agents.chain(groups.map(|group| (group.queues.as_slice(), group.capacity)));
    let largest = all.filter(|(queues, _)| queues.contains(queue)).map(|(_, capacity)| capacity).max()?;
    (largest < weight).then(|| {
        format!(
            "must be at most {largest}, the largest capacity of an agent of queue `{queue}`, not {weight}"
        )
    })
}

fn check_wake_step(center: &Center, service: &Service) -> Option<String> {
    let step = service.asynchronous.wake_step.as_ref()?;
    let Some(name) = &service.flow else { return Some("requires the key `flow`".to_owned()) };
    let flow = center.flows.get(name)?;
    match flow.find(step) {
        Some(index) if flow.is_after(index) => {
            Some(format!("`{step}` runs after the chat; name an earlier step"))
        }
        Some(_) => None,
        None => {
            let hint = hint(step, flow.steps.iter().map(|step| step.name.as_str()));
            Some(format!("there is no step `{step}` in flow `{name}`{hint}"))
        }
    }
}
