//! The demo's configuration, extended by the services and agents of the sample history.

use holdfast_config::center::{self, Center, Source, level};

use crate::{Plan, SampleError};

/// The demo's configuration: queues and agents, a custom flow, and the contact-center features.
/// The files are copies from the repository's `config`, because a package holds only its own folder.
pub const DEMO_CENTER: &str = concat!(
    include_str!("../config/demo.toml"),
    include_str!("../config/demo-flow.toml"),
    include_str!("../config/demo-routing.toml"),
);

/// The demo's only unit.
pub(crate) const UNIT: &str = "demo";
/// The queues of every generated agent.
pub(crate) const QUEUES: [&str; 5] = ["support", "sales", "billing", "contracts", "messaging"];
/// Simultaneous conversations of each agent.
pub(crate) const CAPACITY: u32 = 2;

/// Reports count a reason that the unit does not list as `other`.
const REASONS: &str = "reasons = [\"break\", \"lunch\", \"meeting\", \"training\", \"end_of_shift\"]\n";
const NICKS: [&str; 24] = [
    "Carla", "Deniz", "Farid", "Greta", "Hugo", "Ines", "Jonas", "Kira", "Luca", "Mei", "Noah", "Olga",
    "Pavel", "Rosa", "Sami", "Tess", "Umut", "Vera", "Wim", "Yara", "Zoe", "Aron", "Bea", "Cem",
];
/// Enough to cover a day's opening hours in shifts.
const AGENTS_MIN: u64 = 5;
/// Daily conversations for which one more agent is added.
const CONVERSATIONS_PER_AGENT: u64 = 55;

/// The configuration's text, and its value as the first version of a store.
pub(crate) fn configuration(plan: Plan) -> Result<(String, Center), SampleError> {
    let unit = format!("[unit.{UNIT}]\n");
    let mut text = DEMO_CENTER.replacen(&unit, &format!("{unit}{REASONS}"), 1);
    text.push_str(concat!("\n", include_str!("../center.toml")));
    let password = DEMO_CENTER.lines().find(|line| line.starts_with("password_hash"));
    let password =
        password.ok_or_else(|| SampleError::Configuration("the demo has no password".to_owned()))?;
    let count = AGENTS_MIN + plan.conversations / plan.days / CONVERSATIONS_PER_AGENT;
    for (index, nick) in NICKS.iter().cycle().take(count as usize).enumerate() {
        let round = index / NICKS.len();
        let nick = if round == 0 { (*nick).to_owned() } else { format!("{nick} {}", round + 1) };
        let name = nick.to_lowercase().replace(' ', "");
        text.push_str(&format!(
            "\n[agent.{name}]\nnick = \"{nick}\"\nunits = [\"{UNIT}\"]\nroles = [\"agent\"]\nqueues = {QUEUES:?}\n\
             capacity = {CAPACITY}\nskills = {{ contracts = 3 }}\n{password}\n"
        ));
    }
    let mut center = center::parse(&[Source { name: "sample", text: &text }]).map_err(|problems| {
        SampleError::Configuration(problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "))
    })?;
    (center.version, center.level) = (1, level::NEWEST);
    Ok((text, center))
}
