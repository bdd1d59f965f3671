//! Simulated customers who ask a bot for a refund, and the supervisor who approves the large ones.

use holdfast_base::types::{AgentId, Audience, Seq, SessionId};
use holdfast_domain::session::event::{ActionCommand, ActionEvent, ActionStep, Actor, EventKind};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::Principal;

use super::ClientEnv;
use super::words::{self, SUPERVISOR, act_request, create_act, customer, message};

pub const SHOPPERS: u64 = 3;
const SESSIONS_PER_SHOPPER: u64 = 6;
/// The orders in each conversation. Only the last one needs approval, which ends the bot.
const ORDERS_PER_SESSION: u64 = 3;

pub async fn run(env: ClientEnv, number: u64) {
    for visit in 0..SESSIONS_PER_SHOPPER {
        let session = words::session(env.seed, 10_000 + number * SESSIONS_PER_SHOPPER + visit);
        shop(&env, session).await;
        decline_the_rest(&env, session).await;
    }
}

/// A confirmed proposal outlasts the close, and delays the record until it is decided.
async fn decline_the_rest(env: &ClientEnv, session: SessionId) -> Option<()> {
    let (_, last) = read_to_end(env, words::auditor(), session).await?;
    let proposal = last.filter(|last| matches!(last.step, ActionStep::Confirmed))?.proposal_seq;
    let supervisor = Principal { by: Actor::Staff(AgentId(SUPERVISOR.into())), ..words::auditor() };
    let request = act_request(&supervisor, "decline", None, Act::Action(ActionCommand::Decline { proposal }));
    env.retry_until_final(&supervisor, session, &request).await.map(drop)
}

/// Reads a conversation to its end. Returns that position, and the last step of an action that the reader saw.
async fn read_to_end(
    env: &ClientEnv,
    principal: Principal,
    session: SessionId,
) -> Option<(Seq, Option<ActionEvent>)> {
    let (mut from, mut last) = (Seq(0), None);
    while !env.is_over() {
        let principal = principal.clone();
        match env.call(5_000, move |router| router.page(principal, session, from, 50)).await {
            Some(Ok(page)) => {
                for event in &page.events {
                    if let EventKind::Action(action) = &event.kind {
                        last = Some((**action).clone());
                    }
                }
                from = page.next;
                if !page.has_more {
                    return Some((from, last));
                }
            }
            Some(Err(error)) if !super::is_retryable(&error) => return None,
            Some(Err(_)) | None => env.sleep_between((5, 300)).await,
        }
    }
    None
}

async fn shop(env: &ClientEnv, session: SessionId) -> Option<()> {
    let send = async |principal: Principal, id: String, act: Act| {
        let request = act_request(&principal, &id, None, act);
        env.retry_until_final(&principal, session, &request).await?.ok()
    };
    send(customer(), "create".into(), create_act("shop")).await?;
    super::follower::spawn(env, words::auditor(), session);
    for order in 1..=ORDERS_PER_SESSION {
        let action = if env.rng.per_mille(700) { "refund" } else { "credit" };
        let text = format!("{action} {order} {}", if order == ORDERS_PER_SESSION { 80 } else { 20 });
        env.sleep_between((100, 2_000)).await;
        send(customer(), format!("ask{order}"), message(&text, Audience::All)).await?;
        env.sleep_between((500, 3_000)).await;
        let answer = if env.rng.per_mille(850) { "Yes" } else { "No" };
        let (seen, _) = read_to_end(env, customer(), session).await?;
        let id = format!("answer{order}");
        let request = act_request(&customer(), &id, Some(seen.0), message(answer, Audience::All));
        env.retry_until_final(&customer(), session, &request).await?.ok()?;
        env.sleep_between((500, 3_000)).await;
    }
    if let Some(proposal) = env.oracle.latest_proposal(session) {
        let supervisor = Principal { by: Actor::Staff(AgentId(SUPERVISOR.into())), ..words::auditor() };
        let is_approved = env.rng.per_mille(800);
        let command = if is_approved {
            ActionCommand::Approve { proposal }
        } else {
            ActionCommand::Decline { proposal }
        };
        send(supervisor, "decision".into(), Act::Action(command)).await;
    }
    env.sleep_between((0, 2_000)).await;
    send(customer(), "close".into(), Act::Close).await.map(drop)
}
