//! The names of the configuration entries that `holdfast drill` adds for its test conversations.

/// A drill's unit, queue and service.
pub const DRILL: &str = "drill";
/// Starts the names of the agents that a drill adds, and whose password it replaces.
pub const DRILL_AGENT: &str = "holdfast-drill";
/// The continuous canary's unit, queue, flow and service. No account or key may have that unit.
pub const CANARY: &str = "holdfast-canary";

/// Whether a unit, queue or service of this name is for test conversations. Choices and defaults omit it.
#[must_use]
pub fn is_name(name: &str) -> bool {
    name == DRILL || name == CANARY
}

/// Whether `holdfast drill` adds this entry when it is missing.
#[must_use]
pub fn is_entry(section: &str, name: &str) -> bool {
    match section {
        "unit" | "queue" | "service" => is_name(name),
        "flow" => name == CANARY,
        "agent" => matches!(name.strip_prefix(DRILL_AGENT), Some("-1" | "-2" | "-3" | "-4")),
        _ => false,
    }
}
