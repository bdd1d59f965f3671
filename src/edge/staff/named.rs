//! Resolves the target of a transfer, ignoring case and surrounding spaces. An unknown name is rejected with
//! the nearest name in the caller's own units.

use crate::center::{Center, meant};
use crate::json::errors::{Code, Problem};
use crate::session::event::Target;
use crate::session::input::Act;
use crate::shard::api::Principal;
use crate::text::normalize::hint;
use crate::types::AgentId;

/// The act with the agent or queue that is meant.
pub fn target(center: &Center, who: &Principal, act: Act) -> Result<Act, Problem> {
    let Act::Transfer { target } = act else { return Ok(act) };
    let target = match target {
        Target::Agent(AgentId(typed)) => {
            let found = center.agent(&typed).map(|(agent, _)| agent.clone());
            Target::Agent(found.ok_or_else(|| nobody(center, who, &typed))?)
        }
        Target::Queue(typed) => {
            let found = meant(&center.queues, &typed).map(|(name, _)| name.clone());
            Target::Queue(found.ok_or_else(|| {
                let own = center.queues.iter().filter(|(_, queue)| who.units.contains(&queue.unit));
                missing("queue", &typed, own.map(|(name, _)| name.as_str()))
            })?)
        }
    };
    Ok(Act::Transfer { target })
}

fn nobody(center: &Center, who: &Principal, typed: &str) -> Problem {
    let colleague = |units: &[String]| units.iter().any(|unit| who.units.contains(unit));
    let own = center.agents.iter().filter(|(_, agent)| colleague(&agent.units));
    missing("agent", typed, own.map(|(agent, _)| agent.0.as_str()))
}

fn missing<'a>(what: &'static str, typed: &str, there: impl Iterator<Item = &'a str>) -> Problem {
    let hint = hint(typed, there);
    let stop = if hint.is_empty() { "." } else { "" };
    let typed: String = typed.chars().take(64).collect();
    Problem::field(Code::NoTarget, what, format!("Unknown {what} `{typed}`{hint}{stop}"))
}
