//! The description of all keys, from which the JSON Schema and the reference page are generated.

use super::level;
use super::reader::{Section as _, TableInfo};
use super::sections::Center;

/// The top-level keys of `center.toml`, with everything below them.
#[must_use]
pub fn keys() -> TableInfo {
    let mut root = Center::info();
    set_levels(&mut root, "");
    root
}

fn set_levels(table: &mut TableInfo, path: &str) {
    let variants = table.variants.iter_mut().map(|variant| (variant.name, &mut variant.keys));
    for (variant, keys) in [("", &mut table.keys)].into_iter().chain(variants) {
        for key in keys {
            key.level = level::of_key(path, variant, key.name);
            if let Some(nested) = key.shape.table_mut() {
                set_levels(nested, format!("{path}.{}", key.name).trim_start_matches('.'));
            }
        }
    }
}
