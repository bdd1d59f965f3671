//! Tests of the pure parts of the knowledge base.

mod answers;
mod audience;
mod html;
mod import;
mod markup;
mod search;
mod sentences;

use std::sync::Arc;

use holdfast_knowledge::Article;
use holdfast_knowledge::catalog::Catalog;
use holdfast_knowledge::import::{Imported, Importer};
use holdfast_knowledge::index::{Hit, Index, Query, Scope};

fn importer(files: &[(&str, &[u8])]) -> Importer {
    let mut importer = Importer::new(Some("https://help.example/docs"), Vec::new()).expect("a base URL");
    files.iter().for_each(|(path, bytes)| importer.add(path, || Ok(bytes.to_vec())));
    importer
}

/// The article of a file, and its warnings.
fn import_one(path: &str, text: &str) -> (Article, String) {
    let (mut all, warnings) = importer(&[(path, text.as_bytes())]).finish(false).expect(text);
    (all.articles.remove(0), warnings.iter().map(ToString::to_string).collect())
}

fn read(files: &[(&str, &[u8])]) -> Imported {
    importer(files).finish(false).expect("some articles").0
}

fn catalog(json: &str) -> Arc<Catalog> {
    let articles = read(&[("articles.json", json.as_bytes())]).articles;
    Arc::new(Catalog::default().next_version(articles, |_| false).expect("few articles"))
}

fn find(catalog: &Arc<Catalog>, scope: &Scope, text: &str) -> Vec<Hit> {
    let index = Index::build(catalog.clone()).expect("an index");
    index.search(&Query { text, scope, latest: catalog, embedding: None, limit: 3 }).expect("a search")
}
