//! Converts between notes and the messages of workers and the matchmaker. A message that needs a reply is
//! not a note, and is returned to the caller.

use holdfast_base::types::routing::{Availability, RoutingRequestId};
use holdfast_base::types::{AgentId, SessionId};
use holdfast_domain::agent::event::AgentInput;

use super::{AgentNote, MatchmakerNote, PeerNote};
use crate::messages::{ToAgent, ToMatchmaker, ToSession};

impl PeerNote {
    /// The note for a session.
    ///
    /// # Errors
    /// Returns the message if it is not a note.
    #[expect(clippy::result_large_err, reason = "the caller needs its message back to answer it")]
    pub fn for_session(session: SessionId, what: ToSession) -> Result<Self, ToSession> {
        match what {
            ToSession::Agent(agent, message) => Ok(Self::Session(session, agent, message)),
            ToSession::Act(..) | ToSession::Query(..) | ToSession::Detach(_) => Err(what),
        }
    }

    /// The note for an agent's journal.
    ///
    /// # Errors
    /// Returns the message if it is not a note.
    #[expect(clippy::result_large_err, reason = "the caller needs its message back to answer it")]
    pub fn for_agent(agent: AgentId, message: ToAgent) -> Result<Self, ToAgent> {
        let note = match message {
            ToAgent::Command(session, AgentInput::SessionCommand { reservation, command, missed }) => {
                AgentNote::Command { session, reservation, command, missed }
            }
            ToAgent::Command(_, AgentInput::Invite { session, invitation }) => {
                AgentNote::Invite { session, invitation }
            }
            ToAgent::Command(_, AgentInput::Alert(alert)) => AgentNote::Alert(alert),
            ToAgent::Reserve(id, AgentInput::Reserve { reservation, session, queue, deadline, terms })
                if id == reservation =>
            {
                AgentNote::Reserve { reservation, session, queue, deadline, terms }
            }
            ToAgent::Reply(reservation, answer) => AgentNote::Reply { reservation, answer },
            // Workers and the matchmaker never send a command or a proposal with another input.
            ToAgent::Command(..)
            | ToAgent::Reserve(..)
            | ToAgent::Act(..)
            | ToAgent::Summary(_)
            | ToAgent::Attach(..)
            | ToAgent::Detach(_) => return Err(message),
        };
        Ok(Self::Agent(agent, note))
    }

    /// The note for the matchmaker.
    ///
    /// # Errors
    /// Returns the message if it is not a note.
    pub fn for_matchmaker(message: ToMatchmaker) -> Result<Self, ToMatchmaker> {
        Ok(Self::Matchmaker(match message {
            ToMatchmaker::RequestAgent(session, request) => MatchmakerNote::RequestAgent(session, request),
            ToMatchmaker::WithdrawRequest(id) => MatchmakerNote::WithdrawRequest(id.session, id.consult_seq),
            ToMatchmaker::Announce(
                agent,
                Availability {
                    queues,
                    is_ready,
                    free_capacity,
                    free_consults,
                    idle_since,
                    used_capacity: load,
                    capacity,
                },
            ) => {
                let is_full = is_ready && free_capacity == 0;
                MatchmakerNote::Announce {
                    agent,
                    queues,
                    free_capacity,
                    idle_since,
                    is_full,
                    free_consults,
                    load,
                    capacity,
                }
            }
            ToMatchmaker::SignedOut(agent) => MatchmakerNote::SignedOut(agent),
            ToMatchmaker::ProposalResult(reservation, result) => {
                MatchmakerNote::ProposalResult(reservation, result)
            }
            ToMatchmaker::OwnersChanged | ToMatchmaker::Position(..) | ToMatchmaker::WaitReport(..) => {
                return Err(message);
            }
        }))
    }
}

impl From<AgentNote> for ToAgent {
    fn from(note: AgentNote) -> Self {
        match note {
            AgentNote::Command { session, reservation, command, missed } => {
                Self::Command(session, AgentInput::SessionCommand { reservation, command, missed })
            }
            AgentNote::Reserve { reservation, session, queue, deadline, terms } => Self::Reserve(
                reservation,
                AgentInput::Reserve { reservation, session, queue, deadline, terms },
            ),
            AgentNote::Invite { session, invitation } => {
                Self::Command(session, AgentInput::Invite { session, invitation })
            }
            AgentNote::Alert(alert) => Self::Command(alert.session, AgentInput::Alert(alert)),
            AgentNote::Reply { reservation, answer } => Self::Reply(reservation, answer),
        }
    }
}

impl From<MatchmakerNote> for ToMatchmaker {
    fn from(note: MatchmakerNote) -> Self {
        match note {
            MatchmakerNote::RequestAgent(session, request) => Self::RequestAgent(session, request),
            MatchmakerNote::WithdrawRequest(session, consult_seq) => {
                Self::WithdrawRequest(RoutingRequestId { session, consult_seq })
            }
            MatchmakerNote::Announce {
                agent,
                queues,
                free_capacity,
                idle_since,
                is_full,
                free_consults,
                load,
                capacity,
            } => {
                let is_ready = is_full || free_capacity > 0;
                Self::Announce(
                    agent,
                    Availability {
                        queues,
                        is_ready,
                        free_capacity,
                        free_consults,
                        idle_since,
                        used_capacity: load,
                        capacity,
                    },
                )
            }
            MatchmakerNote::SignedOut(agent) => Self::SignedOut(agent),
            MatchmakerNote::ProposalResult(reservation, result) => Self::ProposalResult(reservation, result),
        }
    }
}
