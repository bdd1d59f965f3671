//! Counts the values of a JSON text before it is parsed. Parsing can turn 2 bytes of text into a 32-byte
//! value, and 7 bytes into a 600-byte object, so a limit on the body's size is not enough to bound memory
//! use.

use holdfast_api_types::errors::{Code, Problem};

/// The most that a JSON text may contain.
#[derive(Clone, Copy, Debug)]
pub struct JsonLimits {
    /// Objects and arrays that are not empty.
    pub containers: usize,
    /// The total number of entries in those objects and arrays.
    pub values: usize,
}

impl JsonLimits {
    /// Enough for the largest valid request, which has 20,000 edits.
    pub const DEFAULT: Self = Self { containers: 150_000, values: 1_500_000 };

    /// Checks `text` without allocating, and fails as soon as a limit is exceeded. Syntax errors are left to
    /// the parser.
    pub fn check(self, text: &[u8]) -> Result<(), Problem> {
        if text.len() / 2 <= self.containers.min(self.values) {
            return Ok(());
        }
        let mut containers = 0;
        let mut commas = 0;
        let mut in_string = false;
        let mut bytes = text.iter();
        while let Some(byte) = bytes.next() {
            match (in_string, *byte) {
                (_, b'"') => in_string = !in_string,
                (true, b'\\') => _ = bytes.next(),
                (false, b',') => commas += 1,
                (false, b'{' | b'[') if !matches!(bytes.as_slice(), [b'}' | b']', ..]) => containers += 1,
                _ => continue,
            }
            if containers > self.containers {
                return Err(too_many("objects and arrays", self.containers));
            }
            if containers + commas > self.values {
                return Err(too_many("values", self.values));
            }
        }
        Ok(())
    }
}

fn too_many(noun: &str, limit: usize) -> Problem {
    let detail = format!("The request has more than {limit} JSON {noun}. Send several smaller requests.");
    Problem { limit: Some(limit as u64), ..Problem::field(Code::TooLarge, "body", detail) }
}
