//! The checks of generated replies and translations.

use holdfast_knowledge::answer::{Evidence, Rejection};
use holdfast_knowledge::index::Scope;
use holdfast_knowledge::placeholders::TextWithPlaceholders;
use serde_json::json;

use crate::{catalog, find};

#[test]
fn links_and_numbers_must_be_in_a_cited_passage() {
    let text = "Within 30 days for 4.90, or 0 by [form](https://shop.example/r/77). Ask help@shop.example.";
    let articles =
        json!([{"title": "Returns [new]", "text": text}, {"title": "Other", "text": "Returns cost 12."}]);
    let hits = find(&catalog(&articles.to_string()), &Scope::default(), "returns within");
    let evidence = Evidence::new(&hits);
    for reply in [
        "You have **30** days [1]. See https://shop.example/r/77.",
        "1. Pay 4.90\n2. Write to help@shop.example 【1】",
        "30 days, and it costs 12 [1, 2]",
        "请在30天内访问https://shop.example/r/77。[1]",
    ] {
        assert!(evidence.check(reply).is_ok(), "{reply}");
    }
    let invented = "3|300|12|77|4|4.9|30[1]0|30**0**|30\u{200b}0|٣٠|\n500. Really|https://shop.example/r|\
                    https://shop.example/r/77/x|https://shop.example/r/77?to=x|evil.example|www.evil.example|\
                    evil&period;example|[form](/other)|[form](javascript:alert)|pay@shop.example";
    for fact in invented.split('|') {
        assert_eq!(
            evidence.check(&format!("It is {fact} [1]")).err(),
            Some(Rejection::UnsupportedFact),
            "{fact}"
        );
    }
    for (reply, why) in [
        ("Yes.", Rejection::NoCitation),
        ("Yes [1][3].", Rejection::UnknownCitation),
        ("Yes [0].", Rejection::UnknownCitation),
        ("[1].", Rejection::InvalidLength),
    ] {
        assert_eq!(evidence.check(reply).err(), Some(why), "{reply}");
    }
    assert_eq!(
        evidence.check("Yes [1].").unwrap().with_sources("Source:"),
        "Yes.\n\nSource: Returns \\[new\\]"
    );
}

#[test]
fn a_translation_must_keep_each_placeholder_once() {
    let protected = TextWithPlaceholders::new("Call 555 or 666, not {{1}}", vec![5..8, 12..15]);
    assert_eq!(protected.text, "Call {{1}} or {{2}}, not {{3}}");
    assert_eq!(protected.restore("{{3}} {{ 2 }} {{1}}").unwrap(), "{{1}} 666 555");
    for lossy in ["{{1}} {{2}}", "{{1}} {{1}} {{2}} {{3}}", "{{1}} {{2}} {{3}} {{4}}"] {
        assert_eq!(protected.restore(lossy), None);
    }
}

#[test]
fn built_in_choices_fit_the_buttons_of_channels() {
    for language in ["ar", "de-AT", "es", "fr", "it", "ja", "nl", "pl", "pt_BR", "tr", "zh"] {
        let texts = holdfast_knowledge::texts::built_in(language);
        assert!(texts.yes != "Yes" && [texts.none, texts.person].iter().all(|it| it.chars().count() <= 20));
    }
}
