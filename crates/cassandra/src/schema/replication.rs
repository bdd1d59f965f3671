//! A keyspace's replication, in the operator's notation (`dc1:3,dc2:3`) and in Cassandra's.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

/// A keyspace's replication strategy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Replication {
    /// `NetworkTopologyStrategy`, with the replication factor of each data center.
    Network(BTreeMap<String, u32>),
    /// The class name of any other strategy. These are unsupported, because they have no quorums per data
    /// center.
    Other(String),
}

impl Replication {
    /// Parses the `replication` column of `system_schema.keyspaces`.
    #[must_use]
    pub fn from_column(column: &BTreeMap<String, String>) -> Self {
        let class = column.get("class").map_or("none", String::as_str);
        let class = class.rsplit('.').next().unwrap_or(class);
        if class != "NetworkTopologyStrategy" {
            return Self::Other(class.to_owned());
        }
        let factors = column.iter().filter(|(name, _)| *name != "class");
        // Transient replication, such as `3/1`, is unsupported and counts as 0.
        Self::Network(
            factors.map(|(name, factor)| (name.clone(), factor.trim().parse().unwrap_or(0))).collect(),
        )
    }

    /// The replication factor in one data center, or 0 if it has no replicas.
    #[must_use]
    pub fn factor(&self, datacenter: &str) -> u32 {
        match self {
            Self::Network(factors) => factors.get(datacenter).copied().unwrap_or(0),
            Self::Other(_) => 0,
        }
    }

    /// The replication map as a CQL literal.
    #[must_use]
    pub fn to_cql(&self) -> String {
        match self {
            Self::Network(factors) => {
                let each = factors.iter().map(|(name, factor)| format!(", '{name}': {factor}"));
                format!("{{'class': 'NetworkTopologyStrategy'{}}}", each.collect::<String>())
            }
            Self::Other(class) => format!("{{'class': '{class}'}}"),
        }
    }
}

impl fmt::Display for Replication {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Network(factors) => {
                let each: Vec<String> =
                    factors.iter().map(|(name, factor)| format!("{name}:{factor}")).collect();
                f.write_str(&each.join(","))
            }
            Self::Other(class) => f.write_str(class),
        }
    }
}

impl FromStr for Replication {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut factors = BTreeMap::new();
        for part in text.split(',').map(str::trim) {
            let (name, factor) =
                part.rsplit_once(':').ok_or_else(|| format!("{part:?} is not {SYNTAX_HINT}"))?;
            let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.');
            let is_name_valid = !name.is_empty() && name.chars().all(is_allowed);
            let factor =
                factor.parse::<u32>().ok().filter(|factor| is_name_valid && (1..=15).contains(factor));
            let factor = factor.ok_or_else(|| format!("{part:?} is not {SYNTAX_HINT}"))?;
            if name.eq_ignore_ascii_case("SimpleStrategy") {
                return Err(format!("SimpleStrategy does not support datacenters; use {SYNTAX_HINT}"));
            }
            if factors.insert(name.to_owned(), factor).is_some() {
                return Err(format!("{name} is listed twice"));
            }
        }
        Ok(Self::Network(factors))
    }
}

const SYNTAX_HINT: &str = "\"datacenter:replicas\", for example \"dc1:3\"";
