//! Checks that a quorum of replicas survives the loss of any rack.

use std::collections::BTreeSet;

use scylla::client::session::Session;

use super::{Facts, Finding};

const CODE: &str = "racks";

/// What this node's settings expect of the racks.
#[derive(Clone, Debug)]
pub struct Placement {
    pub preferred_rack: Option<String>,
    /// Whether each rack is a site whose loss must be survived.
    pub has_sites: bool,
}

impl Placement {
    /// Compares these expectations with the driver's view of the topology, which includes servers that are
    /// down.
    pub fn check(&self, session: &Session, facts: &Facts) -> Finding {
        let state = session.get_cluster_state();
        let servers = state.get_nodes_info().iter();
        let local = servers.filter(|server| server.datacenter.as_ref() == Some(&facts.config.datacenter));
        self.evaluate(
            &local.filter_map(|server| server.rack.as_deref()).collect(),
            facts.replication_factor(),
        )
    }

    fn evaluate(&self, racks: &BTreeSet<&str>, factor: u32) -> Finding {
        let names: Vec<&str> = racks.iter().copied().collect();
        let (all, any) = (names.join(", "), names.join(" or "));
        if let Some(rack) = self.preferred_rack.as_deref().filter(|rack| !racks.contains(rack)) {
            let message =
                format!("no server is in this node's rack {rack}; set store.cassandra.rack to {any}");
            return Finding::warn(CODE, message);
        }
        // Cassandra gives each rack one replica, and may put all remaining ones in the same rack.
        let (replicas, count) = (factor as usize, racks.len());
        let max_per_rack = replicas.saturating_sub(count) + 1;
        if 2 * max_per_rack >= replicas {
            let message =
                format!("rack {any} can hold a majority of the replicas, so its loss stops the store");
            return if self.has_sites {
                Finding::warn(CODE, message)
            } else {
                let advice = "to survive the loss of a site, see docs/runbook/sites.md";
                Finding::ok(CODE, format!("no sites are configured; {message} ({advice})"))
            };
        }
        if self.has_sites && count > replicas {
            let message =
                format!("{count} racks ({all}) for {factor} replicas: use exactly one rack per site");
            return Finding::warn(CODE, message);
        }
        Finding::ok(CODE, format!("a quorum survives the loss of any one rack: {all}"))
    }
}

#[cfg(test)]
mod tests {
    use super::super::Severity;
    use super::*;

    #[test]
    fn sites_need_one_rack_each() {
        for (racks, factor, severity, text) in [
            ("a b c", 3, Severity::Ok, "survives"),
            ("a", 3, Severity::Warn, "rack a can hold a majority"),
            ("a b", 3, Severity::Warn, "rack a or b can hold a majority"),
            ("a b c", 5, Severity::Warn, "majority"),
            ("a b c", 1, Severity::Warn, "majority"),
            ("a b c d", 3, Severity::Warn, "one rack per site"),
            ("x y z", 3, Severity::Warn, "no server is in this node's rack a"),
        ] {
            let racks: BTreeSet<&str> = racks.split(' ').collect();
            let finding =
                Placement { preferred_rack: Some("a".into()), has_sites: true }.evaluate(&racks, factor);
            assert!(finding.severity == severity && finding.message.contains(text), "{finding}");
            let single_site = Placement { preferred_rack: None, has_sites: false }.evaluate(&racks, factor);
            assert_eq!(single_site.severity, Severity::Ok);
        }
    }
}
