//! Tests the command that the built-in flow returns for each position and set of facts.

use super::*;

fn with_environment(
    service: &Service,
    queue: &Queue,
    change: impl FnOnce(&mut Environment<'_>),
    check: impl FnOnce(&Environment<'_>),
) {
    let mut environment = Environment {
        service,
        queue,
        is_service_open: true,
        is_staffed: true,
        others_waiting: 0,
        is_queue_removed: false,
        takes_messages: false,
    };
    change(&mut environment);
    check(&environment);
}

fn service_and_queue() -> (Service, Queue) {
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

const CUSTOMER_PRESENT: Facts = Facts {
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

fn position(step: &str, is_in_step: bool, has_sent: bool) -> Option<Position<'_>> {
    Some(Position { step, is_in_step, has_sent_message: has_sent })
}

#[test]
fn greets_once_and_queues() {
    let (service, queue) = service_and_queue();
    with_environment(
        &service,
        &queue,
        |_| {},
        |environment| {
            assert_eq!(next(None, CUSTOMER_PRESENT, environment), Some(Command::EnterStep("greet")));
            assert_eq!(
                next(position("greet", true, false), CUSTOMER_PRESENT, environment),
                Some(Command::SendText(ServiceText::Greeting))
            );
            assert_eq!(
                next(position("greet", true, true), CUSTOMER_PRESENT, environment),
                Some(Command::LeaveStep("greeted"))
            );
            assert_eq!(
                next(position("greet", false, false), CUSTOMER_PRESENT, environment),
                Some(Command::EnterStep("queue"))
            );
            let enter = Command::Queue { queue: "support", priority: 3 };
            assert_eq!(next(position("queue", true, false), CUSTOMER_PRESENT, environment), Some(enter));
            assert_eq!(
                next(
                    position("queue", true, false),
                    Facts { is_queued: true, ..CUSTOMER_PRESENT },
                    environment
                ),
                None
            );
        },
    );
}

#[test]
fn waits_for_a_customer() {
    let (service, queue) = service_and_queue();
    with_environment(
        &service,
        &queue,
        |_| {},
        |environment| {
            assert_eq!(next(None, Facts { has_customer: false, ..CUSTOMER_PRESENT }, environment), None);
        },
    );
}

#[test]
fn outside_opening_hours_it_sends_a_notice_and_closes() {
    let (service, queue) = service_and_queue();
    with_environment(
        &service,
        &queue,
        |environment| environment.is_service_open = false,
        |environment| {
            let closed = ServiceText::Closed;
            assert_eq!(
                next(position("greet", true, false), CUSTOMER_PRESENT, environment),
                Some(Command::SendText(closed))
            );
            assert_eq!(
                next(position("greet", true, true), CUSTOMER_PRESENT, environment),
                Some(Command::CloseChat)
            );
        },
    );
}

#[test]
fn a_full_queue_rejects_only_customers_who_were_not_queued_before() {
    let (service, queue) = service_and_queue();
    with_environment(
        &service,
        &queue,
        |environment| environment.others_waiting = 2,
        |environment| {
            assert_eq!(
                next(position("queue", true, false), CUSTOMER_PRESENT, environment),
                Some(Command::SendText(ServiceText::Full))
            );
            assert_eq!(
                next(position("queue", true, true), CUSTOMER_PRESENT, environment),
                Some(Command::CloseChat)
            );
            let back = Facts { was_queued: true, ..CUSTOMER_PRESENT };
            let again = Some(Command::SendText(ServiceText::Again));
            assert_eq!(next(position("queue", true, false), back, environment), again);
            assert!(matches!(
                next(position("queue", true, true), back, environment),
                Some(Command::Queue { .. })
            ));
        },
    );
}

#[test]
fn an_unstaffed_queue_sends_a_notice_and_still_queues() {
    let (service, queue) = service_and_queue();
    with_environment(
        &service,
        &queue,
        |environment| environment.is_staffed = false,
        |environment| {
            assert_eq!(
                next(position("queue", true, false), CUSTOMER_PRESENT, environment),
                Some(Command::SendText(ServiceText::Nobody))
            );
            assert!(matches!(
                next(position("queue", true, true), CUSTOMER_PRESENT, environment),
                Some(Command::Queue { .. })
            ));
        },
    );
}

#[test]
fn queues_again_when_the_agent_is_gone() {
    let (service, queue) = service_and_queue();
    with_environment(
        &service,
        &queue,
        |_| {},
        |environment| {
            assert_eq!(
                next(
                    position("agent", true, false),
                    Facts { has_visible_agent: true, ..CUSTOMER_PRESENT },
                    environment
                ),
                None
            );
            assert_eq!(
                next(position("agent", true, false), CUSTOMER_PRESENT, environment),
                Some(Command::LeaveStep("again"))
            );
            assert_eq!(
                next(position("agent", false, false), CUSTOMER_PRESENT, environment),
                Some(Command::EnterStep("queue"))
            );
        },
    );
}

#[test]
fn stops_after_wrap_up_is_done_and_confirmed() {
    let (service, queue) = service_and_queue();
    with_environment(
        &service,
        &queue,
        |_| {},
        |environment| {
            let over = Facts { is_chat_open: false, has_customer: false, ..CUSTOMER_PRESENT };
            let wrapping = Facts { is_assigned: true, ..over };
            assert_eq!(
                next(position("agent", true, false), wrapping, environment),
                Some(Command::LeaveStep("closed"))
            );
            assert_eq!(
                next(position("agent", false, false), wrapping, environment),
                Some(Command::EnterStep("post-process"))
            );
            assert_eq!(next(position("post-process", true, false), wrapping, environment), None);
            assert_eq!(
                next(position("post-process", true, false), over, environment),
                Some(Command::LeaveStep("done"))
            );
            assert_eq!(
                next(position("post-process", false, false), over, environment),
                Some(Command::EnterStep("stop"))
            );
            assert_eq!(
                next(position("stop", true, false), Facts { can_stop: false, ..over }, environment),
                None
            );
            assert_eq!(next(position("stop", true, false), over, environment), Some(Command::Stop));
        },
    );
}

#[test]
fn leaves_a_step_of_a_later_release_when_the_chat_is_over() {
    let (service, queue) = service_and_queue();
    with_environment(
        &service,
        &queue,
        |_| {},
        |environment| {
            assert_eq!(next(position("survey", true, false), CUSTOMER_PRESENT, environment), None);
            let over = Facts { is_chat_open: false, ..CUSTOMER_PRESENT };
            assert_eq!(
                next(position("survey", true, false), over, environment),
                Some(Command::LeaveStep("closed"))
            );
            assert_eq!(
                next(position("survey", false, false), over, environment),
                Some(Command::EnterStep("post-process"))
            );
        },
    );
}
