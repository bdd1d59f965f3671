//! [`Field`] and [`Row`] for the types of the standard library.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use super::{DecodeError, Decoded, Field, Fields, Keys, Peer, Row, Store, Writer};

macro_rules! integers {
    ($($integer:ty),+) => {$(
        impl<F> Field<F> for $integer {
            fn put(&self, row: &mut Writer<'_, F>, key: u64) {
                row.encode(key, |out| out.encode(self));
            }
            fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
                row.decode(key, |input| input.decode())
            }
        }
    )+};
}

integers!(u8, u16, u32, u64, usize, i32, i64);

/// 16 bytes, big-endian.
impl<F> Field<F> for u128 {
    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        row.encode(key, |out| out.bytes(&self.to_be_bytes()));
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        let bytes = row.decode(key, |input| input.bytes())?;
        bytes.try_into().map(Self::from_be_bytes).map_err(|_| DecodeError::Malformed(key))
    }
}

/// A byte string.
impl<F> Field<F> for bytes::Bytes {
    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        row.bytes(key, self);
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        row.bytes(key).map(Self::copy_from_slice)
    }
}

/// The number 1; omitted when `false`.
impl<F> Field<F> for bool {
    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        if *self {
            row.u64(key, 1);
        }
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        Ok(row.get_or_default::<u64>(key)? == 1)
    }
}

macro_rules! strings {
    ($($string:ty),+) => {$(
        impl<F> Field<F> for $string {
            fn put(&self, row: &mut Writer<'_, F>, key: u64) {
                row.str(key, self);
            }
            fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
                row.decode(key, |input| input.str().map(Self::from))
            }
        }
    )+};
}

strings!(String, Arc<str>);

impl<F, T: Field<F>> Field<F> for Option<T> {
    const WIDTH: u64 = T::WIDTH;

    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        if let Some(value) = self {
            value.put(row, key);
        }
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        T::get_optional(row, key)
    }

    fn get_optional(row: &Fields<'_, F>, key: u64) -> Decoded<Option<Self>> {
        T::get_optional(row, key).map(Some)
    }

    fn level(&self) -> u32 {
        self.as_ref().map_or(0, T::level)
    }
}

impl<F, T: Field<F>> Field<F> for Box<T> {
    const WIDTH: u64 = T::WIDTH;

    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        T::put(self, row, key);
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        T::get(row, key).map(Self::new)
    }

    fn get_optional(row: &Fields<'_, F>, key: u64) -> Decoded<Option<Self>> {
        Ok(T::get_optional(row, key)?.map(Self::new))
    }

    fn level(&self) -> u32 {
        T::level(self)
    }
}

/// As a field, a pair takes consecutive keys.
impl<F, A: Field<F>, B: Field<F>> Field<F> for (A, B) {
    const WIDTH: u64 = A::WIDTH + B::WIDTH;

    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        row.put(key, &self.0);
        row.put(key + A::WIDTH, &self.1);
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        Ok((row.get(key)?, row.get(key + A::WIDTH)?))
    }

    fn level(&self) -> u32 {
        self.0.level().max(self.1.level())
    }
}

/// As an element of a list, a pair takes the keys from 1.
impl<F, A: Field<F>, B: Field<F>> Row<F> for (A, B) {
    const KEYS: Keys = Keys::range(1, A::WIDTH + B::WIDTH);

    fn write(&self, row: &mut Writer<'_, F>) {
        row.put(1, self);
    }

    fn read(row: &Fields<'_, F>) -> Decoded<Self> {
        row.get(1)
    }

    fn level(&self) -> u32 {
        Field::<F>::level(self)
    }
}

macro_rules! lists_of_rows {
    ($($list:ident),+) => {$(
        impl<F, T: Row<F>> Field<F> for $list<T> {
            fn put(&self, row: &mut Writer<'_, F>, key: u64) {
                row.rows(key, self.iter(), |row, item| item.write(row));
            }
            fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
                row.rows(key, T::read)
            }
            fn level(&self) -> u32 {
                self.iter().map(T::level).max().unwrap_or(0)
            }
        }
    )+};
}

lists_of_rows!(Vec, VecDeque);

/// A list of rows, each with the map's key as field 1 and then the fields of the value.
impl<F, K: Field<F> + Ord, V: Row<F>> Field<F> for BTreeMap<K, V> {
    const WIDTH: u64 = {
        let _ = Keys::range(1, K::WIDTH).disjoint_union(V::KEYS, "a map's values must not use field 1");
        1
    };

    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        row.rows(key, self.iter(), |row, (name, value)| {
            row.put(1, name);
            row.flatten(value);
        });
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        row.rows(key, |row| Ok((row.get(1)?, row.flatten()?)))
    }

    fn level(&self) -> u32 {
        self.iter().map(|(name, value)| name.level().max(value.level())).max().unwrap_or(0)
    }
}

/// Strings in a collection are plain CBOR. With a generic format these would overlap the lists of rows.
macro_rules! collections_of_strings {
    ($($format:ty),+) => {$(
        impl Field<$format> for Vec<String> {
            fn put(&self, row: &mut Writer<'_, $format>, key: u64) {
                row.strings(key, self.iter().map(String::as_str));
            }
            fn get(row: &Fields<'_, $format>, key: u64) -> Decoded<Self> {
                row.strings(key)
            }
        }

        impl Field<$format> for BTreeMap<String, String> {
            fn put(&self, row: &mut Writer<'_, $format>, key: u64) {
                if !self.is_empty() {
                    row.encode(key, |out| out.encode(self));
                }
            }
            fn get(row: &Fields<'_, $format>, key: u64) -> Decoded<Self> {
                if row.has(key) { row.decode(key, |input| input.decode()) } else { Ok(Self::new()) }
            }
        }

        impl Field<$format> for BTreeMap<String, u8> {
            fn put(&self, row: &mut Writer<'_, $format>, key: u64) {
                if !self.is_empty() {
                    row.encode(key, |out| out.encode(self));
                }
            }
            fn get(row: &Fields<'_, $format>, key: u64) -> Decoded<Self> {
                if row.has(key) { row.decode(key, |input| input.decode()) } else { Ok(Self::new()) }
            }
        }
    )+};
}

collections_of_strings!(Store, Peer);

/// Two halves of 128 bits.
impl Field<Peer> for [u8; 32] {
    const WIDTH: u64 = 2;

    fn put(&self, row: &mut Writer<'_, Peer>, key: u64) {
        for (key, half) in (key..).zip(self.as_chunks::<16>().0) {
            row.put(key, &u128::from_be_bytes(*half));
        }
    }

    fn get(row: &Fields<'_, Peer>, key: u64) -> Decoded<Self> {
        let halves = [row.get::<u128>(key)?, row.get(key + 1)?].map(u128::to_be_bytes);
        Ok(std::array::from_fn(|at| halves[at / 16][at % 16]))
    }
}

/// The outcome of an act on a stream.
impl<T: Field<Peer>, E: Field<Peer>> Row<Peer> for Result<T, E> {
    const KEYS: Keys = Keys::of(&[4, 5]);

    fn write(&self, row: &mut Writer<'_, Peer>) {
        match self {
            Ok(value) => row.put(4, value),
            Err(error) => row.put(5, error),
        }
    }

    fn read(row: &Fields<'_, Peer>) -> Decoded<Self> {
        if row.has(5) { row.get(5).map(Err) } else { row.get(4).map(Ok) }
    }
}
