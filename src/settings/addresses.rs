//! Settings that list addresses or names, given as an array or as one comma-separated string (the form that
//! an environment variable needs).

use std::fmt;
use std::net::IpAddr;

use ipnet::IpNet;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

/// A list of `host:port` addresses. An omitted port defaults to `PORT`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct AddressList<const PORT: u16>(pub Vec<String>);

impl<const PORT: u16> AddressList<PORT> {
    /// Whether the list is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl<const PORT: u16> fmt::Display for AddressList<PORT> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.join(", "))
    }
}

impl<'de, const PORT: u16> Deserialize<'de> for AddressList<PORT> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self(string_list(deserializer)?.iter().map(|address| with_default_port(address, PORT)).collect()))
    }
}

/// A list of IP addresses and CIDR ranges.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Networks(pub Vec<IpNet>);

impl Networks {
    /// Whether the list is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl Serialize for Networks {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.iter().map(ToString::to_string))
    }
}

impl<'de> Deserialize<'de> for Networks {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let parse = |name: &String| {
            let as_address = |_| name.parse::<IpAddr>().map(|address| IpNet::from(address.to_canonical()));
            let invalid = |_| de::Error::custom(format!("{name:?} is neither an address nor a network"));
            name.parse::<IpNet>().or_else(as_address).map_err(invalid)
        };
        string_list(deserializer)?.iter().map(parse).collect::<Result<_, _>>().map(Self)
    }
}

/// A list of web origins, each valid as a source in a content security policy.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Origins(pub Vec<String>);

impl Origins {
    /// Whether the list is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl<'de> Deserialize<'de> for Origins {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let parse = |written: &String| {
            let origin = written.trim_end_matches('/').to_ascii_lowercase();
            let host = origin.strip_prefix("https://").or_else(|| origin.strip_prefix("http://"));
            if host.is_some_and(|host| {
                is_host_port(&with_default_port(host.strip_prefix("*.").unwrap_or(host), 1))
            }) {
                return Ok(origin);
            }
            Err(de::Error::custom(format!(
                "{written:?} is not an origin such as \"https://crm.example.com\""
            )))
        };
        string_list(deserializer)?.iter().map(parse).collect::<Result<_, _>>().map(Self)
    }
}

/// Deserializes an array or a comma-separated string, trimming items and dropping empty ones.
pub(super) fn string_list<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<String>, D::Error> {
    // Serde prints this name in the error for a value of another type.
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Written {
        One(String),
        Many(Vec<String>),
    }
    let items = match Written::deserialize(deserializer)? {
        Written::One(text) => text.split(',').map(ToOwned::to_owned).collect(),
        Written::Many(items) => items,
    };
    Ok(items.iter().map(|item| item.trim().to_owned()).filter(|item| !item.is_empty()).collect())
}

/// Appends the port if there is none. The host is a name, an IPv4 address or a bracketed IPv6 address.
fn with_default_port(address: &str, port: u16) -> String {
    let has_port =
        address.rsplit_once(':').is_some_and(|(host, _)| !host.contains(':') || host.ends_with(']'));
    if has_port { address.to_owned() } else { format!("{address}:{port}") }
}

pub(super) fn is_host_port(address: &str) -> bool {
    let Some((host, port)) = address.rsplit_once(':') else { return false };
    let is_name_char = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_');
    let bracketed = host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
    let is_valid_host = match bracketed {
        Some(address) => address.parse::<std::net::Ipv6Addr>().is_ok(),
        None => !host.is_empty() && host.chars().all(is_name_char),
    };
    is_valid_host && port.parse::<u16>().is_ok_and(|port| port > 0)
}
