//! Names that point from one part of the configuration to another: collected while the files are read, checked when all are.

use super::Center;
use super::fields::SourceLocation;
use super::problem::Problem;
use crate::limits;
use crate::masking;
use crate::text::normalize::hint;

/// What a name points to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Unit,
    Queue,
    Hours,
    Service,
    Flow,
    Bot,
    Webhook,
    /// No name: that there is a mail server.
    Mail,
    /// A rule by which words are masked.
    Mask,
    /// A pattern of one's own, which hides nothing unless a service names it.
    OwnMask,
    /// No name: a password that is left out, as may be where there is another way to sign in.
    Password,
}

/// A name and where it is written.
#[derive(Clone, Debug)]
pub(super) struct Reference {
    pub(super) kind: Kind,
    pub(super) name: String,
    pub(super) place: SourceLocation,
}

/// A problem for each of the first [`limits::PROBLEMS_MAX`] references that do not resolve. A hint compares a
/// name with all defined ones, so describing every problem would take quadratic time.
pub(super) fn check(center: &Center, references: &[Reference]) -> Vec<Problem> {
    let mut broken: Vec<_> = references.iter().filter(|reference| !resolves(center, reference)).collect();
    broken.sort_by(|a, b| (&a.place.file, a.place.line).cmp(&(&b.place.file, b.place.line)));
    broken.truncate(limits::PROBLEMS_MAX);
    broken.into_iter().map(|reference| reference.place.problem(describe(center, reference))).collect()
}

fn resolves(center: &Center, Reference { kind, name, .. }: &Reference) -> bool {
    match kind {
        Kind::Unit => center.units.contains_key(name),
        Kind::Queue => center.queues.contains_key(name),
        Kind::Hours => center.hours.contains_key(name),
        Kind::Service => center.services.contains_key(name),
        Kind::Flow => center.flows.contains_key(name),
        Kind::Bot => center.bots.contains_key(name),
        Kind::Webhook => center.webhooks.contains_key(name),
        Kind::Mail => center.mail.is_some(),
        Kind::Mask => center.masks.contains_key(name) || masking::known_names().any(|known| known == name),
        Kind::OwnMask => center.uses_mask(name),
        Kind::Password => !center.sign_in.is_empty(),
    }
}

fn describe(center: &Center, Reference { kind, name, .. }: &Reference) -> String {
    let (known, word): (Vec<&str>, _) = match kind {
        Kind::Unit => (center.units.keys().map(String::as_str).collect(), "unit"),
        Kind::Queue => (center.queues.keys().map(String::as_str).collect(), "queue"),
        Kind::Hours => (center.hours.keys().map(String::as_str).collect(), "hours"),
        Kind::Service => (center.services.keys().map(String::as_str).collect(), "service"),
        Kind::Flow => (center.flows.keys().map(String::as_str).collect(), "flow"),
        Kind::Bot => (center.bots.keys().map(String::as_str).collect(), "bot"),
        Kind::Webhook => (center.webhooks.keys().map(String::as_str).collect(), "webhook"),
        Kind::Mail => return "requires a [mail] table with `smtp` and `from`".to_owned(),
        Kind::Mask => {
            let own = center.masks.keys().map(String::as_str);
            (own.chain(masking::known_names().map(|name| name as &str)).collect(), "mask")
        }
        Kind::OwnMask => {
            return format!(
                "is not used: add it to `masks` of a service, such as masks = [\"card\", \"iban\", \"{name}\"]"
            );
        }
        Kind::Password => return "is missing".to_owned(),
    };
    let hint = hint(name, known.iter().copied());
    let listed: Vec<_> = known.iter().copied().take(10).collect();
    let more = if known.len() > listed.len() { ", …" } else { "" };
    let there = if listed.is_empty() {
        format!("none are defined; add a [{word}.{name}] table")
    } else {
        format!("defined: {}{more}", listed.join(", "))
    };
    format!("there is no {word} `{name}`{hint} ({there})")
}
