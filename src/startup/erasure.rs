//! Gives erasures access to this node's file store and search index.

use std::sync::Arc;

use holdfast_base::types::SessionId;
use holdfast_files::{FileCopy, Files};
use holdfast_search::indexer::Indexer;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::erasure::{ErasurePorts, FileDeleter, IndexPurger};

/// Builds the erasure ports of the node named `node`. The file store and the search index are both optional.
pub(super) fn ports(node: &str, files: Option<Files>, indexer: Option<Indexer>) -> ErasurePorts {
    ErasurePorts {
        node_name: node.to_owned(),
        files: Arc::new(NodeFiles(files)),
        index: Arc::new(NodeIndex(indexer)),
    }
}

struct NodeFiles(Option<Files>);

impl FileDeleter for NodeFiles {
    fn delete(&self, session: SessionId, key: u128) -> BoxFuture<bool> {
        let files = self.0.clone();
        Box::pin(async move {
            let deleted = match files {
                Some(files) => {
                    files.erase(FileCopy { session, key }).await.map_err(|error| error.to_string())
                }
                None => Err("this node has no file store; set files.url".to_owned()),
            };
            deleted
                .inspect_err(|error| tracing::warn!(%session, %error, "an erasure could not delete a file"))
                .is_ok()
        })
    }
}

struct NodeIndex(Option<Indexer>);

impl IndexPurger for NodeIndex {
    fn purge(&self) -> BoxFuture<()> {
        let indexer = self.0.clone();
        Box::pin(async move {
            if let Some(indexer) = indexer {
                indexer.purge().await;
            }
        })
    }
}
