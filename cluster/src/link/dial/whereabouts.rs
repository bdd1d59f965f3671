//! The IP addresses from which nodes last connected. When a pod restarts with a new address, DNS caches still
//! return the old one for a while. A recorded address is only a hint: if it fails, the dialer falls back to
//! the host name.

use std::collections::HashMap;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use parking_lot::Mutex;

use crate::link::limits;
use crate::link::words::Addressee;

/// IP addresses by node name.
#[derive(Debug, Default)]
pub(super) struct KnownAddresses(Mutex<HashMap<Arc<str>, IpAddr>>);

impl KnownAddresses {
    /// Records the source address of an authenticated connection.
    pub(super) fn met(&self, name: &Arc<str>, at: IpAddr) {
        let mut known = self.0.lock();
        if known.len() < limits::HELD_BACK || known.contains_key(name) {
            known.insert(Arc::clone(name), at);
        }
    }

    /// Drops an address that no longer works.
    pub(super) fn lost(&self, to: &Addressee) {
        if let Addressee::Node(name) = to {
            self.0.lock().remove(name.as_str());
        }
    }

    /// The address to try first, if any. A literal IP address in `addr` is never overridden.
    pub(super) fn of(&self, addr: &str, to: &Addressee) -> Option<SocketAddr> {
        let Addressee::Node(name) = to else { return None };
        let (_, port) = addr.rsplit_once(':').filter(|_| addr.parse::<SocketAddr>().is_err())?;
        let ip = *self.0.lock().get(name.as_str())?;
        Some(SocketAddr::new(ip, port.parse().ok()?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_known_address_overrides_only_the_host_name_of_a_named_node() {
        let (known, node) = (KnownAddresses::default(), |name: &str| Addressee::Node(name.to_owned()));
        known.met(&"a".into(), IpAddr::from([10, 0, 0, 7]));
        assert_eq!(known.of("a.peers:7083", &node("a")), Some(SocketAddr::from(([10, 0, 0, 7], 7083))));
        assert_eq!(known.of("10.0.0.1:7083", &node("a")), None);
        assert_eq!(known.of("a.peers:7083", &node("b")), None);
        assert_eq!(known.of("a.peers:7083", &Addressee::Any), None);
        known.lost(&node("a"));
        assert_eq!(known.of("a.peers:7083", &node("a")), None);
    }
}
