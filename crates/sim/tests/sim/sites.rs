//! Nodes in three sites, with one replica of the store in each. The test scripts act as the failure detector.

use std::time::Duration;

use holdfast_ownership::Reason;

use crate::cluster::{Cluster, SHARDS};
use crate::run::{advance_until, run_scripted};
use crate::world::World;

pub const ROUND_TRIP: Duration = Duration::from_millis(40);

/// A node's site, which is the part of its name before the hyphen. Nodes of other tests have none.
pub fn site_of(name: &str) -> Option<&str> {
    name.split_once('-').map(|(site, _)| site)
}

struct Sites<'a> {
    world: &'a World,
    cluster: &'a Cluster,
    names: &'a [String],
}

fn run(nodes_per_site: u8, sessions: u64, script: impl FnOnce(&Sites<'_>)) {
    let nodes = (0..nodes_per_site).flat_map(|number| ["a", "b", "c"].map(|site| format!("{site}-{number}")));
    let names: Vec<String> = nodes.collect();
    let outcome = run_scripted(1, &names, sessions, |world, cluster| {
        let sites = Sites { world, cluster, names: &names };
        assert!(sites.holds_within(5, || sites.is_balanced()), "new nodes get shards without a delay");
        script(&sites);
    });
    assert!(outcome.failures.is_empty(), "{:#?}", outcome.failures);
}

impl Sites<'_> {
    fn nodes(&self, site: &str) -> Vec<&str> {
        self.names.iter().map(String::as_str).filter(|name| site_of(name) == Some(site)).collect()
    }

    fn shard_count(&self, site: &str) -> usize {
        let log = self.cluster.log();
        let active = self.nodes(site).into_iter().filter_map(|name| log.incarnation_of(name));
        active.map(|incarnation| log.map().owned_by(incarnation).count()).sum()
    }

    fn is_balanced(&self) -> bool {
        ["a", "b", "c"].iter().all(|site| self.shard_count(site) >= usize::from(SHARDS) / 3)
    }

    fn is_up(&self, site: &str) -> bool {
        self.nodes(site).iter().all(|name| self.cluster.log().incarnation_of(name).is_some())
    }

    fn isolated(&self) -> Vec<&str> {
        self.names.iter().map(String::as_str).filter(|name| self.cluster.is_isolated(name)).collect()
    }

    fn holds_within(&self, seconds: u64, condition: impl Fn() -> bool) -> bool {
        advance_until(self.world, seconds, condition)
    }

    fn cut(&self, from: &str, to: &str) {
        for sender in self.nodes(from) {
            self.nodes(to).iter().for_each(|receiver| self.cluster.net().set_blocked(sender, receiver, true));
        }
    }

    fn evict(&self, site: &str) {
        self.nodes(site).iter().for_each(|name| self.cluster.evict(name, Reason::Silent));
    }
}

#[test]
fn nine_nodes_lose_a_site_and_rebalance_a_minute_after_its_return() {
    run(3, 6, |sites| {
        let cluster = sites.cluster;
        assert!(!sites.holds_within(3, || !sites.isolated().is_empty()));
        for (from, to) in [("a", "b"), ("b", "a"), ("a", "c"), ("c", "a")] {
            sites.cut(from, to);
        }
        cluster.store().set_replica_down(0, true);
        for node in sites.nodes("a").into_iter().filter_map(|name| cluster.nodes().get(name)) {
            node.log_client.set_partitioned(true);
            node.store_link.set_partitioned(true);
        }
        assert!(sites.holds_within(4, || sites.isolated() == sites.nodes("a")), "{:?}", sites.isolated());
        sites.evict("a");
        assert!(
            sites.holds_within(3, || cluster.log().map().unfenced().count() == 0),
            "the two remaining sites should store the fences"
        );
        assert!(!sites.holds_within(10, || sites.isolated() != sites.nodes("a")));

        cluster.end_faults();
        assert!(sites.holds_within(5, || sites.is_up("a") && sites.isolated().is_empty()));
        assert!(
            !sites.holds_within(54, || sites.shard_count("a") > 0),
            "a returning site must wait for shards"
        );
        assert!(sites.holds_within(12, || sites.is_balanced()));
    });
}

#[test]
fn an_evicted_site_stays_out_while_one_of_its_links_is_cut() {
    run(1, 0, |sites| {
        sites.cut("b", "a");
        sites.evict("a");
        assert!(!sites.holds_within(20, || sites.is_up("a")));
        assert_eq!(sites.isolated(), sites.nodes("a"));
        sites.cluster.end_faults();
        assert!(sites.holds_within(5, || sites.is_up("a") && sites.isolated().is_empty()));
    });
}

#[test]
fn an_outage_of_the_store_isolates_no_site() {
    run(1, 0, |sites| {
        sites.cluster.set_store_outage(true);
        assert!(!sites.holds_within(10, || !sites.isolated().is_empty()));
        sites.cluster.set_store_outage(false);
    });
}
