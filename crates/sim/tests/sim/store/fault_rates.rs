//! The store's fault rates.

/// Rates are per thousand.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultRates {
    /// Deliveries to a replica that take seconds.
    pub late: u64,
    /// Deliveries to a replica that are lost.
    pub lost: u64,
    /// Batches whose rows arrive separately.
    pub torn: u64,
    /// Responses that are lost.
    pub silent: u64,
    /// Writes that are rejected.
    pub refused: u64,
    /// Reads that fail.
    pub failed: u64,
    /// The maximum normal one-way delay, in microseconds.
    pub way: u64,
    /// Whether read repair is enabled.
    pub repairs: bool,
}

impl FaultRates {
    /// No faults.
    pub const CALM: Self =
        Self { late: 0, lost: 0, torn: 0, silent: 0, refused: 0, failed: 0, way: 1_500, repairs: false };

    /// Occasional faults of every kind.
    pub const ROUGH: Self = Self {
        late: 25,
        lost: 15,
        torn: 300,
        silent: 15,
        refused: 3,
        failed: 15,
        way: 4_000,
        repairs: false,
    };

    /// Frequent faults and high latency.
    pub const STORM: Self = Self {
        late: 200,
        lost: 100,
        torn: 700,
        silent: 80,
        refused: 20,
        failed: 80,
        way: 20_000,
        repairs: false,
    };
}
