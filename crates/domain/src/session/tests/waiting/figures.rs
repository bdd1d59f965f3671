//! The figures of reports, and the backlog, agree with the oracle.

use holdfast_base::types::{Seq, Time};

use super::THREAD_ORDER_SLACK_MS;
use super::oracle::{Entry, Kind};
use super::world::World;
use crate::session::{Phase, Session, WaitHistory};

/// The history of the latest conversation. Each answer's author is its `seq`.
fn wait_history(world: &World) -> WaitHistory<Seq> {
    let mut session = Session::new(world.latest.session.id());
    let mut history = WaitHistory::default();
    for event in &world.latest.events {
        session.apply(event);
        history.observe(&session, event, Some(&world.latest.service), event.seq);
    }
    history
}

fn oldest_backlog_wait(world: &World) -> Option<Time> {
    world
        .earlier
        .iter()
        .chain([&world.latest])
        .filter_map(|play| play.session.head().listed_waiting_since())
        .min()
}

/// Checks a conversation in the inbox, a workbin or the follow-ups. A live chat is not in the stored backlog.
pub fn check_backlog(world: &World) -> Result<(), &'static str> {
    let session = &world.latest.session;
    let wait = world.oracle.wait();
    let is_live = session.phase() == Phase::Online && session.head().inbox.is_none() && !session.is_parked();
    let is_late = |since: Time| wait.latest.is_some_and(|latest| since.since(latest) > THREAD_ORDER_SLACK_MS);
    match oldest_backlog_wait(world) {
        _ if is_live => Ok(()),
        None if wait.latest.is_some() => Err("a waiting customer is not in the backlog"),
        Some(_) if wait.earliest.is_none() => Err("a customer who does not wait is in the backlog"),
        Some(since) if is_late(since) => Err("the backlog is too young"),
        _ => Ok(()),
    }
}

/// Checks the latest conversation after it has closed.
pub fn check_reports(world: &World) -> Result<(), &'static str> {
    let history = wait_history(world);
    let entries = &world.oracle.entries;
    let own =
        || entries.iter().filter(|entry| entry.key.0 == world.earlier.len() && entry.is_visible_to_customer);
    let is_request = |entry: &&Entry| entry.kind == Kind::Request && entry.key.1 > Seq(0);
    if own()
        .find(is_request)
        .is_some_and(|request| history.first_own_request_at().is_none_or(|at| at > request.at))
    {
        return Err("a request is not received in time");
    }
    let certain = own().skip_while(|entry| !is_request(entry)).find(|entry| entry.kind == Kind::Answer);
    let first = history.standing_answers().next();
    if certain.is_some_and(|answer| first.is_none_or(|first| first.at > answer.at)) {
        return Err("the first reply is missing or late");
    }
    if first.is_some_and(|first| own().all(|entry| entry.key.1 != first.author)) {
        return Err("the first reply did not reach the customer");
    }
    let wait = world.oracle.wait();
    let was_dismissed = entries.iter().any(|entry| entry.kind == Kind::Dismissal);
    if world.latest.session.merged_into().is_some() {
        if history.is_answered() { Err("a merged source counts as resolved") } else { Ok(()) }
    } else if history.is_answered()
        && wait.latest.is_some()
        && world.latest.session.open_follow_up().is_some()
    {
        Err("a waiting customer counts as resolved")
    } else if !history.is_answered() && certain.is_some() && wait.earliest.is_none() && !was_dismissed {
        Err("an answered customer does not count as resolved")
    } else {
        Ok(())
    }
}
