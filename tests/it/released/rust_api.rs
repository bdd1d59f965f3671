//! Rust code that was written for 0.3.0 still compiles.

use holdfast::center::Center;
use holdfast::json::responses::session::SessionStatus;
use holdfast::shard::api::parking::{Paging, ParkingLists};
use holdfast::shard::api::{RecordPage, RequestError, Wait};
use holdfast::types::{SessionId, WorkbinId};

const _: fn(SessionStatus<'static>, &Center) -> SessionStatus<'static> = SessionStatus::of_service;

struct Unavailable;

impl ParkingLists for Unavailable {
    fn workbin(&self, _: WorkbinId, _: Vec<String>, _: Paging) -> Wait<Result<RecordPage, RequestError>> {
        Box::pin(async { Err(RequestError::Closing) })
    }

    fn thread(&self, _: SessionId, _: Paging) -> Wait<Result<RecordPage, RequestError>> {
        Box::pin(async { Err(RequestError::Closing) })
    }
}

#[tokio::test]
async fn an_earlier_implementation_of_the_lists_has_no_follow_ups() {
    assert_eq!(Unavailable.follow_up_count(vec!["shop".into()]).await, Ok(0));
}
