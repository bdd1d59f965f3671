//! The client's address: the connection's peer, or the address that a trusted proxy forwarded. Forwarding
//! headers from other peers are ignored, because any client can forge them.

use std::net::{IpAddr, Ipv6Addr, SocketAddr};

use axum::http::{HeaderMap, header};
use ipnet::IpNet;

/// The address that identifies a client in rate limits. An IPv6 address is reduced to its /64 prefix, because
/// providers assign a whole /64 to one customer.
#[must_use]
pub fn rate_limit_address(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(long) if !long.is_loopback() => {
            Ipv6Addr::from_bits(long.to_bits() & (u128::MAX << 64)).into()
        }
        plain => plain,
    }
}

/// The proxies that are trusted to report the client's address.
#[derive(Clone, Debug, Default)]
pub struct TrustedProxies(Vec<IpNet>);

impl TrustedProxies {
    /// Trusts the proxies in these networks.
    #[must_use]
    pub const fn new(networks: Vec<IpNet>) -> Self {
        Self(networks)
    }

    fn is_trusted(&self, address: IpAddr) -> bool {
        self.0.iter().any(|network| network.contains(&address))
    }

    /// The client's address: the last hop that is not a trusted proxy. If `X-Forwarded-For` and `Forwarded`
    /// disagree, both headers are ignored. The client may have forged either header.
    #[must_use]
    pub fn client_address(&self, peer: IpAddr, headers: &HeaderMap) -> IpAddr {
        let peer = peer.to_canonical();
        if !self.is_trusted(peer) {
            return peer;
        }
        let x_forwarded = headers.get_all("x-forwarded-for").iter().filter_map(|line| line.to_str().ok());
        let x_forwarded =
            self.last_untrusted_hop(peer, x_forwarded.flat_map(|line| line.split(',')).map(parse_hop));
        let forwarded = headers.get_all(header::FORWARDED).iter().filter_map(|line| line.to_str().ok());
        let forwarded =
            self.last_untrusted_hop(peer, forwarded.flat_map(|line| line.split(',')).map(parse_forwarded));
        match (x_forwarded, forwarded) {
            (Some(first), Some(second)) if first != second => peer,
            (first, second) => first.or(second).unwrap_or(peer),
        }
    }

    /// The last untrusted hop; `None` if there are no hops. The search stops at a hop that cannot be parsed.
    fn last_untrusted_hop(&self, peer: IpAddr, hops: impl Iterator<Item = Option<IpAddr>>) -> Option<IpAddr> {
        let hops: Vec<Option<IpAddr>> = hops.collect();
        let mut nearest = None;
        for hop in hops.iter().rev() {
            let Some(address) = hop else { return nearest.or(Some(peer)) };
            nearest = Some(*address);
            if !self.is_trusted(*address) {
                break;
            }
        }
        nearest
    }
}

/// Parses a forwarded address, which may have a port and brackets.
fn parse_hop(text: &str) -> Option<IpAddr> {
    let text = text.trim().trim_matches('"');
    let bare =
        text.strip_prefix('[').and_then(|rest| rest.split_once(']')).map_or(text, |(inside, _)| inside);
    let address = bare.parse().ok().or_else(|| bare.parse::<SocketAddr>().ok().map(|point| point.ip()));
    address.map(|address: IpAddr| address.to_canonical())
}

/// Parses the `for` parameter of one element of the `Forwarded` header (RFC 7239).
fn parse_forwarded(element: &str) -> Option<IpAddr> {
    let pairs = element.split(';').filter_map(|pair| pair.split_once('='));
    let (_, client) = pairs.into_iter().find(|(name, _)| name.trim().eq_ignore_ascii_case("for"))?;
    parse_hop(client)
}
