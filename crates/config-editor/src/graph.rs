//! The steps and branches of a flow, for its diagram.

use holdfast_config::center::flow::steps::{CLOSED_STEP, Flow, Step, StepAction};
use serde::Serialize;
use utoipa::ToSchema;

use crate::redact::Scrubber;

/// A flow as a graph.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = FlowGraph)]
pub struct Graph {
    /// In the order of the file. The flow starts at the first.
    pub steps: Vec<GraphStep>,
    pub branches: Vec<Branch>,
}

/// One step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = FlowGraphStep)]
pub struct GraphStep {
    pub name: String,
    /// The key of its action, such as `ask`, or `pass` if it only jumps.
    pub action: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub title: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub condition: Option<String>,
    /// Whether it runs after the chat has ended.
    pub after_chat: bool,
}

/// A way from one step to another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = FlowBranch)]
pub struct Branch {
    pub from: String,
    /// Absent if the flow ends.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub to: Option<String>,
    /// The result that selects it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub result: Option<String>,
    pub kind: BranchKind,
}

/// Why a branch is taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = FlowBranchKind)]
pub enum BranchKind {
    /// The step ended with a result that `on` lists.
    Result,
    /// The key `next`.
    Next,
    /// The step follows in the file.
    Below,
    /// The step's condition is false.
    Skipped,
    /// The step closed the chat.
    Closed,
}

impl Graph {
    pub(crate) fn of(flow: &Flow, scrubber: &Scrubber) -> Self {
        let shown = |text: &Option<String>| text.as_ref().map(|text| scrubber.scrub(text).into_owned());
        let steps = flow.steps.iter().enumerate().map(|(index, step)| GraphStep {
            name: step.name.clone(),
            action: action_name(step),
            title: shown(&step.title),
            condition: shown(&step.condition),
            after_chat: flow.is_after_chat(index),
        });
        Self {
            steps: steps.collect(),
            branches: (0..flow.steps.len()).flat_map(|index| branches(flow, index)).collect(),
        }
    }
}

const fn action_name(step: &Step) -> &'static str {
    match step.verb {
        StepAction::Pass => "pass",
        StepAction::Say(_) => "say",
        StepAction::Set(_) => "set",
        StepAction::Ask(_) => "ask",
        StepAction::Queue(_) => "queue",
        StepAction::Bot(_) => "bot",
        StepAction::Call(_) => "call",
        StepAction::Mail(_) => "mail",
        StepAction::Wait(_) => "wait",
        StepAction::Close(_) => "close",
    }
}

fn branches(flow: &Flow, index: usize) -> Vec<Branch> {
    let step = &flow.steps[index];
    let branch = |kind, to: Option<&String>, result: Option<&String>| Branch {
        from: step.name.clone(),
        to: to.cloned(),
        result: result.cloned(),
        kind,
    };
    let below = flow.steps.get(index + 1).map(|step| &step.name);
    let mut branches = Vec::new();
    if matches!(step.verb, StepAction::Close(_)) {
        branches.push(branch(
            BranchKind::Closed,
            flow.step_index(CLOSED_STEP).map(|closed| &flow.steps[closed].name),
            None,
        ));
    } else {
        branches
            .extend(step.on.iter().map(|(result, to)| branch(BranchKind::Result, Some(to), Some(result))));
        branches.push(match &step.next {
            Some(next) => branch(BranchKind::Next, Some(next), None),
            None => branch(BranchKind::Below, below, None),
        });
    }
    branches.extend(step.condition.as_ref().map(|_| branch(BranchKind::Skipped, below, None)));
    branches
}
