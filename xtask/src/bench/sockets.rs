//! `bench sockets`: measures the cost of an idle WebSocket, and the effect of idle connections on send
//! latency.

use std::net::TcpStream;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, Customer};
use holdfast_testkit::http::Client;
use holdfast_testkit::wait::{now, pause};
use serde_json::json;

use super::calls::in_parallel;
use super::idle::{IdleSocket, ensure_file_limit};
use super::server::{Center, Server};
use super::{bench_dir, machine};
use crate::machine::settled_resident_bytes;
use crate::report::{Bound, Report};

/// Measure the cost of idle WebSockets.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Number of WebSockets, each with its own session
    #[arg(long, default_value_t = 9_000)]
    count: usize,
    /// Additional connections that send nothing
    #[arg(long, default_value_t = 10_000)]
    silent: usize,
    /// Seconds to observe the sockets
    #[arg(long, default_value_t = 30)]
    seconds: u64,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    ensure_file_limit(args.count + args.silent)?;
    let mut report = Report::new("sockets");
    machine::note_load(&mut report)?;
    let center = Center::write("sockets", 1, 1)?;
    let server = Server::start(&bench_dir().join("sockets"), &center, true)?;
    let empty = settled_resident_bytes(server.pid())?;
    let sessions =
        in_parallel(args.count, || Client::new(server.public), |public, _| create_session(public))?;
    let with_sessions = settled_resident_bytes(server.pid())?;
    let mut sockets = Vec::with_capacity(args.count);
    for Customer { session, token } in &sessions {
        let path = format!("/v1/sessions/{session}/ws?from=0");
        sockets.push(IdleSocket::open(server.public, &path, token).context("while opening sockets")?);
        if sockets.len() % 1_000 == 0 {
            reply_to_pings(&mut sockets)?;
        }
    }
    reply_to_pings_for(&mut sockets, args.seconds)?;
    let with_sockets = settled_resident_bytes(server.pid())?;
    let count = args.count as f64;
    report.figure("idle WebSockets", count, "");
    report.figure("memory of the idle node", empty / 1e6, "MB");
    report.figure("memory per session without a socket", (with_sessions - empty) / count / 1024.0, "KiB");
    report.bounded(
        "memory per idle WebSocket",
        (with_sockets - with_sessions) / count / 1024.0,
        "KiB",
        Bound::AtMost(12.0),
    );
    report.figure("memory per session with its socket", (with_sockets - empty) / count / 1024.0, "KiB");
    report.figure("CPU while idle", idle_cores(&server)? * 100.0, "%");
    let alone = send_p99_ms(&server)?;
    let silent =
        (0..args.silent).map(|_| TcpStream::connect(server.public)).collect::<Result<Vec<_>, _>>()?;
    let among = send_p99_ms(&server)?;
    reply_to_pings(&mut sockets)?;
    report.figure("additional silent connections", silent.len() as f64, "");
    report.figure(
        "memory per silent connection",
        (settled_resident_bytes(server.pid())? - with_sockets) / 1024.0 / args.silent.max(1) as f64,
        "KiB",
    );
    report.figure("send latency with idle sockets, p99", alone, "ms");
    report.bounded("send latency with idle and silent connections, p99", among, "ms", Bound::AtMost(100.0));
    Ok(report)
}

fn create_session(public: &Client) -> anyhow::Result<Customer> {
    Api::retrying_busy(public.clone(), "")
        .create_session(&json!({"service": "default", "nick": "Idle"}), None)
}

fn reply_to_pings(sockets: &mut [IdleSocket]) -> anyhow::Result<()> {
    sockets.iter_mut().try_for_each(IdleSocket::reply_to_pings)
}

fn reply_to_pings_for(sockets: &mut [IdleSocket], seconds: u64) -> anyhow::Result<()> {
    let began = now();
    while began.elapsed() < Duration::from_secs(seconds) {
        reply_to_pings(sockets)?;
        pause(Duration::from_millis(500));
    }
    Ok(())
}

/// The number of cores that the idle node uses, averaged over two seconds.
fn idle_cores(server: &Server) -> anyhow::Result<f64> {
    let began = now();
    let used = machine::cpu_secs(server.pid())?;
    pause(Duration::from_secs(2));
    Ok((machine::cpu_secs(server.pid())? - used) / began.elapsed().as_secs_f64())
}

/// The p99 latency of 200 sequential sends by one customer, in milliseconds.
fn send_p99_ms(server: &Server) -> anyhow::Result<f64> {
    let client = Client::new(server.public);
    let Customer { session, token } = create_session(&client)?;
    let mut latencies = Vec::new();
    for number in 0..200 {
        let began = now();
        let body = format!("{{\"id\":\"p{number}\",\"text\":\"still there?\"}}");
        let path = format!("/v1/sessions/{session}/messages");
        let response = client.send("POST", &path, Some(&token), Some(&body))?;
        ensure!(
            (200..300).contains(&response.status),
            "a send failed during the latency measurement: {} {}",
            response.status,
            response.body
        );
        latencies.push(began.elapsed().as_secs_f64() * 1e3);
    }
    latencies.sort_unstable_by(f64::total_cmp);
    Ok(latencies[latencies.len() * 99 / 100])
}
