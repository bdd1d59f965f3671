//! Removes the reasoning, tool calls and control tokens that some model servers leave in a response's text.

/// Opening and closing delimiters, in lowercase.
const DELIMITERS: [(&str, &str); 19] = [
    ("<think>", "</think>"),
    ("<thinking>", "</thinking>"),
    ("<thought>", "</thought>"),
    ("<reasoning>", "</reasoning>"),
    ("<seed:think>", "</seed:think>"),
    ("[think]", "[/think]"),
    ("◁think▷", "◁/think▷"),
    ("<|channel>thought", "<channel|>"),
    ("<|channel|>analysis", "<|channel|>final<|message|>"),
    ("<|start_thinking|>", "<|end_thinking|>"),
    ("<|begin_of_thought|>", "<|end_of_thought|>"),
    ("<tool_call>", "</tool_call>"),
    ("<tool_response>", "</tool_response>"),
    ("<function_calls>", "</function_calls>"),
    ("[tool_calls]", "[/tool_calls]"),
    ("<|start_action|>", "<|end_action|>"),
    ("<|python_tag|>", "<|eom_id|>"),
    ("<|tool_calls_section_begin|>", "<|tool_calls_section_end|>"),
    ("<｜tool▁calls▁begin｜>", "<｜tool▁calls▁end｜>"),
];

/// Tokens that end the model's turn. Whatever follows is an invented continuation of the conversation.
const END_OF_TURN_TOKENS: [&str; 5] =
    ["<|im_end|>", "<|eot_id|>", "<|endoftext|>", "<end_of_turn>", "<｜end▁of▁sentence｜>"];
/// Tags around the answer itself, in lowercase.
const ANSWER_TAGS: [&str; 12] = [
    "<answer>",
    "</answer>",
    "<response>",
    "</response>",
    "<final>",
    "</final>",
    "<final_answer>",
    "</final_answer>",
    "</s>",
    "<|im_start|>assistant",
    "<start_of_turn>model",
    "<|start_header_id|>assistant<|end_header_id|>",
];
const CONTROL_TOKEN_BYTES_MAX: usize = 40;

/// The text outside all reasoning blocks. A chat template may supply the opening delimiter, and a token limit
/// may cut off the closing one, so either alone is enough.
pub(super) fn strip(text: &str) -> String {
    let text =
        DELIMITERS.iter().fold(text.to_owned(), |text, (open, close)| strip_blocks(&text, open, close));
    let end = END_OF_TURN_TOKENS.into_iter().filter_map(|token| text.find(token)).min().unwrap_or(text.len());
    let mut parts = text[..end].split('<');
    let mut visible = parts.next().unwrap_or_default().to_owned();
    // The position of each `<`, and the end of the last tag that was removed.
    let mut at = visible.len();
    let mut removed = 0;
    for part in parts {
        let next = at + 1 + part.len();
        removed = removed.max(at + tag_length(&text[at..end]));
        visible.push_str(&text[removed.min(next)..next]);
        at = next;
    }
    visible
}

/// The length of the wrapper or the control token, such as `<|START_RESPONSE|>`, that starts a text, or 0.
fn tag_length(text: &str) -> usize {
    let is_start = |tag: &&str| text.get(..tag.len()).is_some_and(|start| start.eq_ignore_ascii_case(tag));
    let token = || {
        let name = text.strip_prefix("<|")?;
        let is_name = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
        let length = name.bytes().take(CONTROL_TOKEN_BYTES_MAX).take_while(is_name).count();
        (length > 0 && name[length..].starts_with("|>")).then_some(length + "<||>".len())
    };
    ANSWER_TAGS.into_iter().find(is_start).map(str::len).or_else(token).unwrap_or(0)
}

fn strip_blocks(text: &str, open: &str, close: &str) -> String {
    // ASCII case folding keeps byte offsets.
    let folded = text.to_ascii_lowercase();
    let mut visible = String::new();
    let mut start = 0;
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
