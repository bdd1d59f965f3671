//! Detects characters that resemble ASCII ones, which word processors, phones and chat apps insert. Reports
//! the character and its replacement, and never changes the text.

use crate::normalize::is_invisible;

/// A character that resembles another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lookalike {
    pub character: char,
    pub description: &'static str,
    /// Its replacement; `None` if it should be deleted.
    pub replacement: Option<char>,
}

/// Letters of other alphabets, and the Latin ones that they resemble.
const LOOKALIKE_LETTERS: [(&str, &str, &str); 2] = [
    ("a Cyrillic letter", "аеорсухіјѕһԁԛԝкмтвнАВЕКМНОРСТУХІЈЅ", "aeopcyxijshdqwkmtbhABEKMHOPCTYXIJS"),
    ("a Greek letter", "αορνικυχΑΒΕΖΗΙΚΜΝΟΡΤΥΧ", "aopvikuxABEZHIKMNOPTYX"),
];

impl Lookalike {
    /// Describes a character, if it resembles another.
    #[must_use]
    pub fn from_char(character: char) -> Option<Self> {
        let found = |name, replacement| Some(Self { character, description: name, replacement });
        match character {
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
                found("a wide character", char::from_u32(u32::from(character) - 0xff01 + u32::from('!')))
            }
            _ if is_invisible(character) => found("an invisible character", None),
            _ => lookalike_letter(character),
        }
    }

    /// The first lookalike in a text.
    #[must_use]
    pub fn find_in(text: &str) -> Option<Self> {
        text.chars().find_map(Self::from_char)
    }
}

fn lookalike_letter(character: char) -> Option<Lookalike> {
    LOOKALIKE_LETTERS.iter().find_map(|(name, foreign, latin)| {
        let (_, replacement) =
            foreign.chars().zip(latin.chars()).find(|(foreign, _)| *foreign == character)?;
        Some(Lookalike { character, description: name, replacement: Some(replacement) })
    })
}

impl std::fmt::Display for Lookalike {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let shown =
            if self.character.is_whitespace() || is_invisible(self.character) { ' ' } else { self.character };
        if shown != ' ' {
            write!(f, "{shown} ")?;
        }
        write!(f, "(U+{:04X}) is {}: ", u32::from(self.character), self.description)?;
        match self.replacement {
            Some(' ') => f.write_str("write a plain space"),
            Some(replacement) => write!(f, "write {replacement}"),
            None => f.write_str("delete it"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_lookalike_is_reported_with_its_replacement() {
        for (text, message) in [
            ("„Büro", "„ (U+201E) is a typographic quotation mark: write \""),
            ("9–17", "– (U+2013) is a dash: write -"),
            ("a\u{a0}b", "(U+00A0) is a no-break space: write a plain space"),
            ("a\u{200b}b", "(U+200B) is an invisible character: delete it"),
            ("dеsk", "е (U+0435) is a Cyrillic letter: write e"),
            ("Βonn", "Β (U+0392) is a Greek letter: write B"),
            ("＝", "＝ (U+FF1D) is a wide character: write ="),
        ] {
            assert_eq!(Lookalike::find_in(text).map(|found| found.to_string()).as_deref(), Some(message));
        }
        assert_eq!(Lookalike::find_in("Köln 'x' \"y\" a-b ß 日本"), None);
    }

    #[test]
    fn the_letter_tables_have_equal_lengths() {
        for (name, foreign, latin) in LOOKALIKE_LETTERS {
            assert_eq!(foreign.chars().count(), latin.chars().count(), "{name}");
        }
    }
}
