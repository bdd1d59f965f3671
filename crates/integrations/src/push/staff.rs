//! Web Push to the devices of staff. Its key is derived from the cluster's secret, so it needs no
//! `[push.web]`.

use holdfast_channel_adapters::push::web::{self, Subscription, VapidKey};
use holdfast_channel_adapters::push::{self, Notification};
use holdfast_config::center::Center;
use holdfast_config::center::messaging::BROWSER_PUSH_HOSTS;
use holdfast_domain::session::event::UndeliveredReason;
use holdfast_shard_api::messaging::delivery::Outcome;

use super::ATTEMPT_TIMEOUT;
use super::exchange::{self, misconfigured};
use crate::Shared;

/// Push services require a contact, even if none is configured.
const FALLBACK_CONTACT: &str = "mailto:holdfast@example.com";

/// The hosts to which notifications may be sent, or `None` if staff get none.
#[must_use]
pub fn allowed_hosts(center: &Center) -> Option<Vec<String>> {
    center.accounts.as_ref().filter(|rules| rules.staff_push)?;
    let web = center.push.as_ref().and_then(|push| push.web.as_ref());
    Some(web.map_or_else(|| BROWSER_PUSH_HOSTS.map(String::from).to_vec(), |web| web.hosts.clone()))
}

/// Apple rejects a subject on an internal domain, which the staff's URL often has.
fn vapid_subject(center: &Center) -> &str {
    let configured = center.push.as_ref().and_then(|push| Some(push.web.as_ref()?.subject.as_str()));
    configured.or(center.public_url().filter(|url| url.starts_with("https:"))).unwrap_or(FALLBACK_CONTACT)
}

/// Makes one attempt. A tap on the notification opens `url`.
pub(crate) async fn send(
    shared: &Shared,
    (center, secret): (&Center, [u8; 32]),
    address: &str,
    notification: &Notification<'_>,
    url: &str,
) -> Result<push::Outcome, Outcome> {
    let unreachable = |_| Outcome::failed(UndeliveredReason::Unreachable);
    let subscription = Subscription::from_address(address, &allowed_hosts(center).unwrap_or_default())
        .map_err(unreachable)?;
    let subject = vapid_subject(center);
    let origin = subscription.origin();
    let now = shared.runtime.now().0 / 1_000;
    let create = async {
        VapidKey::derive(&secret).and_then(|key| key.credential(&origin, subject, now)).map_err(misconfigured)
    };
    let credential = shared.push_credentials.web.get((secret, &origin, subject), now, None, create).await?;
    let request = web::request(&subscription, &credential, notification, url).map_err(unreachable)?;
    let response = shared.timeout(ATTEMPT_TIMEOUT, exchange::send(shared, request)).await;
    let response = response.ok_or_else(|| Outcome::retry(UndeliveredReason::Timeout))??;
    let outcome = web::classify(response.status);
    if !matches!(outcome, push::Outcome::Sent | push::Outcome::DeviceGone) {
        let error = push::error_code(&response.body).unwrap_or_default();
        tracing::warn!(status = response.status, error, "the push service rejected a request for staff");
    }
    Ok(outcome)
}

#[cfg(test)]
mod tests {
    use holdfast_config::center::{Source, parse};

    use super::*;

    #[test]
    fn the_subject_is_never_the_staffs_url() {
        let staff = "[unit.shop]\ntitle = 'Shop'\n[accounts]\nstaff_url = 'https://desk.shop.local'\n";
        let public = format!("{staff}[messaging]\npublic_url = 'https://chat.shop.example'");
        for (text, expected) in [(staff, FALLBACK_CONTACT), (&public, "https://chat.shop.example")] {
            assert_eq!(
                vapid_subject(
                    &parse(&[Source { name: "center.toml", text }]).expect("a valid configuration")
                ),
                expected
            );
        }
    }
}
