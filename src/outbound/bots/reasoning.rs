//! Removes the reasoning that some model servers leave in a response's text.

/// Opening and closing delimiters, in lowercase.
const DELIMITERS: [(&str, &str); 9] = [
    ("<think>", "</think>"),
    ("<thinking>", "</thinking>"),
    ("<thought>", "</thought>"),
    ("<reasoning>", "</reasoning>"),
    ("<seed:think>", "</seed:think>"),
    ("[think]", "[/think]"),
    ("◁think▷", "◁/think▷"),
    ("<|channel>thought", "<channel|>"),
    ("<|channel|>analysis", "<|channel|>final<|message|>"),
];

/// The text outside all reasoning blocks. A chat template may supply the opening delimiter, and a token limit
/// may cut off the closing one, so either alone is enough.
pub(super) fn strip(text: &str) -> String {
    DELIMITERS.iter().fold(text.to_owned(), |text, (open, close)| strip_blocks(&text, open, close))
}

fn strip_blocks(text: &str, open: &str, close: &str) -> String {
    // ASCII case folding keeps byte offsets.
    let folded = text.to_ascii_lowercase();
    let (mut visible, mut start) = (String::new(), 0);
    for (end, _) in folded.match_indices(close) {
        match folded[start..end].find(open) {
            Some(length) => visible.push_str(&text[start..start + length]),
            None => visible.clear(),
        }
        start = end + close.len();
    }
    let length = folded[start..].find(open).unwrap_or(text.len() - start);
    visible + &text[start..start + length]
}
