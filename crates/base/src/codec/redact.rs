//! `Debug` output without user text, for `#[derive(Redacted)]`.

use std::collections::{BTreeMap, VecDeque};
use std::fmt::{Debug, Formatter, Result};
use std::sync::Arc;

/// A value that can be printed without disclosing user text.
pub trait Redact {
    /// Formats the value, with lengths in place of text.
    fn redact(&self, f: &mut Formatter<'_>) -> Result;
}

/// Prints a value through [`Redact`].
pub struct Redacting<'a, T>(pub &'a T);

impl<T: Redact> Debug for Redacting<'_, T> {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.0.redact(f)
    }
}

/// Implements [`Redact`] for types whose `Debug` output contains no user text.
#[macro_export]
macro_rules! redact_as_debug {
    ($($safe:ty),+) => {$(
        impl $crate::codec::Redact for $safe {
            fn redact(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                std::fmt::Debug::fmt(self, f)
            }
        }
    )+};
}
pub use redact_as_debug as not_redacted;

not_redacted!(bool, u32, u64, i32);

macro_rules! redact {
    ($([$($generics:tt)*] $type:ty: |$value:ident, $f:ident| $body:expr;)+) => {$(
        impl<$($generics)*> Redact for $type {
            fn redact(&self, $f: &mut Formatter<'_>) -> Result {
                let $value = self;
                $body
            }
        }
    )+};
}

redact! {
    [] str: |text, f| write!(f, "{} bytes", text.len());
    [] String: |text, f| text.as_str().redact(f);
    [] Vec<u8>: |bytes, f| write!(f, "{} bytes", bytes.len());
    [] bytes::Bytes: |bytes, f| write!(f, "{} bytes", bytes.len());
    [K, V] BTreeMap<K, V>: |map, f| write!(f, "{} entries", map.len());
    [T] std::collections::BTreeSet<T>: |set, f| write!(f, "{} entries", set.len());
    [T: Redact] Option<T>: |option, f| option.as_ref().map(Redacting).fmt(f);
    [T: Redact] Box<T>: |boxed, f| T::redact(boxed, f);
    [T: Redact + ?Sized] Arc<T>: |shared, f| T::redact(shared, f);
    [T: Redact] Vec<T>: |list, f| f.debug_list().entries(list.iter().map(Redacting)).finish();
    [T: Redact] VecDeque<T>: |list, f| f.debug_list().entries(list.iter().map(Redacting)).finish();
    [A: Redact, B: Redact] (A, B): |pair, f| (Redacting(&pair.0), Redacting(&pair.1)).fmt(f);
}
