//! The names of the configuration entries that `holdfast drill` adds for its test conversations.

/// A drill's unit, queue and service.
pub const DRILL: &str = "drill";
/// Starts the names of the agents that a drill adds, and whose password it replaces.
pub const DRILL_AGENT: &str = "holdfast-drill";
/// The continuous canary's unit, queue, flow and service. No account or key may have that unit.
pub const CANARY: &str = "holdfast-canary";

/// Whether `holdfast drill` adds this entry when it is missing.
#[must_use]
pub fn is_entry(section: &str, name: &str) -> bool {
    match section {
        "unit" | "queue" | "service" => name == DRILL || name == CANARY,
        "flow" => name == CANARY,
        "agent" => name.starts_with(DRILL_AGENT),
        _ => false,
    }
}
