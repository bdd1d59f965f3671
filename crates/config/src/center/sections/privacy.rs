//! `[privacy]`: how long data other than conversations is kept, and whether units share contacts.

use crate::center::reader::Section;
use crate::center::reader::formats::{Duration, Flag};

const SECOND_MS: u64 = 1000;
const DAY_MS: u64 = 86_400 * SECOND_MS;

/// The longest retention period: ten years.
const RETENTION_MAX_MS: u64 = 3660 * DAY_MS;

pub(super) const RETENTION_FORMAT: Duration = Duration(SECOND_MS..=RETENTION_MAX_MS);

/// The default of `retention_delay`, which also applies without a `[privacy]` table.
pub const RETENTION_DELAY_DEFAULT_MS: u64 = DAY_MS;

/// Retention settings. Nothing is deleted unless a period is set.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Privacy {
    /// How long a new or shorter retention period waits before it takes effect, so that a mistake can be undone.
    #[key(Duration(0..=30 * DAY_MS), default = RETENTION_DELAY_DEFAULT_MS)]
    pub retention_delay: u64,
    /// How long a contact without conversations is kept after its last change. By default it is kept forever.
    #[key(RETENTION_FORMAT)]
    pub contacts_keep: Option<u64>,
    /// How long the journals of agents' working days are kept. By default they are kept forever.
    #[key(RETENTION_FORMAT)]
    pub agent_days_keep: Option<u64>,
    /// How long audit entries are kept. By default they are kept forever.
    #[key(RETENTION_FORMAT)]
    pub audit_keep: Option<u64>,
    /// How long erased data can remain in your backups and uncompacted files. Erasure certificates quote it.
    #[key(RETENTION_FORMAT)]
    pub residual_period: Option<u64>,
    /// Gives a customer a separate contact in each unit, unless one unit `reads` the other or both use the same
    /// `identity_realm`. It is on by default.
    #[key(Flag)]
    pub separate_units: Option<bool>,
    /// Lets agents read and search all conversations of their units, including those of colleagues. Reads are
    /// audited.
    #[key(Flag)]
    pub team_reading: bool,
}
