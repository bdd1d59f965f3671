//! A node's part of receiving channel events: reads the rows of the customer's addresses, finds the
//! conversation, and submits the event to its owner. Keeps no state, so any node can take any event.
//!
//! | Module | Purpose |
//! |---|---|
//! | `convert` | Bounds a provider's event, and derives its ids |
//! | `consent` | Opt-outs and their keywords |
//! | `email` | Replies to resume emails, and automatic replies |
//! | `linked` | Emails for a merged conversation, and answers to a forward |
//! | `internal` | Emails from another of our mailboxes |
//! | `parent` | Emails in the thread of another person than their sender |
//! | `removed` | Quotes of redacted and erased content |
//! | `spam` | The spam marks of email senders |
//! | `thread` | Walks a thread until a conversation takes the event |
//! | `receive` | The steps for each kind of event, and the rows that follow |

mod consent;
mod convert;
mod email;
mod internal;
mod linked;
mod parent;
mod receive;
mod removed;
mod spam;
mod thread;

use std::future::Future;

use holdfast_base::types::SessionId;
use holdfast_config::center::messaging::ChannelKind;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::Rejection;
use holdfast_shard_api::messaging::inbound::{
    AddressFlags, Block, ChannelInbox, DropReason, InboundAck, InboundEvent, InboundKind, NextSession,
    SpamStatus, ThreadState,
};
use holdfast_shard_api::{BoxFuture, RequestError};
use holdfast_store::addresses::{AddressBook, AddressRows, LatestSession};

use super::staff::{NodeRouter, RequestSender, for_node_routers};
use crate::services::NodeServices;

/// Addresses of one customer that are read; further ones are ignored.
const CUSTOMER_ADDRESSES_MAX: usize = 8;
const BAD_ADDRESS: Rejection =
    Rejection::Malformed { field: "to", requirement: "must have 1 to 320 bytes without control characters" };

/// One channel, for the duration of one call.
#[derive(Clone)]
struct Inbox {
    node: NodeServices,
    send: RequestSender,
    book: AddressBook,
    channel: String,
    kind: ChannelKind,
    service: String,
    unit: String,
    merge_hops: usize,
    /// The conversation of another mailbox whose email starts the thread.
    source: Option<SessionId>,
}

for_node_routers!(impl ChannelInbox for Router {
    fn receive(
        &self,
        channel: &str,
        mut event: InboundEvent,
    ) -> BoxFuture<Result<InboundAck, RequestError>> {
        with_inbox(self, channel, |mut inbox| async move {
            inbox.book.set_topic(event.reply_facts.remove(holdfast_domain::session::email::TOPIC_FACT));
            let result = inbox.receive(event).await;
            let labels = [inbox.channel.as_str(), outcome_label(&result)];
            holdfast_metrics::messaging().inbound_events.with_label_values(&labels).inc();
            result
        })
    }

    fn address_flags(&self, channel: &str, address: &str) -> BoxFuture<Result<AddressFlags, RequestError>> {
        let address = address.to_owned();
        with_inbox(self, channel, |inbox| async move {
            Ok(inbox.book.flags(&inbox.channel, inbox.kind, &address, inbox.node.runtime.now()).await?)
        })
    }

    fn set_block(
        &self,
        channel: &str,
        addresses: &[String],
        block: Option<Block>,
    ) -> BoxFuture<Result<(), RequestError>> {
        let addresses = addresses.to_vec();
        with_inbox(self, channel, |inbox| async move {
            for mut rows in inbox.read_address_rows(&inbox.with_other_threads(addresses, block.is_none())).await? {
                inbox.book.change_flags(&mut rows, |flags| flags.block.clone_from(&block)).await?;
            }
            Ok(())
        })
    }

    fn set_opted_out(
        &self,
        channel: &str,
        address: &str,
        opted_out: bool,
    ) -> BoxFuture<Result<(), RequestError>> {
        let event = InboundEvent {
            addresses: vec![address.to_owned()],
            provider_id: String::new(),
            sent_at: None,
            nick: None,
            reply_facts: Default::default(),
            data: Default::default(),
            kind: if opted_out { InboundKind::OptOut } else { InboundKind::OptIn },
        };
        with_inbox(self, channel, |inbox| async move { inbox.receive(event).await.map(drop) })
    }

    fn find_open_session(
        &self,
        channel: &str,
        addresses: &[String],
    ) -> BoxFuture<Result<Option<SessionId>, RequestError>> {
        let addresses = addresses.to_vec();
        with_inbox(self, channel, |inbox| async move {
            let Some(mut cursor) = inbox.start_cursor(&inbox.read_address_rows(&addresses).await?) else { return Ok(None) };
            Ok(inbox.seek_open(&mut cursor, false).await?.then_some(cursor.current.session))
        })
    }

    fn count_email(
        &self,
        channel: &str,
        recipient: &str,
        id: Option<u64>,
    ) -> BoxFuture<Result<bool, RequestError>> {
        let recipient = recipient.to_owned();
        with_inbox(self, channel, |inbox| async move { inbox.count_email(recipient, id).await })
    }

    fn prepare_thread(
        &self,
        channel: &str,
        address: &str,
        topic: Option<&str>,
    ) -> BoxFuture<Result<ThreadState, RequestError>> {
        let (addresses, topic) = ([address.to_owned()], topic.map(str::to_owned));
        with_inbox(self, channel, |mut inbox| async move {
            inbox.book.set_topic(topic);
            let mut cursor = inbox.start_cursor(&inbox.read_address_rows(&addresses).await?).ok_or(BAD_ADDRESS)?;
            if inbox.seek_open(&mut cursor, true).await? {
                return Ok(ThreadState::Open(cursor.current.session));
            }
            let init = inbox.session_init(&cursor, &addresses[0], &addresses).await?;
            let init = init.ok_or(RequestError::Unknown)?;
            Ok(ThreadState::Next(NextSession { session: cursor.current.session, init }))
        })
    }

    fn spam_status(
        &self,
        channel: &str,
        email: &InboundEvent,
    ) -> BoxFuture<Result<SpamStatus, RequestError>> {
        let (addresses, facts) = (email.addresses.clone(), email.reply_facts.clone());
        with_inbox(self, channel, |inbox| async move { inbox.spam_status(&addresses, &facts).await })
    }

    fn clear_spam_mark(&self, channel: &str, address: &str) -> BoxFuture<Result<(), RequestError>> {
        let address = address.to_owned();
        with_inbox(self, channel, |inbox| async move { inbox.clear_spam_mark(&address).await })
    }

    fn record_session(&self, created: &NextSession) -> BoxFuture<Result<(), RequestError>> {
        let origin = created.init.channel.as_deref().cloned().unwrap_or_default();
        let thread = created.init.reopened.as_ref().map_or(created.session, |reopened| reopened.thread);
        let latest = LatestSession { thread, session: created.session, position: origin.thread_position };
        let (addresses, topic) = ([origin.address], origin.topic);
        with_inbox(self, &origin.name, |mut inbox| async move {
            inbox.clear_spam_mark(&addresses[0]).await?;
            inbox.book.set_topic(topic);
            inbox.store_latest(&inbox.read_address_rows(&addresses).await?, &addresses, latest).await
        })
    }
});

fn with_inbox<T: Send + 'static, F: Future<Output = Result<T, RequestError>> + Send + 'static>(
    router: &impl NodeRouter,
    channel: &str,
    call: impl FnOnce(Inbox) -> F,
) -> BoxFuture<Result<T, RequestError>> {
    match Inbox::new(router, channel) {
        Ok(inbox) => Box::pin(call(inbox)),
        Err(rejection) => Box::pin(std::future::ready(Err(rejection.into()))),
    }
}

impl Inbox {
    fn new(router: &impl NodeRouter, name: &str) -> Result<Self, Rejection> {
        let node = router.services().clone();
        let center = router.center();
        let channel = center.configured_channel(name).ok_or(Rejection::NoChannel)?;
        let unit = center.services.get(&channel.service).ok_or(Rejection::NoChannel)?.unit.clone();
        let book = AddressBook::new(node.rows.clone(), node.hasher.clone());
        let kind = channel.kind();
        let service = channel.service.clone();
        Ok(Self {
            node,
            send: router.sender(),
            book,
            channel: name.to_owned(),
            kind,
            service,
            unit,
            merge_hops: 0,
            source: None,
        })
    }

    fn parse_address(&self, address: &str) -> Option<ChannelAddress> {
        ChannelAddress::new(self.kind, address)
    }

    /// The rows of the valid addresses and of their alternative forms, in one round of reads.
    async fn read_address_rows(&self, addresses: &[String]) -> Result<Vec<AddressRows>, RequestError> {
        let valid: Vec<ChannelAddress> = addresses
            .iter()
            .filter_map(|address| self.parse_address(address))
            .take(CUSTOMER_ADDRESSES_MAX)
            .collect();
        Ok(self.book.read(&self.channel, &valid).await?)
    }

    /// Whether these rows are those of one of the addresses, and not only of an alternative form.
    fn is_among(&self, rows: &AddressRows, addresses: &[String]) -> bool {
        addresses.iter().any(|address| self.parse_address(address).as_ref() == Some(&rows.address))
    }

    /// Stores `latest` for each address that has none, or an earlier one of the same thread.
    async fn store_latest(
        &self,
        rows: &[AddressRows],
        addresses: &[String],
        latest: LatestSession,
    ) -> Result<(), RequestError> {
        let is_due = |rows: &&AddressRows| match rows.latest {
            Some(known) => known.thread == latest.thread && known.position < latest.position,
            None => self.is_among(rows, addresses),
        };
        let due: Vec<&AddressRows> = rows.iter().filter(is_due).collect();
        Ok(self.book.store_latest(&due, latest).await?)
    }
}

const fn outcome_label(result: &Result<InboundAck, RequestError>) -> &'static str {
    match result {
        Ok(InboundAck::Stored(_)) => "stored",
        Ok(InboundAck::Duplicate(_)) => "duplicate",
        Ok(InboundAck::Dropped(DropReason::Blocked)) => "blocked",
        Ok(InboundAck::Dropped(DropReason::Unmatched | DropReason::Erased)) => "ignored",
        Ok(InboundAck::Dropped(DropReason::Rejected)) => "rejected",
        Err(_) => "failed",
    }
}
