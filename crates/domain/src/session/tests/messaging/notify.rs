//! Tests of push notifications and resume email.

use holdfast_base::types::{Audience, PartyId, Seq, Time};
use holdfast_config::center::messaging::{CustomPush, Push};

use crate::session::event::{
    Actor, DeliveryOutcome, DeliveryRecorded, DeliveryTarget, Event, EventKind, MessageDeleted,
    RemoveDeliveryTarget, TargetId, TargetKind, TargetRemoval,
};
use crate::session::input::Act;
use crate::session::tests::{Harness, StartState};
use crate::session::{PUSH_WHILE_PRESENT_DETAIL, Phase};
use crate::stored::{decode_session, encode_session};

const MINUTE_MS: u64 = 60_000;

fn device(name: &str, address: &str) -> DeliveryTarget {
    DeliveryTarget { device: Some(name.into()), ..DeliveryTarget::new(TargetKind::Push, "custom", address) }
}

fn add_target(play: &mut Harness, actor: &str, target: DeliveryTarget) {
    play.submit(play.by(actor), Act::AddDeliveryTarget(Box::new(target)));
}

fn remove_target(play: &mut Harness, actor: &str, kind: TargetKind, device: Option<&str>) {
    let removal =
        RemoveDeliveryTarget { kind, id: None, device: device.map(Into::into), reason: TargetRemoval::Gone };
    play.submit(play.by(actor), Act::RemoveDeliveryTarget(removal));
}

fn served() -> Harness {
    let mut play = Harness::at(StartState::Served);
    play.service.timers.idle_alert_after = 600 * MINUTE_MS;
    play
}

fn with_device() -> Harness {
    let mut play = served();
    add_target(&mut play, "customer", device("phone", "a"));
    play
}

fn with_email() -> Harness {
    let mut play = served();
    (play.service.asynchronous.enabled, play.service.asynchronous.resume_email) = (true, true);
    play.script("+1s customer sets customer.email cleo@example.com\n+1s clock");
    play
}

/// The customer's connection closes, after it was handed every event so far.
fn disconnect(play: &mut Harness) {
    play.presence.mark_sent(PartyId(1), play.session.seq());
    play.script("+1s customer disconnects");
}

fn go_away(play: &mut Harness) {
    disconnect(play);
    play.script("+20s clock");
}

/// The texts of others that the first pending notification covers, and when it is due.
fn pending_notification(play: &Harness) -> Option<(Vec<&str>, Time)> {
    let (state, due) = play.session.pending_deliveries().next()?;
    let range = play.session.unread_after(state).next()..=state.pending_seq;
    let covered =
        play.events.iter().filter(|event| range.contains(&event.seq) && event.audience == Audience::All);
    let texts = covered.filter_map(|event| match &event.kind {
        EventKind::Message { text, .. } if event.by != Actor::Party(PartyId(1)) => Some(text.as_str()),
        _ => None,
    });
    Some((texts.collect(), due))
}

fn record_sent(play: &mut Harness) {
    let (state, _) = play.session.pending_deliveries().next().expect("a pending delivery");
    let record = DeliveryRecorded::new(state.id, state.pending_seq, DeliveryOutcome::Sent);
    play.submit(Actor::System, Act::RecordDelivery(record));
}

fn assert_checkpoint_is_complete(play: &Harness) {
    let mut bytes = Vec::new();
    encode_session(&play.session, &mut bytes);
    assert!(decode_session(&bytes).is_ok_and(|restored| restored == play.session));
}

fn addresses(play: &Harness) -> Vec<&str> {
    play.session.targets().map(|state| state.target.address.as_str()).collect()
}

#[test]
fn one_notification_covers_everything_that_was_not_handed_to_the_customer() {
    let mut play = with_device();
    play.script("+1s eve says seen");
    disconnect(&mut play);
    play.script("+1s eve says one\n+1s eve tells staff internal");
    assert_eq!(pending_notification(&play), None, "the customer is not away yet");
    play.script("+20s clock");
    assert_eq!(pending_notification(&play), Some((vec!["one"], Time(0))));
    record_sent(&mut play);
    play.script("+1s eve tells staff internal");
    assert_eq!(pending_notification(&play), None);
    play.script("+1s eve says two\n+1s crm says three");
    assert_eq!(pending_notification(&play), Some((vec!["one", "two", "three"], Time(0))));
    assert_checkpoint_is_complete(&play);
}

#[test]
fn a_return_cancels_the_notification_but_not_what_is_still_unread() {
    let mut play = with_device();
    go_away(&mut play);
    assert_eq!(pending_notification(&play), None, "nothing is unread");
    play.script("+1s eve says one\n+1s customer polls\n+1s clock");
    assert_eq!(pending_notification(&play), None);
    play.script("+20s clock");
    assert_eq!(pending_notification(&play), Some((vec!["one"], Time(0))));
    play.script("+1s customer connects\n+1s clock");
    go_away(&mut play);
    assert_eq!(pending_notification(&play), None);
}

#[test]
fn after_a_takeover_the_read_marker_counts() {
    let mut play = with_device();
    play.script("+1s eve says read");
    play.script(&format!("+1s customer reads {}\n+1s eve says shown", play.session.seq()));
    play.take_over();
    play.script("+0s eve connects\n+20s clock");
    assert_eq!(pending_notification(&play), Some((vec!["shown"], Time(0))));
}

#[test]
fn a_customer_with_a_device_does_not_leave_by_absence() {
    let mut play = with_device();
    go_away(&mut play);
    play.script("+3600s clock");
    assert_eq!(play.session.phase(), Phase::Online);
    assert!(play.session.parties().any(|(party, is_away)| party.id == PartyId(1) && is_away));
    remove_target(&mut play, "customer", TargetKind::Push, Some("phone"));
    play.script("+3600s clock");
    assert!(play.session.parties().all(|(party, _)| party.id != PartyId(1)));
}

#[test]
fn without_a_target_away_stores_nothing_new() {
    let mut play = served();
    go_away(&mut play);
    assert!(matches!(
        play.events.last().map(|event| &event.kind),
        Some(EventKind::Away { seen_seq: None, .. })
    ));
}

#[test]
fn a_fourth_device_replaces_the_oldest_and_a_known_one_is_updated() {
    let mut play = with_device();
    let seq = play.session.seq();
    add_target(&mut play, "customer", device("phone", "a"));
    assert_eq!(play.session.seq(), seq, "a retry adds no event");
    for (name, address) in [("tablet", "b"), ("laptop", "c"), ("tablet", "d")] {
        add_target(&mut play, "customer", device(name, address));
    }
    assert_eq!(addresses(&play), ["a", "d", "c"]);
    add_target(&mut play, "customer", device("watch", "e"));
    assert_eq!(addresses(&play), ["d", "c", "e"]);
    add_target(&mut play, "customer", device("renamed", "c"));
    add_target(&mut play, "customer", DeliveryTarget { name: "fcm".into(), ..device("watch", "f") });
    assert_eq!(addresses(&play), ["d", "c", "f"]);
}

#[test]
fn only_a_customer_adds_and_removes_their_own_devices() {
    let mut play = with_device();
    add_target(&mut play, "eve", device("desk", "b"));
    add_target(&mut play, "crm", device("crm", "c"));
    add_target(&mut play, "customer", DeliveryTarget { kind: TargetKind::Email, ..device("mail", "d") });
    remove_target(&mut play, "eve", TargetKind::Push, Some("phone"));
    assert_eq!(play.output.matches("refused").count(), 4, "{}", play.output);
    play.script("+1s crm invites");
    remove_target(&mut play, "customer", TargetKind::Push, Some("phone"));
    assert_eq!(addresses(&play), ["a"], "a guest cannot remove it");
}

#[test]
fn a_guest_cannot_have_the_customers_resume_link_sent_to_another_address() {
    let mut play = with_email();
    play.script("+1s crm invites\n+1s clock");
    assert_eq!(addresses(&play), ["cleo@example.com"]);
    assert_ne!(play.by("customer"), Actor::Party(PartyId(1)));
    play.script("+1s customer sets customer.email guest@example.com\n+1s clock");
    assert_eq!(addresses(&play), [""; 0]);
    play.script("+1s eve removes customer\n+1s clock");
    assert_eq!((play.session.phase(), addresses(&play).len()), (Phase::Online, 0));
}

#[test]
fn the_last_answer_is_sent_after_the_close_unless_the_customer_was_removed() {
    let mut play = with_device();
    go_away(&mut play);
    play.script("+1s eve says bye\n+1s eve concludes\n+1s journals answer");
    assert_eq!(
        (play.session.phase(), pending_notification(&play)),
        (Phase::Offline, Some((vec!["bye"], Time(0))))
    );
    record_sent(&mut play);
    assert_eq!(play.session.phase(), Phase::Stopped);

    let mut play = with_device();
    go_away(&mut play);
    play.script("+1s eve says one\n+1s eve removes customer\n+1s eve says two");
    assert_eq!(pending_notification(&play), None);
}

#[test]
fn a_pending_notification_covers_a_retraction() {
    let mut play = with_device();
    go_away(&mut play);
    play.script("+1s eve says oops");
    let message = play.session.seq();
    let by = play.by("eve");
    let kind = EventKind::MessageDeleted(MessageDeleted { seq: message, retracted: true });
    let seq = message.next();
    let audience = Audience::All;
    play.session.apply(&Event { seq, at: play.now, by, audience, request_id: None, masked_count: 0, kind });
    assert_eq!(play.session.target(TargetId(1)).map(|state| state.pending_seq), Some(seq));
}

#[test]
fn a_payload_subscription_gets_events_while_the_customer_is_present() {
    let mut play = served();
    let custom = Some(CustomPush { payload: true, ..CustomPush::default() });
    play.center.push = Some(Push { custom, ..Push::default() });
    let details = [(PUSH_WHILE_PRESENT_DETAIL.to_owned(), String::new())].into();
    add_target(&mut play, "customer", DeliveryTarget { details, ..device("rest", "a") });
    add_target(&mut play, "customer", device("app", "b"));
    let pending = |play: &Harness| -> Vec<(u32, Seq)> {
        play.session.pending_deliveries().map(|(state, _)| (state.id.0, state.pending_seq)).collect()
    };
    play.script("+1s eve says one");
    assert_eq!(pending(&play), [(1, play.session.seq())]);
    go_away(&mut play);
    play.script("+1s sam joins all");
    assert_eq!(pending(&play), [(1, play.session.seq()), (2, play.session.seq())]);
}

#[test]
fn emails_keep_their_intervals_and_stop_after_five_until_the_customer_returns() {
    let mut play = with_email();
    go_away(&mut play);
    let mut due = Time(0);
    for count in 1..=5 {
        play.script("+1s eve says news");
        assert_eq!(pending_notification(&play), Some((vec!["news"; count], due)));
        play.advance_to(due);
        record_sent(&mut play);
        due = play.now.plus(if count == 1 { MINUTE_MS } else { 15 * MINUTE_MS });
    }
    play.script("+1s eve says more");
    assert_eq!(pending_notification(&play), None);
    play.script("+1s customer connects\n+1s clock");
    go_away(&mut play);
    play.script("+1s eve says again");
    assert_eq!(pending_notification(&play), Some((vec!["again"], due)));
    play.script("+1s eve closes");
    assert_eq!(pending_notification(&play), Some((vec!["again"], Time(0))), "the close ends the wait");
    assert_checkpoint_is_complete(&play);
}

#[test]
fn the_email_target_follows_the_address_and_the_service_until_the_customer_unsubscribes() {
    let mut play = with_email();
    assert_eq!(addresses(&play), ["cleo@example.com"]);
    for (given, expected) in
        [("a@example.com, b@example.com", None), ("new@example.com", Some("new@example.com"))]
    {
        play.script(&format!("+1s customer sets customer.email {given}\n+1s clock"));
        assert_eq!(addresses(&play).first().copied(), expected);
    }
    for is_enabled in [false, true] {
        play.service.asynchronous.resume_email = is_enabled;
        play.script("+1s clock");
        assert_eq!(addresses(&play).len(), usize::from(is_enabled));
    }
    remove_target(&mut play, "customer", TargetKind::Email, None);
    play.script("+1s customer sets customer.email other@example.com\n+1s clock");
    assert!(addresses(&play).is_empty());
}
