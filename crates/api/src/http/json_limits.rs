//! Counts the values of a JSON text before it is parsed. Two bytes of text can become a value of 32 bytes, and
//! seven an object of 600, so a limit in bytes does not bound the memory that a large body takes.

use holdfast_outbound::json::errors::{Code, Problem};

/// The most that a JSON text may contain.
#[derive(Clone, Copy, Debug)]
pub struct JsonLimits {
    /// Objects and arrays that are not empty.
    pub containers: usize,
    /// Their entries.
    pub values: usize,
}

impl JsonLimits {
    /// Enough for the largest valid request, which has 20,000 edits.
    pub const DEFAULT: Self = Self { containers: 150_000, values: 1_500_000 };

    /// Stops at the first excess, and allocates nothing. Syntax errors are left to the parser.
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

fn too_many(what: &str, limit: usize) -> Problem {
    let detail = format!("The request has more than {limit} JSON {what}. Send several smaller requests.");
    Problem { limit: Some(limit as u64), ..Problem::field(Code::TooLarge, "body", detail) }
}
