//! Warns of a change after which customers wait in a queue where nobody can be offered their conversation.

use std::collections::BTreeSet;

use holdfast_config::center::flow::steps::StepAction;
use holdfast_config::center::{Center, Overflow, Service, StaffRole};

/// The warnings that `new` has and `old` has not, each with its full key.
pub(crate) fn new_warnings(old: &Center, new: &Center) -> Vec<(String, String)> {
    warnings(new).difference(&warnings(old)).cloned().collect()
}

fn warnings(center: &Center) -> BTreeSet<(String, String)> {
    let served = served_queues(center);
    let mut found = BTreeSet::new();
    for (name, service) in &center.services {
        let is_served = |queue: &str| served.contains(&(queue, service.unit.as_str()));
        for (queue, overflow) in queues_of(center, service) {
            let overflow = overflow.or_else(|| center.queues.get(queue).map(|own| own.overflow.as_slice()));
            if is_served(queue) || overflow.unwrap_or_default().iter().any(|tier| is_served(&tier.queue)) {
                continue;
            }
            found.insert(if served.iter().any(|(other, _)| *other == queue) {
                let message = format!(
                    "no agent of the queue `{queue}` belongs to this unit, so nobody is offered these customers"
                );
                (format!("service.{name}.unit"), message)
            } else {
                (format!("queue.{queue}"), "customers are sent to it, but it has no agents".to_owned())
            });
        }
    }
    found
}

/// The pairs of a queue and a unit that have an agent, or a sign-in group that provides agents.
fn served_queues(center: &Center) -> BTreeSet<(&str, &str)> {
    let agents = center.agents.values().map(|agent| (agent.serves(), &agent.units));
    let groups = center.sign_in.values().flat_map(|provider| provider.group.values());
    let groups = groups.filter(|group| group.roles.contains(&StaffRole::Agent));
    let mut served = BTreeSet::new();
    for (queues, units) in agents.chain(groups.map(|group| (group.queues.as_slice(), &group.units))) {
        for queue in queues {
            served.extend(units.iter().map(|unit| (queue.as_str(), unit.as_str())));
        }
    }
    served
}

/// Where a service's customers wait, each with the overflow that its step sets.
fn queues_of<'a>(center: &'a Center, service: &'a Service) -> Vec<(&'a str, Option<&'a [Overflow]>)> {
    let Some((_, flow)) = center.flow_of(service).filter(|(_, flow)| !flow.is_after(0)) else {
        return vec![(service.queue.as_str(), None)];
    };
    let queues = flow.steps.iter().filter_map(|step| match &step.verb {
        StepAction::Queue(action) => Some((action.queue.as_str(), action.overflow.as_deref())),
        _ => None,
    });
    queues.collect()
}
