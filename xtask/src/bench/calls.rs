//! JSON requests that must succeed.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::http::Client;
use holdfast_testkit::wait::Wait;
use serde_json::Value;

const THREADS: usize = 32;
/// A request that an overloaded node rejects has stored nothing, and is sent again.
const OVERLOAD: Wait = Wait::within(Duration::from_secs(120)).every(500);

/// Posts a body, or gets the path without one.
pub fn call(to: &Client, path: &str, token: Option<&str>, body: Option<Value>) -> anyhow::Result<Value> {
    let method = if body.is_some() { "POST" } else { "GET" };
    let body = body.map(|body| body.to_string());
    let response = OVERLOAD.until("the node to accept a request", || {
        let response = to.send(method, path, (token, body.as_deref()))?;
        Ok((response.status != 503 || !response.body.contains(r#""code":"busy""#)).then_some(response))
    })?;
    ensure!(response.status < 300, "{method} {path}: {} {}", response.status, response.body);
    Ok(serde_json::from_str(&response.body).unwrap_or_default())
}

pub fn text(value: &Value) -> anyhow::Result<String> {
    value.as_str().map(str::to_owned).context("a field of the response is missing")
}

/// The results for each number below `count`, in order. Every thread has its own clients.
pub fn in_parallel<C, T: Send>(
    count: usize,
    connect: impl Fn() -> C + Sync,
    work: impl Fn(&C, usize) -> anyhow::Result<T> + Sync,
) -> anyhow::Result<Vec<T>> {
    let share = &|thread: usize| -> anyhow::Result<Vec<T>> {
        let clients = connect();
        (count * thread / THREADS..count * (thread + 1) / THREADS)
            .map(|number| work(&clients, number))
            .collect()
    };
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..THREADS).map(|thread| scope.spawn(move || share(thread))).collect();
        let mut all = Vec::new();
        for thread in threads {
            all.extend(thread.join().ok().context("a client panicked")??);
        }
        Ok(all)
    })
}
