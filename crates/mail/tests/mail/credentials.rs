//! Removal of every declared credential.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use holdfast_mail::credentials::{self, Credential};
use proptest::prelude::*;

use crate::{body, email};

fn tokens() -> impl Iterator<Item = String> {
    let issue =
        |kind: &Credential| kind.issue(1_800_000_000_000, |bytes| bytes.resize(kind.min_bytes(), 0xfb));
    let others = [
        format!("hf.{}", "x".repeat(56)),
        format!("hk_{}", "0".repeat(64)),
        format!("expires=1800000000000&key={}", "f".repeat(32)),
    ];
    Credential::ALL.iter().map(issue).chain(others)
}

fn cleaned(text: &str) -> String {
    let mut text = text.to_owned();
    credentials::remove(&mut text);
    text
}

fn wrapped(text: &str, width: usize, gap: &str) -> String {
    text.as_bytes().chunks(width).map(String::from_utf8_lossy).collect::<Vec<_>>().join(gap)
}

#[test]
fn every_kind_is_removed_however_it_is_wrapped_or_encoded() {
    for token in tokens() {
        let escaped: String = token.bytes().map(|byte| format!("%{byte:02X}")).collect();
        let encoded = STANDARD.encode(format!("https://chat.example/#t={token}")).replace('=', "");
        let mut forms = vec![escaped.replace('%', "%25"), wrapped(&encoded, 76, "\n> "), escaped];
        for gap in
            ["\n", " \r\n> > ", "=\r\n", "!\n ", "\n: ", " ", " > ", "\u{200b}", "\u{2060}", "%0A%3E%20"]
        {
            forms.extend([17, 40, 58].map(|width| wrapped(&token, width, gap)));
        }
        let words = wrapped(&token, 10, "?=\r\n =?utf-8?q?");
        forms.push(words.replace('_', "=5F").replace('.', "=2E"));
        for form in forms {
            assert_eq!(cleaned(&format!("é ?t={form}&x")), "é ?t=[removed]&x", "{form}");
        }
    }
}

#[test]
fn a_line_break_within_a_percent_escape_hides_nothing() {
    for token in tokens().map(|token| token.replace('-', "%2D")) {
        for cut in 1..token.len() {
            let text = cleaned(&format!("t%3D{}\n> {}", &token[..cut], &token[cut..]));
            assert_eq!(text, "t%3D[removed]");
        }
    }
}

#[test]
fn lookalikes_are_kept() {
    let words = "batteries for the remote control that came with my order ".repeat(3);
    for text in [
        format!("I need new AAA {words}"),
        format!("20 chf. {words}"),
        format!("https://shop.example/?order=1&key={}", "f".repeat(32)),
        format!("data:image/png;base64,{0}cAAAAa{0}", "Qk12".repeat(30)),
    ] {
        assert_eq!(cleaned(&text), text);
    }
}

#[test]
fn no_header_or_file_keeps_a_credential() {
    for token in tokens() {
        let headers =
            email(&format!("Subject: {}\nReferences: <{token}@b>\n", wrapped(&token, 40, "\n ")), "").headers;
        assert_eq!(
            [&headers.subject, &headers.references[0]],
            ["[removed]", holdfast_mail::REMOVED_MESSAGE_ID]
        );
        let unused = format!(
            "Content-Type: multipart/alternative; boundary=b\n\n--b\n\nHi\n--b\nContent-Type: text/html\n\n{token}"
        );
        for (mime, content) in [
            ("text/plain", token.clone()),
            ("text/html", wrapped(&token, 9, "<wbr>")),
            ("application/pdf", format!("%PDF /URI ({token})")),
            ("application/vnd.ms-outlook", wrapped(&token, 1, "\0")),
            ("message/rfc822", format!("List-Unsubscribe: <{token}>\n\nHi")),
            ("message/rfc822", unused),
        ] {
            let read = body(&format!("Content-Type: {mime}; name=a\n"), content);
            assert!(
                read.files.is_empty() && read.text.contains("Attached") && !read.text.contains(&token[40..]),
                "{mime}"
            );
        }
    }
}

proptest! {
    #[test]
    fn a_credential_is_removed_from_any_surroundings(before in "[%25Ya\n> é\u{200b}]{0,20}", after in "\\PC{0,20}") {
        let token = tokens().next().unwrap();
        let text = cleaned(&[before.as_str(), &token, &after].concat());
        prop_assert!(!text.contains(&token[20..]));
    }
}

#[test]
fn stored_text_hides_the_links_of_resume_emails() {
    for (kind, token) in Credential::ALL.iter().zip(tokens()) {
        let is_emailed = matches!(kind, Credential::Emailed | Credential::Resume | Credential::Unsubscribe);
        assert_eq!(credentials::without_stored_links(&token) == "[removed]", is_emailed, "{kind:?}");
    }
}
