//! Runs and decides actions. The session's owner checks that the caller may change the conversation.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{MessageId, SessionId};
use holdfast_domain::session::event::ActionCommand;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::Receipt;

use super::{Caller, Permission};

impl Caller {
    /// Submits a command, and audits it without its arguments.
    pub async fn submit_action_command(
        &self,
        session: SessionId,
        id: MessageId,
        command: ActionCommand,
    ) -> Result<Receipt, Problem> {
        let center = self.state.center();
        let (action, detail) = match &command {
            // Any other name is the caller's own text.
            ActionCommand::Run { action, .. } => {
                ("action_run", center.actions.get_key_value(action).map(|(name, _)| name.clone()))
            }
            ActionCommand::Approve { proposal } => ("action_approve", Some(format!("seq {proposal}"))),
            ActionCommand::Decline { proposal } => ("action_decline", Some(format!("seq {proposal}"))),
            ActionCommand::Resolve { proposal, .. } => ("action_resolve", Some(format!("seq {proposal}"))),
            ActionCommand::Report { .. } => return Err(Code::NotAllowed.into()),
        };
        let work = async {
            let principal = self.acting_principal(Permission::RunActions)?;
            let request =
                ActRequest { by: principal.by.clone(), id, known_seq: None, act: Act::Action(command) };
            Ok(self.state.sessions().act(principal, session, request).await?)
        };
        let event = self.audit_event(action).object(session).detail(detail.unwrap_or_default());
        self.state.audit_change(event, work).await
    }
}
