//! The state machine of an agent's working day: sign-ins, states and capacity reservations. Each agent has
//! their own journal, separate from those of sessions (promise P9 in `docs/promises.md`). The state machine
//! is deterministic: it uses no I/O, clock, randomness or unordered maps.
//!
//! [`AgentDay`] is the state. [`AgentDay::decide`] turns an input into events, [`AgentDay::apply`] applies
//! them, and [`AgentDay::effects`] lists the messages to send. [`DevicePresence`] is kept only in memory.
//!
//! A reservation sets aside some of the agent's capacity for one session. The session replies `Held` if it
//! takes the reservation, and `Denied` if it does not. Later it sends the command *engage* when the agent
//! accepts, and *release* when it no longer needs the capacity.
//!
//! An active reservation is *reserved*, *offered* or *engaged*. It ends as *denied* (after `Denied` or
//! `NotHeld`) or as *released* (after *release*). The table shows how the agent's journal handles each
//! message, so that it agrees with the session despite lost, duplicated and late messages.
//!
//! | Message from the session | State of the reservation | Event | Response |
//! |---|---|---|---|
//! | `Held` | reserved | `Offered` | |
//! | `Denied` | reserved, offered | `Released{Denied}` | |
//! | `NotHeld` | reserved, offered, engaged | `Released{Denied}` | |
//! | `Denied`, `Held` | engaged | none: the reply is outdated | |
//! | any reply | denied, released | none: the reply is outdated | |
//! | engage | reserved, offered | `Engaged` | `Done` |
//! | engage | engaged | none | `Done` |
//! | engage | denied; capacity is free and a device is signed in | `Engaged`: the later message wins | `Done` |
//! | engage | denied; no free capacity or no device | none: only this journal grants capacity | `GaveUp` |
//! | engage | released, unknown | none: only this journal grants capacity | `GaveUp` |
//! | release | reserved, offered, engaged, denied | `Released{Session}` | `Done` |
//! | release | released, unknown | none: it is already free | `Done` |
//!
//! `NotHeld` is the session's reply when the agent's journal asks whether it still holds a reservation. The
//! journal asks only after the reservation's deadline, so this reply frees the capacity in every stage.
//!
//! A command to engage a released reservation has two possible causes: the command is outdated, or the
//! session received a duplicate `Reserved` message and made the offer again. `GaveUp` is the correct response
//! in both cases. A session that does not hold the reservation ignores `GaveUp`. A session that does hold it
//! requeues its customer at the original position.
//!
//! When an agent picks a waiting conversation themselves (a pull), the agent's journal does not notify the
//! session of the reservation. Instead, the node that handles the pull includes the reservation in its act to
//! the session. If that act never arrives, the agent's journal asks the session after the reservation's
//! deadline, receives `NotHeld`, and frees the capacity.

mod day;
mod decide;
mod effects;
pub mod event;
mod external;
mod load;
mod presence;
mod refusal;
mod release;
mod reserve;

#[cfg(test)]
mod tests;

pub use day::{AgentDay, CarriedOver, Device, Past, Reservation, SavedAgentDay};
pub use decide::{AgentDecision, AgentDraft, AgentReceipt};
pub use effects::{AgentEffect, PendingAgentEffect};
pub use external::{EXTERNAL_TTL_MAX, EXTERNAL_WORK_MAX};
pub use load::{FREE_CONSULTS_MAX, Load};
pub use presence::DevicePresence;
pub use refusal::AgentRefusal;
pub use release::NO_ANSWER;
pub use reserve::PULL_TIMEOUT;
