//! The level that a configuration requires, and how it is stored.

use super::super::level::{NEWEST, applied, beyond_first, required, stored};
use super::super::{Origin, Source, parse, read};
use super::good;

const CENTER: &str = "[unit.u]\ntitle = \"U\"\nreasons = [\"break\"]\n[queue.q]\nunit = \"u\"\n[service.s]\nunit = \"u\"\nqueue = \"q\"\ntitle = \"S\"\n";

#[test]
fn keys_that_level_1_can_do_without_do_not_raise_the_level() {
    assert_eq!(beyond_first(&good(CENTER)), None);
    let again = format!("{CENTER}texts = {{ again = \"Hello again\" }}\n");
    assert_eq!(beyond_first(&good(&again)), None);
}

#[test]
fn a_configuration_is_exported_as_it_was_applied() {
    for level in 1..=NEWEST {
        assert_eq!(applied(&stored(CENTER, &good(CENTER), level)), (CENTER.to_owned(), level));
    }
}

#[test]
fn a_configuration_of_an_unknown_level_is_rejected() {
    let (text, level) = applied(&stored(CENTER, &good(CENTER), NEWEST + 1));
    assert_eq!(level, 1);
    let errors =
        parse(&[Source { name: "configuration", text: &text }]).expect_err("the marker is an unknown key");
    assert!(errors[0].to_string().contains("needs-a-later-release-of-holdfast"), "{errors:?}");
}

#[test]
fn the_keys_of_release_0_2_require_at_most_level_2() {
    let level = |text: &str| {
        let parsed = read(&[Source { name: "c.toml", text }], Origin::Stored).expect("it is valid");
        required(&parsed).map_or(1, |required| required.level)
    };
    assert_eq!(level(include_str!("../../../../../tests/released/39955e8/center.toml")), 1);
    assert_eq!(level(include_str!("../../../../../tests/released/format-2/center-2.toml")), 2);
}

#[test]
fn only_keys_after_release_0_3_require_level_4() {
    let requirement = |text: &str| {
        let parsed = read(&[Source { name: "c.toml", text }], Origin::Stored).expect("it is valid");
        required(&parsed).expect("it is above level 1")
    };
    let released = include_str!("../../../../../tests/released/format-3/center-2.toml");
    assert_eq!(requirement(released).level, 3);
    let raised = requirement(&format!("{released}\n[storage]\nlevel = 4\n"));
    assert_eq!((raised.level, raised.cause.as_str()), (4, "`storage`"));
}

#[test]
fn only_keys_after_release_0_4_require_level_5() {
    let level = |text: &str| {
        let parsed = read(&[Source { name: "c.toml", text }], Origin::Stored).expect("it is valid");
        required(&parsed).expect("it is above level 1").level
    };
    assert_eq!(level(include_str!("../../../../../tests/released/format-4/center-2.toml")), 4);
    let model = format!("{CENTER}[storage]\n[model.m]\nurl = 'https://api.example.com'\nmodel = 'm'\n");
    assert_eq!(level(&model), 4);
    assert_eq!(level(&format!("{model}request = {{ dimensions = 256 }}")), 5);
    assert_eq!(level(&format!("{CENTER}[storage]\nlevel = 5")), 5);
}
