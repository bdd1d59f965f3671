//! Writes and parses rows. The parser keeps each field as bytes until it is requested, so it never decodes
//! the fields that a newer release added.

use std::convert::Infallible;
use std::marker::PhantomData;

use minicbor::{Decoder, Encoder, decode, encode};

use super::{Field, Row};

/// Why bytes cannot be decoded.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    /// Not even a version byte.
    #[error("the row is empty")]
    Empty,
    #[error("the row has version {0}, which this release cannot read")]
    NewerVersion(u8),
    /// A kind or code of a newer release.
    #[error("field {field} has the unknown value {value}")]
    Unknown { field: u64, value: u64 },
    #[error("field {0} is missing")]
    MissingField(u64),
    /// A field has the wrong type or is out of range.
    #[error("field {0} is malformed")]
    Malformed(u64),
    /// Not a map with integer keys.
    #[error("the row is malformed")]
    NotARow,
}

/// The result of decoding.
pub type Decoded<T> = Result<T, DecodeError>;

type Encoded<T> = Result<T, encode::Error<Infallible>>;
type Output<'a> = Encoder<&'a mut Vec<u8>>;

/// Writes the fields of a row in format `F`.
pub struct Writer<'a, F> {
    encoder: Output<'a>,
    format: PhantomData<F>,
}

fn infallible<T>(result: Encoded<T>) {
    assert!(result.is_ok(), "writing to a vector cannot fail");
}

impl<'a, F> Writer<'a, F> {
    /// Appends the version byte and one row to `out`.
    pub fn row(version: u8, out: &'a mut Vec<u8>, fill: impl FnOnce(&mut Self)) {
        out.push(version);
        Self { encoder: Encoder::new(out), format: PhantomData }.map(fill);
    }

    fn map(&mut self, fill: impl FnOnce(&mut Self)) {
        infallible(self.encoder.begin_map());
        fill(self);
        infallible(self.encoder.end());
    }

    /// Writes a key and one CBOR value.
    pub(super) fn encode(
        &mut self,
        key: u64,
        value: impl for<'e> FnOnce(&'e mut Output<'a>) -> Encoded<&'e mut Output<'a>>,
    ) {
        infallible(self.encoder.u64(key).and_then(value));
    }

    /// Writes a field.
    pub fn put<T: Field<F>>(&mut self, key: u64, value: &T) {
        value.put(self, key);
    }

    /// Writes the fields of `value` into this row.
    pub fn flatten<T: Row<F>>(&mut self, value: &T) {
        value.write(self);
    }

    /// Writes a number.
    pub fn u64(&mut self, key: u64, value: u64) {
        self.encode(key, |out| out.u64(value));
    }

    /// Writes a borrowed string.
    pub fn str(&mut self, key: u64, value: &str) {
        self.encode(key, |out| out.str(value));
    }

    /// Writes a byte string.
    pub fn bytes(&mut self, key: u64, value: &[u8]) {
        self.encode(key, |out| out.bytes(value));
    }

    /// Writes a list of borrowed strings, unless it is empty.
    pub fn strings<'s>(&mut self, key: u64, list: impl ExactSizeIterator<Item = &'s str>) {
        self.array(key, list, |row, text| infallible(row.encoder.str(text)));
    }

    /// Writes a nested row.
    pub fn nested(&mut self, key: u64, fill: impl FnOnce(&mut Self)) {
        infallible(self.encoder.u64(key));
        self.map(fill);
    }

    /// Writes a list of rows, unless it is empty.
    pub fn rows<T>(
        &mut self,
        key: u64,
        items: impl ExactSizeIterator<Item = T>,
        fill: impl Fn(&mut Self, T),
    ) {
        self.array(key, items, |row, item| row.map(|row| fill(row, item)));
    }

    fn array<T>(&mut self, key: u64, items: impl ExactSizeIterator<Item = T>, write: impl Fn(&mut Self, T)) {
        if items.len() > 0 {
            self.encode(key, |out| out.array(items.len() as u64));
            items.for_each(|item| write(self, item));
        }
    }
}

/// A parsed row in format `F`. Of two fields with the same key, the first counts.
#[derive(Debug)]
pub struct Fields<'b, F> {
    fields: Vec<(u64, &'b [u8])>,
    format: PhantomData<F>,
}

impl<'b, F> Fields<'b, F> {
    /// Parses the version byte and one row.
    ///
    /// # Errors
    /// The version differs, or the row is malformed.
    pub fn read(version: u8, bytes: &'b [u8]) -> Decoded<Self> {
        match bytes.split_first() {
            None => Err(DecodeError::Empty),
            Some((first, row)) if *first == version => Self::parse(row),
            Some((first, _)) => Err(DecodeError::NewerVersion(*first)),
        }
    }

    fn parse(row: &'b [u8]) -> Decoded<Self> {
        Self::parse_map(row).map_err(|_| DecodeError::NotARow)
    }

    fn parse_map(row: &'b [u8]) -> Result<Self, decode::Error> {
        let mut decoder = Decoder::new(row);
        let mut remaining = decoder.map()?;
        let mut fields = Vec::new();
        while remaining != Some(0) {
            if remaining.is_none() && decoder.datatype()? == minicbor::data::Type::Break {
                break;
            }
            let key = decoder.u64()?;
            let start = decoder.position();
            decoder.skip()?;
            let value = row.get(start..decoder.position()).unwrap_or_default();
            fields.push((key, value));
            remaining = remaining.map(|remaining| remaining - 1);
        }
        Ok(Self { fields, format: PhantomData })
    }

    fn raw(&self, key: u64) -> Decoded<&'b [u8]> {
        let found = self.fields.iter().find(|(field, _)| *field == key);
        found.map(|(_, value)| *value).ok_or(DecodeError::MissingField(key))
    }

    /// Reads one required CBOR value.
    pub(super) fn decode<T>(
        &self,
        key: u64,
        read: impl FnOnce(&mut Decoder<'b>) -> Result<T, decode::Error>,
    ) -> Decoded<T> {
        read(&mut Decoder::new(self.raw(key)?)).map_err(|_| DecodeError::Malformed(key))
    }

    /// Whether the row has this key.
    #[must_use]
    pub fn has(&self, key: u64) -> bool {
        self.raw(key).is_ok()
    }

    /// Reads a field.
    pub fn get<T: Field<F>>(&self, key: u64) -> Decoded<T> {
        T::get(self, key)
    }

    /// Reads a field, or returns its default if it is absent.
    pub fn get_or_default<T: Field<F> + Default>(&self, key: u64) -> Decoded<T> {
        T::get_optional(self, key).map(Option::unwrap_or_default)
    }

    /// Reads a value from the fields of this row.
    pub fn flatten<T: Row<F>>(&self) -> Decoded<T> {
        T::read(self)
    }

    /// Reads a byte string.
    pub fn bytes(&self, key: u64) -> Decoded<&'b [u8]> {
        self.decode(key, Decoder::bytes)
    }

    /// Reads a list of strings; an absent list is empty.
    pub fn strings(&self, key: u64) -> Decoded<Vec<String>> {
        if self.has(key) { self.decode(key, |input| input.array_iter()?.collect()) } else { Ok(Vec::new()) }
    }

    /// Parses a nested row.
    pub fn nested(&self, key: u64) -> Decoded<Self> {
        Self::parse(self.raw(key)?)
    }

    /// Reads a list of rows; an absent list is empty. Nothing is allocated for the declared length.
    pub fn rows<T, C: FromIterator<T>>(&self, key: u64, read: impl Fn(&Self) -> Decoded<T>) -> Decoded<C> {
        let Ok(raw) = self.raw(key) else { return Ok(std::iter::empty().collect()) };
        let mut decoder = Decoder::new(raw);
        let malformed = |_| DecodeError::Malformed(key);
        let count = decoder.array().map_err(malformed)?.ok_or(DecodeError::Malformed(key))?;
        let next = |_| {
            let start = decoder.position();
            decoder.skip().map_err(malformed)?;
            read(&Self::parse(raw.get(start..decoder.position()).unwrap_or_default())?)
        };
        (0..count).map(next).collect()
    }
}
