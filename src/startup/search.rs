//! Starts this node's search indexer, and deletes the indexes that it no longer uses.

use std::sync::Arc;

use holdfast_search::indexer::{Indexer, Options};
use holdfast_search::{Replica, has_index};
use holdfast_shard_api::StaffRouter;

use super::cluster::peers::LinkedRelay;
use crate::encryption::StoreKeys;
use crate::settings::{Millis, Settings};

/// `None` if the node keeps no index. An unusable directory does not stop the node: the indexer logs the error
/// and retries.
pub(super) fn start(
    settings: &Settings,
    router: &dyn StaffRouter,
    relay: Option<&LinkedRelay>,
    keys: Option<&StoreKeys>,
) -> Option<Indexer> {
    for unused in settings.unused_search_directories().iter().filter(|directory| has_index(directory)) {
        if let Err(error) = Replica::create_empty(unused) {
            let error = format!("{}: {error}", unused.display());
            tracing::warn!(error, "cannot delete an unused search index, which holds words of conversations");
        }
    }
    if !settings.search.index {
        return None;
    }
    let options = Options {
        directory: settings.search_directory(),
        max_age: settings.search.max_age.map(Millis::duration),
        reserve_bytes: settings.store.reserve.0,
        secret: router.secret(),
        cipher: keys.map(|keys| keys.data_key.index_cipher().into()),
    };
    let indexer = match relay.map(|relay| relay.index_peers(settings.search.voters_only)) {
        Some(peers) => Indexer::start_with_peers(options, router.journals(), peers),
        None => Indexer::start(options, router.journals()),
    };
    router.set_record_filter(Arc::new(indexer.clone()));
    Some(indexer)
}
