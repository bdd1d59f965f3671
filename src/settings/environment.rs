//! Converts a setting's text to the setting's type, and detects `HOLDFAST_` variables that are not settings.

use std::collections::BTreeMap;

use figment::value::{Dict, Value};
use holdfast_text::normalize::{edit_distance, fold_name};

use super::finding::{Finding, Origin, may_be_empty};
use super::keys::{KEYS, SettingKey};
use super::layers::SECRET_SOURCES;

/// The environment variables, other than settings, that commands and tests read. The names are listed without
/// the prefix `HOLDFAST_`.
pub const NON_SETTING_VARIABLES: [&str; 53] = [
    "ADAPTER_TESTS",
    "ADMIN_KEY",
    "BENCH_AGAIN",
    "BIN",
    "BINARY",
    "BLESS",
    "CACHE",
    "CASSANDRA",
    "CASSANDRA_CA",
    "CASSANDRA_DATACENTER",
    "CASSANDRA_FIRST",
    "CASSANDRA_PASSWORD",
    "CASSANDRA_USER",
    "CASSANDRA_XTASK",
    "CHANNEL_SAMPLES",
    "CHART_TOOLS",
    "CHAT_KEY",
    "CI_DENY_MINUTES",
    "CONFIG",
    "DEMO_KEY_SHA256",
    "DEMO_PASSWORD",
    "DRILL_PASSWORD",
    "EMBEDDINGS_KEY",
    "FUZZ",
    "KEY",
    "KEYSPACE",
    "LOAD_PASSWORD",
    "MODEL",
    "MODEL_SEED",
    "MODEL_TRACES",
    "MUTATIONS",
    "OPS_URL",
    "ORACLE_DIR",
    "PHONES",
    "POLLERS",
    "PROMETHEUS_URL",
    "RELEASE",
    "REQUIRE_CASSANDRA",
    "REVERSE_TIES",
    "SIMULATOR_BIN",
    "SIM_BREAK",
    "SIM_ENCRYPTED",
    "SIM_FROM",
    "SIM_MINUTES",
    "SIM_MUTATED",
    "SIM_SEED",
    "SIM_SEEDS",
    "SMS_SEGMENTS",
    "STAFF_URL",
    "STORM",
    "TEST_KEY_FILE",
    "TEST_SEED",
    "XQUAD",
];

const PREFIX: &str = "HOLDFAST_";

/// A variable that begins with `HOLDFAST_` and is not a setting.
#[derive(Clone, Debug)]
pub struct UnknownVariable {
    pub finding: Finding,
    /// Whether the name is almost certainly a misspelled setting. Other unknown names, such as
    /// `HOLDFAST_VERSION`, are often variables that the operator defined for another purpose.
    pub is_near_miss: bool,
}

/// Finds all unknown `HOLDFAST_` variables. Such a variable does not prevent the node from starting, unless
/// its name is related to encryption.
#[must_use]
pub fn unknown_variables(environment: &BTreeMap<String, String>) -> Vec<UnknownVariable> {
    let known: Vec<String> = KEYS
        .iter()
        .map(SettingKey::variable)
        .chain(SECRET_SOURCES.map(|(variable, _)| variable.to_owned()))
        .collect();
    let ours = environment.iter().filter(|(name, _)| name.to_ascii_uppercase().starts_with(PREFIX));
    let unknown = ours.filter(|(name, value)| {
        let rest = name.strip_prefix(PREFIX).unwrap_or_default();
        !known.contains(name)
            && !NON_SETTING_VARIABLES.contains(&rest)
            && !is_injected_by_kubernetes(rest, value)
    });
    unknown.map(|(name, _)| unknown_variable(name, &known)).collect()
}

fn unknown_variable(name: &str, known: &[String]) -> UnknownVariable {
    // Strip the `HOLDFAST_` prefix before comparing. The shared prefix would make every short name look
    // similar to a setting.
    let normalize =
        |name: &str| name.to_ascii_uppercase().replacen(PREFIX, "", 1).replace(['_', '.', '-'], "");
    let typed = normalize(name);
    let allowed_edits = if typed.len() < 10 { 1 } else { 2 };
    let nearest = known.iter().map(|known| (edit_distance(&typed, &normalize(known)), known)).min();
    let near = nearest.filter(|(edits, _)| *edits <= allowed_edits);
    let problem = match near {
        Some((_, near)) => format!("is not a setting; did you mean {near}?"),
        None => "is not a setting and is ignored; `holdfast config keys` lists the settings".to_owned(),
    };
    let finding = Finding { origin: Origin::EnvVar(name.to_owned()), key: String::new(), message: problem };
    UnknownVariable { finding, is_near_miss: near.is_some() }
}

/// Whether Kubernetes injected the variable for a Service whose name begins with `holdfast`.
fn is_injected_by_kubernetes(rest: &str, value: &str) -> bool {
    let rest = format!("_{rest}");
    let address = ["tcp://", "udp://", "sctp://"].iter().any(|scheme| value.starts_with(scheme));
    let port = |(_, after): (&str, &str)| {
        let mut parts = after.split('_');
        let number = parts.next().is_some_and(|part| part.parse::<u16>().is_ok());
        let protocol = parts.next().is_some_and(|part| matches!(part, "TCP" | "UDP" | "SCTP"));
        number && protocol && matches!(parts.next(), None | Some("PROTO" | "PORT" | "ADDR"))
    };
    rest.ends_with("_SERVICE_HOST")
        || rest.contains("_SERVICE_PORT") && value.parse::<u16>().is_ok()
        || rest.ends_with("_PORT") && address
        || rest.rsplit_once("_PORT_").is_some_and(port)
        || rest.split_once("_PORT_").is_some_and(port)
}

/// Removes surrounding whitespace, and the quotes that an `--env-file` leaves in a value.
pub(super) fn trim_and_unquote(text: &str) -> &str {
    let text = text.trim();
    let quoted = |quote| text.strip_prefix(quote).and_then(|rest: &str| rest.strip_suffix(quote));
    quoted('"').or_else(|| quoted('\'')).unwrap_or(text)
}

/// Converts a setting's text to a Boolean, a number or an allowed word, depending on the setting's type. Case
/// is ignored. Text that cannot be converted stays a string.
pub(super) fn coerce(path: &str, text: &str) -> Value {
    let Some(key) = SettingKey::find(path) else { return Value::from(text) };
    let word = fold_name(text);
    if key.default.parse::<bool>().is_ok() || key.allowed == "true, false" {
        match word.as_str() {
            "true" | "yes" | "on" | "1" => return Value::from(true),
            "false" | "no" | "off" | "0" => return Value::from(false),
            _ => {}
        }
    }
    let number = text.trim().parse::<u64>().ok().filter(|_| key.default.parse::<u64>().is_ok());
    let fraction = text.trim().parse::<f64>().ok().filter(|_| key.default.parse::<f64>().is_ok());
    let known = key.allowed_words().is_some_and(|words| words.contains(&word.as_str()));
    match (number, fraction) {
        (Some(number), _) => Value::from(number),
        (None, Some(fraction)) => Value::from(fraction),
        (None, None) if known => Value::from(word),
        (None, None) => Value::from(text),
    }
}

/// Applies [`coerce`] to every string of a table, recursively. Also removes each empty table for which
/// [`may_be_empty`] is true.
pub(super) fn coerce_all(path: &str, values: Dict) -> Dict {
    let convert = |(name, value): (String, Value)| {
        let path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
        let value = match value {
            Value::Dict(tag, inner) => Value::Dict(tag, coerce_all(&path, inner)),
            Value::String(_, text) => coerce(&path, &text),
            other => other,
        };
        let is_absent = value.as_dict().is_some_and(Dict::is_empty) && may_be_empty(&path);
        (!is_absent).then_some((name, value))
    };
    values.into_iter().filter_map(convert).collect()
}
