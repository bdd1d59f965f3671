//! Values of the configuration and their syntax. Each accepts common spellings and has one canonical form,
//! which every release reads. The error for an ambiguous spelling says what to write instead.

mod date;
mod duration;
mod label;
mod names;
mod nesting;
mod opening;
mod secret;
mod size;
mod syntax;

pub use date::read_date;
pub use duration::{is_canonical_duration, read_duration, write_duration};
pub use label::Label;
pub use names::{ACTION_NAME, AGENT_NAME, NAME, NameRule};
pub use nesting::check_nesting;
pub use opening::{Range, read_open, write_open};
pub use secret::{Check, REFERENCE, Secret, SecretFiles, is_secret_file_name};
pub use size::{read_size, write_size};
pub use syntax::explain;
