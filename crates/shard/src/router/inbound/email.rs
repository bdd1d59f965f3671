//! The emails that are not simply appended to their sender's thread.

use holdfast_base::types::SessionId;
use holdfast_config::center::messaging::ChannelKind;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::Rejection;
use holdfast_domain::session::email::{self, AUTOMATIC_EMAIL_RATE_MAX};
use holdfast_domain::session::event::Actor;
use holdfast_shard_api::messaging::inbound::{DropReason, InboundAck};
use holdfast_shard_api::request::Request;
use holdfast_shard_api::{Principal, RequestError, Summary};
use holdfast_store::addresses::{AddressRows, AutomaticEmail, StoredFlags};

use super::Inbox;
use super::parent::Parent;
use super::thread::Submission;

pub(super) const UNMATCHED: InboundAck = InboundAck::Dropped(DropReason::Unmatched);

impl Inbox {
    /// Offers a reply to its web conversation (rule I7), and an automatic reply to the open one. `None` if the
    /// message belongs in the thread.
    pub(super) async fn divert_email(
        &self,
        rows: &[AddressRows],
        message: &mut Submission,
        parents: &[Parent],
    ) -> Result<Option<InboundAck>, RequestError> {
        if let Some(acknowledged) = self.join_parent(message, parents).await? {
            return Ok(Some(acknowledged));
        }
        let web = message.event.facts.remove(email::WEB_SESSION_FACT).and_then(|id| SessionId::parse(&id));
        if let Some(session) = web {
            let mut reply = message.clone();
            // The subject is ours, and must not replace the one from the chat's form.
            reply.event.data.remove(email::SUBJECT_KEY);
            reply.event.data.remove(email::REPLY_CC_KEY);
            let acknowledged = self.amend_one(session, &reply).await?;
            if acknowledged != UNMATCHED {
                return Ok(Some(acknowledged));
            }
            let center = self.node.centers.current();
            let service = self.service_and_unit(&message.event.reply_address).0;
            if center.services.get(&service).is_some_and(|service| center.features(service).has_inbox) {
                let agent = self.summary_of(session).await?.and_then(|summary| summary.head.last_agent);
                message
                    .event
                    .facts
                    .extend(agent.map(|agent| (email::PREVIOUS_AGENT_KEY.to_owned(), agent.0)));
            }
        }
        if !message.event.is_automatic_reply() {
            return Ok(None);
        }
        let mut cursor = self.start_cursor(rows).ok_or(RequestError::Unknown)?;
        if !self.seek_open(&mut cursor, false).await? {
            return Ok(Some(UNMATCHED));
        }
        message.event.is_thread_searched = true;
        self.amend_one(cursor.current.session, message).await.map(Some)
    }

    /// `None` if the conversation does not exist, or was erased.
    pub(super) async fn summary_of(&self, session: SessionId) -> Result<Option<Summary>, RequestError> {
        Ok(self.summary_or_rejection(session).await?.ok())
    }

    pub(super) async fn summary_or_rejection(
        &self,
        session: SessionId,
    ) -> Result<Result<Summary, Rejection>, RequestError> {
        let principal = Principal::from_actor(Actor::System);
        match (self.send)(Request::Summary { session, principal }).await {
            Err(RequestError::Rejected(rejection)) => Ok(Err(rejection)),
            response => response?.into_summary().map(Ok),
        }
    }

    /// See `ChannelInbox::count_email`.
    pub(super) async fn count_email(&self, recipient: String, id: Option<u64>) -> Result<bool, RequestError> {
        let mut rows = self.read_address_rows(&[recipient]).await?.pop().ok_or(RequestError::Unknown)?;
        let ((limit, period), at) = (AUTOMATIC_EMAIL_RATE_MAX, self.node.runtime.now());
        let count = |flags: &mut StoredFlags| {
            let Some(id) = id else { return flags.automatic_emails.clear() };
            flags.automatic_emails.retain(|known| at < known.at.plus(period));
            if flags.automatic_emails.len() < limit as usize
                && flags.automatic_emails.iter().all(|known| known.id != id)
            {
                flags.automatic_emails.push(AutomaticEmail { id, at });
            }
        };
        self.book.change_flags(&mut rows, count).await?;
        Ok(id.is_none_or(|id| rows.flags.automatic_emails.iter().any(|known| known.id == id)))
    }

    pub(super) fn service_and_unit(&self, address: &str) -> (String, String) {
        let center = self.node.centers.current();
        let name = ChannelAddress::email_service(address).filter(|_| self.kind == ChannelKind::Email);
        name.and_then(|name| Some((name.to_owned(), center.services.get(name)?.unit.clone())))
            .unwrap_or_else(|| (self.service.clone(), self.unit.clone()))
    }

    /// Adds the other thread of each email sender, and the shared address behind the thread of a single email.
    /// Anyone can forge an unverified address, so it leads to the verified one only if `includes_verified` is set.
    pub(super) fn with_other_threads(
        &self,
        mut addresses: Vec<String>,
        includes_verified: bool,
    ) -> Vec<String> {
        let shared = addresses.iter().find_map(|address| ChannelAddress::shared_sender(address));
        let shared = shared.filter(|_| self.kind == ChannelKind::Email);
        let shared = shared.map(|(email, is_authentic)| ChannelAddress::email_thread(email, is_authentic));
        addresses.extend(shared);
        let known =
            addresses.iter().filter(|address| includes_verified || ChannelAddress::split_email(address).1);
        let others = known.filter_map(|address| self.parse_address(address)?.other_thread());
        let others: Vec<String> = others.map(|other| other.key().to_owned()).collect();
        [addresses, others].concat()
    }
}
