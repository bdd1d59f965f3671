//! Resolves the target of a transfer, ignoring case and surrounding spaces. An unknown name is rejected with
//! the nearest name in the caller's own units.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::{Center, find_by_typed_name};
use holdfast_domain::session::event::{Consult, ConsultTarget, Pull, TransferTo};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::Principal;
use holdfast_text::normalize::did_you_mean;

/// Replaces the target of a transfer, consult or mention by its configured name.
pub fn resolve_target(center: &Center, principal: &Principal, mut act: Act) -> Result<Act, Problem> {
    match &mut act {
        Act::Mention { agents, .. } => {
            agents.sort();
            agents.dedup();
            for agent in agents.iter_mut() {
                let found = center.agent(&agent.0).map(|(agent, _)| agent.clone());
                let unknown = || Problem {
                    field: Some("mentions".into()),
                    ..unknown_agent(center, &principal.units, &agent.0)
                };
                *agent = found.ok_or_else(unknown)?;
            }
        }
        Act::Transfer { target: TransferTo::Agent(agent) }
        | Act::Consult(Consult { target: ConsultTarget::Agent(agent), .. }) => {
            let found = center.agent(&agent.0).map(|(agent, _)| agent.clone());
            *agent = found.ok_or_else(|| unknown_agent(center, &principal.units, &agent.0))?;
        }
        // An agent who is no longer configured may still have the conversation.
        Act::Pull(Pull { expected_agent: Some(from), .. }) => {
            *from = center.agent(&from.0).map_or_else(|| from.clone(), |(agent, _)| agent.clone());
        }
        Act::Transfer { target: TransferTo::Queue(name) }
        | Act::Consult(Consult { target: ConsultTarget::Queue(name), .. }) => {
            let found = find_by_typed_name(&center.queues, name).map(|(queue, _)| queue.clone());
            *name = found.ok_or_else(|| {
                let own = center.queues.iter().filter(|(_, queue)| principal.units.contains(&queue.unit));
                unknown_target("queue", name, own.map(|(queue, _)| queue.as_str()))
            })?;
        }
        _ => {}
    }
    Ok(act)
}

pub(crate) fn unknown_agent(center: &Center, own_units: &[String], name: &str) -> Problem {
    let colleague = |units: &[String]| units.iter().any(|unit| own_units.contains(unit));
    let own_units = center.agents.iter().filter(|(_, agent)| colleague(&agent.units));
    unknown_target("agent", name, own_units.map(|(agent, _)| agent.0.as_str()))
}

fn unknown_target<'a>(field: &'static str, name: &str, known: impl Iterator<Item = &'a str>) -> Problem {
    let hint = did_you_mean(name, known);
    let stop = if hint.is_empty() { "." } else { "" };
    let name: String = name.chars().take(64).collect();
    Problem::field(Code::NoTarget, field, format!("Unknown {field} `{name}`{hint}{stop}"))
}
