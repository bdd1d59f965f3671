//! Selects what is indexed of the text beyond a conversation's limit: the latest fragments that contain a new
//! word. Repeated text costs nothing, so a word at any position usually finds the conversation.

use std::collections::{BTreeSet, VecDeque};
use std::hash::{DefaultHasher, Hasher as _};

use holdfast_base::types::Seq;

const KEPT_BYTES_MAX: usize = 1 << 20;
/// A fragment ends at the first space after this many bytes.
const FRAGMENT_BYTES: usize = 256;
/// The words and fragments that are remembered. Beyond that, all of them count as new again.
const SEEN_WORDS_MAX: usize = 100_000;

#[derive(Default)]
pub(crate) struct Overflow {
    pub fragments: VecDeque<(Seq, String)>,
    bytes: usize,
    seen_hashes: BTreeSet<u64>,
}

impl Overflow {
    pub(crate) fn add(&mut self, seq: Seq, mut text: &str) {
        while !text.is_empty() {
            let min_end = text.floor_char_boundary(FRAGMENT_BYTES);
            let end = text[min_end..].find(' ').map_or(text.len(), |at| min_end + at);
            let (fragment, rest) = text.split_at(end);
            if self.has_new_word(fragment) {
                self.bytes += fragment.len();
                self.fragments.push_back((seq, fragment.to_owned()));
            }
            text = rest;
        }
        while self.bytes > KEPT_BYTES_MAX
            && let Some((_, oldest)) = self.fragments.pop_front()
        {
            self.bytes -= oldest.len();
        }
    }

    fn has_new_word(&mut self, fragment: &str) -> bool {
        if self.seen_hashes.len() > SEEN_WORDS_MAX {
            self.seen_hashes.clear();
        }
        let whole = hash(fragment);
        let before = self.seen_hashes.len();
        if self.seen_hashes.contains(&whole) {
            return false;
        }
        self.seen_hashes.extend(fragment.split_whitespace().map(hash));
        let has_new_word = self.seen_hashes.len() > before;
        self.seen_hashes.insert(whole);
        has_new_word
    }
}

fn hash(text: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    hasher.write(text.as_bytes());
    hasher.finish()
}
