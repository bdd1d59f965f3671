//! Seeded distributions. They use only basic arithmetic, so every platform generates the same history.

use std::ops::Range;

use crate::plan::SECOND;

pub(crate) struct Random(fastrand::Rng);

impl Random {
    pub(crate) const fn new(seed: u64) -> Self {
        Self(fastrand::Rng::with_seed(seed))
    }

    pub(crate) fn chance(&mut self, probability: f64) -> bool {
        self.0.f64() < probability
    }

    pub(crate) fn number(&mut self, range: Range<u64>) -> u64 {
        self.0.u64(range)
    }

    pub(crate) fn index(&mut self, length: usize) -> usize {
        self.number(0..length as u64) as usize
    }

    pub(crate) fn bits(&mut self) -> u128 {
        self.0.u128(..)
    }

    /// One of the items, which must not be empty.
    pub(crate) fn pick<'a, T>(&mut self, items: &'a [T]) -> &'a T {
        &items[self.index(items.len())]
    }

    /// One of the items, which must not be empty, in proportion to their weights.
    pub(crate) fn weighted<'a, T>(&mut self, items: &'a [T], weight: impl Fn(&T) -> u64) -> &'a T {
        let mut left = self.number(0..items.iter().map(&weight).sum());
        let is_chosen = |item: &&T| left.checked_sub(weight(item)).map(|rest| left = rest).is_none();
        items.iter().find(is_chosen).unwrap_or(&items[0])
    }

    /// An approximately log-normal factor with the median 1 and the logarithm's standard deviation `spread`.
    pub(crate) fn log_normal_factor(&mut self, spread: f64) -> f64 {
        let normal = (self.0.f64() + self.0.f64() + self.0.f64() + self.0.f64() - 2.0) * 1.732;
        // Six squarings approximate the exponential function.
        (0..6).fold(1.0 + normal * spread / 64.0, |value, _| value * value)
    }

    /// Milliseconds around a median in seconds, with a long tail.
    pub(crate) fn delay_ms(&mut self, median_secs: f64, spread: f64) -> u64 {
        (median_secs * self.log_normal_factor(spread) * SECOND as f64) as u64
    }
}
