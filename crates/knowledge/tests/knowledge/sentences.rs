//! Whole sentences on small collections: which titles the bot offers.

use std::sync::Arc;

use holdfast_knowledge::Article;
use holdfast_knowledge::catalog::Catalog;
use holdfast_knowledge::eval::{Question, Report, Trial};
use holdfast_knowledge::index::{Hit, Index, Query, Scope, offered};

const THRESHOLD: u32 = 25;

fn article(title: &str, text: &str) -> Article {
    Article { id: title.into(), title: title.into(), text: text.into(), ..Article::default() }
}

fn search_over(articles: impl IntoIterator<Item = Article>) -> impl Fn(&str) -> Vec<Hit> {
    let all = Arc::new(
        Catalog::default().next_version(articles.into_iter().collect(), |_| false).expect("few articles"),
    );
    let index = Index::build(all.clone()).expect("an index");
    move |text: &str| {
        let query = Query { text, scope: &Scope::default(), latest: &all, embedding: None, limit: 3 };
        index.search(&query).expect("a search")
    }
}

#[test]
fn a_sentence_finds_its_subject_and_filler_finds_nothing() {
    for (title, related, unrelated) in [
        ("Shipping times", "Do you ship to my aunt in Austria?", "What time is it in Tokyo?"),
        ("Payment", "I would like to pay for order 7781-B", "What is 30 times 50?"),
        ("Warranty", "Is there a warrnaty on tents?", "Write to warranty@example.org"),
        ("Error E42", "My dryer shows E42", "48213"),
        ("Hat sizes", "Do you have this hat in red?", "Wer hat das erfunden?"),
        ("Lieferadresse ändern", "Ich habe eine neue Adresse", "Wie geht es dir?"),
        ("Frais de livraison", "Est-ce que vous livrez en Belgique ?", "Qui est le roi de Suède ?"),
        ("Cum schimb parola?", "Am uitat parola contului", "Cum este vremea afară?"),
        ("Как оформить возврат", "Какие условия возврата куртки?", "Как приготовить борщ?"),
        ("تكلفة الشحن", "هل يوجد شحن إلى جدة؟", "ما هي عاصمة فرنسا؟"),
        ("如何换货", "上周买的外套太小了，想换货，订单号88213", "如何做红烧肉？"),
        ("パスワードについて", "パスワードを忘れてしまいました", "パスタについて教えてください"),
    ] {
        let find = search_over([article(title, "30"), article("Vouchers", "50")]);
        for (text, expected) in [(related, Some(title)), (unrelated, None)] {
            let hits = find(text);
            let first = offered(&hits, THRESHOLD).first().map(|hit| hit.article().title.as_str());
            assert_eq!(first, expected, "{text}: {hits:?}");
        }
    }
}

#[test]
fn a_reference_does_not_change_the_score() {
    let find =
        search_over([article("Refunds", "Within 30 days."), article("Tracking an order", "By email.")]);
    let score = |more: &str| find(&format!("Refund my tent {more}"))[0].percent();
    for reference in ["#48213", "order number AB-30-9917", "٤٨٢١٣", "mia@example.org", "https://a.example/b"]
    {
        assert_eq!(score(reference), score(""), "{reference}");
    }
}

#[test]
fn most_questions_on_small_collections_are_handled_as_labelled() {
    let mut trials = Vec::new();
    for block in include_str!("sentences.txt").split("\n# ").skip(1) {
        let (covered, unrelated) = block.trim().split_once("\n! ").unwrap();
        let rows: Vec<Vec<_>> = covered.lines().skip(1).map(|line| line.split(" | ").collect()).collect();
        let find = search_over(rows.iter().map(|row| article(row[0], row[1])));
        let labelled =
            rows.iter().flat_map(|row| row[2..].iter().map(|text| (*text, vec![row[0].to_owned()])));
        for (text, articles) in labelled.chain(unrelated.split(" | ").map(|text| (text, Vec::new()))) {
            let question = Question { question: text.into(), articles, ..Question::default() };
            trials.push(Trial { hits: find(text), question, generated: None });
        }
    }
    let report = Report::new("keywords", THRESHOLD, &trials);
    println!("{report}");
    assert!([report.active.offered, report.active.declined].iter().all(|it| it.percent >= Some(85.0)));
}
