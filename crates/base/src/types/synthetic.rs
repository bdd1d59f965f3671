//! The names of the configuration entries that `holdfast drill` adds for its test conversations.

/// A drill's unit, queue and service.
pub const DRILL_NAME: &str = "drill";
/// Starts the names of the agents that a drill adds, and whose password it replaces.
pub const DRILL_AGENT_PREFIX: &str = "holdfast-drill";
/// The continuous canary's unit, queue, flow and service. No account or key may have that unit.
pub const CANARY_NAME: &str = "holdfast-canary";

/// Whether a unit, queue or service of this name is for test conversations. Choices and defaults omit it.
#[must_use]
pub fn is_test_name(name: &str) -> bool {
    name == DRILL_NAME || name == CANARY_NAME
}

/// Whether it is the service of a drill or the canary. A shop's own service may have the same name.
#[must_use]
pub fn is_test_service(service: &str, unit: &str) -> bool {
    is_test_name(service) && unit == service
}

/// Whether `holdfast drill` adds this entry when it is missing. `unit` is that of a queue or service, because
/// a shop's own may have the same name.
#[must_use]
pub fn is_drill_entry(section: &str, name: &str, unit: Option<&str>) -> bool {
    match section {
        "unit" | "queue" | "service" => is_test_name(name) && unit.is_none_or(|unit| unit == name),
        "flow" => name == CANARY_NAME,
        "agent" => matches!(name.strip_prefix(DRILL_AGENT_PREFIX), Some("-1" | "-2" | "-3" | "-4")),
        _ => false,
    }
}
