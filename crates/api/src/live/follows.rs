//! A supervisor's subscriptions to the board (the live overview of queues and agents) and to individual
//! agents. When the supervisor follows an agent, the socket silently joins each of that agent's
//! conversations. Access is checked elsewhere: the access policy filters the board, and a session's owner
//! accepts or rejects the join.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use axum::extract::ws::Message;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::frames::{BoardPart, FollowedSession, Frame, StaffServerFrame};
use holdfast_audit::{Event, Outcome};
use holdfast_base::types::{AgentId, Seq, SessionId};
use holdfast_domain::agent::event::Stage;
use holdfast_domain::session::event::AfterLeave;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_runtime::watch;
use holdfast_shard_api::AgentSummary;
use holdfast_shard_api::overview::OverviewSnapshot;
use holdfast_text::normalize::fold_name;

use super::connection::{AgentSocket, Connection};
use super::jobs;
use crate::acts::join_act;
use crate::policy::request::actor_name;
use crate::policy::{Permission, Rights, board_frame, team_board_changed};

const FOLLOWED_AGENTS_MAX: usize = 16;

/// The subscriptions of one socket.
#[derive(Debug, Default)]
pub struct Follows {
    /// The number of the latest subscription. Each result carries the number of its subscription, so that
    /// late results of a replaced subscription can be ignored.
    last_subscription: u64,
    board: Option<BoardSubscription>,
    agents: BTreeMap<AgentId, FollowedAgent>,
}

#[derive(Debug)]
struct BoardSubscription {
    number: u64,
    parts: Option<BTreeSet<BoardPart>>,
    /// The hash of the last board frame that was sent, so that an unchanged board is not resent.
    last_frame_hash: Option<u64>,
}

#[derive(Debug)]
struct FollowedAgent {
    number: u64,
    sessions: BTreeMap<SessionId, JoinState>,
}

/// How the follower (the supervisor) takes part in a conversation of a followed agent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum JoinState {
    Pending,
    /// The server joined on the follower's behalf, and leaves when the agent leaves or the subscription ends.
    JoinedSilently,
    AlreadyWatching,
    Rejected,
}

impl Follows {
    /// The conversations that the server has joined, or is joining, on the follower's behalf.
    pub fn joined_sessions(&self) -> impl Iterator<Item = SessionId> + '_ {
        let sessions = self.agents.values().flat_map(|followed| &followed.sessions);
        sessions
            .filter(|(_, joined)| matches!(joined, JoinState::JoinedSilently | JoinState::Pending))
            .map(|(session, _)| *session)
    }
}

/// The target of a subscription: `board` or `agent:ann`.
enum FollowTarget {
    Board,
    Agent(AgentId),
}

fn parse_target(frame: &Frame<'_>) -> Result<FollowTarget, Problem> {
    let invalid = || Problem::malformed("what", "`what` must be `board` or an agent, such as `agent:ann`.");
    match frame.what.as_deref().ok_or_else(invalid)? {
        "board" => Ok(FollowTarget::Board),
        other => other
            .strip_prefix("agent:")
            .map(|name| FollowTarget::Agent(AgentId(fold_name(name))))
            .ok_or_else(invalid),
    }
}

impl Connection {
    pub(super) fn follow_target(&mut self, frame: &Frame<'_>) -> Result<(), Problem> {
        let target = parse_target(frame)?;
        let at = self.client.agent.as_mut().ok_or(Code::NotAllowed)?;
        at.follows.last_subscription += 1;
        let number = at.follows.last_subscription;
        match target {
            FollowTarget::Board => {
                let event = Event::new(actor_name(&self.client.principal.by), "record_list").object("board");
                self.state.audit_hourly(&event, Outcome::Done);
                at.follows.board =
                    Some(BoardSubscription { number, parts: frame.parts.clone(), last_frame_hash: None });
                jobs::await_board(&self.jobs, number, at.board.overview(), true);
            }
            FollowTarget::Agent(agent) => {
                let center = at.roster.center();
                let rights = Rights::new(&center, &self.client.principal);
                rights.require(Permission::Monitor)?;
                let mut units = center.agents.get(&agent).into_iter().flat_map(|known| &known.units);
                units.find(|unit| rights.covers(Permission::Monitor, unit, false)).ok_or(Code::NoTarget)?;
                if at.follows.agents.contains_key(&agent) {
                    return Ok(());
                }
                if at.follows.agents.len() >= FOLLOWED_AGENTS_MAX {
                    return Err(Problem::too_many("followed agents", FOLLOWED_AGENTS_MAX));
                }
                at.follows.agents.insert(agent.clone(), FollowedAgent { number, sessions: BTreeMap::new() });
                jobs::fetch_followed_agent(&self.jobs, &self.state, at, (number, agent), false);
            }
        }
        Ok(())
    }

    /// Ends a subscription, and leaves the conversations that the server joined for that subscription.
    pub(super) fn unfollow_target(&mut self, frame: &Frame<'_>) -> Result<(), Problem> {
        let target = parse_target(frame)?;
        let at = self.client.agent.as_mut().ok_or(Code::NotAllowed)?;
        match target {
            FollowTarget::Board => at.follows.board = None,
            FollowTarget::Agent(agent) => {
                let followed = at.follows.agents.remove(&agent);
                for (session, joined) in followed.into_iter().flat_map(|followed| followed.sessions) {
                    self.unfollow_session(&agent, session, joined);
                }
            }
        }
        Ok(())
    }

    /// Sends the board if it has changed, and waits for the next update.
    pub(super) fn on_board_update(&mut self, number: u64, snapshots: watch::Receiver<OverviewSnapshot>) {
        let Some(at) = self.client.agent.as_mut() else { return };
        let Some(board) = at.follows.board.as_mut().filter(|board| board.number == number) else { return };
        let snapshot = snapshots.borrow().clone();
        if let Some((hash, text)) =
            board_frame(&self.state, &at.board, &snapshot, &self.client.principal, board.parts.as_ref())
            && board.last_frame_hash.replace(hash) != Some(hash)
        {
            let pause = self.state.boards.delay_after_frame(text.len(), self.state.runtime.monotonic_nanos());
            self.out.frames.push(Message::Text(text));
            if let Some(pause) = pause {
                return jobs::await_board_after(
                    &self.jobs,
                    number,
                    snapshots,
                    self.state.runtime.sleep(pause),
                );
            }
        }
        let changed = |shown| {
            team_board_changed(&self.state, &at.board, &self.client.principal, board.parts.as_ref(), shown)
        };
        match board.last_frame_hash.and_then(changed) {
            Some(changed) => jobs::await_board_after(&self.jobs, number, snapshots, changed),
            None => jobs::await_board(&self.jobs, number, snapshots, false),
        }
    }

    /// Handles an update of a followed agent's state. Joins the agent's new conversations, and leaves the
    /// conversations that the agent no longer holds.
    pub(super) fn on_followed_agent_update(
        &mut self,
        (number, agent): (u64, AgentId),
        summary: Option<AgentSummary>,
    ) {
        let Some(at) = self.client.agent.as_mut() else { return };
        let Some(followed) = at.follows.agents.get_mut(&agent).filter(|known| known.number == number) else {
            return;
        };
        let mut gone = Vec::new();
        let mut added = Vec::new();
        if let Some(summary) = summary {
            let engaged = summary.reservations.values().filter(|held| held.stage == Stage::Engaged);
            let engaged_sessions: Vec<SessionId> = engaged.map(|held| held.session).collect();
            followed.sessions.retain(|session, joined| {
                let stays = engaged_sessions.contains(session);
                if !stays {
                    gone.push((*session, *joined));
                }
                stays
            });
            added.extend(
                engaged_sessions.into_iter().filter(|session| !followed.sessions.contains_key(session)),
            );
        }
        jobs::fetch_followed_agent(&self.jobs, &self.state, at, (number, agent.clone()), true);
        gone.into_iter().for_each(|(session, joined)| self.unfollow_session(&agent, session, joined));
        added.into_iter().for_each(|session| self.join_silently(&agent, session));
    }

    fn join_silently(&mut self, agent: &AgentId, session: SessionId) {
        if self.watches.contains(session) {
            self.set_join_state(agent, session, JoinState::AlreadyWatching);
            return self.send_followed(agent, session, false);
        }
        // If the socket has reached its limit of watched conversations, the join is retried at the next poll
        // of the agent's state.
        if self.watches.is_full() {
            return;
        }
        let Ok(act) = join_act(&self.client.principal, &self.state, "supervisor", Some("supervisors")) else {
            return;
        };
        self.set_join_state(agent, session, JoinState::Pending);
        let id = self.state.random_id();
        self.submit_as(session, &id, None, act, Some(agent.clone()));
    }

    pub(super) fn on_silent_join_result(&mut self, agent: &AgentId, session: SessionId, has_joined: bool) {
        let followed = self.client.agent.as_mut().and_then(|at| at.follows.agents.get_mut(agent));
        if followed.is_none_or(|followed| !followed.sessions.contains_key(&session)) {
            // The conversation is no longer followed.
            return self.leave_silently(session);
        }
        self.set_join_state(
            agent,
            session,
            if has_joined { JoinState::JoinedSilently } else { JoinState::Rejected },
        );
        if has_joined {
            self.send_followed(agent, session, false);
            self.watch(session, Seq(0));
        }
    }

    fn unfollow_session(&mut self, agent: &AgentId, session: SessionId, joined: JoinState) {
        match joined {
            JoinState::Pending | JoinState::Rejected => {}
            JoinState::AlreadyWatching => self.send_followed(agent, session, true),
            JoinState::JoinedSilently => {
                self.leave_silently(session);
                if self.watches.end(session) {
                    self.state.sessions().detach(session, &self.mailbox);
                }
                self.send_followed(agent, session, true);
            }
        }
    }

    fn set_join_state(&mut self, agent: &AgentId, session: SessionId, joined: JoinState) {
        let followed = self.client.agent.as_mut().and_then(|at| at.follows.agents.get_mut(agent));
        if let Some(followed) = followed {
            followed.sessions.insert(session, joined);
        }
    }

    fn send_followed(&mut self, agent: &AgentId, session: SessionId, is_over: bool) {
        let followed = FollowedSession { agent: &agent.0, session: session.to_string(), over: is_over };
        self.out.push_staff(&StaffServerFrame::Followed { followed });
    }

    /// Leaves a silently joined conversation without waiting for the result. If the request fails, the owner
    /// removes the follower from the conversation after the absence timeout.
    pub(super) fn leave_silently(&self, session: SessionId) {
        let state = Arc::clone(&self.state);
        let principal = self.client.principal.clone();
        let act = Act::Leave { then: AfterLeave::Keep };
        let request = ActRequest { by: principal.by.clone(), id: state.random_id(), known_seq: None, act };
        let left = state.sessions().act(principal, session, request);
        state.runtime.spawn(Box::pin(async move {
            let _ = left.await;
        }));
    }
}

/// The conversations that the server must leave on the follower's behalf when the socket closes.
pub(super) fn sessions_to_leave(at: &AgentSocket) -> Vec<SessionId> {
    at.follows.joined_sessions().collect()
}
