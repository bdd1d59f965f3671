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
pub use duration::{format_duration_ms, is_canonical_duration, parse_duration_ms};
pub use label::TranslatedText;
pub use names::{ACTION_NAME_RULE, AGENT_NAME_RULE, NameRule, TABLE_NAME_RULE};
pub use nesting::check_nesting;
pub use opening::{OpeningRange, format_day_range, parse_opening_hours};
pub use secret::{FILE_PREFIX, Secret, SecretFiles, SecretValidator, is_secret_file_name};
pub use size::{format_size, parse_size};
pub use syntax::explain_errors;
