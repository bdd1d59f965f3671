//! The error codes that widgets recognize. Those that need no special configuration are tested in `requests`.

use std::io::{Read as _, Write as _};
use std::net::{Shutdown, TcpListener, TcpStream};

use holdfast_testkit::ports::ReservedPort;
use serde_json::{Value, json};

use super::super::support::Node;
use super::super::support::node::{NodePlan, center};
use super::requests::upload;
use super::{Chat, assert_well_formed, gms_node, message_texts, post_form};

fn code(response: &Value) -> u64 {
    assert_well_formed(response);
    response["errors"][0]["code"].as_u64().unwrap_or_default()
}

#[tokio::test]
async fn each_unmet_requirement_of_a_service_has_its_code() {
    let more = r#"
[gms]
[service.support.files]
count = 1
largest = "1KiB"
[service.known]
unit = "demo"
queue = "support"
anonymous = false
[service.form]
unit = "demo"
queue = "support"
fields = [{ name = "name", label = "Name", required = true }, { name = "email", label = "E-mail", required = true }]
"#;
    let node = NodePlan::new().center(&(center() + more)).env("HOLDFAST_CREATE__PER_NODE", "2").start().await;
    let (chat, _) = Chat::begin(&node).await;
    let ada = ("nickname", "Ada");
    let address = ("emailAddress", "ada@example.com");
    for (service, fields, expected) in [
        ("form", [("lastName", "Lee"), address], 102),
        ("form", [("firstName", "Ada"), address], 103),
        ("form", [("nickname", ""), address], 161),
        ("form", [ada, ("emailAddress", "ada@")], 364),
        ("known", [ada, address], 401),
        ("form", [ada, address], 0),
        ("form", [ada, address], 240),
    ] {
        let response =
            post_form(&format!("{}/genesys/2/chat/{service}", node.public_url()), &fields).await.ok_json();
        assert_eq!(code(&response), expected, "{response}");
    }
    let url = format!("{}/{}/file", chat.base, chat.id);
    for (bytes, expected) in [(2_000, 202), (10, 0), (11, 201)] {
        assert_eq!(code(&upload(&url, &chat.key, &"x".repeat(bytes)).await.json()), expected);
    }
}

#[tokio::test]
async fn a_hundred_requests_with_a_wrong_key_do_not_affect_the_chat() {
    let node = gms_node().await;
    let (mut chat, _) = Chat::begin(&node).await;
    for number in 0..100 {
        let wrong = Chat { key: format!("{number:016x}"), ..chat.clone() };
        assert_eq!(code(&wrong.call_unchecked("disconnect", &[]).await.ok_json()), 404);
    }
    assert_eq!(message_texts(&chat.call("send", &[("message", "Still here")]).await), ["Still here"]);
}

async fn node_with_upstream(upstream: &TcpListener) -> Node {
    let address = upstream.local_addr().expect("an address");
    let more = format!("\n[gms]\n[service.support.gms]\nupstream = \"http://{address}/old\"\n");
    NodePlan::new().center(&(center() + &more)).start().await
}

#[tokio::test]
async fn a_slow_broken_or_unavailable_upstream_ends_no_chat() {
    let port = ReservedPort::loopback();
    let upstream = TcpListener::bind(port.address()).expect("a port");
    let node = node_with_upstream(&upstream).await;
    upstream.set_nonblocking(true).expect("a socket");
    let upstream = tokio::net::TcpListener::from_std(upstream).expect("a socket");
    let (mut ours, _) = Chat::begin(&node).await;
    let theirs = Chat { id: "0001".into(), key: "4ee1aaaa1c343c8e".into(), ..ours.clone() };
    let refresh = || theirs.call_unchecked("refresh", &[("transcriptPosition", "7")]);
    let slow = async {
        let (held, _) = upstream.accept().await.expect("a request");
        assert_eq!(message_texts(&ours.call("send", &[("message", "Meanwhile")]).await), ["Meanwhile"]);
        held.into_std().and_then(|mut held| held.write_all(b"nonsense\r\n\r\n")).expect("written");
    };
    let (nonsense, ()) = tokio::join!(refresh(), slow);
    // Dropping the listener is not enough: a process that another test is spawning may hold a copy of the
    // socket.
    socket2::SockRef::from(&upstream).shutdown(Shutdown::Both).expect("it stops listening");
    for (response, expected) in [(nonsense.ok_json(), 500), (refresh().await.ok_json(), 503)] {
        assert_eq!(code(&response), expected);
        let kept = ["statusCode", "chatEnded", "secureKey", "nextPosition"].map(|name| &response[name]);
        assert_eq!(json!(kept), json!([1, false, theirs.key, 7]));
    }
}

#[tokio::test]
async fn no_path_escapes_the_upstreams_prefix() {
    let port = ReservedPort::loopback();
    let node = node_with_upstream(&TcpListener::bind(port.address()).expect("a port")).await;
    for path in ["../other", "1/%2e%2e/%2E%2E/other"] {
        // Write the request by hand, because HTTP clients normalize dot segments.
        let mut wire =
            TcpStream::connect(node.public_url().trim_start_matches("http://")).expect("connected");
        write!(wire, "GET /genesys/{path} HTTP/1.1\r\nhost: here\r\nconnection: close\r\n\r\n")
            .expect("written");
        let mut response = String::new();
        wire.read_to_string(&mut response).expect("an answer");
        assert!(response.starts_with("HTTP/1.1 404"), "{response}");
    }
}
