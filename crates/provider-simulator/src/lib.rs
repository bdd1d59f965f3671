//! Simulates messaging providers, push services and a webhook consumer on loopback.
//!
//! It has no workspace dependencies. Start at `server.rs`.
//!
//! [`Simulator::channel_toml`] points Holdfast at it, and [`Simulator::set_nodes`] points it at Holdfast. A
//! [`Phone`] then writes and receives in the same way on every channel. The wire formats follow the providers'
//! documentation and share no code with the adapters.
#![expect(clippy::disallowed_methods, reason = "the simulator plays external systems, in real time")]

mod consumer;
mod control;
mod crypto;
mod faults;
mod http;
mod load;
mod model;
mod phone;
mod providers;
mod push;
mod server;
mod webhook;
mod world;

use std::net::Ipv4Addr;
use std::sync::Arc;

use anyhow::{Context as _, ensure};
use parking_lot::{Mutex, MutexGuard};
use tokio::net::TcpListener;
use tokio::sync::watch;

pub use faults::{Fault, Target};
pub use model::{Action, Choice, File, Kind, Message, Status};
pub use phone::Phone;
pub use push::{Device, PushService};
pub use webhook::Webhook;
use world::World;

/// A running simulator. It serves until its runtime stops, and keeps everything in memory.
#[derive(Clone)]
pub struct Simulator(Arc<Shared>);

struct Shared {
    url: String,
    client: reqwest::Client,
    world: Mutex<World>,
    /// Ends the wait of late receipts. Every task that posts receipts holds a receiver.
    release_receipts: watch::Sender<()>,
}

impl Simulator {
    /// Listens on a loopback port; 0 chooses a free one. The SMS center takes the next port, or with 0 another
    /// free one. `seed` drives the random faults.
    pub async fn start(port: u16, seed: u64) -> anyhow::Result<Self> {
        // A test process may have installed the provider already.
        let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await;
        let listener = listener.with_context(|| format!("cannot listen on 127.0.0.1:{port}"))?;
        let url = format!("http://{}", listener.local_addr()?);
        let client = reqwest::Client::builder()
            .no_proxy()
            .tls_certs_only([])
            .redirect(reqwest::redirect::Policy::none())
            .timeout(webhook::RESPONSE_TIMEOUT)
            .build()?;
        let world = Mutex::new(World::new(url.clone(), seed));
        let simulator =
            Self(Arc::new(Shared { url, client, world, release_receipts: watch::Sender::default() }));
        let port = if port == 0 { 0 } else { port.wrapping_add(1) };
        let sms_center = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await;
        let sms_center = sms_center.with_context(|| format!("cannot listen on 127.0.0.1:{port} for SMPP"))?;
        simulator.world().sms_center.url = format!("smpp://{}", sms_center.local_addr()?);
        tokio::spawn(providers::smpp::serve(simulator.clone(), sms_center));
        let routes = control::routes().fallback(server::handle).with_state(simulator.clone());
        let routes = routes.layer(axum::extract::DefaultBodyLimit::max(server::BODY_BYTES_MAX));
        tokio::spawn(axum::serve(listener, routes).into_future());
        Ok(simulator)
    }

    /// The base URL, which is also Holdfast's `public_url`: unknown paths are forwarded to the nodes.
    pub fn url(&self) -> &str {
        &self.0.url
    }

    /// Names the public listeners of Holdfast. Webhooks go to each in turn.
    pub fn set_nodes(&self, nodes: &[String]) -> anyhow::Result<()> {
        for node in nodes {
            ensure!(http::is_loopback(node), "{node} must be a loopback URL, such as http://127.0.0.1:7080");
        }
        self.world().node_urls = nodes.iter().map(|node| node.trim_end_matches('/').to_owned()).collect();
        Ok(())
    }

    /// The `[messaging]` table of `center.toml`.
    pub fn messaging_toml(&self) -> String {
        format!("[messaging]\npublic_url = \"{}\"\n", self.url())
    }

    /// The table `[channel.KIND]`, to which further keys can be appended.
    pub fn channel_toml(&self, kind: Kind, service: &str) -> String {
        let name = kind.name();
        let title = kind.title();
        let api_url = self.world().api_url(kind);
        let host = self.url().trim_start_matches("http://");
        format!(
            "[channel.{name}]\nkind = \"{name}\"\ntitle = \"{title}\"\nservice = \"{service}\"\n\
             media_hosts = [\"{host}\"]\n{}",
            kind.provider().settings_toml(&api_url)
        )
    }

    /// A customer on a channel. The same number always has the same address.
    pub fn phone(&self, kind: Kind, number: u32) -> Phone {
        Phone::new(self.clone(), kind, number)
    }

    /// Applies a fault to the next requests that it can affect.
    pub fn inject(&self, target: impl Into<Target>, fault: Fault, times: u32) {
        self.world().faults.add_occurrences(target.into(), fault, times);
    }

    /// Applies a fault at random: with probability 1 always, and with 0 no longer.
    pub fn inject_randomly(&self, target: impl Into<Target>, fault: Fault, probability: f64) {
        self.world().faults.set_probability(target.into(), fault, probability);
    }

    /// Sends the receipts that [`Fault::LateReceipts`] is holding back, and waits until no receipt is on its way.
    pub async fn release_receipts(&self) {
        self.0.release_receipts.send_replace(());
        self.0.release_receipts.closed().await;
    }

    /// Removes all faults.
    pub fn clear_faults(&self) {
        self.world().faults.clear();
    }

    /// The requests that a real provider would have rejected or lost, apart from injected faults.
    pub fn rejections(&self) -> Vec<String> {
        self.world().rejections.clone()
    }

    fn world(&self) -> MutexGuard<'_, World> {
        self.0.world.lock()
    }
}
