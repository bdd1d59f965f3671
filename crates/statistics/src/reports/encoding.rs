//! The building blocks of stored statistics: LEB128 integers and length-prefixed bytes. They are smaller than
//! CBOR and faster to read, which matters because a year's report sums millions of integers.

/// Stored bytes that this release cannot decode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid statistics row: {0}")]
pub struct DecodeError(pub &'static str);

/// Appends an unsigned LEB128 integer.
pub fn put_integer(out: &mut Vec<u8>, mut value: u64) {
    while value >= 0x80 {
        out.push(value as u8 | 0x80);
        value >>= 7;
    }
    out.push(value as u8);
}

/// Appends the length and then the bytes.
pub fn put_bytes(out: &mut Vec<u8>, bytes: &[u8]) {
    put_integer(out, bytes.len() as u64);
    out.extend_from_slice(bytes);
}

/// The unread rest of a row. Each method fails if the row ends early or the value is out of range.
#[derive(Clone, Copy, Debug)]
pub struct Reader<'a>(pub &'a [u8]);

const TRUNCATED: DecodeError = DecodeError("it ends inside a value");

impl<'a> Reader<'a> {
    /// Starts after the row's first byte, which must be `version`.
    pub fn versioned(row: &'a [u8], version: u8) -> Result<Self, DecodeError> {
        match row.split_first() {
            Some((first, rest)) if *first == version => Ok(Self(rest)),
            _ => Err(DecodeError("unknown format version")),
        }
    }

    /// Whether everything has been read.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Reads one byte.
    #[inline]
    pub fn byte(&mut self) -> Result<u8, DecodeError> {
        let [first, rest @ ..] = self.0 else { return Err(TRUNCATED) };
        self.0 = rest;
        Ok(*first)
    }

    /// Reads what [`put_integer`] wrote.
    #[inline]
    pub fn integer(&mut self) -> Result<u64, DecodeError> {
        let mut value = 0;
        let mut shift = 0;
        while shift < u64::BITS {
            let byte = self.byte()?;
            value |= u64::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return Ok(value);
            }
            shift += 7;
        }
        Err(DecodeError("an integer is too long"))
    }

    /// Reads what [`put_bytes`] wrote.
    pub fn bytes(&mut self) -> Result<&'a [u8], DecodeError> {
        let length = usize::try_from(self.integer()?).map_err(|_| TRUNCATED)?;
        let (bytes, rest) = self.0.split_at_checked(length).ok_or(TRUNCATED)?;
        self.0 = rest;
        Ok(bytes)
    }

    /// Reads what [`put_bytes`] wrote, as UTF-8.
    pub fn text(&mut self) -> Result<&'a str, DecodeError> {
        std::str::from_utf8(self.bytes()?).map_err(|_| DecodeError("a name is not UTF-8"))
    }
}
