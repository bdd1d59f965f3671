//! A contact center's configuration: [`center`] parses and validates `center.toml`, and [`flow`] is the
//! default flow. It imports only `base` and `text`, and has no I/O, clock or randomness. Start at
//! [`center::Center`].
//!
//! | Topic | Location in `center/` |
//! |---|---|
//! | The keys of each table | `sections/`; `reader/` documents their attributes |
//! | Storage levels | `level/` |
//! | Templates and their limits | `templates/` |
//! | Secret references | `secrets.rs` |
//! | The built-in survey and texts | `sections/flow/survey.rs`, `sections/service/translations.toml` |
//! | File permissions | `sections/service/files.rs` |

pub mod center;
pub mod flow;

// The derive macros expand to `crate::codec`.
use holdfast_base::codec;
