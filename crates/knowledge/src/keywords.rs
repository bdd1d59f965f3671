//! Scores articles by keywords: BM25, as a share of the highest score that the question's terms allow.

use std::collections::BTreeSet;
use std::sync::Arc;

use holdfast_text::tokens::Kind;
use tantivy::directory::RamDirectory;
use tantivy::query::{Bm25StatisticsProvider, EnableScoring, Query as _, TermQuery};
use tantivy::schema::{Field, IndexRecordOption, Schema, TextFieldIndexing, TextOptions};
use tantivy::{IndexSettings, ReloadPolicy, Result, Searcher, TantivyDocument, Term};

use crate::passages::without_link_targets;
use crate::question::{self, TermRole, TermUsage};
use crate::terms::{is_stop_word, words, words_and_stems};
use crate::{Article, Hash};

/// BM25's `k1 + 1`: what a word can contribute, as a multiple of its idf.
pub(crate) const BM25_SATURATION: f32 = 2.2;
/// The highest weight of a stop word. Among a few short articles, "how" is as rare as "refund".
const STOP_WORD_WEIGHT_MAX: f32 = 0.5;
/// The weight of a typical subject and its stem, which an article that matches only filler lacks.
const SUBJECT_WEIGHT: f32 = 5.0;
/// Weights assume at least this many articles. A word is not common because one of two articles has it.
const ARTICLES_MIN: u64 = 20;
/// The share of its weight that a missing term costs in the smallest collection. There, most words of any
/// sentence are missing, and a match is rarely a coincidence.
const MISSING_COST_MIN: f32 = 0.2;
/// From this many titles and example questions, missing terms cost in full after a match in a title.
const FULL_COST_HEADINGS: f32 = 100.0;
/// From this many bytes of text and example questions, they do so after a match elsewhere.
const FULL_COST_BYTES: f32 = 6_000.0;
/// Scales the score of an article that has the subject only in its text.
const TEXT_ONLY_FACTOR: f32 = 0.85;
/// The share of the threshold from which a plausible article is offered.
pub(crate) const OFFER_SHARE: f32 = 0.8;
/// The same after a match in one of many titles. Among few, it is about half of this.
const TITLE_OFFER_SHARE: f32 = 0.85;
/// Sizes the writer's table of terms; it is no limit.
const WRITER_BYTES: usize = 4 << 20;
const ALL_FIELD: Field = Field::from_field_id(0);
const TITLE_FIELD: Field = Field::from_field_id(1);
const EXAMPLES_FIELD: Field = Field::from_field_id(2);

pub(crate) struct KeywordIndex {
    /// Each with the positions of its articles in the catalog.
    segments: Vec<(Arc<Segment>, Vec<usize>)>,
    title_words: BTreeSet<String>,
}

/// The index of some articles. Versions share it while these articles are unchanged.
pub(crate) struct Segment {
    pub hashes: Vec<Hash>,
    /// Its documents are the articles in order.
    searcher: Searcher,
    title_words: BTreeSet<String>,
}

pub(crate) struct WeightedTerm {
    pub term: String,
    pub weight: f32,
    idf: f32,
    usage: TermUsage,
}

/// What an article shares with a question.
#[derive(Clone, Copy, Default)]
struct Overlap {
    bm25: f32,
    /// The weight of the terms that it has, and of those among them that are not optional.
    matched_weight: f32,
    required_weight: f32,
    /// The strongest term in each part.
    role_anywhere: TermRole,
    title_role: TermRole,
    examples_role: TermRole,
}

impl Segment {
    /// Indexes each article's text and example questions, and its title twice.
    pub(crate) fn build<'a>(hashes: Vec<Hash>, articles: impl Iterator<Item = &'a Article>) -> Result<Self> {
        let indexing = TextFieldIndexing::default()
            .set_tokenizer("whitespace")
            .set_index_option(IndexRecordOption::WithFreqs);
        let mut schema = Schema::builder();
        for name in ["all", "title", "examples"] {
            schema.add_text_field(name, TextOptions::default().set_indexing_options(indexing.clone()));
        }
        let settings =
            IndexSettings { docstore_compress_dedicated_thread: false, ..IndexSettings::default() };
        let builder = tantivy::Index::builder().schema(schema.build()).settings(settings);
        let mut writer = builder.single_segment_index_writer(RamDirectory::create(), WRITER_BYTES)?;
        let mut title_words = BTreeSet::new();
        for Article { title, text, questions, .. } in articles {
            let subjects =
                words(title).into_iter().filter(|(it, kind)| *kind == Kind::Word && !is_stop_word(it));
            title_words.extend(subjects.map(|(word, _)| word));
            let title = words_and_stems(title);
            let examples = words_and_stems(&questions.join("\n"));
            let mut document = TantivyDocument::new();
            for part in [&title, &title, &words_and_stems(&without_link_targets(text)), &examples] {
                document.add_text(ALL_FIELD, part);
            }
            document.add_text(TITLE_FIELD, title);
            document.add_text(EXAMPLES_FIELD, examples);
            writer.add_document(document)?;
        }
        let reader = writer.finalize()?.reader_builder().reload_policy(ReloadPolicy::Manual).try_into()?;
        Ok(Self { hashes, searcher: reader.searcher(), title_words })
    }
}

/// Sums over all segments, so that a score does not depend on how the articles are divided.
impl Bm25StatisticsProvider for KeywordIndex {
    fn total_num_tokens(&self, field: Field) -> Result<u64> {
        self.segments.iter().map(|(it, _)| it.searcher.total_num_tokens(field)).sum()
    }

    fn total_num_docs(&self) -> Result<u64> {
        Ok(self.segments.iter().map(|(it, _)| it.searcher.num_docs()).sum())
    }

    fn doc_freq(&self, term: &Term) -> Result<u64> {
        self.segments.iter().map(|(it, _)| it.searcher.doc_freq(term)).sum()
    }
}

impl KeywordIndex {
    pub(crate) fn new(segments: Vec<(Arc<Segment>, Vec<usize>)>) -> Self {
        let title_words = segments.iter().flat_map(|(it, _)| &it.title_words).cloned().collect();
        Self { segments, title_words }
    }

    /// The terms of a question. The fewer articles have one, the more it weighs.
    pub(crate) fn weighted_terms(&self, text: &str) -> Result<Vec<WeightedTerm>> {
        let frequency = |term: &str| self.doc_freq(&Term::from_field_text(ALL_FIELD, term));
        let weigh = |(term, usage): (String, TermUsage)| {
            let with = frequency(&term)? as f32;
            let all = self.total_num_docs()?;
            let idf = |all: u64| ((all as f32 - with + 0.5) / (with + 0.5)).ln_1p();
            let limit = if usage.role > TermRole::Filler { f32::MAX } else { STOP_WORD_WEIGHT_MAX };
            let weight = idf(all.max(ARTICLES_MIN)).min(limit) * usage.weight_factor;
            Ok(WeightedTerm { term, weight, idf: idf(all), usage })
        };
        // A term whose lookup fails is kept, so that `weigh` returns the error.
        let is_known = |term: &str| !matches!(frequency(term), Ok(0));
        question::question_terms(text, &self.title_words, is_known).into_iter().map(weigh).collect()
    }

    /// The score of each of these articles, which come with their positions in the index, and the share of the
    /// threshold from which it is offered.
    pub(crate) fn scores(
        &self,
        text: &str,
        weighted: &[WeightedTerm],
        articles: &[(usize, &Article)],
    ) -> Result<Vec<(f32, f32)>> {
        let cost = |size: fn(&Article) -> usize, many: f32| {
            let share = articles.iter().map(|(_, it)| size(it)).sum::<usize>() as f32 / many;
            MISSING_COST_MIN + (1.0 - MISSING_COST_MIN) * share.min(1.0)
        };
        let title_cost = cost(|it| 1 + it.questions.len(), FULL_COST_HEADINGS);
        let text_cost =
            cost(|it| it.questions.iter().chain([&it.text]).map(String::len).sum(), FULL_COST_BYTES)
                .max(title_cost);
        let required: f32 = weighted.iter().filter(|it| !it.usage.is_optional).map(|it| it.weight).sum();
        let overlaps = self.overlaps(weighted)?;
        let asked = words_and_stems(text);
        let is_listed =
            |it: &Article| it.questions.iter().chain([&it.title]).any(|own| words_and_stems(own) == asked);
        let score = |&(position, article): &(usize, &Article)| {
            let own = overlaps[position];
            let missing = required - own.required_weight;
            let heading = own.title_role.max(own.examples_role);
            let share = |missing: f32| own.bm25 / BM25_SATURATION / (own.matched_weight + missing);
            let scale = if heading > TermRole::Filler { 1.0 } else { TEXT_ONLY_FACTOR };
            let score = match own.role_anywhere {
                TermRole::Subject if own.title_role == TermRole::Subject => share(missing * title_cost),
                TermRole::Subject => scale * share(missing * text_cost),
                TermRole::Fragment => scale * share(missing),
                _ if own.matched_weight > 0.0 && missing <= 0.0 && is_listed(article) => share(0.0),
                TermRole::Filler if heading == TermRole::Filler => share(missing + SUBJECT_WEIGHT),
                TermRole::Filler | TermRole::Stop => 0.0,
            };
            let offer_share = match (own.title_role, own.role_anywhere) {
                (TermRole::Subject, _) => TITLE_OFFER_SHARE * title_cost.sqrt(),
                (_, TermRole::Subject) if text_cost < 1.0 => OFFER_SHARE,
                (TermRole::Fragment, TermRole::Fragment) | (TermRole::Filler, TermRole::Filler) => {
                    OFFER_SHARE
                }
                _ => 1.0,
            };
            (score, offer_share)
        };
        Ok(articles.iter().map(score).collect())
    }

    fn overlaps(&self, weighted: &[WeightedTerm]) -> Result<Vec<Overlap>> {
        let mut all = vec![Overlap::default(); self.total_num_docs()? as usize];
        for &WeightedTerm { ref term, weight, idf, usage: TermUsage { role, is_optional, .. } } in weighted {
            self.for_each_match(ALL_FIELD, term, |at, bm25| {
                let own = &mut all[at];
                own.bm25 += bm25 * weight / idf;
                own.matched_weight += weight;
                own.required_weight += if is_optional { 0.0 } else { weight };
                own.role_anywhere = own.role_anywhere.max(role);
            })?;
            self.for_each_match(TITLE_FIELD, term, |at, _| {
                all[at].title_role = all[at].title_role.max(role)
            })?;
            self.for_each_match(EXAMPLES_FIELD, term, |at, _| {
                all[at].examples_role = all[at].examples_role.max(role)
            })?;
        }
        Ok(all)
    }

    /// Visits the position and the BM25 of each article that has the term in this field.
    fn for_each_match(&self, field: Field, term: &str, mut visit: impl FnMut(usize, f32)) -> Result<()> {
        let query = TermQuery::new(Term::from_field_text(field, term), IndexRecordOption::WithFreqs);
        let Some((first, _)) = self.segments.first() else { return Ok(()) };
        let scorer = query.weight(EnableScoring::enabled_from_statistics_provider(self, &first.searcher))?;
        for (segment, positions) in &self.segments {
            for reader in segment.searcher.segment_readers() {
                scorer.for_each(reader, &mut |document, score| visit(positions[document as usize], score))?;
            }
        }
        Ok(())
    }
}
