//! The feature level cannot be raised while any node in the map runs an older release. Once it is raised,
//! such a node cannot join.

use holdfast_config_store::levels::{Levels, RaiseError};
use holdfast_ownership::{Addresses, Command, Join, Nonce};
use holdfast_runtime::SystemRuntime;

use super::fixtures::LocalLog;

fn join(node: &str, level: u32, nonce: u128) -> Command {
    let addresses = Addresses::default();
    let zone = String::new();
    Command::Join(Join { node: node.into(), addresses, zone, level, nonce: Nonce(nonce) })
}

#[tokio::test]
async fn the_level_rises_when_the_last_older_node_is_upgraded() {
    let map = LocalLog::new();
    let levels = Levels::clustered(SystemRuntime::start(), map.clone());
    map.apply_command(&join("old", 1, 1));
    map.apply_command(&join("new", 2, 2));
    assert_eq!(levels.raise(2).await, Err(RaiseError::OlderNodes(vec!["old".to_owned()])));
    assert_eq!(map.map().feature_level(), 0);
    map.apply_command(&join("old", 2, 3));
    assert_eq!(levels.raise(2).await, Ok(()));
    assert_eq!(map.map().feature_level(), 2);
    map.apply_command(&join("older", 1, 4));
    assert!(
        map.incarnation_of("older").is_none(),
        "an older release must not join: it would misread stored data"
    );
}

#[tokio::test]
async fn a_level_waits_for_the_first_node() {
    let map = LocalLog::new();
    let levels = Levels::clustered(SystemRuntime::start(), map.clone());
    let (raised, ()) = futures_util::future::join(levels.raise(2), async {
        tokio::task::yield_now().await;
        map.apply_command(&join("first", 2, 1));
    })
    .await;
    assert_eq!(raised, Ok(()));
}
