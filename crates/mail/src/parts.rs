//! Tells the parts that a mail program shows as text from files, and files from what software attaches.

use crate::Attachment;
use crate::body::{SIGNATURE_MIME_TYPES, TEXT_BYTES_MAX, is_attached};
use crate::mime::Part;

// Exchange turns text that follows a file into such attachments: the rest of the email, or a list's footer.
pattern!(DETACHED_TEXT = r"(?i-u)^ATT[0-9]{5,}\.(txt|html?)$");
pattern!(SEAL_NAME = r"(?i-u)^(smime|signature|openpgp_signature|pgp)(\.(p7s|asc|sig|dat))?$");
pattern!(
    TECHNICAL_TYPE = "^application/(x-)?(pgp-(keys|signature|encrypted)|pkcs7-(signature|certificates)|pkix-cert|\
                      x509-[a-z]+-cert|applefile|mso|ms-?wmz|ms-?emz)$|^image/x-[ew]mz$|^text/rfc822-headers$|\
                      ^message/(global-)?(delivery-status|disposition-notification)$"
);
// Keys and signatures, the resource forks of macOS, what Word adds to HTML, and an invitation's calendar
// data.
pattern!(
    TECHNICAL_NAME = r"(?i)\.(p7s(\.p7m)?|sig)$|(0x[0-9a-f]{8}|pub|key|sig).*\.(asc|gpg|pgp)$|^\._|^(oledata\.mso|editdata\.mso|image[0-9]{3}\.[ew]mz|filelist\.xml|themedata\.thmx|colorschememapping\.xml|invite\.ics)$"
);

pub(crate) fn is_body_text(part: &Part<'_>) -> bool {
    let is_readable = matches!(
        part.mime.strip_prefix("text/"),
        Some("plain" | "html" | "markdown" | "x-markdown" | "enriched")
    );
    is_readable
        && match part.head.file_name() {
            Some(name) if DETACHED_TEXT.is_match(name) => part.content.len() <= TEXT_BYTES_MAX,
            name => !is_attached(part) && (name.is_none() || part.is_body),
        }
}

/// Whether it is the signature of the email itself, and not that of a document.
pub(crate) fn is_own_signature(part: &Part<'_>) -> bool {
    SIGNATURE_MIME_TYPES.contains(&part.mime.as_str())
        && part.head.file_name().is_none_or(|name| SEAL_NAME.is_match(name))
}

/// Converts `text/enriched` (RFC 1896), whose commands an HTML parser ignores.
pub(crate) fn enriched_to_html(text: &str) -> String {
    let escaped = text.replace('&', "&amp;").replace("<<", "&lt;").replace("\r\n", "\n");
    escaped.replace("param>", "template>").replace("excerpt>", "blockquote>").replace("\n\n", "<br>")
}

impl Attachment {
    /// Whether software attaches it unasked, as it does a public key. The sender expects no answer to it.
    #[must_use]
    pub fn is_technical(&self) -> bool {
        TECHNICAL_TYPE.is_match(&self.declared_mime)
            || self
                .name
                .as_deref()
                .map_or(self.declared_mime == "text/calendar", |name| TECHNICAL_NAME.is_match(name))
    }
}
