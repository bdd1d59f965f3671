//! The simulation's only source of randomness.

use std::sync::Arc;

use parking_lot::Mutex;

/// A seeded random number generator. Clones share its state.
#[derive(Clone, Debug)]
pub struct Rng(Arc<Mutex<u64>>);

impl Rng {
    pub fn new(seed: u64) -> Self {
        let rng = Self(Arc::new(Mutex::new(seed ^ 0x5851_f42d_4c95_7f2d)));
        rng.next_u64();
        rng
    }

    /// An independent generator, whose use does not affect this one.
    pub fn fork(&self) -> Self {
        Self::new(self.next_u64())
    }

    /// 64 random bits, by splitmix64.
    pub fn next_u64(&self) -> u64 {
        let mut state = self.0.lock();
        *state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = *state;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// A number below `end`, or 0 if `end` is 0.
    pub fn below(&self, end: u64) -> u64 {
        if end == 0 { 0 } else { self.next_u64() % end }
    }

    /// A number in `from..to`.
    pub fn between(&self, from: u64, to: u64) -> u64 {
        from + self.below(to.saturating_sub(from))
    }

    pub fn index(&self, length: usize) -> usize {
        usize::try_from(self.below(length as u64)).unwrap_or(0)
    }

    /// Returns true with probability `share` / 1000.
    pub fn per_mille(&self, share: u64) -> bool {
        self.below(1_000) < share
    }

    pub fn pick<'a, T>(&self, items: &'a [T]) -> Option<&'a T> {
        items.get(self.index(items.len()))
    }
}
