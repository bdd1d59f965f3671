//! What a conversation stores for each kind of event, and that flows, masks and workbins apply to it.

use holdfast_base::limits;
use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::ParkStage;
use holdfast_domain::session::content::{Answer, RichPart};
use holdfast_domain::session::event::{CHANNEL_TEXT_BYTES_MAX, Event, EventKind, MediaRef, Park};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::messaging::inbound::{
    DropReason, InboundAck, InboundEvent, InboundKind, InboundMessage,
};
use holdfast_shard_api::{Delivery, Mailbox};

use super::super::harness::{auditor, expect_accepted, staff};
use super::{ChannelNode, expect_stored, text, with_channel_node};

const CARD: &str = "4111 1111 1111 1111";
const MASKED: &str = "**** **** **** 1111";
const UNMATCHED: InboundAck = InboundAck::Dropped(DropReason::Unmatched);
const REJECTED: InboundAck = InboundAck::Dropped(DropReason::Rejected);

fn files(caption: &str, count: usize) -> InboundMessage {
    let file = MediaRef { location: CARD.into(), name: Some(format!("{CARD}.pdf")), ..MediaRef::default() };
    InboundMessage { text: caption.into(), files: vec![file; count], ..InboundMessage::default() }
}

fn reaction(target: &str, emoji: Option<&str>) -> InboundKind {
    InboundKind::Reaction { target: target.into(), emoji: emoji.map(str::to_owned) }
}

fn edit(target: &str, text: &str, revision: u64) -> InboundKind {
    InboundKind::Edit { target: target.into(), text: text.into(), revision: Some(revision) }
}

fn echo(text: &str) -> InboundKind {
    InboundKind::Echo { message: files(text, 0), correlation: None }
}

impl ChannelNode {
    /// The events of the provider's message with this id.
    async fn message_seqs(&self, session: SessionId, id: &str) -> Vec<Seq> {
        let has_id =
            |event: &Event| event.kind.meta()?.provider_id.as_ref().filter(|own| *own == id).map(drop);
        self.filter_map_events(session, |event| has_id(event).map(|()| event.seq)).await
    }

    async fn is_parked(&self, session: SessionId) -> bool {
        let parking = self.node.router.summary(auditor(), session).await.unwrap().head.parking;
        parking.is_some_and(|parking| parking.stage == ParkStage::Parked)
    }

    async fn data(&self, session: SessionId, key: &str) -> Option<String> {
        self.node.router.summary(auditor(), session).await.unwrap().data.remove(key)
    }
}

#[test]
fn channel_text_is_normalized_masked_and_then_split() {
    with_channel_node(async |inbox| {
        let session = expect_stored(inbox.send("wa", "m1", text(&format!("card\r\n{CARD}\u{0}"))).await);
        let filler = "é".repeat(limits::TEXT_BYTES / 2 - 5);
        expect_stored(inbox.send("wa", "m2", text(&format!("{filler} {CARD} end"))).await);
        expect_stored(inbox.send("wa", "m3", InboundKind::Unsupported("poll".into())).await);
        let texts = inbox.inbound_texts(session).await;
        assert_eq!([&texts[0], &texts[3]], [&format!("card\n{MASKED}"), "Unsupported message (poll)"]);
        assert_eq!(
            (texts[1].len(), texts[1..3].concat()),
            (limits::TEXT_BYTES, format!("{filler} {MASKED} end"))
        );

        expect_stored(inbox.send("wa", "m4", text(&"x".repeat(3 << 20))).await);
        let huge = inbox.inbound_texts(session).await[4..].concat();
        assert!(huge.len() == CHANNEL_TEXT_BYTES_MAX && huge.ends_with('…'));
        assert_eq!(inbox.send("wa", "m5", text(" \u{7}")).await, REJECTED);
        let nobody = InboundEvent { addresses: vec![String::new()], ..inbox.event("m6", text("Hello")) };
        assert_eq!(inbox.deliver("wa", &nobody).await, REJECTED);
    });
}

#[test]
fn a_message_with_files_is_one_unit_for_duplicates_quotes_and_unsends() {
    with_channel_node(async |inbox| {
        let session = expect_stored(inbox.send("wa", "m1", InboundKind::Message(files("Look", 2))).await);
        assert_eq!(inbox.send("wa", "m1", text("Look")).await, InboundAck::Duplicate(session));
        let parts = inbox.message_seqs(session, "m1").await;
        let pending = |event: &Event| match &event.kind {
            EventKind::AttachmentPending(pending) => Some(pending.media.clone()),
            _ => None,
        };
        let expected =
            MediaRef { location: CARD.into(), name: Some(format!("{MASKED}.pdf")), ..MediaRef::default() };
        assert_eq!((parts.len(), inbox.filter_map_events(session, pending).await), (3, vec![expected; 2]));

        for (id, quoted) in [("m2", "m1"), ("m3", "unknown")] {
            let message = InboundMessage { reply_to: Some(quoted.into()), ..files("This one", 0) };
            expect_stored(inbox.send("wa", id, InboundKind::Message(message)).await);
        }
        assert_eq!(inbox.filter_map_events(session, |event| event.kind.meta()?.reply_to).await, parts[..1]);

        let unsend = inbox.event("m1", InboundKind::Unsend { target: "m1".into() });
        expect_stored(inbox.deliver("wa", &unsend).await);
        assert_eq!(inbox.deliver("wa", &unsend).await, InboundAck::Duplicate(session));
        let deleted = |event: &Event| match &event.kind {
            EventKind::MessageDeleted(deleted) => Some(deleted.seq),
            _ => None,
        };
        assert_eq!(inbox.filter_map_events(session, deleted).await, parts);
    });
}

#[test]
fn edits_are_masked_and_apply_only_to_the_customers_messages() {
    with_channel_node(async |inbox| {
        assert_eq!(inbox.send("wa", "m1", edit("m1", "early", 1)).await, UNMATCHED);
        let session = expect_stored(inbox.send("wa", "m1", text("Hello")).await);
        expect_stored(inbox.send("wa", "e1", echo("From the app")).await);
        let first = inbox.event("m1", edit("m1", CARD, 1));
        expect_stored(inbox.deliver("wa", &first).await);
        expect_stored(inbox.send("wa", "m1", edit("m1", "Hi", 2)).await);
        assert_eq!(inbox.deliver("wa", &first).await, InboundAck::Duplicate(session));
        assert_eq!(inbox.send("wa", "e1", edit("e1", "Forged", 1)).await, REJECTED);
        let edited = |event: &Event| match &event.kind {
            EventKind::MessageEdited(edited) => Some((edited.seq, edited.text.clone(), event.masked_count)),
            _ => None,
        };
        let seq = inbox.message_seqs(session, "m1").await[0];
        assert_eq!(
            inbox.filter_map_events(session, edited).await,
            [(seq, MASKED.into(), 1), (seq, "Hi".into(), 0)]
        );
        inbox.archive(session).await;
        assert_eq!(expect_stored(inbox.send("wa", "m1", edit("m1", CARD, 3)).await), session);
        assert_eq!(inbox.filter_map_events(session, edited).await[2..], [(seq, MASKED.into(), 1)]);
    });
}

#[test]
fn an_edit_continues_a_card_number_and_is_continued_even_in_a_record() {
    with_channel_node(async |inbox| {
        let session = expect_stored(inbox.send("wa", "m1", text("My card")).await);
        expect_stored(inbox.send("wa", "m2", text("One moment")).await);
        expect_stored(inbox.send("wa", "m1", edit("m1", CARD, 1)).await);
        for (id, typed) in [("m3", "736"), ("m4", "5555 555"), ("m5", "Now the rest")] {
            expect_stored(inbox.send("wa", id, text(typed)).await);
        }
        expect_stored(inbox.send("wa", "m4", edit("m4", "5555 5555", 1)).await);
        expect_stored(inbox.send("wa", "m6", text("5555 4444")).await);
        expect_stored(inbox.send("wa", "m7", text("Its code")).await);
        let texts = inbox.inbound_texts(session).await;
        assert_eq!([&texts[2], &texts[5]], ["***", "**** ****"]);

        inbox.archive(session).await;
        for id in ["m2", "m7"] {
            assert_eq!(expect_stored(inbox.send("wa", id, edit(id, "737", 1)).await), session);
        }
        let edited = |event: &Event| match &event.kind {
            EventKind::MessageEdited(edited) => Some(edited.text.clone()),
            _ => None,
        };
        assert_eq!(inbox.filter_map_events(session, edited).await[2..], ["***", "***"]);
    });
}

#[test]
fn a_security_code_is_masked_after_many_numbers_and_in_an_edit_of_any_message() {
    with_channel_node(async |inbox| {
        let session = expect_stored(inbox.send("wa", "before", text("1020")).await);
        expect_stored(inbox.send("wa", "before", edit("before", "1002", 1)).await);
        expect_stored(inbox.send("wa", "card", text(CARD)).await);
        for number in 0..10 {
            expect_stored(inbox.send("wa", &format!("number-{number}"), text("12")).await);
        }
        expect_stored(inbox.send("wa", "code", text("737")).await);
        assert_eq!(inbox.inbound_texts(session).await.last().unwrap(), "***");

        expect_stored(inbox.send("wa", "before", edit("before", "737", 2)).await);
        for number in 0..limits::RECENT_EVENTS_MAX {
            expect_stored(inbox.send("wa", &format!("reply-{number}"), echo("One moment")).await);
        }
        expect_stored(inbox.send("wa", "code", edit("code", "738", 1)).await);
        let edited = |event: &Event| match &event.kind {
            EventKind::MessageEdited(edited) => Some(edited.text.clone()),
            _ => None,
        };
        assert_eq!(inbox.filter_map_events(session, edited).await, ["1002", "***", "***"]);
    });
}

#[test]
fn a_code_and_an_edited_half_are_masked_long_after_their_card() {
    with_channel_node(async |inbox| {
        let session = expect_stored(inbox.send("wa", "first", text("5555 5555")).await);
        expect_stored(inbox.send("wa", "second", text("5555 4444")).await);
        for number in 0..2 * limits::RECENT_EVENTS_MAX {
            expect_stored(inbox.send("wa", &format!("reply-{number}"), echo("One moment")).await);
        }
        expect_stored(inbox.send("wa", "code", text("737")).await);
        assert_eq!(inbox.inbound_texts(session).await.last().unwrap(), "***");

        expect_stored(inbox.send("wa", "second", edit("second", "5555-4444", 1)).await);
        let edited = |event: &Event| match &event.kind {
            EventKind::MessageEdited(edited) => Some(edited.text.clone()),
            _ => None,
        };
        assert_eq!(inbox.filter_map_events(session, edited).await, ["****-****"]);
    });
}

#[test]
fn a_second_half_is_masked_long_after_the_first() {
    with_channel_node(async |inbox| {
        let session = expect_stored(inbox.send("wa", "order", text("48213")).await);
        expect_stored(inbox.send("wa", "first", text("5555 5555")).await);
        for number in 0..2 * limits::RECENT_EVENTS_MAX {
            expect_stored(inbox.send("wa", &format!("reply-{number}"), echo("One moment")).await);
        }
        expect_stored(inbox.send("wa", "second", text("5555 4444")).await);
        let texts = inbox.inbound_texts(session).await;
        assert_eq!([&texts[0], &texts[1], texts.last().unwrap()], ["48213", "5555 5555", "**** ****"]);
    });
}

#[test]
fn a_card_number_stays_the_context_after_it_has_left_memory() {
    with_channel_node(async |inbox| {
        let session = expect_stored(inbox.send("wa", "card", text(CARD)).await);
        let long_reply = "long ".repeat(limits::TEXT_BYTES / 5);
        for number in 0..=limits::RECENT_EVENTS_BYTES_MAX / long_reply.len() {
            expect_stored(inbox.send("wa", &format!("reply-{number}"), echo(&long_reply)).await);
        }
        expect_stored(inbox.send("wa", "code", text("737")).await);
        assert_eq!(inbox.inbound_texts(session).await.last().unwrap(), "***");
    });
}

#[test]
fn a_late_unsend_deletes_every_event_of_its_message() {
    with_channel_node(async |inbox| {
        let session =
            expect_stored(inbox.send("wa", "m1", text(&"long ".repeat(limits::TEXT_BYTES / 2))).await);
        expect_stored(inbox.send("wa", "m2", text("Stays")).await);
        inbox.archive(session).await;
        assert_eq!(
            expect_stored(inbox.send("wa", "m1", InboundKind::Unsend { target: "m1".into() }).await),
            session
        );
        let deleted = |event: &Event| match &event.kind {
            EventKind::MessageDeleted(deleted) => Some(deleted.seq),
            _ => None,
        };
        let deleted = inbox.filter_map_events(session, deleted).await;
        assert_eq!((deleted.len(), deleted), (3, inbox.message_seqs(session, "m1").await));
    });
}

#[test]
fn a_reaction_reaches_the_previous_conversation_and_creates_none() {
    with_channel_node(async |inbox| {
        let first = expect_stored(inbox.send("wa", "m1", text("Hello")).await);
        // The agent's wrap-up keeps it from stopping.
        inbox.node.accept_offer("ann", first).await;
        inbox.close(first).await;
        assert_eq!(expect_stored(inbox.send("wa", "r1", reaction("m1", Some("👍"))).await), first);
        assert_eq!(inbox.node.router.find_open_session("wa", &[super::KIM_PHONE.into()]).await, Ok(None));
        assert_ne!(expect_stored(inbox.send("wa", "m2", text("Hello again")).await), first);
        assert_eq!(expect_stored(inbox.send("wa", "r2", reaction("m1", None)).await), first);
        assert_eq!(inbox.send("wa", "r3", reaction("unknown", Some("👍"))).await, UNMATCHED);
    });
}

#[test]
fn a_flow_gets_the_title_of_a_typed_or_pressed_choice() {
    with_channel_node(async |inbox| {
        let choice = |to, picked: &str| InboundKind::Choice {
            text: "Inv…".into(),
            answer: Answer { question_seq: to, picked_ids: vec![picked.into()], field_values: Vec::new() },
        };
        for (address, picked) in [("1", None), ("2", Some("#1")), ("3", Some("Invoice"))] {
            let send = async |id: &str, kind| {
                let event = InboundEvent { addresses: vec![address.into()], ..inbox.event(id, kind) };
                expect_stored(inbox.deliver("menu", &event).await)
            };
            let session = send("m1", text("Order")).await;
            assert_eq!(inbox.data(session, "customer.topic").await, None, "nothing was asked yet");
            let is_question = |event: &Event| {
                matches!(&event.kind, EventKind::Message { rich: Some(rich), .. }
                if matches!(**rich, RichPart::Content(_)))
            };
            let question =
                inbox.filter_map_events(session, |event| is_question(event).then_some(event.seq)).await[0];
            send("m2", picked.map_or(text("2"), |picked| choice(question, picked))).await;
            send("m3", text("1")).await;
            assert_eq!(inbox.data(session, "customer.topic").await.as_deref(), Some("Invoice"));
            assert_eq!(inbox.data(session, "customer.count").await.as_deref(), Some("1"));
            assert_eq!(inbox.inbound_texts(session).await, ["Order", picked.map_or("2", |_| "Invoice"), "1"]);
            send("m4", choice(Seq(1), "#7")).await;
            assert_eq!(inbox.inbound_texts(session).await[3], "Inv…", "a stale button counts as its text");
        }
    });
}

#[test]
fn a_message_a_file_and_a_reaction_wake_a_conversation_in_its_workbin() {
    let replies = [text("Here"), InboundKind::Message(files("", 1)), reaction("m1", Some("👍"))];
    for reply in replies {
        with_channel_node(async |inbox| {
            let session = expect_stored(inbox.send("wa", "m1", text("Hello")).await);
            inbox.node.accept_offer("ann", session).await;
            expect_accepted(
                &inbox.node.submit(&staff("ann"), session, ("park", None, Act::Park(Park::default()))).await,
            );
            for (id, quiet) in [("q1", reaction("m1", None)), ("q2", edit("m1", "Hi", 1)), ("q3", echo("Hi"))]
            {
                expect_stored(inbox.send("wa", id, quiet).await);
            }
            assert!(inbox.is_parked(session).await);
            expect_stored(inbox.send("wa", "m2", reply).await);
            assert!(!inbox.is_parked(session).await);
        });
    }
}

#[test]
fn an_external_echo_opens_a_parked_conversation_whose_flow_waits_for_a_reply() {
    with_channel_node(async |inbox| {
        let session = expect_stored(inbox.send("menu", "e1", echo("Your order is ready")).await);
        assert_eq!(
            inbox.send("menu", "e1", echo("Your order is ready")).await,
            InboundAck::Duplicate(session)
        );
        assert!(inbox.is_parked(session).await);
        let external = |event: &Event| match &event.kind {
            EventKind::Message { meta, .. } => {
                Some(meta.as_ref().is_some_and(|meta| meta.is_sent_externally))
            }
            _ => None,
        };
        assert_eq!(inbox.filter_map_events(session, external).await, [true]);
        assert_eq!(expect_stored(inbox.send("menu", "m1", text("Thanks")).await), session);
        assert!(!inbox.is_parked(session).await);
        assert_eq!(
            inbox.filter_map_events(session, external).await,
            [true, false, false],
            "the flow asks its question"
        );
    });
}

#[test]
fn typing_on_a_channel_is_shown_and_never_stored() {
    with_channel_node(async |inbox| {
        assert_eq!(inbox.send("wa", "", InboundKind::Typing(true)).await, UNMATCHED);
        let session = expect_stored(inbox.send("wa", "m1", text("Hello")).await);
        let (to, mut from) = Mailbox::open(64);
        inbox.node.router.attach(auditor(), session, Seq(0), to).await.unwrap();
        expect_stored(inbox.send("wa", "", InboundKind::Typing(true)).await);
        let mut deliveries = std::iter::from_fn(|| from.try_recv().ok());
        assert!(deliveries.any(|delivery| matches!(delivery, Delivery::Typing { is_typing: true, .. })));
    });
}
