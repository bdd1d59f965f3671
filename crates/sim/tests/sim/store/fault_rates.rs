//! The store's fault rates.

/// Rates are per thousand.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultRates {
    /// Deliveries to a replica that take seconds.
    pub late_deliveries: u64,
    pub lost_deliveries: u64,
    /// Batches whose rows arrive separately.
    pub torn_batches: u64,
    pub lost_responses: u64,
    pub rejected_writes: u64,
    pub failed_reads: u64,
    /// The maximum normal one-way delay, in microseconds.
    pub delay_micros_max: u64,
    pub with_read_repair: bool,
}

impl FaultRates {
    pub const NONE: Self = Self {
        late_deliveries: 0,
        lost_deliveries: 0,
        torn_batches: 0,
        lost_responses: 0,
        rejected_writes: 0,
        failed_reads: 0,
        delay_micros_max: 1_500,
        with_read_repair: false,
    };

    pub const OCCASIONAL: Self = Self {
        late_deliveries: 25,
        lost_deliveries: 15,
        torn_batches: 300,
        lost_responses: 15,
        rejected_writes: 3,
        failed_reads: 15,
        delay_micros_max: 4_000,
        with_read_repair: false,
    };

    /// Frequent faults and high latency.
    pub const FREQUENT: Self = Self {
        late_deliveries: 200,
        lost_deliveries: 100,
        torn_batches: 700,
        lost_responses: 80,
        rejected_writes: 20,
        failed_reads: 80,
        delay_micros_max: 20_000,
        with_read_repair: false,
    };
}
