//! The first release can read a stored level-1 configuration, and the original text is preserved.

use super::super::level;
use super::good;

const OLD: &str =
    "[unit.u]\ntitle = \"U\"\n[queue.q]\nunit = \"u\"\n[service.s]\nunit = \"u\"\nqueue = \"q\"\n";

#[test]
fn a_text_with_only_known_keys_is_stored_unchanged() {
    assert_eq!(level::stored(OLD, &good(OLD), 1), OLD);
    assert_eq!(level::applied(OLD).0, OLD);
}

#[test]
fn newer_keys_are_stored_in_comments_and_restored() {
    let new = format!(
        "{OLD}title = \"Help\" # mine\r\nfields = [{{ name = \"order\" }}]\n\n[sign_in.c]\nissuer = \"https://l\"\nclient = \"h\"\n\
         [agent.ann]\nnick = \"Ann\"\nunits = [\"u\"]\nroles = [\"admin\"]"
    );
    let kept = level::stored(&new, &good(&new), 1);
    assert_eq!(level::applied(&kept).0, new);
    let first: String = kept.lines().filter(|line| !line.starts_with('#')).collect::<Vec<_>>().join("\n");
    for key in ["title = \"Help\"", "fields", "sign_in"] {
        assert!(!first.contains(key), "{key} in {first}");
    }
    let center = good(&first);
    assert!(center.services.contains_key("s") && center.agents.len() == 1 && center.sign_in.is_empty());
    assert_eq!(good(&kept), center, "the comments do not affect parsing");
}

#[test]
fn the_comments_are_ignored_after_the_text_is_edited() {
    let new = format!("{OLD}title = \"Help\"\n");
    let kept = level::stored(&new, &good(&new), 1);
    let edited = kept.replacen("title = \"U\"", "title = \"V\"", 1);
    assert_eq!(level::applied(&edited).0, edited);
}
