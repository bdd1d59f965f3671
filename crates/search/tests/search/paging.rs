//! Filters, order and cursors.

use holdfast_search::{Document, Filter, Hit, Request};

use crate::support::{Fixture, document, id, numbers, request};

#[test]
fn pages_list_every_match_once_newest_first() {
    let time = |number: usize| (number as u64 * 7_919) % 400;
    let documents = |range: std::ops::Range<usize>| {
        range.map(|number| Document { time: time(number), ..document(number, &["word"]) })
    };
    let mut fixture = Fixture::with(documents(0..1_500));
    fixture.add(documents(1_400..2_100));
    let mut request = Request { limit: 300, ..request("word") };
    let mut listed = Vec::new();
    for is_last in (1..=7).map(|page| page == 7) {
        let page = fixture.search(&request);
        assert_eq!((page.total, page.more), (2_100, !is_last));
        request.after = Hit::from_cursor(&page.hits.last().unwrap().cursor());
        listed.extend(numbers(&page));
    }
    let mut expected: Vec<usize> = (0..2_100).collect();
    expected.sort_by_key(|number| (std::cmp::Reverse(time(*number)), *number));
    assert_eq!(listed, expected);
}

#[test]
fn a_bounded_search_skips_segments_and_finds_the_hits_of_a_full_scan() {
    // Segments are not written in order, and equal times span their borders.
    let mut fixture = Fixture::with([]);
    for range in [100..205, 205..10_305, 0..100, 10_310..10_315] {
        fixture.add(range.map(|number| Document {
            id: id(number),
            time: number as u64 / 10,
            ..Document::default()
        }));
    }
    for (after, to, counted) in [
        (None, None, 10_105),
        (Some(216), None, 10_210),
        (Some(105), None, 10_310),
        (Some(50), None, 10_205),
        (None, Some(900), 9_000),
    ] {
        let after = after.map(|number| Hit { time: number as u64 / 10, id: id(number) });
        let request = Request { after, to, limit: 5, ..Request::default() };
        let full = fixture.search(&request);
        let bounded = fixture.search(&Request { bounded: true, ..request });
        assert_eq!((&bounded.hits, bounded.more), (&full.hits, full.more), "{after:?}");
        assert_eq!((bounded.total, bounded.total_is_minimum), (counted, counted < full.total), "{after:?}");
        assert!(!full.total_is_minimum);
    }
}

#[test]
fn a_common_key_filters_a_rare_word() {
    let fixture = Fixture::with((0..700).map(|number| Document {
        keys: vec![("unit".to_owned(), if number % 3 == 0 { "a" } else { "b" }.to_owned())],
        ..document(
            number,
            &[if [0, 1, 300, 301, 302, 699].contains(&number) { "common rare" } else { "common" }],
        )
    }));
    for typed in ["common rare", "\"common rare\"", "rare com*"] {
        assert_eq!(fixture.find(typed), [0, 1, 300, 301, 302, 699], "{typed}");
    }
    let filters = vec![Filter { name: "unit".to_owned(), any_of: vec!["b".to_owned()], granted: Vec::new() }];
    assert_eq!(numbers(&fixture.search(&Request { filters, ..request("rare") })), [1, 301, 302]);
}

#[test]
fn invalid_cursors_are_rejected() {
    for cursor in ["", "null", &"g".repeat(48), &"é".repeat(24), &format!("+{}", "0".repeat(47))] {
        assert_eq!(Hit::from_cursor(cursor), None, "{cursor}");
    }
}

#[test]
fn all_conditions_must_hold() {
    let long = |end: &str| format!("{}{end}", "x".repeat(70_000));
    let keyed = |number: usize, keys: &[(&str, &str)]| Document {
        time: number as u64 * 10,
        keys: keys.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect(),
        ..document(number, &["word"])
    };
    let fixture = Fixture::with([
        keyed(1, &[("unit", "a"), ("tag", "x"), ("tag", "y")]),
        keyed(2, &[("unit", "b"), ("tag", "x"), ("note", &long("1"))]),
        keyed(3, &[("unit", "c"), ("ta", "gx"), ("note", &long("2"))]),
    ]);
    let find = |request: Request| numbers(&fixture.search(&Request { limit: 10, ..request }));
    let filtered = |filters: &[(&str, &[&str])]| {
        let filter = |(name, values): &(&str, &[&str])| Filter {
            name: (*name).to_owned(),
            any_of: values.iter().map(|value| (*value).to_owned()).collect(),
            granted: Vec::new(),
        };
        find(Request { filters: filters.iter().map(filter).collect(), ..Request::default() })
    };
    assert_eq!(filtered(&[]), [3, 2, 1]);
    assert_eq!(filtered(&[("unit", &["a", "c"])]), [3, 1]);
    assert_eq!(filtered(&[("tag", &["x"])]), [2, 1]);
    assert_eq!(filtered(&[("tag", &["x"]), ("tag", &["y"])]), [1]);
    assert_eq!(filtered(&[("note", &[&long("2")])]), [3]);
    assert!(filtered(&[("unit", &[])]).is_empty());
    assert!(filtered(&[("unit", &["A"])]).is_empty());
    assert_eq!(find(Request { from: Some(20), to: Some(30), ..request("word") }), [2]);
    assert_eq!(
        find(Request { ids: Some(vec![id(1), id(3)]), excluded: Some(id(3)), ..request("word") }),
        [1]
    );
    assert_eq!(fixture.search(&Request { ids: Some(Vec::new()), ..request("word") }).total, 0);
}
