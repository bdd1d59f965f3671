//! Selects the service of a reply, and warns of configuration changes that affect listed conversations.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_config::center::Center;
use holdfast_config_editor::Finding;
use holdfast_domain::session::Head;
use holdfast_shard_api::StaffRouter;
use holdfast_shard_api::parking::Paging;

use crate::policy::Caller;

pub(super) fn reply_service<'a>(center: &'a Center, caller: &Caller, head: &'a Head) -> Option<&'a str> {
    select_service(center, head, |unit| unit == head.unit || caller.inbox(unit).is_ok())
}

/// The conversation's or its channel's service. If that is gone or its unit is not allowed, the most similar
/// service of the unit that lists the conversation takes its place.
fn select_service<'a>(
    center: &'a Center,
    head: &'a Head,
    is_allowed: impl Fn(&str) -> bool,
) -> Option<&'a str> {
    let own = original_service(center, head)?;
    if unit_of(center, own).is_some_and(is_allowed) {
        return Some(own);
    }
    let of_unit = center.services.iter().filter(|(_, service)| service.unit == head.unit);
    let best = of_unit.min_by_key(|(_, service)| {
        let suits = if head.channel.is_some() { service.asynchronous.enabled } else { service.anonymous };
        (!suits, head.queue.as_ref() != Some(&service.queue), service.flow.is_some())
    });
    best.map(|(name, _)| name.as_str())
}

fn original_service<'a>(center: &'a Center, head: &'a Head) -> Option<&'a str> {
    let Some(name) = &head.channel else { return Some(&head.service) };
    let channel = center.configured_channel(name)?;
    // A mailbox also receives the replies to other units' web chats.
    let is_other_unit =
        channel.mailbox().is_some() && unit_of(center, &channel.service) != Some(head.unit.as_str());
    Some(if is_other_unit { head.service.as_str() } else { channel.service.as_str() })
}

fn unit_of<'a>(center: &'a Center, service: &str) -> Option<&'a str> {
    center.services.get(service).map(|service| service.unit.as_str())
}

fn loses_service_or_channel(unit: &str, old: &Center, new: &Center) -> bool {
    let has = |center: &Center, service: &str| unit_of(center, service) == Some(unit);
    old.services.keys().any(|name| has(old, name) && !has(new, name))
        || old.configured_channels().any(|(name, channel)| {
            has(old, &channel.service) && new.configured_channel(name).is_none_or(|it| !has(new, &it.service))
        })
}

/// What `new` changes for listed conversations. It reads one page per unit that loses a service or a channel.
pub(crate) async fn config_warnings(router: &dyn StaffRouter, new: &Center) -> Vec<Finding> {
    let old = router.center();
    let mut warnings = Vec::new();
    for unit in old.units.keys() {
        if !loses_service_or_channel(unit, &old, new) {
            continue;
        }
        let page = router
            .follow_ups(vec![unit.clone()], Paging { limit: limits::RECORDS_PER_PAGE, cursor: None })
            .await;
        let mut counts = BTreeMap::<_, u32>::new();
        for (_, head) in page.iter().flat_map(|page| &page.heads) {
            effect_on_reply(&old, new, head)
                .into_iter()
                .for_each(|found| *counts.entry(found).or_default() += 1);
        }
        warnings.extend(counts.into_iter().map(|((path, consequence), count)| {
            let message =
                format!("Needs follow-up lists {count} of its conversations in unit `{unit}`; {consequence}");
            Finding { path, message, ..Finding::default() }
        }));
        if !page.is_ok_and(|page| page.cursor.is_none()) {
            let message =
                "loses a service or channel, and not all of its follow-ups could be checked".to_owned();
            warnings.push(Finding { path: format!("unit.{unit}"), message, ..Finding::default() });
        }
    }
    warnings
}

/// The key of the conversation's service or channel, and what changes for a reply.
fn effect_on_reply(old: &Center, new: &Center, head: &Head) -> Option<(String, String)> {
    let [before, after] = [old, new].map(|center| select_service(center, head, |unit| unit == head.unit));
    let consequence = match after {
        _ if after == before => return None,
        Some(service) => format!("that unit's replies will use the service `{service}`"),
        None if !new.units.contains_key(&head.unit) => {
            "nobody can see them until the unit is restored".to_owned()
        }
        None if original_service(new, head).is_none() => {
            "nobody can reply until the channel is restored".to_owned()
        }
        None => "that unit cannot reply until it has a service again".to_owned(),
    };
    let path = head
        .channel
        .as_ref()
        .map_or_else(|| format!("service.{}", head.service), |name| format!("channel.{name}"));
    Some((path, consequence))
}
