//! Decides who wrote an email. Behind a group, a contact form or a forward, that is not the address in `From`,
//! under which strangers would share a conversation. No I/O.

use holdfast_domain::session::email as keys;
use holdfast_mail::{
    Body, Dmarc, Email, Forward, Headers, Kind, ReplyToken, Sender, Thread, TokenKey, is_at_public_provider,
    is_no_reply,
};
use holdfast_text::email::bare_address;

use super::receive::{Arrival, is_same_address};
use crate::email::punycode_address;

/// The accounts of web servers, which often send from their host's domain.
const WEB_SERVER_ACCOUNTS: &str = "wordpress www-data wwwrun";
/// Further names that are no person's in our own domain.
const SITE_ACCOUNTS: &str = "apache nginx httpd nobody www drupal joomla typo3 website webform form forms \
    contactform contact-form formular kontaktformular";
const FORM_OR_PERSON_ACCOUNTS: &str = "info contact kontakt hello mail shop store site web webmaster";

/// Who wrote an email, and how far that is proven.
pub(super) struct Origin<'a> {
    pub(super) sender: Sender,
    pub(super) relay_addresses: Vec<&'a str>,
    /// The email that a colleague has forwarded.
    pub(super) forward: Option<&'a Forward>,
    /// Whether the sender is a form, a group or a no-reply address that names nobody.
    pub(super) is_anonymous: bool,
    pub(super) is_verified: bool,
    /// The value of the fact [`keys::KIND_FACT`].
    pub(super) kind: &'static str,
    pub(super) token: Option<ReplyToken>,
}

impl Arrival<'_> {
    /// `None` without a usable `From`.
    pub(super) fn origin<'e>(&self, email: &'e Email, key: &TokenKey) -> Option<Origin<'e>> {
        let headers = &email.headers;
        let from = headers.from.as_ref()?;
        let dmarc = super::dmarc(self.mailbox, headers);
        let submitter =
            headers.relay.original_sender.as_ref().filter(|_| self.is_relay(headers, &from.address));
        let author = headers.relay.original_from.as_ref().or(submitter).unwrap_or(from);
        // Any sender can claim to be a group, and would thereby avoid the DMARC check of the author's domain.
        let may_use_token = dmarc != Dmarc::Fail
            && !self.is_relay(headers, &author.address)
            && (is_same_address(&author.address, &from.address) || self.is_own_domain(&from.address));
        let token_of = |sender: &Sender| {
            key.latest_authentic(&email.token_candidates, Some(&punycode_address(&sender.address)))
        };
        let token = token_of(author).filter(|_| may_use_token);
        let named = if token.is_none() { self.named_origin(email, &author.address) } else { None };
        let (mut sender, forward) = named.unwrap_or_else(|| (author.clone(), None));
        if sender != *author && sender.name.is_none() && forward.is_none() && !headers.is_reply() {
            sender.name = email.body.as_ref().ok().and_then(Body::form_name);
        }
        let mut relays = vec![from.address.as_str(), author.address.as_str()];
        relays.dedup();
        relays.retain(|address| !is_same_address(address, &sender.address));
        let is_newsletter = email.kind == Kind::Bulk
            && headers.relay.is_group_post
            && !self.is_group_post(headers)
            && !self.is_relay(headers, &sender.address);
        // A server's reports concern different customers.
        let is_report = email.kind == Kind::Bulk && headers.is_server_report && relays.is_empty();
        let is_form = self.is_form_email(email, &author.address);
        let is_anonymous = token.is_none()
            && (is_report
                || is_form && sender == *author
                || !is_newsletter && !self.is_person(headers, &sender.address));
        let is_verified = match token.map(|token| token.thread) {
            Some(Thread::Verified) => true,
            Some(Thread::Unverified | Thread::UnverifiedWithCc) => false,
            Some(Thread::Web | Thread::VerifiedWithCc) | None => {
                dmarc == Dmarc::Pass && relays.is_empty() && !is_anonymous
            }
        };
        // A responder with a new `Reply-To` in each email would never reach the limit of automatic emails.
        let may_loop =
            sender != *author && forward.is_none() && headers.is_reply() && token_of(&sender).is_none();
        let is_submission = is_form || sender != *author && !self.is_reply_to_us(email, key);
        // A colleague may be asking about a vendor's or a phishing email.
        let needs_agent = is_anonymous
            || headers.is_spam()
            || self.is_site_notice(email, &author.address)
            || forward.is_some_and(|it| !self.is_from_agents(email, &author.address, it));
        // Real automatic replies can fail DMARC too, but have their sender's token.
        let is_forged = dmarc == Dmarc::Fail && token_of(author).is_none();
        let kind = match email.kind {
            Kind::AutomaticReply if !is_submission && !is_forged => keys::KIND_AUTOMATIC_REPLY,
            _ if dmarc == Dmarc::Fail || may_loop || needs_agent || is_no_reply(&sender.address) => {
                keys::KIND_UNATTENDED
            }
            Kind::Message => keys::KIND_PERSONAL,
            Kind::Bulk if self.is_group_post(headers) => keys::KIND_PERSONAL,
            Kind::Bulk | Kind::AutomaticReply | Kind::Bounce { .. } | Kind::Delay => keys::KIND_UNATTENDED,
        };
        Some(Origin { sender, relay_addresses: relays, forward, is_anonymous, is_verified, kind, token })
    }

    /// Whether it is a newsletter or a no-reply notice, and has no sign of a customer behind it. A help desk
    /// or a marketplace also marks its users' email as generated, so that header is not enough.
    pub(super) fn is_machine_mail(&self, email: &Email, origin: &Origin<'_>) -> bool {
        let headers = &email.headers;
        let address = &origin.sender.address;
        let names_nobody = |body: &Body| {
            body.forwards.is_empty() && !body.has_form_fields() && body.form_senders().is_empty()
        };
        (headers.is_newsletter || is_no_reply(address))
            && origin.kind == keys::KIND_UNATTENDED
            && origin.relay_addresses.is_empty()
            && email.token_candidates.is_empty()
            && !headers.is_reply()
            && !self.is_relay(headers, address)
            && !self.is_internal(address)
            && email.body.as_ref().is_ok_and(names_nobody)
    }

    /// Whether its sender is a colleague or authenticated, so that words alone must not make it a robot's
    /// email. A responder's subject is the exception, because a greeting would start a loop.
    pub(super) fn has_trusted_sender(&self, email: &Email, key: &TokenKey) -> bool {
        let Some(from) = &email.headers.from else { return false };
        let is_known = match super::dmarc(self.mailbox, &email.headers) {
            Dmarc::Pass => true,
            Dmarc::Fail => false,
            // Servers do not authenticate what their own users submit.
            Dmarc::Unknown => {
                self.is_internal(&from.address) && self.is_person(&email.headers, &from.address)
                    || key
                        .latest_authentic(&email.token_candidates, Some(&punycode_address(&from.address)))
                        .is_some()
            }
        };
        is_known && !email.headers.has_responder_subject(self.is_reply_to_us(email, key))
    }

    /// The other person whom the author names: in a forward, in `Reply-To`, or in a field of a contact form.
    fn named_origin<'e>(&self, email: &'e Email, author: &str) -> Option<(Sender, Option<&'e Forward>)> {
        let headers = &email.headers;
        let body = email.body.as_ref().ok();
        let is_form = self.is_form_email(email, author);
        let is_person = |it: &&Sender| {
            self.is_person(headers, &it.address) && !(is_form && is_same_address(&it.address, author))
        };
        if let Some((sender, forward)) = self.forwarded_sender(email, author) {
            return Some((sender.clone(), Some(forward)));
        }
        let reply_to: Vec<&Sender> = headers.reply_addresses.iter().filter(is_person).collect();
        if let Some(&first) = reply_to.first() {
            return reply_to
                .iter()
                .all(|it| !is_same_address(&it.address, author))
                .then(|| (first.clone(), None));
        }
        // Our own transcripts are automatic, and may have such fields too.
        let is_to_itself =
            email.kind == Kind::Message && self.is_own(author) && headers.to.iter().all(|it| self.is_own(it));
        let form = body.filter(|_| is_form || is_to_itself && !headers.is_reply())?;
        form.form_senders().iter().find(is_person).map(|sender| (sender.clone(), None))
    }

    /// The first outside sender in a colleague's forward. Without one, an agent forwards a colleague's request,
    /// or anyone a form's email.
    fn forwarded_sender<'e>(&self, email: &'e Email, author: &str) -> Option<(&'e Sender, &'e Forward)> {
        let headers = &email.headers;
        let forwards = &email.body.as_ref().ok()?.forwards;
        // An unlisted form in our domain has its user in `Reply-To`.
        let is_colleague = self.mailbox.colleague_forwards
            && self.is_internal(author)
            && self.is_person(headers, author)
            && headers.reply_addresses.iter().all(|it| self.is_internal(&it.address));
        let is_staff = self.is_staff(author);
        // A forger must not write a note in a colleague's name.
        let is_forged = super::dmarc(self.mailbox, headers) == Dmarc::Fail;
        let is_relayed = headers
            .from
            .as_ref()
            .is_some_and(|from| !is_same_address(&from.address, author) && !self.is_internal(&from.address));
        if is_forged || is_relayed || !is_staff && !is_colleague {
            return None;
        }
        let first = |matches: &dyn Fn(&str) -> bool| {
            forwards
                .iter()
                .find_map(|it| Some((it.senders.iter().find(|sender| matches(&sender.address))?, it)))
        };
        let is_customer = |address: &str| !self.is_relay(headers, address) && !self.is_staff(address);
        first(&|it: &str| is_customer(it) && !self.is_internal(it))
            .or_else(|| first(&is_customer).filter(|_| is_staff))
            .or_else(|| first(&|it: &str| self.is_form(it) && !self.is_own(it)))
    }

    /// Whether only agents have passed this forward on.
    fn is_from_agents(&self, email: &Email, author: &str, forward: &Forward) -> bool {
        let all = email.body.iter().flat_map(|body| &body.forwards);
        let mut outer = all.take_while(|it| !std::ptr::eq(*it, forward));
        self.is_staff(author)
            && outer.all(|it| it.senders.last().is_some_and(|from| self.is_staff(&from.address)))
    }

    pub(super) fn is_person(&self, headers: &Headers, address: &str) -> bool {
        !self.is_relay(headers, address) && !is_no_reply(address)
    }

    /// Whether it answers an email of ours. Transcripts and account emails have no reply token.
    pub(super) fn is_reply_to_us(&self, email: &Email, key: &TokenKey) -> bool {
        key.latest_authentic(&email.token_candidates, None).is_some()
            || email
                .headers
                .references
                .iter()
                .any(|id| self.own_addresses().any(|own| domain(own) == domain(id)))
    }

    /// Whether a person wrote it to a group that delivers to us.
    fn is_group_post(&self, headers: &Headers) -> bool {
        let relay = &headers.relay;
        let names_author = relay.original_from.is_some()
            || relay.original_sender.is_some() && !relay.group_addresses.is_empty();
        relay.is_group_post
            && (names_author || relay.group_addresses.iter().any(|address| self.is_own_domain(address)))
    }

    /// Whether many people's email comes through this address: ours, an alias of it, a form or a group.
    pub(super) fn is_relay(&self, headers: &Headers, address: &str) -> bool {
        let is_alias = matches!(&headers.to[..], [only] if is_same_address(only, address))
            && (self.is_own_domain(address)
                || headers.relay.original_sender.is_some()
                || headers.relay.original_from.is_some());
        is_alias
            || self.is_own(address)
            || self.is_form(address)
            || headers.relay.group_addresses.iter().any(|it| is_same_address(it, address))
    }

    /// Whether a form sent it. A colleague may write such fields too, so the sender's address or a header
    /// must also point to a website.
    fn is_form_email(&self, email: &Email, author: &str) -> bool {
        let is_filled_in = |body: &Body| {
            body.forwards.is_empty()
                && body.has_form_fields()
                && body.form_senders().iter().all(|it| !is_same_address(&it.address, author))
        };
        self.is_form(author)
            || self.is_internal(author)
                && (is_no_reply(author)
                    || email.headers.may_be_from_site(has_local_part_in(author, FORM_OR_PERSON_ACCOUNTS)))
                && !self.is_staff(author)
                && email.headers.references.is_empty()
                && email.body.as_ref().is_ok_and(is_filled_in)
    }

    /// A site also reports events such as a registration, whose user has not written to us.
    fn is_site_notice(&self, email: &Email, author: &str) -> bool {
        self.is_form(author)
            && !self.is_listed_form(author)
            && email.headers.reply_addresses.is_empty()
            && !email.body.as_ref().is_ok_and(Body::has_form_fields)
    }

    fn is_form(&self, address: &str) -> bool {
        self.is_listed_form(address)
            || (has_local_part_in(address, WEB_SERVER_ACCOUNTS)
                || has_local_part_in(address, SITE_ACCOUNTS) && self.is_internal(address))
                && !self.is_own(address)
    }

    fn is_listed_form(&self, address: &str) -> bool {
        self.mailbox.forms.iter().any(|form| is_same_address(form, address))
    }

    /// Whether it is ours or an agent's. An agent without an address is recognized by their sign-in name in our
    /// domain.
    pub(super) fn is_staff(&self, address: &str) -> bool {
        let local = address.split('@').next().filter(|_| self.is_own_domain(address));
        self.is_own(address)
            || self.center.agents.iter().any(|(name, agent)| match agent.email_address(name) {
                Some(known) => is_same_address(known, address),
                None => local.is_some_and(|local| local.eq_ignore_ascii_case(&name.0)),
            })
    }

    pub(super) fn is_own(&self, address: &str) -> bool {
        self.own_addresses().any(|own| is_same_address(own, address))
    }

    /// A public provider's domain is not ours, even if our mailbox is there.
    pub(super) fn is_own_domain(&self, address: &str) -> bool {
        !is_at_public_provider(address) && self.own_addresses().any(|own| domain(own) == domain(address))
    }

    /// Whether it is in our domain, a subdomain or a parent domain.
    fn is_internal(&self, address: &str) -> bool {
        let dotted = |address: &str| format!(".{}", domain(address).unwrap_or_default());
        let theirs = dotted(address);
        let mut ours = self.own_addresses().filter(|own| !is_at_public_provider(own)).map(dotted);
        ours.any(|own| own.ends_with(&theirs) || theirs.ends_with(&own))
    }

    fn own_addresses(&self) -> impl Iterator<Item = &str> {
        let channels = self.center.configured_channels().filter_map(|(_, channel)| channel.mailbox());
        channels
            .map(|mailbox| &mailbox.mail)
            .chain(self.center.mail.as_ref())
            .map(|mail| bare_address(&mail.from))
    }
}

fn has_local_part_in(address: &str, accounts: &str) -> bool {
    let local = address.split('@').next().unwrap_or_default();
    accounts.split(' ').any(|name| name.eq_ignore_ascii_case(local))
}

fn domain(address: &str) -> Option<String> {
    punycode_address(address).rsplit_once('@').map(|(_, it)| it.to_ascii_lowercase())
}
