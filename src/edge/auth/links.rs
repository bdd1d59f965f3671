//! Signs the tokens of links in outbound messages.

use super::token::{Claim, Signer};
use crate::json::errors::Code;
use crate::outbound::link::Link;
use crate::shard::api::Summary;
use crate::types::Time;

/// See [`SealLink`](crate::outbound::link::SealLink).
#[must_use]
pub fn seal(secret: &[u8; 32], link: Link, expires: Time) -> String {
    let claim = match link {
        Link::Resume(session, party) => Claim::Resume { session, party },
        Link::Emailed(session, party, address) => Claim::Emailed { session, party, address, is_link: true },
        Link::Unsubscribe(session, party) => Claim::Unsubscribe { session, party },
    };
    Signer::new(secret).seal(&claim, expires)
}

/// Rejects a token that was emailed to an address which has since been replaced.
pub(in crate::edge) fn check_recipient(summary: &Summary, address: u64) -> Result<(), Code> {
    if summary.address_hash.is_none_or(|current| current == address) {
        Ok(())
    } else {
        Err(Code::TokenExpired)
    }
}
