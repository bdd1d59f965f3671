//! Systems outside while owners die: a call is heard at least once and always the same, one answer is recorded; a bot answers each message once
//! and in order, or hands the customer over.
#![expect(clippy::disallowed_methods, reason = "systems outside are slow by the clock of the test")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;

use super::super::life::{accepted, auditor, center, customer, session};
use super::{Fleet, Node, Ship, fleet_with, node, play};
use crate::api::outbound::{Answer, OutboundPort, Request};
use crate::session::event::{Actor, Event, EventKind, StepState};
use crate::session::input::{Act, BotAct};
use crate::session::outbound::{OutboundRequest, Turn};
use crate::store::rows::Pending;
use crate::types::{Audience, PartyId, SessionId};

/// Owners that die in a test, and conversations meanwhile.
const KILLS: usize = 6;
const TALKS: u64 = 24;
/// What each customer says.
const SAID: usize = 4;

const FLOW: &str = r#"
[service.shop]
unit = "demo"
queue = "support"
flow = "shop"
limits = { events_per_second = 1000000, burst = 1000000 }
[webhook.crm]
url = "http://127.0.0.1:9/crm"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
[bot.echo]
url = "http://127.0.0.1:9/bot"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
answer_within = "1m"
[[flow.shop]]
step = "who"
call = "crm"
send = { nick = "{{ nick }}", session = "{{ session }}" }
keep = { "system.ticket" = "ticket" }
within = "2m"
[[flow.shop]]
step = "echo"
bot = "echo"
[[flow.shop]]
step = "agent"
queue = "support"
"#;

/// A system outside that notes what it hears, and is slow, fails and repeats itself by turns.
#[derive(Default)]
struct Station {
    heard: Mutex<BTreeMap<String, (BTreeSet<String>, usize)>>,
    /// Answers that are given twice, the second time by another way and in other words.
    again: Mutex<Vec<(SessionId, PartyId, crate::types::Seq)>>,
}

impl Station {
    /// How often this id was heard so far, with this body.
    fn hear(&self, id: &str, body: String) -> usize {
        let mut heard = self.heard.lock();
        let (bodies, times) = heard.entry(id.to_owned()).or_default();
        bodies.insert(body);
        *times += 1;
        *times
    }

    fn judge(&self, steps: usize) {
        let heard = self.heard.lock();
        assert!(heard.values().all(|(bodies, _)| bodies.len() == 1), "an id has one content");
        let times: usize = heard.values().map(|(_, times)| times).sum();
        println!("{KILLS} owners died; {steps} calls, {} ids, heard {times} times", heard.len());
    }

    fn turn(&self, session: SessionId, turn: &Turn) -> Answer {
        let Some(said) = turn.transcript.last().filter(|said| said.seq == turn.seq) else {
            return Answer::Turn(Vec::new(), None);
        };
        if said.text.ends_with("fail") {
            return Answer::Refused;
        }
        self.again.lock().push((session, turn.party, turn.seq));
        Answer::Turn(vec![BotAct::Say(format!("re: {}", said.text))], None)
    }
}

struct StationPort(Arc<Station>);

impl OutboundPort for StationPort {
    fn ask(&self, request: Request) -> Pending<Answer> {
        let station = self.0.clone();
        Box::pin(async move {
            let slow =
                u64::try_from(request.id.len() + request.id.bytes().map(usize::from).sum::<usize>()).unwrap();
            tokio::time::sleep(Duration::from_millis(slow % 40)).await;
            let answer = match &request.what {
                OutboundRequest::Call { data, .. } => {
                    let times = station.hear(&request.id, format!("{data:?}"));
                    let ticket = format!("{}-{times}", request.id);
                    Answer::Done([("system.ticket".to_owned(), ticket)].into())
                }
                OutboundRequest::Turn(turn) => {
                    station.hear(&request.id, format!("{:?}", turn.transcript.last()));
                    station.turn(request.session, turn)
                }
                OutboundRequest::Email(_) => Answer::Refused,
            };
            tokio::time::sleep(Duration::from_millis(slow % 30)).await;
            answer
        })
    }
}

/// One owner after the other dies and another node comes, until nobody talks any more.
async fn kill_owners(fleet: &Fleet, ships: &Mutex<Vec<Ship>>, kills: usize) {
    for number in 0..kills {
        tokio::time::sleep(Duration::from_millis(150)).await;
        let new = fleet.join(&format!("n{number}")).await;
        // The first is the one by which clients come.
        let victim = {
            let mut ships = ships.lock();
            ships.push(new);
            ships.remove(1)
        };
        victim.kill();
        fleet.depose(&victim.name);
    }
}

async fn talk(node: &Node, id: SessionId, fails: bool) {
    let birth = crate::session::event::SessionInit {
        service: "shop".into(),
        unit: "demo".into(),
        config: 1,
        contact: BTreeMap::new(),
        identity: None,
        creator: Actor::Party(PartyId(1)),
        data: BTreeMap::new(),
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    let create = Act::Create { birth: Box::new(birth), customer: Some("Cleo".into()), text: None };
    insist(node, id, "create", create).await;
    // The bot is there once the call was answered.
    while !node.all(id).await.is_ok_and(|events| events.iter().any(|event| is_bot(event))) {
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    for number in 0..SAID {
        let text = if fails && number == 2 { "2 fail".to_owned() } else { number.to_string() };
        let act = Act::say(text, Audience::All);
        insist(node, id, &format!("m{number}"), act).await;
        tokio::time::sleep(Duration::from_millis(60)).await;
    }
}

/// Asks until there is an answer.
async fn insist(node: &Node, id: SessionId, name: &str, act: Act) {
    loop {
        match node.ask(&customer(), id, (name, None, act.clone())).await {
            Err(crate::api::RequestError::Unknown | crate::api::RequestError::Busy { .. }) => {}
            answer => {
                accepted(&answer);
                return;
            }
        }
    }
}

fn is_bot(event: &Event) -> bool {
    matches!(&event.what, EventKind::Joined(party) if party.role == crate::types::Role::Bot)
}

fn is_handed_over(events: &[Arc<Event>]) -> bool {
    events.iter().any(|event| matches!(event.what, EventKind::Queued { .. }))
}

/// Waits until every message is answered, or the customer waits for an agent.
async fn ends(node: &Node, id: SessionId) -> Vec<Arc<Event>> {
    loop {
        if let Ok(events) = node.all(id).await {
            let answers = events.iter().filter(
                |event| matches!(&event.what, EventKind::Message { text, .. } if text.starts_with("re: ")),
            );
            if answers.count() >= SAID || is_handed_over(&events) {
                return events;
            }
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

/// What must be so of one conversation.
fn judge(events: &[Arc<Event>]) {
    let said = |is: fn(&str) -> bool| -> Vec<String> {
        let text = events.iter().filter_map(|event| match &event.what {
            EventKind::Message { text, .. } if is(text) => Some(text.trim_start_matches("re: ").to_owned()),
            _ => None,
        });
        text.collect()
    };
    let (asked, answered) = (said(|text| !text.starts_with("re: ")), said(|text| text.starts_with("re: ")));
    assert_eq!(asked[..answered.len()], answered, "each once, in order");
    assert!(answered.len() == SAID || is_handed_over(events), "answered or handed over");
    let tickets = events.iter().filter(
        |event| matches!(&event.what, EventKind::Data { set, .. } if set.contains_key("system.ticket")),
    );
    assert_eq!(tickets.count(), 1, "one answer is recorded");
}

#[test]
fn owners_die_and_everybody_outside_hears_it_once_more_at_most_in_the_same_words() {
    play(async {
        let station = Arc::new(Station::default());
        let (fleet, store, ships) =
            fleet_with(&["a", "b", "c", "d"], Arc::new(StationPort(station.clone()))).await;
        ships[0].router.apply_center(1, format!("{}{FLOW}", center())).await.expect("applied");
        for ship in &ships {
            ship.router.look_for_center().await;
        }
        let door = node(&ships[0], &store);
        let ships = Mutex::new(ships);
        let talks = (0..TALKS).map(|number| talk(&door, session(number), number % 4 == 3));
        let talking = futures_util::future::join_all(talks);
        futures_util::future::join(talking, kill_owners(&fleet, &ships, KILLS)).await;
        let mut steps = 0;
        for number in 0..TALKS {
            let events = ends(&door, session(number)).await;
            judge(&events);
            steps += heard_all(&station, session(number), &events);
        }
        station.judge(steps);
        answered_twice(&station, &door).await;
    });
}

/// Every call that was begun was heard.
fn heard_all(station: &Station, id: SessionId, events: &[Arc<Event>]) -> usize {
    let begun = events.iter().filter(|event| {
        matches!(&event.what, EventKind::Step { state: StepState::Entered(step), .. } if !step.request.is_empty())
    });
    let heard = station.heard.lock();
    begun.map(|event| assert!(heard.contains_key(&format!("{id}.0.{}", event.seq)), "it was heard")).count()
}

/// A bot that answers again by another way changes nothing.
async fn answered_twice(station: &Station, door: &Node) {
    let again = station.again.lock().clone();
    for (number, (id, party, seq)) in again.into_iter().enumerate() {
        let before = door.all(id).await.expect("it can be read").len();
        let act = Act::Turn { party, seq, acts: vec![BotAct::Say("again".into())], done: None };
        accepted(&door.ask(&auditor(), id, (&format!("again{number}"), None, act)).await);
        assert_eq!(door.all(id).await.expect("it can be read").len(), before);
    }
}
