//! The workflow of a service, pure: where an interaction stands and what comes next. It sees facts and never a session;
//! whoever owns the session turns its commands into events. Its position is made of such events, so that a takeover
//! goes on at the step that it was in. One command at a time: a command whose events are lost is simply given again.
//!
//! Here is the flow that every service has. One of one's own ([`crate::center::flow`]) is carried out by the session itself, for its
//! conditions and texts see the conversation.

mod built_in;
#[cfg(test)]
mod tests;

use crate::center::{AtClosing, Queue, Service, ServiceText};

/// Where the flow stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct At<'a> {
    /// The step's name.
    pub step: &'a str,
    /// Entered, and not left yet.
    pub begun: bool,
    /// The flow has said something in it.
    pub said: bool,
}

/// What is so in the session.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Facts {
    /// Whether the chat is open.
    pub online: bool,
    /// Whether a customer is in it.
    pub customer: bool,
    /// Whether it waits in a queue, offered or not.
    pub queued: bool,
    /// Whether an agent is asked right now.
    pub offered: bool,
    /// Whether the flow has said something since the service closed.
    pub told: bool,
    /// Whether it has waited before: then it is not turned away again.
    pub resumed: bool,
    /// Whether somebody openly serves.
    pub served: bool,
    /// Whether it is an agent's work.
    pub assigned: bool,
    /// Whether every agent's journal has answered.
    pub settled: bool,
    /// Whether the customer was told that the reply comes later.
    pub deferred: bool,
    /// Whether the customer has yet to leave the message that an agent would answer.
    pub needs_message: bool,
}

/// What is so outside.
#[derive(Clone, Copy, Debug)]
pub struct World<'a> {
    /// The service.
    pub service: &'a Service,
    /// Its queue.
    pub queue: &'a Queue,
    /// Within opening hours.
    pub open: bool,
    /// Somebody is signed in for the queue.
    pub staffed: bool,
    /// How many others wait.
    pub waiting: u32,
    /// The queue was taken out of the configuration, and no other has taken its place.
    pub gone: bool,
    /// The service takes a message when nobody can reply soon.
    pub takes_messages: bool,
}

/// What the flow does next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command<'a> {
    /// Enter a step.
    Begin(&'a str),
    /// Leave the step with a result.
    Done(&'static str),
    /// Tell the customer.
    Say(ServiceText),
    /// Tell the customer that the service is closed and will reply later.
    PromiseReply,
    /// Wait for an agent.
    Queue {
        /// In which queue.
        queue: &'a str,
        /// Larger is served first.
        priority: i32,
    },
    /// End the chat.
    Close,
    /// Say so, and end the chat.
    LetGo(ServiceText),
    /// End the interaction.
    Stop,
}

/// What a step does. The flow itself is data: names and kinds in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Greet,
    Queue,
    Agent,
    PostProcess,
    Stop,
}

/// The next command; `None` waits for something to change.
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

/// Whether this step of the built-in flow follows the chat.
#[must_use]
pub fn is_after_chat(step: &str) -> bool {
    matches!(built_in::kind(step), Some(Kind::PostProcess | Kind::Stop))
}

/// What happens outside opening hours to a customer who is queued, or was before.
#[must_use]
pub fn at_closing(facts: Facts, world: &World<'_>) -> Option<Command<'static>> {
    if world.open || facts.deferred {
        return None;
    }
    let tells = |text| facts.queued && !facts.told && has_text(text, world);
    if world.service.asynchronous.enabled {
        return tells(ServiceText::Closed).then_some(Command::PromiseReply);
    }
    match world.service.at_closing {
        // An open offer may still be accepted.
        AtClosing::Close => {
            (!facts.offered && (facts.queued || facts.resumed)).then_some(Command::LetGo(ServiceText::Closed))
        }
        AtClosing::Serve => tells(ServiceText::Closing).then_some(Command::Say(ServiceText::Closing)),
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
        // An agent's step that ended while the customer is here means that the customer needs another agent.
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
            // The deferral sends the notice.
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
    let told = match (world.staffed, facts.resumed) {
        (false, _) => say_once(at, ServiceText::Nobody, world),
        (true, true) => say_once(at, ServiceText::Again, world),
        (true, false) => None,
    };
    Some(told.unwrap_or(enter))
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
    (!at.said && has_text(text, world)).then_some(Command::Say(text))
}

fn has_text(text: ServiceText, world: &World<'_>) -> bool {
    world.service.text(text).is_some_and(|label| !label.text([]).trim().is_empty())
}
