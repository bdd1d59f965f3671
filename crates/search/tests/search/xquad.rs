//! `HOLDFAST_XQUAD` may name a JSON Lines file of paragraphs, each with `language`, `text` and `phrases` from it.

use std::collections::BTreeMap;

use holdfast_search::{Query, Request};
use serde::Deserialize;

use crate::support::{Fixture, document, excerpts_of, german_phone_terms, numbers};

#[derive(Deserialize)]
struct Paragraph {
    language: String,
    text: String,
    phrases: Vec<String>,
}

#[test]
fn quoted_phrases_find_their_paragraphs() {
    let Some(path) = std::env::var_os("HOLDFAST_XQUAD") else {
        eprintln!("SKIPPED: the XQuAD phrases, because HOLDFAST_XQUAD is not set");
        return;
    };
    let lines = std::fs::read_to_string(path).unwrap();
    let paragraphs: Vec<Paragraph> = lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let fixture =
        Fixture::with(paragraphs.iter().enumerate().map(|(number, it)| document(number, &[&it.text])));
    let mut languages: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
    for (number, paragraph) in paragraphs.iter().enumerate() {
        for phrase in &paragraph.phrases {
            let typed = format!("\"{phrase}\"");
            let is_found = Query::parse(&typed, &german_phone_terms).is_ok_and(|query| {
                let request = Request { query: Some(query), limit: 1_000, ..Request::default() };
                numbers(&fixture.search(&request)).contains(&number)
                    && excerpts_of(&typed, &[&paragraph.text]).is_some()
            });
            if !is_found {
                println!("not found in {}: {typed}", paragraph.language);
            }
            let (found, all) = languages.entry(&paragraph.language).or_default();
            (*found, *all) = (*found + usize::from(is_found), *all + 1);
        }
    }
    println!("found and total phrases by language: {languages:?}");
    assert!(!languages.is_empty() && languages.values().all(|(found, all)| found * 100 >= all * 98));
}
