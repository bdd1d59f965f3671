//! An email from another of our mailboxes. It starts a thread that counts as a forward of the conversation
//! that sent it, and the answer returns to that conversation.

use holdfast_base::types::{MessageId, SessionId};
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::Head;
use holdfast_domain::session::event::{Actor, Correction};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::messaging::inbound::InboundAck;
use holdfast_shard_api::request::Request;
use holdfast_shard_api::{Principal, RequestError};

use super::Inbox;
use super::email::UNMATCHED;
use super::parent::into_note;
use super::thread::Submission;

impl Inbox {
    /// Stores the email in the conversation of this channel from which `source` was started, if that takes it.
    pub(super) async fn return_answer(
        &self,
        source: &Head,
        message: &Submission,
    ) -> Result<InboundAck, RequestError> {
        let Some(session) = source.forwarded_from() else { return Ok(UNMATCHED) };
        let channel = self.summary_of(session).await?.and_then(|summary| summary.head.channel);
        let Some(parent) =
            self.read_parent(session).await?.filter(|_| channel.as_ref() == Some(&self.channel))
        else {
            return Ok(UNMATCHED);
        };
        let acknowledged = if ChannelAddress::is_same_sender(&parent.address, &message.event.reply_address) {
            self.append_to(&parent, message.clone()).await?
        } else {
            self.amend_open(session, &into_note(message.clone())).await?
        };
        if let InboundAck::Stored(Some(answered)) | InboundAck::Duplicate(answered) = acknowledged
            && let Some(origin) = parent.forward_source
        {
            self.report_answer(origin, answered, &message.id).await?;
        }
        Ok(acknowledged)
    }

    /// Stores the link that erasure follows, which must precede the copy. False if the source rejects it.
    pub(super) async fn link_copy(&self, source: &Head, copy: SessionId) -> Result<bool, RequestError> {
        if source.email_links.as_ref().is_some_and(|links| links.forwards.contains(&copy.to_string())) {
            return Ok(true);
        }
        let principal = Principal::from_actor(Actor::System);
        let (id, act) = (MessageId(format!("forward {copy}")), Act::Correct(Correction::LinkCopy { copy }));
        let request = ActRequest { by: Actor::System, id, known_seq: None, act };
        match (self.send)(Request::Change { principal, session: source.id, request }).await {
            Ok(_) => Ok(true),
            Err(RequestError::Rejected(_) | RequestError::Quarantined) => Ok(false),
            Err(error) => Err(error),
        }
    }
}
