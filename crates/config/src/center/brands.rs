//! Which mailbox and sender a service's emails use. A brand is a service's title, and never uses another's.

use std::cmp::Reverse;

use super::sections::Center;
use super::sections::integrations::Mail;
use super::sections::service::Service;

/// The titles of a service that only holds channels.
const GENERIC_SERVICE_TITLES: [&str; 5] = ["messaging", "messages", "email", "e-mail", "mail"];

fn brand(service: &Service) -> Option<&str> {
    service
        .title
        .as_deref()
        .filter(|title| !GENERIC_SERVICE_TITLES.iter().any(|it| it.eq_ignore_ascii_case(title)))
}

struct MailboxCandidate<'a> {
    name: &'a str,
    is_mail_sender: bool,
    /// Whether it is another brand's, and the service does not name it.
    is_foreign: bool,
    rank: [bool; 4],
}

impl Center {
    /// What sends the emails to a service's web customers: `[mail]`, or else the mailbox that receives their
    /// replies. If `[mail]` has another address, a service's own mailbox comes first, and so does a brand's.
    #[must_use]
    pub fn web_mail(&self, service: &Service) -> Option<&Mail> {
        let channel = self.web_mailbox(service).and_then(|name| self.channels.get(name));
        let Some((channel, mailbox)) = channel.and_then(|it| Some((it, it.mailbox()?))) else {
            return self.general_mail(service);
        };
        let is_own = self.services.get(&channel.service).is_some_and(|own| std::ptr::eq(own, service));
        let is_first = is_own || self.is_among_brands(service);
        let mail = self.general_mail(service).filter(|_| !is_first || self.is_mail_sender(mailbox.address()));
        Some(mail.unwrap_or(&mailbox.mail))
    }

    /// What sends the emails of a service's flow.
    #[must_use]
    pub fn flow_mail(&self, service: &Service) -> Option<&Mail> {
        self.general_mail(service)
            .filter(|_| !self.is_among_brands(service))
            .or_else(|| self.web_mail(service))
    }

    /// The channel that receives the replies of a service's web customers: the one that it names, its own, the
    /// one with the address of `[mail]`, or else one of the unit. It is another brand's only if it is named.
    #[must_use]
    pub fn web_mailbox<'a>(&'a self, service: &Service) -> Option<&'a str> {
        let usable = self.mailbox_candidates(service).filter(|it| !it.is_foreign);
        usable.map(|it| (Reverse(it.rank), it.name)).min().map(|(_, name)| name)
    }

    /// A mailbox that the service would use if it were not another brand's.
    pub(super) fn foreign_mailbox<'a>(&'a self, service: &Service) -> Option<&'a str> {
        self.mailbox_candidates(service).find(|it| it.is_foreign).map(|it| it.name)
    }

    /// The same, if the service's web customers get no email without it.
    #[must_use]
    pub fn withheld_mailbox<'a>(&'a self, service: &Service) -> Option<&'a str> {
        let features = self.features(service);
        let emails = features.leave_message || features.has_inbox || service.asynchronous.resume_email;
        self.foreign_mailbox(service).filter(|_| emails && self.web_mail(service).is_none())
    }

    /// The mailbox that a service must name to keep sending through `[mail]`.
    pub(super) fn mailbox_to_pin<'a>(&'a self, service: &Service) -> Option<&'a str> {
        self.foreign_sender(service).filter(|_| self.web_mailbox(service).is_none())
    }

    /// `[mail]`, unless it has the address of another brand's mailbox.
    fn general_mail(&self, service: &Service) -> Option<&Mail> {
        self.mail.as_ref().filter(|_| self.foreign_sender(service).is_none())
    }

    fn foreign_sender<'a>(&'a self, service: &Service) -> Option<&'a str> {
        self.mailbox_candidates(service).find(|it| it.is_foreign && it.is_mail_sender).map(|it| it.name)
    }

    fn mailbox_candidates<'a>(&'a self, service: &Service) -> impl Iterator<Item = MailboxCandidate<'a>> {
        self.configured_channels().filter_map(move |(name, channel)| {
            let (address, owner) = (channel.mailbox()?.address(), self.services.get(&channel.service)?);
            let is_named = service.asynchronous.email_channel.as_ref() == Some(name);
            let is_mail_sender = self.is_mail_sender(address);
            let rank = [is_named, std::ptr::eq(owner, service), is_mail_sender, owner.unit == service.unit];
            // The previous release sends everything through `[mail]`.
            let is_allowed = is_named || is_mail_sender && !self.has_current_defaults();
            rank.contains(&true).then(|| {
                let is_foreign = !is_allowed && !self.is_same_brand(service, owner);
                MailboxCandidate { name, is_mail_sender, is_foreign, rank }
            })
        })
    }

    /// A service without a brand has its unit's title, or the only brand there is.
    fn is_same_brand(&self, service_a: &Service, service_b: &Service) -> bool {
        let of_unit = |service: &Service| self.units.get(&service.unit).map(|unit| unit.title.as_str());
        brand(service_a).or_else(|| of_unit(service_a)) == brand(service_b).or_else(|| of_unit(service_b))
            || !self.has_several_brands(&[&service_a.unit, &service_b.unit])
    }

    fn is_among_brands(&self, service: &Service) -> bool {
        self.has_current_defaults() && self.has_several_brands(&[&service.unit])
    }

    fn has_several_brands(&self, units: &[&String]) -> bool {
        let mut brands = self.services.values().filter(|it| units.contains(&&it.unit)).filter_map(brand);
        brands.next().is_some_and(|first| brands.any(|it| it != first))
    }

    fn is_mail_sender(&self, address: &str) -> bool {
        let sender = self.mail.as_ref().map(|mail| holdfast_text::email::bare_address(&mail.from));
        sender.is_some_and(|sender| sender.eq_ignore_ascii_case(address))
    }
}
