//! Consults, pulls and warm transfers whose session changes its owner halfway.

use futures_util::future::join;
use holdfast_base::limits;
use holdfast_base::types::{AgentId, AssignedVia, ConsultMode, MessageId, ReservationId, Seq, SessionId};
use holdfast_domain::agent::PULL_TIMEOUT_MS;
use holdfast_domain::agent::event::{AgentAct, Stage};
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::{Actor, Consult, ConsultTarget, EventKind, Pull, TransferTo};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::{Principal, RequestError, capacity};
use holdfast_store::rows::embedded::disk::Disk;

use super::super::harness::{ActResult, Clock, Node, center_with_agents, expect_accepted, session, staff};
use super::fleet::{Fleet, Member};
use super::{node_of, run_test, start_fleet};

/// Lets agents pull from the queue, and signs in two of them.
async fn allow_pulls(node: &Node) {
    let text = center_with_agents().replace("[queue.support]\n", "[queue.support]\npull = true\n");
    node.router.apply_center(1, text).await.expect("applied");
    for agent in ["ann", "ben"] {
        let act = AgentAct::SignIn { device: "d".into(), capacity: 2, queues: vec!["support".into()] };
        node.router.act_as_agent(AgentId(agent.into()), MessageId("in".into()), act).await.unwrap();
    }
}

/// Three nodes, and a waiting customer on node `c`.
async fn start_with_waiting_customer() -> (Fleet, Vec<Member>, Node, SessionId) {
    let (fleet, store, members) = start_fleet(&["a", "b", "c"]).await;
    let here = node_of(&members[0], &store);
    allow_pulls(&here).await;
    while members.iter().any(|member| member.router.center().version < 2) {
        tokio::task::yield_now().await;
    }
    let id = (0..).map(session).find(|id| fleet.is_owner("c", *id)).expect("some session is");
    expect_accepted(&here.create(id).await);
    (fleet, members, here, id)
}

/// Performs an act as the API does, and retries as a client does.
async fn perform(node: &Node, agent: &str, session: SessionId, (id, act): (&str, Act)) -> ActResult {
    let principal = staff(agent);
    let request = ActRequest { by: principal.by.clone(), id: MessageId(id.into()), known_seq: None, act };
    loop {
        match capacity::perform_act(&*node.router, principal.clone(), session, request.clone()).await {
            Err(RequestError::Unknown | RequestError::Busy { .. }) => {}
            answer => return answer,
        }
    }
}

/// Kills node `c` once it has stored the session's next decision, and before it has published it.
async fn with_failover(
    fleet: &Fleet,
    owner: &Member,
    id: SessionId,
    act: impl Future<Output = ActResult>,
) -> ActResult {
    owner.store_link().hold_responses(Some(id));
    let dies = async {
        owner.store_link().until_responses_held(1).await;
        owner.kill();
        fleet.evict(&owner.name);
    };
    join(act, dies).await.0
}

async fn wait_for_stages(node: &Node, agent: &str, stages: &[Stage]) -> Option<ReservationId> {
    loop {
        let held = node.agent_summary(agent).await.reservations;
        if held.values().map(|held| held.stage).eq(stages.iter().copied()) {
            return held.keys().next().copied();
        }
        tokio::task::yield_now().await;
    }
}

/// Waits until the session has recorded this many confirmations, after which it writes nothing by itself.
async fn wait_for_confirmations(node: &Node, id: SessionId, count: usize) {
    // Only the system may read these events.
    let system =
        Principal { by: Actor::System, roles: Vec::new(), units: Vec::new(), is_in_background: false };
    loop {
        let events = node.router.page(system.clone(), id, Seq(0), 500).await.unwrap().events;
        if events.iter().filter(|event| matches!(event.kind, EventKind::CommandAcknowledged { .. })).count()
            >= count
        {
            return;
        }
        tokio::task::yield_now().await;
    }
}

async fn assignments(node: &Node, id: SessionId) -> Vec<(String, AssignedVia)> {
    let events = node.events(id).await.unwrap();
    let assigned = events.iter().filter_map(|event| match &event.kind {
        EventKind::Assigned { agent, via, .. } => Some((agent.0.clone(), *via)),
        _ => None,
    });
    assigned.collect()
}

fn pull() -> (&'static str, Act) {
    ("pull", Act::Pull(Pull::default()))
}

fn consult_ben() -> (&'static str, Act) {
    let target = ConsultTarget::Agent(AgentId("ben".into()));
    (
        "consult",
        Act::Consult(Consult { target, mode: ConsultMode::Consult, note: None, is_agent_available: false }),
    )
}

async fn ben_accepts(node: &Node, id: SessionId) {
    let reservation = wait_for_stages(node, "ben", &[Stage::Offered]).await.unwrap();
    expect_accepted(&perform(node, "ben", id, ("accept", Act::Accept { reservation })).await);
    wait_for_stages(node, "ben", &[Stage::Engaged]).await;
}

#[test]
fn a_pull_whose_owner_dies_assigns_once() {
    run_test(async {
        let (fleet, members, here, id) = start_with_waiting_customer().await;
        expect_accepted(&with_failover(&fleet, &members[2], id, perform(&here, "ann", id, pull())).await);
        wait_for_stages(&here, "ann", &[Stage::Engaged]).await;
        assert_eq!(assignments(&here, id).await, [("ann".to_owned(), AssignedVia::Pull)]);
    });
}

#[test]
fn a_consult_whose_owner_dies_is_offered_by_the_next_one() {
    run_test(async {
        let (fleet, members, here, id) = start_with_waiting_customer().await;
        expect_accepted(&perform(&here, "ann", id, pull()).await);
        wait_for_confirmations(&here, id, 1).await;
        let invited = with_failover(&fleet, &members[2], id, perform(&here, "ann", id, consult_ben())).await;
        ben_accepts(&here, id).await;
        let consults = here.router.summary(staff("ann"), id).await.unwrap().staffing.consults;
        assert_eq!(
            consults.iter().map(|consult| consult.request_seq.0).collect::<Vec<_>>(),
            [expect_accepted(&invited).0]
        );
    });
}

#[test]
fn a_warm_transfer_whose_owner_dies_moves_the_capacity() {
    run_test(async {
        let (fleet, members, here, id) = start_with_waiting_customer().await;
        expect_accepted(&perform(&here, "ann", id, pull()).await);
        expect_accepted(&perform(&here, "ann", id, consult_ben()).await);
        ben_accepts(&here, id).await;
        wait_for_confirmations(&here, id, 2).await;
        let transfer = ("transfer", Act::Transfer { target: TransferTo::Agent(AgentId("ben".into())) });
        expect_accepted(&with_failover(&fleet, &members[2], id, perform(&here, "ann", id, transfer)).await);
        wait_for_stages(&here, "ann", &[]).await;
        wait_for_stages(&here, "ben", &[Stage::Engaged]).await;
        assert_eq!(
            assignments(&here, id).await,
            [("ann".to_owned(), AssignedVia::Pull), ("ben".to_owned(), AssignedVia::WarmTransfer)]
        );
    });
}

#[test]
fn of_two_concurrent_pulls_one_wins_and_the_capacity_of_the_other_returns() {
    run_test(async {
        let clock = Clock::new();
        let id = session(0);
        let here = Node::start(&Disk::new(), &clock).await.unwrap();
        allow_pulls(&here).await;
        expect_accepted(&here.create(id).await);
        // Both agents pass the session's check before either reserves capacity.
        let mut checked = Vec::new();
        for principal in [staff("ann"), staff("ben")] {
            let request = ActRequest {
                by: principal.by.clone(),
                id: MessageId("pull".into()),
                known_seq: None,
                act: pull().1,
            };
            let Err(RequestError::Rejected(Rejection::NeedsCapacity(demand))) =
                here.router.act(principal.clone(), id, request.clone()).await
            else {
                panic!("a valid pull asks for capacity");
            };
            checked.push(capacity::complete_act(&*here.router, principal, id, request, *demand));
        }
        let results = futures_util::future::join_all(checked).await;
        let lost = results.iter().position(Result::is_err).expect("one loses");
        assert_eq!(results[lost], Err(Rejection::AlreadyAssigned.into()));
        assert_eq!(assignments(&here, id).await, [(["ben", "ann"][lost].to_owned(), AssignedVia::Pull)]);
        wait_for_stages(&here, ["ben", "ann"][lost], &[Stage::Engaged]).await;
        wait_for_stages(&here, ["ann", "ben"][lost], &[Stage::Reserved]).await;
        clock.advance(PULL_TIMEOUT_MS + limits::RESERVATION_GRACE_MS);
        wait_for_stages(&here, ["ann", "ben"][lost], &[]).await;
    });
}
