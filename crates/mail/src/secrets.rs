//! Removes Holdfast's signed tokens and reply tokens from text, because a reader could act as the customer
//! with them. They are found by their shape, which survives when a link is wrapped or rewritten.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use regex::Captures;

const REMOVED: &str = "[removed]";
/// What a mail program may insert between two characters: a line break with quote marks, or a break hint.
const GAP: &str = r"(?:[ =]?\n[>| \t]*|[\u{200b}\u{ad}])?";

// A signed token starts with its kind, which is any lowercase letter, and the high bytes of its expiry time. It
// has at least 82 characters, and 94 in an emailed link. The rest of a longer one is removed up to a line break.
pattern!(
    TOKEN = &r"(?:Z~Q~A~A~A~[Q-Za-v]#{88}|[YZa-e]~[AQgw]~A~A~A~[Q-Za-v]#{76}|h~f~\.#{56})[0-9A-Za-z_-]*"
        .replace('#', "(?:~[0-9A-Za-z_%-])")
        .replace('~', GAP)
);
pattern!(BASE64 = r"[0-9A-Za-z_+-]{16}[0-9A-Za-z_+/-]{96,}");

pub(crate) fn remove(text: &str) -> String {
    let text = TOKEN.replace_all(text, REMOVED);
    let replace = |run: &Captures<'_>| if encodes_token(&run[0]) { REMOVED } else { &run[0] }.to_owned();
    BASE64.replace_all(&text, replace).into_owned()
}

/// Some link scanners put the original URL into their own as Base64.
fn encodes_token(run: &str) -> bool {
    let run = run.replace('+', "-").replace('/', "_") + "AAA";
    (0..4).any(|start| {
        let decoded = URL_SAFE_NO_PAD.decode(&run[start..run.len() - (run.len() - start) % 4]);
        decoded.is_ok_and(|bytes| TOKEN.is_match(&String::from_utf8_lossy(&bytes)))
    })
}
