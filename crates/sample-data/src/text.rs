//! The phrases of each language, from the files in `text/`.
//!
//! A file has sections, each starting with `[name]`. A line that starts with `C` (customer), `A` (agent) or
//! `-` begins a turn, and a line that starts with `|` is another wording of that turn. `{name}` is a value of
//! the conversation. Names, cities and products are lists with commas.

use std::collections::BTreeMap;

use crate::SampleError;
use crate::random::Random;
use crate::topics::{TOPICS, Topic};

/// The language's code, its relative frequency and its phrases.
const LANGUAGE_FILES: [(&str, u64, &str); 6] = [
    ("en", 60, include_str!("../text/en.txt")),
    ("de", 24, include_str!("../text/de.txt")),
    ("fr", 6, include_str!("../text/fr.txt")),
    ("es", 6, include_str!("../text/es.txt")),
    ("ja", 2, include_str!("../text/ja.txt")),
    ("ar", 2, include_str!("../text/ar.txt")),
];

/// The sections that every language needs, besides at least one topic.
const REQUIRED_SECTIONS: [&str; 13] = [
    "first",
    "last",
    "city",
    "product",
    "greeting",
    "checking",
    "closing",
    "transfer",
    "absent",
    "bot_greeting",
    "bot_thanks",
    "bot_unhelpful",
    "bot_handover",
];
const LIST_SECTIONS: [&str; 4] = ["first", "last", "city", "product"];

pub(crate) struct Turn {
    pub(crate) is_from_customer: bool,
    pub(crate) wordings: Vec<&'static str>,
}

pub(crate) struct Language {
    pub(crate) code: &'static str,
    pub(crate) weight: u64,
    /// The topics for which it has a dialogue.
    pub(crate) topics: Vec<&'static Topic>,
    sections: BTreeMap<&'static str, Vec<Turn>>,
}

/// All languages, starting with English, in which staff also write their notes.
pub(crate) fn languages() -> Result<Vec<Language>, SampleError> {
    LANGUAGE_FILES.iter().map(|(code, weight, text)| Language::parse(code, *weight, text)).collect()
}

impl Language {
    fn parse(code: &'static str, weight: u64, text: &'static str) -> Result<Self, SampleError> {
        let invalid = |problem: &str| SampleError::Configuration(format!("text/{code}.txt: {problem}"));
        let mut sections = BTreeMap::<_, Vec<Turn>>::new();
        let mut name = "";
        for line in text.lines().filter(|line| !line.is_empty()) {
            if let Some(section) = line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
                name = section;
                continue;
            }
            let (mark, words) = line.split_once(' ').ok_or_else(|| invalid(line))?;
            let turns = sections.entry(name).or_default();
            match mark {
                "C" | "A" | "-" => turns.push(Turn { is_from_customer: mark == "C", wordings: Vec::new() }),
                "|" => {}
                _ => return Err(invalid(line)),
            }
            let wordings = &mut turns.last_mut().ok_or_else(|| invalid(line))?.wordings;
            if LIST_SECTIONS.contains(&name) {
                wordings.extend(words.split(", "))
            } else {
                wordings.push(words)
            }
        }
        let topics: Vec<_> = TOPICS.iter().filter(|topic| sections.contains_key(topic.name)).collect();
        match REQUIRED_SECTIONS.iter().find(|name| !sections.contains_key(*name)) {
            Some(name) => Err(invalid(&format!("[{name}] is missing"))),
            None if topics.is_empty() => Err(invalid("it has no topic")),
            None => Ok(Self { code, weight, topics, sections }),
        }
    }

    /// The turns of a section; none if the language lacks it.
    pub(crate) fn turns(&self, section: &str) -> &[Turn] {
        self.sections.get(section).map_or(&[], Vec::as_slice)
    }

    /// One wording of the first turn of a section; empty if the language lacks it.
    pub(crate) fn phrase(&self, section: &str, random: &mut Random) -> &'static str {
        self.turns(section).first().map_or("", |turn| turn.wordings[random.index(turn.wordings.len())])
    }
}

pub(crate) struct PhraseValues(Vec<(&'static str, String)>);

impl PhraseValues {
    /// Order, parcel and invoice numbers give the history the large vocabulary of a real one.
    pub(crate) fn new(language: &Language, first_name: &str, random: &mut Random) -> Self {
        Self(vec![
            ("agent", String::new()),
            ("first", first_name.to_owned()),
            ("city", language.phrase("city", random).to_owned()),
            ("product", language.phrase("product", random).to_owned()),
            ("order", format!("HF-{}", random.number(1_000_000..10_000_000))),
            ("parcel", format!("PX{}DE", random.number(10_000_000..100_000_000))),
            ("invoice", format!("INV-{}", random.number(100_000..1_000_000))),
            (
                "amount",
                format!("{}.{}", random.number(12..240), random.pick(&["00", "50", "90", "95", "99"])),
            ),
            ("days", random.number(3..10).to_string()),
        ])
    }

    pub(crate) fn set_agent(&mut self, nick: &str) {
        self.0[0].1 = nick.to_owned();
    }

    pub(crate) fn fill(&self, phrase: &str) -> String {
        let mut pieces = phrase.split('{');
        let mut text = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            let (name, rest) = piece.split_once('}').unwrap_or(("", piece));
            text.push_str(self.0.iter().find(|(known, _)| *known == name).map_or(name, |(_, value)| value));
            text.push_str(rest);
        }
        text
    }
}

/// Swaps two adjacent lowercase letters, if a random position has them.
pub(crate) fn mistype(text: &mut String, random: &mut Random) {
    let at = random.index(text.len().max(1));
    if let Some(pair) = text.get(at..at + 2).filter(|pair| pair.bytes().all(|byte| byte.is_ascii_lowercase()))
    {
        let swapped: String = pair.chars().rev().collect();
        text.replace_range(at..at + 2, &swapped);
    }
}
