//! Channels of the kind `email`. The inbox is the queue: one node stores each email and then moves it.
//!
//! | Module | Purpose |
//! |---|---|
//! | `connect`, `imap` | The IMAP connection and its commands |
//! | `reader` | Polls one mailbox |
//! | `tries` | Sets aside an email that ends its reader's process |
//! | `restore` | Returns the emails that a restored backup lacks to the inbox |
//! | `origin` | Decides who wrote an email |
//! | `quoted` | Collects the texts that a reply may quote |
//! | `receive` | Decides where an email belongs, and converts it |
//! | `thread` | Topics, Cc addresses, and emails for another person's thread |
//! | `others` | Emails of our other mailboxes, and of people whom we have copied |
//! | `review` | Lists what could not be read |
//! | `spam` | Lists the junk folder, and releases spam |
//! | `stored` | Finds what a conversation still shows of such an email |
//! | `erasure` | Deletes the emails of erased conversations |
//! | `refresh` | Stores a replaced refresh token |
//! | `download` | Fetches an attachment |
//! | `send` | Collects the content of a reply |
//! | `frame` | Adds the template's parts: HTML, signature, rating links and the quote |
//! | `check` | The connection test |

mod check;
mod connect;
mod download;
mod erasure;
mod frame;
mod imap;
mod origin;
mod others;
mod quoted;
mod reader;
mod receive;
mod refresh;
mod restore;
mod review;
mod send;
mod spam;
mod stored;
mod thread;
mod tries;

use std::sync::{Arc, Weak};
use std::time::Duration;

use futures_util::future::{join_all, pending};
use holdfast_channel_adapters::{
    Capabilities, ChannelAdapter, Context, ConversationInfo, ErrorClass, FailureReason, FileRule,
    InboundBatch, InvalidSignature, Job, LengthUnit, ProviderProfile, RawRequest, Response, Setup, Step,
};
use holdfast_config::center::Center;
use holdfast_config::center::messaging::Mailbox;
use holdfast_domain::session::email::CONTENT_BYTES_MAX;
use holdfast_domain::session::event::CHANNEL_TEXT_BYTES_MAX;
use holdfast_mail::{Dmarc, Headers, TrustedServer};
use holdfast_runtime::oneshot;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::{Lease, MaintenanceJob};
use tokio::sync::RwLock;

pub(super) use self::download::DownloadState;
use self::reader::Reader;
pub use self::review::ReviewEmail;
pub(super) use self::send::CcDeferrals;
use super::Channels;
use crate::Shared;

/// How often the readers are compared with the configuration, whose secret files change without a new version.
const REFRESH_INTERVAL: Duration = Duration::from_secs(5);

/// A mailbox's address as an adapter. It has no webhooks and no HTTP jobs.
pub(super) struct MailboxAdapter(pub(super) String);

impl ChannelAdapter for MailboxAdapter {
    fn account(&self) -> &str {
        &self.0
    }

    fn provider_profile(&self) -> ProviderProfile {
        ProviderProfile::default()
    }

    fn setup(&self, _: &Context) -> Setup {
        Setup::default()
    }

    fn parse_webhook(&self, _: &Context, _: &RawRequest) -> Result<InboundBatch, InvalidSignature> {
        Err(InvalidSignature)
    }

    fn capabilities(&self, _: &Context, _: &ConversationInfo) -> Capabilities {
        capabilities()
    }

    fn next_step(&self, _: &Context, _: &Job, _: &[Response]) -> Step {
        Step::unsupported("webhooks or HTTP requests")
    }
}

fn capabilities() -> Capabilities {
    let files = vec![FileRule::new(&["*"], CONTENT_BYTES_MAX.into(), 0)];
    Capabilities { file_rules: files, ..Capabilities::text_only(CHANNEL_TEXT_BYTES_MAX, LengthUnit::Bytes) }
}

struct PollingJob(Weak<Channels>);

impl MaintenanceJob for PollingJob {
    /// It needs no fence, because two readers at once are harmless.
    fn run(&self, _: Arc<dyn Lease>) -> BoxFuture<()> {
        let channels = self.0.upgrade();
        Box::pin(async move {
            let Some(channels) = channels else { return };
            channels.await_restore_release().await;
            loop {
                let mailboxes = usable_mailboxes(&channels.router.center());
                tokio::select! {
                    () = channels.read_mailboxes(&mailboxes) => {}
                    () = channels.mailboxes_changed(&mailboxes) => {}
                }
            }
        })
    }
}

impl Channels {
    /// The job that reads all mailboxes.
    pub fn mailbox_job(&self) -> Arc<dyn MaintenanceJob> {
        Arc::new(PollingJob(self.weak_self.clone()))
    }

    /// Never returns.
    async fn read_mailboxes(&self, mailboxes: &[(String, Mailbox)]) {
        let retry_lock = RwLock::new(());
        let mut readers = Vec::new();
        for (name, mailbox) in mailboxes {
            readers.push(Reader::new(self, name, mailbox, &retry_lock).run());
        }
        join_all(readers).await;
        pending::<()>().await;
    }

    async fn mailboxes_changed(&self, known: &[(String, Mailbox)]) {
        loop {
            let center = self.router.center();
            if usable_mailboxes(&center) != known {
                return;
            }
            self.timeout(REFRESH_INTERVAL, self.router.center_changed(center.version)).await;
        }
    }

    fn shared(&self) -> Result<Arc<Shared>, FailureReason> {
        let stopping = || FailureReason::new(ErrorClass::Transient, "The node is stopping.");
        self.outbound.get().and_then(Weak::upgrade).ok_or_else(stopping)
    }

    /// Parses or decodes outside the async threads; `None` after a panic.
    async fn spawn_blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Option<T> {
        let (done, result) = oneshot::channel();
        self.runtime.spawn_blocking(Box::new(move || drop(done.send(work()))));
        result.await.ok()
    }
}

/// The email channels whose secrets this node can read.
fn usable_mailboxes(center: &Center) -> Vec<(String, Mailbox)> {
    center
        .channels
        .iter()
        .filter_map(|(name, channel)| Some((name.clone(), channel.mailbox()?.clone())))
        .collect()
}

fn dmarc(mailbox: &Mailbox, headers: &Headers) -> Dmarc {
    let trusted = trusted_server(mailbox);
    if mailbox.behind_filter { headers.dmarc_behind_filter(trusted) } else { headers.dmarc(trusted) }
}

fn trusted_server(mailbox: &Mailbox) -> TrustedServer<'_> {
    match &mailbox.authentication_server {
        Some(name) => TrustedServer::Named(name),
        None if mailbox.microsoft_authentication => TrustedServer::Microsoft,
        None => TrustedServer::None,
    }
}
