//! A store that logs its compare-and-set writes and articles. Credentials, configuration, opt-outs, holds and
//! erasure requests change in no other way, so their writers need not know of the log.

use bytes::Bytes;
use holdfast_base::types::Time;
use holdfast_runtime::{Backoff, oneshot};
use holdfast_store::rows::{
    Batch, BoxFuture, Mutation, ReadError, Rows, RowsLayer, Slice, SwapOutcome, Table, WriteError,
};

use crate::DecisionLog;
use crate::entry::{Decision, LoggedTable, RowChange, fingerprint};
use crate::writer::{BACKOFF_RANGE, report_loss};

/// The reads that try to resolve an unknown outcome: about an hour.
const RESOLVE_ATTEMPTS_MAX: usize = 128;

const ARTICLE_PREFIX: &[u8] = b"article-";

impl RowChange {
    /// An article is a plain write, but the logged versions of the knowledge base depend on it.
    fn for_article(mutation: &Mutation) -> Option<Self> {
        let Mutation::Put { table: Table::Config, partition, clustering, value, .. } = mutation else {
            return None;
        };
        partition.starts_with(ARTICLE_PREFIX).then(|| Self {
            table: LoggedTable::Config,
            partition: partition.clone(),
            clustering: clustering.clone(),
            value: value.clone(),
            previous_fingerprint: None,
        })
    }

    /// Whether it may depend on an earlier row, as a version does on its text, or a later one on it. Articles
    /// are too many to log in turn, so a restore checks them instead.
    pub(super) fn is_ordered(&self) -> bool {
        match self.table {
            LoggedTable::Config => !self.partition.starts_with(ARTICLE_PREFIX),
            LoggedTable::Privacy => true,
            LoggedTable::ChannelAddresses => false,
        }
    }

    pub(super) async fn current_value(&self, rows: &dyn Rows) -> Result<Option<Bytes>, ReadError> {
        let slice = Slice {
            table: self.table.table(),
            partition: self.partition.clone(),
            from: self.clustering.clone(),
            to: Some([&self.clustering[..], &[0]].concat().into()),
            limit: 1,
            bytes_max: usize::MAX,
            reverse: false,
        };
        Ok(rows.read(slice).await?.rows.pop().map(|row| row.value))
    }

    pub(super) fn apply(
        &self,
        rows: &dyn Rows,
        expected: Option<Bytes>,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        let key = (self.partition.clone(), self.clustering.clone());
        rows.compare_and_set(self.table.table(), key, expected, self.value.clone())
    }
}

impl DecisionLog {
    /// Runs in a task of its own, so that a canceled request cannot leave a change unlogged.
    async fn swap_and_log(
        self,
        change: RowChange,
        expected: Option<Bytes>,
        reply: oneshot::Sender<Result<SwapOutcome, WriteError>>,
    ) {
        let at = self.0.runtime.now();
        let result = change.apply(&*self.0.rows, expected).await;
        let is_stored = match &result {
            Ok(SwapOutcome::Won) => true,
            // The writer that inserted it may have died before it logged it.
            Ok(SwapOutcome::Lost(found)) => {
                change.previous_fingerprint.is_none() && found.as_ref() == Some(&change.value)
            }
            Err(_) => false,
        };
        if is_stored {
            self.record_at(at, &Decision::RowChanged { change }).await;
        } else if matches!(result, Err(WriteError::Unknown(_))) {
            self.0.runtime.spawn(Box::pin(self.clone().resolve_unknown_outcome(at, change)));
        }
        drop(reply.send(result));
    }

    /// A retry that finds the change in place writes nothing, so it is logged here.
    async fn resolve_unknown_outcome(self, at: Time, change: RowChange) {
        let mut backoff = Backoff::new(BACKOFF_RANGE.0, BACKOFF_RANGE.1);
        for _ in 0..RESOLVE_ATTEMPTS_MAX {
            self.0.runtime.sleep(backoff.next_delay()).await;
            let Ok(stored) = change.current_value(&*self.0.rows).await else { continue };
            if stored.as_ref() == Some(&change.value) {
                self.record_at(at, &Decision::RowChanged { change }).await;
            }
            return;
        }
        report_loss("the outcome of a write is unknown");
    }
}

impl RowsLayer for DecisionLog {
    fn inner(&self) -> &dyn Rows {
        &*self.0.rows
    }

    fn on_write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        let articles: Vec<RowChange> = batch.mutations.iter().filter_map(RowChange::for_article).collect();
        let written = self.0.rows.write(batch);
        if articles.is_empty() {
            return written;
        }
        let log = self.clone();
        Box::pin(async move {
            written.await?;
            for change in articles {
                log.record(&Decision::RowChanged { change }).await;
            }
            Ok(())
        })
    }

    fn on_compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        let Some(logged) = LoggedTable::for_partition(table, &key.0).filter(|_| self.is_active()) else {
            return self.0.rows.compare_and_set(table, key, expected, value);
        };
        let previous_fingerprint = expected.as_deref().map(fingerprint);
        let change =
            RowChange { table: logged, partition: key.0, clustering: key.1, value, previous_fingerprint };
        let (reply, result) = oneshot::channel();
        self.0.runtime.spawn(Box::pin(self.clone().swap_and_log(change, expected, reply)));
        Box::pin(async move {
            result.await.unwrap_or_else(|_| Err(WriteError::Unknown("the node is stopping".into())))
        })
    }
}
