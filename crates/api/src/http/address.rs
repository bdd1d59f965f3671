//! Where a request came from, as the listener saw it, or as a proxy says that the settings name. Headers of anybody else are never
//! believed: everybody can write them.

use std::convert::Infallible;
use std::net::{IpAddr, Ipv6Addr, SocketAddr};
use std::sync::Arc;

use axum::extract::{ConnectInfo, FromRequestParts};
use axum::http::request::Parts;
use axum::http::{HeaderMap, header};
use ipnet::IpNet;

use crate::ApiState;

/// The client's address, where the listener tells it.
#[derive(Clone, Copy, Debug)]
pub struct Address(pub Option<IpAddr>);

impl FromRequestParts<Arc<ApiState>> for Address {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, shared: &Arc<ApiState>) -> Result<Self, Infallible> {
        Ok(Self::of(parts, shared))
    }
}

impl Address {
    /// The address of this request's client.
    #[must_use]
    pub fn of(parts: &Parts, shared: &ApiState) -> Self {
        let peer = parts.extensions.get::<ConnectInfo<SocketAddr>>().map(|ConnectInfo(peer)| peer.ip());
        Self(peer.map(|peer| shared.proxies.client(peer, &parts.headers)))
    }
}

/// What counts as one address: of IPv6 the 64 bits that a network hands to one customer.
#[must_use]
pub fn network(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(long) if !long.is_loopback() => {
            Ipv6Addr::from_bits(long.to_bits() & (u128::MAX << 64)).into()
        }
        plain => plain,
    }
}

/// The proxies that may say whom they speak for.
#[derive(Clone, Debug, Default)]
pub struct Proxies(Vec<IpNet>);

impl Proxies {
    /// Those of these networks.
    #[must_use]
    pub const fn new(networks: Vec<IpNet>) -> Self {
        Self(networks)
    }

    fn holds(&self, address: IpAddr) -> bool {
        self.0.iter().any(|network| network.contains(&address))
    }

    /// Who asks: the last hop that is none of these proxies. Where the two headers name different clients, a proxy wrote one and its client the
    /// other, so neither counts.
    #[must_use]
    pub fn client(&self, peer: IpAddr, headers: &HeaderMap) -> IpAddr {
        let peer = peer.to_canonical();
        if !self.holds(peer) {
            return peer;
        }
        let plain = headers.get_all("x-forwarded-for").iter().filter_map(|line| line.to_str().ok());
        let plain = self.last(peer, plain.flat_map(|line| line.split(',')).map(hop));
        let named = headers.get_all(header::FORWARDED).iter().filter_map(|line| line.to_str().ok());
        let named = self.last(peer, named.flat_map(|line| line.split(',')).map(forwarded));
        match (plain, named) {
            (Some(one), Some(other)) if one != other => peer,
            (one, other) => one.or(other).unwrap_or(peer),
        }
    }

    /// The last stranger of a chain; `None` of an empty one. What cannot be read hides whoever stands before it.
    fn last(&self, peer: IpAddr, hops: impl Iterator<Item = Option<IpAddr>>) -> Option<IpAddr> {
        let hops: Vec<Option<IpAddr>> = hops.collect();
        let mut nearest = None;
        for hop in hops.iter().rev() {
            let Some(address) = hop else { return nearest.or(Some(peer)) };
            nearest = Some(*address);
            if !self.holds(*address) {
                break;
            }
        }
        nearest
    }
}

/// An address as proxies write it: bare, with a port, in brackets.
fn hop(text: &str) -> Option<IpAddr> {
    let text = text.trim().trim_matches('"');
    let bare =
        text.strip_prefix('[').and_then(|rest| rest.split_once(']')).map_or(text, |(inside, _)| inside);
    let address = bare.parse().ok().or_else(|| bare.parse::<SocketAddr>().ok().map(|point| point.ip()));
    address.map(|address: IpAddr| address.to_canonical())
}

/// The `for` of one element of `Forwarded` (RFC 7239).
fn forwarded(element: &str) -> Option<IpAddr> {
    let pairs = element.split(';').filter_map(|pair| pair.split_once('='));
    let (_, client) = pairs.into_iter().find(|(name, _)| name.trim().eq_ignore_ascii_case("for"))?;
    hop(client)
}
