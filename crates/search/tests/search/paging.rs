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
    let (mut request, mut listed) = (Request { limit: 300, ..request("word") }, Vec::new());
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
