//! Responds to the inputs of an erased conversation, from its stub.

use holdfast_base::types::SessionId;
use holdfast_domain::session::event::{
    Actor, ChannelEvent, ChannelEventKind, Redirect, Reopened, SendHistory,
};
use holdfast_domain::session::input::Act;
use holdfast_domain::session::{Head, Rejection};
use holdfast_shard_api::messages::ToSession;
use holdfast_shard_api::{Principal, RequestError};
use holdfast_store::erasure::Stub;

use crate::worker::journal::PendingInput;
use crate::worker::{Completion, Worker};

impl Worker {
    pub(super) fn serve_erased(&mut self, session: SessionId, input: ToSession) {
        let principal = match &input {
            ToSession::Act(principal, ..) | ToSession::Query(principal, _) => principal.clone(),
            ToSession::Agent(agent, message) => return self.reject_archived(agent, message),
            ToSession::Detach(_) => return,
        };
        let reader = self.services.contact_reader();
        self.spawn_completion(async move {
            // The head is the stub, or is about to be replaced by it.
            let error = match reader.stored_head_and_link(session).await {
                Ok((head, _)) => {
                    rejection(&head.unwrap_or_else(|| Stub::default().into_head(session)), &principal, &input)
                        .into()
                }
                Err(_) => RequestError::Unknown,
            };
            PendingInput::Session(input).reject(error);
            Completion::Nothing
        });
    }
}

/// Only a caller who could have read the conversation learns that it was erased.
fn rejection(head: &Head, principal: &Principal, input: &ToSession) -> Rejection {
    if let ToSession::Act(_, request, _) = input
        && let (Act::ReceiveChannelEvent(event), Actor::System) = (&request.act, &principal.by)
    {
        return channel_rejection(head, event);
    }
    let is_authorized = match principal.by {
        Actor::System => true,
        Actor::Party(_) => head.channel.is_none(),
        Actor::Staff(_) | Actor::Integration(_) => {
            head.unit.is_empty() || principal.units.contains(&head.unit)
        }
    };
    if is_authorized { Rejection::Erased } else { Rejection::NoSession }
}

/// The conversation knows no message ids any more. A message that was sent before its end may be a redelivery,
/// which would restore erased text, and is dropped. Any other one belongs to the next conversation.
fn channel_rejection(head: &Head, event: &ChannelEvent) -> Rejection {
    let is_message = event.kind.starts_session();
    let is_lookup = matches!(event.kind, ChannelEventKind::FindDuplicate);
    if (is_message || is_lookup)
        && event.provider_sent_at.is_some_and(|sent_at| sent_at <= head.last_event_at)
    {
        return Rejection::Erased;
    }
    let redirect = if is_message || matches!(event.kind, ChannelEventKind::CheckOpen) {
        let reopened = Reopened::new(head.thread.unwrap_or(head.id), head.id);
        Redirect::UseSuccessor { reopened, history: SendHistory::default() }
    } else {
        Redirect::NotFound { previous: None, is_last: false }
    };
    Rejection::Redirect(Box::new(redirect))
}
