//! The index rows from which lists of conversation records are built. The rows are partitioned by month, and
//! each row points to a record's summary (`Head`). The rows are derived data and may lag briefly, so they are
//! never used to authorize a read of a transcript.

use futures_util::future::try_join_all;
use holdfast_base::types::{JournalId, Time};
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::{Head, RecordState, Undelivered};
use holdfast_shard_api::{Principal, RecordQuery};
use holdfast_store::contacts::Hasher;
use holdfast_store::erasure::ERASURE_TIMESTAMP;
use holdfast_store::journal::record::{self, index_key, index_partition};
use holdfast_store::monthly;
use holdfast_store::rows::{Mutation, ReadError, Rows};
use holdfast_text::normalize::fold_name;
use jiff::Timestamp;
use jiff::civil::Date;

/// The start of January 2020. Record indexes have one partition per month, and January 2020 is the earliest.
/// An older imported record is listed in that partition, but keeps its real start time.
pub const FIRST_INDEX_MONTH: Time = Time(1_577_836_800_000);

/// The names of the indexes that list a record. Contact attributes are hashed in these names.
#[must_use]
pub fn index_names(head: &Head, hasher: &Hasher) -> Vec<String> {
    let mut names = shared_index_names(head);
    names.extend(head.contact_attributes.iter().map(|(key, value)| hasher.record_list(key, value)));
    names
}

/// Those of them that are not specific to the customer.
#[must_use]
pub fn shared_index_names(head: &Head) -> Vec<String> {
    let mut names = vec!["all".to_owned(), format!("service:{}", head.service)];
    names.extend(head.agents.iter().map(|agent| format!("agent:{}", agent.0)));
    names
}

/// Builds the deletes that remove an erased record from the indexes of its contact attributes. The deletes
/// cover both the hashed and the clear-text indexes.
pub async fn erase_attribute_rows(
    rows: &dyn Rows,
    head: &Head,
    hasher: &Hasher,
) -> Result<Vec<Mutation>, ReadError> {
    let month = month_key(head.started_at);
    let entry = index_key(head.started_at, &JournalId::Session(head.id));
    let mut reads = Vec::new();
    for (key, value) in &head.contact_attributes {
        let hashed = index_partition(&hasher.record_list(key, value), &month);
        let clear = index_partition(&clear_text_index_name(key, value), &month);
        reads.push(monthly::deletes(rows, hashed, Some(clear), entry.clone(), ERASURE_TIMESTAMP));
    }
    Ok(try_join_all(reads).await?.concat())
}

pub(super) fn undelivered_index_name(name: &str) -> String {
    format!("undelivered:{name}")
}

/// The write timestamp of the index row for a failed delivery. The timestamp is `2 * seq`, where `seq` is the
/// number of the event that recorded the failure. When the delivery is replayed, the row is deleted with the
/// timestamp `2 * seq + 1`. That delete does not affect the row of a later failure.
fn failure_timestamp(failure: &Undelivered) -> i64 {
    i64::try_from(failure.failure_seq.0.saturating_mul(2)).unwrap_or(i64::MAX - 1)
}

/// Builds one index row for each destination to which a delivery of this record has failed.
pub fn undelivered_rows(head: &Head) -> impl Iterator<Item = Mutation> {
    head.undelivered.iter().map(move |failure| {
        let list = undelivered_index_name(&failure.name);
        let id = JournalId::Session(head.id);
        record::put_index_row(
            &list,
            &month_key(head.started_at),
            head.started_at,
            &id,
            failure_timestamp(failure),
        )
    })
}

/// Builds the deletes that remove a record from the undelivered list of the destination `name`. The result is
/// empty if no delivery to that destination has failed.
pub async fn clear_undelivered(rows: &dyn Rows, head: &Head, name: &str) -> Result<Vec<Mutation>, ReadError> {
    let Some(failure) = head.undelivered.iter().find(|failure| failure.name == name) else {
        return Ok(Vec::new());
    };
    let list = index_partition(&undelivered_index_name(name), &month_key(head.started_at));
    let entry = index_key(head.started_at, &JournalId::Session(head.id));
    let timestamp = failure_timestamp(failure) + 1;
    if head.state == RecordState::Closed {
        return monthly::deletes(rows, list, None, entry, timestamp).await;
    }
    // The conversation is not closed, so its `Head` will be stored again, each time together with the
    // failure's index row. The deletes must also cover those future writes.
    Ok(monthly::deletes_in_both_partitions(list, &entry, timestamp))
}

/// The name of the clear-text index for a contact attribute. Such indexes were written below storage level 3.
#[must_use]
pub fn clear_text_index_name(key: &str, value: &str) -> String {
    format!("contact:{key}={value}")
}

/// The start of the month that follows the month of `at`, in UTC.
#[must_use]
pub fn next_month(at: Time) -> Time {
    const DAY_MS: u64 = 86_400_000;
    let date = utc_date(at);
    let days_left = (date.days_in_month() - date.day() + 1).unsigned_abs();
    Time(at.0 - at.0 % DAY_MS).plus(DAY_MS * u64::from(days_left))
}

/// The month in which a record that started at `at` is listed, as `YYYY-MM` in UTC.
#[must_use]
pub fn month_key(at: Time) -> String {
    utc_date(at.max(FIRST_INDEX_MONTH)).strftime("%Y-%m").to_string()
}

/// Whether the caller may list the record, and the record passes the query's filters.
#[must_use]
pub fn matches(query: &RecordQuery, principal: &Principal, head: &Head) -> bool {
    let in_unit = matches!(principal.by, Actor::System) || principal.units.contains(&head.unit);
    in_unit
        && query.from.is_none_or(|from| head.started_at >= from)
        && query.to.is_none_or(|to| head.started_at < to)
        && query.service.as_ref().is_none_or(|service| *service == head.service)
        && query.agent.as_ref().is_none_or(|agent| head.agents.contains(agent))
        && query.queue.as_ref().is_none_or(|queue| head.queue.as_ref() == Some(queue))
        && query
            .disposition
            .as_ref()
            .is_none_or(|code| head.disposition.as_deref().map(fold_name) == Some(fold_name(code)))
        && query.undelivered.as_ref().is_none_or(|name| head.undelivered.iter().any(|own| own.name == *name))
        && (query.states.is_empty() || query.states.contains(&head.state))
        && query.contact.iter().all(|attribute @ (key, value)| {
            head.contact_attributes.get(key) == Some(value)
                || query
                    .linked_matches
                    .get(attribute)
                    .is_some_and(|linked| linked.contains(&(head.started_at, head.id)))
        })
}

pub(super) fn utc_date(at: Time) -> Date {
    let millis = i64::try_from(at.0).unwrap_or(i64::MAX).min(253_402_300_799_000);
    let at = Timestamp::from_millisecond(millis).unwrap_or(Timestamp::UNIX_EPOCH);
    at.to_zoned_datetime(jiff::tz::TimeZone::UTC).date()
}
