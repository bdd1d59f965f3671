//! Opens connections in background tasks, and holds each one until it is needed.
//!
//! A handshake takes at least three round trips. Connecting in advance keeps that delay out of a change of
//! leader.
//!
//! A connection that is open but not yet used is a *spare*. A spare has carried only the handshake. A used
//! connection never becomes a spare again, so one caller cannot receive another caller's replies.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use tokio::sync::{Mutex, OwnedMutexGuard};
use tokio::task::JoinHandle;
use tokio::time::{Instant, timeout};

use super::network::{Net, Route};
use super::wire::Purpose;
use crate::limits;
use crate::transport::{Lane, Peer, Pipe};

pub(super) const SPARE_IDLE_TIMEOUT: Duration = Duration::from_secs(5);

/// The connections that a change of leader needs: for votes, heartbeats, entries and proposals.
const FAILOVER_ROUTES: [(Lane, Purpose); 4] = [
    (Lane::Heartbeat, Purpose::Calls),
    (Lane::Heartbeat, Purpose::Appends),
    (Lane::Append, Purpose::Appends),
    (Lane::Ask, Purpose::Calls),
];

type Spare = Option<Box<dyn Pipe>>;
type LockedSpare = OwnedMutexGuard<Spare>;

struct Slot {
    /// Locked during a connection attempt, so a route has at most one attempt in progress.
    spare: Arc<Mutex<Spare>>,
    requested_at: Instant,
}

/// At most one unused connection per route.
#[derive(Default)]
pub struct Spares(parking_lot::Mutex<BTreeMap<Route, Slot>>);

impl Spares {
    fn request(&self, route: &Route) -> Arc<Mutex<Spare>> {
        let (mut slots, now) = (self.0.lock(), Instant::now());
        let empty = || Slot { spare: Arc::default(), requested_at: now };
        let slot = slots.entry(route.clone()).or_insert_with(empty);
        slot.requested_at = now;
        slot.spare.clone()
    }

    /// Closes the spares that have not been requested for `SPARE_IDLE_TIMEOUT`.
    pub fn close_idle(&self) {
        self.0.lock().retain(|_, slot| slot.requested_at.elapsed() < SPARE_IDLE_TIMEOUT);
    }

    /// Closes all spares.
    pub fn close_all(&self) {
        self.0.lock().clear();
    }
}

/// Drops the spare if the peer has closed it. The peer never sends data first, so a spare becomes readable
/// only when it closes.
fn discard_if_closed(spare: &mut Spare) {
    spare.take_if(|pipe| pipe.recv().now_or_never().is_some());
}

fn timed_out(route: &Route) -> String {
    format!("no response from {}", route.peer.address)
}

impl Net {
    /// Takes the route's spare, or opens a new connection if there is no spare. The connection attempt
    /// continues even if the future is dropped.
    pub(super) async fn take_pipe(self: &Arc<Self>, route: &Route) -> Result<Box<dyn Pipe>, String> {
        let taking = async {
            let mut spare = self.spares.request(route).lock_owned().await;
            discard_if_closed(&mut spare);
            if spare.is_none() {
                spare =
                    self.spawn_connect(route.clone(), spare).await.map_err(|error| error.to_string())??;
            }
            Ok(spare.take().expect("a successful connection attempt should have stored its pipe"))
        };
        timeout(limits::CONNECT_TIMEOUT, taking).await.map_err(|_| timed_out(route))?
    }

    /// Starts opening a spare to `voter` on each route in `FAILOVER_ROUTES`. Skips routes that already have a
    /// spare.
    pub fn prepare_failover(self: &Arc<Self>, voter: u64, peer: &Peer) {
        for (lane, purpose) in FAILOVER_ROUTES {
            let route = Route { to: Some(voter), peer: peer.clone(), lane, purpose };
            let Ok(mut spare) = self.spares.request(&route).try_lock_owned() else { continue };
            discard_if_closed(&mut spare);
            if spare.is_none() {
                drop(self.spawn_connect(route, spare));
            }
        }
    }

    fn spawn_connect(
        self: &Arc<Self>,
        route: Route,
        mut spare: LockedSpare,
    ) -> JoinHandle<Result<LockedSpare, String>> {
        let net = self.clone();
        let connecting = async move {
            let attempt = timeout(limits::CONNECT_TIMEOUT, net.connect(&route));
            let finished = net.stop.run_until_cancelled(attempt).await.ok_or("this member is stopping")?;
            *spare = Some(finished.map_err(|_| timed_out(&route))??);
            Ok(spare)
        };
        self.tasks.spawn_on(connecting, &self.runtime)
    }
}
