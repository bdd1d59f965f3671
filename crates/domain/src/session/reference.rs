//! The number by which people refer to a thread. It grants no access and joins no thread, so a collision is
//! harmless.

use std::collections::BTreeMap;

use holdfast_base::types::SessionId;
use xxhash_rust::xxh3::xxh3_64;

use super::event::SessionInit;

/// The userdata key.
pub const KEY: &str = "system.reference";

/// Crockford's Base32, which omits the letters that resemble digits.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// The stored userdata of a creation without the reference that its owner added, for comparing a retry.
pub(crate) fn requested_data(retry: &SessionInit, stored: &SessionInit) -> BTreeMap<String, String> {
    let mut data = stored.data.clone();
    data.retain(|key, _| key != KEY || retry.data.contains_key(key));
    data
}

/// The reference of the thread that starts with this conversation, such as `7K3M-92QD`. It starts with a digit,
/// so that it is never a word.
pub(crate) fn for_thread(thread: SessionId) -> String {
    let mut hash = xxh3_64(&thread.0);
    let mut next = |radix: u64| {
        let digit = ALPHABET[(hash % radix) as usize];
        hash /= radix;
        char::from(digit)
    };
    [next(10), next(32), next(32), next(32), '-', next(32), next(32), next(32), next(32)].iter().collect()
}
