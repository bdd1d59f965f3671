//! Properties of the tokenizer, the index and snippets.

use holdfast_search::{Query, QueryError, excerpts};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use crate::support::{Fixture, document, excerpts_of, german_phone_terms};

/// Few pieces, so that queries often match.
const TEXT_PIECES: &[&str] = &[
    "ab",
    "abc",
    "É",
    "e\u{301}",
    "12",
    "٣",
    "030 23125007",
    "+493023125007",
    "退",
    "款",
    "น้ำ",
    "ｶﾞ",
    "™",
    " ",
    " ",
    " ",
    "-",
    "\"",
    "*",
    "\u{200d}",
];

fn text(pieces: usize) -> impl Strategy<Value = String> {
    vec(select(TEXT_PIECES), 1..=pieces).prop_map(|pieces| pieces.concat())
}

fn any_text() -> impl Strategy<Value = String> {
    vec(prop_oneof![any::<char>().prop_map(String::from), "\\PC", text(3)], 0..120).prop_map(|it| it.concat())
}

fn config(cases: u32) -> ProptestConfig {
    ProptestConfig {
        cases,
        rng_seed: RngSeed::Fixed(47),
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

proptest! {
    #![proptest_config(config(4))]

    /// The two share the tokenizer, but match in different ways.
    #[test]
    fn the_index_and_the_snippets_agree(texts in vec(vec(text(12), 1..4), 40), queries in vec(text(4), 60)) {
        let fixture = Fixture::with(texts.iter().enumerate().map(|(number, text)| document(number, text)));
        for typed in queries.iter().filter(|typed| Query::parse(typed, &german_phone_terms).is_ok()) {
            let expected: Vec<_> = (0..texts.len()).filter(|it| excerpts_of(typed, &texts[*it]).is_some()).collect();
            prop_assert_eq!(fixture.find(typed), expected, "{}", typed);
        }
    }
}

proptest! {
    #![proptest_config(config(200))]

    #[test]
    fn any_text_finds_itself_and_snippets_quote_it(text in any_text()) {
        let query = match Query::parse(&text, &german_phone_terms) {
            Err(QueryError::Empty | QueryError::ShortPrefix | QueryError::TooManyTerms) => return Ok(()),
            other => other.unwrap(),
        };
        for snippet in excerpts(&query, [(0, text.as_str())], &german_phone_terms).unwrap().snippets {
            prop_assert!(snippet.parts.iter().any(|part| part.is_match));
            let shown: String = snippet.parts.into_iter().map(|part| part.text).collect();
            prop_assert!(text.contains(shown.trim_matches('…')), "{}", shown);
        }
    }

    /// A soft hyphen changes no token, but leaves the ASCII path.
    #[test]
    fn ascii_is_tokenized_like_other_text(text in "[a-zA-Z0-9][ !#-~]{0,40}") {
        let hyphenated: String = text.chars().flat_map(|c| [c, '\u{ad}']).collect();
        let phrase = |text: &str| Query::parse(&format!("\"{text}\""), &|_| Vec::new());
        prop_assert_eq!(phrase(&text), phrase(&hyphenated));
    }
}
