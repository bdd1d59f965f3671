//! The state machine of an agent's working day: sign-ins, states and capacity reservations. Each agent has
//! their own journal, separate from those of sessions (promise P9 in `docs/promises.md`). The state machine
//! is deterministic: it uses no I/O, clock, randomness or unordered maps.
//!
//! [`AgentDay`] is the state. [`AgentDay::decide`] turns an input into events, [`AgentDay::apply`] applies
//! them, and [`AgentDay::effects`] lists the messages to send. [`DevicePresence`] is kept only in memory.
//!
//! A reservation sets aside some of the agent's capacity for one session. The session either takes the
//! reservation and replies `Held`, or rejects it with `Denied`. Later, the session sends two commands:
//! *engage* when the agent accepts the offer, and *release* when the capacity is no longer needed.
//!
//! An active reservation is *reserved*, *offered* or *engaged*. It ends as *denied* (after `Denied` or
//! `NotHeld`) or as *released* (after *release*). The table shows how the agent's journal handles each
//! message. These rules keep both journals in agreement despite lost, duplicated and late messages.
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
//! | release | released, unknown | none: the capacity is already free | `Done` |
//!
//! After a reservation's deadline, the agent's journal asks the session whether the reservation is still in
//! use. If it is not, the session replies `NotHeld`. This reply is final, because a session does not take a
//! reservation after its deadline. `NotHeld` therefore frees the capacity in every active state.
//!
//! A command to engage a released reservation has two possible causes: the command is outdated, or the
//! session received a duplicate `Reserved` message and made the offer again. `GaveUp` is the correct response
//! in both cases. A session that does not hold the reservation ignores `GaveUp`. A session that holds the
//! reservation requeues its customer at the original position.
//!
//! In a *pull*, the agent picks a waiting conversation instead of receiving an offer. The agent's journal
//! then does not notify the session of the reservation. Instead, the node that handles the pull includes the
//! reservation in its act to the session. If that act never arrives, the agent's journal asks the session
//! after the reservation's deadline, receives `NotHeld`, and frees the capacity.

mod day;
mod decide;
mod effects;
pub mod event;
mod external;
mod load;
mod presence;
mod rejection;
mod release;
mod reserve;

#[cfg(test)]
mod tests;

pub use day::{AgentDay, CarriedOver, Device, PastReservation, Reservation, SavedAgentDay};
pub use decide::{AgentDecision, AgentDraft, AgentReceipt};
pub use effects::{AgentEffect, PendingAgentEffect};
pub use external::{EXTERNAL_TTL_MS_MAX, EXTERNAL_WORK_MAX};
pub use load::{Load, WEIGHTLESS_CONSULTS_MAX};
pub use presence::DevicePresence;
pub use rejection::AgentRejection;
pub use release::NO_ANSWER_REASON;
pub use reserve::PULL_TIMEOUT_MS;
