//! Which URLs a channel may request. Webhooks name the URLs of files, so a sender must not be able to point
//! a node at another host or at its own network.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::LazyLock;

use reqwest::Url;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};

/// The hosts of the proxies in the environment, which are usually private.
static PROXY_HOSTS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let urls = ["HTTPS_PROXY", "https_proxy", "ALL_PROXY", "all_proxy"].map(std::env::var);
    let host = |url: String| {
        let url = if url.contains("://") { url } else { format!("http://{url}") };
        Some(Url::parse(&url).ok()?.host_str()?.to_owned())
    };
    urls.into_iter().flatten().filter_map(host).collect()
});

/// The hosts that one channel may reach.
pub struct AllowedHosts {
    api: Option<Url>,
    media: Vec<String>,
    has_configured_hosts: bool,
}

/// How far an allowed host is trusted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostTrust {
    /// The operator named exactly this host, so it may be private and need not use TLS.
    Configured,
    /// It must resolve to a public address.
    PublicOnly,
}

/// Why a URL is not requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ForbiddenUrl {
    #[error("The URL is not a plain HTTP or HTTPS URL.")]
    Invalid,
    #[error("The URL's host is not in the channel's `media_hosts`.")]
    UnlistedHost,
    #[error("The URL does not use HTTPS, and `media_hosts` does not name exactly its host.")]
    Unencrypted,
    #[error("The URL's host has a private address, and `media_hosts` does not name exactly that host.")]
    Private,
}

impl AllowedHosts {
    /// The origin of the API, and the configured `media_hosts` or else the provider's defaults.
    #[must_use]
    pub fn new(api_url: &str, configured: Option<&[String]>, defaults: &[&str]) -> Self {
        let defaults = || defaults.iter().map(|&host| host.to_owned()).collect();
        let media = configured.map_or_else(defaults, <[String]>::to_vec);
        Self { api: Url::parse(api_url).ok(), media, has_configured_hosts: configured.is_some() }
    }

    /// Checks a URL before it is requested. [`PublicResolver`] checks the addresses of a name.
    ///
    /// # Errors
    /// It must not be requested.
    pub fn check(&self, url: &Url) -> Result<HostTrust, ForbiddenUrl> {
        if self.api.as_ref().is_some_and(|api| api.origin() == url.origin()) {
            return Ok(HostTrust::Configured);
        }
        let is_http = matches!(url.scheme(), "http" | "https") && url.username().is_empty();
        let host =
            url.host_str().filter(|_| is_http && url.password().is_none()).ok_or(ForbiddenUrl::Invalid)?;
        // An entry without a port stands for the scheme's default port.
        let with_port = url.port_or_known_default().map(|port| format!("{host}:{port}"));
        let names: Vec<&str> =
            with_port.as_deref().into_iter().chain(url.port().is_none().then_some(host)).collect();
        let is_exact = self.media.iter().any(|entry| names.contains(&entry.as_str()));
        let mut suffixes = self.media.iter().filter_map(|entry| entry.strip_prefix('*'));
        if is_exact && self.has_configured_hosts {
            Ok(HostTrust::Configured)
        } else if !is_exact && !suffixes.any(|suffix| names.iter().any(|name| name.ends_with(suffix))) {
            Err(ForbiddenUrl::UnlistedHost)
        } else if url.scheme() != "https" {
            Err(ForbiddenUrl::Unencrypted)
        } else {
            reject_private_ip(host)
        }
    }

    /// Checks a URL that the provider's API returned, and whose host cannot be listed in advance. Any public
    /// host is allowed, unless the operator has set `media_hosts`.
    ///
    /// # Errors
    /// It must not be requested.
    pub fn check_unlisted(&self, url: &Url) -> Result<HostTrust, ForbiddenUrl> {
        match self.check(url) {
            Err(ForbiddenUrl::UnlistedHost | ForbiddenUrl::Unencrypted) if !self.has_configured_hosts => {
                reject_private_ip(url.host_str().unwrap_or_default())
            }
            checked => checked,
        }
    }
}

/// Rejects a private IP address. [`PublicResolver`] checks a name.
fn reject_private_ip(host: &str) -> Result<HostTrust, ForbiddenUrl> {
    let is_private = host.trim_matches(['[', ']']).parse().is_ok_and(|address| !is_public(address));
    if is_private { Err(ForbiddenUrl::Private) } else { Ok(HostTrust::PublicOnly) }
}

/// Resolves names to public addresses only. The client connects to the addresses that were checked, so a
/// second DNS response cannot change them.
pub struct PublicResolver;

impl Resolve for PublicResolver {
    fn resolve(&self, name: Name) -> Resolving {
        Box::pin(async move {
            let found = tokio::net::lookup_host((name.as_str(), 0)).await?;
            let is_proxy = PROXY_HOSTS.iter().any(|proxy| proxy == name.as_str());
            let usable: Vec<SocketAddr> =
                found.filter(|address| is_proxy || is_public(address.ip())).collect();
            if usable.is_empty() {
                return Err(ForbiddenUrl::Private.into());
            }
            Ok(Box::new(usable.into_iter()) as Addrs)
        })
    }
}

fn is_public(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(address) => is_public_v4(address),
        IpAddr::V6(address) => is_public_v6(address),
    }
}

fn is_public_v4(address: Ipv4Addr) -> bool {
    // "This network", carrier-grade NAT, protocol assignments, benchmarking, and multicast or reserved.
    let is_special = matches!(
        address.octets(),
        [0, ..] | [100, 64..=127, ..] | [192, 0, 0, _] | [198, 18..=19, ..] | [224..=255, ..]
    );
    !(is_special
        || address.is_private()
        || address.is_loopback()
        || address.is_link_local()
        || address.is_documentation())
}

fn is_public_v6(address: Ipv6Addr) -> bool {
    let embedded =
        |high: u16, low: u16| is_public_v4(Ipv4Addr::from((u32::from(high) << 16) | u32::from(low)));
    match address.segments() {
        // NAT64 and 6to4 lead to an IPv4 address.
        [0x64, 0xff9b, 0, 0, 0, 0, high, low] | [0x2002, high, low, ..] => embedded(high, low),
        // Teredo and documentation.
        [0x2001, 0 | 0xdb8, ..] => false,
        [first, ..] => first & 0xe000 == 0x2000,
    }
}
