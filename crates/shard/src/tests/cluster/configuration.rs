//! A configuration in a cluster: the level at which it is stored, and secret files on nodes and edges.

use std::time::Duration;

use holdfast_config::center::level::{FLOOR, NEWEST};
use holdfast_shard_api::ApplyError;

use super::super::harness::center_with_agents;
use super::fleet::{Fleet, Member};
use super::{memory_store, run_test};

const SERVICE: &str = "[service.support]\n";

fn with_service_key(line: &str) -> String {
    center_with_agents().replace(SERVICE, &format!("{SERVICE}{line}\n"))
}

/// Applies a configuration, and returns the new version's storage level. A node's view of the membership
/// lags, so tests of levels apply the configuration through the node that joined last.
async fn apply(member: &Member, text: String) -> Result<u32, ApplyError> {
    member.router.apply_center(member.router.center().version, text).await?;
    Ok(member.router.center().level)
}

/// Adds a node with its own secret directory. If `key` is given, it is written to a file in that directory.
async fn join_with_secret(fleet: &mut Fleet, name: &str, key: Option<&str>) -> (Member, tempfile::TempDir) {
    let directory = tempfile::tempdir().unwrap();
    key.iter().for_each(|key| std::fs::write(directory.path().join("key"), key).unwrap());
    fleet.next_secret_directory = Some(directory.path().to_owned());
    let member = fleet.join(name).await;
    fleet.wait_for_counts(|shares| shares.contains_key(name)).await;
    (member, directory)
}

async fn wait_until(condition: impl Fn() -> bool) {
    let mut ticks = tokio::time::interval(Duration::from_millis(5));
    while !condition() {
        ticks.tick().await;
    }
}

#[test]
fn a_first_configuration_gets_the_highest_common_level() {
    for oldest in [FLOOR, NEWEST] {
        run_test(async {
            let mut fleet = Fleet::bootstrap(memory_store()).await;
            fleet.next_node_level = oldest;
            let _old = join_with_secret(&mut fleet, "old", None).await;
            fleet.next_node_level = NEWEST;
            let new = join_with_secret(&mut fleet, "new", None).await;
            assert_eq!(apply(&new.0, center_with_agents()).await, Ok(oldest));
        });
    }
}

#[test]
fn the_newest_level_is_used_only_when_required_and_when_no_older_node_is_a_member() {
    run_test(async {
        let mut fleet = Fleet::bootstrap(memory_store()).await;
        fleet.next_node_level = FLOOR;
        let old = join_with_secret(&mut fleet, "old", None).await;
        fleet.next_node_level = NEWEST;
        let (new, _directory) = join_with_secret(&mut fleet, "new", Some("one")).await;
        assert_eq!(apply(&new, center_with_agents()).await, Ok(FLOOR));
        let raise = format!("{}[storage]\nlevel = {NEWEST}\n", center_with_agents());
        let Err(ApplyError::Invalid(errors)) = apply(&new, raise.clone()).await else { panic!("accepted") };
        assert!(errors[0].contains("storage") && errors[0].contains(": old."), "{errors:?}");

        old.0.kill();
        fleet.evict("old");
        fleet.wait_for_counts(|shares| !shares.contains_key("old")).await;
        let _upgraded = join_with_secret(&mut fleet, "old", Some("one")).await;
        let (new, _directory) = join_with_secret(&mut fleet, "newest", Some("one")).await;
        assert_eq!(
            apply(&new, with_service_key("masks = [\"card\"]")).await,
            Ok(FLOOR),
            "a rollback stays possible"
        );
        assert_eq!(apply(&new, raise).await, Ok(NEWEST));
        assert_eq!(apply(&new, center_with_agents()).await, Ok(NEWEST), "a level is never lowered");
    });
}

#[test]
fn an_edge_follows_a_rotated_key_although_one_node_lacks_the_file() {
    run_test(async {
        let mut fleet = Fleet::bootstrap(memory_store()).await;
        let (a, directory) = join_with_secret(&mut fleet, "a", Some("one")).await;
        let (b, _empty) = join_with_secret(&mut fleet, "b", None).await;
        let edge = fleet.join_edge("dmz").await;
        let text = with_service_key("identity_key = \"file:key\"");
        assert!(matches!(apply(&b, text.clone()).await, Err(ApplyError::Invalid(_))));
        apply(&a, text).await.unwrap();
        let edge_key =
            || Some(edge.router.center().services.get("support")?.identity_key.as_ref()?.to_string());
        wait_until(|| b.router.center().version == 1 && edge_key().as_deref() == Some("one")).await;
        assert_eq!(b.router.center().services["support"].identity_key, None);

        std::fs::write(directory.path().join("key"), "two\n").unwrap();
        wait_until(|| edge_key().as_deref() == Some("two")).await;
        std::fs::remove_file(directory.path().join("key")).unwrap();
        wait_until(|| edge_key().is_none()).await;
    });
}

#[test]
fn an_edge_learns_the_keys_that_its_routes_read() {
    run_test(async {
        let mut fleet = Fleet::bootstrap(memory_store()).await;
        let (node, _directory) = join_with_secret(&mut fleet, "a", None).await;
        let edge = fleet.join_edge("dmz").await;
        apply(&node, with_service_key("identity_claims = true\nask_rating = true\ntrack_page = true"))
            .await
            .unwrap();
        wait_until(|| edge.router.center().version == 1).await;
        let relayed = edge.router.center();
        assert_eq!(relayed.services["support"].identity_claims, Some(true));
        assert!(relayed.features(&relayed.services["support"]).ask_rating);
        assert!(relayed.services["support"].track_page);
    });
}
