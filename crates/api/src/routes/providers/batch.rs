//! The events of one verified request: each is assigned to a channel by its account id, and they are submitted
//! in order per customer and concurrently across customers.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::stream::{self, StreamExt as _};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_channel_adapters::{Address, Context, InboundEvent, RawRequest, Response};
use holdfast_integrations::channels::{Account, AccountError, Channels};

use crate::policy::ApiState;
use crate::routes::staff::sessions::redact::remove_retracted_copies;

pub(super) const CONCURRENT_CUSTOMERS: usize = 32;

pub(super) struct VerifiedRequest<'a> {
    pub(super) state: &'a ApiState,
    pub(super) channels: &'a Channels,
    /// The channel whose URL received it.
    pub(super) account: Arc<Account>,
    pub(super) context: Context,
    pub(super) request: RawRequest,
}

/// One customer's events on one channel, in the provider's order.
pub(super) struct CustomerEvents {
    pub(super) account: Arc<Account>,
    pub(super) address: Address,
    pub(super) events: Vec<InboundEvent>,
}

impl VerifiedRequest<'_> {
    /// Stores the events that are served here. Returns the upstream's response if others were forwarded.
    pub(super) async fn submit(&self, events: Vec<InboundEvent>) -> Result<Option<Response>, Problem> {
        let (threads, unassigned) = self.group_by_customer(events)?;
        if self.account.config.upstream.is_some() {
            return self.store_or_forward(threads, unassigned).await;
        }
        count_events(&self.account, "ignored", unassigned);
        self.store(threads).await.map(|()| None)
    }

    /// Groups the events by customer, and counts those without a customer or a channel.
    fn group_by_customer(&self, events: Vec<InboundEvent>) -> Result<(Vec<CustomerEvents>, usize), Problem> {
        let (mut accounts, mut threads, mut unassigned) = (BTreeMap::new(), BTreeMap::new(), 0);
        for event in events {
            if !accounts.contains_key(&event.account) {
                accounts.insert(event.account.clone(), self.channel_of(&event.account)?);
            }
            let account = accounts.get(&event.account).cloned().flatten();
            let Some((account, address)) = account.zip(event.reply_address().cloned()) else {
                unassigned += 1;
                continue;
            };
            let thread = threads.entry((account.name.clone(), address.clone()));
            thread.or_insert(CustomerEvents { account, address, events: Vec::new() }).events.push(event);
        }
        Ok((threads.into_values().collect(), unassigned))
    }

    /// The channel with this account id, if its secret verifies the request too.
    fn channel_of(&self, id: &str) -> Result<Option<Arc<Account>>, Problem> {
        if id.is_empty() || id == self.account.adapter.account() {
            return Ok(Some(self.account.clone()));
        }
        let other = match self.channels.sibling_account(&self.channels.router().center(), &self.account, id) {
            Ok(other) => other.adapter.parse_webhook(&self.context, &self.request).is_ok().then_some(other),
            Err(AccountError::NotConfigured) => None,
            Err(AccountError::SecretsUnreadable) => return Err(Code::Unknown.into()),
        };
        Ok(other.or_else(|| self.account.provider.accepts_unknown_accounts.then(|| self.account.clone())))
    }

    /// A failure stops only its customer's events, so a redelivery has less to do.
    pub(super) async fn store(&self, threads: Vec<CustomerEvents>) -> Result<(), Problem> {
        let submissions: Vec<_> = threads.into_iter().map(|thread| self.store_thread(thread)).collect();
        let results: Vec<_> =
            stream::iter(submissions).buffer_unordered(CONCURRENT_CUSTOMERS).collect().await;
        results.into_iter().collect()
    }

    async fn store_thread(&self, thread: CustomerEvents) -> Result<(), Problem> {
        for event in thread.events {
            let is_unsend = matches!(event.kind, holdfast_channel_adapters::InboundKind::Delete { .. });
            let received = self.channels.receive(&thread.account, event).await;
            let session = received.map_err(|error| match Problem::from(error) {
                busy if busy.code == Code::Busy => busy,
                _ => Code::Unknown.into(),
            })?;
            if let Some(session) = session.filter(|_| is_unsend) {
                Box::pin(remove_retracted_copies(self.state, session)).await.map_err(|_| Code::Unknown)?;
            }
        }
        Ok(())
    }
}

pub(super) fn count_events(account: &Account, outcome: &str, events: usize) {
    if events > 0 {
        holdfast_metrics::messaging()
            .inbound_events
            .with_label_values(&[account.name.as_str(), outcome])
            .inc_by(events as u64);
    }
}
