//! Confirmations and bound arguments on a channel, where a question may never arrive.

use holdfast_base::types::Time;
use holdfast_config::center::integrations::BindSource;

use super::*;
use crate::session::email;

const ANN: &str = "ann@example.org";

fn receive_email(play: &mut Harness, address: &str, text: &str, change: impl FnOnce(&mut ChannelEvent)) {
    let origin = ChannelOrigin { name: "mail".into(), address: address.into(), ..ChannelOrigin::default() };
    let message = ChannelMessage { text: text.into(), ..ChannelMessage::default() };
    let mut event = ChannelEvent {
        init: Some(Box::new(SessionInit { channel: Some(Box::new(origin)), ..session_init() })),
        reply_address: address.into(),
        provider_sent_at: Some(play.now),
        is_thread_searched: true,
        ..ChannelEvent::new("mail", ChannelEventKind::Message(message))
    };
    change(&mut event);
    play.submit(Actor::System, Act::ReceiveChannelEvent(Box::new(event)));
    play.identify();
}

fn with_unsent_question(address: &str) -> Harness {
    let mut play = configured();
    play.center.channels = crate::session::tests::waiting::channels();
    play.center.bots.get_mut("robin").unwrap().answer_within = 60_000;
    play.center.actions.get_mut("refund").unwrap().bind =
        [("customer".into(), BindSource::VerifiedEmail)].into();
    receive_email(&mut play, address, "Can I get my money back?", |_| ());
    play.script("0:30 clock").propose("refund", SMALL);
    play
}

/// Ends all waiting requests, and returns the position of the last.
fn finish_deliveries(play: &mut Harness, outcome: DeliveryOutcome) -> Seq {
    let mut position = Seq(0);
    while let Some(next) = play.session.next_send() {
        position = next.send_position;
        play.submit(
            Actor::System,
            Act::RecordDelivery(DeliveryRecorded::new(next.target, next.message_seq, outcome)),
        );
    }
    position
}

fn confirms(play: &mut Harness, change: impl FnOnce(&mut ChannelEvent)) -> bool {
    receive_email(play, ANN, "Yes", change);
    assert!(
        play.pending_arguments().is_some() || play.last_action_end().1 == ActionEnd::OtherMessage,
        "{}",
        play.transcript()
    );
    play.pending_arguments().is_some()
}

#[test]
fn a_channels_customer_confirms_by_text_and_is_bound_to_their_verified_address() {
    let mut play = with_unsent_question(ANN);
    finish_deliveries(&mut play, DeliveryOutcome::Sent);
    assert!(confirms(&mut play, |_| ()));
    assert!(play.pending_arguments().unwrap().contains(r#""customer":"ann@example.org""#));
    assert!(with_unsent_question("unverified:ann@example.org").last_action_end().2.contains("not verified"));
}

#[test]
fn a_typed_answer_counts_only_after_the_question_was_sent() {
    assert!(!confirms(&mut with_unsent_question(ANN), |_| ()));
    let mut play = with_unsent_question(ANN);
    play.script("+20s clock");
    finish_deliveries(&mut play, DeliveryOutcome::Sent);
    let before_sending = Some(Time(play.now.0 - 10_000));
    assert!(!confirms(&mut play, |event| event.provider_sent_at = before_sending));
}

#[test]
fn an_answer_that_cites_a_message_counts_only_for_that() {
    let cites = |is_sent: bool, earlier_by: u64| {
        let mut play = with_unsent_question(ANN);
        let waiting = play.session.next_send().unwrap().send_position;
        let position = if is_sent { finish_deliveries(&mut play, DeliveryOutcome::Sent) } else { waiting };
        let cited = format!("{} {}", play.session.id(), position.0 - earlier_by);
        confirms(&mut play, |event| drop(event.facts.insert(email::ANSWERED_EMAIL_FACT.into(), cited)))
    };
    assert_eq!(
        [cites(true, 0), cites(false, 0), cites(true, 1), cites(false, 1)],
        [true, true, false, false]
    );
    let quotes = |earlier_by: u64| {
        let mut play = with_unsent_question(ANN);
        let seq = Seq(play.session.question().unwrap().seq.0 - earlier_by);
        finish_deliveries(&mut play, DeliveryOutcome::Sent);
        confirms(&mut play, |event| {
            let ChannelEventKind::Message(message) = &mut event.kind else { panic!() };
            message.reply_to = Some(MessageId("quoted".into()));
            event.referenced_message =
                Some(ReferencedMessage { seq, extra_events: 0, is_from_customer: false });
        })
    };
    assert_eq!([quotes(0), quotes(1)], [true, false]);
}

#[test]
fn a_question_that_cannot_be_delivered_ends_the_proposal() {
    for outcome in [DeliveryOutcome::Failed, DeliveryOutcome::Skipped] {
        let mut play = with_unsent_question(ANN);
        finish_deliveries(&mut play, outcome);
        assert_eq!(play.last_action_end(), (ActionOutcome::Expired, ActionEnd::Abandoned, ""));
    }
}
