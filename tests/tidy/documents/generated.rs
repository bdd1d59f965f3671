//! Checks that the generated reference pages are up to date. To regenerate them, run
//! `HOLDFAST_BLESS=1 cargo test --test tidy`.

use std::fmt::Write as _;
use std::path::Path;

use holdfast::logs::fields::FIELDS;

/// Asserts that a file has the generated content. If `HOLDFAST_BLESS` is set, writes that content to the file
/// first.
#[track_caller]
pub fn assert_up_to_date(path: &str, page: &str) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
    if std::env::var_os("HOLDFAST_BLESS").is_some() {
        std::fs::write(&file, page).expect("the document must be writable");
    }
    let on_disk = std::fs::read_to_string(&file).unwrap_or_default();
    let differs = on_disk.lines().zip(page.lines()).find(|(actual, expected)| actual != expected);
    assert!(on_disk == page, "{path} is out of date (HOLDFAST_BLESS=1 cargo test --test tidy): {differs:?}");
}

#[test]
fn metrics_are_documented() {
    assert_up_to_date("docs/reference/metrics.md", &holdfast_metrics::reference_page());
}

#[test]
fn settings_are_documented() {
    assert_up_to_date("docs/reference/settings.md", &holdfast::settings::reference_table());
}

#[test]
fn log_fields_are_documented() {
    let mut page = String::from(
        "# Log fields\n\n\
         Holdfast logs one JSON object per line to standard error. Logs never contain chat text, userdata or tokens.\n\
         Audit lines have the target `audit`. Lines written while serving a request carry its span: search for\n\
         `span.request_id` to find them and the matching traces.\n\n\
         This page is generated from `src/logs/fields.rs` by `HOLDFAST_BLESS=1 cargo test --test tidy`.\n\n\
         | Field | Description |\n|---|---|\n",
    );
    for field in FIELDS {
        let _ = writeln!(page, "| `{}` | {} |", field.name, field.help);
    }
    assert_up_to_date("docs/reference/logs.md", &page);
}
