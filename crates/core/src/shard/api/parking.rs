//! What staff read about asynchronous conversations: workbins and threads. Any node serves both from the
//! store, so they may lag by a moment.

use std::collections::BTreeSet;

use super::{RecordPage, RequestError, Wait};
use crate::types::{SessionId, WorkbinId};

/// One page of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Paging {
    pub limit: usize,
    /// The `cursor` of the previous page.
    pub cursor: Option<String>,
}

/// The lists of asynchronous chat. The caller checks who may read them.
pub trait ParkingLists {
    /// The conversations of these units in a workbin, earliest due time first.
    fn workbin(
        &self,
        workbin: WorkbinId,
        units: Vec<String>,
        paging: Paging,
    ) -> Wait<Result<RecordPage, RequestError>>;

    /// The workbins that a unit had in an earlier configuration and may no longer have.
    fn former_workbins(&self) -> Wait<Result<BTreeSet<WorkbinId>, RequestError>>;

    /// The conversations of the thread that begins with `first`, oldest first.
    fn thread(&self, first: SessionId, paging: Paging) -> Wait<Result<RecordPage, RequestError>>;
}
