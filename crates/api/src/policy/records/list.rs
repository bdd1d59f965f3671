//! The response of the record lists. Doc comments become OpenAPI descriptions.

use holdfast_api_types::responses::session::RecordHead;
use holdfast_api_types::time::Moment;
use serde::Serialize;
use utoipa::ToSchema;

use super::changed::ErasedRecord;

/// A page of records.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct RecordList<'a> {
    pub records: Vec<RecordHead<'a>>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    pub cursor: Option<&'a str>,
    /// The number of matches on all pages. Present if the search index answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub total: Option<u64>,
    /// True if counting stopped early, which `exact_total=false` allows. Otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub total_is_minimum: Option<bool>,
    /// Present while the index is being rebuilt: conversations that started earlier may be missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub complete_from: Option<Moment>,
    /// With `changed_since`: the conversations that were erased.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub erased: Option<Vec<ErasedRecord>>,
    /// With `changed_since`, on the last page: its value for the next poll.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next_changed_since: Option<Moment>,
}
