//! The level that a configuration requires, and how stored versions are read.

use super::super::level::{FLOOR, NEWEST, level_line, original_text_and_level, required};
use super::super::{Origin, Source, parse, read};

const CENTER: &str = "[unit.u]\ntitle = \"U\"\n[queue.q]\nunit = \"u\"\n";

fn level(text: &str) -> u32 {
    let parsed = read(&[Source { name: "c.toml", text }], Origin::Stored).expect("it is valid");
    required(&parsed).map_or(FLOOR, |required| required.level)
}

#[test]
fn a_configuration_of_an_unknown_level_is_rejected() {
    assert_eq!(original_text_and_level(&(level_line(NEWEST) + CENTER)), (CENTER.to_owned(), NEWEST));
    let (text, _) = original_text_and_level(&(level_line(NEWEST + 1) + CENTER));
    let errors =
        parse(&[Source { name: "configuration", text: &text }]).expect_err("the marker is an unknown key");
    assert!(errors[0].to_string().contains("needs-a-later-release-of-holdfast"), "{errors:?}");
}

#[test]
fn a_maintenance_key_requires_level_7_and_has_no_other_role() {
    let with = |roles: &str| format!("{CENTER}[key.k]\nkey_sha256 = \"{:064}\"\nroles = {roles}\n", 0);
    assert_eq!([level(&with("['admin']")), level(&with("['maintenance']"))], [FLOOR, 7]);
    let text = with("['admin', 'maintenance']");
    let errors = parse(&[Source { name: "c.toml", text: &text }]).expect_err("the roles conflict");
    assert!(errors[0].to_string().contains("cannot combine `maintenance`"), "{errors:?}");
}

#[test]
fn files_of_earlier_releases_raise_no_level() {
    assert_eq!(level(include_str!("../../../../../tests/released/format-6/center-2.toml")), FLOOR);
    for asked in 4..=NEWEST {
        assert_eq!(level(&format!("{CENTER}[storage]\nlevel = {asked}")), asked.max(FLOOR));
    }
}

#[test]
fn a_version_of_level_1_yields_the_text_in_its_comments_unless_it_was_edited() {
    let digest = xxhash_rust::xxh3::xxh3_64(CENTER.as_bytes());
    let stored =
        format!("{CENTER}# As applied, for releases that know all of it: {digest:016x}\n#|# Mine\n#|\n");
    assert_eq!(original_text_and_level(&stored), ("# Mine\n".to_owned(), 1));
    let edited = stored.replacen("title = \"U\"", "title = \"V\"", 1);
    assert_eq!(original_text_and_level(&edited), (edited.clone(), 1));
}
