//! What an email says about its origin if a group, a contact form or a colleague has passed it on. None of it is
//! authenticated.

use std::ops::Range;

use crate::headers::{self, Headers, Sender};
use crate::mime::Head;
use crate::quotes::{
    BLOCK_LINES_MAX, FORWARD_SUBJECT, FROM_LABELS, SUBJECT_LABELS, announces_forward, has_label, header_label,
};
use crate::{Body, classify};

const SENDER_LINES_MAX: usize = 16;
const SEARCHED_VALUE_BYTES_MAX: usize = 1_024;
const NAME_BYTES_MAX: usize = 100;
const REPLY_TO_LABELS: &str = "reply-to antwortan répondreà respondera rispondia antwoordaan";
/// A form's label without a colon has one of these words, and otherwise only [`LABEL_WORDS`]. That excludes a
/// sentence such as "This email was sent to".
const EMAIL_LABEL_WORDS: &str = "email mail emailaddress mailadresse emailadresse mailadres courriel correo post \
    почта メールアドレス 邮箱";
const LABEL_WORDS: &str = "e s your my what is enter address contact customer sender user visitor work \
    business reply required optional ihre deine adresse votre de tu su dirección electrónico seu endereço \
    la tua il tuo indirizzo uw je adres din ваш";
/// Names of public providers, under any top-level domain.
const PUBLIC_PROVIDERS: &str = "gmail googlemail outlook hotmail live msn yahoo ymail aol icloud me mac \
    proton protonmail pm gmx web t-online freenet posteo mailbox mail email fastmail zoho zohomail yandex \
    qq 163 126 naver daum orange wanadoo free sfr laposte libero virgilio seznam wp onet bluewin \
    btinternet comcast att verizon uol bol rediffmail";

// These read a field's label in lower case, without spaces.
pattern!(
    NAME_FIELD = "^(your|full|first|last|customer|contact|ihr|dein|vor|nach|votre|tu|su|uw)?(name|nom|nombre|nome|naam|namn|navn|imię|имя)$|^from$"
);
pattern!(EMAIL_FIELD = "^.{0,10}(mail|courriel|correo|e-post|почта)[^@]{0,12}$");
pattern!(
    MESSAGE_FIELD = "^(your|ihre?|deine|votre|tu|su|uw)?(message(body)?|comments?(ormessage)?|question|[ei]nquiry|request|\
                     details|description|nachricht|anliegen|mensaje|mensagem|messaggio|bericht|meddelande|wiadomość|сообщение)$"
);
pattern!(DOMAIN_NAME = r"@([^.]+)(\.com?)?\.[^.]+$");
pattern!(
    NO_REPLY = r"(?i)^([^@]*[-_.+])?(no|do[-_.]?not|dont)[-_.]?reply|@no-?reply\.|^(ne.?pas.?repondre|(nicht|keine).?antwort|na?o.?respond|non.?rispond)"
);
pattern!(ADDRESS = r#"[^\s@<>()\[\],;:"*'][^\s@<>()\[\],;:"*]*@[^\s@<>()\[\],;:"*'?&]+"#);

/// The headers that groups and relaying servers add.
pub struct Relay {
    /// The author whose address a group has replaced in `From`.
    pub original_from: Option<Sender>,
    /// Who submitted the email to the relay. Unless `From` is the relay, this may be a bounce address.
    pub original_sender: Option<Sender>,
    pub group_addresses: Vec<String>,
    /// Whether a group's headers are the only sign of bulk mail.
    pub is_group_post: bool,
}

/// A forwarded email.
#[derive(Clone)]
pub struct Forward {
    /// What the forwarders wrote.
    pub comment: String,
    /// Its own subject, never a forwarder's; empty if unknown.
    pub subject: String,
    pub text: String,
    /// Its possible authors, the most likely first.
    pub senders: Vec<Sender>,
}

pub(crate) struct AttachedEmail {
    pub(crate) headers: Headers,
    pub(crate) text: String,
    /// Only read for the first attached email.
    pub(crate) forwards: Vec<Forward>,
}

impl Relay {
    pub(crate) fn read(head: &Head, recipients: &[String]) -> Self {
        let first =
            |names: &[&'static str]| names.iter().find_map(|name| sender_in(&head.decoded_value(name)));
        let named = ["List-Post", "Mailing-List", "X-BeenThere"]
            .into_iter()
            .filter_map(|name| sender_in(&head.value(name)));
        let id = head.value("List-Id").to_lowercase();
        let identified = recipients.iter().filter(|it| id.contains(&it.to_lowercase().replace('@', ".")));
        Self {
            original_from: first(&["X-Original-From", "Original-From"]),
            original_sender: first(&["X-Original-Sender", "X-Google-Original-From", "X-MailFrom"]),
            group_addresses: named.map(|it| it.address).chain(identified.cloned()).collect(),
            is_group_post: !classify::has_bulk_headers(head) && !classify::has_robot_subject(head),
        }
    }
}

impl Forward {
    /// `text` is the forwarder's own body. Attached emails of different authors have no single origin.
    pub(crate) fn read(headers: &Headers, text: &str, attached: &[AttachedEmail]) -> Vec<Self> {
        let inline = inline_forwards(headers, text);
        let authors = |it: &AttachedEmail| -> Vec<Sender> {
            let named = [&it.headers.reply_to, &it.headers.relay.original_from, &it.headers.from];
            named.into_iter().flatten().cloned().collect()
        };
        let Some((first, others)) = attached.split_first() else { return inline };
        if !inline.is_empty() || others.iter().any(|other| authors(other) != authors(first)) {
            return inline;
        }
        let outer = Self {
            comment: text.to_owned(),
            subject: first.headers.subject.clone(),
            text: attached.iter().map(|it| it.text.trim()).collect::<Vec<_>>().join("\n\n"),
            senders: authors(first),
        };
        let by = first.headers.from.as_ref().map_or("", |from| from.address.as_str());
        let inner = first.forwards.iter().filter(|_| others.is_empty()).map(|inner| Self {
            comment: format!("{text}\n\nFrom: {by}\nSubject: {}\n\n{}", first.headers.subject, inner.comment),
            ..inner.clone()
        });
        [outer].into_iter().chain(inner).collect()
    }
}

/// The lines below the headers of a forwarded email; `None` unless the text starts with those headers.
#[must_use]
pub fn lines_below_headers(text: &str) -> Option<Range<usize>> {
    let lines: Vec<&str> = text.split('\n').map(|line| without_marks(line).trim_end()).collect();
    let is_separator = |line: &str| {
        line.is_empty() || line.starts_with("---") || line.starts_with("___") || announces_forward(line)
    };
    let start =
        lines.iter().position(|line| !is_separator(line)).filter(|at| header_label(lines[*at]).is_some())?;
    let block = lines[start..].split(|line| line.is_empty()).next()?;
    // Recipients above the subject may wrap, and the text may follow without an empty line.
    let subject = block.iter().position(|line| has_label(line, SUBJECT_LABELS)).unwrap_or(0);
    let end = subject + block[subject..].iter().take_while(|line| header_label(line).is_some()).count();
    let first = (start + end..lines.len()).find(|at| !lines[*at].is_empty())?;
    block[..end].iter().any(|line| has_label(line, FROM_LABELS)).then_some(first..lines.len())
}

/// Whether anyone can get an address in its domain. Only large providers are known.
#[must_use]
pub fn is_at_public_provider(address: &str) -> bool {
    DOMAIN_NAME.captures(address).is_some_and(|found| is_among(&found[1], PUBLIC_PROVIDERS))
}

/// Whether it is an address such as `no-reply@`, which belongs to no person.
#[must_use]
pub fn is_no_reply(address: &str) -> bool {
    NO_REPLY.is_match(address)
}

fn is_among(word: &str, words: &str) -> bool {
    let word = word.to_lowercase();
    words.split(' ').any(|known| known == word)
}

impl Body {
    /// Whether its new text has the fields of a contact form. A signature has no field for a message, and does not
    /// start the text.
    #[must_use]
    pub fn has_form_fields(&self) -> bool {
        let text = self.new_text();
        let names = text.lines().filter_map(|line| line.trim().split([':', '：', '\t']).next());
        let names: Vec<String> = names
            .filter(|it| !it.is_empty())
            .map(|it| it.replace(['*', ' ', '\u{a0}'], "").to_lowercase())
            .collect();
        let find = |field: &regex::Regex| names.iter().position(|name| field.is_match(name));
        match (find(&NAME_FIELD), find(&EMAIL_FIELD), find(&MESSAGE_FIELD)) {
            (Some(_), _, Some(_)) => true,
            (None, Some(email), Some(message)) => email < message,
            (Some(name), Some(email), None) => name.min(email) == 0,
            _ => false,
        }
    }

    /// The value of a form's field such as `Name:`, or of those for the first and the last name.
    #[must_use]
    pub fn form_name(&self) -> Option<String> {
        let lines: Vec<&str> = self.sender_lines().map(str::trim).filter(|line| !line.is_empty()).collect();
        let field = |at: usize| {
            let (name, value) = lines[at].split_once([':', '：', '\t']).unwrap_or((lines[at], ""));
            (name.replace(['*', ' ', '\u{a0}'], "").to_lowercase(), value.trim_matches(['*', ' ', '\t']))
        };
        let is_label =
            |name: &str| [&NAME_FIELD, &EMAIL_FIELD, &MESSAGE_FIELD].iter().any(|it| it.is_match(name));
        let names =
            (0..lines.len()).take_while(|at| !MESSAGE_FIELD.is_match(&field(*at).0)).filter_map(|at| {
                let (name, value) = Some(field(at)).filter(|(name, _)| NAME_FIELD.is_match(name))?;
                let below = || {
                    lines.get(at + 1).copied().filter(|it| !it.contains(':') && !is_label(&field(at + 1).0))
                };
                let value = if value.is_empty() { below()? } else { value };
                (value.len() <= NAME_BYTES_MAX && !value.contains(['@', '/'])).then_some((name, value))
            });
        match &names.take(2).collect::<Vec<_>>()[..] {
            [(first, given), (second, family)] if first != second => Some(format!("{given} {family}")),
            other => other.first().map(|(_, name)| (*name).to_owned()),
        }
    }

    /// The addresses in fields such as `Email:`, where a contact form without `Reply-To` names its user.
    #[must_use]
    pub fn form_senders(&self) -> Vec<Sender> {
        let lines: Vec<&str> = self.sender_lines().filter(|line| !line.trim().is_empty()).collect();
        let is_field = |line: &str| {
            has_label(line, FROM_LABELS) || header_label(line).is_some_and(|it| it.contains("mail"))
        };
        let sender = |at: usize| {
            if is_field(lines[at]) { field_sender(&lines[at..]) } else { plain_field_sender(&lines[at..]) }
        };
        (0..lines.len()).filter_map(sender).take(SENDER_LINES_MAX).collect()
    }
}

/// The address after a label that needs no colon: on its line, as in a table, or at the start of the next one.
fn plain_field_sender(lines: &[&str]) -> Option<Sender> {
    let line = lines.first().filter(|line| line.len() <= SEARCHED_VALUE_BYTES_MAX)?;
    let (name, value) = match ADDRESS.find(line) {
        Some(found) => line.split_at(found.start()),
        None => (*line, *lines.get(1)?),
    };
    let words = || name.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
    let is_label = words().all(|word| is_among(word, EMAIL_LABEL_WORDS) || is_among(word, LABEL_WORDS))
        && words().any(|word| is_among(word, EMAIL_LABEL_WORDS));
    sender_in(value.split_whitespace().next().filter(|_| is_label)?)
}

/// One email for each block of headers. All that precedes a block is its comment.
fn inline_forwards(headers: &Headers, text: &str) -> Vec<Forward> {
    let lines: Vec<&str> = text.split('\n').map(without_marks).collect();
    let is_from = |at: &usize| has_label(lines[*at], FROM_LABELS);
    let marker = |from: usize| {
        (0..from)
            .rev()
            .take(BLOCK_LINES_MAX)
            .take_while(|at| !is_from(at))
            .find(|at| announces_forward(lines[*at]))
    };
    let is_announced = (0..lines.len()).find(is_from).and_then(marker).is_some();
    if headers.has_reply_prefix || !is_announced && !FORWARD_SUBJECT.is_match(&headers.subject) {
        return Vec::new();
    }
    let forward = |from: usize| {
        // A marker that is a sentence may be the forwarder's own.
        let start = marker(from).filter(|at| lines[*at].starts_with("---")).unwrap_or(from);
        let end = (from + 1..lines.len()).find(|at| lines[*at].trim().is_empty() || is_from(at));
        let end = end.unwrap_or(lines.len()).min(from + BLOCK_LINES_MAX);
        let field = |names: &str| (start..end).find(|at| has_label(lines[*at], names));
        let subject = field(SUBJECT_LABELS).and_then(|at| lines[at].split_once([':', '：']));
        let subject = headers::clean_line(subject.map_or("", |(_, value)| value.trim_start_matches('*')));
        let senders = field(REPLY_TO_LABELS).into_iter().chain([from]);
        let (comment, text) = text.split_at(text.split_inclusive('\n').take(start).map(str::len).sum());
        // Below a quoted email, unquoted text is the forwarder's again.
        let is_quoted = text.split('\n').nth(from - start).is_some_and(|line| line.starts_with('>'));
        let last_quote = text.rfind("\n>").filter(|_| is_quoted);
        let below = last_quote.and_then(|at| Some(at + 1 + text[at + 1..].find("\n\n")?));
        let (text, below) = text.split_at(below.unwrap_or(text.len()));
        Forward {
            comment: [comment.trim(), below].concat().trim().to_owned(),
            subject: headers::without_reply_prefix(&subject),
            text: text.to_owned(),
            senders: senders.filter_map(|at| field_sender(&lines[at..])).collect(),
        }
    };
    (0..lines.len()).filter(is_from).take(SENDER_LINES_MAX).map(forward).collect()
}

/// Drops quote marks, and the separator that Samsung's app writes on the line of the headers.
fn without_marks(line: &str) -> &str {
    let joined = line.split_once(" --------").filter(|(_, rest)| has_label(rest, FROM_LABELS));
    joined.map_or(line, |(_, rest)| rest).trim_start_matches(['>', ' ', '\t'])
}

/// The sender in the first line's value, which may continue on the next line.
fn field_sender(lines: &[&str]) -> Option<Sender> {
    let (_, value) = lines.first()?.split_once([':', '：'])?;
    let next = lines.get(1).filter(|line| header_label(line).is_none_or(|it| it.ends_with("mailto")));
    sender_in(value).or_else(|| sender_in(&format!("{value} {}", next?)))
}

/// Reads `Name <address>` as mail programs display it, also with `[mailto:address]` or without a name.
pub(crate) fn sender_in(value: &str) -> Option<Sender> {
    let value = &value[..value.floor_char_boundary(SEARCHED_VALUE_BYTES_MAX)];
    // A display name may look like an address.
    let found = value.find('<').and_then(|at| ADDRESS.find_at(value, at)).or_else(|| ADDRESS.find(value))?;
    let name = value[..found.start()].trim_end_matches("mailto:");
    let name = name.trim_matches(|c: char| c.is_whitespace() || "<[(\"'*".contains(c));
    Sender::new(found.as_str().trim_end_matches('.'), Some(name))
}
