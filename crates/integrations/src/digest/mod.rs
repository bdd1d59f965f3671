//! Notifies staff of new work, by email, by push and in Slack or Teams. A maintenance job follows the change
//! feed. It stores only the time before which everything is reported, so a failover may repeat a digest but
//! omits none.

mod devices;
mod pending;
mod text;

use std::collections::BTreeMap;
use std::sync::{Arc, Weak};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use holdfast_base::types::{AgentId, JournalId, Time};
use holdfast_config::center::Center;
use holdfast_config_store::accounts::preferences::{self, NotificationSettings};
use holdfast_config_store::accounts::security as account_security;
use holdfast_domain::session::outbound::TranscriptEmail;
use holdfast_shard_api::background::{Lease, MaintenanceJob};
use holdfast_shard_api::{BoxFuture, StaffRouter};
use holdfast_store::changes::{Change, FeedCursor, FeedReader, SETTLED_AFTER_MS, Subject};
use holdfast_store::journal::record::index_partition;
use holdfast_store::reading;
use holdfast_store::revisions::Watch;
use holdfast_store::rows::{Batch, Mutation, ReadError, Rows, Table};

use self::pending::WORK_AGE_MS_MAX;
pub use self::pending::{AttentionReason, Digest, PendingWork, Recipient, Topic};
use self::text::DigestText;
use crate::health::Kind;
use crate::http::{self, Post};
use crate::push::staff;
use crate::retry::{Call, Destination};
use crate::{Failure, Outbound};

const POLL_INTERVAL: Duration = Duration::from_secs(5);
/// The time for one round of digests, including retries.
const ROUND_TIMEOUT: Duration = Duration::from_secs(30);
/// The heads that are read at once, and the most such batches between two rounds of digests.
const HEADS_PER_BATCH: usize = 64;
const BATCHES_PER_ROUND_MAX: usize = 256;
const READ_RETRY_WINDOW_MS: u64 = 24 * 3_600_000;
const CURSOR_STORE_INTERVAL_MS: u64 = 60_000;

/// Sends the digests. It does not follow the feed while nobody gets any.
#[derive(Clone)]
pub struct DigestJob {
    pub router: Weak<dyn StaffRouter>,
    pub outbound: Outbound,
}

struct Follower {
    feed: FeedReader,
    pending: PendingWork,
    stored_cursor_time: Time,
}

/// The agents' quiet hours and devices.
#[derive(Default)]
struct AgentSettings {
    watch: Option<Watch>,
    agents: BTreeMap<AgentId, NotificationSettings>,
}

impl AgentSettings {
    /// Reads them only if they may have changed.
    async fn refresh(&mut self, router: &dyn StaffRouter) -> Result<(), ReadError> {
        let source = router.journals();
        let rows = source.rows();
        let watch = self
            .watch
            .get_or_insert_with(|| source.watch(Table::Config, &[preferences::NOTIFICATIONS_PARTITION]));
        if let Some(agents) = watch.refresh(preferences::all_notifications(&*rows)).await? {
            self.agents = agents;
        }
        Ok(())
    }

    fn subscribers(&self, center: &Center) -> Vec<AgentId> {
        let subscribed = self.agents.iter().filter(|(name, settings)| {
            center.agents.get(*name).is_some_and(|agent| !agent.disabled)
                && !devices::current_devices(center, name, settings).is_empty()
        });
        subscribed.map(|(name, _)| name.clone()).collect()
    }

    fn is_quiet(&self, to: &Recipient, now: Time) -> bool {
        let settings = to.agent().and_then(|agent| self.agents.get(agent));
        settings.and_then(|it| it.quiet_times.as_ref()).is_some_and(|quiet| quiet.includes(now))
    }
}

impl MaintenanceJob for DigestJob {
    fn run(&self, lease: Arc<dyn Lease>) -> BoxFuture<()> {
        let job = self.clone();
        Box::pin(async move {
            let mut follower = None;
            let mut settings = AgentSettings::default();
            loop {
                job.outbound.0.runtime.sleep(POLL_INTERVAL).await;
                let Some(router) = job.router.upgrade() else { return };
                if let Err(error) = job.run_round(&*router, &*lease, &mut follower, &mut settings).await {
                    tracing::debug!(%error, "cannot read the new work for digests; retrying");
                }
            }
        })
    }
}

fn partition() -> Bytes {
    index_partition("digests", "")
}

fn cursor_at(time: Time) -> FeedCursor {
    FeedCursor::starting_at(time.plus(SETTLED_AFTER_MS))
}

impl Follower {
    async fn resume(rows: &dyn Rows, now: Time) -> Result<Self, ReadError> {
        let found = reading::partition(rows, Table::RecordIndex, partition(), Bytes::new()).await?;
        let stored = found.first().and_then(|row| FeedCursor::from_bytes(&row.value).ok());
        let earliest = cursor_at(Time(now.0.saturating_sub(WORK_AGE_MS_MAX)));
        let latest = FeedCursor::starting_at(now);
        let cursor = stored.unwrap_or(latest).clamp(earliest, latest);
        Ok(Self {
            feed: FeedReader::new(cursor),
            pending: PendingWork::new(cursor.time()),
            stored_cursor_time: Time(0),
        })
    }

    /// Reads the heads of one batch of changes, and returns whether more are ready.
    async fn read_batch(&mut self, router: &dyn StaffRouter, now: Time) -> Result<bool, ReadError> {
        let rows = router.journals().rows();
        let reader = router.contacts();
        let queues = router.queues();
        let batch = self.feed.read(&*rows, now, HEADS_PER_BATCH).await?;
        let mut changes = Vec::new();
        let mut reads = Vec::new();
        for change in batch.changes {
            if let Change { subject: Subject::Journal(JournalId::Session(id)), .. } = change {
                reads.push(reader.head(id));
                changes.push((id, change));
            }
        }
        let heads = join_all(reads).await;
        let is_staffed = |queue: &str| queues.get(queue).is_some_and(|queue| queue.is_staffed);
        for ((id, change), head) in changes.into_iter().zip(heads) {
            match head {
                Ok(Some(head)) => self.pending.update(id, &head.unit, pending::reasons(&head, is_staffed)),
                Err(_) if now.since(change.at) < READ_RETRY_WINDOW_MS => self.feed.defer(change, now),
                Ok(None) | Err(_) => self.pending.update(id, "", Vec::new()),
            }
        }
        Ok(batch.has_more)
    }

    /// A failed write is repeated in the next round.
    async fn store_cursor(&mut self, rows: &dyn Rows, lease: &dyn Lease) {
        let time = self.pending.oldest_unreported_at().into_iter().fold(self.feed.cursor().time(), Time::min);
        if time >= self.stored_cursor_time && time.since(self.stored_cursor_time) < CURSOR_STORE_INTERVAL_MS {
            return;
        }
        let put = Mutation::Put {
            table: Table::RecordIndex,
            partition: partition(),
            clustering: Bytes::from_static(b"cursor"),
            value: cursor_at(time).to_bytes().into(),
            timestamp: lease.stamp().await,
        };
        if rows.write(Batch { mutations: vec![put] }).await.is_ok() {
            self.stored_cursor_time = time;
        }
    }
}

/// Whether those who should notice the work by themselves are signed out.
async fn are_staff_signed_out(router: &dyn StaffRouter, digest: &Digest) -> bool {
    if let Some(agent) = digest.to.agent() {
        return is_signed_out(router, agent).await;
    }
    let queues = router.queues();
    for (_, reason) in digest.session_counts.keys() {
        let is_away = match reason {
            AttentionReason::Unread(agent) | AttentionReason::Mention(agent) => {
                is_signed_out(router, agent).await
            }
            AttentionReason::Unattended { queue, .. } => {
                !queue.as_ref().and_then(|queue| queues.get(queue)).is_some_and(|queue| queue.is_staffed)
            }
        };
        if is_away {
            return true;
        }
    }
    false
}

async fn is_signed_out(router: &dyn StaffRouter, agent: &AgentId) -> bool {
    router.agent_summary(agent.clone()).await.is_ok_and(|summary| summary.devices.is_empty())
}

impl DigestJob {
    async fn run_round(
        &self,
        router: &dyn StaffRouter,
        lease: &dyn Lease,
        slot: &mut Option<Follower>,
        settings: &mut AgentSettings,
    ) -> Result<(), ReadError> {
        let center = router.center();
        let rows = router.journals().rows();
        let runtime = &self.outbound.0.runtime;
        let has_digests = !Recipient::all(&center).is_empty();
        let has_push = staff::allowed_hosts(&center).is_some();
        if has_digests || has_push {
            settings.refresh(router).await?;
        }
        let subscribers = if has_push { settings.subscribers(&center) } else { Vec::new() };
        if !has_digests && subscribers.is_empty() {
            *slot = None;
            return Ok(());
        }
        let follower = match slot {
            Some(follower) => follower,
            None => slot.insert(Follower::resume(&*rows, runtime.now()).await?),
        };
        for _ in 0..BATCHES_PER_ROUND_MAX {
            if !follower.read_batch(router, runtime.now()).await? {
                break;
            }
        }
        follower.pending.set_subscribers(subscribers);
        let mut digests = follower.pending.due_digests(&center, runtime.now());
        // A digest that is not sent stays due.
        digests.retain(|digest| !settings.is_quiet(&digest.to, runtime.now()));
        if digests.iter().any(Digest::has_team_work) {
            let teams = router.current_overview().await.available_by_queue(&center, runtime.now());
            digests.retain_mut(|digest| digest.omit_work_of_others(&center, &teams));
        }
        let mut sends = Vec::new();
        follower.store_cursor(&*rows, lease).await;
        for digest in &digests {
            sends.push(self.send_if_due(router, lease, &center, digest, &follower.pending));
        }
        let results = join_all(sends).await;
        for (digest, result) in digests.iter().zip(results) {
            let Some(result) = result else { continue };
            follower.pending.record_sent(
                &digest.to,
                result.is_err_and(|it| it.is_transient()),
                runtime.now(),
            );
        }
        Ok(())
    }

    async fn send_if_due(
        &self,
        router: &dyn StaffRouter,
        lease: &dyn Lease,
        center: &Center,
        digest: &Digest,
        pending: &PendingWork,
    ) -> Option<Result<(), Failure>> {
        if !digest.is_overdue && !are_staff_signed_out(router, digest).await {
            return None;
        }
        lease.confirm().await;
        let (name, body) = match &digest.to {
            Recipient::Slack => ("accounts.slack_url", DigestText::new(digest, center, None).to_slack()),
            Recipient::Teams => ("accounts.teams_url", DigestText::new(digest, center, None).to_teams()),
            Recipient::Devices(agent) => {
                let work = pending.pushed_sessions_of(agent);
                return Some(devices::notify(&self.outbound.0, router, agent, work).await);
            }
            Recipient::Agent(agent) => {
                let account = account_security::read(&*router.journals().rows(), agent).await;
                let text =
                    DigestText::new(digest, center, account.ok().and_then(|it| it.language).as_deref());
                let email = TranscriptEmail {
                    smtp: center.mail.clone()?,
                    to: center.agents.get(agent)?.email_address(agent)?.to_owned(),
                    subject: text.subject.to_owned(),
                    intro: text.to_plain(),
                    transcript: Vec::new(),
                };
                return Some(self.outbound.email_staff(email, ROUND_TIMEOUT).await);
            }
        };
        let url = digest.to.url(center)?;
        let destination = Destination::new(Kind::Webhook, name, 1);
        let call = Call { shared: &self.outbound.0, destination: &destination, timeout: ROUND_TIMEOUT };
        let attempt = || async { http::send(call.shared, Post::json(http::parse_url(url)?, &body)).await };
        Some(call.retry(ROUND_TIMEOUT, attempt).await.map(drop).inspect_err(|failure| {
            tracing::warn!(outside = name, error = %failure, "cannot post a digest");
        }))
    }
}
