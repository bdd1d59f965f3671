//! The routing request that a session builds from the configuration, a step and its preferred agent.

use std::collections::BTreeMap;

use holdfast_base::types::routing::{Requirements, RoutingRequest, Skills};
use holdfast_base::types::{AgentId, PreviousSession, SessionId, Time};
use holdfast_config::center::{Overflow, Queue};

use crate::session::Effect;
use crate::session::event::{Actor, ContactIdentified, EventKind, SessionInit};
use crate::session::input::Act;
use crate::session::tests::flows::with_flow;
use crate::session::tests::play::{Harness, session_init};

fn configure(play: &mut Harness, change: impl FnOnce(&mut Queue)) {
    change(&mut play.queue);
    play.center.queues.insert("support".into(), play.queue.clone());
}

fn require_skills(queue: &mut Queue) {
    queue.skills = Skills::from([("law".into(), 3), ("tax".into(), 2)]);
    queue.relax_every = Some(45_000);
    queue.overflow = vec![Overflow { queue: "billing".into(), after: 60_000, skills: None }];
}

fn create(play: &mut Harness, contact: &[(&str, &str)]) {
    let contact: BTreeMap<_, _> =
        contact.iter().map(|(key, value)| ((*key).into(), (*value).into())).collect();
    let init = Box::new(SessionInit { contact_attributes: contact, ..session_init() });
    play.submit(
        play.by("customer"),
        Act::Create { init, customer_nick: Some("Ann".into()), first_message: None },
    );
}

fn identify(play: &mut Harness) {
    let unlinked =
        ContactIdentified::unlinked(play.session.id(), play.session.pending_identification().unwrap());
    let previous =
        Some(PreviousSession { session: SessionId([1; 16]), agent: AgentId("adam".into()), at: Time(1) });
    play.submit(Actor::System, Act::Identified(ContactIdentified { previous, stamp: 1, ..unlinked }.into()));
}

fn request(play: &Harness) -> RoutingRequest {
    let mut requests = play.session.effects().into_iter().filter_map(|effect| match effect.effect {
        Effect::FindAgent(request) => Some(*request),
        _ => None,
    });
    requests.next().expect("a routing request")
}

fn tiers(play: &Harness) -> Vec<String> {
    let tiers = request(play).requirements.tiers.into_iter();
    tiers
        .map(|tier| format!("{} {} {:?}", tier.opens_after_ms / 1_000, tier.queue, tier.min_skills))
        .collect()
}

fn preference(play: &Harness) -> Option<(String, u64)> {
    request(play).requirements.preference.map(|prefer| (prefer.agent.0, prefer.duration_ms))
}

#[test]
fn levels_relax_to_one_and_overflow_takes_the_lowest() {
    let mut play = Harness::new();
    configure(&mut play, require_skills);
    play.service.weight = Some(2);
    create(&mut play, &[]);
    let expected = [
        r#"0 support {"law": 3, "tax": 2}"#,
        r#"45 support {"law": 2, "tax": 1}"#,
        r#"60 billing {"law": 1, "tax": 1}"#,
        r#"90 support {"law": 1, "tax": 1}"#,
    ];
    assert_eq!(tiers(&play), expected);
    assert_eq!(request(&play).requirements.weight, 2);
    play.script("1:00 eve reserved other");
    assert!(play.session.current_offer().is_none());
    play.script("1:01 adam reserved billing");
    assert!(play.session.current_offer().is_some());
    assert_eq!(play.session.queue(), Some("support"));
}

#[test]
fn a_plain_queue_stores_no_requirements() {
    let mut play = Harness::new();
    configure(&mut play, |_| {});
    create(&mut play, &[]);
    assert!(
        play.events.iter().any(|event| matches!(event.kind, EventKind::Queued { requirements: None, .. }))
    );
    assert_eq!(request(&play).requirements, Requirements::default());
}

#[test]
fn a_changed_queue_keeps_the_start_of_the_wait_and_a_transfer_restarts_it() {
    let mut play = Harness::new();
    configure(&mut play, |_| {});
    create(&mut play, &[]);
    let start = play.now;
    configure(&mut play, require_skills);
    play.script("0:30 customer says hello");
    play.input(&crate::session::input::Input::Clock);
    assert_eq!((tiers(&play).len(), request(&play).queued_at), (4, Some(start)));
    play.script("0:40 eve reserved\n 0:41 eve accepts\n 0:50 eve transfers support");
    assert_eq!((request(&play).waiting_since, request(&play).queued_at), (start, Some(start.plus(50_000))));
}

#[test]
fn a_step_overrides_the_queue_with_templates() {
    let flow = r#"
        [skill.law]
        [skill.tax]
        [[flow.main]]
        step = "agent"
        queue = "support"
        skills = { law = "{{ contact.law }}", tax = "{{ contact.tax }}" }
        overflow = []
    "#;
    for (tax, expected) in
        [("0", r#"{"law": 2}"#), ("nine", r#"{"law": 2}"#), ("1", r#"{"law": 2, "tax": 1}"#)]
    {
        let mut play = with_flow(flow);
        configure(&mut play, require_skills);
        create(&mut play, &[("law", "2"), ("tax", tax)]);
        assert_eq!((tiers(&play).len(), &tiers(&play)[0]), (2, &format!("0 support {expected}")));
    }
}

#[test]
fn the_previous_agent_is_preferred_until_they_decline_and_never_after_a_transfer() {
    let mut play = Harness::new();
    configure(&mut play, |queue| queue.prefer_for = Some(120_000));
    create(&mut play, &[("email", "ann@example.com")]);
    identify(&mut play);
    assert_eq!(preference(&play), Some(("adam".into(), 120_000)));
    play.script("0:01 adam reserved\n 0:02 adam declines");
    assert_eq!(preference(&play), None);
    play.script("0:03 eve reserved\n 0:04 eve accepts\n 0:05 eve transfers support");
    assert_eq!(preference(&play), None);
}

#[test]
fn a_late_identification_adds_the_preference_and_keeps_the_position() {
    let mut play = Harness::new();
    configure(&mut play, |queue| queue.prefer_for = Some(120_000));
    create(&mut play, &[("email", "ann@example.com")]);
    play.advance_to(play.now.plus(2_500));
    let since = request(&play).waiting_since;
    assert_eq!(preference(&play), None);
    identify(&mut play);
    assert_eq!((preference(&play), request(&play).waiting_since), (Some(("adam".into(), 122_000)), since));
}

#[test]
fn a_flow_reads_its_position_and_the_queue() {
    let announce =
        "{{ position }} {{ wait_minutes }} {{ queue('billing').free }} {{ queue('billing').wait_s }}";
    let mut play = with_flow(&format!(
        "[[flow.main]]\nstep = \"agent\"\nqueue = \"support\"\nannounce = \"{announce}\""
    ));
    create(&mut play, &[]);
    assert!(
        play.events.iter().any(|event| event.kind == EventKind::message("1 1 1 0")),
        "{}",
        play.transcript()
    );
}
