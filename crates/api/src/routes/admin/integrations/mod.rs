//! The health of bots, webhooks, the mail server, channels, push services and identity providers, and their tests.

mod actions;
mod channels;
mod health;
mod test;

pub use health::publish;
use holdfast_config::center::Center;
use holdfast_integrations::health::{Kind, MAIL_SERVER_NAME};

use crate::resource::Routes;

pub(super) fn routes() -> Routes {
    health::routes().merge(test::routes()).merge(channels::routes()).merge(actions::routes())
}

/// The active integrations. Of those whose secret files this node cannot read, only channels and identity
/// providers are included.
fn active_integrations(center: &Center) -> Vec<(Kind, &str)> {
    fn named<'a>(
        kind: Kind,
        names: impl Iterator<Item = &'a String>,
    ) -> impl Iterator<Item = (Kind, &'a str)> {
        names.map(move |name| (kind, name.as_str()))
    }
    let push = center.push.iter().flat_map(|push| {
        let services = [
            ("web", push.web.is_some()),
            ("fcm", push.fcm.is_some()),
            ("apns", push.apns.is_some()),
            ("custom", push.custom.is_some()),
        ];
        services.into_iter().filter_map(|(name, is_set)| is_set.then_some((Kind::Push, name)))
    });
    let mut all: Vec<_> = named(Kind::Bot, center.bots.keys())
        .chain(named(Kind::Webhook, center.webhooks.keys()))
        .chain(center.mail.as_ref().map(|_| (Kind::Mail, MAIL_SERVER_NAME)))
        .chain(named(Kind::Channel, center.configured_channels().map(|(name, _)| name)))
        .chain(named(Kind::Model, center.models.keys()))
        .chain(push)
        .chain(named(Kind::SignIn, center.sign_in.keys()))
        .collect();
    all.sort_unstable();
    all
}
