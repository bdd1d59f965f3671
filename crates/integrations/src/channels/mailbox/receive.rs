//! Decides which thread an email joins, and converts it into an event. No I/O.

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_base::types::{Seq, SessionId};
use holdfast_config::center::Center;
use holdfast_config::center::messaging::Mailbox;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::email as keys;
use holdfast_domain::session::event::{
    CHANNEL_FILES_MAX, Envelope, HtmlOmitted, ReceiptStatus, UndeliveredReason,
};
use holdfast_mail::html::WithholdReason;
use holdfast_mail::{
    Body, Dmarc, Email, Kind, REMOVED_MESSAGE_ID, ReplyToken, ServiceHash, Thread, TokenKey, Unreadable,
    credentials, lines_below_headers,
};
use holdfast_shard_api::messaging::inbound::{
    CorrelationId, InboundEvent, InboundKind, InboundMessage, InboundReceipt,
};

use super::check::TEST_SUBJECT;
use super::download;
use super::imap::ListedEmail;
use super::origin::Origin;
use crate::channels::is_test_phrase;
use crate::email::{is_bad_address_code, punycode_address};

/// Seconds for which a reply to a resume email continues its web conversation.
const RESUME_WITHIN_SECS: u64 = 7 * 24 * 3_600;

/// Where and when an email arrived.
pub(super) struct Arrival<'a> {
    pub(super) center: &'a Center,
    pub(super) channel: &'a str,
    pub(super) mailbox: &'a Mailbox,
    pub(super) secret: [u8; 32],
    pub(super) uid_validity: u32,
    pub(super) listed: ListedEmail,
}

/// What to do with an email.
#[derive(Default)]
pub(super) struct Intake {
    pub(super) event: Option<InboundEvent>,
    /// What is stored instead if no open conversation takes the event as a note.
    pub(super) fallback: Option<InboundEvent>,
    pub(super) staff_note: Option<InboundEvent>,
    /// Further addresses whose block applies.
    pub(super) relay_addresses: Vec<String>,
    /// The verified thread of an authenticated sender who answers in an unverified one. It takes the event if
    /// that one is blocked.
    pub(super) verified_thread: Option<String>,
    pub(super) review: Option<ReviewReason>,
    pub(super) review_if_unmatched: Option<ReviewReason>,
    pub(super) test_phrase: Option<String>,
    /// Our email that a verified sender answers, although it was addressed to somebody else.
    pub(super) answered_copy: Option<ReplyToken>,
    /// Our email that a bounce reports on, and its failed recipients other than the customer.
    pub(super) cc_bounce: Option<(ReplyToken, Vec<String>)>,
}

#[derive(Clone, Copy)]
pub(super) enum ReviewReason {
    TooLarge,
    TooComplex,
    Malformed,
    NoSender,
    OwnAddress,
    UnknownBounce,
    Rejected,
    Spam,
    CrashedReader,
}

impl ReviewReason {
    pub(super) const fn label(self) -> &'static str {
        match self {
            Self::TooLarge => "too_large",
            Self::TooComplex => "too_complex",
            Self::Malformed => "malformed",
            Self::NoSender => "no_sender",
            Self::OwnAddress => "own_address",
            Self::UnknownBounce => "unknown_bounce",
            Self::Rejected => "rejected",
            Self::Spam => "spam",
            Self::CrashedReader => "fatal",
        }
    }
}

impl From<ReviewReason> for Intake {
    fn from(reason: ReviewReason) -> Self {
        Self { review: Some(reason), ..Self::default() }
    }
}

impl Arrival<'_> {
    pub(super) fn intake(&self, email: &mut Email) -> Intake {
        if self.is_connection_test(email) {
            return Intake::default();
        }
        let key = TokenKey::new(&self.secret, self.channel);
        if self.has_trusted_sender(email, &key) {
            email.ignore_wording();
        }
        let email = &*email;
        if let Some(internal) = self.internal_email(email) {
            return internal;
        }
        let origin = self.origin(email, &key);
        if let Some(copy) = origin.as_ref().and_then(|origin| self.external_reply(email, origin)) {
            return copy;
        }
        let has_our_id = email.headers.message_id.as_deref() == Some(REMOVED_MESSAGE_ID);
        let is_report = matches!(email.kind, Kind::Bounce { .. } | Kind::Delay);
        match (origin, key.latest_authentic(&email.token_candidates, None)) {
            (Some(origin), _)
                if self.is_own(&origin.sender.address)
                    || has_our_id && !origin.relay_addresses.is_empty() =>
            {
                ReviewReason::OwnAddress.into()
            }
            (Some(origin), _)
                if origin.kind == keys::KIND_AUTOMATIC_REPLY && !self.is_reply_to_us(email, &key) =>
            {
                let intake = self.message_intake(email, &origin);
                Intake {
                    fallback: self
                        .message_intake(email, &Origin { kind: keys::KIND_UNATTENDED, ..origin })
                        .event,
                    ..intake
                }
            }
            (Some(origin), _) if !is_report || is_mistaken_for_report(email, &origin) => {
                self.message_intake(email, &origin)
            }
            (None, _) if !is_report => ReviewReason::NoSender.into(),
            (_, Some(token)) => self.with_cc_bounces(email, self.bounce_event(email, token)),
            (_, None) => ReviewReason::UnknownBounce.into(),
        }
    }

    /// Servers may add a tag to the subject, and replace the `Message-ID`.
    fn is_connection_test(&self, email: &Email) -> bool {
        email.kind != Kind::Message
            && email.headers.subject.ends_with(TEST_SUBJECT)
            && email.headers.from.as_ref().is_some_and(|from| self.is_own(&from.address))
    }

    /// Adds the service whose email this one answers. That holds for any sender, because it grants nothing.
    fn with_service(&self, email: &Email, address: &str) -> String {
        let token = TokenKey::new(&self.secret, self.channel).latest_authentic(&email.token_candidates, None);
        let hash = token.and_then(|token| token.service);
        let name = hash
            .and_then(|hash| self.center.services.keys().find(|name| ServiceHash::from_name(name) == hash));
        name.map_or_else(|| address.to_owned(), |name| ChannelAddress::service_scoped_email(address, name))
    }

    /// The thread whose block applies to an address through which the email came.
    fn thread_of_relay(&self, email: &Email, relay: &str) -> String {
        let is_verified = self.is_authenticated_sender(email, relay);
        ChannelAddress::email_thread(&self.with_service(email, &punycode_address(relay)), is_verified)
    }

    /// Our own website submits its forms without a DMARC check.
    fn is_authenticated_sender(&self, email: &Email, address: &str) -> bool {
        let headers = &email.headers;
        headers.from.as_ref().is_some_and(|from| is_same_address(&from.address, address))
            && (super::dmarc(self.mailbox, headers) == Dmarc::Pass
                || self.is_own_domain(address) && self.is_authentic(headers))
    }

    fn verified_thread(&self, email: &Email, origin: &Origin<'_>) -> Option<String> {
        let is_direct = origin.relay_addresses.is_empty() && !origin.is_anonymous;
        (is_direct && !origin.is_verified && super::dmarc(self.mailbox, &email.headers) == Dmarc::Pass)
            .then(|| self.with_service(email, &punycode_address(&origin.sender.address)))
    }

    pub(super) fn new_event(&self, email: &Email, kind: InboundKind) -> InboundEvent {
        InboundEvent {
            addresses: Vec::new(),
            provider_id: email.id.clone(),
            sent_at: Some(self.listed.arrived),
            nick: None,
            reply_facts: BTreeMap::new(),
            data: BTreeMap::new(),
            kind,
        }
    }

    /// `None` for a delay.
    fn bounce_event(&self, email: &Email, token: ReplyToken) -> Option<InboundEvent> {
        let Kind::Bounce { status } = &email.kind else { return None };
        let is_unreachable = status.as_deref().is_some_and(is_bad_address_code);
        let receipt = InboundReceipt {
            status: ReceiptStatus::Failed,
            target: None,
            correlation: Some(CorrelationId {
                session: SessionId(token.session),
                seq: Seq(token.seq.into()),
                part: 0,
            }),
            covers_until: None,
            reason: Some(if is_unreachable {
                UndeliveredReason::Unreachable
            } else {
                UndeliveredReason::Rejected
            }),
            error_code: status.clone(),
            retries_max: 0,
        };
        let facts =
            present_entries([(keys::MAY_RESUME_FACT, (token.thread == Thread::Web).then(String::new))]);
        Some(InboundEvent { reply_facts: facts, ..self.new_event(email, InboundKind::Receipt(receipt)) })
    }

    pub(super) fn message_intake(&self, email: &Email, origin: &Origin<'_>) -> Intake {
        let headers = &email.headers;
        let address = punycode_address(&origin.sender.address);
        let mut content = match &email.body {
            Ok(body) => self.content(email, body, origin),
            Err(reason) => InboundKind::Unsupported(reason.to_string()),
        };
        if let InboundKind::Message(message) = &mut content {
            message.envelope = Some(envelope_of(email, origin).into());
        }
        // A single recipient is the mailbox, perhaps under an alias.
        let recipients =
            headers.to.iter().filter(|_| headers.to.len() > 1 || headers.cc.iter().any(|it| self.is_own(it)));
        // An agent must see who else expects the reply.
        let senders = headers
            .reply_addresses
            .iter()
            .map(|it| it.address.as_str())
            .chain(origin.relay_addresses.iter().copied());
        let senders = senders.filter(|it| {
            (origin.forward.is_none() || !self.is_staff(it))
                && !self.is_relay(headers, it)
                && !headers.cc.iter().any(|cc| cc == it)
        });
        let others = recipients
            .chain(&headers.cc)
            .map(String::as_str)
            .chain(senders)
            .filter(|it| !self.is_own(it) && !is_same_address(it, &address));
        let subject = origin.forward.map_or(&headers.subject, |forward| &forward.subject);
        let others = others.collect::<Vec<_>>().join(", ");
        let sent_by =
            if origin.forward.is_none() { origin.relay_addresses.join(", ") } else { String::new() };
        let mut relays = origin.relay_addresses.clone();
        let is_authenticated = self.is_authenticated_sender(email, &origin.sender.address);
        let thread = if origin.is_anonymous {
            relays.push(&origin.sender.address);
            ChannelAddress::single_email_thread(&address, &email.id, is_authenticated)
        } else {
            self.with_service(email, &address)
        };
        let event = InboundEvent {
            addresses: vec![ChannelAddress::email_thread(&thread, origin.is_verified)],
            nick: origin.sender.name.clone().or(Some(address)),
            reply_facts: self.facts(email, origin),
            data: present_entries([
                (keys::SUBJECT_KEY, Some(subject.clone())),
                (keys::CC_KEY, Some(others)),
                (keys::SENT_BY_KEY, Some(sent_by)),
            ]),
            ..self.new_event(email, content)
        };
        let event = self.with_thread_facts(event, email, origin);
        let new_text = email.body.as_ref().map(Body::new_text).unwrap_or_default();
        let first_line = new_text.lines().next();
        let test_phrase =
            first_line.into_iter().chain([headers.subject.as_str()]).find(|it| is_test_phrase(it));
        Intake {
            staff_note: forwarding_note(&event, origin, &headers.subject),
            event: Some(event),
            fallback: None,
            review_if_unmatched: None,
            relay_addresses: relays.iter().map(|it| self.thread_of_relay(email, it)).collect(),
            verified_thread: self.verified_thread(email, origin),
            review: unreadable_reason(email),
            test_phrase: test_phrase.map(str::to_owned),
            answered_copy: self.answered_copy(email, origin),
            cc_bounce: None,
        }
    }

    fn content(&self, email: &Email, body: &Body, origin: &Origin<'_>) -> InboundKind {
        let subject = origin.forward.map_or(&email.headers.subject, |forward| &forward.subject);
        if origin.kind == keys::KIND_AUTOMATIC_REPLY {
            let text = format!(
                "Automatic reply: {}\n\n{}",
                subject.trim_start_matches("Automatic reply: "),
                body.text
            );
            return InboundKind::Message(InboundMessage { text, ..InboundMessage::default() });
        }
        let mut files: Vec<_> =
            body.files.iter().map(|file| download::to_media_ref(self, &email.headers, body, file)).collect();
        // The customer did not attach their own email, and must not be asked for another format.
        for file in files
            .iter_mut()
            .filter(|it| origin.forward.is_some() && it.mime.as_deref() == Some("message/rfc822"))
        {
            file.details.insert(keys::SIGNATURE_FILE_DETAIL.to_owned(), String::new());
        }
        let text = origin.forward.map_or(&body.text, |forward| &forward.text);
        let is_empty = text.is_empty() && files.is_empty();
        if is_empty && subject.is_empty() {
            return InboundKind::Unsupported("empty email".to_owned());
        }
        let text = if is_empty { subject.clone() } else { text.clone() };
        InboundKind::Message(InboundMessage { text, files, reply_to: None, envelope: None })
    }

    fn facts(&self, email: &Email, origin: &Origin<'_>) -> BTreeMap<String, String> {
        let web = origin.token.filter(|token| token.thread == Thread::Web);
        let is_recent = web.is_some_and(|it| {
            self.listed.arrived.0 / 1_000 <= u64::from(it.issued_unix_secs) + RESUME_WITHIN_SECS
        });
        // A last line stands for the files above the limit, and must not be folded.
        let body = email
            .body
            .as_ref()
            .ok()
            .filter(|body| body.files.len() <= CHANNEL_FILES_MAX && origin.forward.is_none());
        let own_forward = body.filter(|body| !body.forwards.is_empty()).map(|body| body.text.as_str());
        let forwarded = origin.forward.map(|forward| forward.text.as_str()).or(own_forward);
        let main_lines = forwarded.and_then(lines_below_headers).or_else(|| body?.main_lines.clone());
        let is_machine = self.is_machine_mail(email, origin);
        let answers = origin.token.map(|token| format!("{} {}", SessionId(token.session), token.seq));
        present_entries([
            (keys::KIND_FACT, Some(origin.kind.to_owned())),
            (
                keys::ANSWERED_EMAIL_FACT,
                answers.or_else(|| (!email.headers.references.is_empty()).then(String::new)),
            ),
            (keys::MACHINE_MAIL_FACT, is_machine.then(String::new)),
            (keys::MESSAGE_ID_FACT, Some(email.headers.message_id.clone().unwrap_or_default())),
            (keys::REFERENCES_FACT, Some(email.headers.references.join(" "))),
            (
                keys::UNFOLDED_LINES_FACT,
                body.and_then(|body| body.new_lines.as_ref()).map(keys::format_range),
            ),
            (keys::MAIN_LINES_FACT, main_lines.as_ref().map(keys::format_range)),
            (keys::WEB_SESSION_FACT, web.map(|token| SessionId(token.session).to_string())),
            (keys::MAY_RESUME_FACT, (is_recent && origin.kind != keys::KIND_UNATTENDED).then(String::new)),
        ])
    }
}

/// A forwarder's subject and comment are for colleagues, and must not reach the customer. A conversation stores the
/// kind [`keys::KIND_AUTOMATIC_REPLY`] as a note.
fn forwarding_note(event: &InboundEvent, origin: &Origin<'_>, subject: &str) -> Option<InboundEvent> {
    let text = format!(
        "Forwarded by {}\nSubject: {subject}\n\n{}",
        origin.relay_addresses.last()?,
        origin.forward?.comment
    );
    Some(InboundEvent {
        provider_id: format!("{}.note", event.provider_id),
        reply_facts: present_entries([
            (keys::KIND_FACT, Some(keys::KIND_AUTOMATIC_REPLY.to_owned())),
            (keys::TOPIC_FACT, event.reply_facts.get(keys::TOPIC_FACT).cloned()),
            (keys::CITED_SESSION_FACT, event.reply_facts.get(keys::CITED_SESSION_FACT).cloned()),
        ]),
        kind: InboundKind::Message(InboundMessage {
            text: text.trim_end().to_owned(),
            ..InboundMessage::default()
        }),
        ..event.clone()
    })
}

/// Whether it comes from a person or a form with an address such as `postmaster@`. A server's reports about
/// different recipients must not share a conversation.
fn is_mistaken_for_report(email: &Email, origin: &Origin<'_>) -> bool {
    email.kind == Kind::Bounce { status: None }
        && !email.headers.is_server_report
        && (email.token_candidates.is_empty() || origin.token.is_some())
}

pub(super) fn is_same_address(one: &str, other: &str) -> bool {
    punycode_address(one).eq_ignore_ascii_case(&punycode_address(other))
}

pub(super) fn present_entries<const N: usize>(
    entries: [(&str, Option<String>); N],
) -> BTreeMap<String, String> {
    entries.into_iter().filter_map(|(key, value)| Some((key.to_owned(), value?))).collect()
}

/// A colleague's forward is stored as the email within it, so the HTML and the Cc around that are left out.
fn envelope_of(email: &Email, origin: &Origin<'_>) -> Envelope {
    let headers = &email.headers;
    let is_own = origin.forward.is_none();
    let mut envelope = Envelope {
        from: origin.sender.address.clone(),
        from_name: origin.sender.name.clone().unwrap_or_default(),
        to: headers.to.join(", "),
        cc: if is_own { headers.cc.join(", ") } else { String::new() },
        subject: origin.forward.map_or(&headers.subject, |forward| &forward.subject).clone(),
        ..Envelope::default()
    };
    let Envelope { from, from_name, to, cc, subject, .. } = &mut envelope;
    [from, from_name, to, cc, subject].into_iter().for_each(credentials::remove);
    match email.body.as_ref().ok().and_then(|body| body.html.as_ref()).filter(|_| is_own) {
        Some(Ok(html)) => {
            envelope.html = Some(Bytes::copy_from_slice(&html.deflated));
            envelope.html_probe_text.clone_from(&html.mask_probe);
        }
        Some(Err(WithholdReason::TooLarge)) => envelope.html_omitted = Some(HtmlOmitted::TooLarge),
        Some(Err(WithholdReason::Credential)) => envelope.html_omitted = Some(HtmlOmitted::Sensitive),
        Some(Err(WithholdReason::ConcernsAccount)) => envelope.html_omitted = Some(HtmlOmitted::AccountEmail),
        Some(Err(WithholdReason::Incomplete)) => envelope.html_omitted = Some(HtmlOmitted::DiffersFromText),
        None => {}
    }
    envelope
}

fn unreadable_reason(email: &Email) -> Option<ReviewReason> {
    email.body.as_ref().err().map(|reason| match reason {
        Unreadable::TooLarge => ReviewReason::TooLarge,
        Unreadable::TooComplex => ReviewReason::TooComplex,
        Unreadable::Malformed => ReviewReason::Malformed,
    })
}
