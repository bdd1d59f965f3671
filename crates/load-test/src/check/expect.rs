//! Thresholds that a run must meet in addition to the guarantees.

/// Bounds of a run.
#[derive(clap::Args, Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RunThresholds {
    /// Fail unless at least this many messages were acknowledged
    #[arg(long = "expect", default_value_t = 1, value_name = "N")]
    pub acknowledged: u64,
    /// Fail if clients waited this many milliseconds without any acknowledgement
    #[arg(long, value_name = "MS")]
    pub longest_gap: Option<u64>,
    /// Fail if a timer, such as an offer timeout, fired this many milliseconds late; node clocks must agree
    #[arg(long, value_name = "MS")]
    pub latest: Option<u64>,
    /// Fail if any send was rejected, even temporarily
    #[arg(long)]
    pub no_refusals: bool,
}

impl From<u64> for RunThresholds {
    fn from(acknowledged: u64) -> Self {
        Self { acknowledged, longest_gap: None, latest: None, no_refusals: false }
    }
}
