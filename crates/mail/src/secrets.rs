//! Removes Holdfast's resume, unsubscribe and reply tokens from text, because a reader could act as the customer
//! with them. They are found by their shape, which survives when a link is wrapped or rewritten.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use regex::Captures;

const REMOVED: &str = "[removed]";
/// What a mail program may insert between two characters: a line break with quote marks, or a break hint.
const GAP: &str = r"(?:[ =]?\n[>| \t]*|[\u{200b}\u{ad}])?";

// A link's token has 82 characters. Its first bytes are its kind and the zeros of its expiry time.
pattern!(
    TOKEN = &r"(?:(?:c~g|d~Q)~A~A~A(?:~[0-9A-Za-z_%-]){77}|hf\.(?:~[0-9A-Za-z_-]){56})[0-9A-Za-z_-]*"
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
