//! The bounds on requests, on proposals per call, on reasons and on the age of answers.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{AgentId, Time};

use super::{Run, agent, availability, make_matches, request, session};

#[test]
fn a_large_backlog_is_matched_in_order_over_several_calls() {
    let mut matchmaker = Run::new().matchmaker;
    let now = Time(20_000);
    for number in 0..3_000 {
        let request = request(&format!("q{}", number % 20), &[], Time(u64::from(number)));
        assert!(matchmaker.register(session(number), request, now));
    }
    for number in 0..400_u64 {
        let queues = format!("q{}", number % 20);
        matchmaker.announce(&agent(&format!("agent{number}")), availability(&queues, 2, Time(number)));
    }
    let mut generated = 0;
    let mut order = Vec::new();
    let mut load = BTreeMap::<AgentId, u32>::new();
    loop {
        let proposals = make_matches(&mut matchmaker, &mut generated, now);
        assert!(proposals.len() <= limits::PROPOSALS_PER_ROUND);
        for proposal in proposals {
            *load.entry(proposal.agent).or_default() += 1;
            order.push(proposal.session);
        }
        if matchmaker.next_wake() != Some(now) {
            break;
        }
    }
    assert!(load.values().all(|count| *count == 2));
    assert_eq!(order, (0..800).map(session).collect::<Vec<_>>());
    assert_eq!(matchmaker.estimate(session(2_999), now).unwrap().position, 150);
}

#[test]
fn the_night_during_which_messages_waited_is_not_part_of_the_estimate() {
    let mut matchmaker = Run::new().matchmaker;
    let mut generated = 0;
    for number in 0..4 {
        let mut message = request("q", &[], Time(u64::from(number)));
        message.is_offline_message = true;
        assert!(matchmaker.register(session(number), message, Time(10)));
    }
    let morning = Time(15 * 3_600_000);
    for now in [Time(20_000), morning, morning.plus(60_000)] {
        let name = agent(&format!("agent{}", now.0));
        matchmaker.announce(&name, availability("q", 1, now));
        let proposal = make_matches(&mut matchmaker, &mut generated, now).remove(0);
        matchmaker.withdraw(proposal.session.into(), now);
        matchmaker.on_signed_out(&name);
    }
    assert_eq!(matchmaker.waiting_messages("q"), 1);
    assert_eq!(matchmaker.estimated_wait_secs("q", morning.plus(60_000)), Some(120));
}

#[test]
fn a_full_matchmaker_rejects_new_requests_only() {
    let mut matchmaker = Run::new().matchmaker;
    let now = Time(1);
    let count = u32::try_from(limits::ROUTING_REQUESTS_MAX).unwrap();
    let plain = request("q", &[], now);
    assert!((0..count).all(|number| matchmaker.register(session(number), plain.clone(), now)));
    assert!(!matchmaker.register(session(count), plain, now));
    assert!(matchmaker.register(session(0), request("q", &["priority", "1"], now), now));
}

#[test]
fn reasons_name_only_the_longest_idle_of_the_skipped_agents() {
    let mut matchmaker = Run::new().matchmaker;
    let now = Time(100);
    for number in 0..=20_u64 {
        let announced = availability("q", u32::from(number == 20), Time(number));
        matchmaker.announce(&agent(&number.to_string()), announced);
    }
    matchmaker.register(session(1), request("q", &[], now), now);
    let skipped = make_matches(&mut matchmaker, &mut 0, now).remove(0).reasons.skipped;
    let names: Vec<&str> = skipped.iter().map(|skipped| skipped.agent.0.as_str()).collect();
    assert_eq!(names, ["0", "1", "2", "3", "4", "5", "6", "7"]);
}
