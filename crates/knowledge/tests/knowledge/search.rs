//! Ranking, scope, passages and the stored forms.

use std::sync::Arc;

use holdfast_knowledge::Article;
use holdfast_knowledge::catalog::{Catalog, LimitError, Manifest};
use holdfast_knowledge::eval::{Report, Trial, read_questions};
use holdfast_knowledge::index::{Hit, Index, Query, Scope};
use holdfast_knowledge::vectors::{Vector, embedding_inputs};
use proptest::prelude::*;
use serde_json::json;

use crate::{catalog, find};

fn ids(hits: &[Hit]) -> String {
    hits.iter().map(|hit| hit.article().id.as_str()).collect::<Vec<_>>().join(" ")
}

#[test]
fn the_scope_applies_before_the_limit_and_a_stale_index_hides_what_is_gone() {
    let articles = json!([
        {"id": "a", "title": "Login", "text": "Login", "internal": true},
        {"id": "b", "title": "Login", "text": "Login", "units": ["south"]},
        {"id": "de", "title": "Login", "text": "Login", "language": "de-DE"},
        {"id": "zh", "title": "如何申请退款", "text": "Login 之后提交申请", "language": "zh"},
    ]);
    let all = catalog(&articles.to_string());
    let scope =
        |language: &str| Scope { unit: Some("north".into()), language: language.into(), ..Scope::default() };
    for (language, text, expected) in [
        ("de_AT", "login", "de"),
        ("fr", "-LOGIN:* AND (\"", "de zh"),
        ("", "我想退款", "zh"),
        ("", "?!", ""),
    ] {
        assert_eq!(ids(&find(&all, &scope(language), text)), expected, "{text}");
    }
    let hidden = Article { internal: true, ..all.get("de").unwrap().clone() };
    let latest = all.next_version(vec![hidden], |article| article.id == "zh").unwrap();
    let query = Query { text: "login", scope: &scope(""), latest: &latest, embedding: None, limit: 3 };
    assert_eq!(ids(&Index::build(all).unwrap().search(&query).unwrap()), "");
    assert_eq!(ids(&find(&Catalog::default().into(), &scope(""), "login")), "");
}

#[test]
fn an_index_that_reuses_an_earlier_one_ranks_like_a_new_one() {
    let article = |id: usize, text: &str| Article {
        id: id.to_string(),
        title: "Help".into(),
        text: text.into(),
        ..Article::default()
    };
    let fresh = |articles| Arc::new(Catalog::default().next_version(articles, |_| false).unwrap());
    let old = fresh((10..70).map(|id| article(id, &"parcel ".repeat(id))).collect());
    let _earlier = Index::build(old.clone()).unwrap();
    let changed = vec![article(1, "voucher"), article(60, "voucher for a parcel")];
    let next = Arc::new(old.next_version(changed, |it| it.id == "69").unwrap());
    let rebuilt = fresh(next.articles().cloned().collect());
    let rank = |all: &Arc<Catalog>, text: &str| {
        let hits = find(all, &Scope::default(), text);
        (ids(&hits), hits.iter().map(|hit| hit.score).collect::<Vec<_>>())
    };
    assert_eq!(rank(&next, "voucher").0, "1 60");
    for text in ["voucher", "parcel"] {
        assert_eq!(rank(&next, text), rank(&rebuilt, text), "{text}");
    }
}

#[test]
fn a_few_articles_are_found_by_their_subject_in_any_form() {
    let articles = json!([
        {"id": "returns", "title": "Returns and refunds", "text": "You can return any item within 30 days."},
        {"id": "password", "title": "How do I reset my password?", "text": "Choose Forgot password."},
        {"id": "de", "title": "Bestellungen stornieren", "text": "Das geht bis zum Versand."},
        {"id": "us", "title": "Company", "text": "A family shop.", "questions": ["Who are you?"]},
    ]);
    let all = catalog(&articles.to_string());
    for (text, expected) in [
        ("How do I return an item?", "returns"),
        ("Wie kann ich meine Bestellung stornieren?", "de"),
        ("who are you", "us"),
        ("How do I fly?", ""),
        ("How do I?", ""),
    ] {
        let hits = find(&all, &Scope::default(), text);
        assert!(ids(&hits) == expected && hits.iter().all(|hit| hit.percent() >= 25), "{text}: {hits:?}");
    }
    assert_eq!(ids(&find(&all, &Scope::default(), "refunded")), "returns");
}

#[test]
fn a_long_article_is_sent_as_its_best_passage_and_link() {
    let text = format!("{}\n\n## Abroad\nCustoms may apply.", "We ship daily. ".repeat(130));
    let all =
        catalog(&json!({"title": "Shipping", "text": text, "url": "https://a.example/(s)"}).to_string());
    let hit = find(&all, &Scope::default(), "customs").remove(0);
    let expected = "## Abroad\nCustoms may apply.\n\n[Shipping](https://a.example/%28s%29)";
    assert_eq!(hit.article().excerpt(hit.best_passage()), expected);
}

#[test]
fn the_demo_answers_its_questions_and_the_report_names_each_miss() {
    let all = catalog(include_str!("../../../../config/demo-articles.jsonl"));
    let file = "question,articles,phrases\nHow do I return an item?,returns,30 days\nforgot password,password,2 hours\n\
                What does shipping cost?,shipping\nTell me a joke about zebras,\nzebra,returns\n";
    let trials = read_questions("q.csv", file.as_bytes()).unwrap().0.into_iter().map(|question| Trial {
        hits: find(&all, &Scope::default(), &question.question),
        question,
        generated: None,
    });
    let report = Report::new("keywords", 25, &trials.collect::<Vec<_>>());
    let causes: Vec<_> = report.misses.iter().map(|miss| miss.cause.as_str()).collect();
    assert_eq!(causes, ["a phrase is missing", "not in the top three"], "{report}");
    assert_eq!((report.top3.percent, report.active.declined.percent), (Some(75.0), Some(100.0)));
}

#[test]
fn a_version_is_bounded() {
    let article =
        |id: usize| Article { id: id.to_string(), questions: vec![String::new(); 200], ..Article::default() };
    let error = Catalog::default().next_version((0..101).map(article).collect(), |_| false).unwrap_err();
    assert_eq!(error, LimitError::TooManyPassages(20_200));
}

#[test]
fn the_stored_forms_match_the_golden_file() {
    let golden: Vec<_> = include_str!("../../../../tests/golden/knowledge_v1.txt").lines().collect();
    let all = catalog(golden[0]);
    let entry = all.entries().next().unwrap();
    let written = [
        entry.article.to_json(),
        serde_json::to_string(&Manifest { time: 1, author: "key:ci".into(), articles: vec![entry.hash] })
            .unwrap(),
        format!("{} {:02x?}", embedding_inputs(&all)[0].hash, Vector::new(&[0.0, 2.0]).unwrap().to_bytes()),
    ];
    assert_eq!(written, golden[..3]);
}

proptest! {
    #[test]
    fn passages_are_short_and_lose_nothing(text in "([a字]{1,300}(\n\n|\n# |\\. |。| )){1,8}") {
        let article = Article { text, ..Article::default() };
        let (passages, words) = (article.passages(), |text: &str| text.split_whitespace().collect::<String>());
        prop_assert!(passages.iter().all(|passage| (1..=800).contains(&passage.len())));
        prop_assert_eq!(words(&passages.concat()), words(&article.text));
    }
}
