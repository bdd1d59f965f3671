//! Finds credentials by their shape, which survives when a link is wrapped or rewritten. It takes linear time,
//! and every match starts and ends at an ASCII character.

use std::ops::Range;
use std::sync::LazyLock;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use super::{Credential, PREFIXED_CREDENTIALS, SIGNED_TOKEN_BYTES_MIN};

/// The first characters of a signed token: a lowercase letter and the high bytes of a time from 2004 to 2074.
const SIGNED_TOKEN_START: [&str; 6] = ["YZabcde", "AQgw", "A", "A", "A", "QRSTUVWXYZabcdefghijklmnopqrstuv"];
/// Bytes that a mail program may insert between two characters: a line break with quote marks, or a break hint.
const GAP_BYTES_MAX: usize = 64;
/// Characters of the shortest wrapped line. Most words of prose are shorter.
const LINE_CHARS_MIN: usize = 16;
const URL_NESTING_MAX: usize = 8;
/// After this many Base64 characters, a match is a chance pattern in an encoded picture or font.
const BLOB_CHARS_MIN: usize = 64;

/// The bytes with which a credential can start, also when it is percent-encoded.
static FIRST_BYTE_TABLE: LazyLock<[bool; 256]> = LazyLock::new(|| byte_table_at(0, |byte| byte == b'%'));
/// The bytes that can follow the first character: the second one, or the start of an escape or a gap.
static SECOND_BYTE_TABLE: LazyLock<[bool; 256]> =
    LazyLock::new(|| byte_table_at(1, |byte| !byte.is_ascii_alphanumeric()));

/// A table of the characters that credentials have at this position, and of the `others`.
fn byte_table_at(position: usize, others: fn(u8) -> bool) -> [bool; 256] {
    let mut table = std::array::from_fn(|byte| others(byte as u8));
    let prefixes = PREFIXED_CREDENTIALS.map(|(prefix, _)| prefix.as_bytes()[position]);
    SIGNED_TOKEN_START[position].bytes().chain(prefixes).for_each(|byte| table[usize::from(byte)] = true);
    table
}

/// Reads the characters of a possible credential.
struct Cursor<'a> {
    bytes: &'a [u8],
    at: usize,
    /// Characters that must follow before another space is taken for a former line break.
    chars_until_space: usize,
}

pub(super) fn find_plain(bytes: &[u8], from: usize) -> Option<Range<usize>> {
    let (may_start, may_follow) = (&*FIRST_BYTE_TABLE, &*SECOND_BYTE_TABLE);
    let is_possible = |(pair, _): &(&[u8], usize)| {
        may_start[usize::from(pair[0])] && (may_follow[usize::from(pair[1])] || pair[0] == b'%')
    };
    bytes.get(from..)?.windows(2).zip(from..).filter(is_possible).find_map(|(_, start)| {
        percent_decoded_at(bytes, start).filter(|(byte, _)| may_start[usize::from(*byte)])?;
        let cursor = || Cursor { bytes, at: start, chars_until_space: 0 };
        let prefixed = || {
            PREFIXED_CREDENTIALS.iter().find_map(|(prefix, length)| cursor().prefixed_end(prefix, *length))
        };
        let mut end =
            cursor().signed_token_end().filter(|_| !ends_in_blob(&bytes[from..start])).or_else(prefixed)?;
        // A token with further fields continues up to a line break.
        while let Some((_, next)) = percent_decoded_at(bytes, end).filter(|(byte, _)| is_token_char(*byte)) {
            end = next;
        }
        Some(start..end)
    })
}

/// The first run of Base64 that encodes a credential, as in a link scanner's URL or the source of an email.
pub(super) fn find_encoded(bytes: &[u8], from: usize) -> Option<Range<usize>> {
    let is_base64 = |byte| is_token_char(byte) || matches!(byte, b'+' | b'/');
    let mut start = from;
    let mut run = Vec::with_capacity(256);
    while let Some((first, next)) = percent_decoded_at(bytes, start) {
        let mut cursor = Cursor { bytes, at: start, chars_until_space: LINE_CHARS_MIN };
        run.clear();
        if is_base64(first) {
            while let Some(byte) = cursor.take(is_base64) {
                run.push(byte);
                run.extend_from_slice(cursor.take_unbroken(is_base64));
            }
        }
        if run.len() > encoded_length(SIGNED_TOKEN_BYTES_MIN) && encodes_credential(&mut run) {
            return Some(start..cursor.at);
        }
        start = cursor.at.max(next);
    }
    None
}

fn encodes_credential(run: &mut Vec<u8>) -> bool {
    for byte in run.iter_mut() {
        *byte = match *byte {
            b'+' => b'-',
            b'/' => b'_',
            other => other,
        };
    }
    run.extend(b"AAA");
    let mut plain = vec![0; run.len()];
    (0..4).any(|start| {
        let length =
            URL_SAFE_NO_PAD.decode_slice(&run[start..run.len() - (run.len() - start) % 4], &mut plain);
        length.is_ok_and(|length| find_plain(&plain[..length], 0).is_some())
    })
}

impl Cursor<'_> {
    /// Where the signed token ends that starts here. A later release may have kinds that this one lacks.
    fn signed_token_end(mut self) -> Option<usize> {
        let mut start = [0; SIGNED_TOKEN_START.len()];
        for (byte, allowed) in start.iter_mut().zip(SIGNED_TOKEN_START) {
            *byte = self.take(|byte| allowed.as_bytes().contains(&byte))?;
        }
        let kind = Credential::from_byte(*URL_SAFE_NO_PAD.decode(&start[..4]).ok()?.first()?);
        let length = encoded_length(kind.map_or(SIGNED_TOKEN_BYTES_MIN, Credential::min_bytes));
        (start.len() + self.skip(length - start.len()) >= encoded_length(SIGNED_TOKEN_BYTES_MIN))
            .then_some(self.at)
    }

    fn prefixed_end(mut self, prefix: &str, length: usize) -> Option<usize> {
        for expected in prefix.bytes() {
            self.take(|byte| byte == expected || expected == b'#' && byte.is_ascii_digit())?;
        }
        (self.skip(length) == length).then_some(self.at)
    }

    /// Skips up to `count` characters of a token, and returns how many there were.
    fn skip(&mut self, count: usize) -> usize {
        std::iter::from_fn(|| self.take(is_token_char)).take(count).count()
    }

    /// Consumes the expected characters up to the next gap or escape, which is faster than one at a time.
    fn take_unbroken(&mut self, is_expected: impl Fn(u8) -> bool) -> &[u8] {
        let rest = &self.bytes[self.at..];
        let count = rest.iter().take_while(|byte| is_expected(**byte)).count();
        (self.at, self.chars_until_space) = (self.at + count, self.chars_until_space.saturating_sub(count));
        &rest[..count]
    }

    /// Consumes the next character and any gap before it, if that character is expected.
    fn take(&mut self, is_expected: impl Fn(u8) -> bool) -> Option<u8> {
        let mut at = self.at;
        let mut has_break = false;
        let mut is_visible = false;
        let byte = loop {
            let (byte, next) =
                percent_decoded_at(self.bytes, at).filter(|_| at - self.at <= GAP_BYTES_MAX)?;
            at = next;
            match byte {
                _ if is_expected(byte) => break byte,
                b'\n' | b'\r' => has_break = true,
                // The last byte of a no-break space is 0xa0.
                b' ' | b'\t' | b'>' | b'|' | 0xa0 => is_visible = true,
                // Soft line breaks of quoted-printable and of Sendmail.
                b'=' | b'!' if matches!(self.bytes.get(at), Some(b'\r' | b'\n')) => {}
                b':' | b'#' | b'*' if has_break => {}
                b'?' => at += encoded_word_joint_len(&self.bytes[at..])?,
                0 | 0x80.. => {}
                _ => return None,
            }
        };
        if is_visible && !has_break {
            self.chars_until_space = (self.chars_until_space == 0).then_some(LINE_CHARS_MIN)?;
        }
        (self.at, self.chars_until_space) = (at, self.chars_until_space.saturating_sub(1));
        Some(byte)
    }
}

/// The length of `= =?utf-8?q?`, which follows the `?` between two encoded words in the source of a header.
fn encoded_word_joint_len(bytes: &[u8]) -> Option<usize> {
    let joint = bytes.starts_with(b"=").then_some(bytes)?.iter().take(GAP_BYTES_MAX);
    joint.zip(1..).filter(|(byte, _)| **byte == b'?').nth(2).map(|(_, length)| length)
}

/// The byte at this offset without percent-encoding, and the next offset.
fn percent_decoded_at(bytes: &[u8], at: usize) -> Option<(u8, usize)> {
    let mut byte = *bytes.get(at)?;
    let mut next = at + 1;
    // Encoded words escape a token's punctuation in the same way.
    if byte == b'=' && matches!(bytes.get(next..next + 2), Some(b"2D" | b"2E" | b"5F")) {
        byte = b'%';
    }
    // A line can be wrapped within an escape.
    let digit = |from: usize| {
        let is_wrapped = matches!(bytes.get(from), Some(b'\r' | b'\n'));
        let gap =
            bytes[from..].iter().take(GAP_BYTES_MAX).take_while(|it| is_wrapped && b"\r\n> ".contains(it));
        let at = from + gap.count();
        Some((char::from(*bytes.get(at)?).to_digit(16)?, at + 1))
    };
    while byte == b'%'
        && next - at < 2 * URL_NESTING_MAX
        && let Some((high, middle)) = digit(next)
        && let Some((low, end)) = digit(middle)
    {
        (byte, next) = ((high * 16 + low) as u8, end);
    }
    Some((byte, next))
}

fn ends_in_blob(before: &[u8]) -> bool {
    let last = before.iter().rev().take(2 * BLOB_CHARS_MIN).filter(|byte| !b"\r\n".contains(byte));
    last.take_while(|byte| byte.is_ascii_alphanumeric() || b"+/".contains(byte)).count() >= BLOB_CHARS_MIN
}

const fn is_token_char(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_')
}

const fn encoded_length(bytes: usize) -> usize {
    (bytes * 4).div_ceil(3)
}
