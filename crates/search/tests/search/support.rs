//! An index in a temporary directory, and short forms of documents and requests.

use holdfast_search::{Document, Excerpts, Id, Page, Query, Request, Writer, excerpts};
use tempfile::TempDir;

pub const OWNER: &str = "one cluster";

pub fn german_phone_terms(typed: &str) -> Vec<String> {
    let national = typed.trim_start_matches("+49").trim_start_matches('0');
    vec![national.to_owned(), format!("49{national}")]
}

pub fn id(number: usize) -> Id {
    (number as u128).to_be_bytes()
}

pub fn numbers(page: &Page) -> Vec<usize> {
    page.hits.iter().map(|hit| u128::from_be_bytes(hit.id) as usize).collect()
}

pub fn document(number: usize, passages: &[impl AsRef<str>]) -> Document {
    let text = passages.iter().map(|passage| passage.as_ref().to_owned()).collect();
    Document { id: id(number), text, ..Document::default() }
}

pub fn request(typed: &str) -> Request {
    Request {
        query: Some(Query::parse(typed, &german_phone_terms).unwrap()),
        limit: 1_000,
        ..Request::default()
    }
}

pub fn excerpts_of(typed: &str, passages: &[impl AsRef<str>]) -> Option<Excerpts> {
    excerpts(
        &Query::parse(typed, &german_phone_terms).unwrap(),
        (0..).zip(passages.iter().map(AsRef::as_ref)),
        &german_phone_terms,
    )
}

pub struct Fixture {
    pub writer: Writer,
    pub directory: TempDir,
}

impl Fixture {
    pub fn with(documents: impl IntoIterator<Item = Document>) -> Self {
        let directory = tempfile::tempdir().unwrap();
        let mut fixture =
            Self { writer: Writer::open(directory.path(), OWNER, None).unwrap().writer, directory };
        fixture.add(documents);
        fixture
    }

    pub fn add(&mut self, documents: impl IntoIterator<Item = Document>) {
        for document in documents {
            self.writer.put(&document, &german_phone_terms).unwrap();
        }
        self.writer.commit("position").unwrap();
    }

    pub fn search(&self, request: &Request) -> Page {
        self.writer.index().search(request).unwrap()
    }

    pub fn find(&self, typed: &str) -> Vec<usize> {
        numbers(&self.search(&request(typed)))
    }
}
