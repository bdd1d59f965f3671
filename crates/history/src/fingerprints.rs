//! Keyed hashes of redacted and erased text, by which it is found in later email (protocol rules R5 and E9).
//! The hashes and their rows are part of the storage format.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{SessionId, Time};
use holdfast_domain::session::Head;
use holdfast_shard_api::StaffRouter;
use holdfast_store::contacts::Hasher;
use holdfast_store::rows::{Batch, Mutation, ReadError, Rows, WriteError};

use crate::hashed_rows::HashedSet;

/// Shorter texts would match by chance.
const TEXT_CHARS_MIN: usize = 3;
const ROWS_PER_WRITE: usize = 64;
/// Stands in for the fingerprints of a conversation that has expired.
const EXPIRED_MARKER: &[u8] = b"expired";

/// What remains of a text. It ignores case, white space, `>` and `*`, which quoting changes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Fingerprint {
    chars: u32,
    /// Part of a rolling hash, which spares the search nearly all computations of `hash`.
    rolling_hash: u16,
    hash: u128,
}

impl Fingerprint {
    /// The length of [`Self::to_bytes`].
    pub const BYTES: usize = 22;

    /// Its stored form.
    #[must_use]
    pub fn to_bytes(self) -> Vec<u8> {
        [&self.chars.to_be_bytes()[..], &self.rolling_hash.to_be_bytes(), &self.hash.to_be_bytes()].concat()
    }

    /// Reads the end of each row's key.
    #[must_use]
    pub fn read_all(keys: &[Bytes]) -> BTreeSet<Self> {
        let read = |key: &Bytes| {
            let (key, hash) = key.split_last_chunk()?;
            let (key, check) = key.split_last_chunk()?;
            let chars = u32::from_be_bytes(*key.last_chunk()?);
            Some(Self { chars, rolling_hash: u16::from_be_bytes(*check), hash: u128::from_be_bytes(*hash) })
        };
        keys.iter().filter_map(read).collect()
    }
}

/// Where a short text counts as a quote. A long one counts anywhere.
#[derive(Clone, Copy)]
pub enum Boundary {
    Word,
    /// As a whole line, up to any stars in it, or as the value of a header such as `Subject:`.
    Line,
}

impl Boundary {
    fn admits(self, text: &str, bytes: &Range<usize>, chars: usize) -> bool {
        let (before, after) = (&text[..bytes.start], &text[bytes.end..]);
        let is_word = |c: char| c.is_ascii_alphanumeric();
        let is_end = |c: &char| matches!(c, '\n' | '*') || !is_ignored(*c);
        match self {
            Self::Word => chars >= 8 || !(before.ends_with(is_word) || after.starts_with(is_word)),
            Self::Line => {
                chars >= 16
                    || matches!(before.chars().rfind(is_end), None | Some('\n' | '*' | ':'))
                        && matches!(after.chars().find(is_end), None | Some('\n' | '*'))
            }
        }
    }
}

fn is_ignored(character: char) -> bool {
    character.is_whitespace() || matches!(character, '>' | '*')
}

/// The characters of a text that count, with their bytes in it and the rolling hash of each prefix.
struct NormalizedText {
    characters: Vec<(char, Range<usize>)>,
    prefixes: Vec<u64>,
    base: u64,
}

impl NormalizedText {
    fn new(hasher: &Hasher, text: &str) -> Self {
        let base = hasher.hash("fingerprint base", &[]) as u64 | 1;
        let (mut characters, mut prefixes, mut hash) = (Vec::new(), vec![0], 0_u64);
        for (at, original) in text.char_indices().filter(|(_, character)| !is_ignored(*character)) {
            for character in original.to_lowercase() {
                hash = hash.wrapping_add(character.into()).wrapping_mul(base);
                prefixes.push(hash);
                characters.push((character, at..at + original.len_utf8()));
            }
        }
        Self { characters, prefixes, base }
    }

    /// The start and the check of each window of this length.
    fn window_hashes(&self, chars: u32) -> impl Iterator<Item = (usize, u16)> {
        let shift = self.base.wrapping_pow(chars);
        let windows = self.prefixes.iter().zip(self.prefixes.iter().skip(chars as usize));
        windows
            .map(move |(start, end)| (end.wrapping_sub(start.wrapping_mul(shift)) >> 48) as u16)
            .enumerate()
    }

    fn hash(&self, hasher: &Hasher, window: Range<usize>) -> u128 {
        let text: String = self.characters[window].iter().map(|(character, _)| character).collect();
        hasher.hash("fingerprint", &[text.as_bytes()])
    }
}

/// Computes, stores and finds fingerprints.
pub struct Fingerprints {
    pub rows: Arc<dyn Rows>,
    pub hasher: Hasher,
}

fn redacted_in(thread: SessionId) -> HashedSet {
    HashedSet::new("redacted", thread.0)
}

fn erased_with(session: SessionId) -> HashedSet {
    HashedSet::new("quotable", session.0)
}

fn unidentified_deletions() -> HashedSet {
    HashedSet::new("unidentified", [0; 16])
}

impl Fingerprints {
    /// Those of this node's store.
    pub fn new(router: &dyn StaffRouter) -> Self {
        Self { rows: router.journals().rows(), hasher: Hasher::new(&router.secret()) }
    }

    /// `None` if the text is too short.
    #[must_use]
    pub fn compute(&self, text: &str) -> Option<Fingerprint> {
        let text = NormalizedText::new(&self.hasher, text);
        let length = Some(text.characters.len()).filter(|length| *length >= TEXT_CHARS_MIN)?;
        let chars = u32::try_from(length).ok()?;
        let (_, check) = text.window_hashes(chars).next()?;
        Some(Fingerprint { chars, rolling_hash: check, hash: text.hash(&self.hasher, 0..length) })
    }

    /// Replaces the known texts with `*`, and keeps the lines. Returns whether there was any.
    pub fn mask_known(&self, text: &mut String, known: &BTreeSet<Fingerprint>, boundary: Boundary) -> bool {
        if known.is_empty() {
            return false;
        }
        let compared = NormalizedText::new(&self.hasher, text);
        let mut is_hidden = vec![false; text.len()];
        let sorted = Vec::from_iter(known);
        for equally_long in sorted.chunk_by(|one, other| one.chars == other.chars) {
            let chars = equally_long[0].chars;
            let mut resume_at = 0;
            for (start, check) in compared.window_hashes(chars) {
                if start < resume_at
                    || equally_long.binary_search_by_key(&check, |it| it.rolling_hash).is_err()
                {
                    continue;
                }
                let window = start..start + chars as usize;
                let bytes = compared.characters[start].1.start..compared.characters[window.end - 1].1.end;
                let found = Fingerprint {
                    chars,
                    rolling_hash: check,
                    hash: compared.hash(&self.hasher, window.clone()),
                };
                if known.contains(&found) && boundary.admits(text, &bytes, window.len()) {
                    is_hidden[bytes].fill(true);
                    resume_at = window.end;
                }
            }
        }
        *text = text.char_indices().map(|(at, c)| if is_hidden[at] && c != '\n' { '*' } else { c }).collect();
        is_hidden.contains(&true)
    }

    /// Stores what later email in this conversation's thread must not quote, until the conversation expires.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn store_redacted(
        &self,
        thread: SessionId,
        session: SessionId,
        all: &BTreeSet<Fingerprint>,
    ) -> Result<(), WriteError> {
        let set = redacted_in(thread);
        let puts: Vec<_> =
            all.iter().map(|it| set.insert([session.0.to_vec(), it.to_bytes()].concat())).collect();
        for mutations in puts.chunks(ROWS_PER_WRITE) {
            self.rows.write(Batch { mutations: mutations.to_vec() }).await?;
        }
        Ok(())
    }

    /// What was redacted in a thread.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn read_redacted(&self, thread: SessionId) -> Result<BTreeSet<Fingerprint>, ReadError> {
        Ok(Fingerprint::read_all(&redacted_in(thread).members(&*self.rows).await?))
    }

    /// The deletes of what [`Self::store_redacted`] stored for a conversation.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn expire_redacted(&self, head: &Head) -> Result<Vec<Mutation>, ReadError> {
        let set = redacted_in(head.thread_id());
        let members = set.members(&*self.rows).await?;
        Ok(members.into_iter().filter(|key| key.starts_with(&head.id.0)).map(|key| set.erase(key)).collect())
    }

    /// Stores that a file of this conversation was deleted at `at`, and has no fingerprint.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn store_unidentified(&self, session: SessionId, at: Time) -> Result<(), WriteError> {
        let put = unidentified_deletions().insert([&session.0[..], &at.0.to_be_bytes()].concat());
        self.rows.write(Batch { mutations: vec![put] }).await
    }

    /// The last time that [`Self::store_unidentified`] stored for each conversation.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn read_unidentified(&self) -> Result<BTreeMap<SessionId, Time>, ReadError> {
        let read = |key: &Bytes| {
            let (session, at) = key.split_first_chunk::<16>()?;
            Some((SessionId(*session), Time(u64::from_be_bytes(*at.first_chunk::<8>()?))))
        };
        Ok(unidentified_deletions().members(&*self.rows).await?.iter().filter_map(read).collect())
    }

    /// The writes of what an answer to an erased conversation must not quote; `None` if it has expired.
    #[must_use]
    pub fn store_erased(&self, session: SessionId, texts: Option<&BTreeSet<String>>) -> Vec<Mutation> {
        let set = erased_with(session);
        let Some(texts) = texts else { return vec![set.insert(EXPIRED_MARKER)] };
        texts.iter().filter_map(|text| Some(set.insert(self.compute(text)?.to_bytes()))).collect()
    }

    /// What was erased with a conversation; `None` if it has expired.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn read_erased(&self, session: SessionId) -> Result<Option<BTreeSet<Fingerprint>>, ReadError> {
        let keys = erased_with(session).members(&*self.rows).await?;
        Ok((keys != [EXPIRED_MARKER]).then(|| Fingerprint::read_all(&keys)))
    }
}

#[cfg(test)]
mod tests {
    use holdfast_store::rows::doubles::MemoryRows;

    use super::*;

    fn hidden(known: &str, text: &str, boundary: Boundary) -> String {
        let prints = Fingerprints { rows: Arc::new(MemoryRows::default()), hasher: Hasher::new(&[1; 32]) };
        let mut text = text.to_owned();
        prints.mask_known(&mut text, &prints.compute(known).into_iter().collect(), boundary);
        text
    }

    #[test]
    fn a_quote_is_found_in_any_case_and_wrapping_but_a_short_one_not_within_a_word_or_line() {
        for (known, text, boundary, expected) in [
            ("Pass wörd İ!", "> my PASS\n> WÖRD İ! ok", Boundary::Word, "> my ****\n********* ok"),
            ("4711", "4711, 47110, x4711", Boundary::Word, "****, 47110, x4711"),
            ("Lid", "Re: Lid\n> lid \nThe lid", Boundary::Line, "Re: ***\n> *** \nThe lid"),
            ("PIN is", "> PIN is ****\nPIN is new", Boundary::Line, "> ****** ****\nPIN is new"),
            ("no", "no", Boundary::Word, "no"),
            ("longer than the text", "", Boundary::Word, ""),
        ] {
            assert_eq!(hidden(known, text, boundary), expected);
        }
    }

    /// They are stored, so they must never change.
    #[test]
    fn a_fingerprint_is_stable() {
        let prints = Fingerprints { rows: Arc::new(MemoryRows::default()), hasher: Hasher::new(&[1; 32]) };
        let bytes = prints.compute("Quokka").unwrap().to_bytes();
        assert_eq!(
            bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>(),
            "00000006b0641ca7f22b594699a8e34ad7d32c579bea"
        );
    }
}
