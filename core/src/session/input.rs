//! Everything that can be asked of a session, as one closed list. Never says what comes of it.

use std::collections::BTreeMap;

use crate::session::content::Rich;
use crate::session::event::{Actor, AfterLeave, Event, Notice, ReservationCommand, SessionInit, Target};
use crate::types::{AgentId, Audience, MessageId, PartyId, ReservationId, Role, Seq, Time};

/// Something that happens to a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// Somebody asks for a change.
    Request(ActRequest),
    /// An agent's journal speaks.
    Agent(FromAgent),
    /// The wake-up that [`super::Session::next_wake`] asked for, or an earlier one.
    Clock,
}

/// A request for a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActRequest {
    /// Who asks; the edge has verified it.
    pub by: Actor,
    /// The sender's id for this input. The same id with the same content gives the first result again.
    pub id: MessageId,
    /// The last seq that the sender knew when it first sent this input (protocol rule 9).
    pub after: Option<Seq>,
    /// What for.
    pub act: Act,
}

/// What is asked.
#[derive(Clone, PartialEq, Eq)]
pub enum Act {
    /// Begin. Only ever the first input of a session.
    Create {
        /// What it is born with.
        birth: Box<SessionInit>,
        /// A customer who is there from the start: the nickname.
        customer: Option<String>,
        /// The customer's first words.
        text: Option<String>,
    },
    /// Enter.
    Join {
        /// As what.
        role: Role,
        /// Shown to others.
        nick: String,
        /// Agents and supervisors.
        agent: Option<AgentId>,
        /// Who may see the party.
        audience: Audience,
        /// A customer who comes by an invitation: the mark of whoever uses it. The id of the input is then that of the invitation, and
        /// the mark is the id that the first release gave the same request.
        holder: Option<MessageId>,
    },
    /// Say something.
    Send {
        /// The text.
        text: String,
        /// What it shows or answers beside that.
        rich: Option<Box<Rich>>,
        /// To whom.
        audience: Audience,
    },
    /// Show or do something.
    Notice {
        /// What.
        notice: Notice,
        /// To whom.
        audience: Audience,
    },
    /// Show that one is typing. Never stored.
    Typing {
        /// Began or ended.
        on: bool,
        /// The text so far; only staff ever see it.
        preview: Option<String>,
    },
    /// Change userdata.
    Data {
        /// Keys with new values.
        set: BTreeMap<String, String>,
        /// Keys to remove.
        remove: Vec<String>,
    },
    /// End one's stay.
    Leave {
        /// What should happen next.
        then: AfterLeave,
    },
    /// End another party's stay.
    Remove {
        /// Whose.
        party: PartyId,
    },
    /// End the chat.
    Close,
    /// Take an offer.
    Accept {
        /// Which.
        reservation: ReservationId,
    },
    /// Turn an offer down.
    Decline {
        /// Which.
        reservation: ReservationId,
    },
    /// Finish one's work on the interaction; closes the chat if it is still open and no other agent is in it.
    Conclude {
        /// How it is filed.
        disposition: Option<String>,
        /// Words about it.
        note: Option<String>,
    },
    /// Send the interaction on.
    Transfer {
        /// Where.
        target: Target,
    },
    /// Write a note.
    Note {
        /// The words.
        text: String,
    },
    /// File the interaction.
    Disposition {
        /// A code of the service.
        code: String,
    },
    /// Have the bytes of a file deleted.
    RemoveFile {
        /// The event that shared it.
        file: Seq,
    },
    /// What a system outside has answered to a step of the flow; too late it changes nothing.
    Answer {
        /// The event that entered the step.
        seq: Seq,
        /// `ok`, `refused` or `timeout`.
        result: String,
        /// Userdata from the answer.
        keep: BTreeMap<String, String>,
    },
    /// What a bot makes of its turn; too late it changes nothing.
    Turn {
        /// The bot.
        party: PartyId,
        /// The event that it answers.
        seq: Seq,
        /// What it does, in order.
        acts: Vec<BotAct>,
        /// Its part is over, with this result.
        done: Option<String>,
    },
}

/// One thing that a bot does in its turn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BotAct {
    /// Says something.
    Say(String),
    /// Shows choices, cards or a form, with a text that says the same.
    Show(String, Box<Rich>),
    /// Notes userdata; an empty value removes the key.
    Set(BTreeMap<String, String>),
}

impl Act {
    /// Says nothing but a text.
    #[must_use]
    pub fn say(text: impl Into<String>, audience: Audience) -> Self {
        Self::Send { text: text.into(), rich: None, audience }
    }
}

impl ActRequest {
    /// The ids under which this input may have been taken before.
    pub fn ids(&self) -> impl Iterator<Item = &MessageId> + Clone {
        let former = if let Act::Join { holder, .. } = &self.act { holder.as_ref() } else { None };
        std::iter::once(&self.id).chain(former)
    }

    /// Whether the event has one of these ids.
    #[must_use]
    pub fn is_of(&self, event: &Event) -> bool {
        self.ids().any(|id| event.id.as_ref() == Some(id))
    }
}

/// What an agent's journal tells or asks a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FromAgent {
    /// A reservation is stored: is the session still to be offered?
    Reserved {
        /// Which.
        reservation: ReservationId,
        /// Whose.
        agent: AgentId,
        /// From which queue.
        queue: String,
        /// When it lapses.
        deadline: Time,
    },
    /// The agent gave the reservation up or is gone.
    GaveUp {
        /// Which.
        reservation: ReservationId,
        /// Whose.
        agent: AgentId,
    },
    /// Does the session still use this reservation? Asked before one past its deadline is freed, and never before that: a
    /// session that does not use it then never will again.
    Holds {
        /// Which.
        reservation: ReservationId,
        /// Whose.
        agent: AgentId,
    },
    /// The agent has signed out, or an admin has done it for them: somebody else must go on.
    Left {
        /// Which.
        reservation: ReservationId,
        /// Whose.
        agent: AgentId,
    },
    /// An errand was done and the agent's journal has published it.
    Done {
        /// Which.
        reservation: ReservationId,
        /// What.
        errand: ReservationCommand,
    },
}

/// What a session answers to an agent's journal; given only when what it rests on is published.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReservationReply {
    /// The reservation is offered or in use.
    Held,
    /// The session does not want to be offered it.
    Denied,
    /// The answer to `Holds` and `Left`: it is neither offered nor in use, and never will be.
    NotHeld,
    /// Heard.
    Noted,
}
