//! Ranks articles for a question. Scores lie between 0 and 1, so that one threshold suits all questions.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, PoisonError};

use tantivy::TantivyError;

use crate::Article;
use crate::catalog::{Catalog, Entry};
use crate::keywords::{BM25_SATURATION, KeywordIndex, OFFER_SHARE, Segment, WeightedTerm};
use crate::terms::words_and_stems;
use crate::vectors::{Vector, Vectors};

const QUERY_BYTES_MAX: usize = 2_000;
/// A change indexes one segment again, and a search reads all. It divides the 26 letters of short names.
const SEGMENTS: u8 = 13;
/// The share of keywords in a hybrid score.
const KEYWORD_WEIGHT: f32 = 0.3;
/// Brings the keyword score of an article without vectors to the hybrid scale: the ratio of the default thresholds.
const KEYWORD_SCALE: f32 = 1.8;
/// The share of the best score that another article needs to be offered with it.
const RUNNER_UP_SHARE: f32 = 0.25;

/// A failure of the in-memory index.
#[derive(Debug, thiserror::Error)]
#[error("the article index failed: {0}")]
pub struct IndexError(#[from] TantivyError);

/// The keyword index of one version.
pub struct Index {
    catalog: Arc<Catalog>,
    keywords: KeywordIndex,
}

/// Who is asking.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    /// `None` searches all units.
    pub unit: Option<String>,
    /// `None` searches all services.
    pub service: Option<String>,
    /// The customer's language; empty if it is unknown.
    pub language: String,
    pub includes_internal: bool,
}

impl Scope {
    /// Whether the article may be found.
    #[must_use]
    pub fn admits(&self, article: &Article) -> bool {
        (self.includes_internal || !article.internal)
            && self.unit.as_ref().is_none_or(|it| article.is_for_unit(it))
            && self.service.as_ref().is_none_or(|it| article.is_for_service(it))
    }
}

/// A search.
pub struct Query<'a> {
    /// Plain words, never query syntax.
    pub text: &'a str,
    pub scope: &'a Scope,
    /// The newest version, which may hide articles that an older index still has.
    pub latest: &'a Catalog,
    /// The text's embedding, and the articles' from the same model.
    pub embedding: Option<(&'a Vector, &'a Vectors)>,
    pub limit: usize,
}

/// An article that was found.
#[derive(Clone, Debug)]
pub struct Hit {
    entry: Arc<Entry>,
    pub score: f32,
    /// The positions of its passages, best first.
    pub passages: Vec<usize>,
    /// The share of the threshold from which it is offered.
    offer_share: f32,
}

impl Hit {
    /// The article as it was indexed.
    #[must_use]
    pub fn article(&self) -> &Article {
        &self.entry.article
    }

    /// The position of its best passage.
    #[must_use]
    pub fn best_passage(&self) -> usize {
        self.passages.first().copied().unwrap_or_default()
    }

    /// The score from 0 to 100, as thresholds are configured.
    #[must_use]
    pub fn percent(&self) -> u32 {
        (self.score * 100.0) as u32
    }
}

/// Whether the best article reaches the threshold.
#[must_use]
pub fn reaches_threshold(hits: &[Hit], threshold: u32) -> bool {
    hits.first().is_some_and(|best| best.percent() >= threshold)
}

/// The article that reaches the threshold, if no other does.
#[must_use]
pub fn only_match(hits: &[Hit], threshold: u32) -> Option<&Hit> {
    let mut matches = hits.iter().filter(|hit| hit.percent() >= threshold);
    matches.next().filter(|_| matches.next().is_none())
}

/// The articles whose titles the bot shows: the best ones, or none if no article is near the threshold.
#[must_use]
pub fn offered(hits: &[Hit], threshold: u32) -> &[Hit] {
    let is_near = hits.iter().any(|hit| hit.percent() as f32 >= threshold as f32 * hit.offer_share);
    &hits[..hits.partition_point(|hit| is_near && hit.score >= hits[0].score * RUNNER_UP_SHARE)]
}

impl Index {
    /// Indexes the catalog's articles. It reuses the unchanged segments of an index that still exists.
    pub fn build(catalog: Arc<Catalog>) -> Result<Self, IndexError> {
        let mut groups = BTreeMap::<u8, (Vec<&Entry>, Vec<usize>)>::new();
        for (position, entry) in catalog.entries().enumerate() {
            let (entries, positions) = groups.entry(entry.short_name.as_bytes()[0] % SEGMENTS).or_default();
            entries.push(entry.as_ref());
            positions.push(position);
        }
        let mut segments = Vec::new();
        for (entries, positions) in groups.into_values() {
            segments.push((reuse_or_build_segment(&entries)?, positions));
        }
        Ok(Self { keywords: KeywordIndex::new(segments), catalog })
    }

    /// The version that it was built from.
    #[must_use]
    pub fn version(&self) -> u64 {
        self.catalog.version
    }

    /// The best articles within the query's scope.
    pub fn search(&self, query: &Query<'_>) -> Result<Vec<Hit>, IndexError> {
        let text = &query.text[..query.text.floor_char_boundary(QUERY_BYTES_MAX)];
        let weighted = self.keywords.weighted_terms(text)?;
        let candidates = self.candidates(query);
        let articles: Vec<_> =
            candidates.iter().map(|(position, entry)| (*position, &entry.article)).collect();
        let scores = self.keywords.scores(text, &weighted, &articles)?;
        let mut hits = Vec::new();
        for ((_, entry), (keywords, offer_share)) in candidates.into_iter().zip(scores) {
            let score = query.embedding.map_or(keywords, |(vector, vectors)| {
                hybrid_score(keywords, vectors.cosines(entry.hash, vector).flatten().reduce(f32::max))
            });
            // Embeddings give even unrelated texts a part of the threshold.
            let offer_share =
                if query.embedding.is_some() { offer_share.max(OFFER_SHARE) } else { offer_share };
            if score > 0.0 {
                hits.push(Hit { entry: entry.clone(), score, passages: Vec::new(), offer_share });
            }
        }
        hits.sort_by(|a, b| b.score.total_cmp(&a.score));
        let with_passages = |hit: Hit| Hit { passages: rank_passages(&hit.entry, &weighted, query), ..hit };
        Ok(hits.into_iter().take(query.limit).map(with_passages).collect())
    }

    fn candidates(&self, query: &Query<'_>) -> Vec<(usize, &Arc<Entry>)> {
        let mut found: Vec<_> = self.catalog.entries().enumerate().collect();
        found.retain(|(_, entry)| self.is_visible(&entry.article, query));
        let language = &query.scope.language;
        let is_readable = |(_, entry): &(usize, &Arc<Entry>)| {
            entry.article.language.as_ref().is_none_or(|own| holdfast_text::language::is_same(own, language))
        };
        if !language.is_empty() && found.iter().any(is_readable) {
            found.retain(is_readable);
        }
        found
    }

    fn is_visible(&self, article: &Article, Query { scope, latest, .. }: &Query<'_>) -> bool {
        scope.admits(article)
            && (latest.version == self.version()
                || latest.get(&article.id).is_some_and(|it| scope.admits(it)))
    }
}

fn reuse_or_build_segment(entries: &[&Entry]) -> Result<Arc<Segment>, IndexError> {
    let hashes: Vec<_> = entries.iter().map(|entry| entry.hash).collect();
    let mut newest = entries[0].segment.lock().unwrap_or_else(PoisonError::into_inner);
    let segment = match newest.upgrade() {
        Some(known) if known.hashes == hashes => known,
        _ => Arc::new(Segment::build(hashes, entries.iter().map(|entry| &entry.article))?),
    };
    *newest = Arc::downgrade(&segment);
    Ok(segment)
}

fn hybrid_score(keywords: f32, cosine: Option<f32>) -> f32 {
    let mixed = |cosine| KEYWORD_WEIGHT * keywords + (1.0 - KEYWORD_WEIGHT) * cosine;
    cosine.map_or(keywords * KEYWORD_SCALE, mixed).min(1.0)
}

/// Passages score by the question's words that they contain, and by their vectors.
fn rank_passages(entry: &Entry, weighted: &[WeightedTerm], query: &Query<'_>) -> Vec<usize> {
    let highest = BM25_SATURATION * weighted.iter().map(|it| it.weight).sum::<f32>().max(f32::EPSILON);
    let mut cosines = query.embedding.into_iter().flat_map(|(vector, all)| all.cosines(entry.hash, vector));
    let score = |passage: &str| {
        let all = words_and_stems(passage);
        let present: BTreeSet<&str> = all.split_whitespace().collect();
        let matched: f32 = weighted.iter().filter(|it| present.contains(&*it.term)).map(|it| it.weight).sum();
        hybrid_score(matched / highest, cosines.next().flatten())
    };
    let mut scored: Vec<_> = entry.article.passages().into_iter().map(score).enumerate().collect();
    scored.sort_by(|(_, a), (_, b)| b.total_cmp(a));
    scored.into_iter().map(|(position, _)| position).collect()
}
