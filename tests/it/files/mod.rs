//! File transfer, end to end: uploads in both directions, limits, files that only staff may see, and a node
//! that is killed during an upload.

mod backends;
pub mod scanning;
mod types;

use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

use super::support::http::http_request;
use super::support::node::NodePlan;
use super::support::{Agent, Customer, Node, Socket};

fn fake_png(bytes: usize) -> Vec<u8> {
    let mut photo = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR".to_vec();
    photo.extend((photo.len()..bytes).map(|at| (at * 31 % 253) as u8));
    photo
}

pub fn files_below(folder: &Path) -> Vec<PathBuf> {
    let Ok(entries) = std::fs::read_dir(folder) else { return Vec::new() };
    let paths = entries.map(|entry| entry.expect("a directory entry").path());
    paths.flat_map(|path| if path.is_dir() { files_below(&path) } else { vec![path] }).collect()
}

fn file_events(events: &[Value]) -> Vec<&Value> {
    events.iter().filter(|event| event["kind"] == "file").collect()
}

async fn served_chat(node: &Node) -> (Customer, Agent, Socket) {
    let ann = Agent::sign_in(node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer = Customer::create(node, "support").await;
    ann.accept(&mut desk, &customer.session).await;
    (customer, ann, desk)
}

async fn exchange_files(node: &Node) {
    let (customer, ann, mut desk) = served_chat(node).await;
    let sent = fake_png(2_500_000);
    let upload = || customer.request("POST", "/files?id=p1&name=the+lid.png").body(sent.clone());
    let first = upload().send().await.ok_json();
    let shown = desk.find(|frame| (frame["event"]["kind"] == "file").then(|| frame["event"].clone())).await;
    assert_eq!((&shown["name"], &shown["mime"]), (&json!("the lid.png"), &json!("image/png")), "{shown}");
    assert_eq!((&shown["bytes"], &shown["here"]), (&json!(2_500_000), &json!(true)), "{shown}");

    let path = format!("/v1/sessions/{}/files/{}", customer.session, shown["seq"]);
    let link = ann.request("GET", &path).send().await.ok_json();
    let url = format!("{}{}", node.staff_url(), link["url"].as_str().expect("a path"));
    let (status, headers, bytes) = http_request("GET", &url).send_raw().await;
    assert!(status == 200 && bytes == sent, "{status}, {} bytes", bytes.len());
    assert!(headers["content-disposition"].as_bytes().starts_with(b"inline; "));
    assert!(headers["content-security-policy"].as_bytes().starts_with(b"sandbox"));
    assert_eq!(headers["x-content-type-options"], "nosniff");
    let part = http_request("GET", &url).header("range", "bytes=1048570-1048590").send_raw().await;
    assert!(part.0 == 206 && part.2 == sent[1_048_570..=1_048_590]);
    // The download link also works on the public listener. An altered link is rejected.
    assert_eq!(
        http_request("GET", &url.replace(&node.staff_url(), &node.public_url())).send_raw().await.0,
        200
    );
    assert_eq!(http_request("GET", &format!("{url}x")).send().await.error_code(), "link_over");

    let repeated = upload().send().await.ok_json();
    assert_eq!((&repeated["seq"], &repeated["repeated"]), (&first["seq"], &json!(true)));
    assert_eq!(file_events(&customer.events().await).len(), 1, "a retry must not add a file");

    // The agent uploads two files. Only staff may see the second file.
    let to = |query: &str| format!("/v1/sessions/{}/files?{query}", customer.session);
    ann.request("POST", &to("name=form.txt")).text("Please sign here.").send().await.ok_json();
    let hidden =
        ann.request("POST", &to("name=notes.txt&audience=staff")).text("Check them.").send().await.ok_json();
    let events = customer.events().await;
    let names: Vec<_> = file_events(&events).iter().map(|event| event["name"].clone()).collect();
    assert_eq!(names, ["the lid.png", "form.txt"], "the customer must not see the staff's file");
    let link = customer.request("GET", &format!("/files/{}", hidden["seq"])).send().await;
    assert_eq!(link.error_code(), "no_file", "{}", link.text);
    let stranger = Customer::create(node, "support").await;
    let other =
        http_request("GET", &format!("{}{path}", node.public_url())).bearer(&stranger.token).send().await;
    assert_eq!(other.error_code(), "wrong_session");

    assert_eq!(customer.request("DELETE", &format!("/files/{}", first["seq"])).send().await.status, 204);
    desk.find(|frame| (frame["event"]["type"] == "file_gone").then_some(())).await;
    assert_eq!(ann.request("GET", &path).send().await.error_code(), "file_gone");
    assert_eq!(http_request("GET", &url).send().await.error_code(), "file_gone");
}

#[tokio::test]
async fn files_are_exchanged_in_both_directions() {
    let node = Node::start().await;
    exchange_files(&node).await;
    assert_eq!(
        files_below(&node.data_dir().join("files")).len(),
        2,
        "duplicate and deleted uploads must leave no file"
    );
}

#[tokio::test]
async fn files_can_be_kept_in_the_store() {
    let center = super::support::node::center();
    let center = center.replacen("[service.support]\n", "[service.support]\nfiles.largest = \"20MiB\"\n", 1);
    let node = NodePlan::new().center(&center).env("HOLDFAST_FILES__URL", "store").start().await;
    exchange_files(&node).await;
    let scan = [b"%PDF-1.7\n".as_slice(), &vec![0; 12 << 20]].concat();
    let customer = Customer::create(&node, "support").await;
    customer.request("POST", "/files?name=scan.pdf").body(scan).send().await.ok_json();
}

#[tokio::test]
async fn a_forbidden_upload_is_rejected_with_the_reason() {
    let files = "files = { count = 2, largest = \"1MiB\", types = [\"image/*\"] }\n";
    let center = super::support::node::center();
    let center = center.replacen("[service.support]\n", &format!("[service.support]\n{files}"), 1);
    assert!(center.contains(files));
    let node = NodePlan::new().center(&center).start().await;
    let customer = Customer::create(&node, "support").await;
    let send =
        |name: &str, bytes: Vec<u8>| customer.request("POST", &format!("/files?name={name}")).body(bytes);
    let limits = customer.request("GET", "/files").send().await.ok_json();
    assert_eq!((&limits["allowed"], &limits["largest"]), (&json!(true), &json!(1 << 20)));

    // Announce 2 GiB without sending a body.
    let address = node.public_url().replace("http://", "");
    let mut connection = TcpStream::connect(&address).await.expect("cannot connect");
    let head = format!(
        "POST /v1/sessions/{}/files?name=film.mp4 HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {}\r\ncontent-length: 2147483648\r\n\r\n",
        customer.session, customer.token
    );
    connection.write_all(head.as_bytes()).await.expect("cannot send");
    let mut response = vec![0; 4096];
    let read = connection.read(&mut response).await.expect("a response");
    let response = String::from_utf8_lossy(&response[..read]);
    assert!(response.starts_with("HTTP/1.1 413") && response.contains("file_too_large"), "{response}");

    assert_eq!(
        send("a.png", b"MZ\x90\0\x03\0\0\0 a program".to_vec()).send().await.error_code(),
        "file_type"
    );
    assert_eq!(send("a.png", Vec::new()).send().await.error_code(), "malformed_field");
    let named = json!({"kind": "file", "file": "crm:1", "name": "a", "bytes": 1, "mime": "text/plain"});
    let named = customer.request("POST", "/notices").json(&named).send().await;
    assert_eq!(
        named.error_code(),
        "not_allowed",
        "with file limits, only integrations may send file notices"
    );
    send("/storage/camera/1.png", fake_png(500)).send().await.ok_json();
    assert_eq!(self::file_events(&customer.events().await)[0]["name"], "1.png");
    for name in ["../../a.png", "..%5C..%5Ca.png", "/../a.png", "a/%2e%2e/b.png", ".."] {
        let refused = send(name, fake_png(500)).send().await;
        assert!(refused.status == 422 && refused.text.contains("is a path"), "{name}: {}", refused.text);
    }
    let stored =
        http_request("GET", &format!("{}/v1/files/..%2F..%2Fcenter.toml", node.public_url())).send().await;
    assert_eq!(stored.error_code(), "link_over");
    let last = |bytes| send("bill+3/2026...png&id=last", fake_png(bytes)).send();
    assert_eq!(last(500).await.ok_json()["repeated"], false);
    assert_eq!(last(500).await.ok_json()["repeated"], true, "a retry must succeed at the limit");
    assert_eq!(last(600).await.error_code(), "message_id_reused");
    let third = send("3.png", fake_png(500)).send().await;
    assert_eq!((third.error_code().as_str(), &third.json()["limit"]), ("too_many_files", &json!(2)));
    assert_eq!(files_below(&node.data_dir().join("files")).len(), 2, "rejected uploads must leave no file");
}

#[tokio::test]
async fn an_upload_interrupted_by_a_kill_is_invisible_and_can_be_retried() {
    let mut node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    let address = node.public_url().replace("http://", "");
    let mut connection = TcpStream::connect(&address).await.expect("cannot connect");
    let head = format!(
        "POST /v1/sessions/{}/files?id=p1&name=a.png HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {}\r\ncontent-length: 4000000\r\n\r\n",
        customer.session, customer.token
    );
    let sent = fake_png(4_000_000);
    connection.write_all(head.as_bytes()).await.expect("cannot send");
    connection.write_all(&sent[..3_000_000]).await.expect("cannot send");
    let folder = node.data_dir().join("files");
    let begun = || std::future::ready((!files_below(&folder).is_empty()).then_some(()));
    super::support::wait::until("the first bytes to be written", begun).await;
    node.kill();
    node.start_and_wait().await;
    assert_eq!(file_events(&customer.events().await).len(), 0);
    let upload = || customer.request("POST", "/files?id=p1&name=a.png").body(sent.clone());
    assert_eq!(upload().send().await.ok_json()["repeated"], false);
    node.kill();
    node.start_and_wait().await;
    assert_eq!(upload().send().await.ok_json()["repeated"], true);
    assert_eq!(file_events(&customer.events().await).len(), 1);
}
