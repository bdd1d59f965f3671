//! Revoked rights end access immediately, on every transport and across restarts.

use serde_json::{Value, json};

use crate::support::http::{BodyStream, http_request};
use crate::support::node::{self, NodePlan};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Socket, copy_directory};

const WALL_KEY: &str = "hk_fedcba9876543210fedcba9876543210fedcba9876543210fedcba9876543210";
const SUPERVISOR_RIGHTS: &str = "roles = [\"supervisor\"]\nunits = [\"demo\"]";

/// The default configuration with a second unit. If `rights` is given, it also has the account `sam` and the
/// API key `wall`, both with those rights.
fn center(rights: Option<&str>) -> String {
    let base = format!("{}\n[unit.other]\ntitle = \"Other\"\n", node::center());
    let Some(rights) = rights else { return base };
    let password = base.lines().find(|line| line.starts_with("password_hash")).expect("a hash");
    let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, WALL_KEY.as_bytes());
    let hash = holdfast_api::auth::keys::hex(hash.as_ref());
    format!(
        "{base}[agent.sam]\nnick = \"Sam\"\n{password}\n{rights}\n[key.wall]\nkey_sha256 = \"{hash}\"\n{rights}\n"
    )
}

async fn apply(node: &Node, text: String) {
    let version = node.ops_request("GET", "/v1/config").send().await.etag;
    node.ops_request("PUT", "/v1/config?force=all")
        .header("if-match", &version)
        .text(text)
        .send()
        .await
        .ok_json();
}

async fn status(agent: &Agent) -> u16 {
    agent.request("GET", "/v1/records").send().await.status
}

struct OpenStreams {
    sse: BodyStream,
    socket: Socket,
    link: String,
    poll: tokio::task::JoinHandle<crate::support::http::HttpResponse>,
}

impl OpenStreams {
    #[expect(clippy::disallowed_methods, reason = "the poll must stay open while the test continues")]
    async fn open(node: &Node, reader: &Agent, customer: &Customer, file: &Value) -> Self {
        let path = format!("/v1/sessions/{}", customer.session);
        let next = reader.request("GET", &format!("{path}/events")).send().await.ok_json()["next"].clone();
        let poll = tokio::spawn(reader.request("GET", &format!("{path}/events?from={next}&wait=60")).send());
        let mut sse = reader
            .request("GET", &format!("{path}/events"))
            .header("accept", "text/event-stream")
            .open_stream()
            .await;
        sse.next_chunk().await;
        let mut socket = reader.socket().await.expect("a socket");
        assert!(socket.send(&json!({"op": "watch", "session": customer.session, "from": 0})).await);
        socket.find(|frame| (frame["event"]["kind"] == "file").then_some(())).await;
        let link = reader.request("GET", &format!("{path}/files/{file}")).send().await.ok_json();
        let link = format!("{}{}", node.staff_url(), link["url"].as_str().expect("a path"));
        assert_eq!(http_request("GET", &link).send_raw().await.0, 200);
        Self { sse, socket, link, poll }
    }

    /// Asserts how each transport ends, without any new event to wake it.
    async fn assert_ends(mut self, (last_event, close_code, poll_status): (&str, u16, u16)) {
        let mut text = String::new();
        while !text.contains(last_event) {
            text.push_str(&String::from_utf8_lossy(&self.sse.next_chunk().await));
        }
        assert_eq!(self.socket.close_code().await, close_code);
        assert_eq!(self.poll.await.expect("answered").status, poll_status);
        assert_eq!(http_request("GET", &self.link).send().await.error_code(), "link_over");
    }
}

async fn conversation(node: &Node) -> (Customer, Value) {
    let ann = Agent::sign_in(node, "ann").await;
    let customer = Customer::create(node, "support").await;
    ann.accept(&mut ann.go_ready().await, &customer.session).await;
    let photo = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR and so on".to_vec();
    let sent = customer.request("POST", "/files?id=p1&name=a.png").body(photo).send().await.ok_json();
    (customer, sent["seq"].clone())
}

#[tokio::test]
async fn every_transport_ends_with_a_sign_out_a_removal_or_a_change_of_rights() {
    let node = NodePlan::new().center(&center(Some(SUPERVISOR_RIGHTS))).start().await;
    let (customer, file) = conversation(&node).await;
    let sam = Agent::sign_in(&node, "sam").await;
    let reading = OpenStreams::open(&node, &sam, &customer, &file).await;
    assert_eq!(sam.request("POST", "/v1/sign-out").send().await.status, 204);
    reading.assert_ends(("token_expired", 4001, 401)).await;

    let sam = Agent::sign_in(&node, "sam").await;
    let wall = Agent::with_token(&node, WALL_KEY);
    for (rights, end) in [
        (None, ("token_expired", 4001, 401)),
        (Some("roles = [\"supervisor\"]\nunits = [\"other\"]"), ("\"resume\":true", 4000, 404)),
    ] {
        apply(&node, center(Some(SUPERVISOR_RIGHTS))).await;
        let person = OpenStreams::open(&node, &sam, &customer, &file).await;
        let program = OpenStreams::open(&node, &wall, &customer, &file).await;
        apply(&node, center(rights)).await;
        person.assert_ends(end).await;
        program.assert_ends(end).await;
    }
}

#[tokio::test]
async fn an_admin_without_another_role_changes_no_conversation_over_rest_or_a_socket() {
    let node = NodePlan::new().center(&center(Some("roles = [\"admin\"]\nunits = [\"demo\"]"))).start().await;
    let customer = Customer::create(&node, "support").await;
    for admin in [Agent::with_token(&node, WALL_KEY), Agent::sign_in(&node, "sam").await] {
        let mut socket = admin.socket().await.expect("a socket");
        for (op, route, mut body) in [
            ("note", "notes", json!({"text": "A note"})),
            ("data", "data", json!({"set": {"customer.tier": "gold"}})),
            ("transfer", "transfer", json!({"queue": "support"})),
            ("disposition", "disposition", json!({"code": "solved"})),
            ("conclude", "conclude", json!({})),
            ("close", "close", json!({})),
        ] {
            let path = format!("/v1/sessions/{}/{route}", customer.session);
            assert_eq!(
                admin.request("POST", &path).json(&body).send().await.error_code(),
                "not_allowed",
                "{op}"
            );
            (body["op"], body["id"], body["session"]) = (json!(op), json!(op), json!(customer.session));
            assert!(socket.send(&body).await);
            let id = format!("\"{op}\"");
            let response =
                socket.find(|frame| Some(frame.to_string()).filter(|text| text.contains(&id))).await;
            assert!(response.contains("not_allowed"), "{response}");
        }
    }
}

#[tokio::test]
async fn a_demoted_supervisor_loses_the_conversation_that_they_were_monitoring() {
    let node = NodePlan::new().center(&center(Some(SUPERVISOR_RIGHTS))).start().await;
    let (customer, file) = conversation(&node).await;
    let sam = Agent::sign_in(&node, "sam").await;
    let sue = Agent::sign_in(&node, "sue").await;
    let path = format!("/v1/sessions/{}", customer.session);
    let join = json!({"as": "supervisor", "audience": "supervisors"});
    sam.request("POST", &format!("{path}/join")).json(&join).send().await.ok_json();
    let reading = OpenStreams::open(&node, &sam, &customer, &file).await;
    apply(&node, center(Some("roles = [\"agent\"]\nunits = [\"demo\"]"))).await;
    reading.assert_ends(("\"resume\":true", 4000, 403)).await;
    until("the supervisor to leave", || async {
        let shown = sue.request("GET", &path).send().await.ok_json();
        (!shown["parties"].to_string().contains("Sam")).then_some(())
    })
    .await;
    assert_eq!(sam.request("GET", &format!("{path}/transcript")).send().await.status, 403);
}

#[tokio::test]
async fn a_sign_out_revokes_all_tokens_of_the_device_across_restarts() {
    let mut node = Node::start().await;
    let first = Agent::sign_in(&node, "sue").await;
    let second = Agent::sign_in(&node, "sue").await;
    let body = json!({"agent": "sue", "password": "holdfast-demo", "device": "laptop"});
    let laptop =
        http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&body).send().await.ok_json();
    let laptop = Agent::with_token(&node, laptop["token"].as_str().expect("a token"));
    let config = format!("{}/v1/config", node.ops_url());
    assert_eq!(http_request("GET", &config).bearer(&first.token).send().await.status, 200);
    assert_eq!(second.request("POST", "/v1/sign-out").send().await.status, 204);
    let third = Agent::sign_in(&node, "sue").await;
    for restart in [false, true] {
        if restart {
            node.kill();
            node.start_and_wait().await;
        }
        for revoked in [&first, &second] {
            assert_eq!(status(revoked).await, 401);
            assert_eq!(revoked.request("POST", "/v1/agents/me/token").send().await.status, 401);
            assert_eq!(http_request("GET", &config).bearer(&revoked.token).send().await.status, 401);
            assert!(revoked.socket().await.is_none());
        }
        assert_eq!((status(&third).await, status(&laptop).await), (200, 200));
    }
}

#[tokio::test]
async fn an_agent_who_is_offline_can_sign_out() {
    // Restoring a copy from before the sign-in leaves the token valid but its device unknown. The same
    // happens when an agent has been offline for a minute.
    let mut node = Node::start().await;
    let data = node.data_dir();
    let copy = node.scratch_dir().join("copy");
    node.stop().await;
    copy_directory(&data, &copy);
    // With the current decision log, the node would require a restore, which signs everyone out.
    let [log, log_copy] = ["data-decisions", "log-copy"].map(|name| node.scratch_dir().join(name));
    copy_directory(&log, &log_copy);
    node.start_and_wait().await;
    let ann = Agent::sign_in(&node, "ann").await;
    node.kill();
    std::fs::remove_dir_all(&data).expect("removed");
    std::fs::rename(&copy, &data).expect("restored");
    std::fs::remove_dir_all(&log).expect("removed");
    std::fs::rename(&log_copy, &log).expect("restored");
    node.start_and_wait().await;
    assert_eq!(ann.request("POST", "/v1/sign-out").send().await.status, 204);
    assert_eq!(status(&ann).await, 401);
}

#[tokio::test]
async fn a_write_whose_body_arrives_after_the_sign_out_is_rejected() {
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let body = r#"{"service":"support"}"#;
    let head = format!(
        "POST /v1/sessions HTTP/1.1\r\nhost: test\r\nauthorization: Bearer {}\r\nexpect: 100-continue\r\n\
         content-length: {}\r\n\r\n",
        ann.token,
        body.len()
    );
    let mut stream =
        tokio::net::TcpStream::connect(node.staff_url().replace("http://", "")).await.expect("connected");
    stream.write_all(head.as_bytes()).await.expect("sent");
    let mut line = [0; 25];
    stream.read_exact(&mut line).await.expect("the request is admitted");
    assert_eq!(&line, b"HTTP/1.1 100 Continue\r\n\r\n");
    assert_eq!(ann.request("POST", "/v1/sign-out").send().await.status, 204);
    // The node may have closed the connection already.
    let _ = stream.write_all(body.as_bytes()).await;
    stream.read_exact(&mut line).await.expect("a response");
    assert!(line.starts_with(b"HTTP/1.1 401"), "{}", String::from_utf8_lossy(&line));
}

#[tokio::test]
async fn only_a_routed_conversation_that_the_agent_still_holds_opens_earlier_ones() {
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let body = json!({"service": "support", "nick": "Cora", "contact": {"email": "cora@example.com"}});
    let earlier = Customer::create_with(&node, &body).await;
    earlier.request("POST", "/close").json(&json!({"id": "end"})).send().await.ok_json();
    let statuses = async |through: &str| {
        let mut all = Vec::new();
        let record = format!("/v1/records/{}", earlier.session);
        for path in ["/v1/records", &record, &format!("{record}/transcript")] {
            all.push(ann.request("GET", &format!("{path}?through={through}")).send().await.status);
        }
        all
    };
    let transfer = async |session: &str| {
        let path = format!("/v1/sessions/{session}/transfer");
        ann.request("POST", &path).json(&json!({"queue": "sales"})).send().await.ok_json();
    };
    let mut desk = ann.go_ready().await;
    let own = ann.request("POST", "/v1/sessions").json(&body).send().await.ok_json();
    let own = own["session"].as_str().expect("a session");
    assert_eq!(statuses(own).await, [403; 3], "created by the agent");
    transfer(own).await;
    ann.accept(&mut desk, own).await;
    assert_eq!(statuses(own).await, [403; 3], "created by the agent and routed back to them");

    let routed = Customer::create_with(&node, &body).await;
    ann.accept(&mut desk, &routed.session).await;
    assert_eq!(statuses(&routed.session).await, [200; 3]);
    ann.request("POST", "/v1/agents/me/state").json(&json!({"state": "not_ready"})).send().await.ok_json();
    transfer(&routed.session).await;
    assert_eq!(statuses(&routed.session).await, [403; 3], "transferred");
}

#[tokio::test]
async fn empty_or_oversized_credentials_are_incorrect_ones() {
    let node = Node::start().await;
    let url = format!("{}/v1/sign-in", node.staff_url());
    for (agent, password) in [("ann", ""), ("", "holdfast-demo"), ("", ""), ("ann", &"x".repeat(5_000))] {
        let answer =
            http_request("POST", &url).json(&json!({"agent": agent, "password": password})).send().await;
        assert_eq!((answer.status, answer.error_code().as_str()), (401, "sign_in_failed"));
    }
    assert_eq!(http_request("POST", &url).json(&json!({"agent": "ann"})).send().await.status, 422);
}

#[tokio::test]
async fn an_oversized_write_of_staff_is_rejected_before_its_body_is_sent() {
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    let node = Node::start().await;
    let head = format!(
        "POST /v1/sessions HTTP/1.1\r\nhost: test\r\nauthorization: Bearer {}\r\nexpect: 100-continue\r\n\
         content-length: 100000000\r\n\r\n",
        node::API_KEY
    );
    let mut stream =
        tokio::net::TcpStream::connect(node.staff_url().replace("http://", "")).await.expect("connected");
    stream.write_all(head.as_bytes()).await.expect("sent");
    let mut line = [0; 12];
    stream.read_exact(&mut line).await.expect("a response");
    assert_eq!(&line, b"HTTP/1.1 413");
}

#[tokio::test]
async fn every_transport_ends_when_team_reading_is_switched_off() {
    let without = center(Some("roles = ['agent']\nunits = ['demo']"));
    let node = NodePlan::new().center(&format!("{without}[privacy]\nteam_reading = true")).start().await;
    let (customer, file) = conversation(&node).await;
    let reading = OpenStreams::open(&node, &Agent::sign_in(&node, "sam").await, &customer, &file).await;
    apply(&node, without).await;
    reading.assert_ends(("\"resume\":true", 4000, 403)).await;
}
