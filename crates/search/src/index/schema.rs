//! The fields of the index, and the encoding of documents and terms.

use holdfast_text::tokens::Tokens;
use tantivy::TantivyDocument;
use tantivy::schema::{BytesOptions, FAST, Field, IndexRecordOption, Schema, TextFieldIndexing, TextOptions};
use tantivy::tokenizer::{Token, TokenStream, Tokenizer};
use xxhash_rust::xxh3::xxh3_128;

use crate::Id;
use crate::phone::{self, PhoneTerms};

/// Raise it with any change to the fields, the terms or the tokenizer. Each node then rebuilds its index.
pub(crate) const SCHEMA_VERSION: u32 = 1;

pub(crate) const TOKENIZER: &str = "holdfast";

// Fields are numbered in the order in which `schema` adds them.
const TEXT: Field = Field::from_field_id(0);
const RESTRICTED_TEXT: Field = Field::from_field_id(1);
/// All exact terms. The first byte tells ids, keys and phone numbers apart.
pub(crate) const EXACT_FIELD: Field = Field::from_field_id(2);
pub(crate) const TIME: Column = Column { name: "time", field: Field::from_field_id(3) };
pub(crate) const VERSION: Column = Column { name: "version", field: Field::from_field_id(4) };
pub(crate) const ID_HIGH: Column = Column { name: "id_high", field: Field::from_field_id(5) };
pub(crate) const ID_LOW: Column = Column { name: "id_low", field: Field::from_field_id(6) };

pub(crate) const OPEN_FIELDS: TextFields = TextFields { field: TEXT, phone_tag: b'p' };
pub(crate) const RESTRICTED_FIELDS: TextFields = TextFields { field: RESTRICTED_TEXT, phone_tag: b'r' };

const UNHASHED_VALUE_BYTES_MAX: usize = 64;

/// A number that is stored for each document.
pub(crate) struct Column {
    pub name: &'static str,
    pub field: Field,
}

/// Where the terms of open or of restricted text are kept.
#[derive(Clone, Copy)]
pub(crate) struct TextFields {
    pub field: Field,
    phone_tag: u8,
}

/// The unit of indexing and of search results.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Document {
    pub id: Id,
    /// Orders the results.
    pub time: u64,
    /// Lets the caller recognize a document that is up to date.
    pub version: u64,
    /// Passages of text. A phrase matches only within one passage.
    pub text: Vec<String>,
    /// Passages that only a restricted request searches.
    pub restricted_text: Vec<String>,
    /// Names and values for filters. A name may occur several times.
    pub keys: Vec<(String, String)>,
}

pub(crate) fn schema() -> Schema {
    let indexing = TextFieldIndexing::default()
        .set_tokenizer(TOKENIZER)
        .set_fieldnorms(false)
        .set_index_option(IndexRecordOption::WithFreqsAndPositions);
    let text = TextOptions::default().set_indexing_options(indexing);
    let mut schema = Schema::builder();
    schema.add_text_field("text", text.clone());
    schema.add_text_field("restricted_text", text);
    schema.add_bytes_field("exact", BytesOptions::default().set_indexed());
    for column in [TIME, VERSION, ID_HIGH, ID_LOW] {
        schema.add_u64_field(column.name, FAST);
    }
    schema.build()
}

pub(crate) fn id_term(id: &Id) -> Vec<u8> {
    [b"i", &id[..]].concat()
}

/// The bytes FE and FF do not occur in UTF-8, so different keys never share a term.
pub(crate) fn key_term(name: &str, value: &str) -> Vec<u8> {
    if value.len() <= UNHASHED_VALUE_BYTES_MAX {
        [b"k", name.as_bytes(), b"\xff", value.as_bytes()].concat()
    } else {
        [b"k", name.as_bytes(), b"\xfe", &xxh3_128(value.as_bytes()).to_be_bytes()].concat()
    }
}

impl TextFields {
    pub(crate) fn phone_term(self, term: &str) -> Vec<u8> {
        [&[self.phone_tag], term.as_bytes()].concat()
    }
}

impl Document {
    /// The approximate size of its content.
    #[must_use]
    pub fn approx_bytes(&self) -> usize {
        let text = self.text.iter().chain(&self.restricted_text).map(String::len);
        text.chain(self.keys.iter().map(|(name, value)| name.len() + value.len())).sum()
    }

    pub(super) fn encode(&self, phones: PhoneTerms<'_>) -> TantivyDocument {
        let mut encoded = TantivyDocument::new();
        for (scope, passages) in [(OPEN_FIELDS, &self.text), (RESTRICTED_FIELDS, &self.restricted_text)] {
            // Tantivy leaves one position empty between the values of a field, which ends a phrase.
            for passage in passages {
                encoded.add_text(scope.field, passage);
            }
            let numbers = passages.iter().flat_map(|passage| phone::find_numbers(passage, phones));
            for term in numbers.flat_map(|number| number.terms) {
                encoded.add_bytes(EXACT_FIELD, &scope.phone_term(&term));
            }
        }
        encoded.add_bytes(EXACT_FIELD, &id_term(&self.id));
        for (name, value) in &self.keys {
            encoded.add_bytes(EXACT_FIELD, &key_term(name, value));
        }
        let id = u128::from_be_bytes(self.id);
        encoded.add_u64(TIME.field, self.time);
        encoded.add_u64(VERSION.field, self.version);
        encoded.add_u64(ID_HIGH.field, (id >> 64) as u64);
        encoded.add_u64(ID_LOW.field, id as u64);
        encoded
    }
}

/// Our tokenizer in the form that tantivy calls.
#[derive(Clone, Default)]
pub struct Analyzer {
    tokens: Tokens,
    current: Token,
}

/// The tokens of one passage.
pub struct PassageTokens<'a> {
    analyzer: &'a mut Analyzer,
    next: usize,
}

impl Tokenizer for Analyzer {
    type TokenStream<'a> = PassageTokens<'a>;

    fn token_stream<'a>(&'a mut self, text: &'a str) -> PassageTokens<'a> {
        self.tokens.retokenize(text);
        PassageTokens { analyzer: self, next: 0 }
    }
}

impl TokenStream for PassageTokens<'_> {
    fn advance(&mut self) -> bool {
        let Analyzer { tokens, current } = &mut *self.analyzer;
        let Some(token) = tokens.list().get(self.next) else { return false };
        self.next += 1;
        current.position = token.position as usize;
        current.text.clear();
        current.text.push_str(tokens.text(token));
        true
    }

    fn token(&self) -> &Token {
        &self.analyzer.current
    }

    fn token_mut(&mut self) -> &mut Token {
        &mut self.analyzer.current
    }
}
