//! The link to a contact: what waits for the directory, and what a flow may know.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, ContactId, PreviousSession, Seq, SessionId, Time};

use crate::session::Phase;
use crate::session::event::{Actor, ContactIdentified, EventKind, SessionInit};
use crate::session::input::Act;
use crate::session::tests::flows::with_flow;
use crate::session::tests::play::{Harness, StartState, replay, session_init};

const FLOW: &str = r#"
[flow]
main = [
  { step = "hello", say = "[{{ contact_id[:4] }}|{{ previous.nick }}|{{ previous.at }}|{{ contact_tags | join }}]" },
  { step = "agent", queue = "support", prefer = "{{ previous.agent }}" },
]
"#;

fn create_with_email(mut play: Harness) -> Harness {
    let contact = BTreeMap::from([("email".to_owned(), "ann@example.com".to_owned())]);
    let init = Box::new(SessionInit { contact_attributes: contact, ..session_init() });
    play.submit(
        play.by("customer"),
        Act::Create { init, customer_nick: Some("Ann".into()), first_message: None },
    );
    play
}

/// The directory's result for a customer whom adam served before.
fn directory_result(play: &Harness, verified: bool, stamp: u8) -> ContactIdentified {
    ContactIdentified {
        contact_id: ContactId([stamp; 16]),
        verified,
        previous: Some(PreviousSession {
            session: SessionId([1; 16]),
            agent: AgentId("adam".into()),
            at: Time(60_500),
        }),
        tags: vec!["vip".into()],
        covered_seq: play.session.pending_identification().unwrap_or(Seq(0)),
        stamp: stamp.into(),
        is_blocked: false,
        disclosure: None,
        is_manually_chosen: false,
        language: None,
    }
}

fn identify(play: &mut Harness, verified: bool, stamp: u8) {
    let result = directory_result(play, verified, stamp);
    play.submit(Actor::System, Act::Identified(result.into()));
}

fn messages(play: &Harness) -> Vec<&str> {
    let texts = play.events.iter().map(|event| match &event.kind {
        EventKind::Message { text, .. } => text.as_str(),
        _ => "",
    });
    texts.filter(|text| !text.is_empty()).collect()
}

#[test]
fn a_flow_waits_for_the_contact_and_sees_it_only_if_it_is_verified() {
    for (verified, text) in [(true, "[0505|ADAM|1970-01-01T00:01:00Z|vip]"), (false, "[|||]")] {
        let mut play = create_with_email(with_flow(FLOW));
        play.script("+499ms clock");
        assert!(messages(&play).is_empty());
        identify(&mut play, verified, 5);
        assert_eq!(messages(&play), [text]);
        assert_eq!(play.session.routing.preferred_agent, Some(AgentId("adam".into())));
        assert!(!play.transcript_for("customer").contains("identified"));
        assert_eq!(replay(&play.events), play.session);
    }
}

#[test]
fn a_flow_waits_for_half_a_second_at_most_and_only_if_it_uses_the_contact() {
    let mut play = create_with_email(with_flow(FLOW));
    play.take_over();
    play.script("+500ms clock");
    assert_eq!((messages(&play), play.session.queue()), (vec!["[|||]"], Some("support")));
    assert_eq!(play.session.pending_identification(), Some(Seq(1)));
    assert_eq!(create_with_email(Harness::new()).session.queue(), Some("support"));
}

#[test]
fn the_stop_waits_for_the_directory_even_past_post_max() {
    let mut play = create_with_email(Harness::new());
    play.script("0:01 customer closes\n99:00:00 clock");
    assert_eq!(play.session.phase(), Phase::Offline);
    identify(&mut play, false, 5);
    assert_eq!(play.session.phase(), Phase::Stopped);
}

#[test]
fn only_the_system_links_and_an_older_or_repeated_result_changes_nothing() {
    let mut play = create_with_email(Harness::new());
    for who in ["customer", "sam", "crm"] {
        let result = directory_result(&play, true, 9);
        play.submit(play.by(who), Act::Identified(result.into()));
    }
    assert_eq!(play.session.head().contact_id, None);
    identify(&mut play, true, 7);
    let seq = play.session.seq();
    identify(&mut play, false, 5);
    identify(&mut play, true, 7);
    assert_eq!((play.session.seq(), play.session.head().contact_id), (seq, Some(ContactId([7; 16]))));
}

#[test]
fn userdata_identifies_a_conversation_until_it_has_a_link() {
    let mut play = Harness::at(StartState::Waiting);
    assert_eq!(play.session.pending_identification(), None);
    play.script("+1s customer sets customer.email nobody");
    let early = ContactIdentified::unlinked(play.session.id(), play.session.seq());
    play.script("+1s customer sets customer.email Ann@Example.com");
    let seq = play.session.seq();
    play.submit(Actor::System, Act::Identified(early.into()));
    assert_eq!(play.session.pending_identification(), Some(seq));
    let request = play.session.identify_request(&play.center).conversation;
    assert_eq!(
        (request.identifiers[0].value.as_str(), request.name.as_deref()),
        ("ann@example.com", Some("Ann"))
    );
    identify(&mut play, false, 5);
    play.script("+1s customer sets customer.email eve@example.com");
    assert_eq!(play.session.pending_link(), None);
    assert_eq!(play.session.pending_identification(), Some(play.session.seq()));
    identify(&mut play, false, 5);
    assert_eq!(play.session.pending_identification(), None);
}

#[test]
fn tag_changes_stay_pending_until_a_result_covers_them() {
    let flow = r#"
        [tag.vip]
        [tag.refund]
        [flow]
        main = [
          { step = "mark", add_tags = ["refund"], remove_tags = ["vip"], of = "contact" },
          { step = "show", say = "{{ contact_tags | join }}" },
          { step = "agent", queue = "support" },
        ]"#;
    let mut play = with_flow(flow);
    let tag = holdfast_config::center::Tag::default();
    play.center.tags.extend(["vip", "refund"].map(|name| (name.to_owned(), tag.clone())));
    let mut play = create_with_email(play);
    let first = directory_result(&play, true, 5);
    play.submit(Actor::System, Act::Identified(first.clone().into()));
    play.submit(Actor::System, Act::Identified(first.into()));
    assert_eq!(messages(&play), ["refund"]);
    let tags = play.session.identify_request(&play.center).tags.unwrap();
    assert_eq!((tags.add, tags.remove), (vec!["refund".to_owned()], vec!["vip".to_owned()]));
    assert_eq!(play.session.pending_identification(), Some(tags.seq));
    identify(&mut play, true, 5);
    assert_eq!(play.session.pending_identification(), None);
}

#[test]
fn the_head_names_the_last_human_agent() {
    let mut play = Harness::at(StartState::Served);
    assert_eq!(play.session.head().last_agent, Some(AgentId("eve".into())));
    play.script(
        "0:10 eve transfers adam\n0:11 adam reserved\n0:12 adam accepts\n0:13 sam joins all\n0:14 sam closes",
    );
    assert_eq!(play.session.head().last_agent, Some(AgentId("adam".into())));
}
