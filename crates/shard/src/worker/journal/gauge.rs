//! Counts open and quarantined journals. A journal is removed from the counts when it is dropped, whether it
//! was unloaded or its worker ended.

use holdfast_metrics::IntGauge;

/// Counts one open journal until it is dropped.
#[derive(Debug)]
pub(crate) struct OpenJournalGauge {
    gauges: [IntGauge; 2],
    quarantined: bool,
}

impl OpenJournalGauge {
    pub(crate) fn new() -> Self {
        let shard = holdfast_metrics::shard();
        Self::counted_in([shard.sessions_active.clone(), shard.sessions_quarantined.clone()])
    }

    fn counted_in(gauges: [IntGauge; 2]) -> Self {
        gauges[0].inc();
        Self { gauges, quarantined: false }
    }

    /// Marks the journal as quarantined: its state machine failed, so it accepts no more inputs in this
    /// epoch.
    pub(crate) fn quarantine(&mut self) {
        if !std::mem::replace(&mut self.quarantined, true) {
            self.gauges[1].inc();
        }
    }

    pub(crate) fn is_quarantined(&self) -> bool {
        self.quarantined
    }
}

impl Drop for OpenJournalGauge {
    fn drop(&mut self) {
        self.gauges[0].dec();
        if self.quarantined {
            self.gauges[1].dec();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_dropped_journal_is_not_counted() {
        let gauges = ["active", "quarantined"]
            .map(|name| IntGauge::new(name, name).expect("the gauge name should be valid"));
        let counts = || gauges.each_ref().map(IntGauge::get);
        let _healthy = OpenJournalGauge::counted_in(gauges.clone());
        let mut failed = OpenJournalGauge::counted_in(gauges.clone());
        failed.quarantine();
        failed.quarantine();
        assert_eq!(counts(), [2, 1]);
        drop(failed);
        assert_eq!(counts(), [1, 0]);
    }
}
