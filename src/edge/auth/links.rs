//! Signs the tokens of links in outbound messages.

use super::token::{Claim, Signer};
use crate::outbound::link::Link;
use crate::types::Time;

/// See [`SealLink`](crate::outbound::link::SealLink).
#[must_use]
pub fn seal(secret: &[u8; 32], link: Link, expires: Time) -> String {
    let claim = match link {
        Link::Resume(session, party) => Claim::Resume { session, party },
        Link::Unsubscribe(session, party) => Claim::Unsubscribe { session, party },
    };
    Signer::new(secret).seal(&claim, expires)
}
