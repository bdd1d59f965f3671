//! Ranks articles for a question. Scores lie between 0 and 1, so that one threshold suits all questions.

use std::collections::BTreeSet;
use std::sync::Arc;

use tantivy::directory::RamDirectory;
use tantivy::query::{EnableScoring, Query as _, TermQuery};
use tantivy::schema::{Field, IndexRecordOption, Schema, TextFieldIndexing, TextOptions};
use tantivy::{IndexSettings, ReloadPolicy, Searcher, TantivyDocument, TantivyError, Term};

use crate::Article;
use crate::article::is_same_language;
use crate::catalog::{Catalog, Entry};
use crate::passages::without_link_targets;
use crate::terms::{is_stop_word, terms};
use crate::vectors::{Vector, Vectors};

/// The part of a question that is searched for, in bytes.
const QUERY_BYTES: usize = 2_000;
/// BM25's `k1 + 1`: what a word can contribute, as a multiple of its idf.
const SATURATION: f32 = 2.2;
/// The highest weight of a stop word. Among a few short articles, "how" is as rare as "refund".
const STOP_WORD_WEIGHT: f32 = 0.5;
/// The share of keywords in a hybrid score.
const KEYWORD_WEIGHT: f32 = 0.3;
/// Brings the keyword score of an article without vectors to the hybrid scale: the ratio of the default thresholds.
const KEYWORD_SCALE: f32 = 1.8;
/// Sizes the writer's table of terms; it is no limit.
const WRITER_BYTES: usize = 4 << 20;
const TEXT: Field = Field::from_field_id(0);

/// A failure of the in-memory index.
#[derive(Debug, thiserror::Error)]
#[error("the article index failed: {0}")]
pub struct IndexError(#[from] TantivyError);

/// The keyword index of one version.
pub struct Index {
    catalog: Arc<Catalog>,
    /// One segment, whose documents are the catalog's articles in order.
    searcher: Searcher,
}

/// Who is asking.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    /// `None` searches all units.
    pub unit: Option<String>,
    /// The customer's language; empty if it is unknown.
    pub language: String,
    pub includes_internal: bool,
}

impl Scope {
    /// Whether the article may be found.
    #[must_use]
    pub fn admits(&self, article: &Article) -> bool {
        (self.includes_internal || !article.internal)
            && self.unit.as_ref().is_none_or(|it| article.is_for(it))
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

impl Index {
    /// Indexes each article's text and example questions, and its title twice.
    pub fn build(catalog: Arc<Catalog>) -> Result<Self, IndexError> {
        let indexing = TextFieldIndexing::default()
            .set_tokenizer("whitespace")
            .set_index_option(IndexRecordOption::WithFreqs);
        let mut schema = Schema::builder();
        schema.add_text_field("text", TextOptions::default().set_indexing_options(indexing));
        let settings =
            IndexSettings { docstore_compress_dedicated_thread: false, ..IndexSettings::default() };
        let builder = tantivy::Index::builder().schema(schema.build()).settings(settings);
        let mut writer = builder.single_segment_index_writer(RamDirectory::create(), WRITER_BYTES)?;
        for Article { title, text, questions, .. } in catalog.articles() {
            let mut document = TantivyDocument::new();
            for part in [title, title, &without_link_targets(text)].into_iter().chain(questions) {
                document.add_text(TEXT, terms(part));
            }
            writer.add_document(document)?;
        }
        let reader = writer.finalize()?.reader_builder().reload_policy(ReloadPolicy::Manual).try_into()?;
        Ok(Self { catalog, searcher: reader.searcher() })
    }

    /// The version that it was built from.
    #[must_use]
    pub fn version(&self) -> u64 {
        self.catalog.version
    }

    /// The best articles within the query's scope.
    pub fn search(&self, query: &Query<'_>) -> Result<Vec<Hit>, IndexError> {
        let asked = terms(&query.text[..query.text.floor_char_boundary(QUERY_BYTES)]);
        let distinct: BTreeSet<&str> = asked.split_whitespace().collect();
        let weighted: Result<Vec<_>, IndexError> =
            distinct.into_iter().map(|it| Ok((it, self.weight(it)?))).collect();
        let weighted = weighted?;
        let mut found: Vec<_> = self.catalog.entries().zip(self.keyword_scores(&asked, &weighted)?).collect();
        found.retain(|(entry, _)| self.is_visible(&entry.article, query));
        let language = &query.scope.language;
        let is_readable = |(entry, _): &(&Arc<Entry>, f32)| {
            entry.article.language.as_ref().is_none_or(|own| is_same_language(own, language))
        };
        if !language.is_empty() && found.iter().any(is_readable) {
            found.retain(is_readable);
        }
        if let Some((vector, vectors)) = query.embedding {
            for (entry, score) in &mut found {
                *score = hybrid(*score, vectors.cosines(entry.hash, vector).flatten().reduce(f32::max));
            }
        }
        found.retain(|(_, score)| *score > 0.0);
        found.sort_by(|(_, a), (_, b)| b.total_cmp(a));
        let hit = |(entry, score): (&Arc<Entry>, f32)| Hit {
            entry: entry.clone(),
            score,
            passages: rank_passages(entry, &weighted, query),
        };
        Ok(found.into_iter().take(query.limit).map(hit).collect())
    }

    fn is_visible(&self, article: &Article, Query { scope, latest, .. }: &Query<'_>) -> bool {
        scope.admits(article)
            && (latest.version == self.version()
                || latest.get(&article.id).is_some_and(|it| scope.admits(it)))
    }

    fn idf(&self, word: &str) -> Result<f32, IndexError> {
        let with = self.searcher.doc_freq(&Term::from_field_text(TEXT, word))? as f32;
        Ok(((self.searcher.num_docs() as f32 - with + 0.5) / (with + 0.5)).ln_1p())
    }

    fn weight(&self, word: &str) -> Result<f32, IndexError> {
        self.idf(word).map(|idf| if is_stop_word(word) { idf.min(STOP_WORD_WEIGHT) } else { idf })
    }

    /// Each article's BM25, as a share of the highest score that these words allow. Stop words alone find only an
    /// article with that very title or example question.
    fn keyword_scores(&self, asked: &str, words: &[(&str, f32)]) -> Result<Vec<f32>, IndexError> {
        let highest = SATURATION * words.iter().map(|(_, weight)| weight).sum::<f32>();
        let mut scores = vec![(0.0, false); self.searcher.num_docs() as usize];
        for (word, weight) in words {
            let (scale, is_topic) = (weight / self.idf(word)? / highest, !is_stop_word(word));
            let query = TermQuery::new(Term::from_field_text(TEXT, word), IndexRecordOption::WithFreqs);
            let scorer = query.weight(EnableScoring::enabled_from_searcher(&self.searcher))?;
            for segment in self.searcher.segment_readers() {
                scorer.for_each(segment, &mut |document, score| {
                    let (sum, has_topic) = &mut scores[document as usize];
                    *sum += score * scale;
                    *has_topic |= is_topic;
                })?;
            }
        }
        let lacks_topic = words.iter().all(|(word, _)| is_stop_word(word));
        let is_listed = |it: &Article| it.questions.iter().chain([&it.title]).any(|own| terms(own) == asked);
        let score = |((sum, has_topic), article): ((f32, bool), &Article)| {
            if has_topic || (lacks_topic && sum > 0.0 && is_listed(article)) { sum } else { 0.0 }
        };
        Ok(scores.into_iter().zip(self.catalog.articles()).map(score).collect())
    }
}

fn hybrid(keywords: f32, cosine: Option<f32>) -> f32 {
    let mixed = |cosine| KEYWORD_WEIGHT * keywords + (1.0 - KEYWORD_WEIGHT) * cosine;
    cosine.map_or(keywords * KEYWORD_SCALE, mixed).min(1.0)
}

/// Passages score by the question's words that they contain, and by their vectors.
fn rank_passages(entry: &Entry, weighted: &[(&str, f32)], query: &Query<'_>) -> Vec<usize> {
    let highest = SATURATION * weighted.iter().map(|(_, idf)| idf).sum::<f32>().max(f32::EPSILON);
    let mut cosines = query.embedding.into_iter().flat_map(|(vector, all)| all.cosines(entry.hash, vector));
    let score = |passage: &str| {
        let all = terms(passage);
        let present: BTreeSet<&str> = all.split_whitespace().collect();
        let matched: f32 =
            weighted.iter().filter(|(word, _)| present.contains(word)).map(|(_, idf)| idf).sum();
        hybrid(matched / highest, cosines.next().flatten())
    };
    let mut scored: Vec<_> = entry.article.passages().into_iter().map(score).enumerate().collect();
    scored.sort_by(|(_, a), (_, b)| b.total_cmp(a));
    scored.into_iter().map(|(position, _)| position).collect()
}
