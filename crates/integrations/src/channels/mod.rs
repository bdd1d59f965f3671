//! Connects the pure adapters of `channel-adapters` with the network, the file store and conversations.
//!
//! | Module | Purpose |
//! |---|---|
//! | `adapters`, `account` | Build the adapter of a configured channel, and keep its token and rate limits |
//! | `jobs`, `transport`, `hosts` | Run an adapter's steps over HTTP, to the allowed hosts only |
//! | `incoming`, `outgoing` | Convert between the adapters' model and the conversation's |
//! | `send` | Delivers one part of a message |
//! | `check`, `setup` | Check a channel and exchange a test message, for the console and the command line |
//! | `smpp` | The binds of SMPP channels, and the rows of their long messages |
//! | `mailbox` | Reads and answers the mailboxes of email channels |
//! | `attachments` | Downloads a file that a customer sent |
//! | `profiles` | A customer's entry point, and the lookup of their name |
//! | `activity` | The latest message and error of each channel, shared by all nodes |

mod account;
mod activity;
mod adapters;
mod attachments;
pub mod check;
pub mod hosts;
mod incoming;
mod jobs;
mod mailbox;
mod outgoing;
mod profiles;
mod renewal;
mod send;
pub mod setup;
mod smpp;
mod transport;

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use holdfast_channel_adapters::Capabilities;
use holdfast_config::center::Center;
use holdfast_domain::session::event::Actor;
use holdfast_files::Files;
use holdfast_runtime::{Runtime, watch};
use holdfast_shard_api::{Principal, StaffRouter};
use holdfast_store::rows::Rows;
use parking_lot::Mutex;
use tokio::sync::Semaphore;

pub use self::account::Account;
use self::activity::ActivityLog;
pub use self::activity::{
    Activity, ActivityTopic, ChannelFault, LatestActivity, is_expiring, is_test_phrase,
};
pub(super) use self::attachments::spawn_download;
pub use self::attachments::{FileHost, ImportError, IncomingFile};
pub use self::incoming::has_our_correlation;
pub use self::jobs::JobError;
pub use self::mailbox::ReviewEmail;

/// The channels of a node.
pub struct Channels {
    runtime: Arc<dyn Runtime>,
    router: Arc<dyn StaffRouter>,
    files: Option<Files>,
    file_host: Box<dyn FileHost>,
    accounts: Mutex<HashMap<String, Arc<Account>>>,
    activity: ActivityLog,
    binds: smpp::Binds,
    downloads: Semaphore,
    lookups: profiles::Lookups,
    cc_deferrals: mailbox::CcDeferrals,
    /// For background tasks.
    weak_self: Weak<Self>,
    /// Holds the health of destinations, which errors in receipts also affect.
    outbound: OnceLock<Weak<crate::Shared>>,
}

/// Why a channel cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AccountError {
    #[error("the channel is not configured")]
    NotConfigured,
    #[error("this node cannot read the channel's secret files")]
    SecretsUnreadable,
}

/// What a channel can do in one conversation.
#[derive(Clone, Debug)]
pub struct ChannelTraits {
    pub capabilities: Capabilities,
    pub has_receipts: bool,
}

impl Channels {
    /// Opens no connection yet.
    #[must_use]
    pub fn new(
        runtime: Arc<dyn Runtime>,
        router: Arc<dyn StaffRouter>,
        rows: Arc<dyn Rows>,
        files: Option<Files>,
        file_host: Box<dyn FileHost>,
    ) -> Arc<Self> {
        let channels = Arc::new_cyclic(|own| Self {
            weak_self: own.clone(),
            lookups: profiles::Lookups::default(),
            binds: smpp::Binds::new(rows.clone()),
            activity: ActivityLog::new(rows, runtime.clone()),
            accounts: Mutex::default(),
            cc_deferrals: mailbox::CcDeferrals::default(),
            downloads: Semaphore::new(attachments::CONCURRENT_DOWNLOADS),
            outbound: OnceLock::new(),
            runtime,
            router,
            files,
            file_host,
        });
        activity::report_expiry(Arc::downgrade(&channels));
        channels
    }

    pub(super) fn report_health_to(&self, outbound: Weak<crate::Shared>) {
        self.outbound.get_or_init(|| outbound);
    }

    /// The node's router.
    #[must_use]
    pub fn router(&self) -> &dyn StaffRouter {
        &*self.router
    }

    /// The account of a channel. It is built again when the channel's configuration has changed.
    ///
    /// # Errors
    /// The channel cannot be used on this node.
    pub fn account(&self, center: &Center, name: &str) -> Result<Arc<Account>, AccountError> {
        let mut accounts = self.accounts.lock();
        let Some(channel) = center.channels.get(name) else {
            accounts.remove(name);
            return Err(center
                .configured_channel(name)
                .map_or(AccountError::NotConfigured, |_| AccountError::SecretsUnreadable));
        };
        let public_url = center.public_url().unwrap_or_default();
        if let Some(known) = accounts.get(name).filter(|known| known.is_current(channel, public_url)) {
            return Ok(known.clone());
        }
        let account = Arc::new(Account::new(name, channel, public_url));
        accounts.retain(|name, _| center.channels.contains_key(name));
        accounts.insert(name.to_owned(), account.clone());
        Ok(account)
    }

    /// The other channel of the same kind that has this id at the provider.
    ///
    /// # Errors
    /// There is none that can be used on this node.
    pub fn sibling_account(
        &self,
        center: &Center,
        original: &Account,
        id: &str,
    ) -> Result<Arc<Account>, AccountError> {
        let mut same_kind =
            center.configured_channels().filter(|(_, other)| other.kind() == original.config.kind());
        let found = same_kind.find(|(name, other)| match self.account(center, name) {
            Ok(account) => account.adapter.account() == id,
            Err(_) => adapters::build(name, other).adapter.account() == id,
        });
        self.account(center, found.ok_or(AccountError::NotConfigured)?.0)
    }

    /// What a channel can do for the customer whose latest message had these facts.
    #[must_use]
    pub fn traits_of(&self, name: &str, facts: &BTreeMap<String, String>) -> Option<ChannelTraits> {
        let account = self.account(&self.router.center(), name).ok()?;
        let conversation = outgoing::conversation_info(facts, None, None);
        let capabilities = account.adapter.capabilities(&self.adapter_context(&account), &conversation);
        Some(ChannelTraits { capabilities, has_receipts: account.provider.has_receipts })
    }

    fn monotonic_now(&self) -> Duration {
        Duration::from_nanos(self.runtime.monotonic_nanos())
    }

    /// Waits until a restored store is released. Reading a mailbox or an SMPP bind consumes messages, which a
    /// rehearsal or an abandoned restore would take with it.
    async fn await_restore_release(&self) {
        const CHECK_EVERY: Duration = Duration::from_millis(100);
        let status = self.router.journals().status();
        while status.get().is_held() {
            self.runtime.sleep(CHECK_EVERY).await;
        }
    }

    /// The future's output, or `None` if `duration` passes first.
    pub async fn timeout<T>(&self, duration: Duration, future: impl Future<Output = T>) -> Option<T> {
        tokio::select! {
            biased;
            output = future => Some(output),
            () = self.runtime.sleep(duration) => None,
        }
    }
}

/// How shard workers reach the channels. Workers start before the router and the file store exist, so their
/// first requests wait here.
#[derive(Default)]
pub struct ChannelsSlot(watch::Sender<Option<Weak<Channels>>>);

impl ChannelsSlot {
    /// Releases the waiting requests.
    pub fn fill(&self, channels: &Arc<Channels>) {
        self.0.send_replace(Some(Arc::downgrade(channels)));
    }

    /// `None` once the node has stopped.
    pub(super) async fn get(&self) -> Option<Arc<Channels>> {
        let mut slot = self.0.subscribe();
        let filled = slot.wait_for(Option::is_some).await.ok()?;
        filled.as_ref()?.upgrade()
    }
}

const fn system_principal() -> Principal {
    Principal::from_actor(Actor::System)
}
