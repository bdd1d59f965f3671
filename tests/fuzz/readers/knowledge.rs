//! Article files, question files, and what models return for the knowledge base.

use std::sync::{Arc, LazyLock};

use holdfast_domain::session::lookup::KnowledgeLookup;
use holdfast_knowledge::answer::Evidence;
use holdfast_knowledge::catalog::Catalog;
use holdfast_knowledge::import::Importer;
use holdfast_knowledge::index::{Hit, Index, Query, Scope};
use holdfast_knowledge::placeholders::TextWithPlaceholders;
use holdfast_knowledge::vectors::Vector;
use holdfast_knowledge::{Article, eval};

use super::FuzzTarget;

pub const READERS: [(&str, FuzzTarget); 2] = [("articles", files), ("model-replies", replies)];

static HITS: LazyLock<Vec<Hit>> = LazyLock::new(|| {
    let articles = import("returns.md", b"Within 30 days at https://shop.example/returns");
    let catalog = Arc::new(Catalog::default().next_version(articles, |_| false).expect("one article"));
    let query =
        Query { text: "returns", scope: &Scope::default(), latest: &catalog, embedding: None, limit: 1 };
    Index::build(catalog.clone()).and_then(|index| index.search(&query)).expect("a search")
});

fn import(name: &str, bytes: &[u8]) -> Vec<Article> {
    let mut importer = Importer::new(Some("https://help.example"), Vec::new()).expect("a base URL");
    importer.add(name, || Ok(bytes.to_vec()));
    importer.finish(false).map(|(imported, _)| imported.articles).unwrap_or_default()
}

/// A seed is one line, so a tilde stands for a line break.
fn files(bytes: &[u8]) {
    let bytes: Vec<u8> = bytes.iter().map(|byte| if *byte == b'~' { b'\n' } else { *byte }).collect();
    for name in ["a.md", "a.html", "a.csv", "a.json"] {
        let _ = eval::read_questions(name, &bytes).is_ok();
        for article in import(name, &bytes) {
            assert!(!article.embedding_inputs().is_empty(), "an article has no passage");
            assert_eq!(
                import("a.jsonl", article.to_json().as_bytes()),
                [article],
                "an export is read differently"
            );
        }
    }
}

fn replies(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    if let Ok(reply) = Evidence::new(&HITS).check(&text) {
        assert_eq!(reply.sources.len(), 1, "a reply without a source was accepted");
    }
    let protected = TextWithPlaceholders::new(&text, Vec::new());
    assert_eq!(protected.restore(&protected.text).as_deref(), Some(&*text));
    let _ = Vector::from_response(&serde_json::from_slice(bytes).unwrap_or_default(), 1);
    let _ = Vector::from_bytes(bytes);
    if let Some(lookup) = KnowledgeLookup::parse(&text) {
        assert_eq!(KnowledgeLookup::parse(&lookup.to_string()), Some(lookup));
    }
}
