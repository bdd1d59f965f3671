//! The emails that belong in the thread of a linked conversation: those for a merged conversation, and the
//! answers to a forward. An answer must stay in the forward's thread, which is erased with its source.

use futures_util::future::BoxFuture;
use holdfast_base::types::{MessageId, Seq, SessionId};
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::event::{Actor, Correction, LinkKind, SessionLinked};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Rejection, email};
use holdfast_history::threads::successor_id;
use holdfast_shard_api::messaging::inbound::InboundAck;
use holdfast_shard_api::request::Request;
use holdfast_shard_api::{Principal, RequestError, Summary};

use super::Inbox;
use super::email::UNMATCHED;
use super::parent::{Parent, into_note};
use super::thread::{Submission, WALK_STEPS_MAX};

const MERGE_HOPS_MAX: usize = 32;
const FORWARD_DEPTH_MAX: usize = 32;

impl Inbox {
    /// Stores an email for `source` in the thread of `target`, into which that was merged. `UNMATCHED` if the
    /// source's own thread must continue instead.
    pub(super) fn store_in_merged(
        &self,
        source: SessionId,
        target: SessionId,
        message: Submission,
    ) -> BoxFuture<'_, Result<InboundAck, RequestError>> {
        Box::pin(async move {
            match self.read_parent(target).await?.filter(|_| self.merge_hops < MERGE_HOPS_MAX) {
                Some(target) => {
                    let inbox = Self { merge_hops: self.merge_hops + 1, ..self.clone() };
                    inbox.store_in_parent(&target, source, message).await
                }
                None => Ok(UNMATCHED),
            }
        })
    }

    /// Keeps an answer to a forward from adding the customer of its source to the Cc of the next reply, which
    /// would quote the whole exchange. That address remains a suggestion.
    pub(super) async fn omit_source_customers(
        &self,
        mut source: SessionId,
        message: &mut Submission,
    ) -> Result<(), RequestError> {
        let event = &mut message.event;
        for _ in 0..FORWARD_DEPTH_MAX {
            let has_cc = event.data.get(email::REPLY_CC_KEY).is_some_and(|list| !list.is_empty());
            if !has_cc && !event.facts.contains_key(email::WAS_IN_CC_FACT) {
                break;
            }
            let summary = self.summary_of(source).await?;
            // Anyone may be the customer of a source that has expired.
            let is_customer = |address: &str| summary.as_ref().is_none_or(|it| has_address(it, address));
            if let Some(list) = event.data.get_mut(email::REPLY_CC_KEY) {
                *list =
                    email::split_addresses(list).filter(|it| !is_customer(it)).collect::<Vec<_>>().join(", ");
            }
            if is_customer(ChannelAddress::split_email(&event.reply_address).0) {
                event.facts.remove(email::WAS_IN_CC_FACT);
            }
            let Some(earlier) = summary.and_then(|it| it.head.forwarded_from()) else { break };
            source = earlier;
        }
        Ok(())
    }

    /// Stores an answer in the forward's thread. `UNMATCHED` if that is the sender's own thread, or if this
    /// is an automatic reply and no conversation is open.
    pub(super) async fn store_in_forward(
        &self,
        forward: &Parent,
        message: &Submission,
    ) -> Result<InboundAck, RequestError> {
        if self.book.topic() == forward.topic.as_deref()
            && forward.address.eq_ignore_ascii_case(&message.event.reply_address)
        {
            return Ok(UNMATCHED);
        }
        let acknowledged = self.store_in_parent(forward, forward.session, message.clone()).await?;
        if acknowledged != UNMATCHED || message.event.is_automatic_reply() {
            return Ok(acknowledged);
        }
        let mut first = redirected_note(message.clone(), forward.session);
        first.event.nick = Some(ChannelAddress::split_email(&forward.address).0.to_owned());
        first.event.data.retain(|key, _| key == email::SUBJECT_KEY);
        self.append_to(forward, first).await
    }

    /// Only the thread's own customer, with the same verification, writes a message there. Any other email is a
    /// note in its open conversation, and so never changes who gets the replies.
    async fn store_in_parent(
        &self,
        parent: &Parent,
        meant_for: SessionId,
        mut message: Submission,
    ) -> Result<InboundAck, RequestError> {
        message.event.init = None;
        if ChannelAddress::is_same_sender(&parent.address, &message.event.reply_address)
            && !message.event.is_automatic_reply()
        {
            self.append_to(parent, message).await
        } else {
            self.amend_open(parent.session, &redirected_note(message, meant_for)).await
        }
    }

    /// Reports the answer `id` in the conversation `answered` to the open conversation that is or continues the
    /// forward's source. Without one, the answer waits only in its own conversation.
    pub(super) async fn report_answer(
        &self,
        mut source: SessionId,
        answered: SessionId,
        id: &MessageId,
    ) -> Result<(), RequestError> {
        let link = SessionLinked { session: answered, kind: LinkKind::ForwardAnswered, waiting_since: None };
        let id = MessageId(format!("answer {}", id.0));
        let act = Act::Correct(Correction::Link(link));
        let request = ActRequest { by: Actor::System, id, known_seq: Some(Seq(0)), act };
        for _ in 0..WALK_STEPS_MAX {
            let principal = Principal::from_actor(Actor::System);
            match (self.send)(Request::Change { principal, session: source, request: request.clone() }).await
            {
                Err(RequestError::Rejected(Rejection::Closed | Rejection::Stopped | Rejection::Erased)) => {}
                // A retry would get the same rejection, and hold up the sender's later emails.
                Ok(_) | Err(RequestError::Rejected(_) | RequestError::Quarantined) => break,
                Err(_) => return Err(RequestError::Unknown),
            }
            let target = self.summary_of(source).await?.and_then(|summary| summary.head.merged_into());
            source = target.unwrap_or_else(|| successor_id(&self.node.hasher, source));
        }
        Ok(())
    }
}

/// Whether its customer writes from this address or has entered it. The recipient of a forward is no customer.
fn has_address(summary: &Summary, address: &str) -> bool {
    let Summary { head, data, staffing, .. } = summary;
    let sender = staffing.channel.as_ref().map(|state| ChannelAddress::split_email(&state.reply_address).0);
    let entered = data.iter().filter(|(key, _)| key.starts_with("customer.")).map(|(_, value)| value);
    let mut known = head.contact_attributes.values().chain(entered).map(String::as_str).chain(sender);
    head.forwarded_from().is_none() && known.any(|it| it.trim().eq_ignore_ascii_case(address))
}

fn redirected_note(mut message: Submission, meant_for: SessionId) -> Submission {
    message.event.facts.insert(email::INTENDED_SESSION_FACT.to_owned(), meant_for.to_string());
    into_note(message)
}
