//! What snippets show and highlight.

use holdfast_search::{Part, Snippet};

use crate::support::excerpts_of;

/// Each snippet with its key, and with brackets around the matches.
fn marked_snippets(typed: &str, passages: &[&str]) -> Vec<String> {
    let part = |part: &Part| if part.is_match { format!("[{}]", part.text) } else { part.text.clone() };
    let snippet = |it: &Snippet| format!("{} {}", it.key, it.parts.iter().map(part).collect::<String>());
    excerpts_of(typed, passages).unwrap().snippets.iter().map(snippet).collect()
}

#[test]
fn matches_are_marked_in_the_original_text() {
    assert_eq!(
        marked_snippets("strasse cafe", &["Die Straße, das Cafe\u{301}!"]),
        ["0 Die [Straße], das [Cafe\u{301}]!"]
    );
    assert_eq!(marked_snippets("refun*", &["<b>Refunded</b>"]), ["0 <b>[Refunded]</b>"]);
    assert_eq!(marked_snippets("\"a b\" \"b c\"", &["a, b c d a"]), ["0 [a, b c] d a"]);
    assert_eq!(marked_snippets("请退款", &["我想申请退款。"]), ["0 我想申[请退款]。"]);
    assert_eq!(
        marked_snippets("030 23125007", &["030", "Use +49 30 2312 5007."]),
        ["1 Use [+49 30 2312 5007]."]
    );
}

#[test]
fn three_snippets_show_every_word_of_the_query() {
    let passages = ["card", "other", "Card", "card", "card", "lost"];
    assert_eq!(marked_snippets("card lost", &passages), ["0 [card]", "2 [Card]", "5 [lost]"]);
    let excerpts = excerpts_of("card lost", &passages).unwrap();
    assert_eq!(excerpts.matching, [0, 2, 3, 4, 5]);
    assert_eq!(excerpts.words, ["card", "Card", "lost"]);
}

#[test]
fn a_long_passage_is_cut_between_words() {
    let filler = "filler ".repeat(100);
    let snippets = marked_snippets("first last", &[&format!("{filler}first {filler}last")]);
    let lead = "filler ".repeat(7);
    let tail = " filler".repeat(20);
    assert_eq!(snippets, [format!("0 …{lead}[first]{tail}…"), format!("0 …{lead}[last]")]);
}
