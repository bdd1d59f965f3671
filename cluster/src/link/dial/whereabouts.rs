//! The IP addresses from which nodes last connected. When a pod restarts with a new address, DNS caches still
//! return the old one for a while. A recorded address is only a hint: if it fails, the dialer falls back to
//! the host name.

use std::collections::HashMap;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use parking_lot::Mutex;

use crate::link::limits;
use crate::link::words::Addressee;

#[derive(Debug, Default)]
pub(super) struct KnownAddresses(Mutex<HashMap<Arc<str>, IpAddr>>);

impl KnownAddresses {
    /// Records the source address of an authenticated connection.
    pub(super) fn record(&self, name: &Arc<str>, ip: IpAddr) {
        let mut known = self.0.lock();
        if known.len() < limits::DIALER_TABLE_ENTRIES_MAX || known.contains_key(name) {
            known.insert(Arc::clone(name), ip);
        }
    }

    pub(super) fn remove(&self, to: &Addressee) {
        if let Addressee::Node(name) = to {
            self.0.lock().remove(name.as_str());
        }
    }

    /// The address to try first, if any. A literal IP address in `addr` is never overridden.
    pub(super) fn preferred_address(&self, addr: &str, to: &Addressee) -> Option<SocketAddr> {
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
        known.record(&"a".into(), IpAddr::from([10, 0, 0, 7]));
        assert_eq!(
            known.preferred_address("a.peers:7083", &node("a")),
            Some(SocketAddr::from(([10, 0, 0, 7], 7083)))
        );
        assert_eq!(known.preferred_address("10.0.0.1:7083", &node("a")), None);
        assert_eq!(known.preferred_address("a.peers:7083", &node("b")), None);
        assert_eq!(known.preferred_address("a.peers:7083", &Addressee::Any), None);
        known.remove(&node("a"));
        assert_eq!(known.preferred_address("a.peers:7083", &node("a")), None);
    }
}
