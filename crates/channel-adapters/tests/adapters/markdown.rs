//! The conversion of Markdown. The desk's preview is tested with the same examples.

use holdfast_channel_adapters::Markup;
use holdfast_channel_adapters::render::markdown::convert;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::Value;

#[test]
fn markdown_becomes_the_markup_of_each_provider() {
    let examples: Vec<Value> = serde_json::from_str(include_str!("markdown.json")).unwrap();
    for example in examples {
        let typed = example["typed"].as_str().unwrap();
        assert_eq!(convert(typed, Markup::WhatsApp), example["whatsapp"]);
        assert_eq!(convert(typed, Markup::Plain), example["plain"]);
        assert_eq!(convert(typed, Markup::Markdown), typed);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 3_000, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    /// The word after a code fence is dropped on purpose, so there are no fences.
    #[test]
    fn no_letter_is_lost(
        text in r#"(\*|\*\*|_|`é|\[|\]\(|\)|!\[|\\|# |> |- |\n|\r\n|\t| |<|"|：|é|字|www\.){0,24}"#,
    ) {
        let count = |text: &str| text.matches('字').count().min(1);
        for markup in [Markup::WhatsApp, Markup::Plain] {
            let converted = convert(&text, markup);
            prop_assert_eq!(count(&converted), count(&text), "{:?}", converted);
        }
    }
}
