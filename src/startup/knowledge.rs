//! Starts a node's knowledge base, and stores the demo's articles.

use std::sync::Arc;

use holdfast_integrations::Outbound;
use holdfast_integrations::knowledge::embeddings::EmbeddingJob;
use holdfast_integrations::knowledge::{self, Knowledge};
use holdfast_knowledge::catalog::Catalog;
use holdfast_knowledge::import::Importer;
use holdfast_shard_api::StaffRouter;

const DEMO_ARTICLES: &str = include_str!("../../config/demo-articles.jsonl");

pub(super) fn start(router: &dyn StaffRouter, outbound: &Outbound) -> Arc<Knowledge> {
    let knowledge = Knowledge::start(outbound, router.journals());
    router.register_job(Arc::new(EmbeddingJob(Arc::downgrade(&knowledge))));
    knowledge
}

/// Stores the demo's articles as the first version of the knowledge base, unless another node has done so. A
/// store error is logged, and does not fail startup.
pub(super) async fn store_demo_articles(router: &dyn StaffRouter) -> anyhow::Result<()> {
    let mut importer = Importer::default();
    let empty = Catalog::default();
    importer.add("demo-articles.jsonl", || Ok(DEMO_ARTICLES.into()));
    let first = empty.next_version(importer.finish(true)?.0.articles, |_| false)?;
    match knowledge::store_version(&*router.journals(), &empty, &first, "demo".to_owned()).await {
        Ok(()) | Err(knowledge::Error::Conflict) => {}
        Err(error) => tracing::warn!(%error, "cannot store the demo's articles"),
    }
    Ok(())
}
