//! The addresses, subject and threading headers of an email. Every value is one line of bounded length.

use mail_parser::{Address, Message};

use crate::mime::Head;
use crate::{AuthenticationResults, Dmarc, TrustedServer, secrets};

const ADDRESS_BYTES: usize = 254;
const RECIPIENTS_MAX: usize = 50;
/// The ids of `References` that are kept: the first and the latest ones.
const REFERENCES_MAX: usize = 8;
/// More than a conversation stores of a subject or name.
const LINE_CHARS: usize = 4_096;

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
    pub to: Vec<String>,
    pub cc: Vec<String>,
    /// Without prefixes such as `Re:`.
    pub subject: String,
    /// Without angle brackets, like the references.
    pub message_id: Option<String>,
    pub references: Vec<String>,
    /// The topmost `Authentication-Results`, which the receiving server has added.
    pub authentication: Option<AuthenticationResults>,
    pub(crate) has_reply_prefix: bool,
    has_several_authors: bool,
}

impl Headers {
    pub(crate) fn read(head: &Head) -> Self {
        let message = head.0.as_ref();
        let from = message.and_then(Message::from);
        let authors = from.into_iter().flat_map(Address::iter).filter(|it| it.address().is_some()).count();
        let addresses = |list| senders(list).map(|sender| sender.address).take(RECIPIENTS_MAX).collect();
        let subject = line(&head.text("Subject"));
        let mut references = ids(&head.text("References"));
        if references.is_empty() {
            references = ids(&head.text("In-Reply-To"));
        }
        if references.len() > REFERENCES_MAX {
            references.drain(1..=references.len() - REFERENCES_MAX);
        }
        Self {
            from: senders(from).next(),
            reply_to: senders(message.and_then(Message::reply_to)).next(),
            to: addresses(message.and_then(Message::to)),
            cc: addresses(message.and_then(Message::cc)),
            has_reply_prefix: REPLY_PREFIX.is_match(&subject),
            subject: REPLY_PREFIX.replace(&subject, "").into_owned(),
            message_id: ids(&format!("<{}>", head.text("Message-ID"))).into_iter().next(),
            references,
            authentication: head.values("Authentication-Results").next().map(AuthenticationResults::parse),
            has_several_authors: authors > 1 || head.values("From").count() > 1,
        }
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
}

fn senders<'a>(list: Option<&'a Address<'static>>) -> impl Iterator<Item = Sender> + 'a {
    list.into_iter().flat_map(Address::iter).filter_map(|entry| {
        let address = entry.address().map(str::trim).filter(|address| is_address(address))?;
        Some(Sender { address: address.to_owned(), name: entry.name().map(line).filter(|it| !it.is_empty()) })
    })
}

/// Quoted local parts and address literals are not supported.
fn is_address(text: &str) -> bool {
    let is_special = |c: char| c.is_whitespace() || c.is_control() || "@<>()[],;:\\\"".contains(c);
    let is_part = |part: &str| !part.is_empty() && !part.contains(is_special);
    text.len() <= ADDRESS_BYTES
        && text.split_once('@').is_some_and(|(local, domain)| is_part(local) && is_part(domain))
}

fn ids(value: &str) -> Vec<String> {
    let all = MESSAGE_ID.captures_iter(value).map(|found| found[1].to_owned());
    all.filter(|id| id.len() <= ADDRESS_BYTES && !id.contains("=?")).collect()
}

pub(crate) fn line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    secrets::remove(&words.collect::<Vec<_>>().join(" ")).chars().take(LINE_CHARS).collect()
}
