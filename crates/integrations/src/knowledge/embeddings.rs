//! The articles' vectors. One node computes and stores them, and then records the pass. Every node loads them
//! when it sees that record.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::{Arc, Weak};

use holdfast_config::center::Center;
use holdfast_knowledge::Hash;
use holdfast_knowledge::catalog::Catalog;
use holdfast_knowledge::vectors::{self, EmbeddingInput, Vector, Vectors};
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::{Lease, MaintenanceJob};
use serde::{Deserialize, Serialize};

use super::{Error, Knowledge, delay_after, run_blocking, store};
use crate::model::{Client, Feature};
use crate::{Failure, Outbound};

/// Texts in one request. With 4,096 dimensions, the response stays below the HTTP client's limit.
pub const TEXTS_PER_REQUEST: usize = 8;

/// The stored result of a pass.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct EmbeddingPass {
    model: Option<Hash>,
    /// The last version of the articles that was completed with this model, or 0.
    pub version: u64,
    /// The articles with a passage that the model rejected.
    pub rejected: BTreeSet<String>,
    /// Why the next version is not complete.
    pub error: Option<String>,
}

#[derive(Default)]
pub(super) struct LoadedPass {
    record_version: u64,
    pass: EmbeddingPass,
    vectors: Arc<Vectors>,
}

impl LoadedPass {
    fn pass(&self, center: &Center) -> EmbeddingPass {
        let model = model_hash(center);
        if self.pass.model == model {
            self.pass.clone()
        } else {
            EmbeddingPass { model, ..EmbeddingPass::default() }
        }
    }

    /// `None` until the configured model's first pass is complete.
    pub(super) fn vectors(&self, center: &Center) -> Option<Arc<Vectors>> {
        (self.pass.version > 0 && self.pass.model == model_hash(center)).then(|| self.vectors.clone())
    }
}

pub(super) fn is_configured(center: &Center) -> bool {
    center.knowledge.as_ref().is_some_and(|settings| settings.embeddings.is_some())
}

/// The URL is no part of it, so moving a model to another server keeps its vectors. Request fields are,
/// because one such as `dimensions` changes every vector.
fn model_hash(center: &Center) -> Option<Hash> {
    let settings = center.knowledge.as_ref()?;
    let model = center.models.get(settings.embeddings.as_ref()?)?;
    let mut parts = vec![model.model.as_str(), settings.passage_prefix.trim()];
    parts.extend(model.request.iter().flat_map(|(name, value)| [name.as_str(), value.as_str()]));
    Some(Hash::of(&parts))
}

pub(super) fn with_prefix(prefix: &str, text: &str) -> String {
    format!("{} {text}", prefix.trim()).trim_start().to_owned()
}

/// Embeds passages with the configured model.
pub struct Embedder {
    client: Client,
    prefix: String,
}

impl Embedder {
    /// `None` if no embedding model is configured.
    pub fn new(outbound: &Outbound, center: &Center) -> Option<Self> {
        let settings = center.knowledge.as_ref()?;
        let client = outbound.model_client(center, settings.embeddings.as_ref(), Feature::Indexing)?;
        Some(Self { client, prefix: settings.passage_prefix.clone() })
    }

    /// The vectors of the inputs that the model accepts. llama.cpp responds 500 to a whole batch if one input is
    /// too long, so a failing batch is split. A short text then tells a rejected input from a failing server.
    pub async fn embed_batch(&self, inputs: &[EmbeddingInput]) -> Result<Vec<(Hash, Vector)>, Failure> {
        match self.request(inputs).await {
            Err(failure) if may_be_too_long(&failure) => {}
            result => return result,
        }
        let mut accepted = Vec::new();
        for input in inputs {
            match self.request(std::slice::from_ref(input)).await {
                Ok(vectors) => accepted.extend(vectors),
                Err(failure) if may_be_too_long(&failure) => {
                    drop(self.client.embed(&["Hello".to_owned()]).await?)
                }
                Err(failure) => return Err(failure),
            }
        }
        Ok(accepted)
    }

    async fn request(&self, inputs: &[EmbeddingInput]) -> Result<Vec<(Hash, Vector)>, Failure> {
        let texts: Vec<String> = inputs.iter().map(|input| with_prefix(&self.prefix, &input.text)).collect();
        let vectors = self.client.embed(&texts).await?;
        Ok(inputs.iter().map(|input| input.hash).zip(vectors).collect())
    }
}

fn may_be_too_long(failure: &Failure) -> bool {
    matches!(failure.status(), Some(400 | 413 | 422 | 500))
}

impl Knowledge {
    /// The last pass of the configured embedding model, if there is such a model.
    pub fn last_pass(&self) -> Option<EmbeddingPass> {
        let center = self.center();
        is_configured(&center).then(|| self.state().loaded_pass.pass(&center))
    }

    /// Loads the vectors of a pass that this node has not seen.
    pub(super) async fn load_vectors(&self) -> Result<Arc<LoadedPass>, Error> {
        let _turn = self.vectors_lock.lock().await;
        let rows = self.source.rows();
        let known = self.state().loaded_pass;
        let Some(record) = store::PASSES.newer_than(&*rows, known.record_version).await? else {
            return Ok(known);
        };
        let pass: EmbeddingPass = store::decode(record.text.as_bytes())?;
        let mut vectors = Vectors::default();
        if let Some(model) = pass.model.filter(|_| pass.version > 0) {
            let catalog = self.latest_catalog().await?;
            let (inputs, found) = self.stored_vectors(model, catalog.clone()).await?;
            vectors = Vectors::new(&catalog, &inputs, found);
        }
        let embedded =
            Arc::new(LoadedPass { record_version: record.version, pass, vectors: Arc::new(vectors) });
        self.state.lock().loaded_pass = embedded.clone();
        Ok(embedded)
    }

    /// The texts of a version, and those of their vectors that are in memory or in the store.
    async fn stored_vectors(
        &self,
        model: Hash,
        catalog: Arc<Catalog>,
    ) -> Result<(Vec<EmbeddingInput>, HashMap<Hash, Vector>), Error> {
        let inputs = run_blocking(&self.outbound, move || vectors::embedding_inputs(&catalog)).await?;
        let known = self.state().loaded_pass;
        let mut found = HashMap::new();
        let mut missing = HashSet::new();
        for input in &inputs {
            match known.vectors.get(input.hash).filter(|_| known.pass.model == Some(model)) {
                Some(vector) => found.extend([(input.hash, vector.clone())]),
                None => missing.extend([input.hash]),
            }
        }
        let stored = store::read_vectors(&*self.source.rows(), model, missing).await?;
        found.extend(stored);
        Ok((inputs, found))
    }

    async fn embed_if_changed(&self, lease: &dyn Lease) -> Result<(), Error> {
        let center = self.center();
        let catalog = self.state().catalog;
        let Some((embedder, model)) = Embedder::new(&self.outbound, &center).zip(model_hash(&center)) else {
            return Ok(());
        };
        let version = catalog.version;
        if self.state().loaded_pass.pass(&center).version >= version {
            return Ok(());
        }
        let known = self.load_vectors().await?;
        let last = known.pass(&center);
        if last.version >= version {
            return Ok(());
        }
        let (pass, result) = match self.embed_missing(&embedder, model, catalog).await {
            Ok(rejected) => (EmbeddingPass { version, rejected, error: None, ..last }, Ok(())),
            Err(error) => (EmbeddingPass { error: Some(error.to_string()), ..last }, Err(error)),
        };
        if pass != known.pass {
            let text = serde_json::to_string(&pass).map_err(|_| Error::Damaged)?;
            lease.confirm().await;
            store::PASSES.commit(&*self.source.rows(), known.record_version + 1, text).await?;
            self.load_vectors().await?;
        }
        result
    }

    /// Returns the articles that the model rejected in part.
    async fn embed_missing(
        &self,
        embedder: &Embedder,
        model: Hash,
        catalog: Arc<Catalog>,
    ) -> Result<BTreeSet<String>, Error> {
        let (mut inputs, found) = self.stored_vectors(model, catalog).await?;
        let rows = self.source.rows();
        let bytes_each = vectors::MEMORY_BYTES_MAX / inputs.len().max(1);
        inputs.retain(|input| !found.contains_key(&input.hash));
        let mut size = found.into_values().next().map(|it| it.size_bytes());
        let mut rejected = BTreeSet::new();
        for batch in inputs.chunks(TEXTS_PER_REQUEST) {
            if size > Some(bytes_each) {
                break;
            }
            let embedded = embedder.embed_batch(batch).await?;
            if embedded.iter().any(|(_, it)| *size.get_or_insert(it.size_bytes()) != it.size_bytes()) {
                let reason = "the vectors' size has changed; give another model another `model` name";
                return Err(Failure::invalid_response(reason).into());
            }
            store::put_vectors(&*rows, model, &embedded).await?;
            let missing = batch.iter().filter(|input| embedded.iter().all(|(hash, _)| *hash != input.hash));
            rejected.extend(missing.map(|input| input.article_id.clone()));
        }
        if size > Some(bytes_each) { Err(Error::TooManyVectors) } else { Ok(rejected) }
    }
}

/// Keeps the stored vectors complete.
pub struct EmbeddingJob(pub Weak<Knowledge>);

impl MaintenanceJob for EmbeddingJob {
    fn run(&self, lease: Arc<dyn Lease>) -> BoxFuture<()> {
        let knowledge = self.0.clone();
        Box::pin(async move {
            while let Some(knowledge) = knowledge.upgrade() {
                let result = knowledge.embed_if_changed(&*lease).await;
                let runtime = knowledge.source.runtime();
                drop(knowledge);
                runtime.sleep(delay_after(result)).await;
            }
        })
    }
}
