//! `[mask.NAME]`: a custom masking rule, or options for a built-in one.

use holdfast_base::limits;
use holdfast_text::masking::{self, Pattern};

use crate::center::reader::formats::{Choice, Flag, TITLE, Text};
use crate::center::reader::{Keys, SecretVisitor, Section, Table, TableInfo};

/// The keys of a [`Pattern`], which cannot derive them: `masking` does not depend on this module.
#[derive(Section)]
struct Mask {
    /// A regular expression, required for a custom rule. Digits of every script match as 0 to 9.
    #[key(Text(limits::MASK_PATTERN_BYTES), required, when = is_custom(table))]
    pattern: String,
    /// The text that replaces a match. By default each letter and digit becomes a star.
    #[key(TITLE, when = is_custom(table))]
    replace: Option<String>,
    /// Makes the rule an exception: its matches are never masked, whatever other rules find.
    #[key(Flag, when = is_custom(table))]
    keep: bool,
    /// With `staff`, staff in the conversation see the original message for 15 minutes. It is never stored.
    #[key(Choice(&[("nobody", false), ("staff", true)]))]
    live: bool,
}

fn is_custom(table: &Table<'_>) -> bool {
    !masking::is_builtin(table.input.name)
}

impl Section for Pattern {
    fn read(&mut self, table: &mut Table<'_>) {
        let Mask { pattern, replace, keep, live } = Mask::from_table(table);
        *self = Self { pattern, replace, keep, live };
        if keep && (live || self.replace.is_some()) {
            table
                .input_at("keep")
                .error("cannot be combined with `replace` or `live`: it leaves matches unmasked");
        }
        if !self.pattern.is_empty()
            && let Err(reason) = self.check()
        {
            table.input_at("pattern").error(format!("is invalid: {reason}"));
        }
    }

    fn write(&self, keys: &mut Keys) {
        let Self { pattern, replace, keep, live } = self.clone();
        Mask { pattern, replace, keep, live }.write(keys);
    }

    fn describe(info: &mut TableInfo) {
        Mask::describe(info);
    }

    fn visit_secrets(&mut self, _: &mut SecretVisitor<'_>) -> bool {
        true
    }
}
