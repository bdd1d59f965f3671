//! The JSON of an action's steps.

use std::collections::BTreeMap;

use holdfast_domain::session::event::{ActionEvent, ActionStep};
use serde::Serialize;
use utoipa::ToSchema;

use crate::enums::{ActionEffectJson, ActionEndJson, ActionOutcomeJson};

/// Staff only: a step of an action in another system.
#[derive(Serialize, ToSchema)]
pub(super) struct ActionJson<'a> {
    /// The seq of its `proposed` step.
    proposal: u64,
    /// The configured name, or `unknown` if a bot named an action that it does not have.
    action: &'a str,
    #[serde(flatten)]
    #[schema(inline)]
    step: StepJson<'a>,
}

/// What happened to an action.
#[derive(Serialize, ToSchema)]
#[serde(tag = "step", rename_all = "snake_case")]
#[schema(as = ActionStep)]
enum StepJson<'a> {
    Proposed {
        /// A JSON object as text. After a redaction it may not be valid JSON.
        arguments: &'a str,
        /// The arguments that `bind` supplied; empty for a bot's account.
        bound: &'a BTreeMap<String, String>,
        effect: ActionEffectJson,
        needs_confirmation: bool,
        needs_approval: bool,
        /// Whether the same write has already succeeded in this conversation.
        is_repeat: bool,
    },
    /// The customer agreed.
    Confirmed,
    /// The event's author agreed.
    Approved,
    /// The request is being sent.
    Started,
    Ended {
        outcome: ActionOutcomeJson,
        why: ActionEndJson,
        /// The receiver's response, or the mistake in an invalid proposal.
        result: &'a str,
        /// Whether the result exceeded 16 KiB.
        is_cut: bool,
    },
    /// A person recorded whether an action with an unknown outcome took effect.
    Resolved { happened: bool },
}

impl ActionJson<'_> {
    pub(super) fn hide_bound(&mut self) {
        static NONE: BTreeMap<String, String> = BTreeMap::new();
        if let StepJson::Proposed { bound, .. } = &mut self.step {
            *bound = &NONE;
        }
    }
}

impl<'a> From<&'a ActionEvent> for ActionJson<'a> {
    fn from(event: &'a ActionEvent) -> Self {
        let step = match &event.step {
            ActionStep::Proposed(proposal) => StepJson::Proposed {
                arguments: &proposal.arguments,
                bound: &proposal.bound_arguments,
                effect: proposal.effect.into(),
                needs_confirmation: proposal.needs_confirmation,
                needs_approval: proposal.needs_approval,
                is_repeat: proposal.is_duplicate,
            },
            ActionStep::Confirmed => StepJson::Confirmed,
            ActionStep::Approved => StepJson::Approved,
            ActionStep::Started => StepJson::Started,
            ActionStep::Ended { outcome, reason, result, is_truncated: is_cut } => {
                StepJson::Ended { outcome: (*outcome).into(), why: (*reason).into(), result, is_cut: *is_cut }
            }
            ActionStep::Resolved { happened } => StepJson::Resolved { happened: *happened },
        };
        Self { proposal: event.proposal_seq.0, action: &event.action, step }
    }
}
