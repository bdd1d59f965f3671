//! Tests of the pure parts of the knowledge base.

mod answers;
mod import;
mod search;

use std::sync::Arc;

use holdfast_knowledge::catalog::Catalog;
use holdfast_knowledge::import::{Imported, Importer};
use holdfast_knowledge::index::{Hit, Index, Query, Scope};

fn read(files: &[(&str, &[u8])]) -> Imported {
    let mut importer = Importer::new(Some("https://help.example/docs"), Vec::new()).expect("a base URL");
    files.iter().for_each(|(path, bytes)| importer.add(path, || Ok(bytes.to_vec())));
    importer.finish(false).expect("some articles")
}

fn catalog(json: &str) -> Arc<Catalog> {
    let articles = read(&[("articles.json", json.as_bytes())]).articles;
    Arc::new(Catalog::default().with(articles, |_| false).expect("few articles"))
}

fn find(catalog: &Arc<Catalog>, scope: &Scope, text: &str) -> Vec<Hit> {
    let index = Index::build(catalog.clone()).expect("an index");
    index.search(&Query { text, scope, latest: catalog, embedding: None, limit: 3 }).expect("a search")
}
