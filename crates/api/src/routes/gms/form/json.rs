//! Bounds JSON that is about to be parsed into a tree. A tree of tiny objects takes a hundred times the size
//! of its text, so the size of the body is not enough of a limit. The parser itself limits nesting to 128
//! levels.

use holdfast_api_types::errors::{Code, Problem};

/// Values in one document: more than fit into the largest text that a conversation stores.
const VALUES_MAX: usize = 20_000;

/// Bytes of a parsed value, with the spare capacity of its array.
const VALUE_BYTES: usize = 64;
/// Bytes of a parsed object: one node of a B-tree.
const OBJECT_BYTES: usize = 640;

/// Rejects a text that contains too many values, and otherwise estimates the bytes of its tree. Does not
/// check that it is valid JSON.
pub fn check_size(field: &'static str, text: &[u8]) -> Result<usize, Problem> {
    let (mut values, mut objects, mut in_string, mut escaped) = (0, 0, false, false);
    for byte in text {
        match byte {
            _ if escaped => escaped = false,
            b'\\' => escaped = in_string,
            b'"' => in_string = !in_string,
            b',' | b'[' if !in_string => values += 1,
            b'{' if !in_string => (values, objects) = (values + 1, objects + 1),
            _ => {}
        }
        if values > VALUES_MAX {
            let detail = format!("The JSON is too large: the limit is {VALUES_MAX} values.");
            return Err(Problem {
                limit: Some(VALUES_MAX as u64),
                ..Problem::field(Code::TooLarge, field, detail)
            });
        }
    }
    Ok(text.len() + values * VALUE_BYTES + objects * OBJECT_BYTES)
}
