//! Checks that the saved pages of an API's list are complete.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_spreadsheet::header_key;
use serde_json::Value;

use super::{SkipReason, Skipped};
use crate::html::is_listed;

const HAS_MORE_KEYS: &str = "hasmore hasnext hasnextpage";
const NEXT_KEYS: &str =
    "next nextpage nextpageurl nexturl nextlink nextcursor nextpagetoken afterurl odatanextlink";
const PREVIOUS_KEYS: &str = "prev previous previouspage prevpage prevpageurl haspreviouspage offset";

/// What a response says about its place in the list.
pub(crate) struct PageInfo {
    total_entries: Option<usize>,
    number: Option<usize>,
    page_count: Option<usize>,
    has_next: bool,
    has_previous: bool,
    /// Some cursor APIs link to a previous page even from the first.
    may_be_first: bool,
    /// The ids of its entries, or else their content.
    entries: Vec<crate::Hash>,
}

impl PageInfo {
    /// `envelope` is the response without its entries. `None` if it says nothing about pages.
    pub(super) fn from_envelope(envelope: &Value, entries: &[Value]) -> Option<Self> {
        let top = envelope.as_object()?;
        let members = top.iter().chain(top.values().filter_map(Value::as_object).flatten());
        let members: Vec<_> = members.map(|(name, value)| (header_key(name), value)).collect();
        let all =
            |names| members.iter().filter(move |(key, _)| is_listed(names, key)).map(|(_, value)| *value);
        let number = |names| all(names).filter_map(|it| usize::try_from(it.as_u64()?).ok()).max();
        let flag =
            |names| all(names).map(|it| !(it.is_null() || *it == false || *it == "" || *it == 0)).max();
        let has_next = flag(HAS_MORE_KEYS).or(flag("endofstream").map(|is_end| !is_end)).or(flag(NEXT_KEYS));
        let total_entries = number("count total totalcount");
        let page_count = number("pages pagecount totalpages lastpage");
        let has_previous = flag(PREVIOUS_KEYS) == Some(true);
        let identity = |it: &Value| {
            crate::Hash::of(&[&it.get("id").unwrap_or(it).to_string(), &it["locale"].to_string()])
        };
        (has_next.is_some() || has_previous || total_entries.or(page_count).is_some()).then(|| Self {
            total_entries,
            number: number("page currentpage"),
            page_count,
            has_next: has_next == Some(true),
            has_previous,
            may_be_first: !has_previous || flag(HAS_MORE_KEYS) == Some(true) && flag("first").is_none(),
            entries: entries.iter().map(identity).collect(),
        })
    }
}

/// The pages of one import with their paths. The totals that they state tell several lists apart.
#[derive(Default)]
pub(super) struct Pages(BTreeMap<Option<usize>, Vec<(String, PageInfo)>>);

impl Pages {
    pub(super) fn add(&mut self, path: &str, page: PageInfo) {
        self.0.entry(page.total_entries).or_default().push((path.to_owned(), page));
    }

    pub(super) fn gaps(&self) -> Vec<Skipped> {
        let skipped = |list: &Vec<(String, PageInfo)>| {
            Some(Skipped { cause: find_gap(list)?, source_name: list.last()?.0.clone() })
        };
        self.0.values().filter_map(skipped).collect()
    }

    pub(super) fn prune_limit(&self) -> Option<PruneLimit> {
        let pages = self.0.get(&None)?.iter().map(|(_, page)| page);
        let sizes =
            pages.filter(|page| page.has_next && page.number.is_none()).map(|page| page.entries.len());
        // A missing page may also have drafts and new articles, so half of one is suspicious already.
        sizes.max().map(|size| PruneLimit(size / 2))
    }
}

/// The most articles that an export with only opaque cursors may remove. They do not reveal a missing page.
#[derive(Clone, Copy, Debug)]
pub struct PruneLimit(usize);

impl PruneLimit {
    /// Rejects a number of removals that a missing page would explain.
    pub fn check(self, removed: usize) -> Result<(), SkipReason> {
        let reason = "so many articles would be removed that a page seems to be missing; save every page, or delete those articles first";
        if removed > self.0 { Err(SkipReason::Malformed(reason.to_owned())) } else { Ok(()) }
    }
}

fn find_gap(list: &[(String, PageInfo)]) -> Option<SkipReason> {
    let pages = || list.iter().map(|(_, page)| page);
    let count = |holds: fn(&PageInfo) -> bool| pages().filter(|page| holds(page)).count();
    let found = pages().flat_map(|page| &page.entries).collect::<BTreeSet<_>>().len();
    if let Some(expected) = pages().next()?.total_entries.filter(|total| found < *total) {
        return Some(SkipReason::MissingPages { expected, found });
    }
    let numbers: BTreeSet<_> = pages().filter_map(|page| page.number).collect();
    let expected = pages().filter_map(|page| page.page_count.max(page.number)).max().unwrap_or(0);
    let present = if numbers.is_empty() { list.len() } else { numbers.len() };
    // With links in both directions, each list that starts must end, and the reverse.
    let starts = count(|it| it.has_next && !it.has_previous);
    let ends = count(|it| it.has_previous && !it.has_next);
    let is_unbalanced = starts > 0 && count(|it| it.has_previous) > 0 && starts != ends;
    let is_partial = count(|it| !it.has_next) == 0 || count(|it| it.may_be_first) == 0 || is_unbalanced;
    (is_partial || present < expected).then(|| {
        SkipReason::Malformed(
            "the export has more pages than these files; save its other pages too".to_owned(),
        )
    })
}
