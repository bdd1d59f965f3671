//! Whatever is removed from the text of an email is in no HTML that a conversation keeps.

use holdfast_mail::Email;
use holdfast_mail::credentials::Credential;
use holdfast_mail::html::inflate;
use holdfast_text::masking::{DEFAULT_RULES, Masks};
use proptest::prelude::*;
use proptest::sample::select;
use regex::Regex;

/// What a sender can put between two characters. The last ones are visible, but hide nothing.
const SEPARATORS: [&str; 14] = [
    "<b></b>",
    "</span><span>",
    "<wbr>",
    "<!-- x -->",
    "<script>x</script>",
    "<style>x</style>",
    "<o:p></o:p>",
    "<input type=hidden>",
    "<img src=https://example.com/a width=1>",
    "<s>",
    "<br>",
    "</p><p>",
    "</td><td>",
    "</td></tr><tr><td>",
];
/// The secret replaces `@`. In an attribute, only entities can split it.
const HTML_TEMPLATES: [&str; 5] = [
    "<table><tr><td><span>@</span></td></tr></table>",
    "<blockquote><p>@</p></blockquote>",
    "<a href=\"https://example.com/?a=@\">here</a>",
    "<img src=https://example.com/a alt=\"@\">",
    "<span style=\"font-family:'@'\">here</span>",
];

fn secrets() -> Vec<String> {
    let token =
        |kind: &Credential| kind.issue(1_900_000_000_000, |bytes| bytes.resize(kind.min_bytes(), 0x5a));
    let fixed = ["4111111111111111", "DE89370400440532013000"].map(String::from);
    let key = format!("hk_{}", "0123456789abcdef".repeat(4));
    fixed.iter().cycle().take(10).cloned().chain([key]).chain(Credential::ALL.iter().map(token)).collect()
}

/// The HTML, unless the reader or the default masks would remove it.
fn retained_html(html: &str) -> Option<String> {
    let raw = format!("From: ann@example.com\nContent-Type: text/html\n\n{html}");
    let mut body = Email::read(raw.as_bytes(), raw.len()).body.expect("a readable email");
    body.sanitize_html(|_| None);
    let html = body.html?.ok()?;
    let masks = Masks::new(DEFAULT_RULES, |_| None);
    masks
        .mask(&html.mask_probe)
        .matched_rules
        .is_empty()
        .then(|| inflate(&html.deflated).expect("valid bytes"))
}

#[test]
fn no_markup_gets_a_number_or_a_credential_into_stored_html() {
    let tag = Regex::new("<[^>]*>").unwrap();
    let splits = prop::collection::vec((0..120_usize, select(&SEPARATORS[..])), 0..12);
    let entities = prop::collection::vec(any::<bool>(), 120);
    let config = ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(200) };
    proptest!(config, |(secret in select(secrets()), place in select(&HTML_TEMPLATES[..]), splits in splits, entities in entities)| {
        let mut written = String::new();
        for (at, c) in secret.chars().enumerate() {
            let here = splits.iter().filter(|(split, _)| split % secret.len() == at && place.contains(">@<"));
            written.extend(here.map(|(_, joint)| *joint));
            written += &if entities[at] { format!("&#{};", u32::from(c)) } else { c.to_string() };
        }
        let email = |value: &str| format!("<p>Please use: </p>{}<p> for my order.</p>", place.replace('@', value));
        prop_assert!(retained_html(&email("this")).is_some());
        let html = retained_html(&email(&written)).unwrap_or_default().to_lowercase();
        for reading in [&*tag.replace_all(&html, ""), html.as_str()] {
            prop_assert!(!reading.contains(&secret.to_lowercase()), "{}", html);
        }
    });
}
