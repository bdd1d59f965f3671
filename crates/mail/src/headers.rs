//! The addresses, subject and threading headers of an email. Every value is one line of bounded length.

use mail_parser::{AddressList, Message};

use crate::classify::WordingHints;
use crate::mime::Head;
use crate::relay::sender_in;
use crate::{AuthenticationResults, Dmarc, Relay, TrustedServer, classify, credentials};

/// What replaces a message id that has a reply token.
pub const REMOVED_MESSAGE_ID: &str = "removed@holdfast.invalid";
const ADDRESS_BYTES_MAX: usize = 254;
const RECIPIENTS_MAX: usize = 50;
/// The ids of `References` that are kept: the first and the latest ones.
const REFERENCES_MAX: usize = 8;
/// More than a conversation stores of a subject or name.
const VALUE_CHARS_MAX: usize = 4_096;
/// Exchange removes this header from outside email. It keeps `X-MS-Exchange-CrossTenant-AuthAs`, which other
/// companies set too.
const EXCHANGE_ORIGIN_HEADER: &str = "X-MS-Exchange-Organization-AuthAs";

pattern!(MESSAGE_ID = r"<([!#-;=?-\[\]-~]+)>");
pattern!(REPLY_PREFIX = r"(?i)^((re|aw|sv|antw|odp|res|rif|ynt|回复|答复|回覆)(\[[0-9]+\])? ?[:：] ?)+");

/// An address with its display name.
#[derive(Clone, PartialEq, Eq)]
pub struct Sender {
    pub address: String,
    pub name: Option<String>,
}

/// What the headers of an email say.
pub struct Headers {
    /// The first address of `From` to which a reply can be sent.
    pub from: Option<Sender>,
    pub reply_to: Option<Sender>,
    /// All addresses of `Reply-To`, after those that a group has replaced.
    pub reply_addresses: Vec<Sender>,
    pub relay: Relay,
    pub to: Vec<String>,
    pub cc: Vec<String>,
    /// The addresses for which servers say that they received it.
    pub delivered_to: Vec<String>,
    /// Without prefixes such as `Re:`.
    pub subject: String,
    /// Without angle brackets, like the references.
    pub message_id: Option<String>,
    pub references: Vec<String>,
    /// The topmost `Authentication-Results`, which the receiving server has added.
    pub authentication: Option<AuthenticationResults>,
    /// Whether a header other than a postmaster's address marks it as a mail server's report.
    pub is_server_report: bool,
    /// Whether it comes from a list that its readers can leave, but cannot post to.
    pub is_newsletter: bool,
    /// Its `Content-Language`, if that is one valid code.
    pub language: Option<String>,
    pub(crate) has_reply_prefix: bool,
    pub(crate) wording: WordingHints,
    has_several_authors: bool,
    is_spam: bool,
    is_marked_internal: bool,
    is_from_script: bool,
    is_from_mail_program: bool,
}

impl Headers {
    pub(crate) fn read(head: &Head) -> Self {
        let message = head.0.as_ref();
        let from = message.and_then(Message::from);
        let authors =
            from.iter().flat_map(AddressList::mailboxes).filter(|it| it.address().is_some()).count();
        let addresses = |list| senders(list).map(|sender| sender.address).take(RECIPIENTS_MAX).collect();
        let subject = clean_line(&head.decoded_value("Subject"));
        let mut references = message_ids(&head.decoded_value("References"));
        if references.is_empty() {
            references = message_ids(&head.decoded_value("In-Reply-To"));
        }
        if references.len() > REFERENCES_MAX {
            references.drain(1..=references.len() - REFERENCES_MAX);
        }
        let to: Vec<_> = addresses(message.and_then(Message::to));
        let cc: Vec<_> = addresses(message.and_then(Message::cc));
        let reply_to = || senders(message.and_then(Message::reply_to)).take(RECIPIENTS_MAX);
        Self {
            from: senders(from).next(),
            reply_to: reply_to().next(),
            reply_addresses: sender_in(&head.decoded_value("X-Original-Reply-To"))
                .into_iter()
                .chain(reply_to())
                .collect(),
            relay: Relay::read(head, &[&to[..], &cc].concat()),
            to,
            cc,
            delivered_to: ["Delivered-To", "X-Original-To", "Envelope-To"]
                .into_iter()
                .flat_map(|name| head.raw_values(name))
                .take(RECIPIENTS_MAX)
                .filter_map(|value| Some(sender_in(value)?.address))
                .collect(),
            is_server_report: classify::is_from_server(head),
            is_newsletter: head.has("List-Unsubscribe") && !head.has("List-Post"),
            language: holdfast_text::language::normalize_tag(&head.decoded_value("Content-Language")),
            has_reply_prefix: REPLY_PREFIX.is_match(&subject),
            subject: without_reply_prefix(&subject),
            message_id: message_ids(&format!("<{}>", head.decoded_value("Message-ID"))).into_iter().next(),
            references,
            authentication: head
                .raw_values("Authentication-Results")
                .next()
                .map(AuthenticationResults::parse),
            wording: WordingHints::default(),
            has_several_authors: authors > 1 || head.raw_values("From").count() > 1,
            is_spam: classify::is_spam(head),
            is_from_script: classify::is_from_script(head),
            is_from_mail_program: head.has("User-Agent") || head.has("Thread-Index"),
            is_marked_internal: head.raw_values(EXCHANGE_ORIGIN_HEADER).count() == 1
                && head.first_word(EXCHANGE_ORIGIN_HEADER) == "internal",
        }
    }

    /// Whether its subject or its threading headers mark it as a reply.
    #[must_use]
    pub fn is_reply(&self) -> bool {
        self.has_reply_prefix || !self.references.is_empty()
    }

    /// Whether a website may have sent it. With a `is_shared_sender` sender such as `info@`, it is enough
    /// that no header names a person's mail program.
    #[must_use]
    pub const fn may_be_from_site(&self, is_shared_sender: bool) -> bool {
        self.is_from_script || is_shared_sender && !self.is_from_mail_program
    }

    /// Whether it has a vacation responder's subject. An ambiguous one counts only in an answer to our email,
    /// because a person's answer keeps our subject.
    #[must_use]
    pub const fn has_responder_subject(&self, answers_us: bool) -> bool {
        self.wording.has_responder_subject && (answers_us || !self.wording.is_subject_ambiguous)
    }

    /// Whether it is an invitation or a password reset, or answers or forwards one.
    pub(crate) fn concerns_account(&self) -> bool {
        let mut ids = self.references.iter().chain(&self.message_id);
        ids.any(|id| {
            id.strip_prefix(credentials::ACCOUNT_EMAIL_PREFIX).is_some_and(|id| id.find('@') == Some(32))
        })
    }

    /// The DMARC result for `from`. Several authors count as a failure, because servers check only one of them.
    #[must_use]
    pub fn dmarc(&self, trusted: TrustedServer<'_>) -> Dmarc {
        let domain = self.from.as_ref().and_then(|from| from.address.split_once('@'));
        match self.authentication.as_ref().zip(domain) {
            _ if self.has_several_authors => Dmarc::Fail,
            Some((results, (_, domain))) => results.dmarc(trusted, domain),
            None => Dmarc::Unknown,
        }
    }

    /// Like [`Self::dmarc`] behind a filter that changes email, after which genuine email fails the check
    /// too.
    #[must_use]
    pub fn dmarc_behind_filter(&self, trusted: TrustedServer<'_>) -> Dmarc {
        match self.dmarc(trusted) {
            Dmarc::Fail if !self.has_several_authors => Dmarc::Unknown,
            result => result,
        }
    }

    /// Whether the trusted server is Exchange Online, and one of its own users has submitted the email.
    #[must_use]
    pub fn is_from_own_organization(&self, trusted: TrustedServer<'_>) -> bool {
        trusted == TrustedServer::Microsoft && self.is_marked_internal && self.dmarc(trusted) != Dmarc::Fail
    }

    /// Whether a mail filter has marked it as spam.
    #[must_use]
    pub const fn is_spam(&self) -> bool {
        self.is_spam
    }
}

fn senders(list: Option<AddressList<'_>>) -> impl Iterator<Item = Sender> {
    list.into_iter()
        .flat_map(|list| list.mailboxes())
        .filter_map(|entry| Sender::new(entry.address()?.trim(), entry.name()))
}

impl Sender {
    pub(crate) fn new(address: &str, name: Option<&str>) -> Option<Self> {
        (is_address(address) && !credentials::occur_in(address)).then(|| Self {
            address: address.to_owned(),
            name: name.map(clean_line).filter(|it| !it.is_empty()),
        })
    }
}

pub(crate) fn without_reply_prefix(subject: &str) -> String {
    REPLY_PREFIX.replace(subject, "").into_owned()
}

/// Quoted local parts and address literals are not supported.
fn is_address(text: &str) -> bool {
    let is_special = |c: char| c.is_whitespace() || c.is_control() || "@<>()[],;:\\\"".contains(c);
    let is_part = |part: &str| !part.is_empty() && !part.contains(is_special);
    text.len() <= ADDRESS_BYTES_MAX
        && text.split_once('@').is_some_and(|(local, domain)| is_part(local) && is_part(domain))
}

fn message_ids(value: &str) -> Vec<String> {
    let all = MESSAGE_ID.captures_iter(value).map(|found| found[1].to_owned());
    all.filter(|id| id.len() <= ADDRESS_BYTES_MAX && !id.contains("=?"))
        .map(|id| if credentials::occur_in(&id) { REMOVED_MESSAGE_ID.to_owned() } else { id })
        .collect()
}

pub(crate) fn clean_line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    let mut line = words.collect::<Vec<_>>().join(" ");
    credentials::remove(&mut line);
    line.chars().take(VALUE_CHARS_MAX).collect()
}
