//! The request of a started action.

use holdfast_base::codec::Redacted;
use holdfast_base::types::{Seq, Time};
use holdfast_config::center::integrations::Action;
use serde_json::{Map, Value};

use crate::session::{DecisionContext, Effect, OpenAction, PendingEffect, Session};

/// What to send for a started action.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub struct ActionRequest {
    /// The event that proposed it.
    pub proposal: Seq,
    /// The event that started it.
    pub started: Seq,
    pub started_at: Time,
    #[show]
    pub name: String,
    #[show]
    pub action: Action,
    /// A JSON object, which includes the bound arguments.
    pub arguments: String,
    /// Milliseconds until its deadline.
    pub within: u64,
}

impl OpenAction {
    /// Whether it was open in a restored backup, so that it may have run since.
    pub(in crate::session) fn is_restored(&self, rules: &DecisionContext<'_>) -> bool {
        rules.restored_at.is_some_and(|restored| self.proposed_at < restored)
    }
}

impl Session {
    pub(super) fn action_effect(&self) -> Option<PendingEffect> {
        let open = self.open_action()?;
        Some(PendingEffect { after: open.started?.1, what: Effect::Action(open.seq) })
    }

    /// The configuration of the open action, if that and its arguments are still as they were proposed.
    pub(in crate::session) fn unchanged_action<'a>(&self, rules: &DecisionContext<'a>) -> Option<&'a Action> {
        let open = self.open_action().filter(|open| !open.is_redacted)?;
        rules
            .center
            .action(&open.name, self.unit())
            .filter(|it| it.fingerprint() == open.proposal.fingerprint)
    }

    /// The request of the started action. `None` if nothing may be sent any more; the clock then ends it.
    #[must_use]
    pub fn action_request(&self, rules: &DecisionContext<'_>, now: Time) -> Option<ActionRequest> {
        let open = self.open_action().filter(|open| !open.is_restored(rules))?;
        let (started_at, started) = open.started?;
        let within = Some(started_at.plus(open.proposal.within).since(now)).filter(|left| *left > 0)?;
        let action = self.unchanged_action(rules)?.clone();
        let mut arguments: Map<String, Value> = serde_json::from_str(&open.proposal.arguments).ok()?;
        arguments
            .extend(open.proposal.bound.iter().map(|(name, value)| (name.clone(), value.as_str().into())));
        let arguments = Value::Object(arguments).to_string();
        let name = open.name.clone();
        Some(ActionRequest { proposal: open.seq, started, started_at, name, action, arguments, within })
    }
}
