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
pub struct At<'a> {
    /// The step's name.
    pub step: &'a str,
    /// Whether the step has been entered and has not ended.
    pub begun: bool,
    /// Whether the flow has sent a message in this step.
    pub has_sent: bool,
}

/// The parts of the session's state that the flow needs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Facts {
    /// Whether the chat is open.
    pub online: bool,
    /// Whether a customer is in the chat.
    pub customer: bool,
    /// Whether the conversation is in a queue, with or without an open offer.
    pub queued: bool,
    /// Whether an offer to an agent is open.
    pub offered: bool,
    /// Whether the flow has sent a message since the service closed.
    pub was_notified: bool,
    /// Whether the conversation has been queued before. A full queue does not reject such a conversation.
    pub resumed: bool,
    /// Whether an agent whom the customer can see is in the chat.
    pub served: bool,
    /// Whether the conversation is assigned to an agent.
    pub assigned: bool,
    /// Whether all work that must precede the session's stop is done. For example, agents' journals have
    /// confirmed all requests, messages are delivered, and attachments are stored.
    pub settled: bool,
    /// Whether the customer was told that the reply comes later.
    pub deferred: bool,
    /// Whether the customer was asked to leave a message, and has not yet written it.
    pub needs_message: bool,
}

/// The configuration and the state of the queue.
#[derive(Clone, Copy, Debug)]
pub struct World<'a> {
    pub service: &'a Service,
    /// The queue that the conversation waits in or is about to enter.
    pub queue: &'a Queue,
    /// Whether the service is within its opening hours.
    pub open: bool,
    /// Whether any agent who serves the queue is signed in.
    pub staffed: bool,
    /// The number of other conversations in the queue.
    pub waiting: u32,
    /// Whether the queue was removed from the configuration without a replacement.
    pub gone: bool,
    /// Whether the service lets the customer leave a message when nobody can reply soon.
    pub takes_messages: bool,
}

/// What the flow does next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command<'a> {
    /// Enter a step.
    Begin(&'a str),
    /// Leave the step with a result.
    Done(&'static str),
    /// Send this text to the customer.
    Say(ServiceText),
    /// Tell the customer that the service is closed and will reply later.
    PromiseReply,
    /// Wait for an agent.
    Queue {
        queue: &'a str,
        /// Conversations with a higher priority are served first.
        priority: i32,
    },
    /// End the chat.
    Close,
    /// Send this text, and end the chat.
    LetGo(ServiceText),
    /// Stop the conversation permanently, after the chat and its post-processing have ended.
    Stop,
}

/// What a step does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Greet,
    Queue,
    Agent,
    PostProcess,
    Stop,
}

/// The next command, or `None` if the flow is waiting.
#[must_use]
pub fn next<'a>(at: Option<At<'_>>, facts: Facts, world: &World<'a>) -> Option<Command<'a>> {
    let kind = at.and_then(|at| built_in::kind(at.step));
    if facts.online {
        if facts.customer { online(at, kind, facts, world) } else { None }
    } else {
        offline(at, kind, facts)
    }
}

/// Whether this step of the built-in flow waits for an agent.
#[must_use]
pub fn is_queue(step: &str) -> bool {
    built_in::kind(step) == Some(Kind::Queue)
}

/// Whether this step of the built-in flow runs after the chat has ended.
#[must_use]
pub fn is_after_chat(step: &str) -> bool {
    matches!(built_in::kind(step), Some(Kind::PostProcess | Kind::Stop))
}

/// Decides what happens outside opening hours to a customer who is queued or was queued earlier.
#[must_use]
pub fn at_closing(facts: Facts, world: &World<'_>) -> Option<Command<'static>> {
    if world.open || facts.deferred {
        return None;
    }
    let should_notify = |text| facts.queued && !facts.was_notified && has_text(text, world);
    if world.service.asynchronous.enabled {
        return should_notify(ServiceText::Closed).then_some(Command::PromiseReply);
    }
    match world.service.at_closing {
        // The agent may still accept an open offer, so do not end the chat during an offer.
        AtClosing::Close => {
            (!facts.offered && (facts.queued || facts.resumed)).then_some(Command::LetGo(ServiceText::Closed))
        }
        AtClosing::Serve => should_notify(ServiceText::Closing).then_some(Command::Say(ServiceText::Closing)),
    }
}

fn online<'a>(
    at: Option<At<'_>>,
    kind: Option<Kind>,
    facts: Facts,
    world: &World<'a>,
) -> Option<Command<'a>> {
    let Some(at) = at else { return built_in::first().map(Command::Begin) };
    if !at.begun {
        // If the agent step ends while the customer is present, the customer needs another agent.
        let after =
            if kind == Some(Kind::Agent) { built_in::named(Kind::Queue) } else { built_in::after(at.step) };
        return after.map(Command::Begin);
    }
    match kind? {
        Kind::Greet => Some(greet(at, facts, world)),
        Kind::Queue => queue(at, facts, world),
        Kind::Agent => (!facts.served).then_some(Command::Done("again")),
        Kind::PostProcess | Kind::Stop => None,
    }
}

fn greet<'a>(at: At<'_>, facts: Facts, world: &World<'a>) -> Command<'a> {
    if !world.open && !facts.served && !facts.deferred {
        let notice = say_once(at, ServiceText::Closed, world);
        return match (world.takes_messages, world.service.asynchronous.enabled) {
            // Send nothing yet. The session later sends one message, which says both that the service is
            // closed and that the reply comes later.
            (true, _) => Command::Done("greeted"),
            (false, true) => notice.map_or(Command::Done("greeted"), |_| Command::PromiseReply),
            (false, false) => notice.unwrap_or(Command::Close),
        };
    }
    say_once(at, ServiceText::Greeting, world).unwrap_or(Command::Done("greeted"))
}

fn queue<'a>(at: At<'_>, facts: Facts, world: &World<'a>) -> Option<Command<'a>> {
    if facts.served || facts.assigned {
        return Some(Command::Done("served"));
    }
    if world.gone && !facts.offered {
        return Some(Command::LetGo(ServiceText::Closed));
    }
    let enter = Command::Queue { queue: &world.service.queue, priority: world.queue.priority };
    let is_async = world.service.asynchronous.enabled;
    if let Some(command) = at_closing(facts, world) {
        return Some(command);
    }
    if facts.queued || facts.needs_message && !facts.resumed {
        return None;
    }
    if facts.deferred || !world.open && is_async {
        return Some(enter);
    }
    if !facts.resumed && !is_async && world.waiting >= world.queue.limit {
        return Some(say_once(at, ServiceText::Full, world).unwrap_or(Command::Close));
    }
    let notice = match (world.staffed, facts.resumed) {
        (false, _) => say_once(at, ServiceText::Nobody, world),
        (true, true) => say_once(at, ServiceText::Again, world),
        (true, false) => None,
    };
    Some(notice.unwrap_or(enter))
}

fn offline(at: Option<At<'_>>, kind: Option<Kind>, facts: Facts) -> Option<Command<'static>> {
    let begun = at.is_some_and(|at| at.begun);
    match kind {
        Some(Kind::PostProcess) if begun => (!facts.assigned).then_some(Command::Done("done")),
        Some(Kind::PostProcess) => built_in::named(Kind::Stop).map(Command::Begin),
        Some(Kind::Stop) => (facts.settled && !facts.assigned).then_some(Command::Stop),
        Some(Kind::Greet | Kind::Queue | Kind::Agent) | None if begun => Some(Command::Done("closed")),
        Some(Kind::Greet | Kind::Queue | Kind::Agent) | None => {
            built_in::named(Kind::PostProcess).map(Command::Begin)
        }
    }
}

fn say_once<'a>(at: At<'_>, text: ServiceText, world: &World<'_>) -> Option<Command<'a>> {
    (!at.has_sent && has_text(text, world)).then_some(Command::Say(text))
}

fn has_text(text: ServiceText, world: &World<'_>) -> bool {
    world.service.text(text).is_some_and(|label| !label.text([]).trim().is_empty())
}
