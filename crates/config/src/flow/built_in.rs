//! The steps of the built-in flow: `greet → queue → agent → post-process → stop`.

use crate::flow::Kind;

const STEPS: [(&str, Kind); 5] = [
    ("greet", Kind::Greet),
    ("queue", Kind::Queue),
    ("agent", Kind::Agent),
    ("post-process", Kind::PostProcess),
    ("stop", Kind::Stop),
];

/// The kind of the step with this name; `None` if the name is unknown, for example because a later release
/// added the step.
pub(super) fn kind(step: &str) -> Option<Kind> {
    STEPS.iter().find(|(name, _)| *name == step).map(|(_, kind)| *kind)
}

pub(super) fn first() -> Option<&'static str> {
    STEPS.first().map(|(name, _)| *name)
}

/// The name of the step that follows `step`.
pub(super) fn after(step: &str) -> Option<&'static str> {
    let at = STEPS.iter().position(|(name, _)| *name == step)?;
    STEPS.get(at + 1).map(|(name, _)| *name)
}

/// The name of the step of this kind.
pub(super) fn named(kind: Kind) -> Option<&'static str> {
    STEPS.iter().find(|(_, of)| *of == kind).map(|(name, _)| *name)
}
