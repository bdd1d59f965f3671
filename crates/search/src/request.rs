//! Search requests and their results. Both are serializable, so that a node can forward a search.

use std::cmp::{Ordering, Reverse};

use serde::{Deserialize, Serialize};

use crate::Query;

/// The most hits in one page.
pub const PAGE_HITS_MAX: usize = 1_000;

/// The id of a document.
pub type Id = [u8; 16];

/// A search. A document must meet all conditions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Request {
    /// Without a query, only the other conditions apply.
    pub query: Option<Query>,
    /// Whether the query may also match restricted text.
    pub restricted: bool,
    pub filters: Vec<Filter>,
    /// If set, only these documents match.
    pub ids: Option<Vec<Id>>,
    /// A document that never matches.
    pub excluded: Option<Id>,
    /// The earliest time, inclusive.
    pub from: Option<u64>,
    /// The latest time, exclusive.
    pub to: Option<u64>,
    /// The last hit of the previous page.
    pub after: Option<Hit>,
    /// The page size, which is kept between 1 and [`PAGE_HITS_MAX`].
    pub limit: usize,
    /// Allows [`Page::total_is_minimum`]. The hits are the same. An earlier release ignores it.
    pub bounded: bool,
}

/// Matches documents that have the key `name` with one of the values. An empty list matches nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Filter {
    pub name: String,
    pub any_of: Vec<String>,
    /// Documents that match whatever their keys are. An earlier release ignores them.
    #[serde(default)]
    pub granted: Vec<Id>,
}

/// A matching document. Hits are ordered newest first, and then by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hit {
    pub time: u64,
    pub id: Id,
}

/// One page of results.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Page {
    pub hits: Vec<Hit>,
    /// The number of matches on all pages.
    pub total: u64,
    /// Whether counting stopped early.
    #[serde(default)]
    pub total_is_minimum: bool,
    /// Whether another page follows.
    pub more: bool,
}

impl Hit {
    /// The text form for clients: 48 hexadecimal digits.
    #[must_use]
    pub fn cursor(&self) -> String {
        format!("{:016x}{:032x}", self.time, u128::from_be_bytes(self.id))
    }

    /// Parses the result of [`Self::cursor`].
    #[must_use]
    pub fn from_cursor(cursor: &str) -> Option<Self> {
        if cursor.len() != 48 || !cursor.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return None;
        }
        let (time, id) = cursor.split_at(16);
        let time = u64::from_str_radix(time, 16).ok()?;
        let id = u128::from_str_radix(id, 16).ok()?;
        Some(Self { time, id: id.to_be_bytes() })
    }
}

impl Ord for Hit {
    fn cmp(&self, other: &Self) -> Ordering {
        (Reverse(self.time), &self.id).cmp(&(Reverse(other.time), &other.id))
    }
}

impl PartialOrd for Hit {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}
