//! The error table is consistent, and its reference page is current.

use std::collections::BTreeSet;

use holdfast_domain::session::rejection::Rejection;

use super::{Code, Problem, SPECS, markdown};

#[test]
fn codes_are_unique_and_have_a_title_and_advice() {
    let codes: BTreeSet<_> = SPECS.iter().map(|spec| spec.code).collect();
    assert_eq!(codes.len(), SPECS.len());
    for spec in SPECS {
        assert!((400..=503).contains(&spec.status), "{}", spec.code);
        assert!(!spec.title.is_empty() && spec.advice.ends_with('.'), "{}", spec.code);
    }
}

#[test]
fn status_503_has_a_default_retry_delay() {
    assert_eq!(Problem::from(Code::Closing).retry_ms, Some(1_000));
    assert_eq!(Problem::from(Code::NotFound).retry_ms, None);
}

#[test]
fn a_problem_names_field_and_limit() {
    let problem = Problem::from(Rejection::TooLarge { field: "text", limit: 32_768 });
    let json = serde_json::to_value(&problem).unwrap();
    assert_eq!(json["type"], "/problems/too_large");
    assert_eq!(json["status"], 413);
    assert_eq!(json["field"], "text");
    assert_eq!(json["limit"], 32_768);
}

#[test]
fn the_reference_matches_the_code() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/errors.md");
    if std::env::var_os("HOLDFAST_BLESS").is_some() {
        std::fs::write(path, markdown()).unwrap();
    }
    let stored = std::fs::read_to_string(path).unwrap_or_default();
    assert!(
        stored == markdown(),
        "docs/reference/errors.md is out of date: run the tests with HOLDFAST_BLESS=1"
    );
}
