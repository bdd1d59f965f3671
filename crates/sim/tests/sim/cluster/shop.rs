//! The systems outside the cluster: a bot that proposes whatever the customer asks for, and the receiver of its
//! actions, which logs every request.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::SessionId;
use holdfast_domain::session::event::{BotProposal, CallOutcome};
use holdfast_domain::session::input::BotAct;
use holdfast_domain::session::outbound::OutboundRequest;
use holdfast_shard_api::outbound::{ActionCall, OutboundPort, OutboundResult, Request};
use holdfast_store::rows::BoxFuture;
use parking_lot::Mutex;

use crate::world::{Rng, World};

#[derive(Clone)]
pub struct ActionArrival {
    pub session: SessionId,
    pub id: String,
    pub arguments: String,
}

pub struct FakeOutbound {
    world: World,
    rng: Rng,
    pub arrivals: Arc<Mutex<Vec<ActionArrival>>>,
}

impl FakeOutbound {
    pub fn new(world: &World, rng: Rng) -> Arc<Self> {
        Arc::new(Self { world: world.clone(), rng, arrivals: Arc::default() })
    }
}

/// Reads `ACTION ORDER AMOUNT`.
fn parse_proposal(text: &str) -> Option<BotAct> {
    let [action, order, amount] = text.split(' ').collect::<Vec<_>>()[..] else { return None };
    let arguments = format!(r#"{{"order": {order}, "amount": {amount}}}"#);
    Some(BotAct::Propose(Box::new(BotProposal {
        action: action.into(),
        arguments,
        model_data: String::new(),
    })))
}

impl OutboundPort for FakeOutbound {
    fn send(&self, request: Request) -> BoxFuture<OutboundResult> {
        let answer = if let OutboundRequest::BotTurn(turn) = &request.payload {
            let message = turn.message().filter(|message| message.seq == turn.seq);
            OutboundResult::BotTurn(
                message.and_then(|message| parse_proposal(&message.text)).into_iter().collect(),
                None,
            )
        } else {
            OutboundResult::Rejected
        };
        Box::pin(std::future::ready(answer))
    }

    fn run_action(&self, call: ActionCall) -> BoxFuture<(CallOutcome, String)> {
        let (world, arrivals) = (self.world.clone(), self.arrivals.clone());
        let [there, back] = [200, 2_500].map(|max_ms| Duration::from_millis(self.rng.between(1, max_ms)));
        let (connects, responds) = (!self.rng.per_mille(50), !self.rng.per_mille(50));
        Box::pin(async move {
            world.sleep(there).await;
            if !connects && !call.may_have_arrived {
                return (CallOutcome::NotSent, String::new());
            }
            arrivals.lock().push(ActionArrival {
                session: call.session,
                id: call.id,
                arguments: call.request.arguments,
            });
            world.sleep(back).await;
            (if responds { CallOutcome::Ok } else { CallOutcome::MaybeSent }, String::new())
        })
    }
}
