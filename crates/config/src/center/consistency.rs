//! Rules that span several tables, checked after the last file is read.

use holdfast_base::types::synthetic::CANARY_NAME;
use holdfast_text::normalize::did_you_mean;

use super::reader::{Findings, Problem, SourceLocation};
use super::sections::Center;
use super::sections::crm_link::LINKS_PER_UNIT_MAX;
use super::sections::service::Service;
use super::sections::tag::TAGS_MAX;

const WEBHOOKS_PER_SERVICE_MAX: usize = 4;

pub(super) fn check(center: &Center, findings: &Findings) -> Vec<Problem> {
    let mut problems = Vec::new();
    for (name, at) in findings.references.tables("service") {
        let Some(service) = center.services.get(name) else { continue };
        let errors = [
            ("weight", check_weight(center, service)),
            ("wake_step", check_wake_step(center, service)),
            ("email_channel", check_email_channel(center, service)),
            ("resume_email", check_resume_email(center, service)),
        ];
        problems.extend(errors.into_iter().filter_map(|(key, message)| {
            Some(SourceLocation { key: format!("{}.{key}", at.key), ..at.clone() }.problem(message?))
        }));
        problems.extend(check_webhooks(center, name, &service.unit).map(|message| at.problem(message)));
    }
    if let Some((_, at)) = findings.references.tables("tag").nth(TAGS_MAX) {
        problems.push(at.problem(format!("is one too many: at most {TAGS_MAX} tags are allowed")));
    }
    for unit in center.units.keys() {
        let is_shown = |name: &String| center.crm_links.get(name).is_some_and(|link| link.is_for(unit));
        let mut shown = findings.references.tables("crm_link").filter(|(name, _)| is_shown(name));
        problems.extend(shown.nth(LINKS_PER_UNIT_MAX).map(|(_, at)| {
            at.problem(format!("is one too many: unit `{unit}` may have at most {LINKS_PER_UNIT_MAX} links"))
        }));
    }
    problems.extend(check_step_templates(center, findings));
    problems.extend(check_consent(center, findings));
    problems
}

/// What works but is probably not meant.
pub(super) fn warnings(center: &Center, findings: &Findings) -> Vec<Problem> {
    let is_synchronous =
        |service: &String| center.services.get(service).is_some_and(|s| !s.asynchronous.enabled);
    let channels = findings.references.tables("channel").filter_map(|(name, at)| {
        let service = Some(&center.channels.get(name)?.service).filter(|service| is_synchronous(service))?;
        Some(at.problem(format!(
            "its service `{service}` is not `async`, so conversations close after minutes of silence and cannot \
             be snoozed; set async = true"
        )))
    });
    let emails = |name: &String| center.services.get(name).is_some_and(|s| s.asynchronous.resume_email);
    let services = findings.references.tables("service").filter(|(name, _)| emails(name));
    let is_mailbox = |name: &String| center.channels.get(name).is_some_and(|it| it.mailbox().is_some());
    let needs_url =
        findings.references.tables("channel").filter(|(name, _)| !is_mailbox(name)).chain(services).next();
    let url = needs_url.filter(|_| center.messaging.is_none()).map(|(_, at)| {
        at.problem(
            "needs a public URL: add [messaging] with `public_url`, unless every node has the setting \
             messaging.public_url (the chart's publicUrl)",
        )
    });
    channels.chain(url).chain(warn_of_kept_contacts(center, findings)).collect()
}

fn warn_of_kept_contacts(center: &Center, findings: &Findings) -> Option<Problem> {
    if center.privacy.as_ref().is_some_and(|privacy| privacy.contacts_keep.is_some()) {
        return None;
    }
    let expires = |name: &String| center.services.get(name).is_some_and(|service| service.keep.is_some());
    let (_, at) =
        findings.references.tables("service").find(|(name, _)| *name != CANARY_NAME && expires(name))?;
    Some(SourceLocation { key: format!("{}.keep", at.key), ..at.clone() }.problem(
        "deletes conversations, but their customers' contact profiles are kept forever; set `contacts_keep` \
         in [privacy]",
    ))
}

/// A bot must not write without anybody's consent.
fn check_consent(center: &Center, findings: &Findings) -> Vec<Problem> {
    let problems = findings.references.tables("action").filter_map(|(name, at)| {
        let action = center.actions.get(name)?;
        let (bot, _) = center.bots.iter().find(|(_, bot)| bot.actions.contains(name))?;
        (action.effect.is_write() && action.confirm.is_none() && action.approve_if.is_none()).then(|| {
            at.problem(format!(
                "is a write that bot `{bot}` may propose, so it needs `confirm` or `approve_if`; if it changes \
                 nothing, set effect = \"read\""
            ))
        })
    });
    problems.collect()
}

fn check_step_templates(center: &Center, findings: &Findings) -> Vec<Problem> {
    let mut problems = Vec::new();
    let templates = || center.channels.values().flat_map(|channel| channel.templates.keys());
    for (name, at) in findings.references.tables("flow") {
        let steps = center.flows.get(name).into_iter().flat_map(|flow| &flow.steps);
        let named = steps.filter_map(|step| Some((&step.name, step.template.as_ref()?)));
        problems.extend(named.filter(|(_, template)| !templates().any(|known| known == *template)).map(
            |(step, template)| {
                let hint = did_you_mean(template, templates().map(String::as_str));
                at.problem(format!("step `{step}`: no channel has the template `{template}`{hint}"))
            },
        ));
    }
    problems
}

fn check_email_channel(center: &Center, service: &Service) -> Option<String> {
    let channel = center.channels.get(service.asynchronous.email_channel.as_ref()?)?;
    channel.mailbox().is_none().then(|| "must name a channel with kind = \"email\"".to_owned())
}

fn check_resume_email(center: &Center, service: &Service) -> Option<String> {
    let needs = [
        (service.asynchronous.enabled, "async = true"),
        (center.mail.is_some() || center.web_mail(service).is_some(), "the table [mail]"),
    ];
    let missing: Vec<_> =
        needs.iter().filter(|(present, _)| !present).map(|(_, requirement)| *requirement).collect();
    (service.asynchronous.resume_email && !missing.is_empty())
        .then(|| format!("requires {}", missing.join(" and ")))
}

fn check_webhooks(center: &Center, service: &str, unit: &str) -> Option<String> {
    let count = center.subscriptions().filter(|(_, subscription)| subscription.covers(service, unit)).count();
    (count > WEBHOOKS_PER_SERVICE_MAX).then(|| {
        format!(
            "has {count} webhooks with `events`, but at most {WEBHOOKS_PER_SERVICE_MAX} may cover one service"
        )
    })
}

/// A queue without agents passes, since they may be added later.
fn check_weight(center: &Center, service: &Service) -> Option<String> {
    let weight = service.weight?;
    let queue = &service.queue;
    let agents = center.agents.values().map(|agent| (agent.served_queues(), agent.capacity));
    let groups = center.sign_in.values().flat_map(|provider| provider.group.values());
    let all = agents.chain(groups.map(|group| (group.queues.as_slice(), group.capacity)));
    let largest = all.filter(|(queues, _)| queues.contains(queue)).map(|(_, capacity)| capacity).max()?;
    (largest < weight).then(|| {
        format!(
            "must be at most {largest}, the largest capacity of an agent of queue `{queue}`, not {weight}"
        )
    })
}

fn check_wake_step(center: &Center, service: &Service) -> Option<String> {
    let step = service.asynchronous.wake_step.as_ref()?;
    let Some(name) = &service.flow else { return Some("requires the key `flow`".to_owned()) };
    let flow = center.flows.get(name)?;
    match flow.step_index(step) {
        Some(index) if flow.is_after_chat(index) => {
            Some(format!("`{step}` runs after the chat; name an earlier step"))
        }
        Some(_) => None,
        None => {
            let hint = did_you_mean(step, flow.steps.iter().map(|step| step.name.as_str()));
            Some(format!("there is no step `{step}` in flow `{name}`{hint}"))
        }
    }
}
