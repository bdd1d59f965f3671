//! Tags set by staff, API keys, flows and bots.

use holdfast_config::center::Tag;

use crate::session::event::{Actor, TAGS_MAX, TagChange, TagScope};
use crate::session::input::{Act, BotAct};
use crate::session::tests::flows::with_flow;
use crate::session::tests::{Harness, StartState};
use crate::session::{Effect, OutboundId};

const FLOW: &str = r#"
[tag.refund]
[tag.vip]
[tag.foreign]
[bot.faq]
url = "https://example.com/faq"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
nick = "Robin"
[flow]
main = [
  { step = "mark", add_tags = ["refund", "foreign"] },
  { step = "robin", if = "'refund' in tags and 'vip' not in tags", bot = "faq" },
  { step = "agent", queue = "support" },
]
"#;

fn configured(mut play: Harness) -> Harness {
    let numbered = (0..TAGS_MAX).map(|number| format!("t{number}"));
    for name in numbered.chain(["refund".into(), "vip".into()]) {
        play.center.tags.insert(name, Tag::default());
    }
    play.center.tags.insert("foreign".into(), Tag { units: vec!["other".into()], ..Tag::default() });
    play
}

fn change(add: &str, remove: &str) -> TagChange {
    let names = |list: &str| list.split_whitespace().map(str::to_owned).collect();
    TagChange { scope: TagScope::Conversation, add: names(add), remove: names(remove) }
}

fn tag(play: &mut Harness, actor: &str, add: &str, remove: &str) {
    play.submit(play.by(actor), Act::ChangeTags(change(add, remove)));
}

fn bot_tags(play: &mut Harness, change: TagChange) {
    let turn = play.session.effects().into_iter().find_map(|effect| match effect.effect {
        Effect::Outbound(OutboundId::Turn(party, seq)) => Some((party, seq)),
        _ => None,
    });
    let (party, seq) = turn.expect("the bot has a turn");
    play.submit(
        Actor::System,
        Act::BotTurn { party, seq, acts: vec![BotAct::ChangeTags(change)], step_result: None },
    );
}

#[test]
fn an_event_lists_only_the_tags_that_changed() {
    let mut play = configured(Harness::at(StartState::Served));
    tag(&mut play, "eve", "refund refund", "vip");
    tag(&mut play, "eve", "refund", "");
    tag(&mut play, "crm", "vip", "refund");
    play.assert(
        r#"0:02 2 tags Conversation +["refund"] -[] [Staff]
           0:02 crm tags Conversation +["vip"] -["refund"] [Staff]"#,
    );
    assert_eq!(play.session.head().tags, ["vip"]);
    assert_eq!(play.transcript_for("customer"), "");
}

#[test]
fn invalid_changes_are_rejected_whole() {
    let mut play = configured(Harness::at(StartState::Served));
    tag(&mut play, "customer", "vip", "");
    tag(&mut play, "adam", "vip", "");
    tag(&mut play, "eve", "vip unknown", "");
    tag(&mut play, "eve", "foreign", "");
    tag(&mut play, "eve", "vip", "vip");
    play.submit(play.by("eve"), Act::ChangeTags(TagChange { scope: TagScope::Contact, ..change("vip", "") }));
    play.assert(
        "0:02 refused: this role may not do that
         0:02 refused: the caller is not in this session
         0:02 refused: there is no such tag
         0:02 refused: there is no such tag
         0:02 refused: tag: cannot be both added and removed
         0:02 refused: this role may not do that",
    );
}

#[test]
fn a_conversation_has_at_most_sixteen_tags() {
    let mut play = configured(Harness::at(StartState::Served));
    let all: Vec<_> = (0..TAGS_MAX).map(|number| format!("t{number}")).collect();
    tag(&mut play, "eve", &all.join(" "), "");
    tag(&mut play, "eve", "vip", "");
    tag(&mut play, "eve", "refund", "t0");
    assert_eq!(play.output, "0:02 refused: tags is over its limit of 16\n");
    assert_eq!(play.session.head().tags, [&all[1..], &["refund".to_owned()]].concat());
}

#[test]
fn a_tag_outlives_its_configuration_and_can_change_until_the_stop() {
    let mut play = configured(Harness::at(StartState::Served));
    tag(&mut play, "eve", "vip refund", "");
    play.center.tags.clear();
    play.script("1:00 customer closes");
    tag(&mut play, "eve", "", "vip");
    play.script("1:10 eve concludes\n1:10 journals answer");
    tag(&mut play, "crm", "", "refund");
    assert_eq!(play.output, "1:10 refused: the interaction is over\n");
    assert_eq!(play.session.head().tags, ["refund"]);
}

#[test]
fn flows_and_bots_set_and_read_tags() {
    let mut play = configured(with_flow(FLOW));
    play.script("0:00 customer creates hi");
    assert_eq!(play.session.head().tags, ["refund"], "a tag of another unit is dropped");
    bot_tags(&mut play, change("vip", "refund"));
    assert_eq!(play.session.head().tags, ["vip"]);
    play.script("0:01 customer says more");
    bot_tags(&mut play, TagChange { scope: TagScope::Contact, ..change("vip", "") });
    assert!(!play.transcript().contains("tags Contact"), "the customer is anonymous");
    play.script("0:02 customer says more");
    bot_tags(&mut play, change("unknown", ""));
    assert_eq!(play.session.queue(), Some("support"), "an invalid turn fails the bot");
}
