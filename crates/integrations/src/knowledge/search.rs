//! Finds articles and generates an answer from them, for the bot, agent assist and `holdfast knowledge eval`.

use std::sync::Arc;
use std::time::Duration;

use holdfast_config::center::Center;
use holdfast_config::center::integrations::KnowledgeSettings;
use holdfast_knowledge::answer::{Evidence, Rejection};
use holdfast_knowledge::catalog::Catalog;
use holdfast_knowledge::eval::Generated;
use holdfast_knowledge::index::{self, Hit, Index, Query, Scope};
use holdfast_knowledge::vectors::{Vector, Vectors};

use super::embeddings::{is_configured, with_prefix};
use super::{Error, run_blocking};
use crate::model::chat::History;
use crate::model::{Client, Feature, markers};
use crate::{Failure, Outbound};

const OFFERED_ARTICLES_MAX: usize = 3;
const EMBEDDING_TIMEOUT: Duration = Duration::from_secs(2);
/// The maximum bytes of a question that are embedded. A token has at least one byte, so the input fits a
/// model with a limit of 512 tokens.
const EMBEDDED_BYTES_MAX: usize = 500;

/// A consistent view of the articles and the configuration.
#[derive(Clone)]
pub struct Library {
    pub outbound: Outbound,
    pub center: Arc<Center>,
    pub catalog: Arc<Catalog>,
    pub index: Arc<Index>,
    pub vectors: Option<Arc<Vectors>>,
}

/// The options of a search.
#[derive(Clone)]
pub struct SearchOptions {
    pub feature: Feature,
    pub scope: Scope,
    pub limit: usize,
    pub embedding_timeout: Duration,
}

impl SearchOptions {
    /// The default options.
    pub const fn new(feature: Feature, scope: Scope) -> Self {
        Self { feature, scope, limit: OFFERED_ARTICLES_MAX, embedding_timeout: EMBEDDING_TIMEOUT }
    }
}

/// The result of a search.
pub struct SearchResult {
    pub hits: Vec<Hit>,
    /// The score threshold of the search method that was used.
    pub threshold: u32,
    pub embedding_failure: Option<Failure>,
}

impl SearchResult {
    /// Whether the best article reaches the threshold.
    pub fn reaches_threshold(&self) -> bool {
        index::reaches_threshold(&self.hits, self.threshold)
    }

    /// The articles whose titles the bot shows, which may be below the threshold.
    pub fn offered(&self) -> &[Hit] {
        index::offered(&self.hits, self.threshold)
    }
}

impl Library {
    /// Searches for a masked text. If no embedding of the text is available, the search uses keywords only.
    pub async fn find(&self, search: &SearchOptions, text: &str) -> Result<SearchResult, Error> {
        let default = KnowledgeSettings::default();
        let settings = self.center.knowledge.as_ref().unwrap_or(&default);
        let (vector, failure) = match self.embed_query(settings, search, text).await {
            Ok(vector) => (vector, None),
            Err(failure) => (None, Some(failure)),
        };
        let (method, threshold) = match &vector {
            Some(_) => ("hybrid", settings.hybrid_threshold),
            None if is_configured(&self.center) => ("fallback", settings.keyword_threshold),
            None => ("keywords", settings.keyword_threshold),
        };
        holdfast_metrics::knowledge().article_searches.with_label_values(&[method]).inc();
        let (library, SearchOptions { scope, limit, .. }, text) =
            (self.clone(), search.clone(), text.to_owned());
        let rank = move || {
            let embedding = vector.as_ref().zip(library.vectors.as_deref());
            library.index.search(&Query {
                text: &text,
                scope: &scope,
                latest: &library.catalog,
                embedding,
                limit,
            })
        };
        let hits = run_blocking(&self.outbound, rank).await??;
        Ok(SearchResult { hits, threshold, embedding_failure: failure })
    }

    /// Searches for a question. If the best result is below the threshold, searches again with the customer's
    /// previous message appended.
    pub async fn look_up(
        &self,
        search: &SearchOptions,
        question: &str,
        previous: Option<&str>,
    ) -> Result<SearchResult, Error> {
        let alone = self.find(search, question).await?;
        let Some(previous) = previous.filter(|_| !alone.reaches_threshold()) else { return Ok(alone) };
        // A model that has just failed is not waited for again.
        let library = Self {
            vectors: self.vectors.clone().filter(|_| alone.embedding_failure.is_none()),
            ..self.clone()
        };
        let both = format!("{question}\n{previous}");
        let together = library.find(search, &both).await?;
        Ok(if together.reaches_threshold() { together } else { alone })
    }

    async fn embed_query(
        &self,
        settings: &KnowledgeSettings,
        search: &SearchOptions,
        text: &str,
    ) -> Result<Option<Vector>, Failure> {
        let client = self.outbound.model_client(&self.center, settings.embeddings.as_ref(), search.feature);
        let Some((mut client, vectors)) = client.zip(self.vectors.as_ref()) else { return Ok(None) };
        client.timeout = search.embedding_timeout;
        let mut input = with_prefix(&settings.query_prefix, text);
        input.truncate(input.floor_char_boundary(EMBEDDED_BYTES_MAX));
        let vector = client.embed(&[input]).await?.pop().filter(|vector| vectors.match_dimensions(vector));
        vector
            .map(Some)
            .ok_or_else(|| Failure::invalid_response("the embedding differs in size from the articles'"))
    }
}

/// Asks a chat model to answer from these articles, and checks its reply.
pub async fn generate(client: &Client, hits: &[Hit], history: History) -> Result<Generated, Failure> {
    let evidence = Evidence::new(hits);
    let reply = match client.complete(evidence.prompt(), history).await {
        Err(Failure::EmptyResponse(_)) => return Ok(Generated::Rejected(Rejection::InvalidLength)),
        result => result?,
    };
    Ok(match markers::extract(&reply) {
        (_, Some("solved")) => Generated::Solved,
        (_, Some(_)) => Generated::Declined,
        (text, None) => evidence.check(&text).map_or_else(Generated::Rejected, Generated::Reply),
    })
}
