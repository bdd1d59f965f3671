//! The row format of stored data and of messages between nodes, and the derive macros for it.
//!
//! A row is a CBOR map with small integer keys. A reader ignores keys that it does not know, so a release can
//! add fields. **A released number never changes its meaning and is never reused.** The [`Store`] and
//! [`Peer`] formats number the same types differently, so every trait takes the format as a parameter.
//!
//! # `#[derive(Row)]`
//!
//! ```text
//! #[derive(Row)]
//! #[store(tag = 1)]
//! pub enum EventKind {
//!     #[store(23, level = 7)]
//!     Parked { #[store(56)] workbin: String, #[store(31)] due: Option<Time> },
//! }
//! ```
//!
//! `#[store(..)]` and `#[peer(..)]` apply to one format, and `#[row(..)]` to both. Numbers are 0 to 255. A
//! missing, duplicate or overlapping number is a compile error.
//!
//! Another crate can derive rows if its root has `use holdfast_base::codec;`.
//!
//! | Type | Encoding | Implements |
//! |---|---|---|
//! | Struct | Its fields, in key order | [`Row`], [`Field`] (a nested row) |
//! | Enum with a `tag` | Its kind, then its fields in declaration order | [`Row`], [`Field`], [`Kinds`] |
//! | Enum without fields | One number; an unknown number is an error | [`Field`], [`Kinds`] |
//!
//! | On | Option | Meaning |
//! |---|---|---|
//! | Enum | `tag = N` | The key that holds the kind |
//! | Type | `reserved(N, ..)` | Keys that hand-written code uses, or that were retired |
//! | Variant | `N` | Its kind |
//! | Variant | `level = L` | It may be stored only at level `L` or higher |
//! | Variant | `skip` | Only the kind is written; hand-written code writes the rest and reads the variant |
//! | Field | `N` | Its key, or the first of [`Field::WIDTH`] keys |
//! | Field | `default` | Omitted when it equals its default, and the default when absent |
//! | Field | `level = L` | Like `default`, and any other value requires level `L` |
//! | Field | `flatten` | The fields of a [`Row`] are written into this row; see below |
//! | Field | `skip`, `skip = EXPR` | Not written; read as its default, or as `EXPR` |
//! | Field | `put = PATH`, `get = PATH` | A function that replaces [`Field::put`] or [`Field::get`] |
//!
//! `Option`, `bool` and collections are omitted when they are `None`, `false` or empty. Any other field is
//! required, so **a field that is added to a released type must be one of these or have `default`.**
//!
//! A flattened field of a struct also takes a number, which gives its position. A flattened `Option` takes a
//! key that the inner row always writes, and whose presence means `Some`.
//!
//! [`Row::level`] is the highest level of the variant and of everything that it contains. A worker checks it
//! before it appends an event.
//!
//! # Hand-written encodings
//!
//! For one field, name `put` and `get` functions with the signatures of the [`Field`] methods. With both, the
//! field has one key and no level. For a whole type, implement [`Field`] or [`Row`] in the type's
//! crate, and declare its keys in `WIDTH` or `KEYS`; `nested!` makes such a row usable as a field.
//!
//! # `#[derive(Redacted)]`
//!
//! Implements `Debug` for a type that holds user text, printing only the length of each string and map. Every
//! field must implement [`Redact`], so a nested type that could print text is a compile error. `#[show]` on
//! a field prints it with its own `Debug`: use it for configured names, never for what a user typed.

mod fields;
#[cfg(any(test, feature = "test-util"))]
pub mod golden;
pub mod interned;
mod keys;
mod redact;
#[cfg(test)]
mod tests;
mod values;

pub use fields::{DecodeError, Decoded, Fields, Writer};
pub use holdfast_derive::{Redacted, Row};
pub use keys::Keys;
pub use redact::{Redact, Redacting, not_redacted};

/// The format of stored data, which every later release must read.
#[derive(Debug)]
pub enum Store {}

/// The format of messages between nodes, which adjacent releases must read.
#[derive(Debug)]
pub enum Peer {}

/// A value that is written under a key of a row, in format `F`.
pub trait Field<F>: Sized {
    /// The number of consecutive keys that it may use.
    const WIDTH: u64 = 1;

    fn put(&self, row: &mut Writer<'_, F>, key: u64);

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self>;

    /// Reads the value if it is present. Override this if a value may be written without its first key.
    fn get_optional(row: &Fields<'_, F>, key: u64) -> Decoded<Option<Self>> {
        row.has(key).then(|| Self::get(row, key)).transpose()
    }

    /// The lowest storage level at which this value may be stored; 0 for any.
    fn level(&self) -> u32 {
        0
    }
}

/// A value that consists of numbered fields, in format `F`.
pub trait Row<F>: Sized {
    /// Every key that it may use.
    const KEYS: Keys;

    fn write(&self, row: &mut Writer<'_, F>);

    fn read(row: &Fields<'_, F>) -> Decoded<Self>;

    /// The lowest storage level at which this value may be stored; 0 for any.
    fn level(&self) -> u32 {
        0
    }
}

/// An enum whose variants are numbered in format `F`.
pub trait Kinds<F> {
    /// The number and name of every variant.
    const KINDS: &'static [(u64, &'static str)];

    fn kind(&self) -> u64;

    /// Writes this variant's fields without its kind.
    fn write_fields(&self, row: &mut Writer<'_, F>);

    #[must_use]
    fn has_kind(kind: u64) -> bool {
        Self::KINDS.iter().any(|(known, _)| *known == kind)
    }
}

/// Whether a `default` field is omitted.
pub fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Implements [`Field`] as a nested row for types that implement [`Row`]: `nested!(Peer: Hours, Gms)`.
#[macro_export]
macro_rules! nested_rows {
    ($format:ty: $($row:ty),+) => {$(
        impl $crate::codec::Field<$format> for $row {
            fn put(&self, row: &mut $crate::codec::Writer<'_, $format>, key: u64) {
                row.nested(key, |row| row.flatten(self));
            }
            fn get(row: &$crate::codec::Fields<'_, $format>, key: u64) -> $crate::codec::Decoded<Self> {
                row.nested(key)?.flatten()
            }
            fn level(&self) -> u32 {
                $crate::codec::Row::<$format>::level(self)
            }
        }
    )+};
}
pub use nested_rows as nested;

/// Implements [`Field`] for single-field tuple structs, which are encoded as that field.
#[macro_export]
macro_rules! newtype_fields {
    ($($newtype:ty),+) => {$(
        impl<F> $crate::codec::Field<F> for $newtype {
            fn put(&self, row: &mut $crate::codec::Writer<'_, F>, key: u64) {
                row.put(key, &self.0);
            }
            fn get(row: &$crate::codec::Fields<'_, F>, key: u64) -> $crate::codec::Decoded<Self> {
                row.get(key).map(Self)
            }
        }
    )+};
}
pub use newtype_fields as newtypes;
