//! Tests of the rules for sending on a channel.

use holdfast_base::types::{Audience, Seq, Time};
use holdfast_config::center::{Source, parse};

use super::super::play::{Harness, session_init};
use crate::session::content::{RichPart, Template};
use crate::session::event::*;
use crate::session::input::Act;
use crate::stored::{decode_session, encode_session};

const CENTER: &str = r#"
unit.main.title = "Main"
queue.support.unit = "main"
messaging.public_url = "https://chat.example.com"
[service.chat]
unit = "main"
queue = "support"
async = true
[channel.wa]
kind = "whatsapp"
service = "chat"
business_account_id = "1"
phone_number_id = "2"
token = "file:a"
app_secret = "file:b"
template.news = { name = "news_v2", text = "Hello {{1}}, {{2}}", values = ["{{ nick }}"] }
template.hello = { text = "Hello {{1}}", values = ["{{ nick }}"] }
[channel.page]
kind = "messenger"
service = "chat"
page_id = "3"
token = "file:a"
app_secret = "file:b"
human_agent = true
[channel.wechat]
kind = "wechat"
service = "chat"
app_id = "wx1"
account_id = "gh_1"
app_secret = "file:a"
token = "file:b"
aes_key = "file:c"
[channel.sms]
kind = "twilio"
service = "chat"
account_sid = "AC1"
auth_token = "file:a"
from = "+15550100123"
"#;
pub(super) const WINDOW_CLOSED: &str = "reply window is closed";

/// An asynchronous service with four channels and, unless it is empty, this flow.
pub(super) fn with_channels(steps: &str) -> Harness {
    let flow = if steps.is_empty() { String::new() } else { format!("[flow]\nmain = [{steps}]") };
    let center = parse(&[Source { name: "center.toml", text: &format!("{CENTER}{flow}") }]).unwrap();
    let mut play = Harness::new();
    play.service = center.services["chat"].clone();
    play.service.flow = (!steps.is_empty()).then(|| "main".into());
    (play.center.channels, play.center.flows) = (center.channels, center.flows);
    play
}

pub(super) fn init_on(channel: &str, history: SendHistory) -> Box<SessionInit> {
    let origin = ChannelOrigin {
        name: channel.into(),
        address: "+4915112345678".into(),
        send_history: history,
        ..Default::default()
    };
    Box::new(SessionInit { channel: Some(Box::new(origin)), ..session_init() })
}

fn message(channel: &str) -> ChannelEvent {
    let kind = ChannelEventKind::Message(ChannelMessage { text: "Hi".into(), ..ChannelMessage::default() });
    ChannelEvent {
        reply_address: "+4915112345678".into(),
        nick: Some("Ann".into()),
        init: Some(init_on(channel, SendHistory::default())),
        ..ChannelEvent::new(channel, kind)
    }
}

fn receive(play: &mut Harness, event: ChannelEvent) {
    play.submit(Actor::System, Act::ReceiveChannelEvent(Box::new(event)));
}

pub(super) fn customer_writes(play: &mut Harness, channel: &str) {
    receive(play, message(channel));
}

/// The customer has written at 0:00, and eve has the conversation. It is never idle.
fn served_on_channel(channel: &str) -> Harness {
    let mut play = with_channels("");
    play.service.timers.idle_alert_after = holdfast_config::center::Timers::OFF;
    customer_writes(&mut play, channel);
    play.script("0:01 eve reserved\n0:02 eve accepts\n0:02 journals answer").output.clear();
    play
}

pub(super) fn template(key: &str, values: &[&str]) -> Option<Box<RichPart>> {
    let values = values.iter().map(|value| (*value).to_owned()).collect();
    Some(Box::new(RichPart::Template(Template { key: key.into(), values, ..Template::default() })))
}

fn send_template(play: &mut Harness, rich: Option<Box<RichPart>>, audience: Audience) -> String {
    play.submit(play.by("eve"), Act::Send { text: String::new(), rich, audience, reply_to: None });
    std::mem::take(&mut play.output)
}

/// The rejections of a script; empty if there were none.
fn rejections(play: &mut Harness, script: &str) -> String {
    std::mem::take(&mut play.script(script).output)
}

/// The texts of all messages but the customer's, each with the reason why it is skipped.
pub(super) fn outgoing_messages(play: &Harness) -> Vec<(&str, Option<UndeliveredReason>)> {
    let is_outgoing =
        |event: &&Event| play.session.channel_party().map(Actor::Party).as_ref() != Some(&event.by);
    let messages = play.events.iter().filter(is_outgoing).filter_map(|event| match &event.kind {
        EventKind::Message { text, meta, .. } => {
            Some((text.as_str(), meta.as_ref().and_then(|meta| meta.skip_reason)))
        }
        _ => None,
    });
    messages.collect()
}

#[test]
fn the_window_rejects_only_what_goes_to_the_customer_and_reopens_when_they_write() {
    let mut play = served_on_channel("wa");
    assert_eq!(rejections(&mut play, "23:59:59 eve says Just in time"), "");
    assert_eq!(
        rejections(&mut play, "24:00:00 eve says Late\n+0s crm says Late").matches(WINDOW_CLOSED).count(),
        2
    );
    let notice = Notice::Url("https://example.com".into());
    play.submit(play.by("eve"), Act::Notice { notice, audience: Audience::All });
    assert!(rejections(&mut play, "+0s eve whispers customer Late").matches(WINDOW_CLOSED).count() == 2);
    assert_eq!(rejections(&mut play, "+1s eve tells staff For us\n+0s eve notes Noted\n+0s eve reads 3"), "");
    play.take_over();
    assert!(rejections(&mut play, "+1s eve says Late").contains(WINDOW_CLOSED));
    customer_writes(&mut play, "wa");
    assert_eq!(rejections(&mut play, "+1s eve says Open again"), "");
}

#[test]
fn the_window_counts_from_the_providers_time_unless_that_is_in_the_future() {
    let mut play = served_on_channel("wa");
    play.script("30:00:00 clock");
    let now = play.now;
    let day = 24 * HOUR_MS;
    receive(&mut play, ChannelEvent { provider_sent_at: Some(Time(now.0 - day)), ..message("wa") });
    assert!(rejections(&mut play, "+0s eve says Late").contains(WINDOW_CLOSED));
    receive(&mut play, ChannelEvent { provider_sent_at: Some(now.plus(day)), ..message("wa") });
    receive(&mut play, ChannelEvent { provider_sent_at: Some(Time(1)), ..message("wa") });
    assert_eq!(play.session.send_history().last_inbound_at, Some(now));
}

#[test]
fn only_agents_get_the_longer_window_and_sms_has_none() {
    let mut play = served_on_channel("page");
    assert_eq!(rejections(&mut play, "167:59:59 eve says In time"), "");
    assert!(rejections(&mut play, "+0s crm says Late").contains(WINDOW_CLOSED));
    assert!(rejections(&mut play, "+1s eve says Late").contains(WINDOW_CLOSED));
    assert_eq!(rejections(&mut served_on_channel("sms"), "999:00:00 eve says Any time"), "");
}

#[test]
fn the_quota_is_renewed_by_each_customer_message_and_survives_a_checkpoint() {
    let mut play = served_on_channel("wechat");
    for _ in 0..2 {
        customer_writes(&mut play, "wechat");
        assert_eq!(rejections(&mut play, &"+1s eve says Yes\n".repeat(5)), "");
        let mut checkpoint = Vec::new();
        encode_session(&play.session, &mut checkpoint);
        play.session = decode_session(&checkpoint).unwrap();
        assert!(rejections(&mut play, "+1s eve says No").contains(WINDOW_CLOSED));
    }
}

#[test]
fn a_template_is_sent_outside_the_window_with_defaults_and_collapsed_values() {
    let mut play = served_on_channel("wa");
    play.script("25:00:00 clock");
    assert_eq!(
        send_template(&mut play, template("news", &[" ", " it\n\thas   shipped "]), Audience::All),
        ""
    );
    let key = "news".into();
    let name = "news_v2".into();
    let language = "en".into();
    let values = vec!["Ann".into(), "it has shipped".into()];
    let rich = Some(Box::new(RichPart::Template(Template { key, values, name, language })));
    let stored = EventKind::Message { text: "Hello Ann, it has shipped".into(), rich, meta: None };
    assert_eq!(play.events.last().unwrap().kind, stored);
    assert!(rejections(&mut play, "+1s eve says Late").contains(WINDOW_CLOSED), "a template opens no window");
}

#[test]
fn an_invalid_template_changes_nothing() {
    let mut play = served_on_channel("wa");
    let before = play.session.seq();
    for (rich, audience, expected) in [
        (template("other", &[]), Audience::All, "no such template"),
        (template("news", &[]), Audience::All, "must fill every placeholder"),
        (template("hello", &["a", "b"]), Audience::All, "must not outnumber"),
        (template("hello", &[]), Audience::Staff, "only to the customer"),
    ] {
        assert!(send_template(&mut play, rich, audience).contains(expected), "{expected}");
    }
    assert_eq!(play.session.seq(), before);
    let mut web_chat = Harness::at(super::super::StartState::Served);
    assert!(
        send_template(&mut web_chat, template("hello", &[]), Audience::All).contains("not on a configured")
    );
}

#[test]
fn after_an_opt_out_not_even_a_template_is_sent() {
    let mut play = served_on_channel("wa");
    receive(
        &mut play,
        ChannelEvent { opted_out: true, ..ChannelEvent::new("wa", ChannelEventKind::Consent) },
    );
    assert!(rejections(&mut play, "+1s eve says Hello").contains("opted out"));
    assert!(send_template(&mut play, template("hello", &[]), Audience::All).contains("opted out"));
    customer_writes(&mut play, "wa");
    assert_eq!(rejections(&mut play, "+1s eve says Hello"), "");
}

#[test]
fn a_failed_message_is_resent_only_if_it_could_be_sent_now() {
    let mut play = served_on_channel("wa");
    play.script("0:10 eve says Text");
    let text = play.session.seq();
    send_template(&mut play, template("hello", &[]), Audience::All);
    let latest = play.session.seq();
    while let Some(next) = play.session.next_send() {
        let failed = DeliveryRecorded::new(next.target, next.message_seq, DeliveryOutcome::Failed);
        play.submit(Actor::System, Act::RecordDelivery(failed));
        assert_eq!(play.output, "");
    }
    play.script("25:00:00 clock")
        .submit(Actor::Staff(holdfast_base::types::AgentId("eve".into())), Act::Resend { seq: text });
    assert!(std::mem::take(&mut play.output).contains(WINDOW_CLOSED));
    play.submit(play.by("eve"), Act::Resend { seq: latest });
    assert_eq!(play.output, "");
}

#[test]
fn a_flow_sends_its_steps_template_once_outside_the_window_and_skips_the_rest() {
    let mut play = with_channels(
        r#"{ step = "early", say = "Early", template = "hello" }, { step = "pause", wait = "25h" },
        { step = "plain", say = "Plain" },
        { step = "late", say = "Late", url = "https://example.com/a", template = "hello" },
        { step = "broken", say = "Broken", template = "news" }, { step = "queue", queue = "support" }"#,
    );
    play.service.timers.idle_alert_after = holdfast_config::center::Timers::OFF;
    customer_writes(&mut play, "wa");
    play.script("26:00:00 clock");
    let closed = Some(UndeliveredReason::ReplyWindowClosed);
    let broken = ("Broken", Some(UndeliveredReason::TemplateRejected));
    let expected =
        [("Early", None), ("Plain", closed), ("Hello Ann", None), ("https://example.com/a", closed), broken];
    assert_eq!(outgoing_messages(&play), expected);
}

#[test]
fn an_idle_alert_comes_an_hour_before_the_window_closes_and_the_close_stays() {
    let mut play = served_on_channel("wa");
    (play.service.timers.idle_alert_after, play.service.timers.idle_close_after) =
        (24 * HOUR_MS, 24 * HOUR_MS);
    play.script("1:00:00 eve says Anything else?\n50:00:00 clock");
    let transcript = play.transcript();
    assert!(transcript.contains("23:00:00 - idle alert, closes 49:00:00"), "{transcript}");
    assert!(transcript.contains("49:00:00 - closed Idle"), "{transcript}");
    assert!(outgoing_messages(&play).iter().all(|(_, skip)| skip.is_none()));

    let mut play = served_on_channel("wa");
    play.service.timers.idle_alert_after = 24 * HOUR_MS;
    play.script("23:30:00 clock");
    assert!(!play.transcript().contains("idle alert"), "the customer is waiting for a reply");
    play.script("23:30:00 eve says Sorry\n48:00:00 clock");
    assert_eq!(outgoing_messages(&play).last().unwrap().1, Some(UndeliveredReason::ReplyWindowClosed));
}

#[test]
fn a_thread_sends_30_automatic_messages_per_hour_unless_an_agent_writes() {
    let mut play = with_channels(r#"{ step = "echo", ask = "Yes?", next = "echo" }"#);
    let skipped = |play: &Harness| outgoing_messages(play).iter().filter(|(_, skip)| skip.is_some()).count();
    (0..32).for_each(|_| customer_writes(&mut play, "sms"));
    assert_eq!((outgoing_messages(&play).len(), skipped(&play)), (32, 2));
    assert_eq!(outgoing_messages(&play)[30].1, Some(UndeliveredReason::AutomaticLimit));
    let history = play.session.send_history();
    play.script("1:00:00 clock");
    customer_writes(&mut play, "sms");
    assert_eq!((outgoing_messages(&play).len(), skipped(&play)), (33, 2));

    let mut next =
        with_channels(r#"{ step = "hello", say = "Hello" }, { step = "queue", queue = "support" }"#);
    receive(&mut next, ChannelEvent { init: Some(init_on("sms", history)), ..message("sms") });
    assert_eq!(outgoing_messages(&next), [("Hello", Some(UndeliveredReason::AutomaticLimit))]);
    next.script("0:01 eve reserved\n0:02 eve accepts\n0:03 eve says Hi");
    assert_eq!(
        next.session
            .send_history()
            .automatic_pause_ms(crate::session::event::AUTOMATIC_MESSAGE_RATE_MAX, next.now),
        None
    );
}

#[test]
fn a_paid_channel_announces_the_queue_once() {
    for (channel, expected) in [("sms", 1), ("page", 4)] {
        let mut play =
            with_channels(r#"{ step = "queue", queue = "support", announce = "Wait", every = "1m" }"#);
        customer_writes(&mut play, channel);
        assert_eq!(outgoing_messages(play.script("3:30 clock")).len(), expected, "{channel}");
    }
}

#[test]
fn a_message_quotes_only_an_earlier_event() {
    let mut play = served_on_channel("wa");
    for (seq, is_valid) in [(Seq(0), false), (Seq(999), false), (Seq(4), true)] {
        let reply_to = Some(seq);
        play.submit(
            play.by("eve"),
            Act::Send { text: "Yes".into(), rich: None, audience: Audience::All, reply_to },
        );
        let stored = play.events.last().unwrap().kind.meta().and_then(|meta| meta.reply_to);
        assert_eq!((stored == reply_to, std::mem::take(&mut play.output).is_empty()), (is_valid, is_valid));
    }
}

#[test]
fn a_channel_message_is_queued_when_the_menu_is_ignored() {
    let mut play = with_channels(
        r#"{ step = "topic", ask = "Topic?", choices = ["Bill"] }, { step = "agent", queue = "support" }"#,
    );
    play.service.features.leave_message = Some(true);
    customer_writes(&mut play, "wa");
    assert_eq!(play.script("4:59 clock").session.queue(), None);
    assert_eq!(play.script("5:00 clock").session.queue(), Some("support"));
}
