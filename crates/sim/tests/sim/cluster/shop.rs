//! The systems outside the cluster: a bot that proposes whatever the customer asks for, and the receiver of its
//! actions, which logs every request.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::SessionId;
use holdfast_domain::session::event::{BotProposal, CallOutcome};
use holdfast_domain::session::input::BotAct;
use holdfast_domain::session::outbound::OutboundRequest;
use holdfast_shard_api::outbound::{ActionCall, Answer, OutboundPort, Request};
use holdfast_store::rows::BoxFuture;
use parking_lot::Mutex;

use crate::world::{Rng, World};

/// A request that reached the receiver.
#[derive(Clone)]
pub struct Arrival {
    pub session: SessionId,
    pub id: String,
    pub arguments: String,
}

/// The outbound port of every node.
pub struct Shop {
    world: World,
    rng: Rng,
    pub arrivals: Arc<Mutex<Vec<Arrival>>>,
}

impl Shop {
    pub fn new(world: &World, rng: Rng) -> Arc<Self> {
        Arc::new(Self { world: world.clone(), rng, arrivals: Arc::default() })
    }
}

/// Reads `ACTION ORDER AMOUNT`.
fn proposal(text: &str) -> Option<BotAct> {
    let [action, order, amount] = text.split(' ').collect::<Vec<_>>()[..] else { return None };
    let arguments = format!(r#"{{"order": {order}, "amount": {amount}}}"#);
    Some(BotAct::Propose(Box::new(BotProposal { action: action.into(), arguments, extra: String::new() })))
}

impl OutboundPort for Shop {
    fn ask(&self, request: Request) -> BoxFuture<Answer> {
        let answer = if let OutboundRequest::Turn(turn) = &request.what {
            let message = turn.message().filter(|message| message.seq == turn.seq);
            Answer::Turn(message.and_then(|message| proposal(&message.text)).into_iter().collect(), None)
        } else {
            Answer::Refused
        };
        Box::pin(std::future::ready(answer))
    }

    fn run_action(&self, call: ActionCall) -> BoxFuture<(CallOutcome, String)> {
        let (world, arrivals) = (self.world.clone(), self.arrivals.clone());
        let [there, back] = [200, 2_500].map(|most| Duration::from_millis(self.rng.between(1, most)));
        let (connects, responds) = (!self.rng.happens(50), !self.rng.happens(50));
        Box::pin(async move {
            world.sleep(there).await;
            if !connects && !call.may_have_arrived {
                return (CallOutcome::NotSent, String::new());
            }
            arrivals.lock().push(Arrival {
                session: call.session,
                id: call.id,
                arguments: call.request.arguments,
            });
            world.sleep(back).await;
            (if responds { CallOutcome::Ok } else { CallOutcome::MaybeSent }, String::new())
        })
    }
}
