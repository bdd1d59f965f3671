//! Tests bad input, slow readers, full disks and invalid tokens. In each case the affected client gets a
//! specific error, other clients are still served, and nothing that was acknowledged is lost.

mod clock;
mod creations;
mod disk;
mod drill;
pub mod expiry;
mod guesses;
mod host;
mod hygiene;
mod idle;
mod input;
mod oversized;
mod slow;
mod unread;
