//! Reads, writes and describes the tables of `center.toml`. It knows no particular section.
//!
//! A table is a struct with `#[derive(Section)]`, and each field declares one key:
//!
//! ```text
//! /// Time that an agent has to accept an offer.
//! #[key(Duration(SECOND..=HOUR), default = 30 * SECOND)]
//! pub offer_timeout: u64,
//! ```
//!
//! Reading, `Default`, export, diff, the required level, secret references, the JSON Schema and the reference
//! page all follow from that. Keys are read and exported in the order of the fields. The first paragraph of
//! the doc comment is the user documentation. The first argument is a [`Format`] from [`formats`]; the field
//! has the format's value type, or an `Option` of it. The other arguments are optional:
//!
//! | Argument | Meaning |
//! |---|---|
//! | `name = "…"` | The key, if it differs from the field's name |
//! | `default = …` | The value without the key; otherwise the type's `Default` |
//! | `fallback = …` | The same, but computed from earlier fields of `self`, or from `table` |
//! | `when = …` | The key is allowed only if this condition on `self` or `table` holds |
//! | `also = field` | The format yields a pair, whose second part goes to that `bool` field |
//! | `group = Basics`, `order = 1` | The key's [`FormPlacement`] in the console's form |
//! | `level = 7` | The storage level that the key requires. Every new key needs the newest. |
//! | `read_last` | Reads the key after the others, which affects the order of warnings |
//! | `required`, `always`, `hidden`, … | See the methods of [`Key`] |
//!
//! `#[key(flatten)]` includes the keys of another section, and `#[key(skip)]` marks a field that is not in
//! the file. `#[section(validate)]` calls `self.validate(table)` after reading, for rules that span several
//! keys.
//!
//! An enum offers alternative sets of keys, one for each variant. The variant is named by the key
//! `#[section(tag = "kind")]`, or by the function `#[section(select = …)]`. Without
//! `#[section(required)]`, the first variant is the default.

mod findings;
mod format;
pub mod formats;
mod input;
mod key;
mod placement;
mod problem;
mod references;
mod shape;
mod table;
mod written;

pub use findings::Findings;
pub use format::{Format, SecretVisitor};
pub use formats::Choice;
pub use holdfast_derive::Section;
pub use input::{Input, SourceFile};
pub use key::{Key, Section};
pub use placement::{FormGroup, FormPlacement};
pub use problem::{Origin, Problem, SourceLocation};
pub use references::{Requirement, built_in_names};
pub use shape::{KeyInfo, Shape, TableInfo, VariantInfo};
pub use table::Table;
pub use written::{ExportedValue, InlineToml, Keys, toml_key, toml_string};
