//! Sets of row keys, with which derived types check at compile time that no two fields overlap.

/// A set of keys from 0 to 255.
#[derive(Clone, Copy, Debug)]
pub struct Keys([u128; 2]);

impl Keys {
    /// The listed keys.
    #[must_use]
    pub const fn of(keys: &[u64]) -> Self {
        match keys {
            [] => Self([0; 2]),
            [first, rest @ ..] => Self::range(*first, 1).union(Self::of(rest)),
        }
    }

    /// `count` consecutive keys.
    #[must_use]
    pub const fn range(first: u64, count: u64) -> Self {
        let mut bits = [0; 2];
        let mut key = first;
        while key < first + count {
            bits[key as usize / 128] |= 1 << (key % 128);
            key += 1;
        }
        Self(bits)
    }

    /// The keys of both sets.
    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self([self.0[0] | other.0[0], self.0[1] | other.0[1]])
    }

    /// The keys of both sets.
    ///
    /// # Panics
    /// With `message`, if they share a key. In a constant that is a compile error.
    #[must_use]
    pub const fn disjoint_union(self, other: Self, message: &str) -> Self {
        assert!(self.0[0] & other.0[0] == 0 && self.0[1] & other.0[1] == 0, "{}", message);
        self.union(other)
    }
}
