//! A set of the documents of one segment.

use tantivy::DocId;

#[derive(Clone)]
pub(crate) struct Docs {
    words: Vec<u64>,
}

impl Docs {
    /// The documents from 0 to `count`, exclusive.
    pub(crate) fn all(count: DocId) -> Self {
        let mut words = vec![u64::MAX; count as usize / 64];
        words.push((1 << (count % 64)) - 1);
        Self { words }
    }

    /// An empty set for the same segment.
    pub(crate) fn cleared(&self) -> Self {
        Self { words: vec![0; self.words.len()] }
    }

    pub(crate) fn insert(&mut self, doc: DocId) {
        self.words[doc as usize / 64] |= 1 << (doc % 64);
    }

    pub(crate) fn contains(&self, doc: DocId) -> bool {
        self.words[doc as usize / 64] & (1 << (doc % 64)) != 0
    }

    pub(crate) fn len(&self) -> u32 {
        self.words.iter().filter(|word| **word != 0).map(|word| word.count_ones()).sum()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.words.iter().all(|word| *word == 0)
    }

    pub(crate) fn intersect(&mut self, other: &Self) {
        self.words.iter_mut().zip(&other.words).for_each(|(word, other)| *word &= other);
    }

    pub(crate) fn unite(&mut self, other: &Self) {
        self.words.iter_mut().zip(&other.words).for_each(|(word, other)| *word |= other);
    }

    /// The documents in ascending order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = DocId> {
        self.words.iter().zip((0..).step_by(64)).flat_map(|(word, first): (&u64, DocId)| {
            let nonzero = |rest: u64| (rest != 0).then_some(rest);
            std::iter::successors(nonzero(*word), move |rest| nonzero(rest & (rest - 1)))
                .map(move |rest| first + rest.trailing_zeros())
        })
    }
}
