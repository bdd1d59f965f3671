//! The keys of reports.

use super::super::Survey;
use super::{error_lines, parse_valid};

const BASE: &str = "[unit.u]\ntitle = 'U'\n[queue.q]\nunit = 'u'\n[service.s]\nunit = 'u'\nqueue = 'q'\n";

#[test]
fn reports_need_no_configuration() {
    let center = parse_valid(BASE);
    let queue = &center.queues["q"];
    assert_eq!((queue.service_level, queue.service_level_target, queue.short_abandon), (30_000, 80, 5_000));
    assert_eq!(center.report_zone(), "UTC");
}

#[test]
fn a_zone_and_a_survey_scale_are_read() {
    let survey = "survey = { scores = ['no', 'yes'], satisfied_from = 'yes' }\n";
    let center = parse_valid(&format!("{BASE}{survey}[reports]\nzone = 'europe/berlin'\n"));
    assert_eq!(center.report_zone(), "Europe/Berlin");
    let scores = vec!["no".into(), "yes".into()];
    let expected = Survey { key: "customer.stars".into(), scores, satisfied_from: "yes".into() };
    assert_eq!(center.services["s"].survey, Some(expected));
}

#[test]
fn an_unknown_zone_or_an_inconsistent_scale_is_rejected() {
    for (keys, expected) in [
        ("[reports]\nzone = '+02:00'", "IANA time zone"),
        ("survey = { scores = ['no', 'yes'] }", "must be one of the scores (no, yes)"),
        ("survey = { scores = ['4'] }", "must list 2 to 11 answers"),
    ] {
        let found = error_lines(&format!("{BASE}{keys}\n"));
        assert!(found.contains(expected), "{found}");
    }
}
