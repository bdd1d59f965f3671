//! The JSON control API and the phone page.

use std::time::Duration;

use axum::extract::{Path, Query, State};
use axum::http::StatusCode;
use axum::response::{Html, IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::http::respond;
use crate::load::{self, Load};
use crate::providers::supported_actions;
use crate::server::serve_file;
use crate::{Action, Fault, Kind, PushService, Simulator, Target};

pub(crate) fn routes() -> Router<Simulator> {
    let asset =
        |mime: &'static str, text: &'static str| get(move || async move { ([("content-type", mime)], text) });
    Router::new()
        .route("/", get(|| async { Html(include_str!("../page/phone.html")) }))
        .route("/phone.css", asset("text/css", include_str!("../page/phone.css")))
        .route("/phone.js", asset("text/javascript", include_str!("../page/phone.js")))
        .route("/files/{id}", get(file))
        .route("/control/channels", get(channels))
        .route("/control/config", get(config))
        .route("/control/config/consumer", get(consumer_config))
        .route("/control/config/push/{service}", get(push_config))
        .route("/control/nodes", post(connect))
        .route("/control/phones/{channel}/{number}", get(phone).post(act))
        .route("/control/faults", get(faults).post(inject).delete(clear_faults))
        .route("/control/receipts", post(release_receipts))
        .route("/control/rejections", get(rejections))
        .route("/control/consumer", get(consumed))
        .route("/control/devices", post(add_device))
        .route("/control/devices/{device}", get(notifications))
        .route("/control/load", post(run_load))
}

struct Error(u16, String);

impl IntoResponse for Error {
    fn into_response(self) -> Response {
        respond(self.0, json!({"error": self.1}))
    }
}

impl From<anyhow::Error> for Error {
    fn from(error: anyhow::Error) -> Self {
        Self(422, format!("{error:#}"))
    }
}

async fn file(State(simulator): State<Simulator>, Path(id): Path<String>) -> Result<Response, Error> {
    let file = simulator.world().file(&id).cloned();
    file.map(serve_file).ok_or_else(|| Error(404, "no such file".into()))
}

async fn channels() -> Json<Value> {
    let describe =
        |kind: Kind| json!({"channel": kind, "title": kind.title(), "actions": supported_actions(kind)});
    Json(json!({"channels": Kind::ALL.map(describe).to_vec()}))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ConfigQuery {
    service: String,
    /// Only this channel's table, without `[messaging]`.
    channel: Option<Kind>,
}

async fn config(State(simulator): State<Simulator>, Query(query): Query<ConfigQuery>) -> String {
    let table = |kind| simulator.channel_toml(kind, &query.service);
    let all = || format!("{}\n{}", simulator.messaging_toml(), Kind::ALL.map(table).join("\n"));
    query.channel.map_or_else(all, table)
}

async fn consumer_config(State(simulator): State<Simulator>) -> String {
    simulator.consumer_toml()
}

async fn push_config(State(simulator): State<Simulator>, Path(service): Path<PushService>) -> String {
    simulator.push_toml(service)
}

async fn connect(
    State(simulator): State<Simulator>,
    Json(nodes): Json<Vec<String>>,
) -> Result<StatusCode, Error> {
    simulator.set_nodes(&nodes)?;
    Ok(StatusCode::NO_CONTENT)
}

async fn phone(State(simulator): State<Simulator>, Path((kind, number)): Path<(Kind, u32)>) -> Json<Value> {
    let phone = simulator.phone(kind, number);
    Json(json!({"address": phone.address(), "typing": phone.sees_typing(), "messages": phone.messages()}))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ActQuery {
    /// How many seconds ago the action happened.
    #[serde(default)]
    age: u32,
}

async fn act(
    State(simulator): State<Simulator>,
    Path((kind, number)): Path<(Kind, u32)>,
    Query(query): Query<ActQuery>,
    Json(action): Json<Action>,
) -> Result<Json<Value>, Error> {
    let phone = simulator.phone(kind, number).backdated(Duration::from_secs(query.age.into()));
    let webhooks = phone.perform(&action)?;
    let id = webhooks.last().map(|webhook| webhook.message_id.clone());
    // Redelivery continues if the caller disconnects.
    let delivery = tokio::spawn(async move { phone.deliver(&webhooks).await });
    delivery.await.map_err(anyhow::Error::from)?.map_err(|error| Error(502, error.to_string()))?;
    Ok(Json(json!({"id": id})))
}

async fn faults(State(simulator): State<Simulator>) -> Json<Value> {
    let describe = |(target, fault, setting)| {
        let mut entry = json!(setting);
        (entry["target"], entry["fault"]) = (json!(target), json!(fault));
        entry
    };
    let faults: Vec<Value> = simulator.world().faults.list().map(describe).collect();
    Json(json!({"faults": faults}))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Injection {
    target: Target,
    fault: Fault,
    times: Option<u32>,
    probability: Option<f64>,
}

async fn inject(
    State(simulator): State<Simulator>,
    Json(body): Json<Injection>,
) -> Result<StatusCode, Error> {
    match (body.times, body.probability) {
        (Some(times), None) => simulator.inject(body.target, body.fault, times),
        (None, Some(probability @ 0.0..=1.0)) => {
            simulator.inject_randomly(body.target, body.fault, probability)
        }
        _ => return Err(Error(422, "give either `times`, or a `probability` from 0 to 1".into())),
    }
    Ok(StatusCode::NO_CONTENT)
}

async fn clear_faults(State(simulator): State<Simulator>) -> StatusCode {
    simulator.clear_faults();
    StatusCode::NO_CONTENT
}

async fn release_receipts(State(simulator): State<Simulator>) -> StatusCode {
    simulator.release_receipts().await;
    StatusCode::NO_CONTENT
}

async fn rejections(State(simulator): State<Simulator>) -> Json<Value> {
    Json(json!({"rejections": simulator.rejections()}))
}

async fn consumed(State(simulator): State<Simulator>) -> Json<Value> {
    let requests =
        simulator.consumer_requests().into_iter().map(|(id, body)| json!({"id": id, "body": body}));
    Json(json!({"requests": requests.collect::<Vec<_>>()}))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewDevice {
    service: PushService,
}

async fn add_device(State(simulator): State<Simulator>, Json(body): Json<NewDevice>) -> Json<Value> {
    let device = simulator.subscribe_device(body.service);
    Json(json!({"device": device.index, "registration": device.registration()}))
}

async fn notifications(
    State(simulator): State<Simulator>,
    Path(index): Path<usize>,
) -> Result<Json<Value>, Error> {
    let world = simulator.world();
    let device = world.devices.get(index).ok_or_else(|| Error(404, "no such device".into()))?;
    Ok(Json(json!({"notifications": device.notifications})))
}

async fn run_load(State(simulator): State<Simulator>, Json(body): Json<Load>) -> Result<Json<Value>, Error> {
    Ok(Json(json!(load::run(&simulator, &body).await?)))
}
