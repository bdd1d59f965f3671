//! Signs the tokens of links in outbound messages.

use holdfast_base::types::Time;
use holdfast_integrations::link::Link;

use super::token::{Claim, Purpose, Signer};

/// See [`SignLink`](holdfast_integrations::link::SignLink).
#[must_use]
pub fn sign(secret: &[u8; 32], link: Link, expires: Time) -> String {
    let claim = match link {
        Link::Resume(session, party) => Claim::Resume { session, party },
        Link::ResumeAddress(session, party, address) => {
            Claim::Emailed { session, party, address, purpose: Purpose::Resume }
        }
        Link::UnsubscribeAddress(session, party, address) => {
            Claim::Emailed { session, party, address, purpose: Purpose::Unsubscribe }
        }
        Link::Unsubscribe(session, party) => Claim::Unsubscribe { session, party },
        Link::Rating(session, party, address) => Claim::Rating { session, party, address },
    };
    Signer::new(secret).sign(&claim, expires)
}
