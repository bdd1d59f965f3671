//! The request of a started action.

use holdfast_base::codec::Redacted;
use holdfast_base::types::{Seq, Time};
use holdfast_config::center::integrations::Action;
use serde_json::{Map, Value};

use crate::session::{DecisionContext, Effect, OpenAction, PendingEffect, Session};

/// What to send for a started action.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub struct ActionRequest {
    pub proposal_seq: Seq,
    pub started_seq: Seq,
    pub started_at: Time,
    #[show]
    pub name: String,
    #[show]
    pub action: Action,
    /// A JSON object, which includes the bound arguments.
    pub arguments: String,
    pub timeout_ms: u64,
}

impl OpenAction {
    /// Whether it was open in a restored backup, so that it may have run since.
    pub(in crate::session) fn was_open_in_backup(&self, rules: &DecisionContext<'_>) -> bool {
        rules.restored_at.is_some_and(|restored| self.proposed_at < restored)
    }
}

impl Session {
    pub(super) fn action_effect(&self) -> Option<PendingEffect> {
        let open = self.open_action()?;
        Some(PendingEffect { after_seq: open.started?.1, effect: Effect::SendAction(open.proposal_seq) })
    }

    /// The configuration of the open action, if that and its arguments are still as they were proposed.
    pub(in crate::session) fn unchanged_action<'a>(&self, rules: &DecisionContext<'a>) -> Option<&'a Action> {
        let open = self.open_action().filter(|open| !open.is_redacted)?;
        rules
            .center
            .action(&open.name, self.unit())
            .filter(|it| it.fingerprint() == open.proposal.config_fingerprint)
    }

    /// The request of the started action. `None` if nothing may be sent any more; the clock then ends it.
    #[must_use]
    pub fn action_request(&self, rules: &DecisionContext<'_>, now: Time) -> Option<ActionRequest> {
        let open = self.open_action().filter(|open| !open.was_open_in_backup(rules))?;
        let (started_at, started) = open.started?;
        let timeout_ms =
            Some(started_at.plus(open.proposal.timeout_ms).since(now)).filter(|left| *left > 0)?;
        let action = self.unchanged_action(rules)?.clone();
        let mut arguments: Map<String, Value> = serde_json::from_str(&open.proposal.arguments).ok()?;
        arguments.extend(
            open.proposal.bound_arguments.iter().map(|(name, value)| (name.clone(), value.as_str().into())),
        );
        let arguments = Value::Object(arguments).to_string();
        let name = open.name.clone();
        Some(ActionRequest {
            proposal_seq: open.proposal_seq,
            started_seq: started,
            started_at,
            name,
            action,
            arguments,
            timeout_ms,
        })
    }
}
