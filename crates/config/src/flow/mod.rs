//! The built-in flow, as a pure function from the current step and some facts to the next command.
//!
//! The session turns each command into events. Those events also record the flow's position, so a new owner
//! continues at the same step. [`next`] returns one command at a time. If that command's events are lost in a
//! failover, [`next`] returns the same command again.
//!
//! Custom flows ([`crate::center::flow`]) are run by the session, because their conditions and templates read
//! the conversation.

mod built_in;
#[cfg(test)]
mod tests;

use crate::center::{AtClosing, Queue, Service, ServiceText};

/// The flow's position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position<'a> {
    pub step: &'a str,
    pub is_in_step: bool,
    /// Whether the flow has sent a message in this step.
    pub has_sent_message: bool,
}

/// The parts of the session's state that the flow needs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Facts {
    pub is_chat_open: bool,
    pub has_customer: bool,
    /// Whether the conversation is in a queue, with or without an open offer.
    pub is_queued: bool,
    pub has_open_offer: bool,
    /// Whether the flow has sent a message since the service closed.
    pub was_notified: bool,
    /// Whether the conversation has been queued before. A full queue does not reject such a conversation.
    pub was_queued: bool,
    pub has_visible_agent: bool,
    pub is_assigned: bool,
    /// Whether all work that must precede the session's stop is done. For example, agents' journals have
    /// confirmed all requests, messages are delivered, and attachments are stored.
    pub can_stop: bool,
    pub is_reply_promised: bool,
    /// Whether the customer was asked to leave a message, and has not yet written it.
    pub awaits_message: bool,
}

/// The configuration and the state of the queue.
#[derive(Clone, Copy, Debug)]
pub struct Environment<'a> {
    pub service: &'a Service,
    /// The queue that the conversation waits in or is about to enter.
    pub queue: &'a Queue,
    pub is_service_open: bool,
    /// Whether any agent who serves the queue is signed in.
    pub is_staffed: bool,
    pub others_waiting: u32,
    /// Whether the queue was removed from the configuration without a replacement.
    pub is_queue_removed: bool,
    /// Whether the service lets the customer leave a message when nobody can reply soon.
    pub takes_messages: bool,
}

/// What the flow does next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command<'a> {
    EnterStep(&'a str),
    LeaveStep(&'static str),
    SendText(ServiceText),
    /// Tell the customer that the service is closed and will reply later.
    PromiseReply,
    Queue {
        queue: &'a str,
        /// Conversations with a higher priority are served first.
        priority: i32,
    },
    CloseChat,
    SendAndClose(ServiceText),
    /// Stop the conversation permanently, after the chat and its post-processing have ended.
    Stop,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum StepKind {
    Greet,
    Queue,
    Agent,
    PostProcess,
    Stop,
}

/// The next command, or `None` if the flow is waiting.
#[must_use]
pub fn next<'a>(at: Option<Position<'_>>, facts: Facts, env: &Environment<'a>) -> Option<Command<'a>> {
    let kind = at.and_then(|at| built_in::step_kind(at.step));
    if facts.is_chat_open {
        if facts.has_customer { next_during_chat(at, kind, facts, env) } else { None }
    } else {
        next_after_chat(at, kind, facts)
    }
}

/// Whether this step of the built-in flow waits for an agent.
#[must_use]
pub fn is_queue_step(step: &str) -> bool {
    built_in::step_kind(step) == Some(StepKind::Queue)
}

/// Whether this step of the built-in flow runs after the chat has ended.
#[must_use]
pub fn is_after_chat(step: &str) -> bool {
    matches!(built_in::step_kind(step), Some(StepKind::PostProcess | StepKind::Stop))
}

/// Decides what happens outside opening hours to a customer who is queued or was queued earlier.
#[must_use]
pub fn after_hours_command(facts: Facts, env: &Environment<'_>) -> Option<Command<'static>> {
    if env.is_service_open || facts.is_reply_promised {
        return None;
    }
    let should_notify = |text| facts.is_queued && !facts.was_notified && has_text(text, env);
    if env.service.asynchronous.enabled {
        return should_notify(ServiceText::Closed).then_some(Command::PromiseReply);
    }
    match env.service.at_closing {
        // The agent may still accept an open offer, so do not end the chat during an offer.
        AtClosing::Close => (!facts.has_open_offer && (facts.is_queued || facts.was_queued))
            .then_some(Command::SendAndClose(ServiceText::Closed)),
        AtClosing::Serve => {
            should_notify(ServiceText::Closing).then_some(Command::SendText(ServiceText::Closing))
        }
    }
}

fn next_during_chat<'a>(
    at: Option<Position<'_>>,
    kind: Option<StepKind>,
    facts: Facts,
    env: &Environment<'a>,
) -> Option<Command<'a>> {
    let Some(at) = at else { return built_in::first_step().map(Command::EnterStep) };
    if !at.is_in_step {
        // If the agent step ends while the customer is present, the customer needs another agent.
        let after = if kind == Some(StepKind::Agent) {
            built_in::step_name(StepKind::Queue)
        } else {
            built_in::step_after(at.step)
        };
        return after.map(Command::EnterStep);
    }
    match kind? {
        StepKind::Greet => Some(greet_command(at, facts, env)),
        StepKind::Queue => queue_command(at, facts, env),
        StepKind::Agent => (!facts.has_visible_agent).then_some(Command::LeaveStep("again")),
        StepKind::PostProcess | StepKind::Stop => None,
    }
}

fn greet_command<'a>(at: Position<'_>, facts: Facts, env: &Environment<'a>) -> Command<'a> {
    if !env.is_service_open && !facts.has_visible_agent && !facts.is_reply_promised {
        let notice = say_once(at, ServiceText::Closed, env);
        return match (env.takes_messages, env.service.asynchronous.enabled) {
            // Send nothing yet. The session later sends one message, which says both that the service is
            // closed and that the reply comes later.
            (true, _) => Command::LeaveStep("greeted"),
            (false, true) => notice.map_or(Command::LeaveStep("greeted"), |_| Command::PromiseReply),
            (false, false) => notice.unwrap_or(Command::CloseChat),
        };
    }
    say_once(at, ServiceText::Greeting, env).unwrap_or(Command::LeaveStep("greeted"))
}

fn queue_command<'a>(at: Position<'_>, facts: Facts, env: &Environment<'a>) -> Option<Command<'a>> {
    if facts.has_visible_agent || facts.is_assigned {
        return Some(Command::LeaveStep("served"));
    }
    if env.is_queue_removed && !facts.has_open_offer {
        return Some(Command::SendAndClose(ServiceText::Closed));
    }
    let enter = Command::Queue { queue: &env.service.queue, priority: env.queue.priority };
    let is_async = env.service.asynchronous.enabled;
    if let Some(command) = after_hours_command(facts, env) {
        return Some(command);
    }
    if facts.is_queued || facts.awaits_message && !facts.was_queued {
        return None;
    }
    if facts.is_reply_promised || !env.is_service_open && is_async {
        return Some(enter);
    }
    if !facts.was_queued && !is_async && env.others_waiting >= env.queue.limit {
        return Some(say_once(at, ServiceText::Full, env).unwrap_or(Command::CloseChat));
    }
    let notice = match (env.is_staffed, facts.was_queued) {
        (false, _) => say_once(at, ServiceText::Nobody, env),
        (true, true) => say_once(at, ServiceText::Again, env),
        (true, false) => None,
    };
    Some(notice.unwrap_or(enter))
}

fn next_after_chat(
    at: Option<Position<'_>>,
    kind: Option<StepKind>,
    facts: Facts,
) -> Option<Command<'static>> {
    let is_in_step = at.is_some_and(|at| at.is_in_step);
    match kind {
        Some(StepKind::PostProcess) if is_in_step => {
            (!facts.is_assigned).then_some(Command::LeaveStep("done"))
        }
        Some(StepKind::PostProcess) => built_in::step_name(StepKind::Stop).map(Command::EnterStep),
        Some(StepKind::Stop) => (facts.can_stop && !facts.is_assigned).then_some(Command::Stop),
        Some(StepKind::Greet | StepKind::Queue | StepKind::Agent) | None if is_in_step => {
            Some(Command::LeaveStep("closed"))
        }
        Some(StepKind::Greet | StepKind::Queue | StepKind::Agent) | None => {
            built_in::step_name(StepKind::PostProcess).map(Command::EnterStep)
        }
    }
}

fn say_once<'a>(at: Position<'_>, text: ServiceText, env: &Environment<'_>) -> Option<Command<'a>> {
    (!at.has_sent_message && has_text(text, env)).then_some(Command::SendText(text))
}

fn has_text(text: ServiceText, env: &Environment<'_>) -> bool {
    env.service.text(text).is_some_and(|label| !label.text([]).trim().is_empty())
}
