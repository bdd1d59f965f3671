//! The signature of a caller's emails, and who reads envelopes.

use std::sync::Arc;

use holdfast_config::center::messaging::Mailbox;
use holdfast_conversation::session::event::{Actor, Envelope, Event};
use holdfast_outbound::json::errors::Problem;
use holdfast_shard_api::account_security;
use holdfast_shard_api::api::Principal;

use super::Caller;
use crate::ApiState;

impl Caller {
    /// The caller's own signature, or else the mailbox's; empty if there is none.
    pub(crate) async fn signature(&self, mailbox: &Mailbox) -> Result<String, Problem> {
        let Actor::Staff(agent) = self.actor() else {
            return Ok(mailbox.signature_for("").unwrap_or_default());
        };
        let rows = self.router.journals().rows();
        let own = account_security::read(&*rows, agent).await?.signature;
        let center = self.shared.center();
        let name = center.agents.get(agent).map_or("", |known| known.nick.as_str());
        Ok(own.or_else(|| mailbox.signature_for(name)).unwrap_or_default())
    }
}

/// Whether the event has an envelope that this reader must not get, because it is a bot's account.
pub(crate) fn hides_envelope(shared: &ApiState, who: &Principal, event: &Event) -> bool {
    event.what.envelope().is_some()
        && matches!(&who.by, Actor::Staff(agent) if shared.center().agents.get(agent).is_some_and(|it| it.is_bot))
}

/// Removes such an envelope.
pub(crate) fn hide_envelope(shared: &ApiState, who: &Principal, event: &mut Arc<Event>) {
    if hides_envelope(shared, who, event) {
        Arc::make_mut(event).what.set_envelope(None::<Envelope>);
    }
}
