//! Sends a digest to an agent's devices, as push notifications that name neither a customer nor a queue.

use holdfast_base::types::{AgentId, SessionId};
use holdfast_channel_adapters::push::{self, Notification};
use holdfast_config::center::Center;
use holdfast_config_store::accounts::preferences::{self, NotificationSettings, PushDevice};
use holdfast_config_store::accounts::security as account_security;
use holdfast_config_store::passwords::password_fingerprint;
use holdfast_shard_api::StaffRouter;
use holdfast_shard_api::messaging::delivery::Outcome;

use super::AttentionReason;
use crate::push::staff;
use crate::{Failure, Shared};

/// More conversations than this get one notification together.
const SEPARATE_NOTICES_MAX: usize = 3;
/// Several conversations, an unread one, a mention, and a long wait.
const ENGLISH_TEXTS: [&str; 4] = [
    "Several conversations need you",
    "A conversation of yours has news",
    "A colleague mentioned you",
    "A customer is still waiting for you",
];
const GERMAN_TEXTS: [&str; 4] = [
    "Mehrere Gespräche brauchen Sie",
    "Neues in einem Ihrer Gespräche",
    "Sie wurden erwähnt",
    "Jemand wartet noch auf Sie",
];

/// The devices that have subscribed under the agent's current password.
pub(super) fn current_devices(
    center: &Center,
    agent: &AgentId,
    settings: &NotificationSettings,
) -> Vec<PushDevice> {
    let fingerprint =
        center.agents.get(agent).map(|known| password_fingerprint(known.effective_password_hash()));
    settings
        .devices
        .iter()
        .filter(|device| Some(device.password_fingerprint) == fingerprint)
        .cloned()
        .collect()
}

/// Fails if a retry may help.
pub(super) async fn notify(
    shared: &Shared,
    router: &dyn StaffRouter,
    agent: &AgentId,
    work: &[(SessionId, AttentionReason)],
) -> Result<(), Failure> {
    let center = router.center();
    let rows = router.journals().rows();
    // A sign-out may be newer than the job's copy of the settings.
    let devices =
        preferences::update_notifications(&*rows, agent, |row| current_devices(&center, agent, row)).await;
    let devices = devices.map_err(|_| Failure::NoResponse)?;
    let language = account_security::read(&*rows, agent).await.ok().and_then(|it| it.language);
    let notices = notices(work, if language.as_deref() == Some("de") { GERMAN_TEXTS } else { ENGLISH_TEXTS });
    let mut result = Ok(());
    for device in &devices {
        for (session, body) in &notices {
            let notification = Notification {
                session,
                service: "",
                last_unread_seq: 0,
                unread_count: work.len(),
                title: "Holdfast",
                body,
            };
            let url = format!("?view=mine&open={session}");
            let key = (&*center, router.secret());
            match staff::send(shared, key, &device.subscription, &notification, &url).await {
                Ok(push::Outcome::Sent) => continue,
                Ok(push::Outcome::DeviceGone) => {
                    // If this fails, the next notification finds it gone again.
                    preferences::unsubscribe(&*rows, agent, |it| it.subscription == device.subscription)
                        .await
                        .ok();
                }
                Ok(push::Outcome::Retry) | Err(Outcome::Retry { .. }) => {
                    tracing::warn!(agent = agent.0, "the push service for staff is unavailable; retrying");
                    result = Err(Failure::NoResponse);
                }
                Ok(_) | Err(_) => {
                    tracing::warn!(agent = agent.0, "a push notification for staff was rejected")
                }
            }
            break;
        }
    }
    result
}

/// The conversation and the text of each notification. The one for several conversations names none.
fn notices(
    work: &[(SessionId, AttentionReason)],
    [several, unread, mention, waiting]: [&'static str; 4],
) -> Vec<(String, &'static str)> {
    if work.len() > SEPARATE_NOTICES_MAX {
        return vec![(String::new(), several)];
    }
    let text = |reason: &AttentionReason| match reason {
        AttentionReason::Unread(_) => unread,
        AttentionReason::Mention(_) => mention,
        AttentionReason::Unattended { .. } => waiting,
    };
    work.iter().map(|(session, reason)| (session.to_string(), text(reason))).collect()
}
