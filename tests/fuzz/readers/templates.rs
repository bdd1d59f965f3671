//! Templates, conditions, responses files, and the answers that customers type.

use holdfast_api::responses;
use holdfast_config::center::flow::templates::{
    FuelBudget, TemplateContext, TemplateKind, check_condition, check_text,
};
use holdfast_text::email::find_address;
use holdfast_text::matching::{Match, contains_phrase, match_choice};

use super::FuzzTarget;

pub const READERS: [(&str, FuzzTarget); 3] = [
    ("templates", templates),
    ("responses", |bytes| {
        if let Err(findings) = responses::read("responses.toml", &String::from_utf8_lossy(bytes)) {
            assert!(!findings.is_empty(), "a rejection names at least one mistake");
        }
    }),
    ("answers", answers),
];

/// A stored template runs even if the check rejects it.
fn templates(bytes: &[u8]) {
    let source = String::from_utf8_lossy(bytes);
    let mut context = TemplateContext::default();
    context.put("nick", &*source);
    context.put_map("customer", [("link".to_owned(), "https://example.com/?a=1&b=ü")]);
    let _ = check_text(&source, TemplateKind::Flow, &mut FuelBudget::default()).is_ok();
    let _ = check_condition(&source, &mut FuelBudget::default()).is_ok();
    let _ = (context.evaluate(&source), context.render_url(&source));
    if let Ok(text) = context.render(&source) {
        assert!(text.len() <= source.len().max(64 * 1024), "the output is bounded");
    }
}

fn answers(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    if text.len() <= 128 {
        assert_eq!(match_choice(&text, &[&text]), Match::One(0), "a choice matches itself");
    }
    let _ = (match_choice(&text, &["Yes", "Rückruf", "-1", "👍"]), contains_phrase(&text, "人工"));
    assert!(find_address(&text).is_none_or(|address| !address.contains(char::is_whitespace)));
}
