//! Tests that clients work behind nginx. The proxy uses the configuration from `docs/runbook/proxy.md`, and
//! nginx's defaults for everything else. The tests are skipped if nginx is not installed.

use std::process::{Child, Command, Stdio};

use holdfast_testkit::ports::ReservedPort;
use serde_json::{Value, json};

use crate::support::agent::PASSWORD;
use crate::support::http::{HttpRequest, http_request};
use crate::support::node::{API_KEY, NodePlan};
use crate::support::wait::until;
use crate::support::{Node, Socket};

const PAGE: &str = include_str!("../../docs/runbook/proxy.md");

struct Nginx {
    process: Child,
    public: String,
    staff: String,
}

impl Drop for Nginx {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn documented_config() -> String {
    let (_, rest) = PAGE.split_once("```nginx\n").expect("the runbook must have an nginx code block");
    rest.split_once("```").expect("the code block must be closed").0.to_owned()
}

/// Starts nginx in front of a node. If nginx is not installed, prints a warning that the test is skipped, and
/// returns `None`.
async fn start_nginx(node: &Node) -> Option<Nginx> {
    let program = ["/usr/sbin/nginx", "/usr/bin/nginx", "/usr/local/sbin/nginx"];
    let Some(program) = program.into_iter().find(|path| std::path::Path::new(path).exists()) else {
        eprintln!("\n!!! SKIPPED: needs nginx\n");
        return None;
    };
    let ports = [ReservedPort::loopback(), ReservedPort::loopback()];
    let [public, staff] = ports.each_ref().map(ReservedPort::address);
    let bare = |url: &str| url.trim_start_matches("http://").to_owned();
    let servers = documented_config()
        .replace("listen 8080;", &format!("listen {public};"))
        .replace("listen 8081;", &format!("listen {staff};"))
        .replace("127.0.0.1:7080", &bare(&node.public_url()))
        .replace("127.0.0.1:7081", &bare(&node.staff_url()));
    let own = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
    let own = own.map(|name| format!("{name}_temp_path {name};")).concat();
    let text = format!("pid pid; events {{}} http {{ access_log off; {own}\n{servers} }}");
    let folder = node.scratch_dir();
    std::fs::write(folder.join("nginx.conf"), text).expect("cannot write the file");
    let log = std::fs::File::create(folder.join("nginx.log")).expect("a log");
    let mut command = Command::new(program);
    command.arg("-p").arg(folder).args(["-c", "nginx.conf", "-e", "stderr"]);
    // Run as a single process, so that killing the child stops nginx.
    command.args(["-g", "daemon off; master_process off;"]).stdin(Stdio::null()).stderr(log);
    let process = command.spawn().expect("nginx must start");
    let nginx = Nginx { process, public: format!("http://{public}"), staff: format!("http://{staff}") };
    until("nginx to respond", || async {
        http_request("GET", &nginx.public)
            .try_send()
            .await
            .filter(|response| response.status == 200)
            .map(drop)
    })
    .await;
    Some(nginx)
}

struct Client {
    base: String,
    token: String,
}

impl Client {
    fn request(&self, method: &str, path: &str) -> HttpRequest {
        http_request(method, &format!("{}{path}", self.base)).bearer(&self.token)
    }
}

async fn create_session(nginx: &Nginx) -> (Client, String) {
    let url = format!("{}/v1/sessions", nginx.public);
    let created = http_request("POST", &url)
        .json(&json!({"service": "support", "nick": "Cora"}))
        .send()
        .await
        .ok_json();
    let token = created["token"].as_str().expect("a token").to_owned();
    (Client { base: nginx.public.clone(), token }, created["session"].as_str().expect("a session").to_owned())
}

/// Polls an idle conversation with the maximum wait time.
async fn long_poll(client: &Client, path: &str) {
    assert!(client.request("GET", path).send().await.ok_json().is_object());
}

/// Sends messages over WebSocket and HTTP. Then reads the messages from a WebSocket, an SSE stream and the
/// transcript.
async fn check_transports(nginx: &Nginx, ann: &Client) {
    let (cora, session) = create_session(nginx).await;
    let own = format!("/v1/sessions/{session}");
    let page = Socket::open(&format!("{}{own}/ws", nginx.public), &cora.token).await;
    let desk = Socket::open(&format!("{}/v1/agents/me/ws", nginx.staff), &ann.token).await;
    let mut page = page.expect("a socket");
    let mut desk = desk.expect("a socket");
    let events = format!("{own}/events?from=0");
    let mut stream = cora.request("GET", &events).header("accept", "text/event-stream").open_stream().await;
    assert!(desk.send(&json!({"op": "state", "state": "ready"})).await);
    let offered = |frame: &Value| {
        (frame["offer"]["session"] == session.as_str()).then(|| frame["offer"]["reservation"].clone())
    };
    let reservation = desk.find(offered).await;
    assert!(desk.send(&json!({"op": "accept", "session": session, "reservation": reservation})).await);
    for n in 0..20 {
        let id = format!("m{n}");
        let text = format!("word {n}");
        assert!(page.send(&json!({"op": "send", "id": id, "text": text})).await);
        page.wait_ack(&id).await;
        desk.wait_message(&text).await;
        let large = json!({"id": format!("h{n}"), "text": "x".repeat(32_000)});
        cora.request("POST", &format!("{own}/messages")).json(&large).send().await.ok_json();
    }
    let mut read = String::new();
    while !read.contains("word 19") {
        read.push_str(&String::from_utf8_lossy(&stream.next_chunk().await));
    }
    let transcript = cora.request("GET", &format!("{own}/transcript")).send().await.ok_json();
    assert!(transcript["events"].as_array().is_some_and(|events| events.len() >= 40));
}

#[tokio::test]
async fn a_9_mb_file_passes_through_nginx_on_both_listeners() {
    let node = Node::start().await;
    let Some(nginx) = start_nginx(&node).await else { return };
    let (cora, session) = create_session(&nginx).await;
    let integration = Client { base: nginx.staff.clone(), token: API_KEY.to_owned() };
    let mut photo = b"\xff\xd8\xff\xe0".to_vec();
    photo.extend((0..9_000_000_u32).map(|at| (at % 251) as u8));
    for client in [cora, integration] {
        let files = format!("/v1/sessions/{session}/files");
        let upload = client.request("POST", &format!("{files}?name=photo.jpg")).body(photo.clone());
        let seq = upload.send().await.ok_json()["seq"].clone();
        let link = client.request("GET", &format!("{files}/{seq}")).send().await.ok_json();
        let (status, _, bytes) =
            client.request("GET", link["url"].as_str().expect("a path")).send_raw().await;
        assert!(status == 200 && bytes == photo, "{status}, {} bytes", bytes.len());
    }
}

#[tokio::test]
async fn clients_work_behind_nginx() {
    let node = NodePlan::new().env("HOLDFAST_LISTEN__PROXIES", "127.0.0.1").start().await;
    let Some(nginx) = start_nginx(&node).await else { return };
    let body = json!({"agent": "ann", "password": PASSWORD, "device": "desk"});
    let signed =
        http_request("POST", &format!("{}/v1/sign-in", nginx.staff)).json(&body).send().await.ok_json();
    let ann = Client { base: nginx.staff.clone(), token: signed["token"].as_str().expect("a token").into() };
    let (sam, silent) = create_session(&nginx).await;
    let seq = sam.request("GET", &format!("/v1/sessions/{silent}")).send().await.ok_json()["seq"].clone();
    let poll = format!("/v1/sessions/{silent}/events?from={seq}&wait=60");
    tokio::join!(long_poll(&sam, &poll), check_transports(&nginx, &ann));
}
