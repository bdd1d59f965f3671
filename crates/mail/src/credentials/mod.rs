//! Declares every credential that Holdfast hands out. Issuing and removal both read this declaration, so a new
//! kind is removed from received text as soon as it can be sent.

mod scan;

use std::borrow::Cow;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

/// What replaces a credential in received text.
pub const REMOVED_MARK: &str = "[removed]";
/// The start of an API key.
pub const API_KEY_PREFIX: &str = "hk_";
/// The start of the `Message-ID` of an invitation or a password reset.
pub const ACCOUNT_EMAIL_PREFIX: &str = "account.";
pub(crate) const REPLY_PREFIX: &str = "hf.";
/// The credentials that start with a fixed text, in which `#` is a digit, and the characters that follow it. The
/// last one is the account link of release 0.4.0, which old emails still quote.
const PREFIXED_CREDENTIALS: [(&str, usize); 3] =
    [(REPLY_PREFIX, 56), (API_KEY_PREFIX, 64), ("expires=#############&key=", 32)];
const SIGNED_TOKEN_BYTES_MIN: usize = 54;

macro_rules! signed {
    ($($(#[$doc:meta])* $name:ident = $letter:literal, $bytes:literal;)+) => {
        /// A kind of signed token: Base64url of its letter, its expiry time, and its fields and signature.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[repr(u8)]
        pub enum Credential {
            $($(#[$doc])* $name = $letter,)+
        }

        impl Credential {
            /// Every kind.
            pub const ALL: &[Self] = &[$(Self::$name),+];

            /// The size of the shortest token of this kind, before encoding.
            #[must_use]
            pub const fn min_bytes(self) -> usize {
                match self {
                    $(Self::$name => $bytes,)+
                }
            }
        }

        const _: () = {$(
            let kind = Credential::$name;
            assert!((kind as u8).is_ascii_lowercase() && kind.min_bytes() >= SIGNED_TOKEN_BYTES_MIN);
        )+};
    };
}

signed! {
    /// A staff invitation or password reset.
    Account = b'a', 61;
    Customer = b'c', 61;
    /// A link that is bound to an email's recipient.
    Emailed = b'e', 70;
    File = b'f', 85;
    /// An invitation into a chat.
    Invitation = b'i', 57;
    /// A link that can only rate a conversation.
    Rating = b'g', 69;
    Resumed = b'm', 61;
    Resume = b'r', 61;
    Staff = b's', 54;
    Unsubscribe = b'u', 61;
}

impl Credential {
    /// The kind of a token that starts with this byte.
    #[must_use]
    pub fn from_byte(byte: u8) -> Option<Self> {
        Self::ALL.iter().copied().find(|kind| *kind as u8 == byte)
    }

    /// A token that expires at this Unix time in milliseconds. `complete` appends its fields and signature.
    #[must_use]
    pub fn issue(self, expires: u64, complete: impl FnOnce(&mut Vec<u8>)) -> String {
        let mut bytes = [&[self as u8][..], &expires.to_be_bytes()].concat();
        complete(&mut bytes);
        URL_SAFE_NO_PAD.encode(bytes)
    }
}

/// Replaces each credential with [`REMOVED_MARK`], whether it is wrapped, percent-encoded or within Base64.
pub fn remove(text: &mut String) {
    if text.len() < SIGNED_TOKEN_BYTES_MIN {
        return;
    }
    for find in [scan::find_plain, scan::find_encoded] {
        let mut kept = String::new();
        let mut at = 0;
        while let Some(found) = find(text.as_bytes(), at) {
            kept.extend([&text[at..found.start], REMOVED_MARK]);
            at = found.end;
        }
        if at > 0 {
            *text = kept + &text[at..];
        }
    }
}

/// Stored text for display. Release 0.4.0 stored the resume and unsubscribe links that customers pasted, and these
/// cannot be revoked without those in their emails. Staff send the other kinds on purpose.
#[must_use]
pub fn without_stored_links(text: &str) -> Cow<'_, str> {
    // How `Emailed`, `Resume` and `Unsubscribe` tokens start.
    let has_link = text.contains('A')
        && text.contains("AAA")
        && ["ZQAAA", "cgAAA", "dQAAA"].iter().any(|start| text.contains(start));
    let mut text = Cow::Borrowed(text);
    if has_link {
        remove(text.to_mut());
    }
    text
}

/// Whether a file of this media type is searched for credentials. In pictures and recordings, a match would
/// be a coincidence.
#[must_use]
pub fn may_occur_in_type(mime: &str) -> bool {
    mime.ends_with("xml") || !["image/", "audio/", "video/"].iter().any(|kind| mime.starts_with(kind))
}

/// Like [`without_stored_links`] for a part of a stored file, whose length must not change.
pub fn overwrite_stored_links(content: &mut [u8]) {
    // Every token has `AAA`. One of these pairs remains of it after wrapping or Base64.
    let text = String::from_utf8_lossy(content);
    if !["AA", "A\0A", "QU", "FB", "BQ"].iter().any(|pair| text.contains(pair)) {
        return;
    }
    for find in [scan::find_plain, scan::find_encoded] {
        let mut at = 0;
        while let Some(found) = find(content, at) {
            at = found.end;
            // Staff exchange API keys on purpose.
            if !content[found.start..].starts_with(API_KEY_PREFIX.as_bytes()) {
                content[found].iter_mut().filter(|it| it.is_ascii_alphanumeric()).for_each(|it| *it = b'x');
            }
        }
    }
}

/// Whether text or an uncompressed file has a credential. It also reads UTF-16 and quoted-printable.
pub(crate) fn occur_in(content: impl AsRef<[u8]>) -> bool {
    scan::find_plain(content.as_ref(), 0).or_else(|| scan::find_encoded(content.as_ref(), 0)).is_some()
}
