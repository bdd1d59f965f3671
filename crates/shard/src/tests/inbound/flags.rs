//! Opt-outs and blocks, which outlive conversations.

use holdfast_base::types::SessionId;
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_shard_api::messaging::inbound::{Block, DropReason, InboundAck, InboundEvent, InboundKind};

use super::{ChannelNode, KIM_PHONE, expect_stored, text, with_channel_node};

const BLOCKED: InboundAck = InboundAck::Dropped(DropReason::Blocked);

impl ChannelNode {
    async fn is_opted_out(&self, channel: &str) -> bool {
        self.node.router.address_flags(channel, KIM_PHONE).await.unwrap().opted_out
    }

    async fn opt_outs(&self, session: SessionId) -> Vec<bool> {
        let change = |event: &Event| match &event.kind {
            EventKind::OptOutChanged(change) => Some(change.opted_out),
            _ => None,
        };
        self.filter_map_events(session, change).await
    }
}

#[test]
fn sms_keywords_change_the_opt_out_once_and_start_no_conversation() {
    with_channel_node(async |inbox| {
        let sms = async |id: &str, body: &str| {
            inbox.deliver("sms", &InboundEvent { sent_at: None, ..inbox.event(id, text(body)) }).await
        };
        assert_eq!(sms("s1", "Stop").await, InboundAck::Stored(None));
        let session = expect_stored(sms("m1", "One more question").await);
        assert!(inbox.is_opted_out("sms").await && !inbox.is_opted_out("wa").await);
        for (id, body) in [("s2", "START"), ("s1", "Stop"), ("s2", "START")] {
            sms(id, body).await;
            assert!(!inbox.is_opted_out("sms").await, "after {id}");
        }
        expect_stored(sms("m2", "start").await);
        expect_stored(sms("s3", "STOP").await);
        assert_eq!(inbox.opt_outs(session).await, [true, false, true]);
        assert_eq!(inbox.inbound_texts(session).await, ["One more question", "start"]);
    });
}

#[test]
fn on_other_channels_only_a_new_message_ends_an_opt_out() {
    with_channel_node(async |inbox| {
        let old = inbox.event("m1", text("STOP"));
        let session = expect_stored(inbox.deliver("wa", &old).await);
        assert!(!inbox.is_opted_out("wa").await);
        let signal = inbox.event("o1", InboundKind::OptOut);
        expect_stored(inbox.deliver("wa", &signal).await);
        assert_eq!(inbox.deliver("wa", &old).await, InboundAck::Duplicate(session));
        assert!(inbox.is_opted_out("wa").await);
        expect_stored(inbox.send("wa", "m2", text("Hello again")).await);
        inbox.deliver("wa", &signal).await;
        assert!(!inbox.is_opted_out("wa").await);
        inbox.node.router.set_opted_out("wa", KIM_PHONE, true).await.unwrap();
        assert_eq!(inbox.opt_outs(session).await, [true, false, true]);
    });
}

#[test]
fn a_blocked_sender_is_dropped_and_counted_until_the_block_ends() {
    with_channel_node(async |inbox| {
        let router = &inbox.node.router;
        let counter = holdfast_metrics::messaging().inbound_events.with_label_values(&["wa", "blocked"]);
        let block = Block { until: inbox.now().plus(60_000), blocked_by: "agent:ann".into() };
        router.set_block("wa", &[format!("+{KIM_PHONE}")], Some(block.clone())).await.unwrap();
        assert_eq!(router.address_flags("wa", KIM_PHONE).await.unwrap().block, Some(block.clone()));
        assert_eq!(inbox.send("wa", "m1", text("Spam")).await, BLOCKED);
        let renamed =
            |id: &str, kind| InboundEvent { addresses: vec!["DE.2".into()], ..inbox.event(id, kind) };
        inbox
            .deliver("wa", &renamed("c1", InboundKind::AddressChanged { previous: vec![KIM_PHONE.into()] }))
            .await;
        assert_eq!(inbox.deliver("wa", &renamed("m2", text("Spam"))).await, BLOCKED);
        assert_eq!(counter.get(), 2);
        assert_eq!(router.find_open_session("wa", &[KIM_PHONE.into()]).await, Ok(None));

        router.set_block("wa", &["DE.2".into()], None).await.unwrap();
        expect_stored(inbox.deliver("wa", &renamed("m3", text("Sorry"))).await);
        inbox.clock.advance(60_000);
        expect_stored(inbox.send("wa", "m4", text("Sorry")).await);
    });
}
