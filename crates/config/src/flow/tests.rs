//! Tests the command that the built-in flow returns for each position and set of facts.

use super::*;

fn world(
    service: &Service,
    queue: &Queue,
    change: impl FnOnce(&mut Environment<'_>),
    check: impl FnOnce(&Environment<'_>),
) {
    let mut world = Environment {
        service,
        queue,
        is_service_open: true,
        is_staffed: true,
        others_waiting: 0,
        is_queue_removed: false,
        takes_messages: false,
    };
    change(&mut world);
    check(&world);
}

fn parts() -> (Service, Queue) {
    let service = Service {
        unit: "main".into(),
        queue: "support".into(),
        greeting: Some("Welcome".into()),
        hours: None,
        at_closing: crate::center::AtClosing::default(),
        dispositions: Vec::new(),
        anonymous: true,
        timers: crate::center::Timers::default(),
        texts: crate::center::Texts::default(),
        rate: crate::center::Rate::default(),
        identity_key: None,
        ..Service::default()
    };
    (service, Queue { unit: "main".into(), offer_timeout: 20_000, limit: 2, priority: 3, ..Queue::default() })
}

const HERE: Facts = Facts {
    is_chat_open: true,
    has_customer: true,
    is_queued: false,
    has_open_offer: false,
    was_notified: false,
    was_queued: false,
    has_visible_agent: false,
    is_assigned: false,
    can_stop: true,
    is_reply_promised: false,
    awaits_message: false,
};

fn at(step: &str, begun: bool, has_sent: bool) -> Option<Position<'_>> {
    Some(Position { step, is_in_step: begun, has_sent_message: has_sent })
}

#[test]
fn greets_once_and_queues() {
    let (service, queue) = parts();
    world(
        &service,
        &queue,
        |_| {},
        |world| {
            assert_eq!(next(None, HERE, world), Some(Command::EnterStep("greet")));
            assert_eq!(
                next(at("greet", true, false), HERE, world),
                Some(Command::SendText(ServiceText::Greeting))
            );
            assert_eq!(next(at("greet", true, true), HERE, world), Some(Command::LeaveStep("greeted")));
            assert_eq!(next(at("greet", false, false), HERE, world), Some(Command::EnterStep("queue")));
            let enter = Command::Queue { queue: "support", priority: 3 };
            assert_eq!(next(at("queue", true, false), HERE, world), Some(enter));
            assert_eq!(next(at("queue", true, false), Facts { is_queued: true, ..HERE }, world), None);
        },
    );
}

#[test]
fn waits_for_a_customer() {
    let (service, queue) = parts();
    world(
        &service,
        &queue,
        |_| {},
        |world| {
            assert_eq!(next(None, Facts { has_customer: false, ..HERE }, world), None);
        },
    );
}

#[test]
fn outside_opening_hours_it_sends_a_notice_and_closes() {
    let (service, queue) = parts();
    world(
        &service,
        &queue,
        |world| world.is_service_open = false,
        |world| {
            let closed = ServiceText::Closed;
            assert_eq!(next(at("greet", true, false), HERE, world), Some(Command::SendText(closed)));
            assert_eq!(next(at("greet", true, true), HERE, world), Some(Command::CloseChat));
        },
    );
}

#[test]
fn a_full_queue_rejects_only_customers_who_were_not_queued_before() {
    let (service, queue) = parts();
    world(
        &service,
        &queue,
        |world| world.others_waiting = 2,
        |world| {
            assert_eq!(
                next(at("queue", true, false), HERE, world),
                Some(Command::SendText(ServiceText::Full))
            );
            assert_eq!(next(at("queue", true, true), HERE, world), Some(Command::CloseChat));
            let back = Facts { was_queued: true, ..HERE };
            let again = Some(Command::SendText(ServiceText::Again));
            assert_eq!(next(at("queue", true, false), back, world), again);
            assert!(matches!(next(at("queue", true, true), back, world), Some(Command::Queue { .. })));
        },
    );
}

#[test]
fn an_unstaffed_queue_sends_a_notice_and_still_queues() {
    let (service, queue) = parts();
    world(
        &service,
        &queue,
        |world| world.is_staffed = false,
        |world| {
            assert_eq!(
                next(at("queue", true, false), HERE, world),
                Some(Command::SendText(ServiceText::Nobody))
            );
            assert!(matches!(next(at("queue", true, true), HERE, world), Some(Command::Queue { .. })));
        },
    );
}

#[test]
fn queues_again_when_the_agent_is_gone() {
    let (service, queue) = parts();
    world(
        &service,
        &queue,
        |_| {},
        |world| {
            assert_eq!(
                next(at("agent", true, false), Facts { has_visible_agent: true, ..HERE }, world),
                None
            );
            assert_eq!(next(at("agent", true, false), HERE, world), Some(Command::LeaveStep("again")));
            assert_eq!(next(at("agent", false, false), HERE, world), Some(Command::EnterStep("queue")));
        },
    );
}

#[test]
fn stops_after_wrap_up_is_done_and_confirmed() {
    let (service, queue) = parts();
    world(
        &service,
        &queue,
        |_| {},
        |world| {
            let over = Facts { is_chat_open: false, has_customer: false, ..HERE };
            let wrapping = Facts { is_assigned: true, ..over };
            assert_eq!(next(at("agent", true, false), wrapping, world), Some(Command::LeaveStep("closed")));
            assert_eq!(
                next(at("agent", false, false), wrapping, world),
                Some(Command::EnterStep("post-process"))
            );
            assert_eq!(next(at("post-process", true, false), wrapping, world), None);
            assert_eq!(next(at("post-process", true, false), over, world), Some(Command::LeaveStep("done")));
            assert_eq!(next(at("post-process", false, false), over, world), Some(Command::EnterStep("stop")));
            assert_eq!(next(at("stop", true, false), Facts { can_stop: false, ..over }, world), None);
            assert_eq!(next(at("stop", true, false), over, world), Some(Command::Stop));
        },
    );
}

#[test]
fn leaves_a_step_of_a_later_release_when_the_chat_is_over() {
    let (service, queue) = parts();
    world(
        &service,
        &queue,
        |_| {},
        |world| {
            assert_eq!(next(at("survey", true, false), HERE, world), None);
            let over = Facts { is_chat_open: false, ..HERE };
            assert_eq!(next(at("survey", true, false), over, world), Some(Command::LeaveStep("closed")));
            assert_eq!(
                next(at("survey", false, false), over, world),
                Some(Command::EnterStep("post-process"))
            );
        },
    );
}
