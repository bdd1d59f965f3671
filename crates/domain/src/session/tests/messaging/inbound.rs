//! Tests of what the channel has reported. `shard/src/tests/inbound` covers threads and duplicates.

use holdfast_base::types::{Audience, PartyId, Role, Seq, Time};

use super::super::flows::with_flow;
use super::super::play::{Harness, session_init};
use crate::session::content::{Content, RichPart};
use crate::session::event::{
    Actor, ChannelEvent, ChannelEventKind, ChannelMessage, ChannelOrigin, EventKind, SessionInit,
};
use crate::session::input::{Act, BotAct};
use crate::session::{Effect, OutboundId, Phase};

const BOT: &str = r#"
[bot.faq]
url = "https://example.com/faq"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
[[flow.main]]
step = "robin"
bot = "faq"
[[flow.main]]
step = "agent"
queue = "support"
"#;

fn channel_act(kind: ChannelEventKind) -> Act {
    let origin = ChannelOrigin { name: "wa".into(), address: "4915155501234".into(), ..Default::default() };
    let init = Box::new(SessionInit { channel: Some(Box::new(origin)), ..session_init() });
    let event = ChannelEvent {
        reply_address: "4915155501234".into(),
        init: Some(init),
        ..ChannelEvent::new("wa", kind)
    };
    Act::ReceiveChannelEvent(Box::new(event))
}

fn message(text: &str) -> Act {
    channel_act(ChannelEventKind::Message(ChannelMessage { text: text.into(), ..ChannelMessage::default() }))
}

fn with_bot() -> Harness {
    let mut play = with_flow(BOT);
    play.submit(Actor::System, message("Hello"));
    play
}

fn bot_turn(play: &Harness) -> Option<(PartyId, Seq)> {
    play.session.effects().into_iter().find_map(|effect| match effect.effect {
        Effect::Outbound(OutboundId::Turn(party, seq)) => Some((party, seq)),
        _ => None,
    })
}

#[test]
fn a_bot_gets_each_channel_message_as_a_turn_with_the_typed_choice() {
    let mut play = with_bot();
    let menu = Content::quick_replies([("a".into(), "Order".into()), ("b".into(), "Invoice".into())]);
    let mut acts = vec![BotAct::SendContent("Which?".into(), Box::new(RichPart::Content(menu)))];
    for expected in [Some("b"), None] {
        let (party, seq) = bot_turn(&play).unwrap();
        play.submit(
            Actor::System,
            Act::BotTurn { party, seq, acts: std::mem::take(&mut acts), step_result: None },
        );
        play.submit(Actor::System, message("2"));
        let last = play.events.last().unwrap();
        let EventKind::Message { rich, .. } = &last.kind else { panic!("{last:?}") };
        assert_eq!(
            rich.as_deref().and_then(RichPart::answer).map(|answer| answer.picked_ids[0].as_str()),
            expected
        );
        assert_eq!(bot_turn(&play), Some((party, last.seq)));
    }
}

#[test]
fn only_a_node_submits_channel_events() {
    let mut play = with_bot();
    let before = play.session.seq();
    play.submit(Actor::Party(PartyId(1)), message("Forged"));
    play.submit(Actor::Integration("crm".into()), message("Forged"));
    assert_eq!((play.session.seq(), play.output.matches("may not").count()), (before, 2));
}

#[test]
fn an_invitation_does_not_open_a_conversation_on_a_channel() {
    let mut play = with_bot();
    let before = play.session.seq();
    let role = Role::Customer;
    let audience = Audience::All;
    play.submit(
        Actor::System,
        Act::Join { role, nick: "Guest".into(), agent: None, audience, invitation_holder: None },
    );
    assert_eq!((play.session.seq(), play.output.matches("may not").count()), (before, 1));
}

#[test]
fn a_conversation_whose_customer_was_removed_makes_way_for_the_next() {
    let mut play = with_bot();
    play.submit(Actor::System, channel_act(ChannelEventKind::Supersede));
    assert_eq!(play.session.phase(), Phase::Online, "an open conversation is never superseded");
    play.script("0:01 sam joins");
    play.submit(Actor::System, Act::RemoveParty { party: PartyId(1) });
    play.submit(Actor::System, message("Hello?"));
    assert!(play.output.contains("belongs to another conversation"), "{}", play.output);
    play.submit(Actor::System, channel_act(ChannelEventKind::Supersede));
    assert!(play.session.phase() > Phase::Online && play.session.is_final_on_channel());
}

#[test]
fn a_message_with_outdated_flags_does_not_end_an_opt_out() {
    let mut play = with_bot();
    let consent = ChannelEvent::new("wa", ChannelEventKind::Consent);
    let opt_out = ChannelEvent { opted_out: true, consent_changed_at: Time(5), ..consent };
    play.submit(Actor::System, Act::ReceiveChannelEvent(Box::new(opt_out)));
    play.submit(Actor::System, message("Overtaken"));
    assert!(play.session.is_opted_out());
    assert!(matches!(play.events.last().unwrap().kind, EventKind::Message { .. }));
}
