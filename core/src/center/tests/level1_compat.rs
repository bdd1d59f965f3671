//! What the release before reads of a configuration, and that nothing is lost by it.

use super::super::level1_compat::{applied, stored};
use super::good;

const OLD: &str =
    "[unit.u]\ntitle = \"U\"\n[queue.q]\nunit = \"u\"\n[service.s]\nunit = \"u\"\nqueue = \"q\"\n";

#[test]
fn what_the_release_before_knows_is_stored_as_it_is() {
    assert_eq!(stored(OLD, &good(OLD)), OLD);
    assert_eq!(applied(OLD), OLD);
}

#[test]
fn what_it_does_not_know_is_below_in_comments_and_comes_back() {
    let new = format!(
        "{OLD}title = \"Help\" # mine\r\nfields = [{{ name = \"order\" }}]\n\n[sign_in.c]\nissuer = \"https://l\"\nclient = \"h\"\n\
         [agent.ann]\nnick = \"Ann\"\nunits = [\"u\"]\nroles = [\"admin\"]"
    );
    let kept = stored(&new, &good(&new));
    assert_eq!(applied(&kept), new);
    let first: String = kept.lines().filter(|line| !line.starts_with('#')).collect::<Vec<_>>().join("\n");
    for key in ["title = \"Help\"", "fields", "sign_in"] {
        assert!(!first.contains(key), "{key} in {first}");
    }
    let center = good(&first);
    assert!(center.services.contains_key("s") && center.agents.len() == 1 && center.sign_in.is_empty());
    assert_eq!(good(&kept), center, "comments say nothing to whoever does not look for them");
}

#[test]
fn whoever_edits_what_the_release_before_shows_has_made_another_configuration() {
    let new = format!("{OLD}title = \"Help\"\n");
    let kept = stored(&new, &good(&new));
    let edited = kept.replacen("title = \"U\"", "title = \"V\"", 1);
    assert_eq!(applied(&edited), edited);
}
