//! An in-memory fake of the routes that the load tool uses. It keeps the guarantees, and injects faults on
//! request.

use std::collections::{HashMap, HashSet, VecDeque};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use axum::extract::ws::{CloseFrame, Message, WebSocket, WebSocketUpgrade};
use axum::extract::{Path, Query, State};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::sync::watch;

use crate::clock::Clock;

/// Each fault applies to every nth send, or never for 0.
#[derive(Clone, Copy)]
pub(super) struct Faults {
    /// Stores the message, and disconnects without responding.
    pub lose_response_every: u64,
    /// Disconnects without storing the message.
    pub lose_send_every: u64,
    /// Stores the message, and responds with 503.
    pub busy_every: u64,
    /// Announces a shutdown before responding.
    pub shutdown_every: u64,
}

impl Faults {
    pub const NONE: Self =
        Self { lose_response_every: 0, lose_send_every: 0, busy_every: 0, shutdown_every: 0 };
}

#[derive(Default)]
struct Session {
    nick: String,
    events: Vec<Value>,
    ids: HashMap<String, u64>,
    offered_to: Option<String>,
}

#[derive(Default)]
struct World {
    sessions: HashMap<String, Session>,
    keys: HashMap<String, String>,
}

struct Inner {
    world: Mutex<World>,
    changed: watch::Sender<()>,
    faults: Faults,
    sends: AtomicU64,
    sockets: AtomicU64,
    /// While true, the store hangs: sends get no response, but pings do.
    store_hangs: AtomicBool,
    /// Pings on sockets that had a waiting send.
    pings: AtomicU64,
}

type Server = Arc<Inner>;

/// A fake cluster: several listeners with shared state.
pub(super) struct FakeCluster {
    ports: Vec<u16>,
    server: Server,
}

enum SendOutcome {
    Acked(u64),
    Busy,
    Gone,
}

impl FakeCluster {
    pub async fn start(nodes: usize, faults: Faults) -> Self {
        let changed = watch::channel(()).0;
        let inner = Inner {
            world: Mutex::default(),
            changed,
            faults,
            sends: AtomicU64::new(0),
            sockets: AtomicU64::new(0),
            store_hangs: AtomicBool::new(false),
            pings: AtomicU64::new(0),
        };
        let server = Arc::new(inner);
        let mut ports = Vec::new();
        for _ in 0..nodes {
            let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
            ports.push(listener.local_addr().unwrap().port());
            let app = router(Arc::clone(&server));
            Clock::spawn(async move {
                axum::serve(listener, app).await.unwrap();
            });
        }
        Self { ports, server }
    }

    pub fn count_events(&self, kind: &str) -> usize {
        let sessions: Vec<String> = self.server.world.lock().sessions.keys().cloned().collect();
        sessions.iter().map(|session| self.server.count_of_kind(session, kind)).sum()
    }

    pub fn sockets_opened(&self) -> u64 {
        self.server.sockets.load(Ordering::Relaxed)
    }

    pub fn set_store_hangs(&self, hangs: bool) {
        self.server.store_hangs.store(hangs, Ordering::Relaxed);
        self.server.changed.send_replace(());
    }

    /// Pings on WebSockets that had a waiting send, plus requests for a session's state while the store hung.
    pub fn pings_behind_sends(&self) -> u64 {
        self.server.pings.load(Ordering::Relaxed)
    }

    pub fn urls(&self) -> Vec<String> {
        self.ports.iter().map(|port| format!("http://127.0.0.1:{port}")).collect()
    }
}

fn router(server: Server) -> Router {
    Router::new()
        .route("/v1/sessions", post(create))
        .route("/v1/sessions/{s}", get(state))
        .route("/v1/sessions/{s}/ws", get(customer_socket))
        .route("/v1/sessions/{s}/events", get(events))
        .route("/v1/sessions/{s}/messages", post(message))
        .route("/v1/sessions/{s}/close", post(close))
        .route("/v1/sessions/{s}/transcript", get(transcript))
        .route("/v1/services/{service}", get(async || "{}"))
        .route("/v1/sign-in", post(sign_in))
        .route("/v1/agents/me/ws", get(staff_socket))
        .with_state(server)
}

impl Inner {
    fn triggers_shutdown(&self, frame: &Value) -> bool {
        let sends = self.sends.load(Ordering::Relaxed) + 1;
        frame["op"] == "send"
            && self.faults.shutdown_every > 0
            && sends.is_multiple_of(self.faults.shutdown_every)
    }

    /// Appends an event unless its id is known, and returns its seq.
    fn append_event(&self, session: &str, mut event: Value) -> u64 {
        let mut world = self.world.lock();
        let session = world.sessions.get_mut(session).expect("the session exists");
        let id = event["id"].as_str().map(str::to_owned);
        if let Some(seq) = id.as_ref().and_then(|id| session.ids.get(id)) {
            return *seq;
        }
        let seq = session.events.len() as u64 + 1;
        event["seq"] = seq.into();
        if event["audience"].is_null() {
            event["audience"] = "all".into();
        }
        session.events.push(event);
        session.ids.extend(id.map(|id| (id, seq)));
        drop(world);
        self.changed.send_replace(());
        seq
    }

    fn count_of_kind(&self, session: &str, kind: &str) -> usize {
        self.events_after(session, 0).iter().filter(|event| event["type"] == kind).count()
    }

    fn sessions_of(&self, agent: &str) -> Vec<String> {
        let world = self.world.lock();
        let is_in = |session: &Session| {
            session.offered_to.as_deref() == Some(agent) && session.ids.contains_key("join")
        };
        let sessions = world.sessions.iter().filter(|(_, session)| is_in(session));
        sessions.map(|(id, _)| id.clone()).collect()
    }

    fn offer_again(&self, session: &str) {
        let mut world = self.world.lock();
        let session = world.sessions.get_mut(session).expect("the session exists");
        session.ids.remove("join");
        session.offered_to = None;
        drop(world);
        self.changed.send_replace(());
    }

    fn events_after(&self, session: &str, from: u64) -> Vec<Value> {
        let world = self.world.lock();
        let events = world.sessions.get(session).map(|session| &session.events[..]).unwrap_or_default();
        events.get(from as usize..).unwrap_or_default().to_vec()
    }

    /// The events after `from` that a customer may see, and the seq to continue from.
    fn customer_events(&self, session: &str, from: u64) -> (Vec<Value>, u64) {
        let events = self.events_after(session, from);
        let next = from + events.len() as u64;
        (events.into_iter().filter(|event| event["audience"] == "all").collect(), next)
    }

    fn send(&self, session: &str, by: u64, body: &Value) -> SendOutcome {
        let count = self.sends.fetch_add(1, Ordering::Relaxed) + 1;
        let hit = |every: u64| every > 0 && count.is_multiple_of(every);
        if hit(self.faults.lose_send_every) {
            return SendOutcome::Gone;
        }
        let id = &body["id"];
        let text = &body["text"];
        let audience = &body["audience"];
        let event = json!({"type": "message", "by": by, "id": id, "text": text, "audience": audience});
        let seq = self.append_event(session, event);
        match (hit(self.faults.lose_response_every), hit(self.faults.busy_every)) {
            (true, _) => SendOutcome::Gone,
            (false, true) => SendOutcome::Busy,
            (false, false) => SendOutcome::Acked(seq),
        }
    }
}

async fn create(State(server): State<Server>, headers: HeaderMap, Json(body): Json<Value>) -> Response {
    let key = headers["idempotency-key"].to_str().unwrap().to_owned();
    let mut world = server.world.lock();
    let fresh = uuid::Uuid::from_u128(world.sessions.len() as u128 + 1).to_string();
    let id = world.keys.entry(key).or_insert_with(|| fresh.clone()).clone();
    if id == fresh {
        let nick = body["nick"].as_str().unwrap().to_owned();
        world.sessions.insert(id.clone(), Session { nick, ..Session::default() });
    }
    drop(world);
    server.append_event(&id, json!({"type": "created", "id": "create"}));
    (StatusCode::CREATED, Json(json!({"session": id, "token": "t", "party": 1, "seq": 1}))).into_response()
}

async fn sign_in(Json(body): Json<Value>) -> Response {
    if body["password"] != "secret" {
        let problem = json!({"status": 401, "code": "sign_in_failed", "detail": "no such agent or password"});
        return (StatusCode::UNAUTHORIZED, Json(problem)).into_response();
    }
    Json(json!({"token": body["agent"], "agent": body["agent"]})).into_response()
}

async fn transcript(
    State(server): State<Server>,
    Path(session): Path<String>,
    headers: HeaderMap,
) -> Json<Value> {
    let is_customer = headers["authorization"] == "Bearer t";
    let events =
        if is_customer { server.customer_events(&session, 0).0 } else { server.events_after(&session, 0) };
    Json(json!({"session": session, "events": events}))
}

async fn until_store_responds(server: &Server) {
    let _ = server.changed.subscribe().wait_for(|()| !server.store_hangs.load(Ordering::Relaxed)).await;
}

async fn state(State(server): State<Server>) -> &'static str {
    server.pings.fetch_add(u64::from(server.store_hangs.load(Ordering::Relaxed)), Ordering::Relaxed);
    until_store_responds(&server).await;
    "{}"
}

async fn message(State(server): State<Server>, Path(s): Path<String>, Json(body): Json<Value>) -> Response {
    until_store_responds(&server).await;
    match server.send(&s, 1, &body) {
        SendOutcome::Acked(seq) => {
            Json(json!({"id": body["id"], "seq": seq, "repeated": false})).into_response()
        }
        SendOutcome::Busy => {
            (StatusCode::SERVICE_UNAVAILABLE, Json(json!({"status": 503, "code": "unknown"}))).into_response()
        }
        SendOutcome::Gone => StatusCode::BAD_GATEWAY.into_response(),
    }
}

async fn close(State(server): State<Server>, Path(session): Path<String>) -> Json<Value> {
    Json(json!({"seq": server.append_event(&session, json!({"type": "closed", "by": 1, "id": "close"}))}))
}

async fn events(
    State(server): State<Server>,
    Path(session): Path<String>,
    Query(query): Query<HashMap<String, String>>,
    headers: HeaderMap,
) -> Response {
    let from = query["from"].parse().unwrap();
    let mut changed = server.changed.subscribe();
    let (mut events, mut next) = server.customer_events(&session, from);
    while events.is_empty() {
        changed.changed().await.unwrap();
        (events, next) = server.customer_events(&session, from);
    }
    if headers.get("accept").is_some_and(|accept| accept == "text/event-stream") {
        // The stream ends after the current events, so the client must resume.
        let text: Vec<_> =
            events.iter().map(|e| format!("id: {}\nevent: x\ndata: {e}\n\n", e["seq"])).collect();
        return ([("content-type", "text/event-stream")], text.concat()).into_response();
    }
    Json(json!({"events": events, "next": next, "state": "online"})).into_response()
}

async fn customer_socket(
    State(server): State<Server>,
    Path(session): Path<String>,
    Query(query): Query<HashMap<String, String>>,
    upgrade: WebSocketUpgrade,
) -> Response {
    let mut watched = HashMap::from([(session, query["from"].parse().unwrap())]);
    upgrade.on_upgrade(async move |mut socket| {
        serve(&server, &mut socket, &mut watched, None).await;
    })
}

async fn staff_socket(
    State(server): State<Server>,
    headers: HeaderMap,
    Query(query): Query<HashMap<String, usize>>,
    upgrade: WebSocketUpgrade,
) -> Response {
    let agent = headers["authorization"].to_str().unwrap().trim_start_matches("Bearer ").to_owned();
    upgrade.on_upgrade(async move |mut socket| {
        let mut watched = HashMap::new();
        while watched.len() < query["watches"] {
            let Some(Ok(Message::Text(text))) = socket.recv().await else { return };
            handle_frame(&server, &mut watched, Some(&agent), &serde_json::from_str(&text).unwrap());
        }
        // Like the real server, stream the agent's accepted sessions automatically.
        for session in server.sessions_of(&agent) {
            watched.entry(session).or_insert(0);
        }
        serve(&server, &mut socket, &mut watched, Some(&agent)).await;
    })
}

/// Serves a socket until it closes. `watched` has each streamed session's position.
async fn serve(
    server: &Server,
    socket: &mut WebSocket,
    watched: &mut HashMap<String, u64>,
    agent: Option<&str>,
) {
    server.sockets.fetch_add(1, Ordering::Relaxed);
    let mut changed = server.changed.subscribe();
    let mut announced = HashSet::new();
    let mut waiting = VecDeque::new();
    loop {
        if let Some(agent) = agent {
            for offer in unsent_offers(server, agent, &mut announced) {
                let _ = socket.send(Message::text(offer.to_string())).await;
            }
        }
        for (session, from) in watched.iter_mut() {
            for event in server.events_after(session, *from) {
                *from = event["seq"].as_u64().unwrap();
                if agent.is_none() && event["audience"] != "all" {
                    continue;
                }
                let frame = match agent {
                    Some(_) => json!({"event": event, "session": session}),
                    None => json!({"event": event}),
                };
                let _ = socket.send(Message::text(frame.to_string())).await;
            }
        }
        let frame = if waiting.is_empty() || server.store_hangs.load(Ordering::Relaxed) {
            tokio::select! {
                _ = changed.changed() => continue,
                got = socket.recv() => {
                    let Some(Ok(Message::Text(text))) = got else { return };
                    serde_json::from_str::<Value>(&text).unwrap()
                }
            }
        } else {
            waiting.pop_front().unwrap()
        };
        if frame["op"] == "send" && server.store_hangs.load(Ordering::Relaxed) {
            waiting.push_back(frame);
            continue;
        }
        if frame["op"] == "ping" && !waiting.is_empty() {
            server.pings.fetch_add(1, Ordering::Relaxed);
        }
        if server.triggers_shutdown(&frame) {
            let _ = socket.send(Message::text(r#"{"resume":{"within_ms":2000}}"#)).await;
        }
        match handle_frame(server, watched, agent, &frame) {
            Some(Value::Null) => {}
            Some(answer) => drop(socket.send(Message::text(answer.to_string())).await),
            None => return hang_up(socket).await,
        }
    }
}

/// Closes gracefully by reading to the end. Dropping a socket with unread frames resets it, which can discard
/// earlier responses, so a client with several sends in flight might never get one.
async fn hang_up(socket: &mut WebSocket) {
    let resume = CloseFrame { code: 4000, reason: "resume".into() };
    let _ = socket.send(Message::Close(Some(resume))).await;
    while let Some(Ok(_)) = socket.recv().await {}
}

fn unsent_offers(server: &Server, agent: &str, announced: &mut HashSet<String>) -> Vec<Value> {
    let mut world = server.world.lock();
    let waiting = world.sessions.iter_mut().filter(|(id, session)| {
        !session.ids.contains_key("join")
            && session.offered_to.as_deref().is_none_or(|other| other == agent)
            && announced.insert((*id).clone())
    });
    let offer = |(id, session): (&String, &mut Session)| {
        session.offered_to = Some(agent.to_owned());
        let reservation = session.events.iter().filter(|event| event["type"] == "transferred").count();
        let reservation = format!("r{reservation}");
        json!({"offer": {"reservation": reservation, "session": id, "queue": "q", "nick": session.nick}})
    };
    waiting.map(offer).collect()
}

/// Handles a frame. Returns the response, JSON null for no response, or `None` to disconnect.
fn handle_frame(
    server: &Server,
    watched: &mut HashMap<String, u64>,
    agent: Option<&str>,
    frame: &Value,
) -> Option<Value> {
    let own = watched.keys().next().cloned().unwrap_or_default();
    let session = frame["session"].as_str().map_or(own, str::to_owned);
    let id = frame["id"].clone();
    let ack = |seq: u64| Some(json!({"ack": {"id": id, "seq": seq, "session": session}}));
    match frame["op"].as_str().unwrap() {
        "send" => match server.send(&session, if agent.is_some() { 2 } else { 1 }, frame) {
            SendOutcome::Acked(seq) => ack(seq),
            SendOutcome::Busy => {
                Some(json!({"refused": {"id": id, "status": 503, "code": "unknown", "session": session}}))
            }
            SendOutcome::Gone => None,
        },
        "accept" => {
            let party = json!({"party": 2, "role": "agent", "agent": agent});
            server.append_event(&session, json!({"type": "joined", "id": "join", "party": party}));
            watched.insert(session.clone(), 0);
            ack(2)
        }
        "watch" => {
            watched.entry(session).or_insert_with(|| frame["from"].as_u64().unwrap());
            Some(Value::Null)
        }
        "unwatch" => {
            watched.remove(&session);
            Some(Value::Null)
        }
        "close" => ack(server.append_event(&session, json!({"type": "closed", "by": 1, "id": "close"}))),
        "transfer" => {
            watched.remove(&session);
            let is_new = server.count_of_kind(&session, "transferred") == 0;
            let seq = server.append_event(&session, json!({"type": "transferred", "id": "transfer"}));
            if is_new {
                server.offer_again(&session);
            }
            ack(seq)
        }
        "ping" => Some(json!({"pong": true})),
        "conclude" => ack(server.append_event(&session, json!({"type": "concluded", "id": "conclude"}))),
        _ => Some(Value::Null),
    }
}
