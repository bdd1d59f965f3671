//! Copies the entries of workbins into their units' lists of parked conversations. A marker row records each
//! completed pass.

use std::sync::atomic::Ordering::Relaxed;

use bytes::Bytes;
use holdfast_base::limits::RECORDS_PER_PAGE;
use holdfast_base::types::WorkbinId;
use holdfast_store::reading::PartitionRows;
use holdfast_store::rows::{Batch, Mutation, ReadError, Table};

use super::{HintRow, ListReader};
use crate::list_rows::{List, put};

const MARKER_PARTITION: &str = "parked\0copied";

impl ListReader {
    /// Whether the units' lists have all parked conversations.
    pub async fn has_parked_lists(&self) -> Result<bool, ReadError> {
        if !self.cache.are_workbins_copied.load(Relaxed) && self.is_pass_done(0).await? {
            self.cache.are_workbins_copied.store(true, Relaxed);
        }
        Ok(self.cache.are_workbins_copied.load(Relaxed))
    }

    /// Whether this pass has completed.
    pub async fn is_pass_done(&self, pass: u8) -> Result<bool, ReadError> {
        let mut markers =
            PartitionRows::new(&*self.rows, Table::Workbins, MARKER_PARTITION.into(), vec![pass].into());
        Ok(markers.next().await?.is_some())
    }

    /// Records that it has.
    pub async fn mark_pass_done(&self, pass: u8) -> Result<(), ReadError> {
        self.write(vec![put(MARKER_PARTITION.into(), vec![pass].into(), Bytes::from_static(&[1]))]).await
    }

    /// Copies one workbin. If an owner removes an entry meanwhile, the copy is only an outdated row.
    pub async fn copy_workbin(&self, workbin: WorkbinId) -> Result<(), ReadError> {
        let list = List::Workbin(workbin);
        let mut after = None;
        loop {
            let keys = self.keys(&list, self.resume_key(&list, after), RECORDS_PER_PAGE).await?;
            after = keys.get(RECORDS_PER_PAGE - 1).copied();
            let found = self.with_verified_heads(&list, keys).await?;
            let hints: Vec<HintRow> =
                found.iter().flat_map(|(_, head)| head).flat_map(HintRow::for_head).collect();
            if !hints.is_empty() {
                self.write(HintRow::writes(&[], false, &hints, self.runtime.now())).await?;
            }
            if after.is_none() {
                return Ok(());
            }
        }
    }

    async fn write(&self, mutations: Vec<Mutation>) -> Result<(), ReadError> {
        self.rows.write(Batch { mutations }).await.map_err(|error| ReadError(error.to_string()))
    }
}
