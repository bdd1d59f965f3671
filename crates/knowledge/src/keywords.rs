//! Scores articles by keywords: BM25, as a share of the highest score that the question's terms allow.

use std::collections::BTreeSet;

use holdfast_text::tokens::Kind;
use tantivy::directory::RamDirectory;
use tantivy::query::{EnableScoring, Query as _, TermQuery};
use tantivy::schema::{Field, IndexRecordOption, Schema, TextFieldIndexing, TextOptions};
use tantivy::{IndexSettings, ReloadPolicy, Result, Searcher, TantivyDocument, Term};

use crate::Article;
use crate::passages::without_link_targets;
use crate::question::{self, Role, Usage};
use crate::terms::{is_stop_word, terms, words};

/// BM25's `k1 + 1`: what a word can contribute, as a multiple of its idf.
pub(crate) const SATURATION: f32 = 2.2;
/// The highest weight of a stop word. Among a few short articles, "how" is as rare as "refund".
const STOP_WORD_WEIGHT: f32 = 0.5;
/// The weight of a typical subject and its stem, which an article that matches only filler lacks.
const SUBJECT_WEIGHT: f32 = 5.0;
/// Weights assume at least this many articles. A word is not common because one of two articles has it.
const ARTICLES_MIN: u64 = 20;
/// The share of its weight that a missing term costs in the smallest collection. There, most words of any
/// sentence are missing, and a match is rarely a coincidence.
const MISSING_COST_MIN: f32 = 0.2;
/// From this many titles and example questions, missing terms cost in full after a match in a title.
const MANY_HEADINGS: f32 = 100.0;
/// From this many bytes of text and example questions, they do so after a match elsewhere.
const MANY_BYTES: f32 = 6_000.0;
/// Scales the score of an article that has the subject only in its text.
const TEXT_ONLY: f32 = 0.85;
/// The share of the threshold from which a plausible article is offered.
pub(crate) const NEAR: f32 = 0.8;
/// The same after a match in one of many titles. Among few, it is about half of this.
const NEAR_TITLE: f32 = 0.85;
/// Sizes the writer's table of terms; it is no limit.
const WRITER_BYTES: usize = 4 << 20;
const ALL: Field = Field::from_field_id(0);
const TITLE: Field = Field::from_field_id(1);
const EXAMPLES: Field = Field::from_field_id(2);

/// An inverted index of articles.
pub(crate) struct Keywords {
    /// One segment, whose documents are the articles in order.
    searcher: Searcher,
    title_words: BTreeSet<String>,
}

/// A term of a question.
pub(crate) struct Weighted {
    pub term: String,
    pub weight: f32,
    idf: f32,
    usage: Usage,
}

/// What an article shares with a question.
#[derive(Clone, Copy, Default)]
struct Overlap {
    bm25: f32,
    /// The weight of the terms that it has, and of those among them that are not optional.
    matched: f32,
    required: f32,
    /// The strongest term in each part.
    anywhere: Role,
    title: Role,
    examples: Role,
}

impl Keywords {
    /// Indexes each article's text and example questions, and its title twice.
    pub(crate) fn build<'a>(articles: impl Iterator<Item = &'a Article>) -> Result<Self> {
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
            let title = terms(title);
            let examples = terms(&questions.join("\n"));
            let mut document = TantivyDocument::new();
            for part in [&title, &title, &terms(&without_link_targets(text)), &examples] {
                document.add_text(ALL, part);
            }
            document.add_text(TITLE, title);
            document.add_text(EXAMPLES, examples);
            writer.add_document(document)?;
        }
        let reader = writer.finalize()?.reader_builder().reload_policy(ReloadPolicy::Manual).try_into()?;
        Ok(Self { searcher: reader.searcher(), title_words })
    }

    /// The terms of a question. The fewer articles have one, the more it weighs.
    pub(crate) fn weigh(&self, text: &str) -> Result<Vec<Weighted>> {
        let frequency = |term: &str| self.searcher.doc_freq(&Term::from_field_text(ALL, term));
        let weigh = |(term, usage): (String, Usage)| {
            let with = frequency(&term)? as f32;
            let all = self.searcher.num_docs();
            let idf = |all: u64| ((all as f32 - with + 0.5) / (with + 0.5)).ln_1p();
            let limit = if usage.role > Role::Filler { f32::MAX } else { STOP_WORD_WEIGHT };
            let weight = idf(all.max(ARTICLES_MIN)).min(limit) * usage.emphasis;
            Ok(Weighted { term, weight, idf: idf(all), usage })
        };
        // A term whose lookup fails is kept, so that `weigh` returns the error.
        let is_known = |term: &str| !matches!(frequency(term), Ok(0));
        question::read(text, &self.title_words, is_known).into_iter().map(weigh).collect()
    }

    /// The score of each of these articles, which come with their positions in the index, and the share of the
    /// threshold from which it is offered.
    pub(crate) fn scores(
        &self,
        text: &str,
        weighted: &[Weighted],
        articles: &[(usize, &Article)],
    ) -> Result<Vec<(f32, f32)>> {
        let cost = |size: fn(&Article) -> usize, many: f32| {
            let share = articles.iter().map(|(_, it)| size(it)).sum::<usize>() as f32 / many;
            MISSING_COST_MIN + (1.0 - MISSING_COST_MIN) * share.min(1.0)
        };
        let title_cost = cost(|it| 1 + it.questions.len(), MANY_HEADINGS);
        let text_cost = cost(|it| it.questions.iter().chain([&it.text]).map(String::len).sum(), MANY_BYTES)
            .max(title_cost);
        let required: f32 = weighted.iter().filter(|it| !it.usage.is_optional).map(|it| it.weight).sum();
        let overlaps = self.overlaps(weighted)?;
        let asked = terms(text);
        let is_listed = |it: &Article| it.questions.iter().chain([&it.title]).any(|own| terms(own) == asked);
        let score = |&(position, article): &(usize, &Article)| {
            let own = overlaps[position];
            let missing = required - own.required;
            let heading = own.title.max(own.examples);
            let share = |missing: f32| own.bm25 / SATURATION / (own.matched + missing);
            let scale = if heading > Role::Filler { 1.0 } else { TEXT_ONLY };
            let score = match own.anywhere {
                Role::Subject if own.title == Role::Subject => share(missing * title_cost),
                Role::Subject => scale * share(missing * text_cost),
                Role::Fragment => scale * share(missing),
                _ if own.matched > 0.0 && missing <= 0.0 && is_listed(article) => share(0.0),
                Role::Filler if heading == Role::Filler => share(missing + SUBJECT_WEIGHT),
                Role::Filler | Role::Stop => 0.0,
            };
            let near = match (own.title, own.anywhere) {
                (Role::Subject, _) => NEAR_TITLE * title_cost.sqrt(),
                (_, Role::Subject) if text_cost < 1.0 => NEAR,
                (Role::Fragment, Role::Fragment) | (Role::Filler, Role::Filler) => NEAR,
                _ => 1.0,
            };
            (score, near)
        };
        Ok(articles.iter().map(score).collect())
    }

    fn overlaps(&self, weighted: &[Weighted]) -> Result<Vec<Overlap>> {
        let mut all = vec![Overlap::default(); self.searcher.num_docs() as usize];
        for &Weighted { ref term, weight, idf, usage: Usage { role, is_optional, .. } } in weighted {
            self.for_each(ALL, term, |at, bm25| {
                let own = &mut all[at];
                own.bm25 += bm25 * weight / idf;
                own.matched += weight;
                own.required += if is_optional { 0.0 } else { weight };
                own.anywhere = own.anywhere.max(role);
            })?;
            self.for_each(TITLE, term, |at, _| all[at].title = all[at].title.max(role))?;
            self.for_each(EXAMPLES, term, |at, _| all[at].examples = all[at].examples.max(role))?;
        }
        Ok(all)
    }

    /// Visits the position and the BM25 of each article that has the term in this field.
    fn for_each(&self, field: Field, term: &str, mut visit: impl FnMut(usize, f32)) -> Result<()> {
        let query = TermQuery::new(Term::from_field_text(field, term), IndexRecordOption::WithFreqs);
        let scorer = query.weight(EnableScoring::enabled_from_searcher(&self.searcher))?;
        let mut segments = self.searcher.segment_readers().iter();
        segments
            .try_for_each(|it| scorer.for_each(it, &mut |document, score| visit(document as usize, score)))
    }
}
