//! Splits key ranges, so that one with too many tombstones can be read in pieces.

use bytes::Bytes;

pub(crate) fn next_key(key: &[u8]) -> Bytes {
    [key, &[0]].concat().into()
}

/// An inclusive start and an optional exclusive end.
pub(crate) type Range = (Bytes, Option<Bytes>);

/// How many times a rejected range is halved in one split, which gives 16 pieces. A rejected read costs the
/// server far more than an empty one. Compared with bisection, 16 pieces need only a quarter as many rejected
/// reads to isolate the tombstones.
const HALVINGS_PER_SPLIT: u32 = 4;

/// Splits a range into up to 16 consecutive pieces.
pub(crate) fn split_range(range: Range) -> Vec<Range> {
    let mut pieces = vec![range];
    for _ in 0..HALVINGS_PER_SPLIT {
        pieces = pieces.into_iter().flat_map(halve).collect();
    }
    pieces
}

fn halve((from, to): Range) -> Vec<Range> {
    match middle_key(&from, to.as_deref()) {
        None => vec![(from, to)],
        Some(middle) => vec![(from, Some(middle.clone())), (middle, to)],
    }
}

/// A key strictly between `from` and `to`, near their midpoint, or `None` if none is found. Keys are treated
/// as base-256 fractions, and an open end as 1.
pub(crate) fn middle_key(from: &[u8], to: Option<&[u8]>) -> Option<Bytes> {
    // Two extra digits give enough precision for the mean to differ from both ends.
    let length = from.len().max(to.map_or(0, <[u8]>::len)) + 2;
    let digit = |key: &[u8], at: usize| u16::from(key.get(at).copied().unwrap_or(0));
    let mut sum = vec![0_u16; length];
    let mut carry = 0;
    for at in (0..length).rev() {
        let total = digit(from, at) + to.map_or(0, |to| digit(to, at)) + carry;
        (sum[at], carry) = (total % 256, total / 256);
    }
    let mut rest = carry + u16::from(to.is_none());
    let halved: Vec<u8> = sum
        .iter()
        .map(|digit| {
            let value = rest * 256 + digit;
            rest = value % 2;
            u8::try_from(value / 2).unwrap_or(u8::MAX)
        })
        .collect();
    let shortest = (1..=length).map(|length| &halved[..length]);
    let mut between = shortest.filter(|key| *key > from && to.is_none_or(|to| *key < to));
    between.next().map(Bytes::copy_from_slice)
}
