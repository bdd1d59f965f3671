//! Simulated agents. They sign in, accept or decline offers, chat, finish conversations, and sometimes
//! disappear.

use holdfast_base::types::{AgentId, Audience, MessageId, ReservationId, SessionId};
use holdfast_domain::agent::event::{AgentAct, HeldReservation, Stage};
use holdfast_domain::session::input::Act;

use super::ClientEnv;
use super::words::{act_request, message, staff};

struct Agent {
    env: ClientEnv,
    name: &'static str,
    queue: &'static str,
    capacity: u32,
    request_count: u64,
}

pub async fn run(env: ClientEnv, (name, queue, capacity): (&'static str, &'static str, u32)) {
    let mut agent = Agent { env, name, queue, capacity, request_count: 0 };
    agent.env.sleep_between((0, 3_000)).await;
    while !agent.env.is_over() {
        agent.run_day().await;
        agent.env.sleep_between((1_000, 20_000)).await;
    }
}

impl Agent {
    async fn run_day(&mut self) {
        let (device, queues) = (String::from("desk"), vec![self.queue.to_owned()]);
        self.act(AgentAct::SignIn { device, capacity: self.capacity, queues }).await;
        self.act(AgentAct::SetReady { ready: true, reason: None }).await;
        let hours = self.env.rng.between(40, 400);
        for _ in 0..hours {
            if self.env.is_over() {
                return;
            }
            self.env.sleep_between((50, 800)).await;
            self.work_on_reservation().await;
        }
        if self.env.rng.per_mille(500) {
            self.act(AgentAct::SignOut { device: "desk".into() }).await;
        }
    }

    /// Sends an act to this agent's journal, retrying until there is a result.
    async fn act(&mut self, act: AgentAct) {
        self.request_count += 1;
        let agent = AgentId(self.name.into());
        let id = MessageId(format!("{}-{}", self.name, self.request_count));
        while !self.env.is_over() {
            let agent = agent.clone();
            let id = id.clone();
            let act = act.clone();
            let answer = self.env.call(12_000, move |router| router.act_as_agent(agent, id, act)).await;
            match answer {
                Some(Err(error)) if super::is_retryable(&error) => self.env.sleep_between((50, 300)).await,
                Some(Ok(_) | Err(_)) => return,
                None => self.env.sleep_between((50, 300)).await,
            }
        }
    }

    async fn work_on_reservation(&mut self) {
        let agent = AgentId(self.name.into());
        let Some(Ok(summary)) = self.env.call(12_000, move |router| router.agent_summary(agent)).await else {
            return;
        };
        self.env.oracle.check_capacity(self.name, self.capacity, &summary);
        let held: Vec<(ReservationId, HeldReservation)> = summary.reservations.into_iter().collect();
        let Some((reservation, held)) = self.env.rng.pick(&held).cloned() else { return };
        match held.stage {
            Stage::Reserved => {}
            Stage::Offered if self.env.rng.per_mille(800) => {
                self.submit(held.session, "accept", reservation, Act::Accept { reservation }).await;
            }
            Stage::Offered if self.env.rng.per_mille(500) => {
                self.submit(held.session, "decline", reservation, Act::Decline { reservation }).await;
            }
            Stage::Offered => {}
            Stage::Engaged => self.work(held.session, reservation).await,
        }
    }

    async fn work(&mut self, session: SessionId, reservation: ReservationId) {
        let concludes = if self.queue == "slow" { 4 } else { 15 };
        if self.env.rng.per_mille(concludes) {
            let act = Act::Conclude { disposition: Some("done".into()), note: None };
            self.submit(session, "conclude", reservation, act).await;
        } else if self.env.rng.per_mille(if self.queue == "slow" { 40 } else { 400 }) {
            let audience = if self.env.rng.per_mille(200) { Audience::Staff } else { Audience::All };
            self.submit(session, "say", reservation, message("at your service", audience)).await;
        }
    }

    async fn submit(&mut self, session: SessionId, action: &str, of: ReservationId, act: Act) {
        self.request_count += 1;
        let id = match action {
            "say" => format!("{}-{}", self.name, self.request_count),
            // The id depends only on the action and the reservation, so the server deduplicates a repeated
            // action.
            _ => format!("{action}-{of}"),
        };
        let principal = staff(self.name);
        let ask = act_request(&principal, &id, None, act);
        self.env.retry_until_final(&principal, session, &ask).await;
    }
}
