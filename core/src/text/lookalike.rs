//! Characters that look like others and are not: word processors, phones and chats put them where a file wants plain ones. Never
//! changes a text: it says what stands there and what belongs there.

use super::normalize::is_invisible;

/// A character that was taken for another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lookalike {
    /// What stands there.
    pub is: char,
    /// What it is called.
    pub name: &'static str,
    /// What was meant; `None` for nothing at all.
    pub meant: Option<char>,
}

/// Letters of other alphabets beside the Latin ones that they look like.
const LETTERS: [(&str, &str, &str); 2] = [
    ("a Cyrillic letter", "аеорсухіјѕһԁԛԝкмтвнАВЕКМНОРСТУХІЈЅ", "aeopcyxijshdqwkmtbhABEKMHOPCTYXIJS"),
    ("a Greek letter", "αορνικυχΑΒΕΖΗΙΚΜΝΟΡΤΥΧ", "aopvikuxABEZHIKMNOPTYX"),
];

impl Lookalike {
    /// What a character is, if it looks like another.
    #[must_use]
    pub fn of(is: char) -> Option<Self> {
        let found = |name, meant| Some(Self { is, name, meant });
        match is {
            '“' | '”' | '„' | '‟' | '«' | '»' | '″' | '＂' => {
                found("a typographic quotation mark", Some('"'))
            }
            '‘' | '’' | '‚' | '‛' | '′' | '´' | '＇' => {
                found("a typographic apostrophe", Some('\''))
            }
            '‐' | '‑' | '‒' | '–' | '—' | '―' | '−' => found("a dash", Some('-')),
            '\u{a0}' | '\u{2007}' | '\u{202f}' => found("a no-break space", Some(' ')),
            '\u{2000}'..='\u{200a}' | '\u{205f}' | '\u{3000}' | '\u{1680}' => {
                found("a nonstandard space", Some(' '))
            }
            '\u{ff01}'..='\u{ff5e}' => {
                found("a wide character", char::from_u32(u32::from(is) - 0xff01 + u32::from('!')))
            }
            _ if is_invisible(is) => found("an invisible character", None),
            _ => letter(is),
        }
    }

    /// The first in a text that is not plain.
    #[must_use]
    pub fn within(text: &str) -> Option<Self> {
        text.chars().find_map(Self::of)
    }
}

fn letter(is: char) -> Option<Lookalike> {
    LETTERS.iter().find_map(|(name, theirs, ours)| {
        let (_, meant) = theirs.chars().zip(ours.chars()).find(|(theirs, _)| *theirs == is)?;
        Some(Lookalike { is, name, meant: Some(meant) })
    })
}

impl std::fmt::Display for Lookalike {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let shown = if self.is.is_whitespace() || is_invisible(self.is) { ' ' } else { self.is };
        if shown != ' ' {
            write!(f, "{shown} ")?;
        }
        write!(f, "(U+{:04X}) is {}: ", u32::from(self.is), self.name)?;
        match self.meant {
            Some(' ') => f.write_str("write a plain space"),
            Some(meant) => write!(f, "write {meant}"),
            None => f.write_str("delete it"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_is_named_with_what_was_meant() {
        for (text, told) in [
            ("„Büro", "„ (U+201E) is a typographic quotation mark: write \""),
            ("9–17", "– (U+2013) is a dash: write -"),
            ("a\u{a0}b", "(U+00A0) is a no-break space: write a plain space"),
            ("a\u{200b}b", "(U+200B) is an invisible character: delete it"),
            ("dеsk", "е (U+0435) is a Cyrillic letter: write e"),
            ("Βonn", "Β (U+0392) is a Greek letter: write B"),
            ("＝", "＝ (U+FF1D) is a wide character: write ="),
        ] {
            assert_eq!(Lookalike::within(text).map(|found| found.to_string()).as_deref(), Some(told));
        }
        assert_eq!(Lookalike::within("Köln 'x' \"y\" a-b ß 日本"), None);
    }

    #[test]
    fn the_alphabets_are_pairs() {
        for (name, theirs, ours) in LETTERS {
            assert_eq!(theirs.chars().count(), ours.chars().count(), "{name}");
        }
    }
}
