//! Detection of the language, its other sources, and the queue that a rule chooses for it.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Audience, Seq, SessionId};
use holdfast_config::center::{Service, Source, parse};

use crate::session::content::RichPart;
use crate::session::event::*;
use crate::session::input::Act;
use crate::session::language::{CHOSEN_KEY, GUESS_KEY};
use crate::session::tests::flows::with_flow;
use crate::session::tests::play::{Harness, replay, session_init};

const GERMAN: &str = "Guten Tag, meine Bestellung ist leider immer noch nicht angekommen.";
const FRENCH: &str = "Je suis déçue parce que le colis que vous avez envoyé est cassé.";
const ENGLISH: &str = "Hello, my order has still not arrived, and I would like to know where it is.";
const FINNISH: &str = "Hyvää päivää, tilaukseni ei ole vieläkään saapunut, voisitteko auttaa minua?";
const RULES: &str = r#"
unit.main.title = "Main"
queue = { support.unit = "main", billing.unit = "main" }
service.chat = { unit = "main", queue = "support", async = true }
rule.france = { when = "message", languages = ["fr", "fi"], queue = "billing" }
rule.germany = { when = "message", languages = ["de"], queue = "support" }
"#;
const ASSIGNING_RULES: &str = r#"
unit.main.title = "Main"
queue = { support.unit = "main", billing.unit = "main" }
service.chat = { unit = "main", queue = "support", async = true, inbox = true }
agent.eve = { nick = "Eve", units = ["main"], roles = ["agent"], password_hash = "$argon2id$v=19$m=1$c2FsdA$b25l" }
agent.adam = { nick = "Adam", units = ["main"], roles = ["agent"], password_hash = "$argon2id$v=19$m=1$c2FsdA$b25l" }
rule.france = { when = "entered", languages = ["fr"], assign = ["adam"] }
rule.germany = { when = "entered", languages = ["de"], assign = ["eve"] }
rule.finland = { when = "entered", languages = ["fi"], queue = "billing" }
"#;

fn at_level_7(mut play: Harness) -> Harness {
    play.center.level = 7;
    play
}

fn with_language_rules(play: Harness) -> Harness {
    let mut play = at_level_7(play);
    play.center.rules = parse(&[Source { name: "center.toml", text: RULES }]).unwrap().rules;
    play
}

fn create(mut play: Harness, init: SessionInit, text: &str) -> Harness {
    let act = Act::Create {
        init: Box::new(init),
        customer_nick: Some("Ann".into()),
        first_message: Some(text.into()),
    };
    play.submit(play.by("customer"), act);
    play
}

fn start(play: Harness, text: &str) -> Harness {
    create(play, session_init(), text)
}

fn send(play: &mut Harness, text: &str) {
    let act = Act::Send { text: text.into(), rich: None, audience: Audience::All, reply_to: None };
    play.submit(play.by("customer"), act);
}

fn choose(play: &mut Harness, language: &str) {
    let set = BTreeMap::from([("customer.language".to_owned(), language.to_owned())]);
    play.submit(play.by("customer"), Act::ChangeUserdata { set, remove: Vec::new() });
}

fn queues(play: &Harness) -> Vec<&str> {
    let queued = play.events.iter().filter_map(|event| match &event.kind {
        EventKind::Queued { queue, .. } => Some(queue.as_str()),
        _ => None,
    });
    queued.collect()
}

#[test]
fn the_first_clear_message_decides_once() {
    let mut play = start(at_level_7(Harness::new()), "ok");
    assert_eq!(play.session.language(), "");
    send(&mut play, GERMAN);
    let seq = play.session.seq();
    send(&mut play, FRENCH);
    assert_eq!((play.session.language(), play.session.seq()), ("de", seq.next()));
    assert_eq!(replay(&play.events).language(), "de");
    choose(&mut play, "it");
    assert_eq!(play.session.language(), "it");
}

#[test]
fn nothing_is_detected_late_or_at_level_6() {
    let mut play = start(at_level_7(Harness::new()), "ok");
    for _ in 0..12 {
        play.advance_to(play.now.plus(2_000));
        send(&mut play, "ok");
    }
    send(&mut play, GERMAN);
    assert_eq!((play.session.language(), play.session.head().message_count >= 14), ("", true));
    let mut play = Harness::new();
    play.center.level = 6;
    assert_eq!(start(play, GERMAN).session.language(), "");
}

#[test]
fn a_language_that_the_widget_lacks_counts_only_if_a_rule_names_it() {
    assert_eq!(start(at_level_7(Harness::new()), FINNISH).session.language(), "");
    assert_eq!(start(with_language_rules(Harness::new()), FINNISH).session.language(), "fi");
}

#[test]
fn the_quoted_original_of_an_email_decides_nothing() {
    let mut play = at_level_7(Harness::new());
    let address = String::from("ann@example.com");
    let origin = ChannelOrigin { name: "mail".into(), address: address.clone(), ..ChannelOrigin::default() };
    let init = Some(Box::new(SessionInit { channel: Some(Box::new(origin)), ..session_init() }));
    let text = "Ja.\n\n> Thank you for your order. We would like to know whether the parcel has arrived.";
    let message = ChannelMessage { text: text.into(), ..ChannelMessage::default() };
    let facts = [("email.kind", "personal"), ("email.new_lines", "0-1")];
    let facts = facts.map(|(key, value)| (key.to_owned(), value.to_owned())).into();
    let event = ChannelEvent::new("mail", ChannelEventKind::Message(message));
    let event = ChannelEvent { reply_address: address, init, facts, is_thread_searched: true, ..event };
    play.submit(Actor::System, Act::ReceiveChannelEvent(Box::new(event)));
    assert!(play.session.head().message_count > 0, "{}", play.transcript());
    assert_eq!(play.session.language(), "");
}

#[test]
fn the_next_conversation_inherits_the_language() {
    let first = start(at_level_7(Harness::new()), GERMAN);
    let reopened = Some(Box::new(first.session.head().continuation(&first.session.data)));
    let next = create(at_level_7(Harness::new()), SessionInit { reopened, ..session_init() }, FRENCH);
    assert_eq!(next.session.language(), "de");
}

#[test]
fn a_rule_waits_for_the_language_of_the_contact() {
    let contact = BTreeMap::from([("email".to_owned(), "ann@example.com".to_owned())]);
    let mut play = create(
        with_language_rules(Harness::new()),
        SessionInit { contact_attributes: contact, ..session_init() },
        GERMAN,
    );
    let link = ContactIdentified::unlinked(SessionId([1; 16]), Seq(1));
    let link = ContactIdentified { verified: true, stamp: 1, language: Some("fr_CA".into()), ..link };
    play.submit(Actor::System, Act::Identified(link.into()));
    assert_eq!((play.session.language(), queues(&play)), ("fr-ca", vec!["billing"]));
}

#[test]
fn a_rule_chooses_the_first_queue_of_a_live_chat() {
    let flow = || with_flow("[flow]\nmain = [{ step = 'agent', queue = 'support' }]");
    for play in [Harness::new(), flow()] {
        assert_eq!(queues(&start(with_language_rules(play), FRENCH)), ["billing"]);
    }
}

#[test]
fn a_rule_moves_a_waiting_chat_once_and_keeps_its_wait() {
    for play in [Harness::new(), with_flow("[flow]\nmain = [{ step = 'agent', queue = 'support' }]")] {
        let mut play = start(with_language_rules(play), "ok");
        let (_, since) = play.session.queue_and_wait_start().unwrap();
        play.advance_to(play.now.plus(5_000));
        choose(&mut play, "fr-FR");
        send(&mut play, "ok");
        choose(&mut play, "de");
        send(&mut play, "ok");
        play.take_over();
        assert_eq!(queues(&play), ["support", "billing"]);
        assert_eq!(play.session.queue_and_wait_start(), Some(("billing", since)));
    }
}

#[test]
fn a_waiting_chat_leaves_the_queue_of_a_wrong_guess() {
    for (guess, text, expected) in [
        ("de", FRENCH, vec!["support", "billing"]),
        ("fr", GERMAN, vec!["billing", "support"]),
        ("fr", ENGLISH, vec!["billing", "support"]),
        ("fr-CA", FRENCH, vec!["billing"]),
    ] {
        for play in [Harness::new(), with_flow("[flow]\nmain = [{ step = 'agent', queue = 'support' }]")] {
            let data = [CHOSEN_KEY, GUESS_KEY].map(|key| (key.to_owned(), guess.to_owned())).into();
            let mut play = create(with_language_rules(play), SessionInit { data, ..session_init() }, "ok");
            send(&mut play, text);
            play.take_over();
            assert_eq!(queues(&play), expected, "{guess}: {text}");
        }
    }
}

/// A chat that the guess "fr" has brought to billing, and that has entered the inbox. Adam serves only billing.
fn guessed_into_inbox() -> Harness {
    let play = enter_inbox_with_guess(with_language_rules(Harness::new()));
    assert_eq!(play.session.last_queue(), Some("billing"));
    play
}

fn enter_inbox_with_guess(mut play: Harness) -> Harness {
    play.service.asynchronous.enabled = true;
    play.service.features.inbox = Some(true);
    play.center.agents.get_mut(&AgentId("adam".into())).unwrap().queues = vec!["billing".into()];
    let data = [CHOSEN_KEY, GUESS_KEY].map(|key| (key.to_owned(), "fr".to_owned())).into();
    let mut play = create(play, SessionInit { data, ..session_init() }, "4711?");
    play.script("+0s customer disconnects");
    play.advance_to(play.now.plus(play.service.timers.leave_after));
    assert!(play.session.inbox().is_some(), "{}{}", play.transcript(), play.output);
    play
}

#[test]
fn an_inbox_conversation_leaves_the_queue_of_a_wrong_guess_unless_a_person_has_it() {
    for (step, text, queue, assignee) in [
        ("", ENGLISH, "support", None),
        ("", FRENCH, "billing", None),
        ("job", ENGLISH, "support", None),
        ("job", GERMAN, "support", None),
        ("undone snooze", ENGLISH, "support", None),
        ("snooze", ENGLISH, "billing", Some("adam")),
        ("take", ENGLISH, "billing", Some("adam")),
        ("+0s adam says Bonjour", ENGLISH, "billing", Some("adam")),
        ("+0s sam transfers billing", ENGLISH, "billing", None),
    ] {
        let mut play = guessed_into_inbox();
        let (adam, seq) = (play.by("adam"), play.session.seq());
        match step {
            "job" => {
                play.submit(Actor::System, Act::Assign { agent: AgentId("adam".into()), listed_seq: seq })
            }
            "take" => play.submit(adam, Act::Pull(Pull::default())),
            "snooze" | "undone snooze" => play.submit(adam, Act::Park(Park::default())),
            _ => {
                play.script(step);
            }
        }
        if step == "undone snooze" {
            play.submit(play.by("adam"), Act::Retract { seq: seq.next() });
        }
        send(&mut play, text);
        play.take_over();
        let actual = (play.session.last_queue(), play.session.inbox_assignee().map(|it| it.0.as_str()));
        assert_eq!(actual, (Some(queue), assignee), "{step}: {text}\n{}{}", play.transcript(), play.output);
    }
}

#[test]
fn an_assignment_by_a_wrong_guess_is_undone_unless_a_person_has_it() {
    for (script, message, queue, assignee) in [
        ("", ENGLISH, "support", None),
        ("", FRENCH, "support", Some("adam")),
        ("", GERMAN, "support", Some("eve")),
        ("", FINNISH, "billing", None),
        ("+0s adam says Bonjour", GERMAN, "support", Some("adam")),
    ] {
        let mut play = at_level_7(Harness::new());
        play.center.rules = parse(&[Source { name: "center.toml", text: ASSIGNING_RULES }]).unwrap().rules;
        let mut play = enter_inbox_with_guess(play);
        assert_eq!(play.session.inbox_assignee(), Some(&AgentId("adam".into())));
        play.script(script);
        send(&mut play, message);
        play.take_over();
        let actual = (play.session.last_queue(), play.session.inbox_assignee().map(|it| it.0.as_str()));
        assert_eq!(actual, (Some(queue), assignee), "{message}\n{}{}", play.transcript(), play.output);
    }
}

#[test]
fn a_corrected_guess_gives_the_queue_and_the_assignee_of_the_right_language() {
    for france in [
        r#"if = "speaks('fr')", assign = ["adam"]"#,
        r#"if = "speaks('fr')", queue = "billing""#,
        r#"if = "language == 'fr'", assign = ["adam"]"#,
        r#"if = "language in ['fr', 'it']", queue = "billing""#,
        r#"if = "customer.language == 'fr'", assign = ["adam"]"#,
        r#"if = "customer['language'] == 'fr'", queue = "billing""#,
        r#"languages = ["fr"], assign = ["adam"], snooze = "1h""#,
        r#"languages = ["fr"], queue = "billing""#,
    ] {
        let text = ASSIGNING_RULES.replace(r#"languages = ["fr"], assign = ["adam"]"#, france);
        for (message, assignee) in [(ENGLISH, None), (GERMAN, Some("eve"))] {
            let mut play = at_level_7(Harness::new());
            play.center.rules = parse(&[Source { name: "center.toml", text: &text }]).unwrap().rules;
            let mut play = enter_inbox_with_guess(play);
            let is_routed = play.session.inbox_assignee().is_some() || queues(&play).contains(&"billing");
            assert!(is_routed, "{france}\n{}", play.transcript());
            send(&mut play, message);
            play.take_over();
            let actual = (play.session.last_queue(), play.session.inbox_assignee().map(|it| it.0.as_str()));
            assert_eq!(actual, (Some("support"), assignee), "{france}: {message}\n{}", play.transcript());
        }
    }
}

/// A chat with the guess "fr" that has entered the inbox, where the rule `france` has these keys.
fn assigned_to_adam_by(france: &str, level: u32) -> Harness {
    let text = ASSIGNING_RULES.replace(r#"languages = ["fr"], assign = ["adam"]"#, france);
    let mut play = Harness::new();
    play.center.level = level;
    play.center.rules = parse(&[Source { name: "center.toml", text: &text }]).unwrap().rules;
    let play = enter_inbox_with_guess(play);
    assert_eq!(play.session.inbox_assignee(), Some(&AgentId("adam".into())), "{france}\n{}", play.output);
    play
}

#[test]
fn an_assignment_is_no_guess_at_level_6_or_if_its_condition_only_has_the_word() {
    for (condition, level) in [("language == 'fr'", 6), ("'language' not in tags", 7)] {
        let play = assigned_to_adam_by(&format!(r#"if = "{condition}", assign = ["adam"]"#), level);
        assert!(play.session.routing.guessed_assignee.is_none(), "{condition}");
    }
}

#[test]
fn an_undone_snooze_over_that_of_a_rule_does_not_keep_the_assignee_of_a_wrong_guess() {
    for (steps, assignee) in [
        ("snooze", Some("adam")),
        ("snooze undo", None),
        ("snooze undo snooze undo", None),
        ("snooze undo undo", Some("adam")),
        ("snooze snooze undo", Some("adam")),
    ] {
        let mut play = assigned_to_adam_by(r#"languages = ["fr"], assign = ["adam"], snooze = "1h""#, 7);
        let mut seq = Seq(0);
        for (hours, step) in (2_u64..).zip(steps.split(' ')) {
            let park = Park { due_at: Some(play.now.plus(hours * 3_600_000)), ..Park::default() };
            let act = if step == "undo" { Act::Retract { seq } } else { Act::Park(park) };
            seq = play.session.seq().next();
            play.submit(play.by("adam"), act);
            assert_eq!(play.session.paused_parking().map(|it| it.seq), Some(seq), "{steps}\n{}", play.output);
        }
        send(&mut play, ENGLISH);
        play.take_over();
        let actual = play.session.inbox_assignee().map(|it| it.0.as_str());
        assert_eq!(actual, assignee, "{steps}\n{}{}", play.transcript(), play.output);
    }
}

#[test]
fn an_assignment_by_a_wrong_guess_is_undone_if_its_rule_also_sets_userdata() {
    let mut play = at_level_7(Harness::new());
    let trigger = r#""message", set = { "staff.a" = "x" }"#;
    let text = ASSIGNING_RULES.replacen(r#""entered""#, trigger, 1);
    play.center.rules = parse(&[Source { name: "center.toml", text: &text }]).unwrap().rules;
    play.service.asynchronous.enabled = true;
    play.service.features.inbox = Some(true);
    let guess = |code: &str| [CHOSEN_KEY, GUESS_KEY].map(|key| (key.to_owned(), code.to_owned())).into();
    let address = String::from("ann@example.com");
    let origin = ChannelOrigin { name: "mail".into(), address: address.clone(), ..ChannelOrigin::default() };
    let init = SessionInit { channel: Some(Box::new(origin)), data: guess("fr"), ..session_init() };
    let message = ChannelMessage { text: "4711?".into(), ..ChannelMessage::default() };
    let event = ChannelEvent::new("mail", ChannelEventKind::Message(message));
    let init = Some(Box::new(init));
    let event = ChannelEvent { reply_address: address, init, is_thread_searched: true, ..event };
    play.submit(Actor::System, Act::ReceiveChannelEvent(Box::new(event)));
    play.advance_to(play.now.plus(10_000));
    assert_eq!(play.session.inbox_assignee(), Some(&AgentId("adam".into())), "{}", play.output);
    play.submit(play.by("crm"), Act::ChangeUserdata { set: guess("it"), remove: Vec::new() });
    assert_eq!(play.session.inbox_assignee(), None, "{}", play.output);
}

#[test]
fn the_assignee_of_a_wrong_guess_does_not_hide_a_rule_for_unassigned_conversations() {
    let mut play = guessed_into_inbox();
    let text = RULES.replace(r#"queue = "billing""#, r#"assignment = "unassigned", queue = "billing""#);
    play.center.rules = parse(&[Source { name: "center.toml", text: &text }]).unwrap().rules;
    play.submit(Actor::System, Act::Assign { agent: AgentId("adam".into()), listed_seq: play.session.seq() });
    assert!(play.session.inbox_assignee().is_some(), "{}", play.output);
    send(&mut play, FINNISH);
    assert_eq!((play.session.language(), play.session.last_queue()), ("fi", Some("billing")));
}

#[test]
fn an_inbox_conversation_follows_each_guess_and_keeps_its_wait() {
    let mut play = guessed_into_inbox();
    let wait_start = |play: &Harness| play.session.inbox().unwrap().wait.map(|wait| wait.since);
    let since = wait_start(&play);
    for guess in ["it", "fr"] {
        let set = [CHOSEN_KEY, GUESS_KEY].map(|key| (key.to_owned(), guess.to_owned())).into();
        play.submit(play.by("crm"), Act::ChangeUserdata { set, remove: Vec::new() });
    }
    send(&mut play, ENGLISH);
    assert_eq!(queues(&play), ["billing", "support", "billing", "support"], "{}", play.output);
    assert_eq!(wait_start(&play), since);
}

#[test]
fn the_title_of_a_choice_decides_nothing() {
    let title = "I would like to know where my order is and when it will arrive";
    assert_eq!(start(with_language_rules(Harness::new()), title).session.language(), "en");
    let flow = format!(
        "[flow]\nmain = [{{ step = 'topic', ask = 'Topic?', choices = ['{title}'] }}, \
         {{ step = 'agent', queue = 'support' }}]"
    );
    for is_tapped in [true, false] {
        let data = [CHOSEN_KEY, GUESS_KEY].map(|key| (key.to_owned(), "fr".to_owned())).into();
        let mut play =
            create(with_language_rules(with_flow(&flow)), SessionInit { data, ..session_init() }, "ok");
        let answer = play.session.question().unwrap().parse_answer(title).unwrap();
        let rich = is_tapped.then(|| Box::new(RichPart::Answer(answer)));
        let act = Act::Send { text: title.into(), rich, audience: Audience::All, reply_to: None };
        play.submit(play.by("customer"), act);
        assert_eq!(
            (play.session.language(), queues(&play)),
            ("fr", vec!["billing"]),
            "{}",
            play.transcript()
        );
    }
}

#[test]
fn the_text_of_a_location_or_an_order_decides_nothing() {
    for text in [format!("Location: {ENGLISH}"), format!("Order:\n1 x {ENGLISH}")] {
        let mut play = start(at_level_7(Harness::new()), &text);
        send(&mut play, FRENCH);
        assert_eq!(play.session.language(), "fr", "{text}");
    }
}

#[test]
fn the_line_for_a_story_decides_nothing() {
    for text in ["(Mentioned you in a story)", "(Shared a story)", "Merci\n(Reply to your story)"] {
        let mut play = start(with_language_rules(Harness::new()), text);
        send(&mut play, FRENCH);
        assert_eq!(play.session.language(), "fr", "{text}");
    }
}

#[test]
fn a_rule_in_the_inbox_keeps_the_queue_of_a_step_or_a_transfer() {
    let flow = |queue: &str| with_flow(&format!("[flow]\nmain = [{{ step = 'agent', queue = '{queue}' }}]"));
    let center = parse(&[Source { name: "center.toml", text: RULES }]).unwrap();
    for (mut play, first, script) in [
        (flow("billing"), GERMAN, ""),
        (Harness::new(), GERMAN, "+0s eve reserved\n+0s eve accepts\n+0s eve transfers billing"),
        // Here the rule moves it.
        (flow("support"), "ok", ""),
    ] {
        play.service = Service { flow: play.service.flow.take(), ..center.services["chat"].clone() };
        play.service.features.inbox = Some(true);
        let mut play = start(with_language_rules(play), first);
        play.script(script).script("+0s customer disconnects");
        play.advance_to(play.now.plus(play.service.timers.leave_after));
        assert!(play.session.inbox().is_some(), "{}{}", play.transcript(), play.output);
        send(&mut play, FRENCH);
        assert_eq!(play.session.last_queue(), Some("billing"), "{}", play.transcript());
    }
}

#[test]
fn a_flow_condition_matches_every_region() {
    let flow = r#"[flow]
    main = [
      { step = "france", if = "speaks('fr')", queue = "billing" },
      { step = "others", queue = "support" },
    ]"#;
    for (language, queue) in [("fr-FR", "billing"), ("fr", "billing"), ("fry", "support")] {
        let data = BTreeMap::from([("customer.language".to_owned(), language.to_owned())]);
        let play = create(at_level_7(with_flow(flow)), SessionInit { data, ..session_init() }, "ok");
        assert_eq!(queues(&play), [queue], "{language}");
    }
}
