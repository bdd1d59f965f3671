//! What tags, contacts and queues mean for a conversation's priority and reply time.

use holdfast_base::types::{ContactId, Seq};
use holdfast_config::center::{Source, parse};

use super::*;
use crate::session::Effect;

const TABLES: &str = r#"
unit.main.title = "Main"
queue.support.unit = "main"
service.chat = { unit = "main", queue = "support" }
tag.vip.priority = 20
tag.urgent = { priority = 10, reply_target = "10m" }
tag.slow.reply_target = "5h"
tag.gold = {}
"#;
const RULE: &str = r#"
[rule.gold]
when = "message"
if = "'vip' in contact_tags"
add_tags = ["gold"]
note = "A VIP"
"#;

fn with_tags(mut play: Harness, extra_toml: &str) -> Harness {
    let center = parse(&[Source { name: "center.toml", text: &format!("{TABLES}{extra_toml}") }]).unwrap();
    (play.center.tags, play.center.rules, play.center.level) = (center.tags, center.rules, 7);
    play
}

fn identify_vip(play: &mut Harness, verified: bool) {
    let result = ContactIdentified {
        contact_id: ContactId([5; 16]),
        verified,
        tags: vec!["vip".into()],
        stamp: 1,
        covered_seq: play.session.pending_identification().unwrap_or(Seq(0)),
        ..ContactIdentified::unlinked(play.session.id(), Seq(0))
    };
    play.submit(Actor::System, Act::Identified(result.into()));
}

fn change_tags(play: &mut Harness, add: &[&str], remove: &[&str]) {
    let names = |tags: &[&str]| tags.iter().map(|tag| (*tag).to_owned()).collect();
    let change = TagChange { scope: TagScope::Conversation, add: names(add), remove: names(remove) };
    play.submit(play.by("sam"), Act::ChangeTags(change));
}

fn count_events(play: &Harness, is_wanted: impl Fn(&EventKind) -> bool) -> usize {
    play.events.iter().filter(|event| is_wanted(&event.kind)).count()
}

#[test]
fn a_vip_has_priority_and_matches_a_rule_once_but_a_forged_sender_does_neither() {
    for (verified, priority, notes) in [(true, 20, 1), (false, 0, 0)] {
        let mut play = with_tags(with_inbox(""), RULE);
        customer_writes(&mut play, "wa");
        assert_eq!(play.session.inbox(), None);
        identify_vip(&mut play, verified);
        play.script("+1s eve says Hello");
        assert_eq!(inbox(&play).priority(), priority);
        assert_eq!(play.session.head().tags.len(), notes);
        assert_eq!(count_events(&play, |what| matches!(what, EventKind::Note { .. })), notes);
    }
}

#[test]
fn a_change_of_the_contacts_tags_ranks_only_a_verified_customers_conversation_again() {
    for (verified, priority, changes) in [(true, 10, 2), (false, 0, 0)] {
        let mut play = with_tags(with_inbox(""), "");
        customer_writes(&mut play, "wa");
        identify_vip(&mut play, verified);
        let links = |play: &Harness| count_events(play, |what| matches!(what, EventKind::Identified(_)));
        let before = links(&play);
        for (tags, expected) in [(vec![], 0), (vec![], 0), (vec!["urgent".to_owned()], priority)] {
            play.submit(
                Actor::System,
                Act::Identified(ContactIdentified::retagged(play.session.id(), tags).into()),
            );
            assert_eq!(inbox(&play).priority(), expected);
        }
        assert_eq!(links(&play), before + changes);
    }
}

#[test]
fn a_rule_that_reads_the_contact_runs_without_it_if_the_directory_is_silent() {
    let mut play = with_tags(with_inbox(""), &RULE.replace("'vip' in", "'vip' not in"));
    customer_writes(&mut play, "wa");
    play.script("+499ms clock");
    assert!(play.session.head().tags.is_empty());
    play.script("+1ms clock");
    assert!(inbox(&play).wait.is_some() && play.session.head().tags == ["gold"]);
}

#[test]
fn a_tag_only_shortens_the_target_from_the_same_start_and_a_miss_is_reported_once() {
    let mut play = with_tags(with_inbox(""), "");
    customer_writes(&mut play, "wa");
    let first = inbox(&play).wait.unwrap();
    play.script("20:00 clock");
    change_tags(&mut play, &["slow"], &[]);
    assert_eq!(inbox(&play).wait, Some(first));
    for _ in 0..2 {
        change_tags(&mut play, &["urgent"], &[]);
        play.script("+1s clock");
        let wait = inbox(&play).wait.unwrap();
        assert_eq!((wait.since, wait.due_at.since(wait.since)), (first.since, HOUR_MS / 6));
        assert_eq!(count_events(&play, |what| matches!(what, EventKind::ReplyDeadlineMissed(_))), 1);
        change_tags(&mut play, &[], &["urgent"]);
        assert_eq!((inbox(&play).wait, inbox(&play).priority()), (Some(first), 0));
    }
}

#[test]
fn a_queue_adds_its_priority_and_replaces_the_services_target() {
    let mut play = with_tags(with_inbox(""), "");
    play.service.reply_target = Some(2 * HOUR_MS);
    play.center.queues.get_mut("billing").unwrap().reply_target = Some(3 * HOUR_MS);
    customer_writes(&mut play, "wa");
    change_tags(&mut play, &["vip"], &[]);
    play.script("10:00 sam transfers billing");
    let wait = inbox(&play).wait.unwrap();
    assert_eq!((inbox(&play).priority(), wait.due_at.since(play.session.created_at())), (25, 3 * HOUR_MS));
}

#[test]
fn a_waiting_live_chat_has_the_priority_of_its_highest_tag_and_keeps_its_wait() {
    let mut play = with_tags(Harness::new(), "");
    play.script("0:00 customer creates Where is it?\n0:05 clock");
    let request = |play: &Harness| {
        play.session.effects().into_iter().find_map(|effect| {
            if let Effect::FindAgent(request) = effect.effect {
                Some((request.priority, request.waiting_since))
            } else {
                None
            }
        })
    };
    let (_, since) = request(&play).unwrap();
    change_tags(&mut play, &["urgent", "vip"], &[]);
    assert_eq!(request(&play), Some((20, since)));
    change_tags(&mut play, &[], &["vip"]);
    assert_eq!(request(&play), Some((10, since)));
}

#[test]
fn below_level_7_nothing_new_is_stored() {
    let mut play = with_inbox("");
    play.center.level = 6;
    customer_writes(&mut play, "wa");
    play.script("0:01 sam transfers billing");
    assert!(inbox(&play).urgency.is_none() && play.session.data().is_empty());
}

#[test]
fn a_queue_with_unknown_hours_is_rejected() {
    let text = format!("{TABLES}queue.support.hours = 'paris'");
    let problems = parse(&[Source { name: "center.toml", text: &text }]).unwrap_err();
    assert!(format!("{problems:?}").contains("paris"));
}
