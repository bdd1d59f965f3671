//! Alternative spellings mean the same as the canonical ones, and are stored in canonical form.

use super::super::{Source, read};
use super::{error_lines, parse_valid};

const CANONICAL: &str = r#"
# Who we are.
[unit.north]
title = "Nord"
[queue.care]
unit = "north"
offer_timeout = "45s"
limit = 20
[hours.day]
zone = "America/New_York"
open = ["tue-thu 07:30-19:00", "sat 10:00-24:00"]
closed = ["2027-05-17"]
[service.web]
unit = "north"
queue = "care"
hours = "day"
anonymous = true
[agent.lou]
nick = "Lou"
units = ["north"]
roles = ["agent"]
queues = ["care"]
password_hash = "$argon2id$v=19$m=1$c2FsdA$b25l"
"#;

const SPELLINGS: [(&str, &str); 12] = [
    (r#""45s""#, r#""45 sec""#),
    ("limit = 20", r#"limit = "20""#),
    (r#""America/New_York""#, r#""america/new york""#),
    (r#""America/New_York""#, r#""New York""#),
    (r#""tue-thu 07:30-19:00""#, r#""Tuesday – Thursday 7.30 am to 7 pm""#),
    ("10:00-24:00", "10-23:59"),
    ("2027-05-17", "2027-05-17T00:00:00"),
    (r#"queue = "care""#, r#"queue = " Care""#),
    ("anonymous = true", r#"anonymous = "Yes""#),
    (r#"units = ["north"]"#, r#"units = "North""#),
    (r#"roles = ["agent"]"#, r#"roles = "Agent""#),
    (r#"queues = ["care"]"#, r#"queues = ["CARE"]"#),
];

#[test]
fn alternative_spellings_are_stored_in_canonical_form() {
    let plain = parse_valid(CANONICAL);
    for (one, other) in SPELLINGS {
        let text = CANONICAL.replacen(one, other, 1);
        assert_ne!(text, CANONICAL, "{one}");
        let source = Source { name: "c.toml", text: &text };
        let crate::center::ParsedConfig { center, texts, .. } = read(&[source], crate::center::Origin::New)
            .unwrap_or_else(|found| panic!("{other}: {}", found[0]));
        assert_eq!(center, plain, "{other}");
        // Comments are preserved; only the value is rewritten.
        assert!(texts[0].contains("# Who we are.") && !texts[0].contains(other), "{other}: {}", texts[0]);
        assert_eq!(
            read(&[Source { name: "c.toml", text: &texts[0] }], crate::center::Origin::New)
                .map(|parsed| parsed.texts),
            Ok(texts.clone())
        );
    }
    let texts =
        read(&[Source { name: "c.toml", text: CANONICAL }], crate::center::Origin::New).unwrap().texts;
    assert_eq!(texts, [CANONICAL], "a canonical text is unchanged");
}

#[test]
fn a_lookalike_character_is_named() {
    let found = error_lines(&CANONICAL.replace("[queue.care]", "[queue.\"cаre\"]"));
    assert!(found.contains("а (U+0430) is a Cyrillic letter: write a"), "{found}");
    let found = error_lines(&CANONICAL.replace("limit = 20", "\"lіmit\" = 20"));
    assert!(found.contains("і (U+0456) is a Cyrillic letter: write i"), "{found}");
}

#[test]
fn several_syntax_errors_are_reported_at_once() {
    assert_eq!(
        error_lines("[a]\nb = “c”\n[d]\ne = f\n"),
        "c.toml:2: column 5: “ (U+201C) is a typographic quotation mark: write \"\n\
         c.toml:4: a string must be in quotes: write e = \"…\""
    );
}
