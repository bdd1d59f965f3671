//! The session, driven by scripts and by chance: scripts in, transcripts out.

mod bots;
pub(crate) mod content;
mod endings;
mod endings_in_line;
mod files;
mod flows;
mod follow_up;
mod masked;
mod play;
mod property;
mod refusals;
mod talk;
mod views;
mod work;

use play::{Play, Start, check};
