//! Reads received email: its sender, kind, text and files. Pure, and bounded for any input.
//!
//! Workspace dependencies: only `knowledge` and `text`. Start at `classify.rs`.
//!
//! | Module | Purpose |
//! |---|---|
//! | `mime`, `charset` | Splits an email into parts within the limits, and decodes them |
//! | `headers`, `authentication` | Addresses, subject and threading; the DMARC result |
//! | `classify` | Bounces, automatic replies, bulk mail and spam |
//! | `body`, `parts`, `alternative`, `html` | The text, the sanitized HTML and the files |
//! | `location` | Finds a file again, for its download |
//! | `unpack` | Attached emails, `.msg`, `winmail.dat` and signed S/MIME |
//! | `quotes` | Which lines are new, quoted, a signature or a server's banner |
//! | `relay` | The author behind a group, a form or a forward |
//! | `report` | The recipients in a delivery report |
//! | `token` | Reply tokens |
//! | `credentials` | Declares all our credentials, and removes them from text |

/// Declares a regular expression that is compiled on first use.
macro_rules! pattern {
    ($visibility:vis $name:ident = $source:expr) => {
        $visibility static $name: std::sync::LazyLock<regex::Regex> =
            std::sync::LazyLock::new(|| regex::Regex::new($source).expect("the pattern is valid"));
    };
}

mod alternative;
mod authentication;
mod body;
mod charset;
mod classify;
pub mod credentials;
mod headers;
pub mod html;
mod location;
mod mime;
mod parts;
mod quotes;
mod relay;
mod report;
mod token;
mod unpack;

use aws_lc_rs::digest::{Context, SHA256};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

pub use self::authentication::{AuthenticationResults, Dmarc, TrustedServer};
pub use self::body::{Attachment, Body};
pub use self::classify::Kind;
use self::classify::WordingHints;
pub use self::headers::{Headers, REMOVED_MESSAGE_ID, Sender};
pub use self::location::{DecodedFiles, FileLocation};
pub use self::relay::{Forward, Relay, is_at_public_provider, is_no_reply, lines_below_headers};
pub use self::token::{ReplyToken, ServiceHash, Thread, TokenKey, Topic, find as find_tokens};
pub use self::unpack::{Contents, PackedFile};

/// The largest email that is read.
pub const EMAIL_BYTES_MAX: usize = 40 << 20;
/// The largest header section of an email or a part.
pub const HEADER_BYTES_MAX: usize = 256 << 10;

/// A received email.
pub struct Email {
    /// A hash of `Message-ID`, `Date`, `Subject` and the body, which every copy of the email shares.
    pub id: String,
    pub headers: Headers,
    pub kind: Kind,
    /// What looks like a reply token: in the threading headers, or anywhere in a delivery report.
    pub token_candidates: Vec<String>,
    pub failed_recipients: Vec<String>,
    pub body: Result<Body, Unreadable>,
}

/// Why the body of an email was not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unreadable {
    #[error("email over 40 MiB")]
    TooLarge,
    /// It has too many parts, levels, lines or headers.
    #[error("email too complex")]
    TooComplex,
    #[error("malformed email")]
    Malformed,
}

impl Email {
    /// Classifies it by its headers and parts alone. An authenticated person may well write "Delivery
    /// failure" or paste a server's error.
    pub fn ignore_wording(&mut self) {
        if self.headers.wording.is_bulk_by_wording_only {
            self.kind = Kind::Message;
        }
        self.headers.relay.is_group_post |= self.headers.wording.is_only_non_post_sign;
    }

    /// Reads an email of `size` bytes. If that exceeds [`EMAIL_BYTES_MAX`], `raw` need only be its start.
    #[must_use]
    pub fn read(raw: &[u8], size: usize) -> Self {
        let (head, body_start) = mime::split_head(raw);
        let mut headers = Headers::read(&head);
        let root =
            if size.max(raw.len()) > EMAIL_BYTES_MAX { Err(Unreadable::TooLarge) } else { mime::parse(raw) };
        let leaves = root.as_ref().map(mime::Part::leaves).unwrap_or_default();
        let mut kind = classify::classify(&head, &headers, &leaves);
        headers.wording = WordingHints::read(&head, &leaves, &kind);
        if headers.wording.is_bulk_by_wording_only {
            kind = Kind::Bulk;
        }
        let mut tokens = token::find(&format!(
            "{} {}",
            head.decoded_value("In-Reply-To"),
            head.decoded_value("References")
        ));
        if matches!(kind, Kind::Bounce { .. } | Kind::Delay) {
            tokens.extend(token::find(&String::from_utf8_lossy(&raw[..raw.len().min(HEADER_BYTES_MAX)])));
            tokens.extend(leaves.iter().flat_map(|part| token::find(&part.excerpt())));
        }
        let failed_recipients = report::failed_recipients(&head, &leaves);
        let [message_id, date, subject] = ["Message-ID", "Date", "Subject"].map(|name| head.value(name));
        let content = raw[body_start.unwrap_or(0)..].trim_ascii_end();
        let id = digest(&[message_id.as_bytes(), date.as_bytes(), subject.as_bytes(), content]);
        let body = root.and_then(|root| Body::read(&root, &headers));
        Self { id, headers, kind, token_candidates: tokens, failed_recipients, body }
    }
}

/// Message ids are derived from it, so it must never change.
fn digest(parts: &[&[u8]]) -> String {
    let mut context = Context::new(&SHA256);
    for part in parts {
        context.update(&(part.len() as u64).to_be_bytes());
        context.update(part);
    }
    URL_SAFE_NO_PAD.encode(&context.finish().as_ref()[..18])
}
