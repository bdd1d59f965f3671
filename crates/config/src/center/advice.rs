//! Warnings about services that lose customers or ratings. Each names the better setting.

use super::reader::{Findings, Problem, SourceLocation};
use super::sections::Center;
use super::sections::flow::steps::{Ask, Flow, StepAction};
use super::sections::reports::Survey;
use super::sections::service::Service;
use crate::center::IdentifyBy;
use crate::center::messaging::ChannelKind;

const RATING_NAME_HINTS: [&str; 6] = ["rating", "stars", "score", "csat", "nps", "satisf"];

const NO_MAIL_WARNING: &str = "customers are not asked for an email address, and see the reply only in the chat; to email it, add [mail]";

const SHARED_KEY_WARNING: &str =
    "edges know an HS256 secret, and with it can open any customer's current chat; use an ES256 public key";

impl Problem {
    /// Whether it only suggests an optional system. Editors show it, but it is no fault of a running node.
    pub fn is_suggestion(&self) -> bool {
        self.message == NO_MAIL_WARNING || self.message == SHARED_KEY_WARNING
    }
}

pub(super) fn warnings(center: &Center, findings: &Findings) -> Vec<Problem> {
    let mut problems = Vec::new();
    let mut has_warned_of_email = false;
    for (name, at) in findings.references.tables("service") {
        let Some(service) = center.services.get(name) else { continue };
        let warnings = [
            ("with_flow", ignored_switch(center, service)),
            ("flow", uncounted_rating(center, service)),
            ("answer_bot", unused_answer_bot(center, service)),
            ("assist_model", unused_assist_model(service)),
            ("leave_message", missing_email(center, service).filter(|_| !has_warned_of_email)),
            ("email_channel", missing_mailbox(center, service)),
            ("ask_rating", unused_survey(center, service)),
            ("identity_key", shared_identity_key(center, service)),
        ];
        has_warned_of_email |= center.features(service).leave_message;
        problems.extend(warnings.into_iter().filter_map(|(key, message)| {
            Some(SourceLocation { key: format!("{}.{key}", at.key), ..at.clone() }.problem(message?))
        }));
    }
    problems.extend(missing_phone_region(center, findings));
    problems
}

/// Warns once, at the first channel whose customers are known by their phone number.
fn missing_phone_region(center: &Center, findings: &Findings) -> Option<Problem> {
    let has_region = center.phone_regions().iter().any(Option::is_some);
    if has_region || !center.contact_rules().identify.contains(&IdentifyBy::Phone) {
        return None;
    }
    let has_numbers = |name: &str| {
        let kind = center.configured_channel(name).map(|channel| channel.kind());
        matches!(kind, Some(ChannelKind::Whatsapp | ChannelKind::Twilio | ChannelKind::Smpp))
    };
    let (_, at) = findings.references.tables("channel").find(|(name, _)| has_numbers(name))?;
    let message = "a customer of this channel who types their phone number without its country code is not \
                   recognized; set `phone_region` in [contacts], for example to \"DE\"";
    Some(at.clone().problem(message.to_owned()))
}

fn ignored_switch(center: &Center, service: &Service) -> Option<String> {
    (service.flow.is_some() && center.feature_keys(service).with_flow == Some(false)).then(|| {
        "has no effect; to do without `hours` or `greeting`, remove them from the service".to_owned()
    })
}

/// A key in a secret file is not read yet, and counts as a secret.
fn shared_identity_key(center: &Center, service: &Service) -> Option<String> {
    let key = service.identity_key.as_deref()?;
    (center.resumes_by_identity(service) && !key.contains("-----BEGIN"))
        .then(|| SHARED_KEY_WARNING.to_owned())
}

fn unused_answer_bot(center: &Center, service: &Service) -> Option<String> {
    (service.answer_bot && center.chat_flow_of(service).is_some()).then(|| {
        "has no effect with a `flow`; add a step with a bot that answers from articles, or use the \
         console's switch"
            .to_owned()
    })
}

fn unused_assist_model(service: &Service) -> Option<String> {
    (service.assist_model.is_some() && !service.assist)
        .then(|| "has no effect unless `assist` is on".to_owned())
}

fn missing_email(center: &Center, service: &Service) -> Option<String> {
    let message = match (center.web_mail(service).is_some(), center.messaging.is_some()) {
        (true, true) => return None,
        (true, false) => {
            "replies are emailed without the links to continue, rate or unsubscribe; set `public_url` in \
             [messaging] (or the setting messaging.public_url) to the URL at which customers reach the chat"
        }
        (false, _) if center.foreign_mailbox(service).is_some() => return None,
        (false, _) => NO_MAIL_WARNING,
    };
    center.features(service).leave_message.then(|| message.to_owned())
}

fn missing_mailbox(center: &Center, service: &Service) -> Option<String> {
    let mailbox = center.withheld_mailbox(service)?;
    Some(format!(
        "its web customers get no email, because the mailbox `{mailbox}` may be another brand's; add an email \
         channel to this service, or choose that mailbox here"
    ))
}

fn unused_survey(center: &Center, service: &Service) -> Option<String> {
    (service.features.ask_rating == Some(true) && !center.features(service).ask_rating).then(|| {
        "has no effect, because the flow asks its own questions after the chat, or `survey` has another `key` or \
         other `scores`"
            .to_owned()
    })
}

fn uncounted_rating(center: &Center, service: &Service) -> Option<String> {
    let flow = center.flow_of(service)?.1;
    let Survey { key, scores, .. } = service.survey.clone().unwrap_or_default();
    if let Some((step, ask)) = questions(flow).find(|(_, ask)| ask.save.as_ref() == Some(&key)) {
        let is_ignored = !ask.choices.is_empty() && !ask.choices.iter().any(|choice| scores.contains(choice));
        return is_ignored.then(|| {
            format!("reports ignore the answers to step `{step}`; list its choices in `survey.scores`, worst first")
        });
    }
    let is_set =
        |action: &StepAction| matches!(action, StepAction::Set(set) if set.values.data.contains_key(&key));
    let (step, saved) = questions(flow).find_map(|(step, ask)| Some((step, rating_key(ask)?)))?;
    (!flow.steps.iter().any(|step| is_set(&step.verb))).then(|| {
        format!(
            "step `{step}` saves a rating as `{saved}`, but reports read `{key}`; set `survey.key` and \
             `survey.scores`, or replace the step with ask_rating = true"
        )
    })
}

fn questions(flow: &Flow) -> impl Iterator<Item = (&str, &Ask)> {
    flow.steps.iter().filter_map(|step| match &step.verb {
        StepAction::Ask(ask) => Some((step.name.as_str(), ask)),
        _ => None,
    })
}

fn rating_key(ask: &Ask) -> Option<&String> {
    let is_scale = ask.choices.len() >= 5 && ask.choices.iter().all(|choice| choice.parse::<u8>().is_ok());
    ask.save.as_ref().filter(|key| is_scale || RATING_NAME_HINTS.iter().any(|name| key.contains(name)))
}
