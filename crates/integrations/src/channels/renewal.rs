//! Renews Instagram's tokens, which expire after 60 days, even while a channel is idle.

use std::sync::{Arc, Weak};
use std::time::Duration;

use holdfast_channel_adapters::{Job, Outcome, Secret};
use holdfast_config::center::messaging::{Channel, Provider};
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::{Lease, MaintenanceJob};

use super::Channels;
use super::jobs::AttemptOutput;

/// Instagram renews only a token that is a day old.
const RENEWAL_INTERVAL: Duration = Duration::from_secs(25 * 3_600);

struct RenewalJob(Weak<Channels>);

impl MaintenanceJob for RenewalJob {
    /// It needs no fence, because a replaced token stays valid until it expires.
    fn run(&self, _: Arc<dyn Lease>) -> BoxFuture<()> {
        let channels = self.0.upgrade();
        Box::pin(async move {
            let Some(channels) = channels else { return };
            channels.await_restore_release().await;
            loop {
                for name in channels.router.center().channels.keys() {
                    channels.renew(name).await;
                }
                channels.runtime.sleep(RENEWAL_INTERVAL).await;
            }
        })
    }
}

fn configured_token(channel: &Channel) -> Option<&str> {
    if let Provider::Instagram(keys) = &channel.provider { Some(&keys.app.token) } else { None }
}

impl Channels {
    /// The job that renews the tokens.
    pub fn renewal_job(&self) -> Arc<dyn MaintenanceJob> {
        Arc::new(RenewalJob(self.weak_self.clone()))
    }

    /// The latest token of a channel, if this job renews it.
    pub(super) async fn renewed_token(&self, channel: &Channel) -> Option<Secret> {
        let configured = configured_token(channel)?;
        Some(Secret(self.latest_refresh_token(configured).await.unwrap_or_else(|| configured.to_owned())))
    }

    async fn renew(&self, name: &str) {
        let Ok(account) = self.account(&self.router.center(), name) else { return };
        let Some(configured) = configured_token(&account.config) else { return };
        match self.run_steps(&account, &Job::FetchToken, self.renewed_token(&account.config).await).await {
            Ok(AttemptOutput::Done(Outcome::Token { token, .. })) => {
                self.save_refresh_token(configured, token.expose()).await;
                *account.token.lock().await = None;
            }
            Ok(_) => {}
            Err(error) => {
                tracing::warn!(outside = name, error = %error.reason, "cannot renew the channel's token")
            }
        }
    }
}
