//! Backoff after rejected handshakes, shared by all users of a dialer.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;

use crate::link::hello::{HelloError, HelloRejection};
use crate::link::limits;
use crate::link::words::{Addressee, ConnectionKind};

/// The address and the intended peer, plus the connection kind if only that kind was rejected.
type Key = (String, Addressee, Option<ConnectionKind>);

#[derive(Clone, Debug)]
struct BackoffEntry {
    rejections: u32,
    until: Instant,
    reason: Arc<str>,
}

#[derive(Debug, Default)]
pub(super) struct HelloBackoff(Mutex<HashMap<Key, BackoffEntry>>);

impl HelloBackoff {
    /// The remaining backoff and the last error, or `None` if an attempt is allowed now.
    pub(super) fn remaining(
        &self,
        addr: &str,
        to: &Addressee,
        kind: ConnectionKind,
    ) -> Option<(Duration, Arc<str>)> {
        let held = self.0.lock();
        let wait = |kind| {
            let held = held.get(&(addr.to_owned(), to.clone(), kind))?;
            let wait = held.until.checked_duration_since(Instant::now()).filter(|wait| !wait.is_zero())?;
            Some((wait, Arc::clone(&held.reason)))
        };
        wait(None).max(wait(Some(kind)))
    }

    pub(super) fn record_rejection(
        &self,
        addr: &str,
        to: &Addressee,
        kind: ConnectionKind,
        error: &HelloError,
    ) {
        let kind = matches!(error, HelloError::Rejected(HelloRejection::Lane)).then_some(kind);
        let mut held = self.0.lock();
        if held.len() >= limits::DIALER_TABLE_ENTRIES_MAX {
            let now = Instant::now();
            held.retain(|_, held| held.until > now);
        }
        // Addresses come from the map and the configuration, so a healthy cluster never reaches this limit.
        if held.len() >= limits::DIALER_TABLE_ENTRIES_MAX {
            return;
        }
        let entry = held.entry((addr.to_owned(), to.clone(), kind));
        let entry =
            entry.or_insert_with(|| BackoffEntry { rejections: 0, until: Instant::now(), reason: "".into() });
        entry.rejections += 1;
        entry.reason = error.to_string().into();
        entry.until = Instant::now() + backoff_delay(error, entry.rejections);
    }

    /// Clears the backoff, after a successful handshake in either direction.
    pub(super) fn clear(&self, addr: &str, to: &Addressee, kind: ConnectionKind) {
        let mut held = self.0.lock();
        if held.is_empty() {
            return;
        }
        for kind in [None, Some(kind)] {
            held.remove(&(addr.to_owned(), to.clone(), kind));
        }
    }
}

/// The delay before the next attempt. It grows exponentially for errors that an operator must fix. Transient
/// errors, such as a stale DNS record, always get the shortest delay.
fn backoff_delay(error: &HelloError, rejections: u32) -> Duration {
    let lasting = match error {
        HelloError::ProofRejected | HelloError::NoKey | HelloError::InvalidAcceptorProof => true,
        HelloError::Rejected(rejection) => {
            matches!(rejection, HelloRejection::Cluster | HelloRejection::Version)
        }
        // A renewed certificate should take effect quickly, because all traffic depends on it.
        HelloError::Tls(_) => false,
        HelloError::WrongProtocol | HelloError::Io(_) | HelloError::TimedOut => false,
    };
    let factor = if lasting { 1_u32.checked_shl(rejections - 1).unwrap_or(u32::MAX) } else { 1 };
    limits::REJECTED_BACKOFF_MIN.saturating_mul(factor).min(limits::REJECTED_BACKOFF_MAX)
}

#[cfg(test)]
mod tests {
    //! The scope and duration of the backoff.

    use super::*;

    fn to(name: &str) -> Addressee {
        Addressee::Node(name.to_owned())
    }

    #[test]
    fn a_rejection_delays_all_connections_to_that_peer_only() {
        let held = HelloBackoff::default();
        held.record_rejection("x:1", &to("b"), ConnectionKind::Calls, &HelloError::ProofRejected);
        assert!(held.remaining("x:1", &to("b"), ConnectionKind::Beats).is_some());
        assert!(
            held.remaining("x:1", &to("b"), ConnectionKind::Calls)
                .is_some_and(|(_, why)| why.contains("secret"))
        );
        assert_eq!(held.remaining("x:2", &to("b"), ConnectionKind::Calls), None);
        assert_eq!(held.remaining("x:1", &to("c"), ConnectionKind::Calls), None);
        held.clear("x:1", &to("b"), ConnectionKind::Beats);
        assert_eq!(held.remaining("x:1", &to("b"), ConnectionKind::Calls), None);
    }

    #[test]
    fn an_unsupported_connection_kind_delays_only_that_kind() {
        let held = HelloBackoff::default();
        held.record_rejection("x:1", &to("b"), ConnectionKind::Beats, &HelloRejection::Lane.into());
        assert!(held.remaining("x:1", &to("b"), ConnectionKind::Beats).is_some());
        assert_eq!(held.remaining("x:1", &to("b"), ConnectionKind::Calls), None);
        held.clear("x:1", &to("b"), ConnectionKind::Calls);
        assert!(
            held.remaining("x:1", &to("b"), ConnectionKind::Beats).is_some(),
            "a successful connection of another kind does not clear the backoff"
        );
    }

    #[test]
    fn permanent_errors_back_off_exponentially_up_to_the_limit() {
        let waits: Vec<u64> = (1..8)
            .map(|rejections| backoff_delay(&HelloError::ProofRejected, rejections).as_secs())
            .collect();
        assert_eq!(waits, [1, 2, 4, 8, 10, 10, 10]);
        assert_eq!(backoff_delay(&HelloError::ProofRejected, u32::MAX), limits::REJECTED_BACKOFF_MAX);
        assert_eq!(backoff_delay(&HelloRejection::Addressee.into(), 9), limits::REJECTED_BACKOFF_MIN);
    }

    #[test]
    fn the_backoff_table_is_bounded() {
        let held = HelloBackoff::default();
        for number in 0..limits::DIALER_TABLE_ENTRIES_MAX + 10 {
            held.record_rejection(
                &format!("x:{number}"),
                &to("b"),
                ConnectionKind::Calls,
                &HelloError::ProofRejected,
            );
        }
        assert_eq!(held.0.lock().len(), limits::DIALER_TABLE_ENTRIES_MAX);
    }
}
