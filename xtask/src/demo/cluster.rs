//! `cargo xtask demo --cluster`: three nodes on Cassandra behind a load balancer, and a page that breaks
//! them. This process serves the page and sends the signals, so the server has no such controls.

use std::io::{BufReader, Read as _, Write as _};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::thread::scope;
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use holdfast_testkit::cassandra::{Cluster as Servers, ClusterLayout, KillGuard, Settings, Version};
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::node::Node;
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::http;
use holdfast_testkit::process::State;
use holdfast_testkit::step;
use serde_json::{Value, json};

use super::balancer::{self, Backend};
use crate::drill::testbed;

const CASSANDRA_LAST_OCTET: u8 = 191;
/// The page's port, relative to the customers' port.
const PAGE_PORT_OFFSET: u16 = 10;
const REQUEST_BYTES_MAX: u64 = 64 << 10;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// The page's files: their paths, media types and sources.
const PAGE_FILES: [(&str, &str, &str); 8] = [
    ("/", "text/html", "xtask/src/demo/page/index.html"),
    ("/demo.css", "text/css", "xtask/src/demo/page/demo.css"),
    ("/demo.js", "text/javascript", "xtask/src/demo/page/demo.js"),
    ("/chat.js", "text/javascript", "xtask/src/demo/page/chat.js"),
    ("/client.js", "text/javascript", "web/dist/public/client.js"),
    ("/cluster.js", "text/javascript", "web/ops/cluster.js"),
    ("/cluster.css", "text/css", "web/ops/cluster.css"),
    ("/style.css", "text/css", "web/ops/style.css"),
];

/// Runs until the process is killed, which also kills the nodes and Cassandra.
pub fn run(binary: PathBuf, folder: &Path, port: u16) -> Result<()> {
    let bind = |offset: u16| {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port + offset));
        listener
            .with_context(|| format!("cannot listen on port {}; move the demo with --port", port + offset))
    };
    let listeners = [bind(0)?, bind(1)?, bind(2)?];
    let page = bind(PAGE_PORT_OFFSET)?;
    let (store, _server) = ensure_store()?;
    store.apply_schema(&binary, true)?;
    let read = |file: &str| std::fs::read_to_string(step::repo_root().join(file));
    let center = folder.join("demo-cluster.toml");
    std::fs::create_dir_all(folder)?;
    std::fs::write(&center, [read("config/demo.toml")?, read("xtask/src/demo/page/center.toml")?].concat())?;
    let (guard, key) =
        testbed::start_cluster(testbed::plan_cluster(folder.to_owned(), (binary, store), 3)?, &center)?;
    let cluster = &guard.0;
    let backends: Vec<Backend> = cluster.plan.nodes.iter().copied().map(Backend::new).collect();
    let (start_requests, requested) = sync_channel(0);
    let controls = &ControlServer { cluster, backends, port, start_requests };
    println!("\n  Watch a failover       http://127.0.0.1:{}/\n", port + PAGE_PORT_OFFSET);
    println!("  Chat as a customer     http://127.0.0.1:{port}/?service=support");
    println!("  Answer as an agent     http://127.0.0.1:{}/   ann, password holdfast-demo", port + 1);
    println!("  Operate the cluster    http://127.0.0.1:{}/cluster   key {key}", port + 2);
    println!("\nCtrl-C stops everything. The next run starts with empty data.");
    let addresses: [fn(NodeSlot) -> SocketAddr; 3] = [NodeSlot::public, NodeSlot::staff, NodeSlot::ops];
    scope(|threads| {
        for backend in &controls.backends {
            threads.spawn(move || backend.poll_health());
        }
        for (listener, address) in listeners.into_iter().zip(addresses) {
            threads.spawn(move || balancer::serve(&listener, &controls.backends, address));
        }
        threads.spawn(move || {
            for stream in page.incoming().flatten() {
                threads.spawn(move || controls.serve(&stream));
            }
        });
        // A node dies with the thread that started it, so this thread starts them all.
        for error in requested.iter().filter_map(|number| cluster.start(number).err()) {
            eprintln!("cannot start the node: {error:#}");
        }
    });
    Ok(())
}

fn ensure_store() -> Result<(Store, Option<KillGuard>)> {
    if let Some(store) = Store::from_env("demo") {
        return Ok((store, None));
    }
    eprintln!("--- start Apache Cassandra");
    let server = Servers::start_guarded(
        ClusterLayout { first_octet: CASSANDRA_LAST_OCTET },
        Settings::with_nodes(1, Version::V5_0),
    )?;
    Ok((Store::on_servers(server.contact_points(), 1, "demo"), Some(server)))
}

struct ControlServer<'a> {
    cluster: &'a Cluster,
    backends: Vec<Backend>,
    port: u16,
    start_requests: SyncSender<u8>,
}

impl ControlServer<'_> {
    fn serve(&self, mut stream: &TcpStream) -> Result<()> {
        stream.set_read_timeout(Some(REQUEST_TIMEOUT))?;
        let head = http::read_head(&mut BufReader::new(stream.take(REQUEST_BYTES_MAX)))?;
        let (status, (kind, body)) = match self.respond(&head) {
            Ok(content) => ("200 OK", content),
            Err(error) => ("400 Bad Request", ("text/plain", format!("{error:#}"))),
        };
        let response = format!(
            "HTTP/1.1 {status}\r\ncontent-type: {kind}; charset=utf-8\r\ncontent-length: {}\r\n\
             cache-control: no-store\r\nx-frame-options: DENY\r\nconnection: close\r\n\r\n{body}",
            body.len()
        );
        Ok(stream.write_all(response.as_bytes())?)
    }

    fn respond(&self, head: &str) -> Result<(&'static str, String)> {
        ensure!(is_local(head), "only the demo's page on 127.0.0.1 or localhost may use these controls");
        let mut words = head.split([' ', '?']);
        let method = words.next().unwrap_or_default();
        let path = words.next().unwrap_or_default();
        if let Some((_, kind, file)) = PAGE_FILES.iter().find(|file| file.0 == path) {
            return Ok((*kind, std::fs::read_to_string(step::repo_root().join(file))?));
        }
        let body = match (method, path) {
            ("GET", "/state") => self.state().to_string(),
            ("POST", "/sign-in") => self.sign_in()?,
            ("POST", _) => self.control(path).map(|()| "{}".to_owned())?,
            _ => bail!("unknown path"),
        };
        Ok(("application/json", body))
    }

    /// The processes, and the cluster as one ready node sees it.
    fn state(&self) -> Value {
        let mut processes = Vec::new();
        let mut report = None::<Value>;
        for backend in &self.backends {
            let plan = &self.cluster.plan;
            let slot = backend.slot;
            let state = Node { plan, slot }.state();
            if report.is_none() && state == State::Running && backend.is_ready() {
                let response = http::probe(slot.ops(), "/cluster.json", plan.admin_key.as_deref()).ok();
                let response = response.filter(|response| response.status == 200);
                report = response.and_then(|response| serde_json::from_str(&response.body).ok());
            }
            processes.push(
                json!({"name": slot.name(), "state": format!("{state:?}"), "ready": backend.is_ready()}),
            );
        }
        json!({"port": self.port, "processes": processes, "report": report})
    }

    /// Signs the page's agent in, because the staff listener rejects requests from other origins.
    fn sign_in(&self) -> Result<String> {
        let credentials = r#"{"agent":"ada","password":"holdfast-demo","device":"demo"}"#;
        let staff = http::Client::new((Ipv4Addr::LOCALHOST, self.port + 1).into());
        let response = staff.send("POST", "/v1/sign-in", None, Some(credentials))?;
        ensure!(response.status == 200, "cannot sign in: {}", response.body);
        Ok(response.body)
    }

    fn control(&self, path: &str) -> Result<()> {
        let parts = path.strip_prefix("/n").and_then(|rest| rest.split_once('/'));
        let (number, action) = parts.context("expected a path such as /n1/kill")?;
        let node = self.cluster.node(number.parse()?)?;
        match action {
            "kill" => node.kill(),
            "freeze" => node.pause(),
            "resume" => node.resume(),
            "restart" => {
                node.terminate()?;
                Ok(self.start_requests.send(node.slot.number)?)
            }
            _ => bail!("expected kill, freeze, resume or restart"),
        }
    }
}

/// Whether a request names this machine and does not come from another site's page.
fn is_local(head: &str) -> bool {
    let head = head.to_ascii_lowercase();
    let header = |name: &str| head.lines().find_map(|line| line.strip_prefix(name)).map(str::trim);
    let host = header("host:").unwrap_or_default();
    matches!(host.split(':').next(), Some("127.0.0.1" | "localhost"))
        && header("origin:").is_none_or(|origin| origin.strip_prefix("http://") == Some(host))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_sites_cannot_use_the_controls() {
        assert!(is_local("Host: localhost:7090\r\nOrigin: http://localhost:7090\r\n"));
        assert!(!is_local("Host: localhost:7090\r\nOrigin: http://example.com\r\n"));
        assert!(!is_local("Host: example.com:7090\r\n"));
    }
}
