//! The steps of the built-in flow: `greet → queue → agent → post-process → stop`.

use crate::flow::StepKind;

const STEPS: [(&str, StepKind); 5] = [
    ("greet", StepKind::Greet),
    ("queue", StepKind::Queue),
    ("agent", StepKind::Agent),
    ("post-process", StepKind::PostProcess),
    ("stop", StepKind::Stop),
];

/// The kind of the step with this name; `None` if the name is unknown, for example because a later release
/// added the step.
pub(super) fn step_kind(step: &str) -> Option<StepKind> {
    STEPS.iter().find(|(name, _)| *name == step).map(|(_, kind)| *kind)
}

pub(super) fn first_step() -> Option<&'static str> {
    STEPS.first().map(|(name, _)| *name)
}

pub(super) fn step_after(step: &str) -> Option<&'static str> {
    let at = STEPS.iter().position(|(name, _)| *name == step)?;
    STEPS.get(at + 1).map(|(name, _)| *name)
}

pub(super) fn step_name(kind: StepKind) -> Option<&'static str> {
    STEPS.iter().find(|(_, of)| *of == kind).map(|(name, _)| *name)
}
