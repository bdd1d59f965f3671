//! The metrics whose labels come from the configuration.

use holdfast_config::center::Center;
use holdfast_domain::session::event::TargetKind;

/// Exports the counters that alerts use at zero, before anything is counted. Prometheus does not treat the
/// first sample of a series as an increase, so an alert would otherwise miss the first burst of failures.
pub(super) fn declare_metrics(center: &Center) {
    center.queues.keys().for_each(|queue| holdfast_metrics::shard().declare_queue(queue));
    let messaging = holdfast_metrics::messaging();
    let declare = |kind: TargetKind, name: &str| messaging.declare_destination(kind.label(), name);
    for name in center.channels.keys() {
        messaging.declare_requests(name);
        declare(TargetKind::Channel, name);
    }
    center.subscriptions().for_each(|(name, _)| declare(TargetKind::Webhook, name));
    center.public_push(|_| None).services.iter().for_each(|name| declare(TargetKind::Push, name));
    if center.mail.is_some() || center.has_mailbox() {
        declare(TargetKind::Email, "");
    }
}
