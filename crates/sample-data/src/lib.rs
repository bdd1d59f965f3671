//! Generates sample history by running the session and agent state machines on a virtual clock. The same
//! [`Plan`] always yields the same rows, and memory does not grow with the number of conversations.
//!
//! Workspace dependencies: only the layers up to `history`. Start at `plan.rs`.
//!
//! | Module | Purpose |
//! |---|---|
//! | `plan`, `configuration` | The size of the history, and the contact center that fits it |
//! | `random`, `demand` | Seeded distributions; the number of conversations in each hour |
//! | `topics`, `text`, `script` | What customers ask about, the phrases, and who says what when |
//! | `customers` | Returning customers and their contact rows |
//! | `records` | The rows of a finished journal |
//! | `simulation` | The clock, with conversations, agents and the offers between them |
//! | `morning` | The open conversations of the demo's inbox |
//! | `store` | Writes the rows, and marks the store as holding sample data |

mod configuration;
mod customers;
mod demand;
mod morning;
mod plan;
mod random;
mod records;
mod script;
mod simulation;
mod store;
mod text;
mod topics;

pub use configuration::DEMO_CENTER;
use holdfast_store::rows::{ReadError, WriteError};
pub use morning::{INBOX_CENTER, fill_inbox};
pub use plan::Plan;
pub use store::{Progress, StoredHistory, fill_history, has_sample_data};

/// The userdata key that every generated conversation has.
pub const SAMPLE_KEY: &str = holdfast_shard_api::messaging::delivery::SAMPLE_KEY;

/// Why a history was not generated.
#[derive(Debug, thiserror::Error)]
pub enum SampleError {
    #[error("{what} must be from {min} to {max}, not {found}")]
    Range { what: &'static str, min: u64, max: u64, found: u64 },
    #[error("the sample history must begin in 2020 or later")]
    TooEarly,
    #[error("the sample configuration is invalid: {0}")]
    Configuration(String),
    #[error("{0} sample conversations did not end in time")]
    Unfinished(usize),
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error("cannot store the sample data: {0}")]
    Write(#[from] WriteError),
}
