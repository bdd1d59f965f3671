//! Invalid input, slow readers, and faulty connections, disks and tokens. Each gets a specific error, other
//! clients are still served, and no acknowledged data is lost.

mod clock;
mod creations;
mod disk;
mod drill;
pub mod expiry;
mod guesses;
mod host;
mod idle;
mod input;
mod oversized;
mod slow;
mod unread;
