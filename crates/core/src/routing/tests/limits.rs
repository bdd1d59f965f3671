//! The bounds on requests, on proposals per call and on reasons.

use std::collections::BTreeMap;

use super::{Run, agent, availability, matches, request, session};
use crate::limits;
use crate::types::{AgentId, Time};

#[test]
fn a_large_backlog_is_matched_in_order_over_several_calls() {
    let (mut matchmaker, now) = (Run::new().matchmaker, Time(20_000));
    for number in 0..3_000 {
        let request = request(&format!("q{}", number % 20), &[], Time(u64::from(number)));
        assert!(matchmaker.register(session(number), request, now));
    }
    for number in 0..400_u64 {
        let queues = format!("q{}", number % 20);
        matchmaker.announce(&agent(&format!("agent{number}")), availability(&queues, 2, Time(number)));
    }
    let (mut generated, mut order, mut load) = (0, Vec::new(), BTreeMap::<AgentId, u32>::new());
    loop {
        let proposals = matches(&mut matchmaker, &mut generated, now);
        assert!(proposals.len() <= limits::PROPOSALS_MAX);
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
fn a_full_matchmaker_rejects_new_requests_only() {
    let (mut matchmaker, now) = (Run::new().matchmaker, Time(1));
    let (count, plain) = (u32::try_from(limits::SEEKS_MAX).unwrap(), request("q", &[], now));
    assert!((0..count).all(|number| matchmaker.register(session(number), plain.clone(), now)));
    assert!(!matchmaker.register(session(count), plain, now));
    assert!(matchmaker.register(session(0), request("q", &["priority", "1"], now), now));
}

#[test]
fn reasons_name_only_the_longest_idle_of_the_skipped_agents() {
    let (mut matchmaker, now) = (Run::new().matchmaker, Time(100));
    for number in 0..=20_u64 {
        let announced = availability("q", u32::from(number == 20), Time(number));
        matchmaker.announce(&agent(&number.to_string()), announced);
    }
    matchmaker.register(session(1), request("q", &[], now), now);
    let skipped = matches(&mut matchmaker, &mut 0, now).remove(0).reasons.skipped;
    let names: Vec<&str> = skipped.iter().map(|skipped| skipped.agent.0.as_str()).collect();
    assert_eq!(names, ["0", "1", "2", "3", "4", "5", "6", "7"]);
}
