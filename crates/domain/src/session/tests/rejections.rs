//! Tests of rejected acts: missing permissions, wrong phases and exceeded limits.

use holdfast_base::limits;
use holdfast_base::types::{AgentId, Audience, MessageId, PartyId, ReservationId, Role, Seq};

use super::play::session_init;
use super::{Harness, StartState};
use crate::session::event::{Actor, AfterLeave, Notice, TransferTo};
use crate::session::input::{Act, ActRequest, Input};
use crate::session::{Presence, Rejection};

#[track_caller]
fn rejection_of(play: &Harness, by: Actor, act: Act) -> Rejection {
    let request = ActRequest { by, id: MessageId("r".into()), known_seq: None, act };
    let mut presence = Presence::starting_at(play.now);
    play.session
        .decide(&mut presence, &Input::Request(request), &play.context(), play.now)
        .expect_err("must be rejected")
}

fn send(text: impl Into<String>) -> Act {
    Act::message(text, Audience::All)
}

fn set_userdata(key: &str, value: impl Into<String>) -> Act {
    Act::ChangeUserdata { set: [(key.to_owned(), value.into())].into(), remove: Vec::new() }
}

fn join(role: Role, agent: Option<&str>, audience: Audience) -> Act {
    Act::Join {
        role,
        nick: "X".into(),
        agent: agent.map(|agent| AgentId(agent.into())),
        audience,
        invitation_holder: None,
    }
}

fn too_large(field: &'static str, limit: usize) -> Rejection {
    Rejection::TooLarge { field, limit: limit as u64 }
}

#[test]
fn a_session_must_be_created_first_and_only_once() {
    let play = Harness::new();
    assert_eq!(rejection_of(&play, Actor::System, send("x")), Rejection::NoSession);
    let play = Harness::at(StartState::Waiting);
    let act = Act::Create { init: Box::new(session_init()), customer_nick: None, first_message: None };
    assert_eq!(rejection_of(&play, Actor::System, act), Rejection::AlreadyCreated);
}

#[test]
fn non_participants_are_rejected() {
    let play = Harness::at(StartState::Served);
    assert_eq!(rejection_of(&play, Actor::Party(PartyId(0)), send("x")), Rejection::NotInSession);
    assert_eq!(rejection_of(&play, Actor::Party(PartyId(9)), send("x")), Rejection::NotInSession);
    let adam = || play.by("adam");
    assert_eq!(rejection_of(&play, adam(), send("x")), Rejection::NotInSession);
    assert_eq!(rejection_of(&play, adam(), set_userdata("staff.a", "1")), Rejection::NotInSession);
    assert_eq!(rejection_of(&play, adam(), Act::Close), Rejection::NotInSession);
    assert_eq!(rejection_of(&play, adam(), Act::Note { text: "x".into() }), Rejection::NotInSession);
    assert_eq!(rejection_of(&play, adam(), Act::Leave { then: AfterLeave::Close }), Rejection::NotInSession);
    assert_eq!(
        rejection_of(&play, adam(), Act::Conclude { disposition: None, note: None }),
        Rejection::NotAssigned
    );
    assert_eq!(
        rejection_of(&play, adam(), join(Role::Agent, Some("adam"), Audience::All)),
        Rejection::NotAllowed
    );
    assert_eq!(
        rejection_of(&play, adam(), join(Role::Supervisor, Some("adam"), Audience::All)),
        Rejection::NotAllowed
    );
    assert_eq!(
        rejection_of(&play, adam(), Act::Accept { reservation: ReservationId(1) }),
        Rejection::NoOffer
    );
    assert_eq!(rejection_of(&play, adam(), Act::RemoveParty { party: PartyId(1) }), Rejection::NotAllowed);
    assert!(play.session.reader(&adam(), false).is_err());
}

#[test]
fn customers_cannot_perform_staff_acts() {
    let play = Harness::at(StartState::Served);
    let customer = || play.by("customer");
    let staff = Act::message("x", Audience::Staff);
    for act in [
        staff,
        Act::Note { text: "x".into() },
        Act::Disposition { code: "solved".into() },
        Act::Conclude { disposition: None, note: None },
        Act::Transfer { target: TransferTo::Queue("billing".into()) },
        Act::Accept { reservation: ReservationId(1) },
        Act::Decline { reservation: ReservationId(1) },
        Act::RemoveParty { party: PartyId(2) },
        join(Role::Customer, None, Audience::All),
        join(Role::Agent, Some("eve"), Audience::All),
    ] {
        assert_eq!(rejection_of(&play, customer(), act.clone()), Rejection::NotAllowed, "{act:?}");
    }
    assert_eq!(rejection_of(&play, customer(), set_userdata("staff.a", "1")), Rejection::WrongNamespace);
    assert_eq!(rejection_of(&play, customer(), set_userdata("system.a", "1")), Rejection::WrongNamespace);
    assert_eq!(rejection_of(&play, customer(), set_userdata("a", "1")), Rejection::WrongNamespace);
    let mut own = session_init();
    own.data.insert("staff.vip".into(), "yes".into());
    let act = Act::Create { init: Box::new(own), customer_nick: Some("Ann".into()), first_message: None };
    assert_eq!(rejection_of(&Harness::new(), Actor::Party(PartyId(1)), act), Rejection::WrongNamespace);
}

#[test]
fn staff_cannot_act_as_the_system_and_integrations_cannot_accept_offers() {
    let mut play = Harness::at(StartState::Waiting);
    play.script("0:01 eve reserved");
    assert_eq!(
        rejection_of(&play, play.by("crm"), Act::Accept { reservation: ReservationId(1) }),
        Rejection::NotAllowed
    );
    assert_eq!(
        rejection_of(&play, play.by("adam"), Act::Accept { reservation: ReservationId(1) }),
        Rejection::NoOffer
    );
    assert_eq!(
        rejection_of(&play, play.by("eve"), Act::Accept { reservation: ReservationId(2) }),
        Rejection::NoOffer
    );
    play.script("0:02 eve accepts");
    assert_eq!(rejection_of(&play, play.by("eve"), set_userdata("system.a", "1")), Rejection::WrongNamespace);
    let nobody = Act::message("x", Audience::Nobody);
    assert_eq!(rejection_of(&play, play.by("eve"), nobody), Rejection::NotAllowed);
    let nowhere = Act::Transfer { target: TransferTo::Queue("nowhere".into()) };
    assert_eq!(rejection_of(&play, play.by("eve"), nowhere), Rejection::UnknownTarget);
    let sam = Act::Transfer { target: TransferTo::Agent(AgentId("sam".into())) };
    assert_eq!(rejection_of(&play, play.by("eve"), sam), Rejection::UnknownTarget);
    assert_eq!(
        rejection_of(&play, play.by("eve"), Act::Disposition { code: "odd".into() }),
        Rejection::NoDisposition
    );
    assert_eq!(
        rejection_of(&play, play.by("eve"), Act::RemoveParty { party: PartyId(9) }),
        Rejection::NoParty
    );
    assert_eq!(
        rejection_of(&play, play.by("crm"), join(Role::Flow, None, Audience::All)),
        Rejection::NotAllowed
    );
    assert_eq!(
        rejection_of(&play, play.by("crm"), join(Role::Customer, None, Audience::Staff)),
        Rejection::NotAllowed
    );
}

#[test]
fn after_the_close_only_wrap_up_is_accepted() {
    let mut play = Harness::at(StartState::Served);
    play.script("1:00 eve closes");
    assert_eq!(rejection_of(&play, play.by("customer"), send("x")), Rejection::Closed);
    assert_eq!(rejection_of(&play, play.by("crm"), send("x")), Rejection::Closed);
    assert_eq!(
        rejection_of(&play, play.by("crm"), join(Role::Customer, None, Audience::All)),
        Rejection::Closed
    );
    assert_eq!(rejection_of(&play, play.by("adam"), Act::Note { text: "x".into() }), Rejection::NotInSession);
    play.script("1:01 eve sets staff.a 1\n 1:02 eve concludes\n 1:03 journals answer");
    assert_eq!(rejection_of(&play, play.by("customer"), send("x")), Rejection::Stopped);
    assert_eq!(rejection_of(&play, play.by("eve"), Act::Note { text: "x".into() }), Rejection::Stopped);
}

#[test]
fn texts_have_limits() {
    let play = Harness::at(StartState::Served);
    let customer = || play.by("customer");
    let malformed = |act: Act| matches!(rejection_of(&play, customer(), act), Rejection::Malformed { .. });
    for text in ["", "a\u{0}b", "a\u{7f}", "a\u{85}b", "\u{1b}[0m"] {
        assert!(malformed(send(text)), "{text:?}");
    }
    let long = "x".repeat(limits::TEXT_BYTES + 1);
    assert_eq!(rejection_of(&play, customer(), send(long.clone())), too_large("text", limits::TEXT_BYTES));
    let typing = Act::Typing { is_typing: true, preview: Some(long.clone()) };
    assert_eq!(rejection_of(&play, customer(), typing), too_large("preview", limits::TEXT_BYTES));
    assert_eq!(
        rejection_of(&play, play.by("eve"), Act::Note { text: long }),
        too_large("note", limits::TEXT_BYTES)
    );
    let notice = |notice| Act::Notice { notice, audience: Audience::All };
    assert!(malformed(notice(Notice::Url("javascript:alert(1)".into()))));
    assert!(malformed(notice(Notice::Url("https://a b".into()))));
    assert!(malformed(notice(Notice::NickChanged("a\nb".into()))));
    assert!(malformed(notice(Notice::Read(Seq(1_000)))));
    let nick = notice(Notice::NickChanged("ñ".repeat(129)));
    assert_eq!(rejection_of(&play, customer(), nick), too_large("nick", limits::NICK_CHARS));
    let custom = Notice::Custom { name: "n".into(), data: "x".repeat(limits::TEXT_BYTES) };
    assert_eq!(rejection_of(&play, customer(), notice(custom)), too_large("data", limits::TEXT_BYTES));
}

#[test]
fn input_exactly_at_the_limits_is_accepted() {
    let mut play = Harness::at(StartState::Served);
    play.submit(play.by("customer"), send("x".repeat(limits::TEXT_BYTES)));
    play.submit(
        play.by("customer"),
        Act::Notice { notice: Notice::NickChanged("ñ".repeat(128)), audience: Audience::All },
    );
    for at in 0..limits::USERDATA_KEYS_MAX {
        play.submit(play.by("eve"), set_userdata(&format!("staff.k{at:03}"), "x".repeat(600)));
        play.advance_to(play.now.plus(50));
    }
    assert_eq!((play.output.as_str(), play.session.data().len()), ("", limits::USERDATA_KEYS_MAX));
    assert_eq!(
        rejection_of(&play, play.by("eve"), set_userdata("staff.more", "")),
        too_large("data", limits::USERDATA_KEYS_MAX)
    );
    let big = set_userdata("staff.k000", "x".repeat(10_000));
    assert_eq!(rejection_of(&play, play.by("eve"), big), too_large("data", limits::USERDATA_BYTES));
    let key = format!("staff.{}", "k".repeat(limits::USERDATA_KEY_BYTES));
    assert_eq!(
        rejection_of(&play, play.by("eve"), set_userdata(&key, "")),
        too_large("data key", limits::USERDATA_KEY_BYTES)
    );
}

#[test]
fn the_number_of_parties_is_limited() {
    let mut play = Harness::at(StartState::Served);
    for _ in 2..limits::PARTIES_MAX {
        play.script("+1s crm invites");
    }
    assert_eq!(play.output, "");
    let one_more = join(Role::Customer, None, Audience::All);
    assert_eq!(rejection_of(&play, play.by("crm"), one_more), too_large("parties", limits::PARTIES_MAX));
}

#[test]
fn creation_data_has_limits() {
    let play = Harness::new();
    let create = |change: fn(&mut crate::session::event::SessionInit), nick: &str| {
        let mut init = session_init();
        change(&mut init);
        Act::Create { init: Box::new(init), customer_nick: Some(nick.into()), first_message: None }
    };
    let by = || Actor::Party(PartyId(1));
    let many = create(
        |init| init.contact_attributes.extend((0..33).map(|n| (format!("k{n}"), String::new()))),
        "Ann",
    );
    assert_eq!(rejection_of(&play, by(), many), too_large("contact", limits::CONTACT_KEYS_MAX));
    let big = create(
        |init| drop(init.contact_attributes.insert("k".into(), "x".repeat(limits::CONTACT_BYTES))),
        "Ann",
    );
    assert_eq!(rejection_of(&play, by(), big), too_large("contact", limits::CONTACT_BYTES));
    assert!(matches!(
        rejection_of(&play, by(), create(|_| {}, "")),
        Rejection::Malformed { field: "nick", .. }
    ));
}
