//! The demo's configuration, extended by the teams and agents of the sample history.

use holdfast_config::center::{self, Center, Source, level};

use crate::{Plan, SampleError};

/// The demo's configuration.
pub const DEMO_CENTER: &str = include_str!("../demo.toml");

pub(crate) const DEMO_UNIT: &str = "demo";
pub(crate) const AGENT_QUEUES: [&str; 5] = ["support", "sales", "billing", "contracts", "messaging"];
pub(crate) const AGENT_CAPACITY: u32 = 2;

/// Reports count a reason that the unit does not list as `other`.
const REASONS_TOML: &str = "reasons = [\"break\", \"lunch\", \"meeting\", \"training\", \"end_of_shift\"]\n";
/// The outcomes of the history's live chats, which reports must know too.
const DISPOSITIONS_TOML: &str = "dispositions = [\"solved\", \"refunded\", \"replaced\", \"ordered\", \"advised\", \
    \"retained\", \"cancelled\", \"escalated\", \"no_reply\", \"self_service\"]\n";
const NICKS: [&str; 24] = [
    "Carla", "Deniz", "Farid", "Greta", "Hugo", "Ines", "Jonas", "Kira", "Luca", "Mei", "Noah", "Olga",
    "Pavel", "Rosa", "Sami", "Tess", "Umut", "Vera", "Wim", "Yara", "Zoe", "Aron", "Bea", "Cem",
];
/// Enough to cover a day's opening hours in shifts.
const AGENTS_MIN: u64 = 5;
const DAILY_SESSIONS_PER_AGENT: u64 = 55;

/// The text of the store's first configuration, and the configuration under which its history is generated.
pub(crate) fn configuration(plan: Plan) -> Result<(String, Center), SampleError> {
    let mut text = DEMO_CENTER.to_owned();
    for (table, keys) in [
        ("unit.demo", REASONS_TOML),
        ("service.support", DISPOSITIONS_TOML),
        ("service.sales", DISPOSITIONS_TOML),
    ] {
        text = text.replacen(&format!("[{table}]\n"), &format!("[{table}]\n{keys}"), 1);
    }
    text.push_str(concat!("\n", include_str!("../center.toml")));
    let password = DEMO_CENTER.lines().find(|line| line.starts_with("password_hash"));
    let password =
        password.ok_or_else(|| SampleError::Configuration("the demo has no password".to_owned()))?;
    let count = AGENTS_MIN + plan.conversations / plan.days / DAILY_SESSIONS_PER_AGENT;
    for (index, nick) in NICKS.iter().cycle().take(count as usize).enumerate() {
        let round = index / NICKS.len();
        let nick = if round == 0 { (*nick).to_owned() } else { format!("{nick} {}", round + 1) };
        let name = nick.to_lowercase().replace(' ', "");
        text.push_str(&format!(
            "\n[agent.{name}]\nnick = \"{nick}\"\nunits = [\"{DEMO_UNIT}\"]\nroles = [\"agent\"]\nqueues = {AGENT_QUEUES:?}\n\
             capacity = {AGENT_CAPACITY}\nskills = {{ contracts = 3 }}\n{password}\n"
        ));
    }
    let past = text.clone() + include_str!("../history.toml");
    let mut center = center::parse(&[Source { name: "sample", text: &past }]).map_err(|problems| {
        SampleError::Configuration(problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "))
    })?;
    let services = std::mem::take(&mut center.services).into_iter();
    center.services = services
        .filter_map(|(name, service)| Some((name.strip_prefix("past-")?.to_owned(), service)))
        .collect();
    (center.version, center.level) = (1, level::NEWEST);
    Ok((text, center))
}
