//! Splits an article at headings and paragraphs into passages that fit a small embedding model.

use crate::Article;

const PASSAGE_BYTES_MAX: usize = 800;
/// A shorter passage says too little, so a later break of a weaker kind is preferred.
const PASSAGE_BYTES_MIN: usize = 200;
/// Where a passage may end, best first, and from what length. A paragraph is split as late as possible.
const PASSAGE_BREAKS: [(&[&str], usize); 3] = [
    (&["\n\n"], PASSAGE_BYTES_MIN),
    (&["\n", ". ", "? ", "! ", "。"], 600),
    (&[" ", "。"], PASSAGE_BYTES_MIN),
];

impl Article {
    /// The parts of its text, in order.
    #[must_use]
    pub fn passages(&self) -> Vec<&str> {
        let mut passages = Vec::new();
        let mut rest = self.text.trim();
        while !rest.is_empty() {
            let (passage, after) = rest.split_at(first_passage_length(rest));
            passages.push(passage.trim_end());
            rest = after.trim_start();
        }
        passages
    }

    /// What is embedded: each passage with the title, and then each example question.
    #[must_use]
    pub fn embedding_inputs(&self) -> Vec<String> {
        let passages = self.passages().into_iter();
        let titled = passages.map(|passage| format!("{}\n{}", self.title, without_link_targets(passage)));
        titled.chain(self.questions.iter().cloned()).collect()
    }
}

fn first_passage_length(text: &str) -> usize {
    let [from, to] = [PASSAGE_BYTES_MIN, PASSAGE_BYTES_MAX].map(|at| text.floor_char_boundary(at));
    let window = &text[from..to];
    let last = |(marks, min): &(&[&str], usize)| {
        let ends = marks.iter().filter_map(|mark| Some(window.rfind(mark)? + mark.len()));
        ends.max().filter(|at| from + at >= *min)
    };
    let cut = window.find("\n#").or_else(|| PASSAGE_BREAKS.iter().filter(|_| to < text.len()).find_map(last));
    cut.map_or(to, |at| from + at)
}

/// The words in a link's URL say nothing about the article that contains the link.
pub(crate) fn without_link_targets(markdown: &str) -> String {
    let mut parts = markdown.split("](");
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |text, part| text + "]" + part.split_once(')').map_or(part, |(_, rest)| rest))
}
