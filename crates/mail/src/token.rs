//! The reply token in the `Message-ID` of each outgoing email. Customers keep their emails, so every later
//! release must read this format.

use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::{digest, hmac};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::credentials::REPLY_PREFIX as PREFIX;

/// Bytes of the recipient's keyed hash. It is part of the token, because a bounce may not name the recipient.
const RECIPIENT_HASH_BYTES: usize = 5;
const MAC_BYTES: usize = 12;
const TOPIC_BYTES: usize = 9;
const CANDIDATES_MAX: usize = 200;

pattern!(CANDIDATE = r"hf\.[0-9A-Za-z_-]{56}(?:[0-9A-Za-z_-]{12})?(?:[0-9A-Za-z_-]{8})?");
// Threads are derived from what this leaves of a subject, so a change would split them.
pattern!(
    SUBJECT_PREFIX = concat!(
        r"^(?:(?:re|aw|sv|vs|antw|antwort|odp|res|rif|r|réf|vá|ynt|απ|отв|ответ|回复|答复|回覆|返信|회신|답장|",
        r"fwd?|wg|tr|rv|enc|ext|external|auto|automatic reply|automatische antwort|out of office)",
        r"(?:\[[0-9]+\]|\([0-9]+\)|-[0-9]+)? ?[:：] ?|\[[^\]]*\][ :]+)+"
    )
);

/// Where a reply belongs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Thread {
    Verified = 0,
    Unverified = 1,
    /// The web conversation that sent a resume email.
    Web = 2,
    /// An email with Cc in a verified thread. Several people have its token, so it verifies nobody.
    VerifiedWithCc = 3,
    UnverifiedWithCc = 4,
}

/// Distinguishes the threads of one sender.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Topic([u8; TOPIC_BYTES]);

impl Topic {
    /// Reads the form that a conversation stores.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        URL_SAFE_NO_PAD.decode(text).ok()?.try_into().ok().map(Self)
    }

    /// The form that a conversation stores.
    #[must_use]
    pub fn encode(self) -> String {
        URL_SAFE_NO_PAD.encode(self.0)
    }
}

/// What an outgoing email was.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplyToken {
    pub thread: Thread,
    pub session: [u8; 16],
    pub seq: u32,
    pub issued_unix_secs: u32,
    /// The service that gets the reply, unless it is the channel's.
    pub service: Option<ServiceHash>,
    pub topic: Option<Topic>,
}

/// A service's name in a fixed length.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServiceHash([u8; 6]);

impl ServiceHash {
    /// The hash of a name.
    #[must_use]
    pub fn from_name(name: &str) -> Self {
        let hash = digest::digest(&digest::SHA256, name.as_bytes());
        Self(std::array::from_fn(|index| hash.as_ref()[index]))
    }
}

/// Signs and verifies the tokens of one channel.
pub struct TokenKey(hmac::Key);

/// What looks like a reply token in a text.
#[must_use]
pub fn find(text: &str) -> Vec<String> {
    CANDIDATE.find_iter(text).take(CANDIDATES_MAX).map(|found| found.as_str().to_owned()).collect()
}

impl TokenKey {
    /// Derives the key from the cluster's secret.
    #[must_use]
    pub fn new(secret: &[u8; 32], channel: &str) -> Self {
        let label = format!("holdfast reply token v1 {channel}");
        let derived = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, secret), label.as_bytes());
        Self(hmac::Key::new(hmac::HMAC_SHA256, derived.as_ref()))
    }

    /// The topic of a subject, which ignores reply prefixes, leading `[tags]`, case and spacing.
    #[must_use]
    pub fn topic(&self, subject: &str) -> Topic {
        let subject = subject.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase();
        let input = format!("topic {}", SUBJECT_PREFIX.replace(&subject, "").replace(' ', ""));
        let hash = hmac::sign(&self.0, input.as_bytes());
        Topic(std::array::from_fn(|index| hash.as_ref()[index]))
    }

    /// The token as the part of a message id before the `@`.
    #[must_use]
    pub fn sign(&self, token: &ReplyToken, recipient: &str) -> String {
        let seq = token.seq.to_be_bytes();
        let issued = token.issued_unix_secs.to_be_bytes();
        let mut bytes =
            [&[token.thread as u8][..], &token.session, &seq, &issued, &self.recipient_hash(recipient)]
                .concat();
        bytes.extend(token.service.iter().flat_map(|service| service.0));
        bytes.extend(token.topic.iter().flat_map(|topic| topic.0));
        let mac = hmac::sign(&self.0, &bytes);
        bytes.extend_from_slice(&mac.as_ref()[..MAC_BYTES]);
        format!("{PREFIX}{}", URL_SAFE_NO_PAD.encode(bytes))
    }

    /// The latest authentic token that was sent to `recipient`, or with `None` to anybody.
    #[must_use]
    pub fn latest_authentic(&self, candidates: &[String], recipient: Option<&str>) -> Option<ReplyToken> {
        let valid = candidates.iter().filter_map(|candidate| self.verify(candidate, recipient));
        // A resume email starts its thread, and its `seq` counts the events of another conversation.
        valid.max_by_key(|token| (token.issued_unix_secs, token.thread != Thread::Web, token.seq))
    }

    fn verify(&self, text: &str, recipient: Option<&str>) -> Option<ReplyToken> {
        let bytes = URL_SAFE_NO_PAD.decode(text.strip_prefix(PREFIX)?).ok()?;
        let (signed, mac) = bytes.split_last_chunk::<MAC_BYTES>()?;
        verify_slices_are_equal(&hmac::sign(&self.0, signed).as_ref()[..MAC_BYTES], mac).ok()?;
        let (thread, rest) = signed.split_first()?;
        let (session, rest) = rest.split_first_chunk()?;
        let (seq, rest) = rest.split_first_chunk()?;
        let (issued, rest) = rest.split_first_chunk()?;
        let (hash, rest) = rest.split_at_checked(RECIPIENT_HASH_BYTES)?;
        let (rest, topic) = rest
            .split_last_chunk::<TOPIC_BYTES>()
            .map_or((rest, None), |(rest, topic)| (rest, Some(Topic(*topic))));
        let service = rest.try_into().ok().map(ServiceHash);
        let kinds = [
            Thread::Verified,
            Thread::Unverified,
            Thread::Web,
            Thread::VerifiedWithCc,
            Thread::UnverifiedWithCc,
        ];
        let thread = *kinds.get(usize::from(*thread))?;
        let seq = u32::from_be_bytes(*seq);
        let issued = u32::from_be_bytes(*issued);
        let token = ReplyToken { thread, session: *session, seq, issued_unix_secs: issued, service, topic };
        recipient.is_none_or(|recipient| self.recipient_hash(recipient) == hash).then_some(token)
    }

    fn recipient_hash(&self, recipient: &str) -> Vec<u8> {
        let input = format!("recipient {}", recipient.to_ascii_lowercase());
        hmac::sign(&self.0, input.as_bytes()).as_ref()[..RECIPIENT_HASH_BYTES].to_vec()
    }
}
