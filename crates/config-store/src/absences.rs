//! The absences that agents set themselves. Like their passwords, they are not in the configuration, so
//! `apply` keeps them, and they need neither an `[agent.NAME]` table nor a console that may edit. They share
//! the numbered rows of [`passwords`], which every node already polls.

use std::collections::BTreeMap;

use holdfast_base::codec::{Decoded, Fields, Row, Store, Writer};
use holdfast_base::types::AgentId;
use holdfast_config::center::Center;
use holdfast_shard_api::RequestError;
use holdfast_store::rows::Rows;

use crate::accounts::{CONTENTION_ERROR, SWAP_ATTEMPTS_MAX, unreadable_error};
use crate::centers::Centers;
use crate::passwords;

/// Precedes the row of an absence. That of a password starts with its version number.
const ABSENCE_PREFIX: &[u8] = b"absence";
const VERSION: u8 = 1;

/// An agent's own value of `away_until`.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(super) struct OwnAbsence {
    #[store(1)]
    pub(super) agent: AgentId,
    /// `None` if they ended their absence.
    #[store(2)]
    until: Option<String>,
    /// The value in the configuration at that time. A different one takes precedence over this row.
    #[store(3)]
    configured_until: Option<String>,
}

impl OwnAbsence {
    fn to_bytes(&self) -> Vec<u8> {
        let mut out = ABSENCE_PREFIX.to_vec();
        Writer::<Store>::row(VERSION, &mut out, |row| row.flatten(self));
        out
    }

    /// `None` if the row is not an absence.
    pub(super) fn from_bytes(bytes: &[u8]) -> Decoded<Option<Self>> {
        let Some(row) = bytes.strip_prefix(ABSENCE_PREFIX) else { return Ok(None) };
        Fields::<Store>::read(VERSION, row)?.flatten().map(Some)
    }
}

/// Applies each absence, unless the configuration has since named another.
pub(super) fn apply(center: &mut Center, absences: &BTreeMap<AgentId, OwnAbsence>) {
    for (name, absence) in absences {
        if let Some(agent) = center.agents.get_mut(name)
            && (agent.away_until.is_none() || agent.away_until == absence.configured_until)
        {
            agent.away_until.clone_from(&absence.until);
        }
    }
}

/// Sets an agent's `away_until`.
///
/// # Errors
/// The outcome is unknown, or the write was rejected; a retry is safe.
pub async fn set(
    rows: &dyn Rows,
    centers: &Centers,
    agent: &AgentId,
    until: Option<String>,
) -> Result<(), RequestError> {
    for _ in 0..SWAP_ATTEMPTS_MAX {
        passwords::load(rows, centers).await.map_err(unreadable_error)?;
        // In this order, a concurrent load can only make the write lose.
        let last = centers.last_password_change();
        if centers.current().agents.get(agent).is_none_or(|known| known.away_until == until) {
            return Ok(());
        }
        let configured = centers.configured_absence(agent);
        let absence = OwnAbsence { agent: agent.clone(), until: until.clone(), configured_until: configured };
        // Whether this write or another node's wins, the next round reads the result.
        passwords::append(rows, last, absence.to_bytes()).await?;
    }
    Err(CONTENTION_ERROR)
}
