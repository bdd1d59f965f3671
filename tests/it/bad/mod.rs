//! What a server meets that is not as it should be: input, readers, connections, disks and tokens. Each
//! gets its answer by name, others are served meanwhile, and nothing acknowledged is lost.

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
